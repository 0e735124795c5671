package org.tarndb.txn.view;

import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.LargeValues;

/**
 * One table of a {@link ReadView}, with the same thread safety. Later writes, even by the same transaction, are not
 * visible.
 */
public interface TableView {
    TableDef table();

    /** Returns the large values that the rows refer to. */
    LargeValues largeValues();

    /** Returns the row with the key, or null. */
    byte @Nullable [] get(byte[] key);

    /** Scans rows in row key order. */
    RowCursor scan(KeyRange range, boolean descending);

    /**
     * Scans rows in index order.
     *
     * @param index an active index of this table
     * @param range a range of entries, which consist of the encoded index columns followed by the row key
     */
    RowCursor scan(IndexDef index, KeyRange range, boolean descending);

    /**
     * Scans a range of an active index without fetching rows. The cursor returns the entry as its key and the included
     * columns as its row.
     */
    RowCursor scanEntries(IndexDef index, KeyRange range, boolean descending);

    /**
     * Scans the rows that a search of active inverted indexes finds, in row key order.
     *
     * @param sorters creates a sorter without values for an estimated number of row keys; the caller closes them
     */
    RowCursor search(
            IndexSearch search, boolean descending, LongFunction<EntrySorter> sorters, Runnable cancellationCheck);

    /**
     * Returns cursors whose keys include a range of an active index, in any order. They also return duplicates, and the
     * entries of deleted and replaced rows.
     */
    List<Cursor<byte[]>> scanLayers(IndexDef index, KeyRange range);

    /**
     * Divides a range of row keys, or of the entries of an index, into ascending parts of about {@code rows} rows that
     * threads can scan independently. By default, the range is its only part.
     */
    default List<KeyRange> split(@Nullable IndexDef index, KeyRange range, long rows) {
        return List.of(range);
    }

    /** Returns a view for the parts of one scan. Its cursors together fill no more of the cache than a single one. */
    default TableView forParts() {
        return this;
    }

    /** Returns the exact row count. Costs one lookup for each row that the transaction has changed. */
    long count();

    /**
     * Returns an object that two views share only if they have the same rows, or null if there is none. It lets the
     * planner reuse a sample. Records no read.
     */
    default @Nullable Object contentId() {
        return null;
    }

    /** Estimates the row count for planning, in bounded time and without recording a read. */
    default long estimate() {
        return count();
    }

    /** Estimates the number of rows that a scan of the range reads. A small write set is ignored. */
    long estimate(KeyRange range);

    /** Estimates like {@link #estimate(KeyRange)}. The write set counts only after a scan of the index. */
    long estimate(IndexDef index, KeyRange range);
}
