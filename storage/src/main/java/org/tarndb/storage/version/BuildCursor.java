package org.tarndb.storage.version;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The progress of an online index build: the row key up to which the index is complete. Immutable. */
public final class BuildCursor {
    /** The position before the first row. The index is registered but has no entries. */
    public static final BuildCursor START = new BuildCursor(null);
    /** The position after all present and future rows. The index is complete. */
    public static final BuildCursor END = new BuildCursor(null);

    private final byte @Nullable [] key;

    private BuildCursor(byte @Nullable [] key) {
        this.key = key;
    }

    /** Returns a cursor that covers all rows up to and including the key. */
    public static BuildCursor at(byte[] key) {
        return new BuildCursor(key);
    }

    /** Returns whether the row key is at or before the cursor, so that the index must reflect the row. */
    public boolean covers(byte[] rowKey) {
        return this == END || (key != null && Arrays.compareUnsigned(rowKey, key) <= 0);
    }

    /** Returns whether this cursor covers fewer keys than another. */
    public boolean precedes(BuildCursor other) {
        return this != END && other != START && (other.key == null || !covers(other.key));
    }

    /** Returns the last covered key, or null for {@link #START} and {@link #END}. */
    public byte @Nullable [] key() {
        return key;
    }

    @Override
    public String toString() {
        return this == END ? "END" : key == null ? "START" : Arrays.toString(key);
    }
}
