package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.TimeSlice;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreTransitions;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.recovery.Recovery;

/** One backup, restore or check of a repository. Other threads may read its progress. */
final class BackupJob implements AutoCloseable {
    /** Smaller memtables are stored in the descriptor, which saves an object for each. */
    private static final long MAX_INLINE_BYTES = 16 << 10;

    private static final long MAX_TOTAL_INLINE_BYTES = 4 << 20;

    final BackupRepository repository;
    final AtomicLong doneBytes = new AtomicLong();
    final AtomicLong totalBytes = new AtomicLong();

    private final Env env;
    private final SortFiles temporary;
    private final Cancellation cancellation;
    private final Runnable pacer;
    private final Consumer<BackupJob> onClose;

    /** @param timeSlice shares the processor with statements */
    BackupJob(
            BackupRepository repository,
            SortFiles temporary,
            TimeSlice timeSlice,
            Cancellation cancellation,
            Consumer<BackupJob> onClose) {
        this.repository = repository;
        this.env = repository.env;
        this.temporary = temporary;
        this.cancellation = cancellation;
        this.onClose = onClose;
        this.pacer = () -> {
            cancellation.throwIfCancelled();
            timeSlice.yieldIfDue();
        };
    }

    /** Creates storage whose new runs are temporary files. The caller must close its directory. */
    private StoreManager scratchStores(SortFiles files) {
        return StoreManager.inDirectory(env.files(), StorageOptions.defaults(), Path.of(""), files);
    }

    /** Returns a version without temporary rows, whose stores keep their layers during dumps and compactions. */
    static DatabaseVersion withFixedLayers(DatabaseVersion version) {
        return NamedStore.replaceAll(
                version,
                named -> named.table().name().isTemporary()
                        ? SortedStore.empty()
                        : StoreTransitions.fork(named.store()));
    }

    static long inlineBytes(int storeCount) {
        return Math.min(MAX_INLINE_BYTES, MAX_TOTAL_INLINE_BYTES / Math.max(1, storeCount));
    }

    /** Adds a backup of a pinned state. Requires the repository's lock. */
    BackupInfo backUp(ConfirmedState state, UUID ownerId, long createdMicros) {
        DatabaseVersion version = withFixedLayers(state.version());
        List<NamedStore> stores = NamedStore.allOf(version);
        long lastNumber = stores.stream()
                .flatMap(named -> named.store().runs().stream())
                .mapToLong(Run::number)
                .max()
                .orElse(0);
        long inlineBytes = inlineBytes(stores.size());
        StoreManager scratch = scratchStores(
                repository.store instanceof DirectoryStore directory ? directory.temporaryFiles() : temporary);
        try {
            scratch.directory().reserveNumber(lastNumber);
            DatabaseVersion exported = NamedStore.replaceAll(version, named -> {
                repository.renewLock();
                return scratch.diskSpace(named.index()).export(named.store(), inlineBytes, pacer);
            });
            Checkpoint checkpoint = Checkpoint.of(exported, Recovery.standaloneProperties(version, state.outcomes()));
            Map<Long, String> names = new TreeMap<>();
            checkpoint.runs().forEach(run -> names.put(run.number(), nameOf(run, run.number() > lastNumber)));
            repository.repeatUntilLocked(() -> upload(checkpoint.runs(), names));
            long id = repository.backups().stream()
                            .mapToLong(BackupInfo::id)
                            .max()
                            .orElse(0)
                    + 1;
            ByteWriter out = new ByteWriter();
            checkpoint.write(out);
            byte[] manifest = out.toBytes();
            BackupInfo backup = new BackupInfo(
                    id,
                    createdMicros,
                    CommitPoint.of(version),
                    checkpoint.sizeBytes() + manifest.length,
                    doneBytes.get() + manifest.length);
            repository.putDescriptor(backup, ownerId, names, manifest);
            return backup;
        } finally {
            scratch.directory().close(List.of());
        }
    }

