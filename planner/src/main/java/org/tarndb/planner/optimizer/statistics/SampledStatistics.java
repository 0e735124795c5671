package org.tarndb.planner.optimizer.statistics;

import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * Estimates from a sample of each table, for queries that are costly enough to justify reading one. Each instance
 * serves one statement and is not thread-safe. Table definitions retain the samples softly.
 */
final class SampledStatistics {
    /** A sample consists of runs of consecutive rows, which cost one seek each. */
    private static final int RUN_ROWS = 8;

    private static final int RUN_BYTES = 8 << 10;
    private static final int MIN_RUNS = 64;
    private static final int MAX_RUNS = 256;

    /** The size of a table that justifies one run. */
    private static final double ROWS_PER_RUN = 256;

    private static final int FANOUT = 4;
    private static final int MAX_DEPTH = 16;

    /** The number of different values in the runs from which their number in the table is extrapolated. */
    private static final int MIN_KEY_CHANGES = 20;

    private final TableStatistics statistics;
    private final Map<TableDef, Sample> samples = new HashMap<>();
    private final Map<Map.Entry<TableDef, Integer>, OptionalDouble> distinct = new HashMap<>();

    /** Runs of encoded rows, and the size and identity of the table's content when they were read. */
    private record Sample(List<List<byte[]>> runs, double tableRows, WeakReference<?> content) {}

    SampledStatistics(TableStatistics statistics) {
        this.statistics = statistics;
    }

    /** Returns whether a table may be sampled. A plan must not reveal the rows that a policy hides. */
    boolean supports(TableDef table) {
        return !table.isPartitioned()
                && statistics.isCurrent(table)
                && !statistics.guards().hidesRows();
    }

    /**
     * Estimates the fraction of rows that satisfy an {@linkplain PlanGuards#isObservableForRow observable} condition. A
     * guard repeats the test on the retained sample if the condition depends on the execution.
     *
     * @param guess the result if the condition cannot be evaluated, and an upper bound if no row satisfies it
     */
    double selectivity(TableDef table, Expr condition, double guess) {
        if (sample(table).runs.isEmpty()) {
            return guess;
        }
        double rows = Math.max(1, statistics.rows(table));
        PlanGuards.Probe probe = probe(table, condition, guess);
        double matches = statistics
                .guards()
                .estimate(
                        List.of(SampledStatistics.class, table, condition),
                        PlanGuards.Kind.ROWS,
                        Exprs.dependsOnSession(condition),
                        probe,
                        () -> rows * guess);
        return Math.min(1, matches / rows);
    }

    private static PlanGuards.Probe probe(TableDef table, Expr condition, double guess) {
        CompiledExpr test = ExprCompiler.compile(condition);
        boolean usesParameters = PlanGuards.usesParameters(condition);
        return (view, values) -> {
            if (usesParameters && PlanGuards.isPreparing(values)) {
                return Double.NaN;
            }
            TableView rows = view.statistics(table);
            return rows.estimate() * matchingFraction(load(table, rows, true), table, test, values, guess);
        };
    }

    private static double matchingFraction(
            Sample sample, TableDef table, CompiledExpr test, EvaluationContext context, double guess) {
        @Nullable Object[] values = new @Nullable Object[table.columns().size()];
        double tested = 0;
        int matches = 0;
        for (List<byte[]> run : sample.runs) {
            context.cancellation().throwIfCancelled();
            for (byte[] row : run) {
                for (int column : test.inputColumns()) {
                    if (column >= values.length || table.layout().largeValue(row, column) != null) {
                        return Double.NaN;
                    }
                    values[column] = table.layout().get(row, column);
                }
                tested++;
                matches += Boolean.TRUE.equals(context.bounded(inner -> test.value(values, inner))) ? 1 : 0;
            }
        }
        return matches > 0 ? matches / tested : Math.min(guess, 0.5 / tested);
    }

    /** Estimates the distinct values of a column. */
    OptionalDouble distinctValues(TableDef table, int column) {
        if (!supports(table) || column >= table.columns().size()) {
            return OptionalDouble.empty();
        }
        return distinct.computeIfAbsent(Map.entry(table, column), unused -> countDistinct(table, column));
    }

