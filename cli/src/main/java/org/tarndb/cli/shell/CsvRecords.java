package org.tarndb.cli.shell;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.CsvRows.Row;

/** The data rows of a CSV file, without its titles, headings, blank rows and footer. */
final class CsvRecords implements Records {
    private static final Pattern TOTAL = Pattern.compile(
            "(?iu) *(grand total|totals?|sum|summe|gesamt(summe|ergebnis)?|totale|totaal|total général|somme|suma"
                    + "|subtotal|(closing |ending )?balance|(end)?saldo|kontostand):? *");

    /** The line below the headings in Markdown and in the output of SQL shells. */
    private static final Pattern RULE = Pattern.compile("[ :]*-{3}[-+: ]*");

    private static final int MAX_FOOTER_ROWS = 10;

    private final CsvRows rows;
    private final ImportOptions options;
    private final char delimiter;
    private final List<String> headings;
    private final @Nullable Row header;
    private final int requiredFields;
    /** The rows that have been read ahead, because they may belong to the footer. */
    private final Deque<Row> pending = new ArrayDeque<>();

    private Row last;
    private long count;
    private long omittedRows;

    CsvRecords(FileChannel file, ImportOptions options, CsvLayout layout) throws IOException {
        this.options = options;
        this.delimiter = layout.delimiter();
        rows = new CsvRows(file, options, layout);
        Row first;
        do {
            first = rows.next();
            if (first == null) {
                throw Records.error(
                        "file is empty", layout.skippedLines() + 1L, "Start the file with the column names.");
            }
        } while (first.width() == 0);
        last = first;
        requiredFields = first.width();
        if (Objects.requireNonNullElse(options.header, true)) {
            header = first;
            headings = IntStream.range(0, first.cells().size())
                    .mapToObj(first::text)
                    .toList();
        } else {
            header = null;
            headings = Collections.nCopies(first.cells().size(), "");
            pending.add(first);
        }
    }

    @Override
    public List<String> headings() {
        return headings;
    }

    @Override
    public long omittedRows() {
        return omittedRows;
    }

    @Override
    public long line() {
        return last.line();
    }

    @Override
    public @Nullable List<@Nullable Cell> next() throws IOException {
        while (pending.size() <= Objects.requireNonNullElse(options.footer, 0)) {
            Row row = rows.next();
            if (row == null) {
                rejectTotal();
                return null;
            }
            // In a file of one column, a blank line is a null value.
            if (isRule(row)) {
                omittedRows++;
            } else if (headings.size() == 1 || (!row.isBlank() && !repeatsHeader(row))) {
                pending.add(row);
            } else if (row.cells().size() > 1) {
                omittedRows++;
            }
        }
        last = pending.remove();
        count++;
        List<@Nullable Cell> cells = last.cells();
        if (last.width() > headings.size()) {
            throw wrongWidth("extra data after last expected column");
        }
        if (cells.size() < requiredFields && headings.size() > 1 && !options.fill) {
            throw wrongWidth("missing data for column \""
                    + (header == null
                            ? "column" + (cells.size() + 1)
                            : headings.get(cells.size()).strip()) + "\"");
        }
        if (options.nullText != null) {
            cells.replaceAll(cell -> cell == null || cell.text().equals(options.nullText) ? null : cell);
        }
        return cells;
    }

    /** A rule has dashes below every heading. That of psql is a single field, because it lacks the delimiter. */
    private boolean isRule(Row row) {
        return header != null
                && row.line() == header.line() + 1
                && headings.size() > 1
                && !row.hasQuotes()
                && RULE.matcher(String.join("", row.texts())).matches()
                && IntStream.range(0, row.cells().size())
                        .allMatch(i -> row.text(i).contains("--") || (row.text(i) + header.text(i)).isBlank());
    }

    /** Reports repeat their headings on each page, and so do files that were joined. */
    private boolean repeatsHeader(Row row) {
        return header != null
                && row.text(0).equals(header.text(0))
                && row.texts().equals(header.texts());
    }

    private void rejectTotal() {
        String label = last.texts().stream()
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("");
        if (options.footer == null
                && count > 1
                && headings.size() > 1
                && TOTAL.matcher(label).matches()) {
            throw Records.error(
                    "the last row looks like a total", last.line(), "Add footer=1 to omit it, or footer=0 to load it.");
        }
    }

    private IllegalArgumentException wrongWidth(String problem) throws IOException {
        String hint = last.width() <= headings.size()
                ? "Add fill=true if the missing fields are NULL"
                : "Quote the fields that contain the delimiter";
        int closingRows = count > 1 ? countClosingRows() : 0;
        if (headings.size() == 1) {
            hint += ", or add " + CsvLayout.describe(delimiter == '\t' ? ',' : '\t') + " if the file has one column";
        }
        if (closingRows > 0) {
            hint += ", or add footer=" + closingRows + " to omit the end of the file";
        } else if (count == 1) {
            hint += ". If no row fits the headings, correct them, add skip=N to omit titles, or replace "
                    + CsvLayout.describe(delimiter);
        }
        return Records.error(problem, last.line(), hint + ".");
    }

    /** Counts the rows from the last one to the end of the file. Returns 0 if they do not look like a footer. */
    private int countClosingRows() throws IOException {
        int closing = 1 + pending.size();
        for (Row row; (row = rows.next()) != null; closing += row.isBlank() ? 0 : 1) {
            if (closing > MAX_FOOTER_ROWS || row.width() == requiredFields) {
                return 0;
            }
        }
        return closing;
    }
}
