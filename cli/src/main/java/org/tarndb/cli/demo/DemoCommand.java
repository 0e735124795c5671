package org.tarndb.cli.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.cli.workload.Ledger;
import org.tarndb.cli.workload.Migration;
import org.tarndb.cli.workload.MistakenMigration;
import org.tarndb.cli.workload.OrderIndex;
import org.tarndb.cli.workload.Orders;
import org.tarndb.cli.workload.Orders.Schema;
import org.tarndb.cli.workload.Report;
import org.tarndb.cli.workload.RunResult;
import org.tarndb.cli.workload.Target;
import org.tarndb.cli.workload.Workload;
import org.tarndb.cli.workload.WorkloadOptions;
import org.tarndb.console.TarnConsole;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn demo} command. */
@Command(
        name = "demo",
        description = {
            "Build five indexes online, or run a migration, while other threads write.",
            "Reports write latency and verifies that no write was lost.%n"
        },
        footer = "%nSee also: tarn demo cluster --help, tarn demo snapshots --help")
public final class DemoCommand extends BaseCommand {
    private static final String MEMORY_PREFIX = "jdbc:tarn:mem:";

    @Parameters(
            arity = "0..1",
            paramLabel = "migrate|undo",
            description = "Instead of building indexes, run a migration with a backfill and a table split, or undo a mistaken one.")
    @Nullable
    String scenario;

    @Mixin
    WorkloadOptions options = new WorkloadOptions();

    @Option(
            names = "--sync-failures",
            paramLabel = "N|P%",
            converter = FaultInjector.Converter.class,
            description = "Fail N journal syncs, or P percent of them, during each build.")
    @Nullable
    FaultInjector faults;

    @Option(names = "--crash", description = "Kill the process during a build, then recover and verify the database.")
    boolean crash;

    @Option(names = "--console", description = "Keep the writers running, and let you migrate in the web console.")
    boolean webConsole;

    @Option(names = "--tamper", description = "Change a row without recording it, so that verification fails.")
    boolean tamper;

    @Option(
            names = "--engine",
            paramLabel = "lsm|memory",
            description = "Storage engine (default: lsm on disk, otherwise memory).")
    @Nullable
    String engine;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Database to use (default: a temporary one). Replaces its tables in tarn_demo.")
    @Nullable
    String url;

    @Override
    public Integer call() throws SQLException, IOException, InterruptedException {
        options.validate(this);
        require(options.writers > 0, "--writers must be at least 1");
        require(scenario == null || List.of("migrate", "undo").contains(scenario), "unknown demo \"" + scenario + "\"");
        require(
                !crash || (faults == null && scenario == null && !tamper),
                "--crash cannot be combined with migrate, undo, --sync-failures or --tamper");
        require(
                !webConsole || (!crash && faults == null),
                "--console cannot be combined with --crash or --sync-failures");
        require(
                !undoes() || (!webConsole && faults == null), "undo cannot be combined with --console or --sync-failures");
        require(engine == null || List.of("lsm", "memory").contains(engine), "--engine must be lsm or memory");
        if (url != null) {
            require(url.startsWith("jdbc:tarn:"), "--url must start with jdbc:tarn:");
            require(!crash || !url.startsWith(MEMORY_PREFIX), "--crash requires a database on disk");
            require(!undoes() || !url.startsWith(MEMORY_PREFIX), "undo requires a database on disk");
            require(faults == null || url.startsWith(MEMORY_PREFIX), "--sync-failures requires an in-memory database");
        }
        Console console = console();
        console.println("Generating TPC-H data at scale factor %s", options.scale);
        boolean migrates = "migrate".equals(scenario) || webConsole;
        Orders orders = new Orders(options.scale, migrates ? Schema.OUTDATED_WITH_LINE_ITEMS : Schema.CURRENT);
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Target target = Target.tarn(databaseUrl(directory.path().resolve("db")));
            List<RunResult> results = crash
                    ? List.of(new CrashDemo(options, orders, console)
                            .run(target, directory.path().resolve("ledger")))
                    : runWorkload(target, orders, console);
            return Report.write(results, orders, options, console);
        }
    }

    private boolean undoes() {
        return "undo".equals(scenario);
    }

    private String databaseUrl(Path directory) {
        boolean onDisk = crash || undoes() || ("lsm".equals(engine) && faults == null);
        String address = url != null ? url : onDisk ? "jdbc:tarn:" + directory : MEMORY_PREFIX;
        return sharedUrl(address) + (engine == null ? "" : ";default_engine=" + engine);
    }

    private List<RunResult> runWorkload(Target target, Orders orders, Console console)
            throws SQLException, IOException, InterruptedException {

        if (faults != null) {
            FaultyJournal.install(memoryName(target.url()), faults);
        }
        Ledger ledger = new Ledger(orders);
        try (Workload workload = new Workload(target, options, ledger, faults, console)) {
            if (tamper) {
                workload.tamper();
            }
            if (webConsole) {
                return List.of(runConsole(workload, target, console));
            }
            if (undoes()) {
                return new MistakenMigration(workload, target, ledger, console).runAndUndo();
            }
            return scenario == null ? workload.buildIndexes(List.of(OrderIndex.values())) : List.of(workload.migrate());
        }
    }

    private static RunResult runConsole(Workload workload, Target target, Console console)
            throws SQLException, InterruptedException {
        String url =
                new DatabaseUrl(target.url()).withDefault("schema", "tarn_demo").url();
        try (TarnConsole web = TarnConsole.start(Target.tarn(url)::connect, 0, false)) {
            CountDownLatch stop = Commands.stopSignal();
            console.println("%n%s", Migration.script());
            console.println("Open %s", web.address());
            console.println("Paste this migration into the Migrations page. Ctrl-C verifies the writes.");
            return workload.measure("console", progress -> {
                stop.await();
                web.close(); // An open transaction could block the writers.
            });
        }
    }

    /** Adds a name to the URL of an unnamed in-memory database, which would be private to one connection. */
    static String sharedUrl(String url) {
        return url.startsWith(MEMORY_PREFIX) && memoryName(url).isEmpty()
                ? MEMORY_PREFIX + "demo" + url.substring(MEMORY_PREFIX.length())
                : url;
    }

    private static String memoryName(String url) {
        return url.substring(MEMORY_PREFIX.length()).split(";", -1)[0];
    }
}
