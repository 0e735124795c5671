package org.tarndb.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Apache Spark in local mode, in a separate JVM that has only the jars that the guide lists. The test sends one
 * statement per line to {@link Main}.
 */
final class SparkProcess implements AutoCloseable {
    private static final String ROW = "row ";
    private static final String ERROR = "error ";
    private static final String END = "end";

    private final Process process;
    private final Path log;
    private final Writer statements;
    private final BufferedReader results;

    /** Starts {@code spark-submit} with the Iceberg runtime and the other jars in {@code --jars}. */
    SparkProcess(Path directory, List<String> jars, Map<String, String> settings) throws Exception {
        List<String> classPath = new ArrayList<>(List.of(jarOf(Main.class)));
        List<String> userJars = new ArrayList<>(jars);
        String installed = Files.readString(Path.of("../../testing/spark/target/spark.classpath"));
        for (String jar : installed.strip().split(File.pathSeparator, -1)) {
            (jar.contains("iceberg-spark-runtime") ? userJars : classPath).add(jar);
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-Duser.timezone=UTC",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.base/sun.util.calendar=ALL-UNNAMED",
                "-cp",
                String.join(File.pathSeparator, classPath),
                "org.apache.spark.deploy.SparkSubmit",
                "--master=local[1]",
                "--conf=spark.ui.enabled=false",
                "--conf=spark.driver.host=127.0.0.1",
                "--conf=spark.sql.shuffle.partitions=1",
                "--jars=" + String.join(",", userJars),
                "--class=" + Main.class.getName()));
        settings.forEach((name, value) -> command.add("--conf=" + name + "=" + value));
        command.add("spark-internal");
        log = Path.of("target/spark.log").toAbsolutePath();
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(log.toFile())
                .start();
        statements = process.outputWriter(UTF_8);
        results = process.inputReader(UTF_8);
    }

    static String jarOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    /** Runs a statement and returns each row as its values joined by "|". */
    List<String> query(String sql) throws IOException, SQLException {
        statements.write(sql + "\n");
        statements.flush();
        List<String> rows = new ArrayList<>();
        for (String line; (line = results.readLine()) != null; ) {
            if (line.equals(END)) {
                return rows;
            } else if (line.startsWith(ERROR)) {
                throw new SQLException(sql + ": " + line);
            } else if (line.startsWith(ROW)) {
                rows.add(line.substring(ROW.length()));
            }
        }
        throw new IOException("Spark has exited; see " + log);
    }

    @Override
    public void close() throws IOException {
        statements.close();
        process.onExit().join();
    }

    /** The Spark application. It uses reflection, because Spark's dependencies conflict with those of the test. */
    public static final class Main {
        private Main() {}

        public static void main(String[] arguments) throws Exception {
            PrintStream output = new PrintStream(System.out, true, UTF_8);
            Object builder = Class.forName("org.apache.spark.sql.SparkSession")
                    .getMethod("builder")
                    .invoke(null);
            Object session = builder.getClass().getMethod("getOrCreate").invoke(builder);
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String sql; (sql = input.readLine()) != null; ) {
                try {
                    Object result =
                            session.getClass().getMethod("sql", String.class).invoke(session, sql);
                    for (Object row : (List<?>)
                            result.getClass().getMethod("collectAsList").invoke(result)) {
                        output.println(ROW
                                + row.getClass()
                                        .getMethod("mkString", String.class)
                                        .invoke(row, "|"));
                    }
                    output.println(END);
                } catch (InvocationTargetException e) {
                    e.printStackTrace();
                    output.println(ERROR + String.valueOf(e.getCause()).replaceAll("\\R", " "));
                }
            }
            System.exit(0);
        }
    }
}
