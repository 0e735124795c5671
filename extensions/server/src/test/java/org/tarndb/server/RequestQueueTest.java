package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

class RequestQueueTest {
    /** Every wait times out at once. */
    private final RequestQueue queue = new RequestQueue(Env.system(), 6400, 0);

    private RequestQueue.Permit acquire(int bytes) {
        RequestQueue.Permit permit = queue.new Permit();
        permit.acquire(bytes, Cancellation::never);
        return permit;
    }

    private void assertTimesOut(int bytes) {
        assertEquals(
                ErrorCode.OUT_OF_MEMORY,
                assertThrows(TarnException.class, () -> acquire(bytes)).code());
    }

    @Test
    void failsAfterTimeLimitWithoutLosingCapacity() {
        RequestQueue.Permit largest = acquire(1_000_000);
        assertTimesOut(1601);
        acquire(1600);
        assertTimesOut(101);
        assertFalse(acquire(100).isHeld());
        largest.acquire(4800, Cancellation::never);
        largest.release();
        largest.release();
        acquire(4800);
        assertTimesOut(101);
    }

    @Test
    void commitExceedsCapacityAndDelaysLaterMessages() {
        RequestQueue.Permit blocked = acquire(4800);
        RequestQueue.Permit commit = queue.new Permit();
        commit.acquireAtOnce(4800);
        blocked.release();
        assertTimesOut(1601);
        commit.release();
        acquire(4800);
        acquire(1600);
    }

    @Test
    void cancellationEndsWaitWithoutLosingCapacity() {
        RequestQueue patient = new RequestQueue(Env.system(), 6400, Long.MAX_VALUE / 2);
        RequestQueue.Permit first = patient.new Permit();
        first.acquire(4000, Cancellation::never);
        Cancellation stop = new Cancellation();
        stop.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "canceled by the test"));
        RequestQueue.Permit second = patient.new Permit();
        assertThrows(TarnException.class, () -> second.acquire(4000, () -> stop));
        first.release();
        assertFalse(second.isHeld());
        first.acquire(4800, Cancellation::never);
    }

    @Test
    void grantsInOrderOfArrival() {
        RequestQueue.Permit first = acquire(4000);
        RequestQueue.Permit second = queue.new Permit();
        second.acquire(4000, () -> {
            assertTimesOut(200);
            first.release();
            return Cancellation.never();
        });
        assertTrue(second.isHeld());
    }
}
