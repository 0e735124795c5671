package org.tarndb.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.capture.Operation.Kind;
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
        if (mixesKeys(table, key, newKey, oldRow == null)) {
            statement.writes().record(table, Fact.MIXED_KEYS);
        }
        if (row == null) {
            boolean isTransient = traceDeletion(table, key);
            add(isTransient ? Kind.DELETE_TRANSIENT : Kind.DELETE, table, oldRow, null, needsOldValues || isTransient);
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

    private boolean has(TableDef table, Fact fact) {
        return statement.transaction().operations().has(table.id(), fact);
    }

    /** Returns whether a write may leave an inserted row under a committed key, or a committed row under another. */
    private boolean mixesKeys(TableDef table, byte[] key, byte[] newKey, boolean inserts) {
        return (key != newKey && !Arrays.equals(key, newKey))
                || (inserts && has(table, Fact.CHANGED) && !has(table, Fact.MIXED_KEYS) && isCommitted(table, key));
    }

    /**
     * Returns whether a deleted row is certainly transient: the transaction has inserted it, and a consumer can hold it
     * beside the committed rows. Records a doubt unless the row is either transient or certainly not an inserted one.
     */
    private boolean traceDeletion(TableDef table, byte[] key) {
        if (!has(table, Fact.INSERTED)) {
            return false;
        }
        TableVersion data = statement.tip().table(table.id());
        if (data != null && !data.rows().isEmpty()) {
            boolean isMixed = has(table, Fact.MIXED_KEYS);
            if (!isMixed && isCommitted(table, key)) {
                return false;
            }
            // A committed row may have given up a unique key only for a while.
            if (isMixed
                    || (has(table, Fact.CHANGED)
                            && table.entries().stream()
                                    .anyMatch(index -> index.index().unique()))) {
                statement.writes().record(table, Fact.UNTRACED_REMOVAL);
                return false;
            }
        }
        if (table.partitionBound() != null) {
            statement.writes().record(table, Fact.TRANSIENT_IN_PARTITION);
        }
        return true;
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
