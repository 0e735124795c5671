package org.tarndb.storage.codec;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Crc32c;
import org.tarndb.storage.type.SqlType;

/**
 * A column value that is stored outside its row. The row contains only a <i>reference</i>: the column ID, the value's
 * length and checksum, and its key in the column's store. A key denotes the same bytes in every database version.
 *
 * <p>A row can be followed by <i>attachments</i>, which are the bytes of some of its large values. They carry new values
 * to the commit, and stored values to the code that evaluates the row. Immutable.
 */
public final class LargeValue {
    private static final int LENGTH_OFFSET = Integer.BYTES;
    private static final int CHECKSUM_OFFSET = 2 * Integer.BYTES;
    static final int KEY_OFFSET = 3 * Integer.BYTES;

    /** An attachment starts like its reference, with the column ID and the length. */
    private static final int ATTACHMENT_HEADER_BYTES = CHECKSUM_OFFSET;

    final byte[] reference;

    /** The array that contains the value from {@link #start}, or null if the value is not attached. */
    private final byte @Nullable [] bytes;

    private final int start;

    private LargeValue(byte[] reference, byte @Nullable [] bytes, int start) {
        this.reference = reference;
        this.bytes = bytes;
        this.start = start;
    }

    /** Creates an attached value from {@code bytes[start, end)}, without copying it. */
    static LargeValue of(int columnId, byte[] key, byte[] bytes, int start, int end) {
        ByteBuffer reference = ByteBuffer.allocate(KEY_OFFSET + key.length).putInt(columnId);
        reference.putInt(end - start).putInt(Crc32c.of(bytes, start, end - start));
        return new LargeValue(reference.put(key).array(), bytes, start);
    }

    /** Reads the reference {@code row[start, end)}, together with its attachment if the row has one. */
    static LargeValue read(byte[] row, int start, int end) {
        byte[] reference = Arrays.copyOfRange(row, start, end);
        for (int position = attachmentsStart(row); position < row.length - Integer.BYTES; ) {
            int valueStart = position + ATTACHMENT_HEADER_BYTES;
            if (intAt(row, position) == intAt(reference, 0)) {
                return new LargeValue(reference, row, valueStart);
            }
            position = valueStart + intAt(row, position + LENGTH_OFFSET);
        }
        return new LargeValue(reference, null, 0);
    }

    private static int intAt(byte[] bytes, int offset) {
        return (int) RowFormat.INT.get(bytes, offset);
    }

    public int columnId() {
        return intAt(reference, 0);
    }

    public int sizeBytes() {
        return intAt(reference, LENGTH_OFFSET);
    }

    public int checksum() {
        return intAt(reference, CHECKSUM_OFFSET);
    }

    public byte[] key() {
        return Arrays.copyOfRange(reference, KEY_OFFSET, reference.length);
    }

    public boolean isAttached() {
        return bytes != null;
    }

    /** Returns this value with the bytes found under its key, or null if they are missing or do not match. */
    public @Nullable LargeValue attach(byte @Nullable [] stored) {
        return stored != null && stored.length == sizeBytes() && Crc32c.of(stored, 0, stored.length) == checksum()
                ? new LargeValue(reference, stored, 0)
                : null;
    }

    /** Returns this value under another key. */
    public LargeValue withKey(byte[] key) {
        ByteBuffer changed = ByteBuffer.allocate(KEY_OFFSET + key.length).put(reference, 0, KEY_OFFSET);
        return new LargeValue(changed.put(key).array(), bytes, start);
    }

    public LargeValue detach() {
        return new LargeValue(reference, null, 0);
    }

    /** Returns a copy of the bytes of an attached value. */
    public byte[] toBytes() {
        return Arrays.copyOfRange(attached(), start, start + sizeBytes());
    }

    /** Returns the bytes of an attached value, without a copy if they fill their array. They must not be modified. */
    public byte[] sharedBytes() {
        return attached().length == sizeBytes() ? attached() : toBytes();
    }

    /** Decodes an attached value into internal form. */
    public Object decode(SqlType type) {
        return type.decode(attached(), start, start + sizeBytes());
    }

    /** Returns whether two attached values have equal bytes. */
    public boolean hasSameBytes(LargeValue other) {
        return Arrays.equals(
                attached(), start, start + sizeBytes(), other.attached(), other.start, other.start + other.sizeBytes());
    }

    private byte[] attached() {
        if (bytes == null) {
            throw TarnException.internal("large value of column " + columnId() + " is not attached to its row");
        }
        return bytes;
    }

    /** Returns whether two values have the same reference. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LargeValue value && Arrays.equals(reference, value.reference);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(reference);
    }

    /** Returns whether a row, which may be absent or an empty marker, has large values. */
    public static boolean isReferencedBy(byte @Nullable [] row) {
        return row != null && row.length > 0 && (row[RowFormat.WIDTH_OFFSET] & RowFormat.HAS_REFERENCES) != 0;
    }

    static boolean hasAttachments(byte[] row) {
        return row.length > 0 && (row[RowFormat.WIDTH_OFFSET] & RowFormat.HAS_ATTACHMENTS) != 0;
    }

    /** Returns the length of a row without its attachments. */
    static int attachmentsStart(byte[] row) {
        return hasAttachments(row) ? intAt(row, row.length - Integer.BYTES) : row.length;
    }

    /** Returns a row without its attachments, which is the same array if it has none. */
    public static byte[] detachAll(byte[] row) {
        if (!hasAttachments(row)) {
            return row;
        }
        byte[] detached = Arrays.copyOf(row, attachmentsStart(row));
        detached[RowFormat.WIDTH_OFFSET] &= (byte) ~RowFormat.HAS_ATTACHMENTS;
        return detached;
    }

    /** Returns a row with more attachments. The row must refer to the values, and not have them attached yet. */
    public static byte[] attachAll(byte[] row, List<LargeValue> values) {
        if (values.isEmpty()) {
            return row;
        }
        int kept = hasAttachments(row) ? row.length - Integer.BYTES : row.length;
        int length = kept + Integer.BYTES;
        for (LargeValue value : values) {
            length = Math.addExact(length, ATTACHMENT_HEADER_BYTES + value.sizeBytes());
        }
        ByteBuffer result = ByteBuffer.allocate(length).put(row, 0, kept);
        for (LargeValue value : values) {
            result.put(value.reference, 0, ATTACHMENT_HEADER_BYTES);
            result.put(value.attached(), value.start, value.sizeBytes());
        }
        result.array()[RowFormat.WIDTH_OFFSET] |= RowFormat.HAS_ATTACHMENTS;
        return result.putInt(attachmentsStart(row)).array();
    }
}
