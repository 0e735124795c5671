package org.tarndb.cli.support;

import com.google.errorprone.annotations.FormatMethod;
import java.io.PrintWriter;
import java.util.Locale;

/** Locale-independent console output with progress bars. Not thread-safe. */
public final class Console {
    private static final int BAR_WIDTH = 25;

    private final PrintWriter out;
    private final boolean terminal;

    public Console(PrintWriter out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    @FormatMethod
    public void println(String format, Object... args) {
        out.println(String.format(Locale.ROOT, format, args));
        out.flush();
    }

    /** Returns the text of a progress bar. */
    public static String bar(int percent) {
        int filled = percent * BAR_WIDTH / 100;
        return String.format(Locale.ROOT, "[%s%s] %3d%%", "#".repeat(filled), ".".repeat(BAR_WIDTH - filled), percent);
    }

    /** Starts a progress bar. The caller must finish the bar before printing anything else. */
    public ProgressBar startProgress(String label) {
        ProgressBar bar = new ProgressBar(label);
        bar.update(0);
        return bar;
    }

    /** A progress bar that never moves backward. Without a terminal, only the final status is printed. */
    public final class ProgressBar {
        private final String label;
        private int percent = -1;

        private ProgressBar(String label) {
            this.label = String.format(Locale.ROOT, "  %-18s", label);
        }

        /** Advances the bar, to at most 99%: an index build still has work to do after it has read all rows. */
        public void update(int newPercent) {
            advanceTo(Math.min(newPercent, 99));
        }

        /** Fills the bar and ends the line with the elapsed time. */
        public void complete(double millis) {
            advanceTo(100);
            finish(String.format(Locale.ROOT, "done in %,.0f ms", millis));
        }

        /** Leaves the bar at its current position and ends the line with a status. */
        public void finish(String status) {
            println("%s %s", terminal ? "" : label, status);
        }

        private void advanceTo(int newPercent) {
            if (terminal && newPercent > percent) {
                percent = newPercent;
                out.print("\r" + label + " " + bar(percent));
                out.flush();
            }
        }
    }
}
