package org.tarndb.planner.vector;

import org.jspecify.annotations.Nullable;

/**
 * A group of rows stored as column vectors.
 *
 * <p>A <em>position</em> is an index into the vectors. An optional <em>selection</em> lists, in ascending order, the
 * positions that hold the batch's rows, so a filter need not copy values. A batch is valid until the next call to the
 * operator that returned it.
 */
public final class Batch {
    /** The target number of positions per batch. */
    public static final int CAPACITY = 1024;

    private final ColumnVector[] columns;
    private final int positions;
    private final int @Nullable [] selection;
    private final int size;

    private Batch(ColumnVector[] columns, int positions, int @Nullable [] selection, int size) {
        this.columns = columns;
        this.positions = positions;
        this.selection = selection;
        this.size = size;
    }

    /** Creates a batch in which every position is selected. */
    public static Batch of(ColumnVector[] columns, int positions) {
        return new Batch(columns, positions, null, positions);
    }

    /** Returns a batch with the same selection and different columns. */
    public Batch withColumns(ColumnVector[] others) {
        return new Batch(others, positions, selection, size);
    }

    /** Returns a view that selects the first {@code count} positions in an ascending array. */
    public Batch select(int[] selection, int count) {
        return new Batch(columns, positions, selection, count);
    }

    public ColumnVector column(int index) {
        return columns[index];
    }

    /** Returns the column array, which the caller must not modify. */
    public ColumnVector[] columns() {
        return columns;
    }

    public int columnCount() {
        return columns.length;
    }

    /** Returns the number of positions, selected or not. Result vectors for this batch need this capacity. */
    public int positions() {
        return positions;
    }

    /** Returns the number of selected rows. */
    public int size() {
        return size;
    }

    /** Returns the vector position of a selected row. */
    public int position(int row) {
        return selection == null ? row : selection[row];
    }

    /** Returns the boxed values of a selected row. */
    public @Nullable Object[] row(int row) {
        int position = position(row);
        @Nullable Object[] values = new @Nullable Object[columns.length];
        for (int i = 0; i < columns.length; i++) {
            values[i] = columns[i].get(position);
        }
        return values;
    }
}
