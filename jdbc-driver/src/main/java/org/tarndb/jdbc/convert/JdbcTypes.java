package org.tarndb.jdbc.convert;

import java.sql.SQLException;
import java.sql.Types;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The JDBC view of Tarn's SQL types: {@link Types} codes, Java classes and sizes. */
public final class JdbcTypes {
    private static final int DATE_CHARS = 10;
    private static final int TIME_CHARS = 8;
    private static final int OFFSET_CHARS = 6;
    private static final int UUID_CHARS = 36;
    private static final int INTERVAL_CHARS = 49;

    private JdbcTypes() {}

    /** Returns the {@link Types} code of a type. */
    public static int typeCode(TypeKind kind) {
        return switch (kind) {
            case BOOLEAN -> Types.BOOLEAN;
            case SMALLINT -> Types.SMALLINT;
            case INTEGER -> Types.INTEGER;
            case BIGINT -> Types.BIGINT;
            case DECIMAL -> Types.NUMERIC;
            case REAL -> Types.REAL;
            case DOUBLE_PRECISION -> Types.DOUBLE;
            case CHAR -> Types.CHAR;
            case VARCHAR, TEXT, ENUM -> Types.VARCHAR;
            case BYTEA -> Types.BINARY;
            case ARRAY -> Types.ARRAY;
            case DATE -> Types.DATE;
            case TIME -> Types.TIME;
            case TIME_WITH_TIME_ZONE -> Types.TIME_WITH_TIMEZONE;
            case TIMESTAMP -> Types.TIMESTAMP;
            case TIMESTAMP_WITH_TIME_ZONE -> Types.TIMESTAMP_WITH_TIMEZONE;
            case REFCURSOR -> Types.REF_CURSOR;
            case UNKNOWN -> Types.NULL;
            default -> Types.OTHER;
        };
    }

