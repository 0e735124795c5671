package org.tarndb.txn.statement;

import java.util.function.LongSupplier;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.sequence.SequenceAccess;

/** The events that statements report to their transaction's migration. The defaults serve an ordinary transaction. */
public interface MigrationHooks {
    MigrationHooks NONE = new MigrationHooks() {};

    /** Returns whether DDL on a shared object would start the migration. */
    default boolean isEnabled() {
        return false;
    }

    default boolean isActive() {
        return false;
    }

    /** Locks a table for the active migration, and returns the version from which to read it. */
    default DatabaseVersion open(TableDef table, DatabaseVersion version) {
        return version;
    }

    /** Locks a sequence for the active migration, and returns its definition, which a cut-over may have replaced. */
    default SequenceDef open(SequenceDef sequence, SequenceAccess access, Cancellation cancellation) {
        return sequence;
    }

    /** Locks a view or routine for the active migration. If {@code isUsed}, its definition must be the committed one. */
    default void openDefinition(SchemaObject object, boolean isUsed, Cancellation cancellation) {}

    /** Reports that DDL is about to lock a shared object, or to defer that lock, even if it then changes nothing. */
    default void beforeLock(long objectId, Cancellation cancellation) {}

    /** Reports that the transaction has excluded the writers of an object, or has left that to the cut-over. */
    default void afterLock(long objectId, boolean isDeferred) {}

    /** Cuts over if the migration has deferred its lock on an object that it is about to read or write. */
    default void beforeRowAccess(long objectId, Cancellation cancellation) {}

    /** Reports that DDL is about to check or convert the rows of a table, itself or in a job. */
    default void beforeScan(TableDef table) {}

    /** Runs a DDL statement, which starts a migration at the latest when it ends, even if it has skipped its work. */
    default void runDdl(RunningStatement statement, Runnable work) {
        work.run();
    }

    /** Returns the ID for a new schema object, which is a fresh one unless a replay creates the object again. */
    default long objectId(LongSupplier fresh) {
        return fresh.getAsLong();
    }

    /** Lets a job draw from a sequence. Returns false if a stage must do so instead. */
    default boolean tryFillFrom(SequenceDef sequence) {
        return true;
    }

    /**
     * Returns the position to which {@code setval} or RESTART may move a sequence instead of the requested one.
     *
     * @param sequence the definition after the move
     */
    default SequencePosition beforeMove(SequenceDef sequence, SequencePosition move) {
        return move;
    }

    /** Reports the failure of a statement. */
    default void onError(RunningStatement statement, TarnException error) {}

    /** Removes the jobs of undone statements, and the shadow tables if the transaction has ended. */
    default void onUndo(boolean hasEnded) {}

    /** Reports that a rollback has returned to a point before the start of the migration. */
    default void onDdlUndone() {}

    /** Reports that the transaction is about to release its locks. */
    default void release() {}
}
