package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.version.DatabaseVersion;

class WriteDelayControlTest {
    private static final List<Long> TABLES = List.of(7L);

    private final CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, null);
    private final WriteDelayControl control = WriteDelayControl.forBackfill(pipeline);

    @Test
    void suspendedDelayFades() {
        control.increase(TABLES, 2_000, 1);
        for (long nanos : List.of(4_000, 2_000, 1_000, 500)) {
            WriteDelay delay = pipeline.writeDelays().get(0);
            assertEquals(nanos, delay.nanosPerRow());
            control.suspend();
            assertTrue(delay.lifted().isSet());
            control.resume(TABLES);
        }
        assertEquals(List.of(), pipeline.writeDelays());
    }

    @Test
    void liftedDelayIsNotResumed() {
        control.increase(TABLES, 2_000, 1);
        control.lift();
        control.resume(TABLES);
        assertEquals(List.of(), pipeline.writeDelays());
    }
}
