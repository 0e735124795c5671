package org.tarndb.planner.exec.sort;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.DecimalVector;
import org.tarndb.planner.vector.DoubleVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/** A comparator of rows by a list of sort keys. */
public final class RowComparator {
    private final SortKey[] keys;
    private final ComparisonType[] commonTypes;

    public RowComparator(List<SortKey> keys, List<SqlType> types) {
        this.keys = keys.toArray(new SortKey[0]);
        this.commonTypes = new ComparisonType[keys.size()];
        for (int i = 0; i < commonTypes.length; i++) {
            SqlType type = types.get(keys.get(i).column());
            commonTypes[i] = ComparisonType.of(type, type);
        }
    }

    public int compare(ColumnVector[] a, int positionA, ColumnVector[] b, int positionB) {
        for (int i = 0; i < keys.length; i++) {
            int column = keys[i].column();
            int order = compare(i, a[column], positionA, b[column], positionB);
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private int compare(int key, ColumnVector a, int positionA, ColumnVector b, int positionB) {
        boolean nullA = a.isNull(positionA);
        boolean nullB = b.isNull(positionB);
        if (nullA || nullB) {
            return nullA && nullB ? 0 : nullA == keys[key].nullsFirst() ? -1 : 1;
        }
        return keys[key].descending()
                ? compareValues(key, b, positionB, a, positionA)
                : compareValues(key, a, positionA, b, positionB);
    }

    private int compareValues(int key, ColumnVector a, int positionA, ColumnVector b, int positionB) {
        if (a instanceof LongVector x) {
            return Long.compare(x.values()[positionA], ((LongVector) b).values()[positionB]);
        }
        if (a instanceof DoubleVector x) {
            return Numbers.compareDoubles(x.values()[positionA], ((DoubleVector) b).values()[positionB]);
        }
        if (a instanceof DecimalVector x && b instanceof DecimalVector y && x.scale() == y.scale()) {
            return Long.compare(x.values()[positionA], y.values()[positionB]);
        }
        return commonTypes[key].compare(
                Objects.requireNonNull(a.get(positionA)), Objects.requireNonNull(b.get(positionB)));
    }
    /** Returns the rows whose first key does not sort after that of {@code last}, which is a row at position 0. */
    Batch selectUpTo(Batch rows, ColumnVector firstKey, ColumnVector[] last) {
        ColumnVector bound = last[keys[0].column()];
        int[] selection = new int[rows.size()];
        int count = 0;
        for (int row = 0; row < rows.size(); row++) {
            int position = rows.position(row);
            if (compare(0, firstKey, position, bound, 0) <= 0) {
                selection[count++] = position;
            }
        }
        return rows.select(selection, count);
    }
    /** Copies a row to position 0 of new vectors, so that it can be compared with the rows of later batches. */
    public static ColumnVector[] copy(ColumnVector[] columns, int position) {
        ColumnVector[] row = new ColumnVector[columns.length];
        Arrays.setAll(row, i -> ColumnVector.constant(columns[i].representation(), columns[i].get(position), 1));
        return row;
    }
}
