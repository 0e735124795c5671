package org.tarndb.storage.version;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.IdMap;
import org.tarndb.storage.type.TransactionSnapshot;

/** The catalog and all table data at one commit sequence number (CSN). Immutable, so reads need no locks. */
public final class DatabaseVersion {

    /**
     * @param rowsCsn the CSN of the table's last row change. For one of the {@link #changedTables}, it is the CSN that
     *     follows the version's, so that a commit rarely has to replace the entry.
     */
    private record Entry(TableVersion table, long rowsCsn) {}

    /** A linked list of the tables whose rows have changed since the last CSN was assigned. */
    private record ChangedTable(long id, @Nullable ChangedTable next) {}

    private final long csn;
    private final long commitMicros;
    private final Catalogs catalog;
    private final IdMap<Entry> tables;
    private final @Nullable ChangedTable changedTables;

    private final IdMap<SequencePosition> positions;

    private final @Nullable TransactionSnapshot transactions;

    /** The cached result of {@link NamedStore#allOf}. */
    volatile @Nullable List<NamedStore> stores;

    private DatabaseVersion(
            long csn,
            long commitMicros,
            Catalogs catalog,
            IdMap<SequencePosition> positions,
            IdMap<Entry> tables,
            @Nullable ChangedTable changedTables) {
        this(csn, commitMicros, catalog, positions, tables, changedTables, null);
    }

    private DatabaseVersion(
            long csn,
            long commitMicros,
            Catalogs catalog,
            IdMap<SequencePosition> positions,
            IdMap<Entry> tables,
            @Nullable ChangedTable changedTables,
            @Nullable TransactionSnapshot transactions) {
        this.transactions = transactions;
        this.positions = positions;
        this.csn = csn;
        this.commitMicros = commitMicros;
        this.catalog = catalog;

        this.tables = tables;
        this.changedTables = changedTables;
    }

    /** Returns the version of a new database, with no tables and CSN 0. */
    public static DatabaseVersion empty() {
        return new DatabaseVersion(
                0, 0, new Catalogs(Catalog.empty(), IdMap.empty()), IdMap.empty(), IdMap.empty(), null);
    }

    /** Returns this version's position in the commit order. */
    public long csn() {
        return csn;
    }

    /** Returns the wall-clock time of the last commit in microseconds since 1970, or 0 if there was none. */
    public long commitMicros() {
        return commitMicros;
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
        return catalog.usable != catalog.declared && usableCatalog() != catalog();
    }

    /** The catalog and its usable form, shared by the versions in which the same indexes are complete. */
    private static final class Catalogs {
        private final Catalog declared;
        /** The IDs of the tables that have an incomplete index. */
        private final IdMap<Boolean> incomplete;

        private volatile @Nullable Catalog usable;

        Catalogs(Catalog declared, IdMap<Boolean> incomplete) {
            this.declared = declared;
            this.incomplete = incomplete;
        }

        Catalogs withTable(long tableId, @Nullable TableVersion table) {
            boolean complete = table == null || table.isComplete();
            return new Catalogs(declared, incomplete.with(tableId, complete ? null : true));
        }

