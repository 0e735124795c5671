package org.tarndb.planner.exec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** Estimates of the heap size of nullable values and rows, in bytes. */
public final class HeapSize {
    private static final int REFERENCE = 8;
    private static final int ARRAY_HEADER = 24;

    private HeapSize() {}

    public static long of(SqlType type, @Nullable Object value) {
        return value == null ? 0 : type.heapBytes(value);
    }

    /** Returns the size of an array and its values. */
    public static long ofRow(List<SqlType> types, @Nullable Object[] values) {
        long bytes = ARRAY_HEADER;
        for (int i = 0; i < values.length; i++) {
            bytes += REFERENCE + of(types.get(i), values[i]);
        }
        return bytes;
    }
}
