package org.tarndb.txn.constraint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.isolation.TableReads;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.WriteSet;

/**
 * A lookup of rows by prefixes of their primary key or of an index key.
 *
 * @param index the index to search, or null for the primary key
 * @param prefixes the prefixes, none of which starts with another
 * @param filter the exact condition for a match, or null if the only prefix is a complete key. With a filter, the lookup
 *     also scans the rows that the index does not cover yet.
 */
record RowLookup(
        TableDef table,
        @Nullable IndexEntries index,
        List<byte[]> prefixes,
        @Nullable Predicate<byte[]> filter) {
    /** Creates a lookup of one complete key, which is the only kind without a filter. */
    RowLookup(TableDef table, @Nullable IndexEntries index, byte[] key) {
        this(table, index, List.of(key), null);
    }

    /** Returns whether a row has the key of a lookup of one complete key. */
    boolean hasKey(byte[] row) {
        return Arrays.equals(
                (index == null ? table.keyCodec() : index.codec()).keyOf(table.layout(), row), prefixes.get(0));
    }

    /** Adds this lookup to the activity counters, once however often it was repeated. */
    void count(RunningStatement statement, long rows) {
        statement.transaction().activity().onIndexScan(table, index == null ? null : index.index(), 1, rows, rows);
    }

    /**
     * Records the searched ranges at SERIALIZABLE, unless the transaction has replaced all rows of the table.
     *
     * @param locked whether a lock keeps the result valid until a rollback releases it
     */
    void addToReadSet(RunningStatement statement, boolean locked) {
        ReadSet reads = statement.transaction().views().reads();
        if (reads == null || statement.changes().writeSet().hasOwnBase(table.id())) {
            return;
        }
        TableReads read = (locked ? reads.forLockedRead() : reads).table(table.id());
        for (int i = 0; read != null && i < prefixes.size(); i++) {
            KeyRange range = KeyRange.prefix(prefixes.get(i));
            (index == null ? read.scan(range, false) : read.scan(index.index().id(), range, false)).markExhausted();
        }
    }

    /** Returns the first match in the write set, or null. */
    @Nullable
    FoundRow firstInWriteSet(RunningStatement statement) {
        if (index == null && filter == null) { // The prefix is a complete primary key.
            byte[] row = statement.changes().writeSet().writesOf(table.id()).get(prefixes.get(0));
            return row == null || row == WriteSet.DELETED ? null : new FoundRow(prefixes.get(0), row);
        }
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

    /** Returns the first match in the version, or null. */
    @Nullable
    FoundRow firstIn(DatabaseVersion version) {
        TableVersion found = version.table(table.id());
        return found == null ? null : firstIn(found);
    }

    @Nullable
    FoundRow firstIn(TableVersion data) {
        List<FoundRow> first = new ArrayList<>(1);
        search(data, entriesIn(data), SortedStore.empty(), () -> {}, row -> !first.add(row));
        return first.isEmpty() ? null : first.get(0);
    }

    void forEachIn(TableVersion data, Consumer<FoundRow> action) {
        search(data, entriesIn(data), SortedStore.empty(), () -> {}, row -> {
            action.accept(row);
            return true;
        });
    }

    /** Returns whether the index exists and is fully built in the version. */
    boolean isCompleteIn(DatabaseVersion version) {
        TableVersion found = version.table(table.id());
        IndexVersion entries = found == null ? null : entriesIn(found);
        return index == null || (entries != null && entries.isComplete());
    }

    private @Nullable IndexVersion entriesIn(TableVersion data) {
        return index == null ? null : data.index(index.index().id());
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

    /** Visits the matches in the write set until the visitor returns false. */
    private void forEachOwn(RunningStatement statement, Predicate<FoundRow> visitor) {
        SortedStore changed = statement.changes().writeSet().changesOf(table.id());
        if (changed.isEmpty()) {
            return;
        }
        LargeValues values = statement.values().in(statement.tip(), table);
        scan(
                index == null
                        ? changed
                        : statement.transaction().writeSetIndexes().entries(index, changed, values),
                changed,
                values,
                SortedStore.empty(),
                visitor);
    }

    private void forEachExcept(
            RunningStatement statement, DatabaseVersion version, WriteSet except, Predicate<FoundRow> visitor) {
        TableVersion found = statement.changes().writeSet().baseIn(version, table.id());
        if (found.rows().isEmpty()) {
            return; // All rows are in the write set.
        }
        long indexId = index == null ? IndexDef.NO_INDEX : index.index().id();
        SortedStore built = statement.changes().builtIndexes().get(indexId);
        IndexVersion entries = built == null ? entriesIn(found) : new IndexVersion(indexId, built, BuildCursor.END);
        search(found, entries, except.changesOf(table.id()), statement::throwIfCancelled, visitor);
    }

    /** Visits the matches among the index entries, and then among the rows beyond the build cursor. */
    private void search(
            TableVersion data,
            @Nullable IndexVersion entries,
            SortedStore skipped,
            Runnable cancellationCheck,
            Predicate<FoundRow> visitor) {
        if (index == null) {
            scan(data.rows(), data.rows(), data.largeValues(), skipped, visitor);
            return;
        }
        boolean stopped =
                entries != null && !scan(entries.entries(), data.rows(), data.largeValues(), skipped, visitor);
        if (stopped || filter == null || (entries != null && entries.isComplete())) {
            return;
        }
        KeyRange unindexed =
                new KeyRange(entries == null ? null : entries.cursor().key(), false, null, true);
        for (Cursor<byte[]> rows = data.rows().uncachedCursor(unindexed); rows.next(); ) {
            cancellationCheck.run();
            byte[] row = rows.value();
            if (matches(data.largeValues(), row)
                    && skipped.get(rows.key()) == null
                    && !visitor.test(new FoundRow(rows.key(), row))) {
                return;
            }
        }
    }

    /**
     * Visits the matches under the prefixes. Returns false as soon as the visitor does.
     *
     * @param keys the index entries of {@code rows}, or the rows themselves if there is no index
     * @param skipped a store with the keys of the rows to leave out
     */
    private boolean scan(
            SortedStore keys, SortedStore rows, LargeValues values, SortedStore skipped, Predicate<FoundRow> visitor) {
        for (byte[] prefix : prefixes) {
            Cursor<byte[]> cursor = keys.cursor(KeyRange.prefix(prefix));
            while (cursor.next()) {
                byte[] key = index == null ? cursor.key() : index.rowKey(cursor);
                if (!skipped.isEmpty() && skipped.get(key) != null) {
                    continue;
                }
                byte[] row = index == null ? cursor.value() : requireRow(rows.get(key));
                if (row != WriteSet.DELETED && matches(values, row) && !visitor.test(new FoundRow(key, row))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean matches(LargeValues values, byte[] row) {
        return filter == null || filter.test(values.attach(table, row, table::isKeyColumn));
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
