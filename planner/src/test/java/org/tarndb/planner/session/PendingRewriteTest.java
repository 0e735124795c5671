package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.job.JobOptions;

/** Tests of writers whose checks could read a version from before the rewrite of a table. */
class PendingRewriteTest {
    private static final String SCHEMA = """
            CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE, gone int);
            CREATE TABLE c (id int PRIMARY KEY, parent int REFERENCES p, owner int REFERENCES p ON DELETE CASCADE);
            INSERT INTO p VALUES (1, 1), (2, 2), (3, 3);
            INSERT INTO c VALUES (1, 1, 2)""";
    private static final List<String> REWRITES = List.of(
            "ALTER TABLE c DROP CONSTRAINT c_pkey, ADD PRIMARY KEY (id, parent)",
            "ALTER TABLE c ALTER id TYPE numeric",
            "ALTER TABLE p ALTER id TYPE numeric",
            "ALTER TABLE p ALTER code TYPE numeric; ALTER TABLE p DROP gone");

    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT);
    private final SqlEngine engine = new SqlEngine(db.database, () -> {});
    private final Client migrator = new Client(engine);
    private final Client writer = new Client(engine);

    @AfterEach
    void close() {
        db.close();
    }

    static Stream<Arguments> writes() {
        return REWRITES.stream()
                .flatMap(rewrite -> Stream.of(
                        Arguments.of(rewrite, "WITH d AS (DELETE FROM c) DELETE FROM p WHERE id = 1", "1"),
                        Arguments.of(rewrite, "DELETE FROM p WHERE id = 1", "error 23503"),
                        Arguments.of(rewrite, "DELETE FROM p WHERE id = 2", "1"),
                        Arguments.of(rewrite, "INSERT INTO c VALUES (2, 3)", "1"),
                        Arguments.of(rewrite, "INSERT INTO p VALUES (4, 3)", "error 23505"),
                        Arguments.of(
                                rewrite, "INSERT INTO p VALUES (3, 4) ON CONFLICT (id) DO UPDATE SET code = 5", "1")));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void rewriteInLimboDoesNotChangeOutcome(String rewrite, String write, String outcome) {
        db.run("create", () -> migrator.run(SCHEMA));
        writer.run("BEGIN");
        assertTrue(
                db.scheduler.actor("migrator").call(() -> migrator.run(rewrite)).isBlocked());
        Call<String> call = db.scheduler.actor("writer").call(() -> writer.outcome(write));
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        assertEquals(outcome, call.result());
    }

    @Test
    void keyRewrittenAfterSnapshotIsConflictRatherThanViolation() {
        db.run("create", () -> migrator.run(SCHEMA));
        writer.run("BEGIN ISOLATION LEVEL REPEATABLE READ");
        writer.run("SELECT * FROM c");
        db.run("alter", () -> migrator.run("ALTER TABLE p ALTER id TYPE numeric ONLINE"));
        assertEquals("error 40001", writer.outcome("INSERT INTO c VALUES (2, 3)"));
    }
}
