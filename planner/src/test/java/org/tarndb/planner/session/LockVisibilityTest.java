package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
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
        ControlledJournal journal = new ControlledJournal();
        journal.setAutomatic(true);
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1);
                InMemoryDatabase database = new InMemoryDatabase(
                        Database.withJournal(
                                "slow",
                                InMemoryDatabase.env(scheduler),
                                DatabaseOptions.defaults(),
                                JobOptions.DEFAULT,
                                journal),
                        SqlEngine.PlanningPath.SIMPLE_FIRST)) {
            Client holder = database.connect();
            holder.run("CREATE TABLE account (id int PRIMARY KEY, n int)");
            holder.run("CREATE TABLE card (account int REFERENCES account)");
            holder.run("CREATE TABLE ledger (amount int)");
            holder.run("INSERT INTO account VALUES (1, 0), (2, 0)");
            holder.run("BEGIN");
            holder.outcome(first.sql.replace("#", "1"));
            holder.run("INSERT INTO ledger VALUES (5)");
            journal.setAutomatic(false);
            scheduler.actor("first").call(() -> holder.outcome("COMMIT"));

            Client next = database.connect();
            Call<String> read = scheduler.actor("second").call(() -> {
                next.run("BEGIN");
                String locked = next.outcome(second.sql.replace("#", scenario == Scenario.OTHER_ROW ? "2" : "1"));
                return locked.startsWith("error") ? locked : next.outcome("SELECT count(*) FROM ledger");
            });
            boolean waited = !read.isDone();
            if (scenario == Scenario.REJECTED_COMMIT) {
                journal.reject(journal.pendingCsns().get(0));
            }
            journal.acknowledgeAll();
            journal.setAutomatic(true);
            scheduler.runUntilIdle();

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
}
