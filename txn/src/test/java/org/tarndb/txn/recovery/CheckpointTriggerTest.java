package org.tarndb.txn.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class CheckpointTriggerTest {
    private static final long MIB = 1 << 20;

    private static void assertDueAt(long bytes, CheckpointTrigger trigger) {
        assertFalse(trigger.isDue(bytes));
        assertTrue(trigger.isDue(bytes + 1));
    }

    @Test
    void usesHalfOfCheckpointSizeWithinBounds() {
        assertDueAt(MIB, new CheckpointTrigger(64 * MIB, 0, false));
        assertDueAt(MIB, new CheckpointTrigger(64 * MIB, 2 * MIB, false));
        assertDueAt(10 * MIB, new CheckpointTrigger(64 * MIB, 20 * MIB, false));
        assertDueAt(64 * MIB, new CheckpointTrigger(64 * MIB, 1000 * MIB, false));
        assertDueAt(5, new CheckpointTrigger(5, 1000 * MIB, false));
    }

    @Test
    void postponesAfterFailureAndResetsAfterSuccess() {
        CheckpointTrigger trigger = new CheckpointTrigger(64 * MIB, 20 * MIB, false);
        trigger.onFailure(11 * MIB);
        assertDueAt(21 * MIB, trigger);
        trigger.onFailure(22 * MIB);
        assertDueAt(32 * MIB, trigger);
        trigger.onSuccess(30 * MIB);
        assertDueAt(15 * MIB, trigger);
    }

    @Test
    void postponesTheCheckpointsOfSmallDatabaseUntilItIsQuiet() {
        CheckpointTrigger trigger = new CheckpointTrigger(64 * MIB, 0, true);
        assertDueAt(16 * MIB, trigger);
        assertFalse(trigger.isDueWhenQuiet(MIB));
        assertTrue(trigger.isDueWhenQuiet(MIB + 1));
        assertDueAt(5, new CheckpointTrigger(5, 0, true));
        assertDueAt(20 * MIB, new CheckpointTrigger(64 * MIB, 40 * MIB, true));
    }
}
