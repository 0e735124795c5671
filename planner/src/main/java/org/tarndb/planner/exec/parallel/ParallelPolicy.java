package org.tarndb.planner.exec.parallel;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Parallelism;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.join.Correlate;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.scan.TableScan;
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
        if (context.rowGoal() != Long.MAX_VALUE
                || context.isOnDemand()
                || context.scanGate() != null
                || context.view().tracksReads()) {
            return 0;
        }
        double work = 0;
        Plan node = plan;
        for (Plan input; (input = streamedInput(node)) != null; node = input) {
            work += workAbove(node, input);
        }
        if (!(node instanceof TableScan scan)) {
            return 0;
        }
        double rows = scan.estimatedRows() * (scan.filter() == null ? 1 : READS_PER_MATCH);
        if (scan.bounds().isAll() || rows > MIN_MORSEL_WORK || isForced) {
            long tableRows = context.view().estimateRows(scan.table());
            rows = scan.bounds().isAll() ? tableRows : Math.min(rows, (double) tableRows);
        }
        work += rows * (scan.index() == null || scan.indexOnly() ? 1 : LOOKUP_WORK);
        if ((work * ROW_BYTES < minBytes && !isForced)
                || !isSafePipeline(plan, context.current() == context ? ParallelSafety.CURRENT : ParallelSafety.PAST)) {
            return 0;
        }
        double morsels = isForced
                ? Math.max(FORCED_MORSELS, work / MIN_MORSEL_WORK)
                : work / Math.max(MIN_MORSEL_WORK, Math.min(MAX_MORSEL_WORK, work / TARGET_MORSELS));
        return (long) Math.max(1, rows / morsels);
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

    /** The statement's thread evaluates the bounds of the scan, and reads the right inputs of uncorrelated joins. */
    private static boolean isSafePipeline(Plan plan, ParallelSafety safety) {
        Plan input = streamedInput(plan);
        return safety.isSafeNode(plan)
                && (!(plan instanceof Correlate join) || safety.isSafe(join.right()))
                && (input == null || isSafePipeline(input, safety));
    }
}
