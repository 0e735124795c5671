package org.tarndb.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SimulatedCrash;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.storage.testkit.ExternalPrograms;

/**
 * Reads published tables with Apache Spark and the shaded catalog jar. The catalog "local" uses directories, "sql" a
 * JDBC manifest store, and "cloud" uses S3 and DynamoDB as served by moto.
 */
class SparkIT {
    @TempDir
    static Path directory;

    private static final Map<String, String> TARN = new HashMap<>();
    private static final Map<String, String> WAREHOUSES = new HashMap<>();

    @SuppressWarnings("NullAway.Init")
    private static SparkProcess spark;

    private SqlClient tarn;

    @BeforeAll
    static void start() throws Exception {
        int port = ExternalPrograms.freePort();
        String endpoint = "http://127.0.0.1:" + port;
        HttpRequest createBucket = HttpRequest.newBuilder(URI.create(endpoint + "/lake"))
                .version(HttpClient.Version.HTTP_1_1)
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
        ExternalPrograms.startServer(
                ExternalPrograms.command("moto_server", "-p", String.valueOf(port)),
                Files.createTempDirectory("tarn-moto"),
                () -> HttpClient.newHttpClient().send(createBucket, HttpResponse.BodyHandlers.discarding()));

        Map<String, String> settings = new HashMap<>();
        define(settings, "local", "file://" + directory.resolve("lake"), "directory:" + directory.resolve("rows"));
        define(
                settings,
                "cloud",
                "s3://lake/shop",
                "dynamodb:manifests?create=true&access_key_id=a&secret_access_key=b&endpoint=" + endpoint);
        define(
                settings,
                "sql",
                "file://" + directory.resolve("sql"),
                "jdbc:h2:" + directory.resolve("h2") + ";AUTO_SERVER=TRUE");
        Map.of("endpoint", endpoint, "path_style", "true", "access_key_id", "a", "secret_access_key", "b")
                .forEach((option, value) -> {
                    TARN.put("object_store.cloud." + option, value);
                    settings.put("spark.sql.catalog.cloud.object_store." + option, value);
                });
        spark = new SparkProcess(
                directory,
                List.of(System.getProperty("catalog.jar"), SparkProcess.jarOf(org.h2.Driver.class)),
                settings);
    }

    private static void define(Map<String, String> settings, String name, String warehouse, String manifestStore) {
        String catalog = "spark.sql.catalog." + name;
        settings.put(catalog, "org.apache.iceberg.spark.SparkCatalog");
        settings.put(catalog + ".catalog-impl", "org.tarndb.snapshots.catalog.TarnCatalog");
        settings.put(catalog + ".cache-enabled", "false");
        settings.put(catalog + ".warehouse", warehouse);
        settings.put(catalog + ".manifest_store", manifestStore);
        TARN.put("manifest_store." + name, "test:" + manifestStore);
        WAREHOUSES.put(name, "faulty-" + warehouse);
    }

    @AfterAll
    static void stop() throws Exception {
        spark.close();
    }

