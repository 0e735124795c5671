package org.tarndb.txn.job;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A lock-free histogram of durations for one writer and any number of readers. Each power of two is split into eight
 * buckets, so quantiles are overestimated by at most 12.5%.
 */
final class DurationHistogram {
    private static final int SUB_BUCKET_BITS = 3;
    private static final int SUB_BUCKETS = 1 << SUB_BUCKET_BITS;

    private final AtomicLongArray counts = new AtomicLongArray(Long.SIZE * SUB_BUCKETS);
    private volatile long longestNanos;
    private volatile long count;

    @SuppressWarnings("NonAtomicVolatileUpdate") // There is one writer.
    void add(long nanos) {
        long duration = Math.max(0, nanos);
        int bucket = bucketOf(duration);
        counts.setRelease(bucket, counts.getPlain(bucket) + 1);
        if (duration > longestNanos) {
            longestNanos = duration;
        }
        count++;
    }

    /** Returns the longest duration, or 0 if the histogram is empty. */
    long longestNanos() {
        return longestNanos;
    }

    long count() {
        return count;
    }

    /** Returns the duration at a quantile in the range (0, 1], or 0 if the histogram is empty. */
    long quantileNanos(double quantile) {
        long rank = (long) Math.ceil(count() * quantile);
        long seen = 0;
        for (int i = 0; i < counts.length() && rank > 0; i++) {
            seen += counts.getAcquire(i);
            if (seen >= rank) {
                return Math.min(upperBound(i), longestNanos);
            }
        }
        return longestNanos;
    }

    /** Returns the bucket index: the value itself below 8, otherwise its exponent and three leading mantissa bits. */
    private static int bucketOf(long nanos) {
        if (nanos < SUB_BUCKETS) {
            return (int) nanos;
        }
        int shift = Long.SIZE - 1 - SUB_BUCKET_BITS - Long.numberOfLeadingZeros(nanos);
        return (shift << SUB_BUCKET_BITS) + (int) (nanos >>> shift);
    }

    private static long upperBound(int bucket) {
        if (bucket < 2 * SUB_BUCKETS) {
            return bucket;
        }
        int shift = (bucket >> SUB_BUCKET_BITS) - 1;
        long mantissa = bucket - ((long) shift << SUB_BUCKET_BITS);
        return ((mantissa + 1) << shift) - 1;
    }
}
