package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.cli.ShellRun.csv;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;

/** Tests that dumps and backups reproduce their database. */
class DumpAndBackupTest {
    private static final Path RESOURCES = Path.of("src/test/resources");

    @TempDir
    Path directory;

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private static int tarn(String... args) {
        PrintWriter ignored = new PrintWriter(Writer.nullWriter());
        return Commands.create(new TarnCommand())
                .setOut(ignored)
                .setErr(ignored)
                .execute(args);
    }

    private static String dump(StringWriter out, String... args) {
        assertEquals(0, Commands.create(new DumpCommand(out)).execute(args));
        return out.toString();
    }

    /** Describes a database without using the DDL generator or COPY. */
    private static List<String> contents(String database) {
        StringBuilder queries = new StringBuilder();
        for (String view : List.of(
                "schemata",
                "table_constraints",
                "key_column_usage",
                "referential_constraints",
                "check_constraints",
                "indexes",
                "index_columns",
                "sequences",
                "views")) {
            queries.append("TABLE information_schema.").append(view).append(";");
        }
        // As in PostgreSQL, a reload closes the gaps that dropped columns leave in the numbering.
        queries.append("SELECT to_jsonb(c) - 'ordinal_position' FROM information_schema.columns c;");
        queries.append("SELECT conname, convalidated FROM pg_constraint;");
        csv("SHOW TABLES", database)
                .lines()
                .skip(1)
                .forEach(row ->
                        queries.append(row.replaceAll("(.*),(.*),.*", "TABLE \"$1\".\"$2\"; DESCRIBE \"$1\".\"$2\";")));
        return csv(queries.toString(), database).lines().sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"all-objects.sql", "pg_dump-18.sql"})
    void dumpReloadsExactly(String script) throws IOException {
        csv("", path("a"), "-f", RESOURCES.resolve(script).toString());
        assertEquals(0, tarn("dump", path("a"), "-o", path("a.sql")));
        csv("", path("b"), "-f", path("a.sql"));
        assertIterableEquals(contents(path("a")), contents(path("b")));
        assertEquals(Files.readString(Path.of(path("a.sql"))), dump(new StringWriter(), path("b")));
        assertEquals(
                "id,ticket,doubled\n110,3,220\n",
                csv(
                        "INSERT INTO parent (code) VALUES ('new'); SELECT id, ticket, doubled FROM parent WHERE code = 'new'",
                        path("b")));
    }

    @Test
    void dumpKeepsValuesOfLiterals() {
        csv("""
                SET TIME ZONE 'Asia/Seoul';
                CREATE TABLE t (o oid, n name, at timestamptz DEFAULT '2026-04-01', since timestamptz DEFAULT 'now');
                CREATE UNIQUE INDEX ON t (o) WHERE at >= '2026-04-01';
                INSERT INTO t (o) VALUES (1)""", path("a"));
        assertEquals(
                "o,n,at,same\n4294967295,63,2026-03-31 15:00:00,t\n",
                csv(dump(new StringWriter(), path("a")) + """
                        INSERT INTO t (o, n) VALUES (1, ''), (-1, repeat('a', 70)) ON CONFLICT DO NOTHING
                        RETURNING o, length(n) n, at AT TIME ZONE 'UTC' AS at, since = (SELECT since FROM t) same""", path("b")));
    }

    @Test
    void dumpReadsOneSnapshot() {
        csv(
                "CREATE TABLE a (n int); CREATE TABLE b (n int); INSERT INTO a VALUES (1); INSERT INTO b VALUES (1)",
                path("a"));
        String before = dump(new StringWriter(), path("a"));
        StringWriter interfering = new StringWriter() {
            @Override
            public void write(String text) {
                super.write(text);
                csv("INSERT INTO a VALUES (2); DROP TABLE b; CREATE TABLE b (other text)", path("a"));
            }
        };
        assertEquals(before, dump(interfering, path("a")));
    }

    @Test
    void dumpLoadsTableLargerThanMemoryLimit() {
        csv("CREATE TABLE t AS SELECT n, repeat('x', 1000) s FROM generate_series(1, 10000) n", path("a"));
        assertEquals(
                "count,sum\n10000,10000000\n",
                csv(
                        dump(new StringWriter(), path("a")) + "SELECT count(*), sum(length(s)) FROM t",
                        path("b") + ";memory_limit=8MB"));
        assertEquals("n,s\n", csv(dump(new StringWriter(), path("a"), "--schema-only") + "TABLE t"));
    }

    @Test
    void dumpRestartsUnfinishedBuild() {
        csv(
                "CREATE TABLE t AS SELECT * FROM generate_series(1, 5000) n; CREATE INDEX i ON t (n) ONLINE NOWAIT WITH (max_rows_per_second = 1)",
                path("a"));
        assertTrue(csv(dump(new StringWriter(), path("a")) + "SHOW INDEXES", path("b"))
                .contains("i,t,building"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"copy", "it's, a copy"})
    void backupIsUsableDatabase(String name) {
        csv("CREATE TABLE t (n int); INSERT INTO t VALUES (7)", path("a"));
        assertEquals(0, tarn("backup", path("a"), path(name)));
        assertEquals(1, tarn("backup", path("a"), path(name)), "the directory is not empty");
        assertEquals(0, tarn("check", path(name)));
        assertEquals("n\n7\n", csv("TABLE t", path(name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", ""})
    void toolsDoNotCreateDatabase(String name) throws IOException {
        assertEquals(1, tarn("dump", path(name), "-o", path("out.sql")));
        assertEquals(1, tarn("backup", path(name), path("copy")));
        assertEquals(2, tarn("check", path(name)));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(), files.toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell", "dump", "backup", "check"})
    void acceptsHelpAndVersion(String command) {
        assertEquals(0, tarn(command, "--help"));
        assertEquals(0, tarn(command, "--version"));
    }

    @Test
    void dumpReloadsInAnotherTimeZone() {
        csv("""
                SET TIME ZONE 'Asia/Tokyo';
                CREATE TABLE t (at timestamptz DEFAULT '2020-01-01' CHECK (at = '2020-01-01'));
                CREATE VIEW v AS SELECT at, '2020-01-01' AS label FROM t WHERE at = ANY ('{2020-01-01}');
                INSERT INTO t DEFAULT VALUES
                """, path("a"));
        assertEquals(
                "at,label\n" + "2019-12-31 15:00:00+00,2020-01-01\n".repeat(2),
                csv("SET TIME ZONE 'UTC';" + dump(new StringWriter(), path("a"))
                        + "INSERT INTO t DEFAULT VALUES; TABLE v"));
    }
}
