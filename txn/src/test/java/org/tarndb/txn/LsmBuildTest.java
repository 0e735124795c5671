package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.JobWait;
import org.tarndb.txn.job.ManualBuild;

/** Tests the durability and the memory use of index builds on tables with runs. */
class LsmBuildTest {
    private static final int ROWS = 3_000;
    private static final int STEP_ROWS = 1_000;
    private static final long UNCHANGED_ROW = STEP_ROWS + 900;
    private static final int MEMTABLE_BYTES = 32 << 10;
    private static final JobOptions STEPS = JobOptions.DEFAULT.withStepRows(STEP_ROWS);

    private SimulatedFileSystem files = new SimulatedFileSystem();
    private TableEngine engine = TableEngine.LSM;
    private TestDatabase db = open();

    private TestDatabase open() {
        DatabaseOptions options =
                DatabaseOptions.defaults().withStorage(new StorageOptions(engine, MEMTABLE_BYTES, 64 << 10));
        return TestDatabase.onFiles(1, files, options, STEPS, name -> name.startsWith("tarn-job"));
    }

    @AfterEach
    void close() {
        db.close();
    }

    private void reopen(SimulatedFileSystem image) {
        db.close();
        files = image;
        db = open();
    }

    private void load() {
        db.insert(LongStream.range(0, ROWS)
                .mapToObj(a -> new Object[] {a, a * 7_919 % ROWS})
                .toList());
        db.run("dump", db.database::dump);
    }

    private void write(Consumer<Transaction> body) {
        db.run("write", () -> {
            Transaction transaction = db.begin();
            body.accept(transaction);
            transaction.commit();
        });
    }

    private IndexVersion entries() {
        return Objects.requireNonNull(
                        db.database.confirmedVersion().table(db.table().id()))
                .indexes()
                .iterator()
                .next();
    }

    private Job build() {
        return Objects.requireNonNull(db.database.jobs().find(BuildFixture.INDEX));
    }

    private JobStatus runBuild() {
        Job build = build();
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        return build.status();
    }

    private ManualBuild manualBuild() {
        return new ManualBuild(db, BuildFixture.INDEX, STEPS);
    }

