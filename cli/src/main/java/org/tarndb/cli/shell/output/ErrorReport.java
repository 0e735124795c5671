package org.tarndb.cli.shell.output;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.StringJoiner;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.Commands;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.TarnException;

/** The text of an error, with a caret under its position in the statement. */
final class ErrorReport {
    private static final int MAX_WIDTH = 120;
    private static final int MIN_EXCERPT_WIDTH = 20;
    private static final String ELLIPSIS = "...";

    private ErrorReport() {}

    static String format(
            Exception exception, @Nullable String file, int firstLine, @Nullable String sql, Screen screen) {
        TarnException error = SqlErrors.unwrap(exception).orElse(null);
        TarnException.Position position = error == null || sql == null ? null : error.position();
        int line = firstLine + (position == null ? 0 : position.line() - 1);
        StringJoiner report = new StringJoiner("\n");
        if (exception instanceof SQLException sqlError) {
            report.add((error == null ? sqlError.getMessage() : error.primaryMessage()) + " (SQLSTATE "
                    + sqlError.getSQLState() + ")");
        } else {
            report.add(Commands.describe(exception));
        }
        if (position != null && sql != null) {
            Arrays.stream(sql.split("\r?\n", -1))
                    .skip(Math.max(0, position.line() - 1))
                    .findFirst()
                    .ifPresent(text -> report.add(
                            excerpt("LINE " + line + ": ", text.replace('\t', ' '), position.column(), screen)));
        }
        if (error != null && error.detail() != null) {
            report.add("DETAIL: " + error.detail());
        }
        if (error != null && error.hint() != null) {
            report.add("HINT: " + error.hint());
        }
        if (error != null && error.context() != null) {
            report.add("CONTEXT: " + error.context());
        }
        return (file == null ? "" : file + ":" + line + ": ")
                + screen.styled(AttributedStyle.BOLD.foreground(AttributedStyle.RED), "ERROR:") + " "
                + Screen.printable(report.toString());
    }

    /** Returns the part of a line around a column, which counts code points from 1, and a line with the caret. */
    private static String excerpt(String label, String text, int column, Screen screen) {
        int index =
                text.offsetByCodePoints(0, Math.max(0, Math.min(column - 1, text.codePointCount(0, text.length()))));
        int caret = Screen.widthOf(Screen.printable(text.substring(0, index)));
        AttributedString line = new AttributedString(Screen.printable(text));
        int width = Math.max(
                MIN_EXCERPT_WIDTH, Math.min(screen.width(), MAX_WIDTH) - label.length() - 2 * ELLIPSIS.length());
        int start = Math.max(0, Math.min(caret - width / 2, line.columnLength() - width));
        String before = label + (start > 0 ? ELLIPSIS : "") + line.columnSubSequence(start, caret);
        String after =
                line.columnSubSequence(caret, start + width) + (start + width < line.columnLength() ? ELLIPSIS : "");
        return before + after + "\n" + " ".repeat(Screen.widthOf(before)) + "^";
    }
}
