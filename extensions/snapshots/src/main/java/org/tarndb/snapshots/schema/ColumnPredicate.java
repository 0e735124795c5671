package org.tarndb.snapshots.schema;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/** A predicate on one column. Values use the internal representation and SQL ordering. */
public sealed interface ColumnPredicate {
    int fieldId();

    /** Returns whether a value matches. NULL matches only {@link IsNull}. */
    boolean test(SqlType type, @Nullable Object value);

    /** A range of values. A null bound means unbounded. */
    record Range(
            int fieldId,
            @Nullable Object low,
            boolean lowInclusive,
            @Nullable Object high,
            boolean highInclusive) implements ColumnPredicate {
        public static Range equalTo(int fieldId, Object value) {
            return new Range(fieldId, value, true, value, true);
        }

        @Override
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

    record IsNull(int fieldId) implements ColumnPredicate {
        @Override
        public boolean test(SqlType type, @Nullable Object value) {
            return value == null;
        }
    }

    record IsNotNull(int fieldId) implements ColumnPredicate {
        @Override
        public boolean test(SqlType type, @Nullable Object value) {
            return value != null;
        }
    }
}
