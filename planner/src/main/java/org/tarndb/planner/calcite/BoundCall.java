package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.window.WindowCall;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.storage.type.SqlType;

/**
 * A call of an aggregate, window or set-returning function, or of GROUPING.
 *
 * @param function the overload, or null for GROUPING
 * @param order the keys of WITHIN GROUP, or of an ORDER BY among the arguments
 */
record BoundCall(
        CallKind kind,
        @Nullable ResolvedCall function,
        List<Expr> arguments,
        boolean distinct,
        List<OrderKey> order,
        @Nullable Expr filter,
        @Nullable BoundWindow window,
        boolean ignoreNulls) {
    ResolvedCall overload() {
        return Objects.requireNonNull(function);
    }

    SqlType type() {
        return function == null ? SqlType.INTEGER : function.resultType();
    }

    boolean nullable() {
        return function != null && function.definition().nullPolicy() != Function.NullPolicy.NEVER_NULL;
    }

    /** Returns every expression that the call evaluates for an input row. */
    List<Expr> inputs() {
        List<Expr> inputs = new ArrayList<>(arguments);
        inputs.addAll(OrderKey.exprs(order));
        if (filter != null) {
            inputs.add(filter);
        }
        if (window != null) {
            inputs.addAll(window.partition());
            inputs.addAll(OrderKey.exprs(window.order()));
        }
        return inputs;
    }

    boolean usesOnlyOuterColumns() {
        return inputs().stream().noneMatch(Exprs::usesColumns)
                && inputs().stream().anyMatch(input -> Exprs.contains(input, CorrelationRef.class::isInstance));
    }

    /** Converts an aggregate. {@code columns} returns the input column that holds an expression. */
    AggregateCall toAggregate(ToIntFunction<Expr> columns) {
        ToIntFunction<Expr> filtered = expr -> columns.applyAsInt(guard(expr));
        return new AggregateCall(
                function == null
                        ? AggregateFunction.GROUPING
                        : function.definition().implementation(AggregateFunction.class),
                arguments.stream().map(filtered::applyAsInt).toList(),
                distinct,
                filter == null ? AggregateCall.NO_FILTER : columns.applyAsInt(filter),
                OrderKey.toSortKeys(order, filtered),
                type());
    }

    /** Converts a window call like {@link #toAggregate}. */
    WindowCall toWindowCall(ToIntFunction<Expr> columns) {
        FunctionDefinition definition = overload().definition();
        boolean aggregate = definition.kind() == FunctionDefinition.Kind.AGGREGATE;
        return new WindowCall(
                aggregate ? WindowFunction.AGGREGATE : definition.implementation(WindowFunction.class),
                arguments.stream().map(this::guard).map(columns::applyAsInt).toList(),
                aggregate ? toAggregate(columns) : null,
                Objects.requireNonNull(window).frame().compile(),
                ignoreNulls,
                type());
    }

    /** Keeps a computed input from being evaluated, and perhaps failing, for rows that FILTER rejects. */
    private Expr guard(Expr input) {
        return filter == null || input instanceof ColumnRef || !Exprs.usesColumns(input) || Exprs.isVolatile(filter)
                ? input
                : new Case(List.of(new Case.When(filter, input)), Literal.ofNull(input.type()), input.type());
    }
}
