package org.tarndb.planner.contrib;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The extension {@code ltree}: paths of labels, and two kinds of patterns for them. Each value is its text. */
public final class LtreeExtension extends BundledExtension {
    private static final Text LTREE = new Text("ltree");
    private static final Text LQUERY = new Text("lquery");
    private static final Text LTXTQUERY = new Text("ltxtquery");

    private record Text(String name) implements DataType {
        @Override
        public Class<?> javaClass() {
            return String.class;
        }

        @Override
        public Object parse(String text) {
            return parse(text, () -> {});
        }

        @Override
        public Object parse(String text, Runnable poll) {
            return equals(LTREE)
                    ? new LtreeQuery.Parser(text, name, poll).path()
                    : query(text, poll).toString();
        }

        LtreeQuery query(String text, Runnable poll) {
            LtreeQuery.Parser parser = new LtreeQuery.Parser(text, name, poll);
            return equals(LQUERY) ? parser.lquery() : parser.ltxtquery();
        }

        /** Writes the version of PostgreSQL's binary format, and the text. */
        @Override
        public byte[] encode(Object value) {
            return SqlType.TEXT.encode("\1" + value);
        }

        @Override
        public Object decode(byte[] bytes) {
            if (bytes[0] != 1) {
                throw new IllegalArgumentException("unsupported version " + bytes[0]);
            }
            return parse((String) SqlType.TEXT.decode(bytes, 1, bytes.length));
        }

        /** Replaces the dot, because a label sorts before every longer one, and a hyphen precedes the dot. */
        @Override
        public byte[] sortKey(Object value) {
            return SqlType.TEXT.encode(((String) value).replace('.', '\1'));
        }

        @Override
        public Object fromSortKey(byte[] key) {
            return ((String) SqlType.TEXT.decodeKey(key)).replace('\1', '.');
        }
    }

    public LtreeExtension() {
        super("ltree", "1.3", "Paths in trees of labels");
    }

    @Override
    public List<DataType> types() {
        return List.of(LTREE, LQUERY, LTXTQUERY);
    }

    @Override
    public List<OperatorClass> operatorClasses() {
        return List.of(new PathClass("gist_ltree_ops", false), new PathClass("gist__ltree_ops", true));
    }

    @Override
    public void declare(Declarations d) {
        declareComparisons(d, LTREE, "");
        test(d, "@>", "<@", "ltree", "Is an ancestor or equal.", LtreeExtension::isAncestor);
        test(d, "<@", "@>", "ltree", "Is a descendant or equal.", (path, other) -> isAncestor(other, path));
        test(d, "~", "~", "lquery", "Matches.", null);
        test(d, "?", "?", "lquery[]", "Matches any of the patterns.", null);
        test(d, "@", "@", "ltxtquery", "Has the labels.", null);
        d.scalar(
                "|| ltree_addltree(ltree, ltree) -> ltree; || ltree_addtext(ltree, text) -> ltree; || ltree_textadd(text, ltree) -> ltree",
                "Concatenation.",
                a -> {
                    LTREE.parse(a.text(0), a::checkCancelled);
                    return LTREE.parse(
                            a.text(0) + (a.text(0).isEmpty() || a.text(1).isEmpty() ? "" : ".") + a.text(1),
                            a::checkCancelled);
                });
        d.scalar("text2ltree(text) -> ltree", "Parses a path.", a -> LTREE.parse(a.text(0), a::checkCancelled));
        d.scalar("ltree2text(ltree) -> text", "Text of a path.", a -> a.text(0));
        d.scalar("nlevel(ltree) -> integer", "Number of labels.", a ->
                (long) labels(a.text(0)).size());
        d.scalar(
                "subltree(ltree, integer, integer) -> ltree",
                "Labels from a position up to another, counted from 0.",
                a -> slice(labels(a.text(0)), a.integer(1), a.integer(2)));
        d.scalar(
                "subpath(ltree, integer [, integer]) -> ltree",
                "Labels from a position. Negative numbers count from the end.",
                LtreeExtension::subpath);
        d.scalar(
                "index(ltree, ltree [, integer]) -> integer",
                "Position of a subpath, or -1.",
                LtreeExtension::position);
        d.scalar(
                        "lca(ltree[]) -> ltree; lca(ltree, ltree [, ltree, ltree, ltree, ltree, ltree, ltree]) -> ltree",
                        "Longest common proper ancestor.",
                        LtreeExtension::commonAncestor)
                .mayReturnNull();
    }

