package org.tarndb.cli;

import java.nio.file.Path;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Plurals;
import org.tarndb.txn.Databases;
import org.tarndb.txn.check.CheckReport;
import org.tarndb.txn.check.DirectoryCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** The {@code tarn check} command. Exit code 1 is reserved for corruption, so that scripts can rely on it. */
@Command(
        name = "check",
        description = "Verify the files of a closed database.",
        exitCodeOnExecutionException = CheckCommand.NOT_CHECKED,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:No problems found", "1:The database is corrupt", "2:The check could not be run"})
final class CheckCommand extends BaseCommand {
    static final int CORRUPT = 1;
    static final int NOT_CHECKED = 2;

    private final Env env;

    @Parameters(paramLabel = "DIRECTORY", description = "The database directory.")
    Path directory = Path.of("");

    CheckCommand() {
        this(Env.system());
    }

    CheckCommand(Env env) {
        this.env = env;
    }

    @Override
    public Integer call() {
        int problems = check(directory, "");
        for (Path other : Databases.directories(env.files(), directory)) {
            problems += check(other, "database " + other.getFileName() + ": ");
        }
        Console console = console();
        if (problems == 0) {
            console.println("No problems found.");
            return ExitCode.OK;
        }
        console.println("%s found.", Plurals.count(problems, "problem"));
        return CORRUPT;
    }

    /** Prints the report for one database, and returns the number of problems. */
    private int check(Path database, String prefix) {
        CheckReport report;
        try {
            report = DirectoryCheck.run(unlock(env, database), database);
        } catch (OutOfMemoryError e) {
            throw new IllegalStateException(
                    "out of memory; increase the heap size, for example with TARN_JAVA_OPTS=-Xmx4g", e);
        }
        Console console = console();
        report.checked().forEach(line -> console.println("ok       %s", prefix + line));
        report.notes().forEach(line -> console.println("note     %s", prefix + line));
        report.problems().forEach(line -> console.println("PROBLEM  %s", prefix + line));
        return report.problems().size();
    }

    /** Returns the environment that reads the files of a closed database. Throws INVALID_ENCRYPTION_KEY. */
    static Env unlock(Env env, Path directory) {
        String key = DatabaseUrl.variable(DatabaseUrl.KEY);
        return KeyFile.unlock(
                env,
                directory,
                key == null ? null : new EncryptionKey(key, DatabaseUrl.variable(DatabaseUrl.PREVIOUS_KEY)));
    }
}
