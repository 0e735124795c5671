package org.tarndb.txn.view;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.isolation.TableReads;

/** A read view over a database version and a write set. */
public final class VersionReadView implements ReadView {
    /** A transaction's protection of the tables that it reads. */
    public interface Guard {
        /** Reports a read of a table in a version, and returns that version or a newer one to read instead. */
        DatabaseVersion open(TableDef table, DatabaseVersion version);
    }

    /** The source of the data to which a write set applies, if DDL has made it differ from that of the version. */
    public interface Bases {
        TableVersion baseIn(DatabaseVersion version, TableDef table);
    }

    private static final WriteSetIndexes UNUSED = new WriteSetIndexes();

    /** A placeholder for views with an empty write set, which never use it. */
    public static final WriteSetIndexes.Source NO_INDEXES = () -> UNUSED;

    private final DatabaseVersion version;
    private final Catalog catalog;
    private final WriteSet writeSet;
    private final WriteSetIndexes.Source writeSetIndexes;
    private final @Nullable ReadSet reads;
    private final Set<Long> staleTables;
    private final @Nullable Bases bases;
    private final @Nullable Guard guard;
    private @Nullable TableDef overwritten;

    /**
     * Creates a view.
     *
     * @param catalog the version's catalog with the transaction's changes
     * @param reads the read set to record reads in, or null
     */
    public VersionReadView(
            DatabaseVersion version,
            Catalog catalog,
            WriteSet writeSet,
            WriteSetIndexes.Source writeSetIndexes,
            @Nullable ReadSet reads) {
        this(version, catalog, writeSet, writeSetIndexes, reads, Set.of(), null, null);
    }

    /**
     * Creates a view for a transaction's statement.
     *
     * @param staleTables the IDs of the tables that fail with SERIALIZATION_FAILURE
     * @param bases null if the transaction has not changed the catalog
     */
    public VersionReadView(
            DatabaseVersion version,
            Catalog catalog,
            WriteSet writeSet,
            WriteSetIndexes.Source writeSetIndexes,
            @Nullable ReadSet reads,
            Set<Long> staleTables,
            @Nullable Bases bases,
            @Nullable Guard guard) {
        this.bases = bases;
        this.guard = guard;
        this.staleTables = staleTables;
        this.version = version;
        this.catalog = catalog;
        this.writeSet = writeSet;
        this.writeSetIndexes = writeSetIndexes;
        this.reads = reads;
    }

    /** Creates a view that does not track reads. */
    public VersionReadView(
            DatabaseVersion version, Catalog catalog, WriteSet writeSet, WriteSetIndexes writeSetIndexes) {
        this(version, catalog, writeSet, () -> writeSetIndexes, null);
    }

    /** Returns a view of the version with an empty write set. */
    public static VersionReadView of(DatabaseVersion version) {
        return new VersionReadView(version, version.usableCatalog(), WriteSet.EMPTY, NO_INDEXES, null);
    }

    /** Creates the error for a schema change that needs rows that are missing from the read snapshot. */
    public static TarnException staleTableError(TableDef table) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail("Rows of table \"" + table.name() + "\" were changed by another transaction.")
                .withHint("Retry the transaction, and start it with LOCK TABLE ... IN EXCLUSIVE MODE.");
    }

    /** Keeps full scans of a table out of the block cache, because the statement replaces all of its rows. */
    public void expectOverwrite(TableDef table) {
        overwritten = table;
    }

    public DatabaseVersion version() {
        return version;
    }

    public WriteSet writeSet() {
        return writeSet;
    }

    @Override
    public long csn() {
        return version.csn();
    }

    @Override
    public @Nullable TransactionSnapshot transactions() {
        return version.transactions();
    }

    @Override
    public Catalog catalog() {
        return catalog;
    }

    @Override
    public boolean tracksReads() {
        return reads != null;
    }

    @Override
    public TableView statistics(TableDef table) {
        return viewOf(table, version);
    }

    @Override
    public long estimateRows(TableDef table) {
        if (table.isPartitioned()) {
            return catalog.partitions(table)
                    .estimateRows(id -> catalog.object(id) instanceof TableDef partition ? estimateRows(partition) : 0);
        }
        long added = writeSet.writesOf(table.id()).addedRows;
        return baseIn(version, table).rows().size() + (added > VersionTableView.FEW_WRITES ? added : 0);
    }

    private TableVersion baseIn(DatabaseVersion source, TableDef table) {
        return bases == null ? writeSet.baseIn(source, table.id()) : bases.baseIn(source, table);
    }

    private VersionTableView viewOf(TableDef table, DatabaseVersion source) {
        return new VersionTableView(table, baseIn(source, table), writeSet, writeSetIndexes, table == overwritten);
    }

    @Override
    public TableView table(TableDef table) {
        if (!staleTables.isEmpty() && staleTables.contains(table.id()) && !writeSet.isTruncated(table.id())) {
            throw staleTableError(table);
        }
        VersionTableView view = viewOf(table, guard == null ? version : guard.open(table, version));
        TableReads tableReads = reads == null || writeSet.hasOwnBase(table.id()) ? null : reads.table(table.id());
        return tableReads == null ? view : new ReadTrackingTableView(view, tableReads);
    }
}
