package org.tarndb.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.tarndb.parser.Identifiers.quote;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.shell.output.Progress;
import org.tarndb.parser.print.SqlPrinter;

/** The import of a CSV file with a header line. A first pass infers the column types, and COPY loads the rows. */
final class CsvImport {
    private static final String UNDEFINED_TABLE = "42P01";
    private static final String UNDEFINED_COLUMN = "42703";
    private static final String BAD_FORMAT = "22P04";
    private static final String DELIMITERS = ",;\t|";
    /** The number of rows that can rule out a delimiter. */
    private static final int SAMPLE_ROWS = 1000;
    /** Bounds the memory for a file without line breaks. No table has this many columns. */
    private static final int MAX_DELIMITERS = 100_000;

    private static final Pattern SCALE = Pattern.compile("(-?\\d+)\\)");
    private static final Pattern DECIMAL = Pattern.compile(" *[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d{1,4})? *");

    /** An offset or a zone name after a time of day. */
    private static final String ZONE =
            "(?i)(:\\d\\d|T\\d{4,6})(\\.\\d+)? *([ap]m *)?([+-]\\d|(?!([ap]m|bc|ad)\\b)[a-z][\\w/+-]* *$)";

    private final Client client;
    private final Output output;
    private final Path path;
    private final String table;

    private Charset encoding = UTF_8;
    /** Zero until it is specified or detected. */
    private char delimiter;
    /** The number of characters to load. */
    private long length = Long.MAX_VALUE;
    /** The quoted column names, in the order of the file. */
    private final List<String> columns = new ArrayList<>();
    /** The SQL type of each of the table's columns, by quoted name. */
    private final Map<String, String> types = new HashMap<>();

    private long rowCount;

    CsvImport(Client client, Output output, Path path, String table, List<String> options) {
        this.client = client;
        this.output = output;
        this.path = path;
        this.table = table;
        options.forEach(this::setOption);
    }

    private void setOption(String option) {
        int equals = option.indexOf('=');
        String value = option.substring(equals + 1).replaceFirst("^(['\"])(.+)\\1$", "$2");
        switch (option.substring(0, equals + 1).toLowerCase(Locale.ROOT)) {
            case "delimiter=" -> delimiter = parseDelimiter(value);
            case "encoding=" -> encoding = parseEncoding(value);
            default -> throw MetaCommand.IMPORT.usageError();
        }
    }

    private static char parseDelimiter(String value) {
        return switch (value) {
            case "" -> ';'; // The shell removes a semicolon from the end of a command.
            case "tab", "\\t" -> '\t';
            default -> {
                if (value.length() != 1 || value.equals("\"")) {
                    throw new IllegalArgumentException(
                            "delimiter must be \"tab\" or one character other than a double quote");
                }
                yield value.charAt(0);
            }
        };
    }

    private static Charset parseEncoding(String name) {
        try {
            return Charset.forName(name.replaceFirst("(?i)^win(?=\\d)", "windows-"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "unknown encoding \"" + name
                            + "\"\n  Hint: Use a name such as windows-1252, ISO-8859-1 or Shift_JIS.",
                    e);
        }
    }

    void run() throws SQLException, IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new IllegalArgumentException("\"" + path + "\" is not a regular file");
        }
        try (FileChannel file = FileChannel.open(path)) {
            boolean exists = describeTable();
            if (delimiter == 0) {
                delimiter = detectDelimiter(file);
            }
            analyze(file, exists);
            if (exists) {
                copy(file);
            } else {
                createAndCopy(file);
            }
            output.status("COPY " + rowCount);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (CsvParseException e) {
            throw new IllegalArgumentException(
                    "invalid CSV file \"" + path + "\": " + e.getMessage()
                            + (e.getCause() == null ? "" : ": " + e.getCause().getMessage()) + "\n  Hint: "
                            + formatHint(),
                    e);
        }
    }

