package org.tarndb.planner.function;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.TarnException;

/**
 * The means by which a running statement executes others, as a function or a DO block does. They share its transaction, cancellation and timeout. Must be used on the session's thread.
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

    /** Plans a statement of a routine. The result belongs to the session, and is planned again when necessary. */
    PreparedSql prepare(String sql, Variables variables);

    /**
     * Executes a prepared statement like {@link #execute(String, Parameters)} or {@link #executeReadOnly}.
     *
     * @param values the values of the variables, which must not change while the rows are open
     * @param maxRows the number of rows that the caller reads at most, or 0. Later rows have no side effects.
     */
    Result execute(PreparedSql statement, Parameters values, boolean readOnly, long maxRows);

    /**
     * Calls a stored routine with its privileges and settings. See {@link RoutineLanguage.Invocation} for the parameters.
     *
     * @throws TarnException INSUFFICIENT_PRIVILEGE unless the user may execute the routine, or it is a trigger's
     */
    @Nullable
    Object call(
            Routine routine,
            @Nullable Object[] arguments,
            @Nullable Consumer<@Nullable Object> rows,
            RoutineLanguage.@Nullable TriggerData trigger);

    /**
     * Commits or rolls back. Later nested statements run in a new transaction.
     *
     * @param chain whether the new transaction has the same modes
     * @throws TarnException INVALID_TRANSACTION_TERMINATION inside a transaction block, a function or {@link #atomically}
     */
    void endTransaction(boolean commit, boolean chain);

    /** Returns the catalog that the next statement would see. */
    Catalog catalog();

    /** Returns the current settings, which nested statements may have changed since the caller started. */
    SessionInfo session();

    /**
     * Runs an action in a subtransaction. If it fails, its changes, locks, settings and cursors are undone.
     *
     * @param handler receives the action's error afterwards, but no error that concerns the calling statement's rows
     */
    void atomically(Runnable action, Consumer<TarnException> handler);
}
