package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A rewrite of correlated joins to ordinary joins.
 *
 * <p>It applies when the correlation variable is used only in conditions, with nothing above them but projections, joins
 * that do not extend them with NULLs, and at most one aggregate without GROUP BY. The conditions become the join
 * condition, and the aggregate is grouped by the columns that they compare:
 *
 * <pre>
 * Correlate INNER                          Project  ..., COALESCE(n, 0)
 *   left                                     Join LEFT  left.k = key
 *   Aggregate  COUNT(*) AS n          =&gt;       left
 *     Filter  key = left.k                     Aggregate  GROUP BY key, COUNT(*) AS n
 *       right                                    right
 * </pre>
 */
public final class Decorrelator {
    private final Correlate correlate;
    private final int leftWidth;
    private final BiConsumer<RelNode, RelNode> fallbacks;

    /** Whether a condition has moved above a projection that can fail for the rows that it rejects. */
    private boolean mayFailForOtherRows;

    /** An uncorrelated relation and the correlated conditions removed from its filters. */
    private record PullResult(RelNode rel, List<Expr> conditions) {
        ImmutableBitSet conditionColumns() {
            BitSet columns = new BitSet();
            for (Expr condition : conditions) {
                Exprs.collectColumns(condition, columns);
            }
            return ImmutableBitSet.valueOf(columns.toLongArray());
        }
    }

    private Decorrelator(Correlate correlate, BiConsumer<RelNode, RelNode> fallbacks) {
        this.fallbacks = fallbacks;
        this.correlate = correlate;
        this.leftWidth = Rels.width(correlate.getLeft());
    }

    /**
     * Returns an equivalent uncorrelated join, possibly below projections, or null if the rewrite does not apply.
     *
     * @param fallbacks receives a join whose right input can fail for a group that no outer row uses, and a correlated
     *     replacement for that input
     */
    public static @Nullable RelNode decorrelate(Correlate correlate, BiConsumer<RelNode, RelNode> fallbacks) {
        if (!isMovable(correlate)) {
            return null;
        }

        Decorrelator decorrelator = new Decorrelator(correlate, fallbacks);
        if (correlate.getJoinType().projectsRight() && Rels.hasOneRow(correlate.getRight())) {
            return decorrelator.joinAggregate(correlate.getRight());
        }
        if (correlate.getJoinType().projectsRight()
                && correlate.getRight() instanceof Project project
                && canFailForSomeRows(Rexes.toExpr(project.getProjects()))) {
            return decorrelator.joinAndProject(project);
        }
        PullResult pulled = decorrelator.pull(correlate.getRight());
        return pulled == null || decorrelator.mayFailForOtherRows ? null : decorrelator.joinFiltered(pulled);
    }

    /**
     * Rewrites the semi and anti joins that have a key, so that they can be reordered and estimated like other joins. A
     * lookup join can restore the correlated form. Returns the same object if nothing changes.
     */
    public static RelNode unnestExists(RelNode original) {
        RelNode rel = Rels.mapInputs(original, Decorrelator::unnestExists);
        if (!(rel instanceof Correlate correlate) || correlate.getJoinType().projectsRight() || !isMovable(correlate)) {
            return rel;
        }
        Decorrelator decorrelator = new Decorrelator(correlate, (join, perRow) -> {});
        PullResult pulled = decorrelator.pull(correlate.getRight());
        // A lookup join finds an expression index only if no join lies between them.
        return pulled != null
                        && !decorrelator.mayFailForOtherRows
                        && Lists.anyMatch(
                                pulled.conditions,
                                condition -> isKeyEquality(condition, Rels.isSingleTable(pulled.rel)))
                        && Lists.noneMatch(pulled.conditions, Exprs::canFail)
                ? decorrelator.joinFiltered(pulled)
                : rel;
    }

