package org.tarndb.txn.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;

/** Verifies that an {@link Error} during a lock wait leaves the lock table consistent. */
class LockErrorTest {
    private static final LockKey A = LockKey.row(1, new byte[] {'a'});

    /** An owner whose {@code hashCode} throws once, to inject an error into the wait graph. */
    private static final class FailingOwner extends LockOwner {
        private @Nullable Error nextError;

        FailingOwner(long id) {
            super(id, 0);
        }

        @Override
        public String describe() {
            return "transaction " + id();
        }

        @Override
        public int hashCode() {
            Error error = nextError;
            nextError = null;
            if (error != null) {
                throw error;
            }
            return (int) id();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }
    }

    private static final class FailingWaits implements Waits {
        private @Nullable Error nextError;

        @Override
        public boolean await(Signal signal, long deadlineNanos) {
            if (nextError != null) {
                throw nextError;
            }
            return signal.isSet();
        }
    }

    private final FailingWaits waits = new FailingWaits();
    private final LockTable locks = new LockTable(Clock.system(), waits, LockKey::toString);
    private final FailingOwner holder = new FailingOwner(1);
    private final FailingOwner waiter = new FailingOwner(2);

    /** The waiter is hashed when its wait is registered, and the holder during deadlock detection. */
    @Test
    void cleansUpAfterErrorWhileRegisteringWait() {
        for (FailingOwner failing : List.of(waiter, holder)) {
            failing.nextError = new OutOfMemoryError("test");
            assertCleansUp(failing.nextError);
        }
    }

    @Test
    void cleansUpAfterErrorWhileWaiting() {
        waits.nextError = new StackOverflowError("test");
        assertCleansUp(waits.nextError);
    }

    private void assertCleansUp(Error expected) {
        LockKey other = LockKey.table(9);
        acquire(holder, A, LockMode.EXCLUSIVE);
        acquire(waiter, other, LockMode.EXCLUSIVE);
        Error thrown = assertThrows(Error.class, () -> acquire(waiter, A, LockMode.EXCLUSIVE));
        assertSame(expected, thrown);
        assertEquals(0, locks.waitingCount());
        locks.releaseAll(waiter);
        assertTrue(locks.tryAcquire(holder, other, LockMode.EXCLUSIVE));
        locks.releaseAll(holder);
        assertFalse(locks.holds(waiter, A, LockMode.SHARE), "abandoned request was granted");
        assertEquals(0, locks.heldCount());
        assertEquals(0, locks.keyCount());
        waits.nextError = null;
    }

    private void acquire(LockOwner owner, LockKey key, LockMode mode) {
        locks.acquire(owner, key, mode, Waits.NO_DEADLINE, Cancellation.never());
    }
}
