package org.tarndb.planner.function.builtin;

import static org.tarndb.storage.index.IndexMethod.BRIN;
import static org.tarndb.storage.index.IndexMethod.BTREE;
import static org.tarndb.storage.index.IndexMethod.GIST;
import static org.tarndb.storage.index.IndexMethod.HASH;
import static org.tarndb.storage.index.IndexMethod.SPGIST;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The registry of operator classes. It needs no catalog, because recovery and replicas use it too. Thread-safe. */
public final class OperatorClasses {

    /** The classes of inverted indexes that need no extension. */
    private static final List<OperatorClass> BUILT_IN =
            List.of(new Elements(), JsonbOperatorClass.NAMES, JsonbOperatorClass.PATHS, new TsVectorOperatorClass());

    /** The {@linkplain #family families} that have a distance. */
    private static final String NUMERIC_FAMILIES =
            "int2 int4 int8 oid float4 float8 numeric date time timetz timestamp timestamptz interval uuid inet macaddr macaddr8 money";

    private static final String SCALAR_FAMILIES = NUMERIC_FAMILIES + " text bpchar name bytea bit varbit";

    private static final List<OperatorClass> ORDERED = ordered();

    private static final List<OperatorClass> SCALARS = words(SCALAR_FAMILIES + " bool enum")
            .<OperatorClass>map(Scalar::new)
            .toList();

    private OperatorClasses() {}

    /**
     * Returns the built-in classes and those of the extensions among some objects. Of several defaults for a type, the
     * first applies.
     */
    public static List<OperatorClass> of(List<ObjectAddress> objects) {
        List<OperatorClass> classes = new ArrayList<>(BUILT_IN);
        classes.addAll(ORDERED);
        if (objects.stream().anyMatch(object -> object.kind() == ObjectKind.EXTENSION)) {
            AvailableExtension.all().stream()
                    .filter(extension -> objects.contains(ExtensionDef.address(extension.name())))
                    .forEach(extension -> classes.addAll(extension.operatorClasses()));
        }
        return classes;
    }

    /** Returns the index methods that exist in a database. */
    public static Stream<IndexMethod> methods(Catalog catalog) {
        return Stream.of(IndexMethod.values())
                .filter(method -> method.isBuiltIn()
                        || catalog.extensions().stream()
                                .flatMap(extension -> AvailableExtension.of(extension).operatorClasses().stream())
                                .anyMatch(added -> added.methods().contains(method)));
    }

    /** Returns the classes of {@code btree_gin}. */
    public static List<OperatorClass> scalars() {
        return SCALARS;
    }

    /** Returns the classes of {@code btree_gist}. */
    public static List<OperatorClass> gistScalars() {
        return words(SCALAR_FAMILIES + " bool enum")
                .<OperatorClass>map(family -> new Ordered("gist_" + family + "_ops", Set.of(GIST), true, family))
                .toList();
    }

