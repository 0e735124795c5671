package org.tarndb.snapshots.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A JDBC connection with convenience methods for tests. Not thread-safe. */
public class SqlClient implements AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final String url;
    private final Properties properties = new Properties();
    private final Connection connection;
    private final Statement statement;

    /** Connects to a private in-memory database. */
    public SqlClient() throws SQLException {
        this("jdbc:tarn:mem:");
    }

    /** Connects with access to all locations. */
    public SqlClient(String url) throws SQLException {
        this(url, Map.of());
    }

    /** Connects with additional properties, which may override {@code allowed_locations}. */
    public SqlClient(String url, Map<String, String> extraProperties) throws SQLException {
        this.url = url;
        properties.setProperty("allowed_locations", "*");
        properties.putAll(extraProperties);
        connection = newConnection();
        statement = connection.createStatement();
    }

    /**
     * Returns properties that define two manifest stores at {@code path}: "directory" accesses it directly, and
     * "faulty" injects the faults of {@link FaultyStores}.
     */
    public static Map<String, String> directoryStore(Path path) {
        return Map.of(
                "manifest_store.directory", "directory:" + path, "manifest_store.faulty", "test:directory:" + path);
    }

    /** Opens another connection with the same URL and properties. */
    public final Connection newConnection() throws SQLException {
        return DriverManager.getConnection(url, properties);
    }

    public final String url() {
        return url;
    }

    public final Connection connection() {
        return connection;
    }

    public final void run(String... statements) throws SQLException {
        for (String sql : statements) {
            statement.execute(sql);
        }
    }

    /** Runs a query and returns each row as its values joined by "|". */
    public final List<String> query(String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery(sql)) {
            int columns = result.getMetaData().getColumnCount();
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= columns; i++) {
                    row.add(String.valueOf(result.getObject(i)));
                }
                rows.add(String.join("|", row));
            }
        }
        return rows;
    }

    /** Runs a query or command and returns one column of the result. */
    public final List<String> column(String name, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (ResultSet result = statement.executeQuery(sql)) {
            while (result.next()) {
                values.add(result.getString(name));
            }
        }
        return values;
    }

    /** Returns the warnings of the last statement. */
    public final @Nullable SQLWarning warnings() throws SQLException {
        return statement.getWarnings();
    }

    /** Asserts that a statement fails with the SQLSTATE, and returns the error message. */
    public final String fails(String state, String sql) {
        SQLException failure = assertThrows(SQLException.class, () -> run(sql), sql);
        assertEquals(state, failure.getSQLState(), () -> sql + ": " + failure);
        return String.valueOf(failure.getMessage());
    }

    /** Polls until a condition holds. On timeout, fails with the status of the publications. */
    public final void await(String description, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > TIMEOUT_NANOS) {
                fail("timed out waiting for " + description + ": "
                        + query("SELECT * FROM information_schema.tarn_publications"));
            }
            Thread.sleep(20); // Polling without a pause would take a core from the other tests.
        }
    }

    /** Waits until the only publication has published a version with the specified row count. */
    public final void awaitPublished(int rows) throws Exception {
        String lastRows = "SELECT last_rows FROM information_schema.tarn_publications";
        await(rows + " rows", () -> query(lastRows).equals(List.of(String.valueOf(rows))));
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
