package org.tarndb.planner.exec;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.planner.vector.LongVector;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * A hash table that assigns consecutive numbers, starting at 0, to distinct keys. NULL is treated as an ordinary value.
 * Not thread-safe.
 */
public abstract sealed class KeyTable implements AutoCloseable {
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

    /** An open-addressing table with linear probing for keys that are a single long. */
    private static final class LongKeyTable extends KeyTable {
        private static final int NONE = -1;

        private long[] keys = new long[16];
        /** The key number in each slot, or NONE if the slot is empty. The load factor is at most 0.5. */
        private int[] slots = new int[32];

        private int size;
        private int numberOfNull = NONE;

        LongKeyTable(MemoryBudget memory, String operatorName) {
            super(memory, operatorName);
            Arrays.fill(slots, NONE);
        }

        @Override
        public int add(ColumnVector[] vectors, int position) {
            if (vectors[0].isNull(position)) {
                if (numberOfNull == NONE) {
                    numberOfNull = append(0);
                }
                return numberOfNull;
            }
            long key = ((LongVector) vectors[0]).values()[position];
            int slot = slotOf(key);
            if (slots[slot] == NONE) {
                int number = append(key);
                slots[slot] = number;
                if (size * 2 > slots.length) {
                    grow();
                }
                return number;
            }
            return slots[slot];
        }

        @Override
        public int find(ColumnVector[] vectors, int position) {
            return vectors[0].isNull(position)
                    ? numberOfNull
                    : slots[slotOf(((LongVector) vectors[0]).values()[position])];
        }

        @Override
        public int size() {
            return size;
        }

        /** Returns the slot that contains the key, or the empty slot where it would be inserted. */
        private int slotOf(long key) {
            long hash = key * 0x9E3779B97F4A7C15L;
            int mask = slots.length - 1;
            int slot = (int) (hash >>> 32) & mask;
            while (slots[slot] != NONE && keys[slots[slot]] != key) {
                slot = (slot + 1) & mask;
            }
            return slot;
        }

        private int append(long key) {
            if (size == keys.length) {
                reserve(8L * size);
                keys = Arrays.copyOf(keys, size * 2);
            }
            keys[size] = key;
            return size++;
        }

        private void grow() {
            reserve(4L * slots.length);
            slots = new int[slots.length * 2];
            Arrays.fill(slots, NONE);
            for (int number = 0; number < size; number++) {
                if (number != numberOfNull) {
                    slots[slotOf(keys[number])] = number;
                }
            }
        }
    }

    /** A table for keys of any type and column count, backed by a HashMap. */
    private static final class ObjectKeyTable extends KeyTable {
        private static final int ENTRY_BYTES = 64;

        private final ComparisonType[] commonTypes;
        private final Map<@Nullable Object, Integer> numbers = new HashMap<>();

        /** A multicolumn key with a cached hash code. */
        private record Composite(@Nullable Object[] values, int hash) {
            @Override
            public boolean equals(@Nullable Object other) {
                return other instanceof Composite that && hash == that.hash && Arrays.equals(values, that.values);
            }

            @Override
            public int hashCode() {
                return hash;
            }
        }

        ObjectKeyTable(List<ComparisonType> commonTypes, MemoryBudget memory, String operatorName) {
            super(memory, operatorName);
            this.commonTypes = commonTypes.toArray(new ComparisonType[0]);
        }

        @Override
        public int add(ColumnVector[] keys, int position) {
            Object key = key(keys, position);
            Integer existing = numbers.get(key);
            if (existing != null) {
                return existing;
            }
            long bytes = ENTRY_BYTES;
            for (int i = 0; i < commonTypes.length; i++) {
                bytes += HeapSize.of(commonTypes[i].target(), keys[i].get(position));
            }
            reserve(bytes);
            int number = numbers.size();
            numbers.put(key, number);
            return number;
        }

        @Override
        public int find(ColumnVector[] keys, int position) {
            Integer existing = numbers.get(key(keys, position));
            return existing == null ? -1 : existing;
        }

        @Override
        public int size() {
            return numbers.size();
        }

        private @Nullable Object key(ColumnVector[] keys, int position) {
            if (commonTypes.length == 1) {
                return hashable(0, keys, position);
            }
            @Nullable Object[] values = new @Nullable Object[commonTypes.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = hashable(i, keys, position);
            }
            return new Composite(values, Arrays.hashCode(values));
        }

        private @Nullable Object hashable(int column, ColumnVector[] keys, int position) {
            Object value = keys[column].get(position);
            return value == null ? null : commonTypes[column].hashKey(value);
        }
    }
}
