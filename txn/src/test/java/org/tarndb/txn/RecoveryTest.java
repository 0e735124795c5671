package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.job.ManualBuild.Outcome.COMPLETE;
import static org.tarndb.txn.job.ManualBuild.Outcome.PREPARED;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;

/**
 * Tests recovery after crashes, shutdowns, disk failures and file corruption. Numbers in test names are the Tarantool
 * issues listed in {@link TarantoolScenariosTest}.
 */
class RecoveryTest {
    private static final JobOptions ONE_ROW_STEPS = JobOptions.DEFAULT.withStepRows(1);
    private static final Predicate<String> BUILD_THREADS = name -> name.startsWith("tarn-job");

    private SimulatedFileSystem files = new SimulatedFileSystem();

    private TestDatabase open() {
        return open(DatabaseOptions.defaults(), name -> false);
    }

    private TestDatabase open(DatabaseOptions options, Predicate<String> held) {
        return TestDatabase.onFiles(1, files, options, ONE_ROW_STEPS, held);
    }

    private static void close(TestDatabase db) {
        Call<?> call = db.scheduler.actor("close").submit(db.database::close);
        db.scheduler.runUntilIdle();
        call.result();
        db.close();
    }

    private TestDatabase crashAndOpen(TestDatabase db, Predicate<String> held) {
        db.close();
        files = files.crash(7);
        return open(DatabaseOptions.defaults(), held);
    }

    private static void commit(TestDatabase db, Transaction transaction) {
        db.run("commit", transaction::commit);
    }

    private static void checkpoint(TestDatabase db) {
        Call<?> call = db.scheduler.actor("checkpoint").submit(db.database::checkpoint);
        db.scheduler.runUntilIdle();
        call.result();
    }

    private static ManualBuild manualBuild(TestDatabase db) {
        return new ManualBuild(db, BuildFixture.INDEX, ONE_ROW_STEPS);
    }

    private static Job runningBuild(TestDatabase db) {
        Job build = db.database.jobs().find(BuildFixture.INDEX);
        assertNotNull(build, "the build must be running");
        return build;
    }

