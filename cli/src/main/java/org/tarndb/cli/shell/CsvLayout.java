package org.tarndb.cli.shell;

import de.siegmar.fastcsv.reader.CsvParseException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tarndb.cli.shell.CsvRows.Row;

/** The delimiter of a CSV file, the number of lines before its first row, and whether spaces pad its fields. */
record CsvLayout(char delimiter, int skippedLines, boolean trims) {
    private static final String DELIMITERS = ",;\t|";
    private static final int SAMPLE_ROWS = 1000;
    private static final int SAMPLE_SIZE = 1 << 20;
    private static final int MAX_TITLE_ROWS = 30;
    /** The first line with which Excel names the delimiter. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?\\1*[\r\n]");
    /** Matches numbers, amounts, dates, times, truth values, UUIDs and addresses, which are unusual as headings. */
    private static final Predicate<String> VALUE = Pattern.compile(
                    "(?i)(?=.*\\d)[\\d\\h\\p{Sc}.,:/'%()+\u2212-]+|\\d{4}-\\d\\d-\\d\\dT.*|\\d\\d?[ -][a-z]{3}[ -]\\d{2,4}"
                            + "|true|false|\\p{XDigit}{8}-[\\p{XDigit}-]{27}|[^@ ]+@[^@ .]+\\.[^@ ]+|https?://.*")
            .asMatchPredicate();

    /**
     * Determines the layout from the options and the first rows.
     *
     * @param isColumn whether a heading names a column of the existing table
     * @throws IllegalArgumentException if the layout is ambiguous
     */
    static CsvLayout of(FileChannel file, ImportOptions options, Predicate<String> isColumn) throws IOException {
        char[] start = new char[256];
        String text = new String(start, 0, Math.max(0, new FileText(file, options).read(start)));
        if (options.header == null && options.skip == null) {
            rejectOtherFormat(text);
        }
        Matcher named = SEPARATOR_LINE.matcher(text);
        boolean isNamed = named.lookingAt();
        int skip = Math.max(Objects.requireNonNullElse(options.skip, 0), isNamed ? 1 : 0);
        char delimiter = options.delimiter != null
                ? options.delimiter
                : isNamed ? named.group(1).charAt(0) : detectDelimiter(file, options, skip);
        List<Row> rows = sample(file, options, delimiter, skip);
        List<String> first = rows.isEmpty() ? List.of() : rows.get(0).texts();
        if (options.header == null && !first.isEmpty()) {
            rejectUnsplitRows(rows, options);
        }
        if (options.header == null && !first.stream().allMatch(isColumn)) {
            if (options.skip == null) {
                rejectTitle(rows);
            }
            rejectMissingHeadings(rows);
        }
        boolean padsHeadings = !Objects.equals(options.header, false)
                && first.size() > 1
                && first.stream().skip(1).allMatch(heading -> heading.startsWith(" "));
        return new CsvLayout(delimiter, skip, Objects.requireNonNullElse(options.trim, padsHeadings));
    }

    private static void rejectOtherFormat(String start) {
        if (start.matches("(?s)\\s*(\\[\\s*)?\\{\\s*\".*")) {
            throw Records.error("file seems to be JSON", 1, "Add format=json, or header=false to load it as CSV.");
        }
        if (start.matches("(?is)\\s*<(\\?xml|!doctype|html|table)\\b.*")) {
            throw Records.error("file seems to be XML or HTML", 1, "Save it as CSV, or add header=false if it is.");
        }
    }

    /** Fails if every row has quotes or separators that would become part of its values. */
    private static void rejectUnsplitRows(List<Row> rows, ImportOptions options) {
        Row first = rows.get(0);
        if (options.quote == '"' && first.texts().stream().allMatch(text -> text.matches(" *'.+' *"))) {
            throw Records.error(
                    "headings are in single quotes",
                    first.line(),
                    "Add quote=single, or header=true to keep the quotes.");
        }
        if (options.delimiter == null
                && rows.size() > 1
                && rows.stream()
                        .allMatch(row -> row.width() == 1 && row.text(0).matches("(?s).*\\S([,;\\t|]| {2,})\\S.*"))) {
            throw Records.error(
                    "each line seems to have several values in one field",
                    first.line(),
                    "Save the file with a delimiter and without quotes around whole lines, or add header=true to load one column.");
        }
    }

    /** Returns the first rows that are not blank, up to any that cannot be parsed. */
    private static List<Row> sample(FileChannel file, ImportOptions options, char delimiter, int skip)
            throws IOException {
        List<Row> sample = new ArrayList<>();
        try {
            CsvRows rows = new CsvRows(file, options, new CsvLayout(delimiter, skip, false));
            long size = 0;
            for (Row row; sample.size() <= SAMPLE_ROWS && size < SAMPLE_SIZE && (row = rows.next()) != null; ) {
                if (row.width() > 0) {
                    sample.add(row);
                    size += row.cells().size()
                            + row.texts().stream().mapToLong(String::length).sum();
                }
            }
        } catch (CsvParseException e) {
            // The delimiter is wrong, or reading the whole file reports the error.
        }
        return sample;
    }

