package org.tarndb.snapshots.testkit;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.ZonedTimes;

/** Sample tables and values that cover every SQL type. */
public final class SampleTables {
    private static final long MIN_DAY = LocalDate.of(1, 1, 1).toEpochDay();
    private static final long MAX_DAY = LocalDate.of(9999, 12, 31).toEpochDay();

    private SampleTables() {}

    /** Returns every column type, including the precisions at which the file representation changes. */
    public static List<SqlType> allTypes() {
        return List.of(
                SqlType.BOOLEAN,
                SqlType.SMALLINT,
                SqlType.NUMERIC,
                SqlType.INTEGER,
                SqlType.BIGINT,
                SqlType.decimal(4, 2),
                SqlType.decimal(9, 0),
                SqlType.decimal(10, 3),
                SqlType.decimal(18, 18),
                SqlType.decimal(19, 4),
                SqlType.decimal(38, 10),
                SqlType.decimal(39, 1),
                SqlType.decimal(100, 50),
                SqlType.REAL,
                SqlType.DOUBLE,
                SqlType.of(TypeKind.CHAR, 4, 0),
                SqlType.VARCHAR,
                SqlType.varchar(20),
                SqlType.of(TypeKind.BYTEA, 4, 0),
                SqlType.BYTEA,
                SqlType.DATE,
                SqlType.TIME,
                SqlType.of(TypeKind.TIME, 0, 0),
                SqlType.TEXT,
                SqlType.TIMESTAMP,
                SqlType.of(TypeKind.TIMESTAMP, 3, 0),
                SqlType.TIMESTAMP_TZ,
                SqlType.UUID,
                SqlType.INTERVAL,
                SqlType.JSONB,
                SqlType.TIME_TZ,
                SqlType.array(SqlType.TEXT),
                SqlType.array(SqlType.REAL));
    }

    /** Returns a table with a BIGINT primary key and one column per type. */
    public static TableDef ofAllTypes() {
        List<ColumnDef> columns = new ArrayList<>();
        columns.add(new ColumnDef("id", SqlType.BIGINT, false, null));
        for (SqlType type : allTypes()) {
            columns.add(new ColumnDef("c" + columns.size(), type, true, null));
        }
        return TableDef.builder(1, new ObjectName("public", "t"))
                .columns(columns)
                .primaryKey(List.of(0), "t_pkey")
                .build();
    }

    /** Returns a random value in internal representation, sometimes NULL or an edge case. */
    public static @Nullable Object value(SqlType type, Random random) {
        List<Object> edges = edges(type);
        int choice = random.nextInt(10);
        return choice == 0 ? null : choice < 4 ? edges.get(random.nextInt(edges.size())) : randomValue(type, random);
    }

