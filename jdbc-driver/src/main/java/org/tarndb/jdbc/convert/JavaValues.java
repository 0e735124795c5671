package org.tarndb.jdbc.convert;

import static java.lang.reflect.Array.get;
import static java.lang.reflect.Array.getLength;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.net.InetAddress;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayBuilder;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Inet;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.ZonedTimes;

/** Conversions from Java objects to SQL parameter values (JDBC 4.3, tables B-4 and B-5). */
public final class JavaValues {
    private static final int NANOS_PER_MICRO = 1000;

    /** The scale argument that leaves a decimal's scale unchanged. */
    public static final int NO_SCALE = -1;

    /** The length argument that means "read until the end of the stream". */
    public static final long UNKNOWN_LENGTH = -1;

    private static final int BUFFER_SIZE = 8192;

    /** The element types of arrays without a value, for the classes that PostgreSQL's driver accepts. */
    private static final Map<Class<?>, SqlType> ELEMENT_TYPES = Map.of(
            Boolean.class, SqlType.BOOLEAN,
            Short.class, SqlType.SMALLINT,
            Integer.class, SqlType.INTEGER,
            Long.class, SqlType.BIGINT,
            Float.class, SqlType.REAL,
            Double.class, SqlType.DOUBLE,
            UUID.class, SqlType.UUID,
            byte[].class, SqlType.BYTEA);

    private JavaValues() {}

    /**
     * Converts an object to the default SQL type for its class.
     *
     * @throws SQLException if the class has no SQL type or the value is out of range
     */
    public static SqlValue of(@Nullable Object value) throws SQLException {
        try {
            return infer(value);
        } catch (TarnException e) {
            throw SqlErrors.of(e);
        }
    }

    private static SqlValue infer(@Nullable Object value) throws SQLException {
        if (value == null) {
            return new SqlValue(SqlType.UNKNOWN, null);
        }
        if (value instanceof String || value instanceof Character) {
            return new SqlValue(SqlType.VARCHAR, value.toString());
        }
        if (value instanceof Boolean) {
            return new SqlValue(SqlType.BOOLEAN, value);
        }
        if (value instanceof Number number) {
            return ofNumber(number);
        }
        if (value instanceof UUID) {
            return new SqlValue(SqlType.UUID, value);
        }
        SqlValue temporal = ofTemporal(value);
        return temporal != null ? temporal : ofTextBinaryOrArray(value);
    }

    private static SqlValue ofNumber(Number number) throws SQLException {
        if (number instanceof Integer i) {
            return new SqlValue(SqlType.INTEGER, (long) i);
        }
        if (number instanceof Long) {
            return new SqlValue(SqlType.BIGINT, number);
        }
        if (number instanceof Short s) {
            return new SqlValue(SqlType.SMALLINT, (long) s);
        }
        if (number instanceof Byte b) {
            return new SqlValue(SqlType.SMALLINT, (long) b);
        }
        if (number instanceof Double) {
            return new SqlValue(SqlType.DOUBLE, number);
        }
        if (number instanceof Float f) {
            return new SqlValue(SqlType.REAL, (double) f);
        }
        if (number instanceof BigDecimal decimal) {
            return ofDecimal(decimal);
        }
        if (number instanceof BigInteger integer) {
            return ofDecimal(new BigDecimal(integer));
        }
        throw unknownClass(number);
    }

    private static SqlValue ofDecimal(BigDecimal value) {
        return new SqlValue(SqlType.NUMERIC, Numbers.round(value, SqlType.NUMERIC));
    }

