package org.tarndb.storage.type;

import static org.tarndb.storage.type.Representation.DOUBLE;
import static org.tarndb.storage.type.Representation.LONG;
import static org.tarndb.storage.type.Representation.OBJECT;

/** A SQL type without its modifiers. Each constant documents the internal form of its values. */
public enum TypeKind {
    /** {@code Boolean}. */
    BOOLEAN("boolean", "bool", Representation.BOOLEAN, 'B', 16, 1000, 1),
    /** {@code Long}. */
    SMALLINT("smallint", "int2", LONG, 'N', 21, 1005, 2),
    /** {@code Long}. */
    INTEGER("integer", "int4", LONG, 'N', 23, 1007, 4),
    /** {@code Long}. */
    BIGINT("bigint", "int8", LONG, 'N', 20, 1016, 8),
    /** {@code BigDecimal} with a non-negative scale, or {@link NonFinite}. */
    DECIMAL("numeric", "numeric", OBJECT, 'N', 1700, 1231, -1),
    /** {@code Double} with single precision. */
    REAL("real", "float4", DOUBLE, 'N', 700, 1021, 4),
    /** {@code Double}. */
    DOUBLE_PRECISION("double precision", "float8", DOUBLE, 'N', 701, 1022, 8),
    /** {@code String}, padded with spaces. */
    CHAR("character", "bpchar", OBJECT, 'S', 1042, 1014, -1),
    /** {@code String}. */
    VARCHAR("character varying", "varchar", OBJECT, 'S', 1043, 1015, -1),
    /** {@code String}. */
    TEXT("text", "text", OBJECT, 'S', 25, 1009, -1),
    /** {@code byte[]}. */
    BYTEA("bytea", "bytea", OBJECT, 'U', 17, 1001, -1),
    /** {@code Long}: days since 1970-01-01. */
    DATE("date", "date", LONG, 'D', 1082, 1182, 4),
    /** {@code Long}: microseconds since midnight, up to and including 24:00. */
    TIME("time without time zone", "time", LONG, 'D', 1083, 1183, 8),
    /** {@code Long}: see {@link ZonedTimes}. */
    TIME_WITH_TIME_ZONE("time with time zone", "timetz", LONG, 'D', 1266, 1270, 12),
    /** {@code Long}: microseconds since 1970-01-01 00:00. */
    TIMESTAMP("timestamp without time zone", "timestamp", LONG, 'D', 1114, 1115, 8),
    /** {@code Long}: microseconds since 1970-01-01 00:00 UTC. */
    TIMESTAMP_WITH_TIME_ZONE("timestamp with time zone", "timestamptz", LONG, 'D', 1184, 1185, 8),
    /** {@link Interval}. */
    INTERVAL("interval", "interval", OBJECT, 'T', 1186, 1187, 16),
    /** {@link java.util.UUID}. */
    UUID("uuid", "uuid", OBJECT, 'U', 2950, 2951, 16),
    /** {@code String} of the digits 0 and 1. */
    BIT("bit", "bit", OBJECT, 'V', 1560, 1561, -1),
    /** {@code String} of the digits 0 and 1. */
    VARBIT("bit varying", "varbit", OBJECT, 'V', 1562, 1563, -1),
    /** {@link Inet}. */
    INET("inet", "inet", OBJECT, 'I', 869, 1041, -1),
    /** {@link Inet} without bits after its prefix. */
    CIDR("cidr", "cidr", OBJECT, 'I', 650, 651, -1),
    /** {@code String}: the text form. */
    MACADDR("macaddr", "macaddr", OBJECT, 'U', 829, 1040, 6),
    /** {@code String}: the text form. */
    MACADDR8("macaddr8", "macaddr8", OBJECT, 'U', 774, 775, 8),
    /** {@code Long}: cents. */
    MONEY("money", "money", LONG, 'N', 790, 791, 8),
    /** {@link PointType.Point}. */
    POINT("point", "point", OBJECT, 'G', 600, 1017, 16),
    /** {@link Multirange}, as for the following range and multirange types. */
    INT4RANGE("int4range", "int4range", OBJECT, 'R', 3904, 3905, -1),
    INT8RANGE("int8range", "int8range", OBJECT, 'R', 3926, 3927, -1),
    NUMRANGE("numrange", "numrange", OBJECT, 'R', 3906, 3907, -1),
    DATERANGE("daterange", "daterange", OBJECT, 'R', 3912, 3913, -1),
    TSRANGE("tsrange", "tsrange", OBJECT, 'R', 3908, 3909, -1),
    TSTZRANGE("tstzrange", "tstzrange", OBJECT, 'R', 3910, 3911, -1),
    INT4MULTIRANGE("int4multirange", "int4multirange", OBJECT, 'R', 4451, 6150, -1),
    INT8MULTIRANGE("int8multirange", "int8multirange", OBJECT, 'R', 4536, 6157, -1),
    NUMMULTIRANGE("nummultirange", "nummultirange", OBJECT, 'R', 4532, 6151, -1),
    DATEMULTIRANGE("datemultirange", "datemultirange", OBJECT, 'R', 4535, 6155, -1),
    TSMULTIRANGE("tsmultirange", "tsmultirange", OBJECT, 'R', 4533, 6152, -1),
    TSTZMULTIRANGE("tstzmultirange", "tstzmultirange", OBJECT, 'R', 4534, 6153, -1),
    /** {@code String}: valid JSON text, as it was entered. */
    JSON("json", "json", OBJECT, 'U', 114, 199, -1),
    /** {@code String}: the name of a cursor. */
    REFCURSOR("refcursor", "refcursor", OBJECT, 'U', 1790, 2201, -1),
    /** {@code String}, always empty: the result of a function that returns nothing. Columns cannot have this type. */
    VOID("void", "void", OBJECT, 'P', 2278, 0, 4),
    /** {@link Json}. */
    JSONB("jsonb", "jsonb", OBJECT, 'U', 3802, 3807, -1),
    /** {@link JsonPath}. */
    JSONPATH("jsonpath", "jsonpath", OBJECT, 'U', 4072, 4073, -1),
    /** {@link TsVector}. */
    TSVECTOR("tsvector", "tsvector", OBJECT, 'U', 3614, 3643, -1),
    /** {@link TsQuery}. */
    TSQUERY("tsquery", "tsquery", OBJECT, 'U', 3615, 3645, -1),
    /** {@code Long}: see {@link Xid8Type}. */
    XID8("xid8", "xid8", LONG, 'U', 5069, 271, 8),
    /** {@link TransactionSnapshot}. */
    PG_SNAPSHOT("pg_snapshot", "pg_snapshot", OBJECT, 'U', 5038, 5039, -1),
    /** {@link TransactionSnapshot}. */
    TXID_SNAPSHOT("txid_snapshot", "txid_snapshot", OBJECT, 'U', 2970, 2949, -1),
    /** {@link NamedOid}: a text search configuration. */
    REGCONFIG("regconfig", "regconfig", OBJECT, 'N', 3734, 3735, 4),
    /** {@link NamedOid}: a text search dictionary. */
    REGDICTIONARY("regdictionary", "regdictionary", OBJECT, 'N', 3769, 3770, 4),
    /** {@code Long}: one of the {@link EnumDef#keys()}. */
    ENUM("USER-DEFINED", "anyenum", LONG, 'E', 0, 0, 4),
    /** {@link Multirange}: a value of a user-defined range or multirange type. */
    RANGE("USER-DEFINED", "anyrange", OBJECT, 'R', 0, 0, -1),
    /** The {@linkplain DataType#javaClass class} that the type's extension defines. */
    EXTENSION("USER-DEFINED", "anyelement", OBJECT, 'U', 0, 0, -1),
    /** {@code List} of nullable elements, which is never modified. */
    ARRAY("ARRAY", "anyarray", OBJECT, 'A', 0, 0, -1),
    /** {@code List} of nullable field values, which is never modified. A column needs a named row type. */
    ROW("record", "record", OBJECT, 'P', 2249, 2287, -1),
    /** {@code String}: the text of a literal whose type is not resolved yet. Columns cannot have this type. */
    UNKNOWN("unknown", "unknown", OBJECT, 'X', 705, 0, -2),
    /** {@code String}: a value of a {@link SystemType}. Columns cannot have this type. */
    SYSTEM("tid", "tid", OBJECT, 'U', 0, 0, -1),
    /** {@link NamedOid}: a value of {@code regclass} or a similar type. Columns cannot have this type. */
    OID_ALIAS("regclass", "regclass", OBJECT, 'N', 0, 0, 4);

