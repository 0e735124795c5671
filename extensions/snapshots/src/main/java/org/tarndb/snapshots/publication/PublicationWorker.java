package org.tarndb.snapshots.publication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.snapshot.PublicationService;
import org.tarndb.txn.snapshot.PublicationStatus;
import org.tarndb.txn.snapshot.PublicationStatus.LastRun;
import org.tarndb.txn.snapshot.PublicationStatus.State;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;

/**
 * The background thread that runs one publication on its schedule.
 *
 * <p>The first run starts immediately. Each later run is due one interval after the start of the last successful run.
 * Any thread may alter or stop the worker, which cancels the current run unless it has already claimed its versions.
 */
final class PublicationWorker {
    private static final long COLLECTION_INTERVAL_NANOS = TimeUnit.DAYS.toNanos(1);

    private final SourceDatabase database;
    private final Env env;
    private final ExternalAccess access;
    private final Supplier<DatabaseVersion> confirmed;
    private final PublicationBackend backend;
    private final Publisher publisher;

    @GuardedBy("this")
    private PublicationDef definition;

    @GuardedBy("this")
    private List<TableDef> tables;

    /** Set when the publication is altered, dropped or stopped. */
    @GuardedBy("this")
    private Signal changed = new Signal();

    @GuardedBy("this")
    private boolean dropped;

    @GuardedBy("this")
    private boolean stopped;

    @GuardedBy("this")
    private Cancellation running = new Cancellation();

    private final StatusTracker tracker;

    /** The last published version. This field and the following ones are confined to the worker thread. */
    private Publisher.@Nullable Published published;

    private @Nullable PublicationDef publishedDefinition;

    /** The start time of the last successful run that visited the location. */
    private long lastVisitNanos;
    /** The start time of the last successful run. */
    private long lastStartNanos;

    private boolean hasRun;

    /** The time of the next orphan collection, which runs rarely because it lists all files. */
    private long nextCollectionNanos;

    PublicationWorker(
            PublicationService.Source source,
            PublicationBackend backend,
            Publisher publisher,
            PublicationDef definition,
            List<TableDef> tables) {
        this.database = SourceDatabase.of(source, true);
        this.env = source.env();
        this.access = source.access();
        this.confirmed = source.confirmed();
        this.backend = backend;
        this.publisher = publisher;
        this.definition = definition;
        this.tables = tables;
        this.nextCollectionNanos = env.clock().nanoTime();
        this.tracker = new StatusTracker(env.clock(), definition);
    }

    /** Starts the thread, which calls {@code onExit} just before it exits. */
    void start(Threads threads, String database, Consumer<PublicationWorker> onExit) {
        threads.start("tarn-publication-" + definition().name() + " of " + database, () -> {
            run();
            onExit.accept(this);
        });
    }

    private synchronized PublicationDef definition() {
        return definition;
    }

    PublicationStatus status() {
        return tracker.status();
    }

    /** Applies a new definition. An unchanged definition does not disturb the current run. */
    synchronized void change(PublicationDef newDefinition, List<TableDef> newTables) {
        tables = newTables;
        if (!newDefinition.equals(definition)) {
            boolean retryNow = isResumed(definition, newDefinition) || hasNewDestination(definition, newDefinition);
            definition = newDefinition;
            interrupt("publication \"" + newDefinition.name() + "\" was altered");
            if (retryNow) {
                tracker.resetFailures();
            }
        }
    }

    private static boolean isResumed(PublicationDef before, PublicationDef after) {
        return before.paused() && !after.paused();
    }

    /** Returns whether the location or options changed, in which case earlier failures may not recur. */
    private static boolean hasNewDestination(PublicationDef before, PublicationDef after) {
        return !before.location().equals(after.location()) || !before.options().equals(after.options());
    }

    /** Cancels the current run. The worker then deletes the publication's manifest store rows and exits. */
    synchronized void drop() {
        dropped = true;
        tracker.markDropped(); // visible immediately, even while the current run winds down
        interrupt("publication \"" + definition.name() + "\" was dropped");
    }

