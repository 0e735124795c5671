package org.tarndb.planner.session;

import java.util.List;
import org.tarndb.planner.api.ForwardingRows;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Rows;

/** Rows that run a cleanup action when they are exhausted or closed. */
final class RowsWithCleanup extends ForwardingRows {
    private Runnable cleanup;
    private final boolean closeOnError;

    /**
     * Wraps a result.
     *
     * @param cleanup an idempotent action
     * @param closeOnError whether an exception from {@link #next()} also closes the rows
     */
    RowsWithCleanup(Rows rows, Runnable cleanup, boolean closeOnError) {
        super(rows);
        this.cleanup = cleanup;
        this.closeOnError = closeOnError;
    }

    @Override
    public boolean next() {
        boolean shouldClose = closeOnError;
        try {
            boolean found = source.next();
            shouldClose = !found;
            return found;
        } finally {
            if (shouldClose) {
                close();
            }
        }
    }

    @Override
    public void close() {
        try {
            source.close();
        } finally {
            cleanup.run();
            // An application may keep a closed result. It must not retain the version and its memtables.
            source = new ListRows(source.columns(), List.of());
            cleanup = () -> {};
        }
    }
}
