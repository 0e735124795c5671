package org.tarndb.planner.optimizer.rules;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The rewrite that groups the inputs of a join before it joins them, by {@link AggregateJoinTransposeRule} (Yan and
 * Larson, "Eager Aggregation and Lazy Aggregation", VLDB 1995).
 *
 * <p>The rule needs plain columns, so the inputs first compute the expressions. It supports only inner joins, and sees
 * a left join as one. That is correct because {@link SplittableFunction} allows for the NULLs of a row without a match.
 */
public final class EagerAggregation implements RuleRunner.Conversion {
    private final Aggregate aggregate;
    private final Join join;

    /** The input columns of the aggregation, as expressions over the join. */
    private final List<Expr> values;

    /** The columns of the new left and right inputs, as expressions over the join. Keys come before arguments. */
    private final List<List<Expr>> sides = List.of(new ArrayList<>(), new ArrayList<>());

    private final List<Part> parts = new ArrayList<>();

    /** A column of one of the new inputs. */
    private record Column(int side, int index) {}

    /** An aggregate that the rule can split. The argument of {@code count(*)} is null. */
    private record Part(
            AggregateFunction function,
            SqlType type,
            @Nullable Expr argument) {}

    private EagerAggregation(Aggregate aggregate, Join join, List<Expr> values) {
        this.aggregate = aggregate;
        this.join = join;
        this.values = values;
    }

    /**
     * Returns an equivalent relation, or null if the rewrite does not apply.
     *
     * @param minGroupRows the number of rows per group that at least one input must be expected to have
     */
    public static @Nullable RelNode apply(
            Aggregate aggregate, RowEstimator estimator, LogicalRules rules, double minGroupRows) {
        RelNode input = aggregate.getInput();
        List<Expr> values =
                input instanceof Project project ? Rexes.toExpr(project.getProjects()) : Rels.columns(input);
        return (input instanceof Project ? input.getInput(0) : input) instanceof Join join
                        && RuleGuards.canGroupInputs(join)
                        && Lists.allMatch(values, RuleGuards::canMove)
                        && Lists.allMatch(AggregateRel.calls(aggregate), call -> RuleGuards.canSplit(call, input))
                ? new EagerAggregation(aggregate, join, values).rewrite(estimator, rules, minGroupRows)
                : null;
    }

    private @Nullable RelNode rewrite(RowEstimator estimator, LogicalRules rules, double minGroupRows) {
        List<Expr> keys = Lists.map(aggregate.getGroupSet().asList(), values::get);
        Expr condition = Rexes.toExpr(join.getCondition());
        Exprs.forEach(condition, node -> {
            if (node instanceof ColumnRef) {
                key(node);
            }
        });
        List<AggregateCall> calls = AggregateRel.calls(aggregate);
        calls.forEach(this::addParts);
        if (!Lists.allMatch(keys, this::fitsOneSide)
                || !Lists.allMatch(parts, part -> part.argument == null || fitsOneSide(part.argument))) {
            return null;
        }
        List<Column> groups = Lists.map(keys, this::key);
        List<Integer> keyCounts = Lists.map(sides, List::size);
        // An argument never shares the column of a key, whose position the rule would miscalculate.
        List<List<Column>> arguments =
                Lists.map(parts, part -> part.argument == null ? List.of() : List.of(add(part.argument)));

        List<RelNode> inputs = List.of(rules.apply(project(0)), rules.apply(project(1)));
        if (Lists.noneMatch(Lists.range(2), side -> {
            RelNode rows = inputs.get(side);
            List<Integer> columns = Lists.range(keyCounts.get(side));
            return !ColumnFacts.isUnique(rows, columns)
                    && estimator.rows(rows) >= minGroupRows * estimator.groups(rows, columns);
        })) {
            return null;
        }

        RelNode visible = Rels.join(
                RuleRunner.input(inputs.get(0)),
                RuleRunner.input(inputs.get(1)),
                Exprs.replaceColumns(condition, column -> new ColumnRef(position(key(column)), column.type(), true)),
                JoinRelType.INNER);
        ImmutableBitSet groupSet = ImmutableBitSet.of(Lists.map(groups, this::position));
        RelNode grouped = LogicalAggregate.create(
                visible,
                List.of(),
                groupSet,
                null,
                Lists.map(Lists.range(parts.size()), i -> toCalcite(parts.get(i), arguments.get(i))));
        RuleRunner runner = new RuleRunner(estimator, this);
        RelNode result = runner.run(RuleRunner.AGGREGATE_BELOW_JOIN, grouped, 1);
        if (result == null) {
            return null;
        }

        RelNode rows = runner.convert(result);
        List<Expr> columns = Rels.columns(rows);
        List<Expr> outputs = new ArrayList<>(Lists.map(groups, key -> columns.get(groupSet.indexOf(position(key)))));
        calls.forEach(call -> outputs.add(finish(call, columns.subList(groupSet.cardinality(), columns.size()))));
        return Rels.project(rows, outputs);
    }

