package org.tarndb.planner.optimizer.statistics;

import org.tarndb.storage.codec.LargeValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * Statistics read directly from the stores during planning: row counts, range sizes and sampled duplicate counts. Each
 * instance caches its results for one statement and is not thread-safe.
 */
public final class TableStatistics {
    private static final int SAMPLES = 9;
    private static final int ROWS_PER_SAMPLE = 32;

    private final ReadView current;
    private final List<ReadView> earlier;
    private final Function<TableDef, TableTerms> terms;
    private final Map<TableDef, Double> counts = new HashMap<>();
    private final Map<PrefixKey, Double> rowsPerValue = new HashMap<>();

    private final Map<Map.Entry<TableDef, Integer>, Double> sampledValues = new HashMap<>();

    private record PrefixKey(long tableId, long indexId, int parts) {}

    /**
     * Creates statistics for a read snapshot.
     *
     * @param earlier the versions used by AS OF clauses, consulted for table definitions that are no longer current
     * @param terms supplies the columns and indexed expressions of each table
     */
    public TableStatistics(ReadView current, List<ReadView> earlier, Function<TableDef, TableTerms> terms) {
        this.current = current;
        this.earlier = List.copyOf(earlier);
        this.terms = terms;
    }

    /** Returns the columns and indexed expressions of a table. */
    public TableTerms terms(TableDef table) {
        return terms.apply(table);
    }

    private TableView view(TableDef table) {
        for (ReadView version : earlier) {
            if (current.catalog().table(table.id()) != table
                    && version.catalog().table(table.id()) == table) {
                return version.table(table);
            }
        }
        return current.statistics(table);
    }

    public double rows(TableDef table) {
        return counts.computeIfAbsent(table, t -> (double) view(t).estimate());
    }

    /** Returns the number of rows in a range of an index, or of the primary key if {@code index} is null. */
    public double rows(TableDef table, @Nullable IndexDef index, KeyRange range) {
        TableView rows = view(table);
        return unlessCorrupted(() -> index == null ? rows.estimate(range) : rows.estimate(index, range));
    }

    /** Guesses one row if an estimate needs a damaged block, which the statement itself may never read. */
    private static double unlessCorrupted(DoubleSupplier estimate) {
        try {
            return estimate.getAsDouble();
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return 1;
        }
    }

    /** Returns the size of an index, or of the table if {@code index} is null. A partial index may be smaller. */
    public double entries(TableDef table, @Nullable IndexDef index) {
        return index == null || index.coversAllRows() ? rows(table) : rows(table, index, KeyRange.all());
    }

    /**
     * Estimates the distinct values of a term. Returns empty unless it leads the primary key or a non-partial index.
     */
    public OptionalDouble distinctValues(TableDef table, int term) {
        if (table.primaryKey().size() > 0 && table.primaryKey().get(0) == term) {
            return OptionalDouble.of(Math.max(1, rows(table) / rowsPerValue(table, null, 1)));
        }
        for (IndexDef index : table.indexes()) {
            if (index.coversAllRows() && terms(table).term(index, 0) == term) {
                return OptionalDouble.of(Math.max(1, rows(table) / rowsPerValue(table, index, 1)));
            }
        }
        return OptionalDouble.empty();
    }

