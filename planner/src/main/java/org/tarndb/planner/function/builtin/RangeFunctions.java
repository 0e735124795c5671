package org.tarndb.planner.function.builtin;

import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Multirange;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;

/** The functions and operators on ranges and multiranges. */
final class RangeFunctions implements FunctionLibrary {
    private static final String BOTH = " for anyrange, anymultirange";

    @Override
    public void declare(Declarations d) {
        declareConstructors(d);
        declareComparisons(d);
        d.scalar(
                "+(T, T) -> T" + BOTH,
                "Union.",
                a -> contiguous(a, "union", range(a, 0).plus(range(a, 1))));
        d.scalar(
                "-(T, T) -> T" + BOTH,
                "Difference.",
                a -> contiguous(a, "difference", range(a, 0).minus(range(a, 1))));
        d.scalar("*(T, T) -> T" + BOTH, "Intersection.", a -> range(a, 0).intersect(range(a, 1)));
        d.scalar(
                "range_merge(anyrange, anyrange) -> anyrange; range_merge(anymultirange) -> anyrange",
                "Smallest range that contains the arguments.",
                a -> (a.count() == 1 ? range(a, 0) : range(a, 0).plus(range(a, 1))).span());
        d.scalar(
                        "lower(T) -> anyelement" + BOTH,
                        "Lower bound, or NULL if there is none.",
                        a -> range(a, 0).isEmpty() ? null : range(a, 0).lower().value())
                .mayReturnNull();
        d.scalar(
                        "upper(T) -> anyelement" + BOTH,
                        "Upper bound, or NULL if there is none.",
                        a -> range(a, 0).isEmpty() ? null : range(a, 0).upper().value())
                .mayReturnNull();
        d.scalar(
                "isempty(T) -> boolean" + BOTH,
                "Whether it has no elements.",
                a -> range(a, 0).isEmpty());
        test(
                d,
                "lower_inc",
                "Whether the lower bound is inclusive.",
                r -> r.lower().value() != null && !r.lower().after());
        test(
                d,
                "upper_inc",
                "Whether the upper bound is inclusive.",
                r -> r.upper().value() != null && r.upper().after());
        test(d, "lower_inf", "Whether it is unbounded below.", r -> r.lower().value() == null);
        test(d, "upper_inf", "Whether it is unbounded above.", r -> r.upper().value() == null);
        d.setReturning("unnest(anymultirange) -> setof anyrange", "Returns the ranges in ascending order.", a -> {
            Multirange value = range(a, 0);
            return IntStream.range(0, value.size())
                    .mapToObj(i -> new Object[] {value.range(i)})
                    .iterator();
        });
    }

    private static void declareConstructors(Declarations d) {
        StringBuilder ranges = new StringBuilder();
        StringBuilder multiranges = new StringBuilder();
        for (RangeType type : RangeType.all()) {
            String bound = type.subtype().shortName();
            ranges.append("; " + type + "(" + bound + ", " + bound + " [, bounds text]) -> " + type);
            multiranges.append("; " + type.multirangeType() + "([" + type + "...]) -> " + type.multirangeType());
        }
        d.scalar(
                        ranges.substring(2),
                        "Creates a range. A NULL bound is infinite. `bounds` is `[)` by default, `[]`, `(]` or `()`.",
                        a -> construct(a, 0))
                .neverNull();
        d.scalar(
                        multiranges.substring(2),
                        "Creates the union of ranges.",
                        a -> union(a, IntStream.range(0, a.count()).mapToObj(a::get)))
                .neverNull();
        d.scalar(
                        "_pg_range(anyrange, anyelement, anyelement, text) -> anyrange",
                        "Implements the constructors of a user-defined range type.",
                        a -> construct(a, 1))
                .neverNull();
        d.scalar(
                        "_pg_multirange(anymultirange, any) -> anymultirange",
                        "Implements the constructor of a user-defined multirange type.",
                        a -> {
                            if (a.isNull(1)
                                    || !a.type(1).equals(SqlType.array(((RangeType) a.resultType()).rangeType()))) {
                                throw new TarnException(
                                        ErrorCode.DATATYPE_MISMATCH, "argument must be an array of ranges");
                            }
                            return union(a, SqlType.elements(a.value(1)).stream());
                        })
                .neverNull();
        d.scalar("multirange(anyrange) -> anymultirange", "Converts a range.", a -> a.value(0));
    }

