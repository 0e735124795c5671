package org.tarndb.storage.type;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Conversions between SQL types. A cast converts the value and then applies the target's modifiers. The planner decides
 * which casts a statement may use.
 */
public final class Casts {
    private static final int MAX_QUOTED_LENGTH = 60;

    private Casts() {}

    /** Returns whether values of one type can be converted to another. */
    public static boolean exists(SqlType from, SqlType to) {
        return !isExcluded(from, to)
                && (isText(from)
                        || to.canConvert(from)
                        || unwrapsJson(from, to)
                        || ExtensionType.declaredCast(from, to) != null);
    }

    /** Returns whether SQL lacks a cast that similar types have. {@link #cast} may still perform the conversion. */
    public static boolean isExcluded(SqlType from, SqlType to) {
        if (from.equals(SqlType.BYTE_CHAR) || to.equals(SqlType.BYTE_CHAR)) {
            SqlType other = from.equals(SqlType.BYTE_CHAR) ? to : from;
            return !isText(other) && !other.equals(SqlType.INTEGER);
        }
        if (isText(from) || isText(to) || from.equals(to)) {
            return false;
        }
        if (from.kind() == TypeKind.UUID || to.kind() == TypeKind.UUID) {
            return from.kind() == TypeKind.BYTEA || to.kind() == TypeKind.BYTEA;
        }
        if (from.kind() == TypeKind.BOOLEAN || to.kind() == TypeKind.BOOLEAN) {
            SqlType other = from.kind() == TypeKind.BOOLEAN ? to : from;
            return other.kind().isInteger() && !other.equals(SqlType.INTEGER);
        }
        return isOid(from)
                ? !isOid(to) && !to.equals(SqlType.INTEGER) && !to.equals(SqlType.BIGINT)
                : to.isVector() || (isOid(to) && !from.kind().isInteger());
    }

    /** Returns whether a type is {@code oid} or one of the {@code reg*} types. */
    public static boolean isOid(SqlType type) {
        return type.equals(SqlType.OID) || type.kind().isNamedOid();
    }

    /** Returns whether a cast leaves the internal form of every value unchanged. */
    public static boolean isIdentity(SqlType from, SqlType to) {
        return from.equals(to) || to.includes(from);
    }

    /** Returns whether the result of a cast depends on the session time zone. */
    public static boolean dependsOnZone(SqlType from, SqlType to) {
        if (from.kind() == TypeKind.TIME_WITH_TIME_ZONE) {
            return false;
        }
        return from.dependsOnZone() != to.dependsOnZone()
                || (from.baseType().kind().isDateTime() && to.baseType().kind() == TypeKind.TIME_WITH_TIME_ZONE);
    }

    /** Returns whether a cast may use the offset that the session time zone has today. */
    public static boolean dependsOnDate(SqlType from, SqlType to) {
        return to.baseType().kind() == TypeKind.TIME_WITH_TIME_ZONE && !from.dependsOnZone();
    }

    /** Performs an explicit cast with UTC as the session time zone. */
    public static @Nullable Object cast(@Nullable Object value, SqlType from, SqlType to) {
        return cast(value, from, to, ZoneOffset.UTC);
    }

    /**
     * Performs an explicit cast, which truncates overlong strings.
     *
     * @param zone the session time zone
     * @throws TarnException CANNOT_COERCE if the cast does not exist; a data exception if the value is not convertible
     */
    public static @Nullable Object cast(@Nullable Object value, SqlType from, SqlType to, ZoneId zone) {
        return cast(value, from, to, zone, TextStyle.DEFAULT);
    }

    /** Performs an explicit cast in which text has a session's style. */
    public static @Nullable Object cast(
            @Nullable Object value, SqlType from, SqlType to, ZoneId zone, TextStyle style) {
        return apply(value, from, to, zone, style, true);
    }

    /** Returns whether a cast can return NULL for a non-null value: a JSON null, or an infinite timestamp as a time. */
    public static boolean mayReturnNull(SqlType from, SqlType to) {
        return from.kind() == TypeKind.JSONB || takesTimeOfDay(from, to);
    }

    private static boolean takesTimeOfDay(SqlType from, SqlType to) {
        return to.kind().isTimeOfDay() && from.kind().isDateTime();
    }

    /** Returns whether the result of a cast may depend on the {@link TextStyle}. */
    public static boolean dependsOnStyle(SqlType from, SqlType to) {
        if (from instanceof NestedType source && to instanceof NestedType target) {
            List<SqlType> sources = source.children().toList();
            List<SqlType> targets = target.children().toList();
            return IntStream.range(0, Math.min(sources.size(), targets.size()))
                    .anyMatch(i -> dependsOnStyle(sources.get(i), targets.get(i)));
        }
        return isText(to) ? TextStyle.appliesTo(from) : isText(from) && TextStyle.appliesToInput(to);
    }

