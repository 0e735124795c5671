package org.tarndb.planner.function;

import java.util.function.Consumer;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.storage.error.TarnException;

/**
 * The means by which a running statement executes others, as a function or a DO block does. They share its transaction,
 * cancellation and timeout, and cannot end the transaction. Must be used on the session's thread.
 */
public interface NestedStatements {
    /**
     * Executes one statement that sees all changes of the transaction so far, as in a volatile function. The caller must
     * close the rows. It may catch an error only through {@link #atomically}.
     *
     * @throws TarnException the statement's error, or STATEMENT_TOO_COMPLEX if it is nested too deeply
     */
    Result execute(String sql, Parameters parameters);

    /**
     * Executes a query on the calling statement's read snapshot, as in a stable function. Throws FEATURE_NOT_SUPPORTED
     * for any other statement, and for a query that locks rows.
     */
    Result executeReadOnly(String sql, Parameters parameters);

    /**
     * Runs an action in a subtransaction. If it fails, its changes, locks, settings and cursors are undone.
     *
     * @param handler receives the action's error afterwards, but no error that concerns the calling statement's rows
     */
    void atomically(Runnable action, Consumer<TarnException> handler);
}