    /**
     * Declares an operator for a path or an array of paths, with its commutator and its form that returns an element.
     *
     * @param relation the test for two paths, or null if the other operand is a pattern
     */
    private static void test(
            Declarations d,
            String symbol,
            String commutator,
            String other,
            String description,
            @Nullable BiPredicate<String, String> relation) {
        // In PostgreSQL, the prefix ^ only keeps an index from being used.
        String both = "%1$s ^%1$s(%2$s) -> boolean for ";
        d.scalar(
                both.formatted(symbol, "T, " + other) + "ltree, ltree[]",
                description,
                a -> firstMatch(a, 0, relation) != null);
        d.scalar(
                both.formatted(commutator, other + ", T") + (relation == null ? "ltree, ltree[]" : "ltree[]"),
                description,
                a -> firstMatch(a, 1, relation) != null);
        if (!symbol.equals("?")) {
            d.scalar(
                            "?" + symbol + "(ltree[], " + other + ") -> ltree",
                            "First path that passes the test.",
                            a -> firstMatch(a, 0, relation))
                    .mayReturnNull();
        }
    }

    private static @Nullable String firstMatch(Arguments a, int paths, @Nullable BiPredicate<String, String> relation) {
        Object other = a.value(1 - paths);
        Predicate<String> test;
        if (relation != null) {
            test = path -> relation.test(path, (String) other);
        } else {
            LtreeQuery query =
                    a.cached(other, LtreeQuery.class, () -> query(a.type(1 - paths), other, a::checkCancelled));
            test = path -> query.matches(labels(path), a::checkCancelled);
        }
        return values(a.value(paths)).stream().filter(test).findFirst().orElse(null);
    }

    /** Parses a pattern, or an array of alternatives. */
    private static LtreeQuery query(SqlType type, Object value, Runnable poll) {
        Text syntax = type.baseType().shortName().equals(LQUERY.name) ? LQUERY : LTXTQUERY;
        return new LtreeQuery.Operation('|', Lists.map(values(value), text -> syntax.query(text, poll)));
    }

