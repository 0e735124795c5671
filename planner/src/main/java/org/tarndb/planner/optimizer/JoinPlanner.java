package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.join.GroupJoin;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.JoinKind;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.optimizer.rewrite.Decorrelator;
import org.tarndb.planner.optimizer.rewrite.Rels;

/**
 * The planner for joins. It compares hash joins and index nested loop joins in both directions, and considers a plain
 * nested loop if there is no equality. A correlated join is compared with its decorrelated equivalent.
 */
final class JoinPlanner {
    private final PhysicalPlanner planner;
    /** The correlation variable for the index nested loop candidates of each join. */
    private final Map<Join, Integer> variables = new IdentityHashMap<>();
    /** The decorrelated joins that must be a {@link GroupJoin}. */
    private final IdentityHashMap<RelNode, Fallback> fallbacks = new IdentityHashMap<>();

    private record Fallback(RelNode perRow, int variable) {}

    JoinPlanner(PhysicalPlanner planner) {
        this.planner = planner;
    }

    /** The inputs shared by all candidate plans for one join. */
    private record Request(Join join, JoinCondition condition, RequiredProperties required, double rows) {
        int leftFields() {
            return Rels.width(join.getLeft());
        }

        int rightFields() {
            return Rels.width(join.getRight());
        }

        /** Returns the fraction of the result that the parent is expected to read. */
        double fractionRead() {
            return rows <= 0 ? 1 : Math.min(1, required.rows() / rows);
        }
    }

    Candidate planJoin(Join join, RequiredProperties required) {
        Request request = new Request(
                join, JoinCondition.of(join), required, planner.estimator().rows(join));
        Fallback fallback = fallbacks.get(join);
        if (fallback != null) {
            return groupJoin(request, fallback);
        }
        List<Candidate> candidates = new ArrayList<>();
        JoinKind kind = request.condition.kind();
        JoinKind swapped = swapSides(kind);
        if (request.condition.keys().isEmpty()) {
            candidates.add(nestedLoop(request));
        } else {
            candidates.add(hash(request, false, kind));
            if (swapped != null) {
                candidates.add(hash(request, true, swapped));
            }
        }
        if (supportsCorrelation(kind)) {
            addLookup(request, false, kind, candidates);
        }
        if (swapped != null && supportsCorrelation(swapped)) {
            addLookup(request, true, swapped, candidates);
        }
        if (kind == JoinKind.SEMI && isSearchable(join.getLeft()) && request.condition.hasOnlyExactKeys(join)) {
            candidates.add(planner.plan(joinDistinct(request), required));
        }
        return cheapest(candidates, required);
    }

    private Candidate groupJoin(Request request, Fallback fallback) {
        List<HashJoin.Key> keys = request.condition.keys();
        Candidate plain = keys.isEmpty() ? nestedLoop(request) : hash(request, false, JoinKind.LEFT);
        List<Plan> inputs = plain.plan().inputs();
        HashJoin join =
                HashJoin.of(inputs.get(0), inputs.get(1), JoinKind.LEFT, keys, residual(request, false), request.rows);
        return new Candidate(
                new GroupJoin(join, planner.plan(fallback.perRow), fallback.variable), plain.cost(), plain.ordered());
    }

    /** Rewrites a semi join as an inner join with the distinct right keys, which can then search the left table. */
    private static RelNode joinDistinct(Request request) {
        int leftFields = request.leftFields();
        ImmutableBitSet keys = ImmutableBitSet.of(
                request.condition.keys().stream().map(HashJoin.Key::right).toList());
        RexNode condition = Rels.remapFields(
                request.join.getCondition(),
                field -> field < leftFields ? field : leftFields + keys.indexOf(field - leftFields));
        return Rels.firstColumns(
                Rels.join(
                        request.join.getLeft(),
                        Rels.aggregate(request.join.getRight(), keys, List.of()),
                        condition,
                        JoinRelType.INNER),
                leftFields);
    }

    static Candidate cheapest(List<Candidate> candidates, RequiredProperties required) {
        Candidate best = candidates.get(0);
        for (Candidate candidate : candidates) {
            best = ProjectFilterPlanner.costWithSort(candidate, required)
                            < ProjectFilterPlanner.costWithSort(best, required)
                    ? candidate
                    : best;
        }
        return best;
    }

