package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.isolation.IsolationLevel;

/**
 * Runs random transactions on a parent and a child table, with random isolation levels and outcomes. After each event,
 * every confirmed or prepared version must have consistent indexes and no orphan rows.
 */
class ForeignKeyModelTest {
    private static final int EVENTS = 120;
    private static final int WRITERS = 4;
    private static final int IDS = 4;

    /** The errors that this workload can legitimately cause. */
    private static final Set<ErrorCode> EXPECTED_ERRORS = EnumSet.of(
            ErrorCode.FOREIGN_KEY_VIOLATION,
            ErrorCode.RESTRICT_VIOLATION,
            ErrorCode.UNIQUE_VIOLATION,
            ErrorCode.SERIALIZATION_FAILURE,
            ErrorCode.DEPENDENCY_ROLLED_BACK,
            ErrorCode.COMMIT_ROLLED_BACK,
            ErrorCode.DEADLOCK_DETECTED);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void noVersionEverHasAnOrphan(long seed) {
        Random random = new Random(seed);
        ReferentialAction[] actions = {
            ReferentialAction.NO_ACTION,
            ReferentialAction.RESTRICT,
            ReferentialAction.CASCADE,
            ReferentialAction.SET_NULL
        };
        ForeignKeyFixture.KeyOptions key = new ForeignKeyFixture.KeyOptions(
                random.nextBoolean(), actions[random.nextInt(4)], actions[random.nextInt(4)], random.nextInt(3) == 0);
        try (ForeignKeyFixture tables =
                new ForeignKeyFixture(key, TestStorage.forSeed(seed).options())) {
            new Run(tables, random, "seed " + seed + ", " + key).run();
        }
    }

    private static final class Run {
        private final ForeignKeyFixture tables;
        private final Random random;
        private final String context;
        private final List<Session> sessions = new ArrayList<>();
        private int committed;

        Run(ForeignKeyFixture tables, Random random, String context) {
            this.tables = tables;
            this.random = random;
            this.context = context;
            for (int i = 0; i < WRITERS; i++) {
                sessions.add(new Session("W" + i));
            }
        }

        void run() {
            for (int event = 0; event < EVENTS; event++) {
                step();
                tables.settle();
                sessions.forEach(Session::collect);
            }
            finish();
            assertTrue(committed > 0, context + ": nothing was committed");
            tables.db.checkNoLeaks();
        }

        private void step() {
            List<Long> pending = tables.db.journal.pendingCsns();
            int kind = random.nextInt(10);
            if (kind == 0 && !pending.isEmpty()) {
                tables.db.journal.reject(pending.get(random.nextInt(pending.size())));
            } else if (kind <= 2 && !pending.isEmpty()) {
                tables.db.journal.acknowledge(pending.get(random.nextInt(pending.size())));
            } else {
                sessions.get(random.nextInt(WRITERS)).act();
            }
        }

        private void finish() {
            for (int round = 0; round < 4 * WRITERS; round++) {
                tables.db.journal.acknowledgeAll();
                tables.settle();
                for (Session session : sessions) {
                    session.collect();
                    session.rollbackIfIdle();
                }
            }
            tables.db.journal.acknowledgeAll();
            tables.settle();
            sessions.forEach(Session::collect);
        }

        /** A client thread that runs random transactions. */
        private final class Session {
            private final Actor actor;
            private @Nullable Transaction transaction;
            private @Nullable Call<?> call;
            private boolean isCommit;

            Session(String name) {
                this.actor = tables.db.scheduler.actor(name);
            }

            void act() {
                if (call != null) {
                    return; // The previous call is still blocked.
                }
                Transaction current = transaction;
                if (current == null || !current.isActive()) {
                    IsolationLevel[] levels = IsolationLevel.values();
                    current = tables.db.database.begin(levels[random.nextInt(levels.length)], false);
                    transaction = current;
                }
                Transaction running = current;
                isCommit = random.nextInt(4) == 0;
                Runnable next = isCommit ? running::commit : statement(running);
                call = actor.call(() -> next.run());
            }

            private Runnable statement(Transaction running) {
                long id = random.nextInt(IDS);
                long other = random.nextInt(IDS);
                Long parent = random.nextInt(5) == 0 ? null : Long.valueOf(other);
                return switch (random.nextInt(7)) {
                    case 0, 1 -> () -> tables.insertParent(running, id);
                    case 2 -> () -> tables.deleteParent(running, id);
                    case 3 -> () -> tables.updateParentKey(running, id, other);
                    case 4 -> () -> tables.insertChild(running, id, parent);
                    case 5 -> () -> tables.reparentChild(running, id, parent);
                    default -> () -> tables.deleteChild(running, id);
                };
            }

            void collect() {
                Call<?> done = call;
                if (done == null || !done.isDone()) {
                    return;
                }
                call = null;
                if (done.isFailed()) {
                    ErrorCode code = done.failure(TarnException.class).code();
                    assertTrue(EXPECTED_ERRORS.contains(code), context + ": " + done.failure());
                } else {
                    committed += isCommit ? 1 : 0;
                }
            }

            void rollbackIfIdle() {
                Transaction running = transaction;
                if (call == null && running != null && running.isActive()) {
                    isCommit = false;
                    call = actor.call(() -> running.rollback());
                }
            }
        }
    }
}
