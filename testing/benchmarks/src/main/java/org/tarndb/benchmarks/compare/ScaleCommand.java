package org.tarndb.benchmarks.compare;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code tarn bench scale} command, which exercises a table many times larger than the heap. */
@Command(name = "scale", description = "Load, index, kill, recover, check and sort a table larger than the heap.")
public final class ScaleCommand extends BaseCommand {
    @Option(names = "--rows", paramLabel = "N", description = "Rows of about 100 bytes (default: 20000000).")
    int rows = 20_000_000;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Maximum heap of the database's JVM (default: 256m).")
    String heap = "256m";

    private final Comparison results = new Comparison();

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(rows >= 1_000, "--rows must be at least 1000");
        try (TemporaryDirectory directory = TemporaryDirectory.create();
                TemporaryDirectory empty = TemporaryDirectory.create()) {
            if (!runPhase("load", directory.path()) || !runPhase("recover", directory.path())) {
                return 1;
            }
            results.add(
                    Engine.TARN,
                    "Disk use with the index",
                    "MB",
                    Workloads.sizeOf(directory.path().toFile()) / 1e6);
            results.add(Engine.TARN, "JVM start to open", "ms", openMillis(directory.path()));
            results.add(Engine.TARN, "The same with an empty database", "ms", openMillis(empty.path()));
            console().println("%n%s", results.table());
            new ResultsPage(commandLine()).record(results.table());
            return 0;
        }
    }

    private static double openMillis(Path directory) throws IOException, InterruptedException {
        return FirstRow.measure(ScaleTrial.target(directory).url(), "SELECT 1", 5);
    }

    private boolean runPhase(String phase, Path directory) throws IOException, InterruptedException {
        Process process = Jvm.start(
                List.of("-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError"),
                Jvm.CLASS_PATH,
                ScaleTrial.class,
                phase,
                directory,
                rows);
        try (BufferedReader reader = process.inputReader()) {
            for (String line; (line = reader.readLine()) != null; ) {
                if (!results.addEncoded(line)) {
                    console().println("%s", line);
                }
                if (line.startsWith(ScaleTrial.KILL_REQUEST)) {
                    process.destroyForcibly().waitFor();
                    return true;
                }
            }
        }
        return process.waitFor() == 0;
    }
}
