package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayBuilder;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;
import org.tarndb.storage.type.JsonText;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Read access to the values of both JSON types. A {@code jsonb} value is a {@link Json} tree. A {@code json} value is a
 * string, and its parts keep their original text.
 */
public final class JsonValues {
    private static final Pattern INTEGER = Pattern.compile("\\s*[-+]?\\d{1,10}");

    private JsonValues() {}

    static String typeName(Object value) {
        if (value instanceof Json tree) {
            return tree.typeName();
        }
        return switch (((String) value).stripLeading().charAt(0)) {
            case '{' -> "object";
            case '[' -> "array";
            case '"' -> "string";
            case 't', 'f' -> "boolean";
            case 'n' -> "null";
            default -> "number";
        };
    }

    static boolean isObject(Object value) {
        return typeName(value).equals("object");
    }

    static boolean isArray(Object value) {
        return typeName(value).equals("array");
    }

    static boolean isScalar(Object value) {
        return !isObject(value) && !isArray(value);
    }

    static Collection<? extends Map.Entry<String, ?>> members(Object value) {
        if (!isObject(value)) {
            throw invalid("cannot extract members from a JSON " + typeName(value));
        }
        return value instanceof JsonObject object ? object.members().entrySet() : JsonText.members((String) value);
    }

    static List<?> elements(Object value) {
        if (!isArray(value)) {
            throw invalid("cannot extract elements from a JSON " + typeName(value));
        }
        return value instanceof JsonArray array ? array.elements() : JsonText.elements((String) value);
    }

    /** Returns the member for a string key or the element for an integer key, or null if there is none. */
    static @Nullable Object get(Object value, Object key) {
        if (key instanceof Long index) {
            // PostgreSQL stores a jsonb scalar as an array of one element, and this operator reveals that.
            List<?> elements = isArray(value)
                    ? elements(value)
                    : value instanceof Json && isScalar(value) ? List.of(value) : List.of();
            long position = index < 0 ? elements.size() + index : index;
            return position < 0 || position >= elements.size() ? null : elements.get((int) position);
        }
        if (value instanceof JsonObject object) {
            return object.get((String) key);
        }
        return isObject(value)
                ? members(value).stream()
                        .filter(member -> member.getKey().equals(key))
                        .reduce((first, last) -> last)
                        .map(Map.Entry::getValue)
                        .orElse(null)
                : null;
    }

    /** Follows a path of keys and array indexes. Returns null if it does not exist. */
    static @Nullable Object follow(Object root, List<?> path) {
        Object value = root;
        for (Object step : path) {
            Object key = step != null && isArray(value) ? parseIndex((String) step) : step;
            value = key == null ? null : get(value, key);
            if (value == null) {
                return null;
            }
        }
        return value instanceof String text ? text.strip() : value;
    }

    static @Nullable Long parseIndex(String step) {
        return INTEGER.matcher(step).matches() ? Long.valueOf(step.strip()) : null;
    }

    /** Converts a value to SQL text. A string loses its quotes, and JSON null becomes NULL. */
    static @Nullable String text(@Nullable Object value) {
        if (value == null) {
            return null;
        }
        return switch (typeName(value)) {
            case "null" -> null;
            case "string" -> ((JsonString) (value instanceof String text ? Json.parse(text) : value)).value();
            default -> value.toString();
        };
    }

    /** Converts the members of an object to the fields with the same names. Other fields come from {@code base}. */
    static List<@Nullable Object> toRow(@Nullable Object object, SqlType row, @Nullable Object base, Arguments call) {
        Map<String, Object> byName = new HashMap<>();
        if (object != null) {
            members(object).forEach(member -> byName.put(member.getKey(), member.getValue()));
        }
        List<@Nullable Object> fields = new ArrayList<>();
        for (SqlType.Field field : row.fields()) {
            Object old = base == null ? null : SqlType.elements(base).get(fields.size());
            Object member = byName.get(field.name());
            fields.add(member == null ? old : toSql(member, field.type(), old, call));
        }
        return fields;
    }

    /** Converts the result of JSON_QUERY. A string keeps its quotes, and JSON null does not become NULL. */
    public static @Nullable Object toSqlKeepingQuotes(Json value, SqlType type, Arguments call) {
        if (type.kind() == TypeKind.ARRAY && !isArray(value)) {
            throw new TarnException(ErrorCode.INVALID_TEXT_REPRESENTATION, "expected JSON array");
        }
        return switch (type.kind()) {
            case JSONB -> value;
            case ROW -> toRow(value, type, null, call);
            case ARRAY -> toSql(value, type, null, call);
            default -> call.parse(type, value.toString());
        };
    }

    private static @Nullable Object toSql(Object value, SqlType type, @Nullable Object base, Arguments call) {
        String text = text(value);
        if (text == null) {
            return null;
        }
        if (type.kind() == TypeKind.ROW && !typeName(value).equals("string")) {
            return toRow(value, type, base, call);
        }
        if (type.kind() != TypeKind.ARRAY || typeName(value).equals("string")) {
            boolean json = type.kind() == TypeKind.JSON || type.kind() == TypeKind.JSONB;
            return call.parse(type, json ? value.toString() : text);
        }
        return toArray(value, dimensions(value), type, call);
    }

    /** Returns how deeply the first elements of a JSON array are nested in arrays. */
    private static int dimensions(Object json) {
        int count = 0;
        for (Object item = json; item != null && isArray(item); ) {
            ArrayShape.checkDimensions(++count);
            item = elements(item).stream().findFirst().orElse(null);
        }
        return count;
    }

    private static List<@Nullable Object> toArray(Object json, int dimensions, SqlType type, Arguments call) {
        if (!isArray(json)) {
            throw new TarnException(ErrorCode.INVALID_TEXT_REPRESENTATION, "expected JSON array");
        }
        List<@Nullable Object> items = new ArrayList<>();
        for (Object item : elements(json)) {
            items.add(
                    dimensions > 1
                            ? toArray(item, dimensions - 1, type, call)
                            : toSql(item, type.element(), null, call));
        }
        if (dimensions > 1
                && items.stream()
                                .map(Objects::requireNonNull)
                                .map(ArrayShape::of)
                                .distinct()
                                .count()
                        > 1) {
            throw new TarnException(ErrorCode.INVALID_TEXT_REPRESENTATION, "malformed JSON array")
                    .withDetail("Multidimensional arrays must have sub-arrays with matching dimensions.");
        }
        return dimensions > 1 ? ArrayBuilder.stack(items, type) : items;
    }

    static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
    }
}
