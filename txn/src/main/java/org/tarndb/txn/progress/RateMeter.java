package org.tarndb.txn.progress;

/** A moving average of rows per second over roughly the last eight seconds. Not thread-safe. */
public final class RateMeter {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    /** The size of the ring buffer. Samples are at least one second apart. */
    private static final int SAMPLE_COUNT = 8;

    private final long[] nanos = new long[SAMPLE_COUNT];
    private final long[] rows = new long[SAMPLE_COUNT];
    private int count;

    /** Discards all samples. */
    public void reset() {
        count = 0;
    }

    /**
     * Records the cumulative row count. A count below the last sample resets the meter.
     *
     * @param nowNanos the current time of a monotonic clock
     * @return the rate in rows per second, or 0 if it is not known yet
     */
    public long update(long rowsRead, long nowNanos) {
        if (count == 0 || rowsRead < rows[(count - 1) % SAMPLE_COUNT]) {
            count = 0;
            addSample(rowsRead, nowNanos);
            return 0;
        }
        if (nowNanos - nanos[(count - 1) % SAMPLE_COUNT] >= NANOS_PER_SECOND) {
            addSample(rowsRead, nowNanos);
        }
        int oldest = count < SAMPLE_COUNT ? 0 : count % SAMPLE_COUNT;
        long elapsed = nowNanos - nanos[oldest];
        return elapsed <= 0 ? 0 : Math.round((rowsRead - rows[oldest]) * (double) NANOS_PER_SECOND / elapsed);
    }

    private void addSample(long rowsRead, long nowNanos) {
        nanos[count % SAMPLE_COUNT] = nowNanos;
        rows[count % SAMPLE_COUNT] = rowsRead;
        count++;
    }
}
