package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;

/**
 * The keys that a scan reads from a primary key or index: a list of values for each leading key part, optionally
 * followed by intervals for the next part.
 *
 * <p>Bounds may refer to parameters and correlation variables, but not to columns. They may have any type that
 * {@link #isSearchable} accepts and are converted to the key type at run time. A bound that evaluates to NULL selects
 * nothing, unless it is a point that matches NULL.
 *
 * <p>The key of an index entry consists of the index columns followed by the primary key columns.
 *
 * @param points the allowed values of each leading key part. An empty list requests a <em>skip scan</em>, which visits
 *     each value that the part has. If there are too many, it ignores the bounds on the following parts instead.
 * @param intervals the allowed intervals of the next key part, or an empty list if it is unrestricted
 * @param excluded keys within these bounds that the scan skips
 * @param alternatives narrower bounds whose union the scan reads instead, or an empty list
 */
public record KeyBounds(
        List<List<Point>> points, List<Interval> intervals, List<KeyBounds> excluded, List<KeyBounds> alternatives) {

    /** The ways in which the value of a {@link Point} selects keys. */
    public enum Match {
        EQUAL,
        /** A NULL value selects NULL keys, as in IS NULL. */
        NOT_DISTINCT,
        /** The value is an array, as in {@code = ANY}. */
        ANY_ELEMENT
    }

    /** An equality bound on a key part. */
    public record Point(CompiledExpr value, Match match) {

        /** Returns the selected values of a key part, in which null stands for NULL keys. */
        List<@Nullable Object> keys(SqlType part, EvaluationContext context) {
            Object result = value.value(context);
            if (result == null) {
                return match == Match.NOT_DISTINCT ? Collections.singletonList(null) : List.of();
            }
            boolean array = match == Match.ANY_ELEMENT;
            SqlType type =
                    array ? value.source().type().element() : value.source().type();
            List<@Nullable Object> keys = new ArrayList<>();
            for (Object element : array ? SqlType.elements(result) : List.of(result)) {
                Object key = element == null ? null : Bound.equal(part, type, element);
                if (key != null) {
                    keys.add(key);
                }
            }
            return keys;
        }

        String describe(ColumnNames names) {
            return (match == Match.ANY_ELEMENT ? "ANY " : "") + names.of(value);
        }
    }

    /** An interval of non-NULL values. A null end is unbounded, so an interval with no ends means IS NOT NULL. */
    public record Interval(
            @Nullable CompiledExpr lower,
            boolean lowerInclusive,
            @Nullable CompiledExpr upper,
            boolean upperInclusive) {
        public static Interval of(
                @Nullable Expr lower, boolean lowerInclusive, @Nullable Expr upper, boolean upperInclusive) {
            return new Interval(
                    ExprCompiler.compileOptional(lower),
                    lowerInclusive,
                    ExprCompiler.compileOptional(upper),
                    upperInclusive);
        }

        String describe(ColumnNames names) {
            return (lowerInclusive ? "[" : "(") + names.clause("", lower) + ", " + names.clause("", upper)
                    + (upperInclusive ? "]" : ")");
        }
    }

    public KeyBounds {
        points = Lists.map(points, List::copyOf);
        intervals = List.copyOf(intervals);
    }

    public KeyBounds(List<List<Point>> points, List<Interval> intervals) {
        this(points, intervals, List.of(), List.of());
    }

    /** Returns whether searching a key part for a value of the specified type is equivalent to the SQL comparison. */
    public static boolean isSearchable(SqlType part, SqlType value) {
        TypeKind from = value.kind();
        return hasOrderOf(part, value)
                && switch (part.kind()) {
                    // Exact and approximate numbers are compared as doubles, which can make distinct exact keys equal.
                    case SMALLINT, INTEGER, BIGINT, DECIMAL -> from.isNumeric() && !from.isApproximate();
                    case REAL, DOUBLE_PRECISION -> from.isNumeric();
                    case CHAR -> from == TypeKind.CHAR || from == TypeKind.VARCHAR;
                    // The search does not rescale elements, so a numeric array must already fit the key's type.
                    case ARRAY ->
                        Casts.isIdentity(
                                value, part.element().kind() == TypeKind.DECIMAL ? part : part.unconstrained());
                    case DATE, TIMESTAMP -> from == TypeKind.DATE || from == TypeKind.TIMESTAMP;
                    case CIDR -> from.isNetwork();
                    case UNKNOWN -> false;
                    case TEXT -> Casts.isIdentity(value, SqlType.TEXT);
                    default -> Casts.isIdentity(value, part.unconstrained());
                };
    }

    /** Returns whether a comparison with a value has the collation of a key part. */
    public static boolean hasOrderOf(SqlType part, SqlType value) {
        Collation own = Collation.of(part);
        Collation common = own.combine(Collation.of(value));
        return common == own || common.hasOrderOf(own);
    }

    /** Returns whether the values are {@code ctid}s, which contain whole row keys. */
    boolean listsAddresses() {
        return points.size() == 1
                && !points.get(0).isEmpty()
                && points.get(0).get(0).value.source().type().baseType().equals(SystemType.TID);
    }

    public boolean isAll() {
        return points.isEmpty() && intervals.isEmpty() && alternatives.isEmpty();
    }

    public String describe(ColumnNames names) {
        if (!alternatives.isEmpty()) {
            return alternatives.stream().map(bounds -> bounds.describe(names)).collect(Collectors.joining(" or "));
        }
        StringBuilder text = new StringBuilder();
        for (List<Point> part : points) {
            List<String> values = Lists.map(part, point -> point.describe(names));
            text.append(text.isEmpty() ? "" : ", ");
            text.append(values.isEmpty() ? "each" : values.size() == 1 ? "= " + values.get(0) : "in " + values);
        }
        if (!intervals.isEmpty()) {
            text.append(text.isEmpty() ? "" : ", ");
            List<String> ranges = Lists.map(intervals, interval -> interval.describe(names));
            text.append("in ").append(ranges.size() == 1 ? ranges.get(0) : ranges);
        }
        excluded.forEach(bounds -> text.append(" except ").append(bounds.describe(names)));
        return text.toString();
    }
}
