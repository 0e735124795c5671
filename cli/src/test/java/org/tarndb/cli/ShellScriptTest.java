package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.cli.ShellRun.csv;
import static org.tarndb.cli.ShellRun.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the shell with redirected input and output. */
class ShellScriptTest {
    private static final String QUERY = "SELECT * FROM (VALUES (1.5, E'a|\"\\n湖'), (20, ''), (NULL, NULL)) v (n, s)";

    @TempDir
    Path directory;

    @Test
    void printsEachFormat() {
        assertEquals("""
                 n    | s
                ------+------
                  1.5 | a|"
                      | 湖
                   20 |
                 NULL | NULL

                """, output(QUERY));
        assertEquals("n,s\n1.5,\"a|\"\"\n湖\"\n20,\"\"\n,\n", csv(QUERY));
        assertEquals("""
                [
                  {"n": 1.5, "s": "a|\\"\\n湖"},
                  {"n": 20, "s": ""},
                  {"n": null, "s": null}
                ]
                """, output(QUERY, "--format=json"));
        assertEquals("""
                | n | s |
                |--:|---|
                | 1.5 | a\\|"<br>湖 |
                | 20 |  |
                | *NULL* | *NULL* |

                """, output(QUERY, "--format=markdown"));
        assertEquals("-[ RECORD 1 ]\n a  | 1\n bb | x\n\na,bb\n1,x\n", csv("\\x\nSELECT 1 a, 'x' bb;\n\\x\n\\g"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            INSERT INTO t VALUES (3)            | 1
            SELECT 1 / 0                        | 1
            DO 'BEGIN DELETE FROM t; END'       | 1
            BEGIN                               | 1
            BEGIN ISOLATION LEVEL READ COMMITTED | 1
            COMMIT                              | 2
            CREATE INDEX ON t (id) ONLINE       | 2
            REINDEX SCHEMA public               | 2
            DO 'BEGIN COMMIT; END'              | 2
            """)
    void failedCommandOptionCommitsOnlyWhatAStatementRequires(String statement, int rows) {
        String database = directory.toString();
        output("", database, "-c", "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)");
        ShellRun run = ShellRun.of(
                "",
                database,
                "-c",
                "INSERT INTO t VALUES (2); " + statement + "; INSERT INTO t VALUES (4); SELECT 1 / 0");
        assertEquals(1, run.exitCode());
        assertTrue(run.err().contains("22012"), run.err());
        assertEquals("count\n" + rows + "\n", csv("SELECT count(*) FROM t", database));
    }

    @Test
    void reportsFailedCommitOfCommandOption() {
        ShellRun run = ShellRun.of(
                "", "-c", "CREATE TABLE t (id int UNIQUE INITIALLY DEFERRED); INSERT INTO t VALUES (1), (1)");
        assertEquals(1, run.exitCode());
        assertTrue(run.err().contains("23505"), run.err());
    }

    @Test
    void keepsJsonTypes() {
        assertEquals("""
                [
                  {"a": true, "b": "NaN", "c": [1, null], "d": {"k": 1}}
                ]
                []
                """, output("""
                \\format json
                SELECT true a, 'NaN'::float8 b, '{1,NULL}'::int[] c, '{"k":1}'::jsonb d;
                SELECT 1 WHERE false
                """));
    }

    @Test
    void escapesControlCharacters() {
        assertTrue(output("SELECT chr(27) || '[2J'").contains("\\x1B[2J"));
    }

    @Test
    void neverTruncatesLaterRows() {
        assertTrue(output("SELECT * FROM generate_series(1, 10000) n").endsWith("  9999\n 10000\n\n"));
    }

    @Test
    void splitsOnlyOutsideQuotesAndComments() {
        assertEquals("a\n\";\r\n\\q\"\n;\n\"';\n\"\nc\n';\n", csv("""
                ;; /* ; \\q
                /* ; */ */ SELECT ';\r
                \\q' a; SELECT $x$';
                $x$ ";" -- ; \\q
                ; SELECT E'\\';' c; \\q
                SELECT 4;
                """));
    }

    @Test
    void reportsFileLineAndCaret() throws IOException {
        Path file = Files.writeString(directory.resolve("a b.sql"), "-- note\n\nSELECT 1,\n\t'湖', nope;\n\\echo inner");
        assertEquals(new ShellRun(1, "", file + """
                :4: ERROR: column "nope" does not exist (SQLSTATE 42703)
                LINE 4:  '湖', nope
                               ^
                """), ShellRun.of("\\i '" + file + "'\n\\echo outer"));
    }

    @Test
    void shortensLongLineAroundCaret() {
        List<String> lines = ShellRun.of("SELECT " + "1, ".repeat(99) + "nope" + ", 1".repeat(99))
                .err()
                .lines()
                .toList();
        assertTrue(lines.get(1).length() <= 120);
        assertEquals(lines.get(1).indexOf("nope"), lines.get(2).indexOf('^'));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 1 / 0;",
                "\\nope",
                "\\i",
                "\\i missing.sql",
                "\\x maybe",
                "\\g",
                "SELECT 1 \\watch soon",
                "\\d missing",
                "\\format xml",
                "\\unrestrict k",
                "\\o missing/out",
                "\\import missing.csv t",
                "COPY missing FROM stdin;\n\\echo data\n\\."
            })
    void stopsAtFirstErrorUnlessToldToContinue(String failure) {
        ShellRun stopped = ShellRun.of(failure + "\n\\echo next");
        assertEquals(new ShellRun(1, "", stopped.err()), stopped);
        assertTrue(
                stopped.err().startsWith("<stdin>:1: ERROR: ") && !stopped.err().contains("Exception"), stopped.err());
        assertEquals(
                new ShellRun(1, "next\n", stopped.err()),
                ShellRun.of(failure + "\n\\echo next", "--continue-on-error"));
    }

    @Test
    void runsOptionsInOrder() throws IOException {
        Path file = Files.writeString(directory.resolve("f.sql"), "\\echo 2");
        assertEquals(
                "1\n2\n3\n4\n",
                output("\\echo 4", "-c", "\\echo 1", "-f", file.toString(), "-c", "\\echo 3", "-f", "-"));
    }

    @Test
    void rejectsEndlessInclusion() throws IOException {
        Path file = directory.resolve("f.sql");
        Files.writeString(file, "\\i '" + file + "'");
        assertTrue(ShellRun.of("", "-f", file.toString()).err().contains("nested too deeply"));
    }

    @Test
    void doesNotRunStatementWithInvalidEncoding() throws IOException {
        Path file =
                Files.write(directory.resolve("f.sql"), new byte[] {'S', 'E', 'L', 'E', 'C', 'T', ' ', '1', '\n', -1});
        assertEquals(
                new ShellRun(1, "", file + ":2: ERROR: the input is not valid UTF-8\n"),
                ShellRun.of("", "-f", file.toString(), "--continue-on-error"));
    }

    @Test
    void copiesThroughStandardStreams() {
        assertEquals(
                "1\tx\n",
                output("1,x\n", "-c", "CREATE TABLE t (a int, b text); COPY t FROM STDIN CSV; COPY t TO STDOUT"));
        ShellRun run = ShellRun.of(
                "CREATE TABLE t (a text);\r\nCOPY t FROM stdin; -- rows\r\n';\r\n\\N\r\n\\.\r\nTABLE t;\r\nnope;",
                "--format=csv");
        assertEquals("a\n';\n\n", run.out());
        assertTrue(run.err().startsWith("<stdin>:7: "), run.err());
    }

    @Test
    void doesNotReadCopyDataFromCommandOption() {
        assertEquals("a\nx\n", csv("x\n", "-c", "CREATE TABLE t (a text);\nCOPY t FROM STDIN;\nTABLE t;"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TO STDOUT (FORMAT binary)",
                "TO STDOUT BINARY",
                "TO STDOUT (ENCODING 'LATIN1')",
                "FROM STDIN (ENCODING 'WIN1252')"
            })
    void copiesOnlyUtf8Text(String rest) {
        ShellRun run = ShellRun.of(
                "x\n", "-c", "CREATE TABLE t AS SELECT 'é' a; COPY t TO STDOUT (ENCODING 'utf-8'); COPY t " + rest);
        assertEquals("é\n", run.out());
        assertTrue(run.err().contains("only UTF-8 text"), run.err());
    }

    @Test
    void quitEndsOnlyItsScript() throws IOException {
        Path file = Files.writeString(directory.resolve("quit.sql"), "\\echo 1\n\\q\n\\echo 2\n");
        assertEquals("1\n3\n", output("", "-f", file.toString(), "-c", "\\echo 3"));
    }

    @Test
    void scriptChoosesWhetherErrorsStopIt() {
        ShellRun run = ShellRun.of("\\set ON_ERROR_STOP off\nnope;\n\\set ON_ERROR_STOP on\n\\echo 1\nnope;\n\\echo 2");
        assertEquals("1\n", run.out());
        assertEquals(1, run.exitCode());
        assertTrue(ShellRun.of("\\set AUTOCOMMIT off").err().contains("usage"));
    }

    /** psql prints the same rows. */
    @Test
    void scriptCannotCommitAfterError() {
        ShellRun run = ShellRun.of("""
                CREATE TABLE t (a int);
                nope;
                BEGIN; INSERT INTO t VALUES (1); nope; INSERT INTO t VALUES (2); COPY t FROM stdin;
                data; ROLLBACK; DROP TABLE t;
                \\.
                commit;
                BEGIN; SAVEPOINT s; nope; ROLLBACK TO s; INSERT INTO t VALUES (3); COMMIT;
                TABLE t;""", "--continue-on-error", "--format", "csv");
        assertEquals("a\n3\n", run.out());
        assertTrue(run.err().contains("25P02"), run.err());
    }

    @Test
    void rejectsTruncatedCopyBlock() {
        ShellRun run = ShellRun.of("CREATE TABLE t (a int); COPY t FROM stdin;\n1\n2", directory.toString());
        assertTrue(run.err().contains("end-of-data marker"), run.err());
        assertEquals("a\n", csv("TABLE t", directory.toString()));
    }

    @Test
    void restrictsCommandsUntilKeyMatches() {
        assertEquals(
                "3\n",
                ShellRun.of(
                                "\\restrict k\n\\echo 1\n\\unrestrict j\n\\echo 2\n\\unrestrict k\n\\echo 3",
                                "--continue-on-error")
                        .out());
    }

    @Test
    void redirectsRepeatsAndTimes() throws IOException {
        Path file = directory.resolve("out.csv");
        ShellRun run =
                ShellRun.of("\\o '" + file + "'\nSELECT 1 a \\watch 0 2\n\\o\n\\timing\nSELECT 2 b", "--format=csv");
        assertEquals("a\n1\na\n1\n", Files.readString(file));
        assertEquals("b\n2\n", run.out());
        assertTrue(run.err().matches("Time: [\\d,.]+ ms\n"), run.err());
    }

    @Test
    void allowsAllLocationsUnlessUrlRestrictsThem() {
        String backup = "BACKUP TO '" + directory + "'";
        assertTrue(
                ShellRun.of(backup, "jdbc:tarn:mem:;allowed_locations=").err().contains("42501"));
        output(backup);
    }

    @Test
    void describesObjects() {
        assertEquals("""
                schema,name,type
                s,Other,table
                schema,name,table,state,definition
                public,t_pkey,t,active,PRIMARY KEY (id)
                public,t_name,t,active,UNIQUE (name DESC) WHERE id > 0
                 column | type                 | nullable | default | comment
                --------+----------------------+----------+---------+---------
                 id     | integer              | NO       | NULL    | NULL
                 name   | character varying(5) | YES      | 'x'     | NULL

                Indexes and constraints:
                    CONSTRAINT t_pkey PRIMARY KEY (id)
                    UNIQUE INDEX t_name ON public.t (name DESC) WHERE id > 0

                Triggers:
                    TRIGGER z BEFORE UPDATE ON public.t FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()
                    DISABLE TRIGGER z

                """, csv("""
                CREATE TABLE t (id int PRIMARY KEY, name varchar(5) DEFAULT 'x');
                CREATE UNIQUE INDEX t_name ON t (name DESC) WHERE id > 0 ONLINE;
                CREATE TRIGGER z BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
                ALTER TABLE t DISABLE TRIGGER z;
                CREATE SCHEMA s;
                CREATE TABLE s."Other" (a int);
                \\dt s.o*
                \\di
                \\format table
                \\d t
                """));
        assertTrue(output("\\d information_schema.tables").contains("table_type"));
    }

    @Test
    void listsRoutines() {
        assertEquals("""
                schema,name,type,arguments,result
                public,one,function,n integer,integer
                public,other,procedure,IN text,""
                """, csv("""
                CREATE FUNCTION one(n int) RETURNS int BEGIN ATOMIC
                    SELECT 0;
                    SELECT 1;
                END;
                CREATE PROCEDURE other(text) LANGUAGE sql AS '';
                CREATE FUNCTION two() RETURNS int RETURN 2;
                \\df o*
                """));
    }

    @Test
    void warnsAboutUncommittedChangesWithoutAutoCommit() {
        assertEquals(
                "WARNING: the open transaction was rolled back\n",
                ShellRun.of("SET autocommit = off; CREATE TABLE t (a int)").err());
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void readsTokensThatSpanManyLines() {
        String lines = "it''s;\n\\q\n".repeat(20_000);
        assertEquals(
                "a,b\n180000,200000\n",
                ShellRun.csv(
                        "/* /*" + lines + "*/\n*/ SELECT length('" + lines + "') a, length($x$" + lines + "$x$) b;"));
    }
}
