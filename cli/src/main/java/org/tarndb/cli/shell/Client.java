package org.tarndb.cli.shell;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.Reader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.shell.output.Progress;
import org.tarndb.cli.shell.output.ResultRows;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.ScriptEntry;
import org.tarndb.parser.script.ScriptReader;
import org.tarndb.planner.api.Notification;

/** The shell's connection. It runs one statement at a time, which any thread may cancel. */
final class Client implements AutoCloseable {
    private static final String SUCCESSFUL_COMPLETION = "00000";
    private static final String FEATURE_NOT_SUPPORTED = "0A000";
    private static final String QUERY_CANCELED = "57014";
    private static final String PUBLISH_PROGRESS = """
            SELECT pg_catalog.lower(phase) || ' ' || table_name, rows_done, rows_total, rows_per_second
            FROM information_schema.tarn_publication_runs
            WHERE publication_name IS NULL AND ended IS NULL
            ORDER BY id DESC, rows_total - rows_done DESC NULLS LAST""";

    private static final Set<String> QUERY_VERBS = Set.of("SELECT", "TABLE", "VALUES", "WITH");

    private final ShellDriver driver;
    private final Output output;
    private volatile Connection connection;

    /** The database of the last {@link #switchTo}. */
    @GuardedBy("this")
    private @Nullable String database;

    private volatile CountDownLatch canceled = new CountDownLatch(1);
    private volatile @Nullable Statement running;

    /** A second connection that reads progress while the first is busy. */
    @GuardedBy("this")
    private @Nullable Connection monitor;

    Client(ShellDriver driver, Output output) throws SQLException {
        this.driver = driver;
        this.output = output;
        this.connection = driver.connect();
        printWarnings(connection.getWarnings());
    }

    Connection connection() {
        return connection;
    }

    /** Replaces the connection. Keeps the old one after a failure. */
    synchronized void switchTo(String name) throws SQLException {
        if (inTransaction()) {
            throw new SQLException("\\connect cannot run inside a transaction block", "25001");
        }
        Connection opened = driver.connectTo(name);
        try (Connection first = connection;
                Connection second = monitor) {
            connection = opened;
            monitor = null;
            database = name;
        }
        printWarnings(opened.getWarnings());
    }

    ShellDriver driver() {
        return driver;
    }

    boolean isOpen() throws SQLException {
        return driver.isOpen(connection);
    }

    boolean inTransaction() throws SQLException {
        return isOpen() && driver.inTransaction(connection);
    }

