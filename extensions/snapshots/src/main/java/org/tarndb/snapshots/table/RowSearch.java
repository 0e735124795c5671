package org.tarndb.snapshots.table;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Tree;

/** A row lookup optimized for keys that arrive in nearly ascending order. */
final class RowSearch {
    /** The number of entries to scan before searching from the root. */
    private static final int MAX_SCAN = 8;

    private final Tree<byte[]> rows;
    private final Cursor<byte[]> cursor;
    private boolean isAtEntry;
    private long rank = -1;

    RowSearch(Tree<byte[]> rows) {
        this.rows = rows;
        this.cursor = rows.cursor(KeyRange.all());
        next();
    }

    private void next() {
        isAtEntry = cursor.next();
        rank++;
    }

    /** Returns the row with the key, or null. */
    byte @Nullable [] find(byte[] key) {
        for (int i = 0; i < MAX_SCAN && isAtEntry; i++) {
            int order = compareTo(key);
            if (order == 0) {
                return cursor.value();
            }
            if (order > 0) {
                break;
            }
            next();
        }
        cursor.seek(key);
        isAtEntry = cursor.next();
        rank = rows.rank(key);
        return isAtEntry && compareTo(key) == 0 ? cursor.value() : null;
    }

    private int compareTo(byte[] key) {
        return Arrays.compareUnsigned(cursor.keyBytes(), cursor.keyStart(), cursor.keyEnd(), key, 0, key.length);
    }

    /** Returns the zero-based rank of the last row found. */
    long rank() {
        return rank;
    }
}
