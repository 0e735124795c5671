package org.tarndb.conformance;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.tarndb.conformance.Query.Value;
import org.tarndb.storage.testkit.PostgresServer;

/** An empty Tarn database and an empty PostgreSQL schema, for running the same statements on both. */
final class DatabasePair implements AutoCloseable {
    /** The precision at which floating-point results are compared, since they depend on the order of summation. */
    private static final MathContext FLOAT_PRECISION = new MathContext(10);

    private static final int TIMEOUT_SECONDS = 30;

    private final Connection tarn;
    private final Connection postgres = DriverManager.getConnection(PostgresServer.url());
    private @Nullable PreparedStatement prepared;
    private String preparedSql = "";
    private boolean inTransaction;

    /** The rows or the error of a statement. */
    record Outcome(List<String> rows, @Nullable SQLException error) {
        boolean succeeded() {
            return error == null;
        }

        List<String> sortedRows() {
            return rows.stream().sorted().toList();
        }

        boolean hasSameRows(Outcome other, boolean ordered) {
            return succeeded()
                    && other.succeeded()
                    && (ordered ? rows.equals(other.rows) : sortedRows().equals(other.sortedRows()));
        }

        @Override
        public String toString() {
            return error == null
                    ? rows.size() + " rows " + rows.stream().limit(8).toList()
                    : error.getSQLState() + " " + error.getMessage();
        }
    }

    /** @param location the end of Tarn's JDBC URL */
    DatabasePair(String location) throws SQLException {
        tarn = DriverManager.getConnection("jdbc:tarn:" + location);
        try (Statement statement = postgres.createStatement()) {
            statement.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public; SET jit = off");
        }
    }

    Outcome onTarn(String sql) {
        return execute(tarn, sql);
    }

    /** Runs a prepared statement, which stays open for further calls with the same text. */
    Outcome onTarn(String sql, List<Value> arguments) {
        try {
            if (!sql.equals(preparedSql)) {
                if (prepared != null) {
                    prepared.close();
                }
                preparedSql = "";
                prepared = tarn.prepareStatement(sql);
                prepared.setQueryTimeout(TIMEOUT_SECONDS);
                preparedSql = sql;
            }
            for (int i = 0; i < arguments.size(); i++) {
                prepared.setObject(i + 1, arguments.get(i).object());
            }
            return read(prepared.executeQuery());
        } catch (SQLException e) {
            return recover(tarn, e);
        }
    }

    /** Starts or commits a transaction. In a transaction, an error rolls back to the last {@link #keepWrites}. */
    void setAutoCommit(boolean autoCommit) throws SQLException {
        tarn.setAutoCommit(autoCommit);
        postgres.setAutoCommit(autoCommit);
        inTransaction = !autoCommit;
        keepWrites();
    }

    void keepWrites() {
        if (inTransaction) {
            onTarn("SAVEPOINT kept");
            onPostgres("SAVEPOINT kept");
        }
    }

    Outcome onPostgres(String sql) {
        return execute(postgres, sql);
    }

    private Outcome execute(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            return statement.execute(sql) ? read(statement.getResultSet()) : new Outcome(List.of(), null);
        } catch (SQLException e) {
            return recover(connection, e);
        }
    }

    private Outcome recover(Connection connection, SQLException error) {
        if (inTransaction) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("ROLLBACK TO kept");
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }
        return new Outcome(List.of(), error);
    }

    private static Outcome read(ResultSet result) throws SQLException {
        List<String> rows = new ArrayList<>();
        int columns = result.getMetaData().getColumnCount();
        while (result.next()) {
            StringJoiner row = new StringJoiner("|");
            for (int column = 1; column <= columns; column++) {
                row.add(format(result.getObject(column)));
            }
            rows.add(row.toString());
        }
        return new Outcome(rows, null);
    }

    private static String format(@Nullable Object value) {
        // The scale is ignored, because DISTINCT or min may return either of 1.0 and 1.00.
        if (value instanceof BigDecimal number) {
            return number.stripTrailingZeros().toPlainString();
        }
        if (value instanceof Double number && Double.isFinite(number)) {
            return format(new BigDecimal(number, FLOAT_PRECISION));
        }
        return String.valueOf(value instanceof OffsetDateTime time ? Timestamp.from(time.toInstant()) : value);
    }

    @Override
    public void close() throws SQLException {
        try (tarn) {
            postgres.close();
        }
    }
}
