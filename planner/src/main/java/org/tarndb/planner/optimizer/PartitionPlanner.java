package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.ScanOrder;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.PartitionValue;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.optimizer.ScanPlanner.Request;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.statistics.PartitionPruning;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.optimizer.statistics.PlanVariants;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/**
 * The planner of a {@link PartitionScan}, which repeats the request for the whole table for each partition. The plans
 * of a partition have their own guards, so an execution checks only those of the partitions that it reads. Thread-safe.
 */
final class PartitionPlanner implements PartitionScan.Inputs {
    private record Input(Plan plan, List<PlanGuards.Guard> guards, long tableRows, PlanVariants<Input> variants)
            implements PlanVariants.Variant {}

    private final Map<Long, Input> latest = new ConcurrentHashMap<>();
    private final Request request;
    private final BiFunction<ReadView, EvaluationContext, TableStatistics> statistics;
    private final AccessPaths allowedPaths;

    /** An expression over the fields that each plan appends to its output and is nearly sorted by, or null. */
    private final @Nullable Expr distance;

    private PartitionPlanner(
            Request request,
            BiFunction<ReadView, EvaluationContext, TableStatistics> statistics,
            AccessPaths allowedPaths,
            @Nullable Expr distance) {
        this.distance = distance;
        this.request = request;
        this.statistics = statistics;
        this.allowedPaths = allowedPaths;
    }

    /**
     * Plans the scan of a partitioned table. Its cost and order are derived from those of the largest partition.
     *
     * @param distance the expression by which a nearly sorted result is required instead of the request's order, or null
     */
    static Candidate plan(
            Request request, TableStatistics statistics, AccessPaths allowedPaths, @Nullable Expr distance) {
        TableDef table = request.table();
        ReadView view = statistics.viewOf(table);
        PartitionPruning pruning =
                PartitionPruning.of(request.source().catalog(), table, request.conjuncts(), statistics);
        TableDef sample = pruning.sample();
        double rows = statistics.rows(table)
                * (request.conjuncts().isEmpty() ? 1 : request.selectivity().applyAsDouble(request.conjuncts()));
        double selectivity =
                sample == null ? 1 : Math.min(1, rows / Math.max(1, pruning.scale() * statistics.rows(sample)));
        Function<RequiredProperties, PartitionPlanner> planners = required -> new PartitionPlanner(
                new Request(
                        unused -> selectivity,
                        new CatalogTable(table, request.source().catalog(), null, null),
                        request.conjuncts(),
                        request.fields(),
                        Request.fieldSet(
                                Lists.concat(Lists.of(request.used()), Lists.map(required.order(), SortKey::column))),
                        required),
                statistics.forPartitions(),
                allowedPaths,
                distance);
        if (distance != null) {
            PartitionPlanner planner = planners.apply(request.required().withOrder(List.of()));
            Candidate one = sample == null ? null : planner.search(sample, statistics.withoutValues(view));
            List<Integer> columns =
                    Lists.concat(Lists.map(request.fields(), request.source()::column), List.of(TableColumns.DISTANCE));
            PartitionScan scan = new PartitionScan(
                    pruning.selection(),
                    columns,
                    planner.distanceOrder(),
                    false,
                    null,
                    rows,
                    planner,
                    request.source().alias());
            scan.planAll(view, statistics.guards().execution());
            return new Candidate(
                    request.source().applyAsOf(scan), one == null ? 0 : one.cost() * pruning.scale(), true);
        }
        boolean mayOrder = request.outputOrder() != null;
        PartitionPlanner planner = planners.apply(mayOrder ? request.required() : RequiredProperties.NONE);
        Candidate one = sample == null ? null : planner.search(sample, statistics.withoutValues(view));
        boolean ordered = mayOrder && (one == null || one.ordered());
        planner = ordered ? planner : planners.apply(RequiredProperties.NONE);
        boolean followsKey = ordered && followsKey(table, request.required().order());
        PartitionScan scan = new PartitionScan(
                pruning.selection(),
                Lists.map(request.fields(), request.source()::column),
                Objects.requireNonNull(planner.request.outputOrder()),
                followsKey,
                lookup(request),
                rows,
                planner,
                request.source().alias());
        if (scan.lookup() == null || pruning.selection().bounds() == null) {
            scan.planAll(view, statistics.guards().execution());
        }
        boolean stopsEarly = one != null
                && ordered
                && (followsKey || !request.required().hasOrder())
                && request.required().rows() <= one.rows();
        double cost = one == null
                ? 0
                : stopsEarly ? one.cost() : Math.max(pruning.count() * Cost.SEEK, one.cost() * pruning.scale());
        return new Candidate(request.source().applyAsOf(scan), cost, ordered);
    }

    /** Returns whether an order of columns agrees with the partition key, or with its reverse. */
    private static boolean followsKey(TableDef table, List<SortKey> order) {
        PartitionKey key = Objects.requireNonNull(table.partitionKey());
        List<IndexColumn> parts = key.shape().columns();
        for (int i = 0; i < Math.min(parts.size(), order.size()); i++) {
            SortKey sort = order.get(i);
            if (table.orderedColumn(parts.get(i)) != sort.column()
                    || sort.descending() != order.get(0).descending()
                    || (key.strategy() == PartitionKey.Strategy.LIST && sort.nullsFirst() != sort.descending())) {
                return false;
            }
        }
        return !order.isEmpty();
    }

