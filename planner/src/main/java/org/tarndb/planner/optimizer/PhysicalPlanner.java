package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.TableSpool;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.setop.SetKind;
import org.tarndb.planner.exec.setop.SetOperation;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.planner.optimizer.predicate.CorrelationScope;
import org.tarndb.planner.optimizer.predicate.RexToExpr;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The cost-based translation of relational algebra to a physical plan.
 *
 * <p>Each node passes a required order and row count to its inputs, so an ordered scan can be weighed against a sort.
 * This is the "interesting orders" technique of Selinger et al., "Access Path Selection in a Relational Database
 * Management System", SIGMOD 1979. Each instance plans one statement and is not thread-safe.
 */
public final class PhysicalPlanner {
    private final RowEstimator estimator;
    private final ScanPlanner scans;
    private final SnapshotPlanner snapshots;
    private final ProjectFilterPlanner projections;
    private final JoinPlanner joins;
    private final AggregatePlanner aggregates;
    private final SortPlanner sorts;
    private final RecursionPlanner recursion;
    private final Map<Request, Candidate> memo = new HashMap<>();

    private record Request(RelNode rel, RequiredProperties required, CorrelationScope scope) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Request that
                    && rel == that.rel
                    && scope == that.scope
                    && required.equals(that.required);
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(rel) * 31 + required.hashCode();
        }
    }

    public PhysicalPlanner(TableStatistics statistics, RowEstimator estimator, AccessPaths allowedPaths) {
        this.estimator = estimator;
        this.scans = new ScanPlanner(statistics, estimator, allowedPaths);
        this.snapshots = new SnapshotPlanner(estimator);
        this.projections = new ProjectFilterPlanner(this);
        this.joins = new JoinPlanner(this);
        this.aggregates = new AggregatePlanner(this);
        this.sorts = new SortPlanner(this);
        this.recursion = new RecursionPlanner(this);
    }

    /** Returns the cheapest plan for a complete query. */
    public Plan plan(RelNode rel) {
        return plan(rel, RequiredProperties.NONE, CorrelationScope.root()).plan();
    }

    RowEstimator estimator() {
        return estimator;
    }

    ScanPlanner scans() {
        return scans;
    }

    SnapshotPlanner snapshots() {
        return snapshots;
    }

    RecursionPlanner recursion() {
        return recursion;
    }

    /**
     * Returns the cheapest plan. If {@link Candidate#ordered} is false, the caller must add a sort to get the order.
     */
    Candidate plan(RelNode rel, RequiredProperties required, CorrelationScope scope) {
        Request request = new Request(rel, required, scope);
        Candidate candidate = memo.get(request);
        if (candidate == null) {
            candidate = choose(rel, required, scope);
            memo.put(request, candidate);
        }
        return candidate;
    }

    private Candidate choose(RelNode rel, RequiredProperties required, CorrelationScope scope) {
        if (rel instanceof Project || rel instanceof Filter || rel instanceof TableScan) {
            return projections.plan(rel, required, scope);
        }
        if (rel instanceof Join join) {
            return joins.planJoin(join, required, scope);
        }
        if (rel instanceof Correlate correlate) {
            return joins.planCorrelate(correlate, required, scope);
        }
        if (rel instanceof Aggregate aggregate) {
            return aggregates.plan(aggregate, required, scope);
        }
        if (rel instanceof Sort sort) {
            return sorts.plan(sort, required, scope);
        }
        if (rel instanceof Values values) {
            return new Candidate(
                    values(values), values.tuples.size(), values.tuples.size() < 2 || !required.hasOrder());
        }
        if (rel instanceof SetOp setOp) {
            return setOperation(setOp, required, scope);
        }
        if (rel instanceof RepeatUnion || rel instanceof TableSpool) {
            return recursion.plan(rel, required, scope);
        }
        throw new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED,
                rel.getRelTypeName().replace("Logical", "") + " is not supported in a query");
    }

    private static Plan values(Values values) {
        RexToExpr toExpr = new RexToExpr(CorrelationScope.root());
        return ValuesScan.of(values.tuples.stream().map(toExpr::convertAll).toList(), types(values));
    }

    static List<SqlType> types(RelNode rel) {
        return rel.getRowType().getFieldList().stream()
                .map(field -> TypeMapping.fromCalcite(field.getType()))
                .toList();
    }

    private Candidate setOperation(SetOp setOp, RequiredProperties required, CorrelationScope scope) {
        List<Plan> inputs = new ArrayList<>();
        List<SqlType> types = types(setOp);
        double cost = 0;
        double rows = 0;
        boolean all = setOp.all && setOp instanceof Union;
        RequiredProperties inputProperties = all ? required.withOrder(List.of()) : RequiredProperties.NONE;
        for (RelNode input : setOp.getInputs()) {
            Candidate candidate = plan(input, inputProperties, scope);
            inputs.add(ProjectFilterPlanner.cast(candidate.plan(), types));
            cost += candidate.cost();
            rows += candidate.rows();
        }
        boolean ordered = !required.hasOrder();
        if (all) {
            return new Candidate(unionAll(inputs), cost, ordered);
        }
        SetKind kind = setOp instanceof Union
                ? SetKind.UNION
                : setOp instanceof Intersect ? SetKind.INTERSECT : setOp instanceof Minus ? SetKind.EXCEPT : null;
        if (kind == null) {
            throw TarnException.internal("unexpected set operation: " + setOp.kind);
        }
        double estimated = estimator.rows(setOp);
        return new Candidate(
                new SetOperation(kind, setOp.all, inputs, estimated), cost + rows * Cost.HASH_INSERT, ordered);
    }

    /** Plans UNION ALL, merging the inputs if they are all VALUES lists. */
    private static Plan unionAll(List<Plan> inputs) {
        boolean constants = inputs.stream().allMatch(input -> input instanceof ValuesScan);
        if (!constants) {
            return inputs.size() == 1 ? inputs.get(0) : new UnionAll(inputs);
        }
        return new ValuesScan(
                inputs.stream()
                        .flatMap(input -> ((ValuesScan) input).rows().stream())
                        .toList(),
                inputs.get(0).outputTypes());
    }
}
