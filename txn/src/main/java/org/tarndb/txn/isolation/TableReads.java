package org.tarndb.txn.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;

/** The part of a {@link ReadSet} for one table. Not thread-safe. */
public final class TableReads {
    /** The ranges read from an index. They also cover the rows that the entries point to. */
    record IndexReads(long indexId, RangeSet entries) {}

    private final ReadSet reads;
    private final long tableId;
    private final TableVersion table;
    private final RangeSet rows;
    private final List<IndexReads> indexes = new ArrayList<>(1);

    TableReads(ReadSet reads, long tableId, TableVersion table) {
        this.reads = reads;
        this.tableId = tableId;
        this.table = table;
        this.rows = new RangeSet(table.rows());
    }

    long tableId() {
        return tableId;
    }

    /** Records a lookup by row key, whether or not the row exists. */
    public void addRow(byte[] key) {
        if (reads.isOpen()) {
            rows.add(key);
        }
    }

    /** Records a lookup of a row that the transaction has changed. */
    public void addLockedRow(byte[] key) {
        if (reads.isOpen()) {
            Objects.requireNonNull(reads.forLockedRead().table(tableId)).addRow(key);
        }
    }

    /** Records a read of the whole table, such as a row count. */
    public void addAllRows() {
        if (reads.isOpen()) {
            rows.add(KeyRange.all());
        }
    }

    void addAll(TableReads other) {
        other.rows.toList().forEach(rows::add);
        for (IndexReads index : other.indexes) {
            index.entries
                    .toList()
                    .forEach(range -> scan(index.indexId, range, false).markExhausted());
        }
    }

    /** Starts tracking a table scan. */
    public ScanReads scan(KeyRange range, boolean descending) {
        return new ScanReads(reads, rows, range, descending);
    }

    /** Starts tracking an index scan. */
    public ScanReads scan(long indexId, KeyRange range, boolean descending) {
        IndexVersion index = table.index(indexId);
        if (index == null) {
            addAllRows(); // Other commits have no entries in the transaction's own index.
            return new ScanReads(reads, new RangeSet(SortedStore.empty()), range, descending);
        }
        return new ScanReads(reads, entriesOf(indexId, index.entries()), range, descending);
    }

    private RangeSet entriesOf(long indexId, SortedStore entries) {
        for (IndexReads index : indexes) {
            if (index.indexId == indexId) {
                return index.entries;
            }
        }
        IndexReads added = new IndexReads(indexId, new RangeSet(entries));
        indexes.add(added);
        return added.entries;
    }

    RangeSet rows() {
        return rows;
    }

    List<IndexReads> indexes() {
        return indexes;
    }

    /**
     * The part of a range that a scan has consumed. A query that stops early conflicts only with changes up to its last
     * key. Not thread-safe.
     */
    public static final class ScanReads {
        private final ReadSet reads;
        private final RangeSet ranges;
        private final KeyRange range;
        private final boolean descending;
        private byte @Nullable [] lastKey;
        private boolean exhausted;
        /** Whether this scan is registered with the read set as having unrecorded progress. */
        private boolean registered;

        ScanReads(ReadSet reads, RangeSet ranges, KeyRange range, boolean descending) {
            this.reads = reads;
            this.ranges = ranges;
            this.range = range;
            this.descending = descending;
        }

        /** Records that the scan has consumed the range up to and including the key. */
        public void advanceTo(byte[] key) {
            lastKey = key;
            if (!registered) {
                registered = reads.registerScan(this);
            }
        }

        /** Records that the scan has consumed the whole range. */
        public void markExhausted() {
            exhausted = true;
            if (!registered) {
                registered = reads.registerScan(this);
            }
        }

        /** Adds the consumed range to the read set. The scan may continue afterward. */
        void flush() {
            byte[] key = lastKey;
            if (exhausted) {
                ranges.add(range);
            } else if (key != null) {
                ranges.add(
                        descending
                                ? new KeyRange(key, true, range.to(), range.toInclusive())
                                : new KeyRange(range.from(), range.fromInclusive(), key, true));
            }
            registered = false;
        }
    }
}
