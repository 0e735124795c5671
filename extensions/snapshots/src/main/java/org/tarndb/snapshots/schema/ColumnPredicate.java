package org.tarndb.snapshots.schema;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** A range of the values of one column, in the internal representation and SQL ordering. A null bound is unbounded. */
public record ColumnPredicate(
        int fieldId,
        @Nullable Object low,
        boolean lowInclusive,
        @Nullable Object high,
        boolean highInclusive) {

    /** Returns whether a value is in the range. NULL never is. */
    public boolean test(SqlType type, @Nullable Object value) {
        return value != null && isAboveLow(type, value) && isBelowHigh(type, value);
    }

    private boolean isAboveLow(SqlType type, Object value) {
        int order = low == null ? 1 : type.compare(value, low);
        return order > 0 || (order == 0 && lowInclusive);
    }

    private boolean isBelowHigh(SqlType type, Object value) {
        int order = high == null ? -1 : type.compare(value, high);
        return order < 0 || (order == 0 && highInclusive);
    }
}
