package org.tarndb.planner.function;

import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.ConcurrentDdl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.view.ReadView;

/**
 * The interface through which a function or a DO block executes nested statements. They share its transaction,
 * cancellation and timeout. Must be used on the session's thread.
 */
public interface NestedStatements {
    /** The row limit of a query that computes each row only when the caller reads it. */
    long ON_DEMAND = -1;

    /**
     * Executes one statement that sees all changes of the transaction so far, as in a volatile function. The caller
     * must close the rows. It may catch an error only through {@link #atomically}.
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
     * Plans a statement of a routine. The result belongs to the session, and is planned again when necessary.
     *
     * @param literals keeps the values of the statement's literals, or null to read them in each execution
     */
    PreparedSql prepare(String sql, Variables variables, @Nullable KeptLiterals literals);

    /**
     * Executes a prepared statement like {@link #execute(String, Parameters)} or {@link #executeReadOnly}.
     *
     * @param values the values of the variables, which must not change while the rows are open
     * @param maxRows the number of rows that the caller reads at most, 0 for all, or {@link #ON_DEMAND}. Later rows
     *     have no side effects and raise no errors.
     */
    Result execute(PreparedSql statement, Parameters values, boolean readOnly, long maxRows);

    /**
     * Calls a stored routine with its privileges and settings. See {@link RoutineLanguage.Invocation} for the
     * parameters.
     *
     * @throws TarnException INSUFFICIENT_PRIVILEGE unless the user may execute the routine
     */
    @Nullable
    Object call(Routine routine, @Nullable Object[] arguments, @Nullable Consumer<@Nullable Object> rows);

    /** Calls a set-returning routine like {@link #call}. Returns the rows that it has left for later, or null. */
    RoutineLanguage.@Nullable PendingRows open(
            Routine routine, @Nullable Object[] arguments, Consumer<@Nullable Object> rows);

    /** Returns whether {@link #endTransaction} is allowed. */
    boolean canEndTransaction();

    /**
     * Commits or rolls back. Later nested statements run in a new transaction.
     *
     * @param chain whether the new transaction has the same modes
     * @throws TarnException INVALID_TRANSACTION_TERMINATION inside a transaction block, a function or
     *     {@link #atomically}
     */
    void endTransaction(boolean commit, boolean chain);

    /** Returns the catalog that the next statement would see. */
    Catalog catalog();

    /** Returns the DDL of other transactions that overlaps the outermost statement, or null if it changes no type. */
    @Nullable
    ConcurrentDdl concurrentDdl();

    /** Returns the catalog that determined the result columns of a statement's last execution. */
    Catalog catalogOf(PreparedSql statement);

    /** Returns the current settings, which nested statements may have changed since the caller started. */
    SessionInfo session();

    /**
     * Runs an action in a subtransaction. If it fails, its changes, locks, settings and cursors are undone.
     *
     * @param readOnly whether the action only reads, so that it needs no transaction
     * @param handler receives the action's error afterwards, but no error that concerns the calling statement's rows
     */
    void atomically(Runnable action, boolean readOnly, Consumer<TarnException> handler);

    /** Runs an action during which {@link #endTransaction} fails. */
    <T> T withoutTransactionControl(Supplier<T> action);

    /** Returns the position of the argument for each output parameter of a CALL, or -1 for an omitted argument. */
    List<Integer> outputArguments(PreparedSql call);

    /**
     * Starts a query as a cursor of the session, and returns the name of the cursor.
     *
     * @param name the name, or null to generate one
     * @param scroll whether the cursor keeps the fetched rows, so that it can move backward
     */
    String openCursor(@Nullable String name, PreparedSql query, Parameters values, boolean readOnly, boolean scroll);

    /** Looks up a cursor of the session. Throws UNDEFINED_CURSOR. */
    Cursor cursor(String name);

    /** Returns the session's running PL/pgSQL routines, innermost first. Modifiable. */
    Deque<Activation> activations();

    /** An open cursor. Row 0 precedes the first row, and another such position follows the last. */
    interface Cursor {
        List<ResultColumn> columns();

        /** Returns the catalog that determined the columns, given the current one. */
        Catalog catalog(Catalog current);

        /** See {@link PreparedSql#isSelect}. */
        boolean isSelect();

        long position();

        /** Moves to a row and returns it, or stops at either end and returns null. Throws OBJECT_NOT_IN_STATE. */
        @Nullable
        Rows moveTo(long row);

        /**
         * Returns the key that the current row of a table has in a view, or null if there is no such row. Throws
         * INVALID_CURSOR_STATE unless the cursor is positioned on a row that comes from this table.
         */
        byte @Nullable [] currentKey(TableDef table, ReadView view);

        /** Returns a view that moves the cursor forward. Closing it leaves the cursor open. */
        Rows remainingRows();

        /** Computes the remaining rows, and keeps the cursor open when the transaction ends. */
        void hold();

        /** Closes the cursor unless it is already closed. */
        void close();
    }

    /** A running routine. */
    interface Activation {
        /** Returns the lines that the routine adds to the context of an error. */
        String describe();

        /** Checks the routine's types, and reads the remaining rows of its loops, which outlast the transaction. */
        void beforeTransactionEnd();

        /** Returns whether the routine may act on the number of rows that one of its statements has changed. */
        boolean readsRowCount();
    }
}
