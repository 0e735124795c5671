package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.backup.Backups;
import org.tarndb.txn.backup.Backups.EncryptionChange;
import org.tarndb.txn.backup.CommitPoint;
import org.tarndb.txn.backup.RecoveryTarget;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.snapshot.RetentionPolicy;

/**
 * Runs online builds on a parent and a child table under a seeded random workload: DML with referential actions, DDL,
 * backups, pauses, rate limits, cancellations and journal errors.
 *
 * <p>After each event, all indexes must be consistent and no child may be an orphan. A build may fail only on a
 * duplicate key. A backup must contain the rows of its version and resume the unfinished builds.
 */
class BuildMixedWorkloadTest {
    private static final int EVENTS = 110;
    private static final int WRITERS = 3;
    private static final int IDS = 6;
    private static final ObjectName PARENT = new ObjectName("public", "PARENT");
    private static final ObjectName CHILD = new ObjectName("public", "CHILD");
    private static final ReferentialAction[] ACTIONS = {
        ReferentialAction.NO_ACTION,
        ReferentialAction.CASCADE,
        ReferentialAction.CASCADE,
        ReferentialAction.SET_NULL,
        ReferentialAction.RESTRICT
    };

    private static final Set<ErrorCode> EXPECTED_ERRORS = EnumSet.of(
            ErrorCode.FOREIGN_KEY_VIOLATION,
            ErrorCode.RESTRICT_VIOLATION,
            ErrorCode.UNIQUE_VIOLATION,
            ErrorCode.SERIALIZATION_FAILURE,
            ErrorCode.SCHEMA_CHANGED,
            ErrorCode.DEPENDENCY_ROLLED_BACK,
            ErrorCode.COMMIT_ROLLED_BACK,
            ErrorCode.DEADLOCK_DETECTED);

