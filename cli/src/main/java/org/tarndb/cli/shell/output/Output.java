package org.tarndb.cli.shell.output;

import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.StandardStreams;

/** The destinations of results and messages. Without a terminal, standard output receives nothing but results. */
public final class Output implements Closeable {
    /** A producer of result text. */
    @FunctionalInterface
    public interface Content {
        void writeTo(Writer out, Screen screen) throws SQLException, IOException;
    }

    private final StandardStreams streams;
    private final @Nullable Terminal terminal;
    private Format format;
    private boolean expanded;
    private boolean paging = true;
    private @Nullable Writer file;

    public Output(StandardStreams streams, @Nullable Terminal terminal, Format format) {
        this.streams = streams;
        this.terminal = terminal;
        this.format = format;
    }

    public Format format() {
        return expanded ? Format.VERTICAL : format;
    }

    public void setFormat(Format format) {
        this.format = format;
        this.expanded = false;
    }

    /** Switches to the vertical format, or back to the previous one. */
    public void setExpanded(boolean expanded) {
        this.expanded = expanded;
        if (format == Format.VERTICAL) {
            format = Format.TABLE;
        }
    }

    public boolean isPaging() {
        return paging;
    }

    public void setPaging(boolean paging) {
        this.paging = paging;
    }

    /** Sends results to a file, or to standard output if the path is null. */
    public void redirect(@Nullable Path path) throws IOException {
        try (Writer previous = file) {
            file = null;
        }
        file = path == null ? null : Files.newBufferedWriter(path);
    }

    /** Prints rows in the current format. */
    public void print(ResultRows rows) throws SQLException, IOException {
        write((out, screen) -> format().print(rows, out, screen));
    }

    /** Writes to the destination of results. Returns early if the user leaves the pager. */
    public void write(Content content) throws SQLException, IOException {
        if (file == null && terminal != null && paging && terminal.getRows() > 0) {
            page(content, new Pager(terminal));
            return;
        }
        Writer out = file == null ? streams.out() : file;
        try {
            content.writeTo(out, file == null ? Screen.of(terminal) : Screen.PLAIN);
        } finally {
            out.flush();
        }
    }

    private void page(Content content, Pager pager) throws SQLException, IOException {
        try {
            content.writeTo(pager, Screen.of(terminal));
        } catch (SQLException | IOException e) {
            if (!pager.hasQuit()) {
                throw e;
            }
        } finally {
            pager.close();
        }
    }

    /** Prints a line to standard output, even if results are redirected. */
    public void echo(String line) throws IOException {
        streams.out().append(line).append('\n').flush();
    }

    /** Prints a confirmation if there is a terminal. */
    public void status(String line) throws IOException {
        if (terminal != null) {
            echo(Screen.printable(line));
        }
    }

    /** Prints a line to standard error. */
    public void notice(String line) {
        streams.err().println(Screen.printable(line));
    }

    /**
     * Prints an error to standard error.
     *
     * @param script the name of the script, or null for typed input
     * @param line the line on which the failed statement or command starts
     * @param sql the statement, or null if the user did not write it
     */
    public void error(Exception error, @Nullable String script, int line, @Nullable String sql) {
        streams.err().println(ErrorReport.format(error, script, line, sql, Screen.of(terminal)));
    }

    /** Starts a progress bar if there is a terminal. The caller must close it before printing anything. */
    public Progress progress(Progress.Source source) {
        return Progress.start(terminal, source);
    }

    @Override
    public void close() throws IOException {
        redirect(null);
    }
}
