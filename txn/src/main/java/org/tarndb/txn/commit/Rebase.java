package org.tarndb.txn.commit;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.index.DuplicateKeys;

/**
 * A three-way merge that moves a version built outside the commit latch onto a newer tip. The transaction still holds
 * its row locks, so concurrent changes are disjoint from its own and can be copied into its trees.
 */
final class Rebase {
    private final DatabaseVersion base;
    private final DatabaseVersion applied;
    private final DatabaseVersion tip;
    private final Changes changes;
    private long budget;

    private Rebase(DatabaseVersion base, DatabaseVersion applied, DatabaseVersion tip, Changes changes, long budget) {
        this.changes = changes;
        this.base = base;
        this.applied = applied;
        this.tip = tip;
        this.budget = budget;
    }

    /**
     * Returns the tip with the differences between {@code base} and {@code applied} applied.
     *
     * @param changes the changes that turned {@code base} into {@code applied}
     * @param budget the maximum number of tree entries to copy
     * @return null if the budget is exceeded, an index was added, dropped or given other keys, a build cursor moved,
     *     or both sides changed the catalog or wrote the same unique key
     */
    static @Nullable DatabaseVersion onto(
            DatabaseVersion base, DatabaseVersion applied, DatabaseVersion tip, Changes changes, long budget) {
        return new Rebase(base, applied, tip, changes, budget).run();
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
            if (hasOtherKeys(tableId)) {
                return null;
            }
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

    /** Returns whether a REINDEX has changed the keys of an index since the base. */
    private boolean hasOtherKeys(long tableId) {
        TableDef before = base.catalog().table(tableId);
        TableDef now = tip.catalog().table(tableId);
        if (before == null || now == null || before == now) {
            return false;
        }
        return before.entries().stream()
                .anyMatch(old -> now.index(old.index().id()) != null && !old.hasSameKeys(now.entries(old.index())));
    }

    private @Nullable TableVersion mergeTable(
            @Nullable TableDef table, TableVersion from, TableVersion own, TableVersion to) {
        if (table == null) {
            return null;
        }
        if (hasRemovedIndex(from, to)) {
            return null;
        }
        SortedStore written = changes.writeSet().changesOf(table.id());
        SortedStore rows = mergeTree(
                from.rows(),
                own.rows(),
                to.rows(),
                diff -> written.get(diff.key()) != null && table.layout().sameVersion(diff.before(), diff.after()));
        LargeValues values = mergeValues(from.largeValues(), own.largeValues(), to.largeValues());
        if (rows == null || values == null) {
            return null;
        }
        TableVersion result = to.withRows(rows).withLargeValues(values);
        for (IndexVersion index : to.indexes()) {
            IndexVersion fromIndex = from.index(index.indexId());
            IndexVersion ownIndex = own.index(index.indexId());
            if (fromIndex == null || ownIndex == null || fromIndex.cursor() != index.cursor()) {
                return null;
            }
            IndexDef def = table.index(index.indexId());
            IndexEntries unique = def != null && def.unique() ? table.entries(def) : null;
            SortedStore entries = mergeEntries(unique, fromIndex.entries(), ownIndex.entries(), index.entries());
            SortedStore writtenKeys =
                    mergeEntries(unique, fromIndex.writtenKeys(), ownIndex.writtenKeys(), index.writtenKeys());
            if (entries == null || writtenKeys == null) {
                return null;
            }
            result = result.withIndex(index.withEntries(entries).withWrittenKeys(writtenKeys));
        }
        return result;
    }

    private @Nullable LargeValues mergeValues(LargeValues from, LargeValues own, LargeValues to) {
        Set<Integer> columnIds = new HashSet<>(from.columnIds());
        columnIds.addAll(own.columnIds());
        LargeValues result = to;
        for (int id : columnIds) {
            SortedStore merged = own.store(id) == from.store(id)
                    ? to.store(id)
                    : mergeTree(from.store(id), own.store(id), to.store(id), diff -> false);
            if (merged == null) {
                return null;
            }
            result = result.with(id, merged);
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
     * Merges index entries, or returns null if a concurrent commit wrote one of the transaction's unique keys. Key locks
     * normally prevent this, but statements that ran before an index was registered did not lock its keys.
     *
     * @param unique the index if it is unique, and otherwise null
     */
    private @Nullable SortedStore mergeEntries(
            @Nullable IndexEntries unique, SortedStore from, SortedStore own, SortedStore to) {
        SortedStore merged = mergeTree(from, own, to, diff -> false);
        if (merged == null || unique == null) {
            return merged;
        }
        for (DiffCursor<byte[]> diff = to.changesSince(from); diff.next(); ) {
            byte[] entry = diff.key();
            if (diff.after() != null && unique.mustBeUnique(entry)) {
                byte[] key = Arrays.copyOf(entry, unique.keyLength(entry));
                if (DuplicateKeys.findDuplicate(merged, unique, key, unique.rowKey(entry)) != null) {
                    return null;
                }
            }
        }
        return merged;
    }

    /** @param isReplaced selects the rows that a job has filled without a lock, and that the transaction replaces */
    private @Nullable SortedStore mergeTree(
            SortedStore from, SortedStore own, SortedStore to, Predicate<DiffCursor<byte[]>> isReplaced) {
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
            if (!isReplaced.test(diff)) {
                editor.change(diff.key(), diff.before() != null, diff.after());
            }
        }
        return editor.build();
    }
}
