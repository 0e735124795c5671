package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.SqlClient;

/** Tests that a partitioned table is published as one table. */
class PublishedPartitionsSqlTest {
    @Test
    void snapshotDoesNotBypassPolicies(@TempDir Path directory) throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            String read = "SELECT * FROM snapshot('" + directory + "') s";
            sql.run(
                    "CREATE USER eve",
                    "GRANT ALL ON SCHEMA public TO eve",
                    "CREATE TABLE t AS SELECT 1 AS secret",
                    "ALTER TABLE t OWNER TO eve",
                    "ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
                    "PUBLISH TABLE t TO '" + directory + "'",
                    "CREATE VIEW given AS " + read,
                    "ALTER VIEW given OWNER TO eve",
                    "PREPARE cached AS " + read,
                    "EXECUTE cached",
                    read,
                    "SET ROLE eve",
                    "CREATE FUNCTION f() RETURNS int SECURITY DEFINER LANGUAGE plpgsql AS $$BEGIN RETURN (" + read
                            + "); END$$");
            for (String attack : List.of(
                    read,
                    "EXECUTE cached",
                    "EXPLAIN " + read,
                    "TABLE given",
                    "SELECT f()",
                    "CREATE TABLE c AS " + read,
                    "CREATE VIEW v AS " + read,
                    "CREATE VIEW v AS TABLE given",
                    "CREATE MATERIALIZED VIEW m AS " + read + " WITH NO DATA",
                    "PUBLISH TABLE t TO '" + directory.resolve("own") + "'")) {
                sql.fails("42501", attack);
            }
            sql.run("RESET ROLE");

            sql.fails("42501", "SELECT f()");
        }
    }

    @Test
    void ownerCannotChooseDirectory(@TempDir Path directory) throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            sql.run(
                    "CREATE USER eve",
                    "GRANT ALL ON SCHEMA public TO eve",
                    "CREATE TABLE t (a int)",
                    "CREATE TABLE u (a int)",
                    "CREATE TABLE \"u/metadata\" (a int)",
                    "ALTER TABLE t OWNER TO eve");
            sql.fails("22023", "PUBLISH TABLE u, \"u/metadata\" TO '" + directory + "'");
            sql.run(
                    "CREATE PUBLICATION p FOR TABLE t, u TO '" + directory + "' EVERY INTERVAL '1' HOUR",
                    "SET ROLE eve");
            sql.fails("42501", "ALTER TABLE t RENAME TO payroll");
            sql.run("RESET ROLE", "DROP PUBLICATION p", "SET ROLE eve", "ALTER TABLE t RENAME TO payroll");
        }
    }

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
