package org.tarndb.cli.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.workload.Faults;
import org.tarndb.cli.workload.Ledger;
import org.tarndb.cli.workload.OrderIndex;
import org.tarndb.cli.workload.Orders;
import org.tarndb.cli.workload.RunResult;
import org.tarndb.cli.workload.Target;
import org.tarndb.cli.workload.Verifier;
import org.tarndb.cli.workload.Workload;
import org.tarndb.cli.workload.WorkloadOptions;
import picocli.CommandLine;

/**
 * The {@code tarn demo --crash} scenario. A child process runs the workload and is killed during an index build. The
 * parent then reopens the database, waits for the build to resume and finish, and verifies the table against the
 * child's ledger.
 */
final class CrashDemo {
    private static final OrderIndex INDEX = OrderIndex.UNIQUE;
    private static final int KILL_AT_PERCENT = 33;
    private static final int MAX_ATTEMPTS = 5;

    /** The build is throttled to this duration, which leaves time to kill the child even if the table is small. */
    private static final int BUILD_SECONDS = 3;

    private final WorkloadOptions options;
    private final Orders orders;
    private final Console console;

    CrashDemo(WorkloadOptions options, Orders orders, Console console) {
        this.options = options;
        this.orders = orders;
        this.console = console;
    }

    RunResult run(Target target, Path ledgerFile) throws SQLException, IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            runAndKillChild(target, ledgerFile);
            Ledger ledger = Ledger.replay(orders, ledgerFile);
            console.println(
                    "Reopening the database; %,d writes were acknowledged before the crash", ledger.commitCount());
            long startNanos = System.nanoTime();
            try (Connection connection = target.connect()) {
                Console.ProgressBar bar = console.startProgress(INDEX.indexName());
                boolean resumed = awaitResumedBuild(connection, bar);
                double millis = (System.nanoTime() - startNanos) / 1e6;
                if (resumed) {
                    bar.complete(millis);
                    console.println("The build resumed automatically.");
                } else {
                    bar.finish("no build to resume");
                }
                Verifier.Result verification = Verifier.verify(target, ledger, List.of(INDEX));
                if (resumed || !verification.problems().isEmpty()) {
                    return new RunResult(
                            target.name(), INDEX.indexName(), millis, 0, false, null, Faults.Counts.NONE, verification);
                }
            }
        }
        throw new IllegalStateException("the build finished before the kill in all " + MAX_ATTEMPTS + " attempts");
    }

    private void runAndKillChild(Target target, Path ledgerFile) throws IOException, InterruptedException {
        console.println("Building an index in a child process with %s", options.describeWriters());
        Process child = Commands.startJvm(
                Child.class,
                List.of(
                        target.url(),
                        ledgerFile.toString(),
                        "--scale=" + options.scale,
                        "--writers=" + options.writers,
                        "--rate=" + options.rate,
                        "--seconds=" + options.seconds,
                        "--duplicates="
                                + BigDecimal.valueOf(options.duplicateFraction())
                                        .toPlainString()));
        Console.ProgressBar bar = console.startProgress(INDEX.indexName());
        try {
            BufferedReader output = child.inputReader(StandardCharsets.UTF_8);
            int percent = 0;
            while (percent < KILL_AT_PERCENT) {
                String line = output.readLine();
                if (line == null) {
                    bar.finish("failed");
                    throw new IllegalStateException("child process exited unexpectedly with code " + child.waitFor());
                }
                // Skip anything that the JVM itself prints, such as GC logs.
                if (line.matches("\\d+")) {
                    percent = Integer.parseInt(line);
                    bar.update(percent);
                }
            }
            bar.finish("process killed");
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    /** Waits for the build that recovery resumed. Returns false if there is no such build. */
    private static boolean awaitResumedBuild(Connection connection, Console.ProgressBar bar)
            throws SQLException, InterruptedException {
        try (PreparedStatement query = connection.prepareStatement(
                "SELECT rows_done, rows_total, ended, error FROM information_schema.tarn_jobs"
                        + " WHERE table_schema = 'tarn_demo' AND name = ?")) {
            query.setString(1, INDEX.indexName());
            while (true) {
                try (ResultSet build = query.executeQuery()) {
                    if (!build.next()) {
                        return false;
                    }
                    if (build.getString("error") != null) {
                        bar.finish("failed");
                        throw new IllegalStateException("resumed build failed: " + build.getString("error"));
                    }
                    if (build.getObject("ended") != null) {
                        return true;
                    }
                    long total = build.getLong("rows_total");
                    bar.update(total == 0 ? 0 : (int) (100 * build.getLong("rows_done") / total));
                }
                Thread.sleep(20);
            }
        }
    }

    /** The child process, which prints the build's progress as one percentage per line. */
    static final class Child {
        private Child() {}

        /** Takes the database URL, the ledger file and the workload options as arguments. */
        public static void main(String[] args) throws SQLException, IOException, InterruptedException {
            WorkloadOptions options =
                    CommandLine.populateCommand(new WorkloadOptions(), Arrays.copyOfRange(args, 2, args.length));
            Orders orders = new Orders(options.scale);
            Console silent = new Console(new PrintWriter(Writer.nullWriter()), false);
            String throttle = "WITH (max_rows_per_second = " + orders.count() / BUILD_SECONDS + ")";
            try (OutputStream log = Files.newOutputStream(Path.of(args[1]));
                    Workload workload =
                            new Workload(Target.tarn(args[0]), options, new Ledger(orders, log), null, silent)) {
                RunResult result = workload.measure(
                        INDEX.indexName(), progress -> workload.createIndex(INDEX, throttle, System.out::println));
                result.problems().forEach(System.err::println);
            }
        }
    }
}