    private static @Nullable SqlValue ofTemporal(Object value) throws SQLException {
        if (value instanceof LocalDate date) {
            return ofDate(date);
        }
        if (value instanceof LocalTime time) {
            return ofTime(time);
        }
        if (value instanceof OffsetTime time) {
            return ofZonedTime(time);
        }
        if (value instanceof LocalDateTime dateTime) {
            return ofTimestamp(dateTime);
        }
        if (value instanceof OffsetDateTime dateTime) {
            return ofOffset(dateTime);
        }
        if (value instanceof ZonedDateTime dateTime) {
            return ofOffset(dateTime.toOffsetDateTime());
        }
        if (value instanceof Instant dateTime) {
            return new SqlValue(SqlType.TIMESTAMP_TZ, toMicros(dateTime));
        }
        if (value instanceof Period period) {
            return ofPeriod(period);
        }
        if (value instanceof Duration duration) {
            return ofDuration(duration);
        }
        if (value instanceof Calendar calendar) {
            return ofLegacy(
                    calendar.getTime(), calendar.getTimeZone(), TypeKind.TIMESTAMP_WITH_TIME_ZONE, TypeKind.UNKNOWN);
        }
        return value instanceof java.util.Date date
                ? ofLegacy(date, TimeZone.getDefault(), kindOf(date), kindOf(date))
                : null;
    }

    /**
     * Converts an instance of the older date classes. As with PostgreSQL's driver, the value gets the
     * date or time type that the statement expects. Otherwise a timestamp is an instant.
     *
     * @param declared the type that the setter stands for: DATE, TIME, TIMESTAMP or TIMESTAMP WITH TIME ZONE
     */
    public static Parameters.Untyped ofLegacy(
            java.util.@Nullable Date value, @Nullable Calendar calendar, TypeKind declared) {
        java.util.Date copy = value == null ? new Timestamp(0) : (java.util.Date) value.clone();
        TimeZone zone = LegacyDates.zoneOf(calendar);
        return (expected, target, index) -> {
            SqlValue resolved = ofLegacy(copy, zone, declared, expected.kind());
            target.set(index, resolved.type(), value == null ? null : resolved.value());
        };
    }

    /** Converts an array of timestamps, which are instants unless the statement expects local times. */
    public static Parameters.Untyped ofLegacy(@Nullable Timestamp[] values) throws SQLException {
        ZoneId zone = ZoneId.systemDefault();
        List<@Nullable Object> instants = elements(values, SqlType.TIMESTAMP_TZ, zone, TextStyle.DEFAULT);
        List<@Nullable Object> local = elements(values, SqlType.TIMESTAMP, zone, TextStyle.DEFAULT);
        return (expected, target, index) -> {
            boolean isLocal = expected.baseType().kind().isDateTime() && !expected.dependsOnZone();
            target.set(
                    index,
                    SqlType.array(isLocal ? SqlType.TIMESTAMP : SqlType.TIMESTAMP_TZ),
                    isLocal ? local : instants);
        };
    }

    private static SqlValue ofLegacy(java.util.Date value, TimeZone zone, TypeKind declared, TypeKind expected) {
        boolean zonedTime = expected == TypeKind.TIME_WITH_TIME_ZONE && declared != TypeKind.DATE;
        boolean adapts = declared == TypeKind.TIMESTAMP
                ? expected.isDateTime() || expected == TypeKind.TIME
                : declared == TypeKind.DATE && expected.isDateTime();
        java.util.Date date = declared == TypeKind.DATE ? LegacyDates.truncate(value, zone) : value;
        if (date instanceof Timestamp exact) {
            date = declared == TypeKind.TIME ? new Time(exact.getTime()) : round(exact);
        }
        TypeKind fallback = declared == TypeKind.TIMESTAMP ? TypeKind.TIMESTAMP_WITH_TIME_ZONE : declared;
        return switch (adapts || zonedTime ? expected : fallback) {
            case DATE -> ofDate(LegacyDates.toLocalDate(date, zone));
            case TIME -> ofTime(LegacyDates.toLocalTime(date, zone));
            case TIME_WITH_TIME_ZONE ->
                ofZonedTime(LegacyDates.toOffsetDateTime(date, zone).toOffsetTime());
            case TIMESTAMP -> ofTimestamp(LegacyDates.toLocalDateTime(date, zone));
            default -> ofOffset(LegacyDates.toOffsetDateTime(date, zone));
        };
    }

