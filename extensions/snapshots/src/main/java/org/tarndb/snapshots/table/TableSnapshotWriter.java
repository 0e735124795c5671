package org.tarndb.snapshots.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.tarndb.snapshots.iceberg.IcebergErrors;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.MetadataLog.Claim;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.publication.PublishListener;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.table.PublishJob.Target;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.TimeSlice;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A writer that publishes a confirmed database version as Iceberg snapshots.
 *
 * <p>It writes the files first and then commits the metadata. After a commit conflict it starts over from the winner's
 * version. It never blocks database writers and yields the CPU to them after each {@link TimeSlice}. Thread-safe.
 */
public final class TableSnapshotWriter {
    private final Env env;
    private final ObjectStore store;
    private final MetadataLog log;
    private final PublishOptions options;
    private final PublishedVersionCache cache;
    private final LongSupplier newestCsn;

    /** Creates a writer that assumes the database is idle. */
    public TableSnapshotWriter(
            Env env, ObjectStore store, MetadataLog log, PublishOptions options, PublishedVersionCache cache) {
        this(env, store, log, options, cache, () -> 0);
    }

    /** Creates a writer that throttles itself while {@code newestCsn} is advancing. */
    public TableSnapshotWriter(
            Env env,
            ObjectStore store,
            MetadataLog log,
            PublishOptions options,
            PublishedVersionCache cache,
            LongSupplier newestCsn) {
        this.env = env;
        this.store = store;
        this.log = log;
        this.options = options;
        this.cache = cache;
        this.newestCsn = newestCsn;
    }

    /** Publishes without reporting progress. */
    public List<PublishResult> publish(PublishJob publication, Cancellation cancellation) {
        return publish(publication, PublishListener.NONE, cancellation);
    }

    /**
     * Publishes the tables, or creates no snapshot if none of them changed. The snapshots are durable on return.
     *
     * <p>If the log cannot commit several tables atomically, a failure may leave some tables published. The error lists
     * them, and a retry completes the rest.
     *
     * @param listener called in the calling thread
     * @return the results in target order
     * @throws TarnException OBJECT_NOT_IN_STATE if a location belongs to another table; PUBLICATION_OUTDATED if it
     *     holds a newer database version; UNDEFINED_TABLE, LIMIT_EXCEEDED, PUBLICATION_CONFLICT,
     *     PUBLICATION_OUTCOME_UNKNOWN, SNAPSHOT_CORRUPTED or a store error
     */
    public List<PublishResult> publish(PublishJob publication, PublishListener listener, Cancellation cancellation) {
        checkTableLimit(publication.targets().size());
        TimeSlice slice = new TimeSlice(env, newestCsn);
        PublishContext context = new PublishContext(env, store, options, publication, listener, cancellation, slice);
        PublishOutcome outcome = new PublishOutcome(publication.targets(), store.location(), cache);
        try {
            for (int attempt = 0; attempt < options.maxAttempts(); attempt++) {
                attempt(context, outcome);
                if (outcome.isComplete()) {
                    return outcome.results();
                }
            }
            throw tooManyConflicts();
        } catch (TarnException e) {
            throw outcome.withTableStatus(e);
        }
    }

    private TarnException tooManyConflicts() {
        return new TarnException(
                        ErrorCode.PUBLICATION_CONFLICT,
                        "could not publish to \"" + store.location() + "\" due to concurrent commits")
                .withDetail("The commit was attempted " + options.maxAttempts() + " times.")
                .withHint("Retry the statement.");
    }

    /** Enforces the manifest store's table limit before any file is written. */
    private void checkTableLimit(int tables) {
        int max = log.maxTables();
        if (max > 1 && tables > max) {
            throw new TarnException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "cannot publish " + tables + " tables atomically to \"" + store.location() + "\"")
                    .withDetail("The manifest store supports at most " + max + ".")
                    .withHint("Publish fewer tables together, or use another manifest store.");
        }
    }

    /** Makes one attempt to publish the remaining tables. */
    private void attempt(PublishContext context, PublishOutcome outcome) {
        List<TableUpdate> updates = new ArrayList<>();
        boolean mayHaveCommitted = false;
        try {
            for (Target target : outcome.remaining()) {
                updates.add(TableUpdate.begin(context, target, log));
            }
            updates.forEach(update -> update.write(cache));
            if (outcome.isEmpty() && updates.stream().noneMatch(TableUpdate::hasChanged)) {
                updates.forEach(outcome::finish);
                return;
            }
            List<Claim> claims = updates.stream().map(TableUpdate::claim).toList();
            mayHaveCommitted = true;
            outcome.record(updates, log.commit(claims));
        } catch (RuntimeException e) {
            if (mayHaveCommitted || !isCausedByExpiry(e, updates)) {
                throw e;
            }
        } finally {
            if (!mayHaveCommitted) {
                updates.forEach(TableUpdate::discard);
            }
        }
    }

    /** Returns whether a file is missing because a concurrent writer replaced and expired the base version. */
    private static boolean isCausedByExpiry(RuntimeException failure, List<TableUpdate> updates) {
        try {
            return IcebergErrors.missingObject(failure) != null
                    && updates.stream().anyMatch(TableUpdate::isStale);
        } catch (TarnException e) {
            e.addSuppressed(failure); // cannot distinguish expiry from corruption
            throw e;
        }
    }
}
