package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.type.SqlType;

/**
 * A scan of rows that are computed on demand, such as those of a system view.
 *
 * @param fields the columns of the source to output
 * @param search the values of a column to which the scan is limited, or null for all rows
 */
public record VirtualScan(
        String name,
        List<String> columnNames,
        List<SqlType> outputTypes,
        VirtualScan.Source source,
        List<Integer> fields,
        @Nullable Search search,
        double estimatedRows)
        implements Plan.Scan {
    /** A supplier of rows. Plans are shared, so implementations must not capture a transaction or session. */
    @FunctionalInterface
    public interface Source {
        /**
         * Returns some fields of the rows, in the internal representation of their types.
         *
         * @param keyValue the value or the {@link Range} that the rows must have in {@code keyField}, or null for all rows
         * @return null if there is a key value, and the source would have to compute all rows to find it
         */
        @Nullable
        List<@Nullable Object[]> rows(
                ExecutionContext context, List<Integer> fields, int keyField, @Nullable Object keyValue);
    }

    /** The values to find in a column, none of which matches NULL, or one interval in a key that holds names. */
    public record Search(int field, String column, SqlType type, KeyBounds bounds) {}

    /** An interval of names, none of which precedes {@code start}. */
    public record Range(String start, Predicate<Object> contains) {}

    public VirtualScan {
        outputTypes = List.copyOf(outputTypes);
        fields = List.copyOf(fields);
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return names.ofTable(relationName(), columnNames);
    }

    @Override
    public String relationName() {
        return name.substring(name.indexOf('.') + 1);
    }

    @Override
    public String describe(ColumnNames names) {
        return "VirtualScan " + names.relation(name)
                + (search == null ? "" : " " + search.column + " " + search.bounds.describe(names));
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        Iterator<@Nullable Object[]> rows = (search == null
                        ? context.shared(this, AllRows.class, () -> new AllRows(allRows(context, fields))).rows
                        : find(search, context))
                .iterator();
        return Operator.of(
                () -> {
                    context.cancellation().throwIfCancelled();
                    if (!rows.hasNext()) {
                        return null;
                    }
                    BatchBuilder builder = new BatchBuilder(outputTypes);
                    while (rows.hasNext() && !builder.isFull()) {
                        builder.add(rows.next());
                    }
                    return builder.build();
                },
                () -> {});
    }

    private List<@Nullable Object[]> allRows(ExecutionContext context, List<Integer> columns) {
        return Objects.requireNonNull(source.rows(context, columns, -1, null));
    }

    private List<@Nullable Object[]> find(Search key, ExecutionContext context) {
        if (key.bounds.points().isEmpty()) {
            KeyBounds.Interval interval = key.bounds.intervals().get(0);
            Bound lower = Bound.evaluate(key.type, interval.lower(), interval.lowerInclusive(), true, context);
            Bound upper = Bound.evaluate(key.type, interval.upper(), interval.upperInclusive(), false, context);
            Range range = new Range(
                    Objects.toString(lower.value(), ""),
                    value -> admits(lower, 1, key.type, value) && admits(upper, -1, key.type, value));
            return Objects.requireNonNull(source.rows(context, fields, key.field, range));
        }
        Set<@Nullable Object> values = new LinkedHashSet<>();
        key.bounds.points().get(0).forEach(point -> values.addAll(point.keys(key.type, context)));
        Searches searches = context.shared(this, Searches.class, Searches::new);
        if (values.equals(searches.lastValues)) {
            return searches.lastRows;
        }
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Object value : values) {
            List<@Nullable Object[]> found = source.rows(context, fields, key.field, Objects.requireNonNull(value));
            if (found == null) {
                if (searches.allRows == null) {
                    searches.allRows = groupAllRows(key, context);
                }
                found = searches.allRows.getOrDefault(value, List.of());
            }
            rows.addAll(found);
        }
        searches.lastValues = values;
        searches.lastRows = rows;
        return rows;
    }

    /** Tests a value against one end of an interval. {@code side} is 1 for the lower end and -1 for the upper. */
    private static boolean admits(Bound bound, int side, SqlType type, Object value) {
        return bound.value() == null
                ? bound.kind() == Bound.Kind.OPEN
                : side * Integer.signum(type.compare(value, bound.value())) >= (bound.inclusive() ? 0 : 1);
    }

    private Map<@Nullable Object, List<@Nullable Object[]>> groupAllRows(Search key, ExecutionContext context) {
        Map<@Nullable Object, List<@Nullable Object[]>> groups = new HashMap<>();
        for (@Nullable
        Object[] row : allRows(
                context, Stream.concat(fields.stream(), Stream.of(key.field)).toList())) {
            groups.computeIfAbsent(row[fields.size()], unused -> new ArrayList<>())
                    .add(Arrays.copyOf(row, fields.size()));
        }
        return groups;
    }

    /** The rows of one execution, which a correlated subquery scans many times. */
    private record AllRows(List<@Nullable Object[]> rows) {}

    /** The state of one execution. A join repeats a search for each column of a table, so the last result is kept. */
    private static final class Searches {
        Set<@Nullable Object> lastValues = Set.of();
        List<@Nullable Object[]> lastRows = List.of();
        /** All rows by key, once the source has been unable to find a value. */
        @Nullable
        Map<@Nullable Object, List<@Nullable Object[]>> allRows;
    }
}
