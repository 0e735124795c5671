package org.tarndb.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.output.Format;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.cli.support.StandardStreams;
import org.tarndb.parser.script.LineSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn shell} command. */
@Command(
        name = "shell",
        description = "Run SQL interactively, from files or from standard input.",
        footer = "%nType \\? in the shell for its commands.")
public final class ShellCommand extends BaseCommand {
    private final StandardStreams streams;

    @Parameters(
            arity = "0..1",
            paramLabel = "DATABASE",
            description = "A directory, JDBC URL or postgresql:// address (default: in memory).")
    String database = DatabaseUrl.IN_MEMORY;

    @Option(
            names = {"-c", "--command"},
            paramLabel = "SQL",
            description = "Run statements or a command, then exit. Repeatable.")
    List<String> commands = new ArrayList<>();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Run a script (- for standard input), then exit. Repeatable.")
    List<String> files = new ArrayList<>();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "table (default), vertical, csv, json or markdown.")
    Format format = Format.TABLE;

    @Option(names = "--continue-on-error", description = "Run the rest of a script after an error.")
    boolean continueOnError;

    public ShellCommand() {
        this(StandardStreams.system());
    }

    public ShellCommand(StandardStreams streams) {
        this.streams = streams;
    }

    /** Runs the shell on a database with the default options, and returns the exit code. */
    public static int runWithDefaults(String database) {
        ShellCommand command = new ShellCommand();
        command.database = database;
        try {
            return command.call();
        } catch (SQLException | IOException | RuntimeException e) {
            command.streams.err().println("tarn shell: " + Commands.describe(e));
            return ExitCode.SOFTWARE;
        }
    }

    @Override
    public Integer call() throws SQLException, IOException {
        try (Terminal terminal = openTerminal();
                Output output = new Output(streams, terminal, format);
                Client client = new Client(driver(database, url -> url), output)) {
            Shell shell = new Shell(client, output, LineSource.of(streams.in()), continueOnError);
            if (terminal != null && commands.isEmpty() && files.isEmpty()) {
                shell.interact(terminal);
                return ExitCode.OK;
            }
            runCancelable(client, () -> runScripts(shell));
            return shell.exitCode();
        }
    }

    /** Runs an action whose statements Ctrl-C cancels. */
    static void runCancelable(Client client, Shell.Action action) throws SQLException, IOException {
        Object previousHandler = Signals.register("INT", () -> cancelOrExit(client));
        try {
            action.run();
        } finally {
            Signals.unregister("INT", previousHandler);
        }
    }

    /** Returns the driver for an argument. {@code embedded} adjusts the URL of a database in this process. */
    static ShellDriver driver(String database, UnaryOperator<DatabaseUrl> embedded) {
        if (!database.matches("(jdbc:)?postgres(ql)?://.*")) {
            return new EmbeddedDriver(embedded.apply(DatabaseUrl.of(database).allowing("*")));
        }
        return ShellDriver.remote(database);
    }

    /** Exits if there is no statement to cancel, because the main thread may be blocked on standard input. */
    @SuppressWarnings("SystemExitOutsideMain")
    private static void cancelOrExit(Client client) {
        if (client.isCanceled() || !client.cancel()) {
            System.exit(Shell.INTERRUPTED);
        }
    }

    /** Runs the {@code -c} and {@code -f} options in command-line order. */
    private void runScripts(Shell shell) throws SQLException, IOException {
        if (commands.isEmpty() && files.isEmpty()) {
            shell.runFile("-");
            return;
        }
        int command = 0;
        int file = 0;
        for (var option : commandLine().getParseResult().matchedOptions()) {
            if (option.shortestName().equals("-c")) {
                shell.runText(commands.get(command++));
            } else if (option.shortestName().equals("-f")) {
                shell.runFile(files.get(file++));
            }
        }
    }

    /** Returns the terminal, or null if standard input or output is redirected. */
    @SuppressWarnings("SystemConsoleNull")
    private static @Nullable Terminal openTerminal() throws IOException {
        if (System.console() == null) {
            return null;
        }
        // The providers are tried one at a time, because probing with "exec" starts several processes.
        for (String provider : List.of("jni", "exec")) {
            try {
                // Probing for grapheme clusters would delay the prompt until the terminal answers.
                return TerminalBuilder.builder()
                        .system(true)
                        .systemOutput(TerminalBuilder.SystemOutput.SysOut)
                        .provider(provider)
                        .dumb(false)
                        .graphemeCluster(false)
                        .encoding(UTF_8)
                        .stdinEncoding(UTF_8)
                        .stdoutEncoding(UTF_8)
                        .build();
            } catch (IllegalStateException e) {
                // The provider is unavailable, or there is no terminal: Java 22 to 24 always have a console.
            }
        }
        return null;
    }
}
