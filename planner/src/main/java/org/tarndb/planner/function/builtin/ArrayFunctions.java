package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayBuilder;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.PersistentList;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;

/** The array operators and functions. */
final class ArrayFunctions implements FunctionLibrary {
    /** Appending an element to a {@link PersistentList} costs about as much as copying this many. */
    private static final int SHARING_RATIO = 32;

    @Override
    public void declare(Declarations d) {
        declareOperators(d);
        declareInspection(d);
        declareEditing(d);
        declareConversions(d);
    }

    private static void declareOperators(Declarations d) {
        d.scalar(
                        "array(anycompatiblenonarray...) -> anycompatiblearray",
                        "Implements `ARRAY[...]`.",
                        a -> IntStream.range(0, a.count()).mapToObj(a::get).toList())
                .neverNull();
        d.scalar(
                        "array(anycompatiblearray...) -> anycompatiblearray",
                        "Implements `ARRAY[[...], ...]`.",
                        a -> ArrayBuilder.stack(
                                IntStream.range(0, a.count())
                                        .mapToObj(i -> array(a, i))
                                        .toList(),
                                a.resultType()))
                .neverNull();
        d.scalar("[](anyarray, bigint...) -> anyelement", "Implements `array[subscript]...`.", ArrayFunctions::element)
                .mayReturnNull();
        d.scalar("[:](anyarray, bigint...) -> anyarray", "Implements `array[lower:upper]...`.", ArrayFunctions::slice);
        d.scalar(
                "@>(anyarray, anyarray) -> boolean",
                "Tests whether the first array contains all elements of the second.",
                a -> array(a, 1).stream().allMatch(memberOf(a, 0)));
        d.scalar(
                "<@(anyarray, anyarray) -> boolean",
                "Tests whether the second array contains all elements of the first.",
                a -> array(a, 0).stream().allMatch(memberOf(a, 1)));
        d.scalar("&&(anyarray, anyarray) -> boolean", "Tests whether the arrays have a common element.", a -> {
            int smaller = array(a, 0).size() < array(a, 1).size() ? 0 : 1;
            return array(a, 1 - smaller).stream().anyMatch(memberOf(a, smaller));
        });
        d.scalar(
                        "|| array_cat(anycompatiblearray, anycompatiblearray) -> anycompatiblearray",
                        "Concatenates arrays along the first dimension.",
                        a -> a.isNull(0) && a.isNull(1) ? null : concat(a))
                .acceptsNulls();
        d.scalar(
                        "|| array_append(anycompatiblearray, anycompatible) -> anycompatiblearray",
                        "Appends an element.",
                        a -> extend(array(a, 0), a.get(1), true, a))
                .neverNull();
        d.scalar(
                        "|| array_prepend(anycompatible, anycompatiblearray) -> anycompatiblearray",
                        "Prepends an element.",
                        a -> extend(array(a, 1), a.get(0), false, a))
                .neverNull();
    }

    private static void declareInspection(Declarations d) {
        d.scalar("cardinality(anyarray) -> integer", "Returns the number of elements.", a ->
                (long) array(a, 0).size());
        d.scalar(
                        "array_upper(anyarray, dimension integer) -> integer",
                        "Returns the last subscript of a dimension, or NULL if it does not exist.",
                        a -> measure(a, ArrayShape::upper))
                .mayReturnNull();
        d.scalar(
                        "array_length(anyarray, dimension integer) -> integer",
                        "Returns the length of a dimension, or NULL if it does not exist.",
                        a -> measure(a, ArrayShape::length))
                .mayReturnNull();
        d.scalar(
                        "array_lower(anyarray, dimension integer) -> integer",
                        "Returns the first subscript of a dimension, or NULL if it does not exist.",
                        a -> measure(a, ArrayShape::lower))
                .mayReturnNull();
        d.scalar(
                        "array_ndims(anyarray) -> integer",
                        "Returns the number of dimensions, or NULL for an empty array.",
                        a -> array(a, 0).isEmpty() ? null : (long) shape(a).dimensions())
                .mayReturnNull();
        d.scalar(
                        "array_dims(anyarray) -> text",
                        "Returns the bounds, such as `[1:3][0:1]`.",
                        a -> array(a, 0).isEmpty() ? null : shape(a).toString())
                .mayReturnNull();
        d.scalar(
                        "array_position(anycompatiblearray, anycompatible [, start integer]) -> integer",
                        "Returns the first subscript of a value, which can be NULL.",
                        ArrayFunctions::position)
                .acceptsNulls();
        d.scalar(
                        "array_positions(anycompatiblearray, anycompatible) -> integer[]",
                        "Returns all subscripts of a value.",
                        a -> a.isNull(0) ? null : positions(a).toList())
                .acceptsNulls();
        d.scalar(
                        "width_bucket(anycompatible, thresholds anycompatiblearray) -> integer",
                        "Returns the number of sorted thresholds that do not exceed a value.",
                        ArrayFunctions::bucket)
                .ordersArguments();
    }

