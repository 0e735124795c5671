package org.tarndb.storage.version;

import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;

/** The catalog and all table data at one commit sequence number (CSN). Immutable, so reads need no locks. */
public final class DatabaseVersion {
    /** A placeholder in {@code rowsCsns} that {@link #withCsn} replaces with the new version's CSN. */
    private static final long UNASSIGNED = -1;

    private final long csn;
    private final Catalogs catalog;
    private final long[] tableIds;
    private final TableVersion[] tables;
    /** The CSN of the last row change in each table. */
    private final long[] rowsCsns;

    private final Map<Long, SequencePosition> positions;

    private DatabaseVersion(
            long csn,
            Catalogs catalog,
            Map<Long, SequencePosition> positions,
            long[] tableIds,
            TableVersion[] tables,
            long[] rowsCsns) {
        this.positions = positions;
        this.csn = csn;
        this.catalog = catalog;
        this.tableIds = tableIds;
        this.tables = tables;
        this.rowsCsns = rowsCsns;
    }

    /** Returns the version of a new database, with no tables and CSN 0. */
    public static DatabaseVersion empty() {
        return new DatabaseVersion(
                0, new Catalogs(Catalog.empty()), Map.of(), new long[0], new TableVersion[0], new long[0]);
    }

    /** Returns this version's position in the commit order. */
    public long csn() {
        return csn;
    }

    public Catalog catalog() {
        return catalog.declared;
    }

    /**
     * Returns the catalog for planning queries. An active index that this node has not finished building appears in it
     * as being built. It is the same object as {@link #catalog} if there is no such index.
     */
    public Catalog usableCatalog() {
        Catalog usable = catalog.usable;
        return usable != null ? usable : catalog.computeUsable(this);
    }

    /** Returns whether an active index is incomplete, which happens only on a node that lags behind its cluster. */
    public boolean hasIncompleteIndexes() {
        return usableCatalog() != catalog();
    }

    /** The catalog and its usable form, shared by the versions in which the same indexes are complete. */
    private static final class Catalogs {
        private final Catalog declared;
        private volatile @Nullable Catalog usable;

        Catalogs(Catalog declared) {
            this.declared = declared;
        }

        synchronized Catalog computeUsable(DatabaseVersion version) {
            Catalog result = usable;
            if (result != null) {
                return result;
            }
            result = declared;
            for (int i = 0; i < version.tables.length; i++) {
                for (IndexVersion entries : version.tables[i].indexes()) {
                    TableDef table = entries.isComplete() ? null : declared.table(version.tableIds[i]);
                    IndexDef index = table == null ? null : table.index(entries.indexId());
                    if (index != null && index.isActive()) {
                        result = result.withIndex(index.withState(IndexState.BUILDING));
                    }
                }
            }
            usable = result;
            return result;
        }
    }

    /** Returns the table's data, or null if the table does not exist. */
    public @Nullable TableVersion table(long tableId) {
        int index = Arrays.binarySearch(tableIds, tableId);
        return index < 0 ? null : tables[index];
    }

    /**
     * Returns an upper bound on the CSN of the table's last row change. The rows are identical in all versions from
     * that CSN through this version.
     */
    public long rowsCsn(long tableId) {
        int index = Arrays.binarySearch(tableIds, tableId);
        return index < 0 || rowsCsns[index] == UNASSIGNED ? csn : rowsCsns[index];
    }

    /**
     * Returns a copy with the new CSN, which also becomes the {@link #rowsCsn} of tables changed since the last call.
     */
    public DatabaseVersion withCsn(long newCsn) {
        long[] stamped = rowsCsns;
        for (int index = 0; index < rowsCsns.length; index++) {
            if (rowsCsns[index] == UNASSIGNED) {
                stamped = stamped == rowsCsns ? rowsCsns.clone() : stamped;
                stamped[index] = newCsn;
            }
        }
        return new DatabaseVersion(newCsn, catalog, positions, tableIds, tables, stamped);
    }

    /** Returns a copy with a table's {@link #rowsCsn} set explicitly, as needed when loading a checkpoint. */
    public DatabaseVersion withRowsCsn(long tableId, long rowsCsn) {
        int index = Arrays.binarySearch(tableIds, tableId);
        if (index < 0) {
            return this;
        }
        long[] stamped = rowsCsns.clone();
        stamped[index] = rowsCsn;
        return new DatabaseVersion(csn, catalog, positions, tableIds, tables, stamped);
    }

