package org.tarndb.planner.exec.aggregate;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.builtin.JsonWriter;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.ArrayBuilder;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Multirange;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The accumulator for aggregates that combine their input into a string, an array, a multirange or a JSON value. */
final class CollectingAccumulator extends BufferingAccumulator {
    CollectingAccumulator(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        super(call, inputTypes, context);
    }

    @Override
    boolean ignores(ColumnVector[] row, int position) {
        return (call.function() == AggregateFunction.STRING_AGG || call.function() == AggregateFunction.RANGE_AGG)
                && row[0].isNull(position);
    }

    @Override
    @Nullable
    Object result(List<@Nullable Object[]> rows) {
        if (rows.isEmpty()) {
            return null;
        }
        return switch (call.function()) {
            case STRING_AGG -> join(rows);
            case RANGE_AGG -> union(rows);
            case JSON_AGG -> jsonArray(rows, false);
            case JSON_AGG_STRICT -> jsonArray(rows, true);
            case JSON_OBJECT_AGG -> jsonObject(rows, false, false);
            case JSON_OBJECT_AGG_STRICT -> jsonObject(rows, true, false);
            case JSON_OBJECT_AGG_UNIQUE -> jsonObject(rows, false, true);
            case JSON_OBJECT_AGG_UNIQUE_STRICT -> jsonObject(rows, true, true);
            default -> array(rows);
        };
    }

    private List<@Nullable Object> array(List<@Nullable Object[]> rows) {
        ArrayBuilder array = new ArrayBuilder(types.get(0));
        rows.forEach(row -> array.add(row[0]));
        return array.elements();
    }
    /** Concatenates the values. Each value but the first is preceded by the delimiter from its own row. */
    private Object join(List<@Nullable Object[]> rows) {
        Stream<?> parts =
                rows.stream().flatMap(row -> Stream.of(row[1], row[0])).skip(1).filter(Objects::nonNull);
        if (call.type().kind() != TypeKind.BYTEA) {
            StringBuilder text = new StringBuilder();
            parts.forEachOrdered(part -> ResultSize.append(text, (String) part));
            return text.toString();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        parts.map(byte[].class::cast).forEachOrdered(part -> {
            ResultSize.check((long) bytes.size() + part.length);
            bytes.writeBytes(part);
        });
        return bytes.toByteArray();
    }

    private Multirange union(List<@Nullable Object[]> rows) {
        Multirange.Union union = new Multirange.Union(((RangeType) call.type()).subtype());
        rows.forEach(row -> union.add((Multirange) Objects.requireNonNull(row[0])));
        return union.result();
    }

    private Object jsonArray(List<@Nullable Object[]> rows, boolean strict) {
        List<@Nullable Object> values =
                rows.stream().<@Nullable Object>map(row -> row[0]).toList();
        return new JsonWriter(new Arguments(types, call.type(), context))
                .aggregate(values, types.get(0), strict)
                .result();
    }

    /** Builds an object. As in PostgreSQL, a strict jsonb result omits JSON nulls as well as NULL values. */
    private Object jsonObject(List<@Nullable Object[]> rows, boolean strict, boolean unique) {
        JsonWriter out = new JsonWriter(new Arguments(types, call.type(), context)).add("{ ");
        String separator = "";
        for (@Nullable Object[] row : rows) {
            if (unique) {
                out.requireUnique(row[0], types.get(0));
            }
            boolean isNull = row[1] == null || (call.type().kind() == TypeKind.JSONB && Json.NULL.equals(row[1]));
            if (!strict || !isNull || row[0] == null) {
                out.add(separator).key(row[0], types.get(0)).value(row[1], types.get(1));
                separator = ", ";
            }
        }
        return out.add(" }").result();
    }
}
