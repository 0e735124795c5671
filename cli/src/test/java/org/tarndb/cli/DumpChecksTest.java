package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.tarndb.cli.ShellRun.csv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;

/** Loads the dump of tables whose constraints or views the rows may no longer satisfy. */
class DumpChecksTest {
    @TempDir
    Path directory;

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
