package org.tarndb.benchmarks.compare;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** A program that opens a database, runs a query and prints the first value. It measures startup time. */
final class FirstRow {
    /**
     * The environment variable in which the {@code tarn} script passes the JAR files of the driver and its
     * dependencies. Without it, Tarn starts with all libraries of the benchmarks.
     */
    private static final String DRIVER_CLASS_PATH = "TARN_DRIVER_CLASS_PATH";

    private FirstRow() {}

    public static void main(String[] args) throws SQLException {
        try (Connection connection = DriverManager.getConnection(args[0]);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(args[1])) {
            System.out.println(rows.next() ? rows.getString(1) : "");
        }
    }

    /** Returns the median time, in milliseconds, from starting a JVM to receiving the first row. */
    static double measure(String url, String query, int starts) throws IOException, InterruptedException {
        String classPath = classPathFor(url);
        double[] millis = new double[starts];
        for (int i = 0; i < starts; i++) {
            long start = System.nanoTime();
            Process process = Jvm.start(List.of(), classPath, FirstRow.class, url, query);
            process.getInputStream().read();
            millis[i] = Trial.millisSince(start);
            if (process.waitFor() != 0) {
                throw new IOException("the startup program failed");
            }
        }
        Arrays.sort(millis);
        return millis[starts / 2];
    }

    /** Returns this program and one driver, because DriverManager loads every driver that it finds. */
    static String classPathFor(String url) {
        String scheme = url.split(":", -1)[1];
        URL location = FirstRow.class.getProtectionDomain().getCodeSource().getLocation();
        String own = new File(URI.create(location.toString())).getPath();
        String driver = System.getenv(DRIVER_CLASS_PATH);
        if (!scheme.equals("tarn")) {
            return String.join(File.pathSeparator, own, entriesNamed(scheme + ".*"));
        }

        return driver != null
                ? String.join(File.pathSeparator, own, driver)
                : entriesNamed("(?!h2|hsqldb|derby|sqlite|duckdb|postgresql).*");
    }

    /** Returns the entries of this JVM's class path whose file names match a regular expression. */
    private static String entriesNamed(String pattern) {
        return Arrays.stream(Jvm.CLASS_PATH.split(File.pathSeparator, -1))
                .filter(entry -> new File(entry).getName().matches(pattern))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
