package org.tarndb.storage.store;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.Cursor;

/** A lookup of ascending keys, which scans over small gaps and seeks over large ones. Not thread-safe. */
public final class AscendingLookup {
    private static final int MAX_SCANNED = 8;

    private final Cursor<byte[]> cursor;
    private boolean started;
    private boolean positioned = true;

    public AscendingLookup(Cursor<byte[]> cursor) {
        this.cursor = cursor;
    }

    /** Returns the value for the current key of another cursor, or null. */
    public byte @Nullable [] find(Cursor<byte[]> target) {
        byte[] value = moveTo(target) ? cursor.value() : null;
        return value == Run.TOMBSTONE ? null : value;
    }

    /** Returns whether there is an entry for the current key of another cursor. Does not read its value. */
    public boolean moveTo(Cursor<byte[]> target) {
        for (int scanned = 0; positioned; scanned++) {
            int order = started ? cursor.compareKey(target) : -1;
            if (order >= 0) {
                return order == 0;
            }
            if (!started || scanned == MAX_SCANNED) {
                cursor.seek(target.key());
                started = true;
            }
            positioned = cursor.next();
        }
        return false;
    }
}
