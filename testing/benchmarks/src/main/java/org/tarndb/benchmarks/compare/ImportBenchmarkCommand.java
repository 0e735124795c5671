package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.tarndb.benchmarks.compare.PostgresPrograms.RunningServer;
import org.tarndb.cli.TarnCommand;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code tarn bench import} command. Each time includes the start of the process and the index builds. */
@Command(name = "import", description = "Import an SQLite file into Tarn, and with pgloader into PostgreSQL.")
public final class ImportBenchmarkCommand extends BaseCommand {
    @Option(names = "--rows", paramLabel = "N", description = "Rows of six columns (default: 10000000).")
    int rows = 10_000_000;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Maximum heap of the import's JVM (default: 256m).")
    String heap = "256m";

    @Mixin
    PostgresPrograms postgres = new PostgresPrograms();

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        require(rows > 0, "--rows must be positive");
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Path file = directory.path().resolve("source.db");
            createSource(file);
            console().println("SQLite file: %,d rows, %,d MB", rows, Files.size(file) / 1_000_000);
            Path copy = directory.path().resolve("tarn");
            long start = System.nanoTime();
            PostgresPrograms.finish(Jvm.start(
                    List.of("-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError"),
                    Jvm.CLASS_PATH,
                    TarnCommand.class,
                    "import",
                    file,
                    copy));
            report("tarn import", System.nanoTime() - start, DriverManager.getConnection("jdbc:tarn:" + copy));
            Path pgloader = postgres.programs.resolve("pgloader");
            if (!Files.isExecutable(pgloader) || !postgres.areInstalled()) {
                console().println("pgloader was not measured: run testing/install-programs.");
                return 0;
            }
            try (RunningServer server = postgres.startPrimary(directory.path().resolve("postgres"))) {
                start = System.nanoTime();
                // With the default of 100,000 prefetched rows, pgloader can exhaust its heap.
                PostgresPrograms.finish(PostgresPrograms.start(List.of(
                        pgloader.toString(),
                        "--root-dir=" + directory.path().resolve("pgloader"),
                        "--with",
                        "prefetch rows = 10000",
                        "sqlite://" + file,
                        server.address())));
                report("pgloader", System.nanoTime() - start, server.connect());
            }
            return 0;
        }
    }

    private void createSource(Path file) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("""
                    CREATE TABLE orders (id INTEGER PRIMARY KEY, customer INTEGER NOT NULL, total DECIMAL(10, 2),
                        weight REAL, placed DATETIME, note TEXT);
                    WITH s(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < ROWS)
                    INSERT INTO orders SELECT n, n * 7919 % 1000003, n % 99991 / 100.0, n / 7.0,
                        datetime(1600000000 + n * 3, 'unixepoch'), 'order ' || hex(n * 2654435761) FROM s;
                    CREATE INDEX orders_customer ON orders (customer)""".replace("ROWS", Integer.toString(rows)));
        }
    }

    private void report(String tool, long nanos, Connection copy) throws SQLException {
        try (copy;
                Statement statement = copy.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM orders")) {
            if (!count.next() || count.getLong(1) != rows) {
                throw new IllegalStateException(tool + " lost rows");
            }
        }
        console().println("%-12s %6.1f s  %,9.0f rows/s", tool, nanos / 1e9, rows * 1e9 / nanos);
    }
}
