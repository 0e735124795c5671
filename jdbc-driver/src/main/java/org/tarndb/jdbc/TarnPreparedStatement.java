package org.tarndb.jdbc;

import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.convert.JavaValues;
import org.tarndb.jdbc.convert.JdbcTypes;
import org.tarndb.jdbc.convert.SqlValue;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionSavepoint;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.Utf8;

/** A JDBC prepared statement. Every setter converts its argument to the engine's representation immediately. */
class TarnPreparedStatement extends TarnStatement implements PreparedStatement {
    private static final String ROLLBACK_CLASS = "40";

    /** The SQLSTATE classes of rollbacks, lock timeouts and cancellations, after which a batch must not continue. */
    private static final Set<String> FINAL_ERROR_CLASSES = Set.of(ROLLBACK_CLASS, "55", "57");

    private static final BitSet NO_MARKERS = new BitSet(0);

    private final PreparedSql prepared;
    private final List<Parameters> batch = new ArrayList<>();

    /** The current values. Copied before modification while an open result set may still read them. */
    private Parameters parameters;

    TarnPreparedStatement(TarnConnection connection, boolean scrollable, int holdability, PreparedSql prepared) {
        super(connection, scrollable, holdability);
        this.prepared = prepared;
        this.parameters = new Parameters(prepared.parameterTypes().size());
    }

    /** Returns the zero-based positions of the markers that only receive a value, and that the statement lacks. */
    protected BitSet outputMarkers() {
        return NO_MARKERS;
    }

    /** Returns whether a parameter, by its JDBC index, is registered to receive a value. It need not be set. */
    protected boolean isOutput(int index) {
        return false;
    }

    protected final int markerCount() {
        return parameters.count() + outputMarkers().cardinality();
    }

