package org.tarndb.planner.exec.aggregate;

import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** The running state of one aggregate function for all groups. Groups are numbered from 0. Not thread-safe. */
public abstract class Accumulator {
    private int capacity;

    /** Ensures that the state can hold the specified number of groups. */
    public final void ensureCapacity(int groups) {
        if (groups > capacity) {
            capacity = Math.max(groups, Math.max(4, capacity * 2));
            grow(capacity);
        }
    }

    /** Resizes the state arrays, preserving their contents. */
    abstract void grow(int groups);

    /** Adds the argument values at a vector position to a group. The implementation must handle NULL arguments. */
    public abstract void add(ColumnVector[] arguments, int position, int group);

    /** Resets a group to the state for no rows. */
    public abstract void clear(int group);
    /** Adds the rows of one group to another. They count as later rows. Requires {@link #isMergeable}. */
    public final void merge(int target, int source) {
        merge(target, this, source);
    }

    /** Behaves like {@link #merge(int, int)} for a group of another accumulator of the same call. */
    abstract void merge(int target, Accumulator other, int source);

    /** Returns whether merging has exactly the results and errors of adding the rows one by one. */
    boolean mergesExactly() {
        return false;
    }
    /**
     * Returns whether the state consists of the rows themselves. Each result can then be written only once, in group
     * order and after the last row.
     */
    public boolean isBuffering() {
        return false;
    }

    public boolean isMergeable() {
        return true;
    }

    /**
     * Adds the selected rows of a batch. {@code groups} maps each vector position to a group number. Common
     * accumulators repeat this loop so that the JIT compiler can inline their {@link #add}.
     */
    void addAll(Batch rows, ColumnVector[] arguments, int[] groups) {
        for (int row = 0; row < rows.size(); row++) {
            int position = rows.position(row);
            add(arguments, position, groups[position]);
        }
    }

    /** Writes the result for a group to a vector position. */
    public abstract void writeResult(int group, ColumnVector destination, int position);

    /** Returns the results of consecutive groups, which have the specified type. */
    ColumnVector results(int firstGroup, int count, SqlType type) {
        ColumnVector results = ColumnVector.of(type.representation(), count);
        for (int i = 0; i < count; i++) {
            writeResult(firstGroup + i, results, i);
        }
        return results;
    }

    /** Releases any buffered rows. */
    public void release() {}
}