    /** Asks the worker to exit, without waiting for a store request that is in flight. */
    synchronized void stop(String reason) {
        stopped = true;
        interrupt(reason);
    }

    @GuardedBy("this")
    private void interrupt(String reason) {
        running.cancel(new TarnException(ErrorCode.QUERY_CANCELED, reason));
        changed.set();
    }

    /** A consistent copy of the guarded fields, valid until {@code changed} is set. */
    private record Task(
            PublicationDef definition,
            List<TableDef> tables,
            boolean dropped,
            Signal changed,
            Cancellation cancellation) {}

    private synchronized @Nullable Task task() {
        if (stopped) {
            return null;
        }
        if (changed.isSet()) {
            changed = new Signal();
            running = new Cancellation();
        }
        return new Task(definition, tables, dropped, changed, running);
    }

    private void run() {
        boolean unregistered = false;
        for (Task task; !unregistered && (task = task()) != null; ) {
            if (task.dropped()) {
                unregistered = unregister(task);
            } else if (awaitDue(task)) {
                publish(task);
            }
        }
    }

    /** Deletes the manifest store rows. Backs off and returns false if the attempt must be retried. */
    private boolean unregister(Task task) {
        tracker.update(task.definition(), State.DROPPING, Waits.NO_DEADLINE);
        try {
            backend.unregister(call(task), SnapshotLocation.of(task.definition()), task.tables());
            return true;
        } catch (TarnException e) {
            if (e.code() == ErrorCode.FEATURE_NOT_SUPPORTED || e.code() == ErrorCode.INSUFFICIENT_PRIVILEGE) {
                return true; // a retry cannot succeed until the database is reopened with the module or the permission
            }
            tracker.recordFailure(e);
        } catch (RuntimeException | Error e) { // The worker must survive an OutOfMemoryError.
            tracker.recordFailure(
                    new TarnException(ErrorCode.INTERNAL_ERROR, "could not delete manifest store rows: " + e, e));
        }
        long next = env.clock().nanoTime() + Backoff.nanos(tracker.failures(), env.entropy());
        tracker.update(task.definition(), State.DROPPING, next);
        env.waits().awaitUninterruptibly(task.changed(), next);
        return false;
    }

    private SnapshotCall call(Task task) {
        return new SnapshotCall(env, access, tracker::recordWarning, task.cancellation());
    }

    /** Waits until the next run is due. Returns false if the publication was altered, dropped or stopped first. */
    private boolean awaitDue(Task task) {
        PublicationDef publication = task.definition();
        if (publication.paused()) {
            tracker.update(publication, State.PAUSED, Waits.NO_DEADLINE);
            env.waits().awaitUninterruptibly(task.changed());
            return false;
        }
        int failures = tracker.failures();
        long due = dueNanos(publication, failures);
        tracker.update(publication, failures > 0 ? State.RETRYING : State.WAITING, due);
        if (due - env.clock().nanoTime() > 0 && env.waits().awaitUninterruptibly(task.changed(), due)) {
            return false;
        }
        return !task.changed().isSet();
    }

    private long dueNanos(PublicationDef publication, int failures) {
        if (failures > 0) {
            return env.clock().nanoTime() + Backoff.nanos(failures, env.entropy());
        }
        return hasRun
                ? lastStartNanos + TimeUnit.MILLISECONDS.toNanos(publication.everyMillis())
                : env.clock().nanoTime();
    }

    private void publish(Task task) {
        PublicationDef publication = task.definition();
        long nowNanos = env.clock().nanoTime();
        if (!isPublished(publication)) {
            published = null;
        }
        if (published == null || !publication.equals(publishedDefinition) || isExpiryDue(publication, nowNanos)) {
            tracker.update(publication, State.PUBLISHING, Waits.NO_DEADLINE);
            if (!publishLatest(task)) {
                published = null;
                return;
            }
            publishedDefinition = publication;
            lastVisitNanos = nowNanos;
        }
        lastStartNanos = nowNanos;
        hasRun = true;
    }

