package org.tarndb.snapshots.publication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.PublicationService;
import org.tarndb.txn.snapshot.PublicationService.Source;
import org.tarndb.txn.snapshot.PublicationStatus;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RunStatus;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;

/**
 * The scheduler of a database's publications, with one worker per publication in the confirmed catalog.
 *
 * <p>A supervisor thread, started when the first publication appears, starts, updates and stops workers as the catalog
 * changes. Thread-safe.
 */
public final class PublicationScheduler implements PublicationService {
    private static final long TERMINATION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String database;
    private final Env env;
    private final Source source;
    private final PublicationBackend backend;
    private final Publisher publisher;
    private final ThreadScope threads;

    @GuardedBy("this")
    private final Map<Long, PublicationWorker> workers = new TreeMap<>();

    /** Workers of dropped publications that are still deleting their manifest store rows. */
    @GuardedBy("this")
    private final List<PublicationWorker> dropping = new ArrayList<>();

    /** Whether the supervisor thread has been started. Written under the commit latch. */
    private volatile boolean supervised;

    /** The most recently queued catalog. Written under the commit latch. */
    private volatile @Nullable Catalog lastCatalog;

    /** Catalogs awaiting the supervisor, queued so that even a short-lived publication is cleaned up. */
    private final Queue<Catalog> catalogs = new ConcurrentLinkedQueue<>();

    private volatile boolean closed;
    /** Set when a catalog is queued or the scheduler is closed. */
    private volatile Signal changed = new Signal();

    public PublicationScheduler(Source source, PublicationBackend backend) {
        this.database = source.name();
        this.env = source.env();
        this.threads = new ThreadScope(env);
        this.source = source;
        this.backend = backend;
        this.publisher = new Publisher(source, backend);
    }

    @Override
    public void onConfirmed(DatabaseVersion version) {
        Catalog catalog = version.catalog();
        boolean relevant = supervised || !catalog.publications().isEmpty();
        if (relevant && catalog != lastCatalog) {
            catalogs.add(catalog);
            lastCatalog = catalog;
            changed.set();
        }
        if (relevant && !supervised) {
            supervise();
        }
    }

    private void supervise() {
        try {
            threads.start("tarn-publications of " + database, this::run);
            supervised = true;
        } catch (OutOfMemoryError e) {
            supervised = false; // do not fail the commit; the next commit retries
        }
    }

    private void run() {
        while (!closed) {
            env.waits().awaitUninterruptibly(changed);
            changed = new Signal(); // reset before draining so that no wakeup is lost
            for (Catalog catalog; (catalog = catalogs.poll()) != null; ) {
                reconcile(catalog);
            }
        }
    }

    private synchronized void reconcile(Catalog catalog) {
        if (closed) {
            return;
        }
        List<Long> droppedIds = new ArrayList<>(workers.keySet());
        for (PublicationDef publication : catalog.publications().values()) {
            List<TableDef> tables = publication.tableIds().stream()
                    .map(catalog::table)
                    .filter(Objects::nonNull)
                    .toList();
            droppedIds.remove(publication.id());
            PublicationWorker worker = workers.get(publication.id());
            if (worker == null) {
                worker = new PublicationWorker(source, backend, publisher, publication, tables);
                workers.put(publication.id(), worker);
                worker.start(threads, database, this::onWorkerExit);
            } else {
                worker.change(publication, tables);
            }
        }
        for (long id : droppedIds) {
            PublicationWorker worker = workers.remove(id);
            if (worker != null) {
                dropping.add(worker);
                worker.drop();
            }
        }
    }

    private synchronized void onWorkerExit(PublicationWorker worker) {
        dropping.remove(worker);
    }

    @Override
    public synchronized List<PublicationStatus> statuses() {
        return Stream.concat(workers.values().stream(), dropping.stream())
                .map(PublicationWorker::status)
                .sorted(Comparator.comparingLong(status -> status.definition().id()))
                .toList();
    }

    @Override
    public List<PublishedTable> publish(
            Function<Catalog, List<TableDef>> tables,
            SnapshotLocation location,
            @Nullable String takeoverId,
            SnapshotCall call) {
        return publisher.publishLatest(null, tables, location, takeoverId, call).tables();
    }

    @Override
    public List<RunStatus> runs() {
        return publisher.runs();
    }

    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            dropping.addAll(workers.values());
            workers.clear();
            dropping.forEach(worker -> worker.stop("database \"" + database + "\" was closed"));
            dropping.clear();
        }
        publisher.close();
        changed.set();
    }

    @Override
    public void awaitTermination() {
        threads.join(env.clock().deadlineAfter(TERMINATION_NANOS));
    }
}
