package org.tarndb.txn.capture;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * A row or a message of a captured commit. Rows have their large values attached.
 *
 * @param section the index of the row's section in the commit; in a note, the table ID
 * @param before the old row, or the prefix of a message
 * @param after the new row, or the content of a message
 */
@SuppressWarnings("ArrayRecordComponent") // Items are never compared.
public record CapturedItem(Kind kind, long section, byte @Nullable [] before, byte @Nullable [] after) {
    /** The kinds of items. Their order is part of the file format. */
    public enum Kind {
        /** A row that the transaction has written, possibly with its previous values. */
        WRITTEN,
        /** A row of a table that has changed as a whole, which may itself be unchanged. */
        COMPARED,
        /** An updated row that takes a unique key from another one, so that no order of updates may be valid. */
        DISPLACING,
        /** A row that the transaction has inserted and deleted again. */
        TRANSIENT,
        MESSAGE,
        NONTRANSACTIONAL_MESSAGE
    }

    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final int HAS_BEFORE = 16;
    private static final int HAS_AFTER = 32;
    private static final int SAME = 64;

    /** Writes the item, and returns its approximate size. */
    @SuppressWarnings("EnumOrdinal")
    long write(ByteWriter out) {
        boolean same = before != null && Arrays.equals(before, after);
        out.putByte((kind.ordinal() + 1)
                | (before == null ? 0 : HAS_BEFORE)
                | (same ? SAME : after == null ? 0 : HAS_AFTER));
        out.putVarint(section);
        long bytes = 4;
        if (before != null) {
            out.putBytes(before);
            bytes += before.length;
        }
        if (after != null && !same) {
            out.putBytes(after);
            bytes += after.length;
        }
        return bytes;
    }

    /** Reads an item, or returns null at the end of a chunk. */
    public static @Nullable CapturedItem read(ByteReader in) {
        int flags = in.getByte();
        if (flags == 0) {
            return null;
        }
        long section = in.getVarint();
        byte[] before = (flags & HAS_BEFORE) != 0 ? in.getBytes() : null;
        byte[] after = (flags & SAME) != 0 ? before : (flags & HAS_AFTER) != 0 ? in.getBytes() : null;
        return new CapturedItem(KINDS.get(flags % HAS_BEFORE - 1), section, before, after);
    }

    /** Returns the item as a row of {@link ChangeLog#NOTES}. */
    public byte[] toNote() {
        ByteWriter out = new ByteWriter();
        write(out);
        return ChangeLog.wrap(out.toBytes());
    }
}
