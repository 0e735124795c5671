package org.tarndb.cli;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.jdbc.TransactionProbe;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.parser.OnlineStatements;
import org.tarndb.parser.script.LineSource;
import org.tarndb.parser.script.ScriptEntry;
import org.tarndb.parser.script.ScriptReader;
import org.tarndb.storage.error.TarnException;

/**
 * A trial of migration files on a database that nobody else uses. A statement blocks if {@code online_ddl = require}
 * rejects it, and then runs under {@code prefer}. It also blocks if it processes a table while the transaction holds a
 * lock that excludes writers, which {@code require} detects only if a writer is waiting. LOCK TABLE, which is
 * never rejected, blocks if EXPLAIN says so. Not thread-safe.
 */
final class DryRun implements AutoCloseable {
    /** The statements of a file, including those that begin and end its transaction. Added ones have line 0. */
    record Script(Path file, List<ScriptEntry> statements) {
        static Script read(Path file) throws IOException {
            List<ScriptEntry> statements = new ArrayList<>();
            try (InputStream in = Files.newInputStream(file)) {
                ScriptReader reader = new ScriptReader(LineSource.of(in), null);
                try {
                    for (ScriptEntry entry = reader.next(); entry != null; entry = reader.next()) {
                        statements.add(entry);
                    }
                } catch (CharacterCodingException e) {
                    throw new IOException(file + ":" + reader.line() + ": " + Commands.describe(e), e);
                }
                ScriptEntry last = reader.takeStatement();
                if (last != null) {
                    statements.add(last);
                }
            }
            // Like Flyway, use one transaction unless the statements cannot run in one.
            if (statements.stream().noneMatch(entry -> Set.of("BEGIN", "START").contains(entry.verb()))
                    && !statements.stream().allMatch(entry -> OnlineStatements.excludesTransaction(entry.text()))) {
                statements.add(0, new ScriptEntry("BEGIN", 0, List.of("BEGIN")));
                statements.add(new ScriptEntry("COMMIT", 0, List.of("COMMIT")));
            }
            return new Script(file, statements);
        }
    }

    private static final String WOULD_BLOCK = "statement would block writers";
    private static final Set<String> EXPLAINED = Set.of("CREATE", "ALTER", "DROP", "REINDEX", "TRUNCATE", "LOCK");
    private static final Set<String> INSTANT =
            Set.of("BEGIN", "START", "SET", "RESET", "SAVEPOINT", "RELEASE", "COMMENT", "GRANT", "REVOKE");
    private static final Set<String> ENDS = Set.of("COMMIT", "END");

    /** The number of rows that {@code require} lets a transaction write while writers wait. */
    private static final int MAX_LOCKED_ROWS = 10_000;

    private static final long SAMPLE_MILLIS = 50;
    private static final int TEXT_WIDTH = 42;
    private static final Pattern NOTE_LINE = Pattern.compile("\\S.{0,72}(?=\\s|$)|\\S+");
    private static final String ROW = "%5s  %-8s %10s %10s  %s";

    /** The committed tables whose writers are excluded. */
    private static final String LOCKED_TABLES = """
            SELECT DISTINCT object FROM information_schema.tarn_locks
            WHERE kind = 'TABLE' AND mode IN ('SHARE', 'SHARE ROW EXCLUSIVE', 'EXCLUSIVE', 'ACCESS EXCLUSIVE')
            AND object IN (SELECT 'table "' || name || '"' FROM information_schema.tables,
                LATERAL (VALUES (table_name::text), (table_schema || '.' || table_name)) names (name))
            ORDER BY 1""";

    private final Path directory;
    private final Console console;
    private final Connection connection;
    private final Connection monitor;
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private List<String> lockedTables = List.of();
    private int blockingStatements;

    DryRun(DatabaseUrl url, Path directory, Console console) throws SQLException {
        this.directory = directory;
        this.console = console;
        connection = url.withDefault("online_ddl", "require")
                .withDefault("online_dml", "on")
                .connect();
        monitor = url.connect();
    }

    int blockingStatements() {
        return blockingStatements;
    }

    /** Runs a file and prints a line for each statement. Returns false after the first error. */
    boolean run(Script script) throws SQLException {
        console.println("%s", script.file());
        console.println(ROW, "line", "method", "time", "space", "statement");
        for (ScriptEntry entry : script.statements()) {
            if (entry.line() == 0 && entry.verb().equals("BEGIN")) {
                execute(entry.text());
            } else if (!run(entry)) {
                return false;
            }
        }
        if (connection.unwrap(TransactionProbe.class).inTransaction()) {
            note("The file ends without COMMIT, so its transaction would be rolled back.");
            return false;
        }
        console.println("%s", "");
        return true;
    }

