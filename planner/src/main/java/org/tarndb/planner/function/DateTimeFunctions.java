package org.tarndb.planner.function;

import static org.tarndb.planner.function.ScalarFunction.argument;
import static org.tarndb.planner.function.ScalarFunction.integer;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The date and time functions. */
final class DateTimeFunctions {
    private DateTimeFunctions() {}

    static @Nullable ScalarFunction find(Function function, List<SqlType> types, SqlType type) {
        return switch (function) {
            case CURRENT_DATE ->
                (arguments, context) -> now(context).toLocalDate().toEpochDay();
            case LOCALTIME -> (arguments, context) -> now(context).toLocalTime().toNanoOfDay() / 1000;
            case LOCALTIMESTAMP ->
                (arguments, context) -> DateTimes.toMicros(now(context).toLocalDateTime());
            case CURRENT_TIMESTAMP -> (arguments, context) -> DateTimes.toMicros(context.statementTime());
            case EXTRACT ->
                (arguments, context) -> DateTimeFields.extract(field(arguments), argument(arguments, 1), types.get(1));
            case DATE_TRUNC ->
                (arguments, context) ->
                        DateTimeFields.truncate(field(arguments), argument(arguments, 1), types.get(1), type);
            case TIMESTAMP_ADD ->
                (arguments, context) -> DateTimeFields.add(
                        field(arguments), integer(arguments, 1), argument(arguments, 2), types.get(2), type);
            case TIMESTAMP_DIFF ->
                (arguments, context) -> DateTimeFields.difference(
                        field(arguments), argument(arguments, 1), types.get(1), argument(arguments, 2), types.get(2));
            case AT_TIME_ZONE ->
                (arguments, context) -> atZone(argument(arguments, 0), argument(arguments, 1), types.get(1));
            case LAST_DAY -> ScalarFunction.of(value -> lastDay(value, types.get(0)));
            case MAKE_DATE ->
                (arguments, context) -> checkFields(() -> date(arguments).toEpochDay());
            case MAKE_TIME ->
                (arguments, context) -> checkFields(() -> time(arguments, 0).toNanoOfDay());
            case MAKE_TIMESTAMP ->
                (arguments, context) ->
                        checkFields(() -> DateTimes.toMicros(date(arguments).atTime(time(arguments, 3))));
            default -> null;
        };
    }

    private static OffsetDateTime now(EvaluationContext context) {
        return context.statementTime()
                .truncatedTo(ChronoUnit.MICROS)
                .atZone(context.session().zone())
                .toOffsetDateTime();
    }

    private static String field(@Nullable Object[] arguments) {
        return (String) argument(arguments, 0);
    }

    /** Implements AT TIME ZONE, which converts between timestamps with and without a time zone. */
    private static Object atZone(Object value, Object zoneValue, SqlType zoneType) {
        ZoneId zone = zone(zoneValue, zoneType);
        if (value instanceof OffsetDateTime dateTime) {
            return DateTimes.toMicros(dateTime.atZoneSameInstant(zone).toLocalDateTime());
        }
        return DateTimes.toLocalDateTime((Long) value).atZone(zone).toOffsetDateTime();
    }

    private static ZoneId zone(Object value, SqlType type) {
        try {
            return type.kind() == TypeKind.INTERVAL
                    ? ZoneOffset.ofTotalSeconds(Math.toIntExact((Long) value / DateTimes.MICROS_PER_SECOND))
                    : ZoneId.of(((String) value).strip());
        } catch (DateTimeException | ArithmeticException e) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "time zone \"" + type.format(value, ZoneOffset.UTC) + "\" not recognized",
                            e)
                    .withHint("Use a name such as 'Europe/Berlin' or an offset such as '+01:00'.");
        }
    }

    private static long lastDay(Object value, SqlType type) {
        LocalDateTime dateTime = DateTimeFields.local(value, type);
        return dateTime.toLocalDate().with(TemporalAdjusters.lastDayOfMonth()).toEpochDay();
    }

    private static Object checkFields(LongSupplier constructor) {
        try {
            return constructor.getAsLong();
        } catch (DateTimeException | ArithmeticException e) {
            throw new TarnException(ErrorCode.DATETIME_OVERFLOW, "date/time field value out of range", e);
        }
    }

    private static LocalDate date(@Nullable Object[] arguments) {
        LocalDate date = LocalDate.of(
                Math.toIntExact(integer(arguments, 0)),
                Math.toIntExact(integer(arguments, 1)),
                Math.toIntExact(integer(arguments, 2)));
        DateTimes.checkDay(date.toEpochDay());
        return date;
    }

    private static LocalTime time(@Nullable Object[] arguments, int first) {
        Object last = argument(arguments, first + 2);
        BigDecimal seconds =
                last instanceof Double number ? BigDecimal.valueOf(number) : NumberFunctions.toDecimal(last);
        BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
        return LocalTime.of(
                Math.toIntExact(integer(arguments, first)),
                Math.toIntExact(integer(arguments, first + 1)),
                whole.intValueExact(),
                seconds.subtract(whole).movePointRight(9).intValue());
    }
}
