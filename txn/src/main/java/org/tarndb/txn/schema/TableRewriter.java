package org.tarndb.txn.schema;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.KeyLengths;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/** Full-table validation and rewriting for ALTER TABLE. The table must be locked exclusively. */
final class TableRewriter {
    private static final int ROWS_PER_CHECK = 1024;

    private final TransactionState transaction;
    private final RunningStatement statement;
    private final DatabaseVersion version;
    private final TableDef table;

    /** @param version the tip, with no pending commits on the table */
    TableRewriter(RunningStatement statement, DatabaseVersion version, TableDef table) {
        this.transaction = statement.transaction();
        this.statement = statement;
        this.version = version;
        this.table = table;
    }

    private TableView view() {
        return transaction.views().viewOf(version).table(table);
    }

    private RowCursor cursor() {
        return view().scan(KeyRange.all(), false);
    }

    /** Throws NOT_NULL_VIOLATION if the table has rows, which would have no value for the new column. */
    void requireEmpty(ColumnDef column) {
        if (cursor().next()) {
            throw new TarnException(
                            ErrorCode.NOT_NULL_VIOLATION,
                            "column \"" + column.name() + "\" of " + table.describeRelation() + " contains null values")
                    .withHint("A NOT NULL column added to a table with rows needs a DEFAULT.");
        }
    }

    /** Throws NOT_NULL_VIOLATION if any row has NULL in the column. */
    void requireNotNull(int ordinal) {
        RowCursor rows = cursor();
        int count = 0;
        while (rows.next()) {
            if (table.layout().isNull(rows.row(), ordinal)) {
                throw RowConversion.inRow(RowConversion.nullValueError(table, ordinal), table, rows.key());
            }
            pollCancellation(++count);
        }
        transaction.activity().onSequentialScan(table, 1, count);
    }

    /** Throws LIMIT_EXCEEDED if a row has a key that is too long for the table's engine. */
    void checkKeyLengths() {
        RowCursor rows = cursor();
        LargeValues values = view().largeValues();
        for (int i = 1; rows.next(); i++) {
            KeyLengths.checkRow(table, values.attach(table, rows.row(), table::isIndexed));
            pollCancellation(i);
        }
    }

    /**
     * Rewrites all rows into the write set, under new keys if the primary key changes.
     *
     * @throws TarnException UNIQUE_VIOLATION, or SQLSTATE class 22 if a conversion or index expression fails
     */
    void rewrite(RowConversion.Step step, UnaryOperator<byte[]> converter) {
        if (transaction.rewrittenTable() != null) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot rewrite two tables at the same time");
        }
        transaction.setRewrittenTable(table);
        try {
            replaceRows(step, converter);
        } finally {
            transaction.setRewrittenTable(null);
        }
    }

    private void replaceRows(RowConversion.Step step, UnaryOperator<byte[]> converter) {
        TableDef after = step.after();
        RowCursor rows = cursor();
        LargeValues values = view().largeValues();
        statement.writes().setWriteSet(statement.changes().writeSet().truncate(table.id()));
        RowCheck check = RowCheck.NONE;
        if (!after.rowChecks().isEmpty()) {
            TableDef checked = after.retainChecks(def -> def.validated()
                    && def.condition().uses().stream()
                            .anyMatch(used -> used.kind() == ObjectKind.COLUMN && step.rewrites((int) used.part())));
            RowCheck conditions = transaction.evaluator().checkOf(checked);
            SchemaEditor schema = new SchemaEditor(statement);
            check = checked.rowChecks().isEmpty()
                    ? check
                    : (key, row) -> schema.runAsOwner(after, () -> conditions.checkStored(after, key, row));
        }
        boolean changesKey = step.changesRowKey();
        for (int i = 1; rows.next(); i++) {
            byte[] row = convert(converter, rows.key(), values.attach(table, rows.row(), ordinal -> true));
            byte[] key = changesKey ? newKey(after, row, rows.key()) : rows.key();
            check.check(key, row);
            KeyLengths.check(after, key.length);
            if (changesKey && transaction.ownRow(table.id(), key) != null) {
                throw DuplicateKeys.primaryKeyViolation(after, key);
            }
            statement
                    .writes()
                    .putRow(table, key, null, statement.values().toStored(table, rows.row(), after, key, row));
            pollCancellation(i);
        }

        if (changesKey || after.entries().stream().anyMatch(index -> index.usesColumn(step.ordinal()))) {
            checkIndexKeys(after);
        }
    }

    private byte[] convert(UnaryOperator<byte[]> converter, byte[] key, byte[] row) {
        try {
            return converter.apply(row);
        } catch (TarnException e) {
            throw RowConversion.isRowError(e) ? RowConversion.inRow(e, table, key) : e;
        }
    }

    /** Throws OBJECT_IN_USE if an index or foreign key of the table is being built online. */
    static void requireNoBuild(TableDef table) {
        Stream.concat(
                        table.indexes().stream()
                                .filter(index -> !index.isActive())
                                .map(index -> "index \"" + index.name() + "\""),
                        table.foreignKeys().stream()
                                .filter(key -> !key.isActive())
                                .map(key -> "foreign key \"" + key.name() + "\""))
                .findFirst()
                .ifPresent(object -> {
                    throw new TarnException(
                                    ErrorCode.OBJECT_IN_USE,
                                    "cannot rewrite " + table.describe() + " while " + object + " is being built")
                            .withHint("Wait for the build to finish, or cancel it.");
                });
    }

    /** Applies the changes on a trial basis, because converted values may collide or make an index expression fail. */
    private void checkIndexKeys(TableDef after) {
        if (after.indexes().stream()
                .anyMatch(index -> index.unique() || index.shape().isComputed())) {
            DatabaseVersion defined = version.withCatalog(transaction.views().withOwnChanges(version.catalog()));
            ChangeApplier.preview(
                    defined, transaction.changes(), table.id(), true, transaction.sorts(), statement::throwIfCancelled);
        }
    }

    private void pollCancellation(int rows) {
        if (rows % ROWS_PER_CHECK == 0) {
            statement.throwIfCancelled();
        }
    }

    /** Returns the key of a rewritten row: the new primary key, the existing row ID, or a new row ID. */
    private byte[] newKey(TableDef after, byte[] row, byte[] oldKey) {
        if (after.hasPrimaryKey()) {
            return after.keyCodec().keyOf(after.layout(), row);
        }
        return table.hasPrimaryKey()
                ? KeyCodec.ROW_ID.encode(transaction.context().nextRowId(table.id()))
                : oldKey;
    }
}
