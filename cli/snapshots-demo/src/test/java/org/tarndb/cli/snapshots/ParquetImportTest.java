package org.tarndb.cli.snapshots;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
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
    void rejectsNanosecondsThatCopyRounds() throws IOException {
        // DuckDB wrote this column t, with the timestamps 1969-12-31 23:59:59.1234566 and 2024-01-01 00:00:00.5.
        Path file = Files.write(
                directory.resolve("nanos.parquet"), Base64.getMimeDecoder().decode("""
            UEFSMRUAFSwVLCwVBBUAFQYVBgAAAgAAAAQBWALBy/////8AZTIfFxCmFxUCGSw1ABgNZHVja2RiX3NjaGVtYRUCABUEJQIYAXRsjBIc
            PAAAAAAAFgQZHBkcJgAcFQQZFQAZGAF0FQAWBBZOFk4mCDwYCABlMh8XEKYXGAhYAsHL/////xYAKAgAZTIfFxCmFxgIWALBy/////8R
            EQAZHBUAFQAVAgAAABZOFgQmCBZOACgoRHVja0RCIHZlcnNpb24gdjIuMC4wIChidWlsZCBkNTRjYmJlM2RmKRkcHAAAALcAAABQQVIx"""));
        String create = "CREATE TABLE t (t timestamp);\n";
        for (String before : List.of("", create)) {
            String output = run(before + "\\import '" + file + "' t");
            assertTrue(output.contains("cannot hold \"1969-12-31 23:59:59.123456600\" exactly"), output);
        }
        assertEquals(
                "t\n1969-12-31 23:59:59.123457\n2024-01-01 00:00:00.5\n",
                run(create + "COPY t FROM '" + file + "' (FORMAT parquet); TABLE t ORDER BY 1"));
    }

    @Test
    void explainsNumberThatFileCannotHold() {
        String output = run("COPY (SELECT 'NaN'::numeric(5,2) n) TO FILE (FORMAT parquet)");
        assertTrue(output.contains("cannot write NaN in column \"n\""), output);
    }

    @Test
    void rejectsValueThatColumnWouldChange() {
        String output = run("CREATE TABLE t (order_id int, price numeric(5,1), note text, sold date, xmin_ bytea);"
                + "\n\\import FILE t");
        assertTrue(output.contains("cannot hold \"1.25\" exactly"), output);
    }
}
