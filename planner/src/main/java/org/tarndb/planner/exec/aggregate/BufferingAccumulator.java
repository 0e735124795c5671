package org.tarndb.planner.exec.aggregate;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.RowSpool;
import org.tarndb.planner.exec.sort.ExternalSort;
import org.tarndb.planner.exec.sort.RowComparator;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** An accumulator that needs all rows of a group in order. The rows of all groups go through one external sort. */
abstract class BufferingAccumulator extends Accumulator {
    final AggregateCall call;
    final ExecutionContext context;
    /** The types of a buffered row, which holds the arguments followed by the sort keys. */
    final List<SqlType> types;

    private final ExternalSort sort;
    private final RowSpool groupRows;
    private final LongVector groupNumber = new LongVector(1);
    private BatchCursor sorted;

    BufferingAccumulator(AggregateCall call, List<SqlType> inputTypes, ExecutionContext context) {
        this.call = call;
        this.context = context;
        this.types =
                Arrays.stream(call.stateColumns()).mapToObj(inputTypes::get).toList();
        List<SortKey> order = new ArrayList<>();
        for (SortKey key : call.order()) {
            order.add(new SortKey(call.arguments().size() + order.size(), key.descending(), key.nullsFirst()));
        }
        // PostgreSQL implements DISTINCT by sorting, and applications rely on the resulting order.
        for (int i = 0; call.distinct() && i < call.arguments().size(); i++) {
            order.add(new SortKey(i, false, false));
        }
        order.add(0, new SortKey(types.size(), false, false));
        this.sort = new ExternalSort(BatchBuilder.withNumber(types), order, context);
        this.sorted = new BatchCursor(sort);
        this.groupRows = new RowSpool(types, context.memory(), 2);
    }
    /**
     * Computes the result from the sorted rows of a group, of which there may be none. The list may be on disk and must
     * not be copied.
     */
    abstract @Nullable Object result(List<@Nullable Object[]> rows);
    /** Returns whether a row does not count as input. */
    abstract boolean ignores(ColumnVector[] row, int position);

    @Override
    final void grow(int count) {}

    @Override
    public final void add(ColumnVector[] vectors, int position, int group) {
        if (!ignores(vectors, position)) {
            groupNumber.values()[0] = group;
            sort.add(
                    Batch.of(RowComparator.copy(vectors, position), 1)
                            .withColumn(groupNumber)
                            .columns(),
                    0);
        }
    }

    @Override
    final void addAll(Batch rows, ColumnVector[] arguments, int[] groups) {
        sort.addAll(GroupTable.withGroups(rows.withColumns(arguments), groups)
                .filter(position -> !ignores(arguments, position)));
    }

    @Override
    public final void writeResult(int group, ColumnVector destination, int position) {
        for (Batch batch; (batch = sorted.nextUpTo(group)) != null; ) {
            groupRows.addAll(batch);
        }
        destination.set(position, result(new GroupRows()));
        groupRows.clear();
    }

    @Override
    public final boolean isBuffering() {
        return true;
    }

    @Override
    public final boolean isMergeable() {
        return false;
    }

    @Override
    final void merge(int target, Accumulator other, int source) {
        throw TarnException.internal(call.function() + " cannot be merged");
    }
    /** Clears all groups, because they share one buffer. */
    @Override
    public final void clear(int group) {
        release();
        sorted = new BatchCursor(sort);
    }

    @Override
    public final void release() {
        sort.close();
        groupRows.close();
    }

    private final class GroupRows extends AbstractList<@Nullable Object[]> {
        @Override
        public @Nullable Object[] get(int index) {
            context.cancellation().throwIfCancelled();
            RowSpool.Page page = groupRows.page(index);
            return page.rows().row(page.position(index));
        }

        @Override
        public int size() {
            return Math.toIntExact(groupRows.size());
        }
    }
}
