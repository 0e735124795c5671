package org.tarndb.cli;

import org.tarndb.cli.demo.DemoCommand;
import org.tarndb.cli.shell.ShellCommand;
import org.tarndb.cli.support.Commands;
import picocli.CommandLine.Command;

/** The top-level {@code tarn} command. */
@Command(
        name = "tarn",
        description = "Tools for the Tarn database.",
        subcommands = {ShellCommand.class, DumpCommand.class, BackupCommand.class, CheckCommand.class, DemoCommand.class
        })
public final class TarnCommand {
    public static void main(String[] args) {
        if (System.getProperty("java.util.logging.config.file") == null) {
            // A configuration class that does nothing leaves the engine's loggers without a console handler.
            System.getProperties().putIfAbsent("java.util.logging.config.class", Object.class.getName());
        }
        System.exit(Commands.create(new TarnCommand()).execute(args));
    }
}
