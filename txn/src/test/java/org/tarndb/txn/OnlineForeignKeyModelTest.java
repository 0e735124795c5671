package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

/**
 * Runs random transactions while a foreign key is added online. No commit may create an orphan once the key is
 * enforced, an active key must have no orphans, and the build may fail only on a confirmed orphan.
 */
class OnlineForeignKeyModelTest {
    private static final int EVENTS = 100;
    private static final int WRITERS = 4;
    private static final int IDS = 5;

    private static final Set<ErrorCode> EXPECTED_ERRORS = EnumSet.of(
            ErrorCode.FOREIGN_KEY_VIOLATION,
            ErrorCode.RESTRICT_VIOLATION,
            ErrorCode.UNIQUE_VIOLATION,
            ErrorCode.SERIALIZATION_FAILURE,
            ErrorCode.DEPENDENCY_ROLLED_BACK,
            ErrorCode.COMMIT_ROLLED_BACK,
            ErrorCode.DEADLOCK_DETECTED);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 24L * Sweep.BUDGET);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rejectsNewOrphansAndFindsExistingOnes(long seed) {
        Random random = new Random(seed);
        ReferentialAction[] actions = {
            ReferentialAction.NO_ACTION,
            ReferentialAction.NO_ACTION,
            ReferentialAction.RESTRICT,
            ReferentialAction.CASCADE,
            ReferentialAction.SET_NULL
        };
        ForeignKeyFixture.KeyOptions key = new ForeignKeyFixture.KeyOptions(
                random.nextBoolean(), actions[random.nextInt(5)], actions[random.nextInt(5)], random.nextInt(3) == 0);
        try (OnlineForeignKeyFixture build = new OnlineForeignKeyFixture(
                key, new TestDatabase(1, TestStorage.forSeed(seed).options(), JobOptions.DEFAULT))) {
            new Run(build, key, random, "seed " + seed + ", " + key).run();
        }
    }

    private static final class Run {
        private final OnlineForeignKeyFixture build;
        private final ForeignKeyFixture tables;
        private final ForeignKeyFixture.KeyOptions key;
        private final Random random;
        private final String context;
        private final List<Session> sessions = new ArrayList<>();
        private boolean isStarted;

        Run(OnlineForeignKeyFixture build, ForeignKeyFixture.KeyOptions key, Random random, String context) {
            this.build = build;
            this.tables = build.tables;
            this.key = key;
            this.random = random;
            this.context = context;
            for (int i = 0; i < WRITERS; i++) {
                sessions.add(new Session("W" + i));
            }
        }

        void run() {
            int begin = random.nextInt(EVENTS / 2);
            for (int event = 0; event < EVENTS; event++) {
                if (event == begin) {
                    build.register();
                    isStarted = true;
                } else {
                    step();
                }
                tables.settle();
                check();
                sessions.forEach(Session::collect);
            }
            finish();
            tables.db.checkNoLeaks();
        }

        private void step() {
            List<Long> pending = tables.db.journal.pendingCsns();
            int kind = random.nextInt(12);
            boolean isRegistering = isStarted && !build.isRegistered();
            if (kind == 0 && !pending.isEmpty() && !isRegistering) {
                tables.db.journal.reject(pending.get(random.nextInt(pending.size())));
            } else if (kind <= 2 && !pending.isEmpty()) {
                tables.db.journal.acknowledge(pending.get(random.nextInt(pending.size())));
            } else if (kind <= 4 && isStarted && build.isRegistered()) {
                build.run();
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
            for (int i = 0; i < 50 && !build.build().isEnded(); i++) {
                build.confirmAll();
                build.run();
            }
            build.confirmAll();
            check();
            assertTrue(build.build().isEnded(), context);
            Set<Long> missing = missing(tables.db.database.confirmedVersion());
            JobPhase phase = build.build().status().phase();
            if (phase == JobPhase.FAILED) {
                // The orphan may have been repaired since the build failed, so check only that the key is gone.
                assertEquals(null, build.state(tables.db.database.confirmedVersion()), context);
            } else {
                assertEquals(JobPhase.DONE, phase, context);
                assertEquals(Set.of(), missing, context);
            }
        }

        private boolean wasFailed;

        private void check() {
            Set<Long> before = null;
            for (DatabaseVersion version : tables.db.database.pipeline().openVersions()) {
                Set<Long> missing = missing(version);
                ForeignKeyState state = build.state(version);
                if (state == ForeignKeyState.ACTIVE) {
                    assertEquals(Set.of(), missing, () -> context + ": orphan exists although the key is active");
                }
                if (before != null && enforced(version)) {
                    assertTrue(
                            before.containsAll(missing),
                            () -> context + ": orphan created although the key is enforced");
                }
                before = enforced(version) ? missing : null;
            }
            if (isStarted
                    && build.isRegistered()
                    && !wasFailed
                    && build.build().status().phase() == JobPhase.FAILED) {
                wasFailed = true;
                assertFalse(everMissing.isEmpty(), context + ": the build failed without an orphan");
            }
            if (isStarted && enforced(tables.db.database.confirmedVersion())) {
                everMissing.addAll(missing(tables.db.database.confirmedVersion()));
            }
        }

        /** The parent keys that were missing from any confirmed version that enforced the foreign key. */
        private final Set<Long> everMissing = new HashSet<>();

        private boolean enforced(DatabaseVersion version) {
            return build.key(version) != null;
        }

        /** Returns the referenced keys that have no parent row. */
        private Set<Long> missing(DatabaseVersion version) {
            Set<Long> ids = values(version, ForeignKeyFixture.PARENT, 0);
            Set<Long> missing = values(version, ForeignKeyFixture.CHILD, 1);
            missing.removeIf(reference -> ids.contains(reference - (key.toUnique() ? 100 : 0)));
            return missing;
        }

        private Set<Long> values(DatabaseVersion version, ObjectName name, int column) {
            TableDef table = version.catalog().table(name);
            TableVersion rows = table == null ? null : version.table(table.id());
            Set<Long> values = new HashSet<>();
            if (table != null && rows != null) {
                Cursor<byte[]> cursor = rows.rows().cursor(KeyRange.all());
                while (cursor.next()) {
                    Object value = table.layout().decode(cursor.value())[column];
                    if (value != null) {
                        values.add((Long) value);
                    }
                }
            }
            return values;
        }

        /** A client thread that runs random transactions. */
        private final class Session {
            private final Actor actor;
            private @Nullable Transaction transaction;
            private @Nullable Call<?> call;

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
                Runnable next = random.nextInt(4) == 0 ? running::commit : statement(running);
                call = actor.call(() -> next.run());
            }

            private Runnable statement(Transaction running) {
                long id = random.nextInt(IDS);
                long other = random.nextInt(IDS);
                Long parent = random.nextInt(6) == 0 ? null : Long.valueOf(other);
                return switch (random.nextInt(9)) {
                    case 0, 1, 2 -> () -> tables.insertParent(running, id);
                    case 3 -> () -> tables.deleteParent(running, id);
                    case 4 -> () -> tables.updateParentKey(running, id, other);
                    case 5 -> () -> tables.insertChild(running, id, parent);
                    case 6 -> () -> tables.reparentChild(running, id, parent);
                    case 7 -> () -> tables.renumberChild(running, id, other);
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
                }
            }

            void rollbackIfIdle() {
                Transaction running = transaction;
                if (call == null && running != null && running.isActive()) {
                    call = actor.call(() -> running.rollback());
                }
            }
        }
    }
}
