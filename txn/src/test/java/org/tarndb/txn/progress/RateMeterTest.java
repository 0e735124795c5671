package org.tarndb.txn.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RateMeterTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void averagesOverRecentSamples() {
        RateMeter meter = new RateMeter();
        assertEquals(0, meter.update(0, 0));
        assertEquals(100, meter.update(200, 2 * SECOND));
        for (int i = 1; i <= 20; i++) {
            meter.update(200 + i * 1000L, (2 + i) * SECOND);
        }
        assertEquals(1000, meter.update(21_200, 23 * SECOND));
        assertEquals(0, meter.update(0, 24 * SECOND), "a lower count resets the meter");
        assertEquals(10, meter.update(10, 25 * SECOND));
    }
}
