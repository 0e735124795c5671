package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.function.Executable;

/** A database with a server on a free loopback port. */
final class TestServer implements AutoCloseable {
    static final String PASSWORD = "correct horse";

    final Connection embedded;
    final int port;

    TestServer() throws SQLException {
        this("mem:;listen=0");
    }

    TestServer(String address) throws SQLException {
        embedded = DriverManager.getConnection("jdbc:tarn:" + address);
        run("ALTER USER tarn PASSWORD '" + PASSWORD + "'");
        port = Integer.parseInt(run("SHOW port"));
    }

    String url(String options) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/tarn?" + options;
    }

    Connection connect(String options) throws SQLException {
        return DriverManager.getConnection(url(options), "tarn", PASSWORD);
    }

    WireClient logIn() throws IOException {
        WireClient client = new WireClient(port);
        client.startup(WireClient.VERSION_3_0, "user", "tarn", "");
        assertEquals("Z(I)", client.authenticate(PASSWORD));
        return client;
    }

    String run(String sql) throws SQLException {
        return run(embedded, sql);
    }

    /** Runs a statement and returns its values, separated by commas. */
    static String run(Connection connection, String sql) throws SQLException {
        StringJoiner values = new StringJoiner(",");
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                        values.add(rows.getString(i));
                    }
                }
            }
        }
        return values.toString();
    }

    /** Polls a query until it returns the expected values. */
    void await(String expected, String sql) throws SQLException {
        long start = System.nanoTime();
        for (String actual; !(actual = run(sql)).equals(expected); LockSupport.parkNanos(5_000_000)) {
            assertTrue(System.nanoTime() - start < TimeUnit.SECONDS.toNanos(60), sql + " still returns " + actual);
        }
    }

    static void assertState(String expected, Executable action) {
        SQLException error = assertThrows(SQLException.class, action);
        assertEquals(expected, error.getSQLState(), error.getMessage());
    }

    @Override
    public void close() throws SQLException {
        embedded.close();
    }
}