    /**
     * Applies the Duj1 estimator, counting a value once in each run, because neighbors often share it (Chaudhuri et
     * al., "Effective Use of Block-Level Sampling in Statistics Estimation", SIGMOD 2004).
     */
    private OptionalDouble countDistinct(TableDef table, int column) {
        SqlType type = table.columns().get(column).type();
        Map<Integer, Integer> frequencies = new HashMap<>();
        List<List<byte[]>> runs = sample(table).runs;
        double rows = 0;
        double collapsed = 0;
        for (List<byte[]> run : runs) {
            Set<Integer> hashes = new HashSet<>();
            for (byte[] row : run) {
                LargeValue large = table.layout().largeValue(row, column);
                Object value = large == null ? table.layout().get(row, column) : null;
                if (large != null) {
                    hashes.add(large.checksum());
                } else if (value != null) {
                    hashes.add(type.hashKey(value).hashCode());
                }
            }
            hashes.forEach(hash -> frequencies.merge(hash, 1, Integer::sum));
            rows += run.size();
            collapsed += hashes.size();
        }
        if (collapsed == 0) {
            return OptionalDouble.empty();
        }
        double tableRows = Math.max(rows, statistics.rows(table));
        if (table.hasPrimaryKey() && table.primaryKey().get(0) == column) {
            // The rows are sorted, so each change between neighbors is a new value.
            double changes = collapsed - runs.size();
            return changes < MIN_KEY_CHANGES
                    ? OptionalDouble.empty()
                    : OptionalDouble.of(tableRows * changes / (rows - runs.size()));
        }
        double singletons = Collections.frequency(frequencies.values(), 1);
        return OptionalDouble.of(
                collapsed * frequencies.size() / (collapsed - singletons + singletons * rows / tableRows));
    }

    private Sample sample(TableDef table) {
        return samples.computeIfAbsent(table, same -> load(table, statistics.view(table), false));
    }

    /**
     * Returns the retained sample, or reads a new one if the table has changed.
     *
     * @param mayBeStale whether only a noticeable change of the table's size counts
     */
    private static Sample load(TableDef table, TableView rows, boolean mayBeStale) {
        AtomicReference<SoftReference<Sample>> cache =
                table.derive(SampledStatistics.class, same -> new AtomicReference<>(new SoftReference<>(null)));
        Sample known = Objects.requireNonNull(cache.get()).get();
        Object content = rows.contentId();
        double count = rows.estimate();
        if (known != null
                && ((content != null && content == known.content.get())
                        || (mayBeStale
                                && Math.abs(count - known.tableRows) <= TableStatistics.MAX_DRIFT * known.tableRows))) {
            return known;
        }
        List<List<byte[]>> runs = new ArrayList<>();
        try {
            read(rows, KeyRange.all(), Math.max(MIN_RUNS, Math.min(MAX_RUNS, (int) (count / ROWS_PER_RUN))), 0, runs);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) { // The statement itself may never read the damaged block.
                throw e;
            }
        }
        Sample sample = new Sample(runs, count, new WeakReference<>(content));
        cache.set(new SoftReference<>(sample));
        return sample;
    }

    /** Reads runs from a key range. Its parts get them in proportion to their rows, because keys may be skewed. */
    private static void read(TableView rows, KeyRange range, int wanted, int depth, List<List<byte[]>> runs) {
        RowCursor first = rows.scan(range, false);
        if (!first.next()) {
            return;
        }
        if (wanted == 1 || depth == MAX_DEPTH || rows.estimate(range) <= wanted * RUN_ROWS) {
            boolean hasRow = true;
            for (int i = 0; hasRow && i < wanted; i++) {
                List<byte[]> run = new ArrayList<>();
                for (int bytes = 0; hasRow && run.size() < RUN_ROWS && bytes < RUN_BYTES; hasRow = first.next()) {
                    byte[] row = first.row().clone();
                    run.add(row);
                    bytes += row.length;
                }
                runs.add(run);
            }
            return;
        }
        RowCursor last = rows.scan(range, true);
        List<byte[]> starts = TableStatistics.sampleKeys(first.key(), last.next() ? last.key() : first.key(), FANOUT);
        List<KeyRange> parts = Lists.map(
                Lists.range(FANOUT),
                i -> new KeyRange(
                        i == 0 ? range.from() : starts.get(i),
                        true,
                        i == FANOUT - 1 ? range.to() : starts.get(i + 1),
                        false));
        List<Double> counts = Lists.map(parts, part -> (double) rows.estimate(part));
        double total =
                Math.max(1, counts.stream().mapToDouble(Double::doubleValue).sum());
        double passed = 0;
        for (int i = 0, given = 0; i < FANOUT; i++) {
            passed += counts.get(i);
            int share = (int) Math.round(wanted * passed / total) - given;
            if (share > 0) {
                read(rows, parts.get(i), share, depth + 1, runs);
                given += share;
            }
        }
    }
}
