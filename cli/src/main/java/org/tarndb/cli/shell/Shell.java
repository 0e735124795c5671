package org.tarndb.cli.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.input.LineEditor;
import org.tarndb.cli.shell.output.Format;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.support.Commands;
import org.tarndb.parser.script.LineSource;
import org.tarndb.parser.script.ScriptEntry;
import org.tarndb.parser.script.ScriptReader;
import picocli.CommandLine.ExitCode;

/** The interpreter for scripts and typed input. */
final class Shell {
    /** The conventional exit code after SIGINT. */
    static final int INTERRUPTED = 130;

    private static final int MAX_SCRIPT_DEPTH = 32;

    /** The time that the JVM may need to deliver SIGINT to its handler. */
    private static final int SIGNAL_DELAY_MILLIS = 50;

    interface Action {
        void run() throws SQLException, IOException;
    }

    private final Client client;
    private final Output output;
    private final CatalogCommands catalog;
    private final LineSource standardInput;

    private boolean continueOnError;
    private boolean interactive;

    /** Whether the last statement or import of a script has failed. */
    private boolean aborted;

    /** The transaction of the running {@code -c} option, or null if each statement commits separately. */
    private @Nullable ImplicitTransaction implicit;

    private boolean timing;
    private boolean failed;
    private boolean stoppedByError;
    /** Whether {@code \q} has ended the current script or the interactive session. */
    private boolean quit;

    private boolean outputClosed;
    private int scriptDepth;
    private @Nullable ScriptEntry previous;
    private @Nullable String restrictKey;

    Shell(Client client, Output output, LineSource standardInput, boolean continueOnError) {
        this.client = client;
        this.output = output;
        this.catalog = new CatalogCommands(client, output);
        this.standardInput = () -> {
            String line = standardInput.readLine();
            // Ctrl-C also kills the previous program in a pipeline. Its partial output must not count as complete.
            if (line == null && client.awaitCancel(SIGNAL_DELAY_MILLIS)) {
                throw new InterruptedIOException("canceling statement due to user request");
            }
            return line;
        };
        this.continueOnError = continueOnError;
    }

