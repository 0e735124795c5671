package org.tarndb.planner.optimizer;

import java.util.function.Predicate;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.ScanRel;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.aggregate.Aggregate;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.join.Retry;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.optimizer.rewrite.ColumnPruner;
import org.tarndb.planner.optimizer.rewrite.JoinOrder;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.rules.RuleGuards;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.error.Cancellation;

/** The choice of a plan for a rewritten query. It adds the {@link SecondStage} if the first plan is costly. */
public final class Optimizer {
    /** The cost from which the second stage runs. Zero also forces its rewrites, and a negative value disables it. */
    private static final String THRESHOLD = "optimize_above_cost";

    /** The default of {@link #THRESHOLD}. */
    private static final double COSTLY = 500_000;

    /** The cost from which a query with ORDER BY and LIMIT is worth planning with a second order of joins. */
    private static final double MIN_REPLANNED_COST = 1000;

    /** The factor by which that order must be cheaper. It reads far more than estimated if its matches come late. */
    private static final double MIN_EARLY_STOP_GAIN = 2;

    private final TableStatistics statistics;
    private final LogicalRules rules;
    private final AccessPaths allowedPaths;
    private final boolean isCorrelated;
    private final Cancellation cancellation;

    /** @param isCorrelated false if the statement has no reference to an outer row */
    public Optimizer(
            TableStatistics statistics,
            LogicalRules rules,
            AccessPaths allowedPaths,
            boolean isCorrelated,
            Cancellation cancellation) {
        this.statistics = statistics;
        this.rules = rules;
        this.allowedPaths = allowedPaths;
        this.isCorrelated = isCorrelated;
        this.cancellation = cancellation;
    }

    /**
     * Returns the cheapest plan for a query.
     *
     * @param isResult whether the rows go to the caller of the statement, who may read only the first
     */
    public Plan plan(RelNode query, RowEstimator estimator, boolean isResult, boolean isCursor) {
        Candidate first = plan(query, planner(estimator, null), isResult, isCursor);
        int leaves = Rels.countLeaves(query);
        if (leaves < 2) {
            return first.plan();
        }
        RelNode sorted = leaves > 2 && first.cost() >= MIN_REPLANNED_COST && readsAhead(first.plan())
                ? new JoinOrder(estimator, cancellation).startWithSortKey(query)
                : query;
        if (sorted != query) {
            sorted = rules.apply(ColumnPruner.prune(sorted));
            Candidate early = plan(sorted, planner(estimator, null), isResult, isCursor);
            if (early.cost() * MIN_EARLY_STOP_GAIN < first.cost()) {
                return withSecondStage(sorted, early, isResult, isCursor);
            }
        }
        return withSecondStage(query, first, isResult, isCursor);
    }

    private Plan withSecondStage(RelNode query, Candidate first, boolean isResult, boolean isCursor) {
        String setting = statistics.guards().setting(THRESHOLD);
        double threshold = setting == null ? COSTLY : Double.parseDouble(setting);
        boolean runs = threshold >= 0 && first.cost() >= threshold;
        if ((!runs && first.cost() < COSTLY) || readsSystemView(query)) {
            return first.plan();
        }
        if (setting != null) {
            // Sessions share plans. Cheap ones are not worth this check in each execution.
            statistics.guards().decideBySession(THRESHOLD, hasThreshold(setting));
        }
        if (!runs || !RuleGuards.canReplan(query)) {
            return first.plan();
        }
        boolean needsRetry = RuleGuards.failsInJoin(query);
        if (needsRetry && !(isResult && completesJoinsFirst(first.plan()))) {
            return first.plan();
        }
        SecondStage stage = new SecondStage(statistics, rules, cancellation, threshold == 0);
        PhysicalPlanner planner = planner(stage.estimator(), stage);
        // The first order is planned again, because costs from different estimates cannot be compared.
        Candidate sameOrder = plan(query, planner, isResult, isCursor);
        Candidate reordered = plan(stage.reorder(query, planner, first.cost()), planner, isResult, isCursor);
        Plan best = stage.choose(sameOrder, reordered, RequiredProperties.NONE).plan();
        return !needsRetry ? best : completesJoinsFirst(best) ? new Retry(best, first.plan()) : first.plan();
    }

    /** Returns whether a sort or an aggregation reads all joined rows before a plan returns its first row. */
    private static boolean completesJoinsFirst(Plan plan) {
        return (plan instanceof Aggregate aggregate && aggregate.presorted().isEmpty())
                || (plan instanceof Sort sort && sort.presorted() == 0)
                || (plan instanceof TopN top && top.presorted() == 0)
                || (plan instanceof Plan.Unary unary && completesJoinsFirst(unary.input()));
    }

    /** Returns whether any operator of a plan may read a whole input before it returns a row. */
    private static boolean readsAhead(Plan plan) {
        return plan instanceof HashJoin
                || plan instanceof NestedLoopJoin
                || plan instanceof Aggregate
                || plan instanceof Sort
                || plan instanceof TopN
                || Lists.anyMatch(plan.inputs(), Optimizer::readsAhead);
    }

    private static Predicate<SessionInfo> hasThreshold(String setting) {
        return session -> setting.equals(session.services().setting(THRESHOLD));
    }

    /** System views have only nominal sizes, and some tools rely on the order of their joins. */
    private static boolean readsSystemView(RelNode rel) {
        return ScanRel.source(rel) instanceof VirtualTable
                || Lists.anyMatch(rel.getInputs(), Optimizer::readsSystemView);
    }

    private PhysicalPlanner planner(RowEstimator estimator, @Nullable SecondStage stage) {
        return new PhysicalPlanner(statistics, estimator, rules, allowedPaths, isCorrelated, cancellation, stage);
    }

    private Candidate plan(RelNode query, PhysicalPlanner planner, boolean isResult, boolean isCursor) {
        return isResult
                ? planner.planResult(query, statistics.guards(), isCursor)
                : planner.plan(query, RequiredProperties.NONE);
    }
}
