package org.tarndb.storage.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;

/** The differences between two stores. Subclasses enumerate the keys that may differ. */
abstract class StoreDiff implements DiffCursor<byte[]> {
    private final Runnable cancellationCheck;
    private int unchanged;
    byte @Nullable [] before;
    byte @Nullable [] after;

    private StoreDiff(Runnable cancellationCheck) {
        this.cancellationCheck = cancellationCheck;
    }

    static DiffCursor<byte[]> between(
            Representation older, Representation newer, KeyRange range, Runnable cancellationCheck) {
        if (!older.stack().layered && !newer.stack().layered) {
            return Tree.diff(older.memtable().tree(), newer.memtable().tree(), range);
        }
        Representation from = older.precedes(newer) ? older.advanced(range) : older;
        Representation to = newer.precedes(older) ? newer.advanced(range) : newer;
        // A fork has its own stack, but initially the same layers.
        if (from.stack() == to.stack() || from.stack().layers() == to.stack().layers()) {
            return new OfMemtables(from, to, range, cancellationCheck);
        }
        return Collections.disjoint(new HashSet<>(SortedStore.runsOf(from.layers())), SortedStore.runsOf(to.layers()))
                ? new OfAllKeys(from, to, range, cancellationCheck)
                : new OfLayers(from, to, range, cancellationCheck);
    }

    private static Cursor<byte[]> merge(List<Layer> layers, KeyRange range) {
        return new MergeCursor(
                layers.stream().map(layer -> layer.cursor(range, false)).toList(), false, null);
    }

    /** Moves to the next key that may differ and sets both values, or returns false at the end. */
    abstract boolean nextCandidate();

    @Override
    public boolean next() {
        while (nextCandidate()) {
            if (!Arrays.equals(before, after)) {
                return true;
            }
            if (++unchanged % StoreSpace.ENTRIES_BETWEEN_CHECKS == 0) {
                cancellationCheck.run();
            }
        }
        return false;
    }

    @Override
    public byte @Nullable [] before() {
        return before;
    }

    @Override
    public byte @Nullable [] after() {
        return after;
    }

    /** Compares two memtables over the same layers. */
    private static final class OfMemtables extends StoreDiff {
        private final Representation from;
        private final DiffCursor<byte[]> candidates;

        OfMemtables(Representation from, Representation to, KeyRange range, Runnable cancellationCheck) {
            super(cancellationCheck);
            this.from = from;
            this.candidates = Tree.diff(from.memtable().tree(), to.memtable().tree(), range);
        }

        @Override
        boolean nextCandidate() {
            if (!candidates.next()) {
                return false;
            }
            before = from.resolve(key(), candidates.before());
            after = from.resolve(key(), candidates.after());
            return true;
        }

        @Override
        public byte[] key() {
            return candidates.key();
        }
    }

    /** Merges two stores that share no run, and so reads each only once. */
    private static final class OfAllKeys extends StoreDiff {
        private final Cursor<byte[]> from;
        private final Cursor<byte[]> to;
        private boolean hasFrom = true;
        private boolean hasTo = true;

        /** Negative if only the older store has the current key, and positive if only the newer one has it. */
        private int order;

        OfAllKeys(Representation older, Representation newer, KeyRange range, Runnable cancellationCheck) {
            super(cancellationCheck);
            this.from = merge(older.layers(), range);
            this.to = merge(newer.layers(), range);
        }

        @Override
        boolean nextCandidate() {
            hasFrom = hasFrom && (order > 0 || from.next());
            hasTo = hasTo && (order < 0 || to.next());
            if (!hasFrom && !hasTo) {
                return false;
            }
            order = !hasTo ? -1 : !hasFrom ? 1 : from.compareKey(to);
            before = order > 0 || from.value() == Run.TOMBSTONE ? null : from.value();
            after = order < 0 || to.value() == Run.TOMBSTONE ? null : to.value();
            return true;
        }

        @Override
        public byte[] key() {
            return order < 0 ? from.key() : to.key();
        }
    }

    /** Examines the keys of all memtables and of the runs that only one side has. */
    private static final class OfLayers extends StoreDiff {
        private final Cursor<byte[]> candidates;
        private final AscendingLookup from;
        private final AscendingLookup to;

        OfLayers(Representation older, Representation newer, KeyRange range, Runnable cancellationCheck) {
            super(cancellationCheck);
            List<Layer> olderLayers = older.layers();
            List<Layer> newerLayers = newer.layers();
            List<Layer> unshared = without(olderLayers, newerLayers);
            unshared.addAll(without(newerLayers, olderLayers));
            this.candidates = merge(unshared, range);
            this.from = new AscendingLookup(merge(olderLayers, range));
            this.to = new AscendingLookup(merge(newerLayers, range));
        }

        private static List<Layer> without(List<Layer> layers, List<Layer> others) {
            Set<Run> shared = new HashSet<>(SortedStore.runsOf(others));
            List<Layer> rest = new ArrayList<>();
            for (Layer layer : layers) {
                if (layer instanceof RunLayer stored) {
                    rest.addAll(RunLayer.of(stored.runs.stream()
                            .filter(run -> !shared.contains(run))
                            .toList()));
                } else {
                    rest.add(layer);
                }
            }
            return rest;
        }

        @Override
        boolean nextCandidate() {
            if (!candidates.next()) {
                return false;
            }
            before = from.find(candidates);
            after = to.find(candidates);
            return true;
        }

        @Override
        public byte[] key() {
            return candidates.key();
        }
    }
}
