package org.tarndb.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.cli.support.TemporaryDirectory;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Plurals;
import org.tarndb.storage.error.TarnException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn migrate} command. It keeps no history of applied files, so it only ever runs them on a copy. */
@Command(
        name = "migrate",
        description = "Run migration files on a temporary copy of a database, and report whether writers would wait.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Every file runs online",
            "1:A statement failed, or the files could not be run",
            "2:Usage error",
            "3:Writers would wait"
        })
final class MigrateCommand extends BaseCommand {
    private static final int WRITERS_WAIT = 3;
    private static final String PREFIX = "jdbc:tarn:";
    private static final String LOCK_FILE = "tarn.lock";

    /** The properties that the copy keeps. Others could let it publish, archive, listen or join a cluster. */
    private static final String LOCAL_PROPERTY =
            "(?i)\\s*(schema|default_engine|memory_limit|\\w+_size|\\w*encryption_key)\\s*=.*";

    @Option(names = "--dry-run", description = "Leave the database unchanged. Required.")
    boolean dryRun;

    @Parameters(index = "0", paramLabel = "DATABASE", description = "The directory or JDBC URL of the database.")
    String database = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "FILE", description = "SQL files, in the order to run.")
    List<Path> files = new ArrayList<>();

    @Override
    public Integer call() throws SQLException, IOException {
        require(dryRun, "--dry-run is required; apply migrations with Flyway, Liquibase or \"tarn shell -f\"");
        DatabaseUrl source = DatabaseUrl.of(database);
        require(source.url().startsWith(PREFIX), "DATABASE must be a directory or start with " + PREFIX);
        List<DryRun.Script> scripts = new ArrayList<>();
        for (Path file : files) {
            scripts.add(DryRun.Script.read(file));
        }
        List<String> parts = List.of(source.url().substring(PREFIX.length()).split(";", -1));
        try (TemporaryDirectory directory = TemporaryDirectory.create()) {
            Path copy = directory.path().resolve("db");
            if (!source.isInMemory()) {
                copy(Commands.expandHome(parts.get(0)), copy);
            }
            StringBuilder url = new StringBuilder(PREFIX + copy);
            parts.stream()
                    .skip(1)
                    .filter(part -> part.matches(LOCAL_PROPERTY))
                    .forEach(part -> url.append(';').append(part));
            try (DryRun run = new DryRun(new DatabaseUrl(url.toString()), copy, console())) {
                for (DryRun.Script script : scripts) {
                    if (!run.run(script)) {
                        console().println("FAILED: %s cannot be applied.", script.file());
                        return ExitCode.SOFTWARE;
                    }
                }
                if (run.blockingStatements() > 0) {
                    console()
                            .println(
                                    "BLOCKING: writers would wait for %s.",
                                    Plurals.count(run.blockingStatements(), "statement"));
                    return WRITERS_WAIT;
                }
            }
        }
        console().println("OK: writers would wait only for the cut-overs.");
        return ExitCode.OK;
    }

    /** Copies the files without opening the database, which would recover it and resume its jobs. */
    private static void copy(Path source, Path target) throws IOException {
        if (!Files.isRegularFile(source.resolve("tarn.identity"))) {
            throw new IOException("database \"" + source + "\" does not exist");
        }
        try (FileLease lock = DatabaseFiles.lockUnchanged(FileSystem.local(), source.toAbsolutePath())) {
            Path root = source.toRealPath();
            try (Stream<Path> paths = Files.walk(root)) {
                // Reading the lock file through another channel would release the lock.
                for (Path path : paths.filter(path -> !path.endsWith(LOCK_FILE)).toList()) {
                    Path copy = target.resolve(root.relativize(path));
                    if (Files.isDirectory(path)) {
                        Files.createDirectory(copy);
                    } else {
                        Files.copy(path, copy);
                    }
                }
            }
        } catch (TarnException e) {
            throw new IOException("database \"" + source + "\" is in use; restore a backup and use that", e);
        }
    }
}
