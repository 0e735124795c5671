package org.tarndb.snapshots.publication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.PublicationService.Source;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RunStatus;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** The executor of single runs, for both publications and PUBLISH statements. Tracks their progress. Thread-safe. */
final class Publisher {
    /** Limits the retries when concurrent runs keep publishing newer database versions. */
    private static final int MAX_ATTEMPTS = 20;

    private final Source source;
    private final PublicationBackend backend;
    private final PublishedVersionCache cache;
    private final Supplier<Collection<SortedStore>> roots;
    private final RunHistory runs;
    private final RunOrder order = new RunOrder();

    Publisher(Source source, PublicationBackend backend) {
        this.source = source;
        this.backend = backend;
        this.runs = new RunHistory(source.env().clock());
        Path stateFile = source.stateFile();
        this.cache = stateFile == null
                ? PublishedVersionCache.inMemory()
                : PublishedVersionCache.open(
                        new PublicationStateFile(source.env().files(), stateFile), source.recoveredCsn());
        source.memory().setCache(cache);
        this.roots = cache::stores;
        source.stores().addRoots(roots);
    }

    /** Releases the published rows. A node of a cluster creates a new publisher for each period of leadership. */
    void close() {
        cache.close();
        source.stores().removeRoots(roots);
    }

    /** The published database version and the result for each table. */
    record Published(DatabaseVersion version, List<PublishedTable> tables) {}

    /**
     * Publishes the latest confirmed version in the calling thread. Retries, as part of the same run, if a concurrent
     * run publishes a newer version first. The snapshots are durable on return.
     *
     * @param publication the publication name, or null for a PUBLISH statement
     * @param tables resolves the tables in the catalog of the version being published
     * @param takeoverId the ID under which to take over the locations first, or null
     */
    Published publishLatest(
            @Nullable String publication,
            Function<Catalog, List<TableDef>> tables,
            SnapshotLocation location,
            @Nullable String takeoverId,
            SnapshotCall call) {

        order.begin();
        try (Pin pin = source.stores().pin()) {
            return publishPinned(publication, tables, location, takeoverId, call);
        } finally {
            order.end();
            if (source.stores().hasDirectory()) {
                source.stores().directory().requestSweep(); // The cache has released the previous versions.
            }
        }
    }

    private Published publishPinned(
            @Nullable String publication,
            Function<Catalog, List<TableDef>> tables,
            SnapshotLocation location,
            @Nullable String takeoverId,
            SnapshotCall call) {
        DatabaseVersion first = source.confirmed().get();
        RunProgress run = runs.begin(publication, location, tables.apply(first.catalog()));
        return track(run, call, () -> {
            DatabaseVersion version = first;
            for (int attempt = 1; ; attempt++) {
                try {
                    List<TableDef> current = tables.apply(version.catalog());
                    PublishRequest request = new PublishRequest(
                            call,
                            SourceDatabase.of(source, publication != null),
                            source.temporaryDirectory(),
                            PartitionedRows.collect(version, current, source.stores(), call.cancellation()),
                            current,
                            location,
                            attempt == 1 ? takeoverId : null,
                            run,
                            source.tipCsn(),
                            cache);
                    Published published = new Published(version, backend.publish(request));
                    if (order.add(published)) {
                        return published;
                    }
                    if (attempt == MAX_ATTEMPTS) {
                        throw new TarnException(
                                        ErrorCode.PUBLICATION_OUTDATED,
                                        "could not publish the latest rows because of concurrent publishing")
                                .withHint("Retry.");
                    }
                    version = source.confirmed().get();
                } catch (TarnException e) {
                    DatabaseVersion newer = source.confirmed().get();
                    boolean hasNewer = newer.csn() > version.csn();
                    if (e.code() != ErrorCode.PUBLICATION_OUTDATED || !hasNewer || attempt == MAX_ATTEMPTS) {
                        throw e;
                    }
                    version = newer;
                }
            }
        });
    }

    private Published track(RunProgress run, SnapshotCall call, Supplier<Published> work) {
        try {
            Published published = work.get();
            run.complete();
            return published;
        } catch (TarnException e) {
            run.fail(e, call.cancellation().isCancelled());
            throw e;
        } catch (LinkageError | RejectedExecutionException e) {
            TarnException error = new TarnException(
                            ErrorCode.IO_ERROR, "could not start a library for publishing: " + e, e)
                    .withHint(
                            "Publishing needs a writable java.io.tmpdir, and does not work while the JVM shuts down.");
            run.fail(error, false);
            throw error;
        } catch (RuntimeException | Error e) {
            run.fail(new TarnException(ErrorCode.INTERNAL_ERROR, "publishing failed: " + e, e), false);
            throw e;
        } finally {
            runs.trim();
        }
    }

    /** Returns one status per table for the active and recently finished runs, ordered by start time. */
    List<RunStatus> runs() {
        return runs.statuses();
    }

    /**
     * The results of overlapping runs. A run that finds no changes commits nothing, so it does not prevent a slower run
     * from publishing older rows afterward. Whichever of the two finishes last must publish again. Thread-safe.
     */
    private static final class RunOrder {
        /** The newest CSN of a location, the version that has its rows, and the newest version. */
        private record Newest(long csn, long versionOfCsn, long version) {
            Newest merge(Newest other) {
                boolean isNewer = csn == other.csn ? versionOfCsn > other.versionOfCsn : csn > other.csn;
                Newest newer = isNewer ? this : other;
                return new Newest(newer.csn, newer.versionOfCsn, Math.max(version, other.version));
            }
        }

        @GuardedBy("this")
        private final Map<String, Newest> locations = new HashMap<>();

        @GuardedBy("this")
        private int activeRuns;

        synchronized void begin() {
            activeRuns++;
        }

        /** Records a result, and returns whether the newest version of each of its tables has the newest rows. */
        synchronized boolean add(Published published) {
            boolean isOrdered = true;
            for (PublishedTable table : published.tables()) {
                Newest result = new Newest(published.version().csn(), table.version(), table.version());
                Newest newest = locations.merge(table.uri(), result, Newest::merge);
                if (newest.versionOfCsn != newest.version) {
                    locations.remove(table.uri()); // The location may also have been deleted and numbered anew.
                    isOrdered = false;
                }
            }
            return isOrdered;
        }

        synchronized void end() {
            if (--activeRuns == 0) {
                locations.clear();
            }
        }
    }

    /** The active and recently finished publication runs. Thread-safe. */
    static final class RunHistory {
        static final int MAX_FINISHED_RUNS = 100;

        private final Clock clock;

        /** Ordered by start time. */
        @GuardedBy("this")
        private final List<RunProgress> runs = new ArrayList<>();

        @GuardedBy("this")
        private long lastId;

        RunHistory(Clock clock) {
            this.clock = clock;
        }

        /** Registers a run. {@code publication} is null for a PUBLISH statement. */
        synchronized RunProgress begin(@Nullable String publication, SnapshotLocation to, List<TableDef> tables) {
            RunProgress run = new RunProgress(++lastId, publication, to, tables, clock);
            runs.add(run);
            return run;
        }

        /** Removes the oldest finished runs beyond the history limit. */
        synchronized void trim() {
            long surplus = runs.stream().filter(RunProgress::isEnded).count() - MAX_FINISHED_RUNS;
            for (Iterator<RunProgress> iterator = runs.iterator(); surplus > 0; ) {
                if (iterator.next().isEnded()) {
                    iterator.remove();
                    surplus--;
                }
            }
        }

        synchronized List<RunStatus> statuses() {
            return runs.stream().flatMap(run -> run.statuses().stream()).toList();
        }
    }
}
