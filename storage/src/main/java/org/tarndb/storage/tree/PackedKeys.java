package org.tarndb.storage.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a leaf, concatenated in one array to avoid an object per key. Immutable, so tree versions can share it.
 * The leaf stores the key count.
 */
final class PackedKeys {
    /**
     * The maximum size for packing during a bulk load. With longer keys the per-object overhead is negligible. The
     * limit also avoids humongous allocations and lets offsets fit in a char.
     */
    static final int MAX_LOADED_BYTES = 1 << 14;

    /**
     * The maximum size at which a leaf stays packed after an insert or delete. Beyond it, copying the bytes costs more
     * than copying key references.
     */
    static final int MAX_EDITED_BYTES = 1 << 12;

    private final byte[] bytes;
    /** The start of each key followed by the end of the last key, or null if all keys have the same length. */
    private final char @Nullable [] offsets;

    private final int uniformLength;

    /** Takes ownership of both arrays. {@code uniformLength} applies only if {@code offsets} is null. */
    PackedKeys(byte[] bytes, char @Nullable [] offsets, int uniformLength) {
        this.bytes = bytes;
        this.offsets = offsets;
        this.uniformLength = uniformLength;
    }

    /** Copies the first {@code count} keys from a buffer. */
    static PackedKeys of(byte[] bytes, char[] offsets, int count) {
        byte[] exact = Arrays.copyOf(bytes, offsets[count]);
        int length = offsets[1];
        for (int i = 1; i <= count; i++) {
            if (offsets[i] - offsets[i - 1] != length) {
                return new PackedKeys(exact, Arrays.copyOf(offsets, count + 1), -1);
            }
        }
        return new PackedKeys(exact, null, length);
    }

    byte[] bytes() {
        return bytes;
    }

    int start(int index) {
        return offsets == null ? index * uniformLength : offsets[index];
    }

    int end(int index) {
        return offsets == null ? (index + 1) * uniformLength : offsets[index + 1];
    }

    byte[] key(int index) {
        return Arrays.copyOfRange(bytes, start(index), end(index));
    }

    long heapBytes() {
        return HeapBytes.PACKED_KEYS_BYTES
                + HeapBytes.of(bytes)
                + (offsets == null ? 0 : HeapBytes.array(offsets.length, Character.BYTES));
    }

    /** Returns a copy with a key inserted, or null if the result is too large to stay packed. */
    @Nullable
    PackedKeys with(int count, int index, byte[] key) {
        int total = end(count - 1) + key.length;
        if (total > MAX_EDITED_BYTES) {
            return null;
        }
        int insertOffset = index == count ? end(count - 1) : start(index);
        byte[] newBytes = new byte[total];
        System.arraycopy(bytes, 0, newBytes, 0, insertOffset);
        System.arraycopy(key, 0, newBytes, insertOffset, key.length);
        System.arraycopy(bytes, insertOffset, newBytes, insertOffset + key.length, total - key.length - insertOffset);
        if (offsets == null && key.length == uniformLength) {
            return new PackedKeys(newBytes, null, uniformLength);
        }
        char[] newOffsets = new char[count + 2];
        for (int i = 0; i <= count; i++) {
            newOffsets[i < index ? i : i + 1] = (char) (i == count ? end(count - 1) : start(i));
        }
        newOffsets[index] = (char) insertOffset;
        for (int i = index + 1; i <= count + 1; i++) {
            newOffsets[i] += (char) key.length;
        }
        return new PackedKeys(newBytes, newOffsets, -1);
    }

    /** Returns a copy with a key removed, or null if the result is too large to stay packed. */
    @Nullable
    PackedKeys without(int count, int index) {
        int length = end(index) - start(index);
        int total = end(count - 1) - length;
        if (total > MAX_EDITED_BYTES) {
            return null;
        }
        byte[] newBytes = new byte[total];
        System.arraycopy(bytes, 0, newBytes, 0, start(index));
        System.arraycopy(bytes, end(index), newBytes, start(index), total - start(index));
        if (offsets == null) {
            return new PackedKeys(newBytes, null, uniformLength);
        }
        char[] newOffsets = new char[count];
        System.arraycopy(offsets, 0, newOffsets, 0, index);
        for (int i = index; i < count; i++) {
            newOffsets[i] = (char) (offsets[i + 1] - length);
        }
        return new PackedKeys(newBytes, newOffsets, -1);
    }

    /** Returns a copy of the keys in {@code [from, to)}. */
    PackedKeys slice(int from, int to) {
        int start = start(from);
        int end = to == from ? start : end(to - 1);
        byte[] part = Arrays.copyOfRange(bytes, start, end);
        if (offsets == null) {
            return new PackedKeys(part, null, uniformLength);
        }
        char[] newOffsets = Arrays.copyOfRange(offsets, from, to + 1);
        for (int i = 0; i < newOffsets.length; i++) {
            newOffsets[i] -= (char) start;
        }
        return new PackedKeys(part, newOffsets, -1);
    }

    /** Copies each key into its own array and returns them in an array of length {@code capacity}. */
    byte[][] unpack(int count, int capacity) {
        byte[][] keys = new byte[capacity][];
        for (int i = 0; i < count; i++) {
            keys[i] = key(i);
        }
        return keys;
    }
}
