package org.tarndb.storage.lsm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;

class WriteThrottleTest {
    @Test
    void followerOutlastsTimeoutAndFailures() {
        try (DeterministicScheduler scheduler = new DeterministicScheduler(1)) {
            AtomicInteger attempts = new AtomicInteger();
            WriteThrottle throttle = new WriteThrottle(
                    new Env(new SimulatedFileSystem(), scheduler, scheduler, scheduler, () -> 0),
                    attempts::incrementAndGet);
            throttle.update(new StorageUsage(0, 0, 0, 0, 0, 100, 0, false), 1);
            Call<?> follower = scheduler.actor("follower").call(() -> throttle.await(0, false, Cancellation.never()));
            throttle.fail(new TarnException(ErrorCode.DISK_FULL, "disk is full"));
            scheduler.advance(2 * WriteThrottle.STALL_TIMEOUT_NANOS);
            scheduler.runUntilIdle();
            assertTrue(follower.isBlocked());
            assertEquals(2, attempts.get());
            throttle.update(new StorageUsage(0, 0, 0, 0, 0, 1, 0, false), 1);
            scheduler.runUntilIdle();
            follower.result();
        }
    }
}
