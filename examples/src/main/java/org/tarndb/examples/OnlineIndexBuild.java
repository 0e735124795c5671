package org.tarndb.examples;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** An example of building a unique index while another thread inserts rows. */
public final class OnlineIndexBuild {
    private static final String URL = "jdbc:tarn:mem:customers";

    private OnlineIndexBuild() {}

    public static void main(String[] args) throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE customer (id BIGINT PRIMARY KEY, email VARCHAR(80) NOT NULL)");
            insertCustomers(0, 20_000);

            Future<Integer> writer = executor.submit(() -> insertCustomers(20_000, 20_000));
            // Returns when the index is ready. Without ONLINE, the statement would block the writer until then.
            statement.execute("CREATE UNIQUE INDEX customer_email ON customer (email) ONLINE");
            System.out.println("The writer inserted " + writer.get() + " rows");

            // CHECK TABLE returns one row for the table and one for each index.
            try (ResultSet checks = statement.executeQuery("CHECK TABLE customer")) {
                while (checks.next()) {
                    System.out.println(checks.getString("status") + ": " + checks.getLong("entries") + " entries");
                }
            }
        } finally {
            executor.shutdown();
        }
    }

    private static int insertCustomers(int firstId, int count) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO customer VALUES (?, ?)")) {
            int inserted = 0;
            for (int id = firstId; id < firstId + count; id++) {
                insert.setLong(1, id);
                insert.setString(2, "user" + id + "@example.com");
                inserted += insert.executeUpdate();
            }
            return inserted;
        }
    }
}