    /** Returns the class of the values that {@code ResultSet.getObject} returns for a type. */
    public static Class<?> javaClass(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> Boolean.class;
            case SMALLINT, INTEGER -> Integer.class;
            case BIGINT -> Long.class;
            case DECIMAL -> java.math.BigDecimal.class;
            case REAL -> Float.class;
            case DOUBLE_PRECISION -> Double.class;
            case BYTEA -> byte[].class;
            case DATE -> java.sql.Date.class;
            case TIME, TIME_WITH_TIME_ZONE -> java.sql.Time.class;
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> java.sql.Timestamp.class;
            case UUID -> java.util.UUID.class;
            case ARRAY -> java.sql.Array.class;
            case UNKNOWN -> Object.class;
            case EXTENSION -> ((ExtensionType) type).implementation().jdbcClass();
            default -> String.class;
        };
    }

    /**
     * Returns the SQL type for a {@link Types} code. OTHER, JAVA_OBJECT and ARRAY map to UNKNOWN, which means
     * that no conversion is requested.
     *
     * @throws SQLException if Tarn has no corresponding type
     */
    public static SqlType fromTypeCode(int typeCode) throws SQLException {
        return switch (typeCode) {
            case Types.BIT, Types.BOOLEAN -> SqlType.BOOLEAN;
            case Types.TINYINT, Types.SMALLINT -> SqlType.SMALLINT;
            case Types.INTEGER -> SqlType.INTEGER;
            case Types.BIGINT -> SqlType.BIGINT;
            case Types.REAL -> SqlType.REAL;
            case Types.FLOAT, Types.DOUBLE -> SqlType.DOUBLE;
            case Types.NUMERIC, Types.DECIMAL -> SqlType.NUMERIC;
            case Types.CHAR,
                    Types.VARCHAR,
                    Types.LONGVARCHAR,
                    Types.NCHAR,
                    Types.NVARCHAR,
                    Types.LONGNVARCHAR,
                    Types.CLOB,
                    Types.NCLOB -> SqlType.VARCHAR;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> SqlType.BYTEA;
            case Types.DATE -> SqlType.DATE;
            case Types.TIME -> SqlType.TIME;
            case Types.TIME_WITH_TIMEZONE -> SqlType.TIME_TZ;
            case Types.TIMESTAMP -> SqlType.TIMESTAMP;
            case Types.TIMESTAMP_WITH_TIMEZONE -> SqlType.TIMESTAMP_TZ;
            case Types.NULL, Types.OTHER, Types.JAVA_OBJECT, Types.ARRAY -> SqlType.UNKNOWN;
            default ->
                throw SqlErrors.of(ErrorCode.FEATURE_NOT_SUPPORTED, "JDBC type " + typeCode + " is not supported");
        };
    }

    /**
     * Returns the JDBC column size: digits for exact numbers, bits for floating-point numbers, characters for text and
     * date/time values, and bytes for binary values. Tools recognize {@link Integer#MAX_VALUE} as unlimited.
     */
    public static int precision(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> 1;
            case SMALLINT -> 5;
            case INTEGER -> 10;
            case BIGINT -> 19;
            case DECIMAL -> Math.max(type.precision(), 0);
            case ARRAY -> precision(type.element());
            case REAL -> 24;
            case DOUBLE_PRECISION -> 53;
            case DATE -> DATE_CHARS;
            case TIME -> TIME_CHARS + fraction(type);
            case TIME_WITH_TIME_ZONE -> TIME_CHARS + fraction(type) + OFFSET_CHARS;
            case TIMESTAMP -> DATE_CHARS + 1 + TIME_CHARS + fraction(type);
            case TIMESTAMP_WITH_TIME_ZONE -> DATE_CHARS + 1 + TIME_CHARS + fraction(type) + OFFSET_CHARS;
            case UUID -> UUID_CHARS;
            case INTERVAL -> INTERVAL_CHARS;
            case UNKNOWN -> 0;
            default -> type.precision() == SqlType.UNSPECIFIED ? Integer.MAX_VALUE : type.precision();
        };
    }

    /** Returns the length of the fractional seconds, including the decimal point. */
    private static int fraction(SqlType type) {
        int digits = fractionDigits(type);
        return digits == 0 ? 0 : digits + 1;
    }

    private static int fractionDigits(SqlType type) {
        return type.precision() == SqlType.UNSPECIFIED ? SqlType.MAX_TIME_PRECISION : type.precision();
    }

    /** Returns the number of digits after the decimal point, or 0 if not applicable. */
    public static int scale(SqlType type) {
        return switch (type.kind()) {
            case DECIMAL -> type.scale();
            case TIME, TIME_WITH_TIME_ZONE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE, INTERVAL -> fractionDigits(type);
            case ARRAY -> scale(type.element());
            default -> 0;
        };
    }

    /** Returns the maximum length of a value as text. */
    public static int displaySize(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> 5;
            case SMALLINT, INTEGER, BIGINT -> precision(type) + 1;
            // Allow for a sign, a leading zero and a decimal point.
            case DECIMAL -> (precision(type) == 0 ? Numbers.MAX_INTEGER_DIGITS : precision(type)) + 3;
            case ARRAY -> SqlType.MAX_LENGTH;
            case REAL -> 15;
            case DOUBLE_PRECISION -> 24;
            case BYTEA -> (int) Math.min(2L * precision(type) + 2, Integer.MAX_VALUE);
            case UNKNOWN -> 4;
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
    public static @Nullable Integer radix(SqlType type) {
        return type.kind().isApproximate() ? (Integer) 2 : type.kind().isNumeric() ? (Integer) 10 : null;
    }

    /** Returns the maximum size in bytes of a character or binary value, or null for other types. */
    public static @Nullable Integer octetLength(SqlType type) {
        if (type.kind() == TypeKind.BYTEA) {
            return precision(type);
        }
        return type.kind().isCharacter() ? (Integer) (int) Math.min(4L * precision(type), Integer.MAX_VALUE) : null;
    }
}
