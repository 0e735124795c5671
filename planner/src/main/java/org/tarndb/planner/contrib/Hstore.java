package org.tarndb.planner.contrib;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextScanner;
import org.tarndb.storage.type.Utf8;

/** The type {@code hstore}. A value is a sorted map from strings to nullable strings, which is never modified. */
final class Hstore implements DataType {
    private static final Comparator<String> KEY_ORDER = Utf8::compareShorterFirst;
    private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d++)?");
    private static final int ENTRY_BYTES = 136;

    static SortedMap<String, @Nullable String> empty() {
        return new TreeMap<>(KEY_ORDER);
    }

    @SuppressWarnings("unchecked")
    static SortedMap<String, @Nullable String> of(Object value) {
        return (SortedMap<String, @Nullable String>) value;
    }

    /** Adds a pair unless the key is present, and keeps the value within the size limit. */
    static void add(Map<String, @Nullable String> pairs, @Nullable Object key, @Nullable Object value) {
        if (key == null) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "null value not allowed for hstore key");
        } else if (!pairs.containsKey(key)) {
            ResultSize.checkHeapBytes((long) ENTRY_BYTES * pairs.size());
            pairs.put((String) key, (String) value);
        }
    }

    /** Returns the keys and values in turn. */
    static List<@Nullable String> flatten(Object value) {
        List<@Nullable String> items = new ArrayList<>();
        of(value).forEach((key, text) -> {
            items.add(key);
            items.add(text);
        });
        return items;
    }

    /** Reverses {@link #flatten}. */
    static Object fromArray(Object array) {
        return fromArray(array, () -> {});
    }

    static Object fromArray(Object array, Runnable poll) {
        List<@Nullable Object> items = SqlType.elements(array);
        ArrayShape shape = ArrayShape.of(array);
        if (shape.dimensions() > 2 || (shape.dimensions() == 2 && shape.length(1) != 2)) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "array must have one dimension or two columns");
        } else if (items.size() % 2 != 0) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "array must have an even number of elements");
        }
        Map<String, @Nullable String> pairs = empty();
        for (int i = 0; i < items.size(); i += 2) {
            poll.run();
            add(pairs, items.get(i), items.get(i + 1));
        }
        return pairs;
    }

    /** Returns a JSON object. If {@code loose}, values that look like numbers or Booleans lose their quotes. */
    static String toJson(Object value, boolean loose) {
        StringBuilder json = new StringBuilder("{");
        of(value).forEach((key, text) -> {
            String item = text == null
                    ? "null"
                    : loose && (text.equals("t") || text.equals("f"))
                            ? String.valueOf(text.equals("t"))
                            : loose && JSON_NUMBER.matcher(text).matches()
                                    ? text
                                    : new Json.JsonString(text).toString();
            ResultSize.append(json, (json.length() > 1 ? ", " : "") + new Json.JsonString(key) + ": " + item);
        });
        return json.append('}').toString();
    }

    @Override
    public String name() {
        return "hstore";
    }

    @Override
    public Class<?> javaClass() {
        return Map.class;
    }

    @Override
    public Object toJava(Object value) {
        return new HashMap<>(of(value));
    }

    @Override
    public List<Cast> castsTo() {
        return List.of(
                new Cast(SqlType.JSON, CastContext.EXPLICIT, value -> toJson(value, false)),
                new Cast(SqlType.JSONB, CastContext.EXPLICIT, value -> Json.parse(toJson(value, false))));
    }

    @Override
    public List<Cast> castsFrom() {
        return List.of(new Cast(SqlType.array(SqlType.TEXT), CastContext.EXPLICIT, Hstore::fromArray));
    }

    @Override
    public long heapBytes(Object value) {
        long bytes = ENTRY_BYTES;
        for (Map.Entry<String, @Nullable String> pair : of(value).entrySet()) {
            bytes += ENTRY_BYTES
                    + 2L
                            * (pair.getKey().length()
                                    + Objects.toString(pair.getValue(), "").length());
        }
        return bytes;
    }

    @Override
    public Object parse(String text) {
        return parse(text, () -> {});
    }

    /** Parses {@code key => value, ...}, in which quotes are optional and a backslash escapes any character. */
    @Override
    public Object parse(String text, Runnable poll) {
        TextScanner in = new TextScanner(text, ErrorCode.SYNTAX_ERROR, "syntax error in hstore");
        Map<String, @Nullable String> pairs = empty();
        while (in.skipSpaces()) {
            poll.run();
            in.require(in.peek() != '=', "Expected a key.");
            String key = word(in, '=');
            in.require(in.acceptToken("=>") && in.skipSpaces(), "Expected \"=>\" and a value.");
            boolean quoted = in.peek() == '"';
            String value = word(in, ',');
            add(pairs, key, !quoted && value.equalsIgnoreCase("null") ? null : value);
            in.require(!in.skipSpaces() || in.accept(','), "Expected a comma.");
        }
        return pairs;
    }

    /** Reads a string. Without quotes, it has at least one character and ends before a space or the delimiter. */
    private static String word(TextScanner in, char delimiter) {
        boolean quoted = in.accept('"');
        StringBuilder word = new StringBuilder();
        while (quoted ? !in.accept('"') : word.isEmpty() || (!in.atSpace() && in.peek() != delimiter)) {
            in.accept('\\');
            word.append(in.next());
        }
        return word.toString();
    }

    @Override
    public String format(Object value) {
        StringJoiner text = new StringJoiner(", ");
        ((Map<?, ?>) value).forEach((key, item) -> text.add(quote(key) + "=>" + quote(item)));
        return text.toString();
    }

    private static String quote(@Nullable Object text) {
        return text == null
                ? "NULL"
                : '"' + text.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Writes the number of pairs, and then each key and value after its length, which is -1 for NULL. */
    @Override
    public byte[] encode(Object value) {
        List<@Nullable String> items = flatten(value);
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES * (1 + items.size()) + totalLength(items));
        out.putInt(items.size() / 2);
        for (String item : items) {
            byte[] bytes = SqlType.TEXT.encode(Objects.toString(item, ""));
            out.putInt(item == null ? -1 : bytes.length).put(bytes);
        }
        return out.array();
    }

    private static int totalLength(List<@Nullable String> items) {
        return items.stream()
                .mapToInt(item -> item == null ? 0 : Utf8.length(item))
                .sum();
    }

    @Override
    public Object decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        Map<String, @Nullable String> pairs = empty();
        int count = in.getInt();
        for (int i = 0; i < count; i++) {
            add(pairs, read(in), read(in));
        }
        if (count < 0 || in.hasRemaining()) {
            throw new IllegalArgumentException("wrong number of pairs");
        }
        return pairs;
    }

    private static @Nullable String read(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0) {
            return null;
        }
        in.position(in.position() + length);
        return new String(in.array(), in.position() - length, length, StandardCharsets.UTF_8);
    }

    /**
     * Follows PostgreSQL's order: all keys and values as one string, the number of pairs, and then the end of each
     * string with a flag for NULL. The characters are shifted up by one, so that a zero can end them.
     */
    @Override
    public byte[] sortKey(Object value) {
        List<@Nullable String> items = flatten(value);
        int length = totalLength(items);
        ByteBuffer text = ByteBuffer.allocate(length + 1 + Integer.BYTES * (1 + items.size()));
        ByteBuffer ends = text.duplicate().position(length + 1).putInt(items.size());
        for (String item : items) {
            for (byte b : SqlType.TEXT.encode(Objects.toString(item, ""))) {
                text.put((byte) (b + 1));
            }
            ends.putInt(2 * text.position() + (item == null ? 1 : 0));
        }
        return text.array();
    }

    @Override
    public Object fromSortKey(byte[] key) {
        byte[] text = key.clone();
        int length = 0;
        while (text[length] != 0) {
            text[length++]--;
        }
        ByteBuffer ends = ByteBuffer.wrap(key).position(length + 1);
        List<@Nullable String> items = new ArrayList<>();
        int start = 0;
        for (int count = ends.getInt(); count > 0; count--) {
            int end = ends.getInt();
            items.add(end % 2 == 1 ? null : new String(text, start, end / 2 - start, StandardCharsets.UTF_8));
            start = end / 2;
        }
        return fromArray(items);
    }
}
