package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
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
import org.tarndb.txn.recovery.FormatUpgrade;
import org.tarndb.txn.recovery.Recovery;

/** One backup, restore or check of a repository. Other threads may read its progress. */
final class BackupJob implements AutoCloseable {
    /** Smaller memtables are stored in the descriptor, which saves an object for each. */
    private static final long MAX_INLINE_BYTES = 16 << 10;

    private static final long MAX_TOTAL_INLINE_BYTES = 4 << 20;

    final BackupRepository repository;
    final AtomicLong doneBytes;
    final AtomicLong totalBytes;

    private final Env env;
    private final SortFiles temporary;
    private final Cancellation cancellation;
    private final Runnable pacer;
    private final Consumer<BackupJob> onClose;
    private long copiedBytes;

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
        this.doneBytes = new AtomicLong();
        this.totalBytes = new AtomicLong();
        this.pacer = () -> {
            cancellation.throwIfCancelled();
            timeSlice.yieldIfDue();
        };
    }

    /** Starts the part of a restore or check that concerns another database of the server. */
    private BackupJob forDatabase(String oid) {
        return new BackupJob(repository.openDatabase(oid), this);
    }

    private BackupJob(BackupRepository repository, BackupJob server) {
        this.repository = repository;
        this.env = server.env;
        this.temporary = server.temporary;
        this.cancellation = server.cancellation;
        this.onClose = job -> {};
        this.pacer = server.pacer;
        this.doneBytes = server.doneBytes;
        this.totalBytes = server.totalBytes;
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

    /**
     * Adds a backup of a pinned state. Requires the repository's lock.
     *
     * @param others the backups of the server's other databases, whose sizes this one includes
     */
    BackupInfo backUp(ConfirmedState state, UUID ownerId, long createdMicros, Collection<BackupInfo> others) {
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
        Set<String> intactRuns = new HashSet<>();
        try {
            scratch.directory().reserveNumber(lastNumber);
            DatabaseVersion exported = NamedStore.replaceAll(version, named -> {
                repository.renewLock();
                return scratch.diskSpace(named.index()).export(named.store(), inlineBytes, pacer);
            });
            Checkpoint checkpoint = Checkpoint.of(exported, Recovery.standaloneProperties(version, state.outcomes()));
            Map<Long, String> names = new TreeMap<>();
            checkpoint.runs().forEach(run -> names.put(run.number(), nameOf(run, run.number() > lastNumber)));
            repository.repeatUntilLocked(() -> upload(checkpoint.runs(), names, intactRuns));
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
                    checkpoint.sizeBytes()
                            + manifest.length
                            + others.stream().mapToLong(BackupInfo::sizeBytes).sum(),
                    copiedBytes
                            + manifest.length
                            + others.stream().mapToLong(BackupInfo::copiedBytes).sum());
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

    /** Uploads the runs of which the repository has no intact copy. That also repairs the earlier backups. */
    private void upload(List<Run> runs, Map<Long, String> names, Set<String> intactRuns) {
        Set<String> stored = repository.store.list(BackupRepository.RUNS).keySet();
        intactRuns.retainAll(stored);
        Map<String, Run> remaining = new TreeMap<>();
        for (Run run : runs) {
            String name = Objects.requireNonNull(names.get(run.number()));
            if (!intactRuns.contains(name) && remaining.put(name, run) == null) {
                totalBytes.addAndGet(run.sizeBytes());
            }
        }
        remaining.forEach((name, run) -> {
            repository.renewLock();
            String key = BackupRepository.RUNS + "/" + name;
            if (!stored.contains(name) || !isIntact(key, run)) {
                run.verify(null, pacer);
                repository.store.putFile(key, run.path());
                copiedBytes += run.sizeBytes();
            }
            intactRuns.add(name);
            doneBytes.addAndGet(run.sizeBytes());
        });
    }

    /** Reads the repository's copy of one of this database's runs. */
    private boolean isIntact(String key, Run run) {
        try {
            if (repository.store instanceof DirectoryStore directory) {
                run.verifyCopy(directory.pathOf(key), pacer);
                return true;
            }
            Path copy = temporary.reservePath();
            try {
                repository.download(key, temporary.fileSystem(), copy, false);
                run.verifyCopy(copy, pacer);
                return true;
            } finally {
                temporary.delete(copy);
            }
        } catch (TarnException e) {
            if (e.code() != ErrorCode.DISK_FULL && e.code() != ErrorCode.FILE_FORMAT_UNKNOWN) {
                FileErrors.requireDamage(e);
            }
            return false; // Uploading is also the way out if there is no room for the download.
        }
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
                totalBytes.addAndGet(checkpoint.sizeBytes()
                        + repository.archiveBytesAfter(backup.info().point()));
                for (Run run : new LinkedHashSet<>(checkpoint.runs())) {
                    stores.directory().reserveNumber(run.number());
                    download(backup, run, sorts, run.path(), true);
                }
                checkpoints.write(checkpoint.version(), checkpoint.properties());
                Recovery recovery = new Recovery(maintenance, sorts, false);
                boolean reached = replay(backup, target, recovery, maintenance, sorts);
                CommitPoint point = CommitPoint.of(recovery.version());
                if (!reached && (target.micros() == null || hasBackupAfter(point))) {
                    throw endsBeforeTarget(point);
                }
                String stopped = stoppedReason(null);
                if (stopped != null) {
                    warnings.accept(stopped);
                }
                recovery.checkpointCopy(withPausedJobs(recovery.version(), warnings));
                restored[0] = new Restored(point, reached);
                if (isMain) {
                    Map<String, Path> others = DatabaseFiles.missingDatabases(
                            env.files(), directory, recovery.version().catalog());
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
            try (BackupJob part = forDatabase(String.valueOf(directory.getFileName()))) {
                RecoveryTarget same = part.matching(target, backup, main.point);
                if (same == null) {
                    warnings.accept(database + " is not included; restore its own backup to \"" + directory + "\"");
                } else {
                    results.put(
                            name,
                            part.restore(
                                    same, directory, copyEnv, text -> warnings.accept(database + ": " + text), false));
                }
            } catch (TarnException e) {
                cancellation.throwIfCancelled();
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
                    .withHint("Restore from another backup. A new backup replaces the file if the database has it.");
        }
        doneBytes.addAndGet(run.sizeBytes());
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
            requireRetained(backup.info(), "restore");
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
                pacer.run();
                recovery.apply(archive.point().csn(), record);
                countRecord(record);
                if (runs.writtenBytes() != writtenBytes) {
                    maintenance.compact();
                    writtenBytes = runs.writtenBytes();
                }
            }
            archive.stop();
            return true;
        }
    }

    private void countRecord(JournalRecord record) {
        doneBytes.addAndGet(ArchiveFile.HEADER_BYTES + record.sizeBytes());
    }

    /** Returns the names of the other databases that a backup of a main database includes, by OID. */
    Map<String, String> databasesOf(BackupInfo backup) {
        Catalog catalog = Checkpoint.read(
                        repository.read(backup).manifest(),
                        scratchStores(temporary).directory(),
                        FormatUpgrade::decodeCatalog)
                .version()
                .catalog();
        Map<String, String> names = new TreeMap<>();
        for (DatabaseDef other : catalog.access().shared().databases().values()) {
            if (catalog.access().database().isMain() && DatabaseFiles.hasDirectory(catalog, other)) {
                names.put(Long.toString(other.oid()), other.name());
            }
        }
        return names;
    }

    /**
     * Reads all backups and archives, and returns a result for each backup and each part of an archive.
     *
     * @param archiver the archiver of the checking database, which need not own the repository
     * @param otherArchivers returns that of another database of its server, by OID
     */
    List<CheckResult> check(@Nullable Archiver archiver, Function<String, @Nullable Archiver> otherArchivers) {
        List<CheckResult> results = checkDatabase(archiver, true);
        List<BackupInfo> backups = repository.requireBackups();
        BackupInfo newest = backups.get(backups.size() - 1);
        Map<String, String> names = new TreeMap<>();
        statusOf(() -> names.putAll(databasesOf(newest))); // A damaged descriptor has already been reported.
        Set<String> oids = new TreeSet<>(names.keySet());
        oids.addAll(repository.databases());
        for (String oid : oids) {
            String database = "database " + (names.containsKey(oid) ? "\"" + names.get(oid) + "\"" : oid);
            try (BackupJob part = forDatabase(oid)) {
                if (!part.repository.backups().isEmpty()) {
                    for (CheckResult result : part.checkDatabase(otherArchivers.apply(oid), false)) {
                        results.add(new CheckResult(
                                result.status(), result.object() + " of " + database, 0, result.detail()));
                    }
                } else if (names.containsKey(oid)
                        || !part.repository.archiveFiles().isEmpty()) {
                    results.add(new CheckResult("no backup exists", database, 0, ""));
                }
            }
        }
        return results;
    }

    /** Returns why a database has stopped archiving to the repository, or null. */
    private @Nullable String stoppedReason(@Nullable Archiver archiver) {
        TarnException failure = archiver == null ? null : archiver.failureAt(repository);
        return failure != null
                ? "archiving has failed: " + failure.primaryMessage()
                : repository
                        .stoppedDatabase()
                        .map(directory -> "archiving has failed: the database in \"" + directory
                                + "\" has commits that it could not upload")
                        .orElse(null);
    }

    private List<CheckResult> checkDatabase(@Nullable Archiver archiver, boolean isMain) {
        List<BackupInfo> backups = repository.requireBackups();
        totalBytes.addAndGet(repository.store.list(BackupRepository.RUNS).values().stream()
                .mapToLong(Long::longValue)
                .sum());
        totalBytes.addAndGet(repository.archiveBytesAfter(backups.get(0).point()));
        List<CheckResult> results = new ArrayList<>();
        Set<String> intactRuns = new HashSet<>();
        // The owner does not need the key file, but a restore does.
        String keys = isMain ? statusOf(repository::checkKeys) : CheckResult.OK;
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
        String stopped = stoppedReason(archiver);
        if (stopped != null) {
            results.add(new CheckResult(stopped, "archive", 0, "The latest commits cannot be restored."));
        }
        return results;
    }

    private void checkBackup(BackupRepository.Descriptor backup, Set<String> intactRuns) {
        RunDirectory scratch = scratchStores(temporary).directory();
        for (Run run : Checkpoint.read(backup.manifest(), scratch, FormatUpgrade::decodeCatalog)
                .runs()) {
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
