package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.join.GroupJoin;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.HashLookup;
import org.tarndb.planner.exec.join.JoinKind;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.Decorrelator;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The planner for joins. It compares hash joins and lookup (index nested loop) joins in both directions, and considers
 * a plain nested loop if there is no equality. A correlated join is compared with its decorrelated equivalent.
 * Alternatives that cannot win are not planned.
 */
final class JoinPlanner {
    /** The cost below which a plan is not worth improving by a lookup into a join, a view or a subquery. */
    private static final double MIN_NESTED_LOOKUP_COST = 500;

    /** The cost up to which an input may be read for each outer row, even without an index. */
    private static final double MAX_REPEATED_SCAN_COST = 100;

    /** The number of times that a large table may be scanned by a lookup join that is expected to stop early. */
    private static final double MAX_REPEATED_SCANS = 10;

    /** The estimate up to which an input counts as one row. It allows for rounding. */
    private static final double SINGLE_ROW = 1 + 1e-9;

    private final PhysicalPlanner planner;
    private final LookupPlanner lookups;

    /** The decorrelated joins that must be a {@link GroupJoin}. */
    private final Map<RelNode, Fallback> fallbacks = new HashMap<>();

    /** The decorrelated joins that must keep the order of their left input, even if no order is required. */
    private final Set<RelNode> orderedJoins = new HashSet<>();

    private record Fallback(RelNode perRow, int variable) {}

    JoinPlanner(PhysicalPlanner planner, LookupPlanner lookups) {
        this.lookups = lookups;
        this.planner = planner;
    }

    /** The inputs shared by all candidate plans for one join, and the best candidate so far. */
    private static final class Request {
        final Join join;
        final JoinCondition condition;
        final RequiredProperties required;
        final double rows;
        private @Nullable Candidate best;
        private boolean isSwapped;

        /** The results of {@link JoinPlanner#side}, or null until they are needed. */
        final @Nullable RelNode[] sides = new RelNode[2];

        /** The cost of the best candidate, including any sort. */
        double bound = Double.POSITIVE_INFINITY;

        Request(Join join, RequiredProperties required, double rows) {
            this.join = join;
            this.condition = JoinCondition.of(join);
            this.required = required;
            this.rows = rows;
        }

        /** Returns a request in which an input lacks rows without a match. The join's estimate stays the same. */
        Request withInput(boolean right, RelNode input) {
            Request reduced = new Request(join, required, rows);
            reduced.sides[right ? 1 : 0] = input;
            return reduced;
        }

        /** Keeps a candidate if it is the cheapest so far. {@code swap} says that the right input's columns come first. */
        void offer(@Nullable Candidate candidate, boolean swap) {
            if (candidate == null) {
                return;
            }
            // Reordering copies no values, so its cost only breaks ties.
            Candidate offered = new Candidate(
                    candidate.plan(),
                    candidate.cost() + (swap ? Cost.EVALUATE : 0),
                    candidate.ordered() || !required.hasOrder());
            double cost = ProjectFilterPlanner.costWithSort(offered, required);
            if (best == null || cost < bound) {
                best = offered;
                isSwapped = swap;
                bound = cost;
            }
        }

        /** Returns the cheapest candidate, with the join's order of columns. */
        Candidate result() {
            Candidate chosen = Objects.requireNonNull(best);
            if (!isSwapped) {
                return chosen;
            }
            int width = leftFields() + rightFields();
            List<Integer> columns = new ArrayList<>(width);
            for (int i = 0; i < width; i++) {
                columns.add((rightFields() + i) % width);
            }
            return new Candidate(
                    ProjectFilterPlanner.selectColumns(chosen.plan(), columns), chosen.cost(), chosen.ordered());
        }

        int leftFields() {
            return Rels.width(join.getLeft());
        }

        int rightFields() {
            return Rels.width(join.getRight());
        }

