package org.tarndb.jdbc.convert;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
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
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Inet;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.MoneyType;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.ZonedTimes;

/**
 * A converter from one SQL type to the Java types that JDBC allows for it (JDBC 4.3, table B-6). Immutable.
 *
 * <p>The read methods take a 0-based column index and must not be called for NULL. They throw SQLSTATE 22018 if the
 * conversion is not allowed or text is malformed, and 22003 if a number is out of range.
 */
public final class ColumnReader {
    /** A holder that defers loading the conversions until {@link #readAs} needs them. */
    @SuppressWarnings("JavaUtilDate") // JDBC requires this class.
    private static final class Conversions {
        static final Map<Class<?>, Conversion> BY_CLASS = Map.ofEntries(
                Map.entry(Boolean.class, ColumnReader::readBoolean),
                Map.entry(Byte.class, (reader, rows, column) -> toByte(reader.readLong(rows, column))),
                Map.entry(Short.class, (reader, rows, column) -> toShort(reader.readLong(rows, column))),
                Map.entry(Integer.class, (reader, rows, column) -> toInt(reader.readLong(rows, column))),
                Map.entry(Long.class, ColumnReader::readLong),
                Map.entry(Float.class, (reader, rows, column) -> toFloat(reader.readDouble(rows, column))),
                Map.entry(Double.class, ColumnReader::readDouble),
                Map.entry(BigDecimal.class, ColumnReader::readDecimal),
                Map.entry(
                        BigInteger.class,
                        (reader, rows, column) ->
                                reader.readDecimal(rows, column).toBigInteger()),
                Map.entry(String.class, ColumnReader::readString),
                Map.entry(byte[].class, ColumnReader::readBytes),
                Map.entry(UUID.class, ColumnReader::readUuid),
                Map.entry(InetAddress.class, ColumnReader::readInetAddress),
                Map.entry(Duration.class, ColumnReader::readDuration),
                Map.entry(Period.class, ColumnReader::readPeriod),
                Map.entry(LocalDate.class, ColumnReader::readDate),
                Map.entry(LocalTime.class, ColumnReader::readTime),
                Map.entry(OffsetTime.class, ColumnReader::readOffsetTime),
                Map.entry(LocalDateTime.class, ColumnReader::readTimestamp),
                Map.entry(
                        OffsetDateTime.class,
                        (reader, rows, column) -> reader.kind == TypeKind.TIMESTAMP
                                ? reader.readOffsetDateTime(rows, column, ZoneOffset.UTC)
                                : reader.readOffsetDateTime(rows, column)),
                Map.entry(
                        ZonedDateTime.class,
                        (reader, rows, column) ->
                                reader.readOffsetDateTime(rows, column).toZonedDateTime()),
                Map.entry(
                        Instant.class,
                        (reader, rows, column) ->
                                reader.readOffsetDateTime(rows, column).toInstant()),
                Map.entry(Date.class, (reader, rows, column) -> reader.readSqlDate(rows, column, null)),
                Map.entry(Time.class, (reader, rows, column) -> reader.readSqlTime(rows, column, null)),
                Map.entry(Timestamp.class, (reader, rows, column) -> reader.readSqlTimestamp(rows, column, null)),
                Map.entry(
                        java.util.Date.class,
                        (reader, rows, column) -> new java.util.Date(
                                reader.readSqlTimestamp(rows, column, null).getTime())),
                Map.entry(Calendar.class, ColumnReader::readCalendar),
                Map.entry(Clob.class, (reader, rows, column) -> new TextLob(reader.readString(rows, column))),
                Map.entry(NClob.class, (reader, rows, column) -> new TextLob(reader.readString(rows, column))),
                Map.entry(Blob.class, (reader, rows, column) -> new BinaryLob(reader.readBytes(rows, column))),
                Map.entry(Reader.class, (reader, rows, column) -> new StringReader(reader.readString(rows, column))),
                Map.entry(
                        InputStream.class,
                        (reader, rows, column) -> new ByteArrayInputStream(reader.readBytes(rows, column))));

