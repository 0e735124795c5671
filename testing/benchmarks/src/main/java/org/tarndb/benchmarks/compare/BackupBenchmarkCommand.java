package org.tarndb.benchmarks.compare;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.cli.workload.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code tarn bench backup} command. The database runs in this JVM, so {@code TARN_JAVA_OPTS} sets its heap. */
@Command(name = "backup", description = "Measure a full backup, one after appending 1%%, and a restore.")
public final class BackupBenchmarkCommand extends BaseCommand {
    private static final int BASELINE_MILLIS = 3000;

    @Option(names = "--rows", paramLabel = "N", description = "Rows of about 100 bytes (default: 10000000).")
    int rows = 10_000_000;

    @Option(names = "--rate", paramLabel = "N", description = "Synced updates per second in total (default: 500).")
    int rate = 500;

    private final Comparison results = new Comparison();

    @Override
    public Integer call() throws Exception {
        require(
                rows >= 1_000 && rate >= FixedRateWriters.COUNT,
                "--rows must be at least 1000, and --rate at least " + FixedRateWriters.COUNT);
        try (TemporaryDirectory directory = TemporaryDirectory.create();
                TemporaryDirectory copies = TemporaryDirectory.create()) {
            Target target = ScaleTrial.target(directory.path());
            String location = "'" + copies.path().resolve("backups") + "'";
            Path restored = copies.path().resolve("restored");
            try (Connection connection = target.connect();
                    Statement statement = connection.createStatement()) {
                console()
                        .println(
                                "Loading %,d rows; the heap has %d MB",
                                rows, Runtime.getRuntime().maxMemory() >> 20);
                Items.load(target, rows);
                statement.execute("SET DATABASE archive " + location);
                FixedRateWriters.Result idle = withWriters(target, () -> Thread.sleep(BASELINE_MILLIS));
                results.add(Engine.TARN, "No backup, writers' rate", "%", idle.percent());
                measureBackup("Full backup", target, statement, location);
                append(target);
                measureBackup("Backup after appending 1%", target, statement, location);
            }
            long startNanos = System.nanoTime();
            try (Connection tool = DriverManager.getConnection("jdbc:tarn:mem:;allowed_locations=" + copies.path());
                    Statement statement = tool.createStatement()) {
                statement.execute("RESTORE FROM " + location + " TO '" + restored + "' WITH (backup = 1)");
            }
            results.add(Engine.TARN, "Restore the full backup and the archive", "s", secondsSince(startNanos));
            console().println("%n%s", results.table());
            boolean equal = summary(target.url()).equals(summary("jdbc:tarn:" + restored));
            console().println("The row count and the sum of the restored table are %s", equal ? "right" : "WRONG");
            if (equal) {
                new ResultsPage(commandLine()).record(results.table());
            }
            return equal ? 0 : 1;
        }
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static String summary(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT count(*) || ' ' || sum(amount) FROM item")) {
            row.next();
            return row.getString(1);
        }
    }

    private void append(Target target) throws SQLException {
        try (Connection connection = target.connect();
                PreparedStatement insert = connection.prepareStatement(Items.INSERT)) {
            connection.setAutoCommit(false);
            for (long id = rows; id < rows + rows / 100L; id++) {
                Items.bind(insert, id).executeUpdate();
                if (id % Items.BATCH_SIZE == 0) {
                    connection.commit();
                }
            }
            connection.commit();
        }
    }

    private void measureBackup(String name, Target target, Statement statement, String location) throws Exception {
        FixedRateWriters.Result result = withWriters(target, () -> {
            try (ResultSet row = statement.executeQuery("BACKUP TO " + location)) {
                row.next();
                results.add(Engine.TARN, name + ", copied", "MB", row.getLong("copied_bytes") / 1e6);
            }
        });
        results.add(Engine.TARN, name + ", time", "s", result.seconds());
        results.add(Engine.TARN, name + ", writers' rate", "%", result.percent());
    }

    private FixedRateWriters.Result withWriters(Target target, FixedRateWriters.Task operation) throws Exception {
        FixedRateWriters writers = new FixedRateWriters(target, rate, Items.UPDATE, (update, random) -> {
            update.setLong(1, random.nextLong(1_000_000_000));
            update.setLong(2, random.nextLong(rows));
            update.executeUpdate();
        });
        return writers.measure(BASELINE_MILLIS, operation);
    }
}
