package org.tarndb.cli.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.cli.workload.Latencies.Phase;

class LatenciesTest {
    private static final long MILLISECOND = 1_000_000;

    private final Latencies latencies = new Latencies();

    /** Sets up four phases of 100 ms each. The operation runs from 200 to 300 ms. */
    @BeforeEach
    void endPhases() {
        long end = 0;
        for (Phase phase : Phase.values()) {
            end += 100 * MILLISECOND;
            latencies.endPhase(phase, end);
        }
    }

    private void recordMillis(long scheduled, long end) {
        latencies.record(scheduled * MILLISECOND, end * MILLISECOND);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 99, WARM_UP",
        "99, 150, WARM_UP",
        "50, 250, DURING",
        "50, 350, DURING",
        "100, 199, BEFORE",
        "150, 200, DURING",
        "150, 350, DURING",
        "200, 250, DURING",
        "299, 350, DURING",
        "300, 450, AFTER"
    })
    void attributesOverlappingWritesToOperation(long scheduled, long end, Phase expected) {
        recordMillis(scheduled, end);
        assertEquals(end - scheduled, latencies.histogram(expected).getMaxValue() / MILLISECOND);
    }

    @Test
    void throughputCountsOnlyWritesCompletedInPhase() {
        recordMillis(200, 350);
        recordMillis(210, 211);
        recordMillis(220, 221);
        assertEquals(20.0, latencies.writesPerSecond(Phase.DURING));
    }

    @Test
    void timelineKeepsSlowestWritePerIntervalAndOmitsWarmUp() {
        recordMillis(50, 51);
        recordMillis(100, 102);
        recordMillis(200, 250);
        recordMillis(219, 220);
        assertEquals(Map.of(-0.1, 2.0, 0.0, 50.0), latencies.timeline());
    }
}