        /** Returns the expected fraction of a plan's rows that the parent reads. A sort reads all. */
        double fractionRead(Candidate plan) {
            return plan.ordered() ? fractionRead() : 1;
        }

        /** Returns the fraction of the result that the parent is expected to read. */
        double fractionRead() {
            return rows <= 0 ? 1 : Math.min(1, required.rows() / rows);
        }
    }

    Candidate planJoin(Join join, RequiredProperties required) {
        Request request = new Request(join, required, planner.estimator().rows(join));
        Fallback fallback = fallbacks.isEmpty() ? null : fallbacks.get(join);
        if (fallback != null) {
            return groupJoin(request, fallback);
        }
        JoinKind kind = request.condition.kind();
        JoinKind swapped = keepsLeftOrder(join) ? null : swapSides(kind);
        if (kind == JoinKind.INNER && planner.estimator().assumesFewRows()) {
            // Lookups that test nothing else run in batches.
            List<RexNode> conjuncts = Rexes.conjuncts(join.getCondition());
            List<RexNode> keys = Lists.filter(conjuncts, conjunct -> conjunct.getKind() == SqlKind.EQUALS);
            if (!keys.isEmpty() && keys.size() < conjuncts.size()) {
                RelNode matches = Rels.join(join.getLeft(), join.getRight(), Rexes.and(keys), JoinRelType.INNER);
                return planner.plan(Rels.filter(matches, Lists.filter(conjuncts, other -> !keys.contains(other))), required);
            }
        }
        if (!offerRepairLookup(request, false, kind)
                && (swapped == null || !offerRepairLookup(request, true, swapped))
                && !offerSingleLookup(request, false, kind)
                && (swapped == null || !offerSingleLookup(request, true, swapped))) {
            offerAll(request, kind, swapped);
        }
        SecondStage stage = planner.secondStage(join);
        if (stage == null) {
            return request.result();
        }
        Candidate best = withReducedInput(request, request.result(), true, swapped, stage);
        best = withReducedInput(request, best, false, swapped, stage);
        RelNode union = keepsLeftOrder(join) ? null : stage.expandOr(join);
        return union == null ? best : stage.choose(best, planner.plan(union, required), required);
    }

    /** Offers a lookup join and returns true if the repair of a stage can search an earlier version by its key. */
    private boolean offerRepairLookup(Request request, boolean swap, JoinKind kind) {
        if (!planner.estimator().assumesFewRows() || !supportsCorrelation(kind)) {
            return false;
        }
        Candidate lookup = lookup(request, swap, kind, Double.POSITIVE_INFINITY);
        Plan inner = lookup == null ? null : lookup.plan().inputs().get(1);
        boolean isEarlier = false;
        for (; inner instanceof Plan.Unary step; inner = step.input()) {
            isEarlier |= step instanceof AsOf;
        }
        if (isEarlier && inner instanceof KeyLookup) {
            request.offer(lookup, swap);
            return true;
        }
        return false;
    }

    /** Compares a plan with the hash joins in which one input first drops rows that have no match. */
    private Candidate withReducedInput(
            Request request, Candidate plain, boolean right, @Nullable JoinKind swapped, SecondStage stage) {
        return stage.reduceInput(request.join, right, side(request, right), request.required, plain, input -> {
            Request reduced = request.withInput(right, input);
            reduced.offer(hash(reduced, false, reduced.condition.kind()), false);
            if (swapped != null) {
                reduced.offer(hash(reduced, true, swapped), true);
            }
            return reduced.result();
        });
    }

