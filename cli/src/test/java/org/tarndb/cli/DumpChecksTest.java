package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.cli.ShellRun.csv;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;

/** Loads the dump of tables whose checks depend on more than the row. */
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
}
