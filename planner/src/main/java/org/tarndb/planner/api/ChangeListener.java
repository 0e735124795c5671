package org.tarndb.planner.api;

/** A receiver of committed transactions. It runs on the subscription's thread, and never delays a commit. */
@FunctionalInterface
public interface ChangeListener {
    /**
     * Processes a transaction. Returning acknowledges it, although it can arrive again after a crash. An exception ends
     * the subscription, and a named one receives the transaction again when it resumes.
     */
    void onTransaction(CommittedTransaction transaction) throws Exception;

    /** Receives the reason why the subscription has ended without being closed. By default, it is logged. */
    default void onError(Throwable error) {
        System.getLogger("org.tarndb.subscription").log(System.Logger.Level.ERROR, "subscription has ended", error);
    }
}
