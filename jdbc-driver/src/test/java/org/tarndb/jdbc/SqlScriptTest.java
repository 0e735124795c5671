package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;
import org.tarndb.storage.testkit.Sweep;

/**
 * Runs the scripts under {@code src/test/sql} on Tarn and, in the extended tier, on PostgreSQL.
 *
 * <p>A statement ends at a line that ends with a semicolon. The lines after it that start with {@code -->} hold its
 * rows, its nonzero update count or its SQLSTATE. Rows are sorted unless the statement contains {@code ORDER BY}. The
 * line {@code -- @reopen} closes and reopens the database.
 *
 * <p>{@code -Dscripts=REGEX} selects scripts by their name, which must be unique, or by their folder.
 * {@code -Dwork_mem=100B} makes every operator spill. In the extended tier, {@code -Drecord=true} replaces the expected
 * results with PostgreSQL's. Scripts named {@code tarn-*} cover extensions and deliberate differences; they run only on
 * Tarn, and their results are written by hand.
 */
@Tag("both-tiers")
public class SqlScriptTest {
    private static final Path SCRIPTS = Path.of("src/test/sql");
    private static final String RESULT = "-->";
    private static final Pattern SHAREABLE = Pattern.compile("(?i)(SELECT|WITH|INSERT|UPDATE|DELETE)[^?;]*;\n");

    @TempDir
    Path directory;

    static List<Path> scripts() throws IOException {
        return find(SCRIPTS).stream()
                .filter(script -> !(ExternalPrograms.ENABLED && name(script).startsWith("tarn-")))
                .toList();
    }

