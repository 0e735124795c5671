package org.tarndb.txn.backup;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.TimeSlice;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.ConfirmedState;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.recovery.Recovery;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.status.TransactionOutcomes;

/**
 * The backup operations of a database. Each one runs in the calling thread and blocks no writer. All of them throw
 * INSUFFICIENT_PRIVILEGE unless the policy allows the location, the errors of a {@link BackupStore}, or the
 * cancellation error. The operations of a server's main database include the other databases. Thread-safe.
 */
public final class Backups {
    /** The difference in encryption between a repository and its restored copy. */
    public enum EncryptionChange {
        KEEP,
        ADD,
        REMOVE
    }

    private final Env env;
    private final CommitPipeline pipeline;
    private final SortSpace sorts;
    private final Supplier<UUID> nodeId;
    private final @Nullable Archiver archiver;
    private final Set<BackupJob> jobs = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean backingUp = new AtomicBoolean();

    /** Excludes the archiver's first backup of this database from that of the whole server. */
    private final ReentrantLock addingToServer = new ReentrantLock();

    private volatile Function<DatabaseDef, @Nullable Backups> otherDatabases = database -> null;

    /** @param archiver the archiver, or null for an in-memory database */
    public Backups(
            Env env, CommitPipeline pipeline, SortSpace sorts, Supplier<UUID> nodeId, @Nullable Archiver archiver) {
        this.env = env;
        this.pipeline = pipeline;
        this.sorts = sorts;
        this.nodeId = nodeId;
        this.archiver = archiver;
    }

    /**
     * Makes this the main database of a server.
     *
     * @param source returns the operations of another database or null if it has no content, and throws if it is
     *     unavailable
     */
    public void setOtherDatabases(Function<DatabaseDef, @Nullable Backups> source) {
        otherDatabases = source;
    }

    private static Map<Long, DatabaseDef> listedIn(DatabaseVersion version) {
        Map<Long, DatabaseDef> listed =
                new TreeMap<>(version.catalog().access().shared().databases());
        listed.remove(DatabaseDef.MAIN.oid());
        return listed;
    }

    /** Returns the ID under which the database owns repositories. All nodes of a cluster have the same. */
    public UUID ownerId() {
        LogPosition position = pipeline.position();
        return position == null ? nodeId.get() : position.databaseId();
    }

    /** Returns the archiver, or null for an in-memory database. */
    public @Nullable Archiver archiver() {
        return archiver;
    }

