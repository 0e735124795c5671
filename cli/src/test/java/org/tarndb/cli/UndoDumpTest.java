package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.cli.support.Commands;
import org.tarndb.storage.testkit.Sweep;

/**
 * Tests that an undo restores the output of {@code tarn dump}, and that its own undo repeats the migration. Only a sample
 * runs, unless {@code -Dmigrations} selects the migrations with a regular expression.
 */
class UndoDumpTest {
    private static final Path CASES = Path.of("../jdbc-driver/src/test/resources/undo");
    private static final String DATABASE = "mem:undo-dump";

    static List<String> migrations() throws IOException {
        List<String> all = Files.readAllLines(CASES.resolve("migrations.sql")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("--"))
                .filter(Pattern.compile(System.getProperty("migrations", "")).asPredicate())
                .toList();
        int stride = System.getProperty("migrations") == null ? Sweep.nightlyStride(8) : 1;
        return IntStream.iterate(0, i -> i < all.size(), i -> i + stride).mapToObj(all::get).toList();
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
        String actual = dump();
        assertEquals(statementsOnlyIn(expected, actual), statementsOnlyIn(actual, expected), undo.out());
    }

    /** Ignores the order of the statements, because a dump lists indexes and constraints in the order of their creation. */
    private static List<String> statementsOnlyIn(String dump, String other) {
        List<String> statements = new ArrayList<>(List.of(dump.split("\n\n", -1)));
        List.of(other.split("\n\n", -1)).forEach(statements::remove);
        return statements;
    }

    private static String dump() {
        StringWriter out = new StringWriter();
        assertEquals(0, Commands.create(new DumpCommand(out)).execute(DATABASE));
        return out.toString();
    }
}
