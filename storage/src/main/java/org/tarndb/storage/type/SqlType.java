package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ImplementedBy;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;

/**
 * A SQL type with its modifiers. One subclass for each family of types defines its text form, order, encodings and
 * incoming casts.
 *
 * <p>Methods take and return non-null values in the internal form that {@link TypeKind} documents. Immutable.
 */
@StoredAs(SqlType.StoredType.class)
public abstract class SqlType {
    public static final int UNSPECIFIED = -1;

    /** The result of {@link #parsePlain} for text that needs the full parser. */
    public static final long NOT_PLAIN = Long.MIN_VALUE;

    public static final int MAX_DECIMAL_PRECISION = 1000;
    /** Times, timestamps and intervals have microsecond resolution. */
    public static final int MAX_TIME_PRECISION = 6;

    public static final int MAX_LENGTH = 1 << 30;

    public static final SqlType BOOLEAN = of(TypeKind.BOOLEAN);
    public static final SqlType SMALLINT = of(TypeKind.SMALLINT);
    public static final SqlType INTEGER = of(TypeKind.INTEGER);
    public static final SqlType BIGINT = of(TypeKind.BIGINT);
    public static final SqlType NUMERIC = of(TypeKind.DECIMAL);
    public static final SqlType REAL = of(TypeKind.REAL);
    public static final SqlType DOUBLE = of(TypeKind.DOUBLE_PRECISION);
    public static final SqlType BPCHAR = of(TypeKind.CHAR);
    public static final SqlType VARCHAR = of(TypeKind.VARCHAR);
    public static final SqlType TEXT = of(TypeKind.TEXT);
    public static final SqlType BYTEA = of(TypeKind.BYTEA);
    public static final SqlType DATE = of(TypeKind.DATE);
    public static final SqlType TIME = of(TypeKind.TIME);
    public static final SqlType TIME_TZ = of(TypeKind.TIME_WITH_TIME_ZONE);
    public static final SqlType TIMESTAMP = of(TypeKind.TIMESTAMP);
    public static final SqlType TIMESTAMP_TZ = of(TypeKind.TIMESTAMP_WITH_TIME_ZONE);
    public static final SqlType INTERVAL = of(TypeKind.INTERVAL);
    public static final SqlType UUID = of(TypeKind.UUID);
    public static final SqlType JSON = of(TypeKind.JSON);
    public static final SqlType JSONB = of(TypeKind.JSONB);
    public static final SqlType JSONPATH = of(TypeKind.JSONPATH);
    public static final SqlType REFCURSOR = of(TypeKind.REFCURSOR);
    public static final SqlType VOID = of(TypeKind.VOID);
    public static final SqlType UNKNOWN = of(TypeKind.UNKNOWN);
    /** A BIGINT that is limited to 32 bits without a sign. */
    public static final SqlType OID = of(TypeKind.BIGINT, Integer.SIZE, 0);

    /** A TEXT that is truncated to 63 bytes. */
    public static final SqlType NAME = of(TypeKind.TEXT, 63, 0);

    /** PostgreSQL's {@code "char"}: a TEXT that is truncated to one byte. */
    public static final SqlType BYTE_CHAR = of(TypeKind.TEXT, 1, 0);

    public static final SqlType OIDVECTOR = ArrayType.vector(OID);

    /**
     * The type of the column lists in {@code pg_index}: an array that starts at subscript 0 and prints without braces.
     */
    public static final SqlType INT2VECTOR = ArrayType.vector(SMALLINT);

    /** The approximate heap size of a small object. */
    static final long OBJECT_BYTES = 24;

    /** A domain of the catalog. Its values have the base type. */
    @ImplementedBy("org.tarndb.storage.catalog.DomainDef$Use")
    public interface Domain {
        long oid();
    }

    /** A field of a row type. */
    public record Field(
            @Stored(1) String name,
            @Stored(2) SqlType type,
            @Stored(value = 3, nullable = true) @Nullable Domain domain) {
        public Field(String name, SqlType type) {
            this(name, type, null);
        }
    }

