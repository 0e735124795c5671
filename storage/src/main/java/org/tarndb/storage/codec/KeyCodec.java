package org.tarndb.storage.codec;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteSearch;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;

/** The encoder and decoder for the keys of one tree. {@link KeyWriter} describes the encoding. Immutable. */
public final class KeyCodec {
    /** The codec for the hidden row ID of tables without a primary key. */
    public static final KeyCodec ROW_ID =
            new KeyCodec(List.of(new KeyPart(SqlType.BIGINT, false, false, false)), new int[0]);

    private final KeyPart[] parts;
    private final int[] columns;
    /** The key length in bytes, or -1 if it is not known to be fixed. */
    private final int fixedLength;

    /** Whether the key is one ascending integer without a NULL marker, as most row keys are. */
    private final boolean singleInteger;

    private KeyCodec(List<KeyPart> parts, int[] columns) {
        this.parts = parts.toArray(new KeyPart[0]);
        this.columns = columns;
        this.fixedLength = fixedLength(this.parts);
        this.singleInteger =
                this.parts.length == 1 && part(0).isInteger() && !part(0).nullable() && !part(0).descending();
    }

    private static int fixedLength(KeyPart[] parts) {
        int length = 0;
        for (KeyPart part : parts) {
            int width = part.nullable() || part.isInteger() ? 0 : part.type().keyWidth();
            if (width == 0) {
                return -1;
            }
            length += width;
        }
        return length;
    }

    /**
     * Creates a codec.
     *
     * @param columns the table column ordinal for each part
     */
    public static KeyCodec of(List<KeyPart> parts, List<Integer> columns) {
        int[] ordinals = new int[columns.size()];
        for (int i = 0; i < ordinals.length; i++) {
            ordinals[i] = columns.get(i);
        }
        return new KeyCodec(parts, ordinals);
    }

    /** Returns whether two types have the same key encoding. They must satisfy {@link Casts#isIdentity}. */
    public static boolean haveSameEncoding(SqlType from, SqlType to) {
        return from.kind().isInteger()
                || (from.baseType().keyWidth() == to.baseType().keyWidth() && Collation.haveSameOrder(from, to));
    }

    public int parts() {
        return parts.length;
    }

    public KeyPart part(int index) {
        return parts[index];
    }

    /** Returns the table column ordinal of a key part. */
    public int column(int part) {
        return columns[part];
    }

    /** Encodes a key from one value per part, each in the internal form of the part's type. */
    public byte[] encode(@Nullable Object... values) {
        return encodePrefix(values, parts.length);
    }

    /** Encodes the first {@code count} parts: the common prefix of all keys that start with these values. */
    public byte[] encodePrefix(@Nullable Object[] values, int count) {
        if (singleInteger && count == 1 && values[0] instanceof Long value) {
            return IntegerKeys.encode(value);
        }
        KeyWriter writer = count == parts.length && fixedLength > 0 ? new KeyWriter(fixedLength) : new KeyWriter();
        for (int i = 0; i < count; i++) {
            writer.putValue(parts[i], values[i]);
        }
        return writer.takeBytes();
    }

    /** Appends a row's key to the writer. */
    public void write(KeyWriter writer, RowLayout layout, byte[] row) {
        RowReader reader = layout.reader(row);
        for (int i = 0; i < parts.length; i++) {
            writer.putColumn(parts[i], reader, row, columns[i]);
        }
    }

    /** Returns a row's encoded key. */
    public byte[] keyOf(RowLayout layout, byte[] row) {
        if (singleInteger) {
            return IntegerKeys.encode(layout.reader(row).getLong(row, columns[0]));
        }
        KeyWriter writer = new KeyWriter(fixedLength > 0 ? fixedLength : 16 * parts.length);
        write(writer, layout, row);
        return writer.takeBytes();
    }

    /** Returns the prefix of the keys whose first part is not NULL, which is empty if that part cannot be NULL. */
    public byte[] notNullPrefix() {
        return part(0).nullable() ? new byte[] {KeyWriter.NOT_NULL} : new byte[0];
    }