    /** Chooses among the delimiters in the first row. One is ruled out only if no sampled row has it equally often. */
    private static char detectDelimiter(FileChannel file, ImportOptions options, int skip) throws IOException {
        List<Character> inFirstRow = new ArrayList<>();
        List<Character> fitting = new ArrayList<>();
        List<Character> inMostRows = new ArrayList<>();
        for (char candidate : DELIMITERS.toCharArray()) {
            List<Row> rows = sample(file, options, candidate, skip);
            // A field that includes another delimiter and an opening quote was split in the wrong place.
            if (rows.isEmpty()
                    || rows.get(0).texts().stream()
                            .anyMatch(text -> DELIMITERS
                                    .chars()
                                    .anyMatch(other -> other != candidate && text.contains((char) other + "\"")))) {
                continue;
            }
            int count = rows.get(0).cells().size();
            if (count > 1) {
                inFirstRow.add(candidate);
                if (rows.stream().skip(1).anyMatch(row -> row.cells().size() == count)) {
                    fitting.add(candidate);
                }
            }
            if (2 * rows.stream().filter(row -> row.cells().size() > 1).count() > rows.size()) {
                inMostRows.add(candidate);
            }
        }
        if (fitting.isEmpty() && inFirstRow.size() <= 1 && !inMostRows.isEmpty()) {
            // The first row may be a title. Of several delimiters, a comma is the likeliest to be part of the values.
            return inMostRows.get(inMostRows.size() - 1);
        }
        List<Character> candidates = fitting.isEmpty() ? inFirstRow : fitting;
        if (candidates.size() > 1) {
            throw Records.error(
                    "delimiter is ambiguous",
                    skip + 1L,
                    candidates.stream()
                            .map(CsvLayout::describe)
                            .collect(Collectors.joining(" or ", "Add ", " after the table name.")));
        }
        return candidates.isEmpty() ? ',' : candidates.get(0);
    }

    static String describe(char delimiter) {
        return delimiter == '\t' ? "delimiter=tab" : "delimiter='" + delimiter + "'";
    }

    /** Fails if a later row is a better candidate for the headings than the first. */
    private static void rejectTitle(List<Row> rows) {
        Row first = rows.get(0);
        int width = rows.stream().mapToInt(Row::width).max().orElseThrow();
        long named = countFilled(first);
        for (int i = 1; i < Math.min(rows.size(), MAX_TITLE_ROWS); i++) {
            Row row = rows.get(i);
            if (row.width() < width || row.texts().stream().anyMatch(VALUE)) {
                continue;
            }
            List<Row> below = rows.subList(i + 1, rows.size());
            long typed = IntStream.range(0, width)
                    .filter(column -> row.text(column).matches("(?is)(?!n/?an?$|null$|none$).*\\p{L}.*")
                            && 2
                                            * below.stream()
                                                    .filter(other -> VALUE.test(other.text(column)))
                                                    .count()
                                    > below.size()
                            && below.stream()
                                    .limit(MAX_TITLE_ROWS)
                                    .allMatch(other -> other.text(column).isBlank() || VALUE.test(other.text(column))))
                    .count();
            boolean setApart =
                    row.line() > rows.get(i - 1).line() + 1 || first.text(0).endsWith(":");
            // One wide row among narrow ones has an unquoted delimiter.
            boolean sparse = (first.width() < width || 2 * named < countFilled(row))
                    && 2
                                    * below.stream()
                                            .filter(other -> other.cells().size() >= width)
                                            .count()
                            >= below.size();
            if (sparse || (!row.texts().equals(first.texts()) && typed >= (setApart || i == 1 ? 1 : 2))) {
                throw Records.error(
                        "file seems to start with a title",
                        first.line(),
                        "Add skip=" + (row.line() - 1) + " if the headings are in line " + row.line()
                                + ", or header=true if they are in line " + first.line() + ".");
            }
        }
        if (first.width() < Math.min(width, first.cells().size())) {
            throw Records.error(
                    "the last column has no heading",
                    first.line(),
                    "Add skip=N to omit N lines of titles, header=true to name the column by its number, or header=false if there are no headings.");
        }
    }

    private static long countFilled(Row row) {
        return row.texts().stream().filter(text -> !text.isBlank()).count();
    }

    private static void rejectMissingHeadings(List<Row> rows) {
        Row first = rows.get(0);
        List<String> headings = first.texts();
        for (int i = 0; i < headings.size(); i++) {
            int column = i;
            String heading = headings.get(i);
            if (VALUE.test(heading)
                    || (!heading.isBlank()
                            && rows.stream()
                                    .anyMatch(row -> row.text(column).equals(heading)
                                            && !row.texts().equals(headings)))) {
                throw Records.error(
                        "\"" + heading + "\" looks like a value instead of a heading",
                        first.line(),
                        "Add header=false if the file has no headings, header=true if this line has them, or skip=N to omit N lines of titles.");
            }
        }
    }
}
