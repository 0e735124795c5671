package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

/** Tests that writing resumes after a lack of disk space, file descriptors or memory, and that recovery agrees. */
class ResourceShortageTest {
    private final SimulatedFileSystem files = new SimulatedFileSystem();

    private static TestDatabase open(SimulatedFileSystem disk, DatabaseOptions options) {
        return TestDatabase.onFiles(1, disk, options, JobOptions.DEFAULT, name -> false);
    }

    private void fillDisk() {
        files.fail(Operation.WRITE, "**", 0, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
    }

    private static Call<?> insert(TestDatabase db, long key) {
        Transaction transaction = db.begin();
        db.insert(transaction, key, key);
        return db.scheduler.actor("T" + key).call(transaction::commit);
    }

    /** Runs all threads, including the journal's retry delay. */
    private static void settle(TestDatabase db) {
        db.scheduler.runUntilIdle();
        db.scheduler.advance(TimeUnit.MILLISECONDS.toNanos(100));
        db.scheduler.runUntilIdle();
    }

    private static void assertRolledBack(TestDatabase db, Call<?> commit) {
        settle(db);
        assertEquals(
                ErrorCode.COMMIT_ROLLED_BACK,
                commit.failure(TarnException.class).code());
    }

    private static void assertRecovers(SimulatedFileSystem disk, Set<Long> keys) {
        for (long seed = 0; seed < 5; seed++) {
            TestDatabase recovered = open(disk.crash(seed), DatabaseOptions.defaults());
            assertEquals(keys, recovered.rows().keySet());
            recovered.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "WRITE, **, DISK_FULL",
        "WRITE, **.journal, DISK_FULL",
        "FORCE, **.tmp, DISK_FULL",
        "RENAME, **, DISK_FULL",
        "CREATE, **, TOO_MANY_OPEN_FILES",
        "SYNC_DIRECTORY, **, TOO_MANY_OPEN_FILES",
        "OPEN, **, TOO_MANY_OPEN_FILES",
        "WRITE, **.journal, OUT_OF_MEMORY",
        "CREATE, **, OUT_OF_MEMORY",
        "OPEN, **, OUT_OF_MEMORY"
    })
    void resumesAfterRepeatedFailures(Operation operation, String glob, Fault fault) {
        TestDatabase db = open(files, DatabaseOptions.defaults());
        db.load(1, 1);
        // The first failure ends the segment, so the later commits must create one.
        files.fail(Operation.WRITE, "**.journal", 0, 1, Fault.DISK_FULL);
        files.fail(operation, glob, 0, SimulatedFileSystem.ALWAYS, fault);
        for (long key = 2; key < 6; key++) {
            assertRolledBack(db, insert(db, key));
        }
        assertRecovers(files, Set.of(1L));
        files.clearFaults();
        db.load(9, 9);
        assertEquals(3, files.list(TestDatabase.DIRECTORY.resolve("journal")).size(), "retries leave no files");
        assertRecovers(files, Set.of(1L, 9L));
        db.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void commitPreparedDuringFailureIsRecoveredOnlyIfConfirmed(int journalSteps) {
        TestDatabase db = TestDatabase.onYieldingFiles(
                1, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> name.startsWith("tarn journal"));
        db.load(1, 1);
        files.fail(Operation.WRITE, "**.journal", 0, 1, Fault.DISK_FULL);
        Call<?> first = insert(db, 2);
        for (int i = 0; i < journalSteps; i++) {
            db.scheduler.background("tarn journal").proceedOnce();
        }
        Call<?> second = insert(db, 3);
        db.scheduler.background("tarn journal").release();
        assertRolledBack(db, first);
        db.load(4, 4);
        assertRecovers(files, second.failure() == null ? Set.of(1L, 3L, 4L) : Set.of(1L, 4L));
        db.close();
    }

    @Test
    void indexBuildFinishesAfterSpaceIsFreed() {
        TestDatabase db = TestDatabase.onFiles(
                1, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> name.startsWith("tarn-job"));
        db.load(1, 1);
        Job build = db.startBuild("I", true);
        fillDisk();
        db.scheduler.background("tarn-job").release();
        settle(db);
        assertFalse(build.isEnded());
        files.clearFaults();
        settle(db);
        assertEquals(JobPhase.DONE, build.status().phase());
        db.close();
    }

    @Test
    void closesOnFullDiskWithoutLosingUnforcedCommits() {
        TestDatabase db = open(files, DatabaseOptions.defaults().withSync(SyncPolicy.OFF));
        db.load(1, 1);
        fillDisk();
        Call<?> close = db.scheduler.actor("close").submit(db.database::close);
        settle(db);
        close.result();
        db.close();
        assertEquals(0, files.openHandles());
        assertRecovers(files, Set.of(1L));
    }
}
