package org.tarndb.cli.shell;

import static org.tarndb.parser.Identifiers.quote;

import de.siegmar.fastcsv.reader.CsvParseException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.Records.Cell;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.shell.output.Progress;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.storage.error.TarnException;

/** The import of a file. A first pass determines the types and notations of its columns, and COPY loads the rows. */
final class FileImport {
    private static final String UNDEFINED_TABLE = "42P01";
    private static final String BAD_FORMAT = "22P04";
    private static final int MAX_COLUMNS = 1600;
    private static final Set<String> SYSTEM_COLUMNS = Set.of("tableoid", "xmin", "cmin", "xmax", "cmax", "ctid");
    private static final Pattern COPY_LINE = Pattern.compile("COPY .*?, line (\\d+)");

    private final Client client;
    private final Output output;
    private final Path path;
    private final String table;
    private final ImportOptions options;

    /** The SQL type of each column of the existing table, by quoted name. */
    private final Map<String, String> tableTypes = new LinkedHashMap<>();
    /** The quoted column names, in the order of the file. */
    private final List<String> names = new ArrayList<>();

    private final List<ImportColumn> columns = new ArrayList<>();
    /** The SQL types of the columns to load, by their position in the file. */
    private final Map<Integer, String> loaded = new LinkedHashMap<>();

    private boolean exists;
    private @Nullable CsvLayout layout;
    private long rowCount;

    FileImport(Client client, Output output, Path path, String table, List<String> options) {
        this.client = client;
        this.output = output;
        this.path = path;
        this.table = table;
        this.options = new ImportOptions(path, options);
    }

