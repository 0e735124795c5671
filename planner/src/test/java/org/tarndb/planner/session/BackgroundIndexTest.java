package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/** Tests foreign keys whose supporting index is built after the commit that creates it. */
class BackgroundIndexTest {
    private static final String ADD = "ALTER TABLE t ADD CONSTRAINT fk FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE";

    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final ControlledJournal journal = new ControlledJournal();
    private final InMemoryDatabase db = new InMemoryDatabase(
            Database.withJournal(
                    "test", InMemoryDatabase.env(scheduler), DatabaseOptions.defaults(), JobOptions.DEFAULT, journal),
            SqlEngine.PlanningPath.SIMPLE_FIRST);
    private final Client client = db.connect();

    @AfterEach
    void close() {
        scheduler.background("tarn-job-fk").release();
        db.close();
        scheduler.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$ NOT VALID",
                "$ NOT VALID ONLINE",
                "$ NOT VALID, ALTER v TYPE numeric ONLINE",
                "$ NOT VALID; ALTER TABLE t VALIDATE CONSTRAINT fk",
                "$ NOT VALID; ALTER TABLE t ALTER v TYPE numeric",
                "$ NOT VALID; ALTER TABLE t ALTER v TYPE numeric ONLINE",
                "$ NOT VALID; ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (v) ONLINE",
                "$ NOT VALID; REINDEX TABLE t",
                "BEGIN; $ NOT VALID; DELETE FROM p WHERE id = 2; SELECT * FROM t WHERE p = 1; COMMIT",
                "SET online_ddl = require; BEGIN; DELETE FROM t WHERE id = 2; $ NOT VALID; COMMIT",
                "SET online_ddl = require; BEGIN; $ NOT VALID; ALTER TABLE t ALTER v TYPE numeric; "
                        + "DELETE FROM p WHERE id = 2; COMMIT",
                "CREATE INDEX i ON t (p); $; SET online_ddl = require; BEGIN; LOCK TABLE t; DROP INDEX i; COMMIT"
            })
    void enforcesKeyWithAndWithoutIndex(String statements) {
        journal.setAutomatic(true);
        scheduler.holdFutureActors(name -> name.equals("tarn-job-fk"));
        client.run("CREATE TABLE p (id INT PRIMARY KEY)");
        client.run("CREATE TABLE t (id INT PRIMARY KEY, p INT, v INT)");
        client.run("INSERT INTO p SELECT generate_series(0, 99)");
        client.run("INSERT INTO t SELECT n, n % 100, n FROM generate_series(1, 300) n");
        List.of(statements.replace("$", ADD).split("; ")).forEach(client::run);
        scheduler.runUntilIdle();

        assertEquals(
                ErrorCode.FOREIGN_KEY_VIOLATION,
                assertThrows(TarnException.class, () -> client.run("INSERT INTO t VALUES (0, 100, 0)"))
                        .code());
        assertEquals("[[3]]", client.text("SELECT count(*) FROM t WHERE p = 1"));
        client.run("DELETE FROM p WHERE id IN (1, 2)");
        assertEquals("[[294]]", client.text("SELECT count(*) FROM t"));

        scheduler.background("tarn-job-fk").release();
        scheduler.runUntilIdle();
        assertEquals("[[DONE]]", client.text("SELECT DISTINCT phase FROM information_schema.tarn_jobs"));
        assertTrue(client.text("EXPLAIN SELECT v FROM t WHERE p = 3").contains("fk"));
        client.run("DELETE FROM p WHERE id = 3");
        assertEquals("[[291]]", client.text("SELECT count(*) FROM t"));
    }
}
