package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.join.JoinKind;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.setop.SetKind;
import org.tarndb.planner.exec.setop.SetOperation;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for aggregation. It uses hash aggregation, which streams a sorted input if a limit needs only the first
 * groups, or if all groups would spill. There are shortcuts for {@code count(*)} of a whole table and for MIN and MAX of
 * indexed columns.
 */
final class AggregatePlanner {
    /** The number of input orders that are tried for a limit. */
    private static final int MAX_ORDERS = 3;

    /** The number of groups that a hash table is expected to hold before it spills. */
    private static final int MAX_HASHED_GROUPS = 4_000_000;

    private final PhysicalPlanner planner;

    AggregatePlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    Candidate plan(Aggregate aggregate, RequiredProperties required) {
        boolean ordered = !required.hasOrder() || isUngrouped(aggregate);
        List<AggregateCall> calls = AggregateRel.calls(aggregate);
        Candidate count =
                isUngrouped(aggregate) && calls.size() == 1 ? countRows(aggregate.getInput(), calls.get(0)) : null;
        if (count != null) {
            return count;
        }
        Candidate input = planner.plan(aggregate.getInput(), RequiredProperties.NONE);
        Candidate allRows = hashAggregate(aggregate, input, ordered);
        if (!isUngrouped(aggregate)) {
            Candidate best = allRows;
            double spillCost = spillCost(allRows.rows(), input.rows());
            if (spillCost > 0) {
                Candidate spilling = new Candidate(allRows.plan(), allRows.cost() + spillCost, true);
                Candidate inAnyOrder = firstGroups(aggregate, RequiredProperties.NONE, spilling);
                best = new Candidate(inAnyOrder.plan(), inAnyOrder.cost(), ordered);
            }
            if (required.rows() < allRows.rows() || (spillCost > 0 && required.hasOrder())) {
                best = firstGroups(aggregate, required, best);
            }
            // A loose index scan reads at least one group, and its aggregation returns the same rows.
            double minLooseCost = ScanPlanner.LOOSE_GROUP_COST + allRows.rows() * Cost.HASH_INSERT;
            Candidate firstRows = required.rows() >= allRows.rows() && allRows.cost() <= minLooseCost
                    ? null
                    : firstOfEachGroup(aggregate);
            return firstRows == null
                    ? best
                    : JoinPlanner.cheapest(List.of(best, hashAggregate(aggregate, firstRows, ordered)), required);
        }
        Candidate minMaxByIndex = Lists.allMatch(calls, AggregatePlanner::isMinOrMax)
                ? minMaxByIndex(aggregate)
                : countWithMinMax(aggregate.getInput(), calls);
        // A full scan is cheaper only while the table is tiny.
        boolean scansAll = isWholeTable(aggregate.getInput());
        return minMaxByIndex != null && (scansAll || minMaxByIndex.cost() < allRows.cost()) ? minMaxByIndex : allRows;
    }

    /** Plans the input of DISTINCT, or of one MIN or MAX for each group, as a loose index scan. May return null. */
    private @Nullable Candidate firstOfEachGroup(Aggregate aggregate) {
        List<AggregateCall> calls = AggregateRel.calls(aggregate);
        if (calls.size() > 1
                || !Lists.allMatch(calls, AggregatePlanner::isMinOrMax)
                || !Rels.isSingleTable(aggregate.getInput())) {
            return null;
        }
        boolean max = !calls.isEmpty() && calls.get(0).function() == AggregateFunction.MAX;
        List<Integer> columns = aggregate.getGroupSet().toList();
        List<SortKey> order = new ArrayList<>();
        for (int column : columns) {
            order.add(new SortKey(column, max, max));
        }
        for (AggregateCall call : calls) {
            order.add(new SortKey(call.arguments().get(0), max, false));
        }
        Candidate input = planner.plan(aggregate.getInput(), new RequiredProperties(order, 1));
        return input.ordered() ? planner.scans().firstOfEachGroup(input.plan(), columns) : null;
    }

