package org.tarndb.txn.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DurationHistogramTest {
    private final DurationHistogram histogram = new DurationHistogram();

    @Test
    void startsEmpty() {
        assertEquals(0, histogram.count());
        assertEquals(0, histogram.longestNanos());
        assertEquals(0, histogram.quantileNanos(0.99));
    }

    @Test
    void smallDurationsAreExact() {
        for (long nanos = 1; nanos <= 15; nanos++) {
            histogram.add(nanos);
        }
        for (int rank = 1; rank <= 15; rank++) {
            assertEquals(rank, histogram.quantileNanos(rank / 15.0));
        }
    }

    @Test
    void treatsNegativeDurationAsZero() {
        histogram.add(-5);
        assertEquals(1, histogram.count());
        assertEquals(0, histogram.quantileNanos(1));
    }

    @Test
    void quantilesAreAtMostAnEighthTooHigh() {
        SplittableRandom random = new SplittableRandom(1);
        long[] nanos = new long[10_000];
        for (int i = 0; i < nanos.length; i++) {
            nanos[i] = random.nextLong(1L << random.nextInt(1, 63));
            histogram.add(nanos[i]);
        }
        Arrays.sort(nanos);
        assertEquals(nanos.length, histogram.count());
        assertEquals(nanos[nanos.length - 1], histogram.longestNanos());
        assertEquals(nanos[nanos.length - 1], histogram.quantileNanos(1));
        for (int percent = 1; percent < 100; percent++) {
            double exact = nanos[(int) Math.ceil(nanos.length * percent / 100.0) - 1];
            long found = histogram.quantileNanos(percent / 100.0);
            assertTrue(found >= exact && found <= exact * 1.125, percent + " %: " + found + " for " + exact);
        }
    }
}
