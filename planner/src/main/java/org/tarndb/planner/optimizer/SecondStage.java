package org.tarndb.planner.optimizer;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Join;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.optimizer.rewrite.ColumnPruner;
import org.tarndb.planner.optimizer.rewrite.JoinOrder;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.rules.EagerAggregation;
import org.tarndb.planner.optimizer.rules.JoinEnumeration;
import org.tarndb.planner.optimizer.rules.OrExpansion;
import org.tarndb.planner.optimizer.rules.SemiJoinReduction;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.error.Cancellation;

/**
 * The optimization of a query whose first plan is costly. It estimates from samples of the tables, searches the join
 * orders again, and offers the physical planner further alternatives for each node, which compete by cost. Each
 * instance plans one query and is not thread-safe.
 */
final class SecondStage {
    /** The cost of the query that justifies planning one join in the search: about 20 times the time that it takes. */
    private static final double COST_PER_JOIN = 50_000;

    private static final int MIN_JOINS = 500;
    private static final int MAX_JOINS = 2000;

    /** The factor by which a rewrite must be expected to shrink an input before it is planned. */
    private static final double MIN_REDUCTION = 2;

    /**
     * The factor by which an alternative must be cheaper. Smaller differences are within the error of the estimates.
     */
    private static final double MIN_GAIN = 1.05;

    private final RowEstimator estimator;
    private final LogicalRules rules;
    private final Cancellation cancellation;
    private final boolean isForced;

    private final SemiJoinReduction reduction;

    /** Whether a reduced input is being planned. Its semi join could otherwise be reduced again without end. */
    private boolean isReducing;

    /** The aggregations that combine partial results, which must not be split again. */
    private final Set<RelNode> combiners = new HashSet<>();

    /** @param isForced whether to apply each rewrite that is correct, whatever it costs */
    SecondStage(TableStatistics statistics, LogicalRules rules, Cancellation cancellation, boolean isForced) {
        this.estimator = RowEstimator.sampling(statistics);
        this.reduction = new SemiJoinReduction(estimator, isForced ? Double.POSITIVE_INFINITY : 1 / MIN_REDUCTION);
        this.rules = rules;
        this.cancellation = cancellation;
        this.isForced = isForced;
    }

    RowEstimator estimator() {
        return estimator;
    }

    /** Returns the better of the best plan so far and an alternative. */
    Candidate choose(Candidate best, Candidate alternative, RequiredProperties required) {
        return isForced
                        || ProjectFilterPlanner.costWithSort(alternative, required) * MIN_GAIN
                                < ProjectFilterPlanner.costWithSort(best, required)
                ? alternative
                : best;
    }

    /** Returns a query with the best order of joins. */
    RelNode reorder(RelNode query, PhysicalPlanner planner, double cost) {
        // This order stays where the search is too large, and supplies the cross joins that the search may use.
        RelNode seed = rules.apply(ColumnPruner.prune(new JoinOrder(estimator, cancellation).apply(query)));
        int budget = (int) Math.min(MAX_JOINS, MIN_JOINS + cost / COST_PER_JOIN);
        RelNode ordered = new JoinEnumeration(
                        estimator,
                        rel -> planner.plan(rel, RequiredProperties.NONE).cost(),
                        budget)
                .apply(seed);
        return ordered == seed ? seed : rules.apply(ColumnPruner.prune(ordered));
    }

    /** Returns an aggregation with the inputs of its join grouped first, or null. */
    @Nullable
    RelNode groupInputs(Aggregate aggregate) {
        RelNode result = combiners.contains(aggregate)
                ? null
                : EagerAggregation.apply(aggregate, estimator, rules, isForced ? 0 : MIN_REDUCTION);
        if (result != null) {
            combiners.add(Rels.withoutCalculations(result));
        }
        return result;
    }

    /** Returns a join on OR as several equijoins, or null. */
    @Nullable
    RelNode expandOr(Join join) {
        RelNode result = OrExpansion.apply(join, estimator);
        return result == null ? null : rules.apply(result);
    }

    /**
     * Compares a plan for a join with those in which one input first drops rows that have no match.
     *
     * @param planner plans the join with a replacement for the input
     */
    Candidate reduceInput(
            Join join,
            boolean isRight,
            RelNode input,
            RequiredProperties required,
            Candidate plain,
            Function<RelNode, Candidate> planner) {
        if (isReducing) {
            return plain;
        }
        isReducing = true;
        Candidate best = plain;
        for (RelNode reduced : reduction.apply(join, isRight, input)) {
            best = choose(best, planner.apply(reduced), required);
        }
        isReducing = false;
        return best;
    }
}