    /**
     * Returns the class of an index column.
     *
     * @param name the name of the class, or null for the default
     * @throws TarnException UNDEFINED_OBJECT, or DATATYPE_MISMATCH if the named class is for another type
     */
    public static OperatorClass find(
            List<OperatorClass> classes, IndexMethod method, @Nullable String name, SqlType type) {
        for (OperatorClass candidate : classes) {
            if (candidate.methods().contains(method)
                    && (name == null ? candidate.isDefault() : candidate.name().equals(name))) {
                if (isOwn(candidate, type) || (name != null && isBorrowed(candidate, type))) {
                    return candidate;
                }
                if (name != null) {
                    throw new TarnException(
                            ErrorCode.DATATYPE_MISMATCH,
                            "operator class \"" + name + "\" does not accept data type " + type.unconstrained());
                }
            }
        }
        if (type.kind() == TypeKind.POINT && (method == GIST || method == SPGIST)) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "an index on type point is not supported");
        }
        String own = family(type) + "_ops"; // A type of an extension has this class without declaring it.
        if ((method == BTREE || method == HASH) && type.isComparable() && (name == null || name.equals(own))) {
            return new Ordered(own, Set.of(BTREE, HASH), true, family(type));
        }
        String suffix = " for access method \"" + method.sqlName() + "\"";
        throw name != null
                ? new TarnException(
                        ErrorCode.UNDEFINED_OBJECT, "operator class \"" + name + "\" does not exist" + suffix)
                : new TarnException(
                                ErrorCode.UNDEFINED_OBJECT,
                                "data type " + type.unconstrained() + " has no default operator class" + suffix)
                        .withHint("Specify an operator class, or create the extension that provides one.");
    }

    private static boolean isOwn(OperatorClass candidate, SqlType type) {
        return candidate.accepts(type) || (type.kind() == TypeKind.VARCHAR && candidate.accepts(SqlType.TEXT));
    }

    /** Returns whether a class is for another type, to which PostgreSQL converts a string without changing it. */
    private static boolean isBorrowed(OperatorClass candidate, SqlType type) {
        return !isOwn(candidate, type)
                && (ExtensionType.isString(type)
                        ? candidate.accepts(SqlType.TEXT)
                        : family(type).equals("text") && candidate.accepts(SqlType.BPCHAR));
    }

    /**
     * Rejects the class of another type in a constraint or a partition key. Keys always follow the equality of their
     * own type, which makes no difference only to an ordinary index.
     */
    public static void requireOwn(OperatorClass found, SqlType type) {
        if (isBorrowed(found, type)) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "operator class \"" + found.name() + "\" for type " + type.unconstrained()
                            + " is not supported in a unique index, an exclusion constraint or a partition key");
        }
    }

    /** Returns whether a class has no keys of its own. An index that has only such classes is a B-tree. */
    public static boolean isOrdered(OperatorClass operatorClass) {
        return operatorClass instanceof Ordered;
    }

    /** Returns the start of the names of a type's classes. */
    private static String family(SqlType type) {
        return switch (type.kind().category()) {
            case 'A' -> "array";
            case 'E' -> "enum";
            case 'I' -> "inet";
            case 'P' -> "record";
            case 'R' -> ((RangeType) type).isMultirange() ? "multirange" : "range";
            default -> type.kind() == TypeKind.VARCHAR ? "text" : type.shortName();
        };
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" "));
    }

    private static List<OperatorClass> ordered() {
        List<OperatorClass> classes = new ArrayList<>();
        Set<IndexMethod> trees = Set.of(BTREE, HASH);
        words(SCALAR_FAMILIES + " bool enum array record range multirange jsonb tsvector tsquery")
                .forEach(family -> classes.add(new Ordered(family + "_ops", trees, true, family)));
        // A pattern class sorts by code point, whatever the collation. See IndexColumn.keyType.
        words("text bpchar citext")
                .forEach(family -> classes.add(new Ordered(family + "_pattern_ops", trees, false, family)));
        words("varchar_ops varchar_pattern_ops").forEach(name -> classes.add(new Ordered(name, trees, false, "text")));
        classes.add(new Ordered("cidr_ops", trees, false, "inet"));
        classes.add(new Ordered("range_ops", Set.of(GIST, SPGIST), true, "range"));
        classes.add(new Ordered("multirange_ops", Set.of(GIST), true, "multirange"));
        classes.add(new Ordered("inet_ops", Set.of(GIST), false, "inet"));
        classes.add(new Ordered("tsquery_ops", Set.of(GIST), true, "tsquery"));
        words("inet text").forEach(family -> classes.add(new Ordered(family + "_ops", Set.of(SPGIST), true, family)));
        words("inet range")
                .forEach(family -> classes.add(new Ordered(family + "_inclusion_ops", Set.of(BRIN), true, family)));
        words(SCALAR_FAMILIES).forEach(family -> {
            classes.add(new Ordered(family + "_minmax_ops", Set.of(BRIN), !family.equals("inet"), family));
            classes.add(new Ordered(family + "_bloom_ops", Set.of(BRIN), false, family));
        });
        words(NUMERIC_FAMILIES)
                .forEach(family -> classes.add(new Ordered(family + "_minmax_multi_ops", Set.of(BRIN), false, family)));
        return List.copyOf(classes);
    }

    /** Returns a key that is the same for all modifiers and widths of a type. */
    private static byte[] keyOf(SqlType type, Object value) {
        return type.kind().isInteger()
                ? KeyCodec.ROW_ID.encode(value)
                : type.unconstrained().encodeKey(value);
    }

    private static boolean haveSameKeys(SqlType a, SqlType b) {
        return a.kind().isInteger() ? b.kind().isInteger() : family(a).equals(family(b));
    }

    /** A class that only gives a name to the order of a type. */
    private record Ordered(String name, Set<IndexMethod> methods, boolean isDefault, String family)
            implements OperatorClass {

        @Override
        public boolean accepts(SqlType type) {
            return OperatorClasses.family(type).equals(family);
        }

        @Override
        public void keys(SqlType type, Object value, Consumer<byte[]> keys) {}

        @Override
        public boolean supports(Operator operator) {
            return false;
        }

        @Override
        public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
            return KeyQuery.ALL;
        }
    }

    /** A class whose only key is the value. */
    private record Scalar(String family) implements OperatorClass {

        @Override
        public String name() {
            return family + "_ops";
        }

        @Override
        public boolean isDefault() {
            return true;
        }

        @Override
        public boolean accepts(SqlType type) {
            return OperatorClasses.family(type).equals(family);
        }

        @Override
        public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
            keys.accept(keyOf(type, value));
        }

        @Override
        public boolean supports(Operator operator) {
            return Set.of("=", "<", "<=", ">", ">=").contains(operator.name())
                    && haveSameKeys(operator.types().get(0), operator.types().get(1));
        }

        @Override
        public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
            byte[] key = keyOf(
                    operator.types().get(operator.other()), Objects.requireNonNull(arguments.get(operator.other())));
            if (operator.name().equals("=")) {
                return KeyQuery.key(key).exact();
            }
            boolean inclusive = operator.name().endsWith("=");
            return KeyQuery.range(
                            operator.is("<", ">") || operator.is("<=", ">=")
                                    ? new KeyRange(null, true, key, inclusive)
                                    : new KeyRange(key, inclusive, null, true))
                    .exact();
        }
    }

    /** The class whose keys are the elements of an array. */
    private record Elements() implements OperatorClass {

        /** The key of an empty array. An element with the same key causes only a recheck. */
        private static final byte[] EMPTY = {};

        @Override
        public String name() {
            return "array_ops";
        }

        @Override
        public boolean isDefault() {
            return true;
        }

        @Override
        public boolean accepts(SqlType type) {
            return type.kind() == TypeKind.ARRAY && type.isComparable();
        }

        @Override
        public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
            List<@Nullable Object> elements = SqlType.elements(value);
            if (elements.isEmpty()) {
                keys.accept(EMPTY);
            }
            for (Object element : elements) {
                if (element != null) {
                    keys.accept(keyOf(type.element(), element));
                }
            }
        }

        @Override
        public boolean supports(Operator operator) {
            return Set.of("@>", "<@", "&&", "=").contains(operator.name())
                    && operator.types().stream().allMatch(type -> type.kind() == TypeKind.ARRAY)
                    && haveSameKeys(
                            operator.types().get(0).element(),
                            operator.types().get(1).element());
        }

        @Override
        public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
            SqlType type = operator.types().get(operator.other()).element();
            List<@Nullable Object> elements = SqlType.elements(Objects.requireNonNull(arguments.get(operator.other())));
            List<KeyQuery> keys = new ArrayList<>();
            boolean exact = true;
            for (Object element : elements) {
                if (element != null) {
                    byte[] key = keyOf(type, element);
                    keys.add(KeyQuery.key(key));
                    exact &= key.length > 0;
                }
            }
            if (operator.is("<@", "@>")) {
                keys.add(KeyQuery.key(EMPTY));
                return KeyQuery.or(keys);
            }
            if (operator.name().equals("=")) {
                return elements.isEmpty() ? KeyQuery.key(EMPTY) : KeyQuery.and(keys);
            }
            KeyQuery query = operator.name().equals("&&")
                    ? KeyQuery.or(keys)
                    : keys.size() < elements.size() ? KeyQuery.NONE : KeyQuery.and(keys);
            return exact ? query.exact() : query;
        }
    }
}
