package org.tarndb.storage.index;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;

/**
 * The encoding of the keys of an inverted index: the one-based number of the index column in one byte, followed by the
 * key of its operator class as a delimited byte string. The end of a long key is replaced with a hash.
 */
public final class InvertedKeys {
    /** As in PostgreSQL. */
    public static final int MAX_COLUMNS = 32;

    /** The position in an entry at which the key of the operator class starts. */
    public static final int KEY_OFFSET = 1;

    private static final KeyPart BYTES = new KeyPart(SqlType.BYTEA, false, false, false);

    /** Finds the end of a key. The column number is never zero, so it reads as part of the byte string. */
    public static final KeyCodec CODEC = KeyCodec.of(List.of(BYTES), List.of(-1));

    /** The same encoding for {@linkplain DistanceClass sketches}, which marks an index that is read in long ranges. */
    public static final KeyCodec SKETCH_CODEC = KeyCodec.of(List.of(BYTES), List.of(-1));

    private static final int KEPT_BYTES = 64;
    private static final XXHash64 HASH = XXHashFactory.safeInstance().hash64();

    private InvertedKeys() {}

    /** Replaces the writer's contents with the encoding of a key of a zero-based index column. */
    public static void write(KeyWriter writer, int part, byte[] key, boolean shortens) {
        writer.reset();
        writer.put((byte) (part + 1));
        writer.putValue(
                BYTES,
                shortens && isShortened(key)
                        ? ByteBuffer.allocate(KEPT_BYTES + Long.BYTES)
                                .put(key, 0, KEPT_BYTES)
                                .putLong(HASH.hash(key, 0, key.length, 0))
                                .array()
                        : key);
    }

    public static byte[] encode(int part, byte[] key) {
        KeyWriter writer = new KeyWriter();
        write(writer, part, key, true);
        return writer.toBytes();
    }

    /** Decodes the key of a {@link DistanceClass}, which has no zero byte before its delimiter. */
    public static byte[] sketchOf(byte[] key) {
        int end = KEY_OFFSET;
        while (key[end] != 0) {
            end++;
        }
        return Arrays.copyOfRange(key, KEY_OFFSET, end);
    }

    /** Returns whether a search for a key, or up to that bound, can find other keys too. */
    public static boolean isShortened(byte @Nullable [] key) {
        return key != null && key.length > KEPT_BYTES;
    }

    /** Returns the entries for a range of keys. */
    public static KeyRange entries(int part, KeyRange keys) {
        byte[] from = keys.from();
        byte[] to = keys.to();
        boolean fromInclusive = keys.fromInclusive();
        boolean toInclusive = keys.toInclusive();
        if (from != null && isShortened(from)) {
            from = Arrays.copyOf(from, KEPT_BYTES);
            fromInclusive = true;
        }
        if (to != null && isShortened(to)) {
            to = KeyRange.successorOfPrefix(Arrays.copyOf(to, KEPT_BYTES));
            toInclusive = false;
        }
        return new KeyRange(
                from == null ? new byte[] {(byte) (part + 1)} : boundary(part, from, !fromInclusive),
                true,
                to == null ? new byte[] {(byte) (part + 2)} : boundary(part, to, toInclusive),
                false);
    }

    private static byte @Nullable [] boundary(int part, byte[] key, boolean after) {
        return after ? KeyRange.successorOfPrefix(encode(part, key)) : encode(part, key);
    }
}
