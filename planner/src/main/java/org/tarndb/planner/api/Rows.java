package org.tarndb.planner.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A forward-only cursor over a query result. Columns are indexed from 0. Not thread-safe.
 *
 * <p>Callers must use the typed getter that matches the column's {@link org.tarndb.storage.type.Representation}, and
 * only if the value is not NULL.
 */
public interface Rows extends AutoCloseable {
    List<ResultColumn> columns();

    /**
     * Advances to the next row and returns whether there is one.
     *
     * @throws org.tarndb.storage.error.TarnException if the query fails, is canceled or times out
     */
    boolean next();

    /** Returns whether {@link #next} may still read tables, in which case the rows retain their read snapshot. */
    default boolean isStreaming() {
        return true;
    }

    /** Returns the number of rows if all have been computed, and otherwise 0. Valid before the first {@link #next}. */
    default long bufferedCount() {
        return 0;
    }

    boolean isNull(int column);

    boolean getBoolean(int column);

    long getLong(int column);

    double getDouble(int column);

    /** Returns the value of a column whose representation is not a primitive. */
    Object getObject(int column);

    /** Returns the boxed value of any column, or null for SQL NULL. */
    @Nullable
    Object get(int column);

    /** Returns a copy of the current row. */
    default @Nullable Object[] toArray() {
        @Nullable Object[] row = new @Nullable Object[columns().size()];
        for (int i = 0; i < row.length; i++) {
            row[i] = get(i);
        }
        return row;
    }

    /** Returns a second cursor on an unread result that holds no resources and at most the given bytes, or else null. */
    default @Nullable Rows tryDuplicate(int maxBytes) {
        return null;
    }

    /** Releases the query's resources. Idempotent. */
    @Override
    void close();
}
