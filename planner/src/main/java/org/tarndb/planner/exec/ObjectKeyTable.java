package org.tarndb.planner.exec;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.vector.ColumnVector;

/** A table for keys of any type and column count, backed by a HashMap. */
final class ObjectKeyTable extends KeyTable {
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
        reserve(ENTRY_BYTES + HeapSize.of(key instanceof Composite composite ? composite.values : key));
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
