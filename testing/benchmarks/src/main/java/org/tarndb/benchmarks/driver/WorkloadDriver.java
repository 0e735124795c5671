package org.tarndb.benchmarks.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.benchmarks.compare.BackupBenchmarkCommand;
import org.tarndb.benchmarks.compare.CompareCommand;
import org.tarndb.benchmarks.compare.Comparison;
import org.tarndb.benchmarks.compare.ContainerCommand;
import org.tarndb.benchmarks.compare.Engine;
import org.tarndb.benchmarks.compare.ImportBenchmarkCommand;
import org.tarndb.benchmarks.compare.PostgresPrograms;
import org.tarndb.benchmarks.compare.PostgresPrograms.RunningServer;
import org.tarndb.benchmarks.compare.ReplicationCommand;
import org.tarndb.benchmarks.compare.ResultsPage;
import org.tarndb.benchmarks.compare.ScaleCommand;
import org.tarndb.benchmarks.compare.ServerBenchmarkCommand;
import org.tarndb.benchmarks.compare.SpringBootCommand;
import org.tarndb.benchmarks.compare.VectorBenchmarkCommand;
import org.tarndb.benchmarks.soak.SoakCommand;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.cli.workload.Latencies;
import org.tarndb.cli.workload.Latencies.Phase;
import org.tarndb.cli.workload.Ledger;
import org.tarndb.cli.workload.OrderIndex;
import org.tarndb.cli.workload.Orders;
import org.tarndb.cli.workload.Orders.Schema;
import org.tarndb.cli.workload.Report;
import org.tarndb.cli.workload.RunResult;
import org.tarndb.cli.workload.Target;
import org.tarndb.cli.workload.Workload;
import org.tarndb.cli.workload.WorkloadOptions;
import org.tarndb.cli.workload.WriteStatistics;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code tarn bench} command, which runs the demo's workload on several databases in turn. */
@Command(
        name = "tarn bench",
        subcommands = {
            BackupBenchmarkCommand.class,
            VectorBenchmarkCommand.class,
            CompareCommand.class,
            ContainerCommand.class,
            ImportBenchmarkCommand.class,
            ReplicationCommand.class,
            ScaleCommand.class,
            ServerBenchmarkCommand.class,
            SoakCommand.class,
            SpringBootCommand.class
        },
        description = "Measure write latency during an index build, a migration, a checkpoint or a publication.%n")
public final class WorkloadDriver extends BaseCommand {
    enum Operation {
        INDEX,
        MIGRATION,
        CHECKPOINT,
        PUBLISH
    }

    @Option(
            names = "--engine",
            split = ",",
            paramLabel = "NAME",
            description = "Any of ${COMPLETION-CANDIDATES} (default: TARN).")
    List<Engine> engines = List.of(Engine.TARN);

    @Option(
            names = "--operation",
            paramLabel = "NAME",
            description = "One of ${COMPLETION-CANDIDATES} (default: INDEX).")
    Operation operation = Operation.INDEX;

    @Option(
            names = "--index",
            split = ",",
            paramLabel = "KIND",
            description = "Any of ${COMPLETION-CANDIDATES} (default: all that the engine supports).")
    List<OrderIndex> indexes = List.of(OrderIndex.values());

    @Option(names = "--on-disk", description = "Store the databases under java.io.tmpdir instead of in memory.")
    boolean onDisk;

    @Option(names = "--warmups", paramLabel = "N", description = "Unreported runs per engine (default: 1).")
    int warmups = 1;

    @Option(names = "--plot", paramLabel = "FILE", description = "Plot write latency over time as a PNG image.")
    @Nullable
    Path plot;

    @Mixin
    WorkloadOptions options = new WorkloadOptions();

    @Mixin
    PostgresPrograms postgres = new PostgresPrograms();

    public static void main(String[] args) {
        System.exit(Commands.create(new WorkloadDriver()).execute(args));
    }

