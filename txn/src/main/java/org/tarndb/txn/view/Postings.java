package org.tarndb.txn.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.index.InvertedKeys;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;

/**
 * The evaluation of an {@link IndexSearch} as streams of row keys, which all ascend or all descend. The words "before"
 * and "after" refer to that direction. Not thread-safe.
 */
final class Postings {
    private static final int STEPS_BETWEEN_CHECKS = 1024;

    private final Function<IndexDef, SortedStore> stores;
    private final boolean descending;
    private final LongFunction<EntrySorter> sorters;
    private final Runnable cancellationCheck;
    private int steps;

    /** The parameters are those of {@link TableView#search}. */
    Postings(
            Function<IndexDef, SortedStore> stores,
            boolean descending,
            LongFunction<EntrySorter> sorters,
            Runnable cancellationCheck) {
        this.stores = stores;
        this.descending = descending;
        this.sorters = sorters;
        this.cancellationCheck = cancellationCheck;
    }

    /** Distinct row keys in order. A stream starts before the first. */
    abstract static class Stream {
        byte[] current = {};

        /**
         * Moves to the first key that is after the current one and not before the target. Returns false if there is
         * none, after which the stream must not be used.
         *
         * @param target a key after the current one, or null
         */
        abstract boolean advance(byte @Nullable [] target);
    }

    int compare(byte[] a, byte[] b) {
        return descending ? Arrays.compareUnsigned(b, a) : Arrays.compareUnsigned(a, b);
    }

    private void step() {
        if (++steps % STEPS_BETWEEN_CHECKS == 0) {
            cancellationCheck.run();
        }
    }

    Stream open(IndexSearch search) {
        byte[] key = search.key();
        if (search.index() != null) {
            SortedStore store = stores.apply(search.index());
            return key != null ? new KeyStream(store, key) : openRange(store, search.entries());
        }
        if (search.cursors() > IndexSearch.MAX_CURSORS) {
            EntrySorter sorter = sorters.apply(Integer.MAX_VALUE);
            addAll(search, sorter);
            return new SortedStream(sorter.sort());
        }
        List<Stream> operands = new ArrayList<>();
        for (IndexSearch operand : search.operands()) {
            operands.add(open(operand));
        }
        return search.count() == operands.size() ? new Intersection(operands) : new Union(search.count(), operands);
    }

    private Stream openRange(SortedStore store, KeyRange range) {
        List<Stream> keys = new ArrayList<>();
        for (Cursor<byte[]> cursor = store.cursor(range); cursor.next(); ) {
            if (keys.size() == IndexSearch.MAX_RANGE_KEYS) {
                EntrySorter sorter = sorters.apply(store.estimate(range));
                addAll(store, range, sorter);
                return new SortedStream(sorter.sort());
            }
            byte[] key = InvertedKeys.CODEC.prefix(cursor.key(), 1);
            keys.add(new KeyStream(store, key));
            cursor.seek(Objects.requireNonNull(KeyRange.successorOfPrefix(key)));
        }
        return new Union(1, keys);
    }

    private void addAll(IndexSearch search, EntrySorter sorter) {
        if (search.index() != null) {
            addAll(stores.apply(search.index()), search.entries(), sorter);
        } else if (search.count() == 1) {
            search.operands().forEach(operand -> addAll(operand, sorter));
        } else {
            for (Stream rows = open(search); rows.advance(null); ) {
                add(rows.current, 0, rows.current.length, sorter);
            }
        }
    }

    private void addAll(SortedStore store, KeyRange range, EntrySorter sorter) {
        step();
        for (Cursor<byte[]> cursor = store.cursor(range); cursor.next(); step()) {
            byte[] bytes = cursor.keyBytes();
            add(bytes, InvertedKeys.CODEC.end(bytes, cursor.keyStart()), cursor.keyEnd(), sorter);
        }
    }

    private void add(byte[] bytes, int start, int end, EntrySorter sorter) {
        if (descending) {
            sorter.add(copy(bytes, start, end), 0, end - start, null);
        } else {
            sorter.add(bytes, start, end, null);
        }
    }

