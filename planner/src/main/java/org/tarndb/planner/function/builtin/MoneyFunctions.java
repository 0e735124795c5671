package org.tarndb.planner.function.builtin;

import java.util.function.LongSupplier;
import org.tarndb.planner.function.ArithmeticErrors;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.type.MoneyType;

/** The operators on money. */
final class MoneyFunctions implements FunctionLibrary {
    private static final String NUMBERS = " for smallint, integer, bigint, real, float8";

    @Override
    public void declare(Declarations d) {
        d.scalar("+(money, money) -> money", "Sum.", a -> exact(() -> Math.addExact(a.integer(0), a.integer(1))));
        d.scalar(
                "-(money, money) -> money",
                "Difference.",
                a -> exact(() -> Math.subtractExact(a.integer(0), a.integer(1))));
        d.scalar("*(money, T) -> money" + NUMBERS, "Product.", a -> multiply(a.integer(0), a.value(1)));
        d.scalar("*(T, money) -> money" + NUMBERS, "Product.", a -> multiply(a.integer(1), a.value(0)));
        d.scalar(
                "/(money, T) -> money" + NUMBERS,
                "Quotient; an integer divisor truncates it.",
                a -> divide(a.integer(0), a.value(1)));
        d.scalar("/(money, money) -> float8", "Ratio.", a -> a.integer(0) / nonZero(a.integer(1)));
    }

    private static long multiply(long cents, Object factor) {
        return factor instanceof Long whole
                ? exact(() -> Math.multiplyExact(cents, (long) whole))
                : round(cents * (Double) factor);
    }

    private static long divide(long cents, Object divisor) {
        double approximate = nonZero(((Number) divisor).doubleValue());
        return divisor instanceof Long whole
                ? (whole == -1 ? multiply(cents, whole) : cents / whole)
                : round(cents / approximate);
    }

    private static double nonZero(double divisor) {
        if (divisor == 0) {
            throw ArithmeticErrors.divisionByZero();
        }
        return divisor;
    }

    private static long round(double cents) {
        if (Double.isNaN(cents) || cents < -0x1p63 || cents >= 0x1p63) {
            throw MoneyType.overflow();
        }
        return (long) Math.rint(cents);
    }

    private static long exact(LongSupplier operation) {
        try {
            return operation.getAsLong();
        } catch (ArithmeticException e) {
            throw MoneyType.overflow();
        }
    }
}
