package org.tarndb.txn.index;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.version.LargeValues;

/**
 * The effect of a row change on an ordered index, or on one entry of an inverted index.
 *
 * @param removedKey the index key of the entry to remove, or null
 * @param writtenKey the index key of the entry to write, or null
 * @param value the value of the written entry
 * @param replaces whether the written entry exists already, because only included columns have changed
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is not used.
public record EntryChange(byte @Nullable [] removedKey, byte @Nullable [] writtenKey, byte[] value, boolean replaces) {
    /** Passes the changes to an index of any kind to an action. The parameters are those of {@link #of}. */
    public static void forEach(
            IndexEntries index,
            LargeValues values,
            byte[] rowKey,
            byte @Nullable [] before,
            byte @Nullable [] after,
            boolean indexed,
            boolean skipsLost,
            Consumer<EntryChange> action) {
        if (!index.isInverted()) {
            EntryChange change = of(index, values, rowKey, before, after, indexed, skipsLost);
            if (change != null) {
                action.accept(change);
            }
        } else if (!((indexed || !index.isComputed()) && index.haveSameInputs(before, after))) {
            byte[] oldRow = attach(index, values, before, skipsLost);
            KeyDictionary oldKeys = indexed ? index.keys(oldRow) : index.keysIfComputable(oldRow);
            KeyDictionary newKeys = index.keysForWrite(rowKey, attach(index, values, after, skipsLost));
            oldKeys.forEachNotIn(
                    newKeys, key -> action.accept(new EntryChange(key, null, IndexEntries.NO_VALUE, false)));
            newKeys.forEachNotIn(
                    oldKeys, key -> action.accept(new EntryChange(null, key, IndexEntries.NO_VALUE, false)));
        }
    }

    private static byte @Nullable [] attach(
            IndexEntries index, LargeValues values, byte @Nullable [] row, boolean skipsLost) {
        return skipsLost ? values.attachUnlessLost(index, row) : values.attachIfPresent(index, row);
    }

    /**
     * Returns the change to an ordered index, or null if there is none.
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
        byte[] oldRow = attach(index, values, before, skipsLost);
        byte[] newRow = attach(index, values, after, skipsLost);
        byte[] oldKey = oldRow == null ? null : index.oldKey(oldRow, indexed);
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