    /** Copies a row key into or out of a sorter. No key is a prefix of another, so complements descend. */
    private byte[] copy(byte[] bytes, int start, int end) {
        byte[] key = Arrays.copyOfRange(bytes, start, end);
        for (int i = 0; descending && i < key.length; i++) {
            key[i] = (byte) ~key[i];
        }
        return key;
    }

    /** The rows that have one key. */
    private final class KeyStream extends Stream {
        private final byte[] key;
        private final Cursor<byte[]> entries;

        /** The key followed by the latest target. */
        private byte[] entry = {};

        KeyStream(SortedStore store, byte[] key) {
            this.key = key;
            this.entries = descending ? store.cursor(KeyRange.prefix(key), true) : store.lookup(key);
        }

        @Override
        boolean advance(byte @Nullable [] target) {
            step();
            if (!(target == null ? entries.next() : moveTo(target))) {
                return false;
            }
            current = Arrays.copyOfRange(entries.keyBytes(), entries.keyStart() + key.length, entries.keyEnd());
            return true;
        }

        private boolean moveTo(byte[] target) {
            if (entry.length != key.length + target.length) {
                entry = Arrays.copyOf(key, key.length + target.length);
            }
            System.arraycopy(target, 0, entry, key.length, target.length);
            if (current.length > 0) {
                return entries.skipTo(entry, descending);
            }
            entries.seek(entry);
            return entries.next();
        }
    }

    /** The rows that a sorter has collected. */
    private final class SortedStream extends Stream {
        private final SortedEntries sorted;

        SortedStream(SortedEntries sorted) {
            this.sorted = sorted;
        }

        @Override
        boolean advance(byte @Nullable [] target) {
            for (; sorted.next(); step()) {
                byte[] key = copy(sorted.bytes(), sorted.start(), sorted.end());
                if (target == null ? !Arrays.equals(key, current) : compare(key, target) >= 0) {
                    current = key;
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * The rows of all operands. Each in turn skips to the latest key, so the work depends on the rarest (Veldhuizen,
     * "Leapfrog Triejoin", ICDT 2014).
     */
    private final class Intersection extends Stream {
        private final List<Stream> operands;
        private int turn;

        Intersection(List<Stream> operands) {
            this.operands = operands;
        }

        @Override
        boolean advance(byte @Nullable [] target) {
            byte[] candidate = target;
            for (int agreeing = 0; agreeing < operands.size(); turn = (turn + 1) % operands.size()) {
                Stream operand = operands.get(turn);
                if (!operand.advance(candidate)) {
                    return false;
                }
                agreeing = Arrays.equals(operand.current, candidate) ? agreeing + 1 : 1;
                candidate = operand.current;
            }
            current = Objects.requireNonNull(candidate);
            return true;
        }
    }

    /**
     * The rows of at least {@code count} operands. No row before the key of the operand at that rank qualifies, so the
     * earlier operands skip to it (Broder et al., "Efficient Query Evaluation Using a Two-Level Retrieval Process",
     * CIKM 2003).
     */
    private final class Union extends Stream {
        private final int count;

        /** The operands that have not started. */
        private final List<Stream> waiting;

        /** The other operands that have rows left. The one with the first key is last. */
        private final List<Stream> active = new ArrayList<>();

        Union(int count, List<Stream> operands) {
            this.count = count;
            this.waiting = operands;
        }

        @Override
        boolean advance(byte @Nullable [] target) {
            while (!active.isEmpty()
                    && (target == null ? Arrays.equals(rank(1), current) : compare(rank(1), target) < 0)) {
                move(active.remove(active.size() - 1), target);
            }
            while (!waiting.isEmpty()) {
                move(waiting.remove(waiting.size() - 1), target);
            }
            while (active.size() >= count) {
                current = rank(count);
                if (count == 1 || Arrays.equals(rank(1), current)) {
                    return true;
                }
                move(active.remove(active.size() - 1), current);
            }
            return false;
        }

        private byte[] rank(int rank) {
            return active.get(active.size() - rank).current;
        }

        private void move(Stream operand, byte @Nullable [] target) {
            if (operand.advance(target)) {
                int position = Collections.binarySearch(active, operand, (a, b) -> compare(b.current, a.current));
                active.add(position < 0 ? ~position : position, operand);
            }
        }
    }
}