        static final DateTimeFormatter LOCAL_TIMESTAMP = new DateTimeFormatterBuilder()
                .append(DateTimeFormatter.ISO_LOCAL_DATE)
                .appendLiteral('T')
                .append(DateTimeFormatter.ISO_LOCAL_TIME)
                .toFormatter(Locale.ROOT);
        static final DateTimeFormatter OFFSET_TIMESTAMP = new DateTimeFormatterBuilder()
                .append(LOCAL_TIMESTAMP)
                .optionalStart()
                .appendLiteral(' ')
                .optionalEnd()
                .appendOffset("+HH:mm", "Z")
                .toFormatter(Locale.ROOT);
    }

    private final SqlType type;
    private final TypeKind kind;

    private final ArrayValue.@Nullable Owner owner;

    private ColumnReader(SqlType type, ArrayValue.@Nullable Owner owner) {
        this.owner = owner;
        this.type = type;
        this.kind = type.kind();
    }

    public TypeKind kind() {
        return kind;
    }

    public static ColumnReader of(SqlType type, ArrayValue.Owner owner) {
        return new ColumnReader(type, owner);
    }

    /** Returns a reader for scalar values that do not belong to a connection. It uses the JVM's time zone. */
    static ColumnReader of(SqlType type) {
        return new ColumnReader(type, null);
    }

    private ZoneId zone() {
        return owner == null ? ZoneId.systemDefault() : owner.zone();
    }

