package org.tarndb.cli.shell.output;

import java.io.IOException;
import java.io.Writer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;

/**
 * A printer for aligned results. It measures one batch of rows at a time, so a later batch may widen the columns.
 * Values are wrapped to fit the screen but never truncated. If there are too many columns, rows are printed vertically.
 */
final class TablePrinter {
    private static final int BATCH_ROWS = 1000;
    private static final int BATCH_CHARS = 1 << 22;
    private static final int MIN_WRAP_WIDTH = 10;
    /** The width of the margins and the separator of a column. */
    private static final int COLUMN_OVERHEAD = 3;

    private record Cell(List<String> lines, AttributedStyle style, boolean alignRight) {
        static Cell of(String text, AttributedStyle style, boolean alignRight) {
            return new Cell(List.of(Screen.printable(text).split("\n", -1)), style, alignRight);
        }

        int width() {
            return lines.stream().mapToInt(Screen::widthOf).max().orElse(0);
        }
    }

    /** One screen line of a cell. The marker shows whether the value continues on the next line. */
    private record Fragment(String text, char marker) {}

    private final ResultRows rows;
    private final Writer out;
    private final Screen screen;
    private final List<Cell> header;
    private final int[] naturalWidths;
    private final String horizontal;

    TablePrinter(ResultRows rows, Writer out, Screen screen) {
        this.rows = rows;
        this.out = out;
        this.screen = screen;
        this.header = rows.labels().stream()
                .map(label -> Cell.of(label, AttributedStyle.BOLD, false))
                .toList();
        this.naturalWidths = header.stream().mapToInt(Cell::width).toArray();
        this.horizontal = screen.isTerminal() ? "─" : "-";
    }

    void print(boolean vertical) throws SQLException, IOException {
        List<List<Cell>> batch = readBatch();
        boolean asTable = !vertical && fits(MIN_WRAP_WIDTH);
        if (asTable) {
            printHeader(fittedWidths());
        }
        for (long number = 1; !batch.isEmpty(); batch = readBatch()) {
            asTable &= fits(MIN_WRAP_WIDTH);
            int[] widths = asTable ? fittedWidths() : verticalWidths();
            for (List<Cell> row : batch) {
                if (asTable) {
                    printRow(row, widths);
                } else {
                    printRecord(number, row, widths);
                }
                number++;
            }
        }
        if (screen.isTerminal()) {
            out.write(String.format(Locale.ROOT, "(%,d %s)\n", rows.count(), rows.count() == 1 ? "row" : "rows"));
        }
        out.write("\n");
    }

    private List<List<Cell>> readBatch() throws SQLException {
        List<List<Cell>> batch = new ArrayList<>();
        long chars = 0;
        while (batch.size() < BATCH_ROWS && chars < BATCH_CHARS && rows.next()) {
            List<Cell> row = new ArrayList<>();
            for (int column = 0; column < header.size(); column++) {
                String value = rows.text(column);
                String text = value == null ? "NULL" : value;
                Cell cell = Cell.of(
                        text,
                        value == null ? AttributedStyle.DEFAULT.faint() : AttributedStyle.DEFAULT,
                        rows.isNumeric(column));
                naturalWidths[column] = Math.max(naturalWidths[column], cell.width());
                chars += text.length();
                row.add(cell);
            }
            batch.add(row);
        }
        return batch;
    }

    /** Returns whether the table fits the screen if no column is wider than a limit. */
    private boolean fits(int limit) {
        return Arrays.stream(naturalWidths)
                        .mapToLong(width -> (long) Math.min(width, limit) + COLUMN_OVERHEAD)
                        .sum()
                <= screen.width();
    }

    /** Narrows the widest columns until the table fits. */
    private int[] fittedWidths() {
        int limit = IntStream.iterate(screen.width(), width -> width - 1)
                .filter(this::fits)
                .findFirst()
                .orElseThrow();
        return Arrays.stream(naturalWidths).map(width -> Math.min(width, limit)).toArray();
    }

    private int[] verticalWidths() {
        int available = Math.max(screen.width() - 2 * COLUMN_OVERHEAD, MIN_WRAP_WIDTH);
        int labels = Math.min(header.stream().mapToInt(Cell::width).max().orElse(0), available / 2);
        return new int[] {labels, Math.min(Arrays.stream(naturalWidths).max().orElse(0), available - labels)};
    }

    private void printHeader(int[] widths) throws IOException {
        printRow(header, widths);
        out.write(Arrays.stream(widths)
                .mapToObj(width -> horizontal.repeat(width + 2))
                .collect(Collectors.joining(screen.isTerminal() ? "┼" : "+", "", "\n")));
    }

    private void printRecord(long number, List<Cell> row, int[] widths) throws IOException {
        String title = horizontal + "[ RECORD " + number + " ]";
        int width = widths[0] + widths[1] + 2 * COLUMN_OVERHEAD - 1;
        out.write(title + horizontal.repeat(Math.max(0, width - title.length())) + "\n");
        for (int column = 0; column < row.size(); column++) {
            Cell value = row.get(column);
            printRow(List.of(header.get(column), new Cell(value.lines(), value.style(), false)), widths);
        }
    }

    private void printRow(List<Cell> row, int[] widths) throws IOException {
        List<List<Fragment>> columns = IntStream.range(0, row.size())
                .mapToObj(column -> wrap(row.get(column), widths[column]))
                .toList();
        int height = columns.stream().mapToInt(List::size).max().orElse(0);
        for (int i = 0; i < height; i++) {
            StringJoiner line = new StringJoiner(screen.isTerminal() ? "│" : "|");
            for (int column = 0; column < row.size(); column++) {
                List<Fragment> fragments = columns.get(column);
                line.add(pad(
                        i < fragments.size() ? fragments.get(i) : new Fragment("", ' '),
                        row.get(column),
                        widths[column]));
            }
            out.write(line.toString().stripTrailing() + "\n");
        }
    }

    private String pad(Fragment fragment, Cell cell, int width) {
        String padding = " ".repeat(Math.max(0, width - Screen.widthOf(fragment.text())));
        String text = screen.styled(cell.style(), fragment.text());
        return " " + (cell.alignRight() ? padding + text : text + padding) + fragment.marker();
    }

    private static List<Fragment> wrap(Cell cell, int width) {
        List<Fragment> fragments = new ArrayList<>();
        for (String line : cell.lines()) {
            List<? extends CharSequence> parts =
                    Screen.widthOf(line) <= width ? List.of(line) : new AttributedString(line).columnSplitLength(width);
            for (int i = 0; i < parts.size(); i++) {
                fragments.add(new Fragment(parts.get(i).toString(), i < parts.size() - 1 ? '…' : ' '));
            }
        }
        return fragments;
    }
}
