package org.tarndb.planner.contrib;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The extension {@code hstore}, with the functions and operator classes of {@link Hstore}. */
public final class HstoreExtension extends BundledExtension {
    private static final Hstore TYPE = new Hstore();

    public HstoreExtension() {
        super("hstore", "1.8", "Sets of keys and values");
    }

    @Override
    public List<DataType> types() {
        return List.of(TYPE);
    }

    @Override
    public List<OperatorClass> operatorClasses() {
        return List.of(
                new PairClass("gin_hstore_ops", Set.of(IndexMethod.GIN)),
                new PairClass("gist_hstore_ops", Set.of(IndexMethod.GIST)));
    }

    @Override
    public void declare(Declarations d) {
        constructors(d);
        changes(d);
        tests(d);
        conversions(d);
        d.scalar("-> [] fetchval(hstore, text) -> text", "Value of a key.", a -> pairs(a).get(a.text(1)))
                .mayReturnNull();
        d.scalar(
                "-> slice_array(hstore, text[]) -> text[]",
                "Values of several keys.",
                a -> ArrayShape.of(a.value(1))
                        .apply(SqlType.elements(a.value(1)).stream()
                                .map(key -> key == null ? null : pairs(a).get(key))
                                .toList()));
    }

    private static void constructors(Declarations d) {
        d.scalar(
                        "hstore tconvert(text, text) -> hstore",
                        "One pair.",
                        a -> a.isNull(0)
                                ? null
                                : with(Hstore.empty(), pairs -> pairs.put(a.text(0), (String) a.get(1))))
                .acceptsNulls();
        d.scalar(
                "hstore(text[]) -> hstore",
                "From keys and values in turn.",
                a -> Hstore.fromArray(a.value(0), a::checkCancelled));
        d.scalar("hstore(keys text[], values text[]) -> hstore", "From two arrays.", HstoreExtension::fromArrays)
                .acceptsNulls();
        d.scalar("hstore(record) -> hstore", "From the fields of a row.", HstoreExtension::fromRow)
                .acceptsNulls();
    }

    private static void changes(Declarations d) {
        d.scalar(
                "|| hs_concat(hstore, hstore) -> hstore",
                "Union, in which the second value wins.",
                a -> with(pairs(a), pairs -> pairs.putAll(Hstore.of(a.value(1)))));
        d.scalar("[]=(hstore, text, text) -> hstore", "Assignment to a subscript.", a -> {
                    if (a.isNull(1)) {
                        throw new TarnException(
                                ErrorCode.NULL_VALUE_NOT_ALLOWED, "hstore subscript in assignment must not be null");
                    }
                    return with(a.isNull(0) ? Map.of() : pairs(a), pairs -> pairs.put(a.text(1), (String) a.get(2)));
                })
                .acceptsNulls();
        d.scalar(
                "- delete(hstore, T) -> hstore for text, text[]",
                "Removes keys.",
                a -> with(pairs(a), pairs -> keys(a.value(1)).forEach(pairs::remove)));
        d.scalar(
                "- delete(hstore, hstore) -> hstore",
                "Removes pairs.",
                a -> with(pairs(a), pairs -> Hstore.of(a.value(1)).forEach(pairs::remove)));
        d.scalar(
                "slice(hstore, text[]) -> hstore",
                "Keeps some keys.",
                a -> with(
                        Map.of(),
                        pairs -> keys(a.value(1))
                                .filter(pairs(a)::containsKey)
                                .forEach(key -> pairs.put(key, pairs(a).get(key)))));
        d.scalar(
                        "#= populate_record(anyelement, hstore) -> anyelement",
                        "Replaces the fields of a row.",
                        HstoreExtension::populate)
                .acceptsNulls();
    }

    private static void tests(Declarations d) {
        d.scalar("? exist isexists(hstore, text) -> boolean", "Tests for a key.", a -> pairs(a).containsKey(a.text(1)));
        d.scalar(
                "defined isdefined(hstore, text) -> boolean",
                "Tests for a value that is not null.",
                a -> pairs(a).get(a.text(1)) != null);
        d.scalar(
                "?| exists_any(hstore, text[]) -> boolean",
                "Tests for any of the keys.",
                a -> keys(a.value(1)).anyMatch(pairs(a)::containsKey));
        d.scalar(
                "?& exists_all(hstore, text[]) -> boolean",
                "Tests for all of the keys.",
                a -> keys(a.value(1)).allMatch(pairs(a)::containsKey));
        d.scalar(
                "@> hs_contains(hstore, hstore) -> boolean",
                "Contains.",
                a -> pairs(a).entrySet().containsAll(Hstore.of(a.value(1)).entrySet()));
        d.scalar(
                "<@ hs_contained(hstore, hstore) -> boolean",
                "Is contained by.",
                a -> Hstore.of(a.value(1)).entrySet().containsAll(pairs(a).entrySet()));
        declareComparisons(d, TYPE, "#");
    }

