package org.tarndb.importer;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.tarndb.importer.TarnImport.Difference;
import org.tarndb.jdbc.TarnDriver;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.TarnException;

/** The new database, and the list of its differences from the source. */
final class Target implements AutoCloseable {
    final Connection connection;
    final List<Difference> differences = new ArrayList<>();
    private final Monitor monitor;

    Target(String url, Properties properties, Monitor monitor) throws SQLException {
        this.connection = Objects.requireNonNull(new TarnDriver().connect(url, properties));
        this.monitor = monitor;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            monitor.watch(statement).execute(sql);
        }
    }

    /** Runs a statement. Returns the error if Tarn rejects the statement or the data, and throws any other. */
    @Nullable
    SQLException attempt(String sql) throws SQLException {
        try {
            execute(sql);
            return null;
        } catch (SQLException e) {
            return requireRejection(e);
        }
    }

    /** Throws an error unless it is Tarn's, and is caused by a statement or a value instead of the environment. */
    static SQLException requireRejection(SQLException error) throws SQLException {
        if (SqlErrors.unwrap(error).isEmpty() || ErrorCategory.of(error.getSQLState()) == ErrorCategory.ENVIRONMENT) {
            throw error;
        }
        return error;
    }

    /** Returns a message without the position, which refers to a statement that the user has not seen. */
    static String reason(SQLException error) {
        return SqlErrors.unwrap(error).map(Target::reason).orElse(String.valueOf(error.getMessage()));
    }

    private static String reason(TarnException error) {
        return error.primaryMessage() + (error.detail() == null ? "" : ". " + error.detail());
    }

    void report(String object, String description) {
        differences.add(new Difference(object, description));
    }

    /** Closes the database even if the URL has {@code keep_open}, because its directory is about to move. */
    @Override
    public void close() throws SQLException {
        boolean interrupted = Thread.interrupted();
        try (connection;
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            statement.execute("SHUTDOWN");
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
