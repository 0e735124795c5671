package org.tarndb.planner.function;

import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A stateless implementation of a scalar function. Values are boxed and use their internal representation. */
@FunctionalInterface
public interface ScalarFunction {
    /** Computes the result for one row. A strict function never receives null arguments. */
    @Nullable
    Object apply(@Nullable Object[] arguments, EvaluationContext context);

    /** Adapts a strict unary function. */
    static ScalarFunction of(UnaryOperator<Object> function) {
        return (arguments, context) -> function.apply(argument(arguments, 0));
    }

    /** Adapts a strict binary function. */
    static ScalarFunction of(BinaryOperator<Object> function) {
        return (arguments, context) -> function.apply(argument(arguments, 0), argument(arguments, 1));
    }

    /** Returns an argument that is known not to be null. */
    static Object argument(@Nullable Object[] arguments, int index) {
        return Objects.requireNonNull(arguments[index]);
    }

    static String text(@Nullable Object[] arguments, int index) {
        return (String) argument(arguments, index);
    }

    static long integer(@Nullable Object[] arguments, int index) {
        return ((Number) argument(arguments, index)).longValue();
    }
}
