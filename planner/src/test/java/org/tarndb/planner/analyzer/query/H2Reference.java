package org.tarndb.planner.analyzer.query;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An in-memory H2 database that supplies the expected results for differential tests. */
final class H2Reference implements AutoCloseable {
    private final Connection connection;

    H2Reference() throws SQLException {
        connection = DriverManager.getConnection("jdbc:h2:mem:;DEFAULT_NULL_ORDERING=HIGH");
    }

    void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Executes a statement and returns its update count. */
    long update(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    void begin() throws SQLException {
        connection.setAutoCommit(false);
    }

    void end(boolean rollBack) throws SQLException {
        if (rollBack) {
            connection.rollback();
        } else {
            connection.commit();
        }
        connection.setAutoCommit(true);
    }

    /** Executes a query and formats each value with {@link #format}. */
    List<List<String>> rows(String sql) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            int columns = result.getMetaData().getColumnCount();
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= columns; i++) {
                    row.add(format(result.getObject(i)));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** Formats a value for comparison. Numbers are rounded to nine digits because division scales differ by engine. */
    static String format(@Nullable Object value) {
        if (value instanceof Number number) {
            BigDecimal decimal = new BigDecimal(number.toString()).round(new MathContext(9));
            return decimal.signum() == 0 ? "0" : decimal.stripTrailingZeros().toPlainString();
        }
        if (value instanceof Date date) {
            return format(date.toLocalDate());
        }
        return value instanceof LocalDate date ? format(date.toEpochDay()) : String.valueOf(value);
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
