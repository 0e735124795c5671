package org.tarndb.txn.backup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.DirectoryLineage;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.journal.JournalReader;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.recovery.RecoveredDatabase;

/**
 * The copying of committed journal records to the repository that the {@code archive} property names. Records are
 * first <em>sealed</em> in a durable local file, which a background thread then uploads. The property of a server's main
 * database also applies to its other databases. Thread-safe.
 */
public final class Archiver implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(Archiver.class.getName());
    private static final long DEFAULT_INTERVAL_MICROS = TimeUnit.SECONDS.toMicros(10);
    private static final long MIN_INTERVAL_MICROS = TimeUnit.MILLISECONDS.toMicros(100);
    private static final long MAX_INTERVAL_MICROS = TimeUnit.DAYS.toMicros(1);
    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    final ExternalAccess access;
    final DatabaseFiles database;
    public final DirectoryLineage lineage;

    /** The lineage that all nodes share, or null if the database is not replicated. */
    final @Nullable Lineage cluster;

    private final Env env;
    private final FileSystem files;
    private final Supplier<Backups> backups;
    private final Path unsealed;

    /** The archiver of the server's main database, or null if this is that database. */
    private final @Nullable Archiver main;

    /** The last CSN to take from the local journal. A cluster node receives later records through {@link #append}. */
    private final long journalEndCsn;

    /** The sizes of the sealed files that have not been uploaded. */
    private final Map<ArchiveFile, Long> pending = new ConcurrentHashMap<>();

    private final LongAdder failures = new LongAdder();
    private final Cancellation cancellation = new Cancellation();

    @GuardedBy("this")
    private ArchiveFile.@Nullable Writer writer;

    /** The error by which a cluster node lost appended records, which only a restart delivers again. */
    @GuardedBy("this")
    private @Nullable TarnException lostRecords;

    /** The last commit that is sealed or needs no archiving. Written under the monitor. */
    private volatile CommitPoint sealed;

    private volatile DatabaseVersion confirmed;
    private volatile boolean enabled;

    /** Whether the server was archiving at the last commit. Written under the commit latch. */
    private volatile boolean inherited;

    private volatile Threads.@Nullable Handle thread;
    private volatile Signal wake = new Signal();
    private volatile boolean closed;
    private volatile @Nullable TarnException lastError;

    /** The policy of a connection that has backed up to the archive's location. */
    private record Grant(BackupLocation location, ExternalAccess access) {}

    private volatile @Nullable Grant grant;

    /** The errors of the server's other databases, if this is the main one. */
    private final Map<Archiver, TarnException> otherErrors = new ConcurrentHashMap<>();

    /** The location that the database has written, or had when it was opened. It cannot be empty. */
    private volatile @Nullable BackupLocation established;

    // Confined to the thread.
    private final Map<BackupLocation, BackupRepository> repositories = new HashMap<>();

    /** The last commit that was uploaded to each open repository, if a restore could reach it. */
    private final Map<BackupLocation, CommitPoint> verified = new HashMap<>();

    /** The last commit that was uploaded to each repository with a gap. */
    private final Map<BackupLocation, CommitPoint> unreachable = new HashMap<>();

    /** The server's location for which {@link #joinServer} has last succeeded. */
    private @Nullable BackupLocation joined;

    /**
     * Creates an archiver that resumes at the database's checkpoint.
     *
     * @param backups supplies the database's backup service, which is created later
     */
    public Archiver(
            Env env,
            RecoveredDatabase stored,
            DirectoryLineage lineage,
            @Nullable Lineage cluster,
            ExternalAccess access,
            Supplier<Backups> backups,
            @Nullable Archiver main) {
        this.lineage = lineage;
        this.cluster = cluster;
        this.main = main;
        this.env = env;
        this.files = env.files();
        this.database = stored.files();
        this.access = access;
        this.backups = backups;
        this.unsealed = database.archiveDirectory().resolve("unsealed");
        this.confirmed = stored.recovered().state().version();
        this.enabled = hasArchive(confirmed);
        this.established = BackupLocation.ofArchive(confirmed.catalog());
        this.journalEndCsn = cluster != null ? confirmed.csn() : Long.MAX_VALUE;
        this.sealed = CommitPoint.of(
                stored.checkpoints().latest().map(Checkpoint::version).orElseGet(DatabaseVersion::empty));
        for (Path path : files.list(database.archiveDirectory())) {
            ArchiveFile.parse(String.valueOf(path.getFileName())).ifPresent(this::addPending);
        }
    }

    private Path pathOf(ArchiveFile file) {
        return database.archiveDirectory().resolve(file.name());
    }

    private void addPending(ArchiveFile file) {
        files.status(pathOf(file)).ifPresent(status -> pending.put(file, status.sizeBytes()));
    }

    /** Returns the file that exists while a database has records that it has failed to upload. */
    static Path stoppedMarker(Path directory) {
        return directory.resolve("tarn.unarchived");
    }

    private static boolean hasArchive(DatabaseVersion version) {
        return version.catalog().property(DatabaseProperty.ARCHIVE) != null;
    }

    private boolean isEnabled(DatabaseVersion version) {
        return hasArchive(version) || (main != null && main.enabled);
    }

    private @Nullable BackupLocation serverLocation() {
        return main == null ? null : BackupLocation.ofArchive(main.confirmed.catalog());
    }

    private BackupLocation within(BackupLocation server) {
        return server.ofDatabase(String.valueOf(database.directory().getFileName()));
    }

    private List<BackupLocation> locations(@Nullable BackupLocation server) {
        List<BackupLocation> locations = new ArrayList<>();
        BackupLocation own = BackupLocation.ofArchive(confirmed.catalog());
        if (own != null) {
            locations.add(own);
        }
        if (server != null) {
            locations.add(within(server));
        }
        return locations;
    }

    /** Resumes an archive that the opening connection may not write, once another connection has backed up to it. */
    void onBackup(BackupRepository repository, BackupLocation location, ExternalAccess allowing) {
        BackupLocation own = BackupLocation.ofArchive(confirmed.catalog());
        TarnException error = lastError;
        if (own != null
                && error != null
                && repository.isAt(own)
                && Objects.equals(own.objectStore(), location.objectStore())) {
            grant = error.code() == ErrorCode.INSUFFICIENT_PRIVILEGE ? new Grant(own, allowing) : grant;
            wake.set();
        }
    }

    /** Repeats the failed attempts of all databases, because a complete backup ends a gap. */
    void afterBackup() {
        if (lastError != null) {
            wake.set();
        }
        otherErrors.keySet().forEach(other -> other.wake.set());
    }

    private ExternalAccess accessTo(BackupLocation location) {
        BackupLocation server = serverLocation();
        if (main != null && server != null && (location.equals(server) || location.equals(within(server)))) {
            return main.accessTo(server);
        }
        Grant granted = grant;
        return granted != null && granted.location.equals(location) ? granted.access : access;
    }

    /** Returns false if the database is known to lack a commit. The records of uploaded files are not available. */
    synchronized boolean mayHave(CommitPoint commit) {
        DatabaseVersion version = confirmed;
        if (commit.csn() >= version.csn()) {
            return commit.equals(CommitPoint.of(version));
        }
        if (commit.csn() > sealed.csn() && isEnabled(version)) {
            seal(version);
        }
        SortFiles temporary = SortFiles.in(files, database.temporaryDirectory(), "archive-");
        for (ArchiveFile file : pending.keySet()) {
            if (file.spans(commit.csn())) {
                try (ArchiveFile.Reader reader =
                        new ArchiveFile.Reader(file, files.open(pathOf(file), OpenMode.READ), temporary)) {
                    if (!reader.seek(backups.get().ownerId(), commit)) {
                        return false;
                    }
                }
            }
        }
        return commit.csn() != sealed.csn() || commit.equals(sealed);
    }

    /** Returns why this database cannot archive to a repository, or null if it can or does not try to. */
    @Nullable
    TarnException failureAt(BackupRepository repository) {
        for (BackupLocation location : locations(serverLocation())) {
            if (repository.isAt(location)) {
                try {
                    location.authorize(accessTo(location), files);
                    backups.get().requireAvailable(repository);
                    Long csn = archivedCsn();
                    // A node of a cluster also counts the records that it leaves to the others.
                    if (csn != null && journalEndCsn == Long.MAX_VALUE && csn > repository.lastCsn()) {
                        return FileErrors.corrupted("the location lacks the commits up to CSN " + csn);
                    }
                    // The caller finds a gap itself, unless a backup has just made it harmless.
                    TarnException error = lastError;
                    return error == null || error.code() == ErrorCode.RECOVERY_TARGET_UNREACHABLE ? null : error;
                } catch (TarnException e) {
                    return e;
                }
            }
        }
        return null;
    }

    /** Receives each confirmed version under the commit latch, and starts the thread once it has work. */
    public void onConfirmed(DatabaseVersion version) {
        Catalog previous = confirmed.catalog();
        boolean changed = previous != version.catalog()
                && (!previous.properties().equals(version.catalog().properties())
                        // The archives of the other databases may be about to refer to a new role.
                        || previous.access().shared().version()
                                != version.catalog().access().shared().version());
        enabled = changed ? hasArchive(version) : enabled;
        boolean inherits = main != null && main.enabled;
        changed |= inherits != inherited;
        inherited = inherits;
        confirmed = version;
        if (thread == null && !closed && (enabled || inherits || !pending.isEmpty())) {
            try {
                thread = env.threads().start("tarn-archive", this::run);
            } catch (OutOfMemoryError e) {
                return; // The process may be out of threads, which must not block commits. The next one retries.
            }
        } else if (changed) {
            wake.set();
        }
    }

    /**
     * Adds the records of a committed log entry. A cluster node calls this before it applies the entry to its confirmed
     * version.
     *
     * @param records passes each CSN and record to its argument
     * @throws TarnException DISK_FULL or IO_ERROR, after which the node must stop
     */
    public void append(Consumer<BiConsumer<Long, JournalRecord>> records) {
        DatabaseVersion before = confirmed;
        if (isEnabled(before)) {
            append(CommitPoint.of(before), records);
        }
    }

    private synchronized void append(CommitPoint previous, Consumer<BiConsumer<Long, JournalRecord>> records) {
        write(() -> {
            copyJournal(previous.csn());
            if (!previous.equals(lastWritten())) {
                finishFile(); // Archiving was off, or the node has copied the database from a peer.
                sealed = previous;
            }
            records.accept(writer()::add);
        });
    }

    private synchronized CommitPoint lastWritten() {
        return writer == null ? sealed : writer.last();
    }

    /** Makes the records up to a confirmed version independent of the journal. Throws DISK_FULL or IO_ERROR. */
    public void beforeCheckpoint(DatabaseVersion version) {
        seal(version);
        wake.set();
    }

    private synchronized void seal(DatabaseVersion version) {
        write(() -> {
            boolean isOn = isEnabled(version);
            if (isOn) {
                copyJournal(version.csn());
            }
            finishFile();
            if (!isOn && version.csn() > sealed.csn()) {
                sealed = CommitPoint.of(version);
            }
        });
    }

    /** Runs an action. After a failure, discards the unsealed file, which may have lost data. */
    private synchronized void write(Runnable action) {
        if (lostRecords != null) {
            throw lostRecords.wrap(lostRecords.code(), lostRecords.primaryMessage());
        }
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            TarnException error = describe(e);
            lostRecords = journalEndCsn == Long.MAX_VALUE ? null : error;
            discardWriter();
            throw error;
        }
    }

    private static TarnException describe(Throwable cause) {
        return cause instanceof TarnException known
                ? known
                : new TarnException(ErrorCode.INTERNAL_ERROR, "archiving failed: " + cause, cause);
    }

    private synchronized void discardWriter() {
        try (ArchiveFile.Writer discarded = writer) {
            writer = null;
        }
    }

    private synchronized void copyJournal(long confirmedCsn) {
        long lastCsn = Math.min(confirmedCsn, journalEndCsn);
        if (writer != null || sealed.csn() >= lastCsn) {
            return;
        }
        try (JournalReader journal = JournalReader.open(files, database.journalFiles(), sealed.csn())) {
            ArchiveFile.Writer output = writer();
            while (output.last().csn() < lastCsn) {
                if (!journal.next()) {
                    throw FileErrors.corrupted("journal ends before confirmed CSN " + lastCsn);
                }
                output.add(journal.csn(), journal.record());
            }
        }
    }

    private synchronized ArchiveFile.Writer writer() {
        if (writer == null) {
            files.createDirectories(database.archiveDirectory());
            files.syncDirectory(database.directory()); // A killed process may have created the subdirectory.
            if (files.exists(unsealed)) {
                files.delete(unsealed);
            }
            writer = new ArchiveFile.Writer(
                    files.open(unsealed, OpenMode.CREATE), backups.get().ownerId(), sealed);
        }
        return writer;
    }

    private synchronized void finishFile() {
        if (writer != null) {
            ArchiveFile file = writer.finish();
            discardWriter();
            files.rename(unsealed, pathOf(file));
            files.syncDirectory(database.archiveDirectory());
            addPending(file);
            sealed = file.last();
        }
    }

    private void run() {
        boolean lastRound;
        do {
            lastRound = closed;
            try {
                archive();
                lastError = null;
            } catch (RuntimeException | Error e) {
                LOGGER.log(
                        System.Logger.Level.DEBUG,
                        "Could not archive journal records; keeping them for the next attempt",
                        e);
                lastError = describe(e);
                failures.increment();
                closeRepositories();
            }
            markStopped();
            reportToMain(closed ? null : lastError);
            if (!closed) {
                env.waits().awaitUninterruptibly(wake, nextDeadlineNanos());
            }
        } while (!lastRound);
        closeRepositories();
    }

    private void reportToMain(@Nullable TarnException error) {
        if (main != null && error != null && main.enabled) {
            main.otherErrors.put(this, error);
        } else if (main != null) {
            main.otherErrors.remove(this);
        }
    }

    private void markStopped() {
        TarnException error = lastError;
        Long csn = archivedCsn();
        boolean stopped = error != null && csn != null && csn < confirmed.csn();
        Path marker = stoppedMarker(database.directory());
        try {
            if (stopped && !files.exists(marker)) {
                LOGGER.log(
                        System.Logger.Level.WARNING,
                        "Archiving of \"{0}\" has stopped: {1}",
                        database.directory(),
                        Objects.requireNonNull(error).primaryMessage());
                files.open(marker, OpenMode.CREATE).close();
            } else if (!stopped && files.exists(marker)) {
                files.delete(marker);
            }
        } catch (TarnException | OutOfMemoryError e) {
            // The next round tries again.
        }
    }

    private long nextDeadlineNanos() {
        String interval = confirmed.catalog().property(DatabaseProperty.ARCHIVE_INTERVAL);
        if (interval == null && main != null) {
            interval = main.confirmed.catalog().property(DatabaseProperty.ARCHIVE_INTERVAL);
        }
        long micros = interval == null
                ? DEFAULT_INTERVAL_MICROS
                : ((Interval) SqlType.INTERVAL.parse(interval, ZoneOffset.UTC)).toMicros();
        return isEnabled(confirmed) || inherited
                ? env.clock()
                        .deadlineAfter(TimeUnit.MICROSECONDS.toNanos(
                                Math.max(MIN_INTERVAL_MICROS, Math.min(MAX_INTERVAL_MICROS, micros))))
                : Waits.NO_DEADLINE;
    }

    private void archive() {
        wake = new Signal();
        try {
            seal(confirmed);
        } finally {
            upload(); // Even after a failure, because it frees the space that sealing needs.
        }
    }

    private void upload() {
        // In this order, the files predate a version in which archiving is off.
        List<ArchiveFile> batch = pending.keySet().stream()
                .sorted(Comparator.comparingLong(file -> file.previous().csn()))
                .toList();
        BackupLocation server = serverLocation();
        List<BackupLocation> locations = locations(server);
        if (!locations.containsAll(repositories.keySet())) {
            closeRepositories();
        }
        if (locations.isEmpty() && !batch.isEmpty()) {
            LOGGER.log(System.Logger.Level.WARNING, "Archiving is off; deleting {0} pending files", batch.size());
            batch.forEach(this::forget);
        }
        long csn = confirmed.csn();
        TarnException failure = null;
        for (int i = 0; i < locations.size(); i++) {
            boolean isLast = i == locations.size() - 1;
            try {
                if (isLast
                        && server != null
                        && (!server.equals(joined)
                                || (!batch.isEmpty()
                                        && repository(within(server)).isEmpty()))) {
                    joinServer(server);
                }
                upload(batch, locations.get(i), isLast && failure == null);
            } catch (TarnException e) {
                if (e.code() == ErrorCode.BACKUP_TARGET_NOT_EMPTY
                        && backups.get().lagsBehind(repository(locations.get(i)), csn)) {
                    return; // The node may have missed an election. In a clone, the leader reports the error.
                }
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        unreachable.keySet().retainAll(locations);
        if (!unreachable.isEmpty()) {
            String address = unreachable.keySet().iterator().next().address();
            throw new TarnException(
                            ErrorCode.RECOVERY_TARGET_UNREACHABLE,
                            "archive in \"" + address + "\" has a gap after the newest backup")
                    .withHint("Create a new backup.");
        }
    }

    private void requireMounted(BackupLocation location, BackupRepository repository) {
        if (location.equals(established) && repository.isEmpty()) {
            throw FileErrors.corrupted("archive location \"" + repository.address + "\" is empty")
                    .withHint("Mount its volume, or create a new backup there.");
        }
    }

    /** Backs up a database that is younger than the server's backups, because its records need a starting point. */
    private void joinServer(BackupLocation server) {
        Backups owner = Objects.requireNonNull(main).backups.get();
        try (BackupRepository root = new BackupRepository(env, server, accessTo(server), cancellation)) {
            main.requireMounted(server, root);
            owner.claim(root);
            if (!root.backups().isEmpty()) {
                backups.get().joinServer(owner, within(server), accessTo(server), cancellation);
            }
        }
        joined = server;
    }

    private BackupRepository repository(BackupLocation location) {
        return repositories.computeIfAbsent(
                location, key -> new BackupRepository(env, key, accessTo(key), cancellation));
    }

    private void upload(List<ArchiveFile> batch, BackupLocation location, boolean thenForget) {
        BackupRepository repository = repository(location);
        boolean continues = false;
        if (!batch.isEmpty()) {
            location.authorize(accessTo(location), files);
            requireMounted(location, repository);
            backups.get().claim(repository);
            established = location.equals(BackupLocation.ofArchive(confirmed.catalog())) ? location : established;
            CommitPoint previous = verified.remove(location);
            continues = previous != null
                    && repository.lastArchived().filter(previous::isWithin).isPresent()
                    && batch.get(0).previous().equals(previous);
        }
        for (ArchiveFile file : batch) {
            repository.store.putFile(file.key(), pathOf(file));
            if (file.equals(batch.get(batch.size() - 1))) {
                repository.markArchived(file.last());
            }
            if (thenForget) {
                forget(file);
            }
        }
        if (!batch.isEmpty()) {
            verify(location, batch.get(batch.size() - 1).last(), continues);
        } else if (unreachable.containsKey(location)) {
            verify(location, unreachable.get(location), false);
        }
    }

    /** Reports a repository that has lost records, as by a return to an earlier state, until it has a new backup. */
    private void verify(BackupLocation location, CommitPoint last, boolean continues) {
        BackupRepository repository = repository(location);
        if (continues || repository.reaches(last.csn())) {
            unreachable.remove(location);
            verified.put(location, last);
        } else {
            unreachable.put(location, last);
        }
    }

    private synchronized void forget(ArchiveFile file) {
        files.delete(pathOf(file));
        pending.remove(file);
    }

    private void closeRepositories() {
        List<BackupRepository> open = List.copyOf(repositories.values());
        repositories.clear();
        verified.clear();
        open.forEach(BackupRepository::close);
    }

    /** Returns the CSN up to which this node has uploaded its records, or null if archiving is off. */
    public @Nullable Long archivedCsn() {
        long csn = sealed.csn();
        for (ArchiveFile file : pending.keySet()) {
            csn = Math.min(csn, file.previous().csn());
        }
        return isEnabled(confirmed) ? csn : null;
    }

    /** Returns the size of the sealed files that have not been uploaded. */
    public long pendingBytes() {
        return pending.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the error of the most recent attempt or, in a main database, that of any other one. Null if there is none. */
    public @Nullable TarnException lastError() {
        TarnException error = lastError;
        return error != null ? error : otherErrors.values().stream().findAny().orElse(null);
    }

    public void registerMetrics(Metrics metrics) {
        metrics.gauge("archive.pending", Metrics.BYTES, "Journal records that await upload", this::pendingBytes);
        metrics.counter("archive.failures", "attempts", "Failed attempts to archive", failures::sum);
    }

    /** Makes a last attempt to upload the confirmed records. Those that remain are uploaded after the next open. */
    @Override
    public void close() {
        closed = true;
        wake.set();
        Threads.Handle running = thread;
        if (running != null
                && !env.waits()
                        .awaitUninterruptibly(running.ended(), env.clock().deadlineAfter(CLOSE_TIMEOUT_NANOS))) {
            cancellation.cancel(new TarnException(ErrorCode.DATABASE_CLOSED, "database is closed"));
            env.waits().awaitUninterruptibly(running.ended());
        }
        discardWriter();
    }
}
