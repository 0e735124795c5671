package org.tarndb.cli;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.importer.TarnImport;
import org.tarndb.storage.error.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn import} command. */
@Command(
        name = "import",
        description = "Copy an H2, SQLite or PostgreSQL database to a new Tarn database.",
        footer = "%nTARN_SOURCE_PASSWORD supplies the password of the source.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Everything was copied",
            "1:No database was created",
            "2:Usage error",
            "3:The database was created with the listed differences"
        })
final class ImportCommand extends BaseCommand {
    private static final int INCOMPLETE = 3;

    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description = "An H2 or SQLite file, a JDBC URL or a postgresql:// address.")
    String source = "";

    @Parameters(index = "1", paramLabel = "DATABASE", description = "A new or empty directory, or its JDBC URL.")
    String database = "";

    @Option(
            names = "--driver",
            paramLabel = "JAR",
            description = "The source's JDBC driver, such as the version of H2 that wrote the file.")
    @Nullable
    Path driver;

    @Option(
            names = {"-U", "--user"},
            paramLabel = "NAME",
            description = "The user of the source.")
    @Nullable
    String user;

    @Override
    public Integer call() throws SQLException {
        PrintWriter err = commandLine().getErr();
        TarnImport task = TarnImport.from(source).progress(err::println);
        if (driver != null) {
            task.driver(driver);
        }
        if (user != null) {
            task.user(user);
        }
        String password = Optional.ofNullable(DatabaseUrl.variable("source_password"))
                .orElse(source.matches("(jdbc:)?postgres.*://.*") ? System.getenv("PGPASSWORD") : null);
        if (password != null) {
            task.password(password);
        }
        String key = DatabaseUrl.variable(DatabaseUrl.KEY);
        if (key != null && !DatabaseUrl.of(database).has(DatabaseUrl.KEY)) {
            task.property(DatabaseUrl.KEY, key);
        }
        CountDownLatch finished = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(onShutdown(task::cancel, finished));
        try {
            TarnImport.Result result = task.into(database);
            long rows =
                    result.rows().values().stream().mapToLong(Long::longValue).sum();
            console()
                    .println(
                            "Imported %s with %s.",
                            Plurals.count(result.rows().size(), "table"), Plurals.count(rows, "row"));
            if (result.differences().isEmpty()) {
                return ExitCode.OK;
            }
            console().println("These objects were omitted or changed:");
            for (Object difference : result.differences()) {
                console().println("  %s", difference.toString().replaceAll("[\\s\\p{Cc}]+", " "));
            }
            return INCOMPLETE;
        } finally {
            finished.countDown();
        }
    }

    /** Returns a hook that lets the import remove its files after Ctrl-C or SIGTERM. */
    private static Thread onShutdown(Runnable cancel, CountDownLatch finished) {
        return new Thread(() -> {
            cancel.run();
            var unused = Uninterruptibles.awaitUninterruptibly(finished, 30, TimeUnit.SECONDS);
        });
    }
}
