package org.tarndb.txn.commit;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.WriteSet;

/** A change to be committed. All methods run under the commit latch, so they must be fast and must not block. */
@FunctionalInterface
public interface Preparation {
    /**
     * Returns the tip with the change applied and its CSN unchanged.
     *
     * @throws org.tarndb.storage.error.TarnException if the change conflicts with the tip; nothing is prepared
     */
    DatabaseVersion applyTo(DatabaseVersion tip);

    /** Returns the journal record, or null if the commit only has to wait for earlier commits. */
    default @Nullable JournalRecord record() {
        return null;
    }

    default Durability durability() {
        return Durability.DEFAULT;
    }

    /** Returns the committing transaction, or null for a commit by an online build. */
    default @Nullable TransactionId transactionId() {
        return null;
    }

    /**
     * Returns whether the change affects only how this node stores its data, as an index build step does. A local
     * change has no record, keeps the tip's CSN, and is allowed on a follower. It is confirmed or rolled back together
     * with the commit before it.
     */
    default boolean isLocal() {
        return false;
    }

    /** Returns the {@link DatabaseVersion#transactions} of the new version, given those of the tip. */
    default @Nullable TransactionSnapshot transactions(@Nullable TransactionSnapshot tip) {
        return tip;
    }

    /** Returns the changes in the {@link #record}, from which the change log is derived as in a replay. */
    default Changes changes() {
        return Changes.NONE;
    }

    default List<CatalogChange> catalogChanges() {
        return changes().catalogChanges();
    }

    /** Returns the changed rows. */
    default WriteSet writeSet() {
        return changes().writeSet();
    }

    /** Receives the outcome, in CSN order and before the committer does. Repeated after OutOfMemoryError. */
    default void onDecided(boolean confirmed) {}

    /** Deletes the temporary files of the record, once the outcome is decided. May be called repeatedly. */
    default void release() {}
}
