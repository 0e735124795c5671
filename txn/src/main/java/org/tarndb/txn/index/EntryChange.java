package org.tarndb.txn.index;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.version.LargeValues;

/**
 * The effect of a row change on an index.
 *
 * @param removedKey the index key of the entry to remove, or null
 * @param writtenKey the index key of the entry to write, or null
 * @param value the value of the written entry
 * @param replaces whether the written entry exists already, because only included columns have changed
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is not used.
public record EntryChange(byte @Nullable [] removedKey, byte @Nullable [] writtenKey, byte[] value, boolean replaces) {
    /**
     * Returns the change, or null if there is none.
     *
     * @param values the large values of the version that has the old row
     * @param indexed whether the index has accepted the old row, so that its expressions must not fail for that row
     * @param skipsLost whether a row with a missing large value has no entry. Salvage removes it after the replay.
     * @throws TarnException SQLSTATE class 22 if an index expression fails
     */
    public static @Nullable EntryChange of(
            IndexEntries index,
            LargeValues values,
            byte[] rowKey,
            byte @Nullable [] before,
            byte @Nullable [] after,
            boolean indexed,
            boolean skipsLost) {
        byte[] oldRow = skipsLost ? values.attachUnlessLost(index, before) : values.attachIfPresent(index, before);
        byte[] newRow = skipsLost ? values.attachUnlessLost(index, after) : values.attachIfPresent(index, after);
        byte[] oldKey = oldRow == null ? null : indexed ? index.key(oldRow) : index.keyIfComputable(oldRow);
        byte[] newKey = newRow == null ? null : index.keyForWrite(rowKey, newRow);
        if (newRow == null || newKey == null) {
            return oldKey == null ? null : new EntryChange(oldKey, null, IndexEntries.NO_VALUE, false);
        }
        if (oldRow == null || !Arrays.equals(oldKey, newKey)) {
            return new EntryChange(oldKey, newKey, index.value(newRow, rowKey), false);
        }
        return index.haveSameValue(oldRow, newRow, rowKey)
                ? null
                : new EntryChange(null, newKey, index.value(newRow, rowKey), true);
    }
}