    /** Converts a JDBC parameter index to an index into the input values. */
    private int inputIndex(int index) throws SQLException {
        requireOpen();
        BitSet outputs = outputMarkers();
        boolean hasOutputs = !outputs.isEmpty() && index > 0;
        int input = hasOutputs ? index - 1 - outputs.get(0, index).cardinality() : index - 1;
        if (input < 0 || input >= parameters.count() || (hasOutputs && outputs.get(index - 1))) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_INDEX,
                    "parameter index " + index + " is out of range for a statement with " + parameters.count()
                            + " parameters");
        }
        return input;
    }

    private void set(int index, SqlType type, @Nullable Object value) throws SQLException {
        int input = inputIndex(index);
        try {
            Utf8.requireValid(value);
        } catch (TarnException e) {
            throw SqlErrors.of(e);
        }
        writableParameters().set(input, type, value);
    }

    private Parameters writableParameters() {
        if (hasOpenRows()) {
            parameters = parameters.copy();
        }
        return parameters;
    }

    @Override
    public void clearParameters() throws SQLException {
        requireOpen();
        writableParameters().clear();
    }

    /** Checks that the statement returns a result set, or that it does not. */
    protected void requireResultKind(boolean query) throws SQLException {
        if (query) {
            requireQuery(prepared);
        } else {
            requireNoQuery(prepared);
        }
    }

    private void requireAllSet() throws SQLException {
        if (parameters.isComplete()) {
            return;
        }
        int index = 0;
        for (int i = 0; i < parameters.count(); i++) {
            index = outputMarkers().nextClearBit(index) + 1;
            if (parameters.type(i) == null && isOutput(index)) {
                setNull(index, Types.OTHER);
            } else if (parameters.type(i) == null) {
                throw SqlErrors.of(ErrorCode.PARAMETER_COUNT, "no value specified for parameter " + index);
            }
        }
    }

    protected Outcome run() throws SQLException {
        requireOpen();
        requireAllSet();
        startExecution();
        return executePrepared(prepared, parameters);
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        requireResultKind(true);
        return run().requireResultSet();
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        requireResultKind(false);
        return discardRows(run());
    }

    @Override
    public int executeUpdate() throws SQLException {
        requireResultKind(false);
        return toInt(discardRows(run()));
    }

    @Override
    public boolean execute() throws SQLException {
        return run().resultSet() != null;
    }

    @Override
    public void addBatch() throws SQLException {
        requireOpen();
        requireAllSet();
        batch.add(parameters.copy());
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        requireOpen();
        List<Parameters> entries = List.copyOf(batch);
        batch.clear();
        return runBatch(Collections.nCopies(entries.size(), prepared.sql()), (index, counts) -> {
            // The first entry runs alone, which brings the plan up to date.
            if (index == 1 && tryCombined(entries.subList(1, counts.length))) {
                Arrays.fill(counts, 1, counts.length, 1);
                return counts.length;
            }
            counts[index] = discardRows(executePrepared(prepared, entries.get(index)));
            return index + 1;
        });
    }

    /** Executes entries as one statement. Returns false, having changed nothing, if they must run separately. */
    private boolean tryCombined(List<Parameters> entries) throws SQLException {
        Parameters combined = prepared.kind() == StatementKind.QUERY ? null : prepared.combine(entries);
        return combined != null && connection.callLocked(() -> tryInSavepoint(combined));
    }

    /** Uses a savepoint because a failed statement keeps its locks, including those of entries after the failed one. */
    private boolean tryInSavepoint(Parameters combined) throws SQLException {
        Session session = connection.session();
        SessionSavepoint savepoint;
        try {
            savepoint = session.setSavepoint(null);
        } catch (TarnException e) {
            return false; // The savepoints of the application have reached their memory limit.
        }
        try {
            executePrepared(prepared, combined);
            session.release(savepoint);
            return true;
        } catch (SQLException e) {
            String errorClass = e.getSQLState().substring(0, 2);
            if (session.isOpen() && !errorClass.equals(ROLLBACK_CLASS)) {
                session.rollbackTo(savepoint);
                session.release(savepoint);
            }
            if (FINAL_ERROR_CLASSES.contains(errorClass)) {
                throw e;
            }
            return false;
        }
    }

    /** Returns the result columns, or null if the statement is not a query. */
    @Override
    public @Nullable ResultSetMetaData getMetaData() throws SQLException {
        requireOpen();
        return prepared.kind() == StatementKind.QUERY
                ? new TarnResultSetMetaData(connection, prepared.columns())
                : null;
    }

    @Override
    public ParameterMetaData getParameterMetaData() throws SQLException {
        requireOpen();
        List<SqlType> types = new ArrayList<>(prepared.parameterTargets());
        List<Integer> modes = new ArrayList<>();
        int column = 0;
        for (int i = 0; i < markerCount(); i++) {
            if (outputMarkers().get(i)) {
                types.add(
                        i,
                        column < prepared.columns().size()
                                ? prepared.columns().get(column).type()
                                : SqlType.TEXT);
                modes.add(ParameterMetaData.parameterModeOut);
            } else {
                modes.add(isOutput(i + 1) ? ParameterMetaData.parameterModeInOut : ParameterMetaData.parameterModeIn);
            }
            column += modes.get(i) == ParameterMetaData.parameterModeIn ? 0 : 1;
        }
        return new TarnParameterMetaData(connection, types, modes);
    }

    // JDBC forbids the methods that take SQL text on a prepared statement.

    private static SQLException alreadyPrepared() {
        return SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "cannot pass SQL text to a prepared statement");
    }

    @Override
    protected PreparedSql prepare(String sql, @Nullable KeyColumns requested) throws SQLException {
        throw alreadyPrepared();
    }

    @Override
    public void addBatch(String sql) throws SQLException {
        throw alreadyPrepared();
    }

    // Parameter setters

    private void set(int index, SqlValue value) throws SQLException {
        set(index, value.type(), value.value());
    }

    private void setNullable(int index, SqlType typeOfNull, @Nullable Object value) throws SQLException {
        if (value == null) {
            set(index, typeOfNull, null);
        } else {
            set(index, JavaValues.of(value));
        }
    }

    @Override
    public void setNull(int index, int sqlType) throws SQLException {
        if (sqlType == Types.TIMESTAMP) {
            setTimestamp(index, null); // It must not give a type to the timestamps beside it.
        } else {
            set(index, JdbcTypes.fromTypeCode(sqlType), null);
        }
    }

    @Override
    public void setNull(int index, int sqlType, String typeName) throws SQLException {
        setNull(index, sqlType);
    }

    @Override
    public void setBoolean(int index, boolean value) throws SQLException {
        set(index, SqlType.BOOLEAN, value);
    }

    @Override
    public void setByte(int index, byte value) throws SQLException {
        set(index, SqlType.SMALLINT, (long) value);
    }

    @Override
    public void setShort(int index, short value) throws SQLException {
        set(index, SqlType.SMALLINT, (long) value);
    }

    @Override
    public void setInt(int index, int value) throws SQLException {
        set(index, SqlType.INTEGER, (long) value);
    }

    @Override
    public void setLong(int index, long value) throws SQLException {
        set(index, SqlType.BIGINT, value);
    }

    @Override
    public void setFloat(int index, float value) throws SQLException {
        set(index, SqlType.REAL, (double) value);
    }

    @Override
    public void setDouble(int index, double value) throws SQLException {
        set(index, SqlType.DOUBLE, value);
    }

    @Override
    public void setBigDecimal(int index, @Nullable BigDecimal value) throws SQLException {
        setNullable(index, SqlType.NUMERIC, value);
    }

    @Override
    public void setString(int index, @Nullable String value) throws SQLException {
        set(index, SqlType.VARCHAR, value);
    }

    @Override
    public void setNString(int index, @Nullable String value) throws SQLException {
        set(index, SqlType.VARCHAR, value);
    }

    @Override
    public void setBytes(int index, byte @Nullable [] value) throws SQLException {
        set(index, SqlType.BYTEA, value == null ? null : value.clone());
    }

    @Override
    public void setDate(int index, @Nullable Date value) throws SQLException {
        setDate(index, value, null);
    }

    @Override
    public void setDate(int index, @Nullable Date value, @Nullable Calendar calendar) throws SQLException {
        setLegacy(index, TypeKind.DATE, value, calendar);
    }

    @Override
    public void setTime(int index, @Nullable Time value) throws SQLException {
        setTime(index, value, null);
    }

    @Override
    public void setTime(int index, @Nullable Time value, @Nullable Calendar calendar) throws SQLException {
        setLegacy(index, TypeKind.TIME, value, calendar);
    }

    @Override
    public void setTimestamp(int index, @Nullable Timestamp value) throws SQLException {
        setTimestamp(index, value, null);
    }

    @Override
    public void setTimestamp(int index, @Nullable Timestamp value, @Nullable Calendar calendar) throws SQLException {
        setLegacy(index, TypeKind.TIMESTAMP, value, calendar);
    }

    private void setLegacy(int index, TypeKind kind, java.util.@Nullable Date value, @Nullable Calendar calendar)
            throws SQLException {
        if (value == null && kind != TypeKind.TIMESTAMP) {
            set(index, SqlType.of(kind), null);
        } else {
            setUntyped(index, JavaValues.ofLegacy(value, calendar, kind));
        }
    }

    private void setUntyped(int index, Parameters.Untyped value) throws SQLException {
        int input = inputIndex(index);
        try {
            writableParameters()
                    .setUntyped(input, value, prepared.parameterTypes().get(input));
        } catch (TarnException e) {
            throw SqlErrors.of(e);
        }
    }

    @Override
    public void setObject(int index, @Nullable Object value) throws SQLException {
        if (value instanceof java.util.Date date) {
            setLegacy(index, JavaValues.kindOf(date), date, null);
        } else if (value instanceof Timestamp[] timestamps) {
            setUntyped(index, JavaValues.ofLegacy(timestamps));
        } else {
            set(index, JavaValues.of(value));
        }
    }

    @Override
    public void setObject(int index, @Nullable Object value, int sqlType) throws SQLException {
        setObject(index, value, sqlType, JavaValues.NO_SCALE);
    }

    @Override
    public void setObject(int index, @Nullable Object value, int sqlType, int scaleOrLength) throws SQLException {
        TypeKind kind = JdbcTypes.fromTypeCode(sqlType).kind();
        if (value == null) {
            setNull(index, sqlType);
        } else if (value instanceof java.util.Date date && (kind.isDateTime() || kind == TypeKind.TIME)) {
            setLegacy(index, kind, date, null);
        } else if ((value instanceof Timestamp || value instanceof Timestamp[]) && kind == TypeKind.UNKNOWN) {
            setObject(index, value);
        } else if (value instanceof String text && kind == TypeKind.TIMESTAMP) {
            setLegacy(index, kind, JavaValues.parseTimestamp(text), null); // As in pgjdbc, an offset counts.
        } else {
            set(index, JavaValues.convert(value, sqlType, scaleOrLength));
        }
    }

    @Override
    public void setObject(int index, @Nullable Object value, SQLType sqlType) throws SQLException {
        setObject(index, value, sqlType.getVendorTypeNumber());
    }

    @Override
    public void setObject(int index, @Nullable Object value, SQLType sqlType, int scaleOrLength) throws SQLException {
        setObject(index, value, sqlType.getVendorTypeNumber(), scaleOrLength);
    }

    @Override
    public void setURL(int index, @Nullable URL value) throws SQLException {
        setNullable(index, SqlType.VARCHAR, value);
    }

    // Streams are read immediately, so that the statement can be executed more than once.

    private void setText(int index, @Nullable Reader reader, long length) throws SQLException {
        set(index, SqlType.VARCHAR, reader == null ? null : JavaValues.readText(reader, length));
    }

    private void setBinary(int index, @Nullable InputStream stream, long length) throws SQLException {
        set(index, SqlType.BYTEA, stream == null ? null : JavaValues.readBytes(stream, length));
    }

    private void setAscii(int index, @Nullable InputStream stream, long length) throws SQLException {
        setText(index, stream == null ? null : new InputStreamReader(stream, StandardCharsets.US_ASCII), length);
    }

    @Override
    public void setAsciiStream(int index, @Nullable InputStream stream) throws SQLException {
        setAscii(index, stream, JavaValues.UNKNOWN_LENGTH);
    }

    @Override
    public void setAsciiStream(int index, @Nullable InputStream stream, int length) throws SQLException {
        setAscii(index, stream, checkLength(length));
    }

    @Override
    public void setAsciiStream(int index, @Nullable InputStream stream, long length) throws SQLException {
        setAscii(index, stream, checkLength(length));
    }

    /** Reads a UTF-16 stream. The length is in bytes. */
    @Deprecated
    @Override
    public void setUnicodeStream(int index, @Nullable InputStream stream, int length) throws SQLException {
        setText(
                index,
                stream == null ? null : new InputStreamReader(stream, StandardCharsets.UTF_16BE),
                checkLength(length) / 2);
    }

    @Override
    public void setBinaryStream(int index, @Nullable InputStream stream) throws SQLException {
        setBinary(index, stream, JavaValues.UNKNOWN_LENGTH);
    }

    @Override
    public void setBinaryStream(int index, @Nullable InputStream stream, int length) throws SQLException {
        setBinary(index, stream, checkLength(length));
    }

    @Override
    public void setBinaryStream(int index, @Nullable InputStream stream, long length) throws SQLException {
        setBinary(index, stream, checkLength(length));
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader reader) throws SQLException {
        setText(index, reader, JavaValues.UNKNOWN_LENGTH);
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader reader, int length) throws SQLException {
        setText(index, reader, checkLength(length));
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader reader, long length) throws SQLException {
        setText(index, reader, checkLength(length));
    }

    @Override
    public void setNCharacterStream(int index, @Nullable Reader reader) throws SQLException {
        setText(index, reader, JavaValues.UNKNOWN_LENGTH);
    }

    @Override
    public void setNCharacterStream(int index, @Nullable Reader reader, long length) throws SQLException {
        setText(index, reader, checkLength(length));
    }

    @Override
    public void setClob(int index, @Nullable Clob value) throws SQLException {
        setNullable(index, SqlType.VARCHAR, value);
    }

    @Override
    public void setClob(int index, @Nullable Reader reader) throws SQLException {
        setText(index, reader, JavaValues.UNKNOWN_LENGTH);
    }

    @Override
    public void setClob(int index, @Nullable Reader reader, long length) throws SQLException {
        setText(index, reader, checkLength(length));
    }

    @Override
    public void setNClob(int index, @Nullable NClob value) throws SQLException {
        setNullable(index, SqlType.VARCHAR, value);
    }

    @Override
    public void setNClob(int index, @Nullable Reader reader) throws SQLException {
        setText(index, reader, JavaValues.UNKNOWN_LENGTH);
    }

    @Override
    public void setNClob(int index, @Nullable Reader reader, long length) throws SQLException {
        setText(index, reader, checkLength(length));
    }

    @Override
    public void setBlob(int index, @Nullable Blob value) throws SQLException {
        setNullable(index, SqlType.BYTEA, value);
    }

    @Override
    public void setBlob(int index, @Nullable InputStream stream) throws SQLException {
        setBinary(index, stream, JavaValues.UNKNOWN_LENGTH);
    }

    @Override
    public void setBlob(int index, @Nullable InputStream stream, long length) throws SQLException {
        setBinary(index, stream, checkLength(length));
    }

    /** Rejects negative lengths, which could be mistaken for {@link JavaValues#UNKNOWN_LENGTH}. */
    private static long checkLength(long length) throws SQLException {
        return SqlErrors.requireNotNegative(length, "stream length");
    }

    @Override
    public void setArray(int index, @Nullable Array value) throws SQLException {
        setObject(index, value);
    }

    @Override
    public void setRef(int index, @Nullable Ref value) throws SQLException {
        throw SqlErrors.notSupported("type REF");
    }

    @Override
    public void setRowId(int index, @Nullable RowId value) throws SQLException {
        throw SqlErrors.notSupported("type ROWID");
    }

    @Override
    public void setSQLXML(int index, @Nullable SQLXML value) throws SQLException {
        throw SqlErrors.notSupported("type XML");
    }
}
