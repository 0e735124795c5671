package org.tarndb.planner.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.HeapSize;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** An accumulator that keeps all rows of each group and sorts them before it computes the result. */
abstract class BufferingAccumulator extends Accumulator {
    private static final String NAME = "Aggregate";

    final AggregateCall call;
    final ExecutionContext context;

    /** The types of a buffered row, which holds the arguments followed by the sort keys. */
    final List<SqlType> types;

    private final List<SortKey> order = new ArrayList<>();
    private final List<List<@Nullable Object[]>> groups = new ArrayList<>();
    private long reservedBytes;
    private int comparisons;

    BufferingAccumulator(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        this.call = call;
        this.context = context;
        this.types =
                Arrays.stream(call.stateColumns()).mapToObj(inputTypes::get).toList();
        for (SortKey key : call.order()) {
            order.add(new SortKey(call.arguments().size() + order.size(), key.descending(), key.nullsFirst()));
        }
        // PostgreSQL implements DISTINCT by sorting, and applications rely on the resulting order.
        for (int i = 0; call.distinct() && i < call.arguments().size(); i++) {
            order.add(new SortKey(i, false, false));
        }
    }

    /** Computes the result from the sorted rows of a group, of which there may be none. */
    abstract @Nullable Object result(List<@Nullable Object[]> rows);

    @Override
    final void grow(int count) {
        while (groups.size() < count) {
            groups.add(new ArrayList<>(0));
        }
    }

    @Override
    public final void add(ColumnVector[] vectors, int position, int group) {
        @Nullable Object[] row = new @Nullable Object[vectors.length];
        for (int i = 0; i < row.length; i++) {
            row[i] = vectors[i].get(position);
        }
        long bytes = HeapSize.ofRow(types, row);
        context.memory().reserve(bytes, NAME);
        reservedBytes += bytes;
        groups.get(group).add(row);
    }

    @Override
    public final void writeResult(int group, ColumnVector destination, int position) {
        List<@Nullable Object[]> rows = groups.get(group);
        if (!order.isEmpty()) {
            rows.sort(this::compareRows);
        }
        destination.set(position, result(rows));
    }

    @Override
    public final void release() {
        context.memory().release(reservedBytes);
        reservedBytes = 0;
    }

    final int compareRows(@Nullable Object[] a, @Nullable Object[] b) {
        if (++comparisons % Batch.CAPACITY == 0) {
            context.cancellation().throwIfCancelled();
        }
        for (SortKey key : order) {
            int comparison = compare(key, types.get(key.column()), a[key.column()], b[key.column()]);
            if (comparison != 0) {
                return comparison;
            }
        }
        return 0;
    }

    static int compare(SortKey key, SqlType type, @Nullable Object a, @Nullable Object b) {
        if (a == null || b == null) {
            return Boolean.compare(a == null, b == null) * (key.nullsFirst() ? -1 : 1);
        }
        return key.descending() ? type.compare(b, a) : type.compare(a, b);
    }

    static List<@Nullable Object[]> withoutNulls(List<@Nullable Object[]> rows, int column) {
        List<@Nullable Object[]> kept = new ArrayList<>(rows);
        kept.removeIf(row -> row[column] == null);
        return kept;
    }
}
