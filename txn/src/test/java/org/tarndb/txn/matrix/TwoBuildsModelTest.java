package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;

/**
 * Runs two concurrent builds on one table with random writers, for every pair of index definitions. After each event,
 * each index must match the rows up to its own cursor. Each build must succeed unless it was canceled or found a
 * duplicate.
 */
class TwoBuildsModelTest {
    private static final int SEEDS = Sweep.BUDGET;
    private static final int EVENTS = 60;
    private static final int WRITERS = 3;
    private static final int KEYS = 8;
    private static final DatabaseOptions OPTIONS = DatabaseOptions.defaults().withLockTimeout(Duration.ofDays(1));
    private static final JobOptions BUILD_OPTIONS = JobOptions.DEFAULT.withStepRows(2);

    private static final Set<ErrorCode> EXPECTED_ERRORS = EnumSet.of(
            ErrorCode.UNIQUE_VIOLATION,
            ErrorCode.SERIALIZATION_FAILURE,
            ErrorCode.DEPENDENCY_ROLLED_BACK,
            ErrorCode.COMMIT_ROLLED_BACK,
            ErrorCode.DEADLOCK_DETECTED);

    @ParameterizedTest
    @EnumSource
    void concurrentBuildsStayConsistent(KeyKind first) {
        for (KeyKind second : KeyKind.values()) {
            for (long seed = 0; seed < SEEDS; seed++) {
                Run run = new Run(first, second, seed);
                try (TestDatabase ignored = run.db) {
                    run.run();
                } catch (AssertionError | RuntimeException e) {
                    String trace = String.join("\n  ", run.trace);
                    throw new AssertionError(
                            first + " and " + second + ", seed " + seed + "\n  " + trace + "\n" + e.getMessage(), e);
                }
            }
        }
    }

    private static final class Run {
        private final Random random;
        private final TestDatabase db;
        private final List<Build> builds;
        private final List<Session> sessions = new ArrayList<>();
        private final List<String> trace = new ArrayList<>();
        /** The versions already verified. They are immutable, so one check is enough. */
        private final Set<DatabaseVersion> checked = new HashSet<>();

        Run(KeyKind first, KeyKind second, long seed) {
            random = new Random(first.ordinal() + 31L * (second.ordinal() + 31 * seed));
            db = new TestDatabase(seed, TestStorage.forSeed(seed).applyTo(OPTIONS), BUILD_OPTIONS, Simulation.TABLE);
            db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
            builds = List.of(new Build("I", first), new Build("J", second));
            for (int i = 0; i < WRITERS; i++) {
                sessions.add(new Session("W" + i));
            }
            List<Object[]> rows = new ArrayList<>();
            for (long a = 0; a < KEYS; a += 1 + random.nextInt(2)) {
                rows.add(new Row(a, key(random.nextInt(10) == 0 ? 1 : a), 0).values());
            }
            db.insert(rows);
        }

        private @Nullable Long key(long number) {
            return random.nextInt(12) == 0 ? null : Long.valueOf(10 * number + 10);
        }

        void run() {
            for (int i = 0; i < EVENTS; i++) {
                event(random.nextInt(20));
                settle();
            }
            for (int i = 0; i < 40 && !isQuiescent(); i++) {
                confirmAll();
                sessions.forEach(Session::rollbackIfIdle);
                settle();
                builds.forEach(Build::register);
                builds.forEach(Build::resume);
                builds.forEach(Build::run);
                settle();
            }
            assertTrue(isQuiescent(), "all participants must finish");
            builds.forEach(Build::checkEnd);
            db.checkNoLeaks();
        }

        private boolean isQuiescent() {
            return db.journal.pendingCsns().isEmpty()
                    && builds.stream().allMatch(Build::isEnded)
                    && sessions.stream().allMatch(Session::isFinished);
        }

