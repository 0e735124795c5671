package org.tarndb.cli;

import org.tarndb.cli.demo.DemoCommand;
import org.tarndb.cli.shell.ShellCommand;
import org.tarndb.cli.shell.UndoCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.DatabaseUrl;
import picocli.CommandLine.Command;

/** The top-level {@code tarn} command. */
@Command(
        name = "tarn",
        description = "Tools for the Tarn database.",
        subcommands = {
            ShellCommand.class,
            ConsoleCommand.class,
            ServerCommand.class,
            ClusterCommand.class,
            MigrateCommand.class,
            UndoCommand.class,
            ImportCommand.class,
            DumpCommand.class,
            BackupCommand.Create.class,
            BackupCommand.Show.class,
            BackupCommand.Restore.class,
            CheckCommand.class,
            SalvageCommand.class,
            DemoCommand.class
        })
public final class TarnCommand {
    public static void main(String[] args) {
        if (System.getProperty("java.util.logging.config.file") == null) {
            System.getProperties().putIfAbsent("java.util.logging.config.class", CommandLog.class.getName());
        }
        System.exit(run(args));
    }

    private static int run(String[] args) {
        if (String.join("", args).contains("\uFFFD") && !"UTF-8".equals(System.getProperty("sun.jnu.encoding"))) {
            System.err.println("ERROR: an argument has characters that the locale cannot represent");
            System.err.println("HINT: Set LC_ALL=C.UTF-8, or pass the SQL in a file.");
            return 2;
        }
        // Building picocli's model would take a third of the time to the prompt, so skip it if there are no options.
        if (args.length == 1 && args[0].equals("shell")) {
            return ShellCommand.runWithDefaults(DatabaseUrl.IN_MEMORY);
        }
        if (args.length == 2 && args[0].equals("shell") && !args[1].matches("[-@].*")) {
            return ShellCommand.runWithDefaults(args[1]);
        }
        return Commands.create(new TarnCommand()).execute(args);
    }
}
