package org.tarndb.txn.constraint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.WriteSet;
import org.tarndb.txn.view.WriteSetIndexes;

/**
 * A lookup of rows by a prefix of their primary key or of an index key.
 *
 * @param index the index to search, or null for the primary key
 */
record RowLookup(TableDef table, @Nullable IndexEntries index, byte[] prefix) {
    /** Returns the first match in the write set, or null. */
    @Nullable
    FoundRow firstInWriteSet(RunningStatement statement) {
        List<FoundRow> found = new ArrayList<>(1);
        forEachOwn(statement, row -> !found.add(row));
        return found.isEmpty() ? null : found.get(0);
    }

    /** Returns the first match in the version that the transaction has not changed, or null. */
    @Nullable
    FoundRow firstUnchanged(RunningStatement statement, DatabaseVersion version) {
        List<FoundRow> found = new ArrayList<>(1);
        forEachExcept(statement, version, statement.changes().writeSet(), row -> !found.add(row));
        return found.isEmpty() ? null : found.get(0);
    }

    /** Returns the first match in the version, or null. An incomplete index may miss rows. */
    @Nullable
    FoundRow firstIn(DatabaseVersion version) {
        TableVersion found = version.table(table.id());
        IndexVersion entries = found == null || index == null
                ? null
                : found.index(index.index().id());
        if (found == null || (index != null && entries == null)) {
            return null;
        }
        Cursor<byte[]> cursor = (entries == null ? found.rows() : entries.entries()).cursor(KeyRange.prefix(prefix));
        if (!cursor.next()) {
            return null;
        }
        byte[] key = index == null ? cursor.key() : index.rowKey(cursor.key());
        return new FoundRow(key, requireRow(found.rows().get(key)));
    }

    /** Returns whether the index exists and is fully built in the version. */
    boolean isCompleteIn(DatabaseVersion version) {
        TableVersion found = version.table(table.id());
        IndexVersion entries = found == null || index == null
                ? null
                : found.index(index.index().id());
        return index == null || (entries != null && entries.isComplete());
    }

    /** Visits the matches in the version merged with the write set. The action's own writes are not visited. */
    void forEach(RunningStatement statement, DatabaseVersion version, Consumer<FoundRow> action) {
        WriteSet writeSet = statement.changes().writeSet();
        Predicate<FoundRow> visitor = row -> {
            action.accept(row);
            return true;
        };
        forEachOwn(statement, visitor);
        forEachExcept(statement, version, writeSet, visitor);
    }

    /**
     * Returns the first match, ignoring the current statement's changes, or null.
     *
     * @param entriesAtStart the index entries of the write set at the start of the statement
     * @param except the key of a row to skip, or null
     */
    @Nullable
    FoundRow firstAtStart(
            RunningStatement statement, DatabaseVersion tip, WriteSetIndexes entriesAtStart, byte @Nullable [] except) {
        List<FoundRow> found = new ArrayList<>(1);
        Predicate<FoundRow> visitor = row -> Arrays.equals(row.key(), except) || !found.add(row);
        forEachInWriteSet(statement.writeSetAtStart(), entriesAtStart, visitor);
        if (found.isEmpty()) {
            forEachExcept(statement, tip, statement.writeSetAtStart(), visitor);
        }
        return found.isEmpty() ? null : found.get(0);
    }

    private void forEachOwn(RunningStatement statement, Predicate<FoundRow> visitor) {
        forEachInWriteSet(
                statement.changes().writeSet(), statement.transaction().writeSetIndexes(), visitor);
    }

    /** Visits the matches in a write set until the visitor returns false. */
    private void forEachInWriteSet(WriteSet writeSet, WriteSetIndexes entries, Predicate<FoundRow> visitor) {
        SortedStore changed = writeSet.changesOf(table.id());
        if (changed.isEmpty()) {
            return;
        }
        KeyRange range = KeyRange.prefix(prefix);
        Cursor<byte[]> cursor = index == null
                ? changed.cursor(range)
                : entries.entries(index, changed).cursor(range);
        while (cursor.next()) {
            byte[] key = index == null ? cursor.key() : index.rowKey(cursor);
            byte[] row = requireRow(changed.get(key));
            if (row != WriteSet.DELETED && !visitor.test(new FoundRow(key, row))) {
                return;
            }
        }
    }

    private void forEachExcept(
            RunningStatement statement, DatabaseVersion version, WriteSet except, Predicate<FoundRow> visitor) {
        TableVersion found = version.table(table.id());
        if (found == null || statement.changes().writeSet().isTruncated(table.id())) {
            return; // All rows are in the write set.
        }
        SortedStore changed = except.changesOf(table.id());
        SortedStore keys = index == null ? found.rows() : entries(statement, found, index);
        Cursor<byte[]> cursor = keys.cursor(KeyRange.prefix(prefix));
        while (cursor.next()) {
            byte[] key = index == null ? cursor.key() : index.rowKey(cursor);
            if (changed.isEmpty() || changed.get(key) == null) {
                byte[] row =
                        index == null ? cursor.value() : requireRow(found.rows().get(key));
                if (!visitor.test(new FoundRow(key, row))) {
                    return;
                }
            }
        }
    }

    /** Returns the index entries, preferring those that this transaction built. */
    private static SortedStore entries(RunningStatement statement, TableVersion table, IndexEntries index) {
        SortedStore built = statement.changes().builtIndexes().get(index.index().id());
        if (built != null) {
            return built;
        }
        IndexVersion version = table.index(index.index().id());
        return version == null ? SortedStore.empty() : version.entries();
    }

    private static byte[] requireRow(byte @Nullable [] row) {
        if (row == null) {
            throw TarnException.internal("index entry points to a missing row");
        }
        return row;
    }

    /** A row with its row key. */
    record FoundRow(byte[] key, byte[] row) {}
}