    public boolean readBoolean(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case BOOLEAN -> rows.getBoolean(column);
            case SMALLINT, INTEGER, BIGINT -> rows.getLong(column) != 0;
            case REAL, DOUBLE_PRECISION -> rows.getDouble(column) != 0;
            case DECIMAL -> readDecimal(rows, column).signum() != 0;
            case CHAR, VARCHAR, TEXT -> parse(rows, column, "boolean", ColumnReader::parseBoolean);
            default -> throw cannotConvert("boolean");
        };
    }

    /** Reads an integer, truncating any fraction. */
    public long readLong(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case SMALLINT, INTEGER, BIGINT -> rows.getLong(column);
            case BOOLEAN -> rows.getBoolean(column) ? 1 : 0;
            case REAL, DOUBLE_PRECISION -> toLong(rows.getDouble(column));
            case DECIMAL, MONEY, XID8, CHAR, VARCHAR, TEXT -> toLong(readDecimal(rows, column));
            default -> throw cannotConvert("integer");
        };
    }

    public double readDouble(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case REAL, DOUBLE_PRECISION -> rows.getDouble(column);
            case BOOLEAN, SMALLINT, INTEGER, BIGINT -> (double) readLong(rows, column);
            case DECIMAL -> Numbers.toDouble(rows.getObject(column));
            case MONEY -> readDecimal(rows, column).doubleValue();
            case CHAR, VARCHAR, TEXT -> parse(rows, column, "double precision", Double::valueOf);
            default -> throw cannotConvert("double precision");
        };
    }

    public BigDecimal readDecimal(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case DECIMAL -> {
                Object value = rows.getObject(column);
                if (value instanceof NonFinite) {
                    throw outOfRange(value, "BigDecimal");
                }
                yield (BigDecimal) value;
            }
            case BOOLEAN, SMALLINT, INTEGER, BIGINT -> BigDecimal.valueOf(readLong(rows, column));
            case MONEY -> MoneyType.toDecimal(rows.getLong(column));
            case XID8 -> new BigDecimal(readString(rows, column));
            case REAL, DOUBLE_PRECISION -> {
                double value = rows.getDouble(column);
                if (!Double.isFinite(value)) {
                    throw outOfRange(value, "numeric");
                }
                // The digits of Double.toString differ between JDKs.
                yield new BigDecimal(
                        (kind == TypeKind.REAL ? SqlType.REAL : SqlType.DOUBLE).format(value, ZoneOffset.UTC));
            }
            case CHAR, VARCHAR, TEXT -> parse(rows, column, "numeric", BigDecimal::new);
            default -> throw cannotConvert("numeric");
        };
    }

    public String readString(Rows rows, int column) {
        return switch (kind) {
            case CHAR, VARCHAR, TEXT -> (String) rows.getObject(column);
            case SMALLINT, INTEGER, BIGINT -> Long.toString(rows.getLong(column));
            case BOOLEAN -> rows.getBoolean(column) ? "t" : "f";
            default ->
                type.format(
                        Objects.requireNonNull(rows.get(column)),
                        zone(),
                        owner == null ? TextStyle.DEFAULT : owner.style());
        };
    }

    /** Returns a copy of a binary value, text in UTF-8, or the 16 bytes of a UUID in RFC 9562 order. */
    public byte[] readBytes(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case BYTEA -> ((byte[]) rows.getObject(column)).clone();
            case UUID, CHAR, VARCHAR, TEXT, JSON, JSONB, JSONPATH -> type.encode(rows.getObject(column));
            default -> throw cannotConvert("binary");
        };
    }

    public UUID readUuid(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case UUID -> (UUID) rows.getObject(column);
            case BYTEA -> {
                ByteBuffer bytes = ByteBuffer.wrap((byte[]) rows.getObject(column));
                if (bytes.remaining() != 16) {
                    throw invalidSyntax(readString(rows, column), "uuid", null);
                }
                yield new UUID(bytes.getLong(), bytes.getLong());
            }
            case CHAR, VARCHAR, TEXT -> parse(rows, column, "uuid", UUID::fromString);
            default -> throw cannotConvert("uuid");
        };
    }

    public LocalDate readDate(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case DATE -> orInfinite(rows, column, LocalDate::ofEpochDay, LocalDate.MIN, LocalDate.MAX);
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                readTimestamp(rows, column).toLocalDate();
            case CHAR, VARCHAR, TEXT ->
                parse(rows, column, "date", ColumnReader::parseTimestamp).toLocalDate();
            default -> throw cannotConvert("date");
        };
    }

    /** Reads a time with an offset, which is UTC if the value has none. */
    OffsetTime readOffsetTime(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case TIME_WITH_TIME_ZONE -> {
                int offset = ZonedTimes.offsetSeconds(rows.getLong(column));
                if (Math.abs(offset) > ZoneOffset.MAX.getTotalSeconds()) {
                    throw outOfRange(readString(rows, column), "OffsetTime");
                }
                yield readTime(rows, column).atOffset(ZoneOffset.ofTotalSeconds(offset));
            }
            case CHAR, VARCHAR, TEXT ->
                parse(rows, column, "time", text -> parseOffsetTimestamp(withDate(text), ZoneOffset.UTC))
                        .toOffsetTime();
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                readOffsetDateTime(rows, column).toOffsetTime();
            default -> readTime(rows, column).atOffset(ZoneOffset.UTC);
        };
    }

    public LocalTime readTime(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case TIME -> toLocalTime(rows.getLong(column));
            case TIME_WITH_TIME_ZONE -> toLocalTime(ZonedTimes.localMicros(rows.getLong(column)));
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                readTimestamp(rows, column).toLocalTime();
            case CHAR, VARCHAR, TEXT -> parse(rows, column, "time", ColumnReader::parseTime);
            default -> throw cannotConvert("time");
        };
    }

    /**
     * Reads a local timestamp. A DATE is taken at midnight, a TIME on 1970-01-01, and an instant in the session time
     * zone.
     */
    public LocalDateTime readTimestamp(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case TIMESTAMP ->
                orInfinite(rows, column, DateTimes::toLocalDateTime, LocalDateTime.MIN, LocalDateTime.MAX);
            case DATE -> readDate(rows, column).atStartOfDay();
            case TIME, TIME_WITH_TIME_ZONE -> readTime(rows, column).atDate(LocalDate.EPOCH);
            case TIMESTAMP_WITH_TIME_ZONE ->
                orInfinite(
                        rows,
                        column,
                        micros -> LocalDateTime.ofInstant(DateTimes.toInstant(micros), zone()),
                        LocalDateTime.MIN,
                        LocalDateTime.MAX);
            case CHAR, VARCHAR, TEXT -> parse(rows, column, "timestamp", ColumnReader::parseTimestamp);
            default -> throw cannotConvert("timestamp");
        };
    }

    /** Reads a timestamp with an offset. An instant is returned in UTC, and a local value in the JVM's time zone. */
    public OffsetDateTime readOffsetDateTime(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case TIMESTAMP_WITH_TIME_ZONE -> readOffsetDateTime(rows, column, ZoneOffset.UTC);
            case TIME_WITH_TIME_ZONE -> readOffsetTime(rows, column).atDate(LocalDate.EPOCH);
            case DATE ->
                readDate(rows, column).atStartOfDay(ZoneId.systemDefault()).toOffsetDateTime();
            case TIMESTAMP ->
                readTimestamp(rows, column).atZone(ZoneId.systemDefault()).toOffsetDateTime();
            case CHAR, VARCHAR, TEXT ->
                parse(
                        rows,
                        column,
                        "timestamp with time zone",
                        text -> parseOffsetTimestamp(text, ZoneId.systemDefault()));
            default -> throw cannotConvert("timestamp with time zone");
        };
    }

    /** Reads a value as the default Java class of its type (JDBC 4.3, table B-3). */
    public Object readObject(Rows rows, int column) throws SQLException {
        return switch (kind) {
            case BOOLEAN -> rows.getBoolean(column);
            case SMALLINT, INTEGER -> (int) rows.getLong(column);
            case BIGINT -> rows.getLong(column);
            case REAL -> (float) rows.getDouble(column);
            case DOUBLE_PRECISION -> rows.getDouble(column);
            case BYTEA -> readBytes(rows, column);
            case DATE -> readSqlDate(rows, column, null);
            case TIME, TIME_WITH_TIME_ZONE -> readSqlTime(rows, column, null);
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> readSqlTimestamp(rows, column, null);
            case ARRAY -> readArray(rows, column);
            case EXTENSION -> ((ExtensionType) type).implementation().toJava(rows.getObject(column));
            case DECIMAL -> {
                Object value = rows.getObject(column);
                yield value instanceof NonFinite special ? (Object) special.toDouble() : value;
            }
            case CHAR, VARCHAR, TEXT, JSON, UUID, UNKNOWN -> rows.getObject(column);
            default -> readString(rows, column);
        };
    }

    /** Converts a finite date or timestamp, and maps the infinities to the limits of the Java class. */
    private <T> T orInfinite(Rows rows, int column, LongFunction<T> conversion, T min, T max) {
        long value = rows.getLong(column);
        if (kind == TypeKind.DATE ? DateTimes.isFiniteDate(value) : DateTimes.isFinite(value)) {
            return conversion.apply(value);
        }
        return value < 0 ? min : max;
    }

    private ArrayValue readArray(Rows rows, int column) {
        return new ArrayValue(type, rows.getObject(column), Objects.requireNonNull(owner));
    }

    private InetAddress readInetAddress(Rows rows, int column) throws SQLException {
        if (!(rows.get(column) instanceof Inet inet)) {
            throw cannotConvert("InetAddress");
        }
        try {
            return InetAddress.getByAddress(inet.bytes());
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e); // Only the length is checked.
        }
    }

    private Duration readDuration(Rows rows, int column) throws SQLException {
        if (rows.get(column) instanceof Interval interval && interval.months() == 0) {
            return Duration.ofDays(interval.days()).plus(interval.micros(), ChronoUnit.MICROS);
        }
        throw cannotConvert("Duration unless it is an interval without months");
    }

    private Period readPeriod(Rows rows, int column) throws SQLException {
        if (rows.get(column) instanceof Interval interval && interval.micros() == 0) {
            return Period.of(0, interval.months(), interval.days()).normalized();
        }
        throw cannotConvert("Period unless it is an interval without a time part");
    }

    /** Reads a value as an instance of a class, for {@code getObject(column, targetClass)}. */
    public <T> T readAs(Class<T> targetClass, Rows rows, int column) throws SQLException {
        if (targetClass.isEnum()) {
            String label = readString(rows, column);
            return Arrays.stream(targetClass.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(label))
                    .findFirst()
                    .orElseThrow(() -> invalidSyntax(label, targetClass.getName(), null));
        }
        Object value = kind == TypeKind.ARRAY && targetClass.isArray()
                ? readArray(rows, column).toJavaArray(targetClass)
                : Conversions.BY_CLASS
                        .getOrDefault(targetClass, ColumnReader::readObject)
                        .read(this, rows, column);
        if (!targetClass.isInstance(value)) {
            throw cannotConvert(targetClass.getName());
        }
        return targetClass.cast(value);
    }

    // The java.sql date classes. A TIMESTAMP WITH TIME ZONE has the fields and the offset of the session time zone.

    public Date readSqlDate(Rows rows, int column, @Nullable Calendar calendar) throws SQLException {
        return isInstant(rows, column)
                ? LegacyDates.truncate(readSqlTimestamp(rows, column, calendar), LegacyDates.zoneOf(calendar))
                : LegacyDates.toDate(readDate(rows, column), calendar);
    }

    public Time readSqlTime(Rows rows, int column, @Nullable Calendar calendar) throws SQLException {
        return switch (isInstant(rows, column) ? TypeKind.TIMESTAMP_WITH_TIME_ZONE : kind) {
            case TIME_WITH_TIME_ZONE ->
                new Time(readSqlTimestamp(rows, column, calendar).getTime());
            case TIMESTAMP_WITH_TIME_ZONE -> LegacyDates.toTime(readInSessionZone(rows, column));
            case TIMESTAMP ->
                LegacyDates.toTime(
                        LegacyDates.toLocalTime(readSqlTimestamp(rows, column, calendar), LegacyDates.zoneOf(calendar)),
                        calendar);
            default -> LegacyDates.toTime(readTime(rows, column), calendar);
        };
    }

    public Timestamp readSqlTimestamp(Rows rows, int column, @Nullable Calendar calendar) throws SQLException {
        if (kind == TypeKind.TIME_WITH_TIME_ZONE) {
            return Timestamp.from(readOffsetDateTime(rows, column).toInstant());
        }
        return isInstant(rows, column)
                ? LegacyDates.toTimestamp(readInSessionZone(rows, column))
                : LegacyDates.toTimestamp(readTimestamp(rows, column), calendar);
    }

    /** Returns whether a value is a timestamp with an offset, or the text of one. */
    private boolean isInstant(Rows rows, int column) {
        if (!kind.isCharacter()) {
            return kind == TypeKind.TIMESTAMP_WITH_TIME_ZONE;
        }
        String iso = toIso8601(readString(rows, column).strip());
        return iso.indexOf('T') >= 0 && hasOffset(iso);
    }

    private OffsetDateTime readInSessionZone(Rows rows, int column) throws SQLException {
        return kind.isCharacter() ? readOffsetDateTime(rows, column) : readOffsetDateTime(rows, column, zone());
    }

    private OffsetDateTime readOffsetDateTime(Rows rows, int column, ZoneId zone) {
        return orInfinite(
                rows,
                column,
                micros -> OffsetDateTime.ofInstant(DateTimes.toInstant(micros), zone),
                OffsetDateTime.MIN,
                OffsetDateTime.MAX);
    }

    @FunctionalInterface
    private interface Conversion {
        Object read(ColumnReader reader, Rows rows, int column) throws SQLException;
    }

    private static Calendar readCalendar(ColumnReader reader, Rows rows, int column) throws SQLException {
        Calendar calendar = new GregorianCalendar();
        calendar.setTime(reader.readSqlTimestamp(rows, column, null));
        return calendar;
    }

    // Range-checked narrowing

    public static byte toByte(long value) throws SQLException {
        if (value != (byte) value) {
            throw outOfRange(value, "byte");
        }
        return (byte) value;
    }

    public static short toShort(long value) throws SQLException {
        if (value != (short) value) {
            throw outOfRange(value, "short");
        }
        return (short) value;
    }

    public static int toInt(long value) throws SQLException {
        if (value != (int) value) {
            throw outOfRange(value, "int");
        }
        return (int) value;
    }

    /** Rounds to the nearest float and rejects overflow. Infinity and NaN are preserved. */
    public static float toFloat(double value) throws SQLException {
        float narrow = (float) value;
        if (Float.isInfinite(narrow) && !Double.isInfinite(value)) {
            throw outOfRange(value, "float");
        }
        return narrow;
    }

    private static long toLong(double value) throws SQLException {
        if (value >= -0x1p63 && value < 0x1p63) {
            return (long) value;
        }
        throw outOfRange(value, "long");
    }

    private static long toLong(BigDecimal value) throws SQLException {
        // Count the digits first: expanding a value with a huge exponent would take very long.
        long integerDigits = (long) value.precision() - value.scale();
        if (integerDigits <= 0) {
            return 0;
        }
        if (integerDigits > 19 || value.toBigInteger().bitLength() >= Long.SIZE) {
            throw outOfRange(value, "long");
        }
        return value.longValue();
    }

    // Parsing text values

    private static <T> T parse(Rows rows, int column, String target, Function<String, T> parser) throws SQLException {
        String text = ((String) rows.getObject(column)).strip();
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw invalidSyntax(text, target, e);
        }
    }

    private static boolean parseBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "on", "1" -> true;
            case "false", "f", "no", "n", "off", "0" -> false;
            default -> throw new IllegalArgumentException(text);
        };
    }

    private static LocalTime toLocalTime(long micros) {
        return LocalTime.ofNanoOfDay(Math.min(micros * 1000, LocalTime.MAX.toNanoOfDay()));
    }

    private static String withDate(String text) {
        return text.indexOf(':') == 2 ? LocalDate.EPOCH + " " + text : text;
    }

    private static LocalTime parseTime(String text) {
        return text.indexOf('-') > 0 ? parseTimestamp(text).toLocalTime() : LocalTime.parse(text);
    }

    /** Parses a timestamp, ignoring any offset. A date without a time means midnight. */
    private static LocalDateTime parseTimestamp(String text) {
        String iso = toIso8601(text);
        if (iso.indexOf('T') < 0) {
            return LocalDate.parse(iso).atStartOfDay();
        }
        return hasOffset(iso)
                ? OffsetDateTime.parse(iso, Conversions.OFFSET_TIMESTAMP).toLocalDateTime()
                : LocalDateTime.parse(iso, Conversions.LOCAL_TIMESTAMP);
    }

    /** Parses a timestamp with an offset, which defaults to that of {@code zone}. */
    private static OffsetDateTime parseOffsetTimestamp(String text, ZoneId zone) {
        String iso = toIso8601(text);
        if (iso.indexOf('T') >= 0 && hasOffset(iso)) {
            TemporalAccessor parsed = Conversions.OFFSET_TIMESTAMP.parse(iso);
            return OffsetDateTime.from(parsed);
        }
        return parseTimestamp(text).atZone(zone).toOffsetDateTime();
    }

    private static boolean hasOffset(String iso) {
        int time = iso.indexOf('T');
        return iso.endsWith("Z") || iso.indexOf('+', time) > 0 || iso.indexOf('-', time) > 0;
    }

    private static String toIso8601(String text) {
        int space = text.indexOf(' ');
        return space < 0 ? text : text.substring(0, space) + 'T' + text.substring(space + 1);
    }

    // Errors

    private SQLException cannotConvert(String target) {
        return SqlErrors.of(ErrorCode.INVALID_CAST, "cannot convert type " + type + " to " + target);
    }

    private static SQLException invalidSyntax(String text, String target, @Nullable Throwable cause) {
        return SqlErrors.of(
                ErrorCode.INVALID_CAST, "invalid input syntax for type " + target + ": \"" + text + "\"", cause);
    }

    private static SQLException outOfRange(Object value, String target) {
        return SqlErrors.of(
                ErrorCode.NUMERIC_OUT_OF_RANGE, "value \"" + value + "\" is out of range for type " + target);
    }
}
