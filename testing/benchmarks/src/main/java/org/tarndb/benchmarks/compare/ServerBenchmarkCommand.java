package org.tarndb.benchmarks.compare;

import static org.tarndb.benchmarks.compare.PostgresPrograms.finish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;
import org.tarndb.benchmarks.compare.PostgresPrograms.RunningServer;
import org.tarndb.cli.TarnCommand;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code tarn bench server} command. For pgbench, both servers use loopback TCP and sync every commit. */
@Command(name = "server", description = "Compare Tarn with PostgreSQL through pgjdbc and pgbench.")
public final class ServerBenchmarkCommand extends BaseCommand {
    private static final Pattern THROUGHPUT = Pattern.compile("tps = ([\\d.]+)");
    private static final String NO_FAILURES = "number of failed transactions: 0 ";

    @Mixin
    PostgresPrograms postgres = new PostgresPrograms();

    @Option(names = "--scale", paramLabel = "N", description = "Accounts in units of 100,000 (default: 10).")
    int scale = 10;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of each run (default: 5).")
    int seconds = 5;

    @Option(names = "--warmup", paramLabel = "N", description = "Unreported seconds per script (default: 10).")
    int warmupSeconds = 10;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Tarn's heap for the comparison (default: 2g).")
    String heap = "2g";

    @Option(
            names = "--connections",
            paramLabel = "N",
            description = "Clients in the final run, with a 256 MB heap (default: 500).")
    int connections = 500;

    @Option(names = "--skip-pgbench", description = "Compare only pgjdbc in process and over loopback.")
    boolean skipPgbench;

    private final Comparison results = new Comparison();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        require(postgres.areInstalled(), "pgbench not found; run testing/install-programs or set --programs");
        require(scale > 0 && seconds > 0 && connections > 0, "--scale, --seconds and --connections must be positive");
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            console().println("Measuring pgjdbc in process and over loopback");
            new InProcessComparison(results, seconds, warmupSeconds)
                    .run(postgres, directory.path().resolve("tests"));
            if (!skipPgbench) {
                runPgbench(directory.path());
            }
        }
        console().println("%n%s", results.table());
        new ResultsPage(commandLine()).record(results.table());
        return 0;
    }

    private void runPgbench(Path directory) throws IOException, InterruptedException {
        try (RunningServer server = postgres.startPrimary(directory.resolve("postgres"))) {
            measure(Engine.POSTGRESQL, server.address());
        }
        try (RunningServer server = startTarn(directory.resolve("tarn"), heap)) {
            measure(Engine.TARN, server.address());
        }
        try (RunningServer server = startTarn(directory.resolve("small"), "256m")) {
            finish(postgres.start("pgbench", "-iq", server.address()));
            double rate = finishPgbench(postgres.start(
                    "pgbench", "-n", "-Mprepared", "-bsimple-update", "-c" + connections, "-t20", server.address()));
            results.add(Engine.TARN, "simple-update, " + connections + " clients, 256 MB heap", "transactions/s", rate);
        }
    }

    private void measure(Engine engine, String address) throws IOException, InterruptedException {
        console().println("Running pgbench on %s", engine.label());
        finish(postgres.start("pgbench", "-iq", "-s" + scale, address));
        for (String script : List.of("select-only", "tpcb-like")) {
            throughput(address, script, 1, Math.max(1, warmupSeconds));
            results.add(engine, script + ", 1 client", "transactions/s", throughput(address, script, 1, seconds));
            results.add(engine, script + ", 8 clients", "transactions/s", throughput(address, script, 8, seconds));
        }
        measureBuild(engine, address);
    }

    private double throughput(String address, String script, int clients, int durationSeconds)
            throws IOException, InterruptedException {
        return finishPgbench(postgres.start(
                "pgbench", "-n", "-Mprepared", "-b" + script, "-c" + clients, "-T" + durationSeconds, address));
    }

    /** Measures latency from each transaction's scheduled start, so that a stall counts for every transaction it delays. */
    private void measureBuild(Engine engine, String address) throws IOException, InterruptedException {
        try (TemporaryDirectory logs = TemporaryDirectory.create()) {
            Path prefix = logs.path().resolve("log");
            Process writers = postgres.start(
                    "pgbench", "-n", "-Mprepared", "-c4", "-R500", "-T3600", "-l", "--log-prefix=" + prefix, address);
            try {
                writers.waitFor(1, TimeUnit.SECONDS);
                long fromMicros = System.currentTimeMillis() * 1000;
                // In Tarn, CONCURRENTLY is a synonym for ONLINE.
                finish(postgres.start(
                        "psql",
                        "-Xc",
                        "CREATE UNIQUE INDEX CONCURRENTLY balances ON pgbench_accounts (abalance, aid)",
                        address));
                long toMicros = System.currentTimeMillis() * 1000;
                writers.waitFor(1, TimeUnit.SECONDS);
                // This signal is how pgbench's own timer ends a run.
                finish(PostgresPrograms.start(List.of("sh", "-c", "kill -ALRM " + writers.pid())));
                finishPgbench(writers);
                reportLatency(engine, Path.of(prefix + "." + writers.pid()), fromMicros, toMicros);
            } finally {
                writers.destroyForcibly();
            }
        }
    }

    private void reportLatency(Engine engine, Path log, long fromMicros, long toMicros) throws IOException {
        Histogram micros = new Histogram(3);
        for (String line : Files.readAllLines(log)) {
            String[] fields = line.split(" ", -1);
            long latency = Long.parseLong(fields[2]);
            long end = Long.parseLong(fields[4]) * 1_000_000 + Long.parseLong(fields[5]);
            if (end >= fromMicros && end - latency <= toMicros) {
                micros.recordValue(latency);
            }
        }
        results.add(engine, "Unique index", "ms", (toMicros - fromMicros) / 1e3);
        results.add(engine, "Writers' p99 during that build", "ms", micros.getValueAtPercentile(99) / 1e3);
        results.add(engine, "Slowest write during that build", "ms", micros.getMaxValue() / 1e3);
    }

    private static RunningServer startTarn(Path directory, String maxHeap) throws IOException {
        Process process = PostgresPrograms.start(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + maxHeap,
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                Jvm.CLASS_PATH,
                TarnCommand.class.getName(),
                "server",
                directory.toString(),
                "--port=0"));
        String line = PostgresPrograms.awaitLine(process, "postgresql://");
        return new RunningServer(process, line.substring(line.indexOf("postgresql://")));
    }

    private static double finishPgbench(Process process) throws IOException, InterruptedException {
        String output = finish(process);
        Matcher result = THROUGHPUT.matcher(output);
        if (!result.find() || !output.contains(NO_FAILURES)) {
            throw new IOException(output);
        }
        return Double.parseDouble(result.group(1));
    }
}
