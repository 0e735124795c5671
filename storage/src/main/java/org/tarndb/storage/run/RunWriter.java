package org.tarndb.storage.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.env.HelperThread;

/**
 * A writer that splits sorted entries into runs of bounded size. It collects them in batches, which a second thread
 * encodes, compresses and writes while a processor is idle. Methods throw DISK_FULL or IO_ERROR, possibly for an
 * earlier entry, after which {@link #finish} throws the same error. Not thread-safe.
 */
public final class RunWriter implements AutoCloseable {
    /** About one time slice of background work. */
    private static final int BATCH_BYTES = 32 << 10;

    /** Enough work to be worth waking a thread. */
    private static final int HELPER_BATCH_BYTES = 1 << 20;

    private final RunDirectory directory;
    private final @Nullable KeyCodec indexKey;
    private final @Nullable ColumnBlockBuilder columns;
    private final byte[] tombstone;
    private final LongSupplier targetBytes;
    private final HelperThread helper;
    private EntryBatch batch = new EntryBatch();
    private boolean usesHelper;

    // These belong to the helper while it has a task.
    private EntryBatch submitted = new EntryBatch();
    private final PageCompressor compressor = new PageCompressor();
    private final List<Run> finished = new ArrayList<>();
    private @Nullable RunFileWriter current;
    private long currentTargetBytes;

    /** Creates a writer that stores values whole. */
    public RunWriter(RunDirectory directory, @Nullable KeyCodec indexKey, byte[] tombstone, LongSupplier targetBytes) {
        this(directory, indexKey, null, tombstone, targetBytes);
    }

    /**
     * Creates a writer.
     *
     * @param indexKey the codec of the key prefix to put in the Bloom filters, or null for whole keys
     * @param layout the layout by which to split values into columns, or null. Other values are still preserved.
     * @param tombstone the value that is written as a tombstone
     * @param targetBytes returns the size at which the next run ends
     */
    public RunWriter(
            RunDirectory directory,
            @Nullable KeyCodec indexKey,
            @Nullable RowLayout layout,
            byte[] tombstone,
            LongSupplier targetBytes) {
        this.columns = layout == null ? null : new ColumnBlockBuilder(layout);
        this.tombstone = tombstone;
        this.directory = directory;
        this.indexKey = indexKey;
        this.targetBytes = targetBytes;
        this.helper = directory.newHelper();
    }

    /**
     * Adds a value or a tombstone for the key {@code key[start, end)}. Keys must be strictly ascending. The
     * value must not be modified afterward.
     */
    public void add(byte[] key, int start, int end, byte[] value) {
        batch.add(key, start, end, value == tombstone ? Run.TOMBSTONE : value);
        if (batch.heapBytes >= (usesHelper ? HELPER_BATCH_BYTES : BATCH_BYTES)) {
            boolean isAvailable = helper.isAvailable();
            submit(usesHelper && isAvailable);
            setUsesHelper(isAvailable);
        }
    }

    /** Only one writer of a database at a time gets a helper, which bounds the threads and the large batches. */
    private void setUsesHelper(boolean wanted) {
        if (wanted && !usesHelper) {
            usesHelper = directory.helperTaken.compareAndSet(false, true);
        } else if (!wanted && usesHelper) {
            helper.stop();
            usesHelper = false;
            directory.helperTaken.set(false);
        }
    }

    private void submit(boolean inBackground) {
        helper.join();
        EntryBatch full = batch;
        batch = submitted;
        submitted = full;
        long nextTargetBytes = targetBytes.getAsLong();
        Runnable task = () -> write(full, nextTargetBytes);
        if (inBackground) {
            helper.start(task);
        } else {
            helper.run(task);
        }
    }

    private void write(EntryBatch entries, long nextTargetBytes) {
        for (int next = 0; next < entries.size; ) {
            if (current != null && current.isFull(currentTargetBytes)) {
                finishCurrent();
            }
            if (current == null) {
                currentTargetBytes = nextTargetBytes;
                current = new RunFileWriter(directory, indexKey, columns, compressor);
            }
            next = current.add(entries, next, currentTargetBytes);
        }
        entries.clear();
    }

    private void finishCurrent() {
        if (current != null) {
            finished.add(current.finish());
            current = null;
        }
    }

    /** Returns the approximate size of the unfinished run. */
    public long currentBytes() {
        submit(false);
        return current == null ? 0 : current.sizeBytes();
    }

    /** Ends the current run, so that the next entry starts a new one. */
    public void endRun() {
        submit(false);
        setUsesHelper(false);
        helper.run(this::finishCurrent);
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
        setUsesHelper(false);
        finished.forEach(run -> directory.delete(run.file));
        finished.clear();
        RunFileWriter unfinished = current;
        current = null;
        if (unfinished != null) {
            unfinished.abort();
        }
    }
}
