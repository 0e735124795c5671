package org.tarndb.planner.exec.scan;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.KeyLimit;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * One end of an interval of key values.
 *
 * <p>The factory methods convert a value to the type of the key part so that the bound selects the same rows as the SQL
 * comparison. For an INTEGER key, {@code i > 5.5} becomes {@code i >= 6}, {@code i < 3000000000} is unbounded, and
 * {@code i = 5.5} matches nothing.
 *
 * @param value the value in the internal representation of the key part's type; null unless the kind is LIMITED
 */
record Bound(Kind kind, @Nullable Object value, boolean inclusive) {
    static final Bound OPEN = new Bound(Kind.OPEN, null, true);
    static final Bound EMPTY = new Bound(Kind.EMPTY, null, true);

    enum Kind {
        LIMITED,
        /** Every value satisfies the bound. */
        OPEN,
        /** No value satisfies the bound. */
        EMPTY
    }

    /** Evaluates one end of an interval. A missing expression is unbounded, and a NULL value matches nothing. */
    static Bound evaluate(
            SqlType part, @Nullable CompiledExpr expr, boolean inclusive, boolean isLower, EvaluationContext context) {
        if (expr == null) {
            return OPEN;
        }
        Object value = expr.value(context);
        if (value == null) {
            return expr.source() instanceof KeyLimit limit && limit.kind().isText() && limit.upper() ? OPEN : EMPTY;
        }
        SqlType from = expr.source().type();
        return isLower ? lower(part, from, value, inclusive) : upper(part, from, value, inclusive);
    }

    static Bound at(Object value, boolean inclusive) {
        return new Bound(Kind.LIMITED, value, inclusive);
    }

    /** Converts a value of type {@code from} to the equal value of the key part's type. Returns null if none exists. */
    static @Nullable Object equal(SqlType part, SqlType from, Object value) {
        if (part.kind().isInteger() && value instanceof Long number) {
            return number >= Numbers.min(part.kind()) && number <= Numbers.max(part.kind()) ? value : null;
        }
        Bound lower = lower(part, from, value, true);
        Bound upper = upper(part, from, value, true);
        if (lower.kind() != Bound.Kind.LIMITED || upper.kind() != Bound.Kind.LIMITED) {
            return null;
        }
        Object low = Objects.requireNonNull(lower.value());
        Object high = Objects.requireNonNull(upper.value());
        boolean singleValue = lower.inclusive() && upper.inclusive() && part.compare(low, high) == 0;
        return singleValue ? low : null;
    }

    /** Returns the bound for {@code key >= value} or {@code key > value}. */
    static Bound lower(SqlType part, SqlType from, Object value, boolean inclusive) {
        if (isInnerInteger(part, value)) {
            return at((Long) value + (inclusive ? 0 : 1), true);
        }
        if (isExact(part)) {
            return fromUnits(part, firstMatchingUnit(part, from, value, inclusive), true);
        }

        return at(convertInexact(part, value), inclusive);
    }

    /** Returns the bound for {@code key <= value} or {@code key < value}. */
    static Bound upper(SqlType part, SqlType from, Object value, boolean inclusive) {
        if (isInnerInteger(part, value)) {
            return at((Long) value - (inclusive ? 0 : 1), true);
        }
        if (isExact(part)) {
            BigInteger firstAbove = firstMatchingUnit(part, from, value, !inclusive);
            return fromUnits(part, firstAbove.subtract(BigInteger.ONE), false);
        }

        return at(convertInexact(part, value), inclusive);
    }

    private static boolean isExact(SqlType part) {
        return part.kind().isInteger()
                || (part.kind() == TypeKind.DECIMAL && part.precision() != SqlType.UNSPECIFIED)
                || part.kind() == TypeKind.DATE
                || part.kind() == TypeKind.TIMESTAMP;
    }

