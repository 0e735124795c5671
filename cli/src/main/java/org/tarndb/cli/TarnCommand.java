package org.tarndb.cli;

import org.tarndb.cli.demo.DemoCommand;
import org.tarndb.cli.support.Commands;
import picocli.CommandLine.Command;

/** The top-level {@code tarn} command. */
@Command(
        name = "tarn",
        description = "Tools for the Tarn database.",
        subcommands = {DemoCommand.class, CheckCommand.class})
public final class TarnCommand {
    public static void main(String[] args) {
        System.exit(Commands.create(new TarnCommand()).execute(args));
    }
}
