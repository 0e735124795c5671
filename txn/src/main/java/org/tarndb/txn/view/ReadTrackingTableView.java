package org.tarndb.txn.view;

import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.isolation.TableReads;
import org.tarndb.txn.isolation.TableReads.ScanReads;

/**
 * A table view that records reads for serializable validation. Estimates are not recorded, because they affect only
 * plans. Not thread-safe.
 */
final class ReadTrackingTableView implements TableView {
    private final VersionTableView table;
    private final TableReads reads;

    ReadTrackingTableView(VersionTableView table, TableReads reads) {
        this.table = table;
        this.reads = reads;
    }

    @Override
    public TableDef table() {
        return table.table();
    }

    @Override
    public LargeValues largeValues() {
        return table.largeValues();
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        if (table.isChanged(key)) {
            reads.addLockedRow(key);
        } else {
            reads.addRow(key);
        }
        return table.get(key);
    }

    @Override
    public RowCursor scan(KeyRange range, boolean descending) {
        RowCursor cursor = table.scan(range, descending);
        return new TrackingCursor(cursor, cursor::key, reads.scan(range, descending));
    }

    @Override
    public RowCursor scan(IndexDef index, KeyRange range, boolean descending) {
        IndexRowCursor cursor = table.scan(index, range, descending);
        return new TrackingCursor(cursor, cursor::entry, reads.scan(index.id(), range, descending));
    }

    @Override
    public RowCursor scanEntries(IndexDef index, KeyRange range, boolean descending) {
        RowCursor cursor = table.scanEntries(index, range, descending);
        return new TrackingCursor(cursor, cursor::key, reads.scan(index.id(), range, descending));
    }

    @Override
    public RowCursor search(
            IndexSearch search, boolean descending, LongFunction<EntrySorter> sorters, Runnable cancellationCheck) {
        if (search == IndexSearch.ALL) {
            return scan(KeyRange.all(), descending);
        }
        search.forEachNecessaryLeaf(
                table,
                leaf -> reads.scan(Objects.requireNonNull(leaf.index()).id(), leaf.entries(), false)
                        .markExhausted());
        return table.search(search, descending, sorters, cancellationCheck);
    }

    @Override
    public List<Cursor<byte[]>> scanLayers(IndexDef index, KeyRange range) {
        reads.scan(KeyRange.all(), false).markExhausted();
        return table.scanLayers(index, range);
    }

    @Override
    public long count() {
        reads.addAllRows();
        return table.count();
    }

    @Override
    public long estimate() {
        return table.estimate();
    }

    @Override
    public long estimate(KeyRange range) {
        return table.estimate(range);
    }

    @Override
    public long estimate(IndexDef index, KeyRange range) {
        return table.estimate(index, range);
    }

    /** A cursor that records its progress in the read set. */
    private static final class TrackingCursor implements RowCursor {
        private final RowCursor cursor;
        private final Supplier<byte[]> position;
        private final ScanReads reads;

        /** @param position supplies the current key in the scanned tree */
        TrackingCursor(RowCursor cursor, Supplier<byte[]> position, ScanReads reads) {
            this.cursor = cursor;
            this.position = position;
            this.reads = reads;
        }

        @Override
        public boolean next() {
            boolean found = cursor.next();
            recordProgress(found ? 1 : 0, 1);
            return found;
        }

        @Override
        public int read(byte @Nullable [][] keys, byte[][] rows, int max) {
            int count = cursor.read(keys, rows, max);
            recordProgress(count, max);
            return count;
        }

        @Override
        public boolean hasBlocks() {
            return cursor.hasBlocks();
        }

        @Override
        public boolean fill(RowBatch batch) {
            boolean isFull = cursor.fill(batch);
            recordProgress(isFull ? 1 : 0, 1);
            return isFull;
        }

        @Override
        public void skipOutside(ColumnRanges ranges) {
            cursor.skipOutside(ranges); // The recorded key range includes the omitted rows.
        }

        private void recordProgress(int found, int requested) {
            if (found < requested) {
                reads.markExhausted();
            } else if (found > 0) {
                reads.advanceTo(position.get());
            }
        }

        @Override
        public byte[] key() {
            return cursor.key();
        }

        @Override
        public byte[] row() {
            return cursor.row();
        }
    }
}
