package org.tarndb.planner.exec.sort;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.HeapSize;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * A node that combines ORDER BY and LIMIT, using a bounded heap instead of a full sort where possible.
 *
 * @param offset see {@link Limit}
 * @param fetch see {@link Limit}
 * @param withTies whether to also return rows that tie with the last row
 */
public record TopN(
        Plan input,
        List<SortKey> keys,
        @Nullable CompiledExpr offset,
        CompiledExpr fetch,
        boolean withTies,
        double estimatedRows)
        implements Plan {
    /** Larger limits use a full sort. */
    private static final int MAX_HEAP_ROWS = 100_000;

    public TopN {
        keys = List.copyOf(keys);
    }

    public static TopN of(
            Plan input, List<SortKey> keys, @Nullable Expr offset, Expr fetch, boolean withTies, double estimatedRows) {
        return new TopN(
                input,
                keys,
                offset == null ? null : ExprCompiler.compile(offset),
                ExprCompiler.compile(fetch),
                withTies,
                estimatedRows);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    @Override
    public List<SqlType> outputTypes() {
        return input.outputTypes();
    }

    @Override
    public String describe() {
        return "TopN " + fetch + (offset == null ? "" : " offset " + offset) + (withTies ? " with ties" : "") + " by "
                + keys;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        long skipped = Limit.evaluateOffset(offset, context);
        long fetched = Limit.evaluateFetch(fetch, context);
        if (withTies || Limit.saturatedAdd(skipped, fetched) > MAX_HEAP_ROWS) {
            Sort.SortOperator sorted = new Sort.SortOperator(input.open(context), input.outputTypes(), keys, context);
            return withTies
                    ? new TiesOperator(sorted, input.outputTypes(), keys, skipped, fetched)
                    : new Limit.LimitOperator(sorted, skipped, fetched);
        }
        Operator rows = input.open(context);
        try {
            return new TopNOperator(rows, input.outputTypes(), keys, (int) skipped, (int) fetched, context);
        } catch (RuntimeException e) {
            rows.close();
            throw e;
        }
    }

    /**
     * An operator that keeps the first N rows in a max-heap. A new row reuses the slot of the row that it evicts, so memory
     * use does not grow with the input.
     */
    private static final class TopNOperator implements Operator {
        private static final String NAME = "TopN";

        /** Bytes per vector element, including the null flag. */
        private static final int VALUE_BYTES = 9;

        /** Bytes per row for the heap entry, arrival number and object size. */
        private static final int ROW_BYTES = Integer.BYTES + 2 * Long.BYTES;

        private final Operator input;
        private final List<SqlType> types;
        private final RowComparator order;
        private final int offset;
        private final int capacity;
        private final ExecutionContext context;
        private final ColumnVector[] heapRows;
        /** The input sequence number of the row in each slot. It breaks ties to keep the sort stable. */
        private final long[] arrivals;

        /** The estimated size of the object values in each slot. */
        private final long[] objectBytes;

        private final int[] heap;
        private long reservedBytes;
        private int size;
        private long nextArrival;
        private boolean done;

        TopNOperator(
                Operator input,
                List<SqlType> types,
                List<SortKey> keys,
                int offset,
                int fetch,
                ExecutionContext context) {
            this.input = input;
            this.types = types;
            this.order = new RowComparator(keys, types);
            this.offset = offset;
            this.capacity = fetch == 0 ? 0 : offset + fetch;
            this.context = context;
            reserve((long) capacity * (VALUE_BYTES * types.size() + ROW_BYTES));
            this.heapRows = types.stream()
                    .map(type -> ColumnVector.of(type.representation(), capacity))
                    .toArray(ColumnVector[]::new);
            this.arrivals = new long[capacity];
            this.objectBytes = new long[capacity];
            this.heap = new int[capacity];
        }

        @Override
        public @Nullable Batch next() {
            if (done || capacity == 0) {
                return null;
            }
            done = true;
            Batch batch;
            while ((batch = input.next()) != null) {
                context.cancellation().throwIfCancelled();
                for (int row = 0; row < batch.size(); row++) {
                    offer(batch, batch.position(row));
                }
            }
            return result();
        }

        private @Nullable Batch result() {
            Integer[] slots = new Integer[size];
            Arrays.setAll(slots, i -> heap[i]);
            Arrays.sort(slots, this::compareSlots);
            int count = size - Math.min(offset, size);
            if (count == 0) {
                return null;
            }
            ColumnVector[] columns = new ColumnVector[heapRows.length];
            for (int c = 0; c < columns.length; c++) {
                columns[c] = ColumnVector.of(types.get(c).representation(), count);
                for (int i = 0; i < count; i++) {
                    columns[c].copy(i, heapRows[c], slots[offset + i]);
                }
            }
            return Batch.of(columns, count);
        }

        private void offer(Batch batch, int position) {
            if (size < capacity) {
                store(size, batch, position);
                heap[size] = size;
                siftUp(size++);
            } else if (comesBeforeLast(batch, position)) {
                store(heap[0], batch, position);
                siftDown();
            }
        }

        /** Returns whether a row sorts strictly before the top of the heap. On a tie, the earlier row stays. */
        private boolean comesBeforeLast(Batch batch, int position) {
            for (int key = 0; key < order.keyCount(); key++) {
                int column = order.column(key);
                int comparison = order.compare(key, batch.column(column), position, heapRows[column], heap[0]);
                if (comparison != 0) {
                    return comparison < 0;
                }
            }
            return false;
        }

        private void store(int slot, Batch batch, int position) {
            long bytes = 0;
            for (int c = 0; c < heapRows.length; c++) {
                heapRows[c].replace(slot, batch.column(c), position);
                if (heapRows[c].representation() == Representation.OBJECT) {
                    bytes += HeapSize.of(types.get(c), heapRows[c].get(slot));
                }
            }
            reserve(bytes - objectBytes[slot]);
            objectBytes[slot] = bytes;
            arrivals[slot] = nextArrival++;
        }

        /** Reserves memory, or releases it if {@code bytes} is negative. */
        private void reserve(long bytes) {
            context.memory().reserve(bytes, NAME);
            reservedBytes += bytes;
        }

        private int compareSlots(int a, int b) {
            for (int key = 0; key < order.keyCount(); key++) {
                ColumnVector column = heapRows[order.column(key)];
                int comparison = order.compare(key, column, a, column, b);
                if (comparison != 0) {
                    return comparison;
                }
            }
            return Long.compare(arrivals[a], arrivals[b]);
        }

        private void siftUp(int from) {
            int node = from;
            while (node > 0 && compareSlots(heap[node], heap[(node - 1) / 2]) > 0) {
                swap(node, (node - 1) / 2);
                node = (node - 1) / 2;
            }
        }

        private void siftDown() {
            int node = 0;
            while (true) {
                int largest = node;
                for (int child = 2 * node + 1; child <= 2 * node + 2 && child < size; child++) {
                    if (compareSlots(heap[child], heap[largest]) > 0) {
                        largest = child;
                    }
                }
                if (largest == node) {
                    return;
                }
                swap(node, largest);
                node = largest;
            }
        }

        private void swap(int a, int b) {
            int slot = heap[a];
            heap[a] = heap[b];
            heap[b] = slot;
        }

        @Override
        public void close() {
            input.close();
            context.memory().release(reservedBytes);
            reservedBytes = 0;
        }
    }

    /** The operator for FETCH ... WITH TIES. Its input must be sorted. */
    private static final class TiesOperator implements Operator {
        private final Operator input;
        private final List<SqlType> types;
        private final RowComparator order;
        private long toSkip;
        private long remaining;
        private @Nullable Batch last;
        private boolean done;

        TiesOperator(Operator input, List<SqlType> types, List<SortKey> keys, long offset, long fetch) {
            this.input = input;
            this.types = types;
            this.order = new RowComparator(keys, types);
            this.toSkip = offset;
            this.remaining = fetch;
            this.done = fetch == 0;
        }

        @Override
        public @Nullable Batch next() {
            while (!done) {
                Batch batch = input.next();
                if (batch == null) {
                    return null;
                }
                Batch kept = keep(batch);
                if (kept.size() > 0) {
                    return kept;
                }
            }
            return null;
        }

        private Batch keep(Batch batch) {
            int[] selection = new int[batch.size()];
            int count = 0;
            for (int row = 0; row < batch.size() && !done; row++) {
                int position = batch.position(row);
                if (toSkip > 0) {
                    toSkip--;
                } else if (remaining > 0) {
                    selection[count++] = position;
                    if (--remaining == 0) {
                        last = copy(batch, position);
                    }
                } else if (equalsLast(batch, position)) {
                    selection[count++] = position;
                } else {
                    done = true;
                }
            }
            return batch.select(selection, count);
        }

        private Batch copy(Batch batch, int position) {
            BatchBuilder builder = new BatchBuilder(types, 1);
            builder.copyColumns(0, batch, position);
            builder.endRow();
            return builder.build();
        }

        private boolean equalsLast(Batch batch, int position) {
            for (int key = 0; last != null && key < order.keyCount(); key++) {
                int column = order.column(key);
                if (order.compare(key, last.column(column), 0, batch.column(column), position) != 0) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public void close() {
            input.close();
        }
    }
}
