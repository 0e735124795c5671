package org.tarndb.jdbc;

import java.sql.BatchUpdateException;
import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** A JDBC prepared statement. Every setter converts its argument to the engine's representation immediately. */
final class TarnPreparedStatement extends ParameterSetters {
    private final PreparedSql prepared;
    private final List<Parameters> batch = new ArrayList<>();

    /** The current values. Copied before modification while an open result set may still read them. */
    private Parameters parameters;

    TarnPreparedStatement(TarnConnection connection, boolean scrollable, PreparedSql prepared) {
        super(connection, scrollable);
        this.prepared = prepared;
        this.parameters = new Parameters(prepared.parameterTypes().size());
    }

    @Override
    protected void set(int index, SqlType type, @Nullable Object value) throws SQLException {
        requireOpen();
        int count = parameters.count();
        if (index < 1 || index > count) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_INDEX,
                    "parameter index " + index + " is out of range for a statement with " + count + " parameters");
        }
        writableParameters().set(index - 1, type, value);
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

    private void requireAllSet() throws SQLException {
        for (int i = 0; i < parameters.count(); i++) {
            if (parameters.type(i) == null) {
                throw SqlErrors.of(ErrorCode.PARAMETER_COUNT, "no value specified for parameter " + (i + 1));
            }
        }
    }

    private void run() throws SQLException {
        requireOpen();
        requireAllSet();
        resetCancellation();
        executePrepared(prepared, parameters);
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        requireQuery(prepared);
        run();
        return requireResultSet();
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        requireNoQuery(prepared);
        run();
        return getLargeUpdateCount();
    }

    @Override
    public int executeUpdate() throws SQLException {
        return toInt(executeLargeUpdate());
    }

    @Override
    public boolean execute() throws SQLException {
        run();
        return hasResultSet();
    }

    @Override
    public void addBatch() throws SQLException {
        requireOpen();
        requireAllSet();
        batch.add(parameters.copy());
    }

    @Override
    public void clearBatch() throws SQLException {
        requireOpen();
        batch.clear();
    }

    /**
     * Executes the batch until an entry fails, keeping the changes of the preceding entries. In auto-commit mode the
     * batch runs as one transaction, so that it waits for durability only once.
     */
    @Override
    public long[] executeLargeBatch() throws SQLException {
        requireOpen();
        requireNoQuery(prepared);
        List<Parameters> sets = List.copyOf(batch);
        batch.clear();
        boolean ownTransaction =
                sets.size() > 1 && prepared.kind() == StatementKind.DML && connection.commitsEachStatement();
        return ownTransaction ? runAsTransaction(sets) : runAll(sets);
    }

    private long[] runAsTransaction(List<Parameters> sets) throws SQLException {
        try {
            return connection.inOneTransaction(() -> runAll(sets));
        } catch (BatchUpdateException e) {
            throw e;
        } catch (SQLException e) {
            throw new BatchUpdateException(
                    "could not commit batch: " + e.getMessage(), e.getSQLState(), e.getErrorCode(), new long[0], e);
        }
    }

    private long[] runAll(List<Parameters> sets) throws SQLException {
        long[] counts = new long[sets.size()];
        resetCancellation();
        for (int i = 0; i < counts.length; i++) {
            try {
                executePrepared(prepared, sets.get(i));
                counts[i] = getLargeUpdateCount();
            } catch (SQLException e) {
                throw batchFailure(e, i, counts);
            }
        }
        return counts;
    }

    /** Returns the result columns, or null if the statement is not a query. */
    @Override
    public @Nullable ResultSetMetaData getMetaData() throws SQLException {
        requireOpen();
        return prepared.kind() == StatementKind.QUERY ? new TarnResultSetMetaData(prepared.columns()) : null;
    }

    @Override
    public ParameterMetaData getParameterMetaData() throws SQLException {
        requireOpen();
        return new TarnParameterMetaData(prepared.parameterTypes());
    }

    // JDBC forbids the methods that take SQL text on a prepared statement.

    private static SQLException alreadyPrepared() {
        return SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "cannot pass SQL text to a prepared statement");
    }

    @Override
    public ResultSet executeQuery(String sql) throws SQLException {
        throw alreadyPrepared();
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        throw alreadyPrepared();
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        throw alreadyPrepared();
    }

    @Override
    public void addBatch(String sql) throws SQLException {
        throw alreadyPrepared();
    }
}