    /** Returns the selected scripts in a directory and its folders, sorted by name. */
    public static List<Path> find(Path root) throws IOException {
        String selected = System.getProperty("scripts", ".*");
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> name(file).endsWith(".sql"))
                    .filter(file -> name(file).matches("(" + selected + ")\\.sql")
                            || name(file.getParent()).matches(selected))
                    .sorted(Comparator.comparing(SqlScriptTest::name))
                    .toList();
        }
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    @ParameterizedTest
    @MethodSource("scripts")
    @Tag("shaded-jar-strict")
    void returnsExpectedResults(Path script) throws Exception {
        String url = ExternalPrograms.ENABLED
                ? createPostgresDatabase(name(script))
                : "jdbc:tarn:" + directory + ";default_engine=memory";
        run(script, () -> DriverManager.getConnection(url));
    }

    /** Returns a sample, unless scripts are selected or the nightly profile runs. */
    static List<Path> sampledScripts() throws IOException {
        return System.getProperty("scripts") == null
                ? Sweep.nightlySample(Sweep.sample(find(SCRIPTS), 16), ExternalPrograms.ENABLED ? 2 : 1)
                : find(SCRIPTS);
    }

    /**
     * Dumps and compacts constantly, and stores most strings outside their rows. An in-memory database dumps before
     * each commit returns.
     */
    @ParameterizedTest
    @MethodSource("sampledScripts")
    @Tag("shaded-jar")
    void returnsExpectedResultsFromRuns(Path script) throws Exception {
        assumeFalse(Boolean.getBoolean("record"));
        String database =
                Files.readString(script).contains("-- @reopen") ? directory.toString() : "mem:" + name(script);
        run(
                script,
                () -> DriverManager.getConnection(
                        "jdbc:tarn:" + database + ";default_engine=lsm;memtable_size=200B;large_value_size=3B"));
    }

    /** Prepares each statement three times with other trailing spaces first, so that it can use a generic plan. */
    @ParameterizedTest
    @MethodSource("sampledScripts")
    void returnsExpectedResultsFromGenericPlans(Path script) throws Exception {
        assumeFalse(Boolean.getBoolean("record"));
        run(script, () -> DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=off;default_engine=memory"), 3);
    }

    /** Expects the same results if DDL reads tables in the background. */
    @Tag("slow")
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("scriptsWithDdl")
    void returnsExpectedResultsWithOnlineDdl(Path script) throws Exception {
        assumeFalse(Boolean.getBoolean("record"));
        String engine = name(script).length() % 2 == 0 ? "memory" : "lsm";
        run(
                script,
                () -> DriverManager.getConnection("jdbc:tarn:" + directory
                        + ";sync=off;online_ddl=prefer;online_dml=on;large_value_size=3B;default_engine=" + engine));
    }

    static List<Path> scriptsWithDdl() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path script : scripts()) {
            if (Files.readString(script).contains("ALTER TABLE")
                    && !name(script).contains("explain")) {
                found.add(script);
            }
        }
        return found;
    }

    static List<Arguments> enginesAndForms() {
        String lsm = "lsm;memtable_size=200B";
        return Sweep.sample(
                List.of(
                        Arguments.of("memory", "require"),
                        Arguments.of("memory", "ONLINE"),
                        Arguments.of(lsm, "require"),
                        Arguments.of(lsm, "ONLINE")),
                3);
    }

    @ParameterizedTest
    @MethodSource("enginesAndForms")
    void changesSchemaWithoutBlocking(String engine, String form) throws Exception {
        assumeFalse(Boolean.getBoolean("record"));
        String text = Files.readString(SCRIPTS.resolve("ddl/schema-changes.sql"));
        if (form.equals("ONLINE")) {
            text = Pattern.compile(
                            "(?ms)^BEGIN;.*?^(?:COMMIT|ROLLBACK);|^((?:ALTER TABLE|CREATE (?:UNIQUE )?INDEX)[^;]*);")
                    .matcher(text)
                    .replaceAll(match -> match.group(1) == null ? "$0" : "$1 ONLINE;");
        }
        String url = "jdbc:tarn:" + directory.resolve("data")
                + ";sync=off;online_ddl=require;online_dml=on;large_value_size=3B;default_engine=" + engine;
        run(Files.writeString(directory.resolve("schema-changes.sql"), text), () -> DriverManager.getConnection(url));
    }

    /** Runs a script and checks or records its results. The source is called again for each {@code @reopen}. */
    public static void run(Path script, Callable<Connection> source) throws Exception {
        run(script, source, 0);
    }

    private static void run(Path script, Callable<Connection> source, int preparations) throws Exception {
        Path name = script.getFileName();
        List<String> lines = Files.readAllLines(script);
        List<String> transcript = new ArrayList<>();
        List<String> differences = new ArrayList<>();
        StringBuilder sql = new StringBuilder();
        Connection connection = connect(source);
        try {
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                transcript.add(line);
                if (line.equals("-- @reopen")) {
                    connection.close();
                    connection = connect(source);
                }
                if (line.isBlank() || line.startsWith("--")) {
                    continue;
                }
                sql.append(line).append('\n');
                if (line.endsWith(";")) {
                    List<String> expected = lines.subList(i + 1, lines.size()).stream()
                            .takeWhile(next -> next.startsWith(RESULT))
                            .toList();
                    Outcome actual = execute(connection, sql.toString(), preparations);
                    if (!actual.lines().equals(expected)) {
                        differences.add(name + ":" + (i + 1) + ": " + sql + "  expected " + expected + "\n  actual   "
                                + actual.lines() + " " + actual.error());
                    }
                    transcript.addAll(actual.lines());
                    i += expected.size();
                    sql.setLength(0);
                }
            }
        } finally {
            connection.close();
        }
        assertTrue(sql.isEmpty(), "unterminated statement: " + sql);
        if (ExternalPrograms.ENABLED && Boolean.getBoolean("record")) {
            Files.write(script, transcript);
        } else {
            assertTrue(differences.isEmpty(), () -> String.join("\n", differences));
        }
    }

    static String createPostgresDatabase(String name) throws SQLException {
        try (Connection connection = DriverManager.getConnection(PostgresServer.url());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE \"" + name
                    + "\" TEMPLATE template0 LOCALE_PROVIDER builtin BUILTIN_LOCALE 'C.UTF-8' LC_CTYPE 'C.UTF-8'");
        }
        return PostgresServer.url().replace("/postgres?", "/" + name + "?");
    }

    private static Connection connect(Callable<Connection> source) throws Exception {
        Connection connection = source.call();
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TIME ZONE 'UTC'");
            if (System.getProperty("work_mem") != null) {
                statement.execute("SET work_mem = '" + System.getProperty("work_mem") + "'");
            }
        }
        return connection;
    }

    /** The result lines of a statement, and its error message, which is reported but not compared. */
    private record Outcome(List<String> lines, String error) {}

    private static Outcome execute(Connection connection, String sql, int preparations) {
        List<String> lines = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (int i = 1; i <= preparations && SHAREABLE.matcher(sql).matches(); i++) {
                try (PreparedStatement prepared = connection.prepareStatement(sql + " ".repeat(i))) {
                    prepared.getMetaData();
                }
            }
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    StringJoiner row = new StringJoiner("|", RESULT + " ", "");
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        row.add(format(rows, column));
                    }
                    lines.add(row.toString());
                }
            } else if (statement.getUpdateCount() > 0) {
                lines.add(RESULT + " COUNT " + statement.getUpdateCount());
            }
        } catch (SQLException e) {
            return new Outcome(List.of(RESULT + " ERROR " + e.getSQLState()), String.valueOf(e.getMessage()));
        }
        if (!sql.contains("ORDER BY")) {
            lines.sort(null);
        }
        return new Outcome(lines, "");
    }

    private static String format(ResultSet rows, int column) throws SQLException {
        Object value = rows.getObject(column);
        if (value == null) {
            return "NULL";
        }
        if (value instanceof byte[] bytes) {
            return "\\x" + HexFormat.of().formatHex(bytes);
        }
        if (value instanceof Boolean || value instanceof Double || value instanceof Float) {
            return value.toString();
        }
        String text = rows.getString(column).replace("\n", "\\n").replace("\r", "\\r");
        return text.isEmpty() || text.endsWith(" ") ? "'" + text + "'" : text;
    }
}
