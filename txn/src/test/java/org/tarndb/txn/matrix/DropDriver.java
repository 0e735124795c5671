package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.txn.Drops;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.matrix.ModelVersion.Cursor;
import org.tarndb.txn.matrix.ModelVersion.IndexState;
import org.tarndb.txn.matrix.ModelVersion.Kind;

/** A driver that drops the index or the table in both the database and the model. */
final class DropDriver {
    private final Simulation simulation;
    private final TestDatabase db;
    private final ModelPipeline pipeline;
    private @Nullable Actor actor;
    /** The model action of a drop that is not prepared yet, otherwise null. */
    private @Nullable Supplier<ModelVersion> pendingDrop;

    private @Nullable ModelVersion dropped;

    DropDriver(Simulation simulation) {
        this.simulation = simulation;
        this.db = simulation.db();
        this.pipeline = simulation.pipeline();
    }

    void dropTable() {
        if (canDrop()) {
            begin(statement -> Drops.table(statement.schema(), db.table()), pipeline::dropTable);
            proceedInModel();
        }
    }

    /** Drops the index if it is confirmed as public. This does not wait for writers. */
    void dropIndex() {
        if (canDrop() && pipeline.limbo().isEmpty() && pipeline.tip().index == IndexState.ACTIVE) {
            begin(
                    statement -> Drops.index(statement.schema(), Simulation.INDEX),
                    () -> pipeline.addIndex(Kind.DROPPED_INDEX, IndexState.ABSENT, Cursor.NOTHING));
            prepareInModel();
        }
    }

    /** Excludes drops that other writers could queue behind, because the model has no table lock queue. */
    private boolean canDrop() {
        return actor == null && pipeline.tip().hasTable && (simulation.writers().size() == 1 || !hasActiveWriter());
    }

    private boolean hasActiveWriter() {
        return simulation.writers().stream().anyMatch(writer -> writer.model.isWriting());
    }

    private void begin(Consumer<StatementScope> statement, Supplier<ModelVersion> inModel) {
        Transaction transaction = db.begin();
        Actor dropper = db.scheduler.actor("DROP");
        dropper.hold();
        dropper.call(() -> {
            transaction.execute("DROP", Cancellation.never(), scope -> {
                statement.accept(scope);
                return 0;
            });
            transaction.commit();
        });
        assertTrue(dropper.isBlocked(), () -> "the drop waits for a writer or for the journal: " + dropper.failure());
        actor = dropper;
        pendingDrop = inModel;
    }

    private void proceedInModel() {
        if (!hasActiveWriter()) {
            prepareInModel();
        }
    }

    private void prepareInModel() {
        Supplier<ModelVersion> next = pendingDrop;
        if (next != null) {
            dropped = next.get();
            pendingDrop = null;
        }
    }

    void proceed() {
        Actor dropper = actor;
        if (dropper != null) {
            dropper.proceed();
            proceedInModel();
        }
    }

    void logWritten() {
        ModelVersion drop = dropped;
        if (drop != null) {
            simulation.journal().logUpTo(drop);
        }
    }

    void failJournal() {
        ModelVersion drop = dropped;
        if (drop != null) {
            simulation.journal().reject(drop);
        }
    }

    /** Returns whether an in-progress writer is blocking the drop. */
    boolean isWaiting() {
        return pendingDrop != null;
    }

    void check() {
        Actor dropper = actor;
        ModelVersion drop = dropped;
        if (dropper == null) {
            return;
        }
        boolean isOpen = drop == null || drop.isPending();
        assertEquals(isOpen, dropper.isBlocked(), () -> "drop state must match the model: " + dropper.failure());
        if (drop != null && !isOpen) {
            assertEquals(
                    drop.rolledBack,
                    dropper.failure() != null,
                    () -> "drop state must match the model: " + dropper.failure());
        }
    }
}
