package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.recovery.FormatUpgrade;
import org.tarndb.txn.recovery.Recovery;

/** The creation of a database from a repository. Not thread-safe. */
final class Restore {
    private final BackupJob job;
    private final BackupRepository repository;

    Restore(BackupJob job) {
        this.job = job;
        this.repository = job.repository;
    }

    /**
     * Creates a database from a backup and the archive, and returns its last commit.
     *
     * @param copyEnv the environment with the keys of the new database, if any
     */
    CommitPoint restore(RecoveryTarget target, Path directory, Env copyEnv, Consumer<String> warnings) {
        return restore(target, directory, copyEnv, warnings, true).point;
    }

    /** @param reachedTarget whether the repository proves that no commit before the target is missing */
    private record Restored(CommitPoint point, boolean reachedTarget) {}

    private Restored restore(
            RecoveryTarget target, Path directory, Env copyEnv, Consumer<String> warnings, boolean isMain) {
        BackupInfo backup = selectBackup(target);
        try {
            return restore(repository.read(backup), target, directory, copyEnv, warnings, isMain);
        } catch (TarnException e) {
            if (BackupJob.isDamage(e)) {
                job.requireRetained(backup, "restore");
            }
            throw e;
        }
    }

    private Restored restore(
            BackupRepository.Descriptor backup,
            RecoveryTarget target,
            Path directory,
            Env copyEnv,
            Consumer<String> warnings,
            boolean isMain) {
        FileSystem copyFiles = copyEnv.files();
        Restored[] restored = new Restored[1];
        DatabaseFiles.createCopy(copyEnv, directory, files -> {
            SortFiles sorts = SortFiles.in(copyFiles, files.temporaryDirectory());
            StoreManager stores =
                    StoreManager.inDirectory(copyFiles, StorageOptions.defaults(), files.checkpointDirectory(), null);
            CheckpointStore checkpoints = CheckpointStore.open(copyFiles, stores.directory(), files.databaseId());
            try (StoreMaintenance maintenance = new StoreMaintenance(stores, checkpoints)) {
                Checkpoint checkpoint =
                        Checkpoint.read(backup.manifest(), stores.directory(), FormatUpgrade::decodeCatalog);
                job.totalBytes.addAndGet(checkpoint.sizeBytes()
                        + repository.archiveBytesAfter(backup.info().point()));
                for (Run run : checkpoint.runs()) {
                    stores.directory().reserveNumber(run.number());
                    job.download(backup, run, sorts, run.path(), true);
                }
                checkpoints.write(checkpoint.version(), checkpoint.properties());
                Recovery recovery = new Recovery(maintenance, sorts, false);
                recovery.ignoreSlots();
                boolean reached = replay(backup, target, recovery, maintenance, sorts);
                CommitPoint point = CommitPoint.of(recovery.version());
                if (!reached && (target.micros() == null || hasBackupAfter(point))) {
                    throw endsBeforeTarget(point);
                }
                String stopped = job.stoppedReason(null);
                if (stopped != null) {
                    warnings.accept(stopped);
                }
                recovery.checkpointCopy(withPausedJobs(recovery.version(), warnings));
                restored[0] = new Restored(point, reached);
                if (isMain) {
                    Map<String, Path> others = DatabaseFiles.missingDatabases(
                            job.env.files(), directory, recovery.version().catalog());
                    restoreOthers(others, backup.info(), restored[0], target, copyEnv, warnings);
                }
                return point.csn();
            }
        });
        return restored[0];
    }

    private boolean hasBackupAfter(CommitPoint point) {
        return repository.backups().stream().anyMatch(backup -> backup.point().compareTo(point) > 0);
    }

    private static TarnException endsBeforeTarget(CommitPoint last) {
        return ArchiveReader.unreachable("archive ends before the recovery target", last);
    }

