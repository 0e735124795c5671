package org.tarndb.storage.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.tarndb.storage.tree.KeyRange;

/**
 * The choice of the layers to compact in one store. Layers of similar size are merged, as in RocksDB's universal
 * compaction. The exact entry count of a store also tells how many entries are obsolete, so the oldest layer is
 * rewritten early only if that frees space.
 */
final class CompactionPolicy {
    private static final int MERGE_WIDTH = 4;
    private static final int MAX_LAYERS = 8;

    /** All layers are merged when there is one obsolete entry for this many live ones. */
    private static final int LIVE_PER_OBSOLETE = 4;

    private final long liveEntries;
    private final Representation representation;

    /** The newest consecutive layers that can be compacted. */
    private final List<RunLayer> candidates = new ArrayList<>();

    private final boolean reachesBottom;

    /** The entries above the candidates, each of which may have deleted a live entry. */
    private long undumpedEntries;

    CompactionPolicy(SortedStore store, Predicate<RunLayer> isBusy) {
        this.liveEntries = store.size();
        this.representation = store.representation;
        this.reachesBottom = collectCandidates(isBusy);
    }

    private boolean collectCandidates(Predicate<RunLayer> isBusy) {
        for (Layer layer : representation.layers()) {
            if (layer instanceof RunLayer runs && !runs.isDamaged() && !isBusy.test(runs)) {
                candidates.add(runs);
            } else if (layer instanceof Memtable && candidates.isEmpty()) {
                undumpedEntries += layer.count(KeyRange.all());
            } else {
                return false;
            }
        }
        return !candidates.isEmpty();
    }

    List<RunLayer> candidates() {
        return candidates;
    }

    static long sizeOf(List<RunLayer> layers) {
        long bytes = 0;
        for (RunLayer layer : layers) {
            bytes += layer.sizeBytes;
        }
        return bytes;
    }

    /** Returns consecutive layers to merge, newest first, or an empty list. */
    List<RunLayer> choose(boolean all) {
        if (candidates.size() < 2) {
            boolean dropsTombstones =
                    all && reachesBottom && candidates.get(0).runs.stream().anyMatch(candidates.get(0)::hidesKeys);
            return dropsTombstones ? candidates : List.of();
        }
        if (all || (reachesBottom && wastesSpace())) {
            return candidates;
        }
        int similar = countSimilarLayers();
        if (similar >= MERGE_WIDTH || candidates.size() > MAX_LAYERS) {
            return candidates.subList(0, Math.max(similar, MERGE_WIDTH));
        }
        // Sequential inserts produce disjoint layers, which are joined without rewriting them.
        for (int i = 1; i < candidates.size(); i++) {
            if (candidates.get(i).isBefore(candidates.get(i - 1))
                    || candidates.get(i - 1).isBefore(candidates.get(i))) {
                return candidates.subList(i - 1, i + 1);
            }
        }
        return List.of();
    }

    private boolean wastesSpace() {
        RunLayer bottom = candidates.get(candidates.size() - 1);
        long stored = candidates.stream().mapToLong(layer -> layer.entries).sum();
        long obsolete = stored - liveEntries - undumpedEntries;
        // The obsolete entries may be much larger than average. Assume that they resemble their replacements.
        double newerEntryBytes = (double) (sizeOf(candidates) - bottom.sizeBytes) / (stored - bottom.entries);
        return obsolete * LIVE_PER_OBSOLETE > liveEntries
                || obsolete * newerEntryBytes * LIVE_PER_OBSOLETE > bottom.sizeBytes;
    }

    /** Returns the largest number of newest layers of which the oldest is not larger than the others together. */
    private int countSimilarLayers() {
        int count = 0;
        long newerBytes = 0;
        for (int i = 0; i < candidates.size(); i++) {
            if (candidates.get(i).sizeBytes <= newerBytes) {
                count = i + 1;
            }
            newerBytes += candidates.get(i).sizeBytes;
        }
        return count;
    }
}
