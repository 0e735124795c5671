package org.tarndb.txn.job;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;

/** The table, index entries and build cursor of an index in one database version. */
record BuildState(DatabaseVersion version, TableDef table, TableVersion tableVersion, IndexVersion index) {
    /** Returns the state of an index in {@code version}, or null if that version does not contain it. */
    static @Nullable BuildState find(DatabaseVersion version, IndexDef index) {
        TableDef table = version.catalog().table(index.tableId());
        TableVersion tableVersion = version.table(index.tableId());
        IndexVersion indexVersion = tableVersion == null ? null : tableVersion.index(index.id());
        return table == null || tableVersion == null || indexVersion == null
                ? null
                : new BuildState(version, table, tableVersion, indexVersion);
    }

    /** Returns the rows with the large values that the index reads. */
    SortedStore rows() {
        return tableVersion.rows(entries());
    }

    IndexEntries entries() {
        return table.entries(definition());
    }

    IndexDef definition() {
        IndexDef def = table.index(index.indexId());
        if (def == null) {
            throw TarnException.internal("index " + index.indexId() + " is in the version but not in its catalog");
        }
        return def;
    }

    /** Returns whether a step that has scanned an earlier state can be installed in this one. */
    boolean continues(BuildState earlier) {
        return index.cursor() == earlier.index.cursor()
                && entries().hasSameKeys(earlier.entries())
                && table.layout().canRead(earlier.table.layout().schemaId());
    }

    boolean isActive() {
        IndexDef def = table.index(index.indexId());
        return def != null && def.isActive();
    }

    /** Returns the number of rows that the build cursor covers. For a partial or inverted index, it is an estimate. */
    long rowsCovered() {
        return (definition().shape().predicate() == null
                                && !entries().isInverted()
                                && !index.entries().isEmpty())
                        || index.cursor() == BuildCursor.START
                ? index.entries().size()
                : rows().estimate(upTo(index.cursor()));
    }

    /** Returns the rows with the large values that some indexes read. */
    SortedStore rowsFor(List<IndexEntries> indexes) {
        return tableVersion.rows(table, ordinal -> indexes.stream().anyMatch(entries -> entries.reads(ordinal)));
    }

    /** Returns the key range after the build cursor, up to a later position. */
    KeyRange rangeUpTo(BuildCursor end) {
        return new KeyRange(index.cursor().key(), false, end.key(), true);
    }

    /** Returns the key range from the start of the table to {@code end} (inclusive). */
    static KeyRange upTo(BuildCursor end) {
        return new KeyRange(null, true, end.key(), true);
    }
}
