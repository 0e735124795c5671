package org.tarndb.benchmarks.compare;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code tarn bench compare} command. It fails if a trial fails or if the peers contradict an answer from Tarn. */
@Command(name = "compare", description = "Compare everyday workloads on Tarn, H2, HSQLDB, SQLite and DuckDB.")
public final class CompareCommand extends BaseCommand {
    @Option(
            names = "--suite",
            split = ",",
            paramLabel = "NAME",
            description = "Any of ${COMPLETION-CANDIDATES} (default: those before ROUTINES).")
    List<Suite> suites = List.copyOf(EnumSet.range(Suite.MEMORY, Suite.TPCC_SYNC));

    @Option(
            names = "--engine",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Any of TARN, H2, HSQLDB, SQLITE, DUCKDB (default: all), TARN_ENCRYPTED, and POSTGRESQL for some suites.")
    List<Engine> engines = List.of(Engine.TARN, Engine.H2, Engine.HSQLDB, Engine.SQLITE, Engine.DUCKDB);

    @Option(
            names = "--pattern",
            paramLabel = "REGEX",
            description = "Limit the PATTERNS suite to the names that contain a match.")
    Pattern patternFilter = Pattern.compile("");

    @Option(names = "--rows", paramLabel = "N", description = "Rows in the table (default: 1000000).")
    int rows = 1_000_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement (default: 2).")
    double seconds = 2;

    @Option(
            names = "--jvm-option",
            paramLabel = "OPTION",
            description = "An option for the measured JVMs, such as a profiler.")
    List<String> jvmOptions = List.of();

    @Option(
            names = "--output",
            paramLabel = "DIRECTORY",
            description = "Directory for the tables and the chart (default: target).")
    Path output = Path.of("target");

    @Mixin
    PostgresPrograms postgres = new PostgresPrograms();

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(rows >= 1_000, "--rows must be at least 1000");
        require(!engines.contains(Engine.DERBY), "this command does not support Derby");
        require(
                !engines.contains(Engine.POSTGRESQL) || postgres.areInstalled(),
                "PostgreSQL not found; run testing/install-programs or set --programs");
        require(seconds > 0 && Double.isFinite(seconds), "--seconds must be a positive number");
        require(Set.copyOf(engines).size() == engines.size(), "--engine must not repeat a name");
        require(
                suites.stream().anyMatch(suite -> engines.stream().anyMatch(suite::includes)),
                "no selected suite supports a selected engine");
        require(!Files.isRegularFile(output), "--output must be a directory");
        Files.createDirectories(output);
        Comparison comparison = new Comparison(engines);
        Comparison patterns =
                new Comparison(engines.stream().filter(Suite.PATTERNS::includes).toList());
        boolean completed = true;
        for (Suite suite : suites) {
            for (Engine engine : engines.stream().filter(suite::includes).toList()) {
                completed &= runTrial(suite, engine, suite == Suite.PATTERNS ? patterns : comparison);
            }
        }
        if (suites.contains(Suite.PATTERNS)) {
            console().println("%n%s", patterns.patternTable());
            Files.writeString(output.resolve("patterns.md"), patterns.patternTable());
        }
        if (!suites.equals(List.of(Suite.PATTERNS))) {
            report(comparison);
        }
        return completed && comparison.answersAgree() && patterns.answersAgree() ? 0 : 1;
    }

    private void report(Comparison comparison) throws IOException {
        console().println("%n%s", comparison.table());
        Files.writeString(output.resolve("comparison.md"), comparison.table());
        if (engines.contains(Engine.TARN) && engines.size() > 1) {
            comparison.writeChart(
                    String.format(Locale.ROOT, "Everyday workloads through JDBC (%,d rows)", rows),
                    output.resolve("comparison.png"));
        }
    }

    private boolean runTrial(Suite suite, Engine engine, Comparison comparison)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Process process = Jvm.start(
                    jvmOptions,
                    Jvm.CLASS_PATH,
                    Trial.class,
                    suite,
                    engine,
                    directory.path(),
                    rows,
                    seconds,
                    patternFilter,
                    postgres.programs);
            try (BufferedReader reader = process.inputReader()) {
                // Lines without a tab come from the JVM, for example from a profiler.
                reader.lines()
                        .filter(line -> line.contains("\t"))
                        .forEach(line -> comparison.add(engine, Measurement.decode(line)));
            }
            boolean completed = process.waitFor() == 0;
            console()
                    .println(
                            "%s on %s: %s after %.0f s",
                            suite, engine.label(), completed ? "done" : "FAILED", Trial.millisSince(start) / 1000);
            return completed;
        }
    }
}