    private static void declareEditing(Declarations d) {
        d.scalar(
                        "array_remove(anycompatiblearray, anycompatible) -> anycompatiblearray",
                        "Removes all occurrences of a value.",
                        a -> a.isNull(0) ? null : remove(a))
                .acceptsNulls();
        d.scalar(
                        "array_replace(anycompatiblearray, anycompatible, anycompatible) -> anycompatiblearray",
                        "Replaces all occurrences of a value.",
                        ArrayFunctions::replace)
                .acceptsNulls();
        d.scalar(
                "array_reverse(anyarray) -> anyarray",
                "Reverses the first dimension.",
                a -> rearrange(a, Collections::reverse));
        d.scalar(
                        "array_sort(anyarray [, descending boolean [, nulls_first boolean]]) -> anyarray",
                        "Sorts the first dimension.",
                        a -> rearrange(a, items -> sort(items, a)))
                .ordersArguments();
        d.scalar(
                        "array_shuffle(anyarray) -> anyarray",
                        "Shuffles the first dimension.",
                        a -> rearrange(a, items -> shuffle(items, a)))
                .volatileResult(Input.LEADER);
        d.scalar(
                        "array_sample(anyarray, count integer) -> anyarray",
                        "Selects items of the first dimension at random.",
                        ArrayFunctions::sample)
                .volatileResult(Input.LEADER);
        d.scalar(
                "trim_array(anyarray, count integer) -> anyarray",
                "Removes items from the end of the first dimension.",
                ArrayFunctions::trim);
        d.scalar(
                        "array_fill(anyelement, lengths integer[] [, lower_bounds integer[]]) -> anyarray",
                        "Repeats a value.",
                        ArrayFunctions::fill)
                .neverNull();
    }

