package org.tarndb.txn.view;

import java.util.HexFormat;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;

/** An index scan that fetches the row of an entry on demand. */
final class IndexRowCursor implements RowCursor {
    private static final byte[] NONE = new byte[0];

    private final IndexEntries index;
    private final SortedStore rows;
    private final SortedStore changes;
    private final EntryCursor entries;
    private byte[] key = NONE;
    private byte[] row = NONE;

    IndexRowCursor(IndexEntries index, SortedStore rows, SortedStore changes, EntryCursor entries) {
        this.index = index;
        this.rows = rows;
        this.changes = changes;
        this.entries = entries;
    }

    @Override
    public boolean next() {
        if (!entries.next()) {
            return false;
        }
        key = entries.rowKey();
        row = NONE;
        return true;
    }

    static byte[] requireRow(byte @Nullable [] found, byte[] rowKey, Supplier<String> index) {
        if (found == null) {
            throw new TarnException(
                            ErrorCode.INDEX_CORRUPTED, index.get() + " has an entry for a row that does not exist")
                    .withDetail("The row key is " + HexFormat.of().formatHex(rowKey) + ".")
                    .withHint("Run CHECK TABLE, then rebuild the index with REINDEX.");
        }
        return found;
    }

    /** Returns the index entry of the current row. */
    byte[] entry() {
        return entries.key();
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public byte[] row() {
        if (row == NONE) {
            row = requireRow((entries.isOwn() ? changes : rows).get(key), key, () -> "index \"" + index + "\"");
        }
        return row;
    }
}
