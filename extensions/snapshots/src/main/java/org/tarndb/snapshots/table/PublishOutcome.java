package org.tarndb.snapshots.table;

import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.tarndb.snapshots.iceberg.MetadataLog.Outcome;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.table.PublishJob.Target;
import org.tarndb.storage.error.TarnException;

/** The outcome of each table in a run, accumulated across attempts. Not thread-safe. */
final class PublishOutcome {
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
        return failure.wrap(failure.code(), "only some tables were published: " + failure.primaryMessage())
                .withDetail(detail.strip())
                .withHint("Publish again to complete the remaining tables.");
    }

    private String names(String label, Predicate<Target> condition) {
        List<String> names =
                targets.stream().filter(condition).map(this::locationOf).toList();
        return names.isEmpty() ? "" : label + ": " + String.join(", ", names) + ". ";
    }

    private String locationOf(Target target) {
        return store + target.table().substring(0, target.table().length() - 1);
    }
}
