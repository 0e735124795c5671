package org.tarndb.jdbc;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.jdbc.metadata.MetadataColumns;
import org.tarndb.jdbc.metadata.MetadataRows;
import org.tarndb.planner.api.JobListener;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A JDBC statement and its current result. One thread at a time may use it, but any thread may call {@link #cancel()},
 * {@link #close()} and {@link #getWarnings()}.
 */
class TarnStatement implements Statement, JdbcWrapper, JobWatcher, CopyStreams {
    private static final long NO_UPDATE_COUNT = -1;
    private static final Parameters NO_PARAMETERS = new Parameters(0);
    private static final Outcome ONE_ROW = new Outcome(null, 1);

    private final List<String> batch = new ArrayList<>();

    private @Nullable TarnResultSet resultSet;
    private @Nullable ResultLayout layout;
    private long updateCount = NO_UPDATE_COUNT;
    /** Whether the current rows belong to an execution that may have changed something. */
    private boolean tookEffect;
    /** The results that {@link #getMoreResults} has not reached yet. */
    private Iterator<Result> moreResults = Collections.emptyIterator();
    /** Null if the last execution requested no keys. */
    private @Nullable GeneratedKeys keys;

    /** Result sets left open by {@link #KEEP_CURRENT_RESULT}. Modified only under the connection's session lock. */
    private final List<TarnResultSet> retainedResultSets = new ArrayList<>(0);

    /** Cancels the current execution and its rows. Reused across executions until it is canceled. */
    private volatile Cancellation cancellation;

    private volatile boolean closeOnCompletion;
    private volatile boolean closed;

    protected final TarnConnection connection;

    private final boolean scrollable;
    private final int holdability;
    private long maxRows;
    private long timeoutNanos;
    private int fetchSize;
    private boolean escapeProcessing = true;
    private boolean poolable = this instanceof PreparedStatement;

    private final Warnings warnings = new Warnings();
    private volatile JobListener jobListener = JobListener.NONE;

    TarnStatement(TarnConnection connection, boolean scrollable, int holdability) {
        this.holdability = holdability;
        this.connection = connection;
        this.scrollable = scrollable;
        this.cancellation = connection.session().newCancellation();
    }

    // Execution

    /**
     * Clears the generated keys and any earlier cancel request. Each execute method calls this first, so that a cancel
     * request made during planning is not lost.
     */
    protected final void startExecution() {
        if (cancellation.isCancelled()) {
            cancellation = connection.session().newCancellation();
        }
        if (keys != null) {
            releaseKeys();
        }
    }

    private void releaseKeys() {
        connection.lockSession();
        try {
            GeneratedKeys released = keys;
            keys = null;
            if (released != null) {
                released.release();
            }
        } finally {
            connection.unlockSession();
        }
    }

    /** The first result of an execution. Unlike the statement's fields, it survives a close by another thread. */
    protected record Outcome(@Nullable TarnResultSet resultSet, long updateCount) {
        TarnResultSet requireResultSet() {
            return Objects.requireNonNull(resultSet, "query produced no result set");
        }
    }

    /** Closes the previous result set, executes a statement and stores its result. */
    protected final Outcome executePrepared(PreparedSql prepared, Parameters parameters) throws SQLException {
        connection.lockSession();
        tookEffect = false;
        long commits = connection.session().commitCount();
        try {
            requireOpen();
            closeResultSet();
            while (moreResults.hasNext()) {
                moreResults.next().discard();
            }
            moreResults = Collections.emptyIterator();
            Cancellation current = cancellation;
            warnings.clear();
            connection.session().setJobListener(jobListener);
            connection.session().setNoticeListener(warnings); // It stays set while the rows are fetched.
            connection.session().setMaxRows(maxRows);
            PreparedSql statement =
                    prepared instanceof KeyColumns.Returning returning ? returning.statement() : prepared;
            Result result = connection.session().execute(statement, parameters, timeoutNanos, current);
            tookEffect = result.rows() != null && statement.hasEffects();
            if (prepared instanceof KeyColumns.Returning && result.rows() != null) {
                storeKeys(result);
            } else {
                if (!result.following().isEmpty()) {
                    tookEffect = true;
                    moreResults = result.following().iterator();
                }
                storeResult(result, current);
            }
            return resultSet == null && updateCount == 1 ? ONE_ROW : new Outcome(resultSet, updateCount);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            tookEffect |= e instanceof Error && connection.session().commitCount() != commits;
            throw tookEffect ? lostResult(SqlErrors.of(e)) : connection.onFetchError(SqlErrors.of(e));
        } finally {
            // An idle session must not keep this statement and its rows reachable.
            connection.session().setJobListener(JobListener.NONE);
            connection.session().setMaxRows(0);
            connection.finishAndUnlockSession();
        }
    }

    /** Reads any rows of an execution, so that their errors are reported, and returns its update count or 0. */
    protected final long discardRows(Outcome outcome) throws SQLException {
        TarnResultSet rows = outcome.resultSet();
        if (rows != null) {
            try {
                while (rows.next()) {
                    // pgjdbc discards the rows of a batch or a call too.
                }
            } finally {
                closeResultSet();
            }
        }
        return Math.max(0, outcome.updateCount());
    }

    /** Converts an error that follows a successful change, so that the application does not repeat the change. */
    static SQLException lostResult(SQLException error) {
        return SqlErrors.of(SqlErrors.unwrap(error)
                .orElseThrow()
                .asUnknownOutcome("statement has completed, but its result is unavailable"));
    }

    /** Appends generated keys to those of the earlier entries of a batch. There is one row for each changed row. */
    private void storeKeys(Result result) {
        try (Rows rows = Objects.requireNonNull(result.rows())) {
            if (keys == null) {
                keys = new GeneratedKeys(connection.session().newBuffer(rows.columns()));
            }
            updateCount = keys.addAll(rows);
        }
    }

    /** Makes a result the current one. Called under the session lock. */
    protected void storeResult(Result result, Cancellation current) {
        Rows rows = result.rows();
        updateCount = result.updateCount();
        if (rows != null) {
            ResultLayout columns = ResultLayout.of(connection, rows.columns(), layout);
            layout = columns;
            TarnResultSet opened =
                    new TarnResultSet(connection, this, rows, columns, maxRows, scrollable, current, tookEffect);
            opened.start();
            resultSet = opened;
            if (holdability == ResultSet.CLOSE_CURSORS_AT_COMMIT) {
                connection.closeWithTransaction(resultSet);
            }
        }
    }

    protected PreparedSql prepare(String sql, @Nullable KeyColumns requested) throws SQLException {
        connection.lockSession();
        try {
            requireOpen();
            return KeyColumns.prepare(
                    escapeProcessing ? EscapeTranslator.translate(sql, connection.session()) : sql,
                    requested,
                    text -> connection.session().prepare(text, timeoutNanos, cancellation));
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw SqlErrors.of(e);
        } finally {
            connection.unlockSession();
        }
    }

    protected static void requireQuery(PreparedSql prepared) throws SQLException {
        if (prepared.kind() != StatementKind.QUERY) {
            throw SqlErrors.of(new TarnException(ErrorCode.WRONG_STATEMENT_KIND, "statement does not return rows")
                    .withHint("Use execute() or executeUpdate()."));
        }
    }

    protected static void requireNoQuery(PreparedSql prepared) throws SQLException {
        if (prepared.kind() == StatementKind.QUERY) {
            throw SqlErrors.of(new TarnException(ErrorCode.WRONG_STATEMENT_KIND, "statement returns rows")
                    .withHint("Use execute() or executeQuery()."));
        }
    }

    @Override
    public ResultSet executeQuery(String sql) throws SQLException {
        startExecution();
        PreparedSql prepared = prepare(sql, null);
        requireQuery(prepared);
        return executePrepared(prepared, NO_PARAMETERS).requireResultSet();
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        return executeWithKeys(sql, null);
    }

    private boolean executeWithKeys(String sql, @Nullable KeyColumns requested) throws SQLException {
        startExecution();
        return executePrepared(prepare(sql, requested), NO_PARAMETERS).resultSet() != null;
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        return updateWithKeys(sql, null);
    }

    private long updateWithKeys(String sql, @Nullable KeyColumns requested) throws SQLException {
        startExecution();
        PreparedSql prepared = prepare(sql, requested);
        requireNoQuery(prepared);
        // The count is -1 if a script starts with a query.
        return Math.max(0, executePrepared(prepared, NO_PARAMETERS).updateCount());
    }

    @Override
    public int executeUpdate(String sql) throws SQLException {
        return toInt(executeLargeUpdate(sql));
    }

    @Override
    public int executeUpdate(String sql, int autoGeneratedKeys) throws SQLException {
        return toInt(executeLargeUpdate(sql, autoGeneratedKeys));
    }

    @Override
    public int executeUpdate(String sql, int[] columnIndexes) throws SQLException {
        return toInt(executeLargeUpdate(sql, columnIndexes));
    }

    @Override
    public int executeUpdate(String sql, String[] columnNames) throws SQLException {
        return toInt(executeLargeUpdate(sql, columnNames));
    }

    @Override
    public long executeLargeUpdate(String sql, int autoGeneratedKeys) throws SQLException {
        return updateWithKeys(sql, KeyColumns.of(autoGeneratedKeys));
    }

    @Override
    public long executeLargeUpdate(String sql, int[] columnIndexes) throws SQLException {
        return updateWithKeys(sql, KeyColumns.of(columnIndexes));
    }

    @Override
    public long executeLargeUpdate(String sql, String[] columnNames) throws SQLException {
        return updateWithKeys(sql, KeyColumns.of(columnNames));
    }

    @Override
    public boolean execute(String sql, int autoGeneratedKeys) throws SQLException {
        return executeWithKeys(sql, KeyColumns.of(autoGeneratedKeys));
    }

    @Override
    public boolean execute(String sql, int[] columnIndexes) throws SQLException {
        return executeWithKeys(sql, KeyColumns.of(columnIndexes));
    }

    @Override
    public boolean execute(String sql, String[] columnNames) throws SQLException {
        return executeWithKeys(sql, KeyColumns.of(columnNames));
    }

    @Override
    public final ResultSet getGeneratedKeys() throws SQLException {
        requireOpen();
        connection.lockSession();
        try {
            return new TarnResultSet(
                    connection,
                    keys == null ? MetadataRows.empty(MetadataColumns.GENERATED_KEYS) : keys.open(),
                    keys != null);
        } catch (TarnException e) {
            throw lostResult(SqlErrors.of(e));
        } finally {
            connection.unlockSession();
        }
    }

    // Results

    /** Returns whether any result set of this statement is still open. */
    protected final boolean hasOpenRows() {
        return resultSet != null || !retainedResultSets.isEmpty();
    }

    private void closeResultSet() throws SQLException {
        TarnResultSet previous = resultSet;
        resultSet = null;
        updateCount = NO_UPDATE_COUNT;
        if (previous != null) {
            previous.release();
        }
    }

    @Override
    public final @Nullable ResultSet getResultSet() throws SQLException {
        requireOpen();
        return resultSet;
    }

    @Override
    public final long getLargeUpdateCount() throws SQLException {
        requireOpen();
        return updateCount;
    }

    @Override
    public final int getUpdateCount() throws SQLException {
        return toInt(getLargeUpdateCount());
    }

    /** Narrows an update count, reporting overflow as {@link #SUCCESS_NO_INFO}. */
    protected static int toInt(long count) {
        return count > Integer.MAX_VALUE ? SUCCESS_NO_INFO : (int) count;
    }

    @Override
    public final boolean getMoreResults() throws SQLException {
        return getMoreResults(CLOSE_CURRENT_RESULT);
    }

    @Override
    public final boolean getMoreResults(int current) throws SQLException {
        requireOpen();
        connection.lockSession();
        try {
            TarnResultSet open = resultSet;
            if (current == KEEP_CURRENT_RESULT && open != null) {
                retainedResultSets.add(open);
                resultSet = null;
            }
            closeResultSet();
            if (current == CLOSE_ALL_RESULTS) {
                closeRetainedResultSets();
            }
            if (moreResults.hasNext()) {
                storeResult(moreResults.next(), cancellation);
            }
            return resultSet != null;
        } catch (RuntimeException | OutOfMemoryError e) {
            throw lostResult(SqlErrors.of(e));
        } finally {
            connection.unlockSession();
        }
    }

    private void closeRetainedResultSets() throws SQLException {
        while (!retainedResultSets.isEmpty()) {
            retainedResultSets.remove(retainedResultSets.size() - 1).release();
        }
    }

    // Batches

    @Override
    public void addBatch(String sql) throws SQLException {
        requireOpen();
        batch.add(sql);
    }

    @Override
    public void clearBatch() throws SQLException {
        requireOpen();
        batch.clear();
    }

    @Override
    public final int[] executeBatch() throws SQLException {
        long[] counts = executeLargeBatch();
        int[] result = new int[counts.length];
        for (int i = 0; i < counts.length; i++) {
            result[i] = toInt(counts[i]);
        }
        return result;
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        requireOpen();
        List<String> statements = List.copyOf(batch);
        batch.clear();
        return runBatch(statements, (index, counts) -> {
            counts[index] = discardRows(executePrepared(prepare(statements.get(index), null), NO_PARAMETERS));
            return index + 1;
        });
    }

    /** Executes a batch, given the text of each entry. A failure discards the keys of the entries that it undoes. */
    protected final long[] runBatch(List<String> statements, Batch.Entries entries) throws SQLException {
        return connection.callLocked(() -> {
            startExecution();
            try {
                return new Batch(connection.session(), statements, entries).run(cancellation);
            } catch (BatchUpdateException e) {
                if (e.getLargeUpdateCounts().length == 0) {
                    releaseKeys();
                }
                throw e;
            }
        });
    }

    // Canceling and closing

    @Override
    public final void cancel() throws SQLException {
        requireOpen();
        cancelExecution();
    }

    final void cancelExecution() {
        cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "canceling statement due to user request"));
    }

    @Override
    public void close() throws SQLException {
        if (closed) {
            return;
        }
        closed = true;
        connection.cancelAndLockSession(this);
        try {
            closeResultSet();
            closeRetainedResultSets();
            while (moreResults.hasNext()) {
                moreResults.next().discard();
            }
            moreResults = Collections.emptyIterator();
            if (keys != null) {
                releaseKeys();
            }
        } catch (RuntimeException e) {
            throw SqlErrors.of(e);
        } finally {
            connection.unlockSession();
        }
    }

    @Override
    public final void closeOnCompletion() throws SQLException {
        requireOpen();
        closeOnCompletion = true;
    }

    @Override
    public final boolean isCloseOnCompletion() throws SQLException {
        requireOpen();
        return closeOnCompletion;
    }

    /** Drops the reference to a closed result set, so that an idle pooled statement retains no rows. */
    final void resultSetClosed(TarnResultSet completed) throws SQLException {
        boolean last;
        connection.lockSession();
        try {
            if (resultSet == completed) {
                resultSet = null;
            } else {
                retainedResultSets.remove(completed);
            }
            last = closeOnCompletion && !hasOpenRows() && !moreResults.hasNext();
        } finally {
            connection.unlockSession();
        }
        if (last) {
            close();
        }
    }

    @Override
    public final boolean isClosed() {
        return closed || connection.isClosed();
    }

    protected final void requireOpen() throws SQLException {
        if (closed) {
            throw SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "statement is closed");
        }
        connection.requireOpen();
    }

    // Options and warnings

    @Override
    public final Connection getConnection() throws SQLException {
        requireOpen();
        return connection;
    }

    @Override
    public final int getQueryTimeout() throws SQLException {
        requireOpen();
        return (int) TimeUnit.NANOSECONDS.toSeconds(timeoutNanos);
    }

    @Override
    public final void setQueryTimeout(int seconds) throws SQLException {
        requireOpen();
        timeoutNanos = TimeUnit.SECONDS.toNanos(SqlErrors.requireNotNegative(seconds, "query timeout"));
    }

    @Override
    public final int getMaxRows() throws SQLException {
        requireOpen();
        return (int) Math.min(maxRows, Integer.MAX_VALUE);
    }

    @Override
    public final void setMaxRows(int max) throws SQLException {
        setLargeMaxRows(max);
    }

    @Override
    public final long getLargeMaxRows() throws SQLException {
        requireOpen();
        return maxRows;
    }

    @Override
    public final void setLargeMaxRows(long max) throws SQLException {
        requireOpen();
        maxRows = SqlErrors.requireNotNegative(max, "row limit");
    }

    @Override
    public final int getMaxFieldSize() throws SQLException {
        requireOpen();
        return 0;
    }

    @Override
    public final void setMaxFieldSize(int max) throws SQLException {
        requireOpen();
        if (SqlErrors.requireNotNegative(max, "field size limit") > 0) {
            throw SqlErrors.notSupported("a maximum field size");
        }
    }

    @Override
    public final void setEscapeProcessing(boolean enable) throws SQLException {
        requireOpen();
        escapeProcessing = enable;
    }

    @Override
    public final void setFetchDirection(int direction) throws SQLException {
        requireOpen();
        if (direction != ResultSet.FETCH_FORWARD && !scrollable) {
            throw SqlErrors.notSupported("a fetch direction other than FETCH_FORWARD");
        }
    }

    @Override
    public final int getFetchDirection() throws SQLException {
        requireOpen();
        return ResultSet.FETCH_FORWARD;
    }

    /** Stores the fetch size, which has no effect on an embedded database. */
    @Override
    public final void setFetchSize(int rows) throws SQLException {
        requireOpen();
        fetchSize = SqlErrors.requireNotNegative(rows, "fetch size");
    }

    @Override
    public final int getFetchSize() throws SQLException {
        requireOpen();
        return fetchSize;
    }

    @Override
    public final void setPoolable(boolean poolable) throws SQLException {
        requireOpen();
        this.poolable = poolable;
    }

    @Override
    public final boolean isPoolable() throws SQLException {
        requireOpen();
        return poolable;
    }

    @Override
    public final void setCursorName(String name) throws SQLException {
        throw SqlErrors.notSupported("naming a cursor");
    }

    @Override
    public final int getResultSetConcurrency() throws SQLException {
        requireOpen();
        return ResultSet.CONCUR_READ_ONLY;
    }

    @Override
    public final int getResultSetType() throws SQLException {
        requireOpen();
        return scrollable ? ResultSet.TYPE_SCROLL_INSENSITIVE : ResultSet.TYPE_FORWARD_ONLY;
    }

    @Override
    public final int getResultSetHoldability() throws SQLException {
        requireOpen();
        return holdability;
    }

    @Override
    public final @Nullable SQLWarning getWarnings() throws SQLException {
        requireOpen();
        return warnings.first();
    }

    @Override
    public final void clearWarnings() throws SQLException {
        requireOpen();
        warnings.clear();
    }

    @Override
    public final void setJobListener(@Nullable JobListener listener) throws SQLException {
        requireOpen();
        jobListener = listener == null ? JobListener.NONE : listener;
    }

    @Override
    public void setCopyInput(@Nullable Reader input) throws SQLException {
        connection.setCopyInput(input);
    }

    @Override
    public void setCopyInputStream(@Nullable InputStream input) throws SQLException {
        connection.setCopyInputStream(input);
    }

    @Override
    public void setCopyOutputStream(@Nullable OutputStream output) throws SQLException {
        connection.setCopyOutputStream(output);
    }

    @Override
    public void setCopyOutput(@Nullable Writer output) throws SQLException {
        connection.setCopyOutput(output);
    }
}
