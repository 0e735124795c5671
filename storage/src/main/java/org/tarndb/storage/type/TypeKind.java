package org.tarndb.storage.type;

import static org.tarndb.storage.type.Representation.DOUBLE;
import static org.tarndb.storage.type.Representation.LONG;
import static org.tarndb.storage.type.Representation.OBJECT;

/** A SQL type without its modifiers. Each constant documents the internal form of its values. */
public enum TypeKind {
    /** {@code Boolean}. */
    BOOLEAN(1, "boolean", "bool", Representation.BOOLEAN),
    /** {@code Long}. */
    SMALLINT(2, "smallint", "int2", LONG),
    /** {@code Long}. */
    INTEGER(3, "integer", "int4", LONG),
    /** {@code Long}. */
    BIGINT(4, "bigint", "int8", LONG),
    /** {@code BigDecimal} with a non-negative scale. */
    DECIMAL(5, "numeric", "numeric", OBJECT),
    /** {@code Double} with single precision. */
    REAL(6, "real", "float4", DOUBLE),
    /** {@code Double}. */
    DOUBLE_PRECISION(7, "double precision", "float8", DOUBLE),
    /** {@code String}, padded with spaces. */
    CHAR(8, "character", "bpchar", OBJECT),
    /** {@code String}. */
    VARCHAR(9, "character varying", "varchar", OBJECT),
    /** {@code String}. */
    TEXT(10, "text", "text", OBJECT),
    /** {@code byte[]}. */
    BYTEA(11, "bytea", "bytea", OBJECT),
    /** {@code Long}: days since 1970-01-01. */
    DATE(12, "date", "date", LONG),
    /** {@code Long}: microseconds since midnight, up to and including 24:00. */
    TIME(13, "time without time zone", "time", LONG),
    /** {@code Long}: microseconds since 1970-01-01 00:00. */
    TIMESTAMP(14, "timestamp without time zone", "timestamp", LONG),
    /** {@code Long}: microseconds since 1970-01-01 00:00 UTC. */
    TIMESTAMP_WITH_TIME_ZONE(15, "timestamp with time zone", "timestamptz", LONG),
    /** {@link Interval}. */
    INTERVAL(16, "interval", "interval", OBJECT),
    /** {@link java.util.UUID}. */
    UUID(17, "uuid", "uuid", OBJECT),
    /** {@code String}: valid JSON text, as it was entered. */
    JSON(18, "json", "json", OBJECT),
    /** {@link Json}. */
    JSONB(19, "jsonb", "jsonb", OBJECT),
    /** {@code Long}: one of the {@link EnumDef#keys()}. */
    ENUM(20, "USER-DEFINED", "anyenum", LONG),
    /** {@code List} of nullable elements, which is never modified. */
    ARRAY(21, "ARRAY", "anyarray", OBJECT),
    /** {@code List} of nullable field values, which is never modified. Columns cannot have this type. */
    ROW(22, "record", "record", OBJECT),
    /** {@code String}: the text of a literal whose type is not resolved yet. Columns cannot have this type. */
    UNKNOWN(23, "unknown", "unknown", OBJECT),
    /** {@link NamedOid}: a value of {@code regclass} or a similar type. Columns cannot have this type. */
    OID_ALIAS(24, "regclass", "regclass", OBJECT);

    private final int number;
    private final String sqlName;
    private final String shortName;
    private final Representation representation;

    TypeKind(int number, String sqlName, String shortName, Representation representation) {
        this.number = number;
        this.sqlName = sqlName;
        this.shortName = shortName;
        this.representation = representation;
    }

    /** Returns the stable number that is stored in files. */
    public int number() {
        return number;
    }

    /** Returns the name that {@code information_schema} reports as the data type. */
    public String sqlName() {
        return sqlName;
    }

    String shortName() {
        return shortName;
    }

    public Representation representation() {
        return representation;
    }

    public boolean isInteger() {
        return this == SMALLINT || this == INTEGER || this == BIGINT;
    }

    public boolean isApproximate() {
        return this == REAL || this == DOUBLE_PRECISION;
    }

    public boolean isNumeric() {
        return isInteger() || isApproximate() || this == DECIMAL;
    }

    public boolean isCharacter() {
        return this == CHAR || this == VARCHAR || this == TEXT;
    }

    /** Returns whether this is DATE or one of the timestamp types. */
    public boolean isDateTime() {
        return this == DATE || this == TIMESTAMP || this == TIMESTAMP_WITH_TIME_ZONE;
    }

    /** Returns whether the precision of this type counts the digits of fractional seconds. */
    public boolean hasFractionalSeconds() {
        return this == TIME || this == TIMESTAMP || this == TIMESTAMP_WITH_TIME_ZONE || this == INTERVAL;
    }

    /**
     * Returns the kind with the specified {@link #number()}.
     *
     * @throws IllegalArgumentException if the number is unknown
     */
    public static TypeKind ofNumber(int number) {
        for (TypeKind kind : values()) {
            if (kind.number == number) {
                return kind;
            }
        }
        throw new IllegalArgumentException("unknown SQL type number " + number);
    }
}