    /**
     * Checks a new value of the {@code archive} property, and returns the value to store.
     *
     * @param catalog the catalog that names the archive's object store
     * @throws TarnException OBJECT_NOT_IN_STATE for an in-memory database, BACKUP_TARGET_NOT_EMPTY or
     *     INVALID_PARAMETER_VALUE
     */
    public String authorizeArchive(String address, Catalog catalog, ExternalAccess access, Cancellation cancellation) {
        if (archiver == null) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "an in-memory database has no journal to archive");
        }
        BackupLocation location = new BackupLocation(address, catalog.property(DatabaseProperty.ARCHIVE_OBJECT_STORE))
                .authorize(access, env.files());
        try {
            location.authorize(archiver.access, env.files());
        } catch (TarnException e) {
            throw e.withDetail("Archiving runs with the properties of the connection that opened the database.");
        }
        try (BackupRepository repository = new BackupRepository(env, location, archiver.access, cancellation)) {
            requireAvailable(repository);
            return repository.address;
        }
    }

    private BackupJob start(BackupLocation location, ExternalAccess access, Cancellation cancellation) {
        BackupJob job = new BackupJob(
                new BackupRepository(env, location, access, cancellation),
                sorts.files(),
                new TimeSlice(env, () -> pipeline.tip().csn()),
                cancellation,
                jobs::remove);
        jobs.add(job);
        return job;
    }

    /**
     * Adds the newest confirmed version to a repository. The backup is durable on return.
     *
     * @param retention the backups to keep afterward, or null for all
     * @throws TarnException BACKUP_TARGET_NOT_EMPTY, BACKUP_IN_PROGRESS, or FILE_CORRUPTED if a new run is damaged
     */
    public BackupInfo create(
            BackupLocation location,
            @Nullable RetentionPolicy retention,
            ExternalAccess access,
            Cancellation cancellation) {
        access.requireWritable();
        if (!backingUp.compareAndSet(false, true)) {
            throw new TarnException(ErrorCode.BACKUP_IN_PROGRESS, "another backup of this database is in progress");
        }
        try (BackupJob job = start(location, access, cancellation)) {
            claim(job.repository);
            job.repository.lock(nodeId.get());
            if (archiver != null) {
                archiver.onBackup(job.repository, location, access);
            }
            Map<Long, BackupInfo> others = new TreeMap<>();
            TarnException omission = null;
            BackupInfo backup = null;
            // The main database comes last, so that it has every role that the others use.
            for (Set<Long> tried = new HashSet<>(); backup == null; ) {
                for (DatabaseDef database : listedIn(pipeline.confirmed()).values()) {
                    try {
                        Backups other = tried.add(database.oid()) ? otherDatabases.apply(database) : null;
                        if (other != null) {
                            BackupLocation part = location.ofDatabase(Long.toString(database.oid()));
                            others.put(database.oid(), other.addToServer(this, part, access, cancellation));
                        }
                    } catch (TarnException e) {
                        cancellation.throwIfCancelled();
                        if (listedIn(pipeline.confirmed()).containsKey(database.oid())) {
                            omission = e.wrap(
                                    e.code(),
                                    "could not back up database \"" + database.name() + "\": " + e.primaryMessage());
                        }
                    }
                }
                try (Pin pin = sorts.stores().pin()) {
                    long nowMicros = DateTimes.toMicros(env.clock().now());
                    ConfirmedState state = pipeline.confirmedState();
                    if (tried.containsAll(listedIn(state.version()).keySet())) {
                        backup = new BackupWriter(job).backUp(state, ownerId(), nowMicros, others.values());
                    }
                }
            }
            if (archiver != null) {
                archiver.afterBackup();
            }
            if (omission != null) {
                throw omission; // The rest is saved, and the older backups stay.
            }
            if (retention != null) {
                try {
                    expire(job, retention);
                } catch (TarnException e) {
                    throw e.wrap(
                            e.code(),
                            "backup " + backup.id() + " is complete, but old backups could not be deleted: "
                                    + e.primaryMessage());
                }
            }
            return backup;
        } finally {
            backingUp.set(false);
        }
    }

    /** Behaves like {@link #addToServer}, unless the location already has a backup. */
    void joinServer(Backups main, BackupLocation location, ExternalAccess access, Cancellation cancellation) {
        addingToServer.lock();
        try (BackupRepository repository = new BackupRepository(env, location, access, cancellation)) {
            if (repository.backups().isEmpty()) {
                addToServer(main, location, access, cancellation);
            }
        } finally {
            addingToServer.unlock();
        }
    }

    /** Adds a backup of this database to its place in the repository of its server. */
    private BackupInfo addToServer(
            Backups main, BackupLocation location, ExternalAccess access, Cancellation cancellation) {
        addingToServer.lock();
        try (BackupJob job = start(location, access, cancellation);
                Pin pin = sorts.stores().pin()) {
            claim(job.repository);
            job.repository.lock(main.nodeId.get()); // Retention has the same, so neither waits after a crash.
            long nowMicros = DateTimes.toMicros(env.clock().now());
            return new BackupWriter(job).backUp(pipeline.confirmedState(), ownerId(), nowMicros, List.of());
        } finally {
            addingToServer.unlock();
        }
    }

    /** Applies a policy to the main database, and keeps of the others what its remaining backups need. */
    private void expire(BackupJob job, RetentionPolicy retention) {
        claim(job.repository); // A recovered cluster may have taken over during the backup.
        Duration age = retention.age();
        BackupInfo oldest = job.repository.expire(
                retention.versions(), age == null ? null : env.clock().now().minus(age));
        Instant since = DateTimes.toInstant(oldest.createdMicros());
        for (String oid : job.repository.databases()) {
            try (BackupRepository part = job.repository.openDatabase(oid)) {
                List<BackupInfo> backups = part.backups();
                if (backups.isEmpty()) {
                    continue; // The first backup may be in progress.
                }
                if (backups.get(backups.size() - 1).createdMicros() < oldest.createdMicros()
                        && !listedIn(pipeline.confirmed()).containsKey(Long.parseLong(oid))
                        && !job.databasesOf(oldest).containsKey(oid)) {
                    part.deleteAll();
                } else {
                    part.lock(nodeId.get());
                    part.expire(1, since);
                }
            }
        }
    }

    /** Throws BACKUP_TARGET_NOT_EMPTY unless this database in a directory could write to a repository. */
    void requireAvailable(BackupRepository repository) {
        repository.requireAvailable(ownerId(), Objects.requireNonNull(archiver), pipeline.position());
    }

    /** Returns whether this node is a follower, and a repository has its cluster's stamp of a commit after a CSN. */
    boolean lagsBehind(BackupRepository repository, long csn) {
        LogPosition position = pipeline.position();
        return position != null && !pipeline.isLeader() && repository.hasStampAfter(position.clusterId(), csn);
    }

    /** Prepares to write to a repository. Throws BACKUP_TARGET_NOT_EMPTY. */
    void claim(BackupRepository repository) {
        repository.claim(ownerId(), archiver, pipeline.position());
    }

    /** Returns the backups in a repository, oldest first. A backup with a damaged descriptor has no sizes. */
    public List<BackupInfo> list(BackupLocation location, ExternalAccess access, Cancellation cancellation) {
        try (BackupRepository repository = new BackupRepository(env, location, access, cancellation)) {
            repository.unlock(ownerId(), false);
            List<BackupInfo> backups = new ArrayList<>();
            for (BackupInfo backup : repository.backups()) {
                try {
                    backups.add(repository.read(backup).info());
                } catch (TarnException e) {
                    FileErrors.requireDamage(e);
                    backups.add(backup);
                }
            }
            return backups;
        }
    }

    /** Verifies every backup in a repository, and the continuity of its archive. Throws BACKUP_NOT_FOUND. */
    public List<CheckResult> check(BackupLocation location, ExternalAccess access, Cancellation cancellation) {
        try (BackupJob job = start(location, access, cancellation)) {
            job.repository.unlock(ownerId(), false);
            return new RepositoryCheck(job).check(archiver, oid -> archiverOf(Long.parseLong(oid)));
        }
    }

    private @Nullable Archiver archiverOf(long oid) {
        DatabaseDef database = listedIn(pipeline.confirmed()).get(oid);
        try {
            Backups other = database == null ? null : otherDatabases.apply(database);
            return other == null ? null : other.archiver;
        } catch (TarnException e) {
            return null; // An unavailable database has no commits to archive.
        }
    }

    /**
     * Creates a new database from the repository of any database. An incomplete restore cannot be opened.
     *
     * @param directory a directory that is empty or does not exist
     * @param warnings receives a message for each database of the server that is missing or may be incomplete
     * @return the last commit in the new database, which is durable
     * @throws TarnException BACKUP_NOT_FOUND, BACKUP_TARGET_NOT_EMPTY, RECOVERY_TARGET_UNREACHABLE,
     *     INVALID_ENCRYPTION_KEY or FILE_CORRUPTED
     */
    public CommitPoint restore(
            BackupLocation location,
            RecoveryTarget target,
            String directory,
            EncryptionChange change,
            Consumer<String> warnings,
            ExternalAccess access,
            Cancellation cancellation) {
        Path path = access.directoryToWrite(directory, env.files());
        Encryption own = env.files().encryption();
        if (own == null && change == EncryptionChange.ADD) {
            throw Encryption.invalidKey("database \"" + path + "\"", null);
        }
        try (BackupJob job = start(location, access, cancellation)) {
            job.repository.unlock(ownerId(), change == EncryptionChange.ADD);
            Env copyEnv =
                    KeyFile.forCopy(env, path, own == null || change == EncryptionChange.REMOVE ? null : own.key());
            return new Restore(job).restore(target, path, copyEnv, warnings);
        }
    }

    /** Creates a database in an empty directory from a pinned version. The two share keys and, if possible, runs. */
    public void copy(DatabaseVersion version, Path directory, Cancellation cancellation) {
        FileSystem files = env.files();
        DatabaseVersion forked = BackupWriter.withFixedLayers(version);
        Set<Run> shared = new HashSet<>();
        NamedStore.allOf(forked).forEach(named -> shared.addAll(named.store().runs()));
        DatabaseFiles.createCopy(env, directory, copy -> {
            StoreManager stores =
                    StoreManager.inDirectory(files, StorageOptions.defaults(), copy.checkpointDirectory(), null);
            CheckpointStore checkpoints = CheckpointStore.open(files, stores.directory(), copy.databaseId());
            try {
                for (Run run : shared) {
                    stores.directory().reserveNumber(run.number());
                    Path link = copy.checkpointDirectory().resolve(run.path().getFileName());
                    if (!tryLink(files, run.path(), link)) {
                        DirectoryStore.copyFile(files, run.path(), files, link, true, cancellation);
                    }
                }
                long inlineBytes =
                        BackupWriter.inlineBytes(NamedStore.allOf(forked).size());
                checkpoints.write(
                        NamedStore.replaceAll(
                                forked,
                                named -> stores.diskSpaceOf(named)
                                        .export(named.store(), inlineBytes, cancellation::throwIfCancelled)),
                        Recovery.standaloneProperties(forked, new TransactionOutcomes()));
                return forked.csn();
            } finally {
                stores.directory().close(checkpoints.neededRuns());
            }
        });
    }

    private static boolean tryLink(FileSystem files, Path run, Path link) {
        try {
            // On Windows, neither database could delete a shared run while the other has it open.
            return files.canDeleteOpenFiles() && files.link(run, link);
        } catch (TarnException e) {
            return false; // The file system may lack hard links.
        }
    }

    /** Returns the bytes that the running operations have copied or verified, or null if there are none. */
    public @Nullable Long doneBytes() {
        return jobs.stream().map(job -> job.doneBytes.get()).reduce(Long::sum).orElse(null);
    }

    /** Returns an upper bound on {@link #doneBytes} as far as it is known, or null if there are none. */
    public @Nullable Long totalBytes() {
        return jobs.stream().map(job -> job.totalBytes.get()).reduce(Long::sum).orElse(null);
    }
}