    void run() throws SQLException, IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new IllegalArgumentException("\"" + path + "\" is not a regular file");
        }
        try (FileChannel file = FileChannel.open(path)) {
            exists = describeTable();
            if (options.format == ImportOptions.Format.CSV) {
                layout = CsvLayout.of(file, options, heading -> tableTypes.containsKey(name(heading, 0)));
            }
            analyze(file);
            if (!exists) {
                createAndCopy(file);
            } else if (!loaded.isEmpty()) {
                copy(file);
            }
            output.status("COPY " + rowCount);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (TarnException e) {
            throw new SQLException(e.getMessage(), e.code().sqlState());
        } catch (IllegalArgumentException e) {
            throw new SQLException(e.getMessage(), BAD_FORMAT, e);
        } catch (CsvParseException e) {
            throw new SQLException(
                    "invalid CSV file \"" + path + "\": " + e.getMessage()
                            + (e.getCause() == null ? "" : ": " + e.getCause().getMessage())
                            + "\n  Hint: Close each quoted field, and double the quotes inside it. Add quote=none if quotes"
                            + " are part of the values, or delimiter=C if another character separates them.",
                    BAD_FORMAT,
                    e);
        }
    }

    private Records open(FileChannel file) throws IOException {
        if (layout != null) {
            return new CsvRecords(file, options, layout);
        }
        return options.format == ImportOptions.Format.PARQUET
                ? new ParquetRecords(file)
                : new JsonRecords(file, options);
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
                tableTypes.put(quote(rows.getString("column")), rows.getString("type"));
            }
            return true;
        } catch (SQLException e) {
            if (UNDEFINED_TABLE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /** Determines the columns to load, with their types and notations. */
    private void analyze(FileChannel file) throws SQLException, IOException {
        Records records = open(file);
        addColumns(records);
        BitSet filled = new BitSet();
        boolean declared = options.format == ImportOptions.Format.PARQUET;
        try (Progress bar = progress("analyzing", file)) {
            for (List<@Nullable Cell> row; (exists || !declared) && (row = records.next()) != null; ) {
                client.checkCanceled();
                addColumns(records);
                for (int i = 0; i < Math.min(columns.size(), row.size()); i++) {
                    Cell cell = row.get(i);
                    if (cell != null) {
                        columns.get(i).examine(cell, records.line());
                        if (!filled.get(i) && !cell.text().isBlank()) {
                            filled.set(i);
                        }
                    }
                }
            }
        }
        if (records.omittedRows() > 0) {
            output.status("Omitting empty rows and repeated headings: " + records.omittedRows());
        }
        // Spreadsheets separate fields with commas only in regions that use a decimal point.
        boolean pointIsDecimal = options.decimal != DecimalMark.COMMA
                && !proves(DecimalMark.COMMA)
                && (layout == null || layout.delimiter() == ',' || proves(DecimalMark.POINT));
        // Spreadsheets add empty columns without headings, and some programs end each line with a delimiter.
        int start = 0;
        int end = columns.size();
        IntPredicate isMargin = i -> layout != null
                && !exists
                && !filled.get(i)
                && records.headings().get(i).isBlank();
        while (end > 1 && isMargin.test(end - 1)) {
            end--;
        }
        while (start < end - 1 && isMargin.test(start)) {
            start++;
        }
        for (int i = start; i < end; i++) {
            if (!exists || tableTypes.containsKey(names.get(i))) {
                loaded.put(i, columns.get(i).resolve(pointIsDecimal));
            } else if (filled.get(i) || !records.headings().get(i).isBlank()) {
                throw new SQLException(
                        Records.message(
                                "column \"" + names.get(i).replace("\"", "") + "\" of table " + table
                                        + " does not exist",
                                layout == null ? 1 : layout.skippedLines() + 1,
                                layout == null || names.stream().anyMatch(tableTypes::containsKey)
                                        ? "Add the column to the table, or rename or remove it in the file."
                                        : "No heading names a column of the table. To load by position, add header=false, with skip=1 to omit the headings."),
                        "42703");
            }
        }
        if (loaded.isEmpty() && !exists) {
            throw Records.error("file has no columns", 1, "Create the table first.");
        }
    }

    private boolean proves(DecimalMark mark) {
        return columns.stream().anyMatch(column -> column.proves(mark));
    }

    /** Adds the columns that have appeared in the file since the last call. */
    private void addColumns(Records records) throws SQLException, IOException {
        for (int i = columns.size(); i < records.headings().size(); i++) {
            if (i == MAX_COLUMNS) {
                throw Records.error(
                        "file has more than " + MAX_COLUMNS + " columns", records.line(), "Remove some of them.");
            }
            String name = Objects.equals(options.header, false) && i < tableTypes.size()
                    ? List.copyOf(tableTypes.keySet()).get(i)
                    : name(records.headings().get(i), i);
            String type = tableTypes.get(name);
            names.add(name);
            columns.add(
                    type == null ? new NewColumn(name, records.declaredType(i), options) : existingColumn(name, type));
        }
    }

    private ImportColumn existingColumn(String name, String type) throws SQLException, IOException {
        String literal = SqlPrinter.quoteLiteral(type);
        List<String> base =
                client.strings("SELECT pg_catalog.format_type(typbasetype, typtypmod) FROM pg_catalog.pg_type"
                        + " WHERE typtype = 'd' AND oid = pg_catalog.to_regtype(" + literal + ")");
        if (!base.isEmpty()) {
            return existingColumn(name, base.get(0));
        }
        boolean acceptsEmpty = !client.strings("SELECT 1 WHERE pg_catalog.pg_input_is_valid('', " + literal + ")")
                .isEmpty();
        return new ExistingColumn(name, type, acceptsEmpty, options);
    }

    /** Converts a heading such as "Order ID" to {@code order_id}, unless the table has a column of the exact name. */
    private String name(String heading, int index) {
        String simple = heading.toLowerCase(Locale.ROOT)
                .replaceAll("(?U)\\W+", " ")
                .strip()
                .replace(' ', '_');
        String base =
                simple.isEmpty() ? "column" + (index + 1) : SYSTEM_COLUMNS.contains(simple) ? simple + "_" : simple;
        String name = tableTypes.containsKey(quote(heading)) ? quote(heading) : quoteTruncated(base, "");
        for (int suffix = 2; names.contains(name); suffix++) {
            name = quoteTruncated(base, "_" + suffix);
        }
        return name;
    }

    private static String quoteTruncated(String name, String suffix) {
        return quote(Identifier.truncate(name, Identifier.MAX_BYTES - suffix.length()) + suffix);
    }

    private void createAndCopy(FileChannel file) throws SQLException, IOException {
        String create = "CREATE TABLE " + table
                + loaded.entrySet().stream()
                        .map(column -> names.get(column.getKey()) + " " + column.getValue())
                        .collect(Collectors.joining(", ", " (", ")"));
        boolean nested = client.inTransaction() || !client.connection().getAutoCommit();
        // This statement cannot be canceled, so the rollback also runs after Ctrl-C.
        try (Statement control = client.connection().createStatement()) {
            control.execute(nested ? "SAVEPOINT tarn_import" : "BEGIN");
            try {
                client.run(statement -> statement.execute(create));
                copy(file);
            } catch (SQLException | IOException | RuntimeException e) {
                try {
                    control.execute(nested ? "ROLLBACK TO tarn_import; RELEASE tarn_import" : "ROLLBACK");
                } catch (SQLException lost) {
                    e.addSuppressed(lost);
                }
                throw e;
            }
            control.execute(nested ? "RELEASE tarn_import" : "COMMIT");
        }
        output.status(create);
    }

    private void copy(FileChannel file) throws SQLException, IOException {
        String sql = loaded.keySet().stream()
                .map(names::get)
                .collect(Collectors.joining(", ", "COPY " + table + " (", ") FROM STDIN"));
        Records records = open(file);
        loaded.forEach((column, type) -> {
            if (type.matches("jsonb?")) {
                records.readAsJson(column);
            }
        });
        CopyData data = new CopyData(records);
        try (Progress bar = progress("loading", file)) {
            client.run(statement -> rowCount = client.driver().copyIn(statement, sql, data));
        } catch (SQLException e) {
            data.rethrowFailure();
            throw explain(client.driver().translate(e, ""), file);
        } catch (IOException e) {
            data.rethrowFailure();
            throw e;
        }
    }

    /** Replaces the row number in an error of COPY with the line in the file, and adds a hint. */
    private SQLException explain(SQLException error, FileChannel file) throws IOException {
        String state = String.valueOf(error.getSQLState());
        String message = String.valueOf(error.getMessage());
        Matcher context = COPY_LINE.matcher(message);
        if (client.isCanceled() || !context.find()) {
            return error;
        }
        Records records = open(file);
        long remaining = Long.parseLong(context.group(1));
        while (remaining > 0 && !client.isCanceled() && records.next() != null) {
            remaining--;
        }
        message = message.substring(0, context.start(1)) + records.line() + message.substring(context.end(1));
        // The hints of COPY refer to its own options, or repeat the context.
        message = message.replaceFirst("\n *Hint: (Check the value|Text cannot contain) .*", "");
        if (state.matches("2[23]...") && !message.contains("Hint:")) {
            message += "\n  Hint: " + hint(state, message);
        }
        return new SQLException(message, state, error.getErrorCode());
    }

    private String hint(String state, String message) {
        if (state.equals("22007") && message.matches("(?s).*: \"\\d{5}(\\.\\d+)?\".*")) {
            return "If the value is a spreadsheet's day number, format the column as dates and save the file again.";
        }
        boolean mayBeNull = layout != null && state.matches("22P02|22007");
        return "Correct the line"
                + (mayBeNull ? ", or add null=TEXT if the value stands for NULL" : "")
                + (exists && !state.equals("22021") ? ", or import the file into a new table." : ".");
    }

    private Progress progress(String phase, FileChannel file) {
        long startNanos = System.nanoTime();
        return output.progress(() -> Progress.Status.ofFile(phase + " " + path.getFileName(), file, startNanos));
    }

    /** The converted rows in the text format of COPY, one per line. */
    private final class CopyData extends Reader {
        private final Records records;
        private final int[] positions =
                loaded.keySet().stream().mapToInt(Integer::intValue).toArray();
        private final StringBuilder text = new StringBuilder();
        private int position;
        private @Nullable RuntimeException failure;

        CopyData(Records records) {
            this.records = records;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            if (position == text.length()) {
                position = 0;
                text.setLength(0);
                try {
                    for (List<@Nullable Cell> row; text.length() < length && (row = records.next()) != null; ) {
                        append(row);
                    }
                } catch (RuntimeException e) {
                    failure = e; // The drivers end a COPY cleanly only after an IOException.
                    throw new IOException(e.getMessage(), e);
                }
            }
            int count = Math.min(length, text.length() - position);
            text.getChars(position, position + count, buffer, offset);
            position += count;
            return text.isEmpty() ? -1 : count;
        }

        private void append(List<@Nullable Cell> row) throws IOException {
            for (int column : positions) {
                Cell cell = column < row.size() ? row.get(column) : null;
                String value = cell == null ? null : columns.get(column).convert(cell, records.line());
                text.append(value == null ? "\\N" : escape(value)).append('\t');
            }
            text.setCharAt(text.length() - 1, '\n');
        }

        private static String escape(String value) {
            for (int i = 0; i < value.length(); i++) {
                if (value.charAt(i) < ' ' || value.charAt(i) == '\\') {
                    return value.replace("\\", "\\\\")
                            .replace("\t", "\\t")
                            .replace("\n", "\\n")
                            .replace("\r", "\\r");
                }
            }
            return value;
        }

        void rethrowFailure() {
            if (failure != null) {
                throw failure;
            }
        }

        @Override
        public void close() {}
    }
}
