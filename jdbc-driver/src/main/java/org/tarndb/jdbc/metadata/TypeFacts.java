package org.tarndb.jdbc.metadata;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** Sizes and properties of SQL types as JDBC's metadata tells them. */
public final class TypeFacts {
    private static final int DATE_CHARS = 10;
    private static final int TIME_CHARS = 8;
    private static final int OFFSET_CHARS = 6;
    private static final int UUID_CHARS = 36;
    private static final int INTERVAL_CHARS = 32;

    private TypeFacts() {}

    /**
     * Returns the JDBC column size: digits for exact numbers, bits for floating-point numbers, characters for text and
     * date/time values, and bytes for binary values.
     */
    public static int precision(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> 1;
            case TINYINT -> 3;
            case SMALLINT -> 5;
            case INTEGER -> 10;
            case BIGINT -> 19;
            case DECIMAL -> type.precision();
            case REAL -> 24;
            case DOUBLE_PRECISION -> 53;
            case CHAR, VARCHAR, BINARY, VARBINARY ->
                type.precision() == SqlType.UNSPECIFIED ? SqlType.MAX_LENGTH : type.precision();
            case DATE -> DATE_CHARS;
            case TIME -> TIME_CHARS + fraction(type);
            case TIMESTAMP -> DATE_CHARS + 1 + TIME_CHARS + fraction(type);
            case TIMESTAMP_WITH_TIME_ZONE -> DATE_CHARS + 1 + TIME_CHARS + fraction(type) + OFFSET_CHARS;
            case UUID -> UUID_CHARS;
            case INTERVAL_YEAR_MONTH, INTERVAL_DAY_TIME -> INTERVAL_CHARS;
            case NULL -> 0;
        };
    }

    /** Returns the length of the fractional seconds, including the decimal point. */
    private static int fraction(SqlType type) {
        int digits = fractionDigits(type);
        return digits == 0 ? 0 : digits + 1;
    }

    private static int fractionDigits(SqlType type) {
        return type.precision() == SqlType.UNSPECIFIED ? SqlType.MAX_TIMESTAMP_PRECISION : type.precision();
    }

    /** Returns the number of digits after the decimal point, or 0 if not applicable. */
    public static int scale(SqlType type) {
        return switch (type.kind()) {
            case DECIMAL -> type.scale();
            case TIME, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> fractionDigits(type);
            default -> 0;
        };
    }

    /** Returns the maximum length of a value as text. */
    public static int displaySize(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> 5;
            case TINYINT, SMALLINT, INTEGER, BIGINT -> precision(type) + 1;
            // Allow for a sign, a leading zero and a decimal point.
            case DECIMAL -> precision(type) + 3;
            case REAL -> 15;
            case DOUBLE_PRECISION -> 24;
            case BINARY, VARBINARY -> (int) Math.min(2L * precision(type), Integer.MAX_VALUE);
            case NULL -> 4;
            default -> precision(type);
        };
    }

    public static boolean isSigned(SqlType type) {
        return type.kind().isNumeric();
    }

    public static boolean isCaseSensitive(SqlType type) {
        return type.kind().isCharacter();
    }

    /** Returns the radix of {@link #precision}, or null for non-numeric types. */
    static @Nullable Integer radix(SqlType type) {
        return type.kind().isApproximate() ? (Integer) 2 : type.kind().isNumeric() ? (Integer) 10 : null;
    }

    /** Returns the maximum size in bytes of a character or binary value, or null for other types. */
    static @Nullable Integer octetLength(SqlType type) {
        if (type.kind().isBinary()) {
            return precision(type);
        }
        return type.kind().isCharacter() ? (Integer) (int) Math.min(4L * precision(type), Integer.MAX_VALUE) : null;
    }
}
