package org.tarndb.txn.index;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.env.Workers;
import org.tarndb.storage.store.KeySplitter;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.memory.SortMemory;

/**
 * A scan that returns the index entries of a range of rows in key order. Workers read the next parts of a large range
 * and derive their entries in advance. Not thread-safe.
 */
public final class EntryScan implements AutoCloseable {
    private static final int MIN_PARALLEL_ROWS = 8192;
    private static final int MIN_PART_ROWS = 1024;
    private static final int MAX_PART_ROWS = 16_384;

    /** The typical weight of a row key or of a short entry. */
    private static final int ITEM_WEIGHT = 24;

    /** The typical size of the keys of an inverted index, as a multiple of the row size. */
    private static final int INVERTED_WEIGHT = 4;

    /** The arrays of a part grow by doubling. */
    private static final int PART_BYTES = 2 * DerivedEntries.MAX_WEIGHT;

    private final DerivedEntries.Rules rules;
    private final SortedStore rows;
    private final WorkerPool.Tasks<DerivedEntries> tasks;
    private final SortMemory memory;

    private final long window;
    private final Iterator<KeyRange> parts;

    /** The limit for the parts in progress. It grows only while their rows are small. */
    private long maxPending = 1;

    private @Nullable DerivedEntries current;
    private volatile boolean isClosed;

    /** @param rowsAhead the number of rows that the caller expects to need without delay */
    EntryScan(DerivedEntries.Rules rules, SortedStore rows, KeyRange range, long rowsAhead, SortSpace space) {
        this.rules = rules;
        this.rows = rows;

        this.tasks = space.workers().newTasks(rowsAhead < MIN_PARALLEL_ROWS ? 0 : Workers.ALL);
        long wantedBytes =
                Math.min((long) tasks.window() * PART_BYTES, space.memory().limitBytes() / 16);
        this.memory = SortMemory.reserve(space.memory(), tasks.window() == 1 ? 0 : wantedBytes);
        this.window = memory.bytes() / PART_BYTES;
        try {
            this.parts = (window < 2 ? List.of(range) : KeySplitter.split(List.of(rows), range, partRows())).iterator();
        } catch (RuntimeException | Error e) {
            memory.close();
            throw e;
        }
    }

    /** Passes the keys and values of a store to an action, in key order and in the calling thread. Requires a pin. */
    public static void forEachRow(SortedStore rows, SortSpace space, BiConsumer<byte[], byte[]> action) {
        if (rows.size() < MIN_PARALLEL_ROWS || !rows.hasRuns()) {
            for (Cursor<byte[]> row = rows.uncachedCursor(KeyRange.all()); row.next(); ) {
                action.accept(row.key(), row.value());
            }
            return;
        }
        try (EntryScan scan = new EntryScan(DerivedEntries.Rules.ROWS, rows, KeyRange.all(), rows.size(), space)) {
            for (DerivedEntries part; (part = scan.next(RowGate.CHECK_ROWS)) != null; ) {
                part.nextRow();
                action.accept(Arrays.copyOfRange(part.bytes(), part.start(), part.end()), part.takeValue());
            }
        }
    }

    /** Estimates how many rows fit in a part. The calling thread derives those that do not. */
    private long partRows() {
        long rowBytes = Math.max(rows.meanRunEntryBytes(), rows.heapBytes() / Math.max(1, rows.size()));
        long weight = ITEM_WEIGHT + rowBytes / 4 + (rules.indexes().isEmpty() ? rowBytes : 0);
        for (IndexEntries index : rules.indexes()) {
            weight +=
                    ITEM_WEIGHT + (index.isInverted() ? INVERTED_WEIGHT * rowBytes : index.hasValues() ? rowBytes : 0);
        }
        return Math.max(MIN_PART_ROWS, Math.min(MAX_PART_ROWS, DerivedEntries.MAX_WEIGHT / weight));
    }

    /**
     * Returns a queue with at least one row, or null at the end of the range.
     *
     * @param wantedRows the most rows that the calling thread should derive for itself
     */
    @Nullable
    DerivedEntries next(long wantedRows) {
        while (current == null || current.available() == 0) {
            if (current != null && current.mayHaveMore()) {
                current.fill(wantedRows, () -> false);
            } else if ((current = nextPart()) == null) {
                return null;
            }
        }
        return current;
    }

    private @Nullable DerivedEntries nextPart() {
        if (window < 2) {
            return parts.hasNext() ? new DerivedEntries(rules, rows.uncachedCursor(parts.next())) : null;
        }
        while (parts.hasNext() && tasks.pendingCount() < maxPending) {
            KeyRange part = parts.next();
            tasks.submit(() -> {
                DerivedEntries entries = new DerivedEntries(rules, rows.uncachedCursor(part));
                entries.fill(Long.MAX_VALUE, () -> isClosed);
                return entries;
            });
        }
        if (tasks.pendingCount() == 0) {
            return null;
        }
        DerivedEntries next = tasks.take();
        maxPending = next.isOversized() ? 1 : Math.min(window, 2 * maxPending);
        return next;
    }

    /** Waits for the workers, which may still be reading runs. */
    @Override
    public void close() {
        isClosed = true;
        tasks.close();
        memory.close();
    }
}
