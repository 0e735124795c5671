package org.tarndb.planner.exec.aggregate;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.HeapSize;
import org.tarndb.planner.exec.KeyTable;
import org.tarndb.planner.exec.MemoryBudget;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The accumulator for LISTAGG, PERCENTILE_CONT, PERCENTILE_DISC and MODE, which must buffer and sort all values of a
 * group. {@link #add} receives the argument vectors followed by the sort key vectors.
 */
final class OrderedAccumulator extends Accumulator {
    private static final String NAME = "Aggregate";

    private final AggregateCall call;
    private final List<SqlType> argumentTypes;
    private final List<ComparisonType> keyTypes;
    private final MemoryBudget memory;
    private @Nullable List<Entry>[] groups = newGroups(0);

    private long reservedBytes;

    /** A row's arguments and sort keys. */
    private record Entry(
            @Nullable Object[] arguments, @Nullable Object[] keys) {}

    OrderedAccumulator(AggregateCall call, List<SqlType> inputTypes, MemoryBudget memory) {
        this.call = call;
        this.argumentTypes = call.arguments().stream().map(inputTypes::get).toList();
        this.keyTypes = KeyTable.comparisonTypes(
                call.order().stream().map(key -> inputTypes.get(key.column())).toList());
        this.memory = memory;
    }

    @SuppressWarnings("unchecked")
    private static @Nullable List<Entry>[] newGroups(int length) {
        return (@Nullable List<Entry>[]) new @Nullable List<?>[length];
    }

    @Override
    void grow(int count) {
        groups = Arrays.copyOf(groups, count);
    }

    @Override
    public void add(ColumnVector[] vectors, int position, int group) {
        boolean isList = call.function() == AggregateFunction.LISTAGG;
        if (isList ? vectors[0].isNull(position) : vectors[argumentTypes.size()].isNull(position)) {
            return;
        }
        @Nullable Object[] arguments = read(vectors, 0, argumentTypes.size(), position);
        @Nullable Object[] keys = read(vectors, argumentTypes.size(), vectors.length, position);
        long bytes = HeapSize.ofRow(argumentTypes, arguments) + 32L * keys.length;
        memory.reserve(bytes, NAME);
        reservedBytes += bytes;
        List<Entry> entries = groups[group];
        if (entries == null) {
            entries = new ArrayList<>();
            groups[group] = entries;
        }
        entries.add(new Entry(arguments, keys));
    }

    private static @Nullable Object[] read(ColumnVector[] vectors, int from, int to, int position) {
        @Nullable Object[] values = new @Nullable Object[to - from];
        for (int i = 0; i < values.length; i++) {
            values[i] = vectors[from + i].get(position);
        }
        return values;
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        List<Entry> entries = groups[group];
        if (entries == null) {
            destination.setNull(position);
            return;
        }
        entries.sort(this::compareEntries);
        destination.set(
                position,
                switch (call.function()) {
                    case LISTAGG -> join(entries);
                    case MODE -> mode(entries);
                    case PERCENTILE_DISC -> discretePercentile(entries);
                    default -> continuousPercentile(entries);
                });
    }

    @Override
    public void release() {
        memory.release(reservedBytes);
        reservedBytes = 0;
    }

    private int compareEntries(Entry a, Entry b) {
        for (int i = 0; i < keyTypes.size(); i++) {
            SortKey key = call.order().get(i);
            Object x = a.keys[i];
            Object y = b.keys[i];
            int order;
            if (x == null || y == null) {
                order = x == y ? 0 : (x == null) == key.nullsFirst() ? -1 : 1;
            } else {
                order = Integer.signum(keyTypes.get(i).compare(x, y));
                order = key.descending() ? -order : order;
            }
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private String join(List<Entry> entries) {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            if (entry != entries.get(0) && entry.arguments.length > 1) {
                text.append(entry.arguments[1] == null ? "" : entry.arguments[1]);
            } else if (entry != entries.get(0)) {
                text.append(',');
            }
            text.append(argumentTypes.get(0).format(entry.arguments[0], ZoneOffset.UTC));
        }
        return text.toString();
    }

    /** Returns the most frequent value. Ties go to the value that sorts first. */
    private @Nullable Object mode(List<Entry> entries) {
        int best = 0;
        int bestCount = 0;
        int start = 0;
        for (int i = 1; i <= entries.size(); i++) {
            if (i == entries.size() || compareEntries(entries.get(start), entries.get(i)) != 0) {
                if (i - start > bestCount) {
                    bestCount = i - start;
                    best = start;
                }
                start = i;
            }
        }
        return entries.get(best).keys[0];
    }

    private double fraction(List<Entry> entries) {
        Object argument = entries.get(0).arguments[0];
        double fraction = argument instanceof Number number ? number.doubleValue() : Double.NaN;
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "percentile value " + argument + " is not between 0 and 1");
        }
        return fraction;
    }

    private @Nullable Object discretePercentile(List<Entry> entries) {
        int index = (int) Math.ceil(fraction(entries) * entries.size()) - 1;
        return entries.get(Math.max(0, index)).keys[0];
    }

    /** Computes a percentile by linear interpolation between the two nearest values. */
    private Object continuousPercentile(List<Entry> entries) {
        double rank = fraction(entries) * (entries.size() - 1);
        double low = keyNumber(entries.get((int) Math.floor(rank)));
        double high = keyNumber(entries.get((int) Math.ceil(rank)));
        double value = low + (high - low) * (rank - Math.floor(rank));
        return NumericResult.of(value, call.type());
    }

    private static double keyNumber(Entry entry) {
        Object key = entry.keys[0];
        return key instanceof BigDecimal decimal
                ? decimal.doubleValue()
                : key instanceof Number number ? number.doubleValue() : Double.NaN;
    }
}
