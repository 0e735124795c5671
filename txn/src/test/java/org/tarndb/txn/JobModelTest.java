package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.Alteration.A;
import static org.tarndb.txn.Alteration.B;
import static org.tarndb.txn.Alteration.C;
import static org.tarndb.txn.Alteration.ID;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.VersionReadView;

/**
 * Runs random {@linkplain Alteration changes} as online and provisional jobs against three writers, on the
 * deterministic scheduler. Each writer owns its rows, so a model knows every row in the old and in the new definition.
 *
 * <p>Writers must always read what they wrote, and may fail only for a bad row or a duplicate. A job may fail only for
 * a bad row, and takes effect completely or not at all.
 */
@Tag("slow")
class JobModelTest {
    private static final int WRITERS = 3;
    private static final int MAX_TURNS = 200_000;

    private enum Fault {
        NONE,
        JOURNAL,
        POWER,
        DISK_FULL
    }

    private enum Ending {
        ONLINE,
        CANCEL,
        COMMIT,
        ROLLBACK,
        /** Rolls back to a savepoint, and runs the changes again. */
        REPEAT
    }

    @Test
    void matchesModel() {
        runSeeds(Fault.NONE, Sweep.count(8, 50));
    }

    /** Two steps in a row reinstall a compacted run, and no sweep finds it among the roots in between. */
    @Test
    void keepsRunThatConsecutiveStepsReinstall() {
        new Run(178, Fault.NONE).run();
    }

    @Test
    void survivesCascadingRollbacks() {
        runSeeds(Fault.JOURNAL, Sweep.count(8, 50));
    }

    @Test
    void survivesPowerLoss() {
        runSeeds(Fault.POWER, Sweep.count(4, 30));
    }

    @Test
    void survivesFullDisk() {
        runSeeds(Fault.DISK_FULL, Sweep.count(3, 30));
    }

    private static void runSeeds(Fault fault, int count) {
        Long only = Long.getLong("seed");
        int changed = 0;
        for (long i = 0; i < (only == null ? count : 1); i++) {
            Run run = new Run(only == null ? Sweep.seed() + i : only, fault);
            try {
                changed += run.run() ? 1 : 0;
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(run + ": " + e, e);
            }
        }
        assertTrue(only != null || changed > count / 8, "runs in which the change took effect: " + changed);
    }

    /** The values of a row, in the definition under which it was written. */
    private record Row(List<@Nullable Long> values, boolean isNew) {}

    private static final class Run {
        private final long seed;
        private final Fault fault;
        private final Random random;
        private final TestStorage storage;
        private final JobOptions options;
        private final JobSettings settings;
        private final Ending ending;
        private final List<Alteration> changes = new ArrayList<>();
        private final List<Writer> writers = new ArrayList<>();
        private final int rowsPerWriter;
        private SimulatedFileSystem files = new SimulatedFileSystem();
        private TestDatabase db;
        private @Nullable Job job;
        private boolean migrating = true;
        private boolean hadBadRow;

        Run(long seed, Fault fault) {
            this.seed = seed;
            this.fault = fault;
            this.random = new Random(seed * 7919 + 13);
            this.storage = TestStorage.forSeed(seed);
            // A statement that changes 40 rows spills its write set.
            this.rowsPerWriter = random.nextInt(6) == 0 ? 40 : 4;
            this.options = JobOptions.DEFAULT.withStepRows(rowsPerWriter / 4 * (2 + random.nextInt(6)));
            // A rate limit lets writers commit in the middle of a step.
            // With little memory, the indexes take turns in a shared scan.
            this.settings = JobSettings.DEFAULT
                    .withMaxRowsPerSecond(random.nextBoolean() ? 0 : 5L * rowsPerWriter)
                    .withMemoryBytes(seed % 4 == 0 ? 1 << 20 : 0);
            this.ending = random.nextBoolean() ? Ending.ONLINE : pick(List.of(Ending.values()));
            Set<Alteration> picked = new TreeSet<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                picked.add(pick(List.of(Alteration.values())));
            }
            if (picked.contains(Alteration.DIVIDE_B)) {
                picked.remove(Alteration.REFERENCE_B);
            }
            changes.addAll(picked);
            this.db = open();
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private boolean usesFiles() {
            return fault == Fault.POWER || fault == Fault.DISK_FULL;
        }

