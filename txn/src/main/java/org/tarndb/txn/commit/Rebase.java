package org.tarndb.txn.commit;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.view.WriteSetIndexes;

/**
 * A three-way merge that moves a version built outside the commit latch onto a newer tip. The transaction still holds
 * its row locks, so concurrent changes are disjoint from its own and can be copied into its trees.
 */
final class Rebase {
    private final DatabaseVersion base;
    private final DatabaseVersion applied;
    private final DatabaseVersion tip;
    private final Changes changes;
    private final WriteSetIndexes entries;
    private long budget;

    private Rebase(
            DatabaseVersion base,
            DatabaseVersion applied,
            DatabaseVersion tip,
            Changes changes,
            WriteSetIndexes entries,
            long budget) {
        this.changes = changes;
        this.entries = entries;
        this.base = base;
        this.applied = applied;
        this.tip = tip;
        this.budget = budget;
    }

    /**
     * Returns the tip with the differences between {@code base} and {@code applied} applied.
     *
     * @param changes the changes that turned {@code base} into {@code applied}
     * @param entries the index entries of the write set
     * @param budget the maximum number of tree entries to copy
     * @return null if the budget is exceeded, an index was added or dropped, a build cursor moved, or both sides
     *     changed the catalog or wrote the same unique key
     */
    static @Nullable DatabaseVersion onto(
            DatabaseVersion base,
            DatabaseVersion applied,
            DatabaseVersion tip,
            Changes changes,
            WriteSetIndexes entries,
            long budget) {
        return new Rebase(base, applied, tip, changes, entries, budget).run();
    }

    private @Nullable DatabaseVersion run() {
        DatabaseVersion result = tip;
        if (applied.catalog() != base.catalog()) {
            if (tip.catalog() != base.catalog()) {
                return null;
            }
            result = tip.withCatalog(applied.catalog());
        }
        for (long tableId : changes.tableIds()) {
            TableVersion from = base.table(tableId);
            TableVersion own = applied.table(tableId);
            TableVersion to = tip.table(tableId);
            if (from != to
                    && (from == null
                            || own == null
                            || to == null
                            || changes.writeSet().hasOwnBase(tableId))) {
                return null;
            }
            TableVersion merged = from == null || own == null || to == null || from == to
                    ? own
                    : mergeTable(result.catalog().table(tableId), from, own, to);
            if (merged == null && own != null) {
                return null;
            }
            result = merged == null ? result.withoutTable(tableId) : result.withTable(tableId, merged);
        }
        return result;
    }

    private @Nullable TableVersion mergeTable(
            @Nullable TableDef table, TableVersion from, TableVersion own, TableVersion to) {
        if (table == null) {
            return null;
        }
        if (hasRemovedIndex(from, to)) {
            return null;
        }
        SortedStore rows = mergeTree(from.rows(), own.rows(), to.rows());
        if (rows == null) {
            return null;
        }
        checkKeysBeyondCursors(table, from, to); // Scans the same rows, so it stays within the budget.
        TableVersion result = to.withRows(rows);
        for (IndexVersion index : to.indexes()) {
            IndexVersion fromIndex = from.index(index.indexId());
            IndexVersion ownIndex = own.index(index.indexId());
            if (fromIndex == null || ownIndex == null || fromIndex.cursor() != index.cursor()) {
                return null;
            }
            SortedStore entries = mergeTree(fromIndex.entries(), ownIndex.entries(), index.entries());
            if (entries == null || hasNewDuplicate(table, fromIndex, index, entries)) {
                return null;
            }
            result = result.withIndex(index.withEntries(entries));
        }
        return result;
    }

    /**
     * Returns whether an index was removed. REINDEX ONLINE removes its replacement index and gives that tree to the
     * original. The old and new trees share no nodes, so a diff would scan both without using up the budget.
     */
    private static boolean hasRemovedIndex(TableVersion from, TableVersion to) {
        for (IndexVersion index : from.indexes()) {
            if (to.index(index.indexId()) == null) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a concurrent commit wrote one of the transaction's unique keys. Key locks normally prevent this,
     * but statements that ran before an index was registered did not lock its keys.
     */
    private static boolean hasNewDuplicate(TableDef table, IndexVersion from, IndexVersion to, SortedStore entries) {
        IndexDef def = table.index(to.indexId());
        if (def == null || !def.unique()) {
            return false;
        }
        IndexEntries codec = table.entries(def);
        DiffCursor<byte[]> diff = to.entries().changesSince(from.entries());
        while (diff.next()) {
            byte[] entry = diff.key();
            if (diff.after() != null && codec.mustBeUnique(entry)) {
                byte[] key = Arrays.copyOf(entry, codec.keyLength(entry));
                if (DuplicateKeys.findDuplicate(entries, codec, key, codec.rowKey(entry)) != null) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Checks rows written concurrently beyond a build cursor against the transaction's unique keys. These rows have no
     * index entries, and key locks miss the conflict if the index was registered between the two writes.
     */
    private void checkKeysBeyondCursors(TableDef table, TableVersion from, TableVersion to) {
        for (IndexEntries index : table.entries()) {
            IndexVersion version = to.index(index.index().id());
            if (index.index().unique() && version != null && !version.isComplete()) {
                checkKeys(table, index, version, to.rows().changesSince(from.rows()));
            }
        }
    }

    private void checkKeys(TableDef table, IndexEntries index, IndexVersion version, DiffCursor<byte[]> others) {
        SortedStore own = changes.writeSet().changesOf(table.id());
        SortedStore ownEntries = entries.computableEntries(index, own);
        while (others.next()) {
            byte[] row = others.after();
            byte[] key = row == null || version.cursor().covers(others.key()) ? null : index.keyIfComputable(row);
            if (key != null && index.mustBeUnique(key)) {
                byte[] holder = DuplicateKeys.findDuplicate(ownEntries, index, key, others.key());
                if (holder != null && own.get(others.key()) == null) {
                    throw DuplicateKeys.uniqueViolation(table, index, key, others.key());
                }
            }
        }
    }

    private @Nullable SortedStore mergeTree(SortedStore from, SortedStore own, SortedStore to) {
        if (from == to) {
            return own;
        }
        if (!to.isNear(from) || (to.hasRuns() && !own.isNear(to))) {
            return null;
        }
        StoreEditor editor = own.edit();
        DiffCursor<byte[]> diff = to.changesSince(from);
        while (diff.next()) {
            if (--budget < 0) {
                return null;
            }
            editor.change(diff.key(), diff.before() != null, diff.after());
        }
        return editor.build();
    }
}
