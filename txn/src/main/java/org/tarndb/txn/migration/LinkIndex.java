package org.tarndb.txn.migration;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.EntrySorter;
import org.tarndb.storage.sort.SortedEntries;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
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
            StoreEditor[] editor = {entries.edit()};
            round.forEachChange(indexed, data, change -> {
                byte[] value = valueOf(data, change.after());
                if (value != null) {
                    editor[0].put(IndexEntries.join(hash(value), change.key()), SortedStore.NO_VALUE);
                    editor[0] = round.spillIfLarge(editor[0]);
                }
            });
            entries = editor[0].build();
        }
        indexed = data;
    }

    static StoreSpace space(Round round) {
        StoreManager stores = round.sorts().stores();
        return stores.hasDirectory() ? stores.diskSpace(null) : StoreSpace.HEAP;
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
                StoreLoader loader = space(round).loader(sorts.scratchBytes())) {
            round.forEach(data, (key, row) -> {
                byte[] value = link.valueOf(row);
                if (value != null) {
                    byte[] entry = IndexEntries.join(hash(value), key);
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
        for (Cursor<byte[]> entry = entries.cursor(KeyRange.prefix(hash(value))); entry.next(); ) {
            round.countRow();
            byte[] key = Arrays.copyOfRange(entry.key(), Long.BYTES, entry.key().length);
            if (Arrays.equals(value, valueOf(data, data.rows().get(key))) && !visitor.test(key)) {
                return;
            }
        }
    }

    /** Returns the 64-bit FNV-1a hash. */
    static byte[] hash(byte[] value) {
        long hash = FNV_OFFSET;
        for (byte b : value) {
            hash = (hash ^ (b & 0xff)) * FNV_PRIME;
        }
        return ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    }
}
