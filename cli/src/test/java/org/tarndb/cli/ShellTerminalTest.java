package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the interactive shell in a pseudo-terminal. Each test covers several features, because it starts a JVM. */
@DisabledOnOs(OS.WINDOWS)
class ShellTerminalTest {
    private static final String CTRL_C = "\003";
    private static final String CTRL_D = "\004";
    private static final String CTRL_R = "\022";
    private static final String UP = "\033OA";

    @TempDir
    Path directory;

    private static void assertContains(String expected, String actual) {
        assertTrue(actual.contains(expected), actual);
    }

    @Test
    @Tag("slow")
    void editsCompletesAndRemembersStatements() throws Exception {
        try (TerminalSession shell = new TerminalSession(directory, "db")) {
            shell.type("CREATE TABLE lakes (\r");
            shell.expect("\\e\\[32mC");
            shell.expect("tarn->");
            assertEquals("CREATE TABLE\n", shell.run("\taltitude int, title text);"));
            shell.type("inser\tinto lak\tvalues (7, 'a!\\;\r");
            shell.expect("tarn'>");
            assertEquals("INSERT 1\n", shell.run("b');"));
            assertContains("a!\\;\n b\n", shell.run("SELE\ttit\tFROM public.l\tl WHERE l.alti\t= 7;"));
            assertContains("(1 row)", shell.run(UP));
            shell.type("SELECT * FROM lakes WHERE \t");
            shell.expect("altitude.*title");
            assertContains("(0 rows)", shell.run("false;"));
            assertEquals("Timing is off.\n", shell.run("\\tim\toff"));

            // Neither a command nor Ctrl-C may run an unfinished statement.
            assertContains("altitude", shell.run("DELETE FROM lakes\r\\d lakes"));
            assertEquals("DELETE 0\n", shell.run("WHERE altitude = 0;"));
            shell.type("DROP TABLE lakes\r");
            shell.expect("tarn->");
            shell.type(CTRL_C);
            shell.awaitPrompt();
            // The interrupt arrives asynchronously, so skip any further prompt that it causes.
            shell.type("SELECT 'ready' || 1;\r");
            shell.expect("ready1");
            shell.awaitPrompt();

            assertEquals("COPY 1\n", shell.run("\033[200~COPY lakes FROM stdin;\r8\tit's\r\\.\033[201~"));
            shell.run("COPY lakes FROM stdin;");
            shell.run("9\ttyped");
            assertEquals("COPY 1\n", shell.run("\\."));
            shell.run("COPY lakes FROM stdin;");
            shell.run("bad row");
            assertContains("ERROR", shell.run("\033[200~DROP TABLE lakes;\r\\.\033[201~"));
            shell.run("BEGIN;");
            shell.expect("tarn=\\*>");
            shell.type(CTRL_D);
            shell.expect("rolled back");
            assertEquals(0, shell.awaitExit());
        }
        try (TerminalSession shell = new TerminalSession(directory, "db")) {
            assertEquals("INSERT 1\n", shell.run(CTRL_R + "insert"));
            assertContains("(4 rows)", shell.run("SELECT * FROM lakes;"));
            shell.type("\\q\r");
            assertEquals(0, shell.awaitExit());
        }
        assertEquals(
                PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(directory.resolve(".tarn_history")));
    }

    @Test
    @Tag("slow")
    void fitsResultsToTerminal() throws Exception {
        try (TerminalSession shell = new TerminalSession(directory)) {
            shell.resize(30);
            assertEquals("""
                     a              │ b    │ c
                    ────────────────┼──────┼───
                     湖湖湖湖湖湖湖 │ NULL │
                    (1 row)

                    """, shell.run("SELECT repeat('湖', 7) a, NULL b, '' c;"));
            assertEquals("""
                     a                       │ b
                    ─────────────────────────┼───
                     湖湖湖湖湖湖湖湖湖湖湖 …│ 1
                     湖湖                    │
                    (1 row)

                    """, shell.run("SELECT repeat('湖', 13) a, 1 b;"));
            assertContains("[ RECORD 1 ]", shell.run("SELECT 1, 2, 3, 4, 5, 6;"));
            // The pager exits after four lines, which must stop this practically endless query.
            assertEquals(" n\n──────\n    1\n    2\n", shell.run("SELECT * FROM generate_series(1, 1000000000000) n;"));
        }
    }

    @Test
    @Tag("slow")
    void showsProgressAndCancelsWithCtrlC() throws Exception {
        try (TerminalSession shell = new TerminalSession(directory)) {
            shell.run("CREATE TABLE t AS SELECT * FROM generate_series(1, 20000) n;");
            shell.type("CREATE INDEX slow ON t (n) ONLINE WITH (max_rows_per_second = 400); DROP TABLE t;\r");
            shell.expect("\\[#*\\.+] +\\d+% +[\\d,]+ rows/s +ETA \\d+:\\d\\d +scanning slow");
            shell.type(CTRL_C);
            assertContains("57014", shell.awaitPrompt());
            assertContains("slow", shell.run("\\jobs"));

            shell.type("SELECT count(*) FROM t \\watch 0.01\r");
            shell.expect("(?s)20000.*20000");
            shell.type(CTRL_C);
            shell.awaitPrompt();
            assertEquals("CREATE INDEX\n", shell.run("CREATE INDEX fast ON t (n) ONLINE;"));
            shell.type("SHUTDOWN;\r");
            assertEquals(0, shell.awaitExit());
        }
    }
}
