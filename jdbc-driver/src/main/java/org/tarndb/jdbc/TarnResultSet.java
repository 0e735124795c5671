package org.tarndb.jdbc;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.convert.BinaryLob;
import org.tarndb.jdbc.convert.ColumnReader;
import org.tarndb.jdbc.convert.TextLob;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.RowBuffer;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.ScrollableRows;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeKind;

/**
 * A read-only JDBC result set. It shows the database as of the start of its query and by default stays readable after
 * commit or rollback. A forward-only result set streams its rows; a scrollable one holds them all in memory.
 *
 * <p>One thread at a time may read it, and any thread may close it.
 */
final class TarnResultSet implements ResultSet, JdbcWrapper {
    private final TarnConnection connection;
    private final @Nullable TarnStatement statement;
    private final long maxRows;
    private final Cancellation cancellation;
    private final boolean tookEffect;

    /** The 1-based number of the current row, or the row count once the cursor is past the end. */
    private long position;

    private boolean exhausted;

    /** The error that ended the query. Later fetches repeat it, so that the result does not appear complete. */
    private @Nullable SQLException failure;

    /** Whether the first row has been fetched, but the cursor is still before it. */
    private boolean peeked;

    private int fetchSize;
    private volatile boolean closed;
    /** Whether the application has closed the result set itself, rather than its statement or connection. */
    private volatile boolean dismissed;

    /** The same object as {@link #rows} if the result set is scrollable, or else null. */
    private final @Nullable ScrollableRows buffer;

    /** The number of rows of a forward-only result set once {@link #isLast} has counted them, or else 0. */
    private long rowCount;

    private Rows rows;
    private final ResultLayout layout;
    private final ColumnReader[] readers;
    private boolean wasNull;

    private boolean onRow;

    /**
     * Creates a result set.
     *
     * @param statement the owning statement, or null if there is none
     * @param maxRows the row limit, or 0 for none
     * @param cancellation the token of the execution that produced the rows
     * @param tookEffect whether that execution may have changed something
     */
    TarnResultSet(
            TarnConnection connection,
            @Nullable TarnStatement statement,
            Rows rows,
            ResultLayout layout,
            long maxRows,
            boolean scrollable,
            Cancellation cancellation,
            boolean tookEffect) {
        this.buffer = scrollable ? connection.session().materialize(rows, maxRows) : null;
        this.rows = buffer == null ? rows : buffer;
        this.layout = layout;
        this.readers = layout.readers();
        this.connection = connection;
        this.statement = statement;
        this.maxRows = maxRows;
        // Complete rows cannot be canceled, because their statement may have committed.
        this.cancellation = rows.isStreaming() ? cancellation : Cancellation.never();
        this.tookEffect = tookEffect;
    }

    /**
     * Creates a forward-only result set without an owning statement, for metadata, generated keys or array elements.
     */
    TarnResultSet(TarnConnection connection, Rows rows) {
        this(connection, rows, false);
    }

    TarnResultSet(TarnConnection connection, Rows rows, boolean tookEffect) {
        this(
                connection,
                null,
                rows,
                ResultLayout.of(connection, rows.columns(), null),
                0,
                false,
                Cancellation.never(),
                tookEffect);
    }

    @Override
    public boolean next() throws SQLException {
        if (buffer != null) {
            return relative(1);
        }
        connection.lockSession();
        try {
            requireOpen();
            if (failure != null) {
                throw failure;
            }
            onRow = !exhausted && advance();
            if (onRow) {
                position++;
            }
            return onRow;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw failFetch(e);
        } finally {
            connection.unlockSession();
        }
    }

    /**
     * Fetches the first row of a streaming query, so that {@code execute} runs it and reports its errors. Closes
     * the rows if it fails. The caller must hold the session lock.
     */
    void start() {
        try {
            if (rows.isStreaming()) {
                peek();
            }
        } catch (RuntimeException | Error e) {
            rows.close();
            throw e;
        }
    }

    private boolean peek() {
        if (position == 0 && !exhausted && !peeked) {
            peeked = advance();
        }
        return peeked;
    }

    private boolean advance() {
        cancellation.throwIfCancelled();
        if (peeked) {
            peeked = false;
            return true;
        }
        if ((maxRows == 0 || position < maxRows) && rows.next()) {
            return true;
        }
        exhausted = true;
        rows.close();
        return false;
    }

