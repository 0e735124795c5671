package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.cli.ShellRun.csv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        return "\\import '" + Files.writeString(directory.resolve("in.csv"), content) + "' t\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1;-9223372036854775808;;""               | bigint
            1;9223372036854775808                    | numeric
            1;2.50;.5;1e-3                           | numeric
            1;007                                    | text
            +4912345                                 | text
            true;FALSE;t                             | boolean
            true;1                                   | text
            2024-02-29                               | date
            2023-02-29                               | text
            2024-01-01;2024-01-01T10:00              | timestamp without time zone
            2024-01-01 10:00Z;2024-01-01 10:00+02:00 | timestamp with time zone
            2024-01-01 10:00Z;2024-01-01 10:00       | text
            10:00;23:59:59.5                         | time without time zone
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
    void joinsOpenTransaction() throws IOException {
        assertEquals("schema,name,type\n", csv("BEGIN;\n" + importOf("a\n1") + "ROLLBACK; SHOW TABLES"));
    }

    @Test
    void joinsTransactionAfterMistypedCommit() throws IOException {
        ShellRun run = ShellRun.of(
                "BEGIN; COMMIT now;\n" + importOf("a\n1") + "TABLE t; ROLLBACK; SHOW TABLES",
                "--continue-on-error",
                "--format=csv");
        assertEquals("a\n1\nschema,name,type\n", run.out());
    }
}
