package org.tarndb.planner.exec;

import java.util.List;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * A hash table that assigns consecutive numbers, starting at 0, to distinct keys. NULL is treated as an ordinary value.
 * Not thread-safe.
 */
public abstract sealed class KeyTable implements AutoCloseable permits LongKeyTable, ObjectKeyTable {
    private final MemoryBudget memory;
    private final String operatorName;
    private long reservedBytes;

    KeyTable(MemoryBudget memory, String operatorName) {
        this.memory = memory;
        this.operatorName = operatorName;
    }

    /**
     * Creates a table with one key column per comparison type.
     *
     * @param operatorName the operator name to report if the memory budget is exceeded
     */
    public static KeyTable of(List<ComparisonType> commonTypes, MemoryBudget memory, String operatorName) {
        return commonTypes.size() == 1 && commonTypes.get(0).representation() == Representation.LONG
                ? new LongKeyTable(memory, operatorName)
                : new ObjectKeyTable(commonTypes, memory, operatorName);
    }

    /** Returns the comparison types for keys that are compared only with keys of the same SQL types. */
    public static List<ComparisonType> comparisonTypes(List<SqlType> types) {
        return types.stream().map(type -> ComparisonType.of(type, type)).toList();
    }

    /** Adds the key at a vector position if it is absent, and returns its number. */
    public abstract int add(ColumnVector[] keys, int position);

    /** Returns the number of the key at a vector position, or -1 if it is absent. */
    public abstract int find(ColumnVector[] keys, int position);

    /** Adds each row of a batch as a key, and returns the rows that were not already present. */
    public final Batch addAll(Batch batch) {
        int[] selection = new int[batch.size()];
        int count = 0;
        for (int row = 0; row < batch.size(); row++) {
            int position = batch.position(row);
            int previousSize = size();
            if (add(batch.columns(), position) == previousSize) {
                selection[count++] = position;
            }
        }
        return batch.select(selection, count);
    }

    public abstract int size();

    final void reserve(long bytes) {
        memory.reserve(bytes, operatorName);
        reservedBytes += bytes;
    }

    @Override
    public final void close() {
        memory.release(reservedBytes);
        reservedBytes = 0;
    }
}
