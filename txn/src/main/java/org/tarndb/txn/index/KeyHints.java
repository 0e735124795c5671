package org.tarndb.txn.index;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.run.BloomFilter;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.SortMemory;

/**
 * A hash table that tells writers where to find a key that a unique index build has not reached yet. It maps the key's
 * hash to a short range of rows, which the writer then searches. A stale hint therefore causes no error, and the table
 * needs neither a journal nor a rollback.
 *
 * <p>If the table has room for all rows, the build's first scan can fill it. A separate pass adds the other rows from the
 * last one backward, because the build cursor reaches those last. One thread fills it while any number search it.
 */
public final class KeyHints implements AutoCloseable {
    /** Four bytes in a table that is 80% full, and a share of the keys that bound the range. */
    private static final int BYTES_PER_ROW = 6;

    private static final int MIN_RANGE_ROWS = 128;

    /** A slot holds 16 bits of the hash and a range number, which starts at 1. An empty slot is 0. */
    private static final int RANGE_MASK = 0xFFFF;

    /** A search gives up on a range that inserts have enlarged by this factor. */
    private static final int MAX_RANGE_GROWTH = 8;

    /** Without this limit, a column with few distinct values would make insertion quadratic. */
    private static final int MAX_EQUAL_HASHES = 2;

    private static final int ARRAY_OVERHEAD_BYTES = 24;

    private final SortMemory memory;
    private final long limitBytes;
    private final int rangeRows;
    /** Searches read the slots without synchronization. Reading {@link #nextRange} first makes earlier ranges visible. */
    private final int[] slots;

    /** The lowest and the highest row key of each range. */
    private final AtomicReferenceArray<byte @Nullable []> bounds;

    private final boolean fitsAllRows;

    // The unfinished range.
    private final long[] hashes;
    private int hashCount;
    private byte @Nullable [] firstRowKey;
    private byte @Nullable [] lastRowKey;
    private int rowCount;

    // The rows between these keys remain to be added.
    private byte @Nullable [] scannedTo;
    private byte @Nullable [] collectedFrom;

    /** Keeps the compiler from removing loads whose only purpose is to fill the cache. */
    @SuppressWarnings("UnusedVariable")
    private int loaded;

    private long bytes;
    private long rowsLeft;
    private volatile int nextRange = 1;

    /** Creates a table for as many of the rows as fit into {@code limitBytes} and the account. */
    public KeyHints(long rows, long limitBytes, MemoryAccount account) {
        long wantedBytes = Math.min(Math.min(limitBytes, Integer.MAX_VALUE), rows * BYTES_PER_ROW);
        this.memory = SortMemory.reserve(account, wantedBytes);
        this.limitBytes = memory.bytes() < wantedBytes ? memory.bytes() : limitBytes;
        this.rowsLeft = memory.bytes() / BYTES_PER_ROW;
        this.rangeRows = (int) Math.max(MIN_RANGE_ROWS, rowsLeft / (RANGE_MASK - 2) + 1);
        this.slots = new int[(int) (rowsLeft + rowsLeft / 4 + 1)];
        this.bounds = new AtomicReferenceArray<>(2 * (int) (rowsLeft / rangeRows + 3));
        this.hashes = new long[rangeRows];
        this.fitsAllRows = rowsLeft >= rows;
        this.bytes = (long) Integer.BYTES * slots.length;
    }

    /** Returns the heap size. */
    public long bytes() {
        return bytes;
    }

    /**
     * Adds the keys of the rows beyond a build cursor, continuing where the previous call stopped.
     *
     * @param proceed called before each range; returns false to stop, or throws to cancel
     */
    public void collect(IndexEntries index, SortedStore rows, BuildCursor cursor, BooleanSupplier proceed) {
        endRange();
        firstRowKey = null;
        byte[] from = Arrays.compareUnsigned(scannedTo, cursor.key()) > 0 ? scannedTo : cursor.key();
        if (isFull()) {
            return;
        }
        Cursor<byte[]> row = rows.uncachedCursor(new KeyRange(from, false, collectedFrom, false), true);
        while (!isFull() && row.next()) {
            if (rowCount == 0 && !proceed.getAsBoolean()) {
                return;
            }
            byte[] key = index.expectedKey(row.value());
            collectedFrom = row.key();
            addRow(row.key(), key, 0, key == null ? 0 : key.length);
        }
        endRange();
        rowsLeft = 0;
    }

