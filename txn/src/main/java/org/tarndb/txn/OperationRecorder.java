package org.tarndb.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.capture.Operation.Kind;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.capture.Operations.Fact;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.view.WriteSet;

/**
 * The recorder of a statement's changes to published tables, in an order that a consumer can apply row by row.
 *
 * <p>Tarn checks keys when the statement ends, but a consumer checks them for each row. A row that takes a key which
 * another row still has is therefore recorded only when the statement {@linkplain #settle settles}. Not thread-safe.
 */
final class OperationRecorder {
    /** The number of arrays that hold a large value while it is read from a run, and then written to another. */
    private static final int COPIES_OF_VALUE = 4;

    private final RowWriter writer;
    private final RunningStatement statement;

    /** The write set at the start of the statement. */
    private final WriteSet start;

    private @Nullable SpillQueue<TableDef> postponed;

    OperationRecorder(RowWriter writer, RunningStatement statement, WriteSet start) {
        this.writer = writer;
        this.statement = statement;
        this.start = start;
    }

    /** Keeps the operations on one row in order. Call this before the write set has the next one. */
    void beforeChange(TableDef table, byte[] key) {
        if (postponed != null && writer.isModified(table, key)) {
            settle();
        }
    }

    /**
     * Records a change that the write set has, apart from the new row of a changed primary key.
     *
     * @param key the key of the old row, if there is one
     */
    void record(
            StreamedTable published,
            TableDef table,
            byte[] key,
            byte[] newKey,
            byte @Nullable [] oldRow,
            byte @Nullable [] row) {
        boolean needsOldValues = published.needsOldValues();
        if (oldRow == null) {
            traceInsertion(table, key);
        } else if (key != newKey && !Arrays.equals(key, newKey)) {
            statement.writes().record(table, Fact.MIXED_KEYS);
        }
        if (row == null) {
            Kind kind = traceDeletion(table, key);
            add(kind, table, oldRow, null, needsOldValues || kind != Kind.DELETE);
        } else if (!takesKey(table, key, newKey, oldRow, row)) {
            add(oldRow == null ? Kind.INSERT : Kind.UPDATE, table, oldRow, row, needsOldValues);
        } else {
            if (oldRow != null) {
                add(Kind.VACATE, table, oldRow, null, needsOldValues);
            }
            if (postponed == null) {
                postponed = statement.writes().newQueue();
            }
            postponed.add(table, oldRow, row);
        }
    }

    private Operations operations() {
        return statement.transaction().operations();
    }

    private boolean has(TableDef table, Fact fact) {
        return operations().has(table.id(), fact);
    }

    /** Notes what {@link #traceDeletion} needs to know of an inserted row. */
    private void traceInsertion(TableDef table, byte[] key) {
        if (table.partitionBound() != null && !has(table, Fact.INSERTED_IN_PARTITION)) {
            statement.writes().record(table, Fact.INSERTED_IN_PARTITION);
        }
        if (has(table, Fact.CHANGED)
                && table.hasPrimaryKey()
                && !has(table, Fact.MIXED_KEYS)
                && !operations().truncates(table.id())
                && isCommitted(table, key)) {
            byte[] qualified = Partitions.qualify(key, table.id());
            if (qualified.length <= StoreSpace.MAX_KEY_BYTES) {
                statement.writes().recordReinsertion(table, qualified);
            } else {
                statement.writes().record(table, Fact.MIXED_KEYS);
            }
        }
    }

