package org.tarndb.cli;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.DatabaseUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** The {@code tarn backup} command. */
@Command(name = "backup", description = "Copy a database to a new directory.")
final class BackupCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "DATABASE", description = "The directory or JDBC URL of the database.")
    String database = "";

    @Parameters(index = "1", paramLabel = "TARGET", description = "A new or empty directory for the copy.")
    String directory = "";

    @Override
    public Integer call() throws SQLException {
        // Allow access only to the target, so that the database's publications cannot run.
        String target = Commands.expandHome(directory)
                .toUri()
                .toString()
                .replace(",", "%2C")
                .replace(";", "%3B");
        try (Connection connection =
                        DatabaseUrl.of(database).existing().allowing(target).connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("BACKUP TO " + statement.enquoteLiteral(directory))) {
            result.next();
            console().println("Backed up %,d bytes to %s", result.getLong("bytes"), result.getString("directory"));
        }
        return ExitCode.OK;
    }
}
