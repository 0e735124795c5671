package org.tarndb.cli.workload;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Predicate;

/**
 * A database that the workload runs on, and the details of its SQL dialect.
 *
 * @param name the name shown in reports
 * @param url the JDBC URL
 * @param online whether to add {@code ONLINE} to schema changes
 * @param keyType the SQL type of the primary key
 * @param uniqueViolation recognizes a duplicate key error
 */
public record Target(String name, String url, boolean online, String keyType, Predicate<SQLException> uniqueViolation) {
    /** Creates a target with a BIGINT key and standard SQLSTATEs. */
    public Target(String name, String url, boolean online) {
        this(name, url, online, "BIGINT", error -> "23505".equals(error.getSQLState()));
    }

    /** Creates a Tarn target that builds indexes online. */
    public static Target tarn(String url) {
        return new Target("tarn", url, true);
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    /** Executes one statement on a new connection. */
    public void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the table name. A Tarn database may belong to the user, so the table has a separate schema there. */
    public String table() {
        return isTarn() ? "tarn_demo.orders" : "orders";
    }

    boolean isTarn() {
        return url.startsWith("jdbc:tarn:");
    }

    /** Returns whether the error is in SQLSTATE class 40, transaction rollback. */
    static boolean isRollback(SQLException error) {
        String state = error.getSQLState();
        return state != null && state.startsWith("40");
    }
}
