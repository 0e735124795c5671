package org.tarndb.txn.backup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Comparator;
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
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.recovery.RecoveredDatabase;

/**
 * The copying of committed journal records to the repository that the {@code archive} property names. Records are
 * first <em>sealed</em> in a durable local file, which a background thread then uploads. Thread-safe.
 */
public final class Archiver implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(Archiver.class.getName());
    private static final long DEFAULT_INTERVAL_MICROS = TimeUnit.SECONDS.toMicros(10);
    private static final long MIN_INTERVAL_MICROS = TimeUnit.MILLISECONDS.toMicros(100);
    private static final long MAX_INTERVAL_MICROS = TimeUnit.DAYS.toMicros(1);
    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    final ExternalAccess access;
    final DatabaseFiles database;

    private final Env env;
    private final FileSystem files;
    private final Supplier<Backups> backups;
    private final Path unsealed;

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
    private volatile Threads.@Nullable Handle thread;
    private volatile Signal wake = new Signal();
    private volatile boolean closed;
    private volatile @Nullable TarnException lastError;

    // Confined to the thread.
    private @Nullable BackupRepository repository;
    private @Nullable BackupLocation repositoryLocation;

    /**
     * Creates an archiver that resumes at the database's checkpoint.
     *
     * @param backups supplies the database's backup service, which is created later
     */
    public Archiver(
            Env env, RecoveredDatabase stored, boolean replicated, ExternalAccess access, Supplier<Backups> backups) {
        this.env = env;
        this.files = env.files();
        this.database = stored.files();
        this.access = access;
        this.backups = backups;
        this.unsealed = database.archiveDirectory().resolve("unsealed");
        this.confirmed = stored.recovered().state().version();
        this.enabled = isEnabled(confirmed);
        this.journalEndCsn = replicated ? confirmed.csn() : Long.MAX_VALUE;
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

    private static boolean isEnabled(DatabaseVersion version) {
        return version.catalog().property(DatabaseProperty.ARCHIVE) != null;
    }

    /** Receives each confirmed version under the commit latch, and starts the thread once it has work. */
    public void onConfirmed(DatabaseVersion version) {
        Catalog previous = confirmed.catalog();
        boolean changed = previous != version.catalog()
                && !previous.properties().equals(version.catalog().properties());
        enabled = changed ? isEnabled(version) : enabled;
        confirmed = version;
        if (thread == null && !closed && (enabled || !pending.isEmpty())) {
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
            if (isEnabled(version)) {
                copyJournal(version.csn());
            }
            finishFile();
            if (!isEnabled(version) && version.csn() > sealed.csn()) {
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
                closeRepository();
            }
            if (!closed) {
                env.waits().awaitUninterruptibly(wake, nextDeadlineNanos());
            }
        } while (!lastRound);
        closeRepository();
    }

    private long nextDeadlineNanos() {
        String interval = confirmed.catalog().property(DatabaseProperty.ARCHIVE_INTERVAL);
        long micros = interval == null
                ? DEFAULT_INTERVAL_MICROS
                : ((Interval) SqlType.INTERVAL.parse(interval, ZoneOffset.UTC)).toMicros();
        return isEnabled(confirmed)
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
        BackupLocation location = BackupLocation.ofArchive(confirmed.catalog());
        if (!Objects.equals(location, repositoryLocation)) {
            closeRepository();
        }
        if (location == null && !batch.isEmpty()) {
            LOGGER.log(System.Logger.Level.WARNING, "Archiving is off; deleting {0} pending files", batch.size());
        } else if (location != null && repository == null) {
            repository = new BackupRepository(env, location, access, cancellation);
            repositoryLocation = location;
        }
        if (repository != null && location != null && !batch.isEmpty()) {
            location.authorize(access, files);
            backups.get().claim(repository);
        }
        for (ArchiveFile file : batch) {
            if (repository != null) {
                repository.store.putFile(file.key(), pathOf(file));
                if (file.equals(batch.get(batch.size() - 1))) {
                    repository.markArchived(file.last());
                }
            }
            forget(file);
        }
    }

    private synchronized void forget(ArchiveFile file) {
        files.delete(pathOf(file));
        pending.remove(file);
    }

    private void closeRepository() {
        try (BackupRepository open = repository) {
            repository = null;
            repositoryLocation = null;
        }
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

    /** Returns the error of the most recent attempt, or null if it succeeded. */
    public @Nullable TarnException lastError() {
        return lastError;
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
