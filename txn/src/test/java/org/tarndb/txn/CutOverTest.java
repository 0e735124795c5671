package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobWait;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.SchemaEditor;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;

/** Fixed schedules of writers and DDL around the jobs that change a table. */
@OnBothEngines
class CutOverTest {
    private static final JobSettings PAUSED = JobSettings.DEFAULT.withPaused(true);

    private SimulatedFileSystem files = new SimulatedFileSystem();
    private TestDatabase db;

    @BeforeEach
    void load() {
        open();
        ddl(schema -> schema.createTable(new TableSpec(
                        Alteration.PARENT, List.of(Alteration.column("K", false)), List.of(0), "P_PKEY", List.of())))
                .result();
        commit(transaction -> LongStream.range(1, 8).forEach(key -> insert(transaction, Alteration.PARENT, key)));
        commit(transaction -> LongStream.range(1, 5).forEach(id -> insert(transaction, id, id)));
    }

    private void open() {
        db = TestDatabase.onFiles(
                1,
                files,
                DatabaseOptions.defaults(),
                JobOptions.DEFAULT.withStepRows(1),
                name -> false,
                Alteration.TABLE);
    }

    @AfterEach
    void close() {
        pass(100);
        db.checkInvariants();
        db.checkNoLeaks();
        assertEquals(List.of(), db.database.confirmedVersion().catalog().tablesWithJobs());
        db.close();
    }

    private Call<?> submit(Runnable action) {
        Call<?> call = db.scheduler.actor("action").submit(action::run);
        db.scheduler.runUntilIdle();
        return call;
    }

