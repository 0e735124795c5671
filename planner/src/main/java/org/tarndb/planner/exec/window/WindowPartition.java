package org.tarndb.planner.exec.window;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.RowBuffer;
import org.tarndb.planner.exec.sort.RowOrder;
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
    WindowPartition(RowBuffer rows, int[] sorted, int from, int to, RowOrder order) {
        this.rows = rows;
        this.sorted = sorted;
        this.from = from;
        this.size = to - from;
        this.groupOf = new int[size];
        int groups = 0;
        for (int place = 1; place < size; place++) {
            if (order.compare(rows, row(place - 1), row(place)) != 0) {
                groups++;
            }
            groupOf[place] = groups;
        }
        this.groupStarts = new int[groups + 2];
        for (int place = size - 1; place >= 0; place--) {
            groupStarts[groupOf[place]] = place;
        }
        groupStarts[groups + 1] = size;
    }

    int size() {
        return size;
    }

    /** Converts a row number within the partition to an index into the whole sorted input. */
    int sortedIndex(int place) {
        return from + place;
    }

    int row(int place) {
        return sorted[from + place];
    }

    ColumnVector vector(int place, int column) {
        return rows.vector(row(place), column);
    }

    int position(int place) {
        return RowBuffer.position(row(place));
    }

    @Nullable
    Object value(int place, int column) {
        return vector(place, column).get(position(place));
    }

    boolean isNull(int place, int column) {
        return vector(place, column).isNull(position(place));
    }

    int group(int place) {
        return groupOf[place];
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
