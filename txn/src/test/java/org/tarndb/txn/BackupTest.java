package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.txn.BackupFixture.ALL;
import static org.tarndb.txn.BackupFixture.LOCATION;
import static org.tarndb.txn.BackupFixture.REPOSITORY;
import static org.tarndb.txn.BackupFixture.atCsn;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.txn.backup.BackupInfo;
import org.tarndb.txn.backup.BackupLocation;
import org.tarndb.txn.backup.Backups.EncryptionChange;
import org.tarndb.txn.backup.RecoveryTarget;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.snapshot.RetentionPolicy;

/** Tests that every restore equals the source at its CSN, or fails with a clear error. */
class BackupTest {
    /** The sweeps cut the power at every n-th file change. Use {@code -Dstride=1} for all of them. */
    private static final int STRIDE = Integer.getInteger("stride", 43);

    private static final DatabaseOptions LSM = TestStorage.LSM.options();

    /** Returns whether the databases have a key. */
    boolean encrypted() {
        return false;
    }

    private BackupFixture archiving(long seed, DatabaseOptions options) {
        BackupFixture source = new BackupFixture(seed, options, encrypted());
        source.setArchive(REPOSITORY.toString());
        source.write(20, 60);
        source.backUp(null);
        return source;
    }

    private static void assertFails(ErrorCode code, String text, Executable action) {
        TarnException error = assertThrows(TarnException.class, action);
        assertEquals(code, error.code(), error::toString);
        assertTrue(error.toString().contains(text), error::toString);
    }

    private static List<Path> filesIn(BackupFixture source, String folder) {
        return source.files.list(REPOSITORY.resolve(folder));
    }

    private static long contentBytes(BackupFixture source, Path file) {
        try (FileHandle handle = source.db.database.env().files().open(file, OpenMode.READ)) {
            return handle.size();
        }
    }

    private static List<Path> unfinishedPuts(BackupFixture source) {
        return source.files.list(REPOSITORY).stream()
                .flatMap(folder -> source.files.list(folder).stream())
                .filter(file -> file.toString().endsWith(".tmp"))
                .toList();
    }

