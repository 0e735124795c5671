package org.tarndb.planner.session;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;

/** Rows that run a cleanup action when they are exhausted or closed. */
final class RowsWithCleanup implements Rows {
    private final Rows rows;
    private final Runnable cleanup;
    private final boolean closeOnError;

    /**
     * Wraps a result.
     *
     * @param cleanup an idempotent action
     * @param closeOnError whether an exception from {@link #next()} also closes the rows
     */
    RowsWithCleanup(Rows rows, Runnable cleanup, boolean closeOnError) {
        this.rows = rows;
        this.cleanup = cleanup;
        this.closeOnError = closeOnError;
    }

    @Override
    public List<ResultColumn> columns() {
        return rows.columns();
    }

    @Override
    public boolean next() {
        boolean shouldClose = closeOnError;
        try {
            boolean found = rows.next();
            shouldClose = !found;
            return found;
        } finally {
            if (shouldClose) {
                close();
            }
        }
    }

    @Override
    public boolean isNull(int column) {
        return rows.isNull(column);
    }

    @Override
    public boolean getBoolean(int column) {
        return rows.getBoolean(column);
    }

    @Override
    public long getLong(int column) {
        return rows.getLong(column);
    }

    @Override
    public double getDouble(int column) {
        return rows.getDouble(column);
    }

    @Override
    public Object getObject(int column) {
        return rows.getObject(column);
    }

    @Override
    public @Nullable Object get(int column) {
        return rows.get(column);
    }

    @Override
    public void close() {
        try {
            rows.close();
        } finally {
            cleanup.run();
        }
    }
}
