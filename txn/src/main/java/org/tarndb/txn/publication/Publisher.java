package org.tarndb.txn.publication;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;

/** The executor of single runs, for both publications and PUBLISH statements. Tracks their progress. Thread-safe. */
public final class Publisher {
    /** Limits the retries when concurrent runs keep publishing newer database versions. */
    private static final int MAX_ATTEMPTS = 20;

    private final Supplier<DatabaseVersion> confirmed;
    private final Supplier<SnapshotProvider> provider;
    private final RequestMaker requests;
    private final RunHistory runs;

    Publisher(
            Env env, Supplier<DatabaseVersion> confirmed, Supplier<SnapshotProvider> provider, RequestMaker requests) {
        this.confirmed = confirmed;
        this.provider = provider;
        this.requests = requests;
        this.runs = new RunHistory(env.clock());
    }

    /** The published database version and the result for each table. */
    public record Published(DatabaseVersion version, List<PublishedTable> tables) {}

    /**
     * Publishes the latest confirmed version in the calling thread. Retries, as part of the same run, if a concurrent
     * run publishes a newer version first. The snapshots are durable on return.
     *
     * @param publication the publication name, or null for a PUBLISH statement
     * @param tables resolves the tables in the catalog of the version being published
     */
    public Published publishLatest(
            @Nullable String publication,
            Function<Catalog, List<TableDef>> tables,
            SnapshotLocation to,
            SnapshotCall call) {
        SnapshotProvider found = provider.get();
        DatabaseVersion first = confirmed.get();
        RunProgress run = runs.begin(publication, to, tables.apply(first.catalog()));
        return track(run, call, () -> {
            DatabaseVersion version = first;
            for (int attempt = 1; ; attempt++) {
                try {
                    List<TableDef> current = tables.apply(version.catalog());
                    return new Published(version, found.publish(requests.make(call, version, current, to, run)));
                } catch (TarnException e) {
                    DatabaseVersion newer = confirmed.get();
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
        } catch (RuntimeException | Error e) {
            run.fail(new TarnException(ErrorCode.INTERNAL_ERROR, "publishing failed: " + e, e), false);
            throw e;
        } finally {
            runs.trim();
        }
    }

    /** Returns one status per table for the active and recently finished runs, ordered by start time. */
    public List<RunStatus> runs() {
        return runs.statuses();
    }
}
