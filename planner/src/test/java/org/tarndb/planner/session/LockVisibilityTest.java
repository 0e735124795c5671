package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;

/** Invariant I12: a row lock protects other rows too, although a commit releases it before its confirmation. */
class LockVisibilityTest {
    /** The conflicts of PostgreSQL's row lock modes (manual, table 13.3), from FOR KEY SHARE to FOR UPDATE. */
    private static final List<String> CONFLICTS = List.of("...X", "..XX", ".XXX", "XXXX");

    private static final String READ_LEDGER = "SELECT count(*) FROM ledger";

    /** A statement that locks the account with the ID {@code #}, and the index of its mode. */
    private record Locker(int mode, String sql) {}

    private static final List<Locker> LOCKERS = List.of(
            new Locker(0, "SELECT 1 FROM account WHERE id = # FOR KEY SHARE"),
            new Locker(0, "INSERT INTO card VALUES (#)"),
            new Locker(1, "SELECT 1 FROM account WHERE id = # FOR SHARE"),
            new Locker(2, "SELECT 1 FROM account WHERE id = # FOR NO KEY UPDATE NOWAIT"),
            new Locker(2, "UPDATE account SET n = n + 1 WHERE id = #"),
            new Locker(2, "INSERT INTO account VALUES (#, 0) ON CONFLICT (id) DO UPDATE SET n = 1 WHERE false"),
            new Locker(3, "SELECT 1 FROM account WHERE id = # FOR UPDATE"),
            new Locker(3, "SELECT 1 FROM account WHERE id = # FOR UPDATE SKIP LOCKED"));

    private enum Scenario {
        SAME_ROW,
        OTHER_ROW,
        REJECTED_COMMIT
    }

    @ParameterizedTest
    @ValueSource(strings = {"SAME_ROW", "OTHER_ROW", "REJECTED_COMMIT"})
    void nextHolderReadsCommitOfConflictingHolder(Scenario scenario) {
        for (Locker first : LOCKERS) {
            for (Locker second : LOCKERS) {
                check(first, second, scenario);
            }
        }
    }

