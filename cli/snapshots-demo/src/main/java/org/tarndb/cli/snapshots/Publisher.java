package org.tarndb.cli.snapshots;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/** A connection to the database that applies batches and publishes both tables. Not thread-safe. */
final class Publisher implements AutoCloseable {
    enum Outcome {
        /** This publisher created a new version. */
        PUBLISHED,
        /** The latest version already contains the same data. */
        UNCHANGED
    }

    /** The result of a publication. */
    record Result(Outcome outcome, long version) {}

    private static final int TIMEOUT_SECONDS = 90;

    private final Connection connection;
    private final String location;

    Publisher(Path database, String location, Properties properties) throws SQLException {
        this.connection = DriverManager.getConnection("jdbc:tarn:" + database, properties);
        this.location = location;
    }

    /** Applies any missing batches up to {@code lastBatch} and publishes the tables. */
    Result publish(int lastBatch) throws SQLException {
        Bank.applyBatches(connection, lastBatch);
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            try (ResultSet tables = statement.executeQuery("PUBLISH TABLE account, batch TO '" + location + "'")) {
                tables.next();
                long version = tables.getLong("version");
                long filesWritten = tables.getLong("files");
                tables.next();
                SnapshotChecker.checkEqual("version of the second table", version, tables.getLong("version"));
                filesWritten += tables.getLong("files");
                return new Result(filesWritten == 0 ? Outcome.UNCHANGED : Outcome.PUBLISHED, version);
            }
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