    private void offerAll(Request request, JoinKind kind, @Nullable JoinKind swapped) {
        Join join = request.join;
        boolean canLookUp = supportsCorrelation(kind) || (kind == JoinKind.NULL_AWARE_ANTI && !hasRowKey(request));
        // The cost of a few lookups excludes the alternatives that read a whole table.
        boolean looksUpFirst = canLookUp
                && !request.condition.keys().isEmpty()
                && Rels.isSingleTable(join.getRight())
                && rowsRead(request, false) * Cost.REOPEN < minHashCost(request, false);
        if (looksUpFirst) {
            request.offer(lookup(request, false, kind, Double.POSITIVE_INFINITY), false);
        }
        if (request.condition.keys().isEmpty()) {
            request.offer(nestedLoop(request), false);
        } else {
            // PostgreSQL searches an index of the catalog, and some tools rely on the order that this preserves.
            boolean buildsRight = kind == JoinKind.INNER && Rels.isSmallCatalog(join.getRight());
            boolean buildsLeft = swapped == JoinKind.INNER && !buildsRight && Rels.isSmallCatalog(join.getLeft());
            if (!buildsLeft && (!looksUpFirst || minHashCost(request, false) < request.bound)) {
                request.offer(hash(request, false, kind), false);
            }
            if (swapped != null && !buildsRight && (!looksUpFirst || minHashCost(request, true) < request.bound)) {
                request.offer(hash(request, true, swapped), true);
            }
        }
        if (canLookUp && !looksUpFirst) {
            request.offer(lookup(request, false, kind, Double.POSITIVE_INFINITY), false);
        }
        if (swapped != null
                && supportsCorrelation(swapped)
                && (!looksUpFirst || rowsRead(request, true) * Cost.REOPEN < request.bound)) {
            request.offer(lookup(request, true, swapped, Double.POSITIVE_INFINITY), true);
        }

        if (kind == JoinKind.SEMI
                && request.condition.hasOnlyExactKeys(join)
                && isWorthSearching(request, true, planner.estimator().rows(join.getRight()))) {
            request.offer(planner.plan(joinDistinct(request), request.required), false);
        }
        RelNode extreme = kind == JoinKind.SEMI || kind == JoinKind.ANTI ? joinExtreme(join) : null;
        if (extreme != null) {
            request.offer(planner.plan(extreme, request.required), false);
        }
    }

    /**
     * Offers a lookup join and returns true if it searches a table only once, for a row that was itself found by key. A
     * hash join would read at least the same rows, and a lookup from the other side would open at least as many inputs.
     * MySQL stops its search in the same way at {@code const} tables.
     */
    private boolean offerSingleLookup(Request request, boolean swap, JoinKind kind) {
        RelNode outer = swap ? request.join.getRight() : request.join.getLeft();
        if (!supportsCorrelation(kind)
                || request.condition.keys().isEmpty()
                || planner.estimator().rows(outer) > SINGLE_ROW
                || !Rels.isSingleTable(swap ? request.join.getLeft() : request.join.getRight())) {
            return false;
        }
        Candidate lookup = lookup(request, swap, kind, 2 * Cost.REOPEN * Rels.countLeaves(outer));
        if (lookup == null
                || (!lookup.ordered()
                        && request.required.hasOrder()
                        && Cost.sort(lookup.rows()) > MAX_REPEATED_SCAN_COST)) {
            return false;
        }
        request.offer(lookup, swap);
        return true;
    }

