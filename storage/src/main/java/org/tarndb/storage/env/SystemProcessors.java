package org.tarndb.storage.env;

import com.google.errorprone.annotations.ThreadSafe;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** CPU load measured through JMX. The load is always 0 if the JVM lacks the required MXBean. */
@ThreadSafe
final class SystemProcessors implements Processors {
    static final SystemProcessors INSTANCE = new SystemProcessors();

    /** The minimum time between samples. Linux reports CPU time in steps of 10 ms. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Samples that span a longer time are discarded, because they do not reflect the current load. */
    private static final long MAX_SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private volatile long lastSampleNanos = System.nanoTime() - MAX_SAMPLE_NANOS;
    private volatile double load;

    /** Refreshed with each sample, because the JVM reads a container's limit from files. */
    private volatile int count = Runtime.getRuntime().availableProcessors();

    @GuardedBy("this")
    private long cpuTimeNanos;

    private SystemProcessors() {}

    @Override
    public int count() {
        return count;
    }

    @Override
    public double load() {
        if (System.nanoTime() - lastSampleNanos >= INTERVAL_NANOS) {
            measure();
        }
        return load;
    }

    private synchronized void measure() {
        long now = System.nanoTime();
        long elapsedNanos = now - lastSampleNanos;
        if (elapsedNanos < INTERVAL_NANOS) {
            return; // Another thread has just taken a sample.
        }
        lastSampleNanos = now;
        count = Runtime.getRuntime().availableProcessors();
        OperatingSystemMXBean bean = BeanHolder.BEAN;
        if (bean == null) {
            return;
        }
        long before = cpuTimeNanos;
        cpuTimeNanos = bean.getProcessCpuTime();
        if (elapsedNanos > MAX_SAMPLE_NANOS) {
            load = 0;
            return;
        }
        load = before < 0 || cpuTimeNanos < 0
                ? 0
                : Math.min(1, (double) (cpuTimeNanos - before) / elapsedNanos / count());
    }

    /** A holder that defers the MXBean lookup, which takes several milliseconds. */
    private static final class BeanHolder {
        static final @Nullable OperatingSystemMXBean BEAN = find();

        private static @Nullable OperatingSystemMXBean find() {
            try {
                return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            } catch (LinkageError | IllegalArgumentException e) {
                return null; // The jdk.management module is not available.
            }
        }
    }
}
