package org.tarndb.txn.shared;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.ddl.CatalogChange.ChangeSlot;
import org.tarndb.txn.ddl.CatalogChange.ForgetMigrations;

/**
 * The limits on the tables that slots and restore points retain. Their size depends on a node's dumps and compactions, so
 * only the leader measures it, and invalidates a slot or releases a restore point with a commit. Thread-safe; a race
 * only repeats a measurement.
 */
final class RetentionLimit {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int PAUSE_FACTOR = 200;
    private static final int CHANGED_PAUSE_FACTOR = 20;
    private static final long MIN_PAUSING_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_SLEEP_NANOS = TimeUnit.HOURS.toNanos(1);

    private final CommitPipeline pipeline;
    private final StoreManager stores;
    private final Clock clock;

    /** The catalog at the last measurement. Retaining a table changes the catalog. */
    private volatile WeakReference<Catalog> measured = new WeakReference<>(null);

    /** Whether restore points have been released since the last call of {@link #takeReleased}. */
    private final AtomicBoolean released = new AtomicBoolean();

    private volatile boolean retainsTables;
    private volatile long dueNanos;

    /** The time before which even a new catalog does not repeat the measurement of the restore points' space. */
    private volatile long pauseEndNanos;

    private volatile boolean isSpacePostponed;

    /** The time before which a batch does not repeat that measurement, and whether it applied to the last one. */
    private volatile long batchPauseEndNanos;

    private volatile boolean isInLoop;

    RetentionLimit(CommitPipeline pipeline, StoreManager stores, Clock clock) {
        this.pipeline = pipeline;
        this.stores = stores;
        this.clock = clock;
        this.pauseEndNanos = clock.nanoTime();
        this.batchPauseEndNanos = pauseEndNanos;
    }

    /** Invalidates the slots and releases the restore points that retain too much, if a measurement is due. */
    void enforce() {
        Catalog catalog = pipeline.tip().catalog();
        if (!catalog.streams().capturing() && catalog.restorePoints().isEmpty()) {
            return;
        }
        if ((!measured.refersTo(catalog) || (retainsTables && clock.nanoTime() - dueNanos >= 0))
                && pipeline.writeError() == null) {
            measure();
        }
    }

    /** Returns whether restore points have been released since the previous call. Batches report it once a second. */
    boolean takeReleased() {
        return (!isInLoop || clock.nanoTime() - batchPauseEndNanos >= 0) && released.get() && released.getAndSet(false);
    }

    /** Returns the time at which {@link #enforce} must run even without a commit, or {@link Waits#NO_DEADLINE}. */
    long deadlineNanos() {
        Catalog catalog = pipeline.tip().catalog();
        if (catalog.restorePoints().isEmpty()) {
            return Waits.NO_DEADLINE;
        }
        long micros = isSpacePostponed
                ? 0
                : RestorePoints.untilMicros(catalog.restorePoints().get(0), catalog) - DateTimes.toMicros(clock.now());
        // The monotonic clock may stand still while the machine is suspended.
        return clock.deadlineAfter(
                Math.max(INTERVAL_NANOS, Math.min(TimeUnit.MICROSECONDS.toNanos(micros), MAX_SLEEP_NANOS)));
    }

    private void measure() {
        long startNanos = clock.nanoTime();
        try (Pin pin = stores.pin()) {
            DatabaseVersion tip = pipeline.tip();
            List<RestorePoint> points = tip.catalog().restorePoints();
            RestorePoint newest = points.isEmpty() ? null : points.get(points.size() - 1);
            isInLoop = newest != null
                    && newest.loss() == RestorePoint.Loss.FEW_ROWS
                    && startNanos - batchPauseEndNanos < 0;
            boolean measuresSpace = !isInLoop && startNanos - pauseEndNanos >= 0;
            isSpacePostponed = !measuresSpace;
            if (measuresSpace) { // Otherwise each writer that appends to a key log meanwhile would repeat it.
                pauseEndNanos = clock.deadlineAfter(INTERVAL_NANOS);
            }
            ChangeLog log = ChangeLog.of(tip);
            retainsTables =
                    log.retainsTables() || !tip.catalog().restorePoints().isEmpty();
            dueNanos = clock.deadlineAfter(INTERVAL_NANOS);
            measured = new WeakReference<>(tip.catalog());
            for (Slot slot : log.slots()) {
                if (log.retainsTables() && log.retainedBytes(slot, tip) > ChangeLog.limitBytes(tip.catalog(), slot)) {
                    ChangeSlot change =
                            new ChangeSlot(slot.name(), ChangeSlot.Operation.INVALIDATE, slot.confirmed(), "", 0, 0);
                    pipeline.prepare(Changes.ofCatalog(change), Durability.DEFAULT, null);
                }
            }
            List<Long> excess = points.isEmpty()
                    ? List.of()
                    : RestorePoints.excess(tip, DateTimes.toMicros(clock.now()), stores, measuresSpace);
            if (!excess.isEmpty()) {
                pipeline.prepare(
                        Changes.ofCatalog(new ForgetMigrations(excess, ForgetMigrations.Extent.RESTORE_POINT, null)),
                        Durability.OFF, // If a crash loses it, the next measurement repeats it.
                        null);
                released.set(true);
            }
            if (measuresSpace) { // Comparing tables on the heap takes longer the more they differ.
                long nanos = clock.nanoTime() - startNanos;
                pauseEndNanos = clock.deadlineAfter(nanos < MIN_PAUSING_NANOS ? 0 : CHANGED_PAUSE_FACTOR * nanos);
                batchPauseEndNanos = clock.deadlineAfter(INTERVAL_NANOS);
                dueNanos = clock.deadlineAfter(Math.max(INTERVAL_NANOS, PAUSE_FACTOR * nanos));
            }
        } catch (TarnException e) {
            measured.clear(); // The caller's commit has succeeded, and the next one measures again.
        }
    }
}
