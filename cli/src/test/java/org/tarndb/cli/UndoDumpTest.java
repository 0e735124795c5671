package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.cli.support.Commands;

/** Tests that an undo restores the output of {@code tarn dump}, and that its own undo repeats the migration. */
class UndoDumpTest {
    private static final Path CASES = Path.of("../jdbc-driver/src/test/resources/undo");
    private static final String DATABASE = "mem:undo-dump";

    static List<String> migrations() throws IOException {
        return Files.readAllLines(CASES.resolve("migrations.sql")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("--"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("migrations")
    void restoresDump(String migration) {
        try {
            ShellRun.output("", DATABASE, "-f", CASES.resolve("schema.sql").toString());
            String before = dump();
            run("SET online_ddl = prefer; SET online_dml = on; BEGIN; " + migration + "; COMMIT");
            String after = dump();
            assertNotEquals(before, after);
            assertUndoGives(before);
            assertUndoGives(after);
        } finally {
            run("SHUTDOWN");
        }
    }

    private static void run(String sql) {
        ShellRun run = ShellRun.of(sql, DATABASE);
        assertEquals(0, run.exitCode(), run.err());
    }

    private static void assertUndoGives(String expected) {
        ShellRun undo = ShellRun.ofUndo(DATABASE, "--apply");
        assertEquals(0, undo.exitCode(), undo.err() + undo.out());
        assertEquals(expected, dump(), undo.out());
    }

    private static String dump() {
        StringWriter out = new StringWriter();
        assertEquals(0, Commands.create(new DumpCommand(out)).execute(DATABASE));
        return out.toString();
    }
}
