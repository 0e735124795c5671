package org.tarndb.snapshots.schema;

import org.tarndb.storage.type.SqlType;

/** The Iceberg v2 types that store SQL values. Each constant documents the Java representation used in file rows. */
public enum FileType {
    /** {@code Boolean}. */
    BOOLEAN,
    /** {@code Long} within the 32-bit range. */
    INTEGER,
    /** {@code Long}. */
    BIGINT,
    /** {@code Double} with float precision. */
    FLOAT,
    /** {@code Double}. */
    DOUBLE,
    /** {@code BigDecimal} of up to 38 digits, at the type's scale. */
    DECIMAL,
    /** {@code String}. */
    STRING,
    /** The internal form of a type that Iceberg lacks, stored as a string in PostgreSQL's text format. */
    FORMATTED,
    /** {@code byte[]}. */
    BINARY,
    /** {@code Long}: epoch day. */
    DATE,
    /** {@code Long}: microseconds since midnight. */
    TIME,
    /** {@code Long}: microseconds since 1970-01-01 00:00:00. */
    TIMESTAMP,
    /** {@code Long}: microseconds since 1970-01-01 00:00:00 UTC. */
    INSTANT,
    /** {@code UUID}. */
    UUID;

    /** The maximum precision of an Iceberg decimal. */
    public static final int MAX_DECIMAL_PRECISION = 38;

    /** Returns the file type that stores a SQL type without loss. */
    public static FileType of(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> BOOLEAN;
            case SMALLINT, INTEGER -> INTEGER;
            case BIGINT -> BIGINT;
            case REAL -> FLOAT;
            case DOUBLE_PRECISION -> DOUBLE;
            case DECIMAL ->
                type.precision() != SqlType.UNSPECIFIED
                                && type.precision() <= MAX_DECIMAL_PRECISION
                                && type.scale() >= 0
                                && type.scale() <= type.precision()
                        ? DECIMAL
                        : FORMATTED;
            case CHAR, VARCHAR, TEXT -> STRING;
            case BYTEA -> BINARY;
            case DATE -> DATE;
            case TIME -> TIME;
            case TIMESTAMP -> TIMESTAMP;
            case TIMESTAMP_WITH_TIME_ZONE -> INSTANT;
            case UUID -> UUID;
            case OID_ALIAS, SYSTEM, UNKNOWN -> throw new IllegalArgumentException("invalid column type " + type);
            default -> FORMATTED;
        };
    }

    public boolean isFloating() {
        return this == FLOAT || this == DOUBLE;
    }
}