    private static void conversions(Declarations d) {
        d.scalar("akeys(hstore) -> text[]", "The keys.", a -> new ArrayList<>(pairs(a).keySet()));
        d.scalar("avals(hstore) -> text[]", "The values.", a -> new ArrayList<>(pairs(a).values()));
        d.setReturning("skeys(hstore) -> setof text", "The keys.", a -> rows(pairs(a).keySet()));
        d.setReturning("svals(hstore) -> setof text", "The values.", a -> rows(pairs(a).values()));
        d.setReturning(
                "each(hs hstore) -> table(key text, value text)",
                "The pairs.",
                a -> pairs(a).entrySet().stream()
                        .map(pair -> new @Nullable Object[] {pair.getKey(), pair.getValue()})
                        .iterator());
        d.scalar("%% hstore_to_array(hstore) -> text[]", "Keys and values in turn.", a -> Hstore.flatten(a.value(0)));
        d.scalar(
                "%# hstore_to_matrix(hstore) -> text[]",
                "A row for each pair.",
                a -> ArrayShape.ofLengths(pairs(a).size(), 2).apply(Hstore.flatten(a.value(0))));
        for (boolean loose : new boolean[] {false, true}) {
            String suffix = loose ? "_loose" : "";
            String description = loose ? "An object with numbers and Booleans." : "An object of strings.";
            d.scalar(
                    "hstore_to_json" + suffix + "(hstore) -> json", description, a -> Hstore.toJson(a.value(0), loose));
            d.scalar(
                    "hstore_to_jsonb" + suffix + "(hstore) -> jsonb",
                    description,
                    a -> Json.parse(Hstore.toJson(a.value(0), loose)));
        }
    }

    private static Map<String, @Nullable String> pairs(Arguments a) {
        return Hstore.of(a.value(0));
    }

    /** Returns a single key, or the elements of an array that are not null. */
    private static Stream<String> keys(Object value) {
        return value instanceof String key
                ? Stream.of(key)
                : SqlType.elements(value).stream().filter(Objects::nonNull).map(String.class::cast);
    }

    /** Returns a changed copy. */
    private static Object with(Map<String, @Nullable String> original, Consumer<Map<String, @Nullable String>> change) {
        Map<String, @Nullable String> pairs = Hstore.empty();
        pairs.putAll(original);
        change.accept(pairs);
        return pairs;
    }

    private static Iterator<@Nullable Object[]> rows(Collection<? extends @Nullable String> values) {
        return values.stream().map(value -> new @Nullable Object[] {value}).iterator();
    }

    private static @Nullable Object fromArrays(Arguments a) {
        if (a.isNull(0)) {
            return null;
        }
        List<@Nullable Object> keys = SqlType.elements(a.value(0));
        List<@Nullable Object> values = a.isNull(1) ? null : SqlType.elements(a.value(1));
        if (ArrayShape.of(keys).dimensions() > 1) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "wrong number of array subscripts");
        } else if (values != null && !ArrayShape.of(values).equals(ArrayShape.of(keys))) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "arrays must have the same bounds");
        }
        Map<String, @Nullable String> pairs = Hstore.empty();
        for (int i = 0; i < keys.size(); i++) {
            a.checkCancelled();
            Hstore.add(pairs, keys.get(i), values == null ? null : values.get(i));
        }
        return pairs;
    }

    private static Object fromRow(Arguments a) {
        Map<String, @Nullable String> pairs = Hstore.empty();
        List<SqlType.Field> fields = a.type(0).fields();
        for (int i = 0; i < fields.size(); i++) {
            Object value = a.isNull(0) ? null : SqlType.elements(a.value(0)).get(i);
            Hstore.add(
                    pairs,
                    fields.get(i).name(),
                    value == null ? null : a.format(fields.get(i).type(), value));
        }
        return pairs;
    }

    private static @Nullable Object populate(Arguments a) {
        if (a.type(0).kind() != TypeKind.ROW) {
            throw new TarnException(ErrorCode.DATATYPE_MISMATCH, "first argument must be a row");
        } else if (a.isNull(1)) {
            return a.get(0);
        }
        Map<String, @Nullable String> pairs = Hstore.of(a.value(1));
        List<@Nullable Object> row = new ArrayList<>();
        for (SqlType.Field field : a.type(0).fields()) {
            String text = pairs.get(field.name());
            boolean kept = !a.isNull(0) && !pairs.containsKey(field.name());
            row.add(
                    kept
                            ? SqlType.elements(a.value(0)).get(row.size())
                            : text == null ? null : a.parse(field.type(), text));
        }
        return row;
    }

    /** An operator class that indexes each key alone and together with its value. */
    private record PairClass(String name, Set<IndexMethod> methods) implements OperatorClass {
        /** Bytes that never occur in UTF-8. */
        private static final byte BEFORE_VALUE = (byte) 0xFE;

        private static final byte NULL_VALUE = (byte) 0xFF;

        @Override
        public boolean isDefault() {
            return true;
        }

        @Override
        public boolean accepts(SqlType type) {
            return type instanceof ExtensionType added && added.implementation() instanceof Hstore;
        }

        @Override
        public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
            Hstore.of(value).forEach((key, text) -> {
                keys.accept(SqlType.TEXT.encode(key));
                keys.accept(pair(key, text));
            });
        }

        private static byte[] pair(String key, @Nullable String value) {
            byte[] first = SqlType.TEXT.encode(key);
            byte[] second = SqlType.TEXT.encode(Objects.toString(value, ""));
            return ByteBuffer.allocate(first.length + 1 + second.length)
                    .put(first)
                    .put(value == null ? NULL_VALUE : BEFORE_VALUE)
                    .put(second)
                    .array();
        }

        @Override
        public boolean supports(Operator operator) {
            return operator.is("@>", "<@") || operator.is("?") || operator.is("?|") || operator.is("?&");
        }

        @Override
        public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
            Object other = Objects.requireNonNull(arguments.get(operator.other()));
            Stream<byte[]> keys = other instanceof Map
                    ? Hstore.of(other).entrySet().stream().map(entry -> pair(entry.getKey(), entry.getValue()))
                    : HstoreExtension.keys(other).map(SqlType.TEXT::encode);
            List<KeyQuery> operands = keys.map(KeyQuery::key).toList();
            return operator.is("?|") ? KeyQuery.or(operands) : KeyQuery.and(operands);
        }
    }
}
