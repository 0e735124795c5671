package org.tarndb.planner.function;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Arithmetic on datetimes and intervals (ISO/IEC 9075-2, subclauses 6.35 and 6.37). */
public final class TemporalArithmetic {
    private TemporalArithmetic() {}

    public static ScalarFunction find(Function function, SqlType left, SqlType right, SqlType type) {
        boolean leftInterval = isInterval(left);
        boolean rightInterval = isInterval(right);
        return switch (function) {
            case ADD -> {
                if (leftInterval && rightInterval) {
                    yield ScalarFunction.of((a, b) -> checkOverflow(() -> Math.addExact((Long) a, (Long) b)));
                }
                yield leftInterval || left.kind().isInteger()
                        ? ScalarFunction.of((a, b) -> plus(b, right, a, left, 1, type))
                        : ScalarFunction.of((a, b) -> plus(a, left, b, right, 1, type));
            }
            case SUBTRACT -> {
                if (leftInterval && rightInterval) {
                    yield ScalarFunction.of((a, b) -> checkOverflow(() -> Math.subtractExact((Long) a, (Long) b)));
                }
                yield rightInterval || right.kind().isInteger()
                        ? ScalarFunction.of((a, b) -> plus(a, left, b, right, -1, type))
                        : ScalarFunction.of((a, b) -> difference(a, left, b, right, type));
            }
            case MULTIPLY -> ScalarFunction.of((a, b) -> scale(decimal(a).multiply(decimal(b))));
            case DIVIDE -> ScalarFunction.of((a, b) -> scale(NumberFunctions.divide(decimal(a), decimal(b), 1)));
            default ->
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "operator does not exist: " + left + " " + function.symbol() + " " + right);
        };
    }

    private static boolean isInterval(SqlType type) {
        return type.kind() == TypeKind.INTERVAL || type.kind() == TypeKind.INTERVAL;
    }

    private static Object plus(
            Object dateTime, SqlType dateTimeType, Object step, SqlType stepType, int sign, SqlType type) {
        return checkOverflow(() -> {
            Interval interval =
                    step instanceof Interval given ? given : new Interval(0, Math.toIntExact((Long) step), 0);
            long start = micros(dateTime, dateTimeType);
            return plusMicros(dateTime, dateTimeType, interval.multiply(sign).addTo(start) - start, type);
        });
    }

    /** Adds calendar months, clamping the day to the end of the resulting month. */
    static Object plusMonths(Object dateTime, SqlType dateTimeType, long months) {
        return switch (dateTimeType.kind()) {
            case DATE ->
                DateTimes.checkDay(
                        LocalDate.ofEpochDay((Long) dateTime).plusMonths(months).toEpochDay());
            case TIMESTAMP ->
                DateTimes.checkMicros(DateTimes.toMicros(
                        DateTimes.toLocalDateTime((Long) dateTime).plusMonths(months)));
            case TIMESTAMP_WITH_TIME_ZONE -> ((OffsetDateTime) dateTime).plusMonths(months);
            default -> throw unsupportedType(dateTimeType);
        };
    }

    /** Adds microseconds. For a DATE operand, {@code type} determines whether the result is a DATE or a TIMESTAMP. */
    static Object plusMicros(Object dateTime, SqlType dateTimeType, long micros, SqlType type) {
        return switch (dateTimeType.kind()) {
            case DATE -> {
                long sum = Math.addExact((Long) dateTime * DateTimes.MICROS_PER_DAY, micros);
                yield type.kind() == TypeKind.TIMESTAMP
                        ? DateTimes.checkMicros(sum)
                        : DateTimes.checkDay(Math.floorDiv(sum, DateTimes.MICROS_PER_DAY));
            }
            case TIME -> Math.floorMod((Long) dateTime + micros % DateTimes.MICROS_PER_DAY, DateTimes.MICROS_PER_DAY);
            case TIMESTAMP -> DateTimes.checkMicros(Math.addExact((Long) dateTime, micros));
            case TIMESTAMP_WITH_TIME_ZONE -> (Long) dateTime + micros;
            default -> throw unsupportedType(dateTimeType);
        };
    }

    private static Object difference(Object a, SqlType aType, Object b, SqlType bType, SqlType type) {
        if (type.kind() == TypeKind.INTERVAL) {
            return ChronoUnit.MONTHS.between(
                    DateTimes.toLocalDateTime(micros(b, bType)), DateTimes.toLocalDateTime(micros(a, aType)));
        }
        long difference = Math.subtractExact(micros(a, aType), micros(b, bType));
        return type.kind().isInteger() ? difference / DateTimes.MICROS_PER_DAY : difference;
    }

    static long micros(Object value, SqlType type) {
        return switch (type.kind()) {
            case DATE -> (Long) value * DateTimes.MICROS_PER_DAY;
            case TIME -> (Long) value / 1000;
            case TIMESTAMP -> (Long) value;
            case TIMESTAMP_WITH_TIME_ZONE -> (Long) value;
            default -> throw unsupportedType(type);
        };
    }

    private static BigDecimal decimal(Object value) {
        return value instanceof Double number ? BigDecimal.valueOf(number) : NumberFunctions.toDecimal(value);
    }

    private static Object scale(BigDecimal interval) {
        return checkOverflow(() -> interval.setScale(0, RoundingMode.HALF_UP).longValueExact());
    }

    static Object checkOverflow(Supplier<Object> computation) {
        try {
            return computation.get();
        } catch (ArithmeticException | DateTimeException e) {
            throw new TarnException(ErrorCode.DATETIME_OVERFLOW, "datetime or interval out of range", e);
        }
    }

    private static TarnException unsupportedType(SqlType type) {
        return new TarnException(ErrorCode.DATATYPE_MISMATCH, "interval arithmetic is not defined for type " + type);
    }
}