    @ParameterizedTest
    @EnumSource(TableEngine.class)
    void resumesFromLastStepAfterPowerFailure(TableEngine tableEngine) {
        engine = tableEngine;
        reopen(new SimulatedFileSystem());
        load();
        Job build = db.startBuild("I", true);
        db.onClock = () -> {
            if (entries().entries().size() == 2 * STEP_ROWS) {
                JobPauses.pause(build);
            }
        };
        assertEquals(JobPhase.PAUSED, runBuild().phase());
        write(transaction -> {
            db.update(transaction, 5, -5L);
            db.delete(transaction, 6);
            db.update(transaction, ROWS - 1, -1L);
        });

        reopen(files.crash(1));
        assertEquals(2 * STEP_ROWS - 1, build().status().rowsDone());
        db.checkInvariants();
        assertEquals(JobPhase.DONE, runBuild().phase());
        db.checkInvariants();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recoveryDoesNotRebuildIndex(boolean online) {
        load();
        if (online) {
            db.startBuild("I", true);
            assertEquals(JobPhase.DONE, runBuild().phase());
        } else {
            write(transaction -> transaction.execute(
                    "CREATE INDEX",
                    Cancellation.never(),
                    scope -> scope.schema().indexes().createIndex(db.table(), TestDatabase.indexOnB("I", true))));
            db.scheduler.runUntilIdle();
        }
        reopen(files.crash(1));
        assertEquals(0, db.database.stores().directory().writtenBytes());
        assertEquals(0, entries().entries().heapBytes());
        assertEquals(ROWS, db.entries("I").size());
        db.checkInvariants();
    }

    /** Tarantool issue 6872. */
    @Test
    void restartsWithEmptyIndex() {
        load();
        db.startBuild("I", true);
        manualBuild().step();
        write(transaction -> LongStream.range(0, ROWS).forEach(a -> db.delete(transaction, a)));
        assertEquals(JobPhase.DONE, runBuild().phase());
        reopen(files.crash(1));
        assertEquals(Set.of(), db.entries("I"));
        db.checkInvariants();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 1_500, ROWS - 1})
    void findsDuplicateInRunOfEarlierStep(long key) {
        load();
        db.load(ROWS, key);
        db.startBuild("I", true);
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                Objects.requireNonNull(runBuild().failure()).code());
    }

    /** Tarantool issue 4810, with more changes than the step may keep on the heap. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void catchesUpAcrossDumpsAndCompactions(boolean duplicate) {
        load();
        db.startBuild("I", true);
        manualBuild().step();
        AtomicBoolean done = new AtomicBoolean();
        ManualBuild.Outcome outcome = manualBuild().step(() -> {
            if (!done.getAndSet(true)) {
                shiftKeys(ROWS);
                shiftKeys(2 * ROWS);
                write(transaction ->
                        db.update(transaction, STEP_ROWS + 1, duplicate ? UNCHANGED_ROW * 7_919 % ROWS : -1));
            }
        });
        assertEquals(duplicate ? ManualBuild.Outcome.DUPLICATE : ManualBuild.Outcome.PREPARED, outcome);
        assertTrue(entries().entries().heapBytes() < MEMTABLE_BYTES);
        db.checkInvariants();
    }

    private void shiftKeys(long offset) {
        write(transaction -> LongStream.range(0, ROWS)
                .filter(a -> a != UNCHANGED_ROW)
                .forEach(a -> db.update(transaction, a, a + offset)));
        db.run("dump", db.database::dump);
        db.run("compact", () -> db.database.compact(unused -> true, Cancellation.never()));
    }

    /** A spilled commit can restart a build, which the journal does not record. */
    @Test
    void recoversDuplicateAdmittedAfterBuildRestarted() {
        load();
        db.startBuild("I", true);
        manualBuild().step();
        db.run("checkpoint", db.database::checkpoint);
        long tableId = db.table().id();
        IndexVersion restarted = IndexVersion.startBuild(entries().indexId());
        db.pipeline()
                .prepareLocal(tip -> tip.withTable(
                        tableId, Objects.requireNonNull(tip.table(tableId)).withIndex(restarted)));
        write(transaction -> db.update(transaction, 1, 0L));

        assertOnlyBuildFailsAfterCrash();
    }

    @Test
    void recoversDuplicateInCommitThatSpillsOnlyDuringReplay() {
        db.close();
        files = new SimulatedFileSystem();
        db = TestDatabase.onFiles(
                1,
                files,
                DatabaseOptions.defaults().withStorage(new StorageOptions(engine, 16 << 20, 0)),
                STEPS,
                name -> name.startsWith("tarn-job"));
        load();
        Transaction early = db.begin();
        LongStream.range(0, ROWS).forEach(a -> db.insert(early, ROWS + a, a));
        db.startBuild("I", true);
        db.run("commit", early::commit);

        assertOnlyBuildFailsAfterCrash();
    }

    /** The bulk writes spill, and their keys are dumped, compacted and recovered like any other store. */
    @ParameterizedTest
    @EnumSource(TableEngine.class)
    void rejectsDuplicatesOfKeysWrittenDuringBuild(TableEngine tableEngine) {
        engine = tableEngine;
        reopen(new SimulatedFileSystem());
        load();
        Transaction early = db.begin();
        LongStream.range(0, ROWS).forEach(a -> db.insert(early, -1 - a, a == 77 ? 2L * ROWS + 5 : -1 - a));
        db.startBuild("I", true);
        shiftKeys(ROWS);
        manualBuild().step();
        shiftKeys(2 * ROWS);
        write(transaction -> db.delete(transaction, 2_000));
        assertRejected(early::commit);

        for (int restarts = 0; restarts < 2; restarts++) {
            assertEquals(ROWS - 2, entries().writtenKeys().size());
            assertTrue(engine == TableEngine.MEMORY || entries().writtenKeys().heapBytes() < MEMTABLE_BYTES);
            LongStream.of(0, STEP_ROWS, ROWS - 1).forEach(a -> assertInsertRejected(2 * ROWS + a));
            reopen(files.crash(1));
        }
        write(transaction -> db.insert(transaction, ROWS, 2L * ROWS + 2_000));
        write(transaction -> db.insert(transaction, ROWS + 1, ROWS + 2_500L));
        assertEquals(JobPhase.DONE, runBuild().phase());
        assertEquals(0, entries().writtenKeys().size());
        db.checkInvariants();
    }

    @Test
    void rejectsDuplicateWithinSpilledCommitFromBeforeRegistration() {
        Transaction early = db.begin();
        LongStream.range(0, ROWS).forEach(a -> db.insert(early, a, a % (ROWS - 1)));
        db.startBuild("I", true);
        assertRejected(early::commit);
        assertEquals(JobPhase.DONE, runBuild().phase());
    }

    /** The build has indexed one row when it starts to wait for its rate limit. */
    @ParameterizedTest
    @CsvSource({"LSM, false", "LSM, true", "MEMORY, false", "MEMORY, true"})
    void rejectsDuplicatesOfOlderRows(TableEngine tableEngine, boolean resumed) {
        engine = tableEngine;
        reopen(new SimulatedFileSystem());
        load();
        Job started = db.startBuild("I", true);
        db.run("limit", () -> started.alter(settings -> settings.withMaxRowsPerSecond(1), Cancellation.never()));
        if (resumed) {
            reopen(files.crash(1));
        }
        Transaction early = db.begin();
        LongStream.range(0, ROWS).forEach(a -> db.insert(early, -1 - a, a == 77 ? 5 : -1 - a));
        runBuild();
        assertRejected(early::commit);
        JobPauses.pause(build());
        db.scheduler.runUntilIdle();

        LongStream.range(0, ROWS).filter(b -> b % 7 == 0).forEach(this::assertInsertRejected);
        write(transaction -> db.delete(transaction, 2_000));
        write(transaction -> db.insert(transaction, -1, 2_000L * 7_919 % ROWS));
        write(transaction -> {
            db.update(transaction, 2_001, null);
            db.insert(transaction, -2, 2_001L * 7_919 % ROWS);
        });

        JobPauses.resume(build());
        db.run("limit", () -> build().alter(settings -> settings.withMaxRowsPerSecond(0), Cancellation.never()));
        db.scheduler.runUntilIdle();
        assertEquals(ROWS + 1, db.entries("I").size());
        assertEquals(Map.of(), db.pipeline().keyHints());
        db.checkInvariants();
    }

    private void assertInsertRejected(long key) {
        Transaction transaction = db.begin();
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                assertThrows(TarnException.class, () -> db.insert(transaction, 10 * ROWS, key))
                        .code());
        transaction.rollback();
    }

    private void assertRejected(Runnable commit) {
        Call<?> call = db.scheduler.actor("rejected").call(() -> commit.run());
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION, call.failure(TarnException.class).code());
    }

    private void assertOnlyBuildFailsAfterCrash() {
        Map<Long, ?> committed = db.rows();
        reopen(files.crash(1));
        assertEquals(committed, db.rows());
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                Objects.requireNonNull(runBuild().failure()).code());
        db.checkInvariants();
    }

    @Test
    void waitsForCompactionInsteadOfStallingWriters() {
        load();
        db.close();
        DatabaseOptions options = DatabaseOptions.defaults().withStorage(new StorageOptions(engine, 4 << 10, 0));
        db = TestDatabase.onFiles(
                1, files.kill(), options, STEPS.withStepRows(100), name -> name.startsWith("tarn-job"));
        db.startBuild("I", false);
        Actor checkpointer = db.scheduler.background("tarn-checkpoint");
        checkpointer.hold();
        assertEquals(JobWait.Reason.CHECKPOINT, runBuild().waitReason());
        assertEquals(9, StoreStatus.of(entries().entries()).layers());

        Job build = build();
        checkpointer.release();
        for (int i = 0; i < 10 && !build.isEnded(); i++) {
            db.scheduler.advance(TimeUnit.SECONDS.toNanos(1));
            db.scheduler.runUntilIdle();
        }
        assertEquals(JobPhase.DONE, build.status().phase());
    }

    @Test
    void finishesAlthoughWritersAppendFasterThanRateLimit() {
        load();
        db.close();
        db = TestDatabase.onFiles(
                1, files.kill(), DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> name.startsWith("tarn-job"));
        Job build = db.startBuild("I", false);
        db.run("limit", () -> build.alter(settings -> settings.withMaxRowsPerSecond(1_200), Cancellation.never()));
        runBuild();
        for (long a = ROWS; a < 20 * ROWS && !build.isEnded(); a += 100) {
            db.insert(LongStream.range(a, a + 100)
                    .mapToObj(key -> new Object[] {key, key})
                    .toList());
            db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(50));
            db.scheduler.runUntilIdle();
        }
        assertEquals(JobPhase.DONE, build.status().phase());
        db.checkInvariants();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 3})
    void fullDiskFailsOnlyTheBuild(int writesBeforeFault) {
        load();
        db.startBuild("I", true);
        files.fail(Operation.WRITE, "**/checkpoint/*", writesBeforeFault, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        assertEquals(
                ErrorCode.DISK_FULL,
                Objects.requireNonNull(runBuild().failure()).code());
        files.clearFaults();
        db.startBuild("I", true);
        assertEquals(JobPhase.DONE, runBuild().phase());
        reopen(files.crash(1));
        assertEquals(ROWS, db.entries("I").size());
    }

    @Test
    void uniqueBuildReadsTableOnce() {
        db.close();
        DatabaseOptions options = DatabaseOptions.defaults().withStorage(new StorageOptions(engine, 8 << 20, 1));
        db = TestDatabase.onFiles(
                1, new SimulatedFileSystem(), options, JobOptions.DEFAULT, name -> name.startsWith("tarn-job"));
        load();
        long start = db.database.stores().directory().blockReads();
        assertEquals(ROWS, db.rows().size());
        long scan = db.database.stores().directory().blockReads() - start;
        db.startBuild("I", true);
        assertEquals(JobPhase.DONE, runBuild().phase());
        assertEquals(scan, db.database.stores().directory().blockReads() - start - scan);
    }
}
