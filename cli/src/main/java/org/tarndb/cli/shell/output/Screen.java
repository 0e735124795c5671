package org.tarndb.cli.shell.output;

import java.util.Locale;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.jspecify.annotations.Nullable;

/**
 * The properties of an output device.
 *
 * @param width the number of character cells in a line
 */
public record Screen(boolean isTerminal, int width, boolean hasColors) {
    /** A file or a pipe. */
    public static final Screen PLAIN = new Screen(false, Integer.MAX_VALUE, false);

    /** Returns the current properties of a terminal, or {@link #PLAIN} for null. */
    public static Screen of(@Nullable Terminal terminal) {
        if (terminal == null) {
            return PLAIN;
        }
        int width = terminal.getColumns();
        return new Screen(
                true,
                width > 0 ? width : 80,
                colorsEnabled() && !terminal.getType().equals(Terminal.TYPE_DUMB));
    }

    /** Returns false if the user has set the conventional {@code NO_COLOR} variable. */
    public static boolean colorsEnabled() {
        return System.getenv().getOrDefault("NO_COLOR", "").isEmpty();
    }

    String styled(AttributedStyle style, String text) {
        return hasColors ? new AttributedString(text, style).toAnsi() : text;
    }

    /** Returns the number of cells that a printable line occupies. */
    static int widthOf(String line) {
        for (int i = 0; i < line.length(); i++) {
            if (line.charAt(i) > '~') {
                return new AttributedString(line).columnLength();
            }
        }
        return line.length();
    }

    /** Escapes control characters other than line feeds, so that stored text cannot send commands to the terminal. */
    public static String printable(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || !Character.isISOControl(c)) {
                escaped.append(c);
            } else {
                escaped.append(
                        switch (c) {
                            case '\t' -> "\\t";
                            case '\r' -> "\\r";
                            default -> String.format(Locale.ROOT, "\\x%02X", (int) c);
                        });
            }
        }
        return escaped.toString();
    }
}
