package org.tarndb.cli;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.DatabaseUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn server} command. It opens a database with the {@code listen} property and waits. */
@Command(
        name = "server",
        description = "Serve a database to PostgreSQL clients.",
        footer =
                "%nThe first start sets the password of the user \"tarn\" from TARN_PASSWORD, or generates one in DATABASE/admin.password.")
final class ServerCommand extends BaseCommand {
    private static final long POLL_MILLIS = 200;

    @Parameters(paramLabel = "DATABASE", description = "A directory, optionally followed by ;property=value.")
    String database = "";

    @Option(names = "--host", paramLabel = "ADDRESS", description = "The address to listen on (default: 127.0.0.1).")
    String host = "127.0.0.1";

    @Option(
            names = {"-p", "--port"},
            paramLabel = "N",
            description = "The port, or 0 for any free one (default: 5433).")
    int port = 5433;

    @Option(names = "--tls-certificate", paramLabel = "FILE", description = "The certificate chain in PEM format.")
    @Nullable
    String certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The private key in PEM format.")
    @Nullable
    String key;

    @Option(names = "--allow-plaintext", description = "Do not require TLS on a non-loopback address.")
    @Nullable
    Boolean allowPlaintext;

    @Option(names = "--max-connections", paramLabel = "N", description = "The connection limit (default: 1000).")
    @Nullable
    Integer maxConnections;

    @Option(
            names = "--allowed-locations",
            paramLabel = "LIST",
            description =
                    "The directories and URI prefixes that administrators may read and write from SQL (default: none).")
    @Nullable
    String allowedLocations;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() throws SQLException, InterruptedException {
        require(port >= 0 && port <= 0xFFFF, "--port must be between 0 and 65535");
        for (String property : List.of("read_only", "isolation", "schema", "user")) {
            require(
                    !url().has(property),
                    "property \"" + property
                            + "\" does not apply to clients; use privileges or ALTER DATABASE ... SET");
        }
        CountDownLatch stop;
        try (Connection connection = url().connect();
                Statement statement = connection.createStatement()) {
            stop = Commands.stopSignal();
            for (SQLWarning warning = connection.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                console().println("Note: %s", String.valueOf(warning.getMessage()));
            }
            String address = show(statement, "listen_addresses");
            console()
                    .println(
                            "Listening on postgresql://tarn@%s:%s/tarn",
                            address.contains(":") ? "[" + address + "]" : address, show(statement, "port"));
            watch(connection, stop);
        }
        // Unless a signal arrived, a client has run SHUTDOWN and still waits for the reply.
        console().println("%s", stop.await(POLL_MILLIS, TimeUnit.MILLISECONDS) ? "Stopped." : "Stopped by SHUTDOWN.");
        return ExitCode.OK;
    }

    /** Waits for a signal or SHUTDOWN. Reports a node's role meanwhile, because it accepts no login until it joins. */
    private void watch(Connection connection, CountDownLatch stop) throws InterruptedException, SQLException {
        boolean replicated = url().has("node");
        String reported = "";
        while (true) {
            try {
                if (stop.await(POLL_MILLIS, TimeUnit.MILLISECONDS) || !connection.isValid(0)) {
                    return;
                }
                String role = replicated ? describeRole(connection) : "";
                if (!role.isEmpty() && !role.equals(reported)) {
                    console().println("%s %s", Instant.now().truncatedTo(ChronoUnit.MILLIS), role);
                    reported = role;
                }
            } catch (OutOfMemoryError e) {
                Thread.yield(); // A client has filled the heap. Leaving the loop would close the database.
            }
        }
    }

    private static String describeRole(Connection connection) throws SQLException {
        try {
            return NodeRow.readAll(connection).get(0).describe();
        } catch (SQLException e) {
            return connection.isValid(0) ? "Could not read the role: " + Commands.describe(e) : "";
        }
    }

    private DatabaseUrl url() {
        return node.applyTo(DatabaseUrl.of(database))
                .withDefault("listen", host + ":" + port)
                .withDefault("keep_open", false)
                .withDefault("tls_certificate", certificate)
                .withDefault("tls_key", key)
                .withDefault("allow_plaintext", allowPlaintext)
                .withDefault("max_connections", maxConnections)
                .withDefault("allowed_locations", allowedLocations);
    }

    private static String show(Statement statement, String setting) throws SQLException {
        try (ResultSet rows = statement.executeQuery("SHOW " + setting)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