        private void event(int kind) {
            List<Long> pending = db.journal.pendingCsns();
            if (kind == 0 && !pending.isEmpty()) {
                long csn = pending.get(random.nextInt(pending.size()));
                trace.add("journal rejects from " + csn);
                db.journal.reject(csn);
            } else if (kind <= 3 && !pending.isEmpty()) {
                confirm(pending.get(0));
            } else if (kind <= 10) {
                builds.get(random.nextInt(builds.size())).event(random.nextInt(12));
            } else {
                sessions.get(random.nextInt(WRITERS)).act();
            }
        }

        private void confirm(long csn) {
            trace.add("durable up to " + csn);
            db.journal.acknowledge(csn);
        }

        private void confirmAll() {
            trace.add("all durable");
            for (List<Long> pending; !(pending = db.journal.pendingCsns()).isEmpty(); ) {
                confirm(pending.get(0));
                settle();
            }
        }

        private void settle() {
            db.scheduler.runUntilIdle();
            sessions.forEach(Session::collect);
            builds.forEach(Build::collect);
            check();
        }

        private void check() {
            db.checkInvariants();
            for (DatabaseVersion version : db.pipeline().openVersions()) {
                if (checked.add(version)) {
                    TableDef table = Objects.requireNonNull(version.catalog().table(TestDatabase.T));
                    builds.forEach(build -> build.check(version, table));
                }
            }
            builds.forEach(Build::trackDuplicates);
        }

        /** A build that receives random events. */
        private final class Build {
            private final ObjectName name;
            private final KeyKind kind;
            private final boolean unique = random.nextInt(3) > 0;
            private final ManualBuild manualBuild;
            private @Nullable Call<Job> start;
            private boolean threadRunning;
            private boolean isInStep;
            private boolean canceled;
            private boolean duplicateSeen;

            Build(String name, KeyKind kind) {
                this.name = new ObjectName("public", name);
                this.kind = kind;
                manualBuild = new ManualBuild(db, this.name, BUILD_OPTIONS);
            }

            private boolean isRegistered() {
                return start != null && start.isDone();
            }

            private Job handle() {
                return Objects.requireNonNull(start).result();
            }

            boolean isEnded() {
                return isRegistered() && handle().isEnded();
            }

            void event(int choice) {
                if (start == null) {
                    register();
                } else if (isRegistered() && !handle().isEnded()) {
                    switch (choice) {
                        case 0 -> JobPauses.pause(handle());
                        case 1, 2 -> resume();
                        case 3, 4 -> run();
                        case 5 -> maybeCancel();
                        default -> step();
                    }
                    trace.add(name.name() + " " + choice + ": "
                            + handle().status().phase());
                }
            }

            void register() {
                if (start == null) {
                    trace.add(name.name() + " registers, " + kind + (unique ? ", unique" : ""));
                    start = db.scheduler
                            .actor("CREATE INDEX " + name.name())
                            .call(() -> db.database.jobs().start(db.table(), kind.spec(name.name(), unique)));
                }
            }

            /** Allows the registration to be retried if the journal rejected its record. */
            void collect() {
                Call<Job> registration = start;
                if (registration != null && registration.isFailed()) {
                    assertEquals(
                            ErrorCode.COMMIT_ROLLED_BACK,
                            registration.failure(TarnException.class).code());
                    start = null;
                }
            }

            private void maybeCancel() {
                if (random.nextInt(4) == 0) {
                    canceled = true;
                    handle().cancel("scheduled event");
                    run();
                }
            }

            /** Runs a step on the test thread, with one random event during its scan. */
            private void step() {
                if (threadRunning || isInStep) {
                    run();
                    return;
                }
                boolean[] isDone = {false};
                isInStep = true;
                manualBuild.step(() -> {
                    if (!isDone[0]) {
                        isDone[0] = true;
                        Run.this.event(random.nextInt(20));
                        settle();
                    }
                });
                isInStep = false;
            }

            void resume() {
                if (isRegistered()) {
                    JobPauses.resume(handle());
                }
            }

