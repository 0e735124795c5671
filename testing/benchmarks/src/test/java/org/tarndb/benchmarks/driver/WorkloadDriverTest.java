package org.tarndb.benchmarks.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;

class WorkloadDriverTest {
    @TempDir
    Path directory;

    private final StringWriter output = new StringWriter();

    private int run(String... args) {
        List<String> allArgs = new ArrayList<>(List.of("--scale=0.001", "--seconds=0", "--warmups=0"));
        allArgs.addAll(List.of(args));
        PrintWriter out = new PrintWriter(output, true);
        return Commands.create(new WorkloadDriver()).setOut(out).setErr(out).execute(allArgs.toArray(String[]::new));
    }

    @Test
    @Tag("slow")
    void measuresStartOfContainers() {
        assertEquals(0, run("container", "--runs=1"), output::toString);
        assertTrue(output.toString().matches("(?s).*\\n +2 +\\d+\\.\\d +\\d+\\.\\d\\R.*"), output::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "tarn_blocking, Tarn (blocking), 6",
        "h2, H2, 3",
        "hsqldb, HSQLDB, 3",
        "derby, Derby, 3",
        "sqlite, SQLite, 5"
    })
    @Tag("slow")
    void runsWorkloadOnEachEngine(String engine, String label, int buildCount) throws IOException {
        Path json = directory.resolve("results.json");
        assertEquals(0, run("--engine=" + engine, "--duplicates=10%", "--json=" + json), output::toString);

        JsonNode builds = new ObjectMapper().readTree(json.toFile()).get("builds");
        assertEquals(Collections.nCopies(buildCount, label), builds.findValuesAsText("database"));
        builds.forEach(build -> assertTrue(build.get("verified").asBoolean()));
        assertTrue(builds.get(0).get("expected_failure").asBoolean());
        assertTrue(builds.get(2).get("expected_duplicates").asLong() > 0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--engine=derby,h2 --on-disk",
                "--operation=checkpoint --on-disk",
                "--operation=publish",
                "--operation=migration --engine=tarn,tarn_blocking,h2,sqlite",
                "--writers=0"
            })
    @Tag("slow")
    void supportsOptions(String args) {
        assertEquals(0, run(args.split(" ", -1)), output::toString);
    }

    @Test
    @Tag("slow")
    void writesPlot() throws IOException {
        Path plot = directory.resolve("latency.png");
        assertEquals(0, run("--engine=tarn,tarn_blocking", "--index=unique", "--plot=" + plot), output::toString);
        assertEquals(1400, ImageIO.read(plot.toFile()).getWidth());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--engine=oracle", "--plot=.", "--operation=checkpoint", "--operation=publish --engine=h2"})
    void rejectsInvalidOptions(String args) {
        assertEquals(2, run(args.split(" ", -1)), output::toString);
    }
}
