package org.tarndb.storage.lsm;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The back pressure on commits when dumps or compactions fall behind. The delay grows gradually with the backlog, and
 * commits stall only when it reaches its limit. Thread-safe.
 */
public final class WriteThrottle {
    /** Far longer than any dump takes on a working disk. */
    public static final long STALL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final int SLOWDOWN_LAYERS = 12;
    private static final int STALL_LAYERS = 24;
    private static final long MIN_HEADROOM_BYTES = 512 << 10;

    /** Just below the limit, each writer is slowed to 10 MB/s. */
    private static final double MAX_DELAY_NANOS_PER_BYTE = 100;

    private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How often a stalled writer checks for cancellation. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Env env;
    private final Runnable requestWork;
    private final AtomicReference<Signal> progress = new AtomicReference<>(new Signal());
    private final LongAdder stalls = new LongAdder();
    private final LongAdder delayNanos = new LongAdder();

    /** The backlog: 0 where delays begin, and 1 where commits stall. */
    private volatile double pressure;

    private volatile @Nullable TarnException failure;

    /** Creates a throttle. {@code requestWork} asks for dumps and compactions, even if they have failed recently. */
    public WriteThrottle(Env env, Runnable requestWork) {
        this.env = env;
        this.requestWork = requestWork;
    }

    /** Returns the size of the memtables at which commits stall. */
    public static long stallBytes(long dumpThresholdBytes) {
        return dumpThresholdBytes + Math.max(dumpThresholdBytes, MIN_HEADROOM_BYTES);
    }

    public void update(StorageUsage usage, long dumpThresholdBytes) {
        double headroomUsed = (double) (usage.memtableBytes() - dumpThresholdBytes)
                / (stallBytes(dumpThresholdBytes) - dumpThresholdBytes);
        pressure = Math.max(
                2 * headroomUsed - 1,
                (double) (usage.maxLayers() - SLOWDOWN_LAYERS) / (STALL_LAYERS - SLOWDOWN_LAYERS));
        if (pressure < 1) {
            progress.getAndSet(new Signal()).set();
        }
    }

    /** Reports to the stalled writers that a dump or compaction has failed, or that the database is closed. */
    public void fail(TarnException error) {
        failure = error;
        progress.getAndSet(new Signal()).set();
    }

    public boolean isActive() {
        return pressure > 0;
    }

    /** Returns the number of commits that have stalled. */
    public long stalls() {
        return stalls.sum();
    }

    /** Returns the total time for which commits were delayed or stalled. */
    public long delayNanos() {
        return delayNanos.sum();
    }

    /**
     * Delays a commit in proportion to its size, and waits while the backlog is at its limit.
     *
     * @param mayFail false to wait indefinitely, even if dumps fail
     * @throws TarnException the error of a failed dump or compaction, OUT_OF_MEMORY after {@link #STALL_TIMEOUT_NANOS},
     *     DATABASE_CLOSED or the cancellation error
     */
    public void await(long bytes, boolean mayFail, Cancellation cancellation) {
        double current = pressure;
        if (current <= 0) {
            return;
        }
        long startNanos = env.clock().nanoTime();
        try {
            if (current < 1) {
                pause(new Signal(), Math.min(MAX_DELAY_NANOS, (long)
                        (current * current * MAX_DELAY_NANOS_PER_BYTE * bytes)));
            } else {
                stalls.increment();
                stall(startNanos, mayFail, cancellation);
            }
        } finally {
            delayNanos.add(env.clock().nanoTime() - startNanos);
        }
    }

    private void stall(long startNanos, boolean mayFail, Cancellation cancellation) {
        TarnException earlier = failure;
        long retryNanos = startNanos;
        for (Signal next = progress.get(); pressure >= 1; next = progress.get()) {
            cancellation.throwIfCancelled();
            TarnException error = failure;
            if (error != null && (error.code() == ErrorCode.DATABASE_CLOSED || (mayFail && error != earlier))) {
                throw error.wrap(error.code(), "could not write table data: " + error.primaryMessage());
            }
            long now = env.clock().nanoTime();
            if (mayFail && now - startNanos > STALL_TIMEOUT_NANOS) {
                throw new TarnException(
                                ErrorCode.OUT_OF_MEMORY, "timed out waiting for table data to be written to disk")
                        .withHint("Check the disk, and retry the transaction.");
            }
            if (now - retryNanos >= 0) {
                retryNanos = now + RETRY_NANOS;
                requestWork.run();
            }
            pause(Objects.requireNonNull(next), POLL_NANOS);
        }
    }

    private void pause(Signal signal, long nanos) {
        env.waits().awaitUninterruptibly(signal, env.clock().deadlineAfter(nanos));
    }
}
