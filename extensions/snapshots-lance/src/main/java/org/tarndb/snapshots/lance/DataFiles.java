package org.tarndb.snapshots.lance;

import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.c.ArrowArrayStream;
import org.apache.arrow.c.Data;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;
import org.lance.Fragment;
import org.lance.FragmentMetadata;
import org.lance.WriteParams.WriteMode;
import org.lance.fragment.DataFile;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.TarnException;

/** The Lance data files of one export, written before any dataset version refers to them. Not thread-safe. */
final class DataFiles {
    private final FileSystem files;
    private final DatasetLocation location;
    private @Nullable List<FragmentMetadata> fragments;

    DataFiles(FileSystem files, DatasetLocation location) {
        this.files = files;
        this.location = location;
    }

    /** Writes the files on the first call. The commit syncs them. */
    List<FragmentMetadata> write(BufferAllocator allocator, RowBatches rows, boolean isEmpty) {
        List<FragmentMetadata> written = fragments;
        if (written == null) {
            written = isEmpty ? List.of() : writeRows(allocator, rows);
            fragments = written;
        }
        return written;
    }

    private List<FragmentMetadata> writeRows(BufferAllocator allocator, RowBatches rows) {
        try (ArrowArrayStream stream = ArrowArrayStream.allocateNew(allocator)) {
            Data.exportArrayStream(allocator, rows, stream);
            return Fragment.write()
                    .datasetUri(location.uri())
                    .allocator(allocator)
                    .data(stream)
                    .mode(WriteMode.OVERWRITE)
                    .execute();
        } catch (Exception e) { // Native code throws undeclared checked exceptions.
            RuntimeException cause = rows.failure();
            if (cause != null) {
                cause.addSuppressed(e);
                throw cause;
            }
            throw e;
        }
    }

    private List<DataFile> dataFiles() {
        List<DataFile> all = new ArrayList<>();
        if (fragments != null) {
            fragments.forEach(fragment -> all.addAll(fragment.getFiles()));
        }
        return all;
    }

    int count() {
        return dataFiles().size();
    }

    long sizeBytes() {
        long bytes = 0;
        for (DataFile file : dataFiles()) {
            Long size = file.getFileSizeBytes();
            bytes += size == null ? 0 : size;
        }
        return bytes;
    }

    void discard() {
        for (DataFile file : dataFiles()) {
            try {
                files.delete(location.dataFile(file.getPath()));
            } catch (TarnException e) {
                // No version refers to the file, so Lance's cleanup removes it later.
            }
        }
    }
}
