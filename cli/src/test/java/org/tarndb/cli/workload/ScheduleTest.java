package org.tarndb.cli.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final long MILLISECOND = 1_000_000;

    @Test
    void stallDoesNotShiftFixedRateSchedule() {
        Schedule schedule = new Schedule(1_000, 0);
        assertEquals(0, schedule.next(0));
        long afterStall = 10 * MILLISECOND;
        assertEquals(9, schedule.backlog(afterStall));
        for (int write = 1; write <= 15; write++) {
            assertEquals(write * MILLISECOND, schedule.next(afterStall));
        }
        assertEquals(0, schedule.backlog(afterStall));
    }

    @Test
    void unlimitedRateStartsEachWriteImmediately() {
        Schedule schedule = new Schedule(0, 0);
        assertEquals(7, schedule.next(7));
        assertEquals(0, schedule.backlog(MILLISECOND));
    }
}