    @Override
    public Integer call() throws SQLException, IOException, InterruptedException {
        options.validate(this);
        require(!engines.contains(Engine.DUCKDB), "only \"tarn bench compare\" supports DuckDB");
        require(
                !engines.contains(Engine.POSTGRESQL) || postgres.areInstalled(),
                "PostgreSQL is not installed; run testing/install-programs or use --programs");
        require(
                operation != Operation.MIGRATION || Collections.disjoint(engines, List.of(Engine.DERBY, Engine.HSQLDB)),
                "--operation migration does not support Derby or HSQLDB");
        requireOutputFile("--plot", plot);
        require(plot == null || options.writers > 0, "--plot requires at least one writer");
        require(
                operation == Operation.INDEX
                        || operation == Operation.MIGRATION
                        || engines.stream().allMatch(Engine::isTarn),
                "only Tarn supports this --operation");
        require(operation != Operation.CHECKPOINT || onDisk, "--operation checkpoint requires --on-disk");

        if (operation == Operation.MIGRATION) {
            options.duplicates = 0.0; // A duplicate's open transaction would deadlock with H2's exclusive mode.
        }
        Orders orders = new Orders(options.scale, operation == Operation.MIGRATION ? Schema.OUTDATED : Schema.CURRENT);
        List<RunResult> results = new ArrayList<>();
        Comparison summary = new Comparison();
        for (Engine engine : engines) {
            for (int i = 0; i < warmups; i++) {
                console().println("Warm-up run %d of %d", i + 1, warmups);
                // Discard warm-up results unless they reveal a problem.
                run(engine, orders).stream()
                        .filter(result -> !result.problems().isEmpty())
                        .forEach(results::add);
            }
            for (RunResult result : run(engine, orders)) {
                results.add(result);
                summarize(engine, result, summary);
            }
        }
        console().println("%n%s", summary.table().strip());
        int exitCode = Report.write(results, orders, options, console());
        if (plot != null) {
            String statement = switch (operation) {
                case INDEX -> "CREATE INDEX";
                case MIGRATION -> "a table rewrite";
                case CHECKPOINT, PUBLISH -> operation.name();
            };
            String title = String.format(
                    Locale.ROOT,
                    "Write latency during %s (%,d rows, %s)",
                    statement,
                    orders.count(),
                    options.describeWriters());
            LatencyPlot.write(title, results, plot);
        }
        if (exitCode == 0) {
            new ResultsPage(commandLine()).record(summary.table());
        }
        return exitCode;
    }

    private void summarize(Engine engine, RunResult result, Comparison summary) {
        if (result.expectedFailure()) {
            return;
        }
        boolean several = operation == Operation.PUBLISH || (operation == Operation.INDEX && indexes.size() > 1);
        String suffix = several ? ", " + result.name() : "";
        summary.add(engine, "Duration" + suffix, "s", result.millis() / 1000);
        WriteStatistics writes = result.writes();
        if (writes == null || options.writers == 0) {
            return;
        }
        Latencies latencies = writes.latencies();
        if (options.rate == 0) {
            summary.add(engine, "Writers before" + suffix, "writes/s", latencies.writesPerSecond(Phase.BEFORE));
        }
        summary.add(engine, "Writers" + suffix, "writes/s", latencies.writesPerSecond(Phase.DURING));
        summary.add(
                engine,
                "Slowest write" + suffix,
                "ms",
                latencies.histogram(Phase.DURING).getMaxValue() / 1e6);
    }

    private List<RunResult> run(Engine engine, Orders orders) throws SQLException, IOException, InterruptedException {
        try (TemporaryDirectory directory = TemporaryDirectory.create();
                RunningServer server = engine == Engine.POSTGRESQL
                        ? postgres.startPrimary(directory.path().resolve("db"))
                        : null) {
            Target target = server != null
                    ? server.target(onDisk)
                    : engine.createTarget(
                            directory.path(), onDisk ? Engine.Storage.SYNCED_FILE : Engine.Storage.MEMORY, 0);
            try (Workload workload = new Workload(target, options, new Ledger(orders), null, console())) {
                // Collect now, so that the measurement does not include the GC work caused by loading the table.
                System.gc();
                String publish = "PUBLISH TABLE " + target.table() + " TO '"
                        + directory.path().resolve("published") + "'";
                return switch (operation) {
                    case INDEX ->
                        workload.buildIndexes(indexes.stream()
                                .filter(index -> supports(engine, index))
                                .toList());
                    case MIGRATION -> List.of(workload.migrate());
                    case CHECKPOINT ->
                        List.of(workload.measure("checkpoint", progress -> target.execute("CHECKPOINT")));
                    case PUBLISH ->
                        List.of(
                                workload.measure("publish all", progress -> target.execute(publish)),
                                workload.measure("publish changes", progress -> target.execute(publish)));
                };
            } finally {
                engine.shutDown(target);
            }
        }
    }

    private static boolean supports(Engine engine, OrderIndex index) {
        return engine.isTarn()
                || (engine == Engine.SQLITE && index != OrderIndex.TEXT)
                || engine == Engine.POSTGRESQL
                || index == OrderIndex.UNIQUE
                || index == OrderIndex.PLAIN;
    }
}
