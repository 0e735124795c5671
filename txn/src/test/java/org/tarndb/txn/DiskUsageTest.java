package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;

/** Tests that disk usage stays bounded under repeated updates. */
class DiskUsageTest {
    private static final int ROWS = 1_000;
    private static final int ROW_BYTES = 1_500;
    private static final int ROWS_PER_COMMIT = 10;
    private static final long LIVE_BYTES = (long) ROWS * ROW_BYTES;

    private final Random random = new Random(11);

    private byte[] row(TableDef table, long key) {
        byte[] value = new byte[ROW_BYTES];
        random.nextBytes(value);
        return table.layout().encode(new Object[] {key, value});
    }

    private static TableDef createTable(Database database) {
        Transaction transaction = database.begin(IsolationLevel.READ_COMMITTED, false);
        TableDef table = transaction.execute(
                "CREATE TABLE",
                Cancellation.never(),
                statement -> statement
                        .schema()
                        .createTable(new TableSpec(
                                new ObjectName("public", "T"),
                                List.of(
                                        new ColumnDef("A", SqlType.INTEGER, false, null),
                                        new ColumnDef("B", SqlType.of(TypeKind.BYTEA, ROW_BYTES, 0), true, null)),
                                List.of(0),
                                "T_PKEY",
                                List.of())));
        transaction.commit();
        return table;
    }

    /** Inserts or updates every row, in small transactions. */
    private void writeAll(Database database, TableDef table, DeterministicScheduler scheduler) {
        for (int from = 0; from < ROWS; from += ROWS_PER_COMMIT) {
            long first = from;
            Transaction transaction = database.begin(IsolationLevel.READ_COMMITTED, false);
            transaction.execute("write", Cancellation.never(), statement -> {
                for (long a = first; a < first + ROWS_PER_COMMIT; a++) {
                    byte[] key = table.keyCodec().encode(a);
                    byte[] old = statement.view().table(table).get(key);
                    if (old == null) {
                        statement.rows().insert(table, row(table, a));
                    } else {
                        TestRows.update(statement.rows(), table, key, old, row(table, a));
                    }
                }
                return 0;
            });
            transaction.commit();
            scheduler.runUntilIdle(); // A commit does not block, and the checkpoint thread needs a turn.
        }
    }

    /** Uses incompressible data and, for LSM, the journal threshold that a larger table would get. */
    @ParameterizedTest
    @EnumSource(TableEngine.class)
    @Tag("slow")
    void diskUsageStaysBounded(TableEngine engine) {
        DatabaseOptions options = DatabaseOptions.defaults()
                .withStorage(new StorageOptions(engine, LIVE_BYTES / 8, 0))
                .withCheckpointJournalBytes(engine == TableEngine.LSM ? LIVE_BYTES / 8 : Long.MAX_VALUE);
        long limit = (engine == TableEngine.LSM ? 2 : 3) * LIVE_BYTES;
        SizeTrackingFileSystem files = new SizeTrackingFileSystem(new SimulatedFileSystem());
        try (DeterministicScheduler scheduler = new DeterministicScheduler(3)) {
            Env env = new Env(files, scheduler, scheduler, scheduler, random::nextLong);
            Database database = Database.open(Path.of("/db").toAbsolutePath(), env, options);
            Actor writer = scheduler.actor("writer");
            TableDef table = run(scheduler, writer.call(() -> createTable(database)));
            for (int round = 0; round <= Sweep.count(12, 40); round++) {
                writeAll(database, table, scheduler);
                long peak = files.takePeakBytes();
                assertTrue(peak <= limit, "round " + round + ": " + peak + " bytes for " + LIVE_BYTES);
            }
            run(scheduler, writer.call(() -> {
                database.close();
                return 0;
            }));
            assertTrue(files.totalBytes() >= LIVE_BYTES, "the measurement must include all live data");
            assertTrue(files.totalBytes() <= 2 * LIVE_BYTES, () -> files.totalBytes() + " bytes at rest");
        }
    }

    private static <T> T run(DeterministicScheduler scheduler, Call<T> call) {
        scheduler.runUntilIdle();
        return call.result();
    }
}
