package org.tarndb.storage.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.sort.SpillFile;

/**
 * A temporary file for a journal record that may be larger than the heap. Methods throw DISK_FULL or IO_ERROR.
 * Thread-safe.
 */
public final class RecordSpool implements AutoCloseable {
    private final SortFiles files;

    @GuardedBy("this")
    private final List<Long> offsets = new ArrayList<>();

    @GuardedBy("this")
    private @Nullable SpillFile file;

    @GuardedBy("this")
    private long sizeBytes;

    public RecordSpool(SortFiles files) {
        this.files = files;
    }

    /** Appends a part of at most {@link JournalRecord#MAX_PART_BYTES} bytes. */
    public synchronized void add(byte[] part) {
        if (file == null) {
            file = new SpillFile(files);
        }
        offsets.add(file.append(part, 0, part.length));
        sizeBytes += part.length;
    }

    public synchronized long sizeBytes() {
        return sizeBytes;
    }

    /** Returns the parts added so far, as a record that is valid until {@link #close}. */
    public synchronized JournalRecord record() {
        return JournalRecord.ofFile(List.copyOf(offsets), sizeBytes, this::read);
    }

    private synchronized byte[] read(long offset) {
        if (file == null) {
            throw new TarnException(ErrorCode.IO_ERROR, "journal record has been discarded");
        }
        return file.read(offset);
    }

    /** Deletes the file, after which the spool is empty and can be used again. Never throws. */
    @Override
    public synchronized void close() {
        if (file != null) {
            file.close();
            file = null;
        }
        offsets.clear();
        sizeBytes = 0;
    }
}