    /**
     * Returns a decorrelated semi or anti join with the expressions that it equates appended to its inputs, or null if
     * there are none. They can fail for rows that the correlated form would skip, so the caller needs that as a fallback.
     */
    public static @Nullable Join withKeyColumns(Correlate correlate, RelNode decorrelated) {
        // A stored function might never return for a row that a condition rejects.
        if (correlate.getJoinType().projectsRight()
                || !(decorrelated instanceof Join join)
                || Exprs.contains(
                        Rexes.toExpr(join.getCondition()), part -> Exprs.isStoredCall(part) || part instanceof Subquery)
                || !Rels.isRepeatable(join.getRight())
                || readsOuterRow(join.getLeft())) {
            return null;
        }
        RelNode keyed = JoinFilters.projectKeys(join);
        return keyed == null ? null : (Join) Rels.withoutCalculations(keyed);
    }

    /** Returns the right rows of a decorrelated join that match the outer row. Tests that can fail come last. */
    public static RelNode matchesOfRow(Correlate correlate, Join join) {
        int id = correlate.getCorrelationId().getId();
        int width = Rels.width(join.getLeft());
        List<Expr> conjuncts = new ArrayList<>(Rels.conjuncts(join.getCondition()));
        conjuncts.sort(Comparator.comparing(Exprs::canFail));
        return Rels.filter(
                join.getRight(),
                Exprs.replaceColumns(
                        Logical.and(conjuncts),
                        column -> column.index() < width
                                ? new CorrelationRef(id, column.index(), column.type(), true)
                                : new ColumnRef(column.index() - width, column.type(), true)));
    }

    /** Returns whether a relation runs repeatedly. Only the correlated form shares its hash table between the runs. */
    private static boolean readsOuterRow(RelNode rel) {
        return Lists.anyMatch(Rels.expressions(rel), expr -> Exprs.contains(expr, CorrelationRef.class::isInstance))
                || (rel instanceof Correlate inner
                        ? readsOuterRow(inner.getLeft())
                        : Lists.anyMatch(rel.getInputs(), Decorrelator::readsOuterRow));
    }

    private static boolean isMovable(Correlate correlate) {
        return !Rels.contains(
                correlate.getRight(),
                expr -> Exprs.isVolatile(expr)
                        || (expr instanceof Subquery subquery && subquery.body().hasHiddenInputs()));
    }

    private RelNode joinFiltered(PullResult pulled) {
        Expr condition = overJoin(Logical.and(pulled.conditions), IntUnaryOperator.identity());
        return Rels.firstColumns(
                Rels.join(correlate.getLeft(), pulled.rel, condition, correlate.getJoinType()), Rels.width(correlate));
    }

    /** Joins the input of a projection, and then evaluates the projection only for the rows that have matched. */
    private @Nullable RelNode joinAndProject(Project project) {
        PullResult input = pull(project.getInput());
        if (input == null || mayFailForOtherRows) {
            return null;
        }
        RelNode marked = Rels.project(input.rel, Lists.concat(Rels.columns(input.rel), List.of(Literal.TRUE)));
        Expr condition = overJoin(Logical.and(input.conditions), IntUnaryOperator.identity());
        RelNode join = Rels.join(correlate.getLeft(), marked, condition, correlate.getJoinType());
        Expr hasMatch = new ColumnRef(Rels.width(join) - 1, SqlType.BOOLEAN, true);
        List<Expr> outputs = Rels.columns(correlate.getLeft());
        for (Expr output : Rexes.toExpr(project.getProjects())) {
            Case.When matched = new Case.When(hasMatch, overJoin(output, IntUnaryOperator.identity()));
            outputs.add(new Case(List.of(matched), Literal.ofNull(output.type()), output.type()));
        }
        return Rels.project(join, outputs);
    }

    private static boolean canFailForSomeRows(List<Expr> outputs) {
        return Lists.anyMatch(outputs, output -> Exprs.usesColumns(output) && Exprs.canFail(output));
    }

    /** Rewrites a correlated expression to refer to the left columns followed by the right columns. */
    private Expr overJoin(Expr expr, IntUnaryOperator rightColumns) {
        if (isVariable(expr)) {
            return new ColumnRef(((CorrelationRef) expr).index(), expr.type(), true);
        }
        return expr instanceof ColumnRef column
                ? new ColumnRef(leftWidth + rightColumns.applyAsInt(column.index()), expr.type(), true)
                : Exprs.mapChildren(expr, child -> overJoin(child, rightColumns));
    }

