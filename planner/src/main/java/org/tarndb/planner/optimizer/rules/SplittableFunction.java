package org.tarndb.planner.optimizer.rules;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlSplittableAggFunction;
import org.apache.calcite.util.Optionality;
import org.apache.calcite.util.mapping.Mappings;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.algebra.TypeMapping;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.type.SqlType;

/**
 * One of Tarn's aggregate functions in the form that Calcite can split across a join. Calcite's own splitters use its
 * operators and types, with which a partial result could overflow.
 */
final class SplittableFunction extends SqlAggFunction implements SqlSplittableAggFunction {
    private static final Expr ZERO = new Literal(SqlType.BIGINT, 0L);
    private static final Expr ONE = new Literal(SqlType.BIGINT, 1L);

    private final AggregateFunction function;
    private final SqlType type;

    /** The type of the function's result for one input of the join. */
    private final SqlType partialType;

    /** Whether the argument comes from the left input of the join. */
    private final boolean readsLeft;

    private SplittableFunction(AggregateFunction function, SqlType type, SqlType partialType, boolean readsLeft) {
        super(
                function.name(),
                null,
                SqlKind.OTHER_FUNCTION,
                binding -> TypeMapping.toCalcite(type),
                null,
                null,
                SqlFunctionCategory.SYSTEM,
                false,
                false,
                Optionality.FORBIDDEN);
        this.function = function;
        this.type = type;
        this.partialType = partialType;
        this.readsLeft = readsLeft;
    }

    /** Returns Calcite's form of a call that passes {@link RuleGuards#canSplit} and is not AVG. */
    static AggregateCall call(
            AggregateFunction function, SqlType type, SqlType partialType, boolean readsLeft, List<Integer> arguments) {
        return AggregateCall.create(
                new SplittableFunction(function, type, partialType, readsLeft),
                false,
                false,
                false,
                List.of(),
                arguments,
                -1,
                null,
                RelCollations.EMPTY,
                TypeMapping.toCalcite(type),
                null);
    }

    /** Returns Tarn's form of a call. */
    static org.tarndb.planner.exec.aggregate.AggregateCall toTarn(AggregateCall call) {
        SplittableFunction own = (SplittableFunction) call.getAggregation();
        return org.tarndb.planner.exec.aggregate.AggregateCall.of(
                own.function, own.type, call.getArgList().toArray(Integer[]::new));
    }

    /** Returns the result of a call for a group of one row. */
    static Expr ofOneRow(AggregateCall call, RelDataType row) {
        SplittableFunction own = (SplittableFunction) call.getAggregation();
        if (own.function == AggregateFunction.COUNT_STAR) {
            return ONE;
        }
        Expr value = column(row, call.getArgList().get(0));
        return own.function == AggregateFunction.COUNT
                ? new Case(
                        List.of(new Case.When(Call.of(Intrinsic.IS_NULL, SqlType.BOOLEAN, value), ZERO)),
                        ONE,
                        SqlType.BIGINT)
                : cast(value, own.type);
    }

    /** Returns a count, given the sum of the partial counts, which is NULL for no rows. */
    static Expr count(Expr sum) {
        return new Coalesce(List.of(sum, ZERO), SqlType.BIGINT);
    }

    static Expr cast(Expr value, SqlType type) {
        return value.type().equals(type) ? value : new CastExpr(value, type);
    }

    private static Expr column(RelDataType row, int index) {
        return new ColumnRef(
                index, TypeMapping.fromCalcite(row.getFieldList().get(index).getType()), true);
    }

    /** Returns whether the result depends on how often each row occurs. */
    private boolean isAdditive() {
        return function == AggregateFunction.SUM
                || function == AggregateFunction.COUNT
                || function == AggregateFunction.COUNT_STAR;
    }

    /** Lets the rule share equal partial results. Calcite would compare only the names. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SplittableFunction that && function == that.function && type.equals(that.type);
    }

    @Override
    public int hashCode() {
        return function.ordinal();
    }

    @Override
    public AggregateCall split(AggregateCall call, Mappings.TargetMapping mapping) {
        return call(function, partialType, partialType, readsLeft, Lists.map(call.getArgList(), mapping::getTarget));
    }

    @Override
    public @Nullable AggregateCall other(RelDataTypeFactory types, AggregateCall call) {
        return isAdditive()
                ? call(AggregateFunction.COUNT_STAR, SqlType.BIGINT, SqlType.BIGINT, false, List.of())
                : null;
    }

    @Override
    public RexNode singleton(RexBuilder builder, RelDataType row, AggregateCall call) {
        return Rexes.toRex(ofOneRow(call, row));
    }

    /**
     * Combines the results of the inputs. If there are two, one is a row count that multiplies the other.
     *
     * @param left the column with the result of the left input, or -1
     */
    @Override
    public AggregateCall topSplit(
            RexBuilder builder,
            Registry<RexNode> extra,
            int offset,
            RelDataType row,
            AggregateCall call,
            int left,
            int right) {
        List<Expr> factors = new ArrayList<>();
        if (left >= 0) {
            factors.add(column(row, left));
        }
        if (right >= 0) {
            // A row without a match in a left join occurs once.
            Expr value = column(row, right);
            boolean isRowCount = function == AggregateFunction.COUNT_STAR || (left >= 0 && readsLeft);
            factors.add(isRowCount ? new Coalesce(List.of(value, ONE), SqlType.BIGINT) : value);
        }
        Expr value = factors.size() == 1
                ? factors.get(0)
                : Call.of(
                        Intrinsic.MULTIPLY,
                        SqlType.NUMERIC,
                        Lists.map(factors, factor -> cast(factor, SqlType.NUMERIC)));
        int argument = extra.register(Rexes.toRex(value));
        return call(isAdditive() ? AggregateFunction.SUM : function, type, type, false, List.of(argument));
    }

    @Override
    public @Nullable AggregateCall merge(AggregateCall top, AggregateCall bottom) {
        return null;
    }
}
