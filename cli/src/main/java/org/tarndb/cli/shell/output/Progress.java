package org.tarndb.cli.shell.output;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.sql.SQLException;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.Console;

/** A progress bar that a background thread redraws. It appears only for slow work, and closing it erases it. */
public final class Progress implements AutoCloseable {
    private static final long REFRESH_MILLIS = 200;

    /**
     * The state of an operation.
     *
     * @param total the total amount of work, or 0 if it is unknown
     * @param unit the unit of the amounts, such as {@code rows}
     */
    public record Status(String label, long done, long total, long perSecond, String unit) {
        /** Describes the reading of a file that began at a {@link System#nanoTime} value. */
        public static Status ofFile(String label, FileChannel file, long startNanos) throws IOException {
            long done = file.position() / 1000;
            return new Status(
                    label, done, file.size() / 1000, (long) (done * 1e9 / (System.nanoTime() - startNanos)), "kB");
        }

        String format() {
            StringJoiner line = new StringJoiner("  ");
            if (total > 0) {
                line.add(Console.bar((int) Math.min(99, done * 100 / total)));
            }
            if (perSecond > 0 && done < total) {
                long seconds = (total - done + perSecond - 1) / perSecond;
                line.add(String.format(
                        Locale.ROOT, "%,d %s/s  ETA %d:%02d", perSecond, unit, seconds / 60, seconds % 60));
            }
            return line.add(Screen.printable(label).replace('\n', ' ')).toString();
        }
    }

    /** A source of updates. It is called on the background thread. */
    @FunctionalInterface
    public interface Source {
        /** Returns the current state, or null if there is nothing to show. */
        @Nullable
        Status poll() throws SQLException, IOException;
    }

    private final @Nullable Terminal terminal;
    private final CountDownLatch closed = new CountDownLatch(1);

    @GuardedBy("this")
    private int drawnWidth;

    private Progress(@Nullable Terminal terminal) {
        this.terminal = terminal;
    }

    static Progress start(@Nullable Terminal terminal, Source source) {
        Progress progress = new Progress(terminal);
        if (terminal != null) {
            Thread thread = new Thread(() -> progress.refresh(source), "tarn-progress");
            thread.setDaemon(true);
            thread.start();
        }
        return progress;
    }

    private void refresh(Source source) {
        try {
            while (!closed.await(REFRESH_MILLIS, TimeUnit.MILLISECONDS)) {
                Status status = source.poll();
                if (status != null) {
                    draw(status.format());
                }
            }
        } catch (SQLException | IOException | InterruptedException e) {
            close(); // The operation continues without a bar.
        }
    }

    private synchronized void draw(String text) {
        if (terminal != null && closed.getCount() > 0) {
            AttributedString line = new AttributedString(
                            text + " ".repeat(Math.max(0, drawnWidth - Screen.widthOf(text))))
                    .columnSubSequence(0, Screen.of(terminal).width() - 1);
            terminal.writer().append("\r" + line + "\r").flush();
            drawnWidth = line.columnLength();
        }
    }

    @Override
    public synchronized void close() {
        if (drawnWidth > 0) {
            draw("");
        }
        closed.countDown();
    }
}
