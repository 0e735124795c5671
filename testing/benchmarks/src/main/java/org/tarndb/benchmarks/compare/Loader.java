package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.cli.workload.Target;

/** Fills a table with JDBC batches. DuckDB, whose batches are very slow, reads a temporary file instead. */
final class Loader implements AutoCloseable {
    private final Target target;
    private final String table;
    private final Connection connection;
    private final PreparedStatement insert;
    private final StringBuilder lines = new StringBuilder();
    private final boolean useCopy;
    private final int batchSize;
    private int pending;

    Loader(Target target, String table, int columns) throws SQLException {
        this(target, table, columns, Items.BATCH_SIZE);
    }

    Loader(Target target, String table, int columns, int batchSize) throws SQLException {
        this.batchSize = batchSize;
        this.target = target;
        this.table = table;
        useCopy = target.url().startsWith("jdbc:duckdb:");
        connection = target.connect();
        connection.setAutoCommit(false);
        insert = connection.prepareStatement("INSERT INTO " + table + " VALUES (?" + ", ?".repeat(columns - 1) + ")");
    }

    static void bind(PreparedStatement statement, List<?> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            statement.setObject(i + 1, values.get(i));
        }
    }

    void add(List<?> row) throws SQLException {
        if (useCopy) {
            lines.append(row.stream().map(String::valueOf).collect(Collectors.joining("|", "", "\n")));
        } else {
            bind(insert, row);
            insert.addBatch();
        }
        if (++pending == (useCopy ? 500_000 : batchSize)) {
            flush();
        }
    }

    private void flush() throws SQLException {
        if (useCopy) {
            try (TemporaryDirectory directory = TemporaryDirectory.create()) {
                Path file = Files.writeString(directory.path().resolve("rows"), lines);
                target.execute("COPY " + table + " FROM '" + file + "' (DELIMITER '|', AUTO_DETECT false)");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            lines.setLength(0);
        } else {
            insert.executeBatch();
            connection.commit();
        }
        pending = 0;
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            if (pending > 0) {
                flush();
            }
        }
    }
}
