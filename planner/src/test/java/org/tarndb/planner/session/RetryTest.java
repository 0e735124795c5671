package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.job.JobOptions;

/** Tests that the retry of a conflict sees the commit that caused it (PostgreSQL manual, section 13.2.2). */
class RetryTest {
    private static final String UPDATE = "UPDATE r SET v = v + 1 WHERE id = 1";

    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT);
    private final SqlEngine engine = new SqlEngine(db.database, () -> {});
    private final Client winner = new Client(engine);
    private final Client loser = new Client(engine);

    @AfterEach
    void close() {
        db.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE r SET v = 5 WHERE id = 1 | UPDATE r SET v = v + 1 WHERE id = 1
            UPDATE r SET v = 5 WHERE id = 1 | SELECT * FROM r FOR UPDATE
            UPDATE r SET v = 5 WHERE id = 1 | UPDATE r SET v = (SELECT sum(v) FROM r) WHERE id = 2
            DELETE FROM r WHERE id = 1      | DO 'BEGIN UPDATE r SET v = 0; END'
            ALTER TABLE r ADD w int         | INSERT INTO r VALUES (3, 0)
            """)
    void oneCommitFailsOnlyOneAttempt(String winning, String losing) {
        prepare(winning);
        Call<String> attempts = db.scheduler.actor("loser").call(() -> attempt(losing) + ", " + attempt(losing));
        assertTrue(attempts.isBlocked());
        assertEquals(0, db.database.lockStatuses().size());
        for (int commit = 0; commit < 2; commit++) {
            db.journal.acknowledgeAll();
            db.scheduler.runUntilIdle();
        }
        assertEquals("error 40001, 0", attempts.result());
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "cancel", "rollback"})
    void conflictIsReportedWithoutConfirmation(String event) {
        prepare(UPDATE);
        loser.run("SET lock_timeout = '1s'");
        Call<String> attempt = db.scheduler.actor("loser").call(() -> attempt(UPDATE));
        assertTrue(attempt.isBlocked());
        switch (event) {
            case "timeout" -> db.scheduler.advance(TimeUnit.SECONDS.toNanos(1));
            case "cancel" -> loser.cancel();
            default -> db.journal.reject(db.journal.pendingCsns().get(0));
        }
        db.scheduler.runUntilIdle();
        assertEquals("error 40001", attempt.result());
    }

    @Test
    void autoCommitWaitsForOnlyOneLockTimeout() {
        prepare("ALTER TABLE r ADD w int");
        loser.run("SET lock_timeout = '1s'; SET default_transaction_isolation = serializable");
        Call<String> update = db.scheduler.actor("loser").call(() -> loser.outcome(UPDATE));
        db.scheduler.advance(TimeUnit.SECONDS.toNanos(1));
        db.scheduler.runUntilIdle();
        assertEquals("error 40001", update.result());
    }

    /** Creates the table, and leaves the commit of a statement in the limbo. */
    private void prepare(String sql) {
        db.run(
                "create",
                () -> winner.run("CREATE TABLE r (id int PRIMARY KEY, v int); INSERT INTO r VALUES (1, 0), (2, 0)"));
        Call<?> commit = db.scheduler.actor("winner").call(() -> winner.outcome(sql));
        assertTrue(commit.isBlocked());
    }

    private String attempt(String sql) {
        loser.run("BEGIN ISOLATION LEVEL SERIALIZABLE");
        String outcome = loser.outcome(sql);
        if (outcome.startsWith(Client.ERROR)) {
            loser.run("ROLLBACK");
            return outcome;
        }
        return loser.outcome("COMMIT");
    }
}
