package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** Tests partitioning and sort orders through SQL. */
@Tag("slow")
class PublishedLayoutsSqlTest {
    private static final SnapshotCall CALL =
            new SnapshotCall(Env.system(), ExternalAccess.allowing("*"), warning -> {}, Cancellation.never());

    @TempDir
    Path directory;

    private SqlClient sql;

    @BeforeEach
    void open() throws SQLException {
        sql = new SqlClient();
        sql.run("CREATE TABLE orders (id INT PRIMARY KEY, region VARCHAR(20), at TIMESTAMP, total DECIMAL(10, 2))");
        sql.run(
                "INSERT INTO orders VALUES (1, 'north', TIMESTAMP '2026-01-02 03:04:05', 10.50),"
                        + " (2, 'south', TIMESTAMP '2026-01-02 23:59:59', 7.25), (3, NULL, NULL, NULL),"
                        + " (4, 'north', TIMESTAMP '1969-12-31 23:00:00', 99.00), (5, 'north', TIMESTAMP '2026-01-02 00:00:00', 3)");
    }

    @AfterEach
    void close() throws SQLException {
        sql.close();
    }

    private String at(String name) {
        return "'" + directory.resolve(name) + "'";
    }

    private List<String> partitions(String name) {
        SnapshotLocation location = new SnapshotLocation(directory.resolve(name).toString(), Map.of());
        try (TableHandle handle = TableHandle.openForRead(
                CALL, TableLocation.ofTable(CALL.access(), location), new StoreCache(CALL.env()))) {
            Table table = new BaseTable(handle.operations(), name);
            List<String> partitions = new ArrayList<>();
            table.newScan()
                    .planFiles()
                    .forEach(task -> partitions.add(
                            table.spec().partitionToPath(task.file().partition())));
            return partitions.stream().sorted().distinct().toList();
        }
    }

    /** Returns the names of the latest version's data files and delete files. */
    private List<String> partitionedFiles(String name) {
        SnapshotLocation location = new SnapshotLocation(directory.resolve(name).toString(), Map.of());
        try (TableHandle handle = TableHandle.openForRead(
                CALL, TableLocation.ofTable(CALL.access(), location), new StoreCache(CALL.env()))) {
            List<String> files = new ArrayList<>();
            new BaseTable(handle.operations(), name).newScan().planFiles().forEach(task -> {
                files.add(task.file().location());
                task.deletes().forEach(deletes -> files.add(deletes.location()));
            });
            return files.stream()
                    .map(file -> file.substring(file.lastIndexOf('/') + 1))
                    .sorted()
                    .toList();
        }
    }

    private List<String> filesIn(String name) {
        String[] files = directory.resolve(name).resolve("data").toFile().list();
        return Arrays.stream(files == null ? new String[0] : files).sorted().toList();
    }

    @Test
    void partitionedSnapshotReflectsChanges() throws SQLException {
        String publish = "PUBLISH TABLE orders TO " + at("o")
                + " WITH (partition_by = 'region, day(at)', sort_by = 'total DESC NULLS LAST')";
        sql.query(publish);
        String north = "region_identity_12=north/at_day_16=";
        List<String> first = List.of(
                north + "1969-12-31",
                north + "2026-01-02",
                "region_identity_12=null/at_day_16=null",
                "region_identity_12=south/at_day_16=2026-01-02");
        assertEquals(first, partitions("o"));
        sql.run("UPDATE orders SET region = 'west' WHERE id = 4");
        sql.run("DELETE FROM orders WHERE id = 2");
        sql.query(publish);
        assertEquals(
                sql.query("SELECT * FROM orders ORDER BY id"),
                sql.query("SELECT * FROM snapshot(" + at("o") + ") ORDER BY id"));
        assertEquals(
                List.of("1", "5"),
                sql.query("SELECT id FROM snapshot(" + at("o") + ") WHERE region = 'north' ORDER BY id"));
        assertEquals(
                List.of("4"),
                sql.query("SELECT id FROM snapshot(" + at("o") + ", 1) WHERE at < TIMESTAMP '1970-01-01 00:00:00'"));
    }

    @Test
    void supportsPerTableLayouts() throws SQLException {
        sql.run("CREATE TABLE customers (id INT PRIMARY KEY, name VARCHAR(10))");
        sql.run("INSERT INTO customers VALUES (1, 'Ada'), (2, 'Bob')");
        sql.query("PUBLISH TABLE orders, customers TO " + at("both")
                + " WITH (partition_by = 'region', \"partition_by.customers\" = 'truncate(1, name)', sort_by = 'id')");
        assertEquals(3, partitions("both/orders").size());
        assertEquals(List.of("name_truncate_1_12=A", "name_truncate_1_12=B"), partitions("both/customers"));
        sql.query("PUBLISH TABLE orders, customers TO " + at("both")
                + " WITH (partition_by = 'region', \"partition_by.customers\" = '')");
        assertEquals(List.of(""), partitions("both/customers"));
    }

