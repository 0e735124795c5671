package org.tarndb.txn.schema;

import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableChange;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.RowCursor;

/** Full-table validation and rewriting for ALTER TABLE. The table must be locked exclusively. */
final class TableRewriter {
    private static final int ROWS_PER_CHECK = 1024;

    /** A function from an old row to its new values. */
    @FunctionalInterface
    interface Conversion {
        @Nullable
        Object[] convert(byte[] row, byte[] key);
    }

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

    private RowCursor cursor() {
        return transaction.viewOf(version).table(table).scan(KeyRange.all(), false);
    }

    /** Throws NOT_NULL_VIOLATION if the table has rows, which would have no value for the new column. */
    void requireEmpty(ColumnDef column) {
        if (cursor().next()) {
            throw new TarnException(
                            ErrorCode.NOT_NULL_VIOLATION,
                            "column \"" + column.name() + "\" of table \"" + table.name() + "\" contains null values")
                    .withHint("A NOT NULL column added to a table with rows needs a DEFAULT.");
        }
    }

    /** Throws NOT_NULL_VIOLATION if any row has NULL in the column. */
    void requireNotNull(int ordinal) {
        RowCursor rows = cursor();
        for (int i = 1; rows.next(); i++) {
            if (table.layout().isNull(rows.row(), ordinal)) {
                throw nullValueError(ordinal, rows.key());
            }
            pollCancellation(i);
        }
    }

    private TarnException nullValueError(int ordinal, byte[] key) {
        return new TarnException(
                        ErrorCode.NOT_NULL_VIOLATION,
                        "column \"" + table.columns().get(ordinal).name() + "\" of table \"" + table.name()
                                + "\" contains null values")
                .withDetail("The value is NULL in row " + table.describeKey(key) + ".");
    }

    private String label(ColumnDef column) {
        return table.name() + "." + column.name();
    }

    /** Returns a conversion that assigns a new value to one column. */
    Conversion conversion(TableAlteration.ChangeType change, ColumnDef to) {
        int ordinal = change.ordinal();
        TableAlteration.Using using = change.using();
        ZoneId zone = change.zone();
        SqlType from = using == null ? table.columns().get(ordinal).type() : using.type();
        return (row, key) -> {
            @Nullable Object[] values = table.layout().decode(row);
            Object value = using == null ? values[ordinal] : using.value().apply(row);
            if (value == null && !to.nullable()) {
                throw nullValueError(ordinal, key);
            }
            try {
                values[ordinal] = Casts.assign(value, from, to.type(), label(to), zone);
            } catch (TarnException e) {
                throw e.wrap(
                        e.code(),
                        "cannot convert " + from.literal(value) + " in row " + table.describeKey(key) + " to "
                                + to.type() + ": " + e.primaryMessage());
            }
            return values;
        };
    }

    /**
     * Rewrites all rows into the write set, under new keys if the primary key changes.
     *
     * @throws TarnException UNIQUE_VIOLATION, SQLSTATE class 22 if a conversion or index expression fails, or
     *     OBJECT_IN_USE during an online build
     */
    void rewrite(List<ColumnDef> columns, List<Integer> primaryKey, String primaryKeyName, Conversion conversion) {
        requireNoBuild();
        CatalogChange change = new CatalogChange.AlterTable(
                table.id(), new TableChange.Rewrite(table.layout().schemaId(), columns, primaryKey, primaryKeyName));
        RowCursor rows = cursor();
        statement.setWriteSet(statement.changes().writeSet().truncate(table.id()));
        transaction.setChanges(transaction.changes().with(change));
        TableDef after = transaction.withOwnChanges(version.catalog()).table(table.id());
        if (after == null) {
            throw TarnException.internal("locked table is missing from the catalog");
        }
        RowCheck check = RowCheck.NONE;
        if (!after.checks().isEmpty()) {
            transaction.evaluator().checkOf(after); // A NOT VALID constraint must still compile.
            check = transaction.evaluator().checkOf(after.retainChecks(CheckDef::validated));
        }
        for (int i = 1; rows.next(); i++) {
            byte[] row = after.layout().encode(conversion.convert(rows.row(), rows.key()));
            byte[] key = newKey(after, row, rows.key());
            check.check(key, row);
            put(after, key, row);
            pollCancellation(i);
        }

        checkIndexKeys(after);
    }

    private void requireNoBuild() {
        for (IndexDef index : table.indexes()) {
            if (!index.isActive()) {
                throw buildInProgress("index \"" + index.name() + "\"");
            }
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (!key.isActive()) {
                throw buildInProgress("foreign key \"" + key.name() + "\"");
            }
        }
    }

    private TarnException buildInProgress(String object) {
        return new TarnException(
                        ErrorCode.OBJECT_IN_USE,
                        "cannot rewrite table \"" + table.name() + "\" while " + object + " is being built")
                .withHint("Wait for the build to finish, or cancel it.");
    }

    private void put(TableDef after, byte[] key, byte[] row) {
        Changes changes = transaction.changes();
        byte[] other = changes.writeSet().changesOf(table.id()).get(key);
        if (other != null) {
            throw DuplicateKeys.primaryKeyViolation(after, key);
        }
        statement.putRow(table, key, row);
    }

    /** Applies the changes on a trial basis, because converted values may collide or make an index expression fail. */
    private void checkIndexKeys(TableDef after) {
        if (after.indexes().stream()
                .anyMatch(index -> index.unique() || index.shape().isComputed())) {
            DatabaseVersion defined = version.withCatalog(transaction.withOwnChanges(version.catalog()));
            ChangeApplier.preview(
                    defined, transaction.changes(), table.id(), transaction.sorts(), statement::throwIfCancelled);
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
