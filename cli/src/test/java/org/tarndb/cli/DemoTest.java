package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;

/**
 * End-to-end tests of {@code tarn demo}. They run with {@code --seconds=0} and do not depend on speed: each phase
 * waits for a write, and each writer starts with one duplicate of each kind.
 */
class DemoTest {
    @TempDir
    Path directory;

    private String output = "";

    private void run(int expectedExitCode, List<String> args) {
        StringWriter buffer = new StringWriter();
        PrintWriter out = new PrintWriter(buffer, true);
        int exitCode =
                Commands.create(new TarnCommand()).setOut(out).setErr(out).execute(args.toArray(String[]::new));
        output = buffer.toString();
        assertEquals(expectedExitCode, exitCode, output);
    }

    /** Runs the demo on 1,500 rows, checks that it succeeds, and returns the builds from its JSON report. */
    private JsonNode runDemo(String... options) throws IOException {
        Path json = directory.resolve("results.json");
        List<String> args = new ArrayList<>(List.of("demo", "--scale=0.001", "--seconds=0", "--json=" + json));
        args.addAll(List.of(options));
        run(0, args);
        assertTrue(output.contains("OK: no write was lost"), output);
        JsonNode builds = new ObjectMapper().readTree(json.toFile()).get("builds");
        builds.forEach(build -> assertTrue(build.get("verified").asBoolean()));
        return builds;
    }

    @Test
    void buildsIndexesInMemory() throws IOException {
        assertCompleteReport(runDemo(), 2);
    }

    @Test
    void supportsUnlimitedRate() throws IOException {
        assertCompleteReport(runDemo("--rate=0"), 2);
    }

    @Test
    void outputIsPlainTextAndSummaryFitsOneScreen() throws IOException {
        runDemo();
        assertTrue(output.lines().allMatch(line -> line.matches("\\p{Print}{0,80}")), output);
        assertTrue(output.substring(output.indexOf("Write latency")).lines().count() < 24, output);
    }