    @Test
    void rejectsInvalidLayoutWithoutPublishing() throws SQLException {
        assertRejected("42703", "partition_by = 'no_such_column'");
        assertRejected("42703", "sort_by = 'id, no_such_column'");
        assertRejected("22023", "partition_by = 'week(at)'");
        assertRejected("42804", "partition_by = 'hour(region)'");
        assertRejected("22023", "\"partition_by.customers\" = 'id'");
        assertRejected("22023", "partitioned_by = 'id'");
        sql.run("ALTER TABLE orders ADD COLUMN wide DECIMAL(50, 2)");
        assertRejected("0A000", "partition_by = 'wide'");
        sql.run("CREATE TABLE customers (id INT PRIMARY KEY)");
        String message = sql.fails(
                "42703", "PUBLISH TABLE orders, customers TO " + at("both") + " WITH (partition_by = 'region')");
        assertTrue(message.contains("customers") && message.contains("region"), message);
        sql.query("PUBLISH TABLE orders TO " + at("o"));
        // Layout options are valid only when publishing.
        sql.fails("22023", "SHOW SNAPSHOTS FROM " + at("o") + " WITH (partition_by = 'id')");
    }

    private void assertRejected(String state, String options) {
        sql.fails(state, "PUBLISH TABLE orders TO " + at("o") + " WITH (" + options + ")");
        sql.fails("42704", "SHOW SNAPSHOTS FROM " + at("o"));
    }

    @Test
    void expiresVersionsPartitionedByDroppedColumn() throws SQLException {
        sql.query("PUBLISH TABLE orders TO " + at("o") + " WITH (partition_by = 'region', sort_by = 'region')");
        sql.run("DELETE FROM orders WHERE id = 1");
        sql.query("PUBLISH TABLE orders TO " + at("o") + " WITH (partition_by = 'region', sort_by = 'region')");
        sql.run("ALTER TABLE orders DROP COLUMN region");
        sql.query("PUBLISH TABLE orders TO " + at("o") + " WITH (partition_by = 'day(at)')");
        sql.run("INSERT INTO orders (id) VALUES (7)");
        sql.query("PUBLISH TABLE orders TO " + at("o") + " WITH (partition_by = 'day(at)')");
        assertEquals(List.of("5"), sql.query("SELECT COUNT(*) FROM snapshot(" + at("o") + ", 1)"));
        assertEquals(
                1,
                sql.query("EXPIRE SNAPSHOTS FROM " + at("o") + " RETAIN 1 VERSIONS")
                        .size());
        assertEquals(
                sql.query("SELECT * FROM orders ORDER BY id"),
                sql.query("SELECT * FROM snapshot(" + at("o") + ") ORDER BY id"));
        assertEquals(partitionedFiles("o"), filesIn("o"), "files of expired versions are gone");
    }

    @Test
    void createPublicationRejectsInvalidLayout() throws SQLException {
        sql.fails("42703", "CREATE PUBLICATION p FOR TABLE orders TO " + at("o") + " WITH (sort_by = 'nowhere')");
        assertEquals(List.of("0"), sql.query("SELECT count(*) FROM information_schema.tarn_publications"));
    }

    /** The publication also passes its layout options to expiry, which must ignore them. */
    @Test
    void publicationAppliesLayout() throws Exception {
        sql.run(
                "CREATE PUBLICATION p FOR TABLE orders TO " + at("o")
                        + " EVERY INTERVAL '1' SECOND RETAIN 1 VERSIONS WITH (partition_by = 'bucket(2, id)', sort_by = 'region')");
        sql.awaitPublished(5);
        sql.run("DELETE FROM orders WHERE id = 3");
        sql.awaitPublished(4);
        assertEquals(List.of("1", "2", "4", "5"), sql.query("SELECT id FROM snapshot(" + at("o") + ") ORDER BY id"));
        sql.run("ALTER PUBLICATION p PAUSE");
        assertEquals(
                List.of("0"),
                sql.query("SELECT failures FROM information_schema.tarn_publications"),
                "expiry also succeeded");
        assertEquals(List.of("id_bucket_2_8=0", "id_bucket_2_8=1"), partitions("o"));
        sql.run("DROP PUBLICATION p");
    }

    @Test
    void alterPublicationChangesLayout() throws Exception {
        sql.run("CREATE PUBLICATION p FOR TABLE orders TO " + at("o")
                + " EVERY INTERVAL '1' SECOND WITH (partition_by = 'region', sort_by = 'total')");
        sql.awaitPublished(5);
        sql.fails("42703", "ALTER PUBLICATION p SET (partition_by = 'area')");
        sql.run("ALTER TABLE orders RENAME COLUMN region TO area");
        sql.run("ALTER PUBLICATION p SET (partition_by = 'area', sort_by = DEFAULT, every = INTERVAL '2' SECOND)");
        sql.run("DELETE FROM orders WHERE id = 3");
        sql.awaitPublished(4);
        assertEquals(List.of("1", "2", "4", "5"), sql.query("SELECT id FROM snapshot(" + at("o") + ") ORDER BY id"));
        assertEquals(List.of("region_identity_12=north", "region_identity_12=south"), partitions("o"));
        sql.run("ALTER PUBLICATION p SET (partition_by = 'bucket(2, id)')");
        sql.await("the layout", () -> partitions("o").equals(List.of("id_bucket_2_8=0", "id_bucket_2_8=1")));
        sql.run("DROP PUBLICATION p");
    }
}
