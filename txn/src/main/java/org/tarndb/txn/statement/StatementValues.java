package org.tarndb.txn.statement;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.LargeValues;

/**
 * A writing statement's access to {@linkplain LargeValue large values}. It can read those of the rows in its view, in
 * the write set, and of the rows that it has locked against updates. Not thread-safe.
 */
public final class StatementValues {
    /**
     * A row that is ready to be stamped.
     *
     * @param added the values to attach in the write set, which are those that the transaction has written
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    public record Separated(byte[] row, List<LargeValue> added) {}

    private final RunningStatement statement;

    StatementValues(RunningStatement statement) {
        this.statement = statement;
    }

    /** Returns the large values of the rows that {@link RunningStatement#rowIn} finds in a version. */
    public LargeValues in(DatabaseVersion version, TableDef table) {
        return statement.transaction().baseIn(version, table.id()).largeValues();
    }

    /** Reads any column of a row in internal form. */
    public @Nullable Object get(TableDef table, byte[] row, int ordinal) {
        RowLayout layout = table.layout();
        LargeValue value = layout.largeValue(row, ordinal);
        return value == null ? layout.get(row, ordinal) : load(table, value).decode(layout.type(ordinal));
    }

    /** Returns a row as one of another table in the same partition tree, with values in only the selected columns. */
    public byte[] convert(TableDef table, byte[] row, TableDef other, IntPredicate ordinals) {
        @Nullable Object[] values = new @Nullable Object[other.columns().size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = ordinals.test(i) ? get(table, row, table.ordinalOf(other, i)) : null;
        }
        return other.layout().encode(values);
    }

    /** Returns a row with the values of the selected column ordinals attached. */
    public byte[] attach(TableDef table, byte[] row, IntPredicate ordinals) {
        return LargeValue.isReferencedBy(row)
                ? LargeValues.attach(table, row, ordinals, value -> load(table, value))
                : row;
    }

    /** Returns a row with the values that an index reads. */
    public byte[] attach(IndexEntries index, byte[] row) {
        return LargeValue.isReferencedBy(row) ? attach(index.table(), row, index::reads) : row;
    }

    /** Returns a row with the values of its {@linkplain TableDef#isKeyColumn key columns}. */
    public byte[] attachKeys(TableDef table, byte[] row) {
        return LargeValue.isReferencedBy(row) ? attach(table, row, table::isKeyColumn) : row;
    }

    /** Returns a row with the fill of an index. See {@link IndexEntries#fill}. */
    public byte[] fill(IndexEntries index, byte[] row, byte @Nullable [] oldRow, IndexEvaluator evaluator) {
        try {
            return index.fill(row, oldRow, inputs -> attach(index.table(), row, inputs), evaluator);
        } catch (TarnException e) {
            // A function can raise any error for a value.
            throw ErrorCategory.of(e) == ErrorCategory.ENVIRONMENT ? e : index.rejection(e);
        }
    }

    /** Returns a row with the fills of all indexes, or the same array if it has them. */
    public byte[] fill(TableDef table, byte[] row, IndexEvaluator evaluator) {
        byte[] filled = row;
        for (IndexEntries index : table.filledIndexes()) {
            filled = fill(index, filled, null, evaluator);
        }
        return filled;
    }

    /** Returns a large value with its bytes attached. */
    public LargeValue load(TableDef table, LargeValue value) {
        LargeValue found = in(statement.readVersion(), table).find(value);
        if (found != null) {
            return found;
        }
        DatabaseVersion tip = statement.tip();
        found = in(tip, table).find(value);
        if (found != null) {
            return found;
        }
        statement.waits().awaitConfirmed(tip); // The commit that wrote the value may have been rolled back.
        return in(tip, table).load(value);
    }

    /**
     * Replaces the large values of a new row with references, or returns null if it has none. A value that the old row
     * also has keeps its reference, so it is not written again.
     *
     * @param oldRow the replaced row with the same key, or null
     */
    public @Nullable Separated separate(TableDef table, byte[] key, byte @Nullable [] oldRow, byte[] newRow) {
        int largeBytes = statement.transaction().context().stores.largeValueBytes();
        RowLayout layout = table.layout();
        boolean applies = LargeValue.isReferencedBy(newRow);
        for (int i = 0; !applies && newRow.length > largeBytes && i < layout.columns(); i++) {
            applies = layout.inlineBytes(newRow, i) >= largeBytes;
        }
        if (!applies) {
            return null;
        }
        byte[] ownKey = valueKey(key);
        List<LargeValue> added = new ArrayList<>();
        @Nullable Object[] values = new @Nullable Object[layout.columns()];
        for (int i = 0; i < values.length; i++) {
            LargeValue value = layout.inlineBytes(newRow, i) >= largeBytes
                    ? layout.toLargeValue(newRow, i, table.columnId(i), ownKey)
                    : layout.largeValue(newRow, i);
            if (value == null) {
                values[i] = layout.get(newRow, i);
                continue;
            }
            LargeValue old = oldRow == null ? null : layout.largeValue(oldRow, i);
            value = old != null && isSame(table, old, value)
                    ? old
                    : load(table, value).withKey(ownKey);
            if (Arrays.equals(value.key(), ownKey)) {
                added.add(load(table, value));
            }
            values[i] = value.detach();
        }
        return new Separated(layout.encode(values), added);
    }

    /**
     * Returns the stored form of a rewritten row, with references to its large values and with the fills of its indexes.
     */
    public byte[] toStored(TableDef before, byte[] oldRow, TableDef table, byte[] key, byte[] converted) {
        byte[] row = converted;
        if (!table.filledIndexes().isEmpty()) {
            row = fill(
                    table,
                    table.withIndexFills(row, before.layout().fills(oldRow)),
                    statement.transaction().evaluator().indexEvaluator(true));
        }
        Separated separated = separate(table, key, null, row);
        byte[] stored = separated == null ? row : separated.row();
        if (!table.filledIndexes().isEmpty()) {
            stored = table.withIndexFills(stored, table.layout().fills(row));
        }
        return separated == null ? stored : LargeValue.attachAll(stored, separated.added());
    }

    private boolean isSame(TableDef table, LargeValue old, LargeValue value) {
        return value.isAttached()
                ? old.checksum() == value.checksum() && load(table, old).hasSameBytes(value)
                : old.equals(value);
    }

    /**
     * Returns the key for the new values of a row. Keys ascend with the transactions and then with the row keys, so a
     * store grows at its end and compactions rarely copy a value.
     */
    private byte[] valueKey(byte[] rowKey) {
        TransactionState transaction = statement.transaction();
        byte[] epoch = KeyCodec.ROW_ID.encode(transaction.startId().epoch());
        byte[] number = KeyCodec.ROW_ID.encode(transaction.startId().number());
        return ByteBuffer.allocate(epoch.length + Long.BYTES + number.length + rowKey.length)
                .put(epoch)
                .putLong(transaction.context().instanceId())
                .put(number)
                .put(rowKey)
                .array();
    }
}