    private final String sqlName;
    private final String shortName;
    private final Representation representation;
    private final char category;
    final int oid;
    final int arrayOid;
    final int length;

    /** The last four arguments are the {@code pg_type} columns. The OIDs are 0 if each type of the kind has its own. */
    TypeKind(
            String sqlName,
            String shortName,
            Representation representation,
            char category,
            int oid,
            int arrayOid,
            int length) {
        this.sqlName = sqlName;
        this.shortName = shortName;
        this.representation = representation;
        this.category = category;
        this.oid = oid;
        this.arrayOid = arrayOid;
        this.length = length;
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

    /** Returns {@code pg_type.typcategory}. */
    public char category() {
        return category;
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

    /** Returns whether the values are {@link NamedOid}s, which convert to and from integers. */
    public boolean isNamedOid() {
        return this == OID_ALIAS || this == REGCONFIG || this == REGDICTIONARY;
    }

    public boolean isCharacter() {
        return this == CHAR || this == VARCHAR || this == TEXT;
    }

    /** Returns whether this is {@code varchar} or {@code text}, whose values and encodings are the same. */
    public boolean isUnpaddedCharacter() {
        return this == VARCHAR || this == TEXT;
    }

    public boolean isBitString() {
        return this == BIT || this == VARBIT;
    }

    public boolean isNetwork() {
        return this == INET || this == CIDR;
    }

    public boolean isMacAddress() {
        return this == MACADDR || this == MACADDR8;
    }

    /** Returns whether this is DATE or one of the timestamp types. */
    public boolean isDateTime() {
        return this == DATE || this == TIMESTAMP || this == TIMESTAMP_WITH_TIME_ZONE;
    }

    /** Returns whether this is TIME, with or without a time zone. */
    public boolean isTimeOfDay() {
        return this == TIME || this == TIME_WITH_TIME_ZONE;
    }

    /** Returns whether the precision of this type counts the digits of fractional seconds. */
    public boolean hasFractionalSeconds() {
        return isTimeOfDay() || this == TIMESTAMP || this == TIMESTAMP_WITH_TIME_ZONE || this == INTERVAL;
    }
}