    // Builds

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void issue4066ResumesBuildAfterCrash(int steps) {
        TestDatabase db = open(DatabaseOptions.defaults(), BUILD_THREADS);
        db.load(1, 10, 2, 20, 3, 30);
        db.startBuild("I", true);
        for (int i = 0; i < steps; i++) {
            assertEquals(PREPARED, manualBuild(db).step());
        }
        Transaction transaction = db.begin();
        db.update(transaction, 1, 11L);
        db.insert(transaction, 0, 5L);
        commit(db, transaction);
        db = crashAndOpen(db, BUILD_THREADS);
        Job build = runningBuild(db);
        assertEquals(Set.of(), db.entries("I"), "steps are not persisted");
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.DONE, build.status().phase());
        assertEquals(Set.of("(11, 1)", "(20, 2)", "(30, 3)", "(5, 0)"), db.entries("I"));
        db.checkInvariants();
        db.checkNoLeaks();
        close(db);
    }

    @Test
    void issue8530ResumesBuildFromCheckpoint() {
        TestDatabase db = open(DatabaseOptions.defaults(), BUILD_THREADS);
        db.load(1, 10, 2, 20);
        db.startBuild("I", true);
        assertEquals(PREPARED, manualBuild(db).step());
        checkpoint(db);
        db.load(3, 30);
        db = crashAndOpen(db, name -> false);
        db.scheduler.runUntilIdle();
        assertEquals(Set.of("(10, 1)", "(20, 2)", "(30, 3)"), db.entries("I"));
        db.checkInvariants();
        close(db);
    }

    @Test
    void issue10233BuildFinishesDuringCheckpoint() {
        TestDatabase db = open(DatabaseOptions.defaults(), BUILD_THREADS);
        db.load(1, 10);
        db.startBuild("I", true);
        Call<?> checkpoint = db.scheduler.actor("checkpoint").submit(db.database::checkpoint);
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        checkpoint.result();
        assertEquals(Set.of("(10, 1)"), db.entries("I"));
        db = crashAndOpen(db, name -> false);
        db.scheduler.runUntilIdle();
        assertEquals(Set.of("(10, 1)"), db.entries("I"));
        close(db);
    }

    @Test
    void issue6872RecoversEmptyIndex() {
        TestDatabase db = open();
        db.startBuild("I", true);
        db.scheduler.runUntilIdle();
        db.load(1, 10);
        Transaction transaction = db.begin();
        db.delete(transaction, 1);
        commit(db, transaction);
        checkpoint(db);
        close(db);
        db = open();
        assertEquals(Map.of(), db.rows());
        assertEquals(Set.of(), db.entries("I"));
        db.checkInvariants();
        close(db);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recoversIndexFromJournaledActivation(boolean checkpointBefore) {
        TestDatabase db = open();
        db.load(2, 20, 1, 10);
        if (checkpointBefore) {
            checkpoint(db);
        }
        db.startBuild("I", true);
        db.scheduler.runUntilIdle();
        db.load(3, 30);
        db = crashAndOpen(db, name -> false);
        assertEquals(Set.of("(10, 1)", "(20, 2)", "(30, 3)"), db.entries("I"));
        assertEquals(List.of(), db.database.jobs().statuses());
        db.checkInvariants();
        close(db);
    }

    @Test
    void doesNotResumeCanceledOrFailedBuilds() {
        TestDatabase db = open(DatabaseOptions.defaults(), BUILD_THREADS);
        db.load(1, 7, 2, 7);
        Job canceled = db.startBuild("I", false);
        canceled.cancel("test request");
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.CANCELED, canceled.status().phase());
        Job failed = db.startBuild("J", true);
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.FAILED, failed.status().phase());
        db = crashAndOpen(db, name -> false);
        assertFalse(db.indexExists("I"));
        assertFalse(db.indexExists("J"));
        close(db);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void preservesCsnAcrossCrash(boolean checkpointBefore) {
        TestDatabase db = open();
        db.load(1, 10);
        if (checkpointBefore) {
            checkpoint(db);
        }
        db.load(2, 20);
        long csn = db.database.confirmedVersion().csn();
        db = crashAndOpen(db, name -> false);
        assertEquals(csn, db.database.confirmedVersion().csn());
        db.load(3, 30);
        assertTrue(db.database.confirmedVersion().csn() > csn);
        close(db);
    }

    /** A step's CSN never appears in the journal, but records written after recovery must still have higher CSNs. */
    @Test
    void recoversCheckpointTakenAtStepCsn() {
        TestDatabase db = open(DatabaseOptions.defaults(), BUILD_THREADS);
        db.load(1, 10, 2, 20);
        db.startBuild("I", true);
        assertEquals(PREPARED, manualBuild(db).step());
        assertEquals(PREPARED, manualBuild(db).step());
        checkpoint(db);
        db = crashAndOpen(db, BUILD_THREADS);
        db.load(3, 30);
        assertEquals(COMPLETE, manualBuild(db).step());
        db.scheduler.background("tarn-job").release();
        close(db);
        db = open();
        db.scheduler.runUntilIdle();
        assertEquals(Map.of(1L, 10L, 2L, 20L, 3L, 30L), db.rows());
        assertEquals(Set.of("(10, 1)", "(20, 2)", "(30, 3)"), db.entries("I"));
        close(db);
    }

    // Closing

    @Test
    void closeConfirmsPreparedCommitsAndAbortsOthers() {
        TestDatabase db =
                open(DatabaseOptions.defaults(), name -> BUILD_THREADS.test(name) || name.startsWith("tarn journal"));
        db.load(1, 10, 2, 20);
        Job build = db.startBuild("I", true);
        Transaction inProgress = db.begin();
        db.update(inProgress, 1, 11L);
        Transaction waiting = db.begin();
        Call<Integer> blocked = db.scheduler.actor("waiting").call(() -> db.update(waiting, 1, 12L));
        assertTrue(blocked.isBlocked());
        Transaction prepared = db.begin();
        db.insert(prepared, 3, 30L);
        Call<?> commit = db.scheduler.actor("commit").call(prepared::commit);
        assertTrue(commit.isBlocked());
        Call<?> closing = db.scheduler.actor("close").submit(db.database::close);
        db.scheduler.background("tarn-job").release();
        db.scheduler.background("tarn journal").release();
        db.scheduler.runUntilIdle();
        closing.result();
        commit.result();
        assertEquals(
                ErrorCode.DATABASE_CLOSED, blocked.failure(TarnException.class).code());
        assertTrue(build.isEnded());
        TarnException e = assertThrows(TarnException.class, () -> db.insert(inProgress, 9, 9L));
        assertEquals(ErrorCode.DATABASE_CLOSED, e.code());
        assertThrows(TarnException.class, inProgress::commit);
        assertThrows(TarnException.class, () -> db.insert(db.begin(), 9, 9L));
        db.close();
        TestDatabase reopened = open();
        reopened.scheduler.runUntilIdle();
        assertEquals(Map.of(1L, 10L, 2L, 20L, 3L, 30L), reopened.rows());
        assertEquals(Set.of("(10, 1)", "(20, 2)", "(30, 3)"), reopened.entries("I"));
        close(reopened);
    }

    @Test
    void closeDuringRegistrationPreservesBuild() {
        TestDatabase db = open(DatabaseOptions.defaults(), name -> name.startsWith("tarn journal"));
        Call<Job> start = db.scheduler
                .actor("CREATE INDEX")
                .call(() -> db.database.jobs().start(db.table(), TestDatabase.indexOnB("I", true)));
        assertTrue(start.isBlocked());
        Call<?> closing = db.scheduler.actor("close").submit(db.database::close);
        db.scheduler.background("tarn journal").release();
        db.scheduler.runUntilIdle();
        closing.result();
        assertTrue(start.result().isEnded(), "shutdown must release threads that wait for the build");
        db.close();
        TestDatabase reopened = open();
        reopened.scheduler.runUntilIdle();
        assertEquals(Set.of(), reopened.entries("I"));
        close(reopened);
    }

    @Test
    void closeIsIdempotent() {
        TestDatabase db = open();
        Call<?> twice = db.scheduler.actor("close").submit(() -> {
            db.database.close();
            db.database.close();
        });
        db.scheduler.runUntilIdle();
        twice.result();
        db.close();
        assertEquals(0, files.openHandles());
    }

    @Test
    void interruptedThreadClosesDatabaseDuringBuild() {
        TestDatabase db = open(DatabaseOptions.defaults().withCheckpointJournalBytes(4), BUILD_THREADS);
        db.load(1, 10);
        db.startBuild("I", true);
        Call<Boolean> closing = db.scheduler.actor("close").submit(() -> {
            Thread.currentThread().interrupt();
            db.database.close();
            return Thread.interrupted();
        });
        db.scheduler.background("tarn-job").release();
        db.scheduler.runUntilIdle();
        assertTrue(closing.result(), "the interrupt status is preserved");
        db.close();
        assertEquals(0, files.openHandles());
        TestDatabase reopened = open();
        assertEquals(Map.of(1L, 10L), reopened.rows());
        close(reopened);
    }

    @Test
    void rejectsSecondOpen() {
        TestDatabase db = open();
        TarnException e = assertThrows(TarnException.class, this::open);
        assertEquals(ErrorCode.DATABASE_IN_USE, e.code());
        db.load(1, 10);
        close(db);
        TestDatabase reopened = open();
        assertEquals(Map.of(1L, 10L), reopened.rows());
        close(reopened);
    }

    // Failing disks

    @ParameterizedTest
    @EnumSource(
            value = Operation.class,
            names = {"WRITE", "FORCE"})
    void journalFailureRollsBackCommitAndDisablesWrites(Operation operation) {
        TestDatabase db = open();
        db.load(1, 10);
        files.fail(operation, "**/journal/*", 0, 1, operation == Operation.FORCE ? Fault.DISK_FULL : Fault.IO_ERROR);
        Transaction transaction = db.begin();
        db.insert(transaction, 2, 20L);
        Transaction later = db.begin();
        Call<?> commit = db.scheduler.actor("T").call(transaction::commit);
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.COMMIT_ROLLED_BACK,
                commit.failure(TarnException.class).code());
        TarnException e = assertThrows(TarnException.class, () -> db.insert(later, 3, 30L));
        assertEquals(ErrorCode.DATABASE_READ_ONLY, e.code());
        String message = e.getMessage();
        assertNotNull(message);
        assertTrue(message.contains("journal") && message.contains("SHUTDOWN"), message);
        assertEquals(Map.of(1L, 10L), db.rows());
        assertEquals(1, db.database.confirmed().table(db.table()).count(), "reads still work");
        files.clearFaults();
        close(db);
        TestDatabase reopened = open();
        assertEquals(Map.of(1L, 10L), reopened.rows(), "the rolled-back commit must not be recovered");
        reopened.load(2, 21);
        close(reopened);
    }

    @ParameterizedTest
    @EnumSource(
            value = Operation.class,
            names = {"CREATE", "WRITE", "FORCE", "RENAME", "SYNC_DIRECTORY"})
    void failedCheckpointKeepsPreviousCheckpoint(Operation operation) {
        TestDatabase db = open();
        db.load(1, 10);
        checkpoint(db);
        db.load(2, 20);
        files.fail(operation, "**/checkpoint{,/**}", 0, 1, Fault.DISK_FULL);
        Call<?> call = db.scheduler.actor("checkpoint").submit(db.database::checkpoint);
        db.scheduler.runUntilIdle();
        assertEquals(ErrorCode.DISK_FULL, call.failure(TarnException.class).code());
        assertNotNull(db.database.status().checkpointError());
        db.load(3, 30);
        db = crashAndOpen(db, name -> false);
        assertEquals(Map.of(1L, 10L, 2L, 20L, 3L, 30L), db.rows());
        checkpoint(db);
        close(db);
    }

    @Test
    void checkpointExcludesPreparedCommits() {
        TestDatabase db = open(DatabaseOptions.defaults(), name -> name.startsWith("tarn journal"));
        db.load(1, 10);
        Transaction transaction = db.begin();
        db.insert(transaction, 2, 20L);
        Call<?> commit = db.scheduler.actor("T").call(transaction::commit);
        checkpoint(db);
        files.fail(Operation.WRITE, "**/journal/*", 0, 1, Fault.DISK_FULL);
        db.scheduler.background("tarn journal").proceed();
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.COMMIT_ROLLED_BACK,
                commit.failure(TarnException.class).code());
        files.clearFaults();
        db = crashAndOpen(db, name -> false);
        assertEquals(Map.of(1L, 10L), db.rows());
        close(db);
    }

    @Test
    void commitsDuringACheckpointStayInTheJournal() {
        TestDatabase db = TestDatabase.onYieldingFiles(
                1, files, DatabaseOptions.defaults(), ONE_ROW_STEPS, name -> name.contains("checkpoint"));
        db.load(1, 10);
        Call<?> checkpoint = db.scheduler.actor("checkpoint").submit(db.database::checkpoint);
        db.scheduler.runUntilIdle();
        Actor writer = db.scheduler.background("tarn-checkpoint");
        int committed = 1;
        while (!checkpoint.isDone()) {
            writer.proceedOnce();
            db.scheduler.runUntilIdle();
            if (!checkpoint.isDone()) {
                committed++;
                db.load(committed, 10L * committed);
            }
        }
        checkpoint.result();
        assertTrue(committed > 5, "commits while the checkpoint was written: " + committed);
        writer.release();
        db.load(committed + 1, 1_000);
        db.scheduler.runUntilIdle();
        db.close();
        files = files.kill(); // Unlike a power failure, a kill never restores deleted files.
        db = open();
        assertEquals(committed + 1, db.rows().size());
        close(db);
    }

    @Test
    void failedFinalCheckpointLosesNoDataAndClosesFiles() {
        TestDatabase db = open(DatabaseOptions.defaults().withCheckpointJournalBytes(4), name -> false);
        files.fail(Operation.CREATE, "**/checkpoint/**", 0, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        db.load(1, 10);
        db.scheduler.runUntilIdle();
        Call<?> call = db.scheduler.actor("close").submit(db.database::close);
        db.scheduler.runUntilIdle();
        call.result(); // Closing succeeds because the journal contains every commit.
        db.close();
        files.clearFaults();
        assertEquals(0, files.openHandles());
        TestDatabase reopened = open();
        assertEquals(Map.of(1L, 10L), reopened.rows());
        close(reopened);
    }

    @Test
    void closeWaitsForRequestedCheckpoint() {
        TestDatabase db = open(DatabaseOptions.defaults(), name -> name.contains("checkpoint"));
        db.load(1, 10);
        Call<?> checkpoint = db.scheduler.actor("checkpoint").submit(db.database::checkpoint);
        db.scheduler.runUntilIdle();
        Call<?> close = db.scheduler.actor("close").submit(db.database::close);
        db.scheduler.runUntilIdle();
        assertTrue(checkpoint.isBlocked() && close.isBlocked());
        db.scheduler.background("tarn-checkpoint").release();
        db.scheduler.runUntilIdle();
        checkpoint.result();
        close.result();
        db.close();
        assertEquals(0, files.openHandles());
    }

    @Test
    void interruptedThreadClosesDatabase() {
        TestDatabase db = open(DatabaseOptions.defaults().withCheckpointJournalBytes(4), name -> false);
        db.load(1, 10);
        db.scheduler.runUntilIdle();
        Call<Boolean> close = db.scheduler.actor("close").submit(() -> {
            Thread.currentThread().interrupt();
            db.database.close();
            return Thread.interrupted();
        });
        db.scheduler.runUntilIdle();
        assertTrue(close.result(), "the interrupt status is preserved");
        db.close();
        assertEquals(0, files.openHandles());
    }

    @Test
    void automaticCheckpointsBoundJournalSize() {
        TestDatabase db = open(DatabaseOptions.defaults().withCheckpointJournalBytes(3_000), name -> false);
        long largest = 0;
        for (long a = 0; a < 150; a++) {
            db.load(a, a);
            db.scheduler.runUntilIdle();
            largest = Math.max(largest, bytesIn("journal"));
        }
        assertTrue(largest < 10_000, "the journal grew to " + largest);
        db = crashAndOpen(db, name -> false);
        assertEquals(150, db.rows().size());
        close(db);
    }

    private long bytesIn(String directory) {
        return files.allFiles().stream()
                .filter(file -> file.getParent().endsWith(directory))
                .mapToLong(file -> files.contents(file).length)
                .sum();
    }

    // Damaged files

    @Test
    void truncatesTornTailWithWarning() {
        TestDatabase db = open();
        db.load(1, 10);
        Path watermark = TestDatabase.DIRECTORY.resolve("tarn.watermark");
        byte[] beforeTornWrite = files.contents(watermark);
        db.load(2, 20);
        db.close();
        files = files.kill();
        files.setContents(watermark, beforeTornWrite);
        Path journal = lastJournal();
        byte[] bytes = files.contents(journal);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        files.setContents(journal, Arrays.copyOf(bytes, end - 3));
        TestDatabase reopened = open();
        assertEquals(Map.of(1L, 10L), reopened.rows());
        assertEquals(1, reopened.database.recoveryWarnings().size());
        assertTrue(reopened.database
                .recoveryWarnings()
                .get(0)
                .contains(journal.getFileName().toString()));
        close(reopened);
        TestDatabase third = open();
        assertEquals(List.of(), third.database.recoveryWarnings());
        close(third);
    }

    private Path lastJournal() {
        return files.allFiles().stream()
                .filter(file -> file.getParent().endsWith("journal"))
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    /** Flips a bit at 40 evenly spaced offsets in each file except the lock file. */
    @Test
    void damagedFilesAreNamedAndNotOverwritten() {
        TestDatabase db = open();
        db.load(1, 10, 2, 20);
        db.startBuild("I", true);
        db.scheduler.runUntilIdle();
        checkpoint(db);
        for (long a = 3; a < 30; a++) {
            db.load(a, 100 + a);
        }
        Map<Long, Object> rows = db.rows();
        close(db);
        SimulatedFileSystem intact = files;
        int rejected = 0;
        for (Path file : intact.allFiles()) {
            byte[] bytes = intact.contents(file);
            for (int i = 0; i < 40 && bytes.length > 0 && !file.toString().contains("lock"); i++) {
                byte[] damaged = bytes.clone();
                damaged[(int) ((long) bytes.length * i / 40)] ^= 0x10;
                files = intact.kill();
                files.setContents(file, damaged);
                rejected += openDamaged(file, rows) ? 1 : 0;
            }
        }
        assertTrue(rejected > 100, "damage was found " + rejected + " times");
    }

    /** Returns true if opening rejects the corrupt file. Otherwise asserts that no data was affected. */
    private boolean openDamaged(Path file, Map<Long, Object> rows) {
        Map<Path, byte[]> before = new HashMap<>();
        files.allFiles().forEach(path -> before.put(path, files.contents(path)));
        try {
            TestDatabase db = open();
            assertEquals(rows, db.rows(), () -> "damaged " + file);
            db.checkInvariants();
            close(db);
            return false;
        } catch (TarnException e) {
            assertTrue(
                    e.code() == ErrorCode.FILE_CORRUPTED || e.code() == ErrorCode.FILE_FORMAT_UNKNOWN,
                    () -> file + ": " + e);
            assertTrue(
                    String.valueOf(e.getMessage()).contains(file.getFileName().toString()), () -> file + ": " + e);
            assertEquals(before.keySet(), Set.copyOf(files.allFiles()));
            before.forEach((path, bytes) -> assertArrayEquals(bytes, files.contents(path), path.toString()));
            return true;
        }
    }
}
