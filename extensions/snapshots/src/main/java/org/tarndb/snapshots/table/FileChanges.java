package org.tarndb.snapshots.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.StructLikeSet;
import org.tarndb.snapshots.parquet.ParquetTableReader;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.table.PublishResult.Kind;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.snapshot.PublishPhase;

/**
 * The files added and removed by a table's next snapshot. Chooses between an incremental update and a full rewrite. Not
 * thread-safe.
 */
final class FileChanges {
    /** The average number of files per partition that is tolerated without compaction. */
    private static final int FILES_PER_PARTITION = 10;

    private final SourceTable source;
    private final Table iceberg;
    private final SnapshotFiles files;
    private final DataFileWriter fileWriter;
    private final LayoutWriter output;
    private final PublishOptions options;
    private final TableProgress progress;
    private final List<DataFile> removedData = new ArrayList<>();
    private final List<DeleteFile> removedDeletes = new ArrayList<>();
    private Kind kind = Kind.UNCHANGED;
    private long rowsDeleted;

    /**
     * Creates an empty set of changes.
     *
     * @param iceberg the table with the new layout applied
     * @param output the row writer, which must write to {@code fileWriter}
     */
    FileChanges(
            SourceTable source,
            Table iceberg,
            SnapshotFiles files,
            DataFileWriter fileWriter,
            LayoutWriter output,
            PublishOptions options,
            TableProgress progress) {
        this.source = source;
        this.iceberg = iceberg;
        this.files = files;
        this.fileWriter = fileWriter;
        this.output = output;
        this.options = options;
        this.progress = progress;
    }

    Kind kind() {
        return kind;
    }

    long rowsDeleted() {
        return rowsDeleted;
    }

    void addTo(RowDelta delta) {
        fileWriter.dataFiles().forEach(delta::addRows);
        fileWriter.deleteFiles().forEach(delta::addDeletes);
        removedData.forEach(delta::removeRows);
        removedDeletes.forEach(delta::removeDeletes);
    }

    /** Returns whether the table has enough small files to justify a full rewrite. */
    boolean isFragmented(List<LiveFile> published) {
        if (published.size() <= options.maxFiles()) {
            return false;
        }
        StructLikeSet partitions = StructLikeSet.create(iceberg.spec().partitionType());
        long bytes = 0;
        for (LiveFile file : published) {
            if (file.data().specId() == iceberg.spec().specId()) {
                partitions.add(file.data().partition());
            }
            bytes += file.data().fileSizeInBytes();
        }
        return published.size() > FILES_PER_PARTITION * partitions.size()
                && bytes / published.size() < options.targetFileBytes() / 4;
    }

    /** Writes all rows and removes the published files from the snapshot. */
    void replaceAll(List<LiveFile> published) {
        for (LiveFile file : published) {
            removedData.add(file.data());
            removedDeletes.addAll(file.deletes());
        }
        kind = Kind.FULL;
        output.writeAll(source.rows().size(), action -> {
            Cursor<byte[]> cursor = source.rows().cursor(KeyRange.all());
            while (cursor.next()) {
                action.accept(cursor.key(), cursor.value());
            }
        });
    }

    /** Writes the changes, or rewrites the table if too many rows changed. */
    void writeChanges(List<LiveFile> published, Changes changes) {
        if (changes.isEmpty()) {
            return;
        }
        if (changes.rowsToWrite() + changes.rowsToDelete()
                > options.rewriteShare() * source.rows().size()) {
            replaceAll(published);
            return;
        }
        kind = Kind.INCREMENTAL;
        output.writeAll(changes.rowsToWrite(), changes::forEachRowToWrite);
        progress.begin(PublishPhase.DELETING, changes.rowsToDelete());
        for (LiveFile file : published) {
            delete(file, changes);
            progress.setRowsDone(rowsDeleted);
        }
        if (rowsDeleted != changes.rowsToDelete()) {
            throw new TarnException(
                            ErrorCode.SNAPSHOT_CORRUPTED,
                            "published files at \"" + iceberg.location() + "\" do not match table \""
                                    + source.table().name() + "\"")
                    .withDetail("Found " + rowsDeleted + " of " + changes.rowsToDelete() + " changed rows.")
                    .withHint("Publish the table to another location.");
        }
    }

    private void delete(LiveFile file, Changes changes) {
        BitSet deleted = files.deletedPositions(file);
        int before = deleted.cardinality();
        changes.addDeletions(file, deleted);
        int after = deleted.cardinality();
        if (after == before) {
            return;
        }
        rowsDeleted += after - before;
        removedDeletes.addAll(file.deletes());
        if (after > options.rewriteShare() * file.rows()) {
            removedData.add(file.data());
            writeLiveRows(file, deleted);
        } else {
            fileWriter.writeDeletions(file.data(), deleted);
        }
    }

    /** Rewrites the surviving rows of a file. They are unchanged in the table and already in layout order. */
    private void writeLiveRows(LiveFile file, BitSet deleted) {
        FileSchema schema = source.converter().schema();
        try (ParquetTableReader reader = files.open(file.data(), schema.keyColumns(), List.of(), schema.columns())) {
            while (reader.next()) {
                progress.check();
                if (!deleted.get(Math.toIntExact(reader.position()))) {
                    byte[] key = source.converter().keyOf(reader.row());
                    byte[] row = source.rows().get(key);
                    if (row == null) {
                        throw new TarnException(
                                ErrorCode.SNAPSHOT_CORRUPTED,
                                "file \"" + file.location() + "\" contains unexpected row "
                                        + RowText.key(source.table(), key));
                    }
                    output.write(key, row);
                }
            }
        }
        fileWriter.endFile();
    }
}
