package org.tarndb.txn.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.storage.testkit.Interleavings.explore;
import static org.tarndb.storage.testkit.Interleavings.inParallel;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Interleavings;

/**
 * Explores interleavings of a few owners on a few keys. Most waits have no timeout, so a lost wakeup or a missed
 * deadlock hangs the test. Counters detect violations of mutual exclusion.
 */
@Tag(Interleavings.TAG)
@Timeout(120)
class LockTableInterleavingTest {
    private static final LockKey A = LockKey.row(1, new byte[] {1});
    private static final LockKey B = LockKey.row(1, new byte[] {2});

    /** The state shared by the threads of one interleaving. */
    private static final class Scene {
        final LockTable locks = new LockTable(Clock.system(), Waits.parking(Clock.system()), LockKey::toString);
        final AtomicInteger inside = new AtomicInteger();
        final AtomicInteger readers = new AtomicInteger();
        final AtomicInteger victims = new AtomicInteger();

        void acquire(TestOwner owner, LockKey key, LockMode mode) {
            locks.acquire(owner, key, mode, Waits.NO_DEADLINE, Cancellation.never());
        }

        /** Locks the last key in mode {@code lastMode} and the others exclusively. Counts a deadlock instead of failing. */
        void work(long id, LockMode lastMode, LockKey... keys) {
            TestOwner owner = new TestOwner(id);
            try {
                for (int i = 0; i < keys.length; i++) {
                    acquire(owner, keys[i], i < keys.length - 1 ? LockMode.EXCLUSIVE : lastMode);
                }
                touch(lastMode);
            } catch (TarnException e) {
                assertEquals(ErrorCode.DEADLOCK_DETECTED, e.code());
                victims.incrementAndGet();
            } finally {
                locks.releaseAll(owner);
            }
        }

        void touch(LockMode mode) {
            if (mode == LockMode.EXCLUSIVE) {
                assertEquals(1, inside.incrementAndGet(), "conflicting holders: two writers");
                assertEquals(0, readers.get(), "conflicting holders: a writer and a reader");
                inside.decrementAndGet();
            } else {
                readers.incrementAndGet();
                assertEquals(0, inside.get(), "conflicting holders: a reader and a writer");
                readers.decrementAndGet();
            }
        }

        void assertEmpty() {
            assertEquals(0, locks.heldCount());
            assertEquals(0, locks.waitingCount());
            assertEquals(0, locks.keyCount());
        }
    }

    @Test
    void excludesWritersFromReaders() {
        explore(() -> {
            Scene fixture = new Scene();
            inParallel(
                    () -> fixture.work(1, LockMode.EXCLUSIVE, A),
                    () -> fixture.work(2, LockMode.SHARED, A),
                    () -> fixture.work(3, LockMode.EXCLUSIVE, A),
                    () -> fixture.work(4, LockMode.SHARED, A));
            assertEquals(0, fixture.victims.get(), "unexpected deadlock");
            fixture.assertEmpty();
        });
    }

    @Test
    void resolvesTwoWayDeadlock() {
        explore(() -> {
            Scene fixture = new Scene();
            inParallel(
                    () -> fixture.work(1, LockMode.EXCLUSIVE, A, B), () -> fixture.work(2, LockMode.EXCLUSIVE, B, A));
            assertTrue(fixture.victims.get() <= 1, "more than one deadlock victim");
            fixture.assertEmpty();
        });
    }

    @Test
    void resolvesThreeWayDeadlock() {
        explore(() -> {
            Scene fixture = new Scene();
            LockKey c = LockKey.table(1);
            inParallel(
                    () -> fixture.work(1, LockMode.EXCLUSIVE, A, B),
                    () -> fixture.work(2, LockMode.EXCLUSIVE, B, c),
                    () -> fixture.work(3, LockMode.EXCLUSIVE, c, A));
            assertTrue(fixture.victims.get() <= 1, "more than one deadlock victim");
            fixture.assertEmpty();
        });
    }

    /** If both hold the shared lock, the second upgrade is the victim and the first succeeds. */
    @Test
    void resolvesUpgradeDeadlock() {
        explore(() -> {
            Scene fixture = new Scene();
            Interleavings.Action upgrade = () -> {
                TestOwner owner = new TestOwner(Thread.currentThread().getId());
                fixture.acquire(owner, A, LockMode.SHARED);
                try {
                    fixture.acquire(owner, A, LockMode.EXCLUSIVE);
                    fixture.touch(LockMode.EXCLUSIVE);
                } catch (TarnException e) {
                    assertEquals(ErrorCode.DEADLOCK_DETECTED, e.code());
                    fixture.victims.incrementAndGet();
                } finally {
                    fixture.locks.releaseAll(owner);
                }
            };
            inParallel(upgrade, upgrade, () -> fixture.work(0, LockMode.EXCLUSIVE, A));
            assertTrue(fixture.victims.get() <= 1, "more than one deadlock victim");
            fixture.assertEmpty();
        });
    }

    /** The next waiter must wake up whether the canceled request was granted or withdrawn. */
    @Test
    void handlesCancellationRacingWithRelease() {
        explore(() -> {
            Scene fixture = new Scene();
            Cancellation cancellation = new Cancellation();
            inParallel(
                    () -> fixture.work(1, LockMode.EXCLUSIVE, A),
                    () -> acquireOrFail(fixture, Waits.NO_DEADLINE, cancellation, ErrorCode.QUERY_CANCELED),
                    () -> fixture.work(3, LockMode.SHARED, A),
                    () -> cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "stop")));
            fixture.assertEmpty();
        });
    }

    /** The holder keeps its shared lock until the reader finishes, so only the cancellation can wake the reader. */
    @Test
    void cancelingWriterUnblocksQueuedReader() {
        explore(() -> {
            Scene fixture = new Scene();
            TestOwner holder = new TestOwner(1);
            fixture.acquire(holder, A, LockMode.SHARED);
            Cancellation cancellation = new Cancellation();
            Signal read = new Signal();
            inParallel(
                    () -> acquireOrFail(fixture, Waits.NO_DEADLINE, cancellation, ErrorCode.QUERY_CANCELED),
                    () -> cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "stop")),
                    () -> {
                        fixture.work(3, LockMode.SHARED, A);
                        read.set();
                    },
                    () -> {
                        Waits.parking(Clock.system()).await(read, Waits.NO_DEADLINE);
                        fixture.locks.releaseAll(holder);
                    });
            fixture.assertEmpty();
        });
    }

    @Test
    void handlesTimeoutRacingWithRelease() {
        explore(() -> {
            Scene fixture = new Scene();
            inParallel(
                    () -> fixture.work(1, LockMode.EXCLUSIVE, A),
                    () -> acquireOrFail(fixture, 300_000, Cancellation.never(), ErrorCode.LOCK_TIMEOUT),
                    () -> fixture.work(3, LockMode.EXCLUSIVE, A));
            fixture.assertEmpty();
        });
    }

    private static void acquireOrFail(
            Scene fixture, long timeoutNanos, Cancellation cancellation, ErrorCode expectedError) {
        TestOwner owner = new TestOwner(2);
        try {
            fixture.locks.acquire(owner, A, LockMode.EXCLUSIVE, timeoutNanos, cancellation);
            fixture.touch(LockMode.EXCLUSIVE);
        } catch (TarnException e) {
            assertEquals(expectedError, e.code());
        } finally {
            fixture.locks.releaseAll(owner);
        }
    }
}