        private TestDatabase open() {
            return usesFiles()
                    ? TestDatabase.onYieldingFiles(
                            seed, files, storage.options(), options, name -> false, Alteration.TABLE)
                    : new TestDatabase(seed, storage.options(), options, Alteration.TABLE);
        }

        /** Returns whether the change took effect. */
        boolean run() {
            try {
                load();
                List<Call<?>> calls = new ArrayList<>();
                writers.forEach(writer -> calls.add(db.scheduler.actor("writer").submit(writer::run)));
                Call<@Nullable TarnException> migration =
                        db.scheduler.actor("migration").submit(this::migrate);
                calls.add(migration);
                injectFault();
                drive(calls);
                calls.forEach(Call::result);
                return verify(migration.result());
            } finally {
                db.close();
            }
        }

        private void load() {
            Alteration.createParent(db, Alteration.B_LIMIT);
            List<Object[]> rows = new ArrayList<>();
            long badId = random.nextInt(4) == 0 ? random.nextInt(WRITERS * rowsPerWriter) : -1;
            for (int i = 0; i < WRITERS; i++) {
                writers.add(new Writer(i));
            }
            for (long id = 0; id < WRITERS * rowsPerWriter; id++) {
                List<@Nullable Long> values =
                        Arrays.asList(id, 3 * id, id == badId ? badB() : Long.valueOf(1 + id % 40), 4 * id);
                writers.get((int) id % WRITERS).commit(Map.of(id, new Row(values, false)), true);
                rows.add(values.toArray());
            }
            db.insert(rows);
        }

        private @Nullable Long badB() {
            return pick(Arrays.asList(null, 0L, 77L));
        }

        private void injectFault() {
            if (fault == Fault.POWER) {
                files.cutPowerAt(files.changes() + random.nextInt(storage == TestStorage.MEMORY ? 80 : 500));
            } else if (fault == Fault.DISK_FULL) {
                files.fail(
                        SimulatedFileSystem.Operation.WRITE,
                        "**",
                        random.nextInt(storage == TestStorage.MEMORY ? 30 : 150),
                        1 + random.nextInt(8),
                        SimulatedFileSystem.Fault.DISK_FULL);
            }
        }

        private void drive(List<Call<?>> calls) {
            DatabaseVersion checked = null;
            for (int turn = 0; !calls.stream().allMatch(Call::isDone); turn++) {
                assertTrue(
                        turn < MAX_TURNS, () -> "stalled: " + db.database.jobs().statuses());
                boolean ran = db.scheduler.runOne();
                List<Long> pending = db.journal.pendingCsns();
                if (!pending.isEmpty() && (!ran || random.nextInt(6) == 0)) {
                    if (fault == Fault.JOURNAL && random.nextInt(8) == 0) {
                        db.journal.reject(pick(pending));
                    } else {
                        db.journal.acknowledge(pick(pending));
                    }
                } else if (!ran || random.nextInt(3) == 0) {
                    db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(20));
                }
                if (job != null && random.nextInt(60) == 0) {
                    JobPauses.pause(job);
                } else if (job != null && random.nextInt(10) == 0) {
                    JobPauses.resume(job);
                }
                if (job != null && ending == Ending.CANCEL && random.nextInt(80) == 0) {
                    job.cancel("the test says so");
                }
                if (!usesFiles() && checked != db.pipeline().tip() && random.nextInt(rowsPerWriter) < 4) {
                    checked = db.pipeline().tip();
                    db.checkInvariants();
                }
            }
        }

        /** Returns the error of the migration, or null. */
        private @Nullable TarnException migrate() {
            for (int i = random.nextInt(30); i > 0; i--) {
                db.scheduler.yieldTurn();
            }
            Transaction transaction = begin();
            try {
                if (ending == Ending.ONLINE || ending == Ending.CANCEL) {
                    job = transaction.migrations().startJob("ALTER", Cancellation.never(), settings, ddl(changes));
                    transaction.rollback();
                    Objects.requireNonNull(job).await(Cancellation.never());
                } else {
                    migrateProvisionally(transaction);
                }
                return null;
            } catch (TarnException e) {
                return e;
            } finally {
                transaction.rollback();
                migrating = false;
            }
        }

