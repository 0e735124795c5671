package org.tarndb.planner.exec.sort;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.RowCodec;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortOptions;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.Reservation;

/**
 * A stable sort of any number of rows. It keeps them in vectors while they fit in memory, and otherwise encodes them
 * for an {@link EntrySorter}. Add all rows before reading the first batch. Not thread-safe.
 */
public final class ExternalSort implements Operator {
    private static final KeyPart ROW_NUMBER = new KeyPart(SqlType.BIGINT, false, false, false);
    /** The minimum number of rows that a top-N sort discards at a time. */
    private static final int MIN_DISCARDED_ROWS = 64;

    private final List<SqlType> types;
    private final List<SortKey> keys;
    private final RowComparator order;
    private final long limit;
    private final ExecutionContext context;
    private final Reservation memory;
    private final BatchBuilder rows;
    /** The last of the best {@code limit} rows so far. Workers read it through the filter. */
    private volatile ColumnVector @Nullable [] threshold;

    private @Nullable EncodedRows encoded;
    private int @Nullable [] sorted;
    private int emitted;

    public ExternalSort(List<SqlType> types, List<SortKey> keys, ExecutionContext context) {
        this(types, keys, Long.MAX_VALUE, context);
    }
    /** Creates a sort that may omit any row after the first {@code limit}. */
    ExternalSort(List<SqlType> types, List<SortKey> keys, long limit, ExecutionContext context) {
        this.types = types;
        this.keys = keys;
        this.order = new RowComparator(keys, types);
        this.limit = limit;
        this.context = context;
        this.memory = context.memory().newReservation();
        this.rows = new BatchBuilder(types);
    }
    /** Returns an operator that sorts an input when it is first read. It owns the input and this sort. */
    public Operator sort(Operator input) {
        if (limit < Long.MAX_VALUE && !keys.isEmpty()) {
            input.offerFilter(keys.get(0).column(), (batch, column) -> {
                ColumnVector[] last = threshold;
                return last == null ? batch : order.selectUpTo(batch, column, last);
            });
        }
        BatchCursor remaining = new BatchCursor(input);
        return Operator.of(
                () -> {
                    if (remaining.hasRow()) {
                        for (Batch batch; (batch = remaining.next()) != null; ) {
                            addAll(batch);
                        }
                        input.close();
                    }
                    return next();
                },
                () -> {
                    input.close();
                    close();
                });
    }

    public void addAll(Batch batch) {
        int row = 0;
        while (row < batch.size() && limit == Long.MAX_VALUE && encoded == null) {
            context.cancellation().throwIfCancelled();
            row += rows.addAll(batch, row, memory.stepBytes());
            afterAdding();
        }
        for (; row < batch.size(); row++) {
            if (row % Batch.CAPACITY == 0) {
                context.cancellation().throwIfCancelled();
            }
            add(batch.columns(), batch.position(row));
        }
    }

    public void add(ColumnVector[] columns, int position) {
        ColumnVector[] last = threshold;
        if (last != null && order.compare(columns, position, last, 0) >= 0) {
            return;
        }
        if (encoded != null) {
            encoded.add(columns, position);
            return;
        }
        rows.add(columns, position);
        afterAdding();
    }

    private void afterAdding() {
        updateMemory();
        long surplus = rows.size() - limit;
        if (surplus >= Math.max(limit, MIN_DISCARDED_ROWS) || (memory.isExhausted() && surplus > limit / 4)) {
            discardSurplus();
        } else if (memory.isExhausted()) {
            encoded = new EncodedRows();
            threshold = null;
            addAll(rows.build());
        }
    }

    private void updateMemory() {
        memory.resize(rows.bytes() + RowSorter.BYTES_PER_ROW * rows.size());
    }

    private void discardSurplus() {
        int[] best = sortInMemory();
        ColumnVector[] all = rows.build().columns();
        for (int i = 0; i < limit; i++) {
            rows.add(all, best[i]);
        }
        threshold = RowComparator.copy(rows.columns(), rows.size() - 1);
        updateMemory();
    }

    private int[] sortInMemory() {
        return rows.size() < 2 ? new int[rows.size()] : new RowSorter(rows.view(), order, keys, types, context).sort();
    }

    @Override
    public @Nullable Batch next() {
        context.cancellation().throwIfCancelled();
        if (encoded != null) {
            return encoded.next();
        }
        if (sorted == null) {
            sorted = sortInMemory();
        }
        int count = Math.min(Batch.CAPACITY, sorted.length - emitted);
        if (count == 0) {
            return null;
        }
        int[] sources = Arrays.copyOfRange(sorted, emitted, emitted + count);
        emitted += count;
        ColumnVector[] columns = new ColumnVector[types.size()];
        Batch batch = Batch.of(columns, count);
        for (int i = 0; i < columns.length; i++) {
            columns[i] = rows.columns()[i].gather(sources, batch);
        }
        return batch;
    }
    /** Releases all rows and files. The sort can then be used again. */
    @Override
    public void close() {
        if (encoded != null) {
            encoded.sorter.close();
            encoded = null;
        }
        rows.clear();
        threshold = null;
        sorted = null;
        emitted = 0;
        memory.release();
    }
    /** Rows as sorter entries, which take over the memory that the vectors had. */
    private final class EncodedRows {
        private final RowCodec codec = new RowCodec(types);
        private final KeyWriter key = new KeyWriter();
        private final List<KeyPart> parts = keys.stream()
                .map(part -> codec.keyPart(part.column(), part.descending(), part.nullsFirst()))
                .toList();
        private final EntrySorter sorter = new EntrySorter(
                new SortOptions(
                        memory.bytes(),
                        context.memory().files(),
                        context.cancellation()::throwIfCancelled,
                        bytes -> {}),
                Long.MAX_VALUE,
                true);
        private long count;
        private @Nullable SortedEntries entries;

        void add(ColumnVector[] columns, int position) {
            key.reset();
            for (int i = 0; i < parts.size(); i++) {
                int column = keys.get(i).column();
                codec.writeKey(key, parts.get(i), column, columns[column].get(position));
            }
            key.putValue(ROW_NUMBER, count++);
            sorter.add(key.buffer(), 0, key.length(), codec.encode(columns, position, 1));
        }

        @Nullable
        Batch next() {
            if (entries == null) {
                entries = sorter.sort();
                memory.resize(sorter.resultBytes());
            }
            while (!rows.isFull() && rows.bytes() < context.memory().operatorLimitBytes() && entries.next()) {
                codec.decode(Objects.requireNonNull(entries.value()), 1, rows);
            }
            return rows.buildOrNull();
        }
    }
}
