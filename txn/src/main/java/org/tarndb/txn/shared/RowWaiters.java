package org.tarndb.txn.shared;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The statements that wait for their first row of a table. A transaction that must escalate asks them to release their
 * table locks, because it may hold those rows and would otherwise deadlock with them. Thread-safe.
 */
public final class RowWaiters {
    /**
     * A waiting statement.
     *
     * @param dismissal canceled when the statement should release its locks
     * @param gone set when it has done so, or has stopped waiting
     */
    public record Waiter(long tableId, Cancellation dismissal, Signal gone) {
        private void dismiss() {
            dismissal.cancel(new TarnException(ErrorCode.LOCK_NOT_AVAILABLE, "table is needed for a lock escalation"));
        }
    }

    @GuardedBy("this")
    private final List<Waiter> waiters = new ArrayList<>();

    @GuardedBy("this")
    private final List<Long> escalatingTables = new ArrayList<>();

    public synchronized Waiter add(long tableId) {
        Waiter waiter = new Waiter(tableId, new Cancellation(), new Signal());
        waiters.add(waiter);
        if (escalatingTables.contains(tableId)) {
            waiter.dismiss();
        }
        return waiter;
    }

    public synchronized void remove(Waiter waiter) {
        waiters.remove(waiter);
        waiter.gone.set();
    }

    /** Runs an escalation after the table's waiters have gone, and dismisses new ones until it ends. */
    public void escalate(long tableId, Waits waits, Runnable escalation) {
        List<Waiter> present;
        synchronized (this) {
            escalatingTables.add(tableId);
            present =
                    waiters.stream().filter(waiter -> waiter.tableId == tableId).toList();
        }
        try {
            present.forEach(Waiter::dismiss);
            present.forEach(waiter -> waits.awaitUninterruptibly(waiter.gone));
            escalation.run();
        } finally {
            synchronized (this) {
                escalatingTables.remove(Long.valueOf(tableId));
            }
        }
    }
}