        private void migrateProvisionally(Transaction transaction) {
            Savepoint start = transaction.savepoint();
            for (int pass = ending == Ending.REPEAT ? 2 : 1; pass > 0; pass--) {
                transaction.rollbackTo(start);
                for (List<Alteration> statement : random.nextBoolean()
                        ? List.of(changes)
                        : changes.stream().map(List::of).toList()) {
                    transaction
                            .migrations()
                            .executeProvisional("ALTER", Cancellation.never(), settings, status -> {}, ddl(statement));
                }
                if (random.nextBoolean()) {
                    // Rewriting every row with its own values uses the adopted stores, and changes no model row.
                    transaction.migrations().cutOver(Cancellation.never());
                    if (pass > 1) {
                        continue; // The second pass would find this read stale.
                    }
                    transaction.execute("UPDATE", Cancellation.never(), scope -> {
                        TableDef table = table(scope.view());
                        scope.lockTarget(table, SearchPath.DEFAULT);
                        for (RowCursor rows = scope.view().table(table).scan(KeyRange.all(), false); rows.next(); ) {
                            byte[] row = table.layout().encode(table.layout().decode(rows.row()));
                            TestRows.update(scope.rows(), table, rows.key(), rows.row(), row);
                        }
                        return 0;
                    });
                }
            }
            if (ending != Ending.ROLLBACK) {
                transaction.commit();
            }
        }

        private static StatementBody<?> ddl(List<Alteration> statement) {
            return scope -> {
                statement.forEach(change -> change.apply(scope.schema()));
                return 0;
            };
        }

        private Transaction begin() {
            return db.database.begin(IsolationLevel.READ_COMMITTED, false, new Evaluator());
        }