    private boolean isVariable(Expr expr) {
        return expr instanceof CorrelationRef reference
                && reference.correlationId() == correlate.getCorrelationId().getId();
    }

    /** Pulls correlated conditions out of a relation. Returns null if the variable is used anywhere else. */
    private @Nullable PullResult pull(RelNode rel) {
        if (!Rels.contains(rel, this::isVariable)) {
            return new PullResult(rel, List.of());
        }
        if (rel instanceof Join || rel instanceof Correlate) {
            return pullJoin((BiRel) rel);
        }
        PullResult input = rel instanceof Filter || rel instanceof Project ? pull(rel.getInput(0)) : null;
        if (input == null) {
            return null;
        }
        return rel instanceof Filter filter
                ? pullFilter(filter, input)
                : project(Rexes.toExpr(((Project) rel).getProjects()), input);
    }

    /** Pulls conditions above a join. The columns that they add to its inputs follow the join's own columns. */
    private @Nullable PullResult pullJoin(BiRel rel) {
        JoinRelType type = rel instanceof Join join ? join.getJoinType() : ((Correlate) rel).getJoinType();
        PullResult left = pull(rel.getLeft());
        PullResult right = pull(rel.getRight());
        RexNode condition = rel instanceof Join join ? join.getCondition() : Rexes.TRUE;
        boolean inner = type == JoinRelType.INNER && rel instanceof Join;
        if (left == null
                || right == null
                || (type.generatesNullsOnLeft() && !left.conditions.isEmpty())
                || (!inner && type != JoinRelType.RIGHT && !right.conditions.isEmpty())
                || (!inner && Exprs.contains(Rexes.toExpr(condition), this::isVariable))) {
            return null;
        }
        int oldWidth = Rels.width(rel.getLeft());
        int newWidth = Rels.width(left.rel);
        IntUnaryOperator moved = column -> column < oldWidth ? column : column - oldWidth + newWidth;
        List<Expr> conditions = new ArrayList<>(left.conditions);
        right.conditions.forEach(pulled -> conditions.add(Exprs.remapColumns(pulled, column -> column + newWidth)));
        Expr remaining = extract(Rels.remapFields(condition, moved), conditions);
        RelNode joined = rel instanceof Join
                ? Rels.join(left.rel, right.rel, remaining, type)
                : rel.copy(rel.getTraitSet(), List.of(left.rel, right.rel));
        List<Expr> columns = Rels.columns(joined);
        return project(
                IntStream.range(0, Rels.width(rel))
                        .mapToObj(column -> columns.get(moved.applyAsInt(column)))
                        .toList(),
                new PullResult(joined, conditions));
    }

    private PullResult pullFilter(Filter filter, PullResult input) {
        List<Expr> conditions = new ArrayList<>(input.conditions);
        return new PullResult(Rels.filter(input.rel, extract(filter.getCondition(), conditions)), conditions);
    }

    /** Adds the correlated conjuncts of a condition to a list, and returns the rest. */
    private Expr extract(RexNode condition, List<Expr> conditions) {
        List<Expr> uncorrelated = new ArrayList<>();
        for (Expr conjunct : Rels.conjuncts(condition)) {
            (Exprs.contains(conjunct, this::isVariable) ? conditions : uncorrelated).add(conjunct);
        }
        return Logical.and(uncorrelated);
    }

    /** Pulls conditions above a projection, adding the columns that they need to its output. */
    private @Nullable PullResult project(List<Expr> outputs, PullResult input) {
        List<Expr> exprs = new ArrayList<>(outputs);
        if (Lists.anyMatch(exprs, expr -> Exprs.contains(expr, this::isVariable))) {
            return null;
        }
        mayFailForOtherRows |= canFailForSomeRows(outputs);
        ImmutableBitSet needed = input.conditionColumns();
        exprs.addAll(Lists.map(needed.toList(), Rels.columns(input.rel)::get));
        return new PullResult(
                Rels.project(input.rel, exprs),
                Lists.map(
                        input.conditions,
                        condition -> Exprs.remapColumns(condition, column -> outputs.size() + needed.indexOf(column))));
    }

