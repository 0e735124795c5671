package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.Alteration.A;
import static org.tarndb.txn.Alteration.B;
import static org.tarndb.txn.Alteration.C;
import static org.tarndb.txn.Alteration.ID;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.matrix.Interleaver;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.VersionReadView;

/**
 * Interleaves a job of each kind with one writer, for every kind of change and outcome. The job waits before each row
 * and for each of its journal records, and the writer's events take every position between these waits. A model
 * predicts the rows, and which of the two must fail.
 *
 * <p>The test samples the matrix. {@code -Dstride=1} runs every schedule.
 */
@Tag("both-tiers")
class TaskMatrixTest {
    private static final int STRIDE = Integer.getInteger("stride", Sweep.count(0, 1) == 0 ? 8000 : 400);
    private static final long ROWS = 4;

    enum Task {
        CHECK(77, Alteration.NOT_NULL_B, Alteration.CHECK_B),
        /** A copy and two indexes that share a scan. */
        COPY(0, Alteration.DIVIDE_B, Alteration.INDEX_E),
        REKEYED_COPY(0, Alteration.DIVIDE_B, Alteration.REVERSE_KEY),
        FILL(77, Alteration.FILL_F, Alteration.CHECK_B),
        /** A foreign key that builds its supporting index. */
        FOREIGN_KEY(77, Alteration.REFERENCE_B);

        /** A value of column B that fails the job. */
        private final long bad;

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<Alteration> alterations;

        Task(long bad, Alteration... alterations) {
            this.bad = bad;
            this.alterations = List.of(alterations);
        }
    }

    /** The changes of the rows 1 to 4, which have the keys 10 to 40. A step covers two of them. */
    private enum Change {
        INSERT_FIRST,
        INSERT_LAST,
        UPDATE,
        DELETE,
        MOVE_FORWARD,
        MOVE_BACK,
        SWAP_KEYS,
        SWAP_UNIQUE_VALUES,
        INSERT_BAD_FIRST,
        UPDATE_BAD_LAST,
        /** Corrects a row that is bad from the start. */
        REPAIR,
        DELETE_PARENT
    }

    private enum Event {
        JOB_CONTINUES,
        WRITE,
        ROLLBACK,
        PREPARE,
        CONFIRM,
        /** Rolls back the writer's commit, and with it the job's later ones. */
        REJECT_WRITER,
        /** Rolls back the oldest commit, which may be the job's, and with it the writer's. */
        REJECT_OLDEST
    }

    private static final List<List<Event>> WRITERS = List.of(
            List.of(Event.WRITE, Event.ROLLBACK),
            List.of(Event.WRITE, Event.PREPARE, Event.CONFIRM),
            List.of(Event.WRITE, Event.PREPARE, Event.REJECT_WRITER),
            List.of(Event.WRITE, Event.PREPARE, Event.REJECT_OLDEST));

    @ParameterizedTest
    @EnumSource(Task.class)
    void matchesModelInEveryInterleaving(Task task) {
        List<Event> job = Collections.nCopies(countJobEvents(task), Event.JOB_CONTINUES);
        Random random = new Random(Sweep.seed() + task.ordinal());
        for (Change change : Change.values()) {
            if (change == Change.DELETE_PARENT && task != Task.FOREIGN_KEY) {
                continue;
            }
            for (List<Event> writer : WRITERS) {
                Interleaver.forEach(writer, job, schedule -> {
                    for (TestStorage storage : TestStorage.values()) {
                        if (random.nextInt(STRIDE) == 0) {
                            play(task, change, storage, schedule);
                        }
                    }
                });
            }
        }
    }

    private static void play(Task task, Change change, TestStorage storage, List<Event> schedule) {
        try (Run run = new Run(task, change, storage)) {
            schedule.forEach(run::play);
            run.finish();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(task + ", " + change + ", " + storage + ", " + schedule + ": " + e, e);
        }
    }

