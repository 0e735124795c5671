package org.tarndb.planner.exec.parallel;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Parallelism;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.join.Correlate;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.WorkerPool;

/**
 * The choice of the pipelines that are split into morsels, according to a session's settings. A <em>pipeline</em> is a
 * table scan with the filters, projections and joins that its rows pass through. Its work is measured in scanned rows.
 *
 * @param minBytes the value of {@code min_parallel_table_scan_size}
 * @param isForced whether every safe pipeline is split into tiny morsels, for {@code debug_parallel_query}
 */
public record ParallelPolicy(WorkerPool pool, int maxWorkers, long minBytes, boolean isForced) implements Parallelism {
    /** The size of a row for the comparison with {@link #minBytes}. */
    private static final int ROW_BYTES = 128;

    /** The work for a search of a key. */
    private static final int LOOKUP_WORK = 16;

    /** The work for an unsuccessful test of a pair of rows. */
    private static final double PAIR_WORK = 0.1;

    /** The assumed number of rows that a scan of some key ranges reads for each row that passes its filter. */
    private static final int READS_PER_MATCH = 8;

    /** Enough morsels to balance the load of 16 threads. */
    private static final int TARGET_MORSELS = 64;

    private static final int MIN_MORSEL_WORK = 8 << 10;
    private static final int MAX_MORSEL_WORK = 64 << 10;
    private static final int FORCED_MORSELS = 8;

    @Override
    public long morselRows(Plan plan, ExecutionContext context) {
        // These readers may stop early, or record what is read. Reading ahead would be wasted or visible.
        if (context.mayStopEarly()
                || context.scanGate() != null
                || context.view().tracksReads()) {
            return 0;
        }
        double work = 0;
        Plan node = plan;
        for (Plan input; (input = streamedInput(node)) != null; node = input) {
            work += workAbove(node, input);
        }
        double rows = scannedRows(node, context);
        work += rows * (node instanceof TableScan scan && scan.index() != null && !scan.indexOnly() ? LOOKUP_WORK : 1);
        if (rows == 0 || (work * ROW_BYTES < minBytes && !isForced) || !isSafePipeline(plan, safety(context))) {
            return 0;
        }
        double morsels = isForced
                ? Math.max(FORCED_MORSELS, work / MIN_MORSEL_WORK)
                : work / Math.max(MIN_MORSEL_WORK, Math.min(MAX_MORSEL_WORK, work / TARGET_MORSELS));
        return (long) Math.max(1, rows / morsels);
    }

    @Override
    public boolean canSplitInput(Plan input, ExecutionContext context) {
        Plan source = withoutRowOperations(input);
        return isSource(source)
                && isSafePipeline(input, safety(context))
                && !(source instanceof TableScan scan && !safety(context).canOpenEarly(scan));
    }

    private static ParallelSafety safety(ExecutionContext context) {
        return context.current() == context ? ParallelSafety.CURRENT : ParallelSafety.PAST;
    }

    private static boolean isSource(Plan plan) {
        return plan instanceof TableScan || plan instanceof PartitionScan || plan instanceof UnionAll;
    }

    /** Joins are not split below a union, because all of their tables would be in memory at once. */
    private static Plan withoutRowOperations(Plan plan) {
        return plan instanceof Project || plan instanceof Filter
                ? withoutRowOperations(((Plan.Unary) plan).input())
                : plan;
    }

    /** Estimates the rows that the source of a pipeline reads. Returns 0 for a node that cannot be split. */
    private double scannedRows(Plan source, ExecutionContext context) {
        if (source instanceof TableScan scan) {
            return scan.bounds().isAll()
                    ? (double) context.view().estimateRows(scan.table())
                    : limited(
                            scan.estimatedRows() * (scan.filter() == null ? 1 : READS_PER_MATCH),
                            scan.table(),
                            context);
        } else if (source instanceof PartitionScan scan) {
            return limited(scan.estimatedRows() * READS_PER_MATCH, scan.table(), context);
        }
        double rows = 0;
        for (Plan input : source instanceof UnionAll ? source.inputs() : List.<Plan>of()) {
            rows += scannedRows(withoutRowOperations(input), context);
        }
        return rows;
    }

    private double limited(double rows, TableDef table, ExecutionContext context) {
        return rows > MIN_MORSEL_WORK || isForced
                ? Math.min(rows, (double) context.view().estimateRows(table))
                : rows;
    }

    /** Returns the input whose rows pass through a node, or null if the node ends a pipeline. */
    private static @Nullable Plan streamedInput(Plan plan) {
        if (plan instanceof Project project) {
            return project.input();
        } else if (plan instanceof Filter filter) {
            return filter.input();
        } else if (plan instanceof HashJoin join) {
            return join.left();
        } else if (plan instanceof Correlate join) {
            return join.left();
        }
        return plan instanceof NestedLoopJoin join ? join.left() : null;
    }

    private static double workAbove(Plan plan, Plan input) {
        if (plan instanceof Correlate join) {
            return input.estimatedRows() * (1 + join.right().estimatedRows()) * LOOKUP_WORK / 2;
        } else if (plan instanceof NestedLoopJoin join) {
            return input.estimatedRows() * join.right().estimatedRows() * PAIR_WORK;
        }
        return plan instanceof HashJoin ? plan.estimatedRows() : 0;
    }

    /**
     * The statement's thread evaluates the bounds of the scan, and reads the right inputs of uncorrelated joins. A union
     * checks each of its inputs with {@link #canSplitInput}.
     */
    private static boolean isSafePipeline(Plan plan, ParallelSafety safety) {
        Plan input = streamedInput(plan);
        return (plan instanceof PartitionScan || safety.isSafeNode(plan))
                && (!(plan instanceof Correlate join) || safety.isSafe(join.right()))
                && (input == null || isSafePipeline(input, safety));
    }
}
