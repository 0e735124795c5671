package org.tarndb.cli;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.parser.print.SqlPrinter;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base of the commands that run a statement on a backup repository and report its progress. */
abstract class BackupCommand extends BaseCommand {
    private static final String LOCATION = "The directory or s3:// URI of the backups.";
    private static final long PROGRESS_SECONDS = 2;

    @Option(
            names = "--store",
            paramLabel = "OPTION=VALUE",
            description = "An option of the object store, such as endpoint or region.")
    Map<String, String> storeOptions = new LinkedHashMap<>();

    /** Whether a restore has reported that the repository lacks a database of the server. */
    private boolean omitsDatabase;

    private interface RowAction {
        void accept(ResultSet row) throws SQLException;
    }

    private static String allowedEntry(String location) {
        String uri = location.matches("\\w{2,}:/.*")
                ? location
                : Commands.expandHome(location).toUri().toString();
        return uri.replace(",", "%2C").replace(";", "%3B");
    }

    /**
     * Runs a statement, passes each row of its result to an action, and returns whether there were any rows.
     *
     * @param locations the only places that the connection may access, so that no publication runs
     * @param options the entries of the WITH clause
     */
    private boolean run(String database, List<String> locations, String sql, List<String> options, RowAction action)
            throws SQLException {
        DatabaseUrl url = DatabaseUrl.of(database)
                .allowing(locations.stream().map(BackupCommand::allowedEntry).collect(Collectors.joining(",")));
        List<String> allOptions = new ArrayList<>(options);
        for (Map.Entry<String, String> option : storeOptions.entrySet()) {
            url = url.withDefault("object_store.backup." + option.getKey(), option.getValue());
        }
        if (!storeOptions.isEmpty()) {
            allOptions.add("object_store = 'backup'");
        }
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (Connection connection = (url.isInMemory() ? url : url.existing()).connect();
                Connection monitor = url.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SET ROLE NONE; SET statement_timeout = 0; SET default_transaction_read_only = off");
            var unused = timer.scheduleWithFixedDelay(
                    () -> printProgress(monitor), PROGRESS_SECONDS, PROGRESS_SECONDS, TimeUnit.SECONDS);
            try (ResultSet rows = statement.executeQuery(
                    sql + (allOptions.isEmpty() ? "" : " WITH (" + String.join(", ", allOptions) + ")"))) {
                boolean found = false;
                while (rows.next()) {
                    action.accept(rows);
                    found = true;
                }
                for (SQLWarning warning = statement.getWarnings();
                        warning != null;
                        warning = warning.getNextWarning()) {
                    commandLine().getErr().println("Warning: " + warning.getMessage());
                    omitsDatabase |= String.valueOf(warning.getMessage()).contains("\" is not included");
                }
                return found;
            }
        } finally {
            timer.shutdown();
        }
    }

    private void printProgress(Connection monitor) {
        try (Statement statement = monitor.createStatement();
                ResultSet row = statement.executeQuery("SELECT backup_bytes_done, backup_bytes_total"
                        + " FROM information_schema.tarn_database WHERE backup_bytes_total > 0")) {
            if (row.next()) {
                commandLine().getErr().printf(Locale.ROOT, "%,d of %,d bytes%n", row.getLong(1), row.getLong(2));
            }
        } catch (SQLException e) {
            // The statement has ended, and the connection is closed.
        }
    }

    /** The {@code tarn backup} command. */
    @Command(name = "backup", description = "Add an incremental backup of a database to a location.")
    static final class Create extends BackupCommand {
        @Parameters(index = "0", paramLabel = "DATABASE", description = "The directory or JDBC URL of the database.")
        String database = "";

        @Parameters(index = "1", paramLabel = "LOCATION", description = LOCATION)
        String location = "";

        @Option(names = "--retain", paramLabel = "N", description = "Keep only the latest N backups.")
        @Nullable
        Integer versions;

        @Option(names = "--retain-days", paramLabel = "N", description = "Keep what the last N days need.")
        @Nullable
        Integer days;

