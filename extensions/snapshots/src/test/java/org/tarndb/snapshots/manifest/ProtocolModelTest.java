package org.tarndb.snapshots.manifest;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.Sweep;

/** Runs {@link ProtocolModel} with many seeds. {@code -Dtarn.test.budget} multiplies their number. */
class ProtocolModelTest {
    private static final int SEEDS = Sweep.count(10, 25);

    @Test
    @Tag("both-tiers")
    void randomSchedulesPreserveHistory() {
        int crashes = 0;
        int unknown = 0;
        int failed = 0;
        int published = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            ProtocolModel model = new ProtocolModel(seed);
            try {
                model.run();
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
            crashes += model.crashes();
            unknown += model.unknown();
            failed += model.failed();
            published += model.published();
        }
        String counts =
                published + " published, " + failed + " failed, " + unknown + " unknown, " + crashes + " crashes";
        assertTrue(published > 10 * SEEDS && failed > SEEDS && 10 * unknown > SEEDS && crashes > SEEDS, counts);
    }
}