    private boolean isPublished(PublicationDef publication) {
        return published != null
                && publishedDefinition != null
                && !hasNewDestination(publishedDefinition, publication)
                && publishedDefinition.tableIds().equals(publication.tableIds())
                && isUnchanged(publication, published.version(), confirmed.get());
    }

    /** Returns whether to visit the location of unchanged tables, whose versions and orphans still age. */
    private boolean isExpiryDue(PublicationDef publication, long nowNanos) {
        long ageNanos = TimeUnit.MILLISECONDS.toNanos(publication.keepMillis());
        return nowNanos - nextCollectionNanos >= 0 || (ageNanos > 0 && nowNanos - lastVisitNanos >= ageNanos / 10);
    }

    /** Runs the publication. Returns false if the run failed or was canceled. */
    private boolean publishLatest(Task task) {
        long nowNanos = env.clock().nanoTime();
        boolean collectOrphans = nowNanos - nextCollectionNanos >= 0;
        try {
            publishAndExpire(task.definition(), call(task), collectOrphans ? SnapshotProvider.ORPHAN_AGE : null);
            nextCollectionNanos = collectOrphans ? nowNanos + COLLECTION_INTERVAL_NANOS : nextCollectionNanos;
            return true;
        } catch (TarnException e) {
            if (!task.cancellation().isCancelled()) {
                tracker.recordFailure(e);
            }
        } catch (RuntimeException | Error e) { // The worker must survive an OutOfMemoryError.
            tracker.recordFailure(new TarnException(ErrorCode.INTERNAL_ERROR, "publishing failed: " + e, e));
        }
        return false;
    }

    /**
     * Publishes the latest confirmed version, unless it is unchanged, and expires versions outside the retention policy.
     *
     * @param orphansOlderThan the minimum age of orphan files to delete, or null to keep them
     * @throws TarnException if publishing fails, or if expiry fails after the version was published
     */
    private void publishAndExpire(PublicationDef publication, SnapshotCall call, @Nullable Duration orphansOlderThan) {
        SnapshotLocation location = SnapshotLocation.of(publication);
        long warnings = tracker.status().warnings();
        Instant time = call.env().clock().now();
        Publisher.Published unchanged = published;
        Publisher.Published result = unchanged != null
                ? unchanged
                : publisher.publishLatest(
                        publication.name(), catalog -> tables(publication, catalog), location, null, call);
        long files = 0;
        long rows = 0;
        long bytes = 0;
        Catalog publishedCatalog = result.version().catalog();
        List<TableDef> sources = tables(publication, publishedCatalog);
        for (int i = 0; i < sources.size(); i++) {
            PublishedTable table = result.tables().get(i);
            files += table.files();
            rows += table.rows();
            bytes += table.bytes();
            expire(
                    publication,
                    table,
                    new TableOwner(
                            database,
                            unchanged == null
                                    ? publishedCatalog
                                    : confirmed.get().catalog(),
                            sources.get(i)),
                    call,
                    orphansOlderThan);
        }
        // A warning means that a step is incomplete, so the next run must visit the location even without changes.
        published = tracker.status().warnings() == warnings ? result : null;
        if (unchanged == null) {
            tracker.recordSuccess(new LastRun(time, result.version().csn(), files, rows, bytes));
        }
    }

    private void expire(
            PublicationDef publication,
            PublishedTable table,
            TableOwner owner,
            SnapshotCall call,
            @Nullable Duration orphansOlderThan) {
        if (publication.keepVersions() == 0 && publication.keepMillis() == 0) {
            return;
        }
        RetentionPolicy policy = new RetentionPolicy(
                Math.max(1, publication.keepVersions()),
                publication.keepMillis() == 0 ? null : Duration.ofMillis(publication.keepMillis()));
        backend.expire(call, new SnapshotLocation(table.uri(), publication.options()), policy, orphansOlderThan, owner);
    }

