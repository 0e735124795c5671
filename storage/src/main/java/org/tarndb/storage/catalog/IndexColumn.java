package org.tarndb.storage.catalog;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * One part of an index key: a column or an expression.
 *
 * @param ordinal the zero-based column position, or {@link #EXPRESSION}
 * @param expression the expression as SQL text, or null for a column
 */
public record IndexColumn(
        @Stored(1) int ordinal,
        @Stored(value = 2, nullable = true) @Nullable String expression,
        @Stored(3) boolean descending,
        @Stored(4) boolean nullsFirst) {
    /** The ordinal of a key part that is an expression. */
    public static final int EXPRESSION = -1;

    public IndexColumn {
        if ((ordinal == EXPRESSION) != (expression != null)) {
            throw new IllegalArgumentException("index key part must be either a column or an expression");
        }
    }

    public IndexColumn(int ordinal, boolean descending, boolean nullsFirst) {
        this(ordinal, null, descending, nullsFirst);
    }

    public IndexColumn(String expression, boolean descending, boolean nullsFirst) {
        this(EXPRESSION, expression, descending, nullsFirst);
    }

    public boolean isExpression() {
        return expression != null;
    }

    IndexColumn withOrdinal(int changed) {
        return new IndexColumn(changed, expression, descending, nullsFirst);
    }
}