    /** Returns whether a scan from the build cursor may add its rows. It must be followed by {@link #collect}. */
    public boolean acceptsScan() {
        return fitsAllRows && scannedTo == null && collectedFrom == null;
    }

    /** Adds the next row of that scan, with the index key {@code key[start, end)}, or with null if it has none. */
    void addScanned(byte[] rowKey, byte @Nullable [] key, int start, int end) {
        if (!isFull()) {
            scannedTo = rowKey;
            addRow(rowKey, key, start, end);
        }
    }

    private boolean isFull() {
        return rowsLeft == 0 || bytes > limitBytes;
    }

    private void addRow(byte[] rowKey, byte @Nullable [] key, int start, int end) {
        firstRowKey = firstRowKey == null ? rowKey : firstRowKey;
        lastRowKey = rowKey;
        rowsLeft--;
        if (key != null) {
            hashes[hashCount++] = BloomFilter.hash(key, start, end);
        }
        if (++rowCount == rangeRows) {
            endRange();
        }
    }

    private void endRange() {
        if (hashCount > 0 && firstRowKey != null && lastRowKey != null) {
            int range = nextRange;
            boolean ascending = Arrays.compareUnsigned(firstRowKey, lastRowKey) < 0;
            bounds.set(2 * range, ascending ? firstRowKey : lastRowKey);
            bounds.set(2 * range + 1, ascending ? lastRowKey : firstRowKey);
            bytes += lastRowKey.length + ARRAY_OVERHEAD_BYTES;
            addAll(range);
            nextRange = range + 1;
        }
        firstRowKey = lastRowKey; // Adjacent ranges share a bound.
        hashCount = 0;
        rowCount = 0;
    }

    private void addAll(int range) {
        // This short loop lets the cache misses overlap.
        for (int i = 0; i < hashCount; i++) {
            loaded += slots[firstSlot(hashes[i])];
        }
        for (int i = 0; i < hashCount; i++) {
            add(hashes[i], range);
        }
    }

    private void add(long hash, int range) {
        int slot = firstSlot(hash);
        int equalHashes = 0;
        for (int found; (found = slots[slot]) != 0; slot = nextSlot(slot)) {
            if (matches(found, hash) && ++equalHashes == MAX_EQUAL_HASHES) {
                return;
            }
        }
        slots[slot] = ((int) hash & ~RANGE_MASK) | range;
    }

    /**
     * Returns the row key of a row that has the index key, or null if the hints lead to none.
     *
     * @param index the entry encoder of the version that {@code rows} belongs to
     * @param ignored selects the row keys that do not count
     */
    public byte @Nullable [] findHolder(IndexEntries index, SortedStore rows, byte[] key, Predicate<byte[]> ignored) {
        int endRange = nextRange;
        long hash = BloomFilter.hash(key, 0, key.length);
        for (int slot = firstSlot(hash), found; (found = slots[slot]) != 0; slot = nextSlot(slot)) {
            int range = found & RANGE_MASK;
            if (!matches(found, hash) || range >= endRange) {
                continue;
            }
            Cursor<byte[]> row =
                    rows.cursor(new KeyRange(bounds.get(2 * range), true, bounds.get(2 * range + 1), true));
            for (int count = 0; count < MAX_RANGE_GROWTH * rangeRows && row.next(); count++) {
                if (Arrays.equals(index.expectedKey(row.value()), key) && !ignored.test(row.key())) {
                    return row.key();
                }
            }
        }
        return null;
    }

    private static boolean matches(int slotValue, long hash) {
        return ((slotValue ^ (int) hash) & ~RANGE_MASK) == 0;
    }

    private int firstSlot(long hash) {
        return (int) (((hash >>> Integer.SIZE) * slots.length) >>> Integer.SIZE);
    }

    private int nextSlot(int slot) {
        return slot + 1 == slots.length ? 0 : slot + 1;
    }

    /** Releases the memory reservation. Searches that are in progress are unaffected. */
    @Override
    public void close() {
        memory.close();
    }
}
