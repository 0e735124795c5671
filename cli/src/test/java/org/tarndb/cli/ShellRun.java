package org.tarndb.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tarndb.cli.shell.ShellCommand;
import org.tarndb.cli.shell.UndoCommand;
import org.tarndb.cli.support.Commands;
import org.tarndb.cli.support.StandardStreams;

/** The outcome of running the shell in this JVM with redirected streams. */
public record ShellRun(int exitCode, String out, String err) {
    public static ShellRun of(String input, String... args) {
        return run(ShellCommand::new, input, args);
    }

    /** Runs {@code tarn undo}, which is built on the shell. */
    public static ShellRun ofUndo(String... args) {
        return run(UndoCommand::new, "", args);
    }

    private static ShellRun run(Function<StandardStreams, Object> command, String input, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        StandardStreams streams =
                new StandardStreams(new ByteArrayInputStream(input.getBytes(UTF_8)), out, new PrintWriter(err));
        int exitCode =
                Commands.create(command.apply(streams)).setErr(streams.err()).execute(args);
        return new ShellRun(exitCode, out.toString(), err.toString().replace(System.lineSeparator(), "\n"));
    }

    /** Runs a script that must succeed, and returns its output. */
    static String output(String input, String... args) {
        ShellRun run = of(input, args);
        assertEquals("", run.err());
        assertEquals(0, run.exitCode());
        return run.out();
    }

    static String csv(String input, String... args) {
        return output(
                input, Stream.concat(Stream.of("--format=csv"), Stream.of(args)).toArray(String[]::new));
    }
}
