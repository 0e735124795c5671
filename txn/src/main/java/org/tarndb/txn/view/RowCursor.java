package org.tarndb.txn.view;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.run.RowBatch;

/** An ordered cursor over the rows of a {@link TableView}. Not thread-safe. */
public interface RowCursor {
    /** Advances to the next row, or returns false at the end. */
    boolean next();

    /** Returns the row key, which must not be modified. */
    byte[] key();

    /** Returns the encoded row, which must not be modified. */
    byte[] row();

    /**
     * Reads up to {@code max} rows into the arrays.
     *
     * @param keys receives the row keys; pass null to avoid copying them
     * @return the number of rows read, which is less than {@code max} only at the end
     */
    default int read(byte @Nullable [][] keys, byte[][] rows, int max) {
        int count = 0;
        while (count < max && next()) {
            if (keys != null) {
                keys[count] = key();
            }
            rows[count] = row();
            count++;
        }
        return count;
    }

    /** Returns whether the rows may lie in columnar blocks, so that {@link #fill} is supported. */
    default boolean hasBlocks() {
        return false;
    }

    /** Adds rows to a batch until it is full, without reassembling them. Returns false at the end. */
    default boolean fill(RowBatch batch) {
        throw new UnsupportedOperationException();
    }

    /** Allows the cursor to omit rows that lie outside some ranges. */
    default void skipOutside(ColumnRanges ranges) {}

    /** Allows the cursor to return rows that have only some of their values. */
    default void project(RowReassembler.Projection projection) {}
}