    private static boolean isMinOrMax(AggregateCall call) {
        return call.filter() == AggregateCall.NO_FILTER
                && (call.function() == AggregateFunction.MIN || call.function() == AggregateFunction.MAX);
    }

    /** Returns the cost of partitioning the input if a hash table cannot hold a number of groups, and otherwise 0. */
    private static double spillCost(double groups, double inputRows) {
        return groups > MAX_HASHED_GROUPS ? Cost.sort(inputRows) : 0;
    }

    /** Compares a plan that reads all rows with those that stream the groups of a sorted input. */
    private Candidate firstGroups(Aggregate aggregate, RequiredProperties required, Candidate allRows) {
        List<Integer> columns = aggregate.getGroupSet().toList();
        if (Lists.anyMatch(required.order(), key -> key.column() >= columns.size())) {
            return allRows;
        }
        List<List<SortKey>> orders = required.hasOrder()
                ? List.of(Lists.map(
                        required.order(),
                        key -> new SortKey(columns.get(key.column()), key.descending(), key.nullsFirst())))
                : columns.stream()
                        .limit(MAX_ORDERS)
                        .map(column -> List.of(new SortKey(column, false, false)))
                        .toList();
        double inputRows = planner.estimator().rows(aggregate.getInput());
        if (!required.hasOrder()
                && required.rows() < allRows.rows()
                && AggregateRel.calls(aggregate).isEmpty()) {
            double rows = inputRows * required.rows() / allRows.rows();
            Candidate input = planner.plan(aggregate.getInput(), new RequiredProperties(List.of(), rows));
            Plan values = ProjectFilterPlanner.selectColumns(input.plan(), columns);
            return new Candidate(
                    new SetOperation(SetKind.UNION, false, List.of(values), allRows.rows()),
                    input.cost() + rows * Cost.HASH_PROBE,
                    true);
        }
        List<Candidate> candidates = new ArrayList<>(List.of(allRows));
        for (List<SortKey> order : orders) {
            double chunks = planner.estimator().groups(aggregate.getInput(), Lists.map(order, SortKey::column));
            double fraction = Math.min(1, required.rows() / allRows.rows() + 1 / chunks);
            Candidate input = planner.plan(aggregate.getInput(), new RequiredProperties(order, inputRows * fraction));
            if (input.ordered()) {
                Candidate whole = hashAggregate(aggregate, input, true);
                double cost = whole.cost() - input.cost() + spillCost(allRows.rows() / chunks, inputRows);
                candidates.add(new Candidate(
                        operator(aggregate, input.plan()).withPresorted(order), input.cost() + cost * fraction, true));
            }
        }
        return JoinPlanner.cheapest(candidates, required);
    }

    private org.tarndb.planner.exec.aggregate.Aggregate operator(Aggregate aggregate, Plan input) {
        return org.tarndb.planner.exec.aggregate.Aggregate.of(
                input,
                aggregate.getGroupSet().toList(),
                AggregateRel.calls(aggregate),
                planner.estimator().rows(aggregate));
    }

    private static boolean isUngrouped(Aggregate aggregate) {
        return aggregate.getGroupSet().isEmpty();
    }

    private Candidate hashAggregate(Aggregate aggregate, Candidate input, boolean ordered) {
        Plan plan = operator(aggregate, input.plan());
        double perRow =
                Cost.HASH_PROBE + Cost.EVALUATE * AggregateRel.calls(aggregate).size();
        return new Candidate(
                plan, input.cost() + input.rows() * perRow + plan.estimatedRows() * Cost.HASH_INSERT, ordered);
    }

