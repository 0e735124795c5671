package org.tarndb.jdbc;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;

/**
 * A read-only JDBC result set. It shows the database as of the start of its query and stays readable after commit or
 * rollback. A forward-only result set streams its rows; a scrollable one holds them all in memory.
 *
 * <p>One thread at a time may read it, and any thread may close it.
 */
class TarnResultSet extends ColumnResultSet {
    private final TarnConnection connection;
    private final @Nullable TarnStatement statement;
    private final long maxRows;
    private final Cancellation cancellation;

    /** The 1-based number of the current row, or the row count once the cursor is past the end. */
    private long position;

    private boolean exhausted;

    /** Whether {@link #isBeforeFirst()} has already fetched the first row. */
    private boolean peeked;

    private int fetchSize;
    private volatile boolean closed;

    /**
     * Creates a result set.
     *
     * @param statement the owning statement, or null for a metadata result
     * @param maxRows the row limit, or 0 for none
     * @param cancellation the token of the execution that produced the rows
     */
    TarnResultSet(
            TarnConnection connection,
            @Nullable TarnStatement statement,
            Rows rows,
            ResultLayout shape,
            long maxRows,
            Cancellation cancellation) {
        super(rows, shape);
        this.connection = connection;
        this.statement = statement;
        this.maxRows = maxRows;
        this.cancellation = cancellation;
    }

    @Override
    public boolean next() throws SQLException {
        connection.lockSession();
        try {
            requireOpen();
            onRow = !exhausted && advance();
            if (onRow) {
                position++;
            }
            return onRow;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            onRow = false;
            throw SqlErrors.of(e);
        } finally {
            connection.unlockSession();
        }
    }

    private boolean advance() {
        if (peeked) {
            peeked = false;
            return true;
        }
        cancellation.throwIfCancelled();
        if ((maxRows == 0 || position < maxRows) && rows.next()) {
            return true;
        }
        exhausted = true;
        rows.close();
        return false;
    }

    @Override
    public final void close() throws SQLException {
        if (!closed) {
            release();
            if (statement != null) {
                statement.resultSetClosed(this);
            }
        }
    }

    /** Closes the result set without notifying its statement. */
    final void release() throws SQLException {
        connection.lockSession();
        try {
            if (!closed) {
                closed = true;
                onRow = false;
                rows.close();
            }
        } catch (RuntimeException e) {
            throw SqlErrors.of(e);
        } finally {
            connection.unlockSession();
        }
    }

    @Override
    public final boolean isClosed() {
        return closed || connection.isClosed();
    }

    @Override
    protected final void requireOpen() throws SQLException {
        if (closed) {
            throw SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "result set is closed");
        }
        connection.requireOpen();
    }

    @Override
    protected final SQLException noRow() {
        try {
            requireOpen();
        } catch (SQLException e) {
            return e;
        }
        return SqlErrors.of(
                ErrorCode.INVALID_CURSOR_STATE,
                isPastEnd()
                        ? "result set is positioned after the last row"
                        : "result set is positioned before the first row; call next()");
    }

    protected boolean isPastEnd() {
        return exhausted;
    }

    @Override
    public int getRow() throws SQLException {
        requireOpen();
        return onRow ? (int) position : 0;
    }

    @Override
    public int getType() throws SQLException {
        requireOpen();
        return TYPE_FORWARD_ONLY;
    }

    /** Prefetches the first row if necessary, because JDBC requires false for an empty result. */
    @Override
    public boolean isBeforeFirst() throws SQLException {
        connection.lockSession();
        try {
            requireOpen();
            if (position == 0 && !exhausted && !peeked) {
                peeked = advance();
            }
            return peeked;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw SqlErrors.of(e);
        } finally {
            connection.unlockSession();
        }
    }

    @Override
    public boolean isAfterLast() throws SQLException {
        requireOpen();
        return exhausted && position > 0;
    }

    @Override
    public boolean isFirst() throws SQLException {
        requireOpen();
        return onRow && position == 1;
    }

    @Override
    public boolean isLast() throws SQLException {
        throw forwardOnly("isLast");
    }

    @Override
    public void beforeFirst() throws SQLException {
        throw forwardOnly("beforeFirst");
    }

    @Override
    public void afterLast() throws SQLException {
        throw forwardOnly("afterLast");
    }

    @Override
    public boolean first() throws SQLException {
        throw forwardOnly("first");
    }

    @Override
    public boolean last() throws SQLException {
        throw forwardOnly("last");
    }

    @Override
    public boolean absolute(int row) throws SQLException {
        throw forwardOnly("absolute");
    }

    @Override
    public boolean relative(int offset) throws SQLException {
        throw forwardOnly("relative");
    }

    @Override
    public boolean previous() throws SQLException {
        throw forwardOnly("previous");
    }

    private SQLException forwardOnly(String method) throws SQLException {
        requireOpen();
        return SqlErrors.notSupported(method
                + "() on a result set of type TYPE_FORWARD_ONLY; create the statement with TYPE_SCROLL_INSENSITIVE");
    }

    @Override
    public void setFetchDirection(int direction) throws SQLException {
        requireOpen();
        if (direction != FETCH_FORWARD) {
            throw SqlErrors.notSupported("a fetch direction other than FETCH_FORWARD");
        }
    }

    @Override
    public final int getFetchDirection() throws SQLException {
        requireOpen();
        return FETCH_FORWARD;
    }

    /** Stores the fetch size, which has no effect on an embedded database. */
    @Override
    public final void setFetchSize(int rowCount) throws SQLException {
        requireOpen();
        fetchSize = StatementOptions.requireNotNegative(rowCount, "fetch size");
    }

    @Override
    public final int getFetchSize() throws SQLException {
        requireOpen();
        return fetchSize;
    }

    @Override
    public final ResultSetMetaData getMetaData() throws SQLException {
        requireOpen();
        return new TarnResultSetMetaData(shape().columns());
    }

    @Override
    public final @Nullable Statement getStatement() throws SQLException {
        requireOpen();
        return statement;
    }

    @Override
    public final int getConcurrency() throws SQLException {
        requireOpen();
        return CONCUR_READ_ONLY;
    }

    @Override
    public final int getHoldability() throws SQLException {
        requireOpen();
        return HOLD_CURSORS_OVER_COMMIT;
    }

    @Override
    public final String getCursorName() throws SQLException {
        throw SqlErrors.notSupported("naming a cursor");
    }

    @Override
    public final @Nullable SQLWarning getWarnings() throws SQLException {
        requireOpen();
        return null;
    }

    @Override
    public final void clearWarnings() throws SQLException {
        requireOpen();
    }

    @Override
    public final boolean rowUpdated() throws SQLException {
        requireOpen();
        return false;
    }

    @Override
    public final boolean rowInserted() throws SQLException {
        requireOpen();
        return false;
    }

    @Override
    public final boolean rowDeleted() throws SQLException {
        requireOpen();
        return false;
    }
}
