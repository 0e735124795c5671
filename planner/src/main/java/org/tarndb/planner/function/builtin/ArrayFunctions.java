package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;

/** The array operators and functions. Arrays have one dimension, and their subscripts start at 1. */
final class ArrayFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        declareOperators(d);
        declareInspection(d);
        declareEditing(d);
        declareConversions(d);
    }

    private static void declareOperators(Declarations d) {
        d.scalar(
                        "array(anycompatible...) -> anycompatiblearray",
                        "Implements `ARRAY[...]`.",
                        a -> IntStream.range(0, a.count()).mapToObj(a::get).toList())
                .neverNull();
        d.scalar(
                        "[](anyarray, bigint) -> anyelement",
                        "Implements `array[subscript]`.",
                        a -> ordinal(a, 1) < 1 || ordinal(a, 1) > array(a, 0).size()
                                ? null
                                : array(a, 0).get((int) ordinal(a, 1) - 1))
                .mayReturnNull();
        d.scalar(
                "[:](anyarray, bigint, bigint) -> anyarray",
                "Implements `array[lower:upper]`.",
                a -> slice(array(a, 0), ordinal(a, 1), ordinal(a, 2)));
        d.scalar(
                "@>(anyarray, anyarray) -> boolean",
                "Tests whether the first array contains all elements of the second.",
                a -> array(a, 1).stream().allMatch(memberOf(a, 0)));
        d.scalar(
                "<@(anyarray, anyarray) -> boolean",
                "Tests whether the second array contains all elements of the first.",
                a -> array(a, 0).stream().allMatch(memberOf(a, 1)));
        d.scalar(
                "&&(anyarray, anyarray) -> boolean",
                "Tests whether the arrays have a common element.",
                a -> array(a, 0).stream().anyMatch(memberOf(a, 1)));
        d.scalar(
                        "|| array_cat(anycompatiblearray, anycompatiblearray) -> anycompatiblearray",
                        "Concatenates arrays.",
                        a -> a.isNull(0) && a.isNull(1) ? null : concat(array(a, 0), array(a, 1)))
                .acceptsNulls();
        d.scalar(
                        "|| array_append(anycompatiblearray, anycompatible) -> anycompatiblearray",
                        "Appends an element.",
                        a -> concat(array(a, 0), Collections.singletonList(a.get(1))))
                .neverNull();
        d.scalar(
                        "|| array_prepend(anycompatible, anycompatiblearray) -> anycompatiblearray",
                        "Prepends an element.",
                        a -> concat(Collections.singletonList(a.get(0)), array(a, 1)))
                .neverNull();
    }

    private static void declareInspection(Declarations d) {
        d.scalar("cardinality(anyarray) -> integer", "Returns the number of elements.", a ->
                (long) array(a, 0).size());
        d.scalar(
                        "array_upper(anyarray, dimension integer) -> integer",
                        "Returns the last subscript, or NULL for an empty array.",
                        a -> hasDimension(a) ? upperBound(a) : null)
                .mayReturnNull();
        d.scalar(
                        "array_length(anyarray, dimension integer) -> integer",
                        "Returns the length, or NULL for an empty array.",
                        a -> hasDimension(a) ? (long) array(a, 0).size() : null)
                .mayReturnNull();
        d.scalar(
                        "array_lower(anyarray, dimension integer) -> integer; array_ndims(anyarray) -> integer",
                        "Returns 1, or NULL for an empty array.",
                        a -> hasDimension(a) ? (a.count() == 1 ? 1L : lowerBound(a)) : null)
                .mayReturnNull();
        d.scalar(
                        "array_dims(anyarray) -> text",
                        "Returns the bounds, such as `[1:3]`.",
                        a -> hasDimension(a) ? "[" + lowerBound(a) + ":" + upperBound(a) + "]" : null)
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
    }

    private static void declareEditing(Declarations d) {
        d.scalar(
                        "array_remove(anycompatiblearray, anycompatible) -> anycompatiblearray",
                        "Removes all occurrences of a value.",
                        a -> a.isNull(0)
                                ? null
                                : array(a, 0).stream()
                                        .filter(element -> !matches(a, element))
                                        .toList())
                .acceptsNulls();
        d.scalar(
                        "array_replace(anycompatiblearray, anycompatible, anycompatible) -> anycompatiblearray",
                        "Replaces all occurrences of a value.",
                        ArrayFunctions::replace)
                .acceptsNulls();
        d.scalar("array_reverse(anyarray) -> anyarray", "Reverses the elements.", a -> reverse(array(a, 0)));
        d.scalar(
                "array_sort(anyarray [, descending boolean [, nulls_first boolean]]) -> anyarray",
                "Sorts the elements.",
                ArrayFunctions::sort);
        d.scalar(
                "trim_array(anyarray, count integer) -> anyarray",
                "Removes elements from the end.",
                a -> trim(array(a, 0), a.integer(1)));
        d.scalar("array_fill(anyelement, dimensions integer[]) -> anyarray", "Repeats a value.", ArrayFunctions::fill)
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

    /** Checks the number of elements of a result before it is allocated. */
    static int checkLength(long length) {
        ResultSize.checkHeapBytes(length * 8 * Long.BYTES);
        return (int) length;
    }

    private static long lowerBound(Arguments a) {
        return a.type(0).lowerBound();
    }

    private static long upperBound(Arguments a) {
        return lowerBound(a) + array(a, 0).size() - 1;
    }

    /** Converts a subscript argument to a position that starts at 1. */
    private static long ordinal(Arguments a, int index) {
        return a.integer(index) + 1 - lowerBound(a);
    }

    private static Iterator<@Nullable Object[]> expand(Arguments a) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Object element : array(a, 0)) {
            rows.add(new @Nullable Object[] {element, rows.size() + 1L});
        }
        return rows.iterator();
    }

    private static boolean hasDimension(Arguments a) {
        return !array(a, 0).isEmpty() && (a.count() == 1 || a.integer(1) == 1);
    }

    private static List<?> slice(List<?> array, long lower, long upper) {
        long from = Math.max(lower, 1);
        long to = Math.min(upper, array.size());
        return from > to ? List.of() : new ArrayList<>(array.subList((int) from - 1, (int) to));
    }

    private static List<?> concat(List<?> first, List<?> second) {
        checkLength((long) first.size() + second.size());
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
            if (element != null) {
                keys.add(type.hashKey(element));
            }
        }
        return element -> element != null && keys.contains(type.hashKey(element));
    }

    /** Returns whether an element is not distinct from the second argument. */
    private static boolean matches(Arguments a, @Nullable Object element) {
        return element == null
                ? a.isNull(1)
                : !a.isNull(1) && comparableElement(a).compare(element, a.value(1)) == 0;
    }

    private static Stream<Long> positions(Arguments a) {
        List<@Nullable Object> array = array(a, 0);
        return IntStream.range(0, array.size())
                .filter(i -> matches(a, array.get(i)))
                .mapToObj(i -> i + lowerBound(a));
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
        return a.isNull(0) ? null : result;
    }

    private static List<?> reverse(List<?> array) {
        List<?> result = new ArrayList<>(array);
        Collections.reverse(result);
        return result;
    }

    private static List<?> sort(Arguments a) {
        SqlType type = comparableElement(a);
        boolean descending = a.count() > 1 && a.bool(1);
        boolean nullsFirst = a.count() > 2 ? a.bool(2) : descending;
        Comparator<Object> order = (x, y) -> {
            a.checkCancelled();
            return descending ? type.compare(y, x) : type.compare(x, y);
        };
        return array(a, 0).stream()
                .sorted(nullsFirst ? Comparator.nullsFirst(order) : Comparator.nullsLast(order))
                .toList();
    }

    private static List<?> trim(List<?> array, long count) {
        if (count < 0 || count > array.size()) {
            throw new TarnException(
                    ErrorCode.ARRAY_SUBSCRIPT_ERROR,
                    "number of elements to trim must be between 0 and " + array.size());
        }
        return slice(array, 1, array.size() - count);
    }

    private static List<?> fill(Arguments a) {
        List<@Nullable Object> dimensions = array(a, 1);
        if (dimensions.size() > 1) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "multidimensional arrays are not supported");
        }
        Object dimension = dimensions.isEmpty() ? Long.valueOf(0) : dimensions.get(0);
        if (a.isNull(1) || !(dimension instanceof Long length)) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "dimension values cannot be null");
        }
        if (length < 0) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "array size must not be negative");
        }
        ResultSize.check(a.isNull(0) ? 0 : length * a.type(0).heapBytes(a.value(0)));
        return Collections.nCopies(checkLength(length), a.get(0));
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
            String text = element == null ? nullText : a.type(0).element().format(element, a.zone());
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
            fields.add(a.count() > 2 && field.equals(a.get(2)) ? null : field);
        }
        return fields;
    }

    private static Iterator<@Nullable Object[]> subscripts(Arguments a) {
        int length = hasDimension(a) ? array(a, 0).size() : 0;
        boolean reverse = a.bool(2);
        long first = lowerBound(a);
        return SeriesFunctions.rows(IntStream.range(0, length).mapToObj(i -> first + (reverse ? length - 1 - i : i)));
    }
}