    /** Names a temporary run by its content, because its number says nothing. Naming other runs reads no file. */
    private String nameOf(Run run, boolean isTemporary) {
        if (!isTemporary) {
            return repository.runName(
                    String.format(Locale.ROOT, "%010d-%d-%08x", run.number(), run.sizeBytes(), run.checksum()));
        }
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            DirectoryStore.readFile(env.files(), run.path(), cancellation, digest::update);
            return repository.runName(HexFormat.of().formatHex(digest.digest()));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JVM provides SHA-256", e);
        }
    }

    private void upload(List<Run> runs, Map<Long, String> names) {
        Map<String, Long> storedSizes = repository.store.list(BackupRepository.RUNS);
        Map<String, Run> missing = new TreeMap<>();
        for (Run run : runs) {
            String name = Objects.requireNonNull(names.get(run.number()));
            long storedBytes = repository.isEncrypted() ? Encryption.storedBytes(run.sizeBytes()) : run.sizeBytes();
            if (storedSizes.getOrDefault(name, -1L) != storedBytes && missing.put(name, run) == null) {
                totalBytes.addAndGet(run.sizeBytes());
            }
        }
        missing.forEach((name, run) -> {
            repository.renewLock();
            run.verify(null, pacer);
            repository.store.putFile(BackupRepository.RUNS + "/" + name, run.path());
            doneBytes.addAndGet(run.sizeBytes());
        });
    }

    /**
     * Creates a database from a backup and the archive, and returns its last commit.
     *
     * @param copyEnv the environment with the keys of the new database, if any
     */
    CommitPoint restore(RecoveryTarget target, Path directory, Env copyEnv, Consumer<String> warnings) {
        BackupInfo backup = selectBackup(target);
        try {
            return restore(repository.read(backup), target, directory, copyEnv, warnings);
        } catch (TarnException e) {
            if (isDamage(e)) {
                requireRetained(backup, "restore");
            }
            throw e;
        }
    }

    /** Throws BACKUP_NOT_FOUND if retention has deleted a backup, which readers would otherwise report as damage. */
    private void requireRetained(BackupInfo backup, String operation) {
        if (repository.backups().stream().noneMatch(other -> other.id() == backup.id())) {
            throw new TarnException(
                            ErrorCode.BACKUP_NOT_FOUND,
                            "backup " + backup.id() + " was deleted during the " + operation)
                    .withHint("Repeat the " + operation + ".");
        }
    }

    private CommitPoint restore(
            BackupRepository.Descriptor backup,
            RecoveryTarget target,
            Path directory,
            Env copyEnv,
            Consumer<String> warnings) {
        FileSystem copyFiles = copyEnv.files();
        CommitPoint[] reached = new CommitPoint[1];
        DatabaseFiles.createCopy(copyEnv, directory, files -> {
            SortFiles sorts = SortFiles.in(copyFiles, files.temporaryDirectory());
            StoreManager stores =
                    StoreManager.inDirectory(copyFiles, StorageOptions.defaults(), files.checkpointDirectory(), null);
            CheckpointStore checkpoints = CheckpointStore.open(copyFiles, stores.directory(), files.databaseId());
            try (StoreMaintenance maintenance = new StoreMaintenance(stores, checkpoints)) {
                Checkpoint checkpoint = Checkpoint.read(backup.manifest(), stores.directory());
                totalBytes.set(checkpoint.sizeBytes()
                        + repository.archiveBytesAfter(backup.info().point()));
                for (Run run : new LinkedHashSet<>(checkpoint.runs())) {
                    stores.directory().reserveNumber(run.number());
                    download(backup, run, sorts, run.path(), true);
                }
                checkpoints.write(checkpoint.version(), checkpoint.properties());
                Recovery recovery = new Recovery(maintenance, sorts, false);
                replay(backup, target, recovery, maintenance, sorts);
                recovery.checkpointCopy(withPausedJobs(recovery.version(), warnings));
                DatabaseFiles.missingDatabases(
                                env.files(), directory, recovery.version().catalog())
                        .forEach((name, path) -> warnings.accept("database \"" + name
                                + "\" is not included; restore its own backup to \"" + path + "\""));
                reached[0] = CommitPoint.of(recovery.version());
                return reached[0].csn();
            }
        });
        return reached[0];
    }

    /** Pauses the jobs that change tables, because the purpose of the restore may be to undo one of them. */
    private static DatabaseVersion withPausedJobs(DatabaseVersion version, Consumer<String> warnings) {
        Catalog catalog = version.catalog();
        for (TableDef table : version.catalog().tablesWithJobs()) {
            for (JobDef job : table.jobs()) {
                catalog = new CatalogChange.PutJob(table.id(), job.withOptions(JobSettings.pause(job.options())))
                        .applyTo(catalog);
            }
            StatementJobDef job = table.statementJob();
            if (job != null) {
                catalog = new CatalogChange.SetStatementJob(
                                table.id(), job.withOptions(JobSettings.pause(job.options())))
                        .applyTo(catalog);
            }
            if (table.hasResumableJob()) {
                warnings.accept(
                        "the unfinished job on " + table.describe() + " is paused; resume or cancel it with ALTER JOB");
            }
        }
        return version.withCatalog(catalog);
    }

    private BackupInfo selectBackup(RecoveryTarget target) {
        List<BackupInfo> backups = repository.requireBackups();
        Long id = target.backupId();
        List<BackupInfo> named = backups.stream()
                .filter(backup -> id == null || backup.id() == id)
                .toList();
        if (named.isEmpty()) {
            throw new TarnException(
                    ErrorCode.BACKUP_NOT_FOUND, "backup " + id + " does not exist in \"" + repository.address + "\"");
        }
        return named.stream()
                .filter(backup -> target.includes(backup.point()))
                .max(Comparator.comparingLong(BackupInfo::id))
                .orElseThrow(() -> new TarnException(
                        ErrorCode.RECOVERY_TARGET_UNREACHABLE,
                        "recovery target precedes backup " + named.get(0).id() + ", which ends with "
                                + named.get(0).point()));
    }

    private void download(BackupRepository.Descriptor backup, Run run, SortFiles staging, Path file, boolean force) {
        String key = BackupRepository.RUNS + "/" + backup.runNames().get(run.number());
        try {
            FileSystem files = staging.fileSystem();
            if (repository.isEncrypted()) {
                Path stored = staging.reservePath();
                try {
                    FileSystem source = repository.download(key, files, stored, false);
                    DirectoryStore.copyFile(source, stored, files, file, force, cancellation);
                } finally {
                    staging.delete(stored);
                }
            } else {
                repository.download(key, files, file, force);
            }
            run.verifyCopy(file, pacer);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            throw e.wrap(e.code(), "file \"" + key + "\" in \"" + repository.address + "\" is missing or corrupted")
                    .withHint("Restore from another backup. Delete the file, so that the next backup replaces it.");
        }
        doneBytes.addAndGet(run.sizeBytes());
    }

    private void replay(
            BackupRepository.Descriptor backup,
            RecoveryTarget target,
            Recovery recovery,
            StoreMaintenance maintenance,
            SortFiles sorts) {
        Long micros = target.micros();
        // Such a backup needs no archive. It is still read if present, because the backup's node may have lagged.
        boolean createdAfterTarget = micros != null && micros <= backup.info().createdMicros();
        RunDirectory runs = maintenance.stores().directory();
        long writtenBytes = runs.writtenBytes();
        try (ArchiveReader archive = new ArchiveReader(
                repository, sorts, backup.ownerId(), backup.info().point())) {
            // Retention deletes a descriptor first, so the reader has listed all files if the descriptor remains.
            requireRetained(backup.info(), "restore");
            if (createdAfterTarget && archive.candidates().isEmpty()) {
                return;
            }
            while (!Objects.equals(target.csn(), archive.point().csn())) {
                JournalRecord record = archive.next(micros == null ? Long.MAX_VALUE : micros);
                if (record == null
                        && !archive.isAtLimit()
                        && !createdAfterTarget
                        && (micros != null || target.csn() != null)) {
                    throw ArchiveReader.unreachable("archive ends before the recovery target", archive.point());
                }
                if (record == null || !target.includes(archive.point())) {
                    return;
                }
                pacer.run();
                recovery.apply(archive.point().csn(), record);
                countRecord(record);
                if (runs.writtenBytes() != writtenBytes) {
                    maintenance.compact();
                    writtenBytes = runs.writtenBytes();
                }
            }
        }
    }

    private void countRecord(JournalRecord record) {
        doneBytes.addAndGet(ArchiveFile.HEADER_BYTES + record.sizeBytes());
    }

    /** Reads all backups and the archive, and returns a result for each backup and each part of the archive. */
    List<CheckResult> check() {
        List<BackupInfo> backups = repository.requireBackups();
        totalBytes.set(repository.store.list(BackupRepository.RUNS).values().stream()
                .mapToLong(Long::longValue)
                .sum());
        totalBytes.addAndGet(repository.archiveBytesAfter(backups.get(0).point()));
        List<CheckResult> results = new ArrayList<>();
        Set<String> intactRuns = new HashSet<>();
        String keys = statusOf(repository::checkKeys); // The owner does not need the key file, but a restore does.
        List<UUID> owners = new ArrayList<>();
        for (BackupInfo backup : backups) {
            String content = statusOf(() -> {
                BackupRepository.Descriptor descriptor = repository.read(backup);
                owners.add(descriptor.ownerId());
                if (!descriptor.ownerId().equals(owners.get(0))) {
                    throw FileErrors.corrupted("backup belongs to a different database than the earlier backups");
                }
                checkBackup(descriptor, intactRuns);
            });
            String status = content.equals(CheckResult.OK) ? keys : content;
            results.add(new CheckResult(
                    status, "backup " + backup.id(), 0, backup.point().toString()));
        }
        long firstCsn = repository.archiveFiles().stream()
                .mapToLong(file -> file.previous().csn())
                .min()
                .orElseGet(() -> repository.lastArchived().map(CommitPoint::csn).orElse(-1L));
        if (firstCsn >= 0 && !owners.isEmpty()) {
            checkArchive(backups, owners.get(0), firstCsn, results);
        }
        if (results.stream().anyMatch(result -> !result.status().equals(CheckResult.OK))) {
            requireRetained(backups.get(0), "check"); // Retention deletes the oldest descriptor first.
        }
        return results;
    }

    private void checkBackup(BackupRepository.Descriptor backup, Set<String> intactRuns) {
        RunDirectory scratch = scratchStores(temporary).directory();
        for (Run run : Checkpoint.read(backup.manifest(), scratch).runs()) {
            String name = backup.runNames().get(run.number());
            if (!intactRuns.contains(name)) {
                Path file = temporary.reservePath();
                try {
                    download(backup, run, temporary, file, false);
                    intactRuns.add(name);
                } finally {
                    temporary.delete(file);
                }
            }
        }
    }

    /**
     * Follows the archive from the first backup that it covers. After a problem, resumes at the next backup. Also
     * follows it from the newest backup, where a restore starts, if that belongs to another history.
     */
    private void checkArchive(List<BackupInfo> backups, UUID ownerId, long firstCsn, List<CheckResult> results) {
        CommitPoint newest = backups.get(backups.size() - 1).point();
        Set<CommitPoint> unvisited = new HashSet<>(Set.of(newest));
        long uncheckedCsn = Math.min(firstCsn, newest.csn());
        for (BackupInfo start : backups) {
            if (start.point().csn() < uncheckedCsn && !unvisited.contains(start.point())) {
                continue;
            }
            try (ArchiveReader archive = new ArchiveReader(repository, temporary, ownerId, start.point())) {
                unvisited.remove(start.point());
                String status = statusOf(() -> {
                    for (JournalRecord record; (record = archive.next(Long.MAX_VALUE)) != null; ) {
                        pacer.run();
                        countRecord(record);
                        unvisited.remove(archive.point());
                    }
                });
                results.add(new CheckResult(status, "archive", 0, "from " + start.point() + " to " + archive.point()));
                boolean isIntact = status.equals(CheckResult.OK);
                if (isIntact && archive.point().isWithin(newest)) {
                    return;
                }
                uncheckedCsn = isIntact ? Long.MAX_VALUE : archive.point().csn() + 1;
            }
        }
    }

    private static boolean isDamage(TarnException error) {
        return error.code() == ErrorCode.FILE_CORRUPTED || error.code() == ErrorCode.RECOVERY_TARGET_UNREACHABLE;
    }

    private static String statusOf(Runnable check) {
        try {
            check.run();
            return CheckResult.OK;
        } catch (TarnException e) {
            if (!isDamage(e)) {
                throw e;
            }
            return e.primaryMessage();
        }
    }

    @Override
    public void close() {
        onClose.accept(this);
        repository.close();
    }
}
