package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** JDBC convenience methods for tests. */
final class Sql {
    private Sql() {}

    /** Connects to a new private in-memory database. */
    static Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:mem:");
    }

    static int run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    /** Returns the values in the first column of a query. */
    static List<@Nullable Object> column(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            return column(rows, 1);
        }
    }

    static List<@Nullable Object> column(ResultSet rows, int column) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>();
        while (rows.next()) {
            values.add(rows.getObject(column));
        }
        return values;
    }

    /** Polls until a condition is true. The test's timeout bounds the wait. */
    static void await(Condition condition) throws SQLException {
        while (!condition.holds()) {
            if (Thread.interrupted()) {
                throw new AssertionError("interrupted while waiting for a condition");
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    interface Condition {
        boolean holds() throws SQLException;
    }

    static SQLException assertState(String state, Executable call) {
        SQLException e = assertThrows(SQLException.class, call);
        assertEquals(state, e.getSQLState(), () -> String.valueOf(e.getMessage()));
        return e;
    }
}
