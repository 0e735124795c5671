package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** A builder that assembles batches one row at a time. Not thread-safe. */
public final class BatchBuilder {
    private final List<SqlType> types;
    private final int capacity;
    private ColumnVector[] columns;
    private int size;

    public BatchBuilder(List<SqlType> types, int capacity) {
        this.types = types;
        this.capacity = capacity;
        this.columns = newColumns();
    }

    private ColumnVector[] newColumns() {
        return types.stream()
                .map(type -> ColumnVector.of(type.representation(), capacity))
                .toArray(ColumnVector[]::new);
    }

    public boolean isFull() {
        return size == capacity;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Adds a row of boxed values. */
    public void add(@Nullable Object[] row) {
        for (int i = 0; i < columns.length; i++) {
            columns[i].set(size, row[i]);
        }
        size++;
    }

    /** Copies a row of another batch into the current row, starting at {@code firstColumn}. */
    public void copyColumns(int firstColumn, Batch batch, int position) {
        for (int i = 0; i < batch.columnCount(); i++) {
            columns[firstColumn + i].copy(size, batch.column(i), position);
        }
    }

    /** Sets a column of the current row. Call {@link #endRow} when all columns are set. */
    public void set(int column, @Nullable Object value) {
        columns[column].set(size, value);
    }

    public void endRow() {
        size++;
    }

    /** Returns the rows added so far and resets the builder. */
    public Batch build() {
        Batch batch = Batch.of(columns, size);
        columns = newColumns();
        size = 0;
        return batch;
    }
}
