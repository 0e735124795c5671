package org.tarndb.testcontainers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.testcontainers.containers.JdbcDatabaseContainer;

/** Queries that return one value. */
public final class Queries {
    private Queries() {}

    public static String value(JdbcDatabaseContainer<?> container, String sql) throws SQLException {
        return valueAndClose(
                DriverManager.getConnection(container.getJdbcUrl(), container.getUsername(), container.getPassword()),
                sql);
    }

    public static String valueAndClose(Connection connection, String sql) throws SQLException {
        try (connection;
                ResultSet rows = connection.createStatement().executeQuery(sql)) {
            assertTrue(rows.next());
            return rows.getString(1);
        }
    }
}
