package org.tarndb.txn.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.ColumnRanges;
import org.tarndb.storage.codec.RowReassembler;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.BlockCursor;
import org.tarndb.storage.run.RowBatch;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.store.DeadRanges;
import org.tarndb.storage.store.KeySplitter;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.view.WriteSetIndexes.ScanState;

/** A table view over a table version and the transaction's changes to it. */
final class VersionTableView implements TableView {
    /** The number of changed rows that estimates ignore, because reading them is cheap. */
    static final int FEW_WRITES = 256;

    private final TableDef table;
    private final TableVersion version;
    private final TableWrites writes;
    private final WriteSetIndexes.Source source;
    private final boolean isOverwritten;

    /** The bytes that all cursors have loaded if this view is {@linkplain #forParts for one scan}, or else null. */
    private final @Nullable AtomicLong scanBytes;

    VersionTableView(
            TableDef table,
            TableVersion version,
            WriteSet writeSet,
            WriteSetIndexes.Source source,
            boolean isOverwritten) {
        this.isOverwritten = isOverwritten;
        this.table = table;
        this.version = version;
        this.writes = writeSet.writesOf(table.id());
        this.source = source;
        this.scanBytes = null;
    }

    private VersionTableView(VersionTableView view) {
        this.isOverwritten = view.isOverwritten;
        this.table = view.table;
        this.version = view.version;
        this.writes = view.writes;
        this.source = view.source;
        this.scanBytes = new AtomicLong();
    }

    @Override
    public TableView forParts() {
        return new VersionTableView(this);
    }

    private Cursor<byte[]> budgeted(Cursor<byte[]> cursor) {
        if (scanBytes != null && cursor instanceof BlockCursor blocks) {
            blocks.shareCacheBudget(scanBytes);
        }
        return cursor;
    }

    @Override
    public TableDef table() {
        return table;
    }

    @Override
    public LargeValues largeValues() {
        return version.largeValues();
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        byte[] changed = writes.get(key);
        return changed == null ? version.rows().get(key) : changed == WriteSet.DELETED ? null : changed;
    }

    @Override
    public RowCursor scan(KeyRange range, boolean descending) {
        Cursor<byte[]> rows = isOverwritten && range.from() == null && range.to() == null
                ? version.rows().uncachedCursor(range, descending)
                : budgeted(version.rows().cursor(range, descending));
        return writes.isEmpty()
                ? new PlainRowCursor(rows)
                : new MergingRowCursor(rows, budgeted(writes.cursor(range, descending)), descending);
    }

    /** Returns whether the transaction has written or deleted the row. */
    boolean isChanged(byte[] key) {
        return writes.get(key) != null;
    }

    @Override
    public IndexRowCursor scan(IndexDef index, KeyRange range, boolean descending) {
        return new IndexRowCursor(
                table.entries(index), version.rows(), writes.rows(), mergedEntries(index, range, descending));
    }

    @Override
    public RowCursor scanEntries(IndexDef index, KeyRange range, boolean descending) {
        return writes.isEmpty()
                ? new PlainRowCursor(entryCursor(index, range, descending))
                : mergedEntries(index, range, descending);
    }

    private EntryCursor mergedEntries(IndexDef index, KeyRange range, boolean descending) {
        IndexEntries entries = table.entries(index);
        SortedStore own = writes.isEmpty()
                ? SortedStore.empty()
                : source.writeSetIndexes().entries(entries, writes.rows(), largeValues());
        return new EntryCursor(
                entries,
                new ScanState(activeEntries(index), writes.rows()),
                version.rows(entries),
                source.writeSetIndexes(),
                entryCursor(index, range, descending),
                own.cursor(range, descending),
                descending);
    }

    @Override
    public RowCursor search(
            IndexSearch search, boolean descending, LongFunction<EntrySorter> sorters, Runnable cancellationCheck) {
        if (search == IndexSearch.ALL) {
            return scan(KeyRange.all(), descending);
        }
        Postings stored = new Postings(this::activeEntries, descending, sorters, cancellationCheck);
        Postings own = new Postings(
                index -> source.writeSetIndexes().entries(table.entries(index), writes.rows(), largeValues()),
                descending,
                sorters,
                cancellationCheck);
        return new SearchCursor(stored, stored.open(search), own.open(writes.isEmpty() ? IndexSearch.NONE : search));
    }

