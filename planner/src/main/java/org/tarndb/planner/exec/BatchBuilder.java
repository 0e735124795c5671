package org.tarndb.planner.exec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.ObjectVector;
import org.tarndb.storage.type.SqlType;

/**
 * A growable buffer of rows in column vectors, which tracks its heap size. A row's number is its vector position. Not
 * thread-safe.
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
            columns[i].set(size, row[i]);
        }
        endRow();
    }
    /** Adds a copy of a row. */
    public void add(ColumnVector[] source, int position) {
        copyColumns(0, source, position);
        endRow();
    }
    /** Copies values into the current row, starting at {@code firstColumn}. */
    public void copyColumns(int firstColumn, ColumnVector[] source, int position) {
        ColumnVector[] columns = columns();
        for (int i = 0; i < source.length; i++) {
            columns[firstColumn + i].copy(size, source[i], position);
        }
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
            capacity = Math.addExact(capacity, capacity / 2 + INITIAL_ROWS);
            vectors = new ColumnVector[columns.length];
            for (int i = 0; i < columns.length; i++) {
                vectors[i] = columns[i].grow(capacity);
            }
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
