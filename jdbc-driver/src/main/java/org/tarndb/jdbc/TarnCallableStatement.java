package org.tarndb.jdbc;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.BitSet;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;

/**
 * A call of a function or procedure. The output parameters receive the columns of its result in order, and are converted
 * when they are read.
 */
final class TarnCallableStatement extends TarnPreparedStatement implements CallableStatement {
    private static final Pattern RESULT_PARAMETER = Pattern.compile("^\\s*\\{\\s*\\?\\s*=(?=\\s*(?i:call))");

    private final BitSet outputMarkers;

    /** The number of result columns, or 0 if only the types of the arguments will select the overload. */
    private final int columnCount;

    /** The zero-based positions of all output parameters. */
    private final BitSet outputs;

    private @Nullable ResultSet output;

    private TarnCallableStatement(
            TarnConnection connection,
            boolean scrollable,
            int holdability,
            PreparedSql prepared,
            BitSet outputMarkers) {
        super(connection, scrollable, holdability, prepared);
        this.outputMarkers = outputMarkers;
        this.columnCount = prepared.columns().size();
        this.outputs = (BitSet) outputMarkers.clone();
    }

    /** Prepares a call escape or any other statement. Requires the session lock. */
    static TarnCallableStatement of(TarnConnection connection, String sql, boolean scrollable, int holdability) {
        String call = RESULT_PARAMETER.matcher(sql).replaceFirst("{");
        BitSet removed = new BitSet();
        PreparedSql prepared =
                connection.session().prepare(EscapeTranslator.translate(call, connection.session()::routines, removed));
        int offset = call.equals(sql) ? 0 : 1;
        BitSet markers = new BitSet();
        markers.set(0, offset);
        removed.stream().forEach(marker -> markers.set(marker + offset));
        return new TarnCallableStatement(connection, scrollable, holdability, prepared, markers);
    }

    @Override
    protected BitSet outputMarkers() {
        return outputMarkers;
    }

    @Override
    protected boolean isOutput(int index) {
        return index > 0 && outputs.get(index - 1);
    }

    @Override
    protected void requireResultKind(boolean query) throws SQLException {
        if (!query) {
            return; // The call of a function is a query, even if the function returns nothing.
        }
        if (outputs.isEmpty()) {
            super.requireResultKind(true);
        } else {
            throw SqlErrors.of(ErrorCode.WRONG_STATEMENT_KIND, "a call with output parameters does not return rows");
        }
    }

    @Override
    protected Outcome run() throws SQLException {
        output = null;
        Outcome outcome = super.run();
        if (output != null) {
            output.next();
            int columns = output.getMetaData().getColumnCount();
            if (columns != outputs.cardinality()) {
                output = null;
                throw SqlErrors.of(
                        ErrorCode.PARAMETER_COUNT,
                        "call has " + columns + " outputs, but " + outputs.cardinality()
                                + " parameters are registered");
            }
        }
        return outcome;
    }

    @Override
    protected void storeResult(Result result, Cancellation current) {
        Rows rows = result.rows();
        if (outputs.isEmpty() || rows == null) {
            super.storeResult(result, current);
            return;
        }
        try (rows) {
            @Nullable
            Object[] row = rows.next()
                    ? rows.toArray()
                    : new @Nullable Object[rows.columns().size()];
            output = new TarnResultSet(connection, new ListRows(rows.columns(), List.<@Nullable Object[]>of(row)));
        }
    }

    private void register(int index) throws SQLException {
        requireOpen();
        if (index < 1
                || index > markerCount()
                || (columnCount > 0 && !isOutput(index) && outputs.cardinality() >= columnCount)) {
            throw notOutput(index);
        }
        outputs.set(index - 1);
    }

    private static SQLException notOutput(int index) {
        return SqlErrors.of(ErrorCode.INVALID_INDEX, "parameter " + index + " is not an output parameter");
    }

