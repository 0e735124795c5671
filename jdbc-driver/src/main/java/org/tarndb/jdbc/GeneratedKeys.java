package org.tarndb.jdbc;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.RowBuffer;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.ScrollableRows;
import org.tarndb.storage.error.TarnException;

/**
 * The generated keys of one execution or batch. They last until the statement and all cursors have released them. Used
 * under the session lock.
 */
final class GeneratedKeys {
    private final RowBuffer buffer;
    private int references = 1;
    private @Nullable TarnException failure;

    GeneratedKeys(RowBuffer buffer) {
        this.buffer = buffer;
    }

    /**
     * Appends rows and returns their number. The statement may already have committed, so a failure to store the rows
     * is reported only by {@link #open}.
     */
    long addAll(Rows rows) {
        long count = 0;
        for (; rows.next(); count++) {
            try {
                if (failure == null) {
                    buffer.add(rows.toArray());
                }
            } catch (TarnException e) {
                failure = e;
                buffer.close();
            }
        }
        return count;
    }

    /** Returns a new cursor before the first key. */
    Rows open() {
        if (failure != null) {
            throw failure.wrap(failure.code(), "could not store generated keys: " + failure.primaryMessage());
        }
        references++;
        return new Cursor();
    }

    void release() {
        if (--references == 0) {
            buffer.close();
        }
    }

    private final class Cursor implements ScrollableRows {
        private long index = -1;
        private @Nullable Object[] values = {};
        private boolean closed;

        @Override
        public List<ResultColumn> columns() {
            return buffer.columns();
        }

        @Override
        public long size() {
            return buffer.size();
        }

        @Override
        public boolean next() {
            return moveTo(index + 1);
        }

        @Override
        public boolean moveTo(long row) {
            boolean exists = buffer.moveTo(row);
            if (exists) {
                values = buffer.toArray();
            }
            index = Math.max(-1, Math.min(row, size()));
            return exists;
        }

        @Override
        public @Nullable Object get(int column) {
            return values[column];
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                release();
            }
        }
    }
}
