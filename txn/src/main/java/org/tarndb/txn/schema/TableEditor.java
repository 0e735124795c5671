package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.RowConversion.Step;
import org.tarndb.storage.catalog.TableAlterations;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.constraint.ReferencedKey;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.DdlPlan.Work.Kind;
import org.tarndb.txn.ddl.JobConflicts;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableChange;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.WorkRecorder;
import org.tarndb.txn.view.VersionReadView;

/**
 * The implementation of ALTER TABLE.
 *
 * <p>Every action excludes the table's writers. Actions that scan or rewrite rows also wait for prepared commits.
 */
final class TableEditor {
    private final TransactionState transaction;
    private final RunningStatement statement;
    private final SchemaEditor schema;

    TableEditor(RunningStatement statement, SchemaEditor schema) {
        this.transaction = statement.transaction();
        this.statement = statement;
        this.schema = schema;
    }

    TableDef alter(TableDef planned, TableAlteration alteration) {
        schema.lock(planned);
        TableDef table = statement.currentTable(planned);
        JobConflicts.requireNoJob(table);
        if (alteration instanceof TableAlteration.AddColumn add) {
            addColumn(table, add);
        } else if (alteration instanceof TableAlteration.DropColumn drop) {
            schema.drop(List.of(ObjectAddress.column(table, drop.ordinal())), drop.cascade());
        } else if (alteration instanceof TableAlteration.ChangeColumn changed) {
            changeColumn(table, changed);
        } else if (alteration instanceof TableAlteration.ChangeType changed) {
            changeType(table, changed);
        } else if (alteration instanceof TableAlteration.Rename rename) {
            rename(table, rename);
        } else if (alteration instanceof TableAlteration.ChangePrimaryKey changed) {
            changePrimaryKey(table, changed);
        }
        return statement.currentTable(planned);
    }

    /** Checks the rows of a locked table that has moved to an engine with a limit on the length of keys. */
    void checkKeyLengths(TableDef table) {
        if (!schema.defers(table, Kind.CHECK, "key lengths")) {
            allRows(table).checkKeyLengths();
        }
    }

