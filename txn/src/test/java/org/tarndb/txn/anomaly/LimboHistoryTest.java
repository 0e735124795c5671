package org.tarndb.txn.anomaly;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.txn.Drops;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;

/**
 * Checks isolation while the journal delays and rejects records and indexes are built and dropped. Despite frequent
 * cascading rollbacks, clients must see only confirmed data. Replay a failure with {@code -Dtarn.test.seed=N}.
 */
class LimboHistoryTest {
    private static final int SCHEDULES = Sweep.count(6, 20);
    private static final int CLIENTS = 5;
    private static final int TRANSACTIONS = 12;
    private static final int LISTS = 4;

    @ParameterizedTest
    @EnumSource
    @Tag("both-tiers")
    void showsOnlyPermittedAnomalies(IsolationLevel level) {
        Long seed = Long.getLong("tarn.test.seed");
        if (seed != null) {
            new Run(seed, level).run();
            return;
        }
        for (long i = 0; i < SCHEDULES; i++) {
            new Run(i, level).run();
        }
    }

    private static final class Run {
        private final long seed;
        private final IsolationLevel level;
        private final Random random;
        private final TestDatabase db;
        private final ListTable lists;
        private final HistoryRecorder recorder = new HistoryRecorder();

        Run(long seed, IsolationLevel level) {
            this.seed = seed;
            this.level = level;
            this.random = new Random(seed);
            this.db = new TestDatabase(seed, TestStorage.forSeed(seed).options(), JobOptions.DEFAULT);
            this.lists = new ListTable(db, LISTS);
        }

        void run() {
            String context = level + ", replay with -Dtarn.test.seed=" + seed;
            try (db) {
                runClients();
                db.checkInvariants();
                db.checkNoLeaks();
                Map<Integer, List<Integer>> last = lists.readAll(db.database.confirmed());
                ListAppendCheck.check(recorder.history(), last).assertOnly(Anomaly.permittedAt(level), context);
            } catch (RuntimeException | Error e) {
                throw new AssertionError(context + ": " + e, e);
            }
        }

        private void runClients() {
            List<Actor> actors = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                Random clientRandom = new Random(random.nextLong());
                actors.add(db.scheduler.actor("client " + i, () -> client(clientRandom)));
            }
            actors.add(db.scheduler.actor("builder", this::build));
            while (!actors.stream().allMatch(Actor::isIdle)) {
                if (random.nextInt(8) == 0 || !db.scheduler.runOne()) {
                    decideSome();
                }
            }
            while (db.scheduler.runOne() || !db.journal.pendingCsns().isEmpty()) {
                db.journal.acknowledgeAll();
            }
            actors.forEach(actor -> assertEquals(null, actor.failure()));
        }

        /** Confirms a random prefix of the limbo or rolls back a random suffix. */
        private void decideSome() {
            List<Long> pending = db.journal.pendingCsns();
            if (!pending.isEmpty()) {
                long csn = pending.get(random.nextInt(pending.size()));
                if (random.nextInt(4) == 0) {
                    db.journal.reject(csn);
                } else {
                    db.journal.acknowledge(csn);
                }
            }
        }

        private void client(Random clientRandom) {
            for (int i = 0; i < TRANSACTIONS; i++) {
                HistoryRecorder.Recording recording = recorder.begin();
                Transaction transaction = db.database.begin(level, false);
                Outcome outcome = Outcome.ROLLED_BACK;
                try {
                    for (int steps = 1 + clientRandom.nextInt(4); steps > 0; steps--) {
                        step(clientRandom, transaction, recording);
                        db.scheduler.yieldTurn();
                    }
                    if (clientRandom.nextInt(8) > 0) {
                        transaction.commit();
                        outcome = Outcome.COMMITTED;
                    }
                } catch (TarnException e) {
                    throwUnlessRolledBack(e);
                } finally {
                    transaction.rollback();
                    recording.end(outcome);
                }
            }
        }

        private void step(Random clientRandom, Transaction transaction, HistoryRecorder.Recording recording) {
            int key = clientRandom.nextInt(LISTS);
            switch (clientRandom.nextInt(8)) {
                case 0, 1, 2 -> recording.read(key, lists.read(transaction, key));
                case 3 ->
                    lists.readAll(transaction.queryView(Cancellation.never())).forEach(recording::read);
                default -> lists.append(transaction, key, recording.append(key));
            }
        }

        private void build() {
            for (int i = 0; i < 3; i++) {
                try {
                    db.database
                            .jobs()
                            .start(lists.table(), ListTable.index("i", i % 2 == 0))
                            .await(Cancellation.never());
                } catch (TarnException e) {
                    throwUnlessRolledBack(e); // The journal rejected the registration.
                    continue;
                }
                while (!tryDropIndex()) {
                    db.scheduler.yieldTurn();
                }
            }
        }

        private boolean tryDropIndex() {
            Transaction transaction = db.begin();
            try {
                transaction.execute("DROP INDEX", Cancellation.never(), statement -> {
                    Drops.index(statement.schema(), new ObjectName("public", "i"));
                    return 0;
                });
                transaction.commit();
                return true;
            } catch (TarnException e) {
                throwUnlessRolledBack(e);
                return false;
            } finally {
                transaction.rollback();
            }
        }

        private static void throwUnlessRolledBack(TarnException e) {
            if (!e.code().sqlState().startsWith("40")) {
                throw e;
            }
        }
    }
}