    /** Joins an aggregate without GROUP BY and the projections above it. Every outer row gets a result row. */
    private @Nullable RelNode joinAggregate(RelNode right) {
        if (right instanceof Aggregate aggregate) {
            return groupAndJoin(aggregate);
        }
        RelNode joined = joinAggregate(right.getInput(0));
        if (joined == null) {
            return null;
        }
        List<Expr> exprs = Rels.columns(correlate.getLeft());
        Rexes.toExpr(((Project) right).getProjects())
                .forEach(expr -> exprs.add(overJoin(expr, IntUnaryOperator.identity())));
        return Rels.project(joined, exprs);
    }

    private @Nullable RelNode groupAndJoin(Aggregate aggregate) {
        List<AggregateCall> calls = AggregateRel.calls(aggregate);
        RelNode rows = aggregate.getInput();
        // One sort of all groups gives each of them its order.
        List<SortKey> order = rows instanceof Sort sort && sort.offset == null && sort.fetch == null
                ? Rels.sortKeys(sort)
                : List.of();
        PullResult input = pull(order.isEmpty() ? rows : rows.getInput(0));
        // An ordered call may be a hypothetical-set aggregate, whose result for no rows is neither NULL nor zero.
        if (input == null
                || !Lists.allMatch(input.conditions, condition -> isKeyEquality(condition, false))
                || Lists.anyMatch(
                        calls,
                        call -> !call.order().isEmpty() && !call.function().dependsOnOrder())) {
            return null;
        }
        ImmutableBitSet keys = input.conditionColumns();
        RelNode join = Rels.join(
                correlate.getLeft(),
                Rels.aggregate(Rels.sort(input.rel, order, null, null), keys, calls),
                overJoin(Logical.and(input.conditions), keys::indexOf),
                JoinRelType.LEFT);
        if (Lists.anyMatch(calls, Decorrelator::canFail) || Rels.canFailForSomeRows(input.rel)) {
            List<Expr> group = new ArrayList<>();
            keys.forEach(key -> group.add(Literal.ofNull(Rels.type(input.rel, key))));
            group.addAll(Rels.columns(aggregate));
            fallbacks.accept(join, Rels.project(aggregate, group));
        }
        List<Expr> values = Rels.columns(correlate.getLeft());
        for (AggregateCall call : calls) {
            Expr value = new ColumnRef(values.size() + keys.cardinality(), call.type(), true);
            values.add(
                    switch (call.function()) {
                        case COUNT, COUNT_STAR, REGR_COUNT ->
                            new Coalesce(List.of(value, new Literal(call.type(), 0L)), call.type());
                        default -> value;
                    });
        }
        return Rels.project(join, values);
    }

    private static boolean canFail(AggregateCall call) {
        return switch (call.function()) {
            case COUNT, COUNT_STAR, REGR_COUNT, MIN, MAX, EVERY, ANY -> false;
            case SUM, AVG -> !call.type().kind().isInteger() && call.type().kind() != TypeKind.DECIMAL;
            default -> true;
        };
    }

    /** Returns whether a condition selects one group of a column or, if allowed, of an expression over the columns. */
    private static boolean isKeyEquality(Expr condition, boolean allowsExpression) {
        List<Expr> operands = Exprs.children(condition);
        return condition instanceof Call call
                && call.function() == Intrinsic.EQUAL
                && (isKey(operands.get(0), operands.get(1), allowsExpression)
                        || isKey(operands.get(1), operands.get(0), allowsExpression));
    }

    private static boolean isKey(Expr key, Expr value, boolean allowsExpression) {
        return (key instanceof ColumnRef
                        || (allowsExpression
                                && Exprs.usesColumns(key)
                                && !Exprs.contains(key, CorrelationRef.class::isInstance)))
                && !Exprs.usesColumns(value)
                && KeyBounds.isSearchable(key.type(), value.type());
    }
}