    /** Returns the boundary and special values of a type. */
    public static List<Object> edges(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> List.of(true, false);
            case SMALLINT -> List.of(-32_768L, 32_767L, 0L);
            case INTEGER -> List.of((long) Integer.MIN_VALUE, (long) Integer.MAX_VALUE, 0L);
            case BIGINT -> List.of(Long.MIN_VALUE, Long.MAX_VALUE, 0L, -1L);
            case DECIMAL -> {
                if (type.equals(SqlType.NUMERIC)) {
                    yield parseAll(type, "1.0", "1.00", "-1e50", "1e-50");
                }
                BigInteger max = BigInteger.TEN.pow(type.precision()).subtract(BigInteger.ONE);
                yield List.of(
                        new BigDecimal(max, type.scale()),
                        new BigDecimal(max.negate(), type.scale()),
                        new BigDecimal(BigInteger.ZERO, type.scale()),
                        new BigDecimal(BigInteger.ONE.negate(), type.scale()));
            }
            case REAL ->
                List.of(
                        Double.NaN,
                        -0.0,
                        0.0,
                        (double) Float.MAX_VALUE,
                        (double) Float.MIN_VALUE,
                        Double.NEGATIVE_INFINITY,
                        Double.POSITIVE_INFINITY);
            case DOUBLE_PRECISION ->
                List.of(
                        Double.NaN,
                        -0.0,
                        0.0,
                        Double.MAX_VALUE,
                        Double.MIN_VALUE,
                        Double.NEGATIVE_INFINITY,
                        Double.POSITIVE_INFINITY);
            case CHAR -> List.of("    ", "a\u0000b ", "\uFFFD\uFFFF\uD83D\uDE00 ");
            case VARCHAR, TEXT -> List.of("", "\u0000", "\uFFFF", "\uD83D\uDE00", "\uDBFF\uDFFF", "e\u0301", "'\"\\\n");
            case BYTEA -> List.of(new byte[0], new byte[] {0}, new byte[] {-1, -1, -1});
            case DATE -> List.of(MIN_DAY, MAX_DAY, 0L, -1L);
            case TIME -> List.of(0L, roundDown(DateTimes.MICROS_PER_DAY - 1, type));
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                List.of(
                        MIN_DAY * DateTimes.MICROS_PER_DAY,
                        roundDown((MAX_DAY + 1) * DateTimes.MICROS_PER_DAY - 1, type),
                        roundDown(-1L, type));
            case INTERVAL -> parseAll(type, "0", "1 month", "30 days", "-1 year 2 days -00:00:00.000001");
            case TIME_WITH_TIME_ZONE -> parseAll(type, "00:00+15:59:59", "24:00-15:59:59", "12:00Z", "13:00+01");
            case JSONB -> parseAll(type, "null", "[]", "1.0", "1.00", "{\"a\": [\"\\n\"]}");
            case ARRAY -> List.of(List.of(), Collections.singletonList(null), edges(type.element()));
            case UUID -> List.of(new UUID(0, 0), new UUID(-1, -1), new UUID(Long.MIN_VALUE, 1));
            default -> throw new IllegalArgumentException("invalid column type " + type);
        };
    }

    private static Object randomValue(SqlType type, Random random) {
        return switch (type.kind()) {
            case BOOLEAN -> random.nextBoolean();
            case SMALLINT -> (long) (short) random.nextInt();
            case INTEGER -> (long) random.nextInt();
            case BIGINT -> random.nextLong();
            case DECIMAL -> {
                if (type.equals(SqlType.NUMERIC)) {
                    yield BigDecimal.valueOf(random.nextLong(), random.nextInt(30));
                }
                int bits = BigInteger.TEN.pow(type.precision()).bitLength() - 1;
                BigInteger unscaled = new BigInteger(random.nextInt(bits + 1), random);
                yield new BigDecimal(random.nextBoolean() ? unscaled : unscaled.negate(), type.scale());
            }
            case REAL -> (double) (random.nextFloat() * 1e6f - 5e5f);
            case DOUBLE_PRECISION -> random.nextGaussian() * 1e9;
            case CHAR -> String.format(Locale.ROOT, "%4d", random.nextInt(10_000));
            case VARCHAR, TEXT -> text(random);
            case BYTEA ->
                bytes(random, random.nextInt(type.precision() == SqlType.UNSPECIFIED ? 40 : type.precision() + 1));
            case DATE -> MIN_DAY + random.nextInt((int) (MAX_DAY - MIN_DAY));
            case TIME -> roundDown((long) (random.nextDouble() * DateTimes.MICROS_PER_DAY), type);
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> roundDown(random.nextInt() * 1_000_001L, type);
            case INTERVAL -> new Interval(random.nextInt(), random.nextInt(), random.nextLong());
            case TIME_WITH_TIME_ZONE ->
                ZonedTimes.of(random.nextLong(DateTimes.MICROS_PER_DAY), random.nextInt(-50_000, 50_000));
            case JSONB -> Json.parse("{\"n\": " + random.nextInt() + "}");
            case ARRAY -> Arrays.asList(value(type.element(), random), value(type.element(), random));
            case UUID -> new UUID(random.nextLong(), random.nextLong());
            default -> throw new IllegalArgumentException("invalid column type " + type);
        };
    }

    private static List<Object> parseAll(SqlType type, String... texts) {
        return Stream.of(texts).map(text -> type.parse(text, ZoneOffset.UTC)).toList();
    }

    private static long roundDown(long micros, SqlType type) {
        long unit = type.precision() == SqlType.UNSPECIFIED ? 1 : (long) Math.pow(10, 6 - type.precision());
        return micros - Math.floorMod(micros, unit);
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(20); i > 0; i--) {
            int point = random.nextInt(3) == 0 ? random.nextInt(Character.MAX_CODE_POINT) : 'a' + random.nextInt(26);
            text.appendCodePoint(point >= 0xD800 && point <= 0xDFFF ? 'x' : point);
        }
        return text.toString();
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
