package org.tarndb.planner.api;

import org.tarndb.storage.error.TarnException;

/** A complete result whose cursor can move to any row. */
public interface ScrollableRows extends Rows {
    @Override
    default boolean isStreaming() {
        return false;
    }

    long size();

    @Override
    default long bufferedCount() {
        return size();
    }
    /**
     * Moves to a 0-based row index and returns whether that row exists. If not, the cursor stops before the first row
     * or after the last.
     */
    boolean moveTo(long row);

    @Override
    default boolean isNull(int column) {
        return get(column) == null;
    }

    @Override
    default boolean getBoolean(int column) {
        return (Boolean) getObject(column);
    }

    @Override
    default long getLong(int column) {
        return (Long) getObject(column);
    }

    @Override
    default double getDouble(int column) {
        return (Double) getObject(column);
    }

    @Override
    default Object getObject(int column) {
        Object value = get(column);
        if (value == null) {
            throw TarnException.internal("column " + column + " is NULL and was read as a value");
        }
        return value;
    }
}
