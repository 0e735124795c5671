package org.tarndb.storage.type;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonBoolean;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;

/** Parsing and formatting of JSON text (RFC 8259). */
public final class JsonText {
    /** The nesting limit, which keeps recursive operations within a thread's stack. */
    private static final int MAX_DEPTH = 500;

    private static final long MAX_TREE_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final int NODE_BYTES = 64;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNameLength(SqlType.MAX_LENGTH)
                    .maxStringLength(SqlType.MAX_LENGTH)
                    .maxNumberLength(SqlType.MAX_LENGTH)
                    .build())
            .build();

    private JsonText() {}

    /** Returns a JSON string literal with PostgreSQL's choice of escapes. */
    public static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            ResultSize.check(quoted.length() - i); // Limits only the growth, so that long strings can be stored.
            int escape = "\"\\\b\f\n\r\t".indexOf(c);
            if (escape >= 0) {
                quoted.append('\\').append("\"\\bfnrt".charAt(escape));
            } else if (c < ' ') {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }

    /** Returns the keys of an object with the original text of their values, including duplicates. */
    public static List<Map.Entry<String, String>> members(String objectText) {
        TreeSize size = new TreeSize(MAX_TREE_BYTES);
        return read(objectText, parser -> {
            List<Map.Entry<String, String>> members = new ArrayList<>();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                size.add(2 * NODE_BYTES);
                members.add(Map.entry(checkString(key), sourceOfValue(parser, objectText)));
            }
            return members;
        });
    }

    /** Returns the original text of each element of an array. */
    public static List<String> elements(String arrayText) {
        TreeSize size = new TreeSize(MAX_TREE_BYTES);
        return read(arrayText, parser -> {
            List<String> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                size.add(NODE_BYTES);
                elements.add(sourceOfValue(parser, arrayText));
            }
            return elements;
        });
    }

    private static String sourceOfValue(JsonParser parser, String text) throws IOException {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren().finishToken();
        return text.substring(start, (int) parser.currentLocation().getCharOffset());
    }

    /** Returns generated text, unless it is nested too deeply to be read again. */
    public static String checkDepth(String text) {
        int depth = 0;
        boolean inString = false;
        for (int i = 0; i < text.length() && depth <= MAX_DEPTH; i++) {
            char c = text.charAt(i);
            i += inString && c == '\\' ? 1 : 0;
            inString ^= c == '"';
            depth += inString ? 0 : c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
        }
        if (depth > MAX_DEPTH) {
            validate(text);
        }
        return text;
    }

    static void validate(String text) {
        read(text, JsonParser::skipChildren);
    }

    /**
     * Returns whether no object at any level has a key twice.
     *
     * @throws TarnException INVALID_TEXT_REPRESENTATION if the text is malformed
     */
    public static boolean hasUniqueKeys(String text) {
        return read(text, parser -> hasUniqueKeys(parser, new TreeSize(MAX_TREE_BYTES)));
    }

    private static boolean hasUniqueKeys(JsonParser parser, TreeSize size) throws IOException {
        boolean unique = true;
        if (parser.currentToken().isStructStart()) {
            Set<String> keys = new HashSet<>();
            while (!parser.nextToken().isStructEnd()) {
                boolean key = parser.currentToken() == JsonToken.FIELD_NAME;
                size.add(key ? NODE_BYTES : 0);
                unique &= key ? keys.add(parser.currentName()) : hasUniqueKeys(parser, size);
            }
        }
        return unique;
    }

    static Json parse(String text) {
        return read(text, parser -> readValue(parser, new TreeSize(MAX_TREE_BYTES)));
    }
    /** Parses a stored value, which must stay readable even if it exceeds the limit for new input. */
    static Json parseStored(String text) {
        return read(text, parser -> readValue(parser, new TreeSize(Long.MAX_VALUE)));
    }
    /** The heap size of a tree under construction, which can be many times that of its text. */
    private static final class TreeSize {
        private long remainingBytes;

        TreeSize(long maxBytes) {
            this.remainingBytes = maxBytes;
        }

        void add(long bytes) {
            remainingBytes -= bytes;
            if (remainingBytes < 0) {
                throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "JSON value is too large for the heap");
            }
        }
    }

    private static Json readValue(JsonParser parser, TreeSize size) throws IOException {
        size.add(NODE_BYTES);
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Json> members = new HashMap<>();
                for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                    parser.nextToken();
                    members.put(checkString(key), readValue(parser, size));
                }
                yield JsonObject.of(members);
            }
            case START_ARRAY -> {
                List<Json> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(readValue(parser, size));
                }
                yield new JsonArray(elements);
            }
            case VALUE_STRING -> new JsonString(checkString(parser.getText()));
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                BigDecimal number = Numbers.round(Numbers.parse(parser.getText(), SqlType.NUMERIC), SqlType.NUMERIC);
                size.add((long) number.precision() + number.scale());
                yield new JsonNumber(number);
            }
            case VALUE_TRUE, VALUE_FALSE -> new JsonBoolean(parser.getBooleanValue());
            default -> Json.NULL;
        };
    }

    private static String checkString(String text) {
        return checkString(text, SqlType.JSON);
    }

    /** Returns a string of a JSON value or a path, unless it has a character that cannot be stored. */
    static String checkString(String text, SqlType type) {
        if (text.indexOf(0) >= 0) {
            throw new TarnException(ErrorCode.UNTRANSLATABLE_CHARACTER, "unsupported Unicode escape sequence")
                    .withDetail("A jsonb string cannot contain the character U+0000.");
        }
        if (Utf8.indexOfLoneSurrogate(text) >= 0) {
            throw type.invalidInput(text).withDetail("The string contains an unpaired Unicode surrogate.");
        }
        return text;
    }

    /** Formats a value. It enforces the limits of the parser, so that every stored value can be read again. */
    static String format(Json value) {
        StringBuilder text = new StringBuilder();
        append(text, value, 0);
        return text.toString();
    }

    private static void append(StringBuilder text, Json value, int depth) {
        String separator = "";
        if (value instanceof JsonObject object) {
            checkDepth(depth);
            text.append('{');
            for (Map.Entry<String, Json> member : object.members().entrySet()) {
                append(
                        text.append(separator)
                                .append(quote(checkString(member.getKey())))
                                .append(": "),
                        member.getValue(),
                        depth + 1);
                separator = ", ";
            }
            text.append('}');
        } else if (value instanceof JsonArray array) {
            checkDepth(depth);
            text.append('[');
            for (Json element : array.elements()) {
                append(text.append(separator), element, depth + 1);
                separator = ", ";
            }
            text.append(']');
        } else {
            text.append(value instanceof JsonString string ? quote(checkString(string.value())) : value);
        }
    }

    static void checkDepth(int depth) {
        if (depth >= MAX_DEPTH) {
            throw tooDeep();
        }
    }

    private static TarnException tooDeep() {
        return new TarnException(
                ErrorCode.STATEMENT_TOO_COMPLEX, "JSON value is nested more than " + MAX_DEPTH + " levels deep");
    }

    /** A reader of the value that starts at the parser's current token. */
    @FunctionalInterface
    private interface ValueReader<T> {
        T read(JsonParser parser) throws IOException;
    }

    private static TarnException invalid(String detail) {
        return new TarnException(ErrorCode.INVALID_TEXT_REPRESENTATION, "invalid input syntax for type json")
                .withDetail(detail);
    }

    private static <T> T read(String text, ValueReader<T> reader) {
        try (JsonParser parser = FACTORY.createParser(text.toCharArray())) {
            if (parser.nextToken() == null) {
                throw invalid("The input string ended unexpectedly.");
            }
            T value = reader.read(parser);
            if (parser.nextToken() != null) {
                throw invalid("The input continues after the first value.");
            }
            return value;
        } catch (StreamConstraintsException e) {
            throw tooDeep();
        } catch (IOException e) {
            TarnException error = invalid("The input is " + Casts.quote(text) + ".");
            error.initCause(e);
            throw error;
        }
    }
}
