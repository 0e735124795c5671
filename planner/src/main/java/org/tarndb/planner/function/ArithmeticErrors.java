package org.tarndb.planner.function;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/** The errors of numeric operators and functions. */
public final class ArithmeticErrors {
    private ArithmeticErrors() {}

    public static TarnException divisionByZero() {
        return new TarnException(ErrorCode.DIVISION_BY_ZERO, "division by zero")
                .withHint("Guard the divisor, as in x / NULLIF(y, 0).");
    }

    /** Creates the error for an operation whose result does not fit its type (SQLSTATE 22003). */
    public static TarnException overflow(String operation, SqlType type) {
        return Numbers.overflow(type).withDetail("The result of " + operation + " does not fit type " + type + ".");
    }

    public static void checkLogarithm(double sign) {
        if (sign <= 0) {
            throw new TarnException(
                    ErrorCode.INVALID_ARGUMENT_FOR_FUNCTION,
                    "cannot take logarithm of " + (sign == 0 ? "zero" : "a negative number"));
        }
    }

    public static void checkSquareRoot(double sign) {
        if (sign < 0) {
            throw new TarnException(
                    ErrorCode.INVALID_ARGUMENT_FOR_POWER, "cannot take square root of a negative number");
        }
    }

    public static void checkPower(double baseSign, double exponentSign, boolean integralExponent) {
        if (baseSign == 0 && exponentSign < 0) {
            throw new TarnException(
                    ErrorCode.INVALID_ARGUMENT_FOR_POWER, "zero raised to a negative power is undefined");
        }
        if (baseSign < 0 && !integralExponent) {
            throw new TarnException(
                    ErrorCode.INVALID_ARGUMENT_FOR_POWER,
                    "a negative number raised to a non-integer power yields a complex result");
        }
    }
}