    /** Returns the type that the class of a value stands for. */
    public static TypeKind kindOf(java.util.Date value) {
        return value instanceof java.sql.Date
                ? TypeKind.DATE
                : value instanceof Time ? TypeKind.TIME : TypeKind.TIMESTAMP;
    }

    /** Rounds to microseconds, which may change the date. */
    private static Timestamp round(Timestamp value) {
        return value.getNanos() % NANOS_PER_MICRO == 0
                ? value
                : Timestamp.from(
                        value.toInstant().plusNanos(NANOS_PER_MICRO / 2).truncatedTo(ChronoUnit.MICROS));
    }

    private static SqlValue ofDate(LocalDate date) {
        return new SqlValue(
                SqlType.DATE,
                LegacyDates.isInfinite(date)
                        ? DateTimes.timestampToDate(toMicros(date.atStartOfDay(), ZoneOffset.UTC))
                        : DateTimes.checkDay(date.toEpochDay()));
    }

    private static SqlValue ofTime(LocalTime time) {
        return new SqlValue(SqlType.TIME, toMicros(time));
    }

    private static SqlValue ofZonedTime(OffsetTime time) {
        return new SqlValue(
                SqlType.TIME_TZ,
                ZonedTimes.of(toMicros(time.toLocalTime()), time.getOffset().getTotalSeconds()));
    }

    private static long toMicros(LocalTime time) {
        return (time.toNanoOfDay() + NANOS_PER_MICRO / 2) / NANOS_PER_MICRO;
    }

    /**
     * Converts a date and time, rounding to microseconds. {@link LocalDate#MIN} and {@link LocalDate#MAX} map to
     * negative and positive infinity.
     */
    private static long toMicros(LocalDateTime dateTime, ZoneOffset offset) {
        if (LegacyDates.isInfinite(dateTime.toLocalDate())) {
            return dateTime.getYear() < 0 ? DateTimes.NEGATIVE_INFINITY : DateTimes.INFINITY;
        }
        return toMicros(dateTime.toInstant(offset));
    }

    private static long toMicros(Instant instant) {
        long carry = instant.get(ChronoField.NANO_OF_SECOND) % NANOS_PER_MICRO / (NANOS_PER_MICRO / 2);
        return DateTimes.checkMicros(DateTimes.toMicros(instant) + carry);
    }

    private static SqlValue ofTimestamp(LocalDateTime dateTime) {
        return new SqlValue(SqlType.TIMESTAMP, toMicros(dateTime, ZoneOffset.UTC));
    }

    private static SqlValue ofOffset(OffsetDateTime dateTime) {
        return new SqlValue(SqlType.TIMESTAMP_TZ, toMicros(dateTime.toLocalDateTime(), dateTime.getOffset()));
    }

    private static SqlValue ofPeriod(Period period) {
        return new SqlValue(
                SqlType.INTERVAL,
                new Interval(period.getYears(), 0, 0)
                        .multiply(12)
                        .plus(new Interval(period.getMonths(), period.getDays(), 0)));
    }

    private static SqlValue ofDuration(Duration duration) throws SQLException {
        try {
            long micros = Math.addExact(
                    Math.multiplyExact(duration.getSeconds(), 1_000_000L), duration.getNano() / NANOS_PER_MICRO);
            return new SqlValue(SqlType.INTERVAL, Interval.ofMicros(micros));
        } catch (ArithmeticException e) {
            throw SqlErrors.of(ErrorCode.DATETIME_OVERFLOW, "interval out of range: \"" + duration + "\"", e);
        }
    }