    /** Reads the table's column types, and returns false if it does not exist. */
    private boolean describeTable() throws SQLException, IOException {
        // On a server, an error would abort the open transaction.
        if (client.inTransaction()
                && client.strings("SELECT 1 WHERE pg_catalog.to_regclass(" + SqlPrinter.quoteLiteral(table)
                                + ") IS NOT NULL")
                        .isEmpty()) {
            return false;
        }
        try (Statement statement = client.connection().createStatement();
                ResultSet rows = statement.executeQuery("DESCRIBE " + table)) {
            while (rows.next()) {
                types.put(quote(rows.getString("column")), rows.getString("type"));
            }
            return true;
        } catch (SQLException e) {
            if (UNDEFINED_TABLE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /** Chooses among the delimiters in the header. One is ruled out only if no sampled row has it equally often. */
    private char detectDelimiter(FileChannel file) throws IOException {
        Reader text = new BufferedReader(new CsvText(file, encoding, length));
        List<Character> inHeader = delimitersOfRecord(text);
        Set<Character> candidates = new TreeSet<>(inHeader);
        if (candidates.size() <= 1) {
            return inHeader.isEmpty() ? ',' : inHeader.get(0);
        }
        Set<Character> fitting = new TreeSet<>();
        for (int row = 0; row < SAMPLE_ROWS; row++) {
            List<Character> inRow = delimitersOfRecord(text);
            candidates.stream()
                    .filter(c -> Collections.frequency(inRow, c) == Collections.frequency(inHeader, c))
                    .forEach(fitting::add);
        }
        if (fitting.size() != 1) {
            throw new IllegalArgumentException(CsvText.message(
                    "delimiter of \"" + path + "\" is ambiguous",
                    1,
                    (fitting.isEmpty() ? candidates : fitting)
                            .stream()
                                    .map(CsvImport::describe)
                                    .collect(Collectors.joining(" or ", "Add ", " after the table name."))));
        }
        return fitting.iterator().next();
    }

    /** Reads one record and returns the possible delimiters outside its quotes. */
    private static List<Character> delimitersOfRecord(Reader text) throws IOException {
        List<Character> found = new ArrayList<>();
        boolean quoted = false;
        for (int c; (c = text.read()) >= 0 && (quoted || (c != '\n' && c != '\r')); ) {
            quoted ^= c == '"';
            if (!quoted && DELIMITERS.indexOf(c) >= 0 && found.size() < MAX_DELIMITERS) {
                found.add((char) c);
            }
        }
        return found;
    }

    private static String describe(char delimiter) {
        return delimiter == '\t' ? "delimiter=tab" : "delimiter='" + delimiter + "'";
    }

    private String formatHint() {
        return "Quote each field that contains a delimiter, a quote or a line break, or replace " + describe(delimiter)
                + " after the table name.";
    }

    /** Reads the headings, and infers the types of a new table or checks the values for an existing one. */
    private void analyze(FileChannel file, boolean exists) throws SQLException, IOException {
        CsvText text = new CsvText(file, encoding, length);
        text.checkQuotes(delimiter);
        // COPY reports rows with the wrong number of fields, with their line and column.
        Iterator<CsvRecord> records = CsvReader.builder()
                .fieldSeparator(delimiter)
                .commentCharacter(Character.MAX_VALUE)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .ofCsvRecord(text)
                .iterator();
        CsvRecord header = records.hasNext() ? records.next() : null;
        if (header == null || header.getStartingLineNumber() != 1) {
            throw new IllegalArgumentException(
                    CsvText.message("\"" + path + "\" has no header", 1, "Start the file with the column names."));
        }
        header.getFields().forEach(this::addColumn);
        InferredType[] inferred = new InferredType[columns.size()];
        Arrays.fill(inferred, InferredType.UNKNOWN);
        List<Predicate<String>> losses = columns.stream()
                .map(column -> lossyValues(types.getOrDefault(column, "")))
                .toList();
        try (Progress bar = progress("analyzing", file)) {
            while (records.hasNext()) {
                client.checkCanceled();
                CsvRecord record = records.next();
                for (int i = 0; i < Math.min(inferred.length, record.getFieldCount()); i++) {
                    String value = record.getField(i);
                    if (!exists) {
                        inferred[i] = inferred[i].widen(value);
                    } else if (losses.get(i).test(value)) {
                        throw new IllegalArgumentException(CsvText.message(
                                "column " + columns.get(i) + " of type " + types.get(columns.get(i)) + " cannot hold \""
                                        + value + "\" exactly",
                                record.getStartingLineNumber(),
                                "Change the column's type, or use COPY to convert the values."));
                    }
                }
            }
        }
        for (int i = 0; !exists && i < inferred.length; i++) {
            types.put(columns.get(i), inferred[i].sql());
        }
        // Blank lines at the end are ignored, except in a file of one column, where they are null values.
        length = columns.size() > 1 ? text.trimmedLength() : length;
    }

    /** Returns a test for the values that a type may accept only by dropping digits, a time of day or an offset. */
    private static Predicate<String> lossyValues(String type) {
        if (type.endsWith("[]")) {
            Predicate<String> lossy = lossyValues(type.substring(0, type.length() - 2));
            return value -> Arrays.stream(value.split("[{},\"]")).anyMatch(lossy);
        }
        if (type.equals("real") || type.equals("double precision")) {
            // A fraction is expected to be approximate, but a whole number may be an identifier.
            return value -> value.matches("[+-]?\\d{8,38}")
                    && new BigDecimal(type.equals("real") ? Float.parseFloat(value) : Double.parseDouble(value))
                                    .compareTo(new BigDecimal(value))
                            != 0;
        }
        if (type.matches("interval.* (year|month|day|hour|minute)")) {
            String unit = type.substring(type.lastIndexOf(' ') + 1);
            String exact = "|[+-]?\\d+( " + unit + "s?" + (unit.equals("minute") ? "|:\\d\\d(:00)?" : "") + ")?";
            return Pattern.compile(exact).asMatchPredicate().negate();
        }
        Matcher scale = SCALE.matcher(type);
        if (type.startsWith("numeric") && scale.find()) {
            int digits = Integer.parseInt(scale.group(1));
            return value -> DECIMAL.matcher(value.replace("_", "")).matches()
                    && new BigDecimal(value.strip().replace("_", ""))
                                    .stripTrailingZeros()
                                    .scale()
                            > digits;
        }
        if (type.startsWith("time") || type.startsWith("interval")) {
            String fraction = ":\\d\\d\\.\\d{" + (scale.find() ? scale.group(1) : "6") + "}\\d*[1-9]";
            return Pattern.compile(fraction + (type.contains("without") ? "|" + ZONE : ""))
                    .asPredicate();
        }
        return type.equals("date")
                ? Pattern.compile("( (?=\\d\\d?:)|\\dT)[0:.]*[1-9]").asPredicate()
                : value -> false;
    }

    /** Converts a heading such as "Order ID" to {@code order_id}, unless the table has a column of the exact name. */
    private void addColumn(String heading) {
        String simple = heading.toLowerCase(Locale.ROOT)
                .replaceAll("(?U)\\W+", " ")
                .strip()
                .replace(' ', '_');
        String base = simple.isEmpty() ? "column" + (columns.size() + 1) : simple;
        String name = quote(types.containsKey(quote(heading)) ? heading : base);
        for (int suffix = 2; columns.contains(name); suffix++) {
            name = quote(base + "_" + suffix);
        }
        columns.add(name);
    }

    private void createAndCopy(FileChannel file) throws SQLException, IOException {
        String create = "CREATE TABLE " + table
                + columns.stream()
                        .map(column -> column + " " + types.get(column))
                        .collect(Collectors.joining(", ", " (", ")"));
        boolean nested = client.inTransaction() || !client.connection().getAutoCommit();
        // This statement cannot be canceled, so the rollback also runs after Ctrl-C.
        try (Statement control = client.connection().createStatement()) {
            control.execute(nested ? "SAVEPOINT tarn_import" : "BEGIN");
            try {
                client.run(statement -> statement.execute(create));
                copy(file);
            } catch (SQLException | IOException e) {
                control.execute(nested ? "ROLLBACK TO tarn_import" : "ROLLBACK");
                throw e;
            }
            control.execute(nested ? "RELEASE tarn_import" : "COMMIT");
        }
        output.status(create);
    }

    private void copy(FileChannel file) throws SQLException, IOException {
        // Some programs quote every field, so "" means NULL in columns that cannot hold an empty string.
        StringJoiner forceNull = new StringJoiner(", ", ", FORCE_NULL (", ")").setEmptyValue("");
        for (String column : columns) {
            String type = SqlPrinter.quoteLiteral(types.getOrDefault(column, "text"));
            if (client.strings("SELECT 1 WHERE pg_catalog.pg_input_is_valid('', " + type + ")")
                    .isEmpty()) {
                forceNull.add(column);
            }
        }
        String sql =
                "COPY " + table + " (" + String.join(", ", columns) + ") FROM STDIN (FORMAT csv, HEADER, DELIMITER "
                        + SqlPrinter.quoteLiteral(String.valueOf(delimiter)) + forceNull + ")";
        try (Progress bar = progress("loading", file)) {
            client.run(statement ->
                    rowCount = client.driver().copyIn(statement, sql, new CsvText(file, encoding, length)));
        } catch (SQLException e) {
            throw withHint(client.driver().translate(e, ""));
        }
    }

    private SQLException withHint(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        String message = String.valueOf(error.getMessage());
        String hint = switch (state) {
            case BAD_FORMAT -> formatHint();
            case UNDEFINED_COLUMN -> "The headings in line 1 must name columns of the table.";
            default -> state.matches("2[23]...") ? "Correct the line, or import the file into a new table." : null;
        };
        return hint == null || message.contains("Hint:")
                ? error
                : new SQLException(message + "\n  Hint: " + hint, state, error.getErrorCode());
    }

    private Progress progress(String phase, FileChannel file) {
        long startNanos = System.nanoTime();
        return output.progress(() -> Progress.Status.ofFile(phase + " " + path.getFileName(), file, startNanos));
    }
}