    private static int countJobEvents(Task task) {
        try (Run run = new Run(task, Change.UPDATE, TestStorage.MEMORY)) {
            int count = 0;
            for (; !run.isJobEnded(); count++) {
                run.play(Event.JOB_CONTINUES);
            }
            return count;
        }
    }

    /** The job reads one row per second. */
    @Test
    void tasksShareOneScan() {
        try (Run run = new Run(Task.COPY, Change.UPDATE, TestStorage.LSM)) {
            long startNanos = run.db.scheduler.nanoTime();
            while (!run.isJobEnded()) {
                run.play(Event.JOB_CONTINUES);
            }
            assertTrue(TimeUnit.NANOSECONDS.toSeconds(run.db.scheduler.nanoTime() - startNanos) <= ROWS);
        }
    }

    private static final class Run implements AutoCloseable {
        private final Task task;
        private final Change change;
        private final TestDatabase db;
        private final Actor writer;
        private final Transaction transaction;
        private final Map<Long, List<@Nullable Long>> initial = new TreeMap<>();
        private Map<Long, List<@Nullable Long>> written = Map.of();
        private @Nullable Call<?> migration;
        private @Nullable Job job;
        private @Nullable TarnException writerError;
        private long writerCsn = -1;
        private boolean wroteNewDefinition;
        private boolean committed;
        private boolean rejected;
        /** Whether the job has given up, and whether it had when the writer prepared. */
        private boolean jobFailed;

        private boolean preparedAfterFailure;
        private boolean preparedBeforeJob;

        Run(Task task, Change change, TestStorage storage) {
            this.task = task;
            this.change = change;
            TableSpec table = Alteration.TABLE;
            db = new TestDatabase(
                    1,
                    storage.options().withLockTimeout(Duration.ofDays(1)),
                    JobOptions.DEFAULT.withStepRows(2),
                    task == Task.FOREIGN_KEY
                            ? new TableSpec(
                                    table.name(),
                                    table.columns(),
                                    table.primaryKey(),
                                    table.primaryKeyName(),
                                    table.uniqueConstraints().subList(1, 2))
                            : table);
            if (task == Task.FOREIGN_KEY) {
                Alteration.createParent(db, 8);
            }
            for (long id = 1; id <= ROWS; id++) {
                initial.put(id, Arrays.asList(id, 10 * id, change == Change.REPAIR && id == 3 ? task.bad : id, id));
            }
            db.insert(initial.values().stream().map(List::toArray).toList());
            db.journal.onAppend(
                    csn -> writerCsn = Thread.currentThread().getName().equals("writer") ? csn : writerCsn);
            writer = db.scheduler.actor("writer");
            transaction = begin();
        }

        private Transaction begin() {
            return db.database.begin(IsolationLevel.READ_COMMITTED, false, new JobModelTest.Evaluator());
        }

        void play(Event event) {
            List<Long> pending = db.journal.pendingCsns();
            switch (event) {
                case JOB_CONTINUES -> continueJob(pending);
                case WRITE -> submit(() -> transaction.execute("write", Cancellation.never(), this::write));
                case ROLLBACK -> submit(transaction::rollback);
                case PREPARE -> submit(this::commit);
                case CONFIRM -> db.journal.acknowledge(writerCsn);
                case REJECT_WRITER -> reject(pending.contains(writerCsn) ? List.of(writerCsn) : List.of());
                case REJECT_OLDEST -> reject(pending);
            }
            db.scheduler.runUntilIdle();
            assertTrue(event != Event.WRITE || writer.isIdle() || isNew(db.table()), "the job blocks the writer");
            jobFailed |= job != null && db.table().jobs().isEmpty() && !isNew(db.table());
            db.checkInvariants();
        }