    private static List<TableDef> tables(PublicationDef publication, Catalog catalog) {
        List<TableDef> tables = new ArrayList<>();
        for (long tableId : publication.tableIds()) {
            TableDef table = catalog.table(tableId);
            if (table == null) {
                throw TarnException.internal("publication \"" + publication.name() + "\" refers to a missing table");
            }
            tables.add(table);
        }
        return tables;
    }

    /**
     * Returns whether the published tables are identical in both versions. Comparing references is sufficient because
     * versions share unmodified state.
     */
    private static boolean isUnchanged(PublicationDef publication, DatabaseVersion previous, DatabaseVersion current) {
        for (TableDef table : tables(publication, current.catalog()).stream()
                .flatMap(named -> current.catalog().withPartitions(named).stream())
                .toList()) {
            long tableId = table.id();
            TableVersion before = previous.table(tableId);
            TableVersion after = current.table(tableId);
            if (previous.catalog().table(tableId) != current.catalog().table(tableId)
                    || before == null
                    || after == null
                    || before.rows() != after.rows()) {
                return false;
            }
        }
        return true;
    }

    /** The mutable monitoring state of a worker. Thread-safe. */
    private static final class StatusTracker {
        private final Clock clock;

        @GuardedBy("this")
        private PublicationDef definition;

        @GuardedBy("this")
        private State state = State.WAITING;

        @GuardedBy("this")
        private @Nullable Instant due;

        @GuardedBy("this")
        private @Nullable LastRun last;

        @GuardedBy("this")
        private int failures;

        @GuardedBy("this")
        private @Nullable TarnException error;

        @GuardedBy("this")
        private long warnings;

        @GuardedBy("this")
        private @Nullable String lastWarning;

        StatusTracker(Clock clock, PublicationDef definition) {
            this.clock = clock;
            this.definition = definition;
            this.due = clock.now();
        }

        synchronized PublicationStatus status() {
            return new PublicationStatus(definition, state, last, failures, error, warnings, lastWarning, due);
        }

        synchronized int failures() {
            return failures;
        }

        /** Sets the state and the time of the next run, which is {@link Waits#NO_DEADLINE} if none is scheduled. */
        synchronized void update(PublicationDef publication, State newState, long dueNanos) {
            if (state == State.DROPPING && newState != State.DROPPING) {
                return; // the worker thread has not noticed the drop yet
            }
            definition = publication;
            state = newState;
            due = dueNanos == Waits.NO_DEADLINE
                    ? null
                    : clock.now().plusNanos(Math.max(0, dueNanos - clock.nanoTime()));
        }

        /** Enters the terminal state. */
        synchronized void markDropped() {
            state = State.DROPPING;
            due = null;
        }

        synchronized void recordSuccess(LastRun published) {
            last = published;
            failures = 0;
            error = null;
        }

        synchronized void recordFailure(TarnException reason) {
            failures++;
            error = reason;
        }

        /** Clears the failures so that the next run starts without backoff. */
        synchronized void resetFailures() {
            failures = 0;
            error = null;
        }

        synchronized void recordWarning(String message) {
            warnings++;
            lastWarning = message;
        }
    }

    /** Exponential backoff with jitter for retrying a failed publication. */
    static final class Backoff {
        static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
        static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(5);

        private Backoff() {}

        /**
         * Returns a random delay between half of the nominal delay and the full nominal delay.
         *
         * @param failures the number of consecutive failures, at least 1
         */
        static long nanos(int failures, Entropy entropy) {
            long nominal = failures > 20 ? MAX_NANOS : Math.min(MAX_NANOS, FIRST_NANOS << (failures - 1));
            return nominal / 2 + Long.remainderUnsigned(entropy.nextLong(), nominal / 2 + 1);
        }
    }
}
