package org.tarndb.cli.shell.output;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The result formats. All of them stream, and all distinguish NULL from an empty string. */
public enum Format {
    TABLE,
    VERTICAL,
    CSV,
    JSON,
    MARKDOWN;

    /** Writes all remaining rows. */
    public void print(ResultRows rows, Writer out, Screen screen) throws SQLException, IOException {
        switch (this) {
            case TABLE, VERTICAL -> new TablePrinter(rows, out, screen).print(this == VERTICAL);
            case CSV -> printCsv(rows, out);
            case JSON -> printJson(rows, out);
            case MARKDOWN -> printMarkdown(rows, out);
        }
    }

    private static void printCsv(ResultRows rows, Writer out) throws SQLException, IOException {
        try {
            CsvWriter csv = CsvWriter.builder()
                    .bufferSize(0)
                    .lineDelimiter(LineDelimiter.LF)
                    .quoteStrategy(new QuoteStrategy() {
                        @Override
                        public boolean quoteEmpty(int line, int field) {
                            return true;
                        }

                        @Override
                        public boolean quoteValue(int line, int field, String value) {
                            return value.equals("\\."); // COPY's end-of-data marker
                        }
                    })
                    .build(out);
            csv.writeRecord(rows.labels());
            while (rows.next()) {
                CsvWriter.CsvWriterRecord record = csv.writeRecord();
                for (int column = 0; column < rows.labels().size(); column++) {
                    record.writeField(rows.text(column));
                }
                record.endRecord();
            }
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private static void printJson(ResultRows rows, Writer out) throws SQLException, IOException {
        List<String> keys = rows.labels().stream().map(Format::jsonString).toList();
        while (rows.next()) {
            StringJoiner object = new StringJoiner(", ", "  {", "}");
            for (int column = 0; column < keys.size(); column++) {
                object.add(keys.get(column) + ": " + jsonValue(rows.current(), column + 1));
            }
            out.write((rows.count() == 1 ? "[\n" : ",\n") + object);
        }
        out.write(rows.count() == 0 ? "[]\n" : "\n]\n");
    }

    private static String jsonValue(ResultSet row, int column) throws SQLException {
        String text = row.getString(column);
        int type = row.getMetaData().getColumnType(column);
        String typeName = row.getMetaData().getColumnTypeName(column);
        if (text == null) {
            return "null";
        } else if (type == Types.BOOLEAN || (type == Types.BIT && !typeName.equals("bit"))) {
            return String.valueOf(row.getBoolean(column));
        } else if (type == Types.ARRAY) {
            StringJoiner array = new StringJoiner(", ", "[", "]");
            try (ResultSet elements = row.getArray(column).getResultSet()) {
                while (elements.next()) {
                    array.add(jsonValue(elements, 2));
                }
            }
            return array.toString();
        }
        boolean isJson = typeName.equalsIgnoreCase("json") || typeName.equalsIgnoreCase("jsonb");
        boolean isFinite = ResultRows.isNumericType(type) && Character.isDigit(text.charAt(text.length() - 1));
        return isJson || isFinite ? text : jsonString(text);
    }

    private static String jsonString(String text) {
        return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
    }

    private static void printMarkdown(ResultRows rows, Writer out) throws SQLException, IOException {
        StringBuilder rule = new StringBuilder();
        for (int column = 0; column < rows.labels().size(); column++) {
            out.write(markdownCell(rows.labels().get(column)));
            rule.append(rows.isNumeric(column) ? "|--:" : "|---");
        }
        out.write("|\n" + rule + "|\n");
        while (rows.next()) {
            for (int column = 0; column < rows.labels().size(); column++) {
                out.write(markdownCell(rows.text(column)));
            }
            out.write("|\n");
        }
        out.write("\n");
    }

    private static String markdownCell(@Nullable String text) {
        return text == null
                ? "| *NULL* "
                : "| "
                        + Screen.printable(text)
                                .replaceAll("[\\\\|*`<]", "\\\\$0")
                                .replace("\n", "<br>") + " ";
    }
}
