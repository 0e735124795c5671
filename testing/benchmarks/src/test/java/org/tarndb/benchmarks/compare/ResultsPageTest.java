package org.tarndb.benchmarks.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.benchmarks.driver.WorkloadDriver;
import org.tarndb.cli.support.Commands;
import picocli.CommandLine;

class ResultsPageTest {
    private static final String PAGE = """
            ```sh
            # then
            ./tarn bench compare --suite short \\
                --seconds 1
            ```

            | old short |
            | second row |

            Text.

            ```sh
            # then
            ./tarn bench compare --suite file
            ```

            | old file |
            """;

    @TempDir
    Path directory;

    private final PrintWriter out = new PrintWriter(new StringWriter());

    /** Returns a page after a successful run of a shell command, with the conditions of that run replaced by "now". */
    private String afterRun(String page, String command, String table) throws IOException {
        Path file = Files.writeString(directory.resolve("page.md"), page);
        String[] parts = command.split("\\./tarn bench", 2);
        Map<String, String> environment = new HashMap<>();
        if (!parts[0].isEmpty()) {
            String[] variable = parts[0].strip().split("=", 2);
            environment.put(variable[0], variable[1]);
        }
        List<CommandLine> commands = Commands.create(new WorkloadDriver())
                .setOut(out)
                .parseArgs(parts[1].strip().split("[\\s\\\\]+", -1))
                .asCommandLineList();
        new ResultsPage(file, commands.get(commands.size() - 1), environment).record(table);
        return Files.readString(file).replaceAll("# \\d{4}-.* cores, Java .*", "# now");
    }

    @Test
    void replacesOnlyTheTableOfTheCommand() throws IOException {
        assertEquals(
                PAGE.replaceFirst("then", "now").replace("| old short |\n| second row |", "| $1 |"),
                afterRun(PAGE, "./tarn bench compare --seconds=1 --suite SHORT --output out", "| $1 |\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./tarn bench compare --suite short",
                "./tarn bench compare --suite short --seconds 0.1",
                "./tarn bench compare --suite file --rows 1000",
                "./tarn bench compare --suite file --engine tarn",
                "TARN_JAVA_OPTS=-Xint ./tarn bench compare --suite file",
                "TARN_ENCRYPTION_KEY=5a ./tarn bench compare --suite file"
            })
    void ignoresRunWithOtherOptions(String command) throws IOException {
        assertEquals(PAGE, afterRun(PAGE, command, "| new |\n"));
    }

    @Test
    void everyCommandInTheManualRecordsItsTable() throws IOException {
        String page = Files.readString(Path.of("../../docs/internals/benchmarks.md"));
        List<String> commands = Pattern.compile("```sh\n# .*\n([^`]+)```")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
        for (String command : commands) {
            // The script adds this option.
            String run = command.replace("spring-boot", "spring-boot --class-path x");
            assertTrue(afterRun(page, run, "| new |\n").contains(command + "```\n\n| new |\n\n"), command);
        }
        for (Suite suite : Suite.values()) {
            String option = "(?is).*--suite " + suite + "\\b.*";
            assertTrue(commands.stream().anyMatch(command -> command.matches(option)), suite.name());
        }
    }

    @Test
    @Tag("slow")
    void recordsSuccessfulRunButNotFailedOne() throws Exception {
        String quick = "compare --suite online_ddl --rows 1000 --seconds 0.001";
        String failing = quick + " --jvm-option=-Xmx1k";
        String block = "```sh\n# then\n./tarn bench %s\n```\n\n| %s |\n\n";
        Path file = Files.writeString(
                directory.resolve("page.md"), block.formatted(quick, "old") + block.formatted(failing, "kept"));

        assertEquals(0, runInNewJvm(file, quick));
        assertEquals(1, runInNewJvm(file, failing));

        String page = Files.readString(file);
        assertTrue(page.contains(quick + "\n```\n\n| Workload |"), page);
        assertTrue(page.endsWith(block.formatted(failing, "kept")), page);
    }

    private int runInNewJvm(Path page, String arguments) throws IOException, InterruptedException {
        Object[] all = Stream.concat(Stream.of(arguments.split(" ", -1)), Stream.of("--output=" + directory))
                .toArray();
        Process process = Jvm.start(List.of("-Dtarn.bench.page=" + page), Jvm.CLASS_PATH, WorkloadDriver.class, all);
        process.getInputStream().readAllBytes();
        return process.waitFor();
    }
}
