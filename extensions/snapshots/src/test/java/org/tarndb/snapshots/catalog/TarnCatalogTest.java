package org.tarndb.snapshots.catalog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.StreamSupport;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.SeekableInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

@Tag("slow")
class TarnCatalogTest {
    @TempDir
    Path directory;

    @Test
    void rejectsDefaultCacheOfSpark() throws Exception {
        Map<String, String> spark = Map.of("warehouse", directory.toString(), "app-id", "local-1");
        try (TarnCatalog catalog = new TarnCatalog()) {
            TarnException e = assertThrows(TarnException.class, () -> catalog.initialize("lake", spark));
            assertTrue(e.primaryMessage().contains("cache-enabled"), e::toString);
        }
    }

    @Test
    void listsAndRefreshesTablesButRejectsChanges() throws Exception {
        try (SqlClient sql = new SqlClient();
                TarnCatalog catalog = new TarnCatalog()) {
            String publish = "PUBLISH TABLE t TO '" + directory.resolve("my lake/shop/t") + "'";
            sql.run("CREATE TABLE t (id INT PRIMARY KEY)", publish, publish.replace("my lake/shop", "outside"));
            catalog.initialize(
                    "lake", Map.of("warehouse", directory.resolve("my lake").toString()));
            TableIdentifier name = TableIdentifier.of("shop", "t");
            assertEquals(List.of(Namespace.of("shop")), catalog.listNamespaces());
            assertEquals(List.of(), catalog.listTables(Namespace.empty()));
            assertEquals(List.of(name), catalog.listTables(Namespace.of("shop")));
            assertFalse(catalog.namespaceExists(Namespace.of("shop", "t")));
            assertFalse(catalog.tableExists(TableIdentifier.of("..", "outside", "t")));

            Table table = catalog.loadTable(name);
            sql.run("INSERT INTO t VALUES (1)", publish);
            table.refresh();
            assertEquals(
                    1,
                    table.currentSnapshot()
                            .addedDataFiles(table.io())
                            .iterator()
                            .next()
                            .recordCount());
            assertThrows(
                    UnsupportedOperationException.class,
                    () -> table.updateProperties().set("a", "b").commit());
        }
    }

    private static long countRows(Table table, Expression filter) throws IOException {
        try (CloseableIterable<FileScanTask> tasks =
                table.newScan().filter(filter).planFiles()) {
            return StreamSupport.stream(tasks.spliterator(), false)
                    .mapToLong(task -> task.file().recordCount())
                    .sum();
        }
    }

    @Test
    void rejectsRangeFiltersThatWouldSkipMatchingPartitions() throws Exception {
        try (SqlClient sql = new SqlClient();
                TarnCatalog catalog = new TarnCatalog()) {
            sql.run(
                    "CREATE TABLE t (id INT PRIMARY KEY, ts TIMESTAMP, other TIMESTAMP)",
                    "INSERT INTO t VALUES (1, '2026-01-01', '2026-01-01')",
                    "PUBLISH TABLE t TO '" + directory.resolve("t")
                            + "' WITH (partition_by = 'hour(ts), truncate(10, id)')");
            catalog.initialize("lake", Map.of("warehouse", directory.toString()));
            Table table = catalog.loadTable(TableIdentifier.of("t"));
            for (Expression filter : List.of(
                    Expressions.lessThan("ts", Long.MAX_VALUE),
                    Expressions.not(Expressions.lessThanOrEqual("ts", Long.MIN_VALUE)),
                    Expressions.or(Expressions.isNull("ts"), Expressions.greaterThan("id", Integer.MIN_VALUE)))) {
                assertEquals(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        assertThrows(TarnException.class, () -> countRows(table, filter))
                                .code());
            }
            for (Expression filter : List.of(
                    Expressions.notEqual("ts", Long.MAX_VALUE),
                    Expressions.lessThan("other", Long.MAX_VALUE),
                    Expressions.greaterThan("ts", 0L),
                    Expressions.greaterThan("id", Long.MIN_VALUE),
                    Expressions.lessThan("id", Integer.MAX_VALUE))) {
                assertEquals(1, countRows(table, filter));
            }
        }
    }

    @Test
    void unreachableManifestStoreIsNotMissingTable() throws Exception {
        try (TarnCatalog catalog = new TarnCatalog()) {
            catalog.initialize("lake", Map.of("warehouse", directory.toString(), "manifest_store", "jdbc:none://x/y"));
            assertThrows(TarnException.class, () -> catalog.tableExists(TableIdentifier.of("t")));
        }
    }

    @Test
    void deserializedFileIoReadsAnyRange() throws Exception {
        Random random = new Random(1);
        byte[] content = new byte[700_000];
        random.nextBytes(content);
        Path file = Files.write(directory.resolve("data.parquet"), content);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream output = new ObjectOutputStream(bytes)) {
            output.writeObject(new ReadOnlyFileIO(directory.toUri(), Map.of()));
        }
        try (FileIO io = (FileIO) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
                SeekableInputStream stream = io.newInputFile("file://" + file).newStream()) {
            for (int i = 0; i < 200; i++) {
                int start = random.nextInt(content.length);
                byte[] target = new byte[random.nextInt(1 << random.nextInt(20))];
                stream.seek(start);
                int count = stream.readNBytes(target, 0, target.length);
                assertEquals(Math.min(target.length, content.length - start), count);
                assertArrayEquals(Arrays.copyOfRange(content, start, start + target.length), target);
            }
            stream.seek(content.length - 1);
            assertEquals(content[content.length - 1] & 0xFF, stream.read());
            assertEquals(-1, stream.read());
        }
    }
}
