package org.tarndb.storage.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Inet;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Multirange;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.ZonedTimes;

/** A generator of random values in internal form for every SQL type, biased toward boundary and adjacent values. */
public final class RandomValues {
    public static final List<SqlType> TYPES = List.of(
            SqlType.BOOLEAN,
            SqlType.NUMERIC,
            SqlType.SMALLINT,
            SqlType.INTEGER,
            SqlType.BIGINT,
            SqlType.REAL,
            SqlType.DOUBLE,
            SqlType.decimal(1, 0),
            SqlType.decimal(18, 4),
            SqlType.decimal(19, 4),
            SqlType.decimal(100, 50),
            SqlType.of(TypeKind.CHAR, 5, 0),
            SqlType.VARCHAR,
            SqlType.of(TypeKind.BYTEA, 3, 0),
            SqlType.BYTEA,
            SqlType.DATE,
            SqlType.TIME,
            SqlType.TIME_TZ,
            SqlType.TIMESTAMP,
            SqlType.TIMESTAMP_TZ,
            SqlType.UUID,
            SqlType.of(TypeKind.BIT),
            SqlType.of(TypeKind.VARBIT),
            SqlType.of(TypeKind.INET),
            SqlType.of(TypeKind.CIDR),
            SqlType.of(TypeKind.MACADDR),
            SqlType.of(TypeKind.MACADDR8),
            SqlType.of(TypeKind.MONEY),
            SqlType.of(TypeKind.XID8),
            SqlType.of(TypeKind.INT4RANGE),
            SqlType.of(TypeKind.INT8RANGE),
            SqlType.of(TypeKind.NUMRANGE),
            SqlType.of(TypeKind.DATERANGE),
            SqlType.of(TypeKind.TSRANGE),
            SqlType.of(TypeKind.TSTZRANGE),
            SqlType.of(TypeKind.INT4MULTIRANGE),
            SqlType.of(TypeKind.INT8MULTIRANGE),
            SqlType.of(TypeKind.NUMMULTIRANGE),
            SqlType.of(TypeKind.DATEMULTIRANGE),
            SqlType.of(TypeKind.TSMULTIRANGE),
            SqlType.of(TypeKind.TSTZMULTIRANGE),
            SqlType.INTERVAL,
            SqlType.JSONB,
            SqlType.array(SqlType.BOOLEAN),
            SqlType.of(TypeKind.TSVECTOR),
            SqlType.of(TypeKind.TSQUERY),
            SqlType.of(TypeKind.REGCONFIG),
            SqlType.of(TypeKind.REGDICTIONARY),
            SqlType.array(SqlType.TEXT),
            SqlType.array(SqlType.REAL));

    private static final int[] CODE_POINTS = {
        0, 1, 'a', 'b', 0x7F, 0x80, 0x7FF, 0xD7FF, 0xE000, 0xFFFF, 0x10000, 0x10FFFF
    };

    private final Random random;

    public RandomValues(Random random) {
        this.random = random;
    }

    public @Nullable Object orNull(SqlType type) {
        return random.nextInt(6) == 0 ? null : next(type);
    }