        private boolean verify(@Nullable TarnException error) {
            if (usesFiles()) {
                files.clearFaults();
                db.close();
                files = fault == Fault.POWER ? files.crash(seed) : files.kill();
                db = open();
            }
            db.journal.setAutomatic(true);
            for (int i = 0; !db.database.jobs().statuses().stream().allMatch(JobStatus::isEnded); i++) {
                assertTrue(i < 1000, () -> "stalled: " + db.database.jobs().statuses());
                db.scheduler.runUntilIdle();
                db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(20));
            }
            db.scheduler.runUntilIdle();
            db.checkInvariants();
            db.checkNoLeaks();
            ReadView view = VersionReadView.of(db.database.confirmedVersion());
            TableDef table = table(view);
            assertEquals(List.of(), table.jobs().stream().toList());
            boolean changed = isNew(table);
            verifyDefinition(table, changed);
            verifyOutcome(error, changed);
            writers.forEach(writer -> writer.verify(view));
            if (usesFiles()) {
                verifyFiles();
            }
            return changed;
        }

        private void verifyDefinition(TableDef table, boolean changed) {
            List<Alteration> applied = changed ? changes : List.of();
            assertEquals(
                    !applied.contains(Alteration.NOT_NULL_B),
                    table.columns().get(B).nullable());
            assertEquals(List.of(applied.contains(Alteration.NEW_KEY) ? C : A), table.primaryKey());
            assertEquals(applied.contains(Alteration.CHECK_B), table.hasConstraint("T_CHECK"));
            assertEquals(
                    applied.contains(Alteration.REFERENCE_B) ? 1 : 0,
                    table.foreignKeys().size());
            assertEquals(
                    applied.contains(Alteration.INDEX_E) ? 3 : 2,
                    table.indexes().size());
            assertTrue(table.indexes().stream().allMatch(IndexDef::isActive));
        }

        private void verifyOutcome(@Nullable TarnException error, boolean changed) {
            if (error == null) {
                assertEquals(ending != Ending.ROLLBACK, changed);
            } else if (error.code().sqlState().matches("2[23]...")) {
                assertTrue(hadBadRow, () -> "no row was bad: " + error);
                assertTrue(String.valueOf(error.detail()).contains("(A)="), () -> "no key: " + error);
                assertFalse(changed && !usesFiles());
            } else if (!usesFiles()) {
                assertFalse(changed);
                if (!(ending == Ending.CANCEL && error.code() == ErrorCode.INDEX_BUILD_CANCELED)
                        && !(isCascade(error) && job == null)) {
                    throw error;
                }
            }
        }

        private boolean isCascade(TarnException error) {
            return fault == Fault.JOURNAL
                    && (error.code() == ErrorCode.COMMIT_ROLLED_BACK
                            || error.code() == ErrorCode.DEPENDENCY_ROLLED_BACK);
        }

        /** Checks that a clean restart leaves only the runs that the database uses. */
        private void verifyFiles() {
            for (int i = 0; i < 2; i++) {
                Call<?> close = db.scheduler.actor("close").submit(db.database::close);
                db.scheduler.runAll();
                close.result();
                db.close();
                db = open();
            }
            long used = NamedStore.allOf(db.database.confirmedVersion()).stream()
                    .flatMap(named -> named.store().runs().stream())
                    .distinct()
                    .count();
            assertEquals(
                    used,
                    files.allFiles().stream()
                            .filter(file -> file.toString().endsWith(".run")
                                    || file.getParent().endsWith("tmp"))
                            .count(),
                    () -> files.allFiles().toString());
        }

        private static TableDef table(ReadView view) {
            return Objects.requireNonNull(view.catalog().table(TestDatabase.T));
        }

        private static boolean isNew(TableDef table) {
            return table.jobs().completedId() != 0;
        }

        /** Returns the values of a row in the new definition, or null if it is bad. */
        private @Nullable List<@Nullable Long> convert(Row row) {
            List<@Nullable Long> values = row.values;
            for (Alteration change : changes) {
                if (values != null) {
                    values = row.isNew ? (change.accepts(values) ? values : null) : change.convert(values);
                }
            }
            return values;
        }

        @Override
        public String toString() {
            return "-Dseed=" + seed + " (" + fault + ", " + storage + ", " + ending + ", " + changes + ")";
        }

        private final class Writer {
            private final int number;
            private Map<Long, Row> committed = new TreeMap<>();

            /** The rows after a commit whose outcome is unknown, or null. */
            private @Nullable Map<Long, Row> possible;

            Writer(int number) {
                this.number = number;
            }

            void commit(Map<Long, Row> rows, boolean adds) {
                committed = new TreeMap<>(adds ? committed : Map.of());
                committed.putAll(rows);
                hadBadRow |= rows.values().stream().anyMatch(this::canFailJob);
            }

            /** An odd value of C may collide with its neighbor. */
            private boolean canFailJob(Row row) {
                Long c = row.values.get(C);
                return convert(row) == null || (changes.contains(Alteration.HALVE_C) && c != null && c % 2 == 1);
            }

            void run() {
                for (int left = 2, count = 0; left > 0 && count < 40 && possible == null; count++) {
                    left -= migrating ? 0 : 1;
                    transact();
                }
            }

            private void transact() {
                Map<Long, Row> rows = committed;
                Transaction transaction = begin();
                boolean[] wroteBadRow = {false};
                try {
                    for (int i = random.nextInt(2); i >= 0; i--) {
                        db.scheduler.yieldTurn();
                        Map<Long, Row> before = rows;
                        rows = transaction.execute("write", Cancellation.never(), scope -> {
                            Map<Long, Row> after = new TreeMap<>(before);
                            write(scope, after, row -> wroteBadRow[0] |= convert(row) == null);
                            return after;
                        });
                    }
                    db.scheduler.yieldTurn();
                    if (random.nextInt(8) > 0) {
                        // A job may see the commit before the writer learns its outcome.
                        hadBadRow |= rows.values().stream().anyMatch(this::canFailJob);
                        transaction.commit();
                        commit(rows, false);
                    }
                } catch (TarnException e) {
                    boolean expected = e.code() == ErrorCode.UNIQUE_VIOLATION
                            || e.code() == ErrorCode.DEADLOCK_DETECTED
                            || (e.code() == ErrorCode.MIGRATION_CONFLICT && job == null)
                            || isCascade(e)
                            || (wroteBadRow[0] && e.code().sqlState().matches("2[23]..."));
                    if (!expected && (!usesFiles() || e.code() == ErrorCode.INTERNAL_ERROR)) {
                        throw e;
                    }
                    possible = expected ? null : rows;
                } finally {
                    transaction.rollback();
                }
            }

            /** Runs one random statement, and applies it to the model's rows. */
            private void write(StatementScope scope, Map<Long, Row> model, Consumer<Row> onWrite) {
                TableDef table = table(scope.view());
                scope.lockTarget(table, SearchPath.DEFAULT);
                Map<Long, byte[][]> stored = new TreeMap<>();
                assertEquals(expected(model, table), read(scope.view(), stored));
                List<Long> ids = new ArrayList<>(stored.keySet());
                Collections.shuffle(ids, random);
                Map<Long, List<@Nullable Long>> written = new TreeMap<>();
                int kind = ids.size() < 2 ? 0 : random.nextInt(5);
                if (kind == 0) {
                    long id = (model.isEmpty() ? number : Collections.max(model.keySet())) + WRITERS;
                    written.put(id, randomRow(table, id));
                } else if (kind == 1) {
                    TestRows.delete(scope.rows(), table, stored.get(ids.get(0))[0], stored.get(ids.get(0))[1]);
                    model.remove(ids.get(0));
                } else if (kind == 2) {
                    written.put(ids.get(0), randomRow(table, ids.get(0)));
                } else {
                    // The rows pass their keys on to each other.
                    int column = random.nextBoolean() ? A : random.nextBoolean() ? B : C;
                    int count = kind == 3 ? 2 : ids.size();
                    Map<Long, List<@Nullable Long>> values = expected(model, table);
                    for (int i = 0; i < count; i++) {
                        List<@Nullable Long> row = new ArrayList<>(values.get(ids.get(i)));
                        row.set(column, values.get(ids.get((i + 1) % count)).get(column));
                        written.put(ids.get(i), row);
                    }
                }
                written.forEach((id, values) -> {
                    model.put(id, new Row(values, isNew(table)));
                    onWrite.accept(model.get(id));
                    byte[] row = table.layout().encode(values.toArray());
                    if (stored.containsKey(id)) {
                        TestRows.update(scope.rows(), table, stored.get(id)[0], stored.get(id)[1], row);
                    } else {
                        scope.rows().insert(table, row);
                    }
                });
            }

            private List<@Nullable Long> randomRow(TableDef table, long id) {
                List<@Nullable Long> row =
                        new ArrayList<>(Collections.nCopies(table.columns().size(), null));
                row.set(ID, id);
                row.set(A, (long) random.nextInt(30 * rowsPerWriter));
                row.set(B, random.nextInt(12) == 0 ? badB() : Long.valueOf(1 + random.nextInt(40)));
                row.set(C, 2L * random.nextInt(30 * rowsPerWriter) + (random.nextInt(15) == 0 ? 1 : 0));
                if (row.get(B) == null && !table.columns().get(B).nullable()) {
                    row.set(B, 1L); // The planner enforces NOT NULL.
                }
                return row;
            }

            private Map<Long, List<@Nullable Long>> expected(Map<Long, Row> model, TableDef table) {
                Map<Long, List<@Nullable Long>> rows = new TreeMap<>();
                model.forEach((id, row) -> rows.put(id, isNew(table) ? convert(row) : row.isNew ? null : row.values));
                return rows;
            }

            /** Returns the values of this writer's rows, and collects their keys and bytes. */
            private Map<Long, List<@Nullable Long>> read(ReadView view, Map<Long, byte[][]> stored) {
                TableDef table = table(view);
                Map<Long, List<@Nullable Long>> rows = new TreeMap<>();
                for (RowCursor cursor = view.table(table).scan(KeyRange.all(), false); cursor.next(); ) {
                    List<@Nullable Long> values = Arrays.stream(table.layout().decode(cursor.row()))
                            .map(Long.class::cast)
                            .collect(Collectors.toList());
                    long id = values.get(ID);
                    if (id % WRITERS == number) {
                        assertNull(rows.put(id, values), "a row appears twice");
                        stored.put(id, new byte[][] {cursor.key(), cursor.row()});
                    }
                }
                return rows;
            }

            void verify(ReadView view) {
                Map<Long, List<@Nullable Long>> found = read(view, new TreeMap<>());
                if (possible == null || !found.equals(expected(possible, table(view)))) {
                    assertEquals(expected(committed, table(view)), found);
                }
            }
        }
    }

    /** Evaluates CHECK constraints with the compiler for index expressions. */
    static final class Evaluator implements RowEvaluator {
        @Override
        public RowCheck checkOf(TableDef table) {
            return (key, row) -> table.checks().forEach(check -> {
                if (Boolean.FALSE.equals(
                        new TestExpressions().compile(table, check.sql()).evaluate(table.layout(), row))) {
                    throw new TarnException(ErrorCode.CHECK_VIOLATION, check.name());
                }
            });
        }

        @Override
        public @Nullable Object[] defaults(TableDef table, List<Integer> ordinals) {
            throw new UnsupportedOperationException();
        }

        @Override
        public byte[] generate(Catalog catalog, TableDef table, List<Integer> assigned, @Nullable Object[] values) {
            throw new UnsupportedOperationException();
        }
    }
}