    /** Returns a single value, or the elements of an array. */
    private static List<String> values(Object value) {
        if (value instanceof String text) {
            return List.of(text);
        } else if (ArrayShape.of(value).dimensions() > 1) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "array must be one-dimensional");
        } else if (SqlType.elements(value).stream().anyMatch(Objects::isNull)) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "array must not contain nulls");
        }
        return SqlType.elements(value).stream().map(String.class::cast).toList();
    }

    private static List<String> labels(String path) {
        return path.isEmpty() ? List.of() : List.of(path.split("\\."));
    }

    private static boolean isAncestor(String path, String other) {
        return path.isEmpty()
                || (other.startsWith(path) && (other.length() == path.length() || other.charAt(path.length()) == '.'));
    }

    private static String slice(List<String> labels, long from, long to) {
        if (from < 0 || from >= labels.size() || from > to) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid positions");
        }
        return String.join(".", labels.subList((int) from, (int) Math.min(to, labels.size())));
    }

    private static String subpath(Arguments a) {
        List<String> labels = labels(a.text(0));
        long start = a.integer(1);
        for (int i = 0; i < 2 && start < 0; i++) { // PostgreSQL wraps around twice.
            start += labels.size();
        }
        return slice(
                labels,
                start,
                a.count() < 3 ? labels.size() : a.integer(2) + (a.integer(2) < 0 ? labels.size() : start));
    }

    private static long position(Arguments a) {
        List<String> labels = labels(a.text(0));
        long offset = a.count() > 2 ? a.integer(2) : 0;
        int start = (int) Math.min(labels.size(), Math.max(0, offset < 0 ? labels.size() + offset : offset));
        int found = a.text(1).isEmpty()
                ? -1
                : Collections.indexOfSubList(labels.subList(start, labels.size()), labels(a.text(1)));
        return found < 0 ? -1 : start + found;
    }

    private static @Nullable String commonAncestor(Arguments a) {
        List<String> common = null;
        for (String path : a.count() == 1
                ? values(a.value(0))
                : IntStream.range(0, a.count()).mapToObj(a::text).toList()) {
            List<String> labels = labels(path);
            if (labels.isEmpty()) {
                return null;
            }
            int length = 0;
            while (length < labels.size() - 1
                    && (common == null
                            || (length < common.size() && common.get(length).equals(labels.get(length))))) {
                length++;
            }
            common = labels.subList(0, length);
        }
        return common == null ? null : String.join(".", common);
    }

    /** An operator class that indexes each path as a whole, and each of its labels. */
    private record PathClass(String name, boolean ofArrays) implements OperatorClass {
        /** The most ancestors that a query looks up, because their keys take quadratic space. */
        private static final int MAX_ANCESTORS = 200;

        @Override
        public Set<IndexMethod> methods() {
            return Set.of(IndexMethod.GIST);
        }

        @Override
        public boolean isDefault() {
            return true;
        }

        @Override
        public boolean accepts(SqlType type) {
            return (type.kind() == TypeKind.ARRAY) == ofArrays
                    && type.baseType() instanceof ExtensionType added
                    && added.implementation().equals(LTREE);
        }

        @Override
        public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
            for (Object path : ofArrays ? SqlType.elements(value) : List.of(value)) {
                if (path != null) {
                    keys.accept(LtreeQuery.pathKey(labels((String) path)));
                    labels((String) path).forEach(label -> keys.accept(LtreeQuery.labelKey(label)));
                }
            }
        }

        @Override
        public boolean supports(Operator operator) {
            // The operators for two arrays of paths are those of all arrays.
            return operator.name().matches(ofArrays ? "@>|<@|[~?@]" : "@>|<@|[~?@=]|[<>]=?")
                    && !(ofArrays && accepts(operator.types().get(operator.other())));
        }

        @Override
        public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
            Object other = Objects.requireNonNull(arguments.get(operator.other()));
            return Set.of("~", "?", "@").contains(operator.name())
                    ? LtreeExtension.query(operator.types().get(operator.other()), other, () -> {})
                            .keys()
                    : KeyQuery.or(Lists.map(values(other), path -> related(operator, labels(path))));
        }

        private static KeyQuery related(Operator operator, List<String> labels) {
            byte[] key = LtreeQuery.pathKey(labels);
            boolean inclusive = operator.name().endsWith("=");
            if (operator.is("@>", "<@")) {
                List<KeyQuery> ancestors = new ArrayList<>();
                for (int i = 0; i <= labels.size() && i <= MAX_ANCESTORS; i++) {
                    byte[] ancestor = LtreeQuery.pathKey(labels.subList(0, i));
                    ancestors.add(i < MAX_ANCESTORS ? KeyQuery.key(ancestor) : KeyQuery.prefix(ancestor));
                }
                return KeyQuery.or(ancestors);
            } else if (operator.is("<", ">") || operator.is("<=", ">=")) {
                return KeyQuery.range(new KeyRange(LtreeQuery.pathKey(List.of()), true, key, inclusive));
            } else if (operator.is(">", "<") || operator.is(">=", "<=")) {
                return KeyQuery.range(new KeyRange(key, inclusive, null, true));
            }
            return operator.name().equals("=") ? KeyQuery.key(key) : KeyQuery.prefix(key);
        }
    }
}