    /** The errors allowed for a registration: a rejected journal record, or a concurrent ALTER or DROP. */
    private static final Set<ErrorCode> REGISTRATION_ERRORS = EnumSet.of(
            ErrorCode.COMMIT_ROLLED_BACK, ErrorCode.SCHEMA_CHANGED, ErrorCode.UNDEFINED_TABLE, ErrorCode.OBJECT_IN_USE);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 12L * Sweep.BUDGET);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void invariantsHoldAfterEveryEvent(long seed) {
        Run run = new Run(seed);
        try (TestDatabase closed = run.db) {
            run.run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + "\n  " + String.join("\n  ", run.trace) + "\n" + e.getMessage(), e);
        }
    }

    /** Returns the table's rows as maps from column name to value. */
    private static List<Map<String, Object>> rows(DatabaseVersion version, ObjectName name) {
        List<Map<String, Object>> rows = new ArrayList<>();
        TableDef table = version.catalog().table(name);
        TableVersion trees = table == null ? null : version.table(table.id());
        if (table != null && trees != null) {
            Cursor<byte[]> cursor = trees.rows().cursor(KeyRange.all());
            while (cursor.next()) {
                Object[] values = table.layout().decode(cursor.value());
                Map<String, Object> row = new TreeMap<>();
                for (int i = 0; i < values.length; i++) {
                    row.put(table.columns().get(i).name(), values[i] == null ? "NULL" : values[i]);
                }
                rows.add(row);
            }
        }
        return rows;
    }

    private static Set<Object> values(DatabaseVersion version, ObjectName name, String column) {
        Set<Object> values = new HashSet<>();
        rows(version, name).forEach(row -> values.add(Objects.requireNonNull(row.get(column))));
        values.remove("NULL");
        return values;
    }

    private static boolean hasDuplicate(DatabaseVersion version, ObjectName name) {
        long nonNullCount = rows(version, name).stream()
                .filter(row -> !"NULL".equals(row.get("X")))
                .count();
        return values(version, name, "X").size() < nonNullCount;
    }

    private static final class Run {
        private final Random random;
        private final SimulatedFileSystem files = new SimulatedFileSystem();
        private final TestDatabase db;
        private final List<Session> sessions = new ArrayList<>();
        private final List<Build> builds = new ArrayList<>();
        private final List<String> trace = new ArrayList<>();
        private final ForeignKeySpec foreignKey;
        private int backups;
        /** Whether a drop of the child table has started. It can also cancel builds that register later. */
        private boolean childMayBeDropped;

        Run(long seed) {
            random = new Random(seed);
            foreignKey = new ForeignKeySpec(
                    "FK",
                    List.of(1),
                    PARENT,
                    List.of(),
                    pick(ACTIONS),
                    pick(ACTIONS),
                    random.nextBoolean(),
                    false,
                    false,
                    List.of());
            db = TestDatabase.withBackups(
                    seed,
                    files,
                    TestStorage.forSeed(seed).options().withLockTimeout(Duration.ofDays(1)),
                    JobOptions.DEFAULT.withStepRows(2));
            db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
            for (int i = 0; i < WRITERS; i++) {
                sessions.add(new Session("W" + i));
            }
            db.run("create", () -> {
                Transaction transaction = db.begin();
                execute(transaction, statement -> statement.schema().createTable(parent()));
                execute(transaction, statement -> statement.schema().createTable(child()));
                for (long id = 0; id < IDS; id++) {
                    long key = id;
                    execute(transaction, statement -> insert(statement, PARENT, key, 10 * key));
                }
                for (long id = 0; id < IDS; id++) {
                    long key = id;
                    execute(transaction, statement -> insert(statement, CHILD, key, IDS - 1 - key, 10 * key));
                }
                transaction.commit();
            });
        }

        private <T> T pick(T[] from) {
            return from[random.nextInt(from.length)];
        }

        private static ColumnDef column(String name, boolean nullable) {
            return new ColumnDef(name, SqlType.INTEGER, nullable, null);
        }

        private static TableSpec parent() {
            List<ColumnDef> columns = List.of(column("ID", false), column("X", true));
            return new TableSpec(PARENT, columns, List.of(0), "PARENT_PKEY", List.of());
        }

        private TableSpec child() {
            List<ColumnDef> columns = List.of(column("ID", false), column("P", true), column("X", true));
            return new TableSpec(CHILD, columns, List.of(0), "CHILD_PKEY", List.of())
                    .with(List.of(), List.of(foreignKey));
        }

        // Schedule

        void run() {
            for (int i = 0; i < EVENTS; i++) {
                event();
                settle();
            }
            for (int i = 0; i < 60 && !isQuiescent(); i++) {
                confirmAll();
                sessions.forEach(Session::rollbackIfIdle);
                settle();
                builds.forEach(Build::resume);
                settle();
            }
            assertTrue(isQuiescent(), () -> "all participants must finish: " + sessions + builds);
            builds.forEach(Build::checkEnd);
            db.checkNoLeaks();
        }

        private boolean isQuiescent() {
            return db.journal.pendingCsns().isEmpty()
                    && sessions.stream().allMatch(Session::isFinished)
                    && builds.stream().allMatch(Build::isFinished);
        }

        private void event() {
            List<Long> pending = db.journal.pendingCsns();
            int kind = random.nextInt(40);
            if (kind == 0) {
                backup();
            } else if (kind == 1 && !pending.isEmpty()) {
                long csn = pending.get(random.nextInt(pending.size()));
                trace.add("journal rejects from " + csn);
                db.journal.reject(csn);
            } else if (kind <= 8 && !pending.isEmpty()) {
                confirm(pending.get(0));
            } else if (kind <= 10) {
                startBuild();
            } else if (kind <= 18 && !builds.isEmpty()) {
                builds.get(random.nextInt(builds.size())).event();
            } else {
                sessions.get(random.nextInt(WRITERS)).act();
            }
        }

        private void confirm(long csn) {
            trace.add("durable up to " + csn);
            db.journal.acknowledge(csn);
        }

        private void confirmAll() {
            for (List<Long> pending; !(pending = db.journal.pendingCsns()).isEmpty(); ) {
                confirm(pending.get(0));
                settle();
            }
        }

        private void startBuild() {
            if (builds.stream().filter(build -> !build.isFinished()).count() < 3) {
                builds.add(new Build("I" + builds.size() + "_"));
            }
        }

        private void settle() {
            db.scheduler.runUntilIdle();
            sessions.forEach(Session::collect);
            builds.forEach(Build::checkStatus);
            db.checkInvariants();
            for (DatabaseVersion version : db.pipeline().openVersions()) {
                Set<Object> references = values(version, CHILD, "P");
                references.removeAll(values(version, PARENT, "ID"));
                assertEquals(Set.of(), references, () -> "missing parent rows in version " + version.csn());
            }
        }

        // Backups

        private void backup() {
            DatabaseVersion confirmed = db.database.confirmedVersion();
            Path target = Path.of("/restored" + backups++).toAbsolutePath();
            trace.add("backup of " + confirmed.csn());
            Backups service = db.database.backups();
            service.create(
                    BackupFixture.LOCATION, new RetentionPolicy(1, null), BackupFixture.ALL, Cancellation.never());
            CommitPoint restored = service.restore(
                    BackupFixture.LOCATION,
                    RecoveryTarget.LATEST,
                    target.toString(),
                    EncryptionChange.KEEP,
                    warning -> {},
                    BackupFixture.ALL,
                    Cancellation.never());
            assertEquals(confirmed.csn(), restored.csn());
            try (DeterministicScheduler other = new DeterministicScheduler(1)) {
                Env env = new Env(files, other, other, other, Entropy.system());
                Database opened = Database.open(target, env, DatabaseOptions.defaults());
                other.runUntilIdle();
                DatabaseVersion found = opened.confirmedVersion();
                for (TableDef table : confirmed.catalog().tables()) {
                    assertEquals(rows(confirmed, table.name()), rows(found, table.name()));
                    checkBackup(found, table);
                }
            }
        }

        /** Checks that the opened backup has finished every build that has no rate limit. */
        private static void checkBackup(DatabaseVersion found, TableDef before) {
            TableDef table = Objects.requireNonNull(found.catalog().table(before.name()));
            for (CheckResult result : TableCheck.check(found, table, Cancellation.never())) {
                assertEquals(CheckResult.OK, result.status(), result::toString);
            }
            for (IndexDef index : before.indexes()) {
                IndexDef now = table.index(index.id());
                boolean isDone = now != null && now.isActive();
                boolean hasFailed = now == null && index.unique() && hasDuplicate(found, before.name());
                assertTrue(
                        isDone
                                || hasFailed
                                || now != null
                                        && now.options()
                                                .equals(JobSettings.DEFAULT
                                                        .withMaxRowsPerSecond(1)
                                                        .toOptions()),
                        () -> "the build of " + index + " should resume in the backup: " + now);
            }
        }

        // Statements

        private static void execute(Transaction transaction, Consumer<StatementScope> body) {
            transaction.execute("scheduled event", Cancellation.never(), statement -> {
                body.accept(statement);
                return 0;
            });
        }

        /** Inserts a row with the given leading values and nulls in any added columns. */
        private static void insert(StatementScope statement, ObjectName name, @Nullable Object... values) {
            TableDef table = statement.view().catalog().table(name);
            if (table != null) {
                @Nullable Object[] row = Arrays.copyOf(values, table.columns().size());
                statement.rows().insert(table, table.layout().encode(row));
            }
        }

        private static void update(
                StatementScope statement, ObjectName name, long id, int column, @Nullable Object value) {
            TableDef table = statement.view().catalog().table(name);
            byte[] key = table == null ? new byte[0] : table.keyCodec().encode(id);
            byte[] old = table == null ? null : statement.view().table(table).get(key);
            if (table != null && old != null) {
                @Nullable Object[] row = table.layout().decode(old);
                row[column < row.length ? column : 0] = value;
                TestRows.update(
                        statement.rows(), table, key, old, table.layout().encode(row));
            }
        }

        private static void delete(StatementScope statement, ObjectName name, long id) {
            TableDef table = statement.view().catalog().table(name);
            byte[] key = table == null ? new byte[0] : table.keyCodec().encode(id);
            byte[] old = table == null ? null : statement.view().table(table).get(key);
            if (table != null && old != null) {
                TestRows.delete(statement.rows(), table, key, old);
            }
        }

        private static void addColumn(
                StatementScope statement, ObjectName name, String column, @Nullable Long missingValue) {
            TableDef table = statement.view().catalog().table(name);
            if (table != null && table.columns().size() < 6) {
                statement.schema().alterTable(table, new TableAlteration.AddColumn(column(column, true), missingValue));
            }
        }

        /** Drops the first added column, if any. Added columns are never indexed. */
        private static void dropColumn(StatementScope statement, ObjectName name) {
            TableDef table = statement.view().catalog().table(name);
            int first = name.equals(CHILD) ? 3 : 2;
            if (table != null && table.columns().size() > first) {
                statement.schema().alterTable(table, new TableAlteration.DropColumn(first, false));
            }
        }

        /** A build that receives random events. */
        private final class Build {
            private final ObjectName name;
            private final ObjectName table;
            private final boolean unique = random.nextInt(3) == 0;
            private final boolean limited = random.nextBoolean();
            private final Call<Job> start;
            private boolean mayBeCanceled;
            private boolean duplicateSeen;

            Build(String name) {
                this.name = new ObjectName("public", name);
                boolean hasChild = db.database.confirmedVersion().catalog().table(CHILD) != null;
                table = hasChild && random.nextInt(3) > 0 ? CHILD : PARENT;
                TableDef tableDef = Objects.requireNonNull(
                        db.database.confirmedVersion().catalog().table(table));
                trace.add(name + " on " + table.name() + (unique ? ", unique" : "") + (limited ? ", limited" : ""));
                IndexSpec spec = spec(name);
                start = db.scheduler
                        .actor("CREATE INDEX " + name)
                        .call(() -> db.database.jobs().start(tableDef, spec));
            }

            private IndexSpec spec(String indexName) {
                IndexColumn x = new IndexColumn(table.equals(CHILD) ? 2 : 1, random.nextBoolean(), false);
                JobSettings settings = JobSettings.DEFAULT.withMaxRowsPerSecond(limited ? 1 : 0);
                return new IndexSpec(indexName, new IndexShape(List.of(x), unique), false, settings.toOptions());
            }

            private boolean isRunning() {
                return start.isDone() && !start.isFailed() && !start.result().isEnded();
            }

            boolean isFinished() {
                return start.isFailed() || (start.isDone() && start.result().isEnded());
            }

            private boolean mayBeGone() {
                return mayBeCanceled || (childMayBeDropped && table.equals(CHILD));
            }

            void event() {
                if (!isRunning()) {
                    return;
                }
                Job build = start.result();
                int choice = random.nextInt(24);
                trace.add(name.name() + " " + choice + ", " + build.status().phase());
                if (choice == 0) {
                    mayBeCanceled = true;
                    build.cancel("scheduled event");
                } else if (choice <= 2) {
                    JobPauses.pause(build);
                } else if (choice <= 5) {
                    JobPauses.resume(build);
                } else {
                    run();
                }
            }

            /** Advances time by a second and runs the build thread until it blocks. */
            private void run() {
                db.scheduler.advance(Duration.ofSeconds(1).toNanos());
                db.scheduler.background("tarn-job-" + name.name()).proceed();
            }

            void resume() {
                if (isRunning()) {
                    JobPauses.resume(start.result());
                    run();
                }
            }

            void checkStatus() {
                DatabaseVersion confirmed = db.database.confirmedVersion();
                duplicateSeen |= !isFinished() && hasDuplicate(confirmed, table);
                if (start.isFailed()) {
                    ErrorCode code = start.failure(TarnException.class).code();
                    assertTrue(REGISTRATION_ERRORS.contains(code), () -> name + ": " + start.failure());
                } else if (isFinished() && start.result().status().phase() == JobPhase.FAILED) {
                    assertTrue(
                            unique && duplicateSeen,
                            () -> name + " failed: " + start.result().status());
                }
            }

            void checkEnd() {
                if (!start.isFailed()) {
                    JobPhase end = start.result().status().phase();
                    assertTrue(
                            end != JobPhase.CANCELED || mayBeGone(),
                            () -> name + ": " + start.result().status());
                    assertTrue(
                            mayBeGone() || db.indexExists(name.name()) == (end == JobPhase.DONE),
                            () -> name + " ends " + start.result().status());
                }
            }

            @Override
            public String toString() {
                return name.name() + (isRunning() ? start.result().status().toString() : "");
            }
        }

        /** A client thread that runs random transactions. */
        private final class Session {
            private final Actor actor;
            private final Map<String, Integer> columns = new HashMap<>();
            private @Nullable Transaction transaction;
            private @Nullable Call<?> call;
            /** The error that the last DDL statement may report because it waited for a concurrent DROP or CREATE. */
            private @Nullable ErrorCode lostRace;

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
                    transaction = db.database.begin(pick(IsolationLevel.values()), false);
                }
                Transaction running = Objects.requireNonNull(transaction);
                int choice = random.nextInt(26);
                long id = random.nextInt(IDS);
                long other = random.nextInt(IDS);
                Long x = random.nextInt(8) == 0 ? null : Long.valueOf(random.nextInt(40) * 10L);
                Build build = builds.isEmpty() ? null : builds.get(random.nextInt(builds.size()));
                trace.add(actor.name() + " " + choice + ": " + id + ", " + other + ", " + x);
                lostRace = null;
                call = actor.call(() -> {
                    if (choice < 6) {
                        running.commit();
                    } else if (choice == 6) {
                        running.rollback();
                    } else {
                        execute(running, statement -> run(statement, choice, id, other, x, build));
                    }
                });
            }

            private void run(
                    StatementScope statement,
                    int choice,
                    long id,
                    long other,
                    @Nullable Long x,
                    @Nullable Build build) {
                ObjectName target = id % 2 == 0 ? PARENT : CHILD;
                switch (choice) {
                    case 7 -> addColumn(statement, target, nextColumnName(), x);
                    case 8 -> dropColumn(statement, target);
                    case 9 -> dropIndex(statement, build);
                    case 10 -> dropOrCreateChild(statement);
                    case 11, 12, 13 -> insert(statement, PARENT, id, x);
                    case 14 -> delete(statement, PARENT, id);
                    case 15 -> update(statement, PARENT, id, 0, other);
                    case 16, 17 -> update(statement, PARENT, id, 1, x);
                    case 18 -> delete(statement, CHILD, id);
                    case 19 -> update(statement, CHILD, id, 1, other);
                    case 20, 21 -> update(statement, CHILD, id, 2, x);
                    default -> insert(statement, CHILD, id, other, x);
                }
            }

            private String nextColumnName() {
                return "C_" + actor.name() + "_" + columns.merge("C", 1, Integer::sum);
            }

            private void dropIndex(StatementScope statement, @Nullable Build build) {
                if (build != null && statement.view().catalog().index(build.name) != null) {
                    build.mayBeCanceled = true;
                    lostRace = ErrorCode.UNDEFINED_OBJECT;
                    Drops.index(statement.schema(), build.name);
                }
            }

            private void dropOrCreateChild(StatementScope statement) {
                TableDef table = statement.view().catalog().table(CHILD);
                if (table == null) {
                    lostRace = ErrorCode.DUPLICATE_TABLE;
                    statement.schema().createTable(child());
                } else {
                    childMayBeDropped = true;
                    Drops.table(statement.schema(), table);
                }
            }

            void collect() {
                Call<?> last = call;
                if (last != null && last.isDone()) {
                    call = null;
                    if (last.isFailed()) {
                        ErrorCode code = last.failure(TarnException.class).code();
                        assertTrue(
                                EXPECTED_ERRORS.contains(code) || code == lostRace,
                                () -> actor.name() + " failed: " + last.failure());
                    }
                }
            }

            void rollbackIfIdle() {
                Transaction running = transaction;
                if (call == null && running != null && running.isActive()) {
                    call = actor.call(running::rollback);
                }
            }

            @Override
            public String toString() {
                return actor.name() + (isFinished() ? "" : " in progress");
            }
        }
    }
}