    @Override
    public List<Cursor<byte[]>> scanLayers(IndexDef index, KeyRange range) {
        List<Cursor<byte[]>> layers = new ArrayList<>(activeEntries(index).layerCursors(range));
        if (!writes.isEmpty()) {
            layers.addAll(source.writeSetIndexes()
                    .entries(table.entries(index), writes.rows(), largeValues())
                    .layerCursors(range));
        }
        return layers;
    }

    @Override
    public List<KeyRange> split(@Nullable IndexDef index, KeyRange range, long rows) {
        return isOverwritten // Only a scan of all keys bypasses the cache.
                ? List.of(range)
                : KeySplitter.split(
                        index == null ? List.of(version.rows(), writes.rows()) : List.of(activeEntries(index)),
                        range,
                        rows);
    }

    @Override
    public long count() {
        return version.rows().size() + writes.addedRows;
    }

    @Override
    public @Nullable Object contentId() {
        return writes.isEmpty() ? version.rows() : null;
    }

    @Override
    public long estimate() {
        return Math.max(0, count());
    }

    @Override
    public long estimate(KeyRange range) {
        if (range == KeyRange.all()) {
            return version.rows().size();
        }
        return version.rows().estimate(range)
                + (writes.size() > FEW_WRITES ? writes.rows().estimate(range) : 0);
    }

    @Override
    public long estimate(IndexDef index, KeyRange range) {
        long stored = activeEntries(index).estimate(range);
        // Only a scan starts to index the write set. If that scan was a poor choice, the next estimate reveals it.
        if (writes.size() <= FEW_WRITES || !source.writeSetIndexes().isIndexed(index)) {
            return stored;
        }
        IndexEntries entries = table.entries(index);
        return entries.fillId() != 0 // Planning must not call stored functions.
                ? stored
                : stored
                        + source.writeSetIndexes()
                                .computableEntries(entries, writes.rows(), largeValues())
                                .estimate(range);
    }

    /** Uses the Bloom filters if the range fixes every key column by equality. */
    private Cursor<byte[]> entryCursor(IndexDef index, KeyRange range, boolean descending) {
        SortedStore entries = activeEntries(index);
        byte[] key = entries.hasRuns() && !descending ? range.asPrefix() : null;
        return key != null && table.indexCodec(index).isComplete(key)
                ? entries.lookup(key)
                : budgeted(entries.cursor(range, descending));
    }

    private SortedStore activeEntries(IndexDef index) {
        IndexVersion found = version.index(index.id());
        if (found == null) {
            if (version.rows().isEmpty()) {
                return SortedStore.empty(); // This transaction created or truncated the table.
            }
            throw TarnException.internal("index " + index.name() + " is missing from the read snapshot");
        }
        if (!found.isComplete()) {
            throw TarnException.internal("index " + index.name() + " is read while it is being built");
        }
        return found.entries();
    }

    /** Merges the matches in the version, except those of changed rows, with the matches in the write set. */
    private final class SearchCursor implements RowCursor {
        private final Postings order;
        private final Postings.Stream stored;
        private final Postings.Stream own;
        private boolean hasStored = true;
        private boolean hasOwn = true;

        /** The stream that is positioned on the current row, or null before the first. */
        private Postings.@Nullable Stream current;

        SearchCursor(Postings order, Postings.Stream stored, Postings.Stream own) {
            this.order = order;
            this.stored = stored;
            this.own = own;
        }

        @Override
        public boolean next() {
            if (current != own && hasStored) {
                do {
                    hasStored = stored.advance(null);
                } while (hasStored && isChanged(stored.current));
            }
            if (current != stored && hasOwn) {
                hasOwn = own.advance(null);
            }
            current = hasOwn && (!hasStored || order.compare(own.current, stored.current) < 0) ? own : stored;
            return hasStored || hasOwn;
        }

        @Override
        public byte[] key() {
            return Objects.requireNonNull(current).current;
        }

        @Override
        public byte[] row() {
            return IndexRowCursor.requireRow(
                    (current == own ? writes.rows() : version.rows()).get(key()),
                    key(),
                    () -> "an index of table \"" + table.name() + "\"");
        }
    }