    /** Returns the lookup if the conditions consist of a value for each column of a valid primary key, or null. */
    private static @Nullable KeyLookup lookup(Request request) {
        KeyAccess access = ScanConditions.of(request.conjuncts(), TableTerms.ofColumns(request.table()))
                .access(request.table(), null);
        return access.isUniqueLookup()
                        && access.residual().isEmpty()
                        && request.source().hasValidKeys()
                ? (KeyLookup) access.plan(
                        Lists.map(request.fields(), request.source()::column), ScanOrder.FORWARD, null, 1, null)
                : null;
    }

    private List<SortKey> distanceOrder() {
        return List.of(new SortKey(request.fields().size(), false, false));
    }

    private Candidate search(TableDef partition, TableStatistics current) {
        IntUnaryOperator field = own -> PartitionPruning.fieldIn(partition, request.table(), own);
        RowEstimator estimator = new RowEstimator(current);
        ScanPlanner scans = new ScanPlanner(current, estimator, allowedPaths);
        Request own = new Request(
                conditions -> {
                    // A count in this partition is better than the estimate from the largest one.
                    KeyAccess best = partition.isPartitioned()
                            ? null
                            : current.searches(partition, conditions).all().get(0);
                    return best != null && best.unused().isEmpty()
                            ? Math.min(1, estimator.keys().rows(best) / Math.max(1, current.rows(partition)))
                            : request.selectivity().applyAsDouble(conditions);
                },
                new CatalogTable(partition, request.source().catalog(), null, null),
                Lists.map(
                        request.conjuncts(),
                        conjunct -> Exprs.replaceColumns(
                                conjunct,
                                column -> qualify(Exprs.remapColumns(column, field), column.index(), partition))),
                Lists.map(request.fields(), field::applyAsInt),
                Request.fieldSet(Lists.map(Lists.of(request.used()), field::applyAsInt)),
                request.required()
                        .withOrder(Lists.map(
                                request.required().order(),
                                key -> new SortKey(
                                        field.applyAsInt(key.column()), key.descending(), key.nullsFirst()))));
        if (distance == null) {
            return scans.plan(own);
        }
        Candidate all = scans.plan(own.withRequired(RequiredProperties.NONE));
        double exactCost = all.cost() + NearestPlanner.DISTANCE * all.rows();
        Candidate nearest = scans.nearest(own, Exprs.remapColumns(distance, field));
        return nearest != null && nearest.cost() < exactCost ? nearest : new Candidate(all.plan(), exactCost, false);
    }

    /** Converts the value of a field of a partition to that of the partitioned table. */
    private Expr qualify(Expr value, int field, TableDef partition) {
        return !partition.isPartitioned() && request.source().column(field) == TableColumns.KEY
                ? PartitionValue.key(value, partition)
                : value;
    }

    @Override
    public @Nullable Plan latest(long partitionId) {
        Input input = latest.get(partitionId);
        return input == null ? null : input.plan;
    }

    @Override
    public Plan plan(TableDef partition, ReadView view, EvaluationContext values) {
        long rows = view.estimateRows(partition);
        Input last = latest.get(partition.id());
        Input input;
        if (last == null || Plan.isOutgrown(last.tableRows, rows)) {
            input = planVariant(partition, view, values, new PlanVariants<>());
        } else if (!last.guards.isEmpty()) {
            input = last.variants.choose(
                    last,
                    view,
                    values,
                    known -> Plan.isOutgrown(known.tableRows, rows) ? null : known,
                    () -> planVariant(partition, view, values, last.variants));
        } else {
            return last.plan;
        }
        if (input != last) {
            latest.put(partition.id(), input);
        }
        return input.plan;
    }

    private Input planVariant(
            TableDef partition, ReadView view, EvaluationContext values, PlanVariants<Input> variants) {
        TableStatistics current = statistics.apply(view, values);
        Plan plan = complete(partition, search(partition, current));
        return new Input(plan, current.guards().neededBy(plan), view.estimateRows(partition), variants);
    }

    /** Adds the order and the output of the whole scan to an access path. */
    private Plan complete(TableDef partition, Candidate found) {
        Plan plan = found.ordered() || distance != null
                ? found.plan()
                : new Sort(found.plan(), Objects.requireNonNull(request.outputOrder()));
        List<Expr> outputs = new ArrayList<>();
        for (Expr column :
                Exprs.columns(plan.outputTypes().subList(0, request.fields().size()), 0)) {
            int field = request.fields().get(outputs.size());
            SqlType type = TableColumns.type(request.table(), request.source().column(field));
            // An access path may replace an unused field with a placeholder, but all inputs must have the same types.
            outputs.add(
                    request.used().get(field)
                            ? qualify(column, field, partition)
                            : column.type().equals(type) ? column : Literal.ofNull(type));
        }
        if (distance != null) {
            outputs.add(Exprs.remapColumns(distance, request.fields()::indexOf));
            return found.ordered() ? Project.of(plan, outputs) : new Sort(Project.of(plan, outputs), distanceOrder());
        }
        return Exprs.isIdentity(outputs, outputs.size()) ? plan : Project.of(plan, outputs);
    }
}