        @Override
        public Integer call() throws SQLException {
            String retain = versions == null && days == null
                    ? ""
                    : " RETAIN " + Objects.requireNonNullElse(versions, 1) + " VERSIONS"
                            + (days == null ? "" : " AND INTERVAL '" + days + "' DAY");
            super.run(
                    database,
                    List.of(location),
                    "BACKUP TO " + SqlPrinter.quoteLiteral(location) + retain,
                    List.of(),
                    this::print);
            return ExitCode.OK;
        }
    }

    final void print(ResultSet backup) throws SQLException {
        console()
                .println(
                        "Backup %d: %s, CSN %d, %,d bytes, %,d copied",
                        backup.getLong("backup"),
                        backup.getString("created"),
                        backup.getLong("csn"),
                        backup.getObject("bytes", Long.class),
                        backup.getObject("copied_bytes", Long.class));
    }

    /** The {@code tarn backups} command. */
    @Command(name = "backups", description = "List or verify the backups in a location.")
    static final class Show extends BackupCommand {
        @Parameters(paramLabel = "LOCATION", description = LOCATION)
        String location = "";

        @Option(names = "--check", description = "Read and verify all backups and the archive.")
        boolean check;

        private boolean failed;

        @Override
        public Integer call() throws SQLException {
            boolean found = super.run(
                    DatabaseUrl.IN_MEMORY,
                    List.of(location),
                    (check ? "CHECK" : "SHOW") + " BACKUPS FROM " + SqlPrinter.quoteLiteral(location),
                    List.of(),
                    check ? this::printResult : this::print);
            if (!found) {
                commandLine().getErr().println("No backup exists in " + location);
            }
            return failed || !found ? ExitCode.SOFTWARE : ExitCode.OK;
        }

        private void printResult(ResultSet result) throws SQLException {
            boolean ok = result.getString("status").equals("OK");
            failed |= !ok;
            console()
                    .println(
                            "%-8s %s: %s",
                            ok ? "ok" : "PROBLEM",
                            result.getString("object"),
                            result.getString(ok ? "detail" : "status"));
        }
    }

    /** The {@code tarn restore} command. */
    @Command(name = "restore", description = "Create a database from a backup and the archived journal records.")
    static final class Restore extends BackupCommand {
        @Parameters(index = "0", paramLabel = "LOCATION", description = LOCATION)
        String location = "";

        @Parameters(index = "1", paramLabel = "TARGET", description = "A new or empty directory for the database.")
        String target = "";

        @Option(names = "--time", paramLabel = "TIMESTAMP", description = "Stop before the first later commit.")
        @Nullable
        String time;

        @Option(names = "--csn", paramLabel = "CSN", description = "Stop after this commit.")
        @Nullable
        String csn;

        @Option(names = "--backup", paramLabel = "N", description = "Start from this backup.")
        @Nullable
        String backup;

        @Option(
                names = "--encryption",
                paramLabel = "CHANGE",
                description = "keep (default), add or remove. The key is in TARN_ENCRYPTION_KEY.")
        @Nullable
        String encryption;

        @Override
        public Integer call() throws SQLException {
            super.run(
                    DatabaseUrl.IN_MEMORY,
                    List.of(location, target),
                    "RESTORE FROM " + SqlPrinter.quoteLiteral(location) + " TO " + SqlPrinter.quoteLiteral(target),
                    List.of(
                            option("time", time),
                            option("csn", csn),
                            option("backup", backup),
                            option("encryption", encryption)),
                    row -> console()
                            .println(
                                    "Restored CSN %d, committed at %s, to %s",
                                    row.getLong("csn"), row.getString("committed"), target));
            return super.omitsDatabase ? ExitCode.SOFTWARE : ExitCode.OK;
        }

        private static String option(String name, @Nullable String value) {
            return name + " = " + (value == null ? "DEFAULT" : SqlPrinter.quoteLiteral(value));
        }
    }
}