    /**
     * Rewrites a semi or anti join on one inequality, such as that of {@code > ALL}, to test only the right row that is
     * most likely to match. Returns null for other joins.
     */
    private static @Nullable RelNode joinExtreme(Join join) {
        boolean nullMatches = join.getCondition().isA(SqlKind.IS_NOT_FALSE);
        RexNode test =
                nullMatches ? ((RexCall) join.getCondition()).getOperands().get(0) : join.getCondition();
        boolean less = test.isA(SqlKind.LESS_THAN) || test.isA(SqlKind.LESS_THAN_OR_EQUAL);
        int width = Rels.width(join.getLeft());
        if (!(less || test.isA(SqlKind.GREATER_THAN) || test.isA(SqlKind.GREATER_THAN_OR_EQUAL))
                || !(Rexes.toExpr(((RexCall) test).getOperands().get(0)) instanceof ColumnRef a)
                || !(Rexes.toExpr(((RexCall) test).getOperands().get(1)) instanceof ColumnRef b)
                || (a.index() < width) == (b.index() < width)
                || a.type().kind() == TypeKind.ROW
                || !new ColumnFacts.Equality(a.index(), a.type(), b.index(), b.type()).isTransitive()
                || ColumnFacts.isUnique(join.getRight(), List.of())
                || !Rels.isRepeatable(join.getRight())
                || Rels.contains(join.getRight(), Exprs::canFail)) {
            return null;
        }
        SortKey order = new SortKey(Math.max(a.index(), b.index()) - width, less == (a.index() < width), nullMatches);
        RelNode first = Rels.sort(join.getRight(), List.of(order), null, new Literal(SqlType.BIGINT, 1L));
        return Rels.join(join.getLeft(), first, join.getCondition(), join.getJoinType());
    }

    /** IS NULL does not show whether a comparison of rows is NULL. */
    private static boolean hasRowKey(Request request) {
        return Rels.type(request.join.getLeft(), request.condition.keys().get(0).left())
                        .kind()
                == TypeKind.ROW;
    }

    private Candidate groupJoin(Request request, Fallback fallback) {
        List<HashJoin.Key> keys = request.condition.keys();
        Candidate plain = keys.isEmpty() ? nestedLoop(request) : hash(request, false, JoinKind.LEFT);
        SecondStage stage = planner.secondStage(request.join);
        if (stage != null) {
            plain = stage.reduceInput(
                    request.join,
                    true,
                    side(request, true),
                    request.required,
                    plain,
                    input -> hash(request.withInput(true, input), false, JoinKind.LEFT));
        }
        List<Plan> inputs = plain.plan().inputs();
        HashJoin join = HashJoin.of(
                        inputs.get(0), inputs.get(1), JoinKind.LEFT, keys, residual(request, false), request.rows)
                .withOrder(needsOrder(request, plain));
        return new Candidate(
                new GroupJoin(join, List.of(), planner.plan(fallback.perRow), fallback.variable),
                plain.cost(),
                plain.ordered() || !request.required.hasOrder());
    }