    private void pass(long millis) {
        for (long i = 0; i < millis; i += 5) {
            db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(5));
            db.scheduler.runUntilIdle();
        }
    }

    private Call<?> inTransaction(Consumer<Transaction> action) {
        return submit(() -> {
            Transaction transaction = db.begin();
            try {
                action.accept(transaction);
                transaction.commit();
            } finally {
                transaction.rollback();
            }
        });
    }

    private void commit(Consumer<Transaction> action) {
        inTransaction(action).result();
    }

    private static StatementBody<?> body(Consumer<SchemaEditor> ddl) {
        return scope -> {
            ddl.accept(scope.schema());
            return 0;
        };
    }

    private Call<?> ddl(Consumer<SchemaEditor> ddl) {
        return inTransaction(transaction -> transaction.execute("DDL", Cancellation.never(), body(ddl)));
    }

    private Job start(Consumer<SchemaEditor> ddl, JobSettings settings) {
        Job[] job = new Job[1];
        commit(transaction ->
                job[0] = transaction.migrations().startJob("ALTER", Cancellation.never(), settings, body(ddl)));
        return Objects.requireNonNull(job[0]);
    }

    private Call<?> provisionally(Transaction transaction, Consumer<SchemaEditor> ddl) {
        return submit(() -> transaction
                .migrations()
                .executeProvisional("ALTER", Cancellation.never(), JobSettings.DEFAULT, status -> {}, body(ddl)));
    }

    /** Inserts a row of T in which A is ten times the ID, and C is 100 times the ID. */
    private static void insert(Transaction transaction, long id, @Nullable Long b) {
        insert(transaction, TestDatabase.T, id, 10 * id, b, 100 * id);
    }

    private static void insert(Transaction transaction, ObjectName name, @Nullable Object... values) {
        transaction.execute("INSERT", Cancellation.never(), scope -> {
            TableDef table = Objects.requireNonNull(scope.view().catalog().table(name));
            scope.lockTarget(table, SearchPath.DEFAULT);
            scope.rows()
                    .insert(
                            table,
                            table.layout()
                                    .encode(Arrays.copyOf(
                                            values, table.columns().size())));
            return 0;
        });
    }

    private static List<Object> column(ReadView view, int ordinal) {
        TableDef table = Objects.requireNonNull(view.catalog().table(TestDatabase.T));
        List<Object> values = new ArrayList<>();
        for (RowCursor rows = view.table(table).scan(KeyRange.all(), false); rows.next(); ) {
            values.add(table.layout().get(rows.row(), ordinal));
        }
        return values;
    }

    private void assertB(long... expected) {
        assertEquals(LongStream.of(expected).boxed().toList(), column(db.database.confirmed(), Alteration.B));
    }

    private static ErrorCode codeOf(Call<?> call) {
        return call.failure(TarnException.class).code();
    }

    @Test
    void waitsForOpenWriterAndLetsOthersPass() {
        Transaction idle = db.begin();
        submit(() -> insert(idle, 5, 5L)).result();
        pass(50);
        Job job = start(Alteration.DIVIDE_B::apply, JobSettings.DEFAULT);
        pass(20);
        assertEquals(JobWait.Reason.LOCK, job.status().waitReason());
        commit(transaction -> insert(transaction, 6, 6L));

        submit(idle::commit).result();
        assertEquals(JobPhase.DONE, job.status().phase());
        assertB(49, 24, 16, 12, 9, 8);
    }

    @Test
    void keepsOldVersionForReadersAndRejectsTheirWrites() {
        Transaction reader = db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        ReadView before = reader.view();
        assertEquals(
                JobPhase.DONE,
                start(Alteration.REVERSE_KEY::apply, JobSettings.DEFAULT)
                        .status()
                        .phase());
        assertB(4, 3, 2, 1);
        assertEquals(List.of(10L, 20L, 30L, 40L), column(before, Alteration.A));
        assertEquals("40001", codeOf(submit(() -> insert(reader, 5, 5L))).sqlState());
    }

    @ParameterizedTest
    @CsvSource({"DIVIDE_B, 0, 22012", "NOT_NULL_B, , 23502", "CHECK_B, 77, 23514", "REFERENCE_B, 77, 23503"})
    void failsForOldRowButRejectsNewOne(Alteration change, @Nullable Long bad, String state) {
        TableDef before = db.table();
        commit(transaction -> insert(transaction, 9, bad));
        Job failed = start(change::apply, JobSettings.DEFAULT);
        TarnException error = Objects.requireNonNull(failed.status().failure());
        assertEquals(state, error.code().sqlState());
        assertTrue(String.valueOf(error.detail()).contains("(A)=(90)"), error::getMessage);
        assertTrue(db.table().hasSameDefinition(before));
        assertEquals(before.indexes(), db.table().storedIndexes());

        // The open transaction keeps the job from ending, and has written its row before the job began.
        commit(transaction -> transaction.execute("DELETE", Cancellation.never(), scope -> {
            byte[] key = db.key(90);
            return TestRows.delete(
                    scope.rows(),
                    db.table(),
                    key,
                    scope.view().table(db.table()).get(key));
        }));
        Transaction early = db.begin();
        submit(() -> insert(early, 8, bad)).result();
        pass(50);
        Job job = start(change::apply, JobSettings.DEFAULT);
        pass(20);
        assertEquals(state, codeOf(inTransaction(late -> insert(late, 7, bad))).sqlState());
        assertEquals(state, codeOf(submit(early::commit)).sqlState());
        assertEquals(JobPhase.DONE, job.status().phase());
    }

    @Test
    void rejectsOtherDdlAndEndsWithItsTable() {
        Job job = start(Alteration.DIVIDE_B::apply, PAUSED);
        for (Alteration other : Alteration.values()) {
            assertEquals(ErrorCode.OBJECT_IN_USE, codeOf(ddl(other::apply)), other::name);
        }
        assertEquals(
                ErrorCode.OBJECT_IN_USE, codeOf(ddl(schema -> Drops.index(schema, new ObjectName("public", "T_B")))));
        assertEquals(
                ErrorCode.OBJECT_IN_USE,
                codeOf(submit(() -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", false)))));
        ddl(schema -> Drops.table(schema, db.table())).result();
        assertEquals(JobPhase.CANCELED, job.status().phase());
    }

    @Test
    void reservesNamesAndReferencedTable() {
        Job job = start(
                schema -> {
                    Alteration.INDEX_E.apply(schema);
                    Alteration.REFERENCE_B.apply(schema);
                },
                PAUSED);
        TableDef parent =
                Objects.requireNonNull(db.database.confirmed().catalog().table(Alteration.PARENT));
        assertEquals(
                ErrorCode.OBJECT_IN_USE,
                codeOf(ddl(schema -> schema.createTable(
                        new TableSpec(new ObjectName("public", "T_E"), parent.columns(), List.of(), "", List.of())))));
        assertEquals(
                ErrorCode.OBJECT_IN_USE,
                codeOf(ddl(schema ->
                        schema.alterTable(parent, new TableAlteration.AddColumn(Alteration.column("X", true), null)))));
        submit(() -> JobPauses.resume(job));
        assertEquals(JobPhase.DONE, job.status().phase());
    }

    @Test
    void neverDeadlocksWriterOfTwoTables() {
        Transaction writer = db.begin();
        submit(() -> insert(writer, Alteration.PARENT, 20L)).result();
        Job job = start(Alteration.REFERENCE_B::apply, JobSettings.DEFAULT);
        assertEquals(JobWait.Reason.LOCK, job.status().waitReason());
        submit(() -> insert(writer, 5, 20L)).result();
        submit(writer::commit).result();
        assertEquals(JobPhase.DONE, job.status().phase());
    }

    /** Starts a migration of both tables, and then a transaction that has written one of them. */
    private Transaction writerDuring(Transaction migration, boolean parent) {
        provisionally(migration, Alteration.REFERENCE_B::apply).result();
        provisionally(
                        migration,
                        schema -> schema.alterTable(
                                Objects.requireNonNull(schema.latestCatalog().table(Alteration.PARENT)),
                                new TableAlteration.AddColumn(Alteration.column("X", true), null)))
                .result();
        Transaction writer = db.begin();
        submit(() -> write(writer, parent)).result();
        return writer;
    }

    private static void write(Transaction writer, boolean parent) {
        if (parent) {
            insert(writer, Alteration.PARENT, 20L);
        } else {
            insert(writer, 5, null);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void commitNeverDeadlocksWriterOfTwoTables(boolean parentFirst, boolean late) {
        Transaction migration = db.begin();
        Transaction writer = writerDuring(migration, parentFirst);
        Call<?> commit = submit(migration::commit);
        pass(late ? 100 : 0);
        Call<?> second = submit(() -> write(writer, !parentFirst));
        pass(50);
        second.result();
        assertTrue(commit.isBlocked());
        submit(writer::commit).result();
        commit.result();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void cutOverHoldsNoTableAfterTimeoutOrCancellation(boolean parent, boolean cancels) {
        Transaction migration = db.begin();
        Transaction writer = writerDuring(migration, parent);
        migration.state().owner().setLockTimeoutNanos(TimeUnit.MILLISECONDS.toNanos(100));
        Cancellation cancellation = new Cancellation();
        Call<?> cutOver = submit(() -> migration.migrations().cutOver(cancellation));
        pass(cancels ? 10 : 90);
        assertTrue(cutOver.isBlocked());
        if (cancels) {
            cancellation.cancel(new TarnException(ErrorCode.INTERRUPTED, "canceled"));
        }
        pass(10);
        assertEquals(cancels ? ErrorCode.INTERRUPTED : ErrorCode.LOCK_TIMEOUT, codeOf(cutOver));
        submit(() -> write(writer, !parent)).result();
        submit(writer::commit).result();
        submit(migration::commit).result();
    }

    @Test
    void commitSucceedsAmongContinuousWritersInOppositeOrders() {
        Transaction migration = db.begin();
        submit(writerDuring(migration, true)::rollback).result();
        AtomicBoolean stop = new AtomicBoolean();
        List<Call<?>> writers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            List<ObjectName> order = i % 2 == 0
                    ? List.of(Alteration.PARENT, TestDatabase.T)
                    : List.of(TestDatabase.T, Alteration.PARENT);
            long key = 100 + i;
            writers.add(submit(() -> {
                while (!stop.get()) {
                    Transaction writer = db.begin();
                    for (ObjectName table : order) {
                        insert(writer, table, key);
                        sleep(10);
                    }
                    writer.rollback();
                }
            }));
            pass(5);
        }
        Call<?> commit = submit(migration::commit);
        pass(1000);
        boolean committed = commit.isDone();
        stop.set(true);
        pass(1000);
        writers.forEach(Call::result);
        commit.result();
        assertTrue(committed);
    }

    private void sleep(long millis) {
        try {
            db.scheduler.await(new Signal(), db.scheduler.deadlineAfter(TimeUnit.MILLISECONDS.toNanos(millis)));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void addReferenceTo7(SchemaEditor schema) {
        TableDef table = schema.alterTable(
                Objects.requireNonNull(schema.latestCatalog().table(TestDatabase.T)),
                new TableAlteration.AddColumn(Alteration.column("R", true), 7L));
        schema.constraints()
                .addForeignKey(
                        table,
                        new ForeignKeySpec(
                                "R_FKEY",
                                List.of(table.ordinalOf("R")),
                                Alteration.PARENT,
                                List.of(),
                                ReferentialAction.NO_ACTION,
                                ReferentialAction.NO_ACTION,
                                false,
                                false,
                                false,
                                List.of()));
    }

    private void deleteParent7() {
        commit(transaction -> transaction.execute("DELETE", Cancellation.never(), scope -> {
            TableDef parent = Objects.requireNonNull(scope.view().catalog().table(Alteration.PARENT));
            byte[] key = parent.keyCodec().encode(7L);
            return TestRows.delete(
                    scope.rows(), parent, key, scope.view().table(parent).get(key));
        }));
    }

    @Test
    void looksUpConstantReferenceAtCutOver() {
        Transaction migration = db.begin();
        provisionally(migration, CutOverTest::addReferenceTo7).result();
        provisionally(migration, Alteration.DIVIDE_B::apply).result();
        deleteParent7();
        assertEquals(ErrorCode.FOREIGN_KEY_VIOLATION, codeOf(submit(migration::commit)));

        Transaction retry = db.begin();
        assertEquals(ErrorCode.FOREIGN_KEY_VIOLATION, codeOf(provisionally(retry, CutOverTest::addReferenceTo7)));
        submit(retry::commit).result();
        assertEquals(
                JobPhase.FAILED,
                start(CutOverTest::addReferenceTo7, JobSettings.DEFAULT)
                        .status()
                        .phase());

        commit(transaction -> insert(transaction, Alteration.PARENT, 7L));
        assertEquals(
                JobPhase.DONE,
                start(CutOverTest::addReferenceTo7, JobSettings.DEFAULT)
                        .status()
                        .phase());
    }

    @ParameterizedTest
    @EnumSource(names = {"INDEX_E", "NOT_NULL_B", "REFERENCE_B"})
    void runsBesideIndexBuildUnlessItRewrites(Alteration change) {
        Job[] build = new Job[1];
        submit(() -> build[0] = db.database
                        .jobs()
                        .start(db.table(), TestDatabase.indexOnB("I", true).withOptions(PAUSED.toOptions())))
                .result();
        Transaction migration = db.begin();
        assertEquals(ErrorCode.OBJECT_IN_USE, codeOf(provisionally(migration, Alteration.DIVIDE_B::apply)));
        provisionally(migration, change::apply).result();
        submit(migration::commit).result();
        submit(() -> JobPauses.resume(build[0]));
        assertEquals(JobPhase.DONE, build[0].status().phase());
    }

    private void useWholeTableSteps() {
        db.close();
        files = files.kill();
        db = TestDatabase.onFiles(
                1, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> false, Alteration.TABLE);
    }

    /** Passes each row's value of C on to the previous row, in one statement. */
    private static void rotateC(Transaction transaction) {
        transaction.execute("UPDATE", Cancellation.never(), scope -> {
            TableDef table = Objects.requireNonNull(scope.view().catalog().table(TestDatabase.T));
            scope.lockTarget(table, SearchPath.DEFAULT);
            List<Object> values = column(scope.view(), Alteration.C);
            RowCursor rows = scope.view().table(table).scan(KeyRange.all(), false);
            for (int i = 1; rows.next(); i++) {
                Object[] row = table.layout().decode(rows.row());
                row[Alteration.C] = values.get(i % values.size());
                TestRows.update(
                        scope.rows(),
                        table,
                        rows.key(),
                        rows.row(),
                        table.layout().encode(row));
            }
            return 0;
        });
    }

    @Test
    void passesNewKeysBetweenRowsOfSpilledTransaction() {
        useWholeTableSteps();
        commit(transaction -> LongStream.rangeClosed(5, 100).forEach(id -> insert(transaction, id, 1L)));
        Transaction migration = db.begin();
        provisionally(migration, Alteration.NEW_KEY::apply).result();
        commit(CutOverTest::rotateC);
        db.checkInvariants();
        submit(migration::commit).result();
        assertEquals(
                List.of(100L, 1L),
                column(db.database.confirmed(), Alteration.ID).subList(0, 2));
    }

    @Test
    void passesNewKeysBetweenRowsDuringStep() {
        useWholeTableSteps();
        Job job = start(Alteration.NEW_KEY::apply, JobSettings.DEFAULT.withMaxRowsPerSecond(20));
        int rotations = 0;
        for (; !job.isEnded(); rotations++) {
            commit(CutOverTest::rotateC);
            db.checkInvariants();
            pass(70);
        }
        assertEquals(JobPhase.DONE, job.status().phase());
        assertEquals(
                1L + Math.floorMod(-rotations, 4),
                column(db.database.confirmed(), Alteration.ID).get(0));
    }

    @Test
    void findsCollisionInUniqueIndexUnderNewRowKeys() {
        commit(transaction -> insert(transaction, TestDatabase.T, 5L, 50L, 5L, 101L));
        Job job = start(
                schema -> List.of(Alteration.REVERSE_KEY, Alteration.HALVE_C).forEach(change -> change.apply(schema)),
                JobSettings.DEFAULT);
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                Objects.requireNonNull(job.status().failure()).code());
        assertB(1, 2, 3, 4, 5);
    }

    @Test
    void completesAfterTruncation() {
        Job job = start(Alteration.NEW_KEY::apply, PAUSED);
        ddl(schema -> schema.truncate(List.of(db.table()))).result();
        commit(transaction -> insert(transaction, 5, 5L));
        submit(() -> JobPauses.resume(job));
        assertEquals(JobPhase.DONE, job.status().phase());
        assertB(5);
    }

    @ParameterizedTest
    @EnumSource(names = {"DIVIDE_B", "REVERSE_KEY", "REFERENCE_B"})
    void staysPausedAcrossCrash(Alteration change) {
        start(change::apply, PAUSED);
        commit(transaction -> insert(transaction, 5, 5L));
        crash();
        Job job = Objects.requireNonNull(db.database
                .jobs()
                .find(db.database.jobs().statuses().stream()
                        .map(status -> new ObjectName("public", status.name()))
                        .findFirst()
                        .orElseThrow()));
        assertEquals(JobPhase.PAUSED, job.status().phase());
        submit(() -> job.alter(settings -> settings.withPaused(false), Cancellation.never()))
                .result();
        assertEquals(JobPhase.DONE, job.status().phase());
        assertEquals(5, column(db.database.confirmed(), Alteration.B).size());
    }

    private void crash() {
        db.close();
        files = files.crash(1);
        open();
        db.scheduler.runUntilIdle();
    }

    @Test
    void admitsWritersUntilProvisionalCutOver() {
        Transaction migration = db.begin();
        for (Alteration change : List.of(Alteration.DIVIDE_B, Alteration.INDEX_E, Alteration.NOT_NULL_B)) {
            provisionally(migration, change::apply).result();
            commit(transaction -> insert(transaction, 5 + change.ordinal(), 7L));
        }
        assertB(1, 2, 3, 4, 7, 7, 7);

        submit(() -> migration.migrations().cutOver(Cancellation.never())).result();
        assertEquals(List.of(49L, 24L, 16L, 12L, 7L, 7L, 7L), column(migration.view(), Alteration.B));
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                codeOf(submit(() -> insert(migration, TestDatabase.T, 1L, 11L, 1L, 1L, 7L))));
        Call<?> waiting = inTransaction(transaction -> insert(transaction, 20, 20L));
        assertTrue(waiting.isBlocked());
        submit(migration::commit).result();
        waiting.result();
        assertB(49, 24, 16, 12, 7, 7, 7, 20);
    }

    @Test
    void removesProvisionalJobAfterCrash() {
        provisionally(db.begin(), Alteration.REFERENCE_B::apply).result();
        Transaction writer = db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        assertEquals(ErrorCode.MIGRATION_CONFLICT, codeOf(submit(() -> insert(writer, 5, 77L))));
        crash();
        assertEquals(List.of(), db.table().foreignKeys());
        commit(transaction -> insert(transaction, 5, 77L));
    }

    @Test
    void failsCommitWhoseJobWasCanceled() {
        Transaction migration = db.begin();
        provisionally(migration, Alteration.NOT_NULL_B::apply).result();
        Job first = Objects.requireNonNull(db.database.jobs().find(TestDatabase.T));
        provisionally(migration, Alteration.INDEX_E::apply).result();
        submit(() -> first.cancel("the test says so"));
        commit(transaction -> insert(transaction, 5, null));
        assertEquals("40001", codeOf(submit(migration::commit)).sqlState());
        assertTrue(db.table().columns().get(Alteration.B).nullable());
    }

    @Test
    void delaysNewDependentUntilDeferredDdlEnds() {
        Transaction migration = db.begin();
        provisionally(
                        migration,
                        schema -> schema.alterTable(db.table(), new TableAlteration.DropColumn(Alteration.ID, false)))
                .result();
        commit(transaction -> insert(transaction, 5, 5L));
        Call<?> dependent = ddl(schema -> schema.lock(db.table(), LockMode.ACCESS_SHARE));
        assertTrue(dependent.isBlocked());
        submit(migration::rollback).result();
        dependent.result();
    }

    @Test
    void needsBlockingFormForWrittenTable() {
        Transaction migration = db.begin();
        submit(() -> insert(migration, 5, 5L)).result();
        assertNotNull(provisionally(migration, Alteration.DIVIDE_B::apply).failure(BlockingRequiredException.class));
        submit(migration::commit).result();
        assertB(1, 2, 3, 4, 5);
    }
}
