package org.tarndb.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.TerminalSession;

/** Tests of the shell together with the snapshots extension. */
@DisabledOnOs(OS.WINDOWS)
class ShellTranscriptTest {
    @TempDir
    Path directory;

    @Test
    void reproducesGuideTranscript() throws Exception {
        Files.copy(
                Path.of("orders.csv"),
                Files.createDirectory(directory.resolve("examples")).resolve("orders.csv"));
        List<String> steps = List.of(DocumentationTest.blocks("docs/guide/shell.md", "console")
                .get(1)
                .split("tarn=> ", -1));
        assertEquals("$ ./tarn shell\n", steps.get(0));
        try (TerminalSession shell = new TerminalSession(directory)) {
            for (String step : steps.subList(1, steps.size())) {
                String[] inputAndOutput = step.split("\n", 2);
                assertEquals(normalize(inputAndOutput[1]), normalize(shell.run(inputAndOutput[0])));
            }
        }
    }

    /** Removes the working directory, the column widths that depend on it, and the size of the published files. */
    private static String normalize(String output) {
        return output.strip().replaceAll("\\S+(/lake/.*│) +\\d+", "$1").replaceAll("([ ─])\\1+", "$1");
    }

    @Test
    void dumpScriptRecreatesPausedPublication() throws SQLException {
        List<String> script = scriptAfter(List.of(
                "CREATE TABLE a (n int)",
                "CREATE TABLE b (n int)",
                "BEGIN",
                "CREATE PUBLICATION p FOR TABLE a, b TO '" + directory + "' EVERY INTERVAL '90' SECOND"
                        + " RETAIN 3 VERSIONS AND INTERVAL '2' DAY WITH (\"sort_by.a\" = 'n')",
                "ALTER PUBLICATION p PAUSE",
                "COMMIT",
                "DROP TABLE b CASCADE"));
        assertLinesMatch(
                List.of(
                        ">> table >>",
                        "BEGIN;",
                        "CREATE PUBLICATION p FOR TABLE public.a TO '.*/a' EVERY INTERVAL '00:01:30' RETAIN 3 VERSIONS AND INTERVAL '48:00:00' WITH .*",
                        "ALTER PUBLICATION p PAUSE;",
                        "COMMIT;"),
                script);
        assertEquals(script, scriptAfter(script));
    }

    private static List<String> scriptAfter(List<String> statements) throws SQLException {
        List<String> script = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=*");
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
            for (ResultSet rows = statement.executeQuery("SHOW CREATE DATABASE"); rows.next(); ) {
                script.add(rows.getString(1));
            }
        }
        script.removeIf(sql -> sql.startsWith("COPY"));
        return script;
    }
}
