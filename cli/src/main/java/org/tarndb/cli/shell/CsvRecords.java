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
        rows = new CsvRows(file, options, delimiter, layout.skippedLines());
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
            if (headings.size() == 1 || (!row.isBlank() && !repeatsHeader(row))) {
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
        if (cells.size() < requiredFields && headings.size() > 1) {
            throw wrongWidth("missing data for column \""
                    + (header == null ? "column" + (cells.size() + 1) : headings.get(cells.size())) + "\"");
        }
        if (options.nullText != null) {
            cells.replaceAll(cell -> cell == null || cell.text().equals(options.nullText) ? null : cell);
        }
        return cells;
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

    private IllegalArgumentException wrongWidth(String problem) {
        return Records.error(
                problem,
                last.line(),
                "Add skip=N or footer=N to omit titles or closing lines, replace " + CsvLayout.describe(delimiter)
                        + ", or quote the fields that contain it.");
    }
}
