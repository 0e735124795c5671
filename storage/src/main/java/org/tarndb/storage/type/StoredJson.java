package org.tarndb.storage.type;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;

/**
 * Access to parts of a stored JSONB value without parsing the rest. The text is the UTF-8 form of {@link
 * JsonText#format}, so it is valid, has unique keys, and has exactly one space after each comma and colon.
 */
final class StoredJson {
    private static final int SEPARATOR_BYTES = 2;
    private static final int MAX_LONG_DIGITS = 18;

    private StoredJson() {}

    /** Returns the value in a range. An object keeps a copy of its text. */
    static Json read(byte[] text, int from, int to) {
        if (from < to && text[from] == '{') {
            return new JsonObject(Arrays.copyOfRange(text, from, to));
        }
        if (from + 1 < to && text[from] == '"' && isUnescaped(text, from, to)) {
            return new JsonString(Utf8.decode(text, from + 1, to - from - 2));
        }
        long number = 0;
        int end = from;
        for (; end < to && text[end] >= '0' && text[end] <= '9'; end++) {
            number = 10 * number + text[end] - '0';
        }
        return end == to && to > from && to - from <= MAX_LONG_DIGITS
                ? new JsonNumber(BigDecimal.valueOf(number))
                : JsonText.parseStored(Utf8.decode(text, from, to - from));
    }

    private static boolean isUnescaped(byte[] text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (text[i] == '\\') {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a key is stored as its own characters, which {@link #member} requires. */
    static boolean isPlain(String key) {
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return false;
            }
        }
        return true;
    }

    /** Returns the member of an object with a plain key, or null. */
    static @Nullable Json member(byte[] object, String key) {
        for (int start = 1; start < object.length - 1; ) {
            int keyEnd = endOfString(object, start);
            int value = keyEnd + SEPARATOR_BYTES;
            int end = endOfValue(object, value);
            if (keyEnd - start - 2 == key.length() && startsWith(object, start + 1, key)) {
                return object[value] == '[' ? array(object, value, end) : read(object, value, end);
            }
            start = end + SEPARATOR_BYTES;
        }
        return null;
    }

    private static Json array(byte[] text, int from, int to) {
        List<Json> elements = new ArrayList<>();
        for (int start = from + 1; start < to - 1; ) {
            int end = endOfValue(text, start);
            elements.add(read(text, start, end));
            start = end + SEPARATOR_BYTES;
        }
        return new JsonArray(elements);
    }

    private static boolean startsWith(byte[] text, int from, String key) {
        for (int i = 0; i < key.length(); i++) {
            if (text[from + i] != key.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the position after the string that starts at a position. */
    private static int endOfString(byte[] text, int from) {
        int i = from + 1;
        while (i < text.length && text[i] != '"') {
            i += text[i] == '\\' ? 2 : 1;
        }
        return i + 1;
    }

    /** Returns the position of the comma or bracket that follows a nested value. */
    private static int endOfValue(byte[] text, int from) {
        int i = from;
        for (int depth = 0; i < text.length; ) {
            byte c = text[i];
            if (c == '{' || c == '[') {
                depth++;
            } else if (c == '}' || c == ']' ? depth-- == 0 : c == ',' && depth == 0) {
                break;
            }
            i = c == '"' ? endOfString(text, i) : i + 1;
        }
        return i;
    }

    /**
     * Returns the number of keys and values in a text, of which empty containers count twice.
     *
     * @param outerDepth the number of containers around the value, for the limit on nesting
     */
    static long countNodes(byte[] text, int outerDepth) {
        long nodes = 1;
        for (int i = 0, depth = outerDepth; i < text.length; ) {
            byte c = text[i];
            if (c == '{' || c == '[') {
                JsonText.checkDepth(depth++);
                nodes++;
            } else if (c == '}' || c == ']') {
                depth--;
            } else if (c == ',' || c == ':') {
                nodes++;
            }
            i = c == '"' ? endOfString(text, i) : i + 1;
        }
        return nodes;
    }
}
