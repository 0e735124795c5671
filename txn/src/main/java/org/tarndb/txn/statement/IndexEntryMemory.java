package org.tarndb.txn.statement;

import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.view.WriteSet;

/** The memory for the index entries that a commit creates in memory tables. */
public final class IndexEntryMemory {
    /** The heap size of an index entry, apart from its content. */
    private static final long INDEX_ENTRY_BYTES = 32;

    private IndexEntryMemory() {}

    /** Adds the entries to the reservation of a transaction. Throws OUT_OF_MEMORY. */
    public static void reserve(TransactionState transaction) {
        DatabaseVersion tip = transaction.context().pipeline.tip();
        Catalog catalog = transaction.views().withOwnChanges(tip.catalog());
        WriteSet rows = transaction.changes().writeSet();
        long bytes = 0;
        for (int i = 0; i < rows.tableCount(); i++) {
            TableDef table = catalog.table(rows.tableId(i));
            if (table != null && table.engine() == TableEngine.MEMORY) {
                LargeValues values = rows.baseIn(tip, table.id()).largeValues();
                for (IndexEntries index : table.entries()) {
                    bytes += entryBytes(index, values.attach(table, rows.changes(i), index::reads));
                    transaction.reserveMemory(bytes);
                }
            }
        }
    }

    private static long entryBytes(IndexEntries index, SortedStore rows) {
        long bytes = 0;
        for (Cursor<byte[]> row = rows.cursor(KeyRange.all()); row.next(); ) {
            KeyDictionary keys = index.keysIfComputable(row.value() == WriteSet.DELETED ? null : row.value());
            for (int i = 0; i < keys.size(); i++) {
                bytes += INDEX_ENTRY_BYTES
                        + keys.get(i).length
                        + row.key().length
                        + index.value(row.value(), row.key()).length;
            }
        }
        return bytes;
    }
}
