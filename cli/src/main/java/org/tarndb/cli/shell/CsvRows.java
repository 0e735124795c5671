package org.tarndb.cli.shell;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.Records.Cell;

/** The uninterpreted rows of a CSV file, including blank ones. */
final class CsvRows {
    /** Bounds the memory of a row. It exceeds the number of columns in a spreadsheet. */
    private static final int MAX_FIELDS = 20_000;

    /** A row, in which an empty field without quotes is null. */
    record Row(long line, List<@Nullable Cell> cells, boolean hasQuotes) {
        String text(int index) {
            Cell cell = index < cells.size() ? cells.get(index) : null;
            return cell == null ? "" : cell.text();
        }

        /** Returns the number of fields up to the last one that is not blank. */
        int width() {
            int width = cells.size();
            // DOS programs end a file with Ctrl-Z.
            while (width > 0 && (text(width - 1).isBlank() || text(width - 1).equals("\032"))) {
                width--;
            }
            return width;
        }

        /** Returns whether the row has neither text nor a quoted field. */
        boolean isBlank() {
            return !hasQuotes && width() == 0;
        }

        List<String> texts() {
            return IntStream.range(0, width()).mapToObj(this::text).toList();
        }
    }

    private final FileText text;
    private final Iterator<Row> rows;

    CsvRows(FileChannel file, ImportOptions options, CsvLayout layout) throws IOException {
        char delimiter = layout.delimiter();
        text = new FileText(file, options);
        CsvReader<Row> reader = CsvReader.builder()
                .fieldSeparator(delimiter)
                .quoteCharacter(options.quote)
                .commentCharacter(Character.MAX_VALUE)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .trimWhitespacesAroundQuotes(delimiter > ' ')
                .maxBufferSize(2 * FileText.MAX_RECORD_CHARS)
                .build(new Handler(layout.trims()), text);
        reader.skipLines(layout.skippedLines());
        rows = reader.iterator();
    }

    /** Returns the next row, or null at the end. Throws {@link CsvParseException} for misplaced quotes. */
    @Nullable
    Row next() throws IOException {
        text.startRecord();
        try {
            return rows.hasNext() ? rows.next() : null;
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private static final class Handler extends AbstractBaseCsvCallbackHandler<Row> {
        private final boolean trims;
        private List<@Nullable Cell> cells = new ArrayList<>();
        private boolean hasQuotes;

        Handler(boolean trims) {
            this.trims = trims;
        }

        @Override
        protected void handleBegin(long line) {
            cells = new ArrayList<>(cells.size());
            hasQuotes = false;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            if (index == MAX_FIELDS) {
                throw new CsvParseException("row has more than " + MAX_FIELDS + " fields");
            }
            hasQuotes |= quoted;
            String text = new String(buffer, offset, length);
            text = trims && !quoted ? text.strip() : text;
            cells.add(text.isEmpty() && !quoted ? null : new Cell(text, Records.Kind.UNTYPED));
        }

        @Override
        protected Row buildRecord() {
            return new Row(getStartingLineNumber(), cells, hasQuotes);
        }
    }
}
