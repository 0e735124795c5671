package org.tarndb.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.cli.support.Commands;

@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandLogTest {
    @Test
    void shellLogsSlowStatementsAndFailedCheckpoints(@TempDir Path directory) throws Exception {
        Path database = directory.resolve("db");
        Path log = directory.resolve("log");
        List<String> command = Commands.javaCommand();
        command.addAll(List.of(TarnCommand.class.getName(), "shell", database + ";log_min_duration_statement=0"));
        Process shell = new ProcessBuilder(command).redirectError(log.toFile()).start();
        try (BufferedReader output = shell.inputReader(UTF_8)) {
            try (Writer input = shell.outputWriter(UTF_8)) {
                input.write("CREATE TABLE t AS SELECT 'SECRET' AS v; SELECT 1;\n");
                input.flush();
                output.readLine();
                Files.move(database.resolve("checkpoint"), directory.resolve("moved"));
                input.write("CHECKPOINT;\n");
            }
            assertEquals(1, shell.waitFor());
        } finally {
            shell.destroyForcibly();
        }
        String text = Files.readString(log);
        assertTrue(text.matches("(?s).*Z WARNING: duration: .* statement: CREATE TABLE t AS SELECT \\? AS v.*"), text);
        assertFalse(text.contains("SECRET"), text);
        assertTrue(text.contains("Z LOG: Checkpoint or compaction failed"), text);
    }
}
