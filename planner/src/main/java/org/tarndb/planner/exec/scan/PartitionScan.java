package org.tarndb.planner.exec.scan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.SortedMerge;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/**
 * A scan of the direct partitions of a table that may hold some partition keys. Each partition has its own plan, which
 * is made when an execution first needs it, so the cost of a statement does not depend on the partitions that it skips.
 * Thread-safe.
 */
public final class PartitionScan implements Plan.Scan {
    /** The number of partitions that {@link #planAll} plans. */
    private static final int MAX_PLANNED_AHEAD = 64;

    /** The planner for single partitions. Cached plans retain it, so it must not refer to a read snapshot. */
    public interface Inputs {
        /** Returns a plan that has the output of the whole scan, and suits a view and the values of an execution. */
        Plan plan(TableDef partition, ReadView view, EvaluationContext values);

        /** Returns the plan that was last chosen for a partition, or null. */
        @Nullable
        Plan latest(long partitionId);
    }

    /**
     * The partitions to read.
     *
     * @param ids the partitions that the constant bounds select, in the order of their bounds
     * @param bounds the bounds on the partition key that each execution must evaluate, or null
     */
    public record Selection(
            Catalog catalog,
            TableDef table,
            List<Long> ids,
            @Nullable KeyBounds bounds) {
        public Partitions partitions() {
            return catalog.partitions(table);
        }
    }

    private record Chosen(Map<Long, Plan> plans) {}

    private final Selection selection;
    private final List<Integer> columns;
    private final List<SortKey> order;
    private final boolean followsKey;
    private final @Nullable KeyLookup lookup;
    private final double estimatedRows;
    private final Inputs planner;
    private final @Nullable String alias;

    /**
     * Creates a scan.
     *
     * @param columns the output columns, numbered as in {@link TableColumns}
     * @param order the order of the output, which each input has too
     * @param followsKey whether that order begins with the partition key, in either direction
     * @param lookup an equivalent lookup in the table's primary key, or null
     */
    public PartitionScan(
            Selection selection,
            List<Integer> columns,
            List<SortKey> order,
            boolean followsKey,
            @Nullable KeyLookup lookup,
            double estimatedRows,
            Inputs planner,
            @Nullable String alias) {
        this.alias = alias;
        this.selection = selection;
        this.columns = columns;
        this.order = order;
        this.followsKey = followsKey;
        this.lookup = lookup;
        this.estimatedRows = estimatedRows;
        this.planner = planner;
    }

    public TableDef table() {
        return selection.table;
    }

    @Override
    public @Nullable String alias() {
        return alias;
    }

    public @Nullable KeyLookup lookup() {
        return lookup;
    }

    /** Plans the first partitions, so that EXPLAIN can show them. */
    public void planAll(ReadView view, EvaluationContext values) {
        selection.ids.stream().limit(MAX_PLANNED_AHEAD).forEach(id -> input(id, view, values));
    }

    /** Makes {@link #inputs} return the plans for an execution's values, in all scans below a node. */
    public static void choosePlans(@Nullable Plan node, Supplier<ReadView> view, EvaluationContext values) {
        if (node instanceof PartitionScan scan) {
            scan.selection.ids.stream()
                    .filter(id -> scan.planner.latest(id) != null)
                    .forEach(id -> scan.input(id, view.get(), values));
        }
        if (node != null && !(node instanceof AsOf)) {
            node.inputs().forEach(input -> choosePlans(input, view, values));
        }
    }

    /** Returns the plans that have been made so far. */
    @Override
    public List<Plan> inputs() {
        return selection.ids.stream()
                .map(planner::latest)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table(), columns);
    }

    @Override
    public double estimatedRows() {
        return estimatedRows;
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return TableColumns.outputNames(table(), columns, names);
    }

    @Override
    public String relationName() {
        return table().name().name();
    }

    @Override
    public String describe(ColumnNames names) {
        return "PartitionScan " + names.relation(table().name()) + " (" + selection.ids.size() + " of "
                + selection.partitions().ids().size() + " partitions)"
                + (selection.bounds == null ? "" : " key " + selection.bounds.describe(names))
                + (order.isEmpty()
                        ? ""
                        : (isConcatenated(selection.ids) ? " in order " : " merged by ")
                                + SortKey.describe(order, names));
    }

    private boolean isConcatenated(List<Long> ids) {
        return order.isEmpty()
                || ids.size() < 2
                || (followsKey && selection.partitions().areSorted(ids));
    }

    private Plan input(long id, ReadView view, EvaluationContext values) {
        return planner.plan(selection.catalog.requireTable(id), view, values);
    }

    /** Chooses a plan once for each execution, although a nested loop opens the scan for each row. */
    private Plan input(long id, ExecutionContext context) {
        return context.shared(this, Chosen.class, () -> new Chosen(new HashMap<>(2)))
                .plans
                .computeIfAbsent(id, same -> input(id, context.view(), context));
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Partitions partitions = selection.partitions();
        List<Long> ids = selection.bounds == null
                ? selection.ids
                : partitions.select(
                        KeyRanges.of(selection.bounds, partitions.key().codec(), context));
        context.openPartitions(table(), ids);
        if (ids.size() == 1) {
            return UnionAll.openOnly(input(ids.get(0), context), context);
        }
        if (!isConcatenated(ids)) {
            return new SortedMerge(Lists.map(ids, id -> input(id, context)), order).createOperator(context);
        }
        boolean backward = !order.isEmpty() && order.get(0).descending();
        return UnionAll.concatenate(
                IntStream.range(0, ids.size())
                        .mapToObj(i -> input(ids.get(backward ? ids.size() - 1 - i : i), context))
                        .iterator(),
                context);
    }
}