    /** Plans a count of a whole table beside MIN and MAX of indexed columns. Returns null for other calls. */
    private @Nullable Candidate countWithMinMax(RelNode input, List<AggregateCall> calls) {
        List<AggregateCall> extremes = Lists.filter(calls, AggregatePlanner::isMinOrMax);
        if (extremes.isEmpty() || extremes.size() != calls.size() - 1) {
            return null;
        }
        int position =
                (int) calls.stream().takeWhile(AggregatePlanner::isMinOrMax).count();
        Candidate count = countRows(input, calls.get(position));
        Candidate others =
                count == null ? null : minMaxByIndex((Aggregate) Rels.aggregate(input, ImmutableBitSet.of(), extremes));
        if (count == null || others == null) {
            return null;
        }
        List<Integer> columns =
                new ArrayList<>(ImmutableBitSet.range(extremes.size()).asList());
        columns.add(position, extremes.size());
        Plan both = NestedLoopJoin.of(others.plan(), count.plan(), JoinKind.INNER, null, 1);
        return new Candidate(ProjectFilterPlanner.selectColumns(both, columns), others.cost() + count.cost(), true);
    }

    private static @Nullable Candidate countRows(RelNode rows, AggregateCall call) {
        RelNode input = rows;
        int column =
                call.function() == AggregateFunction.COUNT ? call.arguments().get(0) : -1;
        boolean countsConstant = column >= 0
                && input instanceof Project values
                && Rexes.toExpr(values.getProjects().get(column)) instanceof Literal literal
                && literal.value() != null;
        while (input instanceof Project project && Lists.noneMatch(project.getProjects(), Rexes::isVolatile)) {
            column = column >= 0 && project.getProjects().get(column) instanceof RexInputRef source
                    ? source.getIndex()
                    : -1;
            input = project.getInput();
        }
        CatalogTable table = CatalogTable.of(input);
        if (table == null || call.filter() != AggregateCall.NO_FILTER) {
            return null;
        }
        TableDef def = table.table();
        boolean countsEachRow = call.distinct()
                ? def.primaryKey().equals(List.of(column)) && table.hasValidKeys()
                : countsConstant
                        || (column >= 0
                                && column < def.columns().size()
                                && !def.columns().get(column).nullable());
        return call.function() == AggregateFunction.COUNT_STAR || countsEachRow
                ? new Candidate(table.applyAsOf(new CountRows(def)), 1, true)
                : null;
    }

    private static boolean isWholeTable(RelNode node) {
        return node instanceof TableScan || (node instanceof Project project && isWholeTable(project.getInput()));
    }

    /**
     * Plans each MIN or MAX as {@code ORDER BY x LIMIT 1} over non-NULL values, and aggregates the resulting rows.
     * Returns null if one would need a sort. The order of a sorted input decides among equal values.
     */
    private @Nullable Candidate minMaxByIndex(Aggregate aggregate) {
        RelNode input = aggregate.getInput();
        List<AggregateCall> calls = AggregateRel.calls(aggregate);
        if (calls.isEmpty() || !Rels.isRepeatable(input)) {
            return null;
        }
        List<SortKey> ties = List.of();
        if (input instanceof Sort sort && sort.offset == null && sort.fetch == null) {
            ties = Rels.sortKeys(sort);
            input = sort.getInput();
        }
        List<Plan> extremes = new ArrayList<>();
        double cost = 0;
        for (AggregateCall call : calls) {
            boolean max = call.function() == AggregateFunction.MAX;
            int column = call.arguments().get(0);
            RelNode values = Rels.filter(
                    input,
                    Call.of(
                            Intrinsic.IS_NOT_NULL,
                            SqlType.BOOLEAN,
                            Rels.columns(input).get(column)));
            List<SortKey> order = new ArrayList<>(List.of(new SortKey(column, max, max)));
            ties.forEach(key -> order.add(new SortKey(key.column(), key.descending() ^ max, key.nullsFirst() ^ max)));
            Candidate first = planner.plan(
                    Rels.sort(values, order, null, new Literal(SqlType.BIGINT, 1L)), RequiredProperties.NONE);
            if (!(first.plan() instanceof Limit)) {
                return null;
            }
            extremes.add(first.plan());
            cost += first.cost();
        }
        Plan rows = extremes.size() == 1 ? extremes.get(0) : new UnionAll(extremes);
        return hashAggregate(aggregate, new Candidate(rows, cost, true), true);
    }
}
