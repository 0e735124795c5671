package org.tarndb.storage.catalog;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;

/**
 * The hash that assigns a row to the same hash partition as in PostgreSQL on a little-endian machine. It is based on
 * Bob Jenkins's lookup3 (2006), with a 64-bit seed and result.
 */
public final class PartitionHash {
    private static final long SEED = 0x7A5B22367996DCFDL;
    private static final long COMBINE = 0x49A0F4DD15E5A8E3L;
    private static final int INITIAL = 0x9E3779B9 + 3923095;
    private static final int[] MIX_ROTATIONS = {4, 6, 8, 16, 19, 4};
    private static final int[] FINAL_ROTATIONS = {14, 11, 25, 16, 4, 14, 24};
    private static final int BLOCK_BYTES = 12;
    private static final int NUMERIC_BASE_DIGITS = 4;

    /** The distance from 1970 to PostgreSQL's epoch, 2000. */
    private static final long EPOCH_DAYS = 10_957;

    private PartitionHash() {}

    /** Returns whether values of a type can be hashed. */
    public static boolean supports(SqlType type) {
        return switch (type.kind()) {
            case SMALLINT, INTEGER, BIGINT, BOOLEAN, DATE, TIME, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE, UUID, BYTEA ->
                true;
            case DECIMAL, REAL, DOUBLE_PRECISION -> true;
            case CHAR, VARCHAR, TEXT -> Collation.of(type).isDeterministic();
            default -> false;
        };
    }

    /** Returns the hash of a key, which ignores null values. It is unsigned. */
    static long of(KeyCodec codec, @Nullable Object[] values) {
        long hash = 0;
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            if (value != null) {
                hash ^= of(codec.part(i).type(), value) + COMBINE + (hash << 54) + (hash >>> 7);
            }
        }
        return hash;
    }

    private static long of(SqlType type, Object value) {
        return switch (type.kind()) {
            case BOOLEAN -> ofInteger((Boolean) value ? 1 : 0);
            case DATE -> ofInteger(days((Long) value));
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                ofInteger(
                        (Long) value - (DateTimes.isFinite((Long) value) ? EPOCH_DAYS * DateTimes.MICROS_PER_DAY : 0));
            case REAL, DOUBLE_PRECISION ->
                (Double) value == 0
                        ? SEED
                        : ofBytes(littleEndian(Long.BYTES)
                                .putLong(Double.doubleToLongBits((Double) value))
                                .array());
            case DECIMAL -> value instanceof BigDecimal number ? ofNumeric(number) : SEED;
            case UUID -> ofBytes(type.encodeKey(value));
            case BYTEA -> ofBytes((byte[]) value);
            case CHAR -> ofBytes(((String) value).replaceFirst(" +\\z", "").getBytes(StandardCharsets.UTF_8));
            case VARCHAR, TEXT -> ofBytes(((String) value).getBytes(StandardCharsets.UTF_8));
            default -> ofInteger((Long) value);
        };
    }

    private static long days(long date) {
        return date == Integer.MIN_VALUE || date == Integer.MAX_VALUE ? date : date - EPOCH_DAYS;
    }

    /** Folds the halves so that integers of all sizes agree. */
    private static long ofInteger(long value) {
        int high = (int) (value >> Integer.SIZE);
        return ofBytes(littleEndian(Integer.BYTES)
                .putInt((int) value ^ (value < 0 ? ~high : high))
                .array());
    }

    /** Hashes the significant digits to base 10,000, and the weight of the first. */
    private static long ofNumeric(BigDecimal value) {
        if (value.signum() == 0) {
            return SEED - 1;
        }
        BigDecimal number = value.abs().stripTrailingZeros();
        int fractionGroups = -Math.floorDiv(-number.scale(), NUMERIC_BASE_DIGITS);
        String digits = number.setScale(fractionGroups * NUMERIC_BASE_DIGITS)
                .unscaledValue()
                .toString();
        int groups = -Math.floorDiv(-digits.length(), NUMERIC_BASE_DIGITS);
        ByteBuffer bytes = littleEndian(groups * Short.BYTES);
        for (int end = digits.length() - (groups - 1) * NUMERIC_BASE_DIGITS;
                bytes.hasRemaining();
                end += NUMERIC_BASE_DIGITS) {
            bytes.putShort(Short.parseShort(digits.substring(Math.max(0, end - NUMERIC_BASE_DIGITS), end)));
        }
        return ofBytes(bytes.array()) ^ (groups - fractionGroups - 1);
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static long ofBytes(byte[] bytes) {
        return ofBytes(bytes, SEED);
    }

    /** Returns PostgreSQL's hash of some bytes. With the seed 0, its low half is the result of {@code hashtext}. */
    public static long ofBytes(byte[] bytes, long seed) {
        int start = INITIAL + bytes.length;
        int[] state = {start + (int) (seed >>> Integer.SIZE), start + (int) seed, start};
        if (seed != 0) {
            mix(state);
        }
        int blocksEnd = bytes.length - bytes.length % BLOCK_BYTES;
        for (int i = 0; i < bytes.length; i++) {
            int position = i % BLOCK_BYTES;
            // In the last, partial block, the lowest byte of the third word stays unused.
            int shift = position % Integer.BYTES + (i >= blocksEnd && position >= 2 * Integer.BYTES ? 1 : 0);
            state[position / Integer.BYTES] += (bytes[i] & 0xFF) << shift * Byte.SIZE;
            if (position == BLOCK_BYTES - 1) {
                mix(state);
            }
        }
        for (int i = 0; i < FINAL_ROTATIONS.length; i++) {
            int source = state[(i + 1) % 3];
            state[(i + 2) % 3] = (state[(i + 2) % 3] ^ source) - Integer.rotateLeft(source, FINAL_ROTATIONS[i]);
        }
        return (long) state[1] << Integer.SIZE | Integer.toUnsignedLong(state[2]);
    }

    private static void mix(int[] state) {
        for (int i = 0; i < MIX_ROTATIONS.length; i++) {
            int source = state[(i + 2) % 3];
            state[i % 3] = (state[i % 3] - source) ^ Integer.rotateLeft(source, MIX_ROTATIONS[i]);
            state[(i + 2) % 3] += state[(i + 1) % 3];
        }
    }
}
