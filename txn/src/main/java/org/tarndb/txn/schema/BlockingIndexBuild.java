package org.tarndb.txn.schema;

import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.VersionReadView;

/** A blocking index build within a transaction. The table must have no other writers or pending commits. */
final class BlockingIndexBuild {
    /** A factory for the error that reports two rows with the same key. */
    @FunctionalInterface
    interface DuplicateError {
        TarnException of(TableDef table, IndexEntries index, byte[] entry, byte[] other);
    }

    private final TransactionState transaction;
    private final RunningStatement statement;
    private final DatabaseVersion tip;
    private final TableDef table;
    private final long sortBytes;

    /**
     * @param table the table definition including the transaction's changes
     * @param sortBytes the memory budget of the sort
     */
    BlockingIndexBuild(RunningStatement statement, DatabaseVersion tip, TableDef table, long sortBytes) {
        statement.locks().requireNotWrittenByOuter(table.id());
        this.sortBytes = sortBytes;
        this.transaction = statement.transaction();
        this.statement = statement;
        this.tip = tip;
        this.table = table;
    }

    /**
     * Builds the entries and adds them to the transaction's changes, together with {@code change}.
     *
     * @throws TarnException OUT_OF_MEMORY, the duplicate error, or SQLSTATE class 22 if an index expression fails
     */
    void build(CatalogChange change, IndexEntries index, DuplicateError duplicate) {
        IndexDef def = index.index();
        SortedStore rows =
                transaction.changes().writeSet().baseIn(tip, table.id()).rows(index);
        transaction.reserveMemory(Math.min(
                rows.size() * Changes.INDEX_ENTRY_BYTES,
                transaction.context().stores.space(index).privateHeapBytes()));
        SortedStore own = transaction.changes().writeSet().changesOf(table.id());
        SortedStore loaded = rows == SortedStore.empty()
                ? rows
                : IndexLoader.entries(
                        index, rows, own, true, transaction.sorts(), sortBytes, statement::throwIfCancelled);
        statement.changeCatalog(change);
        if (!rows.isEmpty() || transaction.changes().builtIndexes().containsKey(def.id())) {
            transaction.setChanges(transaction.changes().withEntries(def.id(), loaded));
        }
        if (index.fillId() != 0) {
            fillRows(statement.currentTable(table));
        }
        if (def.unique() || def.shape().isComputed()) {
            SortedStore entries = withOwnRows(def, loaded);
            if (def.unique() && !entries.isEmpty()) {
                requireUnique(index, entries, duplicate);
            }
        }
    }

    /** Writes every row with its fills and its old stamp. The commit derives the entries from these changes. */
    private void fillRows(TableDef filled) {
        if (statement.isStale(filled, tip)) { // The write set would add newer rows to the read snapshot.
            throw VersionReadView.staleTableError(filled);
        }
        transaction.views().advanceReadVersion(tip);
        transaction.views().beforeRowChange();
        IndexEvaluator evaluator = transaction.evaluator().indexEvaluator(true);
        for (RowCursor rows = transaction.views().viewOf(tip).table(filled).scan(KeyRange.all(), false);
                rows.next(); ) {
            statement.throwIfCancelled();
            byte[] row = rows.row();
            byte[] current = filled.withIndexFills(row, filled.layout().fills(row));
            statement
                    .writes()
                    .putRow(filled, rows.key(), row, statement.values().fill(filled, current, evaluator));
        }
        statement.writes().endBatch();
    }

    /** Returns the entries with the write set applied, which can both introduce and resolve violations. */
    private SortedStore withOwnRows(IndexDef index, SortedStore loaded) {
        Changes changed = transaction.changes();
        if (changed.writeSet().changesOf(index.tableId()).isEmpty()) {
            return loaded;
        }
        DatabaseVersion defined = tip.withCatalog(transaction.views().withOwnChanges(tip.catalog()));
        TableVersion after = ChangeApplier.preview(
                defined, changed, index.tableId(), true, transaction.sorts(), statement::throwIfCancelled);
        IndexVersion version = after.index(index.id());
        return version == null ? loaded : version.entries();
    }

    private void requireUnique(IndexEntries index, SortedStore entries, DuplicateError duplicate) {
        IndexLoader.Duplicate found = IndexLoader.findDuplicate(index, entries, statement::throwIfCancelled);
        if (found != null) {
            throw duplicate.of(table, index, found.entry(), found.next());
        }
    }
}
