package org.tarndb.planner.calcite.operator;

import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlOperandTypeInference;
import org.apache.calcite.sql.type.SqlReturnTypeInference;
import org.tarndb.planner.function.Function;

/** A Calcite operator for one SQL name of a built-in function. */
public final class ScalarOperator extends SqlFunction {
    private final Function function;

    ScalarOperator(
            String name,
            Function function,
            SqlReturnTypeInference returnType,
            SqlOperandTypeInference parameterTypes,
            SqlOperandTypeChecker operands) {
        super(
                name,
                SqlKind.OTHER_FUNCTION,
                returnType,
                parameterTypes,
                operands,
                SqlFunctionCategory.USER_DEFINED_FUNCTION);
        this.function = function;
    }

    public Function function() {
        return function;
    }

    @Override
    public boolean isDeterministic() {
        return function.volatility() != Function.Volatility.VOLATILE;
    }

    @Override
    public boolean isDynamicFunction() {
        return function.volatility() == Function.Volatility.STABLE;
    }
}