    /** Returns the kind of a deletion. Records a doubt if the row may or may not be an inserted one. */
    private Kind traceDeletion(TableDef table, byte[] key) {
        if (!has(table, Fact.INSERTED)) {
            return Kind.DELETE;
        }
        TableVersion data = statement.tip().table(table.id());
        if (data == null || data.rows().isEmpty()) {
            return Kind.DELETE_TRANSIENT;
        }
        if (operations().truncates(table.id())) {
            return Kind.DELETE_CONFLICTING;
        }
        if (has(table, Fact.MIXED_KEYS)) {
            statement.writes().record(table, Fact.UNTRACED_REMOVAL);
            return Kind.DELETE;
        }
        if (data.rows().get(key) == null) {
            return mayHaveFreedUniqueKey(table) ? Kind.DELETE_CONFLICTING : Kind.DELETE_TRANSIENT;
        }
        return operations().reinserted().get(Partitions.qualify(key, table.id())) != null
                ? Kind.DELETE_CONFLICTING
                : Kind.DELETE;
    }

    /** Returns whether a committed row may have given up a unique key, which it could take again before the commit. */
    private boolean mayHaveFreedUniqueKey(TableDef table) {
        boolean isChanged =
                has(table, Fact.CHANGED) || start.writesOf(table.id()).isTruncated(); // Or rewritten.
        for (IndexDef index : statement.tip().catalog().requireTable(table.id()).indexes()) {
            if (index.unique() && (isChanged || !table.indexes().contains(index))) {
                return true;
            }
        }
        return false;
    }

    private boolean isCommitted(TableDef table, byte[] key) {
        TableVersion data = statement.tip().table(table.id());
        return data != null && data.rows().get(key) != null;
    }

    /** Records the postponed rows. */
    void settle() {
        SpillQueue<TableDef> rows = postponed;
        if (rows != null) {
            postponed = null;
            rows.drain(item -> {
                byte[] oldRow = item.getOrNull(0);
                add(oldRow == null ? Kind.INSERT : Kind.SETTLE, item.tag(), oldRow, item.get(1), true);
            });
        }
    }

    private boolean takesKey(TableDef table, byte[] key, byte[] newKey, byte @Nullable [] oldRow, byte[] row) {
        if (newKey != key && !Arrays.equals(key, newKey)) {
            byte[] own = statement.transaction().ownRow(table.id(), newKey);
            if (own != null ? own != WriteSet.DELETED : statement.rowIn(statement.tip(), table, newKey) != null) {
                return true;
            }
        }
        for (int i = 0; i < table.entries().size(); i++) {
            IndexEntries index = table.entries().get(i);
            if (index.index().unique()
                    && !index.isTask()
                    && !index.keepsEntries(oldRow, row)
                    && writer.uniqueChecks().isStillHeld(index, key, row, start.writesOf(table.id()))) {
                return true;
            }
        }
        return false;
    }

    /** @param needsOldValues whether to record the old row's large values, which include the unchanged ones */
    private void add(
            Kind kind, TableDef table, byte @Nullable [] oldRow, byte @Nullable [] row, boolean needsOldValues) {
        boolean hasValues = LargeValue.isReferencedBy(oldRow) || LargeValue.isReferencedBy(row);
        statement
                .writes()
                .record(new Operation(
                        kind,
                        table.id(),
                        oldRow == null ? null : LargeValue.detachAll(oldRow),
                        row,
                        hasValues ? values(table, oldRow, row, needsOldValues) : List.of()));
    }

    private List<Operation.Value> values(
            TableDef table, byte @Nullable [] oldRow, byte @Nullable [] row, boolean needsOldValues) {
        List<Operation.Value> values = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            LargeValue old = oldRow == null ? null : table.layout().largeValue(oldRow, i);
            LargeValue value = row == null ? null : table.layout().largeValue(row, i);
            if (old != null && (needsOldValues || table.isKeyColumn(i))) {
                values.add(load(table, old));
            }
            if (value != null && !value.isAttached() && !value.equals(old)) {
                values.add(load(table, value));
            }
        }
        return values;
    }

    private Operation.Value load(TableDef table, LargeValue value) {
        statement.transaction().reserveMemory((long) COPIES_OF_VALUE * value.sizeBytes());
        return new Operation.Value(
                value.columnId(), statement.values().load(table, value).sharedBytes());
    }
}