    /** Returns a copy with the CSNs of a version that has the same tables and rows, possibly stored differently. */
    public DatabaseVersion withCsnsOf(DatabaseVersion other) {
        return new DatabaseVersion(other.csn, catalog, positions, tableIds, tables, other.rowsCsns);
    }

    public DatabaseVersion withCatalog(Catalog changed) {
        return changed == catalog()
                ? this
                : new DatabaseVersion(csn, new Catalogs(changed), positions, tableIds, tables, rowsCsns);
    }

    /** Returns the positions at which sequences resume after recovery, by counter ID. Unused counters are absent. */
    public Map<Long, SequencePosition> sequencePositions() {
        return positions;
    }

    public DatabaseVersion withSequencePositions(Map<Long, SequencePosition> changed) {
        return new DatabaseVersion(csn, catalog, Map.copyOf(changed), tableIds, tables, rowsCsns);
    }

    /** Returns a copy with the table's data added or replaced. */
    public DatabaseVersion withTable(long tableId, TableVersion table) {
        int index = Arrays.binarySearch(tableIds, tableId);
        if (index >= 0) {
            if (tables[index] == table) {
                return this;
            }
            TableVersion[] changed = tables.clone();
            changed[index] = table;
            return new DatabaseVersion(
                    csn,
                    tables[index].hasSameCursors(table) ? catalog : new Catalogs(catalog()),
                    positions,
                    tableIds,
                    changed,
                    tables[index].rows() == table.rows() ? rowsCsns : markRowsChanged(index));
        }
        int insertion = -index - 1;
        long[] ids = new long[tableIds.length + 1];
        TableVersion[] changed = new TableVersion[tables.length + 1];
        System.arraycopy(tableIds, 0, ids, 0, insertion);
        System.arraycopy(tables, 0, changed, 0, insertion);
        ids[insertion] = tableId;
        changed[insertion] = table;
        long[] csns = new long[ids.length];
        System.arraycopy(rowsCsns, 0, csns, 0, insertion);
        System.arraycopy(rowsCsns, insertion, csns, insertion + 1, rowsCsns.length - insertion);
        csns[insertion] = UNASSIGNED;
        System.arraycopy(tableIds, insertion, ids, insertion + 1, tableIds.length - insertion);
        System.arraycopy(tables, insertion, changed, insertion + 1, tables.length - insertion);
        return new DatabaseVersion(csn, new Catalogs(catalog()), positions, ids, changed, csns);
    }

    private long[] markRowsChanged(int index) {
        if (rowsCsns[index] == UNASSIGNED) {
            return rowsCsns;
        }
        long[] changed = rowsCsns.clone();
        changed[index] = UNASSIGNED;
        return changed;
    }

    /** Returns a copy in which the indexes that are not active yet have no entries, so that their builds start over. */
    public DatabaseVersion withBuildsRestarted() {
        DatabaseVersion version = this;
        for (TableDef table : catalog().tables()) {
            for (IndexDef index : table.indexes()) {
                TableVersion data = version.table(table.id());
                if (data != null && !index.isActive()) {
                    version = version.withTable(table.id(), data.withIndex(IndexVersion.startBuild(index.id())));
                }
            }
        }
        return version;
    }

    public DatabaseVersion withoutTable(long tableId) {
        int index = Arrays.binarySearch(tableIds, tableId);
        if (index < 0) {
            return this;
        }
        long[] ids = new long[tableIds.length - 1];
        TableVersion[] changed = new TableVersion[tables.length - 1];
        System.arraycopy(tableIds, 0, ids, 0, index);
        System.arraycopy(tables, 0, changed, 0, index);
        System.arraycopy(tableIds, index + 1, ids, index, ids.length - index);
        System.arraycopy(tables, index + 1, changed, index, changed.length - index);
        long[] csns = new long[ids.length];
        System.arraycopy(rowsCsns, 0, csns, 0, index);
        System.arraycopy(rowsCsns, index + 1, csns, index, csns.length - index);
        return new DatabaseVersion(csn, catalog, positions, ids, changed, csns);
    }
}