        private void continueJob(List<Long> pending) {
            if (migration == null) {
                migration = db.scheduler.actor("migration").submit(this::migrate);
            } else if (!pending.isEmpty() && pending.get(0) != writerCsn) {
                db.journal.acknowledge(pending.get(0));
            } else {
                db.scheduler.advance(TimeUnit.SECONDS.toNanos(1));
            }
        }

        private void reject(List<Long> csns) {
            if (!csns.isEmpty()) {
                rejected = true;
                db.journal.reject(csns.get(0));
            }
        }

        private void migrate() {
            Transaction ddl = begin();
            try {
                job = ddl.migrations()
                        .startJob("ALTER", Cancellation.never(), JobSettings.DEFAULT.withMaxRowsPerSecond(1), scope -> {
                            task.alterations.forEach(alteration -> alteration.apply(scope.schema()));
                            return 0;
                        });
            } catch (TarnException e) {
                assertTrue(isRollback(e), e::toString);
            } finally {
                ddl.rollback();
            }
        }

        private boolean isRollback(TarnException error) {
            return rejected
                    && (error.code() == ErrorCode.COMMIT_ROLLED_BACK
                            || error.code() == ErrorCode.DEPENDENCY_ROLLED_BACK);
        }

        boolean isJobEnded() {
            return migration != null && migration.isDone() && (job == null || job.isEnded());
        }

        private void submit(Runnable action) {
            writer.submit(() -> {
                try {
                    if (writerError == null) {
                        action.run();
                    }
                } catch (TarnException e) {
                    writerError = e;
                    transaction.rollback();
                }
            });
        }

        private void commit() {
            preparedAfterFailure = jobFailed;
            preparedBeforeJob = db.table().jobs().isEmpty() && !isNew(db.table());
            transaction.commit();
            committed = true;
        }

        /** Applies the change to the model's rows, and writes the rows that differ. */
        private int write(StatementScope scope) {
            TableDef table = Objects.requireNonNull(scope.view().catalog().table(TestDatabase.T));
            scope.lockTarget(table, SearchPath.DEFAULT);
            wroteNewDefinition = isNew(table);
            Map<Long, List<@Nullable Long>> before = wroteNewDefinition ? convert(initial) : initial;
            written = changed(before);
            if (change == Change.DELETE_PARENT) {
                TableDef parent = Objects.requireNonNull(scope.view().catalog().table(Alteration.PARENT));
                byte[] key = parent.keyCodec().encode(3L);
                TestRows.delete(
                        scope.rows(),
                        parent,
                        key,
                        Objects.requireNonNull(scope.view().table(parent).get(key)));
                return 0;
            }
            for (long id = 1; id <= ROWS + 1; id++) {
                List<@Nullable Long> oldValues = before.get(id);
                List<@Nullable Long> values = written.get(id);
                if (Objects.equals(oldValues, values)) {
                    continue;
                }
                byte[] row = values == null ? null : table.layout().encode(values.toArray());
                if (oldValues == null) {
                    scope.rows().insert(table, row);
                    continue;
                }
                byte[] key = table.keyCodec().encode(oldValues.get(A));
                byte[] oldRow = Objects.requireNonNull(scope.view().table(table).get(key));
                if (row == null) {
                    TestRows.delete(scope.rows(), table, key, oldRow);
                } else {
                    TestRows.update(scope.rows(), table, key, oldRow, row);
                }
            }
            return 0;
        }

        private Map<Long, List<@Nullable Long>> changed(Map<Long, List<@Nullable Long>> before) {
            Map<Long, List<@Nullable Long>> rows = new TreeMap<>();
            before.forEach((id, row) -> rows.put(id, new ArrayList<>(row)));
            switch (change) {
                case INSERT_FIRST -> insert(rows, 5, 6);
                case INSERT_LAST -> insert(rows, 45, 6);
                case UPDATE, REPAIR -> rows.get(3L).set(B, 7L);
                case DELETE -> rows.remove(2L);
                case MOVE_FORWARD -> rows.get(1L).set(A, 35L);
                case MOVE_BACK -> rows.get(4L).set(A, 15L);
                case SWAP_KEYS -> swap(rows, A);
                case SWAP_UNIQUE_VALUES -> swap(rows, C);
                case INSERT_BAD_FIRST -> insert(rows, 5, task.bad);
                case UPDATE_BAD_LAST -> rows.get(4L).set(B, task.bad);
                case DELETE_PARENT -> rows.keySet().removeIf(id -> id == 3 && wroteNewDefinition);
            }
            return rows;
        }