    private void addColumn(TableDef table, TableAlteration.AddColumn add) {
        ColumnDef column = add.column();
        TableDef committed =
                add.number() == 0 ? null : statement.tip().catalog().table(table.id());
        // The deferred work of a transaction refers to its new columns by number.
        if (committed != null
                && (add.number()
                                > committed.columns().size()
                                        + committed.droppedColumnNumbers().size()
                        || table.reusesOfNumber(add.number()) != committed.reusesOfNumber(add.number()))) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "cannot reuse the position of a column that this transaction has added");
        }
        if (!column.nullable() && add.missingValue() == null && !schema.defers(table, Kind.CHECK, column.name())) {
            allRows(table).requireEmpty(column);
        }
        schema.changeTable(
                table.id(),
                new TableChange.AddColumn(table.layout().schemaId(), column, add.missingValue(), add.number()));
        if (add.currentValue() != null && schema.allowsStages() && statement.defers(table.id())) {
            TableDef added = statement.currentTable(table);
            schema.recorder()
                    .addTimedDefault(
                            table.id(), added.columnNumber(added.ordinalOf(column.name())), add.currentValue());
        }
    }

    /** Removes a column whose dependents have been dropped. */
    void removeColumn(TableDef table, long number) {
        schema.lock(table);
        schema.changeTable(
                table.id(), new TableChange.DropColumn(table.layout().schemaId(), table.ordinalOfNumber(number)));
    }

    void removeDefault(TableDef table, long number) {
        int ordinal = table.ordinalOfNumber(number);
        alter(
                table,
                new TableAlteration.ChangeColumn(
                        ordinal, table.columns().get(ordinal).withDefault(null)));
    }

    private void changeColumn(TableDef table, TableAlteration.ChangeColumn changed) {
        int ordinal = changed.ordinal();
        ColumnDef column = changed.column();
        ColumnDef before = table.columns().get(ordinal);
        if (before.equals(column)
                && changed.checks().isEmpty()
                && changed.shapes().isEmpty()) {
            return;
        }
        IndexDef key = table.declaredPrimaryKey();
        if (column.nullable() && key != null && key.columns().stream().anyMatch(part -> part.ordinal() == ordinal)) {
            throw new TarnException(
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "column \"" + column.name() + "\" is in the primary key of table \"" + table.name() + "\"");
        }
        if (before.nullable()
                && !column.nullable()
                && !schema.defers(table, Kind.CHECK, column.name())
                && !(schema.trustsChecks(table) && transaction.evaluator().provesNotNull(table, ordinal))) {
            allRows(table).requireNotNull(ordinal);
        }

        schema.changeTable(
                table.id(), new TableChange.ChangeColumn(table.layout().schemaId(), ordinal, column, changed.shapes()));
        statement.currentTable(table).entries().forEach(IndexEntries::compile);
        changed.checks().forEach(check -> statement.changeCatalog(new CatalogChange.AddCheck(table.id(), check)));
    }

    private void changeType(TableDef table, TableAlteration.ChangeType changed) {
        int ordinal = changed.ordinal();
        ColumnDef before = table.columns().get(ordinal);
        ColumnDef column = before.withType(changed.type());
        for (ForeignKeyReference reference : foreignKeysOn(table, ordinal)) { // Invariant M1
            schema.lockAltered(reference.table());
            schema.lockAltered(reference.key().referencedTableId());
        }
        if (changed.using() == null && before.equals(column)) {
            return;
        }
        if (changed.using() == null && widen(table, changed, column)) {
            return;
        }
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        columns.set(
                ordinal,
                changed.using() == null
                        ? column
                        : column.withDomain(changed.using().domain()));
        boolean deferred = schema.defers(table, Kind.REWRITE, column.name());
        TableRewriter rows = deferred ? null : allRows(table);
        Catalog original = statement.catalog();
        Set<ForeignKeyReference> keys = foreignKeysOn(statement.currentTable(table), ordinal);
        TableAlteration.Using using = changed.using();
        if (deferred && using != null && using.sql() == null) {
            schema.recorder()
                    .requireStages("The new values of column \"" + column.name()
                            + "\" are volatile or come from a stored function.");
        }
        keys.forEach(this::suspend);
        rewrite(
                rows,
                table,
                new TableChange.Rewrite(table.layout().schemaId(), columns, table.primaryKey(), table.primaryKeyName()),
                changed);
        keys.forEach(this::requireCompatible);
        if (deferred
                && !keys.isEmpty()
                && (using != null || !RowConversion.preservesValues(before.type(), column.type()))) {
            schema.recorder()
                    .requireStages(
                            "Column \"" + column.name() + "\" is part of a foreign key and may get other values.");
        }
        keys.forEach(key -> restore(key, original));
    }

    /** Changes a column's type in the catalog only. Returns false if the stored data or a check rules that out. */
    private boolean widen(TableDef table, TableAlteration.ChangeType changed, ColumnDef column) {
        int ordinal = changed.ordinal();
        Predicate<String> keepsResult = changed.keepsResult();
        if (!table.rowChecks().stream().allMatch(check -> !check.validated() || keepsResult.test(check.sql()))
                || !TableAlterations.isReadableAs(
                        table,
                        ordinal,
                        column.type(),
                        index -> index.shape().expressions().stream().allMatch(keepsResult))) {
            return false;
        }
        SortedMap<Long, IndexShape> shapes = new TreeMap<>();
        table.indexes().forEach(index -> shapes.put(index.id(), index.shape()));
        schema.changeTable(
                table.id(), new TableChange.ChangeColumn(table.layout().schemaId(), ordinal, column, shapes));
        TableDef widened = statement.currentTable(table);
        if (!widened.rowChecks().isEmpty()) {
            transaction.evaluator().checkOf(widened); // The conditions must still compile.
        }
        foreignKeysOn(widened, ordinal).forEach(this::requireCompatible);
        return true;
    }

    /** Rules out the locked partitions, so that the job of each one does not store the row types of all others. */
    private boolean mayName(@Nullable String sql, long objectId) {
        return !(statement.catalog().object(objectId) instanceof TableDef table)
                || table.partitionBound() == null
                || (sql != null
                        && sql.toLowerCase(Locale.ROOT)
                                .contains(table.name().name().toLowerCase(Locale.ROOT)));
    }

    /**
     * Changes the row format, and converts the rows now or in a job.
     *
     * @param rows null to leave the rows to a job
     * @param changed null if the primary key changes
     */
    private void rewrite(
            @Nullable TableRewriter rows,
            TableDef table,
            TableChange.Rewrite change,
            TableAlteration.@Nullable ChangeType changed) {
        TableRewriter.requireNoBuild(table);
        schema.requireNoPendingEvents(table);
        TableAlteration.Using using = changed == null ? null : changed.using();
        WorkRecorder recorder = statement.recorder();
        JobDef.Environment environment = JobPlanner.environment(
                statement,
                recorder == null || using == null
                        ? List.of()
                        : recorder.locks().keySet().stream()
                                .filter(id -> mayName(using.sql(), id))
                                .toList());
        schema.changeTable(table.id(), change);
        for (IndexEntries index : table.filledIndexes()) {
            if (changed != null && index.usesInExpression(changed.ordinal())) {
                schema.indexes().renewFill(table, index.index());
            }
        }
        Step step = new Step(
                table,
                statement.currentTable(table),
                changed == null ? Step.NO_COLUMN : changed.ordinal(),
                using == null ? null : using.sql(),
                changed == null ? environment : environment.withZone(changed.zone()),
                rows == null && using != null && using.fill() ? schema.freshId() : 0);
        if (step.changesRowKey()) {
            schema.forgetKeys(table);
            statement.writes().record(table, Operations.Fact.MIXED_KEYS);
            if (step.mayReassignKeys()) {
                transaction.changedKeys().onRekeyed(statement.tip(), table);
            }
        }
        if (changed != null
                && !step.preservesValues()
                && statement.tip().catalog().isParentInRestorePoint(table.id())) {
            transaction.changedKeys().onParentsReplaced(statement.tip(), table, changed.ordinal());
        }
        if (!step.after().rowChecks().isEmpty()) {
            transaction.evaluator().checkOf(step.after()); // Even a NOT VALID constraint must still compile.
        }
        UnaryOperator<byte[]> converter =
                using == null ? step.converter(null, null) : step.converter(using.value(), using.type());
        if (rows == null) {
            transaction.setDeferred(transaction.deferred().withRewrite(step));
            schema.recorder().addRewrite(new WorkRecorder.Rewrite(step, converter));
        } else {
            rows.rewrite(step, converter);
        }
    }

    /** Returns the foreign keys that have the column on either side. */
    private Set<ForeignKeyReference> foreignKeysOn(TableDef table, int ordinal) {
        Map<Long, ForeignKeyReference> keys = new LinkedHashMap<>();
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.columns().contains(ordinal)) {
                keys.put(key.id(), new ForeignKeyReference(table, key));
            }
        }
        for (ForeignKeyReference reference : statement.catalog().referencesTo(table.id())) {
            if (table.referencedColumns(reference.key()).contains(ordinal)) {
                keys.put(reference.key().id(), reference);
            }
        }
        return new LinkedHashSet<>(keys.values());
    }

    /** Removes a foreign key, but not its index, for the duration of a rewrite. */
    private void suspend(ForeignKeyReference reference) {
        schema.constraints().lockBothTables(reference);
        ForeignKeyEnforcer.checkRemovedKeys(statement, reference);
        statement.changeCatalog(new CatalogChange.DropForeignKey(
                reference.table().id(), reference.key().id()));
    }

    private void requireCompatible(ForeignKeyReference reference) {
        ForeignKeyDef key = reference.key();
        TableDef table = statement.currentTable(reference.table());
        TableDef referenced = Objects.requireNonNull(statement.catalog().table(key.referencedTableId()));
        List<Integer> targets = referenced.referencedColumns(key);
        for (int i = 0; i < targets.size(); i++) {
            ReferencedKey.requireCompatible(table, key.columns().get(i), referenced, targets.get(i), key.name());
        }
    }

    private void restore(ForeignKeyReference reference, Catalog original) {
        ForeignKeyDef key = reference.key();
        TableDef table = statement.currentTable(reference.table());
        schema.constraints().addAndValidate(table, key);
        ObjectAddress address = ObjectAddress.of(ObjectKind.CONSTRAINT, table.id(), key.id());
        schema.setComment(address, original.comment(address));
    }

    private void rename(TableDef table, TableAlteration.Rename rename) {
        ObjectName name = rename.name();
        statement.locks().lock(CatalogLocks.ofName(table.name()), LockMode.EXCLUSIVE);
        schema.reserveName(name);
        if (!name.schema().equals(table.name().schema())) {
            schema.reserveKeyNames(table, name.schema());
        }
        schema.changeTable(table.id(), new TableChange.Rename(name));
    }

    private void changePrimaryKey(TableDef table, TableAlteration.ChangePrimaryKey changed) {
        if (!changed.columns().isEmpty()) {
            ConstraintEditor.requireNoPrimaryKey(table);
            schema.reserveName(new ObjectName(table.name().schema(), changed.name()));
            schema.constraints().reserveConstraintName(table, changed.name());
        }
        TableRewriter rows = schema.defers(table, Kind.REWRITE, changed.name()) ? null : allRows(table);
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        for (int ordinal : changed.columns()) {
            CheckDef notNull = table.notNullConstraint(ordinal);
            if (notNull != null && !notNull.validated()) {
                throw notNull.notValidatedError(table);
            }
            if (rows != null) {
                rows.requireNotNull(ordinal); // PostgreSQL reports a null before a duplicate.
            }
            columns.set(ordinal, columns.get(ordinal).withNullable(false));
        }
        rewrite(
                rows,
                table,
                new TableChange.Rewrite(table.layout().schemaId(), columns, changed.columns(), changed.name()),
                null);
    }

    /** Waits for prepared commits and returns access to all rows of the locked table. */
    private TableRewriter allRows(TableDef table) {
        statement.waits().awaitDecided(statement.tip());
        DatabaseVersion tip = statement.tip();
        if (statement.isStale(table, tip)) {
            throw VersionReadView.staleTableError(table);
        }
        transaction.views().advanceReadVersion(tip);
        return new TableRewriter(statement, tip, table);
    }
}
