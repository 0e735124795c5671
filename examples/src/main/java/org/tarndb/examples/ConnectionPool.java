package org.tarndb.examples;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import javax.sql.DataSource;

/** An example of using Tarn with the HikariCP connection pool. */
public final class ConnectionPool {
    private ConnectionPool() {}

    public static void main(String[] args) throws SQLException {
        HikariConfig config = new HikariConfig();
        // Connections to the same name share one database. Use "jdbc:tarn:/path/to/directory" to store it on disk.
        config.setJdbcUrl("jdbc:tarn:mem:shop");
        config.setMaximumPoolSize(4);

        try (HikariDataSource pool = new HikariDataSource(config)) {
            try (Connection connection = pool.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE customer (id BIGINT PRIMARY KEY, email VARCHAR(80) NOT NULL UNIQUE)");
            }
            register(pool, 1, "ada@example.com");
            register(pool, 2, "ada@example.com");
        }
    }

    private static void register(DataSource pool, long id, String email) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO customer VALUES (?, ?)")) {
            insert.setLong(1, id);
            insert.setString(2, email);
            insert.executeUpdate();
            System.out.println("Registered " + email);
        } catch (SQLIntegrityConstraintViolationException e) {
            System.out.println("Rejected " + email + " with SQLSTATE " + e.getSQLState());
        }
    }
}
