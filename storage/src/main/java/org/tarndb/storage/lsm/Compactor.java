package org.tarndb.storage.lsm;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.store.Compaction;
import org.tarndb.storage.version.NamedStore;

/**
 * The scheduler of a database's compactions. The smallest one runs first, and a much smaller one preempts it, so new
 * layers do not pile up during a long compaction. Not thread-safe.
 */
final class Compactor {
    private static final int PREEMPTION_RATIO = 4;

    private final StoreManager stores;

    /** The first compaction is running, and the others are preempted. */
    private final Deque<Compaction> started = new ArrayDeque<>();

    /** The IDs of the stores that are waiting for a full compaction. */
    private final Set<Long> fullTargets = new HashSet<>();

    private @Nullable Compaction full;

    Compactor(StoreManager stores) {
        this.stores = stores;
    }

    @Nullable
    Compaction current() {
        return started.peek();
    }

    Collection<Compaction> started() {
        return started;
    }

    void requestFull(List<NamedStore> targets) {
        targets.forEach(target -> fullTargets.add(target.id()));
    }

    boolean isCompactingFully() {
        return !fullTargets.isEmpty() || (full != null && started.contains(full));
    }

    /** Abandons the compactions of dropped or replaced stores, and starts another if one is due. */
    void plan(List<NamedStore> live) {
        for (Compaction compaction : List.copyOf(started)) {
            if (!compaction.appliesTo(live.stream().map(NamedStore::store).toList())) {
                end(compaction);
            }
        }
        if (started.isEmpty() && !fullTargets.isEmpty()) {
            planFull(live);
        }
        Compaction smallest = null;
        long limitBytes = started.isEmpty() ? Long.MAX_VALUE : started.element().inputBytes() / PREEMPTION_RATIO;
        for (NamedStore named : live) {
            Compaction due = plan(named, false);
            if (due != null && due.inputBytes() < limitBytes) {
                smallest = due;
                limitBytes = due.inputBytes();
            }
        }
        if (smallest != null) {
            started.push(smallest);
        }
    }

    private @Nullable Compaction plan(NamedStore named, boolean all) {
        return named.store().hasRuns()
                ? Compaction.plan(named.store(), stores.diskSpace(named.index()), started, all)
                : null;
    }

    private void planFull(List<NamedStore> live) {
        for (NamedStore named : live) {
            full = fullTargets.remove(named.id()) ? plan(named, true) : null;
            if (full != null) {
                started.push(full);
                return;
            }
        }
        fullTargets.clear();
    }

    void end(Compaction compaction) {
        started.remove(compaction);
        compaction.close();
    }

    /** Abandons all compactions and deletes their unfinished output. */
    void abort() {
        fullTargets.clear();
        while (!started.isEmpty()) {
            end(started.element());
        }
    }
}
