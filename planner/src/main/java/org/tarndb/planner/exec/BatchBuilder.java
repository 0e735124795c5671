package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.type.SqlType;

/**
 * A growable buffer of rows in column vectors, which tracks its heap size. A row's number is its vector position. Not
 * thread-safe.
 *
 * <p>Decimals that are copied from a {@link DecimalVector} stay unboxed while all of them have its scale. A caller that
 * writes to the vectors itself must therefore not copy rows into the same batch.
 */
public final class BatchBuilder {
    private static final int INITIAL_ROWS = 8;
    /** The size of a vector element and its null flag, with an allowance for unused capacity. */
    private static final int ELEMENT_BYTES = 16;

    private final List<SqlType> types;
    /** Null until it is needed, because the last batch is followed by none. */
    private ColumnVector @Nullable [] vectors;

    private int capacity = INITIAL_ROWS;
    private int size;
    private long bytes;

    public BatchBuilder(List<SqlType> types) {
        this.types = types;
    }

    /** Returns the types followed by BIGINT, for rows that carry a hash code or a row or group number. */
    public static List<SqlType> withNumber(List<SqlType> types) {
        List<SqlType> all = new ArrayList<>(types);
        all.add(SqlType.BIGINT);
        return all;
    }
    /** Returns whether the rows have reached the count or the size of a batch that operators exchange. */
    public boolean isFull() {
        return size >= Batch.CAPACITY || bytes >= Batch.MAX_BYTES;
    }

    public boolean isEmpty() {
        return size == 0;
    }
    /** Returns the number of complete rows, which is also the position of the current row. */
    public int size() {
        return size;
    }
    /** Returns the estimated heap size of the rows. */
    public long bytes() {
        return bytes;
    }
    /** Returns the vectors, which are replaced when the buffer grows. */
    public ColumnVector[] columns() {
        if (vectors == null) {
            vectors = new ColumnVector[types.size()];
            for (int i = 0; i < vectors.length; i++) {
                vectors[i] = ColumnVector.of(types.get(i).representation(), capacity);
            }
        }
        return vectors;
    }
    /** Adds a row of boxed values. */
    public void add(@Nullable Object[] row) {
        ColumnVector[] columns = columns();
        for (int i = 0; i < columns.length; i++) {
            (row[i] != null && columns[i] instanceof DecimalVector ? box(i) : columns[i]).set(size, row[i]);
        }
        endRow();
    }
    /** Adds a copy of a row. */
    public void add(ColumnVector[] source, int position) {
        for (int i = 0; i < source.length; i++) {
            if (source[i].isNull(position)) {
                columns()[i].setNull(size);
            } else {
                vectorFor(i, source[i]).copy(size, source[i], position);
            }
        }
        endRow();
    }

    /**
     * Adds copies of the rows of a batch from {@code from} on, until they have reached a size.
     *
     * @return the number of added rows, at least 1
     */
    public int addAll(Batch batch, int from, long maxBytes) {
        long rowBytes = (long) ELEMENT_BYTES * types.size();
        int count = (int) Math.max(1, Math.min(batch.size() - from, maxBytes / Math.max(1, rowBytes)));
        int[] boxed = new int[types.size()];
        int boxedCount = 0;
        for (int i = 0; i < boxed.length; i++) {
            boxed[boxedCount] = i;
            boxedCount += vectorFor(i, batch.column(i)) instanceof ObjectVector ? 1 : 0;
        }
        long added = boxedCount == 0 ? count * rowBytes : 0;
        for (int row = 0; boxedCount > 0 && row < count; row++) {
            added += rowBytes;
            for (int i = 0; i < boxedCount; i++) {
                Object value = batch.column(boxed[i]).get(batch.position(from + row));
                added += value == null ? 0 : types.get(boxed[i]).heapBytes(value);
            }
            count = added >= maxBytes ? row + 1 : count;
        }
        if (size + count >= capacity) {
            grow(size + count);
        }
        ColumnVector[] columns = columns();
        for (int i = 0; i < columns.length; i++) {
            columns[i].copyRows(size, batch.column(i), batch, from, count);
        }
        size += count;
        bytes += added;
        return count;
    }

    /** Returns the vector of a column in a form that can hold the values of another. */
    private ColumnVector vectorFor(int column, ColumnVector source) {
        ColumnVector[] columns = columns();
        if (columns[column] instanceof DecimalVector stored) {
            return source instanceof DecimalVector other && other.scale() == stored.scale() ? stored : box(column);
        }
        if (size == 0 && source instanceof DecimalVector decimals) {
            columns[column] = new DecimalVector(capacity, decimals.scale());
        }
        return columns[column];
    }

    private ColumnVector box(int column) {
        ColumnVector[] columns = columns();
        ColumnVector boxed = new ObjectVector(capacity);
        for (int row = 0; row < size; row++) {
            Object value = columns[column].get(row);
            boxed.set(row, value);
            bytes += value == null ? 0 : types.get(column).heapBytes(value);
        }
        columns[column] = boxed;
        return boxed;
    }

    /** Sets a column of the current row. Call {@link #endRow} when all columns are set. */
    public void set(int column, @Nullable Object value) {
        columns()[column].set(size, value);
    }

    public void endRow() {
        ColumnVector[] columns = columns();
        for (int i = 0; i < columns.length; i++) {
            Object value = columns[i] instanceof ObjectVector objects ? objects.values()[size] : null;
            bytes += ELEMENT_BYTES + (value == null ? 0 : types.get(i).heapBytes(value));
        }
        if (++size == capacity) {
            grow(size);
        }
    }

    private void grow(int rows) {
        ColumnVector[] columns = columns();
        capacity = Math.addExact(rows, size / 2 + INITIAL_ROWS);
        vectors = new ColumnVector[columns.length];
        for (int i = 0; i < columns.length; i++) {
            vectors[i] = columns[i].grow(capacity);
        }
    }

    /** Returns the rows added so far, without copying them. Later additions do not affect the batch. */
    public Batch view() {
        return Batch.of(columns(), size);
    }
    /** Returns the rows added so far and resets the builder. */
    public Batch build() {
        Batch batch = view();
        clear();
        return batch;
    }
    /** Calls {@link #build}, or returns null if there are no rows. */
    public @Nullable Batch buildOrNull() {
        return isEmpty() ? null : build();
    }

    public void clear() {
        if (size > 0) {
            capacity = size == Batch.CAPACITY ? size + 1 : INITIAL_ROWS;
            vectors = null;
            size = 0;
            bytes = 0;
        }
    }
}
