package org.tarndb.planner.exec.window;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.exec.sort.RowComparator;
import org.tarndb.planner.vector.ColumnVector;

/** The sorted rows of one window partition, numbered from 0. Rows with equal sort keys form a peer group. */
final class WindowPartition {
    private final RowBuffer rows;
    private final int[] sorted;
    private final int from;
    private final int size;
    /** The peer group number of each row. */
    private final int[] groupOf;
    /** The first row of each peer group, followed by the partition size. */
    private final int[] groupStarts;

    /** Creates the partition for the entries of {@code sorted} between {@code from} (inclusive) and {@code to}. */
    WindowPartition(RowBuffer rows, int[] sorted, int from, int to, RowComparator order) {
        this.rows = rows;
        this.sorted = sorted;
        this.from = from;
        this.size = to - from;
        this.groupOf = new int[size];
        int groups = 0;
        for (int row = 1; row < size; row++) {
            if (order.compare(rows, bufferRow(row - 1), bufferRow(row)) != 0) {
                groups++;
            }
            groupOf[row] = groups;
        }
        this.groupStarts = new int[groups + 2];
        for (int row = size - 1; row >= 0; row--) {
            groupStarts[groupOf[row]] = row;
        }
        groupStarts[groups + 1] = size;
    }

    int size() {
        return size;
    }

    /** Converts a row number within the partition to an index into the whole sorted input. */
    int sortedIndex(int row) {
        return from + row;
    }

    int bufferRow(int row) {
        return sorted[from + row];
    }

    ColumnVector vector(int row, int column) {
        return rows.vector(bufferRow(row), column);
    }

    int position(int row) {
        return RowBuffer.position(bufferRow(row));
    }

    @Nullable
    Object value(int row, int column) {
        return vector(row, column).get(position(row));
    }

    boolean isNull(int row, int column) {
        return vector(row, column).isNull(position(row));
    }

    int group(int row) {
        return groupOf[row];
    }

    int groups() {
        return groupStarts.length - 1;
    }

    /** Returns the first row of a peer group, or the partition size if {@code group} equals the group count. */
    int groupStart(int group) {
        return groupStarts[group];
    }

    int groupEnd(int group) {
        return groupStarts[group + 1];
    }
}
