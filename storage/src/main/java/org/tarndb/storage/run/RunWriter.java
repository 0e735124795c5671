package org.tarndb.storage.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;

/** A writer that splits sorted entries into runs of bounded size. Methods throw DISK_FULL or IO_ERROR. Not thread-safe. */
public final class RunWriter implements AutoCloseable {
    private final RunDirectory directory;
    private final @Nullable KeyCodec indexKey;
    private final LongSupplier targetBytes;
    private final List<Run> finished = new ArrayList<>();
    private @Nullable RunFileWriter current;
    private long currentTargetBytes;

    /**
     * Creates a writer.
     *
     * @param indexKey the codec of the key prefix to put in the Bloom filters, or null for whole keys
     * @param targetBytes returns the size at which the next run ends
     */
    public RunWriter(RunDirectory directory, @Nullable KeyCodec indexKey, LongSupplier targetBytes) {
        this.directory = directory;
        this.indexKey = indexKey;
        this.targetBytes = targetBytes;
    }

    /** Adds a value or {@link Run#TOMBSTONE} for the key {@code key[start, end)}. Keys must be strictly ascending. */
    public void add(byte[] key, int start, int end, byte[] value) {
        if (current != null && current.isFull(currentTargetBytes)) {
            endRun();
        }
        if (current == null) {
            currentTargetBytes = targetBytes.getAsLong();
            current = new RunFileWriter(directory, indexKey);
        }
        current.add(key, start, end, value);
    }

    /** Returns the approximate size of the unfinished run. */
    public long currentBytes() {
        return current == null ? 0 : current.sizeBytes();
    }

    /** Ends the current run, so that the next entry starts a new one. */
    public void endRun() {
        if (current != null) {
            finished.add(current.finish());
            current = null;
        }
    }

    /**
     * Returns the runs written since the previous call. They are forced, but the directory is not synced. From now on
     * they exist only as long as a pin or a root covers them.
     */
    public List<Run> finish() {
        endRun();
        List<Run> runs = List.copyOf(finished);
        runs.forEach(directory::register);
        finished.clear();
        directory.requestSweep();
        return runs;
    }

    /** Deletes the files that {@link #finish} has not returned. */
    @Override
    public void close() {
        finished.forEach(run -> directory.delete(run.file));
        finished.clear();
        RunFileWriter unfinished = current;
        current = null;
        if (unfinished != null) {
            unfinished.abort();
        }
    }
}
