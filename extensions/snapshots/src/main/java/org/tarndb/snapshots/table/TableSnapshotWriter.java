package org.tarndb.snapshots.table;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.tarndb.snapshots.iceberg.IcebergErrors;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.MetadataLog.Claim;
import org.tarndb.snapshots.iceberg.MetadataLog.Outcome;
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
    public List<PublishResult> publish(PublishJob job, Cancellation cancellation) {
        return publish(job, PublishListener.NONE, cancellation);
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
    public List<PublishResult> publish(PublishJob job, PublishListener listener, Cancellation cancellation) {
        checkTableLimit(job.targets().size());
        TimeSlice slice = new TimeSlice(env, newestCsn);
        PublishContext context = new PublishContext(env, store, options, job, listener, cancellation, slice);
        PublishOutcome outcome = new PublishOutcome(job.targets(), store.location(), cache);
        try {
            if (job.takeoverId() != null) {
                takeOver(context, job.takeoverId());
            }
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

    /**
     * Commits a version of each table that only changes the owner. The previous owner checks ownership in the version
     * that it extends, so its commits either precede this one or fail. Writing no rows keeps the step short enough to
     * win against an owner that publishes continuously.
     */
    private void takeOver(PublishContext context, String takeoverId) {
        List<Target> remaining = context.job().targets();
        for (int attempt = 0; !remaining.isEmpty(); attempt++) {
            if (attempt == options.maxAttempts()) {
                throw tooManyConflicts();
            }
            List<Claim> claims = remaining.stream()
                    .map(target -> TableUpdate.begin(context, target, log).claimOwnership(takeoverId))
                    .toList();
            context.cancellation().throwIfCancelled();
            List<Outcome> outcomes = log.commit(claims);
            List<Target> conflicts = new ArrayList<>();
            for (int i = 0; i < outcomes.size(); i++) {
                TarnException failure = outcomes.get(i).failure();
                if (failure != null) {
                    throw failure;
                }
                if (outcomes.get(i) instanceof Outcome.Conflict) {
                    conflicts.add(remaining.get(i));
                }
            }
            remaining = conflicts;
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
            if (outcome.isEmpty() && updates.stream().noneMatch(TableUpdate::hasChanged) && !wasInterrupted(updates)) {
                updates.forEach(outcome::finish);
                return;
            }
            List<Claim> claims = updates.stream().map(TableUpdate::claim).toList();
            mayHaveCommitted = true;
            outcome.record(updates, log.commit(claims));
        } catch (RuntimeException e) {
            if (!mayHaveCommitted && Thread.currentThread().isInterrupted() && !(e instanceof TarnException)) {
                throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while publishing", e); // Iceberg wraps it.
            }
            if (mayHaveCommitted || !isCausedByExpiry(e, updates)) {
                throw e;
            }
        } finally {
            if (!mayHaveCommitted) {
                updates.forEach(TableUpdate::discard);
            }
        }
    }

    /** Returns whether an earlier run has published only some of the tables. A query cannot combine them then. */
    private static boolean wasInterrupted(List<TableUpdate> updates) {
        return updates.stream().map(TableUpdate::previousRunOfGroup).distinct().count() > 1;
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

    /** The outcome of each table in a run, accumulated across attempts. Not thread-safe. */
    private static final class PublishOutcome {
        private final List<Target> targets;
        private final URI store;
        private final PublishedVersionCache cache;
        private final Map<Target, PublishResult> done = new HashMap<>();
        private final Set<Target> unknown = new HashSet<>();

        PublishOutcome(List<Target> targets, URI store, PublishedVersionCache cache) {
            this.targets = targets;
            this.store = store;
            this.cache = cache;
        }

        boolean isEmpty() {
            return done.isEmpty();
        }

        boolean isComplete() {
            return done.size() == targets.size();
        }

        /** Returns the tables that are not published yet. */
        List<Target> remaining() {
            return targets.stream().filter(target -> !done.containsKey(target)).toList();
        }

        /** Returns the results in target order. Requires {@link #isComplete}. */
        List<PublishResult> results() {
            return targets.stream()
                    .map(target -> Objects.requireNonNull(done.get(target)))
                    .toList();
        }

        /** Records a table as published or already up to date. */
        void finish(TableUpdate update) {
            done.put(update.target(), update.finish(cache));
        }

        /**
         * Records claim outcomes and deletes the files of claims that definitely did not commit.
         *
         * @throws TarnException if a claim failed or its outcome is unknown
         */
        void record(List<TableUpdate> updates, List<Outcome> outcomes) {
            TarnException failure = null;
            for (int i = 0; i < updates.size(); i++) {
                record(updates.get(i), outcomes.get(i));
                failure = failure == null ? outcomes.get(i).failure() : failure;
            }
            if (failure != null) {
                throw failure;
            }
        }

        private void record(TableUpdate update, Outcome outcome) {
            if (outcome instanceof Outcome.Committed) {
                finish(update);
            } else if (outcome instanceof Outcome.Unknown) {
                unknown.add(update.target());
            } else {
                update.discard();
            }
        }

        /** Adds the status of each table to a failure if some tables were published. */
        TarnException withTableStatus(TarnException failure) {
            if (done.isEmpty()) {
                return failure;
            }
            String detail = names("Published", done::containsKey)
                    + names("Outcome unknown", unknown::contains)
                    + names("Not published", target -> !done.containsKey(target) && !unknown.contains(target))
                    + Objects.requireNonNullElse(failure.detail(), "");
            // An outdated run is repeated with newer data. Any other code would claim that nothing happened.
            ErrorCode code = failure.code() == ErrorCode.PUBLICATION_OUTDATED
                    ? failure.code()
                    : ErrorCode.PUBLICATION_OUTCOME_UNKNOWN;
            return failure.wrap(code, "only some tables were published: " + failure.primaryMessage())
                    .withDetail(detail.strip())
                    .withHint("Publish again to complete the remaining tables.");
        }

        private String names(String label, Predicate<Target> condition) {
            List<String> names =
                    targets.stream().filter(condition).map(this::locationOf).toList();
            return names.isEmpty() ? "" : label + ": " + String.join(", ", names) + ". ";
        }

        private String locationOf(Target target) {
            return store + target.prefix().substring(0, target.prefix().length() - 1);
        }
    }
}