    @Test
    @Tag("slow")
    void runsTwiceInSameDirectory() throws IOException {
        for (int i = 0; i < 2; i++) {
            assertCompleteReport(runDemo("--url=jdbc:tarn:" + directory.resolve("db"), "--writers=3", "--rate=100"), 3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"20%", "0.2"})
    @Tag("slow")
    void committedDuplicatesFailUniqueBuild(String fraction) throws IOException {
        JsonNode builds = runDemo("--duplicates=" + fraction);
        assertEquals(6, builds.size());
        assertTrue(output.contains("duplicate key (expected)"), output);
        for (int i = 0; i < builds.size(); i++) {
            JsonNode build = builds.get(i);
            assertEquals(i == 0, build.get("expected_failure").asBoolean());
            assertEquals(i == 0, build.get("duplicates_committed").asLong() > 0);
            // Build 1 creates the unique index. After that, no duplicate is accepted even temporarily.
            assertEquals(i == 1, build.get("duplicates_rolled_back").asLong() > 0);
            assertTrue(build.get("expected_duplicates").asLong() > 0);
        }
    }

    @Test
    @Tag("slow")
    void survivesJournalFailures() throws IOException {
        JsonNode builds = runDemo("--sync-failures=3", "--url=jdbc:tarn:mem:failures;lock_timeout=60s");
        assertEquals(5, builds.size());
        for (JsonNode build : builds) {
            int failures = build.get("journal_failures").asInt();
            assertTrue(failures >= 1 && failures <= 3, build::toString);
        }
    }

    @Test
    @Tag("slow")
    void runsOnLsmEngine() throws IOException {
        runDemo("--engine=lsm");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--engine=lsm", "--rate=0", "--sync-failures=3 --url=jdbc:tarn:mem:migrate"})
    void migratesUnderLoad(String option) throws IOException {
        assertEquals(
                List.of("migration"),
                runDemo(("migrate " + option).split(" ", -1)).findValuesAsText("index"));
        assertTrue(output.lines().allMatch(line -> line.matches("\\p{Print}{0,80}")), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--engine=lsm", "--engine=memory --rate=0"})
    @Tag("slow")
    void undoesMigrationUnderLoadAfterRestart(String option) throws IOException {
        assertEquals(
                List.of("migration", "undo"),
                runDemo(("undo " + option).split(" ", -1)).findValuesAsText("index"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"migrate", "undo"})
    @Tag("slow")
    void failsIfMigratedRowDiffersFromLedger(String scenario) {
        run(1, List.of("demo", scenario, "--scale=0.001", "--seconds=0", "--tamper"));
        assertTrue(output.contains("PROBLEM  order 34 has values"), output);
    }

    @Test
    @Tag("slow")
    void resumesBuildAfterCrash() throws IOException {
        runDemo("--crash");
        assertTrue(output.contains("writes were acknowledged before the crash"), output);
        assertTrue(output.contains("The build resumed automatically."), output);
    }

    @Test
    void failsIfDatabaseCannotBeOpened() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "not a directory");
        run(1, List.of("demo", "--scale=0.001", "--url=jdbc:tarn:" + file));
        assertTrue(output.contains("tarn demo: SQLSTATE") && output.contains(file.toString()), output);
    }

    @ParameterizedTest
    @CsvSource({
        "--help, Usage: tarn",
        "demo --help, --scale",
        "check -h, DIRECTORY",
        "demo --version, tarn 0.",
        "check -V, tarn 0."
    })
    void printsHelpAndVersion(String args, String expectedText) {
        run(0, List.of(args.split(" ", -1)));
        assertTrue(output.contains(expectedText), output);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--unknown",
                "--scale",
                "--scale x",
                "--scale 0",
                "--scale NaN",
                "--scale 1000",
                "--writers 0",
                "--writers 1.5",
                "--seconds -1",
                "--rate -5",
                "--engine vinyl",
                "--duplicates 5",
                "--duplicates 91%",
                "--duplicates -1%",
                "--duplicates %",
                "--duplicates NaN",
                "--url jdbc:h2:mem:",
                "--crash --url jdbc:tarn:mem:",
                "--crash --sync-failures 1",
                "migrate --crash",
                "undo --crash",
                "undo --console",
                "undo --sync-failures 1",
                "undo --url jdbc:tarn:mem:",
                "--console --crash",
                "upgrade",
                "--sync-failures x",
                "--sync-failures -1",
                "--sync-failures 51%",
                "--sync-failures 1 --url jdbc:tarn:/tmp/x",
                "--json .",
                "--json /missing/directory/x.json"
            })
    void rejectsInvalidOptions(String options) {
        run(2, List.of(("demo " + options).split(" ", -1)));
        assertTrue(output.contains("tarn demo --help"), output);
    }

    private static void assertCompleteReport(JsonNode builds, int writers) {
        assertEquals(
                List.of("orders_reference", "orders_customer", "orders_open", "orders_lower", "orders_text"),
                builds.findValuesAsText("index"));
        assertTrue(builds.get(0).get("unique").asBoolean());
        for (JsonNode build : builds) {
            assertEquals(1_500, build.get("rows").asInt());
            assertEquals(writers, build.get("writers").asInt());
            assertEquals(0, build.get("unexpected_errors").asInt());
            assertTrue(build.get("build_ms").asDouble() > 0);
            assertTrue(build.get("expected_duplicates").asLong() > 0);
            for (JsonNode phase : List.of(build.get("before"), build.get("after"))) {
                assertTrue(phase.get("ops_per_s").asDouble() > 0);
                assertTrue(phase.get("p50_us").asDouble() > 0);
                assertTrue(phase.get("p99_us").asDouble() >= phase.get("p50_us").asDouble());
                assertTrue(phase.get("max_us").asDouble() >= phase.get("p99_us").asDouble());
            }
            List<String> fields = new ArrayList<>();
            build.get("during").fieldNames().forEachRemaining(fields::add);
            assertEquals(List.of("ops_per_s", "p50_us", "p99_us", "p999_us", "max_us"), fields);
        }
    }
}
