package org.tarndb.benchmarks.compare;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.testcontainers.TarnContainer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code tarn bench container} command. It uses no Docker. */
@Command(name = "container", description = "Measure how soon a TarnContainer is ready in a new JVM.")
public final class ContainerCommand extends BaseCommand {
    private static final int CONTAINERS = 3;

    @Option(names = "--runs", paramLabel = "N", description = "Number of JVMs (default: 9).")
    int runs = 9;

    @Option(names = "--jvm-option", paramLabel = "OPTION", description = "Option of those JVMs; may be repeated.")
    List<String> jvmOptions = new ArrayList<>();

    /** A test's class path, which lacks the other databases' drivers. The launcher sets it. */
    @Option(names = "--class-path", hidden = true)
    String classPath = Jvm.CLASS_PATH;

    @Override
    public Integer call() throws IOException, InterruptedException, URISyntaxException {
        require(runs > 0, "--runs must be positive");
        Path ownClasses = Path.of(
                getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
        List<String> options = new ArrayList<>(jvmOptions);
        options.add("-Dslf4j.internal.verbosity=ERROR"); // The class path has no logging provider.
        List<List<String>> results = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            Process child = Jvm.start(options, classPath + File.pathSeparator + ownClasses, Child.class);
            results.add(child.inputReader().lines().toList());
            if (child.waitFor() != 0) {
                throw new IOException("the child JVM failed");
            }
        }
        console().println("Median milliseconds from the constructor, in %d JVMs", runs);
        console().println("container  started  first row through pgjdbc");
        for (int i = 0; i < CONTAINERS; i++) {
            console()
                    .println(
                            "%9d  %7.1f  %24.1f",
                            i + 1, medianMillis(results, 2 * i), medianMillis(results, 2 * i + 1));
        }
        return 0;
    }

    private static double medianMillis(List<List<String>> results, int line) {
        long[] nanos = results.stream()
                .mapToLong(lines -> Long.parseLong(lines.get(line)))
                .sorted()
                .toArray();
        return nanos[nanos.length / 2] / 1e6;
    }

    /** Starts containers in turn, and prints the nanoseconds until each has started and until it has returned a row. */
    public static final class Child {
        private Child() {}

        public static void main(String[] args) throws SQLException {
            for (int i = 0; i < CONTAINERS; i++) {
                measure(System.nanoTime());
            }
        }

        private static void measure(long startNanos) throws SQLException {
            try (TarnContainer container = new TarnContainer("postgres:18")) {
                container.start();
                System.out.println(System.nanoTime() - startNanos);
                try (Connection connection = DriverManager.getConnection(
                                container.getJdbcUrl(), container.getUsername(), container.getPassword());
                        ResultSet rows = connection.createStatement().executeQuery("SELECT 1")) {
                    if (!rows.next()) {
                        throw new SQLException("the query returned no row");
                    }
                    System.out.println(System.nanoTime() - startNanos);
                }
            }
        }
    }
}