    public Object next(SqlType type) {
        if (type instanceof RangeType range) {
            return ranges(range);
        }
        return switch (type.kind()) {
            case BOOLEAN -> random.nextBoolean();
            case SMALLINT -> integer(16);
            case INTEGER, DATE -> integer(32);
            case BIGINT, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> integer(64);
            case TIME -> Math.floorMod(random.nextLong(), 86_400_000_000_000L);
            case TIME_WITH_TIME_ZONE ->
                ZonedTimes.of(random.nextInt(25) * 3_600_000_000L, random.nextInt(-15, 16) * 3600L + random.nextInt(2));

            case REAL -> (double) (float) floating();
            case DOUBLE_PRECISION -> floating();
            case DECIMAL -> random.nextInt(8) == 0 ? nonFinite(type) : decimal(type);
            case CHAR -> type.parse(text(), ZoneOffset.UTC);
            case VARCHAR, TEXT -> text();
            case BIT, VARBIT ->
                Integer.toBinaryString(random.nextInt() >>> random.nextInt(32)).substring(1);
            case MONEY, XID8 -> integer(64);
            case INET -> inet();
            case CIDR -> inet().network();
            case MACADDR, MACADDR8 -> type.decode(Arrays.copyOf(bytes(), type.width()), 0, type.width());
            case BYTEA -> bytes();
            case INTERVAL -> new Interval(random.nextInt(-2, 2), 15 * random.nextInt(-4, 4), (Long) integer(64));
            case JSONB -> json();
            case ARRAY -> array(type.element());
            case TSVECTOR -> type.parse(words(" ", "", ":1", ":2A", ":1,16383C"), ZoneOffset.UTC);
            case TSQUERY -> type.parse(words(pick("&", "|", "<->", "<2>!"), "", ":*", ":AC"), ZoneOffset.UTC);
            case REGDICTIONARY -> type.parse(pick("simple", "english_stem", "unaccent"), ZoneOffset.UTC);
            case REGCONFIG -> type.parse(pick("simple", "english", "german"), ZoneOffset.UTC);
            case UUID -> new UUID((Long) integer(64), (Long) integer(64));
            default -> throw new IllegalArgumentException();
        };
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String words(String separator, String... suffixes) {
        return Stream.generate(() -> pick("a", "ab", "b", "é") + pick(suffixes))
                .limit(random.nextInt(4))
                .collect(Collectors.joining(separator));
    }

    private Inet inet() {
        int bits = random.nextBoolean() ? 32 : 128;
        BigInteger address =
                new BigInteger(4, random).shiftLeft(random.nextBoolean() ? bits - 4 : random.nextInt(bits - 4));
        return new Inet(address, bits, random.nextBoolean() ? bits - random.nextInt(2) : random.nextInt(6));
    }

    private Multirange ranges(RangeType type) {
        SqlType subtype = type.subtype();
        Multirange.Union union = new Multirange.Union(subtype);
        for (int i = type.isMultirange() ? random.nextInt(4) : 1; i > 0; i--) {
            long lower = random.nextLong(-3, 6);
            union.add(type.range(
                    bound(subtype, lower),
                    random.nextBoolean(),
                    bound(subtype, lower + random.nextInt(3)),
                    random.nextBoolean()));
        }
        return union.result();
    }

    private @Nullable Object bound(SqlType subtype, long value) {
        return random.nextInt(6) == 0
                ? null
                : subtype.equals(SqlType.NUMERIC)
                        ? BigDecimal.valueOf(value).setScale(random.nextInt(2))
                        : (Object) value;
    }

    private NonFinite nonFinite(SqlType type) {
        return type.equals(SqlType.NUMERIC) ? NonFinite.values()[random.nextInt(3)] : NonFinite.NAN;
    }

    private Object array(SqlType element) {
        ArrayShape shape = ArrayShape.startingAt(random.nextBoolean() ? 1 : random.nextInt(-1, 3), random.nextInt(4));
        ArrayShape outer = random.nextInt(4) == 0 ? shape.nestedIn(random.nextInt(2), random.nextInt(1, 3)) : shape;
        return outer.apply(
                Stream.generate(() -> orNull(element)).limit(outer.size()).toList());
    }

    private Object integer(int bits) {
        long max = -1L >>> (65 - bits);
        return switch (random.nextInt(6)) {
            case 0 -> max;
            case 1 -> -max - 1;
            case 2 -> (long) random.nextInt(3) - 1;
            case 3 -> Math.max(-max - 1, Math.min(max, 256L * (random.nextInt(3) - 1) + random.nextInt(3) - 1));
            default -> random.nextLong() >> (64 - bits);
        };
    }

    private double floating() {
        double[] special = {
            0.0,
            -0.0,
            1,
            -1,
            Double.NaN,
            Double.POSITIVE_INFINITY,
            Double.NEGATIVE_INFINITY,
            Double.MIN_VALUE,
            -Double.MIN_VALUE,
            Double.MAX_VALUE
        };
        return random.nextBoolean()
                ? special[random.nextInt(special.length)]
                : Double.longBitsToDouble(random.nextLong());
    }

    private Json json() {
        return switch (random.nextInt(6)) {
            case 0 -> Json.NULL;
            case 1 -> new Json.JsonBoolean(random.nextBoolean());
            case 2 -> new Json.JsonNumber(decimal(SqlType.NUMERIC));
            case 3 -> new Json.JsonString(text().replace('\0', '"'));
            case 4 ->
                new Json.JsonArray(
                        Stream.generate(this::json).limit(random.nextInt(3)).toList());
            default -> Json.JsonObject.of(Map.of("aa", json(), "b", json()));
        };
    }

    private BigDecimal decimal(SqlType type) {
        if (type.equals(SqlType.NUMERIC)) {
            BigDecimal value = decimal(SqlType.decimal(25, random.nextInt(4)));
            return value.setScale(value.scale() + random.nextInt(3));
        }
        BigInteger limit = BigInteger.TEN.pow(1 + random.nextInt(type.precision()));
        BigInteger magnitude = switch (random.nextInt(4)) {
            case 0 -> limit.subtract(BigInteger.ONE);
            case 1 -> BigInteger.ZERO;
            case 2 -> BigInteger.valueOf(255 + random.nextInt(3)).mod(limit);
            default -> new BigInteger(limit.bitLength() + 8, random).mod(limit);
        };
        return new BigDecimal(random.nextBoolean() ? magnitude : magnitude.negate(), type.scale());
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            text.appendCodePoint(CODE_POINTS[random.nextInt(CODE_POINTS.length)]);
        }
        return text.toString();
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(5)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = new byte[] {0, 1, 2, (byte) 0xFE, (byte) 0xFF}[random.nextInt(5)];
        }
        return bytes;
    }
}
