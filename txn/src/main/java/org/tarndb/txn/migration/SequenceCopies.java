package org.tarndb.txn.migration;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.schema.SchemaEditor;
import org.tarndb.txn.sequence.Sequences;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;

/**
 * The counters of the sequences that a migration has altered. Writers share such a counter until the cut-over, which
 * copies it, so that a rollback also undoes the migration's later {@code nextval} and {@code setval}. Not thread-safe.
 */
final class SequenceCopies {
    private record Copy(SequenceDef altered, SequenceDef copy) {}

    private final TransactionState transaction;
    /** The copies in the order of their creation. */
    private final List<Copy> copies = new ArrayList<>();

    SequenceCopies(TransactionState transaction) {
        this.transaction = transaction;
    }

    /** Returns whether a sequence still has its old counter, but must continue in a copy that a rollback discards. */
    boolean awaitsCopy(SequenceDef sequence) {
        Copy used = usedCopy(sequence.id());
        return (used != null && used.altered.counterId() == sequence.counterId())
                || (committed(sequence.id()) instanceof SequenceDef old
                        && old.counterId() == sequence.counterId()
                        && !old.options().equals(sequence.options()));
    }

    private @Nullable SchemaObject committed(long id) {
        return transaction.context().pipeline.tip().catalog().object(id);
    }

    /**
     * Returns the copy that the migration used before it rolled back to a savepoint, or null if there is none or that
     * also undid the ALTER SEQUENCE. The next cut-over must continue from it, because {@code nextval} is not undone.
     */
    private @Nullable Copy usedCopy(long id) {
        Copy newest = null;
        for (Copy copy : transaction.opened().contains(id) || committed(id) == null ? copies : List.<Copy>of()) {
            if (copy.altered.id() == id
                    && transaction.changes().catalogChanges().stream()
                            .anyMatch(change ->
                                    change instanceof CatalogChange.PutObject put && put.object() == copy.altered)) {
                newest = copy;
            }
        }
        return newest;
    }

    /** Completes a deferred {@link SchemaEditor#continueSequence}. The stages must have finished. */
    void cutOver(RunningStatement statement, SequenceDef sequence) {
        Sequences counters = transaction.context().sequences;
        boolean needsCopy = awaitsCopy(sequence) || committed(sequence.id()) == null;
        Copy used = needsCopy ? usedCopy(sequence.id()) : null;
        SequencePosition position = counters.position(used == null ? sequence : used.copy);
        position.checkBounds(sequence);
        SchemaEditor schema = new SchemaEditor(statement);
        if (used != null && used.altered == sequence) {
            schema.replaceObject(used.copy);
        } else if (needsCopy && (used != null || !counters.isUsedByJob(sequence))) {
            // A job would draw from the old counter again after a rollback to a savepoint.
            copies.add(new Copy(sequence, schema.copyCounter(sequence, position)));
        }
    }
}
