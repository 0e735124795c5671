package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.RelMap;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.setop.DistinctOn;
import org.tarndb.planner.exec.setop.SetKind;
import org.tarndb.planner.exec.setop.SetOperation;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.exec.window.Window;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.error.Cancellation;

/**
 * The cost-based translation of relational algebra to a physical plan.
 *
 * <p>Each node passes a required order and row count to its inputs, so an ordered scan can be weighed against a sort.
 * This is the "interesting orders" technique of Selinger et al., "Access Path Selection in a Relational Database
 * Management System", SIGMOD 1979. Each instance plans one statement and is not thread-safe.
 */
final class PhysicalPlanner {
    /** A result up to this size gains nothing from a plan that starts quickly. */
    private static final double FEW_ROWS = 1000;

    /** The share of a cursor's rows that is expected to be fetched, as by default in PostgreSQL. */
    private static final double CURSOR_FRACTION = 0.1;

    /** A merge keeps all of its inputs open. */
    private static final int MAX_MERGED_INPUTS = 64;

    private final RowEstimator estimator;
    private final ScanPlanner scans;
    private final ProjectFilterPlanner projections;
    private final LookupPlanner lookups;
    private final JoinPlanner joins;
    private final SortPlanner sorts;
    private final @Nullable SecondStage secondStage;

    /** False if the statement has no reference to an outer row. */
    private final boolean isCorrelated;

    private final Cancellation cancellation;
    private final RelMap<Winner> memo = new RelMap<>();

    /** The best plan of a node for some properties, and those for earlier requests. */
    private record Winner(
            RequiredProperties required,
            Candidate candidate,
            @Nullable Winner earlier) {}

    PhysicalPlanner(
            TableStatistics statistics,
            RowEstimator estimator,
            LogicalRules rules,
            AccessPaths allowedPaths,
            boolean isCorrelated,
            Cancellation cancellation,
            @Nullable SecondStage secondStage) {
        this.secondStage = secondStage;
        this.estimator = estimator;
        this.scans = new ScanPlanner(statistics, estimator, allowedPaths);
        this.projections = new ProjectFilterPlanner(this);
        this.lookups = new LookupPlanner(this, rules);
        this.joins = new JoinPlanner(this, lookups);
        this.sorts = new SortPlanner(this);
        this.isCorrelated = isCorrelated;
        this.cancellation = cancellation;
    }

    /** Returns the cheapest plan for all rows of a relation. */
    Plan plan(RelNode rel) {
        return plan(rel, RequiredProperties.NONE).plan();
    }

    /** Returns the cheapest plan for the rows that the caller reads, such as the first for SELECT INTO. */
    Candidate planResult(RelNode rel, PlanGuards guards, boolean isCursor) {
        Candidate all = plan(rel, RequiredProperties.NONE);
        double read =
                all.rows() > FEW_ROWS ? guards.rowsRead(all.rows() * (isCursor ? CURSOR_FRACTION : 1)) : all.rows();
        return read < all.rows() ? plan(rel, new RequiredProperties(List.of(), read)) : all;
    }

    /** Returns the source of further alternatives for a node, or null. A lookup reads too few rows to need any. */
    @Nullable
    SecondStage secondStage(RelNode rel) {
        return secondStage == null || lookups.isSearched(rel) ? null : secondStage;
    }

    RowEstimator estimator() {
        return estimator;
    }

    ProjectFilterPlanner projections() {
        return projections;
    }

    ScanPlanner scans() {
        return scans;
    }

    /**
     * Returns the cheapest plan. If {@link Candidate#ordered} is false, the caller must add a sort to get the order.
     */
    Candidate plan(RelNode rel, RequiredProperties required) {
        for (Winner known = memo.get(rel); known != null; known = known.earlier) {
            if (known.required.equals(required)) {
                return known.candidate;
            }
        }
        cancellation.throwIfCancelled();
        Candidate candidate = choose(rel, required);
        memo.put(rel, new Winner(required, candidate, memo.get(rel)));
        return candidate;
    }

    private Candidate choose(RelNode rel, RequiredProperties required) {
        if (rel instanceof Project || rel instanceof Filter || rel instanceof TableScan) {
            Candidate plain = projections.plan(rel, required);
            return isCorrelated ? lookups.withHashTable(rel, required, plain) : plain;
        }
        if (rel instanceof Join join) {
            return joins.planJoin(join, required);
        }
        return rel instanceof Sort sort && !required.approximate()
                ? sorts.plan(sort, required)
                : chooseOther(rel, required);
    }

