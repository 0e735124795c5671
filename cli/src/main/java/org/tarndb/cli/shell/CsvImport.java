package org.tarndb.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.tarndb.parser.Identifiers.quote;

import com.google.common.io.ByteStreams;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.shell.output.Progress;
import org.tarndb.parser.print.SqlPrinter;

/** The import of a CSV file with a header line. A first pass infers the column types, and COPY loads the rows. */
final class CsvImport {
    private static final String UNDEFINED_TABLE = "42P01";
    private static final char BYTE_ORDER_MARK = 0xFEFF;

    private final Client client;
    private final Output output;
    private final Path path;
    private final String table;

    private char delimiter;
    /** The quoted column names, in the order of the file. */
    private final List<String> columns = new ArrayList<>();
    /** The SQL type of each of the table's columns, by quoted name. */
    private final Map<String, String> types = new HashMap<>();

    private long rowCount;

    CsvImport(Client client, Output output, Path path, String table) {
        this.client = client;
        this.output = output;
        this.path = path;
        this.table = table;
    }

    void run() throws SQLException, IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new IllegalArgumentException("\"" + path + "\" is not a regular file");
        }
        try (FileChannel file = FileChannel.open(path)) {
            boolean exists = describeTable();
            Iterator<CsvRecord> records = readHeader(file);
            if (exists) {
                copy(file);
            } else {
                inferTypes(records, file);
                createAndCopy(file);
            }
            output.status("COPY " + rowCount);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (CsvParseException e) {
            throw new IllegalArgumentException("invalid CSV file \"" + path + "\": " + e.getMessage(), e);
        }
    }

    /** Reads the table's column types, and returns false if it does not exist. */
    private boolean describeTable() throws SQLException, IOException {
        // On a server, an error would abort the open transaction.
        if (client.inTransaction()
                && client.strings("SELECT 1 WHERE to_regclass(" + SqlPrinter.quoteLiteral(table) + ") IS NOT NULL")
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

    /**
     * Returns the file size without trailing blank lines. A one-column file keeps them, because they are NULL values.
     */
    private long contentSize(FileChannel file) throws IOException {
        long size = file.size();
        ByteBuffer last = ByteBuffer.allocate(1);
        while (columns.size() > 1
                && size > 0
                && file.read(last.clear(), size - 1) == 1
                && "\r\n".indexOf(last.get(0)) >= 0) {
            size--;
        }
        return size;
    }

    private BufferedReader rewind(FileChannel file) throws IOException {
        InputStream content = ByteStreams.limit(Channels.newInputStream(file.position(0)), contentSize(file));
        BufferedReader reader = new BufferedReader(new InputStreamReader(content, UTF_8.newDecoder()));
        reader.mark(1);
        if (reader.read() != BYTE_ORDER_MARK) {
            reader.reset();
        }
        return reader;
    }

    /** Determines the delimiter and the column names, and returns the remaining records. */
    private Iterator<CsvRecord> readHeader(FileChannel file) throws IOException {
        String line = rewind(file).readLine();
        if (line == null || line.isEmpty()) {
            throw new IllegalArgumentException("\"" + path + "\" has no header line");
        }
        String unquoted = line.replaceAll("\"[^\"]*\"", "");
        delimiter = Collections.max(
                List.of(',', '\t', ';', '|'),
                Comparator.comparingLong(candidate ->
                        unquoted.chars().filter(c -> c == candidate).count()));
        // COPY reports malformed rows, with their line and column.
        Iterator<CsvRecord> records = CsvReader.builder()
                .fieldSeparator(delimiter)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowExtraCharsAfterClosingQuote(true)
                .ofCsvRecord(rewind(file))
                .iterator();
        records.next().getFields().forEach(this::addColumn);
        return records;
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

    private void inferTypes(Iterator<CsvRecord> records, FileChannel file) throws SQLException {
        InferredType[] inferred = new InferredType[columns.size()];
        Arrays.fill(inferred, InferredType.UNKNOWN);
        try (Progress bar = progress("analyzing", file)) {
            while (records.hasNext()) {
                client.checkCanceled();
                CsvRecord record = records.next();
                for (int i = 0; i < Math.min(inferred.length, record.getFieldCount()); i++) {
                    inferred[i] = inferred[i].widen(record.getField(i));
                }
            }
        }
        for (int i = 0; i < inferred.length; i++) {
            types.put(columns.get(i), inferred[i].sql());
        }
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
        columns.stream()
                .filter(column -> !types.getOrDefault(column, "text").matches("text|bpchar|character.*"))
                .forEach(forceNull::add);
        String sql = "COPY " + table + " (" + String.join(", ", columns)
                + ") FROM STDIN (FORMAT csv, HEADER, DELIMITER '" + delimiter + "'" + forceNull + ")";
        client.run(statement -> {
            BufferedReader data = rewind(file);
            try (Progress bar = progress("loading", file)) {
                rowCount = client.driver().copyIn(statement, sql, data);
            }
        });
    }

    private Progress progress(String phase, FileChannel file) {
        long startNanos = System.nanoTime();
        return output.progress(() -> Progress.Status.ofFile(phase + " " + path.getFileName(), file, startNanos));
    }
}
