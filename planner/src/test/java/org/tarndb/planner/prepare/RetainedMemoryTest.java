package org.tarndb.planner.prepare;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.tarndb.planner.prepare.RetainedMemory.Footprint;
import org.tarndb.storage.error.TarnException;

class RetainedMemoryTest {
    private static final long LIMIT = 1 << 20;
    private final RetainedMemory memory = new RetainedMemory(LIMIT);
    private final RetainedMemory.Account first = memory.newAccount();
    private final RetainedMemory.Account second = memory.newAccount();

    @Test
    void countsSharedPlanOnceUntilItsLastRelease() {
        Footprint plan = new Footprint(10, new Object(), LIMIT - 20);
        first.reserve(plan);
        second.reserve(plan);
        first.release(plan);
        assertThrows(TarnException.class, () -> first.resize(0, LIMIT / 2));
        second.release(plan);
        first.resize(0, LIMIT);
    }

    @Test
    void exemptsOnlySmallSessions() {
        first.resize(0, LIMIT);
        second.resize(0, 1024);
        assertThrows(TarnException.class, () -> second.resize(1024, 1025));
    }
}
