package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.storage.testkit.TypeSamples;

/** Tests the types that Iceberg lacks, across incremental publications and type changes. */
@Tag("slow")
class PublishedTypesSqlTest {
    @TempDir
    Path directory;

    @Test
    void snapshotKeepsSamplesOfEachType() throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            sql.run(TypeSamples.createTable().toArray(String[]::new));
            sql.run("SET TIME ZONE 'Asia/Kolkata'", "PUBLISH TABLE samples TO '" + directory + "'");
            // A snapshot returns the types of extensions as text.
            String query = TypeSamples.all().stream()
                    .map(samples -> (samples.isBuiltIn() ? "%1$s, pg_typeof(%1$s)" : "%s::text")
                            .formatted('"' + samples.type() + '"'))
                    .collect(Collectors.joining(", ", "SELECT ", " FROM %s ORDER BY id"));
            assertEquals(
                    sql.query(query.formatted("samples")), sql.query(query.formatted("snapshot('" + directory + "')")));
        }
    }

    @Test
    void snapshotMatchesTableAfterEachChange() throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            sql.run("CREATE TYPE mood AS ENUM ('sad', 'ok')", "CREATE TYPE pair AS (m mood, n int)", """
                    CREATE TABLE t (n numeric, m mood, ms mood[], i interval, j json, b jsonb, r real[],
                        at timestamptz, d numeric(5, 2), p pair, v tsvector, q tsquery, c regconfig,
                        PRIMARY KEY (m, n))""");
            for (String change : List.of(
                    "INSERT INTO t (n, m) SELECT g, 'ok' FROM generate_series(2, 50) g",
                    "INSERT INTO t VALUES (1.0, 'sad', '{ok}', '1 mon', '[ 1]', '1.0', '{0.1}', 'infinity', 1)",
                    "UPDATE t SET n = 1.00, i = '30 days', b = '1.00' WHERE n = 1",
                    "DELETE FROM t WHERE n = 10",
                    "UPDATE t SET r = '[0:1][1:1]={{1},{2}}', ms[0] = 'ok' WHERE n = 2",
                    "UPDATE t SET p.m = 'ok', p.n = n",
                    "UPDATE t SET v = 'a:1A,3 b', q = 'a:*B <2> !b', c = 'german' WHERE n < 4",
                    "ALTER TYPE pair ADD ATTRIBUTE added date",
                    "ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'",
                    "ALTER TABLE t ALTER r TYPE float8[]",
                    "ALTER TABLE t ALTER d TYPE numeric",
                    "ALTER TABLE t ALTER n TYPE numeric USING n + 1")) {
                sql.run(change, "PUBLISH TABLE t TO '" + directory.resolve("t") + "'");
                String query = "SELECT *, ms[1] FROM t WHERE n < 20 ORDER BY n";
                assertEquals(
                        sql.query(query),
                        sql.query(query.replace("FROM t", "FROM snapshot('" + directory.resolve("t") + "')")),
                        change);
            }
        }
    }

    @Test
    void publishesNonFiniteNumericsOnlyAsText() throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            String publish = "PUBLISH TABLE t TO '" + directory + "'";
            sql.run(
                    "CREATE TABLE t (n numeric PRIMARY KEY, d numeric(5, 2))",
                    "INSERT INTO t VALUES ('NaN', 1), ('inf', 2), ('-inf', 3), (0, 4)",
                    publish);
            for (String filter : List.of("n > 0", "n = '-inf'", "d < 'NaN'", "d = 'NaN'", "d > 1e9", "d > '-inf'")) {
                assertEquals(
                        sql.query("SELECT * FROM t WHERE " + filter + " ORDER BY n"),
                        sql.query("SELECT * FROM snapshot('" + directory + "') WHERE " + filter + " ORDER BY n"));
            }
            sql.run("UPDATE t SET d = 'NaN' WHERE n = 0");
            sql.fails("0A000", publish);
            sql.run("ALTER TABLE t ALTER d TYPE numeric", publish);
            assertEquals(List.of("NaN"), sql.query("SELECT max(d) FROM snapshot('" + directory + "')"));
        }
    }

    @Test
    void publishesTypesOfExtensionsAsText() throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            sql.run(
                    "CREATE EXTENSION citext",
                    "CREATE EXTENSION hstore",
                    "CREATE TABLE t (c citext PRIMARY KEY, h hstore, cs citext[])");
            String snapshot = "snapshot('" + directory.resolve("t") + "')";
            for (String change : List.of(
                    "INSERT INTO t VALUES ('a', 'k=>NULL', '{X}'), ('B', '', NULL), ('c', NULL, '{}')",
                    "UPDATE t SET c = 'A' WHERE c = 'a'",
                    "DELETE FROM t WHERE c = 'b'",
                    "INSERT INTO t VALUES ('D'), ('b')",
                    "ALTER TABLE t ALTER c TYPE text")) {
                sql.run(change, "PUBLISH TABLE t TO '" + directory.resolve("t") + "'");
                for (String rest : List.of(" ORDER BY 1", " WHERE c::text < 'a' ORDER BY 1")) {
                    assertEquals(
                            sql.query("SELECT c::text, h::text, cs::text FROM t" + rest),
                            sql.query("SELECT c::text, h, cs::text FROM " + snapshot + rest),
                            change);
                }
            }
        }
    }
}
