package org.tarndb.storage.run;

/** The data blocks that one thread reads from the runs of a directory, until it closes the counter. Not thread-safe. */
public final class BlockCounter implements AutoCloseable {
    private final RunDirectory directory;
    private final Thread reader = Thread.currentThread();
    private long cached;
    private long read;
    private long skipped;

    /** Starts counting for the current thread. */
    public BlockCounter(RunDirectory directory) {
        this.directory = directory;
        directory.counters.add(this);
    }

    static void count(RunDirectory directory, boolean isCached) {
        if (directory.counters.isEmpty()) {
            return;
        }
        for (BlockCounter counter : directory.counters) {
            if (counter.reader.equals(Thread.currentThread())) {
                counter.cached += isCached ? 1 : 0;
                counter.read += isCached ? 0 : 1;
            }
        }
    }

    static void countSkipped(RunDirectory directory) {
        for (BlockCounter counter : directory.counters) {
            if (counter.reader.equals(Thread.currentThread())) {
                counter.skipped++;
            }
        }
    }

    /** Returns the number of blocks that scans did not need, because of the ranges of their columns. */
    public long skipped() {
        return skipped;
    }

    /** Returns the number of blocks that were found in the cache. */
    public long cached() {
        return cached;
    }

    /** Returns the number of blocks that were read from files. */
    public long read() {
        return read;
    }

    @Override
    public void close() {
        directory.counters.remove(this);
    }
}
