package org.tarndb.planner.optimizer.statistics;

import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * A sample of a table's rows, in runs of consecutive rows that cost one seek each. The table's definition retains it
 * softly. Thread-safe.
 */
public final class TableSample {
    private static final int MAX_RUN_BYTES = 8 << 10;
    private static final int FANOUT = 4;
    private static final int MAX_DEPTH = 16;
    private static final int TOAST_POINTER_BYTES = 18;

    /** The size of a table that justifies one run. */
    private static final double ROWS_PER_RUN = 256;

    /** The number of different values in the runs from which their number in the table is extrapolated. */
    private static final int MIN_KEY_CHANGES = 20;

    /** The effort that a sample may take. */
    public enum Size {
        SMALL(9, 9, 32, true),
        /** For costly queries. */
        LARGE(64, 256, 8, false);

        private final int minRuns;
        private final int maxRuns;
        private final int runRows;

        /** Whether the last run ends with the table. Few runs would miss a condition that only the newest rows meet. */
        private final boolean hasNewest;

        Size(int minRuns, int maxRuns, int runRows, boolean hasNewest) {
            this.hasNewest = hasNewest;
            this.minRuns = minRuns;
            this.maxRuns = maxRuns;
            this.runRows = runRows;
        }
    }

    private final TableDef table;
    private final Size effort;
    private final double tableRows;
    private final WeakReference<?> content;
    private final List<List<byte[]>> runs = new ArrayList<>();
    private final Map<Integer, Counts> distinct = new ConcurrentHashMap<>();

