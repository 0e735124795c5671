package org.tarndb.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.cli.ShellRun.csv;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the shell's import command. */
class CsvImportTest {
    @TempDir
    Path directory;

    private String importOf(String content) throws IOException {
        return importOf(content.getBytes(UTF_8), "");
    }

    private String importOf(byte[] content, String options) throws IOException {
        return "\\import '" + Files.write(directory.resolve("in.csv"), content) + "' t " + options + "\n";
    }

    private static void assertFails(String script, String problem, int line) {
        ShellRun run = ShellRun.of(script);
        assertEquals(1, run.exitCode());
        assertTrue(
                run.err().contains(problem)
                        && run.err().contains("line " + line)
                        && run.err().matches("(?si).*hint: .*"),
                run.err());
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "12E3",
                "7e10",
                "007",
                "+1",
                "-0.0",
                "1.10",
                "1.",
                " 1",
                "1 ",
                "NaN",
                "f",
                "12:30",
                "0x1F",
                "1_000",
                "123456789012345678901234567890",
                "01/02/2024",
                "\\.",
                "NULL",
                "\uD83D\uDFFF"
            })
    void keepsValue(String value) throws IOException {
        assertEquals(
                "count\n1\n",
                csv(importOf("v\n" + value + "\n") + "SELECT count(*) FROM t WHERE v::text = '" + value + "'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delimiter=';'", "delimiter=;", "'delimiter=;' encoding=utf8"})
    void asksForAmbiguousDelimiter(String option) throws IOException {
        String content = "Name;Preis, netto\nTee;3,50\n";
        assertFails(importOf(content), "delimiter=',' or delimiter=';'", 1);
        assertFails(importOf(content + "Zimt;4,20;x\n"), "ambiguous", 1);
        assertEquals("name,preis_netto\nTee,\"3,50\"\n", csv(importOf(content.getBytes(UTF_8), option) + "TABLE t"));
    }

    @Test
    void rulesOutDelimiterThatFitsNoRow() throws IOException {
        assertEquals("name,a_b_c\nTee,3\n", csv(importOf("Name;a, b, c\r\nTee;3\r\n") + "TABLE t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10:00:00 Jan 2 2020", "10:00 2020-01-02", "10:00 AM 02-Jan-2020", "2020-01-02 10:00 AM"})
    void acceptsTimestampWithoutZone(String value) throws IOException {
        assertEquals(
                "v\n2020-01-02 10:00:00\n",
                csv("CREATE TABLE t (v timestamp);\n" + importOf("v\n" + value + "\n") + "TABLE t"));
    }

    @Test
    void keepsQuoteInUnquotedField() throws IOException {
        assertEquals(
                "b\n5' pipe\n6' pipe\n",
                csv(importOf("a,b\n1,5\" pipe\n2,6\" pipe\n") + "SELECT replace(b, '\"', '''') b FROM t"));
        assertEquals("a,b\n1,\"5\"\" pipe\"\n", csv(importOf("\"a\",b\n1,\"5\"\" pipe\"\n") + "TABLE t"));
    }

    @Test
    void keepsEmptyValueThatTypeAccepts() throws IOException {
        assertEquals(
                "a,b,c\n\"\",\\x,\n",
                csv("CREATE TABLE t (a name, b bytea, c int);\n" + importOf("a,b,c\n\"\",\"\",\"\"\n") + "TABLE t"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timestamp|2020-01-01 12:00:00 PST",
                "timestamp|2020-01-01 01:00 PM +02",
                "date|20200101T123000",
                "numeric(5,2)|1_0.239",
                "money|12.3456",
                "money|$12.3456"
            })
    void rejectsLossInOtherNotations(String typeAndValue) throws IOException {
        String[] parts = typeAndValue.split("\\|");
        assertFails("CREATE TABLE t (v " + parts[0] + ");\n" + importOf("v\n" + parts[1] + "\n"), "exactly", 2);
    }

    @Test
    void loadsEmptyMoneyAsNull() throws IOException {
        assertEquals(
                "count\n0\n",
                csv("CREATE TABLE t (id int, m money);\n" + importOf("id,m\n1,\"\"\n") + "SELECT count(m) FROM t"));
    }

    @Test
    void exportQuotesEndOfDataMarker() {
        assertEquals("v\n\"\\.\"\n", csv("SELECT '\\.' AS v"));
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,",
        "UTF-16LE,encoding=UTF-16",
        "UTF-16BE,encoding=UTF-16",
        "UTF-16LE,",
        "UTF-16BE,",
        "UTF-32LE,",
        "UTF-32LE,encoding=UTF-32",
        "windows-1252,encoding=WIN1252",
        "UTF-16LE,encoding=UTF-16LE"
    })
    void loadsEncodingsAndGzip(String encoding, @Nullable String option) throws IOException {
        byte[] content = ((encoding.startsWith("UTF") ? "\uFEFF" : "") + "\"Preis,\r\nnetto\";Größe\r\n3 €;1\r\n\r\n")
                .getBytes(encoding);
        String options = option == null ? "" : option;
        String expected = "preis_netto,größe\n3 €,1\n";
        assertEquals(expected, csv(importOf(content, options) + "TABLE t"));
        assertEquals(expected, csv(importOf(gzip(content), options + " compression=gzip") + "TABLE t"));
        Path named = Files.write(directory.resolve("in.CSV.GZ"), gzip(content));
        assertEquals(expected, csv("\\import '" + named + "' t " + options + "\nTABLE t"));
        assertTrue(ShellRun.of(importOf(gzip(content), "")).err().contains("compression=gzip"));
    }

    @Test
    void rejectsFileInAnotherEncoding() throws IOException {
        String rows = "a,b\r\n" + "1,2\r\n".repeat(5000) + "3,ä";
        for (byte[] file : List.of(rows.getBytes(ISO_8859_1), ("ä" + rows).getBytes(UTF_16LE))) {
            ShellRun run = ShellRun.of(importOf(file, ""));
            assertEquals(1, run.exitCode());
            assertTrue(run.err().contains("not valid UTF-8") && run.err().contains("encoding="), run.err());
        }
    }

    @Test
    void errorsGiveLineAndHint() throws IOException {
        assertFails(importOf("a,b\n1,2".getBytes(UTF_16LE), ""), "encoding=", 1);
        assertFails(importOf(Arrays.copyOf(gzip("a,b\n1,2".getBytes(UTF_8)), 12), "compression=gzip"), "gzip", 1);
        assertFails(importOf("\"a\nb\",c\n1,2\n1,2,3\n"), "extra data", 4);
        assertFails(importOf("a,b\n1,2\n\"3,4\n5,6\n"), "invalid CSV", 3);
        assertFails(importOf("a,b\n1,2\n\"3\"x,4\n"), "invalid CSV", 3);
        assertFails(importOf("\n\n"), "empty", 1);
        assertFails("CREATE TABLE t (a int);\n" + importOf("a\n1\nx\n"), "integer", 3);
        assertFails("CREATE TABLE t (a int);\n" + importOf("b\n1\n"), "\"b\"", 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            numeric(5,2)   | 1.500                    | 1.505
            numeric(5)     | 12.0                     | 12.5
            date           | 2024-01-01 00:00:00+01   | 2024-01-01 00:30
            timestamp      | 2024-01-01 10:00:00.5    | 2024-01-01 10:00+02
            timestamptz(0) | 2024-01-01 10:00:00.0+02 | 2024-01-01 10:00:00.5+02
            numeric(5,2)[] | {1.25}                   | {1.255}
            float8         | 9007199254740992         | 9007199254740993
            real           | 0.1                      | 16777217
            interval day   | 1 day                    | 1 day 02:00
            interval(0)    | 00:00:01                 | 00:00:01.5
            """)
    void rejectsValueThatColumnWouldChange(String type, String exact, String inexact) throws IOException {
        assertFails("CREATE TABLE t (a " + type + ");\n" + importOf("a\n" + exact + "\n" + inexact), "exactly", 3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1;-9223372036854775808;;""               | bigint
            1;9223372036854775808                    | numeric
            1;2.50;-0.5;1.10                         | numeric
            12E3;4471;7e10                           | text
            1;.5                                     | text
            1;-0                                     | text
            1; 2                                     | text
            f;t                                      | text
            10:00                                    | text
            1;007                                    | text
            +4912345                                 | text
            true;FALSE                               | boolean
            true;1                                   | text
            2024-02-29                               | date
            2023-02-29                               | text
            2024-01-01;2024-01-01T10:00              | text
            2024-01-01 09:00;2024-01-01T10:00        | timestamp without time zone
            2024-01-01 10:00Z;2024-01-01 10:00+02:00 | timestamp with time zone
            2024-01-01 10:00Z;2024-01-01 10:00       | text
            10:00:00;23:59:59.5                      | time without time zone
            0b5e0f6e-0000-0000-0000-000000000000     | uuid
            ;                                        | text
            """)
    void infersType(String values, String type) throws IOException {
        String description = csv(importOf("v,k\n" + values.replace(";", ",1\n") + ",1\n") + "DESCRIBE t");
        assertTrue(description.contains("\nv," + type + ","), description);
    }

    @Test
    void infersFromAllRows() throws IOException {
        assertEquals("max\nx\n", csv(importOf("v\n" + "1\n".repeat(30_000) + "x") + "SELECT max(v) FROM t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t", "|"})
    void detectsDelimiterAndSimplifiesHeadings(String delimiter) throws IOException {
        String content = "\uFEFF\"Order, ID\"~order~~Größe~größe\r\n1~\"a\nb\"~~\"\"~5\r\n\r\n".replace("~", delimiter);
        assertEquals("order_id,order,column3,größe,größe_2\n1,\"a\nb\",,\"\",5\n", csv(importOf(content) + "TABLE t"));
    }

    @Test
    void appendsByColumnName() throws IOException {
        assertEquals(
                "a,B,c\n2,1,3\n",
                csv("CREATE TABLE t (a int, \"B\" text, c int DEFAULT 3);\n" + importOf("B,A\n1,2") + "TABLE t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "BEGIN;"})
    void badRowLeavesNoTable(String begin) throws IOException {
        ShellRun run = ShellRun.of(
                begin + "CREATE TABLE kept (a int);\n" + importOf("a,b\n1,2\n3\n") + "\\dt",
                "--continue-on-error",
                "--format=csv");
        assertEquals("schema,name,type\npublic,kept,table\n", run.out());
        assertTrue(run.err().contains("line 3") && run.err().contains("\"b\""), run.err());
    }

    @Test
    void failureAbortsTransactionOfScript() throws IOException {
        ShellRun run = ShellRun.of(
                "BEGIN; CREATE TABLE other (a int);\n" + importOf("a,b\n1,2\n3\n") + "COMMIT; SHOW TABLES",
                "--continue-on-error",
                "--format=csv");
        assertEquals("schema,name,type\n", run.out());
    }

    @Test
    void joinsOpenTransaction() throws IOException {
        assertEquals("schema,name,type\n", csv("BEGIN;\n" + importOf("a\n1") + "ROLLBACK; SHOW TABLES"));
    }

    @Test
    void joinsTransactionAfterMistypedCommit() throws IOException {
        ShellRun run = ShellRun.of(
                "BEGIN; COMMIT now;\n" + importOf("a\n1") + "\\dt\nROLLBACK; SHOW TABLES",
                "--continue-on-error",
                "--format=csv");
        assertEquals("schema,name,type\npublic,t,table\nschema,name,type\n", run.out());
    }
}
