package org.tarndb.benchmarks.compare;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Limits the work of a cold JVM. Allocated bytes measure it, because they do not depend on the machine's load. To stay
 * within the budget, avoid Calcite's metadata, and streams in code that runs for each column, index or row. Keep what
 * follows from a table's definition with {@code TableDef.derive}, and parse stored SQL through {@code SyntaxCache}.
 */
class TestRunBudgetTest {
    /** About a fifth above the measured value, for other JDKs. This module's long class path adds about 15 MB. */
    private static final double MAX_MEGABYTES = 230;

    @Test
    void allocatesWithinBudget() throws IOException, InterruptedException {
        // With one processor, no other thread loads classes. Without C2, no allocation is optimized away.
        List<String> options = List.of("-XX:ActiveProcessorCount=1", "-XX:TieredStopAtLevel=1", "-Xmx512m");
        double megabytes =
                ColdStart.TEST_RUN.inNewJvm("jdbc:tarn:mem:budget", 0, options).megabytes();
        assertTrue(megabytes < MAX_MEGABYTES, "allocated " + megabytes + " MB");
    }
}