    /** Returns the result column of an output parameter. */
    private int column(int index) throws SQLException {
        if (!isOutput(index)) {
            throw notOutput(index);
        }
        return outputs.get(0, index).cardinality();
    }

    private ResultSet output() throws SQLException {
        requireOpen();
        if (output == null) {
            throw SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "call has not been executed, or has no output");
        }
        return output;
    }

    @Override
    public boolean wasNull() throws SQLException {
        return output().wasNull();
    }

    @Override
    public @Nullable Array getArray(int index) throws SQLException {
        return output().getArray(column(index));
    }

    @Deprecated
    @Override
    public @Nullable BigDecimal getBigDecimal(int index, int scale) throws SQLException {
        return output().getBigDecimal(column(index), scale);
    }

    @Override
    public @Nullable BigDecimal getBigDecimal(int index) throws SQLException {
        return output().getBigDecimal(column(index));
    }

    @Override
    public @Nullable Blob getBlob(int index) throws SQLException {
        return output().getBlob(column(index));
    }

    @Override
    public boolean getBoolean(int index) throws SQLException {
        return output().getBoolean(column(index));
    }

    @Override
    public byte getByte(int index) throws SQLException {
        return output().getByte(column(index));
    }

    @Override
    public byte @Nullable [] getBytes(int index) throws SQLException {
        return output().getBytes(column(index));
    }

    @Override
    public @Nullable Reader getCharacterStream(int index) throws SQLException {
        return output().getCharacterStream(column(index));
    }

    @Override
    public @Nullable Clob getClob(int index) throws SQLException {
        return output().getClob(column(index));
    }

    @Override
    public @Nullable Date getDate(int index) throws SQLException {
        return output().getDate(column(index));
    }

    @Override
    public @Nullable Date getDate(int index, Calendar calendar) throws SQLException {
        return output().getDate(column(index), calendar);
    }

    @Override
    public double getDouble(int index) throws SQLException {
        return output().getDouble(column(index));
    }

    @Override
    public float getFloat(int index) throws SQLException {
        return output().getFloat(column(index));
    }

    @Override
    public int getInt(int index) throws SQLException {
        return output().getInt(column(index));
    }

    @Override
    public long getLong(int index) throws SQLException {
        return output().getLong(column(index));
    }

    @Override
    public @Nullable Reader getNCharacterStream(int index) throws SQLException {
        return output().getNCharacterStream(column(index));
    }

    @Override
    public @Nullable NClob getNClob(int index) throws SQLException {
        return output().getNClob(column(index));
    }

    @Override
    public @Nullable String getNString(int index) throws SQLException {
        return output().getNString(column(index));
    }

    @Override
    public <T> @Nullable T getObject(int index, Class<T> type) throws SQLException {
        return output().getObject(column(index), type);
    }

    @Override
    public @Nullable Object getObject(int index) throws SQLException {
        return output().getObject(column(index));
    }

    @Override
    public @Nullable Object getObject(int index, Map<String, Class<?>> map) throws SQLException {
        return output().getObject(column(index), map);
    }

    @Override
    public @Nullable Ref getRef(int index) throws SQLException {
        return output().getRef(column(index));
    }

    @Override
    public @Nullable RowId getRowId(int index) throws SQLException {
        return output().getRowId(column(index));
    }

    @Override
    public @Nullable SQLXML getSQLXML(int index) throws SQLException {
        return output().getSQLXML(column(index));
    }

    @Override
    public short getShort(int index) throws SQLException {
        return output().getShort(column(index));
    }

    @Override
    public @Nullable String getString(int index) throws SQLException {
        return output().getString(column(index));
    }

    @Override
    public @Nullable Time getTime(int index) throws SQLException {
        return output().getTime(column(index));
    }

    @Override
    public @Nullable Time getTime(int index, Calendar calendar) throws SQLException {
        return output().getTime(column(index), calendar);
    }

    @Override
    public @Nullable Timestamp getTimestamp(int index) throws SQLException {
        return output().getTimestamp(column(index));
    }

    @Override
    public @Nullable Timestamp getTimestamp(int index, Calendar calendar) throws SQLException {
        return output().getTimestamp(column(index), calendar);
    }

    @Override
    public @Nullable URL getURL(int index) throws SQLException {
        return output().getURL(column(index));
    }

    @Override
    public void registerOutParameter(int index, SQLType type) throws SQLException {
        register(index);
    }

    @Override
    public void registerOutParameter(int index, SQLType type, String typeName) throws SQLException {
        register(index);
    }

    @Override
    public void registerOutParameter(int index, SQLType type, int scale) throws SQLException {
        register(index);
    }

    @Override
    public void registerOutParameter(int index, int type) throws SQLException {
        register(index);
    }

    @Override
    public void registerOutParameter(int index, int type, String typeName) throws SQLException {
        register(index);
    }

    @Override
    public void registerOutParameter(int index, int type, int scale) throws SQLException {
        register(index);
    }

    // Named parameters, which are not supported

    private static SQLException namedParameter() {
        return SqlErrors.notSupported("a named parameter");
    }

    @Override
    public Array getArray(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public BigDecimal getBigDecimal(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Blob getBlob(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public boolean getBoolean(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public byte getByte(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public byte[] getBytes(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Reader getCharacterStream(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Clob getClob(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Date getDate(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Date getDate(String name, Calendar calendar) throws SQLException {
        throw namedParameter();
    }

    @Override
    public double getDouble(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public float getFloat(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public int getInt(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public long getLong(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Reader getNCharacterStream(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public NClob getNClob(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public String getNString(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public <T> T getObject(String name, Class<T> type) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Object getObject(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Object getObject(String name, Map<String, Class<?>> map) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Ref getRef(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public RowId getRowId(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public SQLXML getSQLXML(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public short getShort(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public String getString(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Time getTime(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Time getTime(String name, Calendar calendar) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Timestamp getTimestamp(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public Timestamp getTimestamp(String name, Calendar calendar) throws SQLException {
        throw namedParameter();
    }

    @Override
    public URL getURL(String name) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void registerOutParameter(String name, int type) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void registerOutParameter(String name, int type, String typeName) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void registerOutParameter(String name, int type, int scale) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setAsciiStream(String name, InputStream value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setAsciiStream(String name, InputStream value, int length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setAsciiStream(String name, InputStream value, long length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBigDecimal(String name, BigDecimal value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBinaryStream(String name, InputStream value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBinaryStream(String name, InputStream value, int length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBinaryStream(String name, InputStream value, long length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBlob(String name, Blob value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBlob(String name, InputStream value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBlob(String name, InputStream value, long length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBoolean(String name, boolean value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setByte(String name, byte value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setBytes(String name, byte[] value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setCharacterStream(String name, Reader value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setCharacterStream(String name, Reader value, int length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setCharacterStream(String name, Reader value, long length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setClob(String name, Clob value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setClob(String name, Reader value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setClob(String name, Reader value, long length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setDate(String name, Date value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setDate(String name, Date value, Calendar calendar) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setDouble(String name, double value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setFloat(String name, float value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setInt(String name, int value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setLong(String name, long value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNCharacterStream(String name, Reader value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNCharacterStream(String name, Reader value, long length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNClob(String name, NClob value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNClob(String name, Reader value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNClob(String name, Reader value, long length) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNString(String name, String value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNull(String name, int type) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setNull(String name, int type, String typeName) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setObject(String name, Object value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setObject(String name, Object value, int type) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setObject(String name, Object value, int type, int scale) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setRowId(String name, RowId value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setSQLXML(String name, SQLXML value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setShort(String name, short value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setString(String name, String value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setTime(String name, Time value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setTime(String name, Time value, Calendar calendar) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setTimestamp(String name, Timestamp value) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setTimestamp(String name, Timestamp value, Calendar calendar) throws SQLException {
        throw namedParameter();
    }

    @Override
    public void setURL(String name, URL value) throws SQLException {
        throw namedParameter();
    }
}