    /** A scan of a table that the transaction has not changed. */
    private static final class PlainRowCursor implements RowCursor {
        private final Cursor<byte[]> rows;

        PlainRowCursor(Cursor<byte[]> rows) {
            this.rows = rows;
        }

        @Override
        public boolean next() {
            return rows.next();
        }

        @Override
        public byte[] key() {
            return rows.key();
        }

        @Override
        public byte[] row() {
            return rows.value();
        }

        @Override
        public int read(byte @Nullable [][] keys, byte[][] into, int max) {
            return rows.read(keys, into, 0, max);
        }

        @Override
        public boolean hasBlocks() {
            return rows instanceof BlockCursor;
        }

        @Override
        public boolean fill(RowBatch batch) {
            while (batch.room() > 0) {
                if (!rows.next()) {
                    return false;
                }
                batch.add(rows, null);
            }
            return true;
        }

        @Override
        public void skipOutside(ColumnRanges ranges) {
            if (rows instanceof BlockCursor blocks) {
                blocks.skipOutside(ranges);
            }
        }

        @Override
        public void project(RowReassembler.Projection projection) {
            if (rows instanceof BlockCursor blocks) {
                blocks.project(projection);
            }
        }
    }

    /** A table scan that merges a version's rows with the write set in key order. */
    private final class MergingRowCursor implements RowCursor, DeadRanges.Scan<ScanState> {
        private final Cursor<byte[]> rows;
        private final Cursor<byte[]> changed;
        private final int direction;
        private boolean hasRow;
        private boolean hasChange;
        /** The input positioned on the current row. It is advanced by the next call to {@link #next}. */
        private Cursor<byte[]> current;

        private boolean atRow;
        private boolean atChange;

        MergingRowCursor(Cursor<byte[]> rows, Cursor<byte[]> changed, boolean descending) {
            this.rows = rows;
            this.changed = changed;
            this.direction = descending ? -1 : 1;
            this.current = rows;
            this.hasRow = rows.next();
            this.hasChange = changed.next();
        }

        @Override
        public boolean next() {
            return advance()
                    && (!isDead()
                            || source.writeSetIndexes().deadRanges(table.id()).skip(this, direction < 0));
        }

        @Override
        public boolean advance() {
            if (atRow) {
                hasRow = rows.next();
            }
            if (atChange) {
                hasChange = changed.next();
            }
            int order = !hasRow ? 1 : !hasChange ? -1 : direction * rows.compareKey(changed);
            atRow = hasRow && order <= 0;
            atChange = hasChange && order >= 0;
            current = atChange ? changed : rows;
            return atRow || atChange;
        }

        @Override
        public boolean hasBlocks() {
            return rows instanceof BlockCursor || changed instanceof BlockCursor;
        }

        @Override
        public boolean fill(RowBatch batch) {
            while (batch.room() > 0) {
                if (!next()) {
                    return false;
                }
                // The other input is at its next key, or at this one if the row is replaced.
                batch.add(current, atChange ? (hasRow ? rows.key() : null) : (hasChange ? changed.key() : null));
            }
            return true;
        }

        @Override
        public void skipOutside(ColumnRanges ranges) {
            if (rows instanceof BlockCursor blocks) {
                blocks.skipOutside(ranges);
            }
        }

        @Override
        public boolean hasSkipped() {
            return rows instanceof BlockCursor blocks && blocks.hasSkipped();
        }

        @Override
        public boolean isDead() {
            return atChange && changed.value() == WriteSet.DELETED;
        }

        @Override
        public void seek(byte[] target) {
            rows.seek(target);
            changed.seek(target);
            atRow = true;
            atChange = true;
        }

        @Override
        public ScanState state() {
            return new ScanState(version.rows(), writes.rows());
        }

        @Override
        public void verify(ScanState other, DeadRanges.Jump jump) {
            jump.stopAtChange(other.stored(), version.rows(), Objects::nonNull);
            jump.stopAtChange(other.changes(), writes.rows(), row -> row != WriteSet.DELETED);
        }

        @Override
        public byte[] key() {
            return current.key();
        }

        @Override
        public byte[] row() {
            return current.value();
        }
    }
}
