package org.tarndb.txn.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;

/** Tests the spinning that precedes a lock wait. */
class LockSpinTest {
    private static final LockKey KEY = LockKey.table(1);

    private final TestOwner holder = new TestOwner(1);
    private final TestOwner other = new TestOwner(2);
    private int spins;
    private boolean releaseDuringSpin;

    /** Spins for two attempts, optionally releasing the lock in between. Waits time out immediately. */
    private final class OneSpin implements Waits {
        @Override
        public boolean spin(BooleanSupplier attempt) {
            spins++;
            assertFalse(attempt.getAsBoolean());
            if (releaseDuringSpin) {
                locks.releaseAll(holder);
            }
            return attempt.getAsBoolean();
        }

        @Override
        public boolean await(Signal signal, long deadlineNanos) {
            return signal.isSet();
        }
    }

    private final LockTable locks = new LockTable(Clock.system(), new OneSpin(), LockKey::toString);

    private void acquire(long timeoutNanos) {
        locks.acquire(other, KEY, LockMode.EXCLUSIVE, timeoutNanos, Cancellation.never());
    }

    @Test
    void acquiresLockReleasedDuringSpin() {
        locks.tryAcquire(holder, KEY, LockMode.EXCLUSIVE);
        releaseDuringSpin = true;
        acquire(1);
        assertTrue(locks.holds(other, KEY, LockMode.EXCLUSIVE));
        assertEquals(1, locks.heldCount());
    }

    @Test
    void waitsAfterUnsuccessfulSpin() {
        locks.tryAcquire(holder, KEY, LockMode.EXCLUSIVE);
        assertThrows(TarnException.class, () -> acquire(1));
        assertEquals(1, spins);
        assertTrue(locks.holds(holder, KEY, LockMode.EXCLUSIVE));
        assertEquals(0, locks.waitingCount());
    }

    @Test
    void doesNotSpinWithZeroTimeout() {
        locks.tryAcquire(holder, KEY, LockMode.EXCLUSIVE);
        assertThrows(TarnException.class, () -> acquire(0));
        assertEquals(0, spins);
    }
}