    private static Path archiveFileAfter(BackupFixture source, long csn) {
        return filesIn(source, "archive").stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(csn + "."))
                .findFirst()
                .orElseThrow();
    }

    private static void flip(SimulatedFileSystem files, Path file, int offset) {
        byte[] bytes = files.contents(file);
        bytes[Math.floorMod(offset, bytes.length)] ^= 1;
        files.setContents(file, bytes);
    }

    @ParameterizedTest
    @EnumSource(TestStorage.class)
    void restoresEveryCommitByCsnAndTime(TestStorage storage) {
        try (BackupFixture source = archiving(1, storage.options())) {
            Map<Long, Long> times = new TreeMap<>();
            for (int i = 0; i < 12; i++) {
                source.write(i == 7 ? 300 : 3, 400);
                times.put(source.csn(), DateTimes.toMicros(source.db.scheduler.now()));
                if (i == 3) {
                    source.db.startBuild("I", true);
                } else if (i == 8) {
                    source.backUp(null);
                }
            }
            source.write(1, 400);
            source.pass(10);
            times.forEach((csn, micros) -> {
                assertEquals(csn, source.restore(new RecoveryTarget(1L, csn, null)));
                assertEquals(
                        source.expected(csn), source.expected(source.restore(new RecoveryTarget(null, null, micros))));
            });
            assertEquals(source.csn(), source.restore(RecoveryTarget.LATEST));
            assertEquals(List.of(), source.check());
            ErrorCode unreachable = ErrorCode.RECOVERY_TARGET_UNREACHABLE;
            assertFails(unreachable, "precedes backup 1", () -> source.restore(atCsn(1)));
            String last = "last reachable commit is CSN " + source.csn() + " at";
            assertFails(unreachable, last, () -> source.restore(atCsn(source.csn() + 1)));
            assertFails(unreachable, last, () -> source.restore(new RecoveryTarget(null, null, Long.MAX_VALUE)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMORY", "LSM"})
    void unchangedDataIsNotCopiedAgain(TestStorage storage) {
        try (BackupFixture source = new BackupFixture(1, storage.options(), encrypted())) {
            source.write(1500, 1 << 20);
            source.pass(1);
            BackupInfo full = source.backUp(null);
            assertTrue(full.copiedBytes() > 0 && full.copiedBytes() == full.sizeBytes(), full::toString);
            long manifestBytes = full.sizeBytes() - runBytes(source);
            assertEquals(manifestBytes, source.backUp(null).copiedBytes());
            source.write(15, 1 << 20);
            long copiedBytes = source.backUp(null).copiedBytes();
            assertTrue(storage == TestStorage.MEMORY || copiedBytes < full.sizeBytes() / 10, "copied " + copiedBytes);
            assertEquals(source.csn(), source.restore(RecoveryTarget.LATEST));
        }
    }

    @Test
    void retentionKeepsWhatThePeriodNeeds() {
        try (BackupFixture source = archiving(1, LSM)) {
            for (int i = 0; i < 4; i++) {
                source.write(40, 60);
                source.pass(99);
                source.backUp(null);
            }
            source.backUp(new RetentionPolicy(1, Duration.ofSeconds(150)));
            assertEquals(
                    List.of(3L, 4L, 5L, 6L),
                    source.list().stream().map(BackupInfo::id).toList());
            assertEquals(source.csn(), source.restore(new RecoveryTarget(3L, null, null)));
            BackupInfo last = source.backUp(new RetentionPolicy(1, null));
            assertEquals(List.of(last), source.list());
            assertEquals(List.of(), filesIn(source, "archive"));
            assertEquals(last.sizeBytes() - last.copiedBytes(), runBytes(source));
            assertEquals(source.csn(), source.restore(RecoveryTarget.LATEST));
        }
    }

    @Test
    void retentionDeletesOnlyAbandonedPuts() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.pass(10);
            source.write(1, 60);
            // The backup includes this commit, but the archiver has yet to finish it.
            Path laterMark = REPOSITORY.resolve("archived/" + source.csn() + ".1.1.tmp");
            Path otherLock = REPOSITORY.resolve("locks/other.1.tmp");
            for (Path file : List.of(
                    laterMark,
                    otherLock,
                    REPOSITORY.resolve("archived/1.1.1.tmp"),
                    REPOSITORY
                            .resolve("locks")
                            .resolve(filesIn(source, "nodes").get(0).getFileName() + ".1.tmp"))) {
                source.files.createDirectories(file.getParent());
                source.files.open(file, OpenMode.CREATE).close();
            }
            source.backUp(new RetentionPolicy(1, null));
            assertEquals(List.of(laterMark, otherLock), unfinishedPuts(source));
        }
    }

    @Test
    void failingArchiveIsVisibleAndLosesNothing() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.pass(10);
            long archivedCsn = source.csn();
            source.files.fail(Operation.WRITE, "/backups/**", 0, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
            for (int i = 0; i < 5; i++) {
                source.write(10, 60);
                source.checkpoint();
            }
            source.pass(10);
            assertNotNull(source.archiver().lastError());
            assertEquals(archivedCsn, source.archiver().archivedCsn());
            assertTrue(source.archiver().pendingBytes() > 0);
            try (BackupFixture reopened = source.reopen(source.files.crash(1))) {
                reopened.pass(10);
                assertNull(reopened.archiver().lastError());
                assertEquals(0, reopened.archiver().pendingBytes());
                assertEquals(source.csn(), reopened.restore(RecoveryTarget.LATEST));
            }
        }
    }

    @Test
    void checkpointKeepsRecordsThatCannotBeSealed() {
        try (BackupFixture source = archiving(1, TestStorage.MEMORY.options())) {
            source.files.fail(Operation.WRITE, "/db/archive/**", 0, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
            source.write(10, 60);
            assertFails(ErrorCode.DISK_FULL, "archive", source::checkpoint);
            source.files.clearFaults();
            source.run(source.db.database::close);
            assertEquals(source.csn(), source.restore(RecoveryTarget.LATEST));
        }
    }

    @Test
    void gapOrDamageNamesLastReachableCommit() {
        try (BackupFixture source = archiving(1, TestStorage.MEMORY.options())) {
            for (int i = 0; i < 3; i++) {
                source.pass(10);
                source.write(3, 60);
            }
            source.pass(10);
            long reachableCsn = source.csn() - 2;
            Path middle = archiveFileAfter(source, reachableCsn);
            byte[] intact = source.files.contents(middle);
            String last = "; the last reachable commit is CSN " + reachableCsn + " at";
            Executable restore = () -> source.restore(RecoveryTarget.LATEST);
            for (int offset = 0; offset < intact.length; offset += 3) {
                flip(source.files, middle, offset);
                assertFails(ErrorCode.RECOVERY_TARGET_UNREACHABLE, "damaged" + last, restore);
                source.files.setContents(middle, Arrays.copyOf(intact, offset));
                assertFails(ErrorCode.RECOVERY_TARGET_UNREACHABLE, "damaged" + last, restore);
                source.files.setContents(middle, intact);
            }
            source.files.delete(middle);
            assertFails(ErrorCode.RECOVERY_TARGET_UNREACHABLE, "gap" + last, restore);
            assertEquals(List.of("archive"), source.check());
            assertEquals(reachableCsn, source.restore(atCsn(reachableCsn)));
        }
    }

    @Test
    void damagedBackupIsReportedAndReplaced() {
        try (BackupFixture source = new BackupFixture(1, LSM, encrypted())) {
            source.write(200, 400);
            source.backUp(null);
            Path run = filesIn(source, "runs").get(0);
            flip(source.files, run, 40);
            assertEquals(List.of("backup 1"), source.check());
            assertFails(ErrorCode.FILE_CORRUPTED, "runs/", () -> source.restore(RecoveryTarget.LATEST));
            source.backUp(null);
            assertEquals(List.of(), source.check());
            flip(source.files, filesIn(source, "backups").get(1), 30);
            assertEquals(List.of("backup 2"), source.check());
            assertEquals(-1, source.list().get(1).sizeBytes());
            assertEquals(source.csn(), source.restore(new RecoveryTarget(1L, null, null)));
        }
    }

    @Test
    void doesNotBackUpDamagedRun() {
        try (BackupFixture source = new BackupFixture(1, LSM, encrypted())) {
            source.write(200, 400);
            source.checkpoint();
            source.files.allFiles().stream()
                    .filter(file -> file.toString().endsWith(".run"))
                    .forEach(run -> flip(source.files, run, 40));
            assertFails(
                    ErrorCode.FILE_CORRUPTED, encrypted() ? "authentication" : "checksum", () -> source.backUp(null));
            assertEquals(List.of(), source.list());
        }
    }

    @Test
    void followsNewestHistoryWhenCsnsAreReused() {
        DatabaseOptions unsynced = TestStorage.MEMORY.options().withSync(new SyncPolicy(Durability.OFF, 1));
        int diverged = 0;
        for (long seed = 0; seed < 6; seed++) {
            try (BackupFixture source = archiving(seed, unsynced)) {
                source.checkpoint();
                for (int i = 0; i < 8; i++) {
                    source.write(5, 60);
                    source.pass(i % 3 * 5L);
                }
                source.pass(10);
                source.backUp(null);
                try (BackupFixture reopened = source.reopen(source.files.crash(seed))) {
                    boolean lostCommits = reopened.csn() < source.csn();
                    for (int i = 0; i < 2 + 10 * (seed % 2); i++) {
                        reopened.write(5, 60);
                    }
                    reopened.pass(10);
                    assertEquals(reopened.csn(), reopened.restore(new RecoveryTarget(1L, null, null)));
                    if (lostCommits) {
                        diverged++;
                        assertFails(
                                ErrorCode.RECOVERY_TARGET_UNREACHABLE,
                                "gap",
                                () -> reopened.restore(RecoveryTarget.LATEST));
                    }
                }
            }
        }
        assertTrue(diverged > 1, "power failures must lose commits");
    }

    @Test
    void repositoryHasOneOwnerAndOneWriter() {
        try (BackupFixture source = archiving(1, LSM);
                Database other = Database.openInMemory("other", source.files.keyedEnv(1), DatabaseOptions.defaults())) {
            assertFails(
                    ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                    "another database",
                    () -> other.backups().create(LOCATION, null, ALL, Cancellation.never()));
            assertFails(
                    ErrorCode.BACKUP_TARGET_NOT_EMPTY,
                    "not empty",
                    () -> other.backups()
                            .create(
                                    new BackupLocation(TestDatabase.DIRECTORY.toString(), null),
                                    null,
                                    ALL,
                                    Cancellation.never()));
            Path lock = REPOSITORY.resolve("locks/peer");
            source.files.open(lock, OpenMode.CREATE).close();
            source.files.setContents(
                    lock,
                    new ByteWriter()
                            .putLong(source.db.scheduler.now().toEpochMilli())
                            .toBytes());
            assertFails(ErrorCode.BACKUP_IN_PROGRESS, "another node", () -> source.backUp(null));
            source.pass(20 * 60);
            assertEquals(2, source.backUp(null).id());
        }
    }

    /** Opens another database on the same files. It runs an action once, before a matching file system call. */
    private static Database intercepting(BackupFixture source, String method, String pathPart, Runnable action) {
        AtomicBoolean done = new AtomicBoolean();
        FileSystem files = (FileSystem) Proxy.newProxyInstance(
                FileSystem.class.getClassLoader(), new Class<?>[] {FileSystem.class}, (proxy, called, arguments) -> {
                    if (called.getName().equals(method)
                            && arguments[0].toString().contains(pathPart)
                            && !done.getAndSet(true)) {
                        action.run();
                    }
                    try {
                        return called.getName().equals("plain") ? proxy : called.invoke(source.files, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
        Env env = source.files.keyedEnv(1);
        Encryption encryption = env.files().encryption();
        return Database.openInMemory(
                "other",
                new Env(
                        encryption == null ? files : encryption.protect(files),
                        source.db.scheduler,
                        env.waits(),
                        env.threads(),
                        env.entropy()),
                DatabaseOptions.defaults());
    }

    @Test
    void restoreFailsIfRetentionDeletesItsArchive() {
        try (BackupFixture source = archiving(1, TestStorage.MEMORY.options());
                Database other = intercepting(
                        source, "lockDirectory", "target", () -> source.backUp(new RetentionPolicy(1, null)))) {
            source.write(3, 60);
            source.pass(10);
            assertFails(
                    ErrorCode.BACKUP_NOT_FOUND,
                    "deleted during the restore",
                    () -> other.backups()
                            .restore(
                                    LOCATION,
                                    RecoveryTarget.LATEST,
                                    "/target",
                                    EncryptionChange.KEEP,
                                    warning -> {},
                                    ALL,
                                    Cancellation.never()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "restore"})
    void expiredRunsAreNotReportedAsDamage(String operation) {
        try (BackupFixture source = archiving(1, LSM);
                Database other = intercepting(
                        source,
                        "open",
                        REPOSITORY.resolve("runs").toString(),
                        () -> source.backUp(new RetentionPolicy(1, null)))) {
            source.write(1000, 1000);
            source.backUp(new RetentionPolicy(1, null));
            assertFalse(filesIn(source, "runs").isEmpty());
            source.write(5000, 1000);
            source.pass(10);
            assertFails(ErrorCode.BACKUP_NOT_FOUND, "deleted during the " + operation, () -> {
                if (operation.equals("check")) {
                    other.backups().check(LOCATION, ALL, Cancellation.never());
                } else {
                    other.backups()
                            .restore(
                                    LOCATION,
                                    RecoveryTarget.LATEST,
                                    "/target",
                                    EncryptionChange.KEEP,
                                    warning -> {},
                                    ALL,
                                    Cancellation.never());
                }
            });
        }
    }

    @Test
    void backupOutlastsItsLease() {
        try (BackupFixture source = new BackupFixture(1, LSM, encrypted());
                Database other = intercepting(source, "list", "runs", () -> source.pass(3600))) {
            assertEquals(
                    1,
                    other.backups()
                            .create(LOCATION, null, ALL, Cancellation.never())
                            .id());
        }
    }

    @Test
    void ownerKeepsItsClaimAgainstLateCompetitor() {
        try (BackupFixture source = archiving(1, LSM)) {
            Path competitor = REPOSITORY.resolve("owner/competitor");
            source.files.open(competitor, OpenMode.CREATE).close();
            assertFails(ErrorCode.BACKUP_TARGET_NOT_EMPTY, "another database", () -> source.backUp(null));
            source.files.delete(competitor);
            assertEquals(2, source.backUp(null).id());
        }
    }

    /** Changes the creation time of a backup to simulate a node that lagged when it created the backup. */
    @Test
    void restoreToTimeIncludesCommitsThatLaggingBackupLacks() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.write(3, 60);
            source.pass(10);
            long micros = DateTimes.toMicros(source.db.scheduler.now());
            Path backup = filesIn(source, "backups").get(0);
            String name = String.valueOf(backup.getFileName());
            source.files.rename(backup, backup.resolveSibling(name.replaceFirst("-\\d+-", "-" + micros + "-")));
            RecoveryTarget target = new RecoveryTarget(null, null, micros);
            if (encrypted()) { // Renaming is tampering.
                assertFails(ErrorCode.FILE_CORRUPTED, "authentication", () -> source.restore(target));
            } else {
                assertEquals(source.csn(), source.restore(target));
            }
        }
    }

    @Test
    void checkResumesAfterGapAtNextBackup() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.pass(10);
            source.setArchive(null);
            source.write(3, 60);
            source.checkpoint();
            source.setArchive(REPOSITORY.toString());
            source.pass(10);
            long csn = source.backUp(null).point().csn();
            source.write(3, 60);
            source.pass(10);
            assertEquals(List.of("archive"), source.check());
            flip(source.files, archiveFileAfter(source, csn), 20);
            assertEquals(List.of("archive", "archive"), source.check());
        }
    }

    @Test
    void reportsDamagedFileWrittenAfterClockWasSetBack() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.pass(10);
            long csn = source.csn();
            source.write(3, 60);
            source.pass(10);
            Path last = archiveFileAfter(source, csn);
            flip(source.files, last, 20);
            String name = String.valueOf(last.getFileName());
            source.files.rename(last, last.resolveSibling(name.replaceFirst("\\d+\\.records", "1.records")));
            assertFails(ErrorCode.RECOVERY_TARGET_UNREACHABLE, "damaged", () -> source.restore(RecoveryTarget.LATEST));
        }
    }

    @Test
    void retentionKeepsBackupWithLaterCommits() {
        try (BackupFixture source = archiving(1, LSM)) {
            Path backup = filesIn(source, "backups").get(0);
            String name = String.valueOf(backup.getFileName());
            source.files.rename(backup, backup.resolveSibling(name.replaceFirst("-(\\d+\\.)", "-9$1")));
            source.backUp(new RetentionPolicy(1, null));
            // An encrypted descriptor is bound to its name, so renaming damages it.
            assertEquals(encrypted() ? 1 : 2, source.list().size());
        }
    }

    @Test
    void failedRetentionReportsCompleteBackup() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.files.fail(Operation.DELETE, "/backups/backups/**", 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
            assertFails(ErrorCode.IO_ERROR, "backup 2 is complete", () -> source.backUp(new RetentionPolicy(1, null)));
        }
    }

    @Test
    void retentionDoesNotCountDamagedBackups() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.write(40, 60);
            source.pass(10);
            source.backUp(null);
            flip(source.files, filesIn(source, "backups").get(1), 30);
            source.backUp(new RetentionPolicy(2, null));
            assertEquals(List.of("backup 2"), source.check());
            assertEquals(source.csn(), source.restore(new RecoveryTarget(1L, null, null)));
            source.backUp(new RetentionPolicy(2, null));
            assertEquals(
                    List.of(3L, 4L), source.list().stream().map(BackupInfo::id).toList());
        }
    }

    @Test
    void noticesLossOfNewestArchiveFiles() {
        try (BackupFixture source = archiving(1, LSM)) {
            long backupCsn = source.csn();
            for (int i = 0; i < 2; i++) {
                source.pass(10);
                source.write(3, 60);
            }
            source.pass(10);
            assertEquals(1, filesIn(source, "archived").size());
            Executable restore = () -> source.restore(RecoveryTarget.LATEST);
            source.files.delete(archiveFileAfter(source, backupCsn + 1));
            assertFails(ErrorCode.RECOVERY_TARGET_UNREACHABLE, "commit is CSN " + (backupCsn + 1) + " at", restore);
            filesIn(source, "archive").forEach(source.files::delete);
            assertFails(ErrorCode.RECOVERY_TARGET_UNREACHABLE, "commit is CSN " + backupCsn + " at", restore);
            assertEquals(List.of("archive"), source.check());
            source.backUp(null);
            assertEquals(source.csn(), source.restore(RecoveryTarget.LATEST));
        }
    }

    /** Cuts the power during commits, archiving, checkpoints, backups and their expiry. */
    @ParameterizedTest
    @EnumSource(names = {"MEMORY", "LSM"})
    @Tag("slow")
    void survivesPowerFailureAndKill(TestStorage storage) {
        for (long cut = 0; ; cut += STRIDE) {
            try (BackupFixture source = archiving(1, storage.options())) {
                long cutAt = source.files.changes() + cut;
                source.files.cutPowerAt(cutAt);
                long lastBackup = runUntilFailure(source);
                if (source.files.changes() <= cutAt) {
                    return;
                }
                checkImage(source.reopen(source.files.crash(cut)), lastBackup);
                checkImage(source.reopen(source.files.kill()), lastBackup);
            }
        }
    }

    /** Returns the ID of the last backup that succeeded. */
    private static long runUntilFailure(BackupFixture source) {
        long lastBackup = 1;
        try {
            for (int i = 0; i < 3; i++) {
                source.write(i == 0 ? 500 : 4, 2000);
                source.pass(10);
                source.write(4, 2000);
                lastBackup = source.backUp(new RetentionPolicy(2, null)).id();
                source.checkpoint();
            }
        } catch (TarnException e) {
            assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code(), e::toString);
        }
        return lastBackup;
    }

    private static void checkImage(BackupFixture image, long lastBackup) {
        try (image) {
            List<BackupInfo> backups = image.list();
            assertTrue(backups.get(backups.size() - 1).id() >= lastBackup, "a completed backup is missing");
            image.write(2, 2000);
            image.pass(10);
            assertEquals(List.of(), image.check());
            for (BackupInfo backup : backups) {
                assertEquals(
                        backup.point().csn(), image.restore(atCsn(backup.point().csn())));
            }
            assertEquals(
                    image.csn(), image.restore(new RecoveryTarget(backups.get(0).id(), null, null)));
            image.backUp(new RetentionPolicy(1, null));
            assertEquals(List.of(), unfinishedPuts(image));
            try (BackupFixture again = image.reopen(image.files.crash(lastBackup))) {
                assertEquals(image.csn(), again.restore(RecoveryTarget.LATEST));
            }
        }
    }

    @Test
    void interruptedRestoreIsCompleteOrRejected() {
        try (BackupFixture source = archiving(1, LSM)) {
            source.write(300, 400);
            source.pass(10);
            Path target = BackupFixture.newDirectory();
            boolean succeeded = false;
            for (long cut = 0; !succeeded; cut++) {
                SimulatedFileSystem files = source.files.kill();
                files.cutPowerAt(files.changes() + cut);
                try (Database tool = Database.openInMemory("tool", files.keyedEnv(1), DatabaseOptions.defaults())) {
                    tool.backups()
                            .restore(
                                    LOCATION,
                                    RecoveryTarget.LATEST,
                                    target.toString(),
                                    EncryptionChange.KEEP,
                                    warning -> {},
                                    ALL,
                                    Cancellation.never());
                    succeeded = true;
                } catch (TarnException e) {
                    assertEquals(ErrorCode.IO_ERROR, e.code());
                }
                for (SimulatedFileSystem image : List.of(files.crash(cut), files.crash(~cut), files.kill())) {
                    if (succeeded || image.exists(target.resolve("tarn.identity"))) {
                        assertEquals(source.expected(source.csn()), BackupFixture.read(image, target));
                    } else if (!image.list(target).stream().allMatch(path -> path.endsWith("tarn.lock"))) {
                        assertFails(
                                ErrorCode.CANNOT_CONNECT,
                                "incomplete",
                                () -> Database.open(target, image.env(1, target), LSM));
                    }
                }
            }
        }
    }

    /** Each node has its own file system here, so that the test sees what each one archives. */
    @Test
    void everyClusterNodeArchivesCommittedRecords() {
        try (SimulatedCluster cluster =
                new SimulatedCluster(LSM.withExternalAccess(ALL), JobOptions.DEFAULT, encrypted())) {
            cluster.write((db, transaction) -> BackupFixture.setArchive(transaction, REPOSITORY.toString()));
            cluster.nodes.forEach(node -> node.db.database.backups().create(LOCATION, null, ALL, Cancellation.never()));
            Map<Long, Object> expected = new TreeMap<>();
            for (long key = 0; key < 6; key++) {
                long a = key;
                cluster.write((db, transaction) -> db.insert(transaction, a, a));
                expected.put(a, a);
                int next = (int) (key + 1) % 3;
                SimulatedCluster.Commit lost = cluster.leader().insert(100 + key, 0);
                cluster.append();
                cluster.truncate();
                cluster.elect(next);
                cluster.replicate();
                assertEquals(ErrorCode.OUTCOME_UNKNOWN, lost.error());
                cluster.leader().run(cluster.leader().replica()::checkpoint);
                cluster.crash((next + 1) % 3, key);
            }
            cluster.assertRows(expected);
            for (SimulatedCluster.Node node : cluster.nodes) {
                node.run(node.replica()::checkpoint);
                Path target = BackupFixture.newDirectory();
                node.db
                        .database
                        .backups()
                        .restore(
                                LOCATION,
                                RecoveryTarget.LATEST,
                                target.toString(),
                                EncryptionChange.KEEP,
                                warning -> {},
                                ALL,
                                Cancellation.never());
                assertEquals(expected, BackupFixture.read(TestDatabase.withTemporaryDirectory(node.files), target));
            }
        }
    }

    private long runBytes(BackupFixture source) {
        return filesIn(source, "runs").stream()
                .mapToLong(run -> contentBytes(source, run))
                .sum();
    }
}
