package org.tarndb.storage.type;

import static org.tarndb.storage.type.Representation.DOUBLE;
import static org.tarndb.storage.type.Representation.LONG;
import static org.tarndb.storage.type.Representation.OBJECT;

/** A SQL type without its modifiers. Each constant documents the internal form of its values. */
public enum TypeKind {
    /** {@code Boolean}. */
    BOOLEAN("boolean", "bool", Representation.BOOLEAN),
    /** {@code Long}. */
    SMALLINT("smallint", "int2", LONG),
    /** {@code Long}. */
    INTEGER("integer", "int4", LONG),
    /** {@code Long}. */
    BIGINT("bigint", "int8", LONG),
    /** {@code BigDecimal} with a non-negative scale. */
    DECIMAL("numeric", "numeric", OBJECT),
    /** {@code Double} with single precision. */
    REAL("real", "float4", DOUBLE),
    /** {@code Double}. */
    DOUBLE_PRECISION("double precision", "float8", DOUBLE),
    /** {@code String}, padded with spaces. */
    CHAR("character", "bpchar", OBJECT),
    /** {@code String}. */
    VARCHAR("character varying", "varchar", OBJECT),
    /** {@code String}. */
    TEXT("text", "text", OBJECT),
    /** {@code byte[]}. */
    BYTEA("bytea", "bytea", OBJECT),
    /** {@code Long}: days since 1970-01-01. */
    DATE("date", "date", LONG),
    /** {@code Long}: microseconds since midnight, up to and including 24:00. */
    TIME("time without time zone", "time", LONG),
    /** {@code Long}: microseconds since 1970-01-01 00:00. */
    TIMESTAMP("timestamp without time zone", "timestamp", LONG),
    /** {@code Long}: microseconds since 1970-01-01 00:00 UTC. */
    TIMESTAMP_WITH_TIME_ZONE("timestamp with time zone", "timestamptz", LONG),
    /** {@link Interval}. */
    INTERVAL("interval", "interval", OBJECT),
    /** {@link java.util.UUID}. */
    UUID("uuid", "uuid", OBJECT),
    /** {@code String}: valid JSON text, as it was entered. */
    JSON("json", "json", OBJECT),
    /** {@link Json}. */
    JSONB("jsonb", "jsonb", OBJECT),
    /** {@code Long}: one of the {@link EnumDef#keys()}. */
    ENUM("USER-DEFINED", "anyenum", LONG),
    /** {@code List} of nullable elements, which is never modified. */
    ARRAY("ARRAY", "anyarray", OBJECT),
    /** {@code List} of nullable field values, which is never modified. Columns cannot have this type. */
    ROW("record", "record", OBJECT),
    /** {@code String}: the text of a literal whose type is not resolved yet. Columns cannot have this type. */
    UNKNOWN("unknown", "unknown", OBJECT),
    /** {@link NamedOid}: a value of {@code regclass} or a similar type. Columns cannot have this type. */
    OID_ALIAS("regclass", "regclass", OBJECT);

    private final String sqlName;
    private final String shortName;
    private final Representation representation;

    TypeKind(String sqlName, String shortName, Representation representation) {
        this.sqlName = sqlName;
        this.shortName = shortName;
        this.representation = representation;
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
}
