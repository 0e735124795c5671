package org.tarndb.planner.function.builtin;

import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.JsonText;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypedElement;

/** A builder of {@code json} or {@code jsonb} results from SQL values. Not thread-safe. */
public final class JsonWriter {
    private static final Pattern HOUR_OFFSET = Pattern.compile("([-+]\\d\\d)( BC|)$");
    private static final String INDENT = "    ";

    private final StringBuilder text = new StringBuilder();
    private final Set<String> keys = new HashSet<>();
    private final boolean binary;
    private final Arguments call;

    /** Creates a writer for the result of a call. */
    public JsonWriter(Arguments call) {
        this.binary = call.resultType().kind() == TypeKind.JSONB;
        this.call = call;
    }

    /** Returns the text written so far as a value of the result type. */
    public Object result() {
        return binary ? Json.parse(text.toString()) : JsonText.checkDepth(text.toString());
    }

    /** Appends JSON text unchanged. */
    public JsonWriter add(String json) {
        call.checkCancelled();
        ResultSize.append(text, json);
        return this;
    }

    /** Appends a value as {@code to_json} converts it. */
    public JsonWriter value(@Nullable Object value, SqlType type) {
        if (value == null) {
            return add("null");
        }
        if (type.equals(SystemType.ANYELEMENT)) {
            TypedElement element = TypedElement.unpack(value);
            return value(element.value(), element.type());
        }
        if (type.kind() == TypeKind.EXTENSION && ExtensionType.castContext(type, SqlType.JSON) != null) {
            return value(Casts.cast(value, type, SqlType.JSON), SqlType.JSON);
        }
        return switch (type.kind()) {
            case BOOLEAN, JSON, JSONB -> add(value.toString());
            case ARRAY, ROW -> nested(value, type, ",");
            default -> {
                boolean number = type.kind().isNumeric() && Numbers.isFinite(value) && !type.equals(SqlType.OID);
                yield add(number ? scalar(value, type) : JsonText.quote(scalar(value, type)));
            }
        };
    }

    /** Appends an object key, which must be a non-null scalar, and the colon. */
    public JsonWriter key(@Nullable Object key, SqlType type) {
        if (key == null) {
            throw new TarnException(
                    binary ? ErrorCode.INVALID_PARAMETER_VALUE : ErrorCode.NULL_VALUE_NOT_ALLOWED,
                    "null value not allowed for object key");
        }
        return switch (type.kind()) {
            case ARRAY, ROW, JSON, JSONB ->
                throw JsonValues.invalid("key value must be scalar, not array, composite, or json");
            default -> add(JsonText.quote(scalar(key, type))).add(" : ");
        };
    }

    /** Throws DUPLICATE_JSON_KEY if this method has seen a key before. */
    public void requireUnique(@Nullable Object key, SqlType type) {
        String text = key == null ? null : scalar(key, type);
        if (text != null && !keys.add(text)) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_JSON_KEY, "duplicate JSON object key value: " + Casts.quote(text));
        }
    }

    /** Appends the result of {@code json_agg}, or with {@code strict} that of {@code json_agg_strict}. */
    public JsonWriter aggregate(List<@Nullable Object> values, SqlType type, boolean strict) {
        add("[");
        boolean first = true;
        for (Object value : values) {
            if (!strict || value != null) {
                // PostgreSQL starts a new line for each row or array.
                add(first ? "" : value instanceof List ? ", \n " : ", ").value(value, type);
                first = false;
            }
        }
        return add("]");
    }

    /** Appends an array as a JSON array, or a row as a JSON object. */
    JsonWriter nested(Object value, SqlType type, String separator) {
        boolean row = type.kind() == TypeKind.ROW;
        List<@Nullable Object> items = ArrayShape.items(value);
        boolean matrix = ArrayShape.of(value).dimensions() > 1;
        add(row ? "{" : "[");
        for (int i = 0; i < items.size(); i++) {
            add(i == 0 ? "" : separator)
                    .add(row ? JsonText.quote(type.fields().get(i).name()) + ":" : "");
            value(items.get(i), row ? type.fields().get(i).type() : matrix ? type : type.element());
        }
        return add(row ? "}" : "]");
    }

    /** Returns the text of a scalar. Timestamps use the ISO 8601 format. */
    private String scalar(Object value, SqlType type) {
        String output = type.kind().isDateTime()
                ? type.format(value, type.dependsOnZone() ? call.zone() : ZoneOffset.UTC)
                : call.format(type, value);
        return switch (type.kind()) {
            case BOOLEAN -> value.toString();
            case TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                HOUR_OFFSET.matcher(output.replaceFirst(" ", "T")).replaceFirst("$1:00$2");
            default -> output;
        };
    }

    /** Appends a JSON value without whitespace and without its null members. */
    JsonWriter withoutNulls(Object json, boolean inArrays) {
        String separator = "";
        if (JsonValues.isObject(json)) {
            add("{");
            for (Map.Entry<String, ?> member : JsonValues.members(json)) {
                if (!JsonValues.typeName(member.getValue()).equals("null")) {
                    add(separator + JsonText.quote(member.getKey()) + ":").withoutNulls(member.getValue(), inArrays);
                    separator = ",";
                }
            }
            return add("}");
        }
        if (JsonValues.isArray(json)) {
            add("[");
            for (Object element : JsonValues.elements(json)) {
                if (!inArrays || !JsonValues.typeName(element).equals("null")) {
                    add(separator).withoutNulls(element, inArrays);
                    separator = ",";
                }
            }
            return add("]");
        }
        String scalar = json.toString().strip();
        return add(scalar.startsWith("\"") ? Json.parse(scalar).toString() : scalar);
    }

    /** Appends a JSON value with one item per line. {@code newline} includes the current indentation. */
    JsonWriter pretty(Json json, String newline) {
        String inner = newline + INDENT;
        String separator = "";
        if (json instanceof JsonObject object) {
            add("{");
            for (Map.Entry<String, Json> member : object.members().entrySet()) {
                add(separator + inner + JsonText.quote(member.getKey()) + ": ").pretty(member.getValue(), inner);
                separator = ",";
            }
            return add(newline + "}");
        }
        if (json instanceof JsonArray array) {
            add("[");
            for (Json element : array.elements()) {
                add(separator + inner).pretty(element, inner);
                separator = ",";
            }
            return add(newline + "]");
        }
        return add(json.toString());
    }
}