    /** Runs an operation that {@link #cancel} can stop. */
    void run(ShellDriver.Work work) throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            running = statement;
            checkCanceled();
            work.run(statement);
        } finally {
            running = null;
        }
    }

    /** Prints the rows of a query that pass a filter. */
    void print(String sql, ResultRows.Filter filter) throws SQLException, IOException {
        run(statement -> output.print(new ResultRows(statement.executeQuery(sql), filter)));
    }

    /** Returns the first column of a query. */
    List<String> strings(String sql) throws SQLException, IOException {
        List<String> values = new ArrayList<>();
        run(statement -> {
            for (ResultSet rows = statement.executeQuery(sql); rows.next(); ) {
                values.add(rows.getString(1));
            }
        });
        return values;
    }

    /** Runs a statement of a script and prints its outcome. */
    void execute(ScriptEntry entry, ScriptReader script) throws SQLException, IOException {
        try (Reader data = entry.isCopyFromStdin() ? script.copyData() : null) {
            if (data != null || entry.isCopyToStdout()) {
                requireUtf8Text(entry.text());
            }
            run(statement -> {
                if (entry.isCopyToStdout()) {
                    output.write((out, screen) -> driver.copyOut(statement, entry.text(), out));
                } else if (data != null) {
                    output.status(entry.tag(driver.copyIn(statement, entry.text(), data)));
                    printWarnings(statement.getWarnings());
                } else if (QUERY_VERBS.contains(entry.verb())) {
                    driver.stream(statement, query -> executeAndPrint(query, entry));
                } else {
                    executeAndPrint(statement, entry);
                }
            });
        }
    }

    /** Rejects a COPY whose data the shell's streams would corrupt. */
    private static void requireUtf8Text(String sql) throws SQLException {
        List<Copy.CopyOption> options;
        try {
            options = new SqlParser().parse(sql) instanceof Copy copy ? copy.options() : List.of();
        } catch (ParseException e) {
            return; // Executing the statement reports the error.
        }
        for (Copy.CopyOption option : options) {
            String text = option.name().text() + " " + option.value();
            if (text.matches("(?i)format (binary|parquet)|encoding (?!(utf.?8|unicode)$).*")) {
                throw new SQLException(
                        "the shell copies only UTF-8 text, and does not support " + text, FEATURE_NOT_SUPPORTED);
            }
        }
    }

    private void executeAndPrint(Statement statement, ScriptEntry entry) throws SQLException, IOException {
        Progress.Source job = driver.watchJob(statement);
        boolean hasRows;
        try (Progress bar = output.progress(entry.verb().equals("PUBLISH") ? this::publishStatus : job)) {
            hasRows = statement.execute(entry.text());
        } catch (SQLException e) {
            if (!statement.isClosed()) {
                printWarnings(statement.getWarnings());
            }
            throw e;
        }
        if (!isOpen()) {
            output.status(entry.tag(0));
            return;
        }
        if (hasRows) {
            output.print(new ResultRows(statement.getResultSet(), row -> {
                checkCanceled();
                return true;
            }));
        } else {
            output.status(entry.tag(statement.getLargeUpdateCount()));
        }
        printMessages(statement);
    }

    /** Runs a transaction statement of the shell's own, without a confirmation. */
    void control(String sql) throws SQLException, IOException {
        run(statement -> {
            statement.execute(sql);
            printMessages(statement);
        });
    }

    private void printMessages(Statement statement) throws SQLException {
        printWarnings(statement.getWarnings());
        for (Notification received : driver.notifications(connection)) {
            output.notice("Notification \"" + received.channel() + "\" from session " + received.processId()
                    + (received.payload().isEmpty() ? "" : ": " + received.payload()));
        }
    }

    private void printWarnings(@Nullable SQLWarning first) {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (driver.isProgress(warning)) {
                continue;
            }
            output.notice((SUCCESSFUL_COMPLETION.equals(warning.getSQLState()) ? "NOTICE: " : "WARNING: ")
                    + warning.getMessage());
        }
    }

    private synchronized Progress.@Nullable Status publishStatus() throws SQLException {
        if (!isOpen()) {
            return null;
        }
        if (monitor == null) {
            monitor = database == null ? driver.connect() : driver.connectTo(database);
        }
        try (Statement statement = monitor.createStatement();
                ResultSet run = statement.executeQuery(PUBLISH_PROGRESS)) {
            return run.next()
                    ? new Progress.Status(run.getString(1), run.getLong(2), run.getLong(3), run.getLong(4), "rows")
                    : null;
        }
    }

    /** Stops all work until {@link #resume}, and returns whether a statement was running. */
    boolean cancel() {
        canceled.countDown();
        Statement statement = running;
        try {
            if (statement != null) {
                driver.cancel(statement);
            }
        } catch (SQLException e) {
            // The statement has just finished.
        }
        return statement != null;
    }

    void resume() {
        canceled = new CountDownLatch(1);
    }

    boolean isCanceled() {
        return canceled.getCount() == 0;
    }

    void checkCanceled() throws SQLException {
        if (isCanceled()) {
            throw new SQLException("canceling statement due to user request", QUERY_CANCELED);
        }
    }

    /** Waits for {@link #cancel}, and returns false if the time elapses first. */
    boolean awaitCancel(long millis) {
        try {
            return canceled.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public synchronized void close() throws SQLException {
        try (Connection first = connection;
                Connection second = monitor) {
            if (inTransaction()) {
                output.notice("WARNING: the open transaction was rolled back");
            }
        }
    }
}
