package org.tarndb.cli;

import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.console.TarnConsole;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn console} command. */
@Command(name = "console", description = "Serve a web console for a database on 127.0.0.1.")
final class ConsoleCommand extends BaseCommand {
    @Parameters(paramLabel = "DATABASE", description = "The directory or JDBC URL of the database.")
    String database = "";

    @Option(
            names = {"-p", "--port"},
            paramLabel = "N",
            description = "The port (default: any free one).")
    int port;

    @Option(names = "--read-only", description = "Reject statements that change the database.")
    boolean readOnly;

    @Option(
            names = "--allowed-locations",
            paramLabel = "LIST",
            description = "The directories and URI prefixes that SQL may read and write (default: none).")
    @Nullable
    String allowedLocations;

    @Override
    public Integer call() throws SQLException, InterruptedException {
        require(port >= 0 && port <= 0xFFFF, "--port must be between 0 and 65535");
        DatabaseUrl url = DatabaseUrl.of(database).withDefault("allowed_locations", allowedLocations);
        try (TarnConsole web = TarnConsole.start((url.isInMemory() ? url : url.existing())::connect, port, readOnly)) {
            CountDownLatch stop = Commands.stopSignal();
            console().println("Open %s%nPress Ctrl-C to stop.", web.address());
            stop.await();
        }
        return ExitCode.OK;
    }
}