    /** @param modifier the precision plus one, which makes {@link #UNSPECIFIED} the default */
    record StoredType(
            @Stored(1) TypeKind kind,
            @Stored(2) int modifier,
            @Stored(3) int scale,
            @Stored(value = 4, nullable = true) @Nullable SqlType element,
            @Stored(value = 5, nullable = true) @Nullable EnumDef enumDef,
            @Stored(6) boolean vector,
            @Stored(value = 7, nullable = true) @Nullable CompositeDef compositeDef,
            @Stored(value = 8, nullable = true) ExtensionType.@Nullable Name extension,
            @Stored(value = 35, nullable = true) @Nullable Collation collation,
            @Stored(value = 40, nullable = true) RangeType.@Nullable Definition range,
            @Stored(41) boolean multirange)
            implements Supplier<SqlType> {
        StoredType(SqlType type) {
            this(
                    type.kind,
                    type.precision + 1,
                    type.scale,
                    type.kind == TypeKind.ARRAY ? type.element() : null,
                    type.kind == TypeKind.ENUM ? type.enumDef() : null,
                    type.isVector(),
                    type.compositeDef(),
                    type instanceof ExtensionType added ? added.name() : null,
                    type.identity() instanceof Collation other ? other : null,
                    type.kind == TypeKind.RANGE ? ((RangeType) type).definition() : null,
                    type.kind == TypeKind.RANGE && ((RangeType) type).isMultirange());
        }

        @Override
        public SqlType get() {
            if (element != null) {
                return vector ? ArrayType.vector(element) : array(element);
            }
            if (collation != null) {
                return TextType.of(kind, modifier - 1, collation);
            }
            if (extension != null) {
                return ExtensionType.of(extension).withModifier(modifier - 1);
            }
            if (range != null) {
                return range.type(multirange);
            }
            if (compositeDef != null) {
                return composite(compositeDef);
            }
            return enumDef != null ? enumOf(enumDef) : of(kind, modifier - 1, scale);
        }
    }

    private final TypeKind kind;
    private final int precision;
    private final int scale;

    /** The cached hash code, or 0. Races are harmless. */
    private int hash;

    SqlType(TypeKind kind) {
        this(kind, UNSPECIFIED, 0);
    }

    SqlType(TypeKind kind, int precision, int scale) {
        if (precision < UNSPECIFIED || precision > MAX_LENGTH) {
            throw new IllegalArgumentException("invalid precision " + precision + " for type " + kind);
        }
        this.kind = kind;
        this.precision = precision;
        this.scale = scale;
    }

    /** Returns the scalar type without modifiers. */
    public static SqlType of(TypeKind kind) {
        return of(kind, UNSPECIFIED, 0);
    }

    /**
     * Returns a built-in scalar type.
     *
     * @throws IllegalArgumentException if a modifier is out of range, or the kind is not built in
     */
    public static SqlType of(TypeKind kind, int precision, int scale) {
        return switch (kind) {
            case BOOLEAN -> new BooleanType();
            case SMALLINT, INTEGER, BIGINT -> new IntegerType(kind, precision);
            case DECIMAL -> new NumericType(precision, scale);
            case REAL, DOUBLE_PRECISION -> new FloatType(kind);
            case CHAR, VARCHAR, TEXT, UNKNOWN -> TextType.of(kind, precision, Collation.STANDARD.get(scale));
            case BYTEA -> new ByteaType(precision);
            case DATE, TIME, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> new DateTimeType(kind, precision);
            case TIME_WITH_TIME_ZONE -> new ZonedTimeType(precision);
            case INTERVAL -> new IntervalType(precision, scale);
            case BIT, VARBIT -> new BitType(kind, precision);
            case INET, CIDR -> new InetType(kind);
            case MACADDR, MACADDR8 -> new MacAddressType(kind);
            case MONEY -> new MoneyType();
            case INT4RANGE, INT4MULTIRANGE ->
                new RangeType(kind, TypeKind.INTEGER, TypeKind.INT4RANGE, TypeKind.INT4MULTIRANGE);
            case INT8RANGE, INT8MULTIRANGE ->
                new RangeType(kind, TypeKind.BIGINT, TypeKind.INT8RANGE, TypeKind.INT8MULTIRANGE);
            case NUMRANGE, NUMMULTIRANGE ->
                new RangeType(kind, TypeKind.DECIMAL, TypeKind.NUMRANGE, TypeKind.NUMMULTIRANGE);
            case DATERANGE, DATEMULTIRANGE ->
                new RangeType(kind, TypeKind.DATE, TypeKind.DATERANGE, TypeKind.DATEMULTIRANGE);
            case TSRANGE, TSMULTIRANGE ->
                new RangeType(kind, TypeKind.TIMESTAMP, TypeKind.TSRANGE, TypeKind.TSMULTIRANGE);
            case TSTZRANGE, TSTZMULTIRANGE ->
                new RangeType(kind, TypeKind.TIMESTAMP_WITH_TIME_ZONE, TypeKind.TSTZRANGE, TypeKind.TSTZMULTIRANGE);
            case POINT -> new PointType();
            case UUID -> new UuidType();
            case OID_ALIAS -> new OidAliasType(OidAlias.values()[scale]);
            case REFCURSOR, VOID -> new OpaqueTextType(kind);
            case SYSTEM -> SystemType.ALL.get(scale);
            case JSON -> new JsonType();
            case JSONB -> new JsonbType();
            case JSONPATH -> new JsonPathType();
            case TSVECTOR -> new TsVectorType();
            case TSQUERY -> new TsQueryType();
            case XID8 -> new Xid8Type();
            case PG_SNAPSHOT, TXID_SNAPSHOT -> new TransactionSnapshotType(kind);
            case REGCONFIG, REGDICTIONARY -> new RegconfigType(kind);
            case ENUM, RANGE, EXTENSION, ARRAY, ROW ->
                throw new IllegalArgumentException(kind + " is not a built-in scalar type");
        };
    }

