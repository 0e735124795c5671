package org.tarndb.planner.vector;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/**
 * A group of rows stored as column vectors.
 *
 * <p>A <em>position</em> is an index into the vectors. An optional <em>selection</em> lists, in ascending order, the
 * positions that hold the batch's rows, so a filter need not copy values. Operators do not reuse the vectors of a batch.
 */
public final class Batch {
    /** The target number of positions per batch. */
    public static final int CAPACITY = 1024;
    /** The estimated heap size at which a batch of wide rows ends early. */
    public static final int MAX_BYTES =
            (int) Math.min(1 << 20, Runtime.getRuntime().maxMemory() / 512);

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

    /**
     * Returns a view in which placeholders for unused columns have become NULLs of the types that a plan declares.
     * Operators such as sorts copy every column according to its declared type.
     */
    public Batch asDeclared(List<SqlType> actual, List<SqlType> declared) {
        ColumnVector[] converted = columns.clone();
        for (int i = 0; i < declared.size(); i++) {
            if (!actual.get(i).equals(declared.get(i))) {
                converted[i] = ColumnVector.constant(declared.get(i).representation(), null, positions);
            }
        }
        return withColumns(converted);
    }

    /** Returns a view that selects the first {@code count} positions in an ascending array. */
    public Batch select(int[] selection, int count) {
        return new Batch(columns, positions, selection, count);
    }

    /** Returns a view of {@code count} consecutive rows. */
    public Batch slice(int from, int count) {
        if (from == 0) {
            return new Batch(columns, count == 0 ? 0 : position(count - 1) + 1, selection, count);
        }
        int[] kept = new int[count];
        for (int i = 0; i < count; i++) {
            kept[i] = position(from + i);
        }
        return select(kept, count);
    }
    /** Returns one row as a batch of one position, so that the vectors computed from it are small. */
    public Batch copyRow(int row) {
        if (positions == 1) {
            return this;
        }
        Batch copy = of(new ColumnVector[columns.length], 1);
        int[] source = {position(row)};
        Arrays.setAll(copy.columns, column -> columns[column].gather(source, copy));
        return copy;
    }

    /** Returns a view of the rows whose positions pass a test, which is called once per row, in order. */
    public Batch filter(IntPredicate test) {
        int[] kept = new int[size];
        int count = 0;
        for (int row = 0; row < size; row++) {
            int position = position(row);
            if (test.test(position)) {
                kept[count++] = position;
            }
        }
        return select(kept, count);
    }
    /** Returns a view of the listed columns. */
    public Batch project(int[] indexes) {
        ColumnVector[] kept = new ColumnVector[indexes.length];
        for (int i = 0; i < kept.length; i++) {
            kept[i] = columns[indexes[i]];
        }
        return withColumns(kept);
    }
    /** Returns a view with one more column at the end. */
    public Batch withColumn(ColumnVector last) {
        ColumnVector[] all = Arrays.copyOf(columns, columns.length + 1);
        all[columns.length] = last;
        return withColumns(all);
    }
    /** Returns a view without one column. */
    public Batch withoutColumn(int index) {
        ColumnVector[] kept = Arrays.copyOf(columns, columns.length - 1);
        System.arraycopy(columns, index + 1, kept, index, kept.length - index);
        return withColumns(kept);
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

    /** Returns the positions of the selected rows, or null if each row is at its own index. Must not be modified. */
    public int @Nullable [] selection() {
        return selection;
    }

    /** Returns the number of selected rows before a position, of which there must be at least {@code min}. */
    public int countBefore(int position, int min) {
        if (selection == null) {
            return Math.min(position, size);
        }
        int found = Arrays.binarySearch(selection, min, size, position);
        return found < 0 ? ~found : found;
    }

    /**
     * Returns for each selected position the first one that has the same values in some columns, so that work on those
     * values need not be repeated. Returns null unless the {@linkplain ObjectVector#setCodes codes} of the columns show
     * that most rows are duplicates.
     */
    public int @Nullable [] firstEqualPositions(int[] indexes) {
        int combinations = 1;
        for (int index : indexes) {
            combinations *=
                    columns[index] instanceof ObjectVector vector && vector.codes != null ? vector.codes.count() : 0;
            if (combinations == 0 || combinations > size / 2) {
                return null;
            }
        }
        int[] result = new int[positions];
        for (int index : indexes) {
            ObjectVector.Codes codes = Objects.requireNonNull(((ObjectVector) columns[index]).codes);
            for (int position = 0; position < positions; position++) {
                result[position] = result[position] * codes.count() + codes.values()[position];
            }
        }
        int[] firsts = new int[combinations];
        for (int row = size - 1; row >= 0; row--) {
            firsts[result[position(row)]] = position(row);
        }
        for (int row = 0; row < size; row++) {
            result[position(row)] = firsts[result[position(row)]];
        }
        return result;
    }

    /** Returns a view of the rows that are their own {@linkplain #firstEqualPositions first equal} ones. */
    public Batch firstRows(int[] firsts) {
        int[] kept = new int[size];
        int count = 0;
        for (int row = 0; row < size; row++) {
            int position = position(row);
            if (firsts[position] == position) {
                kept[count++] = position;
            }
        }
        return select(kept, count);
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