    private static SqlValue ofTextBinaryOrArray(Object value) throws SQLException {
        if (value instanceof byte[] bytes) {
            return new SqlValue(SqlType.BYTEA, bytes.clone());
        }
        if (value instanceof char[] chars) {
            return new SqlValue(SqlType.VARCHAR, new String(chars));
        }
        if (value instanceof Clob clob) {
            return new SqlValue(SqlType.VARCHAR, readText(clob.getCharacterStream(), UNKNOWN_LENGTH));
        }
        if (value instanceof Blob blob) {
            return new SqlValue(SqlType.BYTEA, readBytes(blob.getBinaryStream(), UNKNOWN_LENGTH));
        }
        if (value instanceof Reader reader) {
            return new SqlValue(SqlType.VARCHAR, readText(reader, UNKNOWN_LENGTH));
        }
        if (value instanceof InputStream stream) {
            return new SqlValue(SqlType.BYTEA, readBytes(stream, UNKNOWN_LENGTH));
        }
        if (value instanceof InetAddress address) {
            return new SqlValue(SqlType.of(TypeKind.INET), Inet.of(address));
        }
        if (value instanceof URL) {
            return new SqlValue(SqlType.VARCHAR, value.toString());
        }
        if (value instanceof Enum<?> constant) {
            return new SqlValue(SqlType.VARCHAR, constant.name());
        }
        for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals("org.postgresql.util.PGobject")) {
                return ofPgObject(type, value);
            }
        }
        return ofArray(value);
    }

    /**
     * Uses reflection, because the driver does not depend on pgjdbc. The value remains a string, which the statement
     * converts, if its type is not built in or its meaning depends on the session.
     */
    private static SqlValue ofPgObject(Class<?> pgObject, Object value) throws SQLException {
        try {
            String text = (String) pgObject.getMethod("getValue").invoke(value);
            SqlType type = text == null
                    ? null
                    : BuiltinTypes.parse(
                            String.valueOf(pgObject.getMethod("getType").invoke(value)));
            return type == null || type.isPseudoType() || type.dependsOnZone() || TextStyle.isAmbiguous(text, type)
                    ? infer(text)
                    : new SqlValue(type.unconstrained(), type.unconstrained().parse(text, ZoneOffset.UTC));
        } catch (ReflectiveOperationException e) {
            throw unknownClass(value);
        }
    }

    private static SqlValue ofArray(Object value) throws SQLException {
        if (value instanceof Array array) {
            return array instanceof ArrayValue own ? own.toValue() : infer(array.getArray());
        }
        if (!value.getClass().isArray()) {
            return ofExtension(value);
        }
        SqlType type = elementType(value, 1);
        if (type == null) {
            type = ELEMENT_TYPES.getOrDefault(
                    MethodType.methodType(value.getClass().getComponentType())
                            .wrap()
                            .returnType(),
                    SqlType.TEXT);
        }
        return new SqlValue(SqlType.array(type), elements(value, type, ZoneId.systemDefault(), TextStyle.DEFAULT));
    }

    /** Returns the type of the first element at any depth that is not null, or null if there is none. */
    private static @Nullable SqlType elementType(Object array, int depth) throws SQLException {
        ArrayShape.checkDimensions(depth);
        SqlType type = null;
        for (int i = 0; type == null && i < getLength(array); i++) {
            Object item = get(array, i);
            if (item != null) {
                type = isSubArray(item)
                        ? elementType(item, depth + 1)
                        : infer(item).type().baseType();
            }
        }
        return type;
    }

    /** Returns whether a cast would round or shift a value that PostgreSQL's driver sends as text. */
    private static boolean isChangedByCast(Object value) {
        return value instanceof Float
                || value instanceof Double
                || value instanceof Instant
                || (value instanceof OffsetDateTime time && time.getYear() > 0 && time.getYear() < 10_000);
    }

    private static boolean isSubArray(@Nullable Object item) {
        return item != null && item.getClass().isArray() && !(item instanceof byte[] || item instanceof char[]);
    }

    /** Converts a Java array of any component class. Nested arrays become further dimensions. */
    static List<@Nullable Object> elements(Object array, SqlType type, ZoneId zone, TextStyle style)
            throws SQLException {
        return elements(array, type, zone, style, 1);
    }

    private static List<@Nullable Object> elements(Object array, SqlType type, ZoneId zone, TextStyle style, int depth)
            throws SQLException {
        ArrayShape.checkDimensions(depth);
        List<@Nullable Object> items = new ArrayList<>();
        int subArrays = 0;
        for (int i = 0; i < getLength(array); i++) {
            Object item = get(array, i);
            SqlValue value = isSubArray(item)
                    ? new SqlValue(SqlType.array(type), elements(item, type, zone, style, depth + 1))
                    : infer(item);
            if (item instanceof java.util.Date date && type.kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE) {
                value = ofLegacy(date, TimeZone.getDefault(), kindOf(date), type.kind());
            } else if (item != null && isChangedByCast(item) && value.type().kind() != type.kind()) {
                value = infer(item.toString());
            }
            boolean nested = value.type().kind() == TypeKind.ARRAY;
            subArrays += nested ? 1 : 0;
            items.add(Casts.cast(value.value(), value.type(), nested ? SqlType.array(type) : type, zone, style));
        }
        if (subArrays > 0 && subArrays < items.size()) {
            throw SqlErrors.of(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "nested arrays must have matching dimensions");
        }
        return subArrays > 0 ? ArrayBuilder.stack(items, SqlType.array(type)) : items;
    }

    /** Converts an object whose class belongs to an extension's type. Its text makes a valid, private copy. */
    private static SqlValue ofExtension(Object value) throws SQLException {
        SqlType type = ExtensionType.all()
                .filter(added -> added.implementation().javaClass().isInstance(value))
                .findFirst()
                .orElseThrow(() -> unknownClass(value));
        return new SqlValue(type, type.parse(type.format(value, ZoneOffset.UTC), ZoneOffset.UTC));
    }

    private static SQLException unknownClass(Object value) {
        return SqlErrors.of(
                ErrorCode.INVALID_CAST,
                "cannot infer an SQL type for class " + value.getClass().getName());
    }

    // Explicit target types

    /**
     * Converts an object to an explicit target type, by the same rules as the result set getters.
     *
     * @param jdbcType a {@link java.sql.Types} code
     * @param scale the scale to round a DECIMAL or NUMERIC to (half up), or {@link #NO_SCALE}
     */
    public static SqlValue convert(@Nullable Object value, int jdbcType, int scale) throws SQLException {
        SqlType target = JdbcTypes.fromTypeCode(jdbcType);
        if (value == null) {
            return new SqlValue(target, null);
        }
        boolean hasOwnText = value instanceof Boolean || value instanceof Temporal || value instanceof TemporalAmount;
        SqlValue source = of(hasOwnText && target.kind().isCharacter() ? value.toString() : value);
        if (target.kind() == SqlType.UNKNOWN.kind()) {
            return jdbcType == java.sql.Types.OTHER
                            && (value instanceof String || (value instanceof Temporal && isChangedByCast(value)))
                    ? new SqlValue(target, value.toString())
                    : source;
        }
        TypeKind kind = source.type().kind();
        if (value instanceof Temporal
                && ((target.kind() == TypeKind.TIMESTAMP && kind == TypeKind.TIMESTAMP_WITH_TIME_ZONE)
                        || (target.kind() == TypeKind.TIME && kind == TypeKind.TIME_WITH_TIME_ZONE))) {
            return source; // ResultSetMetaData reports these codes for the types with a time zone too.
        }
        if (target.kind() == TypeKind.DECIMAL && source.value() instanceof Double real && !Double.isFinite(real)) {
            return new SqlValue(target, NonFinite.of(real));
        }
        return convert(ColumnReader.of(source.type()), ListRows.ofValue(source.type(), source.value()), target, scale);
    }

    private static SqlValue convert(ColumnReader source, Rows row, SqlType target, int scale) throws SQLException {
        return switch (target.kind()) {
            case BOOLEAN -> new SqlValue(target, source.readBoolean(row, 0));
            case SMALLINT -> new SqlValue(target, (long) ColumnReader.toShort(source.readLong(row, 0)));
            case INTEGER -> new SqlValue(target, (long) ColumnReader.toInt(source.readLong(row, 0)));
            case BIGINT -> new SqlValue(target, source.readLong(row, 0));
            case REAL -> new SqlValue(target, (double) ColumnReader.toFloat(source.readDouble(row, 0)));
            case DOUBLE_PRECISION -> new SqlValue(target, source.readDouble(row, 0));
            case DECIMAL -> decimal(source.readDecimal(row, 0), scale);
            case CHAR, VARCHAR, TEXT -> new SqlValue(target, source.readString(row, 0));
            case BYTEA -> new SqlValue(target, source.readBytes(row, 0));
            case DATE -> of(source.readDate(row, 0));
            case TIME -> JavaValues.ofTime(source.readTime(row, 0));
            case TIME_WITH_TIME_ZONE -> ofZonedTime(source.readOffsetTime(row, 0));
            case TIMESTAMP -> of(source.readTimestamp(row, 0));
            case TIMESTAMP_WITH_TIME_ZONE -> JavaValues.of(source.readOffsetDateTime(row, 0));
            case UUID -> new SqlValue(target, source.readUuid(row, 0));
            default -> JavaValues.of(source.readObject(row, 0));
        };
    }

    /** Parses text like {@code ResultSet.getTimestamp}. */
    public static Timestamp parseTimestamp(String text) throws SQLException {
        return ColumnReader.of(SqlType.TEXT).readSqlTimestamp(ListRows.ofValue(SqlType.TEXT, text), 0, null);
    }

    private static SqlValue decimal(BigDecimal value, int scale) throws SQLException {
        return of(scale == NO_SCALE ? value : value.setScale(scale, RoundingMode.HALF_UP));
    }

    // Streams. A stream that is shorter than its declared length is an error.

    /** Reads {@code length} bytes, or the whole stream for {@link #UNKNOWN_LENGTH}. */
    public static byte[] readBytes(InputStream stream, long length) throws SQLException {
        requireLength(length);
        try {
            byte[] bytes = length == UNKNOWN_LENGTH
                    ? stream.readNBytes(SqlType.MAX_LENGTH + 1)
                    : stream.readNBytes((int) length);
            requireComplete(bytes.length, length, "bytes");
            return bytes;
        } catch (IOException e) {
            throw readError(e);
        }
    }

    /** Reads {@code length} characters, or the whole stream for {@link #UNKNOWN_LENGTH}. */
    public static String readText(Reader reader, long length) throws SQLException {
        requireLength(length);
        long limit = length == UNKNOWN_LENGTH ? SqlType.MAX_LENGTH + 1L : length;
        StringBuilder text = new StringBuilder();
        char[] buffer = new char[BUFFER_SIZE];
        try {
            while (text.length() < limit) {
                int read = reader.read(buffer, 0, (int) Math.min(buffer.length, limit - text.length()));
                if (read < 0) {
                    break;
                }
                text.append(buffer, 0, read);
            }
        } catch (IOException e) {
            throw readError(e);
        }
        requireComplete(text.length(), length, "characters");
        return text.toString();
    }

    private static void requireLength(long length) throws SQLException {
        if (length < UNKNOWN_LENGTH || length > SqlType.MAX_LENGTH) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "stream length " + length + " is not between 0 and " + SqlType.MAX_LENGTH);
        }
    }

    private static void requireComplete(int read, long length, String unit) throws SQLException {
        if (length != UNKNOWN_LENGTH && read < length) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_PARAMETER_VALUE, "stream ended after " + read + " of " + length + " " + unit);
        }
        if (read > SqlType.MAX_LENGTH) {
            throw SqlErrors.of(ErrorCode.STRING_TOO_LONG, "stream is longer than " + SqlType.MAX_LENGTH + " " + unit);
        }
    }

    private static SQLException readError(IOException e) {
        return SqlErrors.of(ErrorCode.IO_ERROR, "could not read stream parameter: " + e, e);
    }
}