    private Candidate chooseOther(RelNode rel, RequiredProperties required) {
        if (rel instanceof Correlate correlate) {
            return joins.planCorrelate(correlate, required);
        }
        if (required.approximate() && !(rel instanceof OperatorRel operator && operator.isBarrier())) {
            return plan(rel, new RequiredProperties(required.order(), required.rows()));
        }
        if (rel instanceof Aggregate aggregate) {
            Candidate plain = new AggregatePlanner(this).plan(aggregate, required);
            SecondStage stage = secondStage(rel);
            RelNode eager = stage == null ? null : stage.groupInputs(aggregate);
            return stage == null || eager == null ? plain : stage.choose(plain, plan(eager, required), required);
        }
        return rel instanceof SetOp setOp ? setOperation(setOp, required) : operator((OperatorRel) rel, required);
    }

    private Candidate operator(OperatorRel rel, RequiredProperties required) {
        // Locking a row may replace it with a version that is out of order.
        boolean passesOn = rel.isStreaming() && (!required.hasOrder() || rel.isRepeatable());
        RequiredProperties inputProperties = passesOn ? required : RequiredProperties.NONE;
        List<Plan> inputs = new ArrayList<>();
        double cost = 0;
        boolean ordered = !required.hasOrder();
        for (RelNode input : rel.getInputs()) {
            Candidate candidate = plan(input, inputProperties);
            inputs.add(candidate.plan());
            cost += candidate.cost();
            ordered |= passesOn && candidate.ordered();
        }
        Plan plan = rel.implement(inputs);
        Candidate plain = new Candidate(plan, cost, ordered);
        plain = new Candidate(plan, cost + plain.rowsRead(inputProperties.rows()), ordered);
        Candidate other = null;
        if (plan instanceof DistinctOn distinct) {
            Candidate sorted = plan(rel.getInput(0), new RequiredProperties(required.order(), 1));
            Candidate loose = scans.firstOfEachGroup(sorted.plan(), distinct.keys());
            other = loose == null
                    ? null
                    : new Candidate(rel.implement(List.of(loose.plan())), loose.cost(), sorted.ordered());
        } else if (plan instanceof Window window && !window.presorted()) {
            other = sorts.firstWindowRows(rel.getInput(0), window, required);
        } else if (plan instanceof TopN ties) {
            other = sorts.firstTies(rel.getInput(0), ties, required);
        }
        return other == null ? plain : JoinPlanner.cheapest(List.of(plain, other), required);
    }

    private Candidate setOperation(SetOp setOp, RequiredProperties required) {
        List<Plan> inputs = new ArrayList<>();

        double cost = 0;
        double rows = 0;
        boolean all = setOp.all && setOp instanceof Union;
        RequiredProperties inputProperties = all && !required.hasOrder() ? required : RequiredProperties.NONE;
        for (RelNode input : setOp.getInputs()) {
            Candidate candidate = plan(input, inputProperties);
            inputs.add(candidate.plan());
            cost += candidate.cost();
            rows += candidate.rows();
        }
        boolean ordered = !required.hasOrder();
        if (all) {
            Candidate concatenated = new Candidate(unionAll(inputs), cost, ordered);
            if (ordered || required.rows() >= rows || inputs.size() > MAX_MERGED_INPUTS) {
                return concatenated;
            }
            List<Candidate> sorted = Lists.map(setOp.getInputs(), input -> sorts.inOrder(input, required));
            return JoinPlanner.cheapest(List.of(concatenated, SortPlanner.merge(sorted, required)), required);
        }
        SetKind kind = setOp instanceof Union
                ? SetKind.UNION
                : setOp instanceof Intersect ? SetKind.INTERSECT : SetKind.EXCEPT;
        double estimated = estimator.rows(setOp);
        Candidate hashed = new Candidate(
                new SetOperation(kind, setOp.all, inputs, estimated), cost + rows * Cost.HASH_INSERT, ordered);
        if (kind != SetKind.UNION || ordered || required.rows() >= estimated) {
            return hashed;
        }
        RelNode distinct = Rels.aggregate(
                LogicalUnion.create(setOp.getInputs(), true), ImmutableBitSet.range(Rels.width(setOp)), List.of());
        return JoinPlanner.cheapest(List.of(hashed, plan(distinct, required)), required);
    }

    /** Plans UNION ALL, merging the inputs if they are all VALUES lists. */
    private static Plan unionAll(List<Plan> inputs) {
        boolean constants = Lists.allMatch(inputs, input -> input instanceof ValuesScan);
        if (!constants) {
            return new UnionAll(inputs);
        }
        return new ValuesScan(
                inputs.stream()
                        .flatMap(input -> ((ValuesScan) input).rows().stream())
                        .toList(),
                inputs.get(0).outputTypes());
    }
}
