package org.tarndb.planner.function;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The lookup of scalar function implementations. */
public final class ScalarFunctions {
    private ScalarFunctions() {}

    /**
     * Returns the implementation for the argument types. Its result is rounded and range-checked for the result type.
     */
    public static ScalarFunction resolve(Function definition, List<SqlType> types, SqlType resultType) {
        ScalarFunction function = find(definition, types, resultType);
        if (function == null) {
            throw TarnException.internal("function " + definition + " has no implementation");
        }
        return switch (resultType.representation()) {
            case LONG -> withIntegerResult(function, resultType);
            case DOUBLE -> withDoubleResult(function, resultType);
            case OBJECT -> resultType.kind() == TypeKind.DECIMAL ? withDecimalResult(function, resultType) : function;
            case BOOLEAN -> function;
        };
    }

    private static @Nullable ScalarFunction find(Function function, List<SqlType> types, SqlType type) {
        ScalarFunction found = TextFunctions.find(function, types);

        found = found != null ? found : NumberFunctions.find(function, types, type);
        found = found != null ? found : MathFunctions.find(function);
        found = found != null ? found : DateTimeFunctions.find(function, types, type);
        return found != null ? found : MiscFunctions.find(function, types, type);
    }

    private static ScalarFunction withIntegerResult(ScalarFunction function, SqlType type) {
        if (!type.kind().isInteger()) {
            return function;
        }
        return (arguments, context) -> {
            Object value = function.apply(arguments, context);
            if (value == null) {
                return null;
            }
            return value instanceof BigDecimal decimal
                    ? Numbers.checkRange(decimal.longValueExact(), type)
                    : Numbers.checkRange((Long) value, type);
        };
    }

    private static ScalarFunction withDoubleResult(ScalarFunction function, SqlType type) {
        return (arguments, context) -> {
            Object value = function.apply(arguments, context);
            return value == null ? null : Numbers.toApproximate(((Number) value).doubleValue(), type);
        };
    }

    private static ScalarFunction withDecimalResult(ScalarFunction function, SqlType type) {
        return (arguments, context) -> {
            Object value = function.apply(arguments, context);
            if (value instanceof Double number) {
                return Numbers.round(Numbers.toExact(number, SqlType.DOUBLE), type);
            }
            return value == null ? null : Numbers.round(NumberFunctions.toDecimal(value), type);
        };
    }
}