    @Override
    public void close() throws SQLException {
        dismissed = true;
        if (!closed) {
            release();
            if (statement != null) {
                statement.resultSetClosed(this);
            }
        }
    }

    /** Closes the result set without notifying its statement. */
    void release() throws SQLException {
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
    public boolean isClosed() {
        return closed || connection.isClosed();
    }

    private void requireOpen() throws SQLException {
        if (closed || connection.isClosed()) {
            SQLException error = closed
                    ? SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "result set is closed")
                    : SqlErrors.of(ErrorCode.CONNECTION_CLOSED, "connection is closed");
            throw !dismissed && (statement == null || statement.isClosed()) ? report(error) : error;
        }
    }

    /** Ends the result with an error, which later fetches repeat. */
    private SQLException failFetch(Throwable cause) {
        onRow = false;
        failure = connection.onFetchError(report(SqlErrors.of(cause)));
        return failure;
    }

    private SQLException report(SQLException error) {
        return tookEffect ? TarnStatement.lostResult(error) : error;
    }

    private SQLException noCurrentRowError() {
        try {
            requireOpen();
        } catch (SQLException e) {
            return e;
        }
        return SqlErrors.of(
                ErrorCode.INVALID_CURSOR_STATE,
                exhausted
                        ? "result set is positioned after the last row"
                        : "result set is positioned before the first row; call next()");
    }

    @Override
    public int getRow() throws SQLException {
        requireOpen();
        return onRow ? (int) position : 0;
    }

    @Override
    public int getType() throws SQLException {
        requireOpen();
        return buffer == null ? TYPE_FORWARD_ONLY : TYPE_SCROLL_INSENSITIVE;
    }

