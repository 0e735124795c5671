package org.tarndb.txn.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.TestRows;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;

/** Tests read validation in the order that prepare uses: full validation, then bounded validation of newer commits. */
class ReadSetTest {
    private static final ObjectName T = new ObjectName("public", "t");

    private final Database database = Database.openInMemory("reads", Env.system(), DatabaseOptions.defaults());

    @BeforeEach
    void create() {
        run(scope -> scope.schema()
                .createTable(new TableSpec(
                        T,
                        List.of(new ColumnDef("a", SqlType.INTEGER, false, null)),
                        List.of(0),
                        "t_pkey",
                        List.of())));
        insert(1, 2);
    }

    @AfterEach
    void close() {
        database.close();
    }

    private void run(StatementBody<?> body) {
        Transaction transaction = database.begin(IsolationLevel.READ_COMMITTED, false);
        transaction.execute("test", Cancellation.never(), body);
        transaction.commit();
    }

    /** Inserts keys in {@code [from, to)} and returns the resulting version. */
    private DatabaseVersion insert(long from, long to) {
        TableDef table = table();
        run(scope -> {
            for (long a = from; a < to; a++) {
                scope.rows().insert(table, table.layout().encode(new Object[] {a}));
            }
            return 0;
        });
        return database.confirmedVersion();
    }

    private TableDef table() {
        TableDef table = database.confirmedVersion().catalog().table(T);
        assertNotNull(table);
        return table;
    }

    private byte[] key(long a) {
        return table().keyCodec().encode(a);
    }

    private ReadSet readOf(long a) {
        ReadSet reads = new ReadSet(database.confirmedVersion());
        TableReads tableReads = reads.table(table().id());
        assertNotNull(tableReads);
        tableReads.addRow(key(a));
        return reads;
    }

    private static void assertFails(Runnable validation) {
        assertEquals(
                ErrorCode.SERIALIZATION_FAILURE,
                assertThrows(TarnException.class, validation::run).code());
    }

    @Test
    void detectsConflictAfterEarlierValidation() {
        ReadSet reads = readOf(50);
        reads.validate(insert(10, 20));
        assertTrue(reads.tryValidate(database.confirmedVersion()));
        DatabaseVersion tip = insert(50, 51);
        assertFails(() -> reads.tryValidate(tip));
        assertFails(() -> reads.validate(tip));
    }

    @Test
    void boundedValidationGivesUpOnManyChanges() {
        ReadSet reads = readOf(5000);
        DatabaseVersion tip = insert(10, 1000);
        assertFalse(reads.tryValidate(tip));
        reads.validate(tip);
        assertTrue(reads.tryValidate(tip), "already validated");
    }

    @Test
    void validatesOlderVersionAfterRollback() {
        ReadSet reads = readOf(50);
        DatabaseVersion kept = insert(10, 20);
        reads.validate(insert(30, 40));
        reads.validate(kept);
        assertFails(() -> reads.validate(insert(50, 51)));
    }

    private IndexDef createIndex() {
        TableDef table = table();
        run(scope -> scope.schema()
                .indexes()
                .createIndex(
                        table,
                        new IndexSpec(
                                "i",
                                new IndexShape(List.of(new IndexColumn(0, false, false)), false)
                                        .withIncluded(List.of(0)),
                                false,
                                Collections.emptySortedMap())));
        return table().indexes().get(0);
    }

    private ReadSet rangeReadOf(IndexDef index, long from, long to) {
        ReadSet reads = new ReadSet(database.confirmedVersion());
        TableReads tableReads = reads.table(table().id());
        assertNotNull(tableReads);
        IndexEntries entries = table().entries(index);
        byte[] low = entries.key(table().layout().encode(new Object[] {from}));
        byte[] high = entries.key(table().layout().encode(new Object[] {to}));
        assertTrue(low != null && high != null);
        TableReads.ScanReads scan = tableReads.scan(index.id(), new KeyRange(low, true, high, false), false);
        scan.markExhausted();
        return reads;
    }

    /** REINDEX creates equal entries in new arrays. The large insert forces validation by ranges. */
    @Test
    void reindexIsNotConflict() {
        IndexDef index = createIndex();
        insert(10, 20);
        ReadSet reads = rangeReadOf(index, 10, 20);
        ReadSet others = rangeReadOf(index, 1500, 1600);
        run(scope -> {
            scope.schema().indexes().reindex(table(), "i", (table, shape) -> "");
            return 0;
        });
        DatabaseVersion tip = insert(1000, 2000);
        reads.validate(tip);
        assertFails(() -> others.validate(tip));
    }

    @Test
    void detectsRowUpdateWithUnchangedIndexEntry() {
        IndexDef index = createIndex();
        insert(10, 20);
        ReadSet reads = rangeReadOf(index, 10, 20);
        insert(1000, 2000);
        TableDef table = table();
        run(scope -> {
            byte[] row = scope.view().table(table).get(key(12));
            assertNotNull(row);
            TestRows.update(scope.rows(), table, key(12), row, row.clone());
            return 0;
        });
        assertFails(() -> reads.validate(database.confirmedVersion()));
    }

    @Test
    void ignoresReadsAfterClose() {
        ReadSet reads = readOf(50);
        TableReads tableReads = reads.table(table().id());
        assertNotNull(tableReads);
        TableReads.ScanReads scan = tableReads.scan(KeyRange.all(), false);
        reads.close();
        tableReads.addAllRows();
        scan.advanceTo(key(1));
        scan.markExhausted();
        reads.validate(insert(2, 100));
    }
}
