package org.tarndb.txn.index;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;

/** Duplicate key detection and error reporting for unique indexes. */
public final class DuplicateKeys {
    private DuplicateKeys() {}

    /** Returns an entry that conflicts with the index key and belongs to another row than {@code rowKey}, or null. */
    public static byte @Nullable [] findDuplicate(SortedStore entries, IndexEntries index, byte[] key, byte[] rowKey) {
        Cursor<byte[]> cursor = index.candidates(entries, key);
        while (index.nextConflict(cursor, key)) {
            if (!Arrays.equals(index.rowKey(cursor), rowKey)) {
                return cursor.key();
            }
        }
        return null;
    }

    /** Creates the error for a write whose key conflicts with an existing key or entry. */
    public static TarnException violation(IndexEntries index, byte[] key, byte[] existing) {
        String name = index.index().name();
        if (!index.index().shape().isExclusion()) {
            return index.rejection(violation(index.table(), name, index.describe(key)));
        }
        return index.rejection(new TarnException(
                        ErrorCode.EXCLUSION_VIOLATION,
                        "conflicting key value violates exclusion constraint \"" + name + "\"")
                .withSubject(index.table().name().constraintSubject(name))
                .withDetail("Key " + index.describe(key) + " conflicts with existing key " + index.describe(existing)
                        + "."));
    }

    /** Creates the error for a write that duplicates a primary key. */
    public static TarnException primaryKeyViolation(TableDef table, byte[] rowKey) {
        return violation(table, table.primaryKeyName(), RowText.key(table, rowKey));
    }

    private static TarnException violation(TableDef table, String constraint, String key) {
        return new TarnException(
                        ErrorCode.UNIQUE_VIOLATION,
                        "duplicate key value violates unique constraint \"" + constraint + "\"")
                .withSubject(table.name().constraintSubject(constraint))
                .withDetail("Key " + key + " already exists.");
    }
}
