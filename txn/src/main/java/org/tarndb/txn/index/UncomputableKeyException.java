package org.tarndb.txn.index;

import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.error.TarnException;

/**
 * Signals that an index expression failed for an existing row during an index load, for example {@code 10 / b} with
 * {@code b = 0}. Rows written after the index is registered are rejected by their statement instead.
 */
public final class UncomputableKeyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient IndexDef index;
    private final transient byte[] rowKey;
    private final TarnException reason;

    UncomputableKeyException(IndexDef index, byte[] rowKey, TarnException reason) {
        super(null, reason, false, false);
        this.index = index;
        this.rowKey = rowKey;
        this.reason = reason;
    }

    public IndexDef index() {
        return index;
    }

    public byte[] rowKey() {
        return rowKey;
    }

    public TarnException reason() {
        return reason;
    }

    /** Creates the user-facing error, with the SQLSTATE of the expression's error. */
    public static TarnException buildError(IndexEntries index, byte[] rowKey, TarnException reason) {
        if (index.isTask()) {
            return RowConversion.inRow(reason, index.table(), rowKey);
        }
        return new TarnException(
                        reason.code(), "could not create index \"" + index + "\": " + reason.primaryMessage(), reason)
                .withDetail("An index expression failed for row " + RowText.key(index.table(), rowKey) + " of table \""
                        + index.table().name() + "\".")
                .withHint("Update or delete the row and create the index again.");
    }
}
