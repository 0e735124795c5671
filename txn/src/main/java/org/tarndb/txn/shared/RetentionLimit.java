package org.tarndb.txn.shared;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Slot;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.ddl.CatalogChange.ChangeSlot;

/**
 * The limit on the tables that slots retain. Their size depends on a node's dumps and compactions, so only the leader
 * measures it, and invalidates a slot with a commit. Thread-safe; a race only repeats a measurement.
 */
final class RetentionLimit {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CommitPipeline pipeline;
    private final StoreManager stores;
    private final Clock clock;

    /** The catalog at the last measurement. Retaining a table changes the catalog. */
    private volatile @Nullable Catalog measured;

    private volatile boolean retainsTables;
    private volatile long dueNanos;

    RetentionLimit(CommitPipeline pipeline, StoreManager stores, Clock clock) {
        this.pipeline = pipeline;
        this.stores = stores;
        this.clock = clock;
    }

    /** Invalidates the slots that retain too much, if a measurement is due. */
    void enforce() {
        Catalog catalog = pipeline.tip().catalog();
        if (catalog.streams().capturing()
                && (catalog != measured || (retainsTables && clock.nanoTime() - dueNanos >= 0))
                && pipeline.writeError() == null) {
            measure();
        }
    }

    private void measure() {
        try (Pin pin = stores.pin()) {
            DatabaseVersion tip = pipeline.tip();
            ChangeLog log = ChangeLog.of(tip);
            retainsTables = log.retainsTables();
            dueNanos = clock.deadlineAfter(INTERVAL_NANOS);
            measured = tip.catalog();
            for (Slot slot : log.slots()) {
                if (retainsTables && log.retainedBytes(slot, tip) > ChangeLog.limitBytes(tip.catalog(), slot)) {
                    ChangeSlot change =
                            new ChangeSlot(slot.name(), ChangeSlot.Operation.INVALIDATE, slot.confirmed(), "", 0, 0);
                    pipeline.prepare(Changes.ofCatalog(change), Durability.DEFAULT, null);
                }
            }
        } catch (TarnException e) {
            measured = null; // The caller's commit has succeeded, and the next one measures again.
        }
    }
}
