package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.tarndb.cli.ShellRun.csv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;

/** Loads the dump of tables whose constraints or views the rows may no longer satisfy. */
class DumpChecksTest {
    @TempDir
    Path directory;

    @Test
    void loadsPausedIndexBuild() {
        String source = directory.resolve("source").toString();
        String copy = directory.resolve("copy").toString();
        String script = directory.resolve("dump.sql").toString();
        csv("CREATE TABLE t AS SELECT generate_series(1, 5000) AS n", source);
        csv(
                "CREATE INDEX i ON t (n) ONLINE NOWAIT WITH (max_rows_per_second = 2, memory = '1MB'); ALTER JOB i PAUSE",
                source);
        assertEquals(0, Commands.create(new TarnCommand()).execute("dump", source, "-o", script));
        csv("", copy, "-f", script);
        assertEquals("indexname\ni\n", csv("SELECT indexname FROM pg_indexes WHERE tablename = 't'", copy));
    }

    @Test
    void ignoresDefaultRoles() {
        String source = directory.resolve("source").toString();
        String copy = directory.resolve("copy").toString();
        String script = directory.resolve("dump.sql").toString();
        csv("CREATE USER app; CREATE DATABASE a OWNER app; ALTER DATABASE a SET role = app", source);
        csv("CREATE TABLE t AS SELECT 1 AS n", source + ";database=a");
        csv("ALTER DATABASE tarn SET role = app", source);
        assertEquals(0, Commands.create(new TarnCommand()).execute("dump", source, "-o", script));
        assertEquals(
                0,
                Commands.create(new TarnCommand())
                        .execute("backup", source, directory.resolve("backups").toString()));
        csv("", copy, "-f", script);
        assertEquals("n,current_user\n1,app\n", csv("SELECT n, current_user FROM t", copy + ";database=a"));
    }

    @Test
    void databaseCannotHaveNameThatDumpCannotWrite() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            for (String sql : List.of("CREATE DATABASE \"a\nb\"", "ALTER DATABASE postgres RENAME TO \"a\nb\"")) {
                assertEquals(
                        "0A000",
                        assertThrows(SQLException.class, () -> statement.execute(sql))
                                .getSQLState());
            }
        }
    }

    @Test
    void keepsRowsThatCheckWouldNowReject() {
        String source = directory.resolve("source").toString();
        String copy = directory.resolve("copy").toString();
        String script = directory.resolve("dump.sql").toString();
        csv("""
                CREATE TABLE z (n int);
                CREATE FUNCTION known(int) RETURNS bool LANGUAGE sql AS 'SELECT $1 IN (TABLE z)';
                CREATE TABLE a (n int CONSTRAINT holds CHECK (known(n)));
                CREATE TABLE p (n int, at timestamptz CONSTRAINT lapsed CHECK (at::date = '2020-01-02'))
                    PARTITION BY LIST (n);
                CREATE TABLE p1 PARTITION OF p DEFAULT;
                SET TIME ZONE 'Asia/Tokyo';
                INSERT INTO z VALUES (1);
                INSERT INTO a VALUES (1);
                INSERT INTO p VALUES (2, '2020-01-02 01:00')""", source);
        assertEquals(0, Commands.create(new TarnCommand()).execute("dump", source, "-o", script));
        csv("", copy, "-c", "SET client_min_messages = error", "-f", script);
        assertEquals("n\n1\n2\n", csv("SELECT n FROM a UNION ALL SELECT n FROM p ORDER BY 1", copy));
        assertEquals(
                "conname\nholds\nlapsed NOT VALID\nlapsed NOT VALID\n",
                csv(
                        "SELECT conname || CASE WHEN convalidated THEN '' ELSE ' NOT VALID' END AS conname"
                                + " FROM pg_constraint WHERE conname IN ('holds', 'lapsed') ORDER BY 1",
                        copy));
    }

    @Test
    void loadsRowsThatViolateKeyOrFailRefresh() throws IOException {
        String source = directory.resolve("source").toString();
        String copy = directory.resolve("copy").toString();
        String script = directory.resolve("dump.sql").toString();
        csv("""
                CREATE FUNCTION ok(int) RETURNS bool IMMUTABLE LANGUAGE sql AS 'SELECT true';
                CREATE TABLE p (n int PRIMARY KEY);
                CREATE TABLE c (n int CONSTRAINT k1 REFERENCES p, m int CONSTRAINT k2 REFERENCES p,
                    CONSTRAINT k3 CHECK (ok(n)));
                CREATE MATERIALIZED VIEW failing AS SELECT 1 / n AS n FROM c;
                CREATE MATERIALIZED VIEW following AS TABLE failing;
                CREATE MATERIALIZED VIEW repeating AS SELECT n FROM c;
                CREATE UNIQUE INDEX ON repeating (n);
                CREATE MATERIALIZED VIEW working AS SELECT n FROM c;
                SET session_replication_role = replica;
                INSERT INTO c VALUES (0), (0);
                CREATE OR REPLACE FUNCTION ok(int) RETURNS bool IMMUTABLE LANGUAGE sql AS 'SELECT false'""", source);
        assertEquals(0, Commands.create(new TarnCommand()).execute("dump", source, "-o", script));
        csv("", copy, "-c", "SET client_min_messages = error", "-f", script);
        assertEquals("name\nk2\nworking\n2\n", csv("""
                SELECT conname::text AS name FROM pg_constraint WHERE conname LIKE 'k_' AND convalidated
                UNION ALL SELECT matviewname FROM pg_matviews WHERE ispopulated
                UNION ALL SELECT count(*)::text FROM working""", copy));
        assertEquals(0, Commands.create(new TarnCommand()).execute("dump", source, "-s", "-o", script));
        assertFalse(Files.readString(Path.of(script)).contains("REFRESH"));
    }
}