    /** Prefetches the first row if necessary, because JDBC requires false for an empty result. */
    @Override
    public boolean isBeforeFirst() throws SQLException {
        connection.lockSession();
        try {
            requireOpen();
            if (buffer != null) {
                return position == 0 && buffer.size() > 0;
            }
            return peek();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw failFetch(e);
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

    /** Buffers the remaining rows of a forward-only result set. */
    @Override
    public boolean isLast() throws SQLException {
        connection.lockSession();
        try {
            requireOpen();
            if (buffer != null) {
                return onRow && position == buffer.size();
            }
            if (onRow && rowCount == 0) {
                RowBuffer copy = connection.session().newBuffer(rows.columns());
                try (Rows source = rows) {
                    rows = copy;
                    do {
                        copy.add(source.toArray());
                    } while ((maxRows == 0 || position + copy.size() <= maxRows) && source.next());
                }
                copy.next();
                rowCount = position - 1 + copy.size();
            }
            return onRow && position == rowCount;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw failFetch(e);
        } finally {
            connection.unlockSession();
        }
    }

    @Override
    public void beforeFirst() throws SQLException {
        moveTo(0);
    }

    @Override
    public void afterLast() throws SQLException {
        moveTo(Long.MAX_VALUE);
    }

    @Override
    public boolean first() throws SQLException {
        return moveTo(1);
    }

    @Override
    public boolean last() throws SQLException {
        return moveTo(requireScrollable().size());
    }

    @Override
    public boolean absolute(int row) throws SQLException {
        return moveTo(row >= 0 ? row : requireScrollable().size() + 1L + row);
    }

    @Override
    public boolean relative(int offset) throws SQLException {
        return moveTo((exhausted ? position + 1 : position) + offset);
    }

    @Override
    public boolean previous() throws SQLException {
        return relative(-1);
    }

    /** Moves to a 1-based row number, stopping just before the first row or just after the last. */
    private boolean moveTo(long row) throws SQLException {
        connection.lockSession();
        try {
            ScrollableRows buffered = requireScrollable();
            onRow = buffered.moveTo(row - 1);
            exhausted = row > buffered.size();
            position = Math.max(0, Math.min(row, buffered.size()));
            return onRow;
        } catch (RuntimeException | OutOfMemoryError e) {
            onRow = false;
            throw report(SqlErrors.of(e));
        } finally {
            connection.unlockSession();
        }
    }

    private ScrollableRows requireScrollable() throws SQLException {
        requireOpen();
        if (buffer == null) {
            throw SqlErrors.of(new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "result set is not scrollable")
                    .withHint("Create the statement with TYPE_SCROLL_INSENSITIVE."));
        }
        return buffer;
    }

    @Override
    public void setFetchDirection(int direction) throws SQLException {
        requireOpen();
        if (direction != FETCH_FORWARD) {
            requireScrollable();
            if (direction != FETCH_REVERSE && direction != FETCH_UNKNOWN) {
                throw SqlErrors.of(ErrorCode.INVALID_PARAMETER_VALUE, "invalid fetch direction: " + direction);
            }
        }
    }

    @Override
    public int getFetchDirection() throws SQLException {
        requireOpen();
        return FETCH_FORWARD;
    }

    /** Stores the fetch size, which has no effect on an embedded database. */
    @Override
    public void setFetchSize(int rowCount) throws SQLException {
        requireOpen();
        fetchSize = SqlErrors.requireNotNegative(rowCount, "fetch size");
    }

    @Override
    public int getFetchSize() throws SQLException {
        requireOpen();
        return fetchSize;
    }

    @Override
    public ResultSetMetaData getMetaData() throws SQLException {
        requireOpen();
        return new TarnResultSetMetaData(connection, layout.columns());
    }

    @Override
    public @Nullable Statement getStatement() throws SQLException {
        requireOpen();
        return statement;
    }

    @Override
    public int getConcurrency() throws SQLException {
        requireOpen();
        return CONCUR_READ_ONLY;
    }

    @Override
    public int getHoldability() throws SQLException {
        requireOpen();
        return statement == null ? HOLD_CURSORS_OVER_COMMIT : statement.getResultSetHoldability();
    }

    @Override
    public String getCursorName() throws SQLException {
        throw SqlErrors.notSupported("naming a cursor");
    }

    @Override
    public @Nullable SQLWarning getWarnings() throws SQLException {
        requireOpen();
        return null;
    }

    @Override
    public void clearWarnings() throws SQLException {
        requireOpen();
    }

    @Override
    public boolean rowUpdated() throws SQLException {
        requireOpen();
        return false;
    }

    @Override
    public boolean rowInserted() throws SQLException {
        requireOpen();
        return false;
    }

    @Override
    public boolean rowDeleted() throws SQLException {
        requireOpen();
        return false;
    }

    // Getters by column index

    /** Validates the cursor position and column number, updates {@link #wasNull()}, and returns the reader. */
    private ColumnReader reader(int column) throws SQLException {
        if (!onRow) {
            throw noCurrentRowError();
        }
        if (column < 1 || column > readers.length) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_INDEX,
                    "column index " + column + " is out of range for a result with " + readers.length + " columns");
        }
        wasNull = rows.isNull(column - 1);
        return readers[column - 1];
    }

    @Override
    public int findColumn(@Nullable String label) throws SQLException {
        requireOpen();
        return layout.find(label);
    }

    @Override
    public boolean wasNull() throws SQLException {
        requireOpen();
        return wasNull;
    }

    @Override
    public @Nullable String getString(int column) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? null : reader.readString(rows, column - 1);
    }

    @Override
    public @Nullable String getNString(int column) throws SQLException {
        return getString(column);
    }

    @Override
    public boolean getBoolean(int column) throws SQLException {
        ColumnReader reader = reader(column);
        return !wasNull && reader.readBoolean(rows, column - 1);
    }

    @Override
    public byte getByte(int column) throws SQLException {
        return ColumnReader.toByte(getLong(column));
    }

    @Override
    public short getShort(int column) throws SQLException {
        return ColumnReader.toShort(getLong(column));
    }

    @Override
    public int getInt(int column) throws SQLException {
        return ColumnReader.toInt(getLong(column));
    }

    @Override
    public long getLong(int column) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? 0 : reader.readLong(rows, column - 1);
    }

    @Override
    public float getFloat(int column) throws SQLException {
        return ColumnReader.toFloat(getDouble(column));
    }

    @Override
    public double getDouble(int column) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? 0 : reader.readDouble(rows, column - 1);
    }

    @Override
    public @Nullable BigDecimal getBigDecimal(int column) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? null : reader.readDecimal(rows, column - 1);
    }

    @Deprecated
    @Override
    public @Nullable BigDecimal getBigDecimal(int column, int scale) throws SQLException {
        BigDecimal value = getBigDecimal(column);
        return value == null ? null : value.setScale(scale, RoundingMode.HALF_UP);
    }

    @Override
    public byte @Nullable [] getBytes(int column) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? null : reader.readBytes(rows, column - 1);
    }

    @Override
    public @Nullable Date getDate(int column) throws SQLException {
        return getDate(column, null);
    }

    @Override
    public @Nullable Date getDate(int column, @Nullable Calendar calendar) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? null : reader.readSqlDate(rows, column - 1, calendar);
    }

    @Override
    public @Nullable Time getTime(int column) throws SQLException {
        return getTime(column, null);
    }

    @Override
    public @Nullable Time getTime(int column, @Nullable Calendar calendar) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? null : reader.readSqlTime(rows, column - 1, calendar);
    }

    @Override
    public @Nullable Timestamp getTimestamp(int column) throws SQLException {
        return getTimestamp(column, null);
    }

    @Override
    public @Nullable Timestamp getTimestamp(int column, @Nullable Calendar calendar) throws SQLException {
        ColumnReader reader = reader(column);
        return wasNull ? null : reader.readSqlTimestamp(rows, column - 1, calendar);
    }

    @Override
    public @Nullable Object getObject(int column) throws SQLException {
        ColumnReader reader = reader(column);
        if (!wasNull && reader.kind() == TypeKind.REFCURSOR) {
            return fetchCursor((String) rows.getObject(column - 1));
        }
        return wasNull ? null : reader.readObject(rows, column - 1);
    }

    /** Returns the remaining rows of a cursor and closes it, as pgjdbc does. */
    private ResultSet fetchCursor(String name) throws SQLException {
        String quoted = '"' + name.replace("\"", "\"\"") + '"';
        Statement fetch = connection.createStatement();
        try {
            fetch.closeOnCompletion();
            fetch.execute("FETCH ALL FROM " + quoted + "; CLOSE " + quoted);
            return Objects.requireNonNull(fetch.getResultSet());
        } catch (SQLException e) {
            fetch.close();
            throw e;
        }
    }

    @Override
    public <T> @Nullable T getObject(int column, @Nullable Class<T> type) throws SQLException {
        ColumnReader reader = reader(column);
        if (type == null) {
            throw SqlErrors.of(ErrorCode.INVALID_PARAMETER_VALUE, "target class must not be null");
        }
        if (type == ResultSet.class && getObject(column) instanceof ResultSet cursor) {
            return type.cast(cursor);
        }
        return wasNull ? null : reader.readAs(type, rows, column - 1);
    }

    @Override
    public @Nullable Object getObject(int column, @Nullable Map<String, Class<?>> map) throws SQLException {
        if (map != null && !map.isEmpty()) {
            throw SqlErrors.notSupported("custom type mapping");
        }
        return getObject(column);
    }

    /** Returns the value as ASCII, replacing other characters with question marks. */
    @Override
    public @Nullable InputStream getAsciiStream(int column) throws SQLException {
        String value = getString(column);
        return value == null ? null : new ByteArrayInputStream(value.getBytes(StandardCharsets.US_ASCII));
    }

    @Deprecated
    @Override
    public @Nullable InputStream getUnicodeStream(int column) throws SQLException {
        String value = getString(column);
        return value == null ? null : new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_16BE));
    }

    @Override
    public @Nullable InputStream getBinaryStream(int column) throws SQLException {
        byte[] value = getBytes(column);
        return value == null ? null : new ByteArrayInputStream(value);
    }

    @Override
    public @Nullable Reader getCharacterStream(int column) throws SQLException {
        String value = getString(column);
        return value == null ? null : new StringReader(value);
    }

    @Override
    public @Nullable Reader getNCharacterStream(int column) throws SQLException {
        return getCharacterStream(column);
    }

    @Override
    public @Nullable Clob getClob(int column) throws SQLException {
        return getNClob(column);
    }

    @Override
    public @Nullable NClob getNClob(int column) throws SQLException {
        String value = getString(column);
        return value == null ? null : new TextLob(value);
    }

    @Override
    public @Nullable Blob getBlob(int column) throws SQLException {
        byte[] value = getBytes(column);
        return value == null ? null : new BinaryLob(value);
    }

    @Override
    public @Nullable URL getURL(int column) throws SQLException {
        String value = getString(column);
        try {
            return value == null ? null : new URL(value);
        } catch (MalformedURLException e) {
            throw SqlErrors.of(ErrorCode.INVALID_CAST, "invalid input syntax for type URL: \"" + value + "\"", e);
        }
    }

    @Override
    public @Nullable Array getArray(int column) throws SQLException {
        return getObject(column, Array.class);
    }

    @Override
    public @Nullable Ref getRef(int column) throws SQLException {
        throw SqlErrors.notSupported("type REF");
    }

    @Override
    public @Nullable RowId getRowId(int column) throws SQLException {
        throw SqlErrors.notSupported("type ROWID");
    }

    @Override
    public @Nullable SQLXML getSQLXML(int column) throws SQLException {
        throw SqlErrors.notSupported("type XML");
    }

    // Getters by column label

    @Override
    public @Nullable Array getArray(String label) throws SQLException {
        return getArray(findColumn(label));
    }

    @Override
    public @Nullable InputStream getAsciiStream(String label) throws SQLException {
        return getAsciiStream(findColumn(label));
    }

    @Deprecated
    @Override
    public @Nullable BigDecimal getBigDecimal(String label, int scale) throws SQLException {
        return getBigDecimal(findColumn(label), scale);
    }

    @Override
    public @Nullable BigDecimal getBigDecimal(String label) throws SQLException {
        return getBigDecimal(findColumn(label));
    }

    @Override
    public @Nullable InputStream getBinaryStream(String label) throws SQLException {
        return getBinaryStream(findColumn(label));
    }

    @Override
    public @Nullable Blob getBlob(String label) throws SQLException {
        return getBlob(findColumn(label));
    }

    @Override
    public boolean getBoolean(String label) throws SQLException {
        return getBoolean(findColumn(label));
    }

    @Override
    public byte getByte(String label) throws SQLException {
        return getByte(findColumn(label));
    }

    @Override
    public byte @Nullable [] getBytes(String label) throws SQLException {
        return getBytes(findColumn(label));
    }

    @Override
    public @Nullable Reader getCharacterStream(String label) throws SQLException {
        return getCharacterStream(findColumn(label));
    }

    @Override
    public @Nullable Clob getClob(String label) throws SQLException {
        return getClob(findColumn(label));
    }

    @Override
    public @Nullable Date getDate(String label, @Nullable Calendar calendar) throws SQLException {
        return getDate(findColumn(label), calendar);
    }

    @Override
    public @Nullable Date getDate(String label) throws SQLException {
        return getDate(findColumn(label));
    }

    @Override
    public double getDouble(String label) throws SQLException {
        return getDouble(findColumn(label));
    }

    @Override
    public float getFloat(String label) throws SQLException {
        return getFloat(findColumn(label));
    }

    @Override
    public int getInt(String label) throws SQLException {
        return getInt(findColumn(label));
    }

    @Override
    public long getLong(String label) throws SQLException {
        return getLong(findColumn(label));
    }

    @Override
    public @Nullable Reader getNCharacterStream(String label) throws SQLException {
        return getNCharacterStream(findColumn(label));
    }

    @Override
    public @Nullable NClob getNClob(String label) throws SQLException {
        return getNClob(findColumn(label));
    }

    @Override
    public @Nullable String getNString(String label) throws SQLException {
        return getNString(findColumn(label));
    }

    @Override
    public <T> @Nullable T getObject(String label, Class<T> type) throws SQLException {
        return getObject(findColumn(label), type);
    }

    @Override
    public @Nullable Object getObject(String label, Map<String, Class<?>> map) throws SQLException {
        return getObject(findColumn(label), map);
    }

    @Override
    public @Nullable Object getObject(String label) throws SQLException {
        return getObject(findColumn(label));
    }

    @Override
    public @Nullable Ref getRef(String label) throws SQLException {
        return getRef(findColumn(label));
    }

    @Override
    public @Nullable RowId getRowId(String label) throws SQLException {
        return getRowId(findColumn(label));
    }

    @Override
    public @Nullable SQLXML getSQLXML(String label) throws SQLException {
        return getSQLXML(findColumn(label));
    }

    @Override
    public short getShort(String label) throws SQLException {
        return getShort(findColumn(label));
    }

    @Override
    public @Nullable String getString(String label) throws SQLException {
        return getString(findColumn(label));
    }

    @Override
    public @Nullable Time getTime(String label, @Nullable Calendar calendar) throws SQLException {
        return getTime(findColumn(label), calendar);
    }

    @Override
    public @Nullable Time getTime(String label) throws SQLException {
        return getTime(findColumn(label));
    }

    @Override
    public @Nullable Timestamp getTimestamp(String label, @Nullable Calendar calendar) throws SQLException {
        return getTimestamp(findColumn(label), calendar);
    }

    @Override
    public @Nullable Timestamp getTimestamp(String label) throws SQLException {
        return getTimestamp(findColumn(label));
    }

    @Override
    public @Nullable URL getURL(String label) throws SQLException {
        return getURL(findColumn(label));
    }

    @Deprecated
    @Override
    public @Nullable InputStream getUnicodeStream(String label) throws SQLException {
        return getUnicodeStream(findColumn(label));
    }

    // Updates, which are not supported

    private static SQLException notUpdatable() {
        return SqlErrors.notSupported("updating a result set");
    }

    @Override
    public void cancelRowUpdates() throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void deleteRow() throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void insertRow() throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void moveToCurrentRow() throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void moveToInsertRow() throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void refreshRow() throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateArray(String label, @Nullable Array value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateArray(int column, @Nullable Array value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateAsciiStream(String label, @Nullable InputStream value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateAsciiStream(String label, @Nullable InputStream value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateAsciiStream(String label, @Nullable InputStream value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateAsciiStream(int column, @Nullable InputStream value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateAsciiStream(int column, @Nullable InputStream value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateAsciiStream(int column, @Nullable InputStream value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBigDecimal(String label, @Nullable BigDecimal value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBigDecimal(int column, @Nullable BigDecimal value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBinaryStream(String label, @Nullable InputStream value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBinaryStream(String label, @Nullable InputStream value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBinaryStream(String label, @Nullable InputStream value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBinaryStream(int column, @Nullable InputStream value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBinaryStream(int column, @Nullable InputStream value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBinaryStream(int column, @Nullable InputStream value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBlob(String label, @Nullable InputStream value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBlob(String label, @Nullable InputStream value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBlob(String label, @Nullable Blob value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBlob(int column, @Nullable InputStream value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBlob(int column, @Nullable InputStream value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBlob(int column, @Nullable Blob value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBoolean(String label, boolean value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBoolean(int column, boolean value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateByte(String label, byte value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateByte(int column, byte value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBytes(String label, byte @Nullable [] value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateBytes(int column, byte @Nullable [] value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateCharacterStream(String label, @Nullable Reader value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateCharacterStream(String label, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateCharacterStream(String label, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateCharacterStream(int column, @Nullable Reader value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateCharacterStream(int column, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateCharacterStream(int column, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateClob(String label, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateClob(String label, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateClob(String label, @Nullable Clob value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateClob(int column, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateClob(int column, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateClob(int column, @Nullable Clob value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateDate(String label, @Nullable Date value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateDate(int column, @Nullable Date value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateDouble(String label, double value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateDouble(int column, double value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateFloat(String label, float value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateFloat(int column, float value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateInt(String label, int value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateInt(int column, int value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateLong(String label, long value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateLong(int column, long value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNCharacterStream(String label, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNCharacterStream(String label, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNCharacterStream(int column, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNCharacterStream(int column, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNClob(String label, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNClob(String label, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNClob(String label, @Nullable NClob value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNClob(int column, @Nullable Reader value, long length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNClob(int column, @Nullable Reader value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNClob(int column, @Nullable NClob value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNString(String label, @Nullable String value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNString(int column, @Nullable String value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNull(String label) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateNull(int column) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(String label, @Nullable Object value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(String label, @Nullable Object value, @Nullable SQLType type, int scale)
            throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(String label, @Nullable Object value, @Nullable SQLType type) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(String label, @Nullable Object value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(int column, @Nullable Object value, int length) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(int column, @Nullable Object value, @Nullable SQLType type, int scale)
            throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(int column, @Nullable Object value, @Nullable SQLType type) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateObject(int column, @Nullable Object value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateRef(String label, @Nullable Ref value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateRef(int column, @Nullable Ref value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateRow() throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateRowId(String label, @Nullable RowId value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateRowId(int column, @Nullable RowId value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateSQLXML(String label, @Nullable SQLXML value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateSQLXML(int column, @Nullable SQLXML value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateShort(String label, short value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateShort(int column, short value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateString(String label, @Nullable String value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateString(int column, @Nullable String value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateTime(String label, @Nullable Time value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateTime(int column, @Nullable Time value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateTimestamp(String label, @Nullable Timestamp value) throws SQLException {
        throw notUpdatable();
    }

    @Override
    public void updateTimestamp(int column, @Nullable Timestamp value) throws SQLException {
        throw notUpdatable();
    }
}
