package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.window.WindowCall;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Fold;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.SqlType;

/**
 * A call of an aggregate, window or set-returning function, or of GROUPING.
 *
 * @param function the overload, or null for GROUPING
 * @param order the keys of WITHIN GROUP, or of an ORDER BY among the arguments
 * @param transition the computation of a user-defined aggregate, or null
 * @param repetition a number that distinguishes equal volatile calls, each of which is evaluated
 */
record BoundCall(
        CallKind kind,
        @Nullable ResolvedCall function,
        List<Expr> arguments,
        boolean distinct,
        List<OrderKey> order,
        @Nullable Expr filter,
        @Nullable BoundWindow window,
        boolean ignoreNulls,
        Fold.@Nullable Transition transition,
        int repetition) {
    /** Omits the function, whose definition is expensive to hash. */
    @Override
    public int hashCode() {
        return (arguments.hashCode() * 31 + Objects.hash(filter, window)) * 31 + repetition;
    }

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

    boolean isVolatile() {
        return inputs().stream().anyMatch(Exprs::isVolatile)
                || (function != null && function.definition().volatility() == Volatility.VOLATILE);
    }

    BoundCall repeat() {
        return new BoundCall(
                kind, function, arguments, distinct, order, filter, window, ignoreNulls, transition, repetition + 1);
    }

    /**
     * Replaces the filter, the arguments and the sort keys, in the order of their evaluation.
     *
     * @param resolve translates an input to the current relation
     * @param evaluate returns the replacement for a translated input
     */
    BoundCall mapInputs(UnaryOperator<Expr> resolve, UnaryOperator<Expr> evaluate) {
        Expr condition = filter == null ? null : evaluate.apply(resolve.apply(filter));
        UnaryOperator<Expr> mapper = input -> evaluate.apply(guard(condition, resolve.apply(input)));
        List<Expr> values = Lists.map(arguments, mapper);
        List<OrderKey> keys = new ArrayList<>();
        for (OrderKey key : order) {
            int argument = arguments.indexOf(key.expr());
            keys.add(new OrderKey(
                    argument < 0 ? mapper.apply(key.expr()) : values.get(argument),
                    key.descending(),
                    key.nullsFirst()));
        }
        return new BoundCall(
                kind, function, values, distinct, keys, condition, window, ignoreNulls, transition, repetition);
    }

    boolean usesOnlyOuterColumns() {
        return inputs().stream().noneMatch(Exprs::usesColumns)
                && inputs().stream().anyMatch(input -> Exprs.contains(input, CorrelationRef.class::isInstance));
    }

    /**
     * Converts an aggregate.
     *
     * @param columns returns the input column that holds an expression
     * @param breakTies extends the sort keys of an aggregate whose result depends on the order of its input
     */
    AggregateCall toAggregate(ToIntFunction<Expr> columns, UnaryOperator<List<OrderKey>> breakTies) {
        AggregateFunction aggregate = function == null
                ? AggregateFunction.GROUPING
                : transition != null
                        ? AggregateFunction.USER_DEFINED
                        : function.definition().implementation(AggregateFunction.class);
        return new AggregateCall(
                aggregate,
                Lists.map(arguments, columns::applyAsInt),
                distinct,
                filter == null ? AggregateCall.NO_FILTER : columns.applyAsInt(filter),
                OrderKey.toSortKeys(aggregate.dependsOnOrder() && !distinct ? breakTies.apply(order) : order, columns),
                type(),
                transition);
    }

    /** Converts a window call like {@link #toAggregate}. */
    WindowCall toWindowCall(ToIntFunction<Expr> columns) {
        FunctionDefinition definition = overload().definition();
        boolean aggregate = definition.kind() == FunctionDefinition.Kind.AGGREGATE;
        return new WindowCall(
                aggregate ? WindowFunction.AGGREGATE : definition.implementation(WindowFunction.class),
                arguments.stream().map(columns::applyAsInt).toList(),
                aggregate ? toAggregate(columns, UnaryOperator.identity()) : null,
                Objects.requireNonNull(window).frame().compile(),
                ignoreNulls,
                type());
    }

    /** Keeps a computed input from being evaluated, and perhaps failing, for rows that FILTER rejects. */
    private static Expr guard(@Nullable Expr filter, Expr input) {
        return filter == null || input instanceof ColumnRef || !(Exprs.usesColumns(input) || Exprs.isVolatile(input))
                ? input
                : new Case(List.of(new Case.When(filter, input)), Literal.ofNull(input.type()), input.type());
    }
}
