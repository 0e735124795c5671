package org.tarndb.storage.lsm;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.store.Compaction;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;

/**
 * The scheduler of a database's compactions. The smallest one runs first, and a much smaller one preempts it, so new
 * layers do not pile up during a long compaction. Not thread-safe.
 */
final class Compactor {
    private static final int PREEMPTION_RATIO = 4;

    /** Planning and writing a manifest visit every store, so small compactions share that cost in batches. */
    private static final long BATCH_BYTES = 4 << 20;

    private final StoreManager stores;

    /** The first compaction is running, and the others are preempted or later in its batch. */
    private final Deque<Compaction> started = new ArrayDeque<>();

    /** The IDs of the stores that are waiting for a full compaction. */
    private final Set<NamedStore.Id> fullTargets = new HashSet<>();

    /** Returns the function that removes dropped columns from a store, or null if that is unsafe or frees nothing. */
    private final Function<NamedStore, @Nullable UnaryOperator<byte[]>> trimmers;

    private final Set<Compaction> full = new HashSet<>();

    /** The table of each compaction that removes dropped columns. */
    private final Map<Compaction, Long> trimmedTableIds = new WeakHashMap<>();

    Compactor(StoreManager stores, Function<NamedStore, @Nullable UnaryOperator<byte[]>> trimmers) {
        this.trimmers = trimmers;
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
        return !fullTargets.isEmpty() || !full.isEmpty();
    }

    /** Abandons the compactions of dropped or replaced stores, and starts others if they are due. */
    void plan(List<NamedStore> live) {
        Compaction.inapplicable(started, live.stream().map(NamedStore::store).toList())
                .forEach(this::end);
        if (started.isEmpty() && !fullTargets.isEmpty()) {
            planFull(live);
        }

        long limitBytes = started.isEmpty() ? Long.MAX_VALUE : started.element().inputBytes() / PREEMPTION_RATIO;
        List<Compaction> due = live.stream()
                .map(named -> plan(named, false))
                .filter(Objects::nonNull)
                .filter(compaction -> compaction.inputBytes() < limitBytes)
                .sorted(Comparator.comparingLong(Compaction::inputBytes))
                .toList();
        int count = 0;
        for (long bytes = 0; count < due.size() && bytes < BATCH_BYTES; count++) {
            bytes += due.get(count).inputBytes();
        }
        while (count > 0) {
            started.push(due.get(--count));
        }
    }

    private @Nullable Compaction plan(NamedStore named, boolean all) {
        if (!named.store().hasRuns()) {
            return null;
        }
        StoreSpace space = stores.diskSpaceOf(named);
        UnaryOperator<byte[]> trim = all ? trimmers.apply(named) : null;
        if (trim == null) {
            return Compaction.plan(named.store(), space, started, all);
        }
        Compaction compaction = Compaction.trimming(named.store(), space, trim);
        if (compaction != null) {
            trimmedTableIds.put(compaction, named.table().id());
        }
        return compaction;
    }

    /**
     * Returns the stores of some versions in which a compaction may be installed. One that removes dropped columns
     * applies only to its own table, because an earlier version that shares the runs as a shadow table needs them.
     */
    List<SortedStore> targetsOf(Compaction compaction, List<DatabaseVersion> versions) {
        Long tableId = trimmedTableIds.get(compaction);
        return tableId == null
                ? NamedStore.storesOf(versions)
                : versions.stream()
                        .flatMap(version ->
                                NamedStore.of(version, version.catalog().table(tableId)).stream())
                        .map(NamedStore::store)
                        .toList();
    }

    private void planFull(List<NamedStore> live) {
        long bytes = 0;
        for (NamedStore named : live) {
            Compaction compaction = fullTargets.remove(named.id()) ? plan(named, true) : null;
            if (compaction != null) {
                started.add(compaction);
                full.add(compaction);
                bytes += compaction.inputBytes();
            }
            if (bytes >= BATCH_BYTES) {
                return;
            }
        }
        fullTargets.clear();
    }

    /** Returns whether the current compaction is so small that the manifest can wait for it. */
    boolean continuesBatch() {
        return !started.isEmpty() && started.element().inputBytes() < BATCH_BYTES;
    }

    void end(Compaction compaction) {
        full.remove(compaction);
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