    private static void check(Locker first, Locker second, Scenario scenario) {
        try (Race race = new Race(first.sql.replace("#", "1"))) {
            Call<String> read = race.start(next -> {
                String locked = next.outcome(second.sql.replace("#", scenario == Scenario.OTHER_ROW ? "2" : "1"));
                return locked.startsWith("error") ? locked : next.outcome(READ_LEDGER);
            });
            boolean waited = !read.isDone();
            if (scenario == Scenario.REJECTED_COMMIT) {
                race.journal.reject(race.journal.pendingCsns().get(0));
            }
            race.finish();

            boolean conflicts =
                    scenario != Scenario.OTHER_ROW && CONFLICTS.get(first.mode).charAt(second.mode) == 'X';
            String context = first.sql + "; " + second.sql;
            assertEquals(conflicts, waited, context);
            if (scenario != Scenario.REJECTED_COMMIT) {
                assertEquals(conflicts ? "[[1]]" : "[[0]]", read.result(), context);
            } else if (conflicts) {
                assertTrue(read.result().startsWith("error 40"), context);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE account SET n = 2 WHERE id = 1 AND n = 0",
                "DELETE FROM account WHERE id = 1 AND n = 0",
                "INSERT INTO account VALUES (3, 0) ON CONFLICT DO NOTHING"
            })
    void retryAfterRollbackReadsCommitThatLeftNoRowToChange(String sql) {
        try (Race race = new Race("UPDATE account SET n = 1 WHERE id = 1", "INSERT INTO account VALUES (3, 0)")) {
            Call<String> retry = race.start(next -> {
                assertEquals("0", next.outcome(sql));
                next.run("ROLLBACK");
                return next.outcome(READ_LEDGER);
            });
            race.finish();
            assertEquals("[[1]]", retry.result());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "READ COMMITTED, SELECT count(*) FROM ledger, [[1]], true",
        "READ COMMITTED, DELETE FROM ledger, 1, true",
        "REPEATABLE READ, SELECT 1, [[1]], true",
        "READ COMMITTED, SELECT count(*) FROM card WHERE false, [[0]], false"
    })
    void otherConnectionReadsCommitThatAnUpdateHasFollowed(String level, String sql, String result, boolean waits) {
        String update = "UPDATE account SET n = n + 1 WHERE id = 1";
        try (Race race = new Race(update)) {
            assertEquals("[[0]]", race.start(next -> next.outcome(READ_LEDGER)).result());
            assertEquals("1", race.start(next -> next.outcome(update)).result());
            Call<String> other = race.start(next -> {
                next.run("SET TRANSACTION ISOLATION LEVEL " + level);
                return next.outcome(sql);
            });
            boolean waited = !other.isDone();
            race.finish();
            assertEquals(waits, waited);
            assertEquals(result, other.result());
        }
    }

    @ParameterizedTest
    @CsvSource({"'INSERT INTO card VALUES (1, 7)', 23505", "DELETE FROM account WHERE id = 2, 23503"})
    void violationDoesNotWaitForEveryUpdateOfConflictingRow(String sql, String state) {
        String update = "UPDATE card SET uses = uses + 1";
        try (Race race = new Race(update)) {
            Call<String> violation = race.start(next -> next.outcome(sql));
            race.start(next -> next.outcome(update) + next.outcome("COMMIT"));
            assertEquals(2, race.journal.pendingCsns().size());
            race.journal.acknowledge(race.journal.pendingCsns().get(0));
            race.scheduler.runUntilIdle();
            boolean isDone = violation.isDone();
            race.finish();
            assertTrue(isDone);
            assertEquals("error " + state, violation.result());
        }
    }

    /** The statement fails only because of the first transaction's change. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DO $$ DECLARE x int; BEGIN UPDATE account SET n = n WHERE id = 1 RETURNING n INTO x; ASSERT x = 0; END $$",
                "UPDATE account SET n = n + 100 WHERE id = 1",
                "UPDATE small_account SET n = n + 8 WHERE id = 1"
            })
    void errorDoesNotRevealCommitThatRollsBack(String sql) {
        try (Race race = new Race("UPDATE account SET n = 2 WHERE id = 1")) {
            Call<String> failing = race.start(next -> next.outcome(sql));
            race.journal.reject(race.journal.pendingCsns().get(0));
            race.finish();
            assertTrue(failing.result().startsWith("error 40"), failing.result());
        }
    }

    @Test
    void errorOfCursorDoesNotRevealCommitThatRollsBack() {
        try (Race race = new Race("UPDATE account SET n = 2 WHERE id = 2")) {
            Call<String> fetch = race.start(next -> {
                next.run("DECLARE c CURSOR FOR SELECT 1 / (n - 2) FROM account ORDER BY id FOR UPDATE");
                next.run("FETCH c");
                return next.outcome("FETCH c");
            });
            race.journal.reject(race.journal.pendingCsns().get(0));
            race.finish();
            assertTrue(fetch.result().startsWith("error 40"), fetch.result());
        }
    }

    @Test
    void advisoryLockIsAvailableAfterItsHoldersCommitRollsBack() {
        try (Race race = new Race("SELECT pg_advisory_xact_lock(1)")) {
            race.journal.reject(race.journal.pendingCsns().get(0));
            race.finish();
            assertEquals(
                    "[[true]]",
                    race.start(next -> next.outcome("SELECT pg_try_advisory_lock(1)"))
                            .result());
        }
    }

    @Test
    void temporaryViewIsDroppedAgainAfterItsDropRollsBack() {
        try (Race race = new Race()) {
            race.finish();
            Client owner = race.database.connect();
            owner.run("CREATE TEMP VIEW amounts AS TABLE ledger");
            race.journal.setAutomatic(false);
            owner.close();
            race.journal.reject(race.journal.pendingCsns().get(0));
            race.finish();
            race.start(next -> next.outcome("DELETE FROM card") + next.outcome("COMMIT"))
                    .result();
            assertEquals(
                    "0", race.start(next -> next.outcome("DROP TABLE ledger")).result());
        }
    }

    /** A database in which a transaction has added a row to the ledger, and waits for its confirmation. */
    private static final class Race implements AutoCloseable {
        final ControlledJournal journal = new ControlledJournal();
        final DeterministicScheduler scheduler = new DeterministicScheduler(1);
        private final InMemoryDatabase database;
        private int started;

        Race(String... statements) {
            journal.setAutomatic(true);
            database = new InMemoryDatabase(
                    Database.withJournal(
                            "slow",
                            InMemoryDatabase.env(scheduler),
                            DatabaseOptions.defaults(),
                            JobOptions.DEFAULT,
                            journal),
                    SqlEngine.PlanningPath.SIMPLE_FIRST);
            Client holder = database.connect();
            holder.run("CREATE TABLE account (id int PRIMARY KEY, n int)");
            holder.run("CREATE TABLE card (account int REFERENCES account, number int UNIQUE, uses int)");
            holder.run("CREATE TABLE ledger (amount int)");
            holder.run("CREATE VIEW small_account AS SELECT * FROM account WHERE n < 10 WITH CHECK OPTION");
            holder.run(
                    "CREATE FUNCTION reject() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'too much'; END $$");
            holder.run(
                    "CREATE TRIGGER reject BEFORE UPDATE ON account FOR EACH ROW WHEN (new.n > 100) EXECUTE FUNCTION reject()");
            holder.run("INSERT INTO account VALUES (1, 0), (2, 0)");
            holder.run("INSERT INTO card VALUES (2, 7, 0)");
            holder.run("BEGIN");
            List.of(statements).forEach(holder::outcome);
            holder.run("INSERT INTO ledger VALUES (5)");
            journal.setAutomatic(false);
            scheduler.actor("first").call(() -> holder.outcome("COMMIT"));
        }

        /** Starts another transaction, which runs until it has to wait. */
        Call<String> start(Function<Client, String> work) {
            Client next = database.connect();
            next.run("BEGIN");
            return scheduler.actor("transaction " + ++started).call(() -> work.apply(next));
        }

        void finish() {
            journal.acknowledgeAll();
            journal.setAutomatic(true);
            scheduler.runUntilIdle();
        }

        @Override
        public void close() {
            database.close();
            scheduler.close();
        }
    }
}