    @BeforeEach
    void open() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        tarn = new SqlClient("jdbc:tarn:mem:", TARN);
        tarn.run(
                "CREATE TABLE t (id INT PRIMARY KEY, name TEXT, score INT)",
                "INSERT INTO t SELECT i, 'n' || i, i % 7 FROM generate_series(1, 100) i");
    }

    @AfterEach
    void close() throws SQLException {
        tarn.close();
    }

    /** Returns the destination that Spark calls {@code catalog.path}. */
    private static String location(String table) {
        String catalog = table.substring(0, table.indexOf('.'));
        return "'" + WAREHOUSES.get(catalog) + table.substring(catalog.length()).replace('.', '/') + "?manifest_store="
                + catalog + (catalog.equals("cloud") ? "&object_store=cloud'" : "'");
    }

    private List<String> publish(String table, String options) throws SQLException {
        tarn.run("PUBLISH TABLE t TO " + location(table) + options);
        return tarn.query("SELECT * FROM t ORDER BY id");
    }

    private static List<String> read(String from) throws Exception {
        return spark.query("SELECT * FROM " + from + " ORDER BY id");
    }

    @ParameterizedTest
    @CsvSource({"local.history", "cloud.history"})
    void readsDeletesSchemaChangesAndEarlierVersions(String table) throws Exception {
        String layout = " WITH (partition_by = 'bucket(2, id)')";
        List<String> first = publish(table, layout);
        assertEquals(first, read(table));
        tarn.run("CREATE TAG first ON " + location(table));

        tarn.run("DELETE FROM t WHERE id % 20 = 0", "UPDATE t SET name = 'changed' WHERE id = 7");
        List<String> second = publish(table, layout);
        assertEquals(second, read(table));
        assertFalse(
                spark.query("SELECT file_path FROM " + table + ".delete_files").isEmpty());

        tarn.run(
                "ALTER TABLE t RENAME COLUMN name TO label",
                "ALTER TABLE t DROP COLUMN score",
                "ALTER TABLE t ADD COLUMN score TEXT",
                "ALTER TABLE t ALTER COLUMN id TYPE BIGINT",
                "INSERT INTO t VALUES (5000000000, 'big', 'high')");
        assertEquals(publish(table, layout), read(table));
        assertEquals(List.of("changed"), spark.query("SELECT label FROM " + table + " WHERE id = 7"));

        assertEquals(first, read(table + " VERSION AS OF 'first'"));
        String snapshot = " FROM " + table + ".snapshots WHERE summary['tarn.version'] = '3'";
        assertEquals(
                second,
                read(table + " VERSION AS OF "
                        + spark.query("SELECT snapshot_id" + snapshot).get(0)));
        String time = tarn.column("published", "SHOW SNAPSHOTS FROM " + location(table))
                .get(1);
        assertEquals(second, read(table + " TIMESTAMP AS OF '" + time + "'"));
    }

    /** The publisher crashes after the step W1, W2, W3 or W4. */
    @ParameterizedTest
    @CsvSource({
        "local.w1, PUT, v2.metadata.json-, false",
        "local.w2, ROW_ADD, '', true",
        "local.w3, PUT_IF_ABSENT, v2.metadata.json, true",
        "local.w4, ROW_REPLACE, '', true",
        "sql.w2, ROW_ADD, '', true",
        "cloud.w2, ROW_ADD, '', true"
    })
    void completesInterruptedPublication(String table, Operation step, String target, boolean isClaimed)
            throws Exception {
        List<String> before = publish(table, "");
        tarn.run("DELETE FROM t WHERE id = 1");
        ScriptedFaults faults = new ScriptedFaults();
        FaultyStores.use(faults.after(step, target, () -> faults.crashAt(0, false)));
        assertThrows(SimulatedCrash.class, () -> publish(table, ""));

        assertEquals(isClaimed ? before.subList(1, before.size()) : before, read(table));
        if (table.startsWith("local.")) {
            Path hint = directory.resolve(table.replace("local.", "lake/") + "/metadata/version-hint.text");
            assertEquals(isClaimed ? "2" : "1", Files.readString(hint));
        }
    }

    @Test
    void readsHistoryAcrossTakeover() throws Exception {
        String table = "local.takeover";
        List<String> first = publish(table, " WITH (partition_by = 'score')");
        tarn.run(
                "CREATE TAG first ON " + location(table),
                "DROP TABLE t",
                "CREATE TABLE t (score TEXT, id INT PRIMARY KEY, name TEXT)",
                "INSERT INTO t VALUES ('high', 1, 'one')");
        assertEquals(publish(table, " WITH (takeover = true)"), read(table));
        assertEquals(first, read(table + " VERSION AS OF 'first'"));
        assertEquals(List.of("9|n9|2"), read(table + " VERSION AS OF 'first' WHERE id = 9"));
    }

    @Test
    void findsInfiniteTimestampsInHourPartitions() throws Exception {
        String table = "local.infinite";
        String layout = " WITH (partition_by = 'hour(ts)')";
        tarn.run(
                "ALTER TABLE t ADD COLUMN ts TIMESTAMPTZ DEFAULT 'infinity'",
                "UPDATE t SET ts = '-infinity' WHERE id = 1",
                "UPDATE t SET ts = '2026-01-01 00:00Z' WHERE id = 2");
        publish(table, layout);
        tarn.run("DELETE FROM t WHERE id = 3");
        publish(table, layout);
        String count = "SELECT count(id) FROM " + table + " WHERE ts ";
        assertEquals(List.of("98"), spark.query(count + "> TIMESTAMP '2020-01-01'"));
        assertEquals(List.of("1"), spark.query(count + "< TIMESTAMP '1960-01-01'"));
        assertEquals(List.of("97"), spark.query(count + "= timestamp_micros(9223372036854775807)"));
        assertEquals(List.of("2"), spark.query(count + "<> timestamp_micros(9223372036854775807)"));
        for (String range :
                List.of("< timestamp_micros(9223372036854775807)", "> timestamp_micros(-9223372036854775808)")) {
            String message = assertThrows(SQLException.class, () -> spark.query(count + range))
                    .toString();
            assertTrue(message.contains("partition transform hour"), message);
        }
    }

    @Test
    void listsTablesAndRejectsChanges() throws Exception {
        List<String> rows = publish("local.sales.orders", "");
        assertEquals(List.of("sales"), spark.query("SHOW NAMESPACES IN local"));
        assertEquals(List.of("sales|orders|false"), spark.query("SHOW TABLES IN local.sales"));
        for (String change : List.of(
                "INSERT INTO local.sales.orders VALUES (0, 'zero', 0)",
                "DELETE FROM local.sales.orders",
                "ALTER TABLE local.sales.orders ADD COLUMN x INT",
                "DROP TABLE local.sales.orders PURGE",
                "CREATE TABLE local.sales.other (id INT)")) {
            String message =
                    assertThrows(SQLException.class, () -> spark.query(change)).toString();
            assertTrue(message.contains("read-only"), message);
        }
        assertEquals(rows, read("local.sales.orders"));
    }
}
