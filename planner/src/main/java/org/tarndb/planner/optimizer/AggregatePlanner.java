package org.tarndb.planner.optimizer;

import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OpaqueAggregate;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for aggregation. It uses hash aggregation, with shortcuts for {@code count(*)} of a whole table and for
 * MIN or MAX of an indexed column.
 */
final class AggregatePlanner {
    private final PhysicalPlanner planner;

    AggregatePlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(Aggregate aggregate, RequiredProperties required) {
        boolean ordered = !required.hasOrder() || isUngrouped(aggregate);
        Candidate count = countRows(aggregate);
        if (count != null) {
            return count;
        }
        Candidate input = planner.plan(aggregate.getInput(), RequiredProperties.NONE);
        Candidate allRows = hashAggregate(aggregate, input, ordered);
        Candidate minMaxByIndex = minMaxByIndex(aggregate);
        // A full scan is cheaper only while the table is tiny.
        boolean scansAll = isWholeTable(aggregate.getInput());
        return minMaxByIndex != null && (scansAll || minMaxByIndex.cost() < allRows.cost()) ? minMaxByIndex : allRows;
    }

    private static boolean isUngrouped(Aggregate aggregate) {
        return aggregate.getGroupSet().isEmpty();
    }

    private Candidate hashAggregate(Aggregate aggregate, Candidate input, boolean ordered) {
        double rows = planner.estimator().rows(aggregate);
        Plan plan = org.tarndb.planner.exec.aggregate.Aggregate.of(
                input.plan(), aggregate.getGroupSet().toList(), OpaqueAggregate.calls(aggregate), rows);
        double perRow =
                Cost.HASH_PROBE + Cost.EVALUATE * aggregate.getAggCallList().size();
        return new Candidate(plan, input.cost() + input.rows() * perRow + rows * Cost.HASH_INSERT, ordered);
    }

    private static @Nullable Candidate countRows(Aggregate aggregate) {
        if (!isUngrouped(aggregate) || aggregate.getAggCallList().size() != 1) {
            return null;
        }
        AggregateCall call = OpaqueAggregate.calls(aggregate).get(0);
        RelNode input = aggregate.getInput();
        while (input instanceof Project project
                && project.getProjects().stream().allMatch(RexUtil::isDeterministic)) {
            input = project.getInput();
        }
        boolean allRows = call.function() == AggregateFunction.COUNT_STAR
                && call.filter() == AggregateCall.NO_FILTER
                && input instanceof TableScan;
        CatalogTable table =
                allRows && input.getTable() != null ? input.getTable().unwrap(CatalogTable.class) : null;
        return table == null ? null : new Candidate(table.applyAsOf(new CountRows(table.table())), 1, true);
    }

    private static boolean isWholeTable(RelNode node) {
        return node instanceof TableScan || (node instanceof Project project && isWholeTable(project.getInput()));
    }

    /** Plans MIN or MAX as {@code ORDER BY x LIMIT 1} over non-NULL values. Returns null if that would need a sort. */
    private @Nullable Candidate minMaxByIndex(Aggregate aggregate) {
        if (!isUngrouped(aggregate) || aggregate.getAggCallList().size() != 1) {
            return null;
        }
        AggregateCall call = OpaqueAggregate.calls(aggregate).get(0);
        boolean max = call.function() == AggregateFunction.MAX;
        RelNode input = aggregate.getInput();
        if ((!max && call.function() != AggregateFunction.MIN)
                || call.filter() != AggregateCall.NO_FILTER
                || !JoinPlanner.isSearchable(input)) {
            return null;
        }
        int column = call.arguments().get(0);
        RelNode values = Rels.filter(
                input,
                Call.of(
                        Intrinsic.IS_NOT_NULL,
                        SqlType.BOOLEAN,
                        Rels.columns(input).get(column)));
        RelNode first =
                Rels.sort(values, List.of(new SortKey(column, max, max)), null, new Literal(SqlType.BIGINT, 1L));
        Candidate candidate = planner.plan(first, RequiredProperties.NONE);
        return candidate.plan() instanceof Limit ? hashAggregate(aggregate, candidate, true) : null;
    }
}
