package org.tarndb.planner.optimizer;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.CatalogTable;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.optimizer.predicate.CorrelationScope;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The planner for aggregation. It uses hash aggregation, with shortcuts for {@code count(*)} of a whole table and for
 * MIN or MAX of an indexed column.
 */
final class AggregatePlanner {
    private final PhysicalPlanner planner;

    AggregatePlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(Aggregate aggregate, RequiredProperties required, CorrelationScope scope) {
        boolean ordered = !required.hasOrder() || isUngrouped(aggregate);
        Candidate count = countRows(aggregate);
        if (count != null) {
            return count;
        }
        Candidate input = planner.plan(aggregate.getInput(), RequiredProperties.NONE, scope);
        Candidate allRows = hashAggregate(aggregate, input, ordered);
        Candidate minMaxByIndex = minMaxByIndex(aggregate, scope);
        return minMaxByIndex != null && minMaxByIndex.cost() < allRows.cost() ? minMaxByIndex : allRows;
    }

    private static boolean isUngrouped(Aggregate aggregate) {
        return aggregate.getGroupSet().isEmpty() && aggregate.getGroupSets().size() == 1;
    }

    private Candidate hashAggregate(Aggregate aggregate, Candidate input, boolean ordered) {
        double rows = planner.estimator().rows(aggregate);
        Plan plan = new org.tarndb.planner.exec.aggregate.Aggregate(
                input.plan(),
                aggregate.getGroupSet().asList(),
                groupingSets(aggregate),
                aggregate.getAggCallList().stream()
                        .map(AggregatePlanner::convertCall)
                        .toList(),
                rows);
        double perRow =
                Cost.HASH_PROBE + Cost.EVALUATE * aggregate.getAggCallList().size();
        return new Candidate(plan, input.cost() + input.rows() * perRow + rows * Cost.HASH_INSERT, ordered);
    }

    /** Returns the grouping sets as indexes into the grouping columns. */
    private static List<List<Integer>> groupingSets(Aggregate aggregate) {
        List<List<Integer>> sets = new ArrayList<>();
        for (ImmutableBitSet set : aggregate.getGroupSets()) {
            sets.add(set.asList().stream()
                    .map(column -> aggregate.getGroupSet().indexOf(column))
                    .toList());
        }
        return sets;
    }

    private static @Nullable Candidate countRows(Aggregate aggregate) {
        if (!isUngrouped(aggregate) || aggregate.getAggCallList().size() != 1) {
            return null;
        }
        AggregateCall call = aggregate.getAggCallList().get(0);
        RelNode input = aggregate.getInput();
        while (input instanceof Project project && !project.containsOver()) {
            input = project.getInput();
        }
        boolean allRows = call.getAggregation().getKind() == SqlKind.COUNT
                && call.getArgList().isEmpty()
                && !call.hasFilter()
                && input instanceof TableScan;
        CatalogTable table =
                allRows && input.getTable() != null ? input.getTable().unwrap(CatalogTable.class) : null;
        return table == null ? null : new Candidate(table.applyAsOf(new CountRows(table.table())), 1, true);
    }

    /** Plans MIN or MAX as {@code ORDER BY x LIMIT 1} over non-NULL values. Returns null if that would need a sort. */
    private @Nullable Candidate minMaxByIndex(Aggregate aggregate, CorrelationScope scope) {
        if (!isUngrouped(aggregate) || aggregate.getAggCallList().size() != 1) {
            return null;
        }
        AggregateCall call = aggregate.getAggCallList().get(0);
        SqlKind kind = call.getAggregation().getKind();
        if ((kind != SqlKind.MIN && kind != SqlKind.MAX) || call.hasFilter()) {
            return null;
        }
        int column = call.getArgList().get(0);
        RelNode input = aggregate.getInput();
        RexBuilder rex = input.getCluster().getRexBuilder();
        RexNode notNull = rex.makeCall(SqlStdOperatorTable.IS_NOT_NULL, rex.makeInputRef(input, column));
        RelCollation order = RelCollations.of(new RelFieldCollation(
                column,
                kind == SqlKind.MIN ? RelFieldCollation.Direction.ASCENDING : RelFieldCollation.Direction.DESCENDING,
                RelFieldCollation.NullDirection.LAST));
        boolean nullable =
                input.getRowType().getFieldList().get(column).getType().isNullable();
        RelNode first = LogicalSort.create(
                nullable ? Rels.filter(input, List.of(notNull)) : input,
                order,
                null,
                rex.makeExactLiteral(BigDecimal.ONE));
        Candidate candidate = planner.plan(first, RequiredProperties.NONE, scope);
        return candidate.plan() instanceof Limit ? hashAggregate(aggregate, candidate, true) : null;
    }

