package org.tarndb.txn.migration;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.SortMemory;

/**
 * A private index from the values of a link to the rows of a table. Entries are only added, and a search verifies
 * them, so one index serves all versions of the table that it has seen. Not thread-safe.
 */
final class LinkIndex {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final TableDef table;
    private final IntPredicate reads;
    private final DataStatement.Link link;

    /** The hash of each value, followed by the row key. */
    private SortedStore entries = SortedStore.empty();

    private @Nullable TableVersion indexed;

    /** The latest argument of {@link #firstKey}, and its result. */
    private @Nullable TableVersion searched;

    private byte @Nullable [] firstKey;

    /** @param reads selects the columns that the link may read */
    LinkIndex(TableDef table, IntPredicate reads, DataStatement.Link link) {
        this.table = table;
        this.reads = reads;
        this.link = link;
    }

    /** Returns the value of a row of a version, or null if the row is null or cannot match. */
    byte @Nullable [] valueOf(TableVersion data, byte @Nullable [] row) {
        return row == null ? null : link.valueOf(data.largeValues().attach(table, row, reads));
    }

    /** Adds the rows of a version. */
    void update(Round round, TableVersion data) {
        if (link.isRowKey() || indexed == data) {
            return;
        }
        if (indexed == null) {
            entries = entriesOf(round, data.rows(), row -> valueOf(data, row));
        } else {
            ScratchStore added = new ScratchStore(round, entries);
            round.forEachChange(indexed, data, change -> {
                byte[] value = valueOf(data, change.after());
                if (value != null) {
                    added.add(entryOf(value, change.key()));
                }
            });
            entries = added.build();
        }
        indexed = data;
    }

    /** Returns the hash of each row's value, followed by its key. */
    static SortedStore entriesOf(Round round, SortedStore data, DataStatement.Link link) {
        if (data.isEmpty()) {
            return SortedStore.empty();
        }
        SortSpace sorts = round.sorts();
        long rows = data.size();
        try (SortMemory memory = sorts.reserve(rows, SortSpace.defaultBytes());
                EntrySorter sorter = new EntrySorter(
                        sorts.options(memory.bytes(), round::throwIfCancelled, bytes -> {}), rows, false);
                StoreLoader loader = round.space().loader(sorts.scratchBytes())) {
            round.forEach(data, (key, row) -> {
                byte[] value = link.valueOf(row);
                if (value != null) {
                    byte[] entry = entryOf(value, key);
                    sorter.add(entry, 0, entry.length, null);
                }
            });
            for (SortedEntries sorted = sorter.sort(); sorted.next(); ) {
                loader.add(sorted.bytes(), sorted.start(), sorted.end(), SortedStore.NO_VALUE);
            }
            return loader.build();
        }
    }

    /** Visits the keys of the rows that have a value, until the visitor returns false. */
    void find(Round round, TableVersion data, byte[] value, Predicate<byte[]> visitor) {
        if (link.isRowKey()) {
            if (valueOf(data, data.rows().get(value)) != null) {
                boolean unused = visitor.test(value);
            }
            return;
        }
        update(round, data);
        for (Cursor<byte[]> entry = candidates(entries, value); entry.next(); ) {
            round.countRow();
            byte[] key = keyIn(entry);
            if (Arrays.equals(value, valueOf(data, data.rows().get(key))) && !visitor.test(key)) {
                return;
            }
        }
    }

    /** Returns the lowest key of a row with a value, or null. Searches only what has changed since the last call. */
    byte @Nullable [] firstKey(Round round, TableVersion data) {
        byte[] @Nullable [] lowest = {null};
        if (searched == null || firstKey != null) {
            Cursor<byte[]> row = data.rows().cursor(new KeyRange(firstKey, true, null, true));
            while (lowest[0] == null && row.next()) {
                round.countRow();
                lowest[0] = hasValue(data, row.value()) ? row.key() : null;
            }
        }
        round.forEachChange(searched == null ? data : searched, data, change -> {
            if ((lowest[0] == null || Arrays.compareUnsigned(change.key(), lowest[0]) < 0)
                    && hasValue(data, change.after())) {
                lowest[0] = change.key();
            }
        });
        searched = data;
        firstKey = lowest[0];
        return firstKey;
    }

    private boolean hasValue(TableVersion data, byte @Nullable [] row) {
        byte[] value = valueOf(data, row);
        return value != null && !Arrays.equals(value, DataStatement.Link.FAILS);
    }

    static byte[] entryOf(byte[] value, byte[] key) {
        return IndexEntries.join(hash(value), key);
    }

    /** Returns the entries with the hash of a value. */
    static Cursor<byte[]> candidates(SortedStore entries, byte[] value) {
        return entries.cursor(KeyRange.prefix(hash(value)));
    }

    static byte[] keyIn(Cursor<byte[]> entry) {
        return Arrays.copyOfRange(entry.keyBytes(), entry.keyStart() + Long.BYTES, entry.keyEnd());
    }

    /** Returns the 64-bit FNV-1a hash. */
    private static byte[] hash(byte[] value) {
        long hash = FNV_OFFSET;
        for (byte b : value) {
            hash = (hash ^ (b & 0xff)) * FNV_PRIME;
        }
        return ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    }
}
