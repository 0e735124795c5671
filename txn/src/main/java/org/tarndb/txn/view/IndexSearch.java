package org.tarndb.txn.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.index.InvertedKeys;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.tree.KeyRange;

/**
 * A search of the inverted indexes of one table. It finds the rows that have an entry in a range, or that some of its
 * operands find. Immutable.
 *
 * @param index the index of a leaf, or null if the search has operands
 * @param entries the entries of a leaf
 * @param count the number of operands that must find a row
 * @param exact whether every row that the search finds satisfies the condition that it was derived from
 * @param cursors the number of cursors that are open if all operands are read together
 */
public record IndexSearch(
        @Nullable IndexDef index,
        KeyRange entries,
        int count,
        List<IndexSearch> operands,
        boolean exact,
        long cursors) {

    /** Finds every row. It is never exact, because no operator is true for NULL. */
    public static final IndexSearch ALL = new IndexSearch(null, KeyRange.all(), 0, List.of(), false, 0);

    public static final IndexSearch NONE = new IndexSearch(null, KeyRange.all(), 1, List.of(), true, 0);

    /** A cursor holds a block of each layer, so a larger intersection loses operands, and a larger union is sorted. */
    static final int MAX_CURSORS = 256;

    /** A range with more keys is sorted. */
    static final int MAX_RANGE_KEYS = 16;

    /** Sorting this many entries costs about as much as fetching and testing one row. */
    private static final int ENTRIES_PER_RECHECK = 64;

    /** The number of operands that an estimate counts. Each execution repeats that work. */
    private static final int MAX_COUNTED = 16;

    /** Returns the search for a query of the operator class of a zero-based index column. */
    public static IndexSearch of(IndexDef index, int part, KeyQuery query) {
        return query instanceof KeyQuery.Exact exact
                ? convert(index, part, exact.query())
                : convert(index, part, query).approximate();
    }

    private static IndexSearch convert(IndexDef index, int part, KeyQuery query) {
        if (query instanceof KeyQuery.Key key) {
            KeyRange entries = KeyRange.prefix(InvertedKeys.encode(part, key.bytes()));
            return new IndexSearch(index, entries, 1, List.of(), !InvertedKeys.isShortened(key.bytes()), 1);
        }
        if (query instanceof KeyQuery.Range range) {
            KeyRange keys = range.range();
            KeyRange entries = InvertedKeys.entries(part, keys);
            boolean exact = !InvertedKeys.isShortened(keys.from()) && !InvertedKeys.isShortened(keys.to());
            return Arrays.compareUnsigned(entries.from(), entries.to()) < 0
                    ? new IndexSearch(index, entries, 1, List.of(), exact, MAX_RANGE_KEYS)
                    : NONE;
        }
        if (query instanceof KeyQuery.AtLeast some) {
            List<IndexSearch> operands = new ArrayList<>();
            for (KeyQuery operand : some.operands()) {
                operands.add(convert(index, part, operand));
            }
            return atLeast(some.count(), operands);
        }
        return convert(index, part, ((KeyQuery.Exact) query).query());
    }

    /** Returns a search that finds at least the rows that {@code count} operands find. */
    public static IndexSearch atLeast(int count, List<IndexSearch> operands) {
        int required = count;
        boolean exact = true;
        long cursors = 0;
        List<IndexSearch> open = new ArrayList<>();
        for (IndexSearch operand : operands) {
            required -= operand == ALL ? 1 : 0;
            exact &= operand.exact;
            cursors += operand.cursors;
            if (operand != ALL && operand != NONE) {
                open.add(operand);
            }
        }
        if (required <= 0 || required > open.size()) {
            return required <= 0 ? ALL : NONE;
        }
        while (cursors > MAX_CURSORS && required > 1) {
            cursors -= open.remove(open.size() - 1).cursors;
            required--;
            exact = false;
        }
        if (open.size() == 1) {
            return exact ? open.get(0) : open.get(0).approximate();
        }
        return new IndexSearch(null, KeyRange.all(), required, open, exact, cursors);
    }

    /** Returns the same search for a condition that it does not decide. */
    public IndexSearch approximate() {
        return !exact || this == NONE ? this : new IndexSearch(index, entries, count, operands, false, cursors);
    }

    /** Returns the encoded key of a leaf that reads only one, and otherwise null. */
    byte @Nullable [] key() {
        return index != null && cursors == 1 ? entries.from() : null;
    }

    /** Estimates the number of rows found, from the number of entries of each key. */
    public double estimate(TableView table) {
        double rows = Math.max(1, table.estimate());
        if (operands.isEmpty()) {
            return index != null ? Math.min(rows, table.estimate(index, entries)) : this == ALL ? rows : 0;
        }
        double[] counts = new double[Math.min(operands.size(), MAX_COUNTED)];
        for (int i = 0; i < counts.length; i++) {
            counts[i] = operands.get((int) ((long) i * operands.size() / counts.length))
                    .estimate(table);
        }
        Arrays.sort(counts);
        if (count < operands.size()) {
            // A row is found by at least one of any n - count + 1 operands.
            int rarest = Math.max(1, (int) ((operands.size() - count + 1L) * counts.length / operands.size()));
            double sum = Arrays.stream(counts, 0, rarest).sum() * operands.size() / counts.length;
            return Math.min(rows, sum / count / count);
        }
        // Keys are often correlated, like the trigrams of a word, so each further one counts for less.
        double fraction = 1;
        for (int i = 0; i < counts.length; i++) {
            fraction *= Math.pow(counts[i] / rows, Math.scalb(1.0, -i));
        }
        return rows * fraction;
    }

    /** Returns a search without the ranges of an intersection that cost more to sort than they save in rechecks. */
    public IndexSearch withoutWideRanges(TableView table) {
        if (operands.isEmpty() || cursors == operands.size()) {
            return this;
        }
        List<IndexSearch> kept = new ArrayList<>();
        double limit = count < operands.size()
                ? Double.POSITIVE_INFINITY
                : ENTRIES_PER_RECHECK * Math.max(1, byRarity(table).get(0).estimate(table));
        for (IndexSearch operand : operands) {
            boolean isWide = operand.index != null && operand.key() == null && operand.estimate(table) > limit;
            kept.add(isWide ? ALL : operand.withoutWideRanges(table));
        }
        IndexSearch result = atLeast(count, kept);
        return exact ? result : result.approximate();
    }

    private List<IndexSearch> byRarity(TableView table) {
        record Counted(IndexSearch search, double rows) {}
        return operands.stream()
                .map(operand -> new Counted(operand, operand.estimate(table)))
                .sorted(Comparator.comparingDouble(Counted::rows))
                .map(Counted::search)
                .toList();
    }

    /** Returns the indexes that the search reads. */
    public List<IndexDef> indexes() {
        List<IndexDef> found = new ArrayList<>(1);
        addIndexesTo(found);
        return found;
    }

    private void addIndexesTo(List<IndexDef> found) {
        if (index != null && !found.contains(index)) {
            found.add(index);
        }
        operands.forEach(operand -> operand.addIndexesTo(found));
    }

    /** Visits leaves such that any row that the search could find has an entry in one of them. Prefers rare keys. */
    void forEachNecessaryLeaf(TableView table, Consumer<IndexSearch> action) {
        if (index != null) {
            action.accept(this);
        }
        for (IndexSearch operand : count > 1 ? byRarity(table).subList(0, operands.size() - count + 1) : operands) {
            operand.forEachNecessaryLeaf(table, action);
        }
    }
}
