package org.tarndb.storage.run;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.tree.Cursor;

/** A cursor that can pass on the rows of columnar blocks without reassembling them, and skip such blocks. */
public interface BlockCursor extends Cursor<byte[]> {
    /**
     * Adds the current entry to a batch that is not full, and possibly following ones. None of those is deleted or has
     * an empty value. The cursor is left on the last entry added.
     *
     * @param limit a key that the following entries must precede in scan order, or null
     */
    void addTo(RowBatch batch, byte @Nullable [] limit);

    /** Allows the cursor to omit rows that lie outside some ranges. It never returns a replaced row instead. */
    void skipOutside(ColumnRanges ranges);

    /** Allows the cursor to return rows of which only some columns are correct, and that lack their stamps and fills. */
    void project(RowReassembler.Projection projection);

    /** Returns whether the cursor may have omitted rows. */
    boolean hasSkipped();

    /** Counts the loaded blocks in a total for all cursors of one scan, which decides when they stop filling the cache. */
    void shareCacheBudget(AtomicLong scanBytes);
}
