package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/** Tests that a write fails instead of a job that has not indexed the duplicated row yet. */
class DuplicateDuringJobTest {
    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final ControlledJournal journal = new ControlledJournal();
    private final InMemoryDatabase db = new InMemoryDatabase(
            Database.withJournal(
                    "test", InMemoryDatabase.env(scheduler), DatabaseOptions.defaults(), JobOptions.DEFAULT, journal),
            SqlEngine.PlanningPath.SIMPLE_FIRST);
    private final Client client = db.connect();

    @AfterEach
    void close() {
        db.close();
        scheduler.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            # job | statement | accepted values | duplicate of an older row
            i | CREATE UNIQUE INDEX i ON t (v)                                   | NULL, 'x'  | 400, 'x'
            i | CREATE UNIQUE INDEX i ON t (v) NULLS NOT DISTINCT                | 0, 'x'     | NULL, 'x'
            i | CREATE UNIQUE INDEX i ON t (lower(s))                            | 1, 'x'     | 0, 'S400'
            i | CREATE UNIQUE INDEX i ON t (v) WHERE s <> 'x'                    | 400, 'x'   | 400, 'y'
            t | ALTER TABLE t ALTER v TYPE numeric, ADD UNIQUE (v), ADD UNIQUE (s) | 0, 'x'   | -1, 's400'
            t | ALTER TABLE t ALTER s TYPE text USING upper(s), ADD UNIQUE (s)   | 0, 'x'     | -1, 'S400'
            t | ALTER TABLE t ADD n serial, ADD UNIQUE (v), ADD UNIQUE (n)       | 0, 'x'     | 400, 'x'
            t | ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (s)        | 0, 'x'     | -1, 's400'
            """)
    void rejectsWrite(String job, String statement, String accepted, String duplicate) {
        journal.setAutomatic(true);
        client.run("CREATE TABLE t (id INT PRIMARY KEY, v INT, s TEXT)");
        client.run("INSERT INTO t SELECT n, nullif(n, 300), 's' || n FROM generate_series(1, 500) n");
        client.run(statement + " ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        scheduler.runUntilIdle();

        client.run("INSERT INTO t VALUES (1000, " + accepted + "), (1001, 1001, 'new')");
        client.run("UPDATE t SET s = s WHERE id = 450");
        for (String values : List.of(duplicate, "1001, 'new'")) {
            String insert = "INSERT INTO t VALUES (2000, " + values + ")";
            assertEquals(
                    ErrorCode.UNIQUE_VIOLATION,
                    assertThrows(TarnException.class, () -> client.run(insert)).code());
            client.run(insert + " ON CONFLICT DO NOTHING");
        }

        client.run("ALTER JOB " + job + " SET (max_rows_per_second = DEFAULT)");
        scheduler.runUntilIdle();
        assertEquals("[[DONE]]", client.text("SELECT phase FROM information_schema.tarn_jobs"));
        assertEquals("[[502]]", client.text("SELECT count(*) FROM t"));
    }
}
