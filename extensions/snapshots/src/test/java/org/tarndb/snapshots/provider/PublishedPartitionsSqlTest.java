package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests that a partitioned table is published as one table. */
class PublishedPartitionsSqlTest {
    @ParameterizedTest
    @ValueSource(strings = {"PRIMARY KEY", "NOT NULL"})
    void followsRowsAndPartitions(String key, @TempDir Path directory) throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            sql.run("CREATE TABLE t (id int " + key + ", v text) PARTITION BY RANGE (id)");
            sql.run("CREATE TABLE a PARTITION OF t FOR VALUES FROM (0) TO (50)");
            sql.run("CREATE TABLE b (v text, id int PRIMARY KEY)");
            sql.run("ALTER TABLE t ATTACH PARTITION b DEFAULT");
            for (String change : List.of(
                    "INSERT INTO t SELECT n, repeat(md5(n::text), n * 9) FROM generate_series(1, 99) n",
                    "UPDATE t SET id = 200 - id WHERE id IN (1, 98)",
                    "ALTER TABLE t DETACH PARTITION a")) {
                sql.run(change);
                sql.run("PUBLISH TABLE t TO '" + directory + "'");
                assertEquals(
                        sql.query("SELECT id, md5(v) FROM t ORDER BY id"),
                        sql.query("SELECT id, md5(v) FROM snapshot('" + directory + "') s ORDER BY id"));
            }
        }
    }
}
