package org.tarndb.importer;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A writer that inserts one batch of rows in another thread while the caller collects the next. Not thread-safe. */
final class BatchWriter implements AutoCloseable {
    private final PreparedStatement insert;
    private final int[] storedColumns;
    private List<@Nullable Object[]> batch = new ArrayList<>();
    private CompletableFuture<@Nullable Throwable> running = CompletableFuture.completedFuture(null);

    /** @param storedColumns the position in a row of each parameter */
    BatchWriter(PreparedStatement insert, int[] storedColumns) {
        this.insert = insert;
        this.storedColumns = storedColumns;
    }

    /** Takes ownership of a row. */
    void add(@Nullable Object[] row) {
        batch.add(row);
    }

    /** Waits for the previous batch, throws its error, and starts inserting the collected rows. */
    void flush() throws SQLException {
        await();
        List<@Nullable Object[]> rows = batch;
        batch = new ArrayList<>();
        CompletableFuture<@Nullable Throwable> outcome = new CompletableFuture<>();
        new Thread(
                        () -> {
                            try {
                                write(rows);
                                outcome.complete(null);
                            } catch (Throwable e) {
                                outcome.complete(e);
                            }
                        },
                        "tarn-import")
                .start();
        running = outcome;
    }

    /** Inserts the remaining rows in the caller's thread. */
    void finish() throws SQLException {
        await();
        write(batch);
    }

    private void write(List<@Nullable Object[]> rows) throws SQLException {
        for (@Nullable Object[] row : rows) {
            for (int i = 0; i < storedColumns.length; i++) {
                insert.setObject(i + 1, row[storedColumns[i]]);
            }
            insert.addBatch();
        }
        insert.executeBatch();
    }

    private void await() throws SQLException {
        Throwable failure = running.join();
        if (failure instanceof SQLException e) {
            throw e;
        } else if (failure instanceof Error e) {
            throw e;
        } else if (failure != null) {
            throw (RuntimeException) failure;
        }
    }

    /** Waits for the running batch, so that the caller can use the connection again. */
    @Override
    public void close() {
        running.join();
    }
}
