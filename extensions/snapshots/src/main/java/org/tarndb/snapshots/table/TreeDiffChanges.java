package org.tarndb.snapshots.table;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.util.StructLikeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergFiles;
import org.tarndb.snapshots.layout.FileLayout;
import org.tarndb.snapshots.layout.Partitioner;
import org.tarndb.snapshots.parquet.ParquetTableReader;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.snapshots.table.Differences.Difference;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.Collation;
import org.tarndb.txn.snapshot.PublishPhase;
import org.tarndb.txn.snapshot.RunStatus;

/**
 * Changes found by diffing two in-memory trees, in time proportional to the number of changes.
 *
 * <p>Deleted rows are located by reading the key columns of candidate files. Files in key order are merged with the
 * differences. For other files, each key is looked up in both trees.
 */
final class TreeDiffChanges implements Changes {

    private final RowConverter rows;
    private final KeyCodec codec;
    private final FileLayout layout;
    private final Partitioner partitioner;
    private final StructLikeSet changedPartitions;
    /** Set if ALTER TABLE made a deleted row undecodable, so that its partition is unknown. */
    private boolean hasUnknownPartition;

    private final SnapshotFiles files;
    private final TableProgress progress;
    private final Differences differences;
    private long toWrite;
    private long toDelete;
    /** The highest deleted key, or null if no row was deleted. */
    private byte @Nullable [] lastDeleted;

    /** Computes the changes. {@code layout} and {@code spec} describe the published files. */
    TreeDiffChanges(
            SortedStore before,
            SourceTable source,
            FileLayout layout,
            PartitionSpec spec,
            SnapshotFiles files,
            TableProgress progress) {

        this.rows = source.converter();
        this.codec = source.table().keyCodec();
        this.layout = layout;
        this.partitioner = new Partitioner(spec, rows.schema());
        this.changedPartitions = StructLikeSet.create(spec.partitionType());
        this.files = files;
        this.progress = progress;
        progress.begin(PublishPhase.COMPARING, RunStatus.UNKNOWN);
        this.differences = new Differences(before, source.rows(), source.table().layout(), progress::check);
        count();
    }

    private void count() {
        for (Iterator<Difference> iterator = differences.all(); iterator.hasNext(); ) {
            Difference difference = iterator.next();
            progress.countRow();
            toWrite += difference.after() == null ? 0 : 1;
            byte[] deleted = difference.before();
            if (deleted != null) {
                toDelete++;
                lastDeleted = difference.key();
                recordPartition(difference.key(), deleted);
            }
        }
    }

    /** Records a deleted row's partition. The set is bounded by the number of published files. */
    private void recordPartition(byte[] key, byte[] row) {
        if (!layout.isPartitioned()) {
            return;
        }
        if (rows.canRead(row)) {
            PartitionKey partition = partitioner.of(rows.convert(key, row));
            if (partition != null && !changedPartitions.contains(partition)) {
                changedPartitions.add(partition.copy());
            }
        } else {
            hasUnknownPartition = true;
        }
    }

    @Override
    public long rowsToWrite() {
        return toWrite;
    }

    @Override
    public long rowsToDelete() {
        return toDelete;
    }

    @Override
    public void forEachRowToWrite(BiConsumer<byte[], byte[]> action) {
        for (Iterator<Difference> iterator = differences.all(); iterator.hasNext(); ) {
            Difference difference = iterator.next();
            byte[] row = difference.after();
            if (row != null) {
                action.accept(difference.key(), row);
            }
        }
    }

    @Override
    public void addDeletions(LiveFile file, BitSet deleted) {
        byte[] last = lastDeleted;
        if (last == null || !mayHaveDeletions(file)) {
            return;
        }
        Iterator<Difference> inFile = differences.in(keyRange(file.data(), rows.schema(), codec));
        byte[] first = nextDeletion(inFile);
        if (first == null) {
            return;
        }
        if (layout.isInKeyOrder()) {
            try (KeyCursor keys =
                    KeyCursor.open(file, new KeyRange(first, true, last, true), rows, codec, files, progress)) {
                addInKeyOrder(keys, first, inFile, deleted);
            }
        } else {
            try (ParquetTableReader reader = files.open(
                    file.data(),
                    rows.schema().keyColumns(),
                    List.of(),
                    rows.schema().columns())) {
                addInAnyOrder(reader, deleted);
            }
        }
    }

    private boolean mayHaveDeletions(LiveFile file) {
        return !layout.isPartitioned()
                || hasUnknownPartition
                || file.data().specId() != partitioner.spec().specId()
                || changedPartitions.contains(file.data().partition());
    }

    private void addInKeyOrder(KeyCursor keys, byte[] first, Iterator<Difference> inFile, BitSet deleted) {
        for (byte[] key = first; key != null; key = nextDeletion(inFile)) {
            progress.check();
            if (keys.moveTo(key)) {
                deleted.set(Math.toIntExact(keys.position()));
            }
        }
    }

    private void addInAnyOrder(ParquetTableReader reader, BitSet deleted) {
        while (reader.next()) {
            progress.check();
            if (differences.isReplaced(rows.keyOf(reader.row()))) {
                deleted.set(Math.toIntExact(reader.position()));
            }
        }
    }

    private static byte @Nullable [] nextDeletion(Iterator<Difference> differences) {
        while (differences.hasNext()) {
            Difference difference = differences.next();
            if (difference.before() != null) {
                return difference.key();
            }
        }
        return null;
    }

    /** Returns a range that covers a file's row keys, derived from the bounds of the first key column. */
    private static KeyRange keyRange(DataFile file, FileSchema schema, KeyCodec codec) {
        FileColumn first = schema.keyColumns().get(0);
        byte[] low = boundPrefix(first, file.lowerBounds(), codec);
        byte[] high = boundPrefix(first, file.upperBounds(), codec);
        return new KeyRange(low, true, high == null ? null : KeyRange.successorOfPrefix(high), false);
    }

    private static byte @Nullable [] boundPrefix(
            FileColumn column, @Nullable Map<Integer, ByteBuffer> bounds, KeyCodec codec) {
        Object bound = IcebergFiles.bound(column, bounds);
        return bound == null || Collation.of(codec.part(0).type()).isIcu()
                ? null
                : codec.encodePrefix(new @Nullable Object[] {bound}, 1);
    }
}
