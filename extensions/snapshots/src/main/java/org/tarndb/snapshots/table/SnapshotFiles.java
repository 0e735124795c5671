package org.tarndb.snapshots.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.io.CloseableIterable;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.ObjectStoreFileIO;
import org.tarndb.snapshots.iceberg.SnapshotManifests;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.snapshots.parquet.IntegerColumnReader;
import org.tarndb.snapshots.parquet.ParquetTableReader;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileColumn.Role;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** Access to the data files and delete files of a table's snapshots. Thread-safe. */
final class SnapshotFiles {
    private final ObjectStore store;
    private final ObjectStoreFileIO io;

    SnapshotFiles(ObjectStore store, ObjectStoreFileIO io) {
        this.store = store;
        this.io = io;
    }

    /** Returns the data files of a snapshot that may contain rows matching the filter. */
    List<LiveFile> list(Table table, long snapshotId, Expression filter) {
        List<ManifestFile> manifests = SnapshotManifests.of(table.snapshot(snapshotId), io);
        List<LiveFile> files = new ArrayList<>();
        try (CloseableIterable<FileScanTask> tasks = table.newScan()
                .useSnapshot(snapshotId)
                .planWith(SnapshotManifests.executorFor(manifests))
                .includeColumnStats()
                .filter(filter)
                .planFiles()) {
            tasks.forEach(task -> files.add(new LiveFile(task.file(), task.deletes())));
        } catch (IOException e) {
            throw StoreErrors.ioFailure("read manifests", table.location(), e);
        }
        return files;
    }

    /** Returns the executor for scanning the previous snapshot's manifests during a commit. */
    ExecutorService executor(@Nullable Snapshot previous) {
        return SnapshotManifests.executorFor(previous == null ? List.of() : previous.allManifests(io));
    }

    /** Reads the deleted positions of a data file. */
    BitSet deletedPositions(LiveFile file) {
        BitSet positions = new BitSet();
        for (DeleteFile deletes : file.deletes()) {
            if (deletes.content() != FileContent.POSITION_DELETES) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "equality delete file \"" + deletes.location() + "\" is not supported")
                        .withDetail("The table was modified by another program.");
            }
            addDeleted(deletes, file, positions);
        }
        return positions;
    }

    /** Reads a delete file without pruning, because corrupted statistics could otherwise resurrect a deleted row. */
    private void addDeleted(DeleteFile deletes, LiveFile file, BitSet positions) {
        long count = 0;
        List<FileColumn> columns = PositionDeletes.COLUMNS;
        try (ParquetTableReader reader = open(deletes, columns, List.of(), columns)) {
            while (reader.next()) {
                @Nullable Object[] row = reader.row();
                boolean appliesToFile = file.location().equals(row[0]);
                if (appliesToFile && row[1] instanceof Long position && position >= 0 && position < file.rows()) {
                    positions.set(Math.toIntExact(position));
                } else if (appliesToFile || row[0] == null || deletes.referencedDataFile() != null) {
                    throw StoreErrors.corrupted(
                            deletes.location(), "invalid position " + row[1] + " in " + row[0], null);
                }
                count++;
            }
        }
        if (count != deletes.recordCount()) {
            throw StoreErrors.corrupted(
                    deletes.location(), "expected " + deletes.recordCount() + " rows, found " + count, null);
        }
    }

    /**
     * Opens a data file or delete file.
     *
     * @param columns all table columns, used to resolve the predicates
     * @throws TarnException SNAPSHOT_CORRUPTED if the file is corrupted or does not match its manifest entry
     */
    ParquetTableReader open(
            ContentFile<?> file,
            List<FileColumn> projection,
            List<ColumnPredicate> predicates,
            List<FileColumn> columns) {
        ParquetTableReader reader =
                ParquetTableReader.open(file.location(), reader(file.location()), projection, predicates, columns);
        Map<Integer, Long> valueCounts = file.valueCounts();
        try {
            reader.check(file.recordCount(), valueCounts == null ? Set.of() : valueCounts.keySet());
        } catch (TarnException e) {
            reader.close();
            throw e;
        }
        return reader;
    }

    /** Opens an integer column for fast searching. Returns empty if its encoding does not allow that. */
    Optional<IntegerColumnReader> openIntegers(DataFile file, FileColumn column, ColumnPredicate range) {
        Optional<IntegerColumnReader> reader =
                IntegerColumnReader.open(file.location(), reader(file.location()), column, range);
        reader.ifPresent(columnReader -> check(columnReader, file.recordCount()));
        return reader;
    }

    private static void check(IntegerColumnReader columnReader, long rows) {
        try {
            columnReader.checkRowCount(rows);
        } catch (TarnException e) {
            columnReader.close();
            throw e;
        }
    }

    private ObjectReader reader(String location) {
        try {
            return store.open(io.key(location));
        } catch (IOException e) {
            throw StoreErrors.ioFailure("open data file", location, e);
        }
    }

    /** A data file of a snapshot and the delete files that apply to it. */
    record LiveFile(DataFile data, List<DeleteFile> deletes) {
        String location() {
            return data.location();
        }

        /** Returns the row count, including deleted rows. */
        long rows() {
            return data.recordCount();
        }
    }

    /** The schema of a position delete file, with the field IDs reserved by the Iceberg specification. */
    static final class PositionDeletes {
        static final FileColumn POSITION =
                new FileColumn(2147483545, "pos", Role.VALUE, SqlType.BIGINT, FileType.BIGINT, true);
        static final FileColumn FILE =
                new FileColumn(2147483546, "file_path", Role.VALUE, SqlType.VARCHAR, FileType.STRING, true);
        static final List<FileColumn> COLUMNS = List.of(FILE, POSITION);

        private PositionDeletes() {}
    }
}
