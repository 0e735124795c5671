package org.tarndb.snapshots.table;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.DataFile;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergFiles;
import org.tarndb.snapshots.parquet.IntegerColumnReader;
import org.tarndb.snapshots.parquet.ParquetTableReader;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.tree.KeyRange;

/** A forward-only cursor over the row keys of a data file that is sorted by key. Not thread-safe. */
interface KeyCursor extends AutoCloseable {
    /**
     * Advances to the first key that is at least {@code key} and returns whether it is equal. Keys must be requested in
     * ascending order.
     */
    boolean moveTo(byte[] key);

    /** Returns the position of the current row in the file. */
    long position();

    @Override
    void close();

    /**
     * Opens the cheapest cursor that the file supports.
     *
     * @param range a pruning hint; keys outside it may be skipped
     */
    static KeyCursor open(
            LiveFile file,
            KeyRange range,
            RowConverter rows,
            KeyCodec codec,
            SnapshotFiles files,
            TableProgress progress) {
        List<FileColumn> columns = rows.schema().keyColumns();
        FileColumn first = columns.get(0);
        if (first.fileType() != FileType.INTEGER && first.fileType() != FileType.BIGINT) {
            return new RowKeys(files.open(file.data(), columns, List.of(), columns), rows, progress);
        }
        if (columns.size() == 1 && ConsecutiveKeys.appliesTo(file.data(), first)) {
            return new ConsecutiveKeys(file.data(), first, codec);
        }
        ColumnPredicate predicate =
                new ColumnPredicate(first.fieldId(), first(range.from(), codec), true, first(range.to(), codec), true);
        Optional<KeyCursor> integerCursor = columns.size() > 1
                ? Optional.empty()
                : files.openIntegers(file.data(), first, predicate).map(reader -> new IntegerKeys(reader, codec));
        return integerCursor.orElseGet(
                () -> new RowKeys(files.open(file.data(), columns, List.of(predicate), columns), rows, progress));
    }

    private static @Nullable Object first(byte @Nullable [] key, KeyCodec codec) {
        return key == null ? null : codec.decode(key)[0];
    }

    /** A cursor that decodes every row and supports any key type. */
    final class RowKeys implements KeyCursor {
        private final ParquetTableReader reader;
        private final RowConverter rows;
        private final TableProgress progress;
        /** Initially empty, which sorts before every key. */
        private byte[] key = {};

        private boolean atEnd;

        private RowKeys(ParquetTableReader reader, RowConverter rows, TableProgress progress) {
            this.reader = reader;
            this.rows = rows;
            this.progress = progress;
        }

        @Override
        public boolean moveTo(byte[] target) {
            while (!atEnd) {
                int order = Arrays.compareUnsigned(key, target);
                if (order >= 0) {
                    return order == 0;
                }
                progress.check();
                atEnd = !reader.next();
                key = atEnd ? key : rows.keyOf(reader.row());
            }
            return false;
        }

        @Override
        public long position() {
            return reader.position();
        }

        @Override
        public void close() {
            reader.close();
        }
    }

    /**
     * A cursor over consecutive integer keys, such as generated IDs. It computes positions without reading the file.
     */
    final class ConsecutiveKeys implements KeyCursor {
        private final long first;
        private final long last;
        private final KeyCodec codec;
        private long target;

        private ConsecutiveKeys(DataFile file, FileColumn column, KeyCodec codec) {
            this.first = (Long) Objects.requireNonNull(IcebergFiles.bound(column, file.lowerBounds()));
            this.last = (Long) Objects.requireNonNull(IcebergFiles.bound(column, file.upperBounds()));
            this.codec = codec;
        }

        /**
         * Returns whether the keys are consecutive. Keys are unique and integer bounds are exact, so the row count
         * proves it.
         */
        static boolean appliesTo(DataFile file, FileColumn column) {
            Object low = IcebergFiles.bound(column, file.lowerBounds());
            Object high = IcebergFiles.bound(column, file.upperBounds());
            // An overflowing difference is negative and cannot match.
            return low != null && high != null && (Long) high - (Long) low == file.recordCount() - 1;
        }

        @Override
        public boolean moveTo(byte[] key) {
            target = (Long) codec.decode(key)[0];
            return target >= first && target <= last;
        }

        @Override
        public long position() {
            return target - first;
        }

        @Override
        public void close() {}
    }

    /** A cursor that searches a single integer key column. */
    final class IntegerKeys implements KeyCursor {
        private final IntegerColumnReader reader;
        private final KeyCodec codec;

        private IntegerKeys(IntegerColumnReader reader, KeyCodec codec) {
            this.reader = reader;
            this.codec = codec;
        }

        @Override
        public boolean moveTo(byte[] key) {
            long target = (Long) codec.decode(key)[0];
            return reader.seek(target) && reader.value() == target;
        }

        @Override
        public long position() {
            return reader.position();
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
