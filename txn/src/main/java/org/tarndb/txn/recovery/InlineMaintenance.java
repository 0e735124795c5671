package org.tarndb.txn.recovery;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageUsage;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.txn.commit.CommitPipeline;

/** The scheduler for an in-memory database with LSM tables. It has no thread: committers take turns doing the work. */
public final class InlineMaintenance implements MaintenanceScheduler {
    private static final System.Logger LOGGER = System.getLogger(InlineMaintenance.class.getName());

    /** The commit size from which a search for dead data follows. */
    private static final long LARGE_COMMIT_BYTES = 1 << 20;

    private final Waits waits;
    private final CommitPipeline pipeline;
    private final StoreMaintenance maintenance;
    private final AtomicLong bytesUntilMeasure = new AtomicLong();

    /** Set when the thread that most recently asked for a turn has finished. */
    private final AtomicReference<Signal> lastTurn = new AtomicReference<>(new Signal());

    private volatile boolean sweepDue;

    public InlineMaintenance(Waits waits, CommitPipeline pipeline, StoreMaintenance maintenance) {
        this.waits = waits;
        this.pipeline = pipeline;
        this.maintenance = maintenance;
        Objects.requireNonNull(lastTurn.get()).set();
        maintenance.follow(pipeline::openVersions);
        maintenance.stores().directory().onSweepDue(() -> sweepDue = true);
    }

    @Override
    public void afterCommit(long bytes) {
        boolean isLarge = bytes >= LARGE_COMMIT_BYTES;
        if (!isLarge && (bytesUntilMeasure.addAndGet(-bytes) > 0 || !isDumpDue())) {
            sweepIfDue();
            return;
        }
        try {
            exclusively(() -> {
                if ((isLarge && maintenance.findDeadData()) || isDumpDue()) {
                    maintenance.dump(false, () -> {});
                    maintenance.compactDeadData();
                }
                sweepDue = false;
                maintenance.compact();
            });
        } catch (TarnException e) {
            // The commit has succeeded and must not appear to fail. The next one tries again.
            LOGGER.log(System.Logger.Level.DEBUG, "Could not write temporary runs", e);
        }
    }

    @Override
    public void afterRollback() {
        sweepIfDue();
    }

    /** Deletes obsolete runs, unless another thread is running maintenance. */
    private void sweepIfDue() {
        if (sweepDue && Objects.requireNonNull(lastTurn.get()).isSet()) {
            sweepDue = false;
            try {
                exclusively(maintenance::sweep);
            } catch (TarnException e) {
                LOGGER.log(System.Logger.Level.DEBUG, "Could not delete temporary runs", e);
            }
        }
    }

    private boolean isDumpDue() {
        // With more than 64 tables, the written bytes pay for measuring them, at 1 KiB each.
        long tables = pipeline.confirmed().catalog().tables().size();
        bytesUntilMeasure.set(Math.min(maintenance.stores().memtableBytes() / 32, (tables - 64) << 10));
        return StorageUsage.of(maintenance.stores(), pipeline.confirmed()).dumpDue();
    }

    @Override
    public void dump() {
        exclusively(() -> maintenance.dump(true, () -> {}));
    }

    @Override
    public void compact(Predicate<TableDef> tables, Cancellation cancellation) {
        exclusively(() -> {
            maintenance.requestFullCompaction(tables);
            maintenance.compact();
        });
    }

    @Override
    public void close() {
        exclusively(maintenance::close);
    }

    private void exclusively(Runnable work) {
        Signal done = new Signal();
        try {
            waits.awaitUninterruptibly(lastTurn.getAndSet(done));
            work.run();
        } finally {
            done.set();
        }
    }
}