    /**
     * Restores the other databases of a server to the moment that its main database has reached. An idle database has no
     * commit after a target time, so one database must reach that time, and the others cause warnings.
     */
    private void restoreOthers(
            Map<String, Path> directories,
            BackupInfo backup,
            Restored main,
            RecoveryTarget target,
            Env copyEnv,
            Consumer<String> warnings) {
        Map<String, Restored> results = new TreeMap<>(Map.of(Catalog.SQL_NAME, main));
        directories.forEach((name, directory) -> {
            String database = "database \"" + name + "\"";
            try (BackupJob part = job.forDatabase(String.valueOf(directory.getFileName()))) {
                Restore other = new Restore(part);
                RecoveryTarget same = other.matching(target, backup, main.point);
                if (same == null) {
                    warnings.accept(database + " is not included; restore its own backup to \"" + directory + "\"");
                } else {
                    results.put(
                            name,
                            other.restore(
                                    same, directory, copyEnv, text -> warnings.accept(database + ": " + text), false));
                }
            } catch (TarnException e) {
                job.cancellation.throwIfCancelled();
                throw e.wrap(e.code(), "could not restore " + database + ": " + e.primaryMessage());
            }
        });
        if (results.values().stream().noneMatch(Restored::reachedTarget)) {
            throw endsBeforeTarget(main.point);
        }
        results.forEach((name, result) -> {
            if (!result.reachedTarget) {
                warnings.accept("the archive of database \"" + name + "\" ends with " + result.point);
            }
        });
    }

    /** Translates the target of the main database for this other one. Returns null if it has no suitable backup. */
    private @Nullable RecoveryTarget matching(RecoveryTarget target, BackupInfo mainBackup, CommitPoint reached) {
        List<BackupInfo> backups = repository.backups();
        BackupInfo partner = backups.stream()
                .filter(backup -> backup.createdMicros() <= mainBackup.createdMicros())
                .reduce((earlier, later) -> later)
                .orElse(null);
        boolean byCsn = Objects.equals(target.csn(), reached.csn());
        if (byCsn && reached.equals(mainBackup.point()) && target.micros() == null && partner != null) {
            return new RecoveryTarget(partner.id(), partner.point().csn(), null);
        }
        RecoveryTarget same = new RecoveryTarget(
                target.backupId() == null || partner == null ? null : partner.id(),
                null,
                byCsn ? Long.valueOf(reached.micros()) : target.micros());
        return backups.stream().anyMatch(backup -> same.includes(backup.point())) ? same : null;
    }

    /** Pauses the jobs that change tables, because the purpose of the restore may be to undo one of them. */
    private static DatabaseVersion withPausedJobs(DatabaseVersion version, Consumer<String> warnings) {
        Catalog catalog = version.catalog();
        for (TableDef table : version.catalog().tablesWithJobs()) {
            for (JobDef job : table.jobs()) {
                catalog = new CatalogChange.PutJob(table.id(), job.withOptions(JobSettings.pause(job.options())))
                        .applyTo(catalog);
            }
            StatementJobDef job = table.jobs().statement();
            if (job != null) {
                catalog = new CatalogChange.SetStatementJob(
                                table.id(), job.withOptions(JobSettings.pause(job.options())))
                        .applyTo(catalog);
            }
            if (table.jobs().hasResumable()) {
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

    /** Applies the archive up to a target. Returns false if nothing shows that it has all commits before the target. */
    private boolean replay(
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
            job.requireRetained(backup.info(), "restore");
            if (createdAfterTarget && archive.candidates().isEmpty()) {
                return true;
            }
            while (!Objects.equals(target.csn(), archive.point().csn())) {
                JournalRecord record = archive.next(micros == null ? Long.MAX_VALUE : micros);
                if (record == null
                        && !archive.isAtLimit()
                        && !createdAfterTarget
                        && (micros != null || target.csn() != null)) {
                    return false;
                }
                if (record == null || !target.includes(archive.point())) {
                    return true;
                }
                job.pacer.run();
                recovery.apply(archive.point().csn(), record);
                job.countRecord(record);
                if (runs.writtenBytes() != writtenBytes) {
                    maintenance.compact();
                    writtenBytes = runs.writtenBytes();
                }
            }
            archive.stop();
            return true;
        }
    }
}
