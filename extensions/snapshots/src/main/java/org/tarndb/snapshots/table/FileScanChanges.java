package org.tarndb.snapshots.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.parquet.ParquetTableReader;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.snapshot.PublishPhase;

/**
 * Changes found by comparing every published row with the table. This is the fallback when the previous version is not
 * in memory, for example after a restart. It uses one bit per table row and one per published row.
 */
final class FileScanChanges implements Changes {
    private final SortedStore after;
    private final RowSearch search;
    private final RowConverter rows;
    private final SnapshotFiles files;
    private final TableProgress progress;
    private final List<FileColumn> columns;
    /** The positions of the key columns in a file row. */
    private final int[] keyPositions;
    /** The table rows that are already published, indexed by rank in key order. */
    private final BitSet unchanged = new BitSet();

    private final Map<String, BitSet> deletions = new HashMap<>();
    private long toDelete;

    FileScanChanges(SourceTable source, SnapshotFiles files, List<LiveFile> published, TableProgress progress) {
        this.after = source.rows();
        if (after.size() > Integer.MAX_VALUE) {
            throw new TarnException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "table with " + after.size() + " rows is too large to compare with its published files")
                    .withHint("Publish the table to another location.");
        }
        this.search = new RowSearch(after, progress);
        this.rows = source.converter();
        this.files = files;
        this.progress = progress;
        this.columns = rows.schema().columns();
        this.keyPositions = rows.schema().keyFieldIds().stream()
                .mapToInt(rows.schema()::indexOf)
                .toArray();
        progress.begin(
                PublishPhase.COMPARING,
                published.stream().mapToLong(LiveFile::rows).sum());
        published.forEach(this::compare);
    }

    private void compare(LiveFile file) {
        BitSet deleted = files.deletedPositions(file);
        BitSet newlyDeleted = new BitSet();
        try (ParquetTableReader reader = files.open(file.data(), columns, List.of(), columns)) {
            while (reader.next()) {
                progress.countRow();
                int position = Math.toIntExact(reader.position());
                if (!deleted.get(position) && !markIfUnchanged(reader.row(), file)) {
                    newlyDeleted.set(position);
                }
            }
        }
        toDelete += newlyDeleted.cardinality();
        deletions.put(file.location(), newlyDeleted);
    }

    private boolean markIfUnchanged(@Nullable Object[] published, LiveFile file) {
        @Nullable Object[] keyValues = new @Nullable Object[keyPositions.length];
        for (int i = 0; i < keyPositions.length; i++) {
            keyValues[i] = published[keyPositions[i]];
        }
        byte[] key = rows.keyOf(keyValues);
        byte[] row = search.find(key);
        if (row == null || !isSame(published, rows.convert(key, row))) {
            return false;
        }
        int rank = (int) search.rank();
        if (unchanged.get(rank)) {
            throw new TarnException(
                            ErrorCode.SNAPSHOT_CORRUPTED,
                            "duplicate row key in published file \"" + file.location() + "\"")
                    .withHint("Publish the table to another location.");
        }
        unchanged.set(rank);
        return true;
    }

    private boolean isSame(@Nullable Object[] published, @Nullable Object[] current) {
        for (int i = 0; i < current.length; i++) {
            if (!isSame(columns.get(i), published[i], current[i])) {
                return false;
            }
        }
        return true;
    }

    /** Compares values exactly, so -0.0 differs from 0.0, and 1.0 from 1.00. */
    private static boolean isSame(FileColumn column, @Nullable Object published, @Nullable Object current) {
        if (column.fileType() == FileType.FORMATTED && published != null && current != null) {
            return column.format(published).equals(column.format(current));
        }
        return Objects.deepEquals(published, current);
    }

    @Override
    public long rowsToWrite() {
        return after.size() - unchanged.cardinality();
    }

    @Override
    public long rowsToDelete() {
        return toDelete;
    }

    @Override
    public void forEachRowToWrite(BiConsumer<byte[], byte[]> action) {
        Cursor<byte[]> cursor = after.cursor(KeyRange.all());
        for (int rank = 0; cursor.next(); rank++) {
            if (!unchanged.get(rank)) {
                action.accept(cursor.key(), cursor.value());
            }
        }
    }

    @Override
    public void addDeletions(LiveFile file, BitSet deleted) {
        deleted.or(deletions.getOrDefault(file.location(), new BitSet()));
    }

    /** A row lookup optimized for keys that arrive in nearly ascending order. */
    private static final class RowSearch {
        /** The number of entries to scan before searching from the root. */
        private static final int MAX_SCAN = 8;

        /** The minimum and maximum that determine the distance between sampled keys. */
        private static final int MIN_STRIDE = 16;

        private static final int MAX_SAMPLES = 1 << 16;

        private final long stride;
        /** The keys whose rank is a multiple of the stride. A store cannot compute exact ranks. */
        private final List<byte[]> samples = new ArrayList<>();

        private final Cursor<byte[]> cursor;
        private boolean isAtEntry;
        private long rank = -1;

        RowSearch(SortedStore rows, TableProgress progress) {
            this.stride = Math.max(MIN_STRIDE, rows.size() / MAX_SAMPLES);
            Cursor<byte[]> all = rows.cursor(KeyRange.all());
            for (long i = 0; all.next(); i++) {
                if (i % stride == 0) {
                    progress.check();
                    samples.add(all.key());
                }
            }
            this.cursor = rows.cursor(KeyRange.all());
            next();
        }

        private void next() {
            isAtEntry = cursor.next();
            rank++;
        }

        /** Returns the row with the key, or null. */
        byte @Nullable [] find(byte[] key) {
            for (int i = 0; i < MAX_SCAN && isAtEntry; i++) {
                int order = compareTo(key);
                if (order == 0) {
                    return cursor.value();
                }
                if (order > 0) {
                    break;
                }
                next();
            }
            int found = Collections.binarySearch(samples, key, Arrays::compareUnsigned);
            int sample = found < 0 ? -found - 2 : found;
            if (sample < 0) {
                return null;
            }
            cursor.seek(samples.get(sample));
            rank = sample * stride - 1;
            do {
                next();
            } while (isAtEntry && compareTo(key) < 0);
            return isAtEntry && compareTo(key) == 0 ? cursor.value() : null;
        }

        private int compareTo(byte[] key) {
            return Arrays.compareUnsigned(cursor.keyBytes(), cursor.keyStart(), cursor.keyEnd(), key, 0, key.length);
        }

        /** Returns the zero-based rank of the last row found. */
        long rank() {
            return rank;
        }
    }
}