    private void addParts(AggregateCall call) {
        parts.addAll(Lists.filter(partsOf(call), part -> !parts.contains(part)));
    }

    /** Replaces AVG with a sum and a count, and FILTER with an argument that is NULL for the other rows. */
    private List<Part> partsOf(AggregateCall call) {
        Expr argument =
                call.arguments().isEmpty() ? null : values.get(call.arguments().get(0));
        AggregateFunction function = call.function();
        if (call.filter() != AggregateCall.NO_FILTER) {
            Expr value = argument == null ? Literal.TRUE : argument;
            argument = new Case(
                    List.of(new Case.When(values.get(call.filter()), value)),
                    Literal.ofNull(value.type()),
                    value.type());
            function = function == AggregateFunction.COUNT_STAR ? AggregateFunction.COUNT : function;
        }
        return function == AggregateFunction.AVG
                ? List.of(
                        new Part(AggregateFunction.SUM, SqlType.NUMERIC, argument),
                        new Part(AggregateFunction.COUNT, SqlType.BIGINT, argument))
                : List.of(new Part(function, call.type(), argument));
    }

    /** Returns the result of a call, given those of all parts. */
    private Expr finish(AggregateCall call, List<Expr> results) {
        List<Expr> own = Lists.map(partsOf(call), part -> results.get(parts.indexOf(part)));
        return switch (call.function()) {
            case COUNT, COUNT_STAR -> SplittableFunction.count(own.get(0));
            case AVG ->
                Call.of(
                        Intrinsic.DIVIDE,
                        call.type(),
                        own.get(0),
                        SplittableFunction.cast(own.get(1), SqlType.NUMERIC));
            default -> own.get(0);
        };
    }

    private org.apache.calcite.rel.core.AggregateCall toCalcite(Part part, List<Column> arguments) {
        // A partial sum of integers needs more than 2^32 rows to overflow.
        boolean isSmall = part.function == AggregateFunction.SUM
                && part.argument != null
                && part.argument.type().kind().isInteger()
                && part.argument.type().kind() != TypeKind.BIGINT;
        return SplittableFunction.call(
                part.function,
                part.type,
                isSmall ? SqlType.BIGINT : part.type,
                Lists.allMatch(arguments, argument -> argument.side == 0),
                Lists.map(arguments, this::position));
    }

    private int side(Expr value) {
        return Rexes.usesFields(Rexes.toRex(value), Rels.width(join.getLeft()), Integer.MAX_VALUE) ? 1 : 0;
    }

    /** Returns whether one input can compute a value. Only a column is certainly NULL for a row without a match. */
    private boolean fitsOneSide(Expr value) {
        return side(value) == 0
                || value instanceof ColumnRef
                || (join.getJoinType() == JoinRelType.INNER
                        && !Rexes.usesFields(Rexes.toRex(value), 0, Rels.width(join.getLeft())));
    }

    private Column key(Expr value) {
        int index = sides.get(side(value)).indexOf(value);
        return index < 0 ? add(value) : new Column(side(value), index);
    }

    private Column add(Expr value) {
        List<Expr> columns = sides.get(side(value));
        columns.add(value);
        return new Column(side(value), columns.size() - 1);
    }

    private int position(Column column) {
        return column.index + (column.side == 0 ? 0 : sides.get(0).size());
    }

    private RelNode project(int side) {
        int offset = side == 0 ? 0 : Rels.width(join.getLeft());
        return Rels.project(
                join.getInput(side),
                Lists.map(sides.get(side), value -> Exprs.remapColumns(value, column -> column - offset)));
    }

    @Override
    public RelNode join(RelNode left, RelNode right, Expr condition, JoinRelType type) {
        return Rels.join(left, right, condition, join.getJoinType());
    }

    /** Omits an aggregation whose groups are single rows. */
    @Override
    public RelNode aggregate(Aggregate grouped, RelNode input) {
        List<Integer> keys = grouped.getGroupSet().asList();
        if (keys.isEmpty() || !ColumnFacts.isUnique(input, keys)) {
            return Rels.aggregate(
                    input, grouped.getGroupSet(), Lists.map(grouped.getAggCallList(), SplittableFunction::toTarn));
        }
        return Rels.project(
                input,
                Lists.concat(
                        Lists.map(keys, Rels.columns(input)::get),
                        Lists.map(
                                grouped.getAggCallList(),
                                call -> SplittableFunction.ofOneRow(call, input.getRowType()))));
    }
}
