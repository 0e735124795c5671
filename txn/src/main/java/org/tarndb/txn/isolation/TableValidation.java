package org.tarndb.txn.isolation;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyDictionary;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.isolation.TableReads.IndexReads;

/**
 * The validation of one table's reads between two versions. The two strategies are equivalent:
 * {@link #checkChangedRows} looks up each changed row in the read set, and {@link #checkReadRanges} searches each read
 * range for changes.
 */
final class TableValidation {
    private final TableDef table;
    private final TableReads reads;
    private final TableVersion from;
    private final TableVersion to;
    /** Parallel to {@code reads.indexes()}. */
    private final List<IndexEntries> entries;
    /** Whether every row counts as read, because a scanned index was dropped or the key encoding changed. */
    private final boolean wholeTable;

    /**
     * @param before the table definition in the read snapshot
     * @param now the table definition in {@code to}
     */
    TableValidation(TableDef before, TableDef now, TableReads reads, TableVersion from, TableVersion to) {
        this.table = now;
        this.reads = reads;
        this.from = from;
        this.to = to;
        this.wholeTable = !hasSameKeyEncoding(before, now) || !hasSameIndexes(before, now, reads.indexes());
        this.entries = wholeTable
                ? List.of()
                : reads.indexes().stream()
                        .map(read -> entries(now, read.indexId()))
                        .toList();
    }

    /** Returns whether the indexes that were read still exist, and derive their keys in the same way. */
    private static boolean hasSameIndexes(TableDef before, TableDef now, List<IndexReads> read) {
        for (IndexReads indexReads : read) {
            IndexDef index = now.index(indexReads.indexId());
            IndexDef old = before.index(indexReads.indexId());
            if (index == null
                    || old == null
                    || !index.isActive()
                    || !before.entries(old).hasSameKeys(now.entries(index))) {
                return false;
            }
        }
        return true;
    }

    private static IndexEntries entries(TableDef table, long indexId) {
        IndexDef index = table.index(indexId);
        if (index == null) {
            throw TarnException.internal("index " + indexId + " of table " + table.name() + " does not exist");
        }
        return table.entries(index);
    }

    /** Returns whether the key encoding is unchanged. Appended columns do not affect it. */
    private static boolean hasSameKeyEncoding(TableDef before, TableDef now) {
        if (before == now) {
            return true;
        }
        int columns = before.columns().size();
        return now.columns().size() >= columns
                && before.primaryKey().equals(now.primaryKey())
                && types(before, columns).equals(types(now, columns));
    }

    private static List<SqlType> types(TableDef table, int columns) {
        return table.columns().subList(0, columns).stream().map(ColumnDef::type).toList();
    }

    /**
     * Checks each changed row against the read set.
     *
     * @return false if validation stopped because more than {@code budget} rows changed
     * @throws TarnException SERIALIZATION_FAILURE
     */
    boolean checkChangedRows(long budget) {
        if (!to.rows().isNear(from.rows())) {
            return false;
        }
        long remaining = budget;
        DiffCursor<byte[]> changes = to.rows().changesSince(from.rows());
        while (changes.next()) {
            check(changes.key(), changes.before(), changes.after());
            if (--remaining < 0) {
                return false;
            }
        }
        return true;
    }

    private void check(byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
        if (table.layout().sameVersion(before, after)) {
            return; // A job has filled the row.
        }
        if (wholeTable || reads.rows().contains(key)) {
            throw rowConflict(key);
        }
        for (int i = 0; i < entries.size(); i++) {
            RangeSet read = reads.indexes().get(i).entries();
            IndexEntries index = entries.get(i);
            if (isRead(read, index, from.largeValues().attachIfPresent(index, before), key)
                    || isRead(read, index, to.largeValues().attachIfPresent(index, after), key)) {
                throw conflict("row " + RowText.key(table, key), index);
            }
        }
    }

    private static boolean isRead(RangeSet read, IndexEntries index, byte @Nullable [] row, byte[] key) {
        KeyDictionary keys = index.keys(row);
        return IntStream.range(0, keys.size()).anyMatch(i -> read.contains(IndexEntries.join(keys.get(i), key)));
    }

    /**
     * Checks each read range for changes.
     *
     * @throws TarnException SERIALIZATION_FAILURE
     */
    void checkReadRanges() {
        if (wholeTable) {
            checkRange(KeyRange.all());
            return;
        }
        reads.rows().toList().forEach(this::checkRange);
        for (int i = 0; i < entries.size(); i++) {
            for (KeyRange range : reads.indexes().get(i).entries().toList()) {
                checkRange(entries.get(i), range);
            }
        }
    }

    private void checkRange(KeyRange range) {
        DiffCursor<byte[]> changes = to.rows().changesSince(from.rows(), range);
        while (changes.next()) {
            if (!table.layout().sameVersion(changes.before(), changes.after())) {
                throw rowConflict(changes.key());
            }
        }
    }

    private void checkRange(IndexEntries index, KeyRange range) {
        SortedStore before = entriesIn(from, index);
        DiffCursor<byte[]> changes = entriesIn(to, index).changesSince(before, range);
        while (changes.next()) {
            // Compare contents, because REINDEX creates new arrays with equal bytes.
            if (!Arrays.equals(changes.before(), changes.after())) {
                throw conflict(index, changes.key());
            }
        }
        // The entries are the same; a row may have changed in columns that are not in the index.
        Cursor<byte[]> read = before.cursor(range);
        while (read.next()) {
            byte[] rowKey = index.rowKey(read);
            if (!table.layout().sameVersion(from.rows().get(rowKey), to.rows().get(rowKey))) {
                throw conflict(index, read.key());
            }
        }
    }

    private static SortedStore entriesIn(TableVersion version, IndexEntries index) {
        IndexVersion found = version.index(index.index().id());
        if (found == null) {
            throw TarnException.internal("index " + index + " is in the catalog but not in the version of its table");
        }
        return found.entries();
    }

    private TarnException rowConflict(byte[] key) {
        if (wholeTable) { // The key's encoding is unknown, so the message cannot show it.
            return new TarnException(
                            ErrorCode.SERIALIZATION_FAILURE,
                            "could not serialize access due to concurrent schema change")
                    .withDetail("The rows and the keys or indexes of table \"" + table.name()
                            + "\" changed after this transaction read it.")
                    .withHint("Retry the transaction.");
        }
        return conflict(RowText.row(table, key));
    }

    private TarnException conflict(IndexEntries index, byte[] entry) {
        String object = index.isInverted()
                ? "row " + RowText.key(table, index.rowKey(entry))
                : "key " + index.describe(Arrays.copyOf(entry, index.keyLength(entry)));
        return conflict(object, index);
    }

    private TarnException conflict(String object, IndexEntries index) {
        return conflict(object + " in index \"" + index + "\" of table \"" + table.name() + "\"");
    }

    private static TarnException conflict(String object) {
        return new TarnException(
                        ErrorCode.SERIALIZATION_FAILURE,
                        "could not serialize access due to read/write dependencies among transactions")
                .withDetail(
                        "Another transaction changed " + object + ", which this transaction has read or searched for.")
                .withHint("Retry the transaction.");
    }
}