    /**
     * Returns the smallest key value that satisfies a lower bound. The result is a count of the key type's smallest
     * unit: its last decimal digit, a day or a microsecond. For a NUMERIC, the largest count stands for NaN.
     */
    private static BigInteger firstMatchingUnit(SqlType part, SqlType from, Object value, boolean inclusive) {
        BigInteger aboveFinite = maxUnits(part).add(part.kind() == TypeKind.DECIMAL ? BigInteger.ZERO : BigInteger.ONE);
        if (!Numbers.isFinite(value)) {
            double special = Numbers.toDouble(value);
            return special < 0
                    ? minUnits(part).subtract(BigInteger.ONE)
                    : aboveFinite.add(Double.isNaN(special) && !inclusive ? BigInteger.ONE : BigInteger.ZERO);
        }
        BigDecimal units = units(part, from, value);
        return aboveFinite.min(
                inclusive
                        ? units.setScale(0, RoundingMode.CEILING).toBigInteger()
                        : units.setScale(0, RoundingMode.FLOOR).toBigInteger().add(BigInteger.ONE));
    }

    private static BigDecimal units(SqlType part, SqlType from, Object value) {
        BigDecimal number = value instanceof Long integer
                ? BigDecimal.valueOf(integer)
                : value instanceof Double real ? new BigDecimal(real) : (BigDecimal) value;
        if (part.kind() == TypeKind.DATE && from.kind() == TypeKind.TIMESTAMP) {
            if (!DateTimes.isFinite((Long) value)) {
                return BigDecimal.valueOf(DateTimes.timestampToDate((Long) value));
            }
            BigInteger[] days = number.toBigInteger().divideAndRemainder(BigInteger.valueOf(DateTimes.MICROS_PER_DAY));
            // The caller rounds to whole days, so only the sign of the remainder matters.
            return new BigDecimal(days[0])
                    .add(new BigDecimal(BigInteger.valueOf(days[1].signum()), 0).movePointLeft(1));
        }
        if (part.kind() == TypeKind.TIMESTAMP && from.kind() == TypeKind.DATE) {
            return BigDecimal.valueOf(DateTimes.dateToTimestamp((Long) value));
        }
        return part.kind() == TypeKind.DECIMAL ? number.movePointRight(part.scale()) : number;
    }

    private static Bound fromUnits(SqlType part, BigInteger units, boolean lower) {
        BigInteger min = minUnits(part);
        BigInteger max = maxUnits(part);
        if (units.compareTo(min) < 0) {
            return lower ? Bound.OPEN : Bound.EMPTY;
        }
        if (units.compareTo(max) > 0) {
            return lower ? Bound.EMPTY : Bound.OPEN;
        }
        if (part.kind() == TypeKind.DECIMAL) {
            return at(units.equals(max) ? NonFinite.NAN : new BigDecimal(units, part.scale()), true);
        }
        return at(units.longValueExact(), true);
    }

    private static BigInteger minUnits(SqlType part) {
        return part.kind() == TypeKind.DECIMAL
                ? BigInteger.ONE.subtract(maxUnits(part))
                : BigInteger.valueOf(part.kind() == TypeKind.DATE ? Integer.MIN_VALUE : Numbers.min(part.kind()));
    }

    private static BigInteger maxUnits(SqlType part) {
        return part.kind() == TypeKind.DECIMAL
                ? BigInteger.TEN.pow(part.precision())
                : BigInteger.valueOf(part.kind() == TypeKind.DATE ? Integer.MAX_VALUE : Numbers.max(part.kind()));
    }

    private static Object convertInexact(SqlType part, Object value) {
        if (part.kind() == TypeKind.DECIMAL && value instanceof Long integer) {
            return BigDecimal.valueOf(integer);
        }
        if (part.kind() == TypeKind.DECIMAL && value instanceof Double real) {
            return Double.isFinite(real) ? new BigDecimal(real) : NonFinite.of(real);
        }
        return part.kind().isApproximate() ? (Object) Numbers.toDouble(value) : value;
    }

    /** Returns whether a value and both its neighbors belong to an integer type. */
    private static boolean isInnerInteger(SqlType part, Object value) {
        return part.kind().isInteger()
                && value instanceof Long number
                && number > Numbers.min(part.kind())
                && number < Numbers.max(part.kind());
    }
}
