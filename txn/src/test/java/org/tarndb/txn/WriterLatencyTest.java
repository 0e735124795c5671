package org.tarndb.txn;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.job.JobOptions;

/** Tests of the metrics for the duration of writers, on a simulated clock. */
class WriterLatencyTest {
    private final TestDatabase db = TestDatabase.onFiles(
            1, new SimulatedFileSystem(), DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> false);

    private void commitAfter(long millis, Consumer<Transaction> work) {
        Transaction transaction = db.begin();
        db.run("work", () -> work.accept(transaction));
        db.scheduler.advance(MILLISECONDS.toNanos(millis));
        db.run("commit", transaction::commit);
    }

    private void assertMillis(long total, long slowest) {
        assertEquals(
                List.of(total, slowest),
                Stream.of("transactions.time", "transactions.slowest")
                        .map(name -> db.database.metrics().find(name).value().getAsLong())
                        .map(NANOSECONDS::toMillis)
                        .toList());
    }

    @Test
    void measuresOnlyWritersAndForgetsSlowestAfterTwoSeconds() {
        try (db) {
            assertMillis(0, 0);
            commitAfter(300, transaction -> db.insert(transaction, 1, 1L));
            commitAfter(20, transaction -> db.insert(transaction, 2, 1L));
            assertMillis(320, 300);
            commitAfter(1_000, reader -> {});
            assertMillis(320, 300);
            commitAfter(1_000, migration -> {
                migration.migrations().setOnlineDdl(true);
                migration.migrations().rewind(MigrationRunner.Position.START, 0, Cancellation.never());
                db.insert(migration, 3, 1L);
            });
            assertMillis(320, 0);
            commitAfter(5, transaction -> db.insert(transaction, 4, 1L));
            assertMillis(325, 5);
        }
    }
}