    public static SqlType decimal(int precision, int scale) {
        return of(TypeKind.DECIMAL, precision, scale);
    }

    /** Returns a VARCHAR type with a maximum length in code points. */
    public static SqlType varchar(int length) {
        return of(TypeKind.VARCHAR, length, 0);
    }

    /**
     * Returns an array type. Its values can have any number of dimensions.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if the element type is an array
     */
    public static SqlType array(SqlType element) {
        if (element.kind == TypeKind.VOID) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "type void has no array type");
        }
        return new ArrayType(element);
    }

    /** Returns whether this is {@link #INT2VECTOR} or {@link #OIDVECTOR}. */
    public final boolean isVector() {
        return equals(INT2VECTOR) || equals(OIDVECTOR);
    }

    /** Returns an anonymous row type. */
    public static SqlType row(List<Field> fields) {
        return new RowType(fields, null, null);
    }

    /** Returns the row type of a system view. The OID of its array type follows {@code oid}. */
    public static SqlType systemRow(String name, int oid, List<Field> fields) {
        return new RowType(fields, null, new RowType.SystemName(name, oid));
    }

    public final boolean isSystemRow() {
        return this instanceof RowType row && row.systemName != null;
    }

    public static SqlType composite(CompositeDef definition) {
        return new RowType(definition.fields(), definition, null);
    }

    public static SqlType enumOf(EnumDef definition) {
        return new EnumType(definition);
    }

    /** Returns all elements of an array value, whatever its {@link ArrayShape}, or the fields of a row value. */
    @SuppressWarnings("unchecked")
    public static List<@Nullable Object> elements(Object value) {
        return (List<@Nullable Object>) value;
    }

    public final TypeKind kind() {
        return kind;
    }

    /**
     * Returns the digits of a NUMERIC, the length of a string type, or the fractional second digits of a time type.
     * Returns {@link #UNSPECIFIED} if the type has no such modifier.
     */
    public final int precision() {
        return precision;
    }

    /** Returns the fractional digits of a NUMERIC, the code of an INTERVAL's fields or a {@link Collation}, or 0. */
    public final int scale() {
        return scale;
    }

    public final Representation representation() {
        return kind.representation();
    }

    /** Returns the element type of an array type. */
    public SqlType element() {
        throw new IllegalStateException(this + " is not an array type");
    }

    /** Returns the fields of a row type. */
    public List<Field> fields() {
        throw new IllegalStateException(this + " is not a row type");
    }

    /** Returns the definition of an enum type. */
    public EnumDef enumDef() {
        throw new IllegalStateException(this + " is not an enum type");
    }

    /** Returns the definition of a named row type, or null for any other type. */
    public @Nullable CompositeDef compositeDef() {
        return null;
    }

    /** Returns this type, followed by the types of its elements and fields at all levels. */
    public Stream<SqlType> withNestedTypes() {
        return Stream.of(this);
    }

    /** Returns a key that differs if the types do, and also between the versions of an enum, which are equal types. */
    public Object version() {
        return this;
    }

    /** Returns whether both types, or both element types, are versions of the same named row type. */
    public final boolean isVersionOf(SqlType other) {
        CompositeDef own = baseType().compositeDef();
        CompositeDef others = other.baseType().compositeDef();
        return kind == other.kind && own != null && others != null && own.id() == others.id();
    }

    /** Returns the element type if this is an array type, and otherwise this type. */
    public final SqlType baseType() {
        return kind == TypeKind.ARRAY ? element() : this;
    }

    /** Returns whether the type exists only in expressions, so that a column or an index key cannot have it. */
    public final boolean isPseudoType() {
        return (baseType().kind == TypeKind.ROW && baseType().compositeDef() == null)
                || baseType().kind == TypeKind.UNKNOWN
                || baseType() instanceof OpaqueTextType
                || baseType().kind == TypeKind.SYSTEM
                || baseType().kind == TypeKind.OID_ALIAS;
    }

    /** Returns this type without length, precision, scale or collation. */
    public SqlType unconstrained() {
        return precision == UNSPECIFIED && scale == 0 ? this : of(kind);
    }

    /** Returns the {@link #unconstrained} type, but with a collation that has this type's order and equality. */
    public final SqlType orderType() {
        Collation collation = Collation.of(this);
        return collation.sortsByCodePoint()
                ? unconstrained()
                : collation.order().applyTo(unconstrained());
    }

    /** Returns PostgreSQL's one-word name for the type, such as {@code int4}, or {@code _int4} for its array. */
    public String shortName() {
        return kind.shortName();
    }

    // Text form

    /**
     * Converts text to a value and applies the type's modifiers, as an assignment does.
     *
     * @param zone the session time zone
     * @throws TarnException a data exception (SQLSTATE class 22) if the text is not a value of this type
     */
    public final Object parse(String text, ZoneId zone) {
        return constrain(input(text, zone), false);
    }

    /** Converts text as {@link #parse(String, ZoneId)} does, in a session's style. */
    public final Object parse(String text, ZoneId zone, TextStyle style) {
        return constrain(input(text, zone, style), false);
    }

    /**
     * Returns the signed integer that {@link #encode} writes for {@code text[start, end)}, if that has the type's most
     * common form, and is valid under any settings. Otherwise returns {@link #NOT_PLAIN}, as most types always do.
     */
    public long parsePlain(String text, int start, int end) {
        return NOT_PLAIN;
    }

    /** Returns whether every ASCII text of a length is a value of this type, which {@link #encode} writes as it is. */
    public boolean storesAscii(int length) {
        return false;
    }

    /** Converts text to a value, ignoring the modifiers. */
    abstract Object input(String text, ZoneId zone);

    Object input(String text, ZoneId zone, TextStyle style) {
        return input(text, zone);
    }

    /** Returns PostgreSQL's text form of a value, which {@link #parse} accepts. */
    public String format(Object value, ZoneId zone) {
        return value.toString();
    }

    /** Returns the text form of a value in a session's style. */
    public String format(Object value, ZoneId zone, TextStyle style) {
        return format(value, zone);
    }

    /** Returns whether the text form depends on the session time zone. */
    public boolean dependsOnZone() {
        return kind == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
    }

    /** Formats a value as an untyped SQL literal. */
    public final String literal(@Nullable Object value) {
        if (value == null) {
            return "NULL";
        }
        if (value instanceof Boolean bool) {
            return bool ? "TRUE" : "FALSE";
        }
        String text = format(value, ZoneOffset.UTC);
        return kind.isNumeric() && Numbers.isFinite(value) ? text : "'" + text.replace("'", "''") + "'";
    }

    // Casts

    /** Returns whether {@link #convert} accepts the type. Casts from strings always exist and use {@link #input}. */
    boolean canConvert(SqlType from) {
        return from.kind == kind;
    }

    /** Converts a value of another type, ignoring this type's modifiers. */
    Object convert(Object value, SqlType from, ZoneId zone) {
        return value;
    }

    /**
     * Rounds, pads or rejects a value so that it satisfies the modifiers.
     *
     * @param truncate whether an overlong string is truncated instead of rejected
     */
    Object constrain(Object value, boolean truncate) {
        return value;
    }

    /** Returns whether every value of the other type is a valid value of this type without conversion. */
    boolean includes(SqlType other) {
        return kind == other.kind && hasPrecisionOf(other);
    }

    final boolean hasPrecisionOf(SqlType other) {
        return precision == UNSPECIFIED || (other.precision != UNSPECIFIED && other.precision <= precision);
    }

    // Order and size

    /** Returns whether values can be compared, sorted, grouped and indexed. */
    public boolean isComparable() {
        return true;
    }

    /** Compares two values in {@code ORDER BY} order. */
    public abstract int compare(Object a, Object b);

    /** Returns an object whose {@code equals} and {@code hashCode} agree with {@link #compare}. */
    public Object hashKey(Object value) {
        return value;
    }

    /** Estimates the heap size of a value. */
    public long heapBytes(Object value) {
        return OBJECT_BYTES;
    }

    // Encodings

    /** Returns the length of the row encoding in bytes, or 0 if it varies. */
    public int width() {
        return 0;
    }

    /** Returns the row encoding of a value. The caller must not modify the array. */
    public abstract byte[] encode(Object value);

    /** Decodes the row encoding that lies between {@code from}, inclusive, and {@code to}. */
    public abstract Object decode(byte[] bytes, int from, int to);

    /**
     * Returns a value in the binary format of PostgreSQL's protocol. The server has its own code for the common types.
     *
     * @throws TarnException UNDEFINED_FUNCTION unless the subclass implements the format
     */
    public byte[] send(Object value) {
        throw new TarnException(ErrorCode.UNDEFINED_FUNCTION, "no binary output function available for type " + this);
    }

    /** Consumes the format of {@link #send}. Throws {@link java.nio.BufferUnderflowException} if it is truncated. */
    public Object receive(ByteBuffer data) {
        throw new TarnException(ErrorCode.UNDEFINED_FUNCTION, "no binary input function available for type " + this);
    }

    /** Returns the length of the key encoding in bytes, or 0 if it varies. */
    public int keyWidth() {
        return width();
    }

    /** Returns bytes whose unsigned order agrees with {@link #compare}. The caller must not modify the array. */
    public byte[] encodeKey(Object value) {
        return encode(value);
    }

    /** Returns a value that compares equal to the one from which the key was encoded. */
    public Object decodeKey(byte[] key) {
        return decode(key, 0, key.length);
    }

    /** Returns whether a key restores its value exactly. It cannot if values such as 1.0 and 1.00 compare equal. */
    public boolean hasLosslessKey() {
        return true;
    }

    /** Returns any state that {@link #equals} compares besides the kind and modifiers, such as an element type. */
    @Nullable
    Object identity() {
        return null;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof SqlType that
                        && kind == that.kind
                        && precision == that.precision
                        && scale == that.scale
                        && Objects.equals(identity(), that.identity()));
    }

    @Override
    public final int hashCode() {
        int known = hash;
        if (known == 0) {
            known = ((kind.shortName().hashCode() * 31 + precision) * 31 + scale) * 31 + Objects.hashCode(identity());
            hash = known;
        }
        return known;
    }

    /** Returns the type in SQL syntax, as PostgreSQL prints it. */
    @Override
    public String toString() {
        return kind.sqlName() + precisionSuffix();
    }

    /** Returns the name of a user-defined type for messages. */
    static String printName(String schema, String name) {
        return (schema.equals("public") ? "" : quoteName(schema) + ".") + quoteName(name);
    }

    private static String quoteName(String name) {
        return name.matches("[a-z_][a-z0-9_]*") ? name : '"' + name.replace("\"", "\"\"") + '"';
    }

    final String precisionSuffix() {
        return precision == UNSPECIFIED ? "" : "(" + precision + ")";
    }

    final TarnException invalidInput(String text) {
        boolean temporal = kind == TypeKind.DATE || kind.hasFractionalSeconds();
        return new TarnException(
                temporal ? ErrorCode.INVALID_DATETIME : ErrorCode.INVALID_TEXT_REPRESENTATION,
                "invalid input syntax for type " + unconstrained().toString().replace(" without time zone", "") + ": "
                        + Casts.quote(text));
    }
}
