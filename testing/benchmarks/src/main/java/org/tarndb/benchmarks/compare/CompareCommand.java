package org.tarndb.benchmarks.compare;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
            description = "Any of TARN, H2, HSQLDB, SQLITE, DUCKDB (default: all), TARN_ENCRYPTED, TARN_ONLINE_DDL,"
                    + " and POSTGRESQL for some suites.")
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

    private final List<String> tables = new ArrayList<>();
    private final Comparison charted = new Comparison();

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
        boolean succeeded = true;
        for (Suite suite : suites) {
            succeeded &= runSuite(suite);
        }
        if (!tables.isEmpty()) {
            Files.writeString(output.resolve("comparison.md"), String.join("\n", tables));
        }
        if (charted.hasPeers()) {
            charted.writeChart(
                    String.format(Locale.ROOT, "Everyday workloads through JDBC (%,d rows)", rows),
                    output.resolve("comparison.png"));
        }
        return succeeded ? 0 : 1;
    }

    /** Runs a suite on each engine and prints its table. If the suite succeeds, it also records the table. */
    private boolean runSuite(Suite suite) throws IOException, InterruptedException {
        List<Engine> included = engines.stream().filter(suite::includes).toList();
        if (included.isEmpty()) {
            return true;
        }
        Comparison comparison = new Comparison();
        boolean succeeded = true;
        for (Engine engine : included) {
            succeeded &= runTrial(suite, engine, comparison);
        }
        succeeded &= comparison.answersAgree();
        String table;
        String summary;
        if (suite == Suite.PATTERNS) {
            Comparison.PatternReport report = comparison.patternReport();
            summary = report.summary();
            table = report.table() + "\n" + summary;
            Files.writeString(output.resolve("patterns.md"), table);
        } else {
            summary = comparison.summary();
            table = comparison.table();
            tables.add(table);
            charted.addAll(comparison);
        }
        console().println("%n%s", table);
        if (succeeded) {
            new ResultsPage(commandLine()).with("--suite", suite.name()).record(summary);
        }
        return succeeded;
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
                reader.lines().forEach(comparison::addEncoded);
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
