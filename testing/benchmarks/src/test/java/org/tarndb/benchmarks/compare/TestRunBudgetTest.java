package org.tarndb.benchmarks.compare;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Limits the work of a cold JVM. Allocated bytes measure it, because they do not depend on the machine's load. */
class TestRunBudgetTest {
    /** About a fifth above the measured value, for other JDKs. This module's long class path adds about 15 MB. */
    private static final double MAX_MEGABYTES = 230;

    @Test
    void allocatesWithinBudget() throws IOException, InterruptedException {
        // With one processor, no other thread loads classes. Without C2, no allocation is optimized away.
        List<String> options = List.of("-XX:ActiveProcessorCount=1", "-XX:TieredStopAtLevel=1", "-Xmx512m");
        double megabytes = TestRun.inNewJvm("jdbc:tarn:mem:budget", options).megabytes();
        assertTrue(megabytes < MAX_MEGABYTES, "allocated " + megabytes + " MB");
    }
}
