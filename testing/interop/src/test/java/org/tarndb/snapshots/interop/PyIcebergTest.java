package org.tarndb.snapshots.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Publishes tables with SQL and reads them with PyIceberg. */
@Tag("interop")
class PyIcebergTest {
    @TempDir
    Path directory;

    private List<String> read(String path, String filter) throws IOException {
        return read(path, filter, "*");
    }

    private List<String> read(String path, String filter, String column) throws IOException {
        return ExternalPrograms.run(
                "python",
                "src/test/python/read_table.py",
                directory.resolve(path).toString(),
                filter,
                column);
    }

    @Test
    void readsValuesAndNulls() throws Exception {
        try (SqlClient sql = new SqlClient()) {
            sql.run("""
                    CREATE TABLE t (id BIGINT PRIMARY KEY, flag BOOLEAN, ratio DOUBLE PRECISION, price DECIMAL(20, 2),
                        name VARCHAR(10), payload VARBINARY(4), born DATE, alarm TIME(6), seen TIMESTAMP(6))""", """
                    INSERT INTO t VALUES (1, TRUE, 0.25, -123456789012345678.90, 'Zoë', '\\x00FF', DATE '1969-12-31',
                        TIME '23:59:59.000001', TIMESTAMP '2024-02-29 12:00:00.123456')""", "INSERT INTO t (id) VALUES (2)", "PUBLISH TABLE t TO '" + directory.resolve("t") + "'");
        }
        assertEquals(
                List.of(
                        "1|True|0.25|-123456789012345678.90|Zoë|00ff|1969-12-31|23:59:59.000001|2024-02-29 12:00:00.123456",
                        "2" + "|None".repeat(8)),
                read("t", "true"));
    }

    @Test
    void readsTakenOverTableWithInfiniteTimestampInHourPartitions() throws Exception {
        String publish = "PUBLISH TABLE t TO '" + directory.resolve("t") + "' WITH (partition_by = 'hour(ts)'";
        try (SqlClient old = new SqlClient();
                SqlClient next = new SqlClient()) {
            old.run(
                    "CREATE TABLE t (note TEXT, id INT, ts TIMESTAMP)",
                    "INSERT INTO t VALUES ('x', 9, '2030-01-01')",
                    publish + ")");
            next.run(
                    "CREATE TABLE t (id INT PRIMARY KEY, ts TIMESTAMP)",
                    "INSERT INTO t VALUES (1, '-infinity'), (2, '2026-01-01'), (3, 'infinity')",
                    publish + ", takeover = true)");
        }
        assertEquals(List.of("2", "3"), read("t", "ts > '2020-01-01T00:00:00'", "id"));
    }

    @Test
    void readsIncrementalChangesAndEarlierVersionOfPartitionedTable() throws Exception {
        String publish = "PUBLISH TABLE t TO '" + directory.resolve("t") + "' WITH (partition_by = 'region')";
        try (SqlClient sql = new SqlClient()) {
            sql.run("CREATE TABLE t (id INT PRIMARY KEY, region VARCHAR(10))");
            for (int id = 1; id <= 100; id++) {
                sql.run("INSERT INTO t VALUES (" + id + ", 'east')");
            }
            sql.run(publish, "DELETE FROM t WHERE id = 1", "UPDATE t SET region = 'west' WHERE id = 2", publish);
        }
        assertEquals(List.of("2|west", "3|east"), read("t", "id <= 3"));
        assertEquals(List.of("2|west"), read("t", "region = 'west'"));
        assertEquals(List.of("1|east", "2|east", "3|east"), read("t/metadata/v1.metadata.json", "id <= 3"));
    }
}