    int exitCode() {
        if (client.isCanceled()) {
            return INTERRUPTED;
        }
        return failed ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    /** Reads and runs typed input until the user quits. */
    void interact(Terminal terminal) throws SQLException, IOException {
        terminal.handle(Terminal.Signal.INT, signal -> {
            terminal.writer().append('\r').flush(); // The next output overwrites the echoed "^C".
            client.cancel();
        });
        LineEditor editor = new LineEditor(
                terminal,
                client::connection,
                Arrays.stream(MetaCommand.values()).map(MetaCommand::spelling).toList());
        output.status(client.driver().describe(client.connection()) + ". Type \\? for help, \\q to quit.");
        interactive = true;
        ScriptEntry unfinished = null;
        while (!quit && !outputClosed && client.isOpen()) {
            String text = editor.read(
                    client.inTransaction() ? "tarn=*> " : "tarn=> ",
                    unfinished == null ? "" : unfinished.text() + "\n");
            if (text == null) {
                return;
            }
            client.resume();
            stoppedByError = false;
            ScriptReader script = new ScriptReader(LineSource.of(text), editor::readData);
            runEntries(script, null);
            // A statement that was interrupted by a command returns to the editor.
            unfinished = script.takeStatement();
        }
    }

    /** Runs the text of a {@code -c} option, as one transaction unless the script is to continue after errors. */
    void runText(String text) throws SQLException, IOException {
        ImplicitTransaction transaction = new ImplicitTransaction(client);
        implicit = !continueOnError && hasSeveralSteps(text) ? transaction : null;
        runScript(ScriptReader.withSeparateData(LineSource.of(text), standardInput), null);
        implicit = null;
        if (aborted && !client.isCanceled() && !outputClosed) {
            transaction.end(false);
        } else {
            // After any other failure, closing the connection rolls back with a warning.
            attempt(() -> transaction.end(true), null, 0, null);
        }
    }

    /** Returns whether a text has several statements or commands that may change data, and does not watch a query. */
    private static boolean hasSeveralSteps(String text) throws IOException {
        ScriptReader script = new ScriptReader(LineSource.of(text), null);
        int steps = 0;
        for (ScriptEntry entry = script.next(); entry != null; entry = script.next()) {
            if (entry.text().startsWith("\\watch")) {
                return false;
            }
            steps += !entry.isCommand() || entry.text().matches("\\\\(i|import|g)\\b.*") ? 1 : 0;
        }
        return steps + (script.takeStatement() == null ? 0 : 1) > 1;
    }

    /** Runs a file, or standard input if the name is {@code -}. */
    void runFile(String name) {
        if (name.equals("-")) {
            runScript(new ScriptReader(standardInput, null), "<stdin>");
        } else {
            attempt(() -> include(name), null, 0, null);
        }
    }

    /** Runs a script that a server may have written, and therefore rejects backslash commands. */
    void runSql(String script, String name) {
        restrictKey = UUID.randomUUID().toString();
        runScript(new ScriptReader(LineSource.of(script), null), name);
    }

    private void include(String name) throws IOException {
        if (scriptDepth == MAX_SCRIPT_DEPTH) {
            throw new IllegalArgumentException("scripts are nested too deeply");
        }
        scriptDepth++;
        try (InputStream in = Files.newInputStream(Commands.expandHome(name))) {
            runScript(new ScriptReader(LineSource.of(in), null), name);
        } finally {
            scriptDepth--;
            restrictKey = null; // A failed dump script never reaches its unrestrict command.
        }
    }

    private void runScript(ScriptReader script, @Nullable String name) {
        runEntries(script, name);
        ScriptEntry last = script.takeStatement();
        if (last != null) {
            runEntry(last, script, name);
        }
        quit = false;
    }

    private void runEntries(ScriptReader script, @Nullable String name) {
        try {
            while (!isStopped()) {
                ScriptEntry entry = script.next();
                if (entry == null) {
                    return;
                }
                runEntry(entry, script, name);
            }
        } catch (IOException e) {
            fail();
            output.error(e, name, script.line(), null);
            script.takeStatement(); // A partly read statement must not run.
        }
    }

    private void fail() {
        failed = true;
        stoppedByError = !continueOnError;
    }

    private boolean isStopped() {
        return quit || outputClosed || client.isCanceled() || stoppedByError;
    }

    /** Runs a statement or command, and returns whether it succeeded. */
    private boolean runEntry(ScriptEntry entry, ScriptReader script, @Nullable String name) {
        if (entry.isCommand()) {
            return attempt(() -> runCommand(MetaCommand.parse(entry.text()), script, name), name, entry.line(), null);
        }
        previous = entry;
        return attempt(() -> timed(() -> execute(entry, script)), name, entry.line(), entry.text());
    }

    /** Runs a statement. As on a server, a script cannot commit a transaction in which a statement has failed. */
    private void execute(ScriptEntry entry, ScriptReader script) throws SQLException, IOException {
        if (!aborted || !client.inTransaction() || Set.of("ROLLBACK", "ABORT").contains(entry.verb())) {
            Action action = () -> client.execute(entry, script);
            ImplicitTransaction transaction = implicit;
            abortOnError(transaction == null ? action : () -> transaction.run(entry, action));
            aborted = false;
        } else if (Set.of("COMMIT", "END").contains(entry.verb())) {
            String options = entry.text().substring(entry.verb().length());
            execute(new ScriptEntry("ROLLBACK" + options, entry.line(), List.of("ROLLBACK")), script);
        } else {
            if (entry.isCopyFromStdin()) {
                script.copyData().close(); // The data must not run as SQL.
            }
            throw new SQLException(
                    "current transaction is aborted, commands ignored until end of transaction block", "25P02");
        }
    }

    private void abortOnError(Action action) throws SQLException, IOException {
        try {
            action.run();
        } catch (SQLException | IOException | RuntimeException e) {
            aborted = !interactive;
            throw e;
        }
    }

    private boolean attempt(Action action, @Nullable String name, int line, @Nullable String sql) {
        if (isStopped()) {
            return false;
        }
        try {
            action.run();
            return true;
        } catch (SQLException | IOException | IllegalArgumentException e) {
            fail();
            if (Commands.isBrokenPipe(e)) {
                outputClosed = true;
            } else {
                output.error(
                        e instanceof SQLException error ? client.driver().translate(error, sql == null ? "" : sql) : e,
                        name,
                        line,
                        sql);
            }
            return false;
        }
    }

    private void timed(Action action) throws SQLException, IOException {
        long startNanos = System.nanoTime();
        action.run();
        if (timing) {
            output.notice(String.format(Locale.ROOT, "Time: %,.3f ms", (System.nanoTime() - startNanos) / 1e6));
        }
    }

    private void runCommand(MetaCommand.Call call, ScriptReader script, @Nullable String name)
            throws SQLException, IOException {
        if (restrictKey != null && call.command() != MetaCommand.UNRESTRICT) {
            throw new IllegalArgumentException("backslash commands are restricted; only \\unrestrict is allowed");
        }
        String first = call.argument(0, "");
        switch (call.command()) {
            case HELP -> output.echo(MetaCommand.help());
            case Q -> quit = true;
            case D -> catalog.describe(first);
            case DT -> catalog.listRelations("table", first);
            case DM -> catalog.listRelations("materialized view", first);
            case DV -> catalog.listRelations("view", first);
            case DF -> catalog.listRoutines(first);
            case DI -> catalog.listIndexes(first);
            case JOBS -> catalog.listJobs();
            case CONNECT -> connect(first);
            case CONNECTIONS -> catalog.listConnections();
            case IMPORT -> {
                if (implicit != null) {
                    implicit.begin();
                }
                abortOnError(() -> timed(new FileImport(
                        client,
                        output,
                        Commands.expandHome(first),
                        call.argument(1, ""),
                        call.arguments().subList(2, call.arguments().size()))::run));
            }
            case I -> include(first);
            case O -> output.redirect(first.isEmpty() ? null : Commands.expandHome(first));
            case G -> runEntry(currentStatement(script), script, name);
            case WATCH -> watch(call, script, name);
            case FORMAT -> output.setFormat(format(first));
            case X -> output.setExpanded(toggle("Expanded display", call, output.format() == Format.VERTICAL));
            case TIMING -> timing = toggle("Timing", call, timing);
            case PAGER -> output.setPaging(toggle("Pager", call, output.isPaging()));
            case ECHO -> output.echo(String.join(" ", call.arguments()));
            case SET -> continueOnError = !stopsOnError(call);
            case RESTRICT -> restrictKey = first;
            case UNRESTRICT -> unrestrict(first);
        }
    }

    private void connect(String name) throws SQLException, IOException {
        try {
            if (implicit != null) {
                implicit.end(true);
            }
            client.switchTo(
                    name.matches("\".*\"")
                            ? name.substring(1, name.length() - 1).replace("\"\"", "\"")
                            : name);
        } catch (SQLException e) {
            continueOnError &= interactive; // The rest of a script must not run in the previous database.
            throw e;
        }
    }

    private static boolean stopsOnError(MetaCommand.Call call) {
        String value = call.argument(1, "on").toLowerCase(Locale.ROOT);
        if (!call.argument(0, "").equals("ON_ERROR_STOP")
                || !Set.of("on", "true", "1", "off", "false", "0").contains(value)) {
            throw MetaCommand.SET.usageError();
        }
        return Set.of("on", "true", "1").contains(value);
    }

    private static Format format(String name) {
        return Arrays.stream(Format.values())
                .filter(format -> format.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(MetaCommand.FORMAT::usageError);
    }

    private boolean toggle(String setting, MetaCommand.Call call, boolean current) throws IOException {
        boolean value = call.toggle(current);
        output.status(setting + (value ? " is on." : " is off."));
        return value;
    }

    private void unrestrict(String key) {
        if (!key.equals(restrictKey)) {
            throw new IllegalArgumentException("the key does not match a preceding \\restrict");
        }
        restrictKey = null;
    }

    private ScriptEntry currentStatement(ScriptReader script) {
        ScriptEntry unfinished = script.takeStatement();
        ScriptEntry entry = unfinished == null ? previous : unfinished;
        if (entry == null) {
            throw new IllegalArgumentException("there is no statement to run");
        }
        return entry;
    }

    private void watch(MetaCommand.Call call, ScriptReader script, @Nullable String name) throws IOException {
        ScriptEntry entry = currentStatement(script);
        String seconds = call.argument(0, "2");
        String count = call.argument(1, "0");
        if (!seconds.matches("\\d*\\.?\\d+") || !count.matches("\\d{1,18}")) {
            throw MetaCommand.WATCH.usageError();
        }
        long intervalMillis = Math.round(Double.parseDouble(seconds) * 1000);
        long remaining = Long.parseLong(count);
        boolean paging = output.isPaging();
        output.setPaging(false);
        try {
            do {
                output.status(
                        String.format(Locale.ROOT, "%tT (every %s s)", LocalTime.now(ZoneId.systemDefault()), seconds));
            } while (runEntry(entry, script, name) && --remaining != 0 && !client.awaitCancel(intervalMillis));
        } finally {
            output.setPaging(paging);
        }
    }
}
