package org.tarndb.planner.migration;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ForwardingRows;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.TarnException;

/** A result that keeps a digest of the rows that the client has fetched. Not thread-safe. */
final class DigestedRows extends ForwardingRows {
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final List<ResultColumn> columns;

    /** The current row, so that each value is decoded once. */
    private final @Nullable Object[] row;

    private long digest;
    /** The number of calls to {@link #next} up to the end of the rows. */
    private long fetches;

    /** The SQLSTATE with which the first fetch has failed, or null. */
    @Nullable
    String failure;

    private boolean hasEnded;
    private boolean isOpen = true;

    DigestedRows(Rows source) {
        super(source);
        columns = source.columns();
        row = new Object[columns.size()];
    }

    /** Returns rows that already have a digest, or else reads and closes them. */
    static DigestedRows of(Rows rows) {
        if (rows instanceof DigestedRows digested) {
            return digested;
        }
        try (DigestedRows digested = new DigestedRows(rows)) {
            while (digested.next()) {}
            return digested;
        }
    }

    @Override
    public boolean next() {
        boolean found;
        try {
            found = source.next();
        } catch (TarnException e) {
            failure = fetches == 0 ? e.sqlState() : null;
            throw e;
        }
        if (!hasEnded) {
            fetches++;
            hasEnded = !found;
            mix(found ? 1 : 0);
        }
        for (int i = 0; found && i < row.length; i++) {
            row[i] = source.get(i);
            add(i, row[i]);
        }
        return found;
    }

    @Override
    public Object getObject(int column) {
        Object value = row[column];
        return value != null ? value : source.getObject(column);
    }

    @Override
    public boolean isNull(int column) {
        return row[column] == null && source.isNull(column);
    }

    @Override
    public long getLong(int column) {
        return row[column] instanceof Long value ? value : source.getLong(column);
    }

    private void add(int column, @Nullable Object value) {
        if (value == null) {
            mix(-1);
        } else if (value instanceof Long number) {
            mix(-2);
            mix(number);
        } else {
            add(value instanceof String text ? text : columns.get(column).type().format(value, ZoneOffset.UTC));
        }
    }

    private void add(String text) {
        mix(text.length());
        int i = 0;
        for (; i + 4 <= text.length(); i += 4) {
            mix((long) text.charAt(i) << 48
                    | (long) text.charAt(i + 1) << 32
                    | (long) text.charAt(i + 2) << 16
                    | text.charAt(i + 3));
        }
        for (; i < text.length(); i++) {
            mix(text.charAt(i));
        }
    }

    private void mix(long value) {
        digest = Long.rotateLeft((digest ^ value) * MULTIPLIER, Integer.SIZE - 1);
    }

    /**
     * Fetches as many rows from a replay of the statement, and returns whether they are the same. If so, the client
     * continues with the remaining ones.
     */
    boolean continueWith(Rows replayed) {
        DigestedRows other = new DigestedRows(replayed);
        Rows unused = replayed;
        try {
            while (other.fetches < fetches && other.next()) {}
            boolean isSame = other.fetches == fetches && other.digest == digest;
            if (isSame && isOpen) {
                unused = source;
                source = replayed;
            }
            return isSame;
        } finally {
            unused.close();
        }
    }

    boolean isOpen() {
        return isOpen;
    }

    @Override
    public void close() {
        isOpen = false;
        source.close();
        Arrays.fill(row, null);
        source = new ListRows(columns, List.of()); // The log must not retain the rows.
    }
}
