package org.tarndb.txn.view;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.isolation.ReadSet;
import org.tarndb.txn.isolation.TableReads;

/** A read view over a database version and a write set. */
public final class VersionReadView implements ReadView {
    /** A placeholder for views with an empty write set, which never use it. */
    private static final WriteSetIndexes NO_INDEXES = new WriteSetIndexes();

    private final DatabaseVersion version;
    private final Catalog catalog;
    private final WriteSet writeSet;
    private final WriteSetIndexes writeSetIndexes;
    private final @Nullable ReadSet reads;
    private final Set<Long> staleTables;
    private final Map<Long, Boolean> deferredTables;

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
            WriteSetIndexes writeSetIndexes,
            @Nullable ReadSet reads) {
        this(version, catalog, writeSet, writeSetIndexes, reads, Set.of(), Map.of());
    }

    private VersionReadView(
            DatabaseVersion version,
            Catalog catalog,
            WriteSet writeSet,
            WriteSetIndexes writeSetIndexes,
            @Nullable ReadSet reads,
            Set<Long> staleTables,
            Map<Long, Boolean> deferredTables) {
        this.deferredTables = deferredTables;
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
        this(version, catalog, writeSet, writeSetIndexes, null);
    }

    /** Returns a view of the version with an empty write set. */
    public static VersionReadView of(DatabaseVersion version) {
        return new VersionReadView(version, version.usableCatalog(), WriteSet.EMPTY, NO_INDEXES);
    }

    /**
     * Returns a copy that rejects reads of some tables.
     *
     * @param stale the IDs of the tables that fail with SERIALIZATION_FAILURE
     * @param deferred the IDs of the tables that await their cut-over, each with whether it changes the row format
     */
    public VersionReadView rejecting(Set<Long> stale, Map<Long, Boolean> deferred) {
        return new VersionReadView(version, catalog, writeSet, writeSetIndexes, reads, stale, deferred);
    }

    /** Creates the error for an access that should have been preceded by the transaction's cut-over. */
    public static TarnException deferredTableError(TableDef table) {
        return new TarnException(
                        ErrorCode.OBJECT_IN_USE,
                        "cannot access " + table.describe() + " before its schema change has cut over")
                .withHint("Query the table first, or commit.");
    }

    /** Creates the error for a schema change that needs rows that are missing from the read snapshot. */
    public static TarnException staleTableError(TableDef table) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail("Rows of table \"" + table.name() + "\" were changed by another transaction.")
                .withHint("Retry the transaction, and start it with LOCK TABLE.");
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
    public Catalog catalog() {
        return catalog;
    }

    @Override
    public boolean tracksReads() {
        return reads != null;
    }

    @Override
    public TableView statistics(TableDef table) {
        Boolean rewritten = deferredTables.get(table.id());
        if (rewritten == null) {
            TableView view = table(table);
            return view instanceof ReadTrackingTableView tracking ? tracking.untracked() : view;
        }
        return new VersionTableView(
                table,
                rewritten ? TableVersion.empty() : writeSet.baseIn(version, table.id()),
                writeSet,
                writeSetIndexes);
    }

    @Override
    public TableView table(TableDef table) {
        if (!deferredTables.isEmpty() && deferredTables.containsKey(table.id())) {
            throw deferredTableError(table);
        }
        if (!staleTables.isEmpty() && staleTables.contains(table.id()) && !writeSet.isTruncated(table.id())) {
            throw staleTableError(table);
        }
        VersionTableView view =
                new VersionTableView(table, writeSet.baseIn(version, table.id()), writeSet, writeSetIndexes);
        TableReads tableReads = reads == null || writeSet.hasOwnBase(table.id()) ? null : reads.table(table.id());
        return tableReads == null ? view : new ReadTrackingTableView(view, tableReads);
    }
}
