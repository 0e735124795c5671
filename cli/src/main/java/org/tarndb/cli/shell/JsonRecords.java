package org.tarndb.cli.shell;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The objects of a JSON array or of JSON Lines, as rows with a column for each key. */
final class JsonRecords implements Records {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python writes NaN and Infinity.
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(FileText.MAX_RECORD_CHARS)
                    .build())
            .build();

    private final FileText text;
    private final JsonParser parser;
    private final ImportOptions options;
    private final List<String> headings = new ArrayList<>();
    private final Map<String, Integer> columns = new HashMap<>();
    private boolean inArray;
    private long count;
    private long line = 1;
    /** A key of the first object under which the rows may be, if that object is the whole file. */
    private @Nullable String wrapperKey;

    /** Whether the first object is outside an array, and has only objects and arrays as values. */
    private boolean onlyNests;

    JsonRecords(FileChannel file, ImportOptions options) throws IOException {
        this.options = options;
        text = new FileText(file, options);
        JsonParser whole = JSON.createParser(text);
        parser = options.key == null
                ? whole
                : new FilteringParserDelegate(
                        whole,
                        new JsonPointerBasedFilter("/" + options.key),
                        TokenFilter.Inclusion.ONLY_INCLUDE_ALL,
                        true);
    }

    @Override
    public List<String> headings() {
        return headings;
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public @Nullable List<@Nullable Cell> next() throws IOException {
        text.startRecord();
        try {
            JsonToken token = parser.nextToken();
            for (; token == (inArray ? JsonToken.END_ARRAY : JsonToken.START_ARRAY); token = parser.nextToken()) {
                inArray = !inArray;
            }
            if (token == null) {
                checkEnd();
                return null;
            }
            line = parser.currentTokenLocation().getLineNr();
            if (token != JsonToken.START_OBJECT) {
                throw Records.error(
                        "row is not a JSON object", line, "Supply an array of objects, or one object per line.");
            }
            count++;
            return readObject();
        } catch (JsonProcessingException e) {
            throw Records.error(
                    "invalid JSON: " + e.getOriginalMessage(),
                    parser.currentLocation().getLineNr(),
                    headings.isEmpty()
                            ? "Correct the file, or add format=csv if it is not JSON."
                            : "Correct the file.");
        }
    }

    private void checkEnd() {
        if (count == 0 && options.key != null) {
            throw Records.error(
                    "key \"" + options.key + "\" holds no rows",
                    1,
                    "Separate nested keys with a slash, as in key=data/items.");
        }
        if (count == 1
                && (wrapperKey != null || onlyNests)
                && options.key == null
                && options.format == ImportOptions.Format.JSON) {
            throw Records.error(
                    "file is a single object that contains "
                            + (wrapperKey == null ? "only nested values" : "other objects"),
                    line,
                    (wrapperKey == null
                                    ? "Save the rows as an array of objects, or add"
                                    : "Add key=" + wrapperKey + " to load those, or")
                            + " format=jsonl to load one row.");
        }
    }

    private List<@Nullable Cell> readObject() throws IOException {
        List<@Nullable Cell> cells = new ArrayList<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = parser.currentName();
            int column = columns.computeIfAbsent(key, unused -> headings.size());
            if (column == headings.size()) {
                headings.add(key);
            }
            while (cells.size() <= column) {
                cells.add(null);
            }
            Cell cell = switch (parser.nextToken()) {
                case VALUE_NULL -> null;
                case VALUE_STRING -> new Cell(parser.getText(), Kind.STRING);
                case VALUE_TRUE, VALUE_FALSE -> new Cell(parser.getText(), Kind.BOOLEAN);
                case START_ARRAY, START_OBJECT -> new Cell(readNested(parser), Kind.NESTED);
                default -> new Cell(parser.getText(), Kind.NUMBER);
            };
            if (cell != null && cell.text().codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
                throw Records.error("string contains an unpaired surrogate", line, "Correct its \\u escape.");
            }
            if (count == 1 && !inArray) {
                boolean isNested = cell != null && cell.kind() == Kind.NESTED;
                onlyNests = isNested && (onlyNests || column == 0);
                if (cell != null && isNested && wrapperKey == null) {
                    wrapperKey = findRows(key, cell.text());
                }
            }
            cells.set(column, cell);
        }
        return cells;
    }

    /** Returns the path of the first array of objects in the value of a key, or null. */
    private static @Nullable String findRows(String key, String json) throws IOException {
        try (JsonParser value = JSON.createParser(json)) {
            for (JsonToken previous = null, token; (token = value.nextToken()) != null; previous = token) {
                if (previous == JsonToken.START_ARRAY && token == JsonToken.START_OBJECT) {
                    return key
                            + value.getParsingContext().getParent().getParent().pathAsPointer();
                }
            }
            return null;
        }
    }

    /** Copies the current object or array, with its numbers as they are written. */
    private static String readNested(JsonParser parser) throws IOException {
        StringWriter json = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(json)) {
            for (JsonToken token = parser.currentToken(); ; token = parser.nextToken()) {
                if (token.isNumeric()) {
                    out.writeNumber(parser.getText());
                } else {
                    out.copyCurrentEvent(parser);
                }
                if (out.getOutputContext().inRoot()) {
                    break;
                }
            }
        }
        return json.toString();
    }

    static String quote(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    /** Converts a JSON array to the text of an SQL array, whose elements are JSON values if {@code ofJson} is set. */
    static String toSqlArray(String json, boolean ofJson) throws IOException {
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            return readArray(parser, ofJson);
        }
    }

    private static String readArray(JsonParser parser, boolean ofJson) throws IOException {
        StringJoiner array = new StringJoiner(",", "{", "}");
        for (JsonToken token; (token = parser.nextToken()) != JsonToken.END_ARRAY; ) {
            if (token == JsonToken.VALUE_NULL) {
                array.add("NULL");
            } else if (token == JsonToken.START_ARRAY && !ofJson) {
                array.add(readArray(parser, false));
            } else {
                String element = token.isStructStart()
                        ? readNested(parser)
                        : ofJson && token == JsonToken.VALUE_STRING ? quote(parser.getText()) : parser.getText();
                array.add('"' + element.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
            }
        }
        return array.toString();
    }
}