    /** Estimates the distinct values of a column from a sample of rows, with the Duj1 estimator of Haas and Stokes ("Estimating the Number of Classes in a Finite Population", JASA 1998). Returns empty under SERIALIZABLE, where the reads would cause conflicts. */
    OptionalDouble sampleDistinctValues(TableDef table, int column) {
        if (column >= table.columns().size() || current.tracksReads()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(sampledValues.computeIfAbsent(Map.entry(table, column), unused -> {
            Collection<Integer> frequencies = sampleFrequencies(table, column);
            double sampled = frequencies.stream().mapToInt(Integer::intValue).sum();
            double singletons = Collections.frequency(frequencies, 1);
            return sampled == 0
                    ? 1
                    : sampled
                            * frequencies.size()
                            / (sampled - singletons + singletons * sampled / Math.max(sampled, rows(table)));
        }));
    }
    /** Returns how often each value occurs in a sample. Hash codes stand in for the values, which may be large. */
    private Collection<Integer> sampleFrequencies(TableDef table, int column) {
        byte[] first = firstKey(table, null, KeyRange.all(), false);
        byte[] last = firstKey(table, null, KeyRange.all(), true);
        List<byte[]> starts = first == null || last == null ? List.of() : sampleKeys(first, last);
        Map<Integer, Integer> frequencies = new HashMap<>();
        for (int i = 0; i < starts.size(); i++) {
            RowCursor cursor = view(table)
                    .scan(
                            new KeyRange(starts.get(i), true, i + 1 < starts.size() ? starts.get(i + 1) : null, false),
                            false);
            for (int row = 0; row < ROWS_PER_SAMPLE && cursor.next(); row++) {
                LargeValue large = table.layout().largeValue(cursor.row(), column);
                Object value = large == null ? table.layout().get(cursor.row(), column) : null;
                if (large != null) {
                    frequencies.merge(large.checksum(), 1, Integer::sum);
                } else if (value != null) {
                    frequencies.merge(
                            table.columns().get(column).type().hashKey(value).hashCode(), 1, Integer::sum);
                }
            }
        }
        return frequencies.values();
    }

    /**
     * Estimates the average number of rows per distinct value of the first {@code parts} key parts.
     *
     * @param index the index, or null for the primary key
     */
    public double rowsPerValue(TableDef table, @Nullable IndexDef index, int parts) {
        if (isUnique(table, index, parts)) {
            return 1;
        }
        PrefixKey key = new PrefixKey(table.id(), index == null ? -1 : index.id(), parts);
        Double estimate = rowsPerValue.get(key);
        if (estimate == null) {
            estimate = unlessCorrupted(() -> sample(table, index, parts));
            rowsPerValue.put(key, estimate);
        }
        return estimate;
    }

    private static boolean isUnique(TableDef table, @Nullable IndexDef index, int parts) {
        return index == null
                ? parts >= table.primaryKey().size()
                : index.unique() && parts >= index.columns().size();
    }

    /** Samples group sizes across the key range. The harmonic mean corrects for large groups being hit more often. */
    private double sample(TableDef table, @Nullable IndexDef index, int parts) {
        byte[] first = firstKey(table, index, KeyRange.all(), false);
        byte[] last = firstKey(table, index, KeyRange.all(), true);
        if (first == null || last == null) {
            return 1;
        }
        KeyCodec codec = index == null ? table.keyCodec() : table.indexCodec(index);
        double inverses = 0;
        int samples = 0;
        for (byte[] sampleKey : sampleKeys(first, last)) {
            byte[] key = firstKey(table, index, new KeyRange(sampleKey, true, null, true), false);
            if (key != null) {
                @Nullable Object[] values = codec.decode(key);
                KeyRange range = KeyRange.prefix(codec.encodePrefix(values, parts));
                inverses += 1 / Math.max(1, rows(table, index, range));
                samples++;
            }
        }
        return samples == 0 ? 1 : samples / inverses;
    }

    private byte @Nullable [] firstKey(TableDef table, @Nullable IndexDef index, KeyRange range, boolean descending) {
        TableView rows = view(table);
        RowCursor cursor = index == null ? rows.scan(range, descending) : rows.scan(index, range, descending);
        if (!cursor.next()) {
            return null;
        }
        return index == null ? cursor.key() : table.entries(index).key(rows.largeValues().attach(table.entries(index), cursor.row()));
    }

    /** Returns evenly spaced keys, interpolating on the eight bytes that follow the common prefix. */
    private static List<byte[]> sampleKeys(byte[] first, byte[] last) {
        int common = 0;
        while (common < Math.min(first.length, last.length) && first[common] == last[common]) {
            common++;
        }
        long from = readLong(first, common);
        long distance = readLong(last, common) - from;
        List<byte[]> sampleKeys = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            long suffix = from + Long.divideUnsigned(distance, SAMPLES) * i;
            byte[] sampleKey = Arrays.copyOf(first, common + Long.BYTES);
            ByteBuffer.wrap(sampleKey).putLong(common, suffix);
            sampleKeys.add(sampleKey);
        }
        return sampleKeys;
    }

    private static long readLong(byte[] key, int from) {
        long number = 0;
        for (int i = from; i < from + Long.BYTES; i++) {
            number = number << 8 | (i < key.length ? key[i] & 0xFF : 0);
        }
        return number;
    }

    /** Returns the key columns of an index, or of the primary key if {@code index} is null. */
    public static List<IndexColumn> keyColumns(TableDef table, @Nullable IndexDef index) {
        return index != null
                ? index.columns()
                : table.primaryKey().stream()
                        .map(ordinal -> new IndexColumn(ordinal, false, false))
                        .toList();
    }
}