    /** Returns whether any key column of the row is NULL. */
    public boolean hasNull(RowLayout layout, byte[] row) {
        RowReader reader = layout.reader(row);
        for (int column : columns) {
            if (reader.isNull(row, column)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether any part of the key at the start of the array is NULL. */
    public boolean hasNull(byte[] bytes) {
        int offset = 0;
        for (KeyPart part : parts) {
            if (part.nullable() && bytes[offset] != KeyWriter.NOT_NULL) {
                return true;
            }
            offset = skip(part, bytes, offset);
        }
        return false;
    }

    /** Returns the length of the key at the start of the array. In an index entry, the row key follows. */
    public int length(byte[] bytes) {
        return end(bytes, 0);
    }

    /** Returns the first {@code count} parts of the key at the start of the array. */
    public byte[] prefix(byte[] bytes, int count) {
        int offset = 0;
        for (int i = 0; i < count; i++) {
            offset = skip(parts[i], bytes, offset);
        }
        return Arrays.copyOf(bytes, offset);
    }

    /** Decodes one part of the key at the start of the array. */
    public @Nullable Object decodePart(byte[] bytes, int index) {
        int start = 0;
        for (int i = 0; i < index; i++) {
            start = skip(parts[i], bytes, start);
        }
        return decode(parts[index], bytes, start, skip(parts[index], bytes, start));
    }

    /** Returns the end offset, exclusive, of the key at {@code start}. */
    public int end(byte[] bytes, int start) {
        int offset = start;
        for (KeyPart part : parts) {
            offset = skip(part, bytes, offset);
        }
        return offset;
    }

    /** Returns whether the bytes are exactly one key with all of its parts. Accepts any bytes. */
    public boolean isComplete(byte[] bytes) {
        int offset = 0;
        for (KeyPart part : parts) {
            if (offset >= bytes.length) {
                return false;
            }
            offset = skip(part, bytes, offset);
        }
        return offset == bytes.length;
    }

    /** Decodes a key into values in internal form. See {@link SqlType#hasLosslessKey}. */
    public @Nullable Object[] decode(byte[] bytes) {
        @Nullable Object[] values = new @Nullable Object[parts.length];
        int offset = 0;
        for (int i = 0; i < parts.length; i++) {
            int end = skip(parts[i], bytes, offset);
            values[i] = decode(parts[i], bytes, offset, end);
            offset = end;
        }
        return values;
    }

    /** Returns the end offset, exclusive, of the part at {@code start}. */
    static int skip(KeyPart part, byte[] bytes, int start) {
        int offset = start;
        if (part.nullable() && bytes[offset++] != KeyWriter.NOT_NULL) {
            return offset;
        }
        if (part.isInteger()) {
            return offset + (offset < bytes.length ? IntegerKeys.length(bytes[offset]) : 1);
        }
        int width = part.type().keyWidth();
        if (width > 0) {
            return offset + width;
        }
        int mask = part.descending() ? -1 : 0;
        int last = bytes.length - 1;
        for (; (offset = ByteSearch.indexOf(bytes, offset, last, KeyWriter.ESCAPE ^ mask)) < last; offset += 2) {
            if (bytes[offset + 1] == (KeyWriter.END ^ mask)) {
                return offset + 2;
            }
        }
        return bytes.length + 1; // The part is truncated.
    }

    static @Nullable Object decode(KeyPart part, byte[] key, int from, int to) {
        int start = from;
        if (part.nullable() && key[start++] != KeyWriter.NOT_NULL) {
            return null;
        }
        if (part.isInteger()) {
            return IntegerKeys.get(key, start, part.descending());
        }
        byte[] bytes = new byte[to - start];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (part.descending() ? ~key[start + i] : key[start + i]);
        }
        SqlType type = part.type();
        return type.decodeKey(type.keyWidth() > 0 ? bytes : unescape(bytes));
    }

    private static byte[] unescape(byte[] bytes) {
        byte[] plain = new byte[bytes.length];
        int length = 0;
        for (int i = 0; i < bytes.length - 2; i++) {
            plain[length++] = bytes[i];
            if (bytes[i] == KeyWriter.ESCAPE) {
                i++;
            }
        }
        return Arrays.copyOf(plain, length);
    }
}