    private static @Nullable JoinKind swapSides(JoinKind kind) {
        return switch (kind) {
            case INNER -> JoinKind.INNER;
            case LEFT -> JoinKind.RIGHT;
            case RIGHT -> JoinKind.LEFT;
            case FULL -> JoinKind.FULL;
            case SEMI, ANTI, NULL_AWARE_ANTI -> null;
        };
    }

    /** Returns whether a hash or nested loop join preserves the order of its left input. */
    private static boolean preservesOrder(JoinKind kind) {
        return switch (kind) {
            case INNER, SEMI, ANTI, NULL_AWARE_ANTI -> true;
            case LEFT, RIGHT, FULL -> false;
        };
    }

    private static boolean supportsCorrelation(JoinKind kind) {
        return kind == JoinKind.INNER || kind == JoinKind.LEFT || kind == JoinKind.SEMI || kind == JoinKind.ANTI;
    }

    /** Plans a hash join that builds on the right input, or on the left input if {@code swap} is true. */
    private Candidate hash(Request request, boolean swap, JoinKind kind) {
        Candidate outer = planOuter(request, swap, preservesOrder(kind));
        Candidate inner = planner.plan(side(request, !swap), RequiredProperties.NONE);
        List<HashJoin.Key> keys = swap ? request.condition.swappedKeys() : request.condition.keys();
        Plan plan = HashJoin.of(
                        outer.plan(), inner.plan(), kind, keys, residual(request, swap), rows(request, outer, kind))
                .withOrder(request.required.hasOrder() && outer.ordered());
        double probes = outer.rows() * request.fractionRead();
        double cost = outer.cost()
                + inner.cost()
                + inner.rows() * Cost.HASH_INSERT
                + probes * Cost.HASH_PROBE
                + plan.estimatedRows() * request.fractionRead() * Cost.EVALUATE;
        return finish(request, swap, plan, cost, outer.ordered());
    }

    private Candidate nestedLoop(Request request) {
        JoinKind kind = request.condition.kind();
        Candidate outer = planOuter(request, false, preservesOrder(kind));
        Candidate inner = planner.plan(side(request, true), RequiredProperties.NONE);
        Plan plan = NestedLoopJoin.of(
                        outer.plan(), inner.plan(), kind, residual(request, false), rows(request, outer, kind))
                .withOrder(request.required.hasOrder() && outer.ordered());
        double cost = outer.cost()
                + inner.cost()
                + inner.rows()
                + outer.rows() * request.fractionRead() * Math.max(1, inner.rows()) * Cost.PAIR;
        return finish(request, false, plan, cost, outer.ordered());
    }

    private static double rows(Request request, Candidate outer, JoinKind kind) {
        return kind.outputsRight() ? request.rows : Math.min(request.rows, Math.max(outer.rows(), 1));
    }

    private static RelNode side(Request request, boolean right) {
        return right ? request.join.getRight() : request.join.getLeft();
    }

    /** Plans the streamed input, passing down the required order if it involves only that input's columns. */
    private Candidate planOuter(Request request, boolean swap, boolean preservesOrder) {
        RelNode side = side(request, swap);
        RequiredProperties required = request.fractionRead() == 1
                ? RequiredProperties.NONE
                : new RequiredProperties(List.of(), planner.estimator().rows(side) * request.fractionRead());
        boolean orderLost = false;
        if (request.required.hasOrder()) {
            int offset = swap ? request.leftFields() : 0;
            int count = Rels.width(side);
            boolean canPushOrder = preservesOrder
                    && request.required.order().stream()
                            .allMatch(key -> key.column() >= offset && key.column() < offset + count);
            if (canPushOrder) {
                required = required.withOrder(request.required.order().stream()
                        .map(key -> new SortKey(key.column() - offset, key.descending(), key.nullsFirst()))
                        .toList());
            } else {
                required = RequiredProperties.NONE;
                orderLost = true;
            }
        }
        Candidate outer = planner.plan(side, required);
        if (!outer.ordered() && required.rows() < outer.rows()) {
            outer = planner.plan(side, RequiredProperties.NONE);
            orderLost = true;
        }
        return orderLost ? new Candidate(outer.plan(), outer.cost(), false) : outer;
    }

    private static @Nullable Expr residual(Request request, boolean swap) {
        if (request.condition.residual().isEmpty()) {
            return null;
        }
        IntUnaryOperator columns = swap
                ? field -> field < request.leftFields() ? field + request.rightFields() : field - request.leftFields()
                : IntUnaryOperator.identity();
        return Logical.and(Rexes.toExpr(request.condition.residual(), columns));
    }

