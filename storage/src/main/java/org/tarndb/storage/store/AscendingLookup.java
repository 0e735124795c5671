package org.tarndb.storage.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;

/** A reader for keys in ascending order, which reads each block at most once and bypasses the cache. Not thread-safe. */
public final class AscendingLookup {
    private final SortedStore store;
    private @Nullable Cursor<byte[]> cursor;
    private boolean hasEntry;

    public AscendingLookup(SortedStore store) {
        this.store = store;
    }

    /** Returns the value of a key that is not less than the previous one, or null. */
    public byte @Nullable [] get(byte[] key) {
        if (cursor == null) {
            cursor = store.uncachedCursor(new KeyRange(key, true, null, false));
            hasEntry = cursor.next();
        } else if (hasEntry && cursor.isBefore(key, false)) {
            hasEntry = cursor.skipTo(key, false);
        }
        return hasEntry && Arrays.equals(cursor.keyBytes(), cursor.keyStart(), cursor.keyEnd(), key, 0, key.length)
                ? cursor.value()
                : null;
    }
}
