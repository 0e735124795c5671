package org.tarndb.storage.codec;

import org.jspecify.annotations.Nullable;

/**
 * A reader for individual parts of encoded keys. Callers address a part by its start offset and use {@link #next} to
 * advance. Immutable.
 */
public final class KeyReader {
    private final KeyPart[] parts;

    public KeyReader(KeyCodec codec) {
        this.parts = new KeyPart[codec.parts()];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = codec.part(i);
        }
    }

    /** Returns the offset just after the part that begins at {@code start}. */
    public int next(int part, byte[] key, int start) {
        return KeyCodec.skip(parts[part], key, start);
    }

    public boolean isNull(int part, byte[] key, int start) {
        return parts[part].nullable() && key[start] != KeyWriter.NOT_NULL;
    }

    private int valueStart(int part, int start) {
        return parts[part].nullable() ? start + 1 : start;
    }

    private int mask(int part) {
        return parts[part].descending() ? 0xFF : 0;
    }

    /** Reads a non-null part whose type is represented as a long. */
    public long getLong(int part, byte[] key, int start) {
        int from = valueStart(part, start);
        if (parts[part].isInteger()) {
            return IntegerKeys.get(key, from, parts[part].descending());
        }
        int mask = mask(part);
        int width = parts[part].type().width();
        // Keys store the sign bit flipped. Subtracting 0x80 restores the sign.
        long value = ((key[from] ^ mask) & 0xFF) - 0x80;
        for (int i = 1; i < width; i++) {
            value = value << 8 | (key[from + i] ^ mask) & 0xFF;
        }
        return value;
    }

    /** Reads a part in internal form, or returns null for NULL. */
    public @Nullable Object get(int part, byte[] key, int start) {
        return KeyCodec.decode(parts[part], key, start, next(part, key, start));
    }
}
