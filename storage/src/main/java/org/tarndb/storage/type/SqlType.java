package org.tarndb.storage.type;

/**
 * A SQL type with its parameters.
 *
 * @param precision the digits of a DECIMAL, the code points of a character type, the bytes of a binary type, or the
 *     fractional second digits of a time type; {@link #UNSPECIFIED} if unlimited or not applicable
 * @param scale the fractional digits of a DECIMAL, or 0 for other types
 */
public record SqlType(TypeKind kind, int precision, int scale) {
    public static final int UNSPECIFIED = -1;
    public static final int MAX_DECIMAL_PRECISION = 100;
    public static final int DEFAULT_DECIMAL_PRECISION = 38;
    /** TIMESTAMP has microsecond resolution. */
    public static final int MAX_TIMESTAMP_PRECISION = 6;
    /** TIME has nanosecond resolution. */
    public static final int MAX_TIME_PRECISION = 9;

    public static final int MAX_LENGTH = 1 << 30;

    public static final SqlType BOOLEAN = new SqlType(TypeKind.BOOLEAN, UNSPECIFIED, 0);
    public static final SqlType TINYINT = new SqlType(TypeKind.TINYINT, UNSPECIFIED, 0);
    public static final SqlType SMALLINT = new SqlType(TypeKind.SMALLINT, UNSPECIFIED, 0);
    public static final SqlType INTEGER = new SqlType(TypeKind.INTEGER, UNSPECIFIED, 0);
    public static final SqlType BIGINT = new SqlType(TypeKind.BIGINT, UNSPECIFIED, 0);
    public static final SqlType REAL = new SqlType(TypeKind.REAL, UNSPECIFIED, 0);
    public static final SqlType DOUBLE = new SqlType(TypeKind.DOUBLE_PRECISION, UNSPECIFIED, 0);
    public static final SqlType VARCHAR = new SqlType(TypeKind.VARCHAR, UNSPECIFIED, 0);
    public static final SqlType VARBINARY = new SqlType(TypeKind.VARBINARY, UNSPECIFIED, 0);
    public static final SqlType DATE = new SqlType(TypeKind.DATE, UNSPECIFIED, 0);
    public static final SqlType TIME = new SqlType(TypeKind.TIME, 6, 0);
    public static final SqlType TIMESTAMP = new SqlType(TypeKind.TIMESTAMP, 6, 0);
    public static final SqlType TIMESTAMP_TZ = new SqlType(TypeKind.TIMESTAMP_WITH_TIME_ZONE, 6, 0);
    public static final SqlType UUID = new SqlType(TypeKind.UUID, UNSPECIFIED, 0);
    public static final SqlType INTERVAL_YEAR_MONTH = new SqlType(TypeKind.INTERVAL_YEAR_MONTH, UNSPECIFIED, 0);
    public static final SqlType INTERVAL_DAY_TIME = new SqlType(TypeKind.INTERVAL_DAY_TIME, UNSPECIFIED, 0);
    public static final SqlType NULL = new SqlType(TypeKind.NULL, UNSPECIFIED, 0);

    public SqlType {
        if (precision < UNSPECIFIED || precision > MAX_LENGTH) {
            throw new IllegalArgumentException("invalid precision " + precision + " for type " + kind);
        }
        if (kind == TypeKind.DECIMAL
                && (precision < 1 || precision > MAX_DECIMAL_PRECISION || scale < 0 || scale > precision)) {
            throw new IllegalArgumentException("invalid type DECIMAL(" + precision + ", " + scale + ")");
        }
    }

    public static SqlType decimal(int precision, int scale) {
        return new SqlType(TypeKind.DECIMAL, precision, scale);
    }

    /** Returns a VARCHAR type with a maximum length in code points. */
    public static SqlType varchar(int length) {
        return new SqlType(TypeKind.VARCHAR, length, 0);
    }

    /** Returns a CHAR type with a length in code points. */
    public static SqlType character(int length) {
        return new SqlType(TypeKind.CHAR, length, 0);
    }

    /** Returns a VARBINARY type with a maximum length in bytes. */
    public static SqlType varbinary(int length) {
        return new SqlType(TypeKind.VARBINARY, length, 0);
    }

    public Representation representation() {
        return kind.representation();
    }

    /** Returns the type in SQL syntax. */
    @Override
    public String toString() {
        return switch (kind) {
            case DECIMAL -> "DECIMAL(" + precision + ", " + scale + ")";
            case CHAR, VARCHAR, BINARY, VARBINARY, TIME, TIMESTAMP ->
                precision == UNSPECIFIED ? kind.sqlName() : kind.sqlName() + "(" + precision + ")";
            case TIMESTAMP_WITH_TIME_ZONE ->
                precision == UNSPECIFIED ? kind.sqlName() : "TIMESTAMP(" + precision + ") WITH TIME ZONE";
            default -> kind.sqlName();
        };
    }
}