    private static void declareComparisons(Declarations d) {
        d.scalar(
                "@>(T, anyelement) -> boolean" + BOTH,
                "Contains the element.",
                a -> range(a, 0).containsElement(a.value(1)));
        d.scalar(
                "<@(anyelement, T) -> boolean" + BOTH,
                "Is an element of.",
                a -> range(a, 1).containsElement(a.value(0)));
        d.scalar(mixed("@>"), "Contains.", a -> range(a, 0).contains(range(a, 1)));
        d.scalar(mixed("<@"), "Is contained in.", a -> range(a, 1).contains(range(a, 0)));
        d.scalar(mixed("&&"), "Overlaps.", a -> range(a, 0).overlaps(range(a, 1)));
        position(d, "<<", "Is entirely before.", (x, y) -> x.compare(x.upper(), y.lower()) <= 0);
        position(d, ">>", "Is entirely after.", (x, y) -> x.compare(x.lower(), y.upper()) >= 0);
        position(d, "&<", "Does not end later.", (x, y) -> x.compare(x.upper(), y.upper()) <= 0);
        position(d, "&>", "Does not start earlier.", (x, y) -> x.compare(x.lower(), y.lower()) >= 0);
        position(
                d,
                "-|-",
                "Is adjacent to.",
                (x, y) -> x.compare(x.upper(), y.lower()) == 0 || x.compare(x.lower(), y.upper()) == 0);
    }

    /** Returns the signatures of a predicate on any combination of ranges and multiranges. */
    private static String mixed(String operator) {
        return operator + "(anyrange, T) -> boolean" + BOTH + "; " + operator + "(anymultirange, T) -> boolean" + BOTH;
    }

    /** Declares an operator that is false if an operand is empty. */
    private static void position(
            Declarations d, String operator, String description, BiPredicate<Multirange, Multirange> test) {
        d.scalar(
                mixed(operator),
                description,
                a -> !range(a, 0).isEmpty() && !range(a, 1).isEmpty() && test.test(range(a, 0), range(a, 1)));
    }

    /** Declares a function that is false if its argument is empty. */
    private static void test(Declarations d, String name, String description, Predicate<Multirange> test) {
        d.scalar(name + "(T) -> boolean" + BOTH, description, a -> !range(a, 0).isEmpty() && test.test(range(a, 0)));
    }

    private static Multirange range(Arguments a, int index) {
        return (Multirange) a.value(index);
    }

    private static Multirange construct(Arguments a, int first) {
        int flags = first + 2;
        if (a.count() > flags && a.isNull(flags)) {
            throw new TarnException(ErrorCode.DATA_EXCEPTION, "range constructor flags argument must not be null");
        }
        String bounds = a.count() > flags ? a.text(flags) : "[)";
        if (bounds.length() != 2 || "[(".indexOf(bounds.charAt(0)) < 0 || "])".indexOf(bounds.charAt(1)) < 0) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "invalid range bound flags")
                    .withHint("Use \"[)\", \"[]\", \"(]\" or \"()\".");
        }
        return ((RangeType) a.resultType())
                .range(a.get(first), bounds.startsWith("["), a.get(first + 1), bounds.endsWith("]"));
    }

    private static Multirange union(Arguments a, Stream<@Nullable Object> ranges) {
        Multirange.Union union = new Multirange.Union(((RangeType) a.resultType()).subtype());
        ranges.forEach(range -> {
            if (range == null) {
                throw new TarnException(
                        ErrorCode.NULL_VALUE_NOT_ALLOWED, "multirange values cannot contain null members");
            }
            union.add((Multirange) range);
        });
        return union.result();
    }

    private static Multirange contiguous(Arguments a, String operation, Multirange result) {
        if (result.size() > 1 && !((RangeType) a.resultType()).isMultirange()) {
            throw new TarnException(
                    ErrorCode.DATA_EXCEPTION, "result of range " + operation + " would not be contiguous");
        }
        return result;
    }
}
