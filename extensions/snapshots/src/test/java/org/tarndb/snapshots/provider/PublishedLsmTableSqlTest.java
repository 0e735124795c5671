package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.SqlClient;

@Tag("slow")
class PublishedLsmTableSqlTest {
    @TempDir
    Path directory;

    @Test
    void publishesOnlyChangesAcrossCompactionsAndRestarts() throws SQLException {
        String url = "jdbc:tarn:" + directory.resolve("db") + ";memtable_size=16KB;cache_size=16KB;large_value_size=2B";
        String location = "'" + directory.resolve("t").toUri() + "'";
        try (SqlClient sql = new SqlClient(url)) {
            sql.run(
                    "CREATE TABLE t (id int PRIMARY KEY, x text)",
                    "INSERT INTO t SELECT i, md5(i::text) FROM generate_series(1, 2000) i",
                    "VACUUM",
                    "PUBLISH TABLE t TO " + location);
            changeAndPublish(sql, location, 1);
        }
        try (SqlClient sql = new SqlClient(url)) {
            changeAndPublish(sql, location, 2);
        }
    }

    private static void changeAndPublish(SqlClient sql, String location, int round) throws SQLException {
        sql.run(
                "UPDATE t SET x = '' WHERE id % 100 = " + round,
                "VACUUM",
                "DELETE FROM t WHERE id % 100 = 50 + " + round,
                "VACUUM");
        long bytes = Long.parseLong(
                sql.column("bytes", "PUBLISH TABLE t TO " + location).get(0));
        assertTrue(bytes < 2000 * 16 / 4, "a full snapshot needs 16 bytes per hash, but this one has " + bytes);
        assertEquals(
                sql.query("SELECT * FROM t ORDER BY id"),
                sql.query("SELECT * FROM snapshot(" + location + ") ORDER BY id"));
    }
}
