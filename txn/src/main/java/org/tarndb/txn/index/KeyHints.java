package org.tarndb.txn.index;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;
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
 * <p>The table is filled from the last row backward, because the build cursor reaches those rows last. One thread fills
 * it while any number search it.
 */
public final class KeyHints implements AutoCloseable {
    /** Four bytes in a table that is 80% full, and a share of the key that starts the range. */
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
    private final AtomicIntegerArray slots;

    /** The highest row key of each range. */
    private final AtomicReferenceArray<byte @Nullable []> starts;

    private long bytes;
    private long rowsLeft;
    private int nextRange = 1;

    /** Creates a table for as many of the rows as fit into {@code limitBytes} and the account. */
    public KeyHints(long rows, long limitBytes, MemoryAccount account) {
        long wantedBytes = Math.min(Math.min(limitBytes, Integer.MAX_VALUE), rows * BYTES_PER_ROW);
        this.memory = SortMemory.reserve(account, wantedBytes);
        this.limitBytes = memory.bytes() < wantedBytes ? memory.bytes() : limitBytes;
        this.rowsLeft = memory.bytes() / BYTES_PER_ROW;
        this.rangeRows = (int) Math.max(MIN_RANGE_ROWS, rowsLeft / RANGE_MASK + 1);
        this.slots = new AtomicIntegerArray((int) (rowsLeft + rowsLeft / 4 + 1));
        this.starts = new AtomicReferenceArray<>((int) (rowsLeft / rangeRows + 3));
        this.bytes = (long) Integer.BYTES * slots.length();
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
        if (rowsLeft == 0) {
            return;
        }
        Cursor<byte[]> row = rows.uncachedCursor(new KeyRange(cursor.key(), false, starts.get(nextRange), true), true);
        long[] hashes = new long[rangeRows];
        boolean hasRow = row.next();
        while (hasRow && rowsLeft > 0 && bytes <= limitBytes) {
            starts.set(nextRange, row.key());
            if (!proceed.getAsBoolean()) {
                return;
            }
            bytes += row.key().length + ARRAY_OVERHEAD_BYTES;
            int count = 0;
            for (int i = 0; hasRow && rowsLeft > 0 && i < rangeRows; i++, rowsLeft--) {
                byte[] key = index.expectedKey(row.value());
                if (key != null && index.mustBeUnique(key)) {
                    hashes[count++] = hash(key);
                }
                hasRow = row.next();
            }
            // A separate loop lets the cache misses overlap.
            for (int i = 0; i < count; i++) {
                add(hashes[i], nextRange);
            }
            nextRange++;
        }
        rowsLeft = 0;
    }

    private void add(long hash, int range) {
        int slot = firstSlot(hash);
        int equalHashes = 0;
        for (int found; (found = slots.getPlain(slot)) != 0; slot = nextSlot(slot)) {
            if (matches(found, hash) && ++equalHashes == MAX_EQUAL_HASHES) {
                return;
            }
        }
        slots.setRelease(slot, ((int) hash & ~RANGE_MASK) | range);
    }

    /**
     * Returns the row key of a row that has the index key, or null if the hints lead to none.
     *
     * @param index the entry encoder of the version that {@code rows} belongs to
     * @param ignored selects the row keys that do not count
     */
    public byte @Nullable [] findHolder(IndexEntries index, SortedStore rows, byte[] key, Predicate<byte[]> ignored) {
        long hash = hash(key);
        for (int slot = firstSlot(hash), found; (found = slots.get(slot)) != 0; slot = nextSlot(slot)) {
            if (!matches(found, hash)) {
                continue;
            }
            int range = found & RANGE_MASK;
            Cursor<byte[]> row = rows.cursor(new KeyRange(starts.get(range + 1), false, starts.get(range), true), true);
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
        return (int) (((hash >>> Integer.SIZE) * slots.length()) >>> Integer.SIZE);
    }

    private int nextSlot(int slot) {
        return slot + 1 == slots.length() ? 0 : slot + 1;
    }

    private static long hash(byte[] key) {
        return BloomFilter.hash(key, 0, key.length);
    }

    /** Releases the memory reservation. Searches that are in progress are unaffected. */
    @Override
    public void close() {
        memory.close();
    }
}
