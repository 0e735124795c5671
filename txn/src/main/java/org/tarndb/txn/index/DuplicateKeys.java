package org.tarndb.txn.index;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;

/** Duplicate key detection and error reporting for unique indexes. */
public final class DuplicateKeys {
    private DuplicateKeys() {}

    /** Returns the row key of a row other than {@code rowKey} that has the index key, or null. */
    public static byte @Nullable [] findDuplicate(SortedStore entries, IndexEntries index, byte[] key, byte[] rowKey) {
        Cursor<byte[]> cursor = entries.lookup(key);
        while (cursor.next()) {
            byte[] holder = index.rowKey(cursor);
            if (!Arrays.equals(holder, rowKey)) {
                return holder;
            }
        }
        return null;
    }

    /** Creates the error for a write that duplicates the unique key of the row {@code holder}. */
    public static TarnException uniqueViolation(TableDef table, IndexEntries index, byte[] key, byte[] holder) {
        return new TarnException(
                        ErrorCode.UNIQUE_VIOLATION,
                        "duplicate key value violates unique " + (index.index().constraint() ? "constraint" : "index")
                                + " \"" + index.index().name() + "\"")
                .withSubject(table.name().constraintSubject(index.index().name()))
                .withDetail("Key " + index.describe(key) + " already exists in row " + table.describeKey(holder)
                        + " of table \"" + table.name() + "\".");
    }

    /** Creates the error for a write that duplicates a primary key. */
    public static TarnException primaryKeyViolation(TableDef table, byte[] rowKey) {
        return new TarnException(
                        ErrorCode.UNIQUE_VIOLATION,
                        "duplicate key value violates unique constraint \"" + table.primaryKeyName() + "\"")
                .withSubject(table.name().constraintSubject(table.primaryKeyName()))
                .withDetail("Key " + table.describeKey(rowKey) + " already exists in table \"" + table.name() + "\".");
    }
}
