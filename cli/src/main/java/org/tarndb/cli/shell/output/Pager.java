package org.tarndb.cli.shell.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Writer;
import java.util.stream.IntStream;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/** A writer that starts the user's pager once the text exceeds the screen. Shorter text is printed on closing. */
final class Pager extends Writer {
    private final Terminal terminal;
    private final Attributes attributes;
    private final StringBuilder pending = new StringBuilder();
    private long freeLines;
    private @Nullable Writer target;
    private @Nullable Process process;
    private boolean quit;

    Pager(Terminal terminal) {
        this.terminal = terminal;
        this.attributes = terminal.getAttributes();
        this.freeLines = terminal.getRows();
    }

    /** Returns whether a write failed because the user left the pager. */
    boolean hasQuit() {
        return quit;
    }

    @Override
    public void write(char[] chars, int offset, int length) throws IOException {
        pending.append(chars, offset, length);
        if (target == null) {
            freeLines -= IntStream.range(offset, offset + length)
                    .filter(i -> chars[i] == '\n')
                    .count();
            if (freeLines > 0) {
                return;
            }
            target = start();
        }
        try {
            target.append(pending);
        } catch (IOException e) {
            quit = true;
            throw e;
        } finally {
            pending.setLength(0);
        }
    }

    private Writer start() {
        ProcessBuilder builder = new ProcessBuilder(
                        System.getenv().getOrDefault("PAGER", "less").strip().split("\\s+", -1))
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().merge("LESS", "-FKRX", (options, defaults) -> "-R " + options);
        builder.environment().putIfAbsent("LESSCHARSET", "utf-8");
        try {
            process = builder.start();
            return process.outputWriter(UTF_8);
        } catch (IOException e) {
            return terminal.writer(); // PAGER is empty or not installed.
        }
    }

    @Override
    public void flush() {}

    /** Waits until the user leaves the pager. */
    @Override
    public void close() {
        if (process == null) {
            terminal.writer().append(pending).flush();
            return;
        }
        try {
            process.outputWriter(UTF_8).close();
        } catch (IOException e) {
            quit = true;
        }
        process.onExit().join();
        terminal.setAttributes(attributes);
    }
}
