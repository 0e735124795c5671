package org.tarndb.snapshots.schema;

import org.tarndb.storage.type.SqlType;

/** The Iceberg v2 types that store SQL values. Each constant documents the Java representation used in file rows. */
public enum FileType {
    /** {@code Boolean}. */
    BOOLEAN,
    /** {@code Long} within the 32-bit range. */
    INTEGER,
    /** {@code Long}. Also stores sub-microsecond TIME as nanoseconds, and intervals as months or microseconds. */
    BIGINT,
    /** {@code Double} with float precision. */
    FLOAT,
    /** {@code Double}. */
    DOUBLE,
    /** {@code BigDecimal} of up to 38 digits, at the type's scale. */
    DECIMAL,
    /** {@code String}. */
    STRING,
    /** {@code BigDecimal} of more than 38 digits, stored as a plain string. */
    DECIMAL_TEXT,
    /** {@code byte[]}. */
    BINARY,
    /** {@code Long}: epoch day. */
    DATE,
    /** {@code Long}: nanoseconds since midnight, with microsecond precision. */
    TIME,
    /** {@code Long}: microseconds since 1970-01-01 00:00:00. */
    TIMESTAMP,
    /** {@code OffsetDateTime} in UTC. A separate column stores the original offset. */
    INSTANT,
    /** {@code UUID}. */
    UUID;

    /** The maximum precision of an Iceberg decimal. */
    public static final int MAX_DECIMAL_PRECISION = 38;

    private static final int MAX_TIME_PRECISION = 6;

    /** Returns the file type that stores a SQL type without loss. */
    public static FileType of(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> BOOLEAN;
            case TINYINT, SMALLINT, INTEGER -> INTEGER;
            case BIGINT, INTERVAL_YEAR_MONTH, INTERVAL_DAY_TIME -> BIGINT;
            case REAL -> FLOAT;
            case DOUBLE_PRECISION -> DOUBLE;
            case DECIMAL -> type.precision() <= MAX_DECIMAL_PRECISION ? DECIMAL : DECIMAL_TEXT;
            case CHAR, VARCHAR -> STRING;
            case BINARY, VARBINARY -> BINARY;
            case DATE -> DATE;
            case TIME -> isWholeMicros(type) ? TIME : BIGINT;
            case TIMESTAMP -> TIMESTAMP;
            case TIMESTAMP_WITH_TIME_ZONE -> INSTANT;
            case UUID -> UUID;
            case NULL -> throw new IllegalArgumentException("invalid column type " + type);
        };
    }

    private static boolean isWholeMicros(SqlType type) {
        return type.precision() != SqlType.UNSPECIFIED && type.precision() <= MAX_TIME_PRECISION;
    }

    public boolean isFloating() {
        return this == FLOAT || this == DOUBLE;
    }
}