            /** Hands the build over to its background thread. */
            void run() {
                if (isRegistered() && !isInStep) {
                    threadRunning = true;
                    db.scheduler.background("tarn-job-" + name.name()).proceed();
                }
            }

            void trackDuplicates() {
                DatabaseVersion confirmed = db.database.confirmedVersion();
                TableDef table = Objects.requireNonNull(confirmed.catalog().table(TestDatabase.T));
                List<Object> keys =
                        IndexContents.rows(table, Objects.requireNonNull(confirmed.table(table.id()))).stream()
                                .map(kind::uniqueKey)
                                .filter(Objects::nonNull)
                                .toList();
                duplicateSeen |= new HashSet<>(keys).size() < keys.size();
            }

            void check(DatabaseVersion version, TableDef table) {
                IndexDef index = version.catalog().index(name);
                TableVersion trees = Objects.requireNonNull(version.table(table.id()));
                IndexVersion entries = index == null ? null : trees.index(index.id());
                if (index != null && entries != null) {
                    assertEquals(
                            IndexContents.expected(
                                    IndexContents.rows(table, trees),
                                    row -> entries.cursor().covers(db.key(row.a)),
                                    kind),
                            IndexContents.actual(table, index, entries),
                            () -> "entries of index " + name + " in version " + version.csn());
                }
            }

            void checkEnd() {
                JobPhase end = handle().status().phase();
                assertTrue(
                        end == JobPhase.DONE
                                || (end == JobPhase.FAILED && unique && duplicateSeen)
                                || (end == JobPhase.CANCELED && canceled),
                        () -> name + " ends " + handle().status());
                assertEquals(end == JobPhase.DONE, db.indexExists(name.name()));
            }
        }

        /** A client thread that runs random transactions. */
        private final class Session {
            private final Actor actor;
            private @Nullable Transaction transaction;
            private @Nullable Call<?> call;

            Session(String name) {
                actor = db.scheduler.actor(name);
            }

            boolean isFinished() {
                return call == null && (transaction == null || !transaction.isActive());
            }

            void act() {
                if (call != null) {
                    return; // The previous call is still blocked.
                }
                if (isFinished()) {
                    transaction = db.database.begin(
                            random.nextBoolean() ? IsolationLevel.READ_COMMITTED : IsolationLevel.REPEATABLE_READ,
                            false);
                }
                Transaction running = Objects.requireNonNull(transaction);
                int choice = random.nextInt(10);
                if (choice < 3) {
                    trace.add(actor.name() + " commits");
                    call = actor.call(running::commit);
                } else if (choice == 3) {
                    trace.add(actor.name() + " rolls back");
                    call = actor.call(running::rollback);
                } else {
                    List<Op> ops = Stream.generate(this::randomOp)
                            .limit(1 + random.nextInt(2))
                            .toList();
                    trace.add(actor.name() + " " + ops);
                    call = actor.call(() -> running.execute(ops.toString(), Cancellation.never(), scope -> {
                        ops.forEach(op -> WriterDriver.run(db, scope, op));
                        return 0;
                    }));
                }
            }

            private Op randomOp() {
                long a = random.nextInt(KEYS);
                Long b = key(random.nextInt(2 * KEYS));
                return switch (random.nextInt(6)) {
                    case 0 -> new Op.Delete(a);
                    case 1 -> new Op.Touch(a);
                    case 2, 3 -> new Op.Update(a, b);
                    default -> new Op.Insert(a, b);
                };
            }

            void collect() {
                Call<?> last = call;
                if (last != null && last.isDone()) {
                    call = null;
                    if (last.isFailed()) {
                        ErrorCode code = last.failure(TarnException.class).code();
                        assertTrue(EXPECTED_ERRORS.contains(code), () -> actor.name() + " failed: " + last.failure());
                    }
                }
            }

            void rollbackIfIdle() {
                Transaction running = transaction;
                if (call == null && running != null && running.isActive()) {
                    call = actor.call(running::rollback);
                }
            }
        }
    }
}
