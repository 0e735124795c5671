package org.tarndb.snapshots.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.ProtocolMetadataLog;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.parquet.ParquetOptions;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.testkit.CountingObjectStore;
import org.tarndb.snapshots.testkit.ForwardingObjectStore;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;

/**
 * Commits transactions from the publishing thread between file uploads. The test would deadlock if publishing blocked
 * writers.
 */
class PublishingWhileWritingTest {
    private static final ObjectName ACCOUNTS = new ObjectName("public", "accounts");
    private static final int ROWS = 600;
    private static final long BALANCE = 100;

    @TempDir
    Path temporary;

    private final Database database = Database.openInMemory("accounts", Env.system(), DatabaseOptions.defaults());
    private int transfers;

    private TableDef table() {
        TableDef table = database.confirmedVersion().catalog().table(ACCOUNTS);
        if (table == null) {
            throw new AssertionError("no table");
        }
        return table;
    }

    private void create() {
        TableSpec spec = new TableSpec(
                ACCOUNTS,
                List.of(
                        new ColumnDef("id", SqlType.BIGINT, false, null),
                        new ColumnDef("balance", SqlType.BIGINT, true, null)),
                List.of(0),
                "accounts_pkey",
                List.of());
        commit(statement -> statement.schema().createTable(spec));
        commit(statement -> {
            for (long id = 0; id < ROWS; id++) {
                statement.rows().insert(table(), table().layout().encode(new Object[] {id, BALANCE}));
            }
        });
    }

    private void commit(Consumer<StatementScope> work) {
        Transaction transaction = database.begin(IsolationLevel.READ_COMMITTED, false);
        transaction.execute("a statement", Cancellation.never(), statement -> {
            work.accept(statement);
            return 0;
        });
        transaction.commit();
    }

    /** Moves one unit between two accounts. */
    private void transfer() {
        long from = transfers * 7L % ROWS;
        long to = (transfers * 11L + 1) % ROWS;
        transfers++;
        if (from == to) {
            return;
        }
        commit(statement -> {
            for (long id : new long[] {from, to}) {
                byte[] key = table().keyCodec().encode(id);
                byte[] row =
                        Objects.requireNonNull(statement.view().table(table()).get(key));
                long balance = table().layout().getLong(row, 1) + (id == from ? -1 : 1);
                statement.rows().lockRow(table(), key, row, LockMode.WRITE, LockWait.DEFAULT);
                statement.rows().update(table(), key, row, table().layout().encode(new Object[] {id, balance}));
            }
        });
    }

    private final class WritingStore extends ForwardingObjectStore {
        WritingStore(ObjectStore store) {
            super(store);
        }

        @Override
        public ObjectInfo putFile(String key, Path file) throws IOException {
            for (int i = 0; i < 5; i++) {
                transfer();
            }
            return super.putFile(key, file);
        }
    }

    @Test
    void everySnapshotIsTransactionallyConsistent() {
        create();
        ObjectStore store = new WritingStore(new CountingObjectStore());
        MetadataLog log = ProtocolMetadataLog.of(store, Env.system(), (table, version, step, cause) -> {
            throw new AssertionError(cause);
        });
        PublishOptions options = PublishOptions.in(temporary).withFiles(2 << 10, new ParquetOptions(1 << 10, 256, 50));
        PublishedVersionCache cache = PublishedVersionCache.inMemory();
        TableSnapshotWriter writer = new TableSnapshotWriter(Env.system(), store, log, options, cache);
        for (int i = 0; i < 6; i++) {
            if (i == 3) {
                cache.evict(Long.MAX_VALUE);
            }
            writer.publish(
                    new PublishJob(
                            UUID.randomUUID(),
                            "db",
                            database.confirmedVersion(),
                            List.of(new PublishJob.Target(table().id(), "accounts/"))),
                    Cancellation.never());
        }
        assertTrue(transfers > 20, "too few transfers: " + transfers);
        TableSnapshotReader reader = Readers.open(store, log, "accounts/");
        assertEquals(6, reader.snapshots().size());
        for (IcebergSnapshot snapshot : reader.snapshots()) {
            long rows = 0;
            long sum = 0;
            try (IcebergScan scan =
                    reader.scan(snapshot, snapshot.tableColumns().subList(1, 2), List.of())) {
                while (scan.next()) {
                    rows++;
                    sum += scan.row()[0] instanceof Long balance ? balance : 0;
                }
            }
            assertEquals(ROWS, rows);
            assertEquals(ROWS * BALANCE, sum, "total balance at CSN " + snapshot.csn());
        }
        database.close();
    }
}