    /** Rewrites a semi join as an inner join with the distinct right keys, which can then search the left table. */
    private static RelNode joinDistinct(Request request) {
        int leftFields = request.leftFields();
        ImmutableBitSet keys = ImmutableBitSet.of(Lists.map(request.condition.keys(), HashJoin.Key::right));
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
            case INNER, LEFT, SEMI, ANTI, NULL_AWARE_ANTI -> true;
            case RIGHT, FULL -> false;
        };
    }

    private boolean keepsLeftOrder(Join join) {
        return !orderedJoins.isEmpty() && orderedJoins.contains(join);
    }

    /** Returns whether a join must restore the order of its streamed input after spilling. */
    private boolean needsOrder(Request request, Candidate outer) {
        return (request.required.hasOrder() && outer.ordered()) || keepsLeftOrder(request.join);
    }

    private static boolean supportsCorrelation(JoinKind kind) {
        return kind == JoinKind.INNER || kind == JoinKind.LEFT || kind == JoinKind.SEMI || kind == JoinKind.ANTI;
    }

    /** Returns a lower bound for the cost of a hash join. Each row of the build input reads one row of each table. */
    private double minHashCost(Request request, boolean swap) {
        RelNode build = side(request, !swap);
        double built = planner.estimator().rows(build);
        return Cost.REOPEN
                + Cost.columnar(built) * Rels.countLeaves(build)
                + built * Cost.HASH_INSERT
                + Cost.columnar(rowsRead(request, swap)) * (1 + Cost.HASH_PROBE);
    }

    /** Estimates the rows read from the streamed input, which is assumed to be sorted if it has the first sort key. */
    private double rowsRead(Request request, boolean swap) {
        List<SortKey> order = request.required.order();
        boolean streams = order.isEmpty() || (order.get(0).column() >= request.leftFields()) == swap;
        return planner.estimator().rows(side(request, swap)) * (streams ? request.fractionRead() : 1);
    }

    /** Plans a hash join that builds on the right input, or on the left input if {@code swap} is true. */
    private Candidate hash(Request request, boolean swap, JoinKind kind) {
        Candidate outer = planOuter(request, swap, preservesOrder(kind) ? request.required.order() : null);
        Candidate inner = planner.plan(side(request, !swap), RequiredProperties.NONE);
        List<HashJoin.Key> keys = swap ? request.condition.swappedKeys() : request.condition.keys();
        Plan plan = HashJoin.of(
                        outer.plan(), inner.plan(), kind, keys, residual(request, swap), rows(request, outer, kind))
                .withOrder(needsOrder(request, outer));
        double probes = outer.rows() * request.fractionRead(outer);
        double cost = Cost.REOPEN
                + outer.cost()
                + inner.cost()
                + inner.rows() * Cost.HASH_INSERT
                + Cost.batched(probes) * Cost.HASH_PROBE
                + Cost.batched(plan.estimatedRows() * request.fractionRead(outer)) * Cost.EVALUATE;
        return new Candidate(plan, cost, outer.ordered());
    }

    private Candidate nestedLoop(Request request) {
        JoinKind kind = request.condition.kind();
        Candidate outer = planOuter(request, false, preservesOrder(kind) ? request.required.order() : null);
        Candidate inner = planner.plan(side(request, true), RequiredProperties.NONE);
        Plan plan = NestedLoopJoin.of(
                        outer.plan(), inner.plan(), kind, residual(request, false), rows(request, outer, kind))
                .withOrder(needsOrder(request, outer));
        double cost = Cost.REOPEN
                + outer.cost()
                + inner.cost()
                + inner.rows()
                + outer.rows() * request.fractionRead(outer) * Math.max(1, inner.rows()) * Cost.PAIR;
        return new Candidate(plan, cost, outer.ordered());
    }

    private static double rows(Request request, Candidate outer, JoinKind kind) {
        return kind.outputsRight() ? request.rows : Math.min(request.rows, Math.max(outer.rows(), 1));
    }

    private RelNode side(Request request, boolean right) {
        RelNode side = request.sides[right ? 1 : 0];
        if (side == null) {
            side = lookups.restricted(request.join, !right);
            request.sides[right ? 1 : 0] = side;
        }
        return side;
    }

    /**
     * Plans the streamed input, passing down an order if it involves only that input's columns.
     *
     * @param order the order in terms of the join's columns, or null if the join does not preserve an order
     */
    private Candidate planOuter(Request request, boolean swap, @Nullable List<SortKey> order) {
        RelNode side = side(request, swap);
        List<SortKey> sideOrder = keysOfSide(request, swap, order == null ? List.of() : order, 0);
        if (!request.required.hasOrder() || (order != null && sideOrder.size() == order.size())) {
            Candidate outer =
                    planner.plan(side, inputProperties(request.required, side, sideOrder, request.fractionRead()));
            if (outer.ordered()) {
                return outer;
            }
        }
        Candidate all = planner.plan(side, RequiredProperties.NONE);
        return new Candidate(all.plan(), all.cost(), false);
    }

    private RequiredProperties inputProperties(
            RequiredProperties required, RelNode input, List<SortKey> order, double fractionRead) {
        return required.with(
                order,
                fractionRead == 1
                        ? Double.POSITIVE_INFINITY
                        : planner.estimator().rows(input) * fractionRead);
    }

    /** Returns the consecutive sort keys from a position on that belong to one input, in terms of its columns. */
    private static List<SortKey> keysOfSide(Request request, boolean right, List<SortKey> order, int from) {
        if (from == order.size()) {
            return List.of();
        }
        int offset = right ? request.leftFields() : 0;
        List<SortKey> keys = new ArrayList<>(order.size());
        for (int i = from; i < order.size() && (order.get(i).column() >= request.leftFields()) == right; i++) {
            SortKey key = order.get(i);
            keys.add(new SortKey(key.column() - offset, key.descending(), key.nullsFirst()));
        }
        return keys;
    }

    private static @Nullable Expr residual(Request request, boolean swap) {
        if (request.condition.residual().isEmpty()) {
            return null;
        }
        IntUnaryOperator columns = swap
                ? field -> field < request.leftFields() ? field + request.rightFields() : field - request.leftFields()
                : IntUnaryOperator.identity();
        return ProjectFilterPlanner.inEvaluationOrder(Rexes.toExpr(request.condition.residual(), columns));
    }

    /** Plans a lookup join, which searches the inner input once for each outer row. Returns null if it cannot win. */
    private @Nullable Candidate lookup(Request request, boolean swap, JoinKind kind, double maxOuterCost) {
        if (request.join.getCondition().isAlwaysTrue()) {
            return null;
        }
        // If the leading sort keys identify an outer row, its matches can supply the rest of the order.
        List<SortKey> order = request.required.order();
        List<SortKey> outerOrder = keysOfSide(request, swap, order, 0);
        List<SortKey> innerOrder = keysOfSide(request, !swap, order, outerOrder.size());
        if (outerOrder.size() + innerOrder.size() < order.size()
                || (!innerOrder.isEmpty()
                        && !ColumnFacts.isUnique(side(request, swap), Lists.map(outerOrder, SortKey::column)))) {
            innerOrder = List.of();
        }
        Candidate outer = planOuter(request, swap, innerOrder.isEmpty() ? order : order.subList(0, outerOrder.size()));
        numberTables(request);
        if (outer.cost() > maxOuterCost
                || (innerOrder.isEmpty()
                        && outer.cost() + runs(outer, request.fractionRead(outer)) * Cost.REOPEN >= request.bound)
                || !isWorthSearching(request, swap, outer.rows() * request.fractionRead(outer))) {
            return null;
        }

        // Without a key, the first match cannot be expected to come early.
        double rowsNeeded = kind.outputsRight()
                ? request.required.rows()
                : request.condition.keys().isEmpty() ? Double.POSITIVE_INFINITY : 1;
        RequiredProperties needed = outer.ordered() || !kind.outputsRight()
                ? RequiredProperties.NONE.with(innerOrder, rowsNeeded)
                : RequiredProperties.NONE;
        Candidate matches = lookups.matches(request.join, swap, kind, needed);
        // A key lookup never scans. Without a limit, no order can make another search cheaper.
        boolean cheap = matches.plan() instanceof KeyLookup
                || (rowsNeeded == Double.POSITIVE_INFINITY && matches.cost() <= MAX_REPEATED_SCAN_COST);
        if (!cheap
                && !(request.fractionRead(outer) < 1
                        && Rels.isSingleTable(side(request, !swap))
                        && hasFewKeys(request, swap))
                && scansRepeatedly(
                        request,
                        swap,
                        (needed.equals(RequiredProperties.NONE)
                                        ? matches
                                        : lookups.matches(request.join, swap, kind, RequiredProperties.NONE))
                                .cost())) {
            return null;
        }
        if (!matches.ordered()) {
            outer = planOuter(request, swap, null);
        }
        Plan plan = new org.tarndb.planner.exec.join.Correlate(
                outer.plan(),
                matches.plan(),
                kind == JoinKind.NULL_AWARE_ANTI ? JoinKind.ANTI : kind,
                lookups.variable(swap ? request.join.getLeft() : request.join.getRight()),
                rows(request, outer, kind));
        double cost =
                outer.cost() + runs(outer, request.fractionRead(outer)) * (reopenCost(matches.plan()) + matches.cost());
        return new Candidate(plan, cost, outer.ordered());
    }

    /** Assigns variables to the tables that a join could search, so that EXPLAIN does not show which were considered. */
    private void numberTables(Request request) {
        JoinKind kind = request.condition.kind();
        if (kind != JoinKind.RIGHT && Rels.isSingleTable(request.join.getRight())) {
            lookups.variable(request.join.getRight());
        }
        if ((kind == JoinKind.INNER || kind == JoinKind.RIGHT) && Rels.isSingleTable(request.join.getLeft())) {
            lookups.variable(request.join.getLeft());
        }
    }

    /**
     * Returns whether a lookup would read most of a large input for each of several outer rows. It can seem cheaper than a
     * hash join, but takes quadratic time if there are more outer rows or fewer matches than estimated.
     *
     * @param cost the cost of finding all matches of one outer row
     */
    private boolean scansRepeatedly(Request request, boolean swap, double cost) {
        return !request.condition.keys().isEmpty()
                && cost > MAX_REPEATED_SCAN_COST
                && 2 * cost
                        > planner.plan(side(request, !swap), RequiredProperties.NONE)
                                .cost()
                && !ColumnFacts.isUnique(side(request, swap), List.of());
    }

    /** Returns whether a key from a tiny table bounds the rows of the outer input, however wrong its estimate is. */
    private boolean hasFewKeys(Request request, boolean swap) {
        RelNode outer = side(request, swap);
        return Lists.anyMatch(request.condition.keys(), key -> {
            int column = swap ? key.right() : key.left();
            return planner.estimator().tableRows(outer, column) <= MAX_REPEATED_SCANS
                    && ColumnFacts.isUnique(outer, List.of(column));
        });
    }

    private static double runs(Candidate outer, double fractionRead) {
        return Math.max(Math.min(1, outer.rows()), outer.rows() * fractionRead);
    }

    /** Returns the cost of opening a plan. The cost of a correlated join already covers its right input. */
    private static double reopenCost(Plan plan) {
        if (plan instanceof org.tarndb.planner.exec.join.Correlate
                || plan instanceof org.tarndb.planner.exec.Project
                || plan instanceof org.tarndb.planner.exec.Filter) {
            return reopenCost(plan.inputs().get(0));
        }
        double cost = Cost.REOPEN;
        for (Plan input : plan.inputs()) {
            cost += reopenCost(input);
        }
        return cost;
    }

    /**
     * Returns whether to consider searching an input repeatedly. Anything but a table must be planned again for that, so it
     * needs an indexed key and a good chance to beat the candidates. Its parts are then not searched for a second outer
     * row, which would make the planning time exponential.
     */
    private boolean isWorthSearching(Request request, boolean left, double runs) {
        RelNode inner = left ? request.join.getLeft() : request.join.getRight();
        return Rels.isSingleTable(inner) || mayWinBySearching(request, inner, left, runs);
    }

    private boolean mayWinBySearching(Request request, RelNode inner, boolean left, double runs) {
        double estimate = Rels.countLeaves(inner)
                * (runs * Cost.REOPEN + Math.min(request.rows, request.required.rows()) * Cost.SEEK);
        int offset = left ? 0 : request.leftFields();
        return request.bound > Math.max(MIN_NESTED_LOOKUP_COST, estimate)
                && Rexes.inputFields(List.of(request.join.getCondition()))
                        .get(offset, offset + Rels.width(inner))
                        .asList()
                        .stream()
                        .anyMatch(field -> planner.estimator().isIndexed(inner, field - offset))
                && Rels.isRepeatable(inner)
                && !Rels.isVolatile(request.join)
                && !lookups.isSearched(inner);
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
            // A select list is evaluated after ORDER BY, so nothing above its subqueries sorts the rows again.
            if (correlate.getJoinType().projectsRight() && Rels.mayBeOrdered(correlate.getLeft())) {
                orderedJoins.add(Rels.withoutCalculations(join));
            }
            Candidate plain = planner.plan(join, required);
            Join keyed = Decorrelator.withKeyColumns(correlate, join);
            Candidate correlated = candidates.get(0);
            if (keyed == null || JoinCondition.of(keyed).keys().isEmpty()) {
                if (Rels.withoutCalculations(join) instanceof Join pairs
                        && JoinCondition.of(pairs).keys().isEmpty()
                        && hasHashLookup(correlated.plan().inputs().get(1))) {
                    // The correlated form's cost counts its input for each run, although the runs share a hash table.
                    candidates.set(
                            0,
                            new Candidate(
                                    correlated.plan(),
                                    Math.min(correlated.cost(), plain.cost()),
                                    correlated.ordered()));
                } else {
                    candidates.add(plain);
                }
            } else {
                // The fallback raises no error that the best plan without computed keys would avoid.
                RelNode perRow = plain.cost() < correlated.cost()
                        ? Decorrelator.matchesOfRow(correlate, (Join) join)
                        : correlate.getRight();
                candidates.add(hashExpressions(
                        keyed, correlated, perRow, Math.min(plain.rows(), correlated.rows()), required));
            }
        }
        return cheapest(candidates, required);
    }

    /** Returns whether a subquery reads all its rows through a hash table. */
    private static boolean hasHashLookup(Plan plan) {
        return plan instanceof HashLookup || (plan instanceof Plan.Unary unary && hasHashLookup(unary.input()));
    }

    /** Plans a semi or anti join on computed keys, with the same left input as its correlated form. */
    private Candidate hashExpressions(
            Join keyed, Candidate correlated, RelNode perRow, double rows, RequiredProperties required) {
        var loop = (org.tarndb.planner.exec.join.Correlate) correlated.plan();
        Request request = new Request(keyed, required, rows);
        Candidate plain = hash(request, false, loop.kind());
        int width = loop.outputTypes().size();
        List<Expr> leftKeys = keyed.getLeft() instanceof Project project
                ? Rexes.toExpr(project.getProjects().subList(width, request.leftFields()))
                : List.of();
        HashJoin join = HashJoin.of(
                        loop.left(),
                        plain.plan().inputs().get(1),
                        loop.kind(),
                        request.condition.keys(),
                        residual(request, false),
                        request.rows)
                .withOrder(needsOrder(request, correlated));
        Plan fallback =
                planner.plan(perRow, new RequiredProperties(List.of(), 1)).plan();
        return new Candidate(
                new GroupJoin(join, ExprCompiler.compileAll(leftKeys), fallback, loop.correlationId()),
                plain.cost(),
                correlated.ordered());
    }

    private Candidate asCorrelate(Correlate correlate, RequiredProperties required) {
        int leftFields = Rels.width(correlate.getLeft());
        boolean canPushOrder = Lists.allMatch(required.order(), key -> key.column() < leftFields);
        double rows = planner.estimator().rows(correlate);
        double fraction = rows <= 0 || !canPushOrder ? 1 : Math.min(1, required.rows() / rows);
        Candidate left = planner.plan(
                correlate.getLeft(),
                inputProperties(required, correlate.getLeft(), canPushOrder ? required.order() : List.of(), fraction));
        Candidate right = planner.plan(
                correlate.getRight(),
                correlate.getJoinType().projectsRight()
                        ? RequiredProperties.NONE
                        : new RequiredProperties(List.of(), 1));
        Plan plan = new org.tarndb.planner.exec.join.Correlate(
                left.plan(),
                right.plan(),
                JoinCondition.kindOf(correlate.getJoinType()),
                correlate.getCorrelationId().getId(),
                rows);
        double cost = left.cost() + runs(left, left.ordered() ? fraction : 1) * (Cost.REOPEN + right.cost());
        return new Candidate(plan, cost, canPushOrder && left.ordered());
    }
}
