package org.tarndb.snapshots.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.PartitionKey;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.SortOrder;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.IcebergFiles;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.snapshots.parquet.FileSummary;
import org.tarndb.snapshots.parquet.ParquetOptions;
import org.tarndb.snapshots.parquet.ParquetTableWriter;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.table.SnapshotFiles.PositionDeletes;
import org.tarndb.storage.env.FileSystem;

/**
 * A writer for the data files and delete files of one table. Each file is written locally and then uploaded, so at most
 * one row group is in memory and one file is on disk. Uploads become durable before the version is claimed. Not
 * thread-safe.
 */
final class DataFileWriter implements AutoCloseable {
    private final PublishContext context;
    private final FileSystem files;
    private final PublishedTableOperations operations;
    private final PublishOptions options;
    private final List<DataFile> dataFiles = new ArrayList<>();
    private final List<DeleteFile> deleteFiles = new ArrayList<>();
    private PartitionSpec spec = PartitionSpec.unpartitioned();
    private SortOrder order = SortOrder.unsorted();
    private @Nullable PartitionKey partition;
    private @Nullable ParquetTableWriter openWriter;
    private @Nullable Path openPath;
    private long rows;
    private long bytes;

    DataFileWriter(PublishContext context, PublishedTableOperations operations) {
        this.context = context;
        this.files = context.env().files();
        this.operations = operations;
        this.options = context.options();
        files.createDirectories(options.temporaryDirectory());
    }

    List<DataFile> dataFiles() {
        return dataFiles;
    }

    List<DeleteFile> deleteFiles() {
        return deleteFiles;
    }

    long rowsWritten() {
        return rows;
    }

    long bytesWritten() {
        return bytes;
    }

    /** Returns the bytes written, including those of the open file. */
    long bytesSoFar() {
        ParquetTableWriter writer = openWriter;
        return writer == null ? bytes : bytes + writer.writtenBytes();
    }

    /** Sets the partition spec and sort order. Must be called before the first write. */
    void setLayout(PartitionSpec partitionSpec, SortOrder sortOrder) {
        spec = partitionSpec;
        order = sortOrder;
    }

    /**
     * Finishes the open file if the partition changes. Must be called before each row of a partitioned table.
     *
     * @param next null for a row that has no partition
     */
    void setPartition(@Nullable PartitionKey next) {
        if (!Objects.equals(next, partition)) {
            endFile();
            partition = next == null ? null : next.copy();
        }
    }

    /** Appends a row, starting a new file if necessary. Takes ownership of the array. */
    void write(List<FileColumn> columns, @Nullable Object[] row) {
        ParquetTableWriter writer = openWriter != null ? openWriter : begin(columns, options.parquet());
        writer.write(row);
        rows++;
        if (writer.sizeBytes() >= options.targetFileBytes()) {
            endFile();
        }
    }

    /** Finishes and uploads the open data file, if any. */
    void endFile() {
        ParquetTableWriter writer = openWriter;
        if (writer != null) {
            FileSummary summary = writer.finish();
            openWriter = null;
            PartitionSpec fileSpec = partition == null && spec.isPartitioned() ? PartitionSpec.unpartitioned() : spec;
            dataFiles.add(IcebergFiles.dataFile(summary, upload(summary, "data"), fileSpec, partition, order));
        }
    }

    /**
     * Writes and uploads a position delete file.
     *
     * @param positions all deleted positions of the data file, including those from earlier snapshots
     */
    void writeDeletions(DataFile dataFile, BitSet positions) {
        String location = dataFile.location();
        ParquetTableWriter writer =
                begin(PositionDeletes.COLUMNS, options.parquet().withConstant(PositionDeletes.FILE.name()));
        for (int position = positions.nextSetBit(0); position >= 0; position = positions.nextSetBit(position + 1)) {
            writer.write(new @Nullable Object[] {location, (long) position});
        }
        FileSummary summary = writer.finish();
        openWriter = null;
        PartitionSpec fileSpec = dataFile.specId() == spec.specId() ? spec : PartitionSpec.unpartitioned();
        deleteFiles.add(IcebergFiles.positionDeletes(summary, upload(summary, "deletes"), dataFile, fileSpec));
    }

    private ParquetTableWriter begin(List<FileColumn> columns, ParquetOptions format) {
        Path path = options.temporaryDirectory()
                .resolve("tarn-publish-" + context.env().entropy().nextUuid() + ".tmp");
        openPath = path;
        openWriter = ParquetTableWriter.create(files, path, columns, format, context.slice()::yieldIfDue);
        return openWriter;
    }

    private String upload(FileSummary summary, String kind) {
        String name = String.format(
                Locale.ROOT,
                "data/%s-%05d-%s.parquet",
                context.job().id(),
                dataFiles.size() + deleteFiles.size(),
                kind);
        String location = operations.fileLocation(name);
        try {
            operations.io().putFile(location, summary.path());
        } catch (IOException e) {
            throw StoreErrors.ioFailure("write data file", location, e);
        }
        bytes += summary.sizeBytes();
        deleteTemporary();
        return location;
    }

    private void deleteTemporary() {
        Path path = openPath;
        if (path != null) {
            openPath = null;
            if (files.exists(path)) { // the file is created only after the encodings are chosen
                files.delete(path);
            }
        }
    }

    /** Discards any unfinished file. */
    @Override
    public void close() {
        try (ParquetTableWriter writer = openWriter) {
            openWriter = null;
        } finally {
            deleteTemporary();
        }
    }
}