        synchronized Catalog computeUsable(DatabaseVersion version) {
            Catalog result = usable;
            if (result != null) {
                return result;
            }
            result = declared;
            for (long tableId : incomplete.ids()) {
                TableDef table = declared.table(tableId);
                for (IndexVersion entries :
                        Objects.requireNonNull(version.table(tableId)).indexes()) {
                    IndexDef index = table == null || entries.isComplete() ? null : table.index(entries.indexId());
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
        Entry entry = tables.get(tableId);
        return entry == null ? null : entry.table;
    }

    /**
     * Returns an upper bound on the CSN of the table's last row change. The rows are identical in all versions from
     * that CSN through this version.
     */
    public long rowsCsn(long tableId) {
        Entry entry = tables.get(tableId);
        return entry == null ? csn : Math.min(csn, entry.rowsCsn);
    }

    /**
     * Returns a copy with the new CSN, which also becomes the {@link #rowsCsn} of tables changed since the last call.
     */
    public DatabaseVersion withCsn(long newCsn) {
        return withCommit(newCsn, commitMicros);
    }

    /** Behaves like {@link #withCsn}, and also sets the commit time. */
    public DatabaseVersion withCommit(long newCsn, long newMicros) {
        return withCommit(newCsn, newMicros, null);
    }

    /** Behaves like {@link #withCsn}, and also sets the commit time and the {@link #transactions}. */
    public DatabaseVersion withCommit(long newCsn, long newMicros, @Nullable TransactionSnapshot ended) {
        return newCsn == csn + 1
                ? new DatabaseVersion(newCsn, newMicros, catalog, positions, tables, null, ended)
                : assignCsns(newCsn, newMicros, tableId -> newCsn).withTransactions(ended);
    }

    /**
     * Returns the transactions that had ended in this version, or null if they are unknown. They are not stored, and
     * the copies of a version lose them, so only the versions that a leader has prepared have them.
     */
    public @Nullable TransactionSnapshot transactions() {
        return transactions;
    }

    public DatabaseVersion withTransactions(@Nullable TransactionSnapshot ended) {
        return new DatabaseVersion(csn, commitMicros, catalog, positions, tables, changedTables, ended);
    }

    private DatabaseVersion assignCsns(long newCsn, long newMicros, LongUnaryOperator rowsCsnOf) {
        IdMap<Entry> assigned = tables;
        for (ChangedTable changed = changedTables; changed != null; changed = changed.next) {
            Entry entry = assigned.get(changed.id);
            if (entry != null && entry.rowsCsn == csn + 1) {
                assigned = assigned.with(changed.id, new Entry(entry.table, rowsCsnOf.applyAsLong(changed.id)));
            }
        }
        return new DatabaseVersion(newCsn, newMicros, catalog, positions, assigned, null);
    }

    /** Returns a copy with a table's {@link #rowsCsn} set explicitly, as needed when loading a checkpoint. */
    public DatabaseVersion withRowsCsn(long tableId, long rowsCsn) {
        TableVersion table = table(tableId);
        return table == null
                ? this
                : new DatabaseVersion(
                        csn,
                        commitMicros,
                        catalog,
                        positions,
                        tables.with(tableId, new Entry(table, rowsCsn)),
                        changedTables);
    }

    /** Returns a copy with the CSNs of a version that has the same tables and rows, possibly stored differently. */
    public DatabaseVersion withCsnsOf(DatabaseVersion other) {
        return assignCsns(other.csn, other.commitMicros, other::rowsCsn);
    }

    /**
     * Returns a copy in which each table has the same rows and build cursors, but may store them differently. If
     * {@code unchanged} has the same catalog, the tables that it shares are taken from {@code earlier}.
     */
    DatabaseVersion mapTables(
            DatabaseVersion unchanged,
            DatabaseVersion earlier,
            BiFunction<TableDef, TableVersion, TableVersion> mapper) {
        BiFunction<Long, Entry, Entry> mapEntry = (id, entry) -> {
            TableDef table = catalog().table(id);
            return new Entry(table == null ? entry.table : mapper.apply(table, entry.table), rowsCsn(id));
        };
        IdMap<Entry> mapped = earlier.tables;
        if (unchanged.catalog() == catalog() && earlier.catalog() == catalog()) {
            for (long id : tablesNotSharedWith(unchanged)) {
                mapped = mapped.with(id, mapEntry.apply(id, Objects.requireNonNull(tables.get(id))));
            }
        } else {
            mapped = tables.map(mapEntry);
        }
        return new DatabaseVersion(csn, commitMicros, catalog, positions, mapped, null);
    }

    void forEachTable(Consumer<TableVersion> action) {
        for (TableDef table : catalog().storedTables()) {
            TableVersion data = table(table.id());
            if (data != null) {
                action.accept(data);
            }
        }
    }

    public DatabaseVersion withCatalog(Catalog changed) {
        return changed == catalog()
                ? this
                : new DatabaseVersion(
                        csn, commitMicros, new Catalogs(changed, catalog.incomplete), positions, tables, changedTables);
    }

    /** Returns the position at which a sequence resumes after recovery, or null if its counter is unused. */
    public @Nullable SequencePosition sequencePosition(long counterId) {
        return positions.get(counterId);
    }

    /** Returns a new map of every {@link #sequencePosition}, by counter ID. */
    public SortedMap<Long, SequencePosition> sequencePositions() {
        SortedMap<Long, SequencePosition> all = new TreeMap<>();
        for (long id : positions.ids()) {
            all.put(id, positions.get(id));
        }
        return all;
    }

    /** Returns a copy with a counter's position set, or removed if it is null. */
    public DatabaseVersion withSequencePosition(long counterId, @Nullable SequencePosition position) {
        return new DatabaseVersion(
                csn, commitMicros, catalog, positions.with(counterId, position), tables, changedTables);
    }

    public DatabaseVersion withSequencePositions(Map<Long, SequencePosition> all) {
        IdMap<SequencePosition> changed = IdMap.empty();
        for (Map.Entry<Long, SequencePosition> position : all.entrySet()) {
            changed = changed.with(position.getKey(), position.getValue());
        }
        return new DatabaseVersion(csn, commitMicros, catalog, changed, tables, changedTables);
    }

    /** Returns the IDs of the tables whose data may differ in another version, in time proportional to their number. */
    public List<Long> tablesNotSharedWith(DatabaseVersion other) {
        return tables.idsNotIn(other.tables);
    }

    /** Returns the IDs of the objects that may have been created, dropped, altered or written since a version. */
    public Set<Long> changedSince(DatabaseVersion older) {
        Set<Long> ids = new HashSet<>(tablesNotSharedWith(older));
        ids.addAll(older.tablesNotSharedWith(this));
        ids.addAll(catalog().idsNotSharedWith(older.catalog()));
        return ids;
    }

    /** Returns a copy with the table's data added or replaced. */
    public DatabaseVersion withTable(long tableId, TableVersion table) {
        Entry old = tables.get(tableId);
        if (old != null && old.table == table) {
            return this;
        }
        long rowsCsn = old != null && old.table.rows() == table.rows() ? old.rowsCsn : csn + 1;
        boolean firstChange = old == null || old.rowsCsn != rowsCsn;
        return new DatabaseVersion(
                csn,
                commitMicros,
                old != null && old.table.hasSameCursors(table) ? catalog : catalog.withTable(tableId, table),
                positions,
                tables.with(tableId, new Entry(table, rowsCsn)),
                firstChange ? new ChangedTable(tableId, changedTables) : changedTables);
    }

    /** Returns a copy in which the indexes that are not active yet have no entries, so that their builds start over. */
    public DatabaseVersion withBuildsRestarted() {
        DatabaseVersion version = this;
        for (TableDef table : catalog().storedTables()) {
            for (IndexDef index : table.storedIndexes()) {
                TableVersion data = version.table(table.id());
                if (data != null && !index.isActive()) {
                    version = version.withTable(table.id(), data.withIndex(IndexVersion.startBuild(index.id())));
                }
            }
        }
        return version;
    }

    public DatabaseVersion withoutTable(long tableId) {
        return tables.get(tableId) == null
                ? this
                : new DatabaseVersion(
                        csn,
                        commitMicros,
                        catalog.withTable(tableId, null),
                        positions,
                        tables.with(tableId, null),
                        changedTables);
    }

    /** Returns whether a rewrite has discarded the row schema that a table had in an older version. */
    public boolean isRewrittenSince(DatabaseVersion older, long tableId) {
        return catalog() != older.catalog()
                && catalog().object(tableId) instanceof TableDef table
                && older.catalog().object(tableId) instanceof TableDef before
                && !table.layout().canRead(before.layout().schemaId());
    }
}