    private static void declareConversions(Declarations d) {
        d.scalar(
                        "array_to_string(anyarray, delimiter text [, null_string text]) -> text",
                        "Joins the elements. NULL elements are omitted by default.",
                        ArrayFunctions::join)
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "string_to_array(text, delimiter text [, null_string text]) -> text[]",
                        "Splits text at a delimiter, or into characters if it is NULL.",
                        a -> a.isNull(0) ? null : split(a))
                .acceptsNulls();
        d.setReturning(
                        "string_to_table(text, delimiter text [, null_string text]) -> setof text",
                        "Splits text like `string_to_array`.",
                        a -> SeriesFunctions.rows(split(a).stream()))
                .acceptsNulls();
        d.setReturning(
                "unnest(anyarray) -> setof anyelement",
                "Returns the elements.",
                a -> SeriesFunctions.rows(array(a, 0).stream()));
        d.setReturning(
                "generate_subscripts(anyarray, dimension integer, reverse boolean = false) -> setof integer",
                "Returns the subscripts.",
                ArrayFunctions::subscripts);
        d.setReturning(
                "_pg_expandarray(anyarray) -> table(x anyelement, n integer)",
                "Returns the elements with their positions.",
                ArrayFunctions::expand);
    }

    /** Returns the elements of an array argument, or an empty list if the argument is NULL. */
    static List<@Nullable Object> array(Arguments a, int index) {
        return a.isNull(index) ? new ArrayList<>() : SqlType.elements(a.value(index));
    }

    /** Returns {@link #array} for an argument that must not have several dimensions (ARRAY_SUBSCRIPT_ERROR). */
    static List<@Nullable Object> list(Arguments a, int index) {
        return requireList(array(a, index), ErrorCode.ARRAY_SUBSCRIPT_ERROR);
    }

    private static List<@Nullable Object> requireList(List<@Nullable Object> array, ErrorCode error) {
        if (ArrayShape.of(array).dimensions() > 1) {
            throw new TarnException(error, "array must be empty or one-dimensional");
        }
        return array;
    }

    /** Checks the number of elements of a result before it is allocated. */
    static int checkLength(long length) {
        ResultSize.checkHeapBytes(length * 8 * Long.BYTES);
        return (int) length;
    }

    private static ArrayShape shape(Arguments a) {
        return ArrayShape.of(array(a, 0));
    }

    /** Returns the first subscript of the first dimension, which is 1 for an empty array. */
    private static long start(List<?> array) {
        return array.isEmpty() ? 1 : ArrayShape.of(array).lower(0);
    }

    /** Returns a property of the dimension that the second argument names, or null if the array lacks it. */
    private static @Nullable Long measure(Arguments a, ToIntBiFunction<ArrayShape, Integer> property) {
        ArrayShape shape = shape(a);
        long dimension = a.integer(1) - 1;
        return dimension < 0 || dimension >= shape.dimensions()
                ? null
                : (long) property.applyAsInt(shape, (int) dimension);
    }

    private static Iterator<@Nullable Object[]> expand(Arguments a) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Object element : array(a, 0)) {
            rows.add(new @Nullable Object[] {element, rows.size() + 1L});
        }
        return rows.iterator();
    }

    private static @Nullable Object element(Arguments a) {
        long[] subscripts = new long[a.count() - 1];
        Arrays.setAll(subscripts, i -> a.integer(i + 1));
        int position = shape(a).position(subscripts);
        return position < 0 ? null : array(a, 0).get(position);
    }

    /** Returns the part of an array within pairs of bounds. Its subscripts start at 1. */
    private static List<?> slice(Arguments a) {
        ArrayShape shape = shape(a);
        int bounded = (a.count() - 1) / 2;
        if (bounded > shape.dimensions()) {
            return List.of();
        }
        long[] lower = new long[shape.dimensions()];
        long[] lengths = new long[lower.length];
        for (int i = 0; i < lower.length; i++) {
            lower[i] = i < bounded ? Math.max(a.integer(2 * i + 1), shape.lower(i)) : shape.lower(i);
            long upper = i < bounded ? Math.min(a.integer(2 * i + 2), shape.upper(i)) : shape.upper(i);
            lengths[i] = Math.max(0, upper - lower[i] + 1);
        }
        return ArrayShape.ofLengths(lengths)
                .apply(shape.positions(ArrayShape.of(lengths, lower))
                        .mapToObj(array(a, 0)::get)
                        .toList());
    }

    /** Concatenates two arrays. One with a dimension less than the other is a single item of the result. */
    private static List<?> concat(Arguments a) {
        List<@Nullable Object> first = array(a, 0);
        List<@Nullable Object> second = array(a, 1);
        if (first.isEmpty() || second.isEmpty()) {
            return first.isEmpty() ? second : first;
        }
        ArrayShape left = ArrayShape.of(first);
        ArrayShape right = ArrayShape.of(second);
        ArrayShape outer = right.dimensions() > left.dimensions() ? right : left;
        ArrayShape other = right.dimensions() > left.dimensions() ? left : right;
        boolean alike = left.dimensions() == right.dimensions();
        if (!outer.inner(1).equals(alike ? other.inner(1) : other)) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "cannot concatenate incompatible arrays")
                    .withDetail("The arrays have the dimensions " + left + " and " + right + ".");
        }
        return outer.inner(1)
                .nestedIn(outer.lower(0), (long) outer.length(0) + (alike ? other.length(0) : 1))
                .apply(concat(first, second, a));
    }

    /** Adds an element to either end of an array, which keeps its lower bound. */
    private static List<?> extend(List<@Nullable Object> array, @Nullable Object element, boolean atEnd, Arguments a) {
        long start = start(requireList(array, ErrorCode.DATA_EXCEPTION));
        if (!atEnd && start == Integer.MIN_VALUE) {
            throw Numbers.outOfRange(start - 1, SqlType.INTEGER);
        }
        List<?> added = Collections.singletonList(element);
        return ArrayShape.startingAt(start, array.size() + 1L)
                .apply(atEnd ? concat(array, added, a) : concat(added, array, a));
    }

    /** Joins the elements. A short suffix does not copy the first array, so appending in a loop takes linear time. */
    private static List<?> concat(List<?> first, List<?> second, Arguments a) {
        checkLength((long) first.size() + second.size());
        if (second.size() < first.size() / SHARING_RATIO) {
            PersistentList result = PersistentList.of(first, a.resultType().element());
            for (Object element : second) {
                result = result.with(result.size(), element);
            }
            return result;
        }
        @Nullable Object[] both = first.toArray(new @Nullable Object[first.size() + second.size()]);
        System.arraycopy(second.toArray(), 0, both, first.size(), second.size());
        return Arrays.asList(both);
    }

    private static SqlType comparableElement(Arguments a) {
        SqlType type = a.type(0).element();
        if (!type.isComparable()) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_FUNCTION, "could not identify an equality operator for type " + type);
        }
        return type;
    }

    /** Returns a test for membership in an array argument. NULL is never a member. */
    private static Predicate<@Nullable Object> memberOf(Arguments a, int index) {
        SqlType type = comparableElement(a);
        Set<Object> keys = new HashSet<>();
        for (Object element : array(a, index)) {
            a.checkCancelled();
            if (element != null) {
                keys.add(type.hashKey(element));
            }
        }
        return element -> {
            a.checkCancelled();
            return element != null && keys.contains(type.hashKey(element));
        };
    }

    /** Returns whether an element is not distinct from the second argument. */
    private static boolean matches(Arguments a, @Nullable Object element) {
        a.checkCancelled();
        return element == null
                ? a.isNull(1)
                : !a.isNull(1) && comparableElement(a).compare(element, a.value(1)) == 0;
    }

    private static Stream<Long> positions(Arguments a) {
        List<@Nullable Object> array = requireList(array(a, 0), ErrorCode.FEATURE_NOT_SUPPORTED);
        long start = start(array);
        return IntStream.range(0, array.size())
                .filter(i -> matches(a, array.get(i)))
                .mapToObj(i -> i + start);
    }

    private static @Nullable Long position(Arguments a) {
        if (a.count() > 2 && a.isNull(2) && !array(a, 0).isEmpty()) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "initial position must not be null");
        }
        return positions(a)
                .filter(position -> a.count() == 2 || position >= a.integer(2))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable List<?> replace(Arguments a) {
        List<@Nullable Object> result = new ArrayList<>();
        for (Object element : array(a, 0)) {
            result.add(matches(a, element) ? a.get(2) : element);
        }
        return a.isNull(0) ? null : shape(a).apply(result);
    }

    private static List<?> remove(Arguments a) {
        List<?> kept = requireList(array(a, 0), ErrorCode.FEATURE_NOT_SUPPORTED).stream()
                .filter(element -> !matches(a, element))
                .toList();
        return ArrayShape.startingAt(start(array(a, 0)), kept.size()).apply(kept);
    }

    private static long bucket(Arguments a) {
        List<@Nullable Object> thresholds = list(a, 1);
        if (thresholds.stream().anyMatch(Objects::isNull)) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "thresholds array must not contain NULLs");
        }
        SqlType type = ComparisonType.of(a.type(0), a.type(0)).target();
        int low = 0;
        for (int high = thresholds.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (type.compare(a.value(0), Objects.requireNonNull(thresholds.get(middle))) < 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns an array of the same shape after a change to the order of the items along the first dimension. */
    private static List<?> rearrange(Arguments a, Consumer<List<@Nullable Object>> change) {
        List<@Nullable Object> items = new ArrayList<>(ArrayShape.items(a.value(0)));
        change.accept(items);
        return shape(a).apply(combine(items, a));
    }

    /** Builds an array from some of the items along the first dimension of the first argument. */
    private static List<?> combine(List<?> items, Arguments a) {
        return shape(a).dimensions() > 1 ? ArrayBuilder.stack(items, a.type(0)) : new ArrayList<>(items);
    }

    private static void sort(List<@Nullable Object> items, Arguments a) {
        if (items.size() < 2) {
            return;
        }
        SqlType element = comparableElement(a);
        SqlType type = shape(a).dimensions() > 1 ? a.type(0) : element;
        boolean descending = a.count() > 1 && a.bool(1);
        boolean nullsFirst = a.count() > 2 ? a.bool(2) : descending;
        Comparator<Object> order = (x, y) -> {
            a.checkCancelled();
            return descending ? type.compare(y, x) : type.compare(x, y);
        };
        items.sort(nullsFirst ? Comparator.nullsFirst(order) : Comparator.nullsLast(order));
    }

    private static void shuffle(List<?> items, Arguments a) {
        Collections.shuffle(items, SystemFunctions.services(a).random());
    }

    private static List<?> sample(Arguments a) {
        List<?> items = new ArrayList<>(ArrayShape.items(a.value(0)));
        if (a.integer(1) < 0 || a.integer(1) > items.size()) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "sample size must be between 0 and " + items.size());
        }
        shuffle(items, a);
        return combine(items.subList(0, (int) a.integer(1)), a);
    }

    private static List<?> trim(Arguments a) {
        List<?> items = ArrayShape.items(a.value(0));
        if (a.integer(1) < 0 || a.integer(1) > items.size()) {
            throw new TarnException(
                    ErrorCode.ARRAY_SUBSCRIPT_ERROR,
                    "number of elements to trim must be between 0 and " + items.size());
        }
        List<?> kept = combine(items.subList(0, items.size() - (int) a.integer(1)), a);
        return ArrayShape.ofLengths(ArrayShape.of(kept).lengths()).apply(kept);
    }

    private static List<?> fill(Arguments a) {
        long[] lengths = integers(a, 1);
        if (a.count() > 2 && integers(a, 2).length != lengths.length) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "numbers of lengths and lower bounds must match");
        }
        ArrayShape shape = a.count() > 2 ? ArrayShape.of(lengths, integers(a, 2)) : ArrayShape.ofLengths(lengths);
        ResultSize.check(a.isNull(0) ? 0 : shape.size() * a.type(0).heapBytes(a.value(0)));
        return shape.apply(Collections.nCopies(checkLength(shape.size()), a.get(0)));
    }

    private static long[] integers(Arguments a, int index) {
        if (a.isNull(index) || list(a, index).stream().anyMatch(Objects::isNull)) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "dimension values cannot be null");
        }
        return array(a, index).stream().mapToLong(Long.class::cast).toArray();
    }

    private static @Nullable String join(Arguments a) {
        if (a.isNull(0) || a.isNull(1)) {
            return null;
        }
        String nullText = a.count() > 2 ? (String) a.get(2) : null;
        StringBuilder result = new StringBuilder();
        String delimiter = "";
        for (Object element : array(a, 0)) {
            a.checkCancelled();
            String text = element == null ? nullText : a.format(a.type(0).element(), element);
            if (text != null) {
                ResultSize.append(result, delimiter + text);
                delimiter = a.text(1);
            }
        }
        return result.toString();
    }

    private static List<@Nullable String> split(Arguments a) {
        List<@Nullable String> fields = new ArrayList<>();
        String text = a.isNull(0) ? "" : a.text(0);
        String delimiter = a.isNull(1) ? "" : a.text(1);
        for (int start = 0, end = 0; end < text.length(); start = end + delimiter.length()) {
            a.checkCancelled();
            checkLength(fields.size());
            int found = a.isNull(1)
                    ? text.offsetByCodePoints(start, 1)
                    : delimiter.isEmpty() ? -1 : TextFunctions.indexOf(text, delimiter, start, a);
            end = found < 0 ? text.length() : found;
            String field = text.substring(start, end);
            fields.add(
                    a.count() > 2
                                    && !a.isNull(2)
                                    && ComparisonType.of(a.type(0), a.type(2)).compare(field, a.text(2)) == 0
                            ? null
                            : field);
        }
        return fields;
    }

    private static Iterator<@Nullable Object[]> subscripts(Arguments a) {
        long length = Objects.requireNonNullElse(measure(a, ArrayShape::length), 0L);
        boolean reverse = a.bool(2);
        long first = Objects.requireNonNullElse(measure(a, ArrayShape::lower), 0L);
        return SeriesFunctions.rows(LongStream.range(0, length).mapToObj(i -> first + (reverse ? length - 1 - i : i)));
    }
}
