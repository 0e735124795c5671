package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.check.CheckReport;
import org.tarndb.txn.check.DirectoryCheck;
import org.tarndb.txn.indexbuild.BuildOptions;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.recovery.BackupResult;

/** Tests that a backup either contains exactly the version at its CSN or cannot be opened. */
class BackupTest {
    private static final Path TARGET = Path.of("/backups/one").toAbsolutePath();
    private static final Map<Long, Object> ROWS = new TreeMap<>(Map.of(1L, 10L, 2L, 20L, 3L, 30L));

    /** Creates a database with rows, an index and commits that are not checkpointed. */
    private static TestDatabase database(SimulatedFileSystem files) {
        TestDatabase db =
                TestDatabase.onFiles(1, files, DatabaseOptions.defaults(), BuildOptions.DEFAULT, name -> false);
        db.load(1, 10, 2, 20);
        db.startBuild("I", true);
        db.scheduler.runUntilIdle();
        db.load(3, 30);
        return db;
    }

    private static BackupResult backup(TestDatabase db) {
        return db.database.backup(TARGET, Cancellation.never());
    }

    private static Map<Long, Object> readBackup(SimulatedFileSystem files) {
        CheckReport report = DirectoryCheck.run(files.env(5), TARGET);
        assertEquals(List.of(), report.problems());
        try (TestDatabase helper = database(new SimulatedFileSystem());
                Database opened = Database.open(TARGET, files.env(6), DatabaseOptions.defaults())) {
            return helper.rows(opened.confirmedVersion());
        }
    }

    @Test
    void backupIsDurableAndExcludesLaterCommits() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        TestDatabase db = database(files);
        long csn = db.database.confirmedVersion().csn();
        BackupResult result = backup(db);
        assertEquals(TARGET, result.directory());
        assertEquals(csn, result.csn());
        db.load(4, 40);
        assertEquals(ROWS, readBackup(files.crash(3)), "the backup is durable and excludes later commits");
        assertEquals(4, db.rows().size());
        db.close();
    }

    @Test
    void backupIsWritableWhileSourceIsOpen() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        TestDatabase db = database(files);
        backup(db);
        try (TestDatabase source = db) {
            try (Database opened = Database.open(TARGET, files.env(2), DatabaseOptions.defaults())) {
                Transaction transaction = opened.begin(IsolationLevel.READ_COMMITTED, false);
                source.insert(transaction, 9, 90L);
                transaction.commit();
                assertThrows(TarnException.class, () -> {
                    Transaction duplicate = opened.begin(IsolationLevel.READ_COMMITTED, false);
                    source.insert(duplicate, 10, 90L);
                    duplicate.commit();
                });
            }
            Map<Long, Object> expected = new TreeMap<>(ROWS);
            expected.put(9L, 90L);
            assertEquals(expected, readBackup(files));
        }
    }

    @Test
    void backupAfterPowerFailureIsCompleteOrRejected() {
        boolean finished = false;
        for (long cut = 0; !finished; cut++) {
            SimulatedFileSystem files = new SimulatedFileSystem();
            boolean succeeded = false;
            try (TestDatabase db = database(files)) {
                long cutAt = files.changes() + cut;
                files.cutPowerAt(cutAt);
                backup(db);
                succeeded = true;
                finished = files.changes() <= cutAt;
            } catch (TarnException e) {
                assertEquals(ErrorCode.IO_ERROR, e.code());
            }
            for (long seed = 0; seed < 4; seed++) {
                checkAfterCrash(files.crash(seed), succeeded, "crash point " + cut + ", seed " + seed);
            }
            checkAfterCrash(files.kill(), succeeded, "crash point " + cut + ", killed");
        }
    }

    private static void checkAfterCrash(SimulatedFileSystem files, boolean succeeded, String context) {
        boolean started =
                files.isDirectory(TARGET) && !files.list(TARGET).stream().allMatch(p -> p.endsWith("tarn.lock"));
        if (!started) {
            assertTrue(!succeeded, context + ": a successful backup is missing");
            return;
        }
        try {
            Database.open(TARGET, files.env(9), DatabaseOptions.defaults()).close();
        } catch (TarnException e) {
            assertEquals(ErrorCode.CANNOT_CONNECT, e.code(), context + ": " + e);
            assertTrue(e.toString().contains("backup is incomplete"), e::toString);
            assertTrue(!succeeded, context);
            return;
        }
        assertEquals(ROWS, readBackup(files), context);
    }

    @Test
    void failedBackupCannotBeOpenedAndCanBeRetried() {
        for (int writesBeforeFault = 0; writesBeforeFault < 12; writesBeforeFault++) {
            SimulatedFileSystem files = new SimulatedFileSystem();
            try (TestDatabase db = database(files)) {
                files.fail(Operation.WRITE, "/backups/**", writesBeforeFault, 1, Fault.DISK_FULL);
                BackupResult result;
                try {
                    result = backup(db);
                } catch (TarnException e) {
                    assertEquals(ErrorCode.DISK_FULL, e.code());
                    TarnException rejected = assertThrows(
                            TarnException.class, () -> Database.open(TARGET, files.env(1), DatabaseOptions.defaults()));
                    assertEquals(ErrorCode.CANNOT_CONNECT, rejected.code());
                    result = backup(db);
                }
                files.clearFaults();
                assertEquals(db.database.confirmedVersion().csn(), result.csn());
                assertEquals(ROWS, readBackup(files));
            }
        }
    }

    @Test
    void rejectsNonEmptyTarget() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        try (TestDatabase db = database(files)) {
            backup(db);
            List<Path> before = files.allFiles();
            TarnException e = assertThrows(TarnException.class, () -> backup(db));
            assertEquals(ErrorCode.BACKUP_TARGET_NOT_EMPTY, e.code());
            TarnException ownDirectory = assertThrows(
                    TarnException.class, () -> db.database.backup(TestDatabase.DIRECTORY, Cancellation.never()));
            assertEquals(ErrorCode.BACKUP_TARGET_NOT_EMPTY, ownDirectory.code());
            assertEquals(before, files.allFiles());
            assertEquals(ROWS, readBackup(files));
        }
    }
}
