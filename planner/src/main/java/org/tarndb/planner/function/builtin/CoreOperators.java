package org.tarndb.planner.function.builtin;

import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.Intrinsic;

/** The signatures of the {@link Intrinsic} operators. */
final class CoreOperators implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        comparison(d, Intrinsic.EQUAL, "Equal.");
        comparison(d, Intrinsic.NOT_EQUAL, "Not equal. Also written `!=`.");
        comparison(d, Intrinsic.LESS, "Less than.");
        comparison(d, Intrinsic.LESS_OR_EQUAL, "Less than or equal.");
        comparison(d, Intrinsic.GREATER, "Greater than.");
        comparison(d, Intrinsic.GREATER_OR_EQUAL, "Greater than or equal.");
        arithmetic(d, Intrinsic.ADD, "Addition.");
        arithmetic(d, Intrinsic.SUBTRACT, "Subtraction.");
        arithmetic(d, Intrinsic.MULTIPLY, "Multiplication.");
        arithmetic(d, Intrinsic.DIVIDE, "Division. Integers truncate toward zero; `numeric` keeps at least 16 digits.");
        d.intrinsic(
                "% mod(T, T) -> T for smallint, integer, bigint, numeric",
                "Remainder, with the sign of the dividend.", Intrinsic.MODULO);
    }

    private static void comparison(Declarations d, Intrinsic operator, String description) {
        d.intrinsic(operator.sqlName() + "(anycompatible, anycompatible) -> boolean", description, operator);
    }

    private static void arithmetic(Declarations d, Intrinsic operator, String description) {
        String signatures = "OP(T, T) -> T for smallint, integer, bigint, numeric, real, float8;"
                + " OP(real, float8) -> float8; OP(float8, real) -> float8";
        d.intrinsic(signatures.replace("OP", operator.sqlName()), description, operator);
    }
}
