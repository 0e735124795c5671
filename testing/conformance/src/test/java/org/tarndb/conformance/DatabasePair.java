package org.tarndb.conformance;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.testkit.PostgresServer;

/** An empty Tarn database and an empty PostgreSQL schema, for running the same statements on both. */
final class DatabasePair implements AutoCloseable {
    /** The precision at which floating-point results are compared, since they depend on the order of summation. */
    private static final MathContext FLOAT_PRECISION = new MathContext(10);

    private final Connection tarn = DriverManager.getConnection("jdbc:tarn:mem:");
    private final Connection postgres = DriverManager.getConnection(PostgresServer.url());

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

    DatabasePair() throws SQLException {
        try (Statement statement = postgres.createStatement()) {
            statement.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public; SET jit = off");
        }
    }

    Outcome onTarn(String sql) {
        return execute(tarn, sql);
    }

    Outcome onPostgres(String sql) {
        return execute(postgres, sql);
    }

    private static Outcome execute(Connection connection, String sql) {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(30);
            if (statement.execute(sql)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    StringJoiner row = new StringJoiner("|");
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        row.add(format(result.getObject(column)));
                    }
                    rows.add(row.toString());
                }
            }
            return new Outcome(rows, null);
        } catch (SQLException e) {
            return new Outcome(List.of(), e);
        }
    }

    private static String format(@Nullable Object value) {
        // The scale is ignored, because DISTINCT or min may return either of 1.0 and 1.00.
        if (value instanceof BigDecimal number) {
            return number.stripTrailingZeros().toPlainString();
        }
        if (value instanceof Double number && Double.isFinite(number)) {
            return format(new BigDecimal(number, FLOAT_PRECISION));
        }
        return String.valueOf(value);
    }

    @Override
    public void close() throws SQLException {
        try (tarn) {
            postgres.close();
        }
    }
}
