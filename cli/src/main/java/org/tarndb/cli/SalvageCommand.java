package org.tarndb.cli;

import java.nio.file.Path;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.Console;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Plurals;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Databases;
import org.tarndb.txn.backup.Salvage;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** The {@code tarn salvage} command. */
@Command(
        name = "salvage",
        description = "Copy everything readable in a damaged database to a new one.",
        exitCodeOnExecutionException = 2,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:Nothing was lost", "1:The copy has the reported losses", "2:No copy was created"})
final class SalvageCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "SOURCE", description = "The directory of the damaged database.")
    String source = "";

    @Parameters(index = "1", paramLabel = "TARGET", description = "A new or empty directory for the copy.")
    String target = "";

    @Override
    public Integer call() {
        Path directory = Commands.expandHome(source);
        Path copy = Commands.expandHome(target);
        boolean complete = salvage(directory, copy);
        for (Path other : Databases.directories(Env.system().files(), directory)) {
            try {
                complete &= salvage(other, copy.resolve(directory.relativize(other)));
            } catch (TarnException e) {
                console().println("LOST     database %s: %s", other.getFileName(), e.getMessage());
                complete = false;
            }
        }
        return complete ? ExitCode.OK : 1;
    }

    /** Copies one database and prints its report. Returns whether nothing was lost. */
    private boolean salvage(Path directory, Path copy) {
        Salvage.Report report;
        try {
            report = Salvage.run(CheckCommand.unlock(Env.system(), directory), directory, copy);
        } catch (OutOfMemoryError e) {
            throw new IllegalStateException(
                    "out of memory; increase the heap size, for example with TARN_JAVA_OPTS=-Xmx4g", e);
        }
        Console console = console();
        report.rows()
                .forEach((table, rows) ->
                        console.println("copied   table \"%s\": %s", table, Plurals.count(rows, "row")));
        report.ranges().forEach(range -> console.println("SUSPECT  %s", range.description()));
        report.losses().forEach(loss -> console.println("LOST     %s", loss));
        if (!report.ranges().isEmpty()) {
            console.println("Rows in a suspect range may be missing, outdated, or present although they were deleted.");
        }
        console.println("Salvaged %s to %s", report.point(), copy);
        return report.ranges().isEmpty() && report.losses().isEmpty();
    }
}