    static org.tarndb.planner.exec.aggregate.AggregateCall convertCall(AggregateCall call) {
        return new org.tarndb.planner.exec.aggregate.AggregateCall(
                convertFunction(call.getAggregation(), call.getArgList().size()),
                call.getArgList(),
                call.isDistinct(),
                call.filterArg < 0 ? org.tarndb.planner.exec.aggregate.AggregateCall.NO_FILTER : call.filterArg,
                sortKeys(call.getCollation().getFieldCollations()),
                TypeMapping.fromCalcite(call.getType()));
    }

    static List<SortKey> sortKeys(List<RelFieldCollation> collations) {
        return collations.stream().map(AggregatePlanner::sortKey).toList();
    }

    /** Converts a sort key. By default, NULL sorts above all other values. */
    static SortKey sortKey(RelFieldCollation collation) {
        boolean descending = collation.getDirection().isDescending();
        boolean nullsFirst = switch (collation.nullDirection) {
            case FIRST -> true;
            case LAST -> false;
            case UNSPECIFIED -> descending;
        };
        return new SortKey(collation.getFieldIndex(), descending, nullsFirst);
    }

    static AggregateFunction convertFunction(SqlAggFunction function, int arguments) {
        return switch (function.getKind()) {
            case COUNT -> arguments == 0 ? AggregateFunction.COUNT_STAR : AggregateFunction.COUNT;
            case SUM -> AggregateFunction.SUM;
            case SUM0 -> AggregateFunction.SUM0;
            case AVG -> AggregateFunction.AVG;
            case MIN -> isBooleanAggregate(function) ? AggregateFunction.EVERY : AggregateFunction.MIN;
            case MAX -> isBooleanAggregate(function) ? AggregateFunction.ANY : AggregateFunction.MAX;
            case STDDEV_POP -> AggregateFunction.STDDEV_POP;
            case STDDEV_SAMP -> AggregateFunction.STDDEV_SAMP;
            case VAR_POP -> AggregateFunction.VAR_POP;
            case VAR_SAMP -> AggregateFunction.VAR_SAMP;
            case SINGLE_VALUE -> AggregateFunction.SINGLE_VALUE;
            case ANY_VALUE -> AggregateFunction.ANY_VALUE;
            case LISTAGG -> AggregateFunction.STRING_AGG;
            case GROUPING -> AggregateFunction.GROUPING;
            case GROUP_ID -> AggregateFunction.GROUP_ID;
            default -> functionByName(function.getName());
        };
    }

    /** Recognizes the boolean aggregates, which Calcite classifies as MIN and MAX. */
    private static boolean isBooleanAggregate(SqlAggFunction function) {
        return switch (function.getName()) {
            case "EVERY", "SOME", "BOOL_AND", "BOOL_OR", "LOGICAL_AND", "LOGICAL_OR" -> true;
            default -> false;
        };
    }

    private static AggregateFunction functionByName(String name) {
        return switch (name) {
            case "EVERY", "BOOL_AND" -> AggregateFunction.EVERY;
            case "SOME", "ANY", "BOOL_OR" -> AggregateFunction.ANY;
            case "STDDEV" -> AggregateFunction.STDDEV_SAMP;
            case "VARIANCE" -> AggregateFunction.VAR_SAMP;
            default ->
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED, "aggregate function " + name + " is not supported");
        };
    }
}
