package org.tarndb.cli.snapshots;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.shell.ShellCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.StandardStreams;

/** Tests of the shell's Parquet import. This module has both the shell and the snapshots extension. */
class ParquetImportTest {
    @TempDir
    Path directory;

    /** Returns the output and errors of a script in which FILE is a Parquet file. */
    private String run(String script) {
        String text = """
                COPY (SELECT 1 "Order ID", 1.25::numeric(5,2) price, '' note, date '2024-03-04' sold, bytea 'a' xmin)
                TO FILE (FORMAT parquet);
                """ + script;
        byte[] input =
                text.replace("FILE", "'" + directory.resolve("a.parquet") + "'").getBytes(UTF_8);
        StringWriter out = new StringWriter();
        Commands.create(new ShellCommand(
                        new StandardStreams(new ByteArrayInputStream(input), out, new PrintWriter(out))))
                .execute("--format=csv");
        return out.toString();
    }

    @Test
    void createsTableWithDeclaredTypesAndAppends() {
        assertEquals("""
                order_id,price,note,sold,xmin_
                1,1.25,"",2024-03-04,\\x61
                1,1.25,"",2024-03-04,\\x61
                types
                "integer numeric(5,2) text date bytea"
                """, run("""
                \\import FILE t
                \\import FILE t
                TABLE t;
                SELECT string_agg(format_type(atttypid, atttypmod), ' ' ORDER BY attnum) types
                FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0"""));
    }

    @Test
    void rejectsIntegersAsIntervals() {
        String create = "COPY (SELECT 90000000::bigint a) TO FILE (FORMAT parquet); CREATE TABLE t (a interval);\n";
        for (String load : List.of("\\import FILE t", "COPY t FROM FILE (FORMAT parquet)")) {
            String output = run(create + load);
            assertTrue(output.contains("unit is unknown"), output);
        }
    }

    @Test
    void rejectsValueThatColumnWouldChange() {
        String output = run("CREATE TABLE t (order_id int, price numeric(5,1), note text, sold date, xmin_ bytea);"
                + "\n\\import FILE t");
        assertTrue(output.contains("cannot hold \"1.25\" exactly"), output);
    }
}
