package org.tarndb.planner.exec.aggregate;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.JsonWriter;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The accumulator for aggregates that combine their input into a string, an array or a JSON value. */
final class CollectingAccumulator extends BufferingAccumulator {
    CollectingAccumulator(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        super(call, inputTypes, context);
    }

    @Override
    @Nullable
    Object result(List<@Nullable Object[]> rows) {
        if (rows.isEmpty()) {
            return null;
        }
        return switch (call.function()) {
            case STRING_AGG -> join(withoutNulls(rows, 0));
            case JSON_AGG -> jsonArray(rows);
            case JSON_AGG_STRICT -> jsonArray(withoutNulls(rows, 0));
            case JSON_OBJECT_AGG -> jsonObject(rows);
            case JSON_OBJECT_AGG_STRICT -> strictJsonObject(rows);
            default -> array(rows);
        };
    }

    private static List<@Nullable Object> array(List<@Nullable Object[]> rows) {
        List<@Nullable Object> elements = new ArrayList<>(rows.size());
        rows.forEach(row -> elements.add(row[0]));
        return elements;
    }

    /** Concatenates the values. Each value but the first is preceded by the delimiter from its own row. */
    private @Nullable Object join(List<@Nullable Object[]> rows) {
        if (rows.isEmpty()) {
            return null;
        }
        Stream<?> parts =
                rows.stream().flatMap(row -> Stream.of(row[1], row[0])).skip(1).filter(Objects::nonNull);
        if (call.type().kind() != TypeKind.BYTEA) {
            return parts.map(String.class::cast).collect(Collectors.joining());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        parts.map(byte[].class::cast).forEachOrdered(bytes::writeBytes);
        return bytes.toByteArray();
    }

    private Object jsonArray(List<@Nullable Object[]> rows) {
        JsonWriter out = new JsonWriter(new Arguments(types, call.type(), context)).add("[");
        for (int i = 0; i < rows.size(); i++) {
            Object value = rows.get(i)[0];
            // PostgreSQL starts a new line for each row or array.
            out.add(i == 0 ? "" : value instanceof List ? ", \n " : ", ").value(value, types.get(0));
        }
        return out.add("]").result();
    }

    private Object jsonObject(List<@Nullable Object[]> rows) {
        JsonWriter out = new JsonWriter(new Arguments(types, call.type(), context)).add("{ ");
        for (int i = 0; i < rows.size(); i++) {
            out.add(i == 0 ? "" : ", ").key(rows.get(i)[0], types.get(0)).value(rows.get(i)[1], types.get(1));
        }
        return out.add(" }").result();
    }

    /** Omits NULL values. As in PostgreSQL, a jsonb result also omits JSON nulls. */
    private Object strictJsonObject(List<@Nullable Object[]> rows) {
        List<@Nullable Object[]> kept = withoutNulls(rows, 1);
        kept.removeIf(row -> call.type().kind() == TypeKind.JSONB && Json.NULL.equals(row[1]));
        return jsonObject(kept);
    }
}