    /** Converts a value for storage in a column, with UTC as the session time zone. */
    public static @Nullable Object assign(@Nullable Object value, SqlType from, SqlType to, String column) {
        return assign(value, from, to, column, ZoneOffset.UTC, TextStyle.DEFAULT);
    }

    /**
     * Converts a value for storage in a column. Unlike a cast, an assignment truncates only trailing spaces.
     *
     * @param column the column name for error messages
     * @throws TarnException STRING_TOO_LONG if the value does not fit, or any error of a cast
     */
    public static @Nullable Object assign(
            @Nullable Object value, SqlType from, SqlType to, String column, ZoneId zone, TextStyle style) {
        try {
            return apply(value, from, to, zone, style, false);
        } catch (TarnException e) {
            throw e.hint() != null ? e : e.withHint("Check the value for column \"" + column + "\".");
        }
    }

    /** Converts a value for storage in a variable, like {@link #assign(Object, SqlType, SqlType, String)}. */
    public static @Nullable Object assign(@Nullable Object value, SqlType from, SqlType to, ZoneId zone) {
        return assign(value, from, to, zone, TextStyle.DEFAULT);
    }

    /** Converts a value for storage in a variable, with text in a session's style. */
    public static @Nullable Object assign(
            @Nullable Object value, SqlType from, SqlType to, ZoneId zone, TextStyle style) {
        return apply(value, from, to, zone, style, false);
    }

    private static @Nullable Object apply(
            @Nullable Object value, SqlType from, SqlType to, ZoneId zone, TextStyle style, boolean truncate) {
        // A client can supply a CHAR(n) value that is not padded yet.
        if (value == null || (from.equals(to) && to.kind() != TypeKind.CHAR)) {
            return value;
        }
        Object converted = convert(value, from, to, zone, style);
        return converted == null ? null : to.constrain(converted, truncate);
    }

    private static @Nullable Object convert(Object value, SqlType from, SqlType to, ZoneId zone, TextStyle style) {
        if (style.isDefault() || !dependsOnStyle(from, to)) {
            return convert(value, from, to, zone);
        }
        if (from instanceof NestedType source && to instanceof NestedType target) {
            return target.mapWithinLimit(
                    value, (item, i) -> convert(item, source.typeAt(i), target.typeAt(i), zone, style));
        }
        return isText(to)
                ? convert(from.format(value, zone, style), SqlType.TEXT, to, zone)
                : to.input((String) value, zone, style);
    }

    /** Converts a value without applying the target's modifiers. */
    static @Nullable Object convert(Object value, SqlType from, SqlType to, ZoneId zone) {
        DataType.Cast declared = ExtensionType.declaredCast(from, to);
        if (declared != null) {
            return ExtensionType.apply(declared, value);
        }
        if (to.canConvert(from)) {
            return takesTimeOfDay(from, to) && !DateTimes.isFinite((Long) value) ? null : to.convert(value, from, zone);
        }
        if (isText(from)) {
            return to.input((String) value, zone);
        }
        if (unwrapsJson(from, to)) {
            return unwrap((Json) value, to, zone);
        }
        throw cannotCast(from, to);
    }

    private static boolean isText(SqlType type) {
        return type.kind().isCharacter() || type.kind() == TypeKind.UNKNOWN || ExtensionType.isString(type);
    }

    private static boolean unwrapsJson(SqlType from, SqlType to) {
        return from.kind() == TypeKind.JSONB && (to.kind().isNumeric() || to.kind() == TypeKind.BOOLEAN);
    }

    private static @Nullable Object unwrap(Json value, SqlType to, ZoneId zone) {
        if (value instanceof Json.JsonNull) {
            return null;
        }
        if (value instanceof Json.JsonNumber number && to.kind().isNumeric()) {
            return to.convert(number.value(), SqlType.NUMERIC, zone);
        }
        if (value instanceof Json.JsonBoolean bool && to.kind() == TypeKind.BOOLEAN) {
            return bool.value();
        }
        throw new TarnException(
                ErrorCode.INVALID_PARAMETER_VALUE, "cannot cast jsonb " + value.typeName() + " to type " + to);
    }

    /** Returns the error for a cast that does not exist. */
    public static TarnException cannotCast(SqlType from, SqlType to) {
        return new TarnException(ErrorCode.CANNOT_COERCE, "cannot cast type " + from + " to " + to);
    }

    /** Quotes and abbreviates a value for an error message. */
    public static String quote(String text) {
        return '"' + (text.length() <= MAX_QUOTED_LENGTH ? text : text.substring(0, MAX_QUOTED_LENGTH) + "...") + '"';
    }
}
