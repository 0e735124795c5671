package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobSettings;

/** Tests truncation, lock escalation and spilled write sets, with thresholds of a few dozen rows. */
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class BulkTransactionsTest {
    private static final DatabaseOptions OPTIONS = DatabaseOptions.defaults()
            .withMemoryLimitBytes(1 << 20)
            .withStorage(
                    StorageOptions.defaults().withDefaultEngine(TableEngine.LSM).withMemtableBytes(16 << 10));
    private static final int SEEDS = 10 * Sweep.BUDGET;

    private SimulatedFileSystem files = new SimulatedFileSystem();
    /** Without large values, a table adopts the runs of a write set. */
    private final boolean hasLargeValues;

    private TestDatabase db;
    private int clients;

    BulkTransactionsTest(boolean hasLargeValues) {
        this.hasLargeValues = hasLargeValues;
        this.db = open(files, 1);
    }

    private TestDatabase open(SimulatedFileSystem image, long seed) {
        return TestDatabase.onYieldingFiles(
                seed,
                image,
                hasLargeValues ? TestDatabase.withLargeValues(OPTIONS) : OPTIONS,
                JobOptions.DEFAULT.withStepRows(10),
                name -> false,
                TestDatabase.WITH_LARGE_VALUES);
    }

    private void reopen(SimulatedFileSystem image, long seed) {
        db.close();
        files = image;
        db = open(image, seed);
    }

    @AfterEach
    void close() {
        db.close();
    }

    private Call<?> submit(Runnable action) {
        return db.scheduler.actor("client " + ++clients).submit(action::run);
    }

    private Call<?> start(Runnable action) {
        Call<?> call = submit(action);
        db.scheduler.runUntilIdle();
        return call;
    }

    /** Runs an action to its end. Time passes, because writers and builds are throttled. */
    private Call<?> finish(Runnable action) {
        Call<?> call = start(action);
        for (int i = 0; i < 1000 && !call.isDone(); i++) {
            db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(10));
            db.scheduler.runUntilIdle();
        }
        assertTrue(call.isDone());
        return call;
    }

    private void run(Runnable action) {
        finish(action).result();
    }

    private void commit(Consumer<Transaction> body) {
        Transaction transaction = db.begin();
        try {
            body.accept(transaction);
            transaction.commit();
        } finally {
            transaction.rollback();
        }
    }

    private static void execute(Transaction transaction, Consumer<StatementScope> body) {
        transaction.execute("SQL", Cancellation.never(), scope -> {
            body.accept(scope);
            return 0;
        });
    }

    private void insert(Transaction transaction, long from, long to) {
        execute(
                transaction,
                scope -> rows(from, to).keySet().forEach(a -> scope.rows().insert(db.table(), db.row(a, a))));
    }

    private void truncate(Transaction transaction) {
        execute(transaction, scope -> scope.schema().truncate(List.of(db.table())));
    }

    private static Map<Long, Object> rows(long from, long to) {
        Map<Long, Object> rows = new TreeMap<>();
        for (long a = from; a < to; a++) {
            rows.put(a, a);
        }
        return rows;
    }

    private void assertRows(Map<Long, Object> expected) {
        assertEquals(expected, db.rows());
        db.checkInvariants();
        db.checkNoLeaks();
        assertFalse(files.allFiles().toString().contains(".sort"), "temporary files remain");
    }

    @Test
    void tableAdoptsRunsOfWriteSetUnlessRowsHaveLargeValues() {
        Set<Run> spilled = new HashSet<>();
        run(() -> commit(transaction -> {
            insert(transaction, 0, 3000);
            spilled.addAll(transaction.state().changes().writeSet().changes(0).runs());
        }));
        TableVersion table = Objects.requireNonNull(
                db.database.confirmedVersion().table(db.table().id()));
        assertEquals(hasLargeValues, Collections.disjoint(spilled, table.rows().runs()));
        assertRows(rows(0, 3000));
    }

    @Test
    void tableAdoptsRunsThatDeleteRows() {
        run(() -> commit(load -> insert(load, 0, 3000)));
        Set<Run> spilled = new HashSet<>();
        Transaction large = db.begin();
        run(() -> {
            rows(0, 200).keySet().forEach(a -> db.delete(large, a));
            SortedStore changes = large.state().changes().writeSet().changes(0);
            large.state().sorts().stores().changeSpace().flatten(changes, () -> {});
            spilled.addAll(changes.runs());
            assertEquals(2800, large.view().table(db.table()).count());
        });
        run(large::commit);
        TableVersion table = Objects.requireNonNull(
                db.database.confirmedVersion().table(db.table().id()));
        assertFalse(Collections.disjoint(spilled, table.rows().runs()));
        assertRows(rows(200, 3000));
        reopen(files.crash(1), 1);
        assertRows(rows(200, 3000));
    }

    @Test
    void ascendingRowsBypassHeapUntilEarlierKeyIsNeeded() {
        Transaction large = db.begin();
        run(() -> execute(large, scope -> {
            for (long a = 1; a < 1000; a++) {
                scope.rows().insert(db.table(), db.row(a, a));
            }
            assertTrue(large.state().recentChanges().writeSet().size() < 100);
            assertEquals(999, db.database.transactions().get(0).changedRows());
            scope.rows().insert(db.table(), db.row(0, 0L));
            assertTrue(scope.rows().isModified(db.table(), db.key(999)));
            rows(1000, 2000).keySet().forEach(a -> scope.rows().insert(db.table(), db.row(a, a)));
        }));
        run(large::commit);
        assertRows(rows(0, 2000));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedStatementDeletesRunsOfAscendingRows(boolean isDuplicate) {
        Transaction large = db.begin();
        run(() -> insert(large, 0, 10));
        Call<?> failed = finish(() -> execute(large, scope -> {
            rows(10, 9000).keySet().forEach(a -> scope.rows().insert(db.table(), db.row(a, a)));
            if (isDuplicate) {
                scope.rows().insert(db.table(), db.row(8998, 0L));
            }
            throw new TarnException(ErrorCode.QUERY_CANCELED, "canceled");
        }));
        assertEquals(
                isDuplicate ? ErrorCode.UNIQUE_VIOLATION : ErrorCode.QUERY_CANCELED,
                failed.failure(TarnException.class).code());
        run(large::commit);
        db.scheduler.advance(TimeUnit.MINUTES.toNanos(1));
        db.scheduler.runUntilIdle();
        assertFalse(files.allFiles().toString().contains(".run"));
        assertRows(rows(0, 10));
    }

    @Test
    void statementCannotContinueWithoutRowsThatFailedToReachDisk() {
        Transaction large = db.begin();
        Call<?> failed = finish(() -> execute(large, scope -> {
            rows(0, 200).keySet().forEach(a -> scope.rows().insert(db.table(), db.row(a, a)));
            files.fail(SimulatedFileSystem.Operation.WRITE, "**.run", 0, 1, SimulatedFileSystem.Fault.DISK_FULL);
            assertThrows(TarnException.class, () -> large.state().changes());
        }));
        assertEquals(ErrorCode.DISK_FULL, failed.failure(TarnException.class).code());
        run(large::commit);
        assertRows(Map.of());
    }

    @Test
    void escalatesWithoutWaitingForMigration() {
        Transaction migration = db.begin();
        Transaction large = db.begin();
        run(() -> migration
                .migrations()
                .executeProvisional(
                        "ALTER",
                        Cancellation.never(),
                        JobSettings.DEFAULT,
                        status -> {},
                        scope -> scope.schema()
                                .alterTable(
                                        db.table(),
                                        new TableAlteration.AddColumn(Alteration.column("X", true), null))));
        run(() -> insert(large, 0, 3000));
        Call<?> commit = start(migration::commit);
        run(large::commit);
        commit.result();
    }

    /** Both transactions write their key before the job starts, so neither has locked it. */
    @Test
    void spilledCommitFindsConcurrentDuplicateInTaskOfJob() {
        for (int seed = 0; seed < SEEDS; seed++) {
            reopen(new SimulatedFileSystem(), seed);
            Transaction large = db.begin();
            Transaction small = db.begin();
            run(() -> insert(large, 0, 400));
            run(() -> db.insert(small, 1000, 7L));
            run(() -> commit(ddl -> ddl.migrations()
                    .startJob("ALTER", Cancellation.never(), JobSettings.DEFAULT, scope -> {
                        scope.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true));
                        return 0;
                    })));
            Call<?> first = submit(large::commit);
            Call<?> second = finish(small::commit);
            boolean smallWins = db.rows().containsKey(1000L);
            (smallWins ? second : first).result();
            assertEquals(
                    ErrorCode.UNIQUE_VIOLATION,
                    (smallWins ? first : second).failure(TarnException.class).code());
            assertTrue(db.indexExists("I"));
        }
    }

    @Test
    void escalatedLockBlocksWritersUntilRollbackToSavepoint() {
        Transaction large = db.begin();
        Savepoint savepoint = large.savepoint();
        run(() -> insert(large, 0, 1500));
        assertTrue(db.database.locks().heldCount() < 600);
        Call<?> writer = start(() -> commit(other -> insert(other, 1499, 1500)));
        assertTrue(writer.isBlocked());
        run(() -> large.rollbackTo(savepoint));
        writer.result();

        run(() -> insert(large, 1498, 1499));
        Call<?> duplicate = start(() -> commit(other -> insert(other, 1498, 1499)));
        assertTrue(duplicate.isBlocked(), "rows must be locked again");
        run(large::commit);
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                duplicate.failure(TarnException.class).code());
        assertRows(rows(1498, 1500));
    }

    @Test
    void waitsForOtherWritersOnlyWhenMemoryIsShort() {
        Transaction small = db.begin();
        Transaction large = db.begin();
        run(() -> insert(small, 0, 1));
        run(() -> insert(large, 1, 1000));
        Call<?> more = start(() -> insert(large, 1000, 5000));
        assertTrue(more.isBlocked());
        run(small::commit);
        more.result();
        run(large::commit);
        assertRows(rows(0, 5000));
    }

    @Test
    void truncationKeepsSnapshotsAndFailsSerializableReaders() {
        run(() -> commit(load -> insert(load, 0, 200)));
        Transaction reader = db.database.begin(IsolationLevel.SERIALIZABLE, false);
        assertEquals(200, reader.view().table(db.table()).count());
        Transaction writer = db.begin();
        run(() -> truncate(writer));
        assertEquals(1, db.database.locks().heldCount());
        assertEquals(0, writer.view().table(db.table()).estimate());
        run(writer::commit);
        run(db.database::checkpoint);
        assertTrue(reader.view().table(db.table()).get(db.key(7)) != null);
        run(() -> insert(reader, 500, 501));
        assertEquals(
                ErrorCode.SERIALIZATION_FAILURE,
                finish(reader::commit).failure(TarnException.class).code());
        assertRows(Map.of());
    }

    @Test
    void commitsDuringOnlineBuildAndOtherCommits() {
        run(() -> commit(load -> insert(load, 0, 300)));
        SimulatedFileSystem loaded = files.kill();
        for (int seed = 0; seed < SEEDS; seed++) {
            reopen(loaded.kill(), seed);
            boolean truncates = seed % 2 == 0;
            Transaction large = db.begin();
            run(() -> {
                for (long a = 0; a < 150; a++) {
                    db.delete(large, a);
                }
                insert(large, 300, 400);
            });
            Job build = db.startBuild("I", true);
            Call<?> commit = submit(() -> {
                if (truncates) {
                    truncate(large);
                    insert(large, 150, 410);
                }
                large.commit();
            });
            run(() -> {
                for (long a : rows(400, truncates ? 400 : 410).keySet()) {
                    commit(small -> insert(small, a, a + 1));
                }
                build.await(Cancellation.never());
            });
            commit.result();
            assertRows(rows(150, 410));
            assertEquals(260, db.entries("I").size());
            reopen(files.crash(seed), seed);
            assertRows(rows(150, 410));
        }
    }

    @Test
    void rejectsDuplicateInIndexRegisteredAfterRowsWereWritten() {
        SimulatedFileSystem empty = files.kill();
        for (int seed = 0; seed < SEEDS; seed++) {
            reopen(empty.kill(), seed);
            Transaction large = db.begin();
            run(() -> insert(large, 0, 200));
            Job build = db.startBuild("I", true);
            run(() -> build.await(Cancellation.never()));
            int delay = 4 * (seed % 10);
            Call<?> first = submit(large::commit);
            Call<?> second = finish(() -> {
                for (int i = 0; i < delay; i++) {
                    db.scheduler.yieldTurn();
                }
                commit(small -> db.insert(small, 1000, 7L));
            });
            assertEquals(
                    ErrorCode.UNIQUE_VIOLATION,
                    (first.isFailed() ? first : second)
                            .failure(TarnException.class)
                            .code());
            assertRows(first.isFailed() ? Map.of(1000L, 7L) : rows(0, 200));
        }
    }

    private SimulatedFileSystem loadIndexed() {
        run(() -> commit(load -> {
            insert(load, 0, 100);
            execute(load, scope -> scope.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true)));
        }));
        run(db.database::close);
        return files;
    }

    private Call<?> replaceRows(boolean truncates) {
        return finish(() -> commit(large -> {
            if (truncates) {
                truncate(large);
            } else {
                rows(0, 150).keySet().forEach(a -> db.delete(large, a));
            }
            insert(large, 50, 150);
            assertTrue(TestDatabase.isSpilled(large));
        }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isAtomicAtEveryPowerFailure(boolean truncates) {
        SimulatedFileSystem loaded = loadIndexed();
        boolean committed = false;
        for (int cut = 0; !committed; cut++) {
            reopen(loaded.kill(), cut);
            files.cutPowerAt(files.changes() + cut);
            committed = replaceRows(truncates).failure() == null;
            reopen(files.crash(cut), cut);
            assertRows(committed || db.rows().containsKey(149L) ? rows(50, 150) : rows(0, 100));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fullDiskChangesNothing(boolean truncates) {
        SimulatedFileSystem loaded = loadIndexed();
        boolean committed = false;
        for (int writes = 0; !committed; writes++) {
            reopen(loaded.kill(), writes);
            files.fail(
                    SimulatedFileSystem.Operation.WRITE,
                    "**",
                    writes,
                    SimulatedFileSystem.ALWAYS,
                    SimulatedFileSystem.Fault.DISK_FULL);
            committed = replaceRows(truncates).failure() == null;
            files.clearFaults();
            assertTrue(writes > 0 || !committed);
            assertRows(committed ? rows(50, 150) : rows(0, 100));
            replaceRows(truncates).result();
            assertRows(rows(50, 150));
        }
    }

    @Test
    void rollbackFreesDiskSpaceWhileDumpsFail() {
        Transaction large = db.begin();
        run(() -> insert(large, 1000, 1200));
        files.fail(
                SimulatedFileSystem.Operation.WRITE,
                "**/checkpoint/*",
                0,
                SimulatedFileSystem.ALWAYS,
                SimulatedFileSystem.Fault.DISK_FULL);
        run(() -> rows(0, 300).keySet().forEach(a -> commit(small -> insert(small, a, a + 1))));
        assertTrue(files.allFiles().toString().contains(".run"));

        db.scheduler.advance(TimeUnit.MINUTES.toNanos(1));
        run(large::rollback);

        assertFalse(files.allFiles().toString().contains(".run"));
        assertRows(rows(0, 300));
    }

    @Test
    void replicatesTruncationAndSpilledChanges() {
        try (SimulatedCluster cluster = new SimulatedCluster(OPTIONS, JobOptions.DEFAULT)) {
            cluster.write((node, load) -> {
                execute(
                        load,
                        scope -> scope.schema().indexes().createIndex(node.table(), TestDatabase.indexOnB("I", true)));
                rows(0, 500).keySet().forEach(a -> node.insert(load, a, a));
            });
            cluster.assertRows(rows(0, 500));
            cluster.write((node, large) -> rows(0, 400).keySet().forEach(a -> node.delete(large, a)));
            cluster.assertRows(rows(400, 500));

            SimulatedCluster.Commit undecided = cluster.leader().prepare((node, large) -> {
                execute(large, scope -> scope.schema().truncate(List.of(node.table())));
                rows(450, 900).keySet().forEach(a -> node.insert(large, a, a));
            });
            cluster.append();
            cluster.leader().stepDown();
            assertEquals(ErrorCode.OUTCOME_UNKNOWN, undecided.error());
            cluster.crash(2, 1);
            cluster.elect(1);
            cluster.assertRows(rows(450, 900));
            cluster.nodes.forEach(
                    node -> assertFalse(node.files.allFiles().toString().contains(".sort")));
        }
    }
}
