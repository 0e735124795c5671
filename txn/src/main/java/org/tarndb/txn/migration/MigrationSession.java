package org.tarndb.txn.migration;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.version.DatabaseVersion;

/** The services that a migration needs from the SQL layer. The defaults serve a transaction without a session. */
public interface MigrationSession {
    MigrationSession NONE = new MigrationSession() {};

    /** The user, the settings and the statement timestamp that a session had at one time. */
    @FunctionalInterface
    interface Settings {
        /** Runs an action with these settings, as a statement of the session's transaction. */
        void run(Cancellation cancellation, Runnable action);
    }

    /** Returns the current settings, with which a stage repeats its work later in the same transaction. */
    default Settings captureSettings() {
        return (cancellation, action) -> action.run();
    }

    /** Returns whether the session answers a conflict with {@link Migration#rewind} instead of a rollback. */
    default boolean canReplay() {
        return false;
    }

    /** Reports that DDL on an object is about to start the migration. Throws BACKFILL_OUTDATED to request a replay. */
    default void beforeStart(long objectId) {}

    /** Reports that a statement is about to change or lock a shared object, whether or not it runs online. */
    default void beforeChange() {}

    /** Returns a CSN that was confirmed before the transaction took its start time. */
    default long startCsn() {
        return 0;
    }

    /** Returns whether a statement has read a value of {@code now()} that the migration has replaced since. */
    default boolean hasStaleTime() {
        return false;
    }

    /** Throws if the stages have used names or times that a serial execution would not have combined. */
    default void afterRound(DatabaseVersion version, Cancellation cancellation) {}

    /** Sets the result of {@code currval} after repairs, or makes it undefined. */
    default void setCurrentValue(long sequenceId, @Nullable Long value) {}
}