    /** Creates the candidate, restoring the original column order if the inputs were swapped. */
    private static Candidate finish(Request request, boolean swap, Plan plan, double cost, boolean ordered) {
        boolean inOrder = ordered || !request.required.hasOrder();
        if (!swap) {
            return new Candidate(plan, cost, inOrder);
        }
        List<Integer> columns = IntStream.concat(
                        IntStream.range(request.rightFields(), request.rightFields() + request.leftFields()),
                        IntStream.range(0, request.rightFields()))
                .boxed()
                .toList();
        Plan reordered = ProjectFilterPlanner.selectColumns(plan, columns);
        // Reordering copies no values, so its cost only breaks ties.
        return new Candidate(reordered, cost + Cost.EVALUATE, inOrder);
    }

    /** Adds an index nested loop join, which searches the inner table once for each outer row. */
    private void addLookup(Request request, boolean swap, JoinKind kind, List<Candidate> candidates) {
        RelNode inner = side(request, !swap);
        if (!isSearchable(inner) || request.join.getCondition().isAlwaysTrue()) {
            return;
        }
        int variable = variables.computeIfAbsent(
                request.join, join -> join.getCluster().createCorrel().getId());
        Candidate matches =
                planner.plan(Rels.filter(inner, toInnerFilter(request, swap, variable)), RequiredProperties.NONE);
        Candidate outer = planOuter(request, swap, true);
        Plan plan = new org.tarndb.planner.exec.join.Correlate(
                outer.plan(), matches.plan(), kind, variable, rows(request, outer, kind));
        double cost = outer.cost() + outer.rows() * request.fractionRead() * (Cost.REOPEN + matches.cost());
        candidates.add(finish(request, swap, plan, cost, outer.ordered()));
    }

    /** Returns whether a relation is a table that can be searched repeatedly with the same results. */
    static boolean isSearchable(RelNode rel) {
        RelNode node = rel;
        while ((node instanceof Filter || node instanceof Project) && !Rels.isVolatile(node)) {
            node = node.getInput(0);
        }
        return node instanceof TableScan scan && scan.getTable().unwrap(CatalogTable.class) != null;
    }

    /** Rewrites a join condition as a filter on the inner input that reads the outer row from a variable. */
    private static Expr toInnerFilter(Request request, boolean swap, int variable) {
        return Exprs.replaceColumns(Rexes.toExpr(request.join.getCondition()), column -> {
            boolean right = column.index() >= request.leftFields();
            int index = right ? column.index() - request.leftFields() : column.index();
            return right == swap
                    ? new CorrelationRef(variable, index, column.type(), true)
                    : new ColumnRef(index, column.type(), true);
        });
    }

    Candidate planCorrelate(Correlate correlate, RequiredProperties required) {
        List<Candidate> candidates = new ArrayList<>();
        candidates.add(asCorrelate(correlate, required));
        RelNode join = Decorrelator.decorrelate(
                correlate,
                (groups, perRow) -> fallbacks.put(
                        groups,
                        new Fallback(perRow, correlate.getCorrelationId().getId())));
        if (join != null) {
            candidates.add(planner.plan(join, required));
        }
        return cheapest(candidates, required);
    }

    private Candidate asCorrelate(Correlate correlate, RequiredProperties required) {
        int leftFields = Rels.width(correlate.getLeft());
        boolean canPushOrder = required.order().stream().allMatch(key -> key.column() < leftFields);
        double rows = planner.estimator().rows(correlate);
        Candidate left =
                planner.plan(correlate.getLeft(), canPushOrder ? required.withoutRowLimit() : RequiredProperties.NONE);

        Candidate right = planner.plan(correlate.getRight(), RequiredProperties.NONE);
        double fraction = rows <= 0 ? 1 : Math.min(1, required.rows() / rows);
        Plan plan = new org.tarndb.planner.exec.join.Correlate(
                left.plan(),
                right.plan(),
                JoinCondition.kindOf(correlate.getJoinType()),
                correlate.getCorrelationId().getId(),
                rows);
        double cost = left.cost() + left.rows() * fraction * (Cost.REOPEN + right.cost());
        return new Candidate(plan, cost, canPushOrder && left.ordered());
    }
}
