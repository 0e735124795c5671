package org.tarndb.txn.capture;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * One thing that a statement has done to a published table, or a message.
 *
 * @param before the old row, or the prefix of a message
 * @param after the new row, or the content of a message
 * @param values the large values that readers need and that are not attached to these rows
 */
@SuppressWarnings("ArrayRecordComponent") // Operations are never compared.
public record Operation(
        Kind kind, long tableId, byte @Nullable [] before, byte @Nullable [] after, List<Value> values) {
    /** The kinds of operations. Their order is part of the file format. */
    public enum Kind {
        INSERT,
        UPDATE,
        DELETE,
        /** The deletion of a row that the transaction has inserted, and that conflicts with no committed row. */
        DELETE_TRANSIENT,
        /** The first half of an update to a key that another row still has. */
        VACATE,
        /** The second half, which follows once the statement has freed that key. */
        SETTLE,
        TRUNCATE,
        MESSAGE,
        NONTRANSACTIONAL_MESSAGE,
        /** The deletion of a row that the transaction has inserted, and that may have a key of a committed row. */
        DELETE_CONFLICTING,
        /** The point before which the table's inserted rows may lie outside its partition bound. */
        ATTACH
    }

    /** The bytes of a large value. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Value(int columnId, byte[] bytes) {}

    /** The size from which an array is stored as it is, in an entry of its own, instead of being copied to a chunk. */
    static final int MIN_SHARED_BYTES = 32 << 10;

    private static final List<Kind> KINDS = List.of(Kind.values());

    public static Operation truncation(long tableId) {
        return new Operation(Kind.TRUNCATE, tableId, null, null, List.of());
    }

    public static Operation attachment(long tableId) {
        return new Operation(Kind.ATTACH, tableId, null, null, List.of());
    }

    public static Operation message(boolean transactional, byte[] prefix, byte[] content) {
        return new Operation(
                transactional ? Kind.MESSAGE : Kind.NONTRANSACTIONAL_MESSAGE, 0, prefix, content, List.of());
    }

    public boolean isMessage() {
        return kind == Kind.MESSAGE || kind == Kind.NONTRANSACTIONAL_MESSAGE;
    }

    /** Returns a large value of one of the rows with its bytes, or null if they were not recorded. */
    public @Nullable LargeValue find(LargeValue value) {
        LargeValue found = value.isAttached() ? value : null;
        for (int i = 0; found == null && i < values.size(); i++) {
            found = values.get(i).columnId == value.columnId() ? value.attach(values.get(i).bytes) : null;
        }
        return found;
    }

    /** Returns the approximate encoded size. */
    long sizeBytes() {
        long bytes = 8 + length(before) + length(after);
        for (int i = 0; i < values.size(); i++) {
            bytes += values.get(i).bytes.length;
        }
        return bytes;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Writes the operation, and adds its large arrays to a list. */
    @SuppressWarnings("EnumOrdinal")
    void write(ByteWriter out, List<byte[]> shared) {
        out.putByte(kind.ordinal() + 1).putVarint(tableId);
        write(out, before, shared);
        write(out, after, shared);
        out.putVarint(values.size());
        for (int i = 0; i < values.size(); i++) {
            write(out.putVarint(values.get(i).columnId), values.get(i).bytes, shared);
        }
    }

    private static void write(ByteWriter out, byte @Nullable [] bytes, List<byte[]> shared) {
        if (bytes == null) {
            out.putVarint(0);
        } else if (bytes.length < MIN_SHARED_BYTES) {
            out.putVarint(1).putBytes(bytes);
        } else {
            shared.add(bytes);
            out.putVarint(1L + shared.size());
        }
    }

    /**
     * Reads an operation, or returns null at the end of a chunk.
     *
     * @param shared returns the chunk's large array with a number, starting at 1
     */
    public static @Nullable Operation read(ByteReader in, IntFunction<byte[]> shared) {
        int kind = in.getByte();
        if (kind == 0) {
            return null;
        }
        if (kind < 0 || kind > KINDS.size()) {
            throw in.unsupportedError("operation kind " + kind);
        }
        long tableId = in.getVarint();
        byte[] before = readArray(in, shared);
        byte[] after = readArray(in, shared);
        int count = in.getCount();
        List<Value> values = count == 0 ? List.of() : new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(new Value(in.getInt(), Objects.requireNonNull(readArray(in, shared))));
        }
        return new Operation(KINDS.get(kind - 1), tableId, before, after, values);
    }

    private static byte @Nullable [] readArray(ByteReader in, IntFunction<byte[]> shared) {
        int place = in.getInt();
        return place == 0 ? null : place == 1 ? in.getBytes() : shared.apply(place - 1);
    }
}
