package org.tarndb.snapshots.parquet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.UncheckedIOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A materializer that assembles rows of text. A list of primitive values becomes an array, and any other nested value
 * becomes JSON. Lists and maps follow the compatibility rules of Parquet's LogicalTypes.md.
 */
final class TextMaterializer extends RecordMaterializer<@Nullable String[]> {
    private static final long MAX_ROW_BYTES = Runtime.getRuntime().maxMemory() / 16;
    /** The approximate heap size of a value without its characters. */
    private static final int VALUE_BYTES = 48;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final SqlType TEXT_ARRAY = SqlType.array(SqlType.TEXT);
    private static final Set<String> NOT_JSON_NUMBERS = Set.of("NaN", "Infinity", "-Infinity");

    private final ZoneId zone;
    private final List<SqlType.Field> columns = new ArrayList<>();
    private final boolean[] asJson;
    private final Group root;
    private long rowBytes;

    TextMaterializer(MessageType schema, ZoneId zone) {
        this.zone = zone;
        asJson = new boolean[schema.getFieldCount()];
        for (Type field : schema.getFields()) {
            Type element = listElement(field);
            SqlType type;
            if (element != null && element.isPrimitive()) {
                type = SqlType.array(TextConverter.typeOf(element.asPrimitiveType()));
            } else if (field.isPrimitive()) {
                type = TextConverter.typeOf(field.asPrimitiveType());
            } else {
                type = SqlType.JSONB;
                readAsJson(columns.size());
            }
            columns.add(new SqlType.Field(field.getName(), type));
        }
        root = new Group(schema, null, unused -> {});
    }

    List<SqlType.Field> columns() {
        return columns;
    }

    void readAsJson(int column) {
        asJson[column] = true;
    }

    /** Returns the type of the elements, or null if the field is not a list. */
    private static @Nullable Type listElement(Type field) {
        if (field.isRepetition(Type.Repetition.REPEATED)) {
            return field.isPrimitive() ? field : null;
        }
        if (!isList(field)) {
            return null;
        }
        Type repeated = field.asGroupType().getType(0);
        return wrapsElement(repeated, field) ? repeated.asGroupType().getType(0) : repeated;
    }

    private static boolean isList(Type field) {
        return LogicalTypeAnnotation.listType().equals(field.getLogicalTypeAnnotation());
    }

    private static boolean isMap(Type field) {
        return LogicalTypeAnnotation.mapType().equals(field.getLogicalTypeAnnotation())
                || (field.getLogicalTypeAnnotation() instanceof LogicalTypeAnnotation.MapKeyValueTypeAnnotation
                        && !field.isRepetition(Type.Repetition.REPEATED));
    }

    /** Returns whether the repeated field of a list is only a wrapper. In older files, it is the element. */
    private static boolean wrapsElement(Type repeated, Type list) {
        return !repeated.isPrimitive()
                && repeated.asGroupType().getFieldCount() == 1
                && !repeated.asGroupType().getType(0).isRepetition(Type.Repetition.REPEATED)
                && !repeated.getName().equals("array")
                && !repeated.getName().equals(list.getName() + "_tuple");
    }

    @Override
    public GroupConverter getRootConverter() {
        return root;
    }

    @Override
    public @Nullable String[] getCurrentRecord() {
        rowBytes = 0;
        @Nullable String[] row = new @Nullable String[asJson.length];
        for (int i = 0; i < row.length; i++) {
            Object value = root.values[i];
            if (!asJson[i] && value instanceof List<?> list) {
                row[i] = TEXT_ARRAY.format(
                        list.stream()
                                .map(element -> element == null ? null : text(element))
                                .toList(),
                        ZoneOffset.UTC);
            } else if (value != null) {
                row[i] = text(value);
            }
        }
        return row;
    }

    private static String text(Object value) {
        if (value instanceof String text) {
            return text;
        }
        try {
            return value instanceof RawValue raw ? raw.rawValue().toString() : JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void count(long bytes) {
        rowBytes += VALUE_BYTES + bytes;
        if (rowBytes > MAX_ROW_BYTES) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "row is larger than " + MAX_ROW_BYTES + " bytes");
        }
    }

    /** A converter that assembles a group as a value that Jackson can write. */
    private final class Group extends GroupConverter {
        private final GroupType type;
        private final Consumer<@Nullable Object> sink;
        private final Converter[] children;
        private final Function<@Nullable Object[], @Nullable Object> assembler;
        private final @Nullable Object[] values;

        Group(GroupType type, @Nullable GroupType parent, Consumer<@Nullable Object> sink) {
            this.type = type;
            this.sink = sink;
            values = new @Nullable Object[type.getFieldCount()];
            children = new Converter[values.length];
            for (int i = 0; i < children.length; i++) {
                int index = i;
                children[i] = converter(
                        type.getType(i),
                        type.getType(i).isRepetition(Type.Repetition.REPEATED)
                                ? value -> list(values[index]).add(value)
                                : value -> values[index] = value);
            }
            if (parent == null) {
                assembler = fields -> null;
            } else if (isList(type) || (isList(parent) && wrapsElement(type, parent))) {
                assembler = fields -> fields[0];
            } else if (isMap(parent)) {
                assembler = fields -> Arrays.asList(Arrays.copyOf(fields, 2));
            } else if (isMap(type)) {
                assembler = fields -> map(list(fields[0]));
            } else if (type.getLogicalTypeAnnotation() == null) {
                assembler = this::struct;
            } else {
                throw TextConverter.unsupported(type.getName(), type.getLogicalTypeAnnotation());
            }
        }

        private Converter converter(Type field, Consumer<@Nullable Object> target) {
            if (!field.isPrimitive()) {
                return new Group(field.asGroupType(), type, target);
            }
            TypeKind kind = TextConverter.typeOf(field.asPrimitiveType()).kind();
            boolean isLiteral = switch (kind) {
                case BOOLEAN, SMALLINT, INTEGER, BIGINT, DECIMAL, REAL, DOUBLE_PRECISION, JSONB -> true;
                default -> false;
            };
            return new TextConverter(field.asPrimitiveType(), zone, text -> {
                count(text.length());
                target.accept(isLiteral && !NOT_JSON_NUMBERS.contains(text) ? new RawValue(text) : text);
            });
        }

        @SuppressWarnings("unchecked")
        private static List<@Nullable Object> list(@Nullable Object value) {
            return (List<@Nullable Object>) Objects.requireNonNull(value);
        }

        private static Object map(List<@Nullable Object> entries) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (Object entry : entries) {
                map.put(
                        text(Objects.requireNonNull(list(entry).get(0), "a map has a null key")),
                        list(entry).get(1));
            }
            return map;
        }

        private Object struct(@Nullable Object[] fields) {
            Map<String, @Nullable Object> struct = new LinkedHashMap<>();
            for (int i = 0; i < fields.length; i++) {
                count(type.getFieldName(i).length());
                struct.put(type.getFieldName(i), fields[i]);
            }
            return struct;
        }

        @Override
        public Converter getConverter(int index) {
            return children[index];
        }

        @Override
        public void start() {
            count(0);
            for (int i = 0; i < values.length; i++) {
                values[i] = type.getType(i).isRepetition(Type.Repetition.REPEATED) ? new ArrayList<>() : null;
            }
        }

        @Override
        public void end() {
            sink.accept(assembler.apply(values));
        }
    }
}