    private boolean run(ScriptEntry entry) throws SQLException {
        String setting = query(connection, "SHOW online_ddl").get(0);
        if (setting.equals("prefer")) {
            execute("SET online_ddl = require");
        }
        List<String> plan = explain(entry);
        String predicted = field(plan, "Method");
        String reason = setting.equals("off") || entry.verb().equals("LOCK") ? field(plan, "Reason") : null;
        SQLException error = null;
        Usage usage = new Usage();
        long rows = 0;
        try {
            try {
                rows = execute(entry.text());
            } catch (SQLException e) {
                TarnException cause = SqlErrors.unwrap(e).orElse(null);
                if (cause == null || !cause.primaryMessage().startsWith(WOULD_BLOCK)) {
                    throw e;
                }
                reason = Objects.requireNonNullElse(cause.detail(), cause.primaryMessage());
                execute("SET online_ddl = prefer");
                rows = execute(entry.text());
            }
        } catch (SQLException e) {
            error = e;
        }
        usage.stop();

        List<String> lockedBefore = lockedTables;
        lockedTables = query(monitor, LOCKED_TABLES);
        boolean instant = "instant".equals(predicted) || INSTANT.contains(entry.verb());
        if (reason == null && !lockedTables.isEmpty() && (predicted != null ? !instant : rows > MAX_LOCKED_ROWS)) {
            reason = "It processes rows while the transaction excludes writers.";
        }
        String method;
        if (error != null) {
            method = "failed";
        } else if (reason != null) {
            method = "blocking";
            blockingStatements++;
        } else if (ENDS.contains(entry.verb())) {
            method = "commit";
        } else {
            method = instant ? "instant" : lockedTables.isEmpty() ? "online" : "locked";
        }
        String text = entry.text().replaceAll("\\s+", " ");
        console.println(
                ROW,
                entry.line() == 0 ? "" : entry.line(),
                method,
                usage.millis + " ms",
                usage.space(),
                text.length() <= TEXT_WIDTH ? text : text.substring(0, TEXT_WIDTH - 3) + "...");
        if (error != null) {
            note(Commands.describe(error));
            return false;
        }
        if (reason != null) {
            note(reason);
        }
        lockedTables.stream()
                .filter(table -> !lockedBefore.contains(table))
                .forEach(table -> note("Writers of " + table + " wait from here until the commit."));
        return true;
    }

    private void note(String text) {
        NOTE_LINE.matcher(text).results().forEach(line -> console.println("       %s", line.group()));
    }

    /** Returns the lines of EXPLAIN for DDL or LOCK TABLE, or no lines. */
    private List<String> explain(ScriptEntry entry) {
        try {
            return EXPLAINED.contains(entry.verb()) ? query(connection, "EXPLAIN " + entry.text()) : List.of();
        } catch (SQLException e) {
            return List.of(); // Running the statement reports the error.
        }
    }

    private static @Nullable String field(List<String> plan, String label) {
        String prefix = "  " + label + ": ";
        return plan.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst()
                .orElse(null);
    }

    /** Runs a statement, and returns the number of rows that it changed or returned. */
    private long execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return statement.getLargeUpdateCount();
            }
            long count = 0;
            for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                count++;
            }
            return count;
        }
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    /** The duration of a statement, and the largest sampled growth of the files and the transaction's memory. */
    private final class Usage {
        private final long startBytes = usedBytes();
        private final LongAccumulator peakBytes = new LongAccumulator(Math::max, startBytes);
        private final Future<?> sampling = sampler.scheduleWithFixedDelay(
                () -> peakBytes.accumulate(usedBytes()), SAMPLE_MILLIS, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
        private final long startNanos = System.nanoTime();
        private long millis;

        void stop() {
            millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            sampling.cancel(false);
            peakBytes.accumulate(usedBytes());
        }

        String space() {
            long kilobytes = (peakBytes.get() - startBytes) >> 10;
            return kilobytes < 10_000 ? kilobytes + " KB" : (kilobytes >> 10) + " MB";
        }
    }

    private long usedBytes() {
        long files = size(directory.toFile());
        try {
            return files
                    + Long.parseLong(query(monitor, "SELECT transaction_bytes FROM information_schema.tarn_database")
                            .get(0));
        } catch (SQLException e) {
            return files; // The database has been closed.
        }
    }

    /** Uses {@link File}, which does not fail for a file that has just been deleted. */
    private static long size(File file) {
        File[] children = file.listFiles();
        long bytes = children == null ? file.length() : 0;
        for (int i = 0; children != null && i < children.length; i++) {
            bytes += size(children[i]);
        }
        return bytes;
    }

    @Override
    public void close() throws SQLException {
        sampler.shutdown();
        try (monitor) {
            connection.close();
        }
    }
}
