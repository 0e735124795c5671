package org.tarndb.txn.commit;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/**
 * The reads that a small write set needs from a table with runs, made before the commit latch is taken. The old rows
 * stay valid because they are locked. The probes of unique keys stay valid until another commit writes such a key.
 */
final class PrefetchedRows {
    static final PrefetchedRows[] NONE = {};

    private final TableDef table;
    private final TableVersion version;
    private final byte[] @Nullable [] oldRows;
    private Set<Long> indexesWithUnusedKeys = Set.of();

    private PrefetchedRows(TableDef table, TableVersion version, TableWrites changes) {
        this.table = table;
        this.version = version;
        this.oldRows = new byte[(int) changes.size()][];
        Cursor<byte[]> rows = changes.cursor();
        for (int i = 0; rows.next(); i++) {
            oldRows[i] = changes.knowsOldRows(table)
                    ? changes.oldRow(i)
                    : version.rows().get(rows.key());
        }
        for (int i = 0; i < table.entries().size(); i++) {
            IndexEntries index = table.entries().get(i);
            if (index.index().unique() && !index.hasUnequalConflicts() && areNewKeysUnused(index, changes)) {
                indexesWithUnusedKeys = indexesWithUnusedKeys.isEmpty() ? new HashSet<>() : indexesWithUnusedKeys;
                indexesWithUnusedKeys.add(index.index().id());
            }
        }
    }

    /** Reads from the written tables that have runs, and returns the results by position in the write set. */
    static @Nullable PrefetchedRows[] read(DatabaseVersion tip, WriteSet writeSet) {
        @Nullable PrefetchedRows[] tables = NONE;
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableVersion version = writeSet.baseIn(tip, writeSet.tableId(i));
            TableDef table = version.hasRuns() ? tip.catalog().table(writeSet.tableId(i)) : null;
            if (table != null) {
                tables = tables == NONE ? new PrefetchedRows[writeSet.tableCount()] : tables;
                tables[i] = new PrefetchedRows(table, version, writeSet.writes(i));
            }
        }
        return tables;
    }

    /** Returns whether the added keys differ from each other and from those of all rows outside the write set. */
    private boolean areNewKeysUnused(IndexEntries index, TableWrites changes) {
        Set<ByteBuffer> keys = new HashSet<>();
        Cursor<byte[]> rows = changes.cursor();
        for (int i = 0; rows.next(); i++) {
            byte[] key = rows.value() == WriteSet.DELETED ? null : keyOf(index, rows.value());
            if (key != null && index.mustBeUnique(key)) {
                byte[] oldRow = oldRows[i];
                boolean added = oldRow == null || !Arrays.equals(key, keyOf(index, oldRow));
                if (!keys.add(ByteBuffer.wrap(key)) || (added && isUsedByOtherRow(index, key, changes))) {
                    return false;
                }
            }
        }
        return true;
    }

    private byte @Nullable [] keyOf(IndexEntries index, byte[] row) {
        return index.keyIfComputable(version.largeValues().attach(index, row));
    }

    private boolean isUsedByOtherRow(IndexEntries index, byte[] key, TableWrites changes) {
        for (Cursor<byte[]> holders = entries(index.index().id()).lookup(key); holders.next(); ) {
            if (changes.get(index.rowKey(holders)) == null) {
                return true;
            }
        }
        return false;
    }

    private SortedStore entries(long indexId) {
        return Objects.requireNonNull(version.index(indexId)).entries();
    }

    /** Returns whether the table has the same definition and build cursors in another version. */
    boolean appliesTo(DatabaseVersion tip) {
        TableVersion current = tip.table(table.id());
        return tip.catalog().table(table.id()) == table && current != null && current.hasSameCursors(version);
    }

    /** Returns the row that the change at a position in key order replaces, or null. */
    byte @Nullable [] oldRow(int position) {
        return oldRows[position];
    }

    /** Returns whether an added key is known not to conflict with the current entries or with the write set. */
    boolean isUnused(IndexVersion current, byte[] key) {
        if (!indexesWithUnusedKeys.contains(current.indexId())) {
            return false;
        }
        SortedStore probed = entries(current.indexId());
        SortedStore now = current.entries();
        return now == probed
                || (now.isNear(probed)
                        && !now.changesSince(probed, KeyRange.prefix(key)).next());
    }
}