    private TableSample(TableDef table, TableView rows, Size size) {
        this.table = table;
        this.effort = size;
        this.tableRows = rows.estimate();
        this.content = new WeakReference<>(rows.contentId());
        try {
            int wanted = Math.max(size.minRuns, Math.min(size.maxRuns, (int) (tableRows / ROWS_PER_RUN)));
            read(rows, KeyRange.all(), wanted, 0);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) { // The statement itself may never read the damaged block.
                throw e;
            }
        }
    }

    /**
     * Returns the retained sample, or reads a new one if the table has changed.
     *
     * @param mayBeStale whether only a noticeable change of the table's size counts
     */
    public static TableSample of(TableDef table, TableView rows, Size size, boolean mayBeStale) {
        Map<Size, SoftReference<TableSample>> cache =
                table.derive(TableSample.class, same -> new ConcurrentHashMap<>());
        SoftReference<TableSample> retained = cache.get(size);
        TableSample sample = retained == null ? null : retained.get();
        if (sample == null || !sample.describes(rows, mayBeStale)) {
            sample = new TableSample(table, rows, size);
            cache.put(size, new SoftReference<>(sample));
        }
        return sample;
    }

    private boolean describes(TableView rows, boolean mayBeStale) {
        Object current = rows.contentId();
        return (current != null && current == content.get())
                || (mayBeStale && Math.abs(rows.estimate() - tableRows) <= TableStatistics.MAX_DRIFT * tableRows);
    }

    /** Reads runs from a key range. Its parts get them in proportion to their rows, because keys may be skewed. */
    private void read(TableView rows, KeyRange range, int wanted, int depth) {
        if (wanted == 1 || depth == MAX_DEPTH || rows.estimate(range) <= wanted * effort.runRows) {

            RowCursor cursor = rows.scan(range, effort.hasNewest && depth > 0 && range.to() == null);
            boolean hasRow = cursor.next();
            for (int i = 0; hasRow && i < wanted; i++) {
                List<byte[]> run = new ArrayList<>();
                for (int bytes = 0;
                        hasRow && run.size() < effort.runRows && bytes < MAX_RUN_BYTES;
                        hasRow = cursor.next()) {
                    byte[] row = cursor.row();
                    run.add(row);
                    bytes += row.length;
                }
                runs.add(run);
            }
            return;
        }
        RowCursor first = rows.scan(range, false);
        RowCursor last = rows.scan(range, true);
        if (!first.next() || !last.next()) {
            return;
        }
        List<byte[]> starts = TableStatistics.sampleKeys(first.key(), last.key(), FANOUT);
        List<KeyRange> parts = Lists.map(
                Lists.range(FANOUT),
                i -> new KeyRange(
                        i == 0 ? range.from() : starts.get(i),
                        true,
                        i == FANOUT - 1 ? range.to() : starts.get(i + 1),
                        false));
        List<Double> counts = Lists.map(parts, part -> (double) rows.estimate(part));
        double total = 0;
        for (double count : counts) {
            total += count;
        }
        double passed = 0;
        for (int i = 0, given = 0; i < FANOUT; i++) {
            passed += counts.get(i);
            int share = (int) (wanted * passed / Math.max(1, total) + (effort.hasNewest ? 0 : 0.5)) - given;
            if (share > 0) {
                read(rows, parts.get(i), share, depth + 1);
                given += share;
            }
        }
    }

    Size effort() {
        return effort;
    }

    private int size() {
        int size = 0;
        for (List<byte[]> run : runs) {
            size += run.size();
        }
        return size;
    }

    /**
     * Returns the fraction of rows that satisfy a condition, or NaN if it cannot be evaluated.
     *
     * @param maxMatches the number of matches at which the test ends
     * @param ifNone an upper bound for the result if no row matches
     */
    double matchingFraction(CompiledExpr test, EvaluationContext context, int maxMatches, double ifNone) {
        @Nullable Object[] values = new @Nullable Object[table.columns().size()];
        double tested = 0;
        int matches = 0;
        for (List<byte[]> run : runs) {
            context.cancellation().throwIfCancelled();
            for (byte[] row : run) {
                for (int column : test.inputColumns()) {
                    if (column >= values.length || table.layout().largeValue(row, column) != null) {
                        return Double.NaN;
                    }
                    values[column] = table.layout().get(row, column);
                }
                tested++;
                if (Boolean.TRUE.equals(context.bounded(inner -> test.value(values, inner)))
                        && ++matches == maxMatches) {
                    return matches / tested;
                }
            }
        }
        return tested == 0 ? Double.NaN : matches > 0 ? matches / tested : Math.min(ifNone, 0.5 / tested);
    }

    /** Estimates the distinct values of a column in the table. Returns 0 if the sample has only NULLs. */
    double distinctValues(int column) {
        return counts(column).distinctValues;
    }

    /**
     * Estimates the distinct values of the first column of the primary key, unless too few runs have several. The rows
     * are sorted, so each change between neighbors is a new value.
     */
    OptionalDouble leadingKeyValues() {
        double changes = counts(table.primaryKey().get(0)).changes;
        return changes < MIN_KEY_CHANGES
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(size(), tableRows) * changes / (size() - runs.size()));
    }

    /** @param changes the number of values in each run beyond its first, summed over the runs */
    private record Counts(double distinctValues, double changes) {}

    private Counts counts(int column) {
        Counts known = distinct.get(column);
        if (known == null) {
            known = countDistinct(column);
            distinct.put(column, known);
        }
        return known;
    }

    /**
     * Applies the Duj1 estimator (Haas and Stokes, "Estimating the Number of Classes in a Finite Population", JASA 1998)
     * to hash codes. A value counts once in each run, because neighbors often share it (Chaudhuri et al., "Effective Use
     * of Block-Level Sampling in Statistics Estimation", SIGMOD 2004).
     */
    private Counts countDistinct(int column) {
        SqlType type = table.columns().get(column).type();
        Map<Integer, Integer> frequencies = new HashMap<>();
        Set<Integer> hashes = new HashSet<>();
        double collapsed = 0;
        for (List<byte[]> run : runs) {
            hashes.clear();
            for (byte[] row : run) {
                LargeValue large = table.layout().largeValue(row, column);
                Object value = large == null ? table.layout().get(row, column) : null;
                Integer hash = null;
                if (large != null) {
                    hash = large.checksum();
                } else if (value != null) {
                    hash = type.hashKey(value).hashCode();
                }
                if (hash != null && hashes.add(hash)) {
                    frequencies.merge(hash, 1, Integer::sum);
                    collapsed++;
                }
            }
        }
        double rows = size();
        double all = Math.max(rows, tableRows);
        double singletons = Collections.frequency(frequencies.values(), 1);
        double values = collapsed * frequencies.size() / (collapsed - singletons + singletons * rows / all);
        return new Counts(collapsed == 0 ? 0 : values, collapsed - runs.size());
    }

    /**
     * Estimates for one column.
     *
     * @param width the average size in bytes that PostgreSQL would need for a value other than null
     */
    public record Column(double nullFraction, double distinctValues, int width) {}

    public Column column(int column) {
        SqlType type = table.columns().get(column).type();
        int values = 0;
        long bytes = 0;
        for (List<byte[]> run : runs) {
            for (byte[] row : run) {
                LargeValue large = table.layout().largeValue(row, column);
                Object value = large == null ? table.layout().get(row, column) : null;
                values += large != null || value != null ? 1 : 0;
                bytes += large != null ? Math.min(TOAST_POINTER_BYTES, 1L + large.sizeBytes()) : width(type, value);
            }
        }
        return values == 0
                ? new Column(1, 0, 0)
                : new Column((size() - values) / (double) size(), distinctValues(column), (int) (bytes / values));
    }

    private static long width(SqlType type, @Nullable Object value) {
        if (value == null || TypeOids.length(type) > 0) {
            return value == null ? 0 : TypeOids.length(type);
        }
        return 1L
                + (value instanceof byte[] bytes
                        ? bytes.length
                        : value.toString().getBytes(StandardCharsets.UTF_8).length);
    }
}
