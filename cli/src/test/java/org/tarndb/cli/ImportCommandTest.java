package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;

class ImportCommandTest {
    @TempDir
    Path directory;

    private final StringWriter output = new StringWriter();

    private String source(String script) throws SQLException {
        String file = directory.resolve("app.db").toString();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(script);
        }
        return file;
    }

    private int run(String source, String target) {
        PrintWriter writer = new PrintWriter(output, true);
        return Commands.create(new TarnCommand())
                .setOut(writer)
                .setErr(writer)
                .execute("import", source, directory.resolve(target).toString());
    }

    @Test
    void exitCodeTellsCompleteFromIncompleteAndFailed() throws SQLException {
        assertEquals(0, run(source("CREATE TABLE t (n INT); INSERT INTO t VALUES (1)"), "a"));
        String mixed = source("INSERT INTO t VALUES ('two')");
        assertEquals(1, run(mixed, "a"));
        assertEquals(3, run(mixed, "b"));
        assertTrue(
                output.toString().contains("column t.n: stored as text: the value 'two' does not fit bigint"),
                output::toString);
    }

    @Test
    @Tag("slow")
    void stoppedProcessLeavesNoDatabase() throws Exception {
        // The comparison of an endless view keeps the import running.
        String source = source("""
                CREATE TABLE t (n INT);
                CREATE VIEW v AS WITH RECURSIVE s(n) AS (SELECT 1 UNION ALL SELECT n FROM s) SELECT n FROM s""");
        Path target = directory.resolve("copy");
        Path staging = directory.resolve("copy.tarn-import");
        for (boolean kill : List.of(true, false)) {
            List<String> command = Commands.javaCommand();
            command.addAll(List.of(TarnCommand.class.getName(), "import", source, target.toString()));
            Process process = new ProcessBuilder(command).start();
            assertEquals(
                    "copied and verified table t: 0 rows", process.errorReader().readLine());
            assertTrue(
                    kill
                            ? process.toHandle().destroyForcibly()
                            : process.toHandle().destroy());
            process.waitFor();
            assertFalse(Files.exists(target));
            assertEquals(kill, Files.exists(staging));
        }
    }
}