        private static void insert(Map<Long, List<@Nullable Long>> rows, long a, long b) {
            List<@Nullable Long> row = new ArrayList<>(rows.get(1L));
            row.set(ID, ROWS + 1);
            row.set(A, a);
            row.set(B, b);
            row.set(C, ROWS + 1);
            rows.put(ROWS + 1, row);
        }

        private static void swap(Map<Long, List<@Nullable Long>> rows, int column) {
            rows.get(1L).set(column, rows.get(4L).set(column, rows.get(1L).get(column)));
        }

        private Map<Long, List<@Nullable Long>> convert(Map<Long, List<@Nullable Long>> rows) {
            Map<Long, List<@Nullable Long>> converted = new TreeMap<>(rows);
            task.alterations.forEach(alteration -> converted.replaceAll(
                    (id, row) -> Objects.requireNonNull(alteration.convert(row), "the job accepted a bad row")));
            return converted;
        }

        /** Returns whether the write violates the job's definition. */
        private boolean isBadWrite() {
            return change == Change.DELETE_PARENT
                    ? !wroteNewDefinition
                    : (change == Change.INSERT_BAD_FIRST || change == Change.UPDATE_BAD_LAST)
                            && (task.bad != 0 || !wroteNewDefinition);
        }

        void finish() {
            for (int i = 0; !isJobEnded() || !writer.isIdle(); i++) {
                assertTrue(i < 100, () -> "stalled: " + db.database.jobs().statuses());
                play(Event.CONFIRM);
                play(Event.JOB_CONTINUES);
            }
            Objects.requireNonNull(migration).result();
            db.checkNoLeaks();
            if (writerError != null && !isRollback(writerError)) {
                assertTrue(isBadWrite() && isRowError(writerError), () -> "the writer failed: " + writerError);
            }
            assertFalse(committed && isBadWrite() && !preparedBeforeJob, "a bad write was accepted");

            TarnException jobError = job == null ? null : job.status().failure();
            boolean mustFail = change == Change.REPAIR ? !committed || preparedAfterFailure : committed && isBadWrite();
            assertEquals(job != null && mustFail, jobError != null, () -> "the job's error: " + jobError);
            assertTrue(jobError == null || isRowError(jobError), () -> "the job's error: " + jobError);
            boolean changed = job != null && jobError == null;
            assertEquals(changed, isNew(db.table()));
            assertEquals(List.of(), db.table().jobs().stream().toList());

            Map<Long, List<@Nullable Long>> rows = committed ? written : initial;
            assertEquals(changed && !(committed && wroteNewDefinition) ? convert(rows) : rows, read());
        }

        private static boolean isRowError(TarnException error) {
            return error.code().sqlState().matches("2[23]...");
        }

        private static boolean isNew(TableDef table) {
            return table.jobs().completedId() != 0;
        }

        private Map<Long, List<?>> read() {
            ReadView view = VersionReadView.of(db.database.confirmedVersion());
            Map<Long, List<?>> rows = new TreeMap<>();
            for (RowCursor cursor = view.table(db.table()).scan(KeyRange.all(), false); cursor.next(); ) {
                Object[] values = db.table().layout().decode(cursor.row());
                assertNull(rows.put((Long) values[ID], Arrays.asList(values)), "a row appears twice");
            }
            return rows;
        }

        @Override
        public void close() {
            db.close();
        }
    }
}
