package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.SequenceOption;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.catalog.PgTuning;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.constraint.ColumnConversion;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ColumnDef.Generation;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableAlterations;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.lock.LockMode;

/** Executor of one ALTER TABLE action on a locked table. */
final class AlterTableExecutor {
    /** The {@linkplain #pass pass} that drops the columns that a USING clause has read. */
    private static final int LATE_DROP_PASS = 2;

    private final DdlContext ddl;
    private final TableDef table;
    private final ColumnDefinitions columns;
    private final ColumnDefinitions storedColumns;

    /** The statement's remaining actions. The foreign keys of a new column are appended. */
    private final Queue<AlterTableAction> pending;

    /** The IDs of the sequences from which the statement has drawn the values of a column. */
    private final Set<Long> usedSequences;

    private AlterTableExecutor(
            DdlContext ddl, TableDef table, Queue<AlterTableAction> pending, Set<Long> usedSequences) {
        this.usedSequences = usedSequences;
        this.pending = pending;
        this.ddl = ddl;
        this.table = table;
        this.columns = new ColumnDefinitions(ddl, table.name());
        this.storedColumns = new ColumnDefinitions(ddl.forStoredSql(), table.name());
    }

    /** Runs all actions of a statement. */
    static void execute(DdlContext ddl, AlterTable node) {
        // With ONLINE, the stronger lock leaves a validation to a job, which can be paced and paused.
        LockMode mode = Lists.allMatch(
                        node.actions(),
                        action -> (action instanceof AlterTableAction.TuneColumn tune
                                        && tune.tuning().kind() != ColumnTuning.Kind.STORAGE
                                        && tune.tuning().kind() != ColumnTuning.Kind.COMPRESSION)
                                || action instanceof AlterTableAction.AttachPartition
                                || (node.online() == null && action instanceof AlterTableAction.ValidateConstraint))
                ? LockMode.SHARE_UPDATE_EXCLUSIVE
                : Lists.allMatch(node.actions(), AlterTableAction.SetTriggerMode.class::isInstance)
                        ? LockMode.SHARE_ROW_EXCLUSIVE
                        : LockMode.ACCESS_EXCLUSIVE;
        SchemaObject target = ddl.lock(node.table(), ddl.actualType(node.table(), node.type()), node.ifExists(), mode);
        if (target == null) {
            return;
        }
        if (!(node.actions().get(0) instanceof AlterTableAction.RenameColumn
                || node.actions().get(0) instanceof AlterTableAction.RenameConstraint)) {
            ddl.schema().requireNoPendingEvents(target);
        }
        if (target instanceof TableDef table
                && table.isPartitioned()
                && !node.only()
                && Lists.anyMatch(node.actions(), PartitionedActions::reachesPartitions)) {
            for (TableDef level : ddl.schema().lockWithPartitions(table, mode)) {
                ddl.session().authorizer().requireOwner(ObjectAddress.of(level));
                ddl.schema().requireNoPendingEvents(level);
            }
        }
        execute(ddl, target, node.actions(), node.only());
    }

    /** Runs actions on a locked relation and, unless {@code only} is true, on its partitions. */
    static void execute(DdlContext ddl, SchemaObject target, List<AlterTableAction> actions, boolean only) {
        rejectChainedConversions(actions);
        Set<AlterTableAction> lateDrops = dropsOfConversionInputs(actions);
        Queue<AlterTableAction> pending = new ArrayDeque<>(
                actions.size() == 1
                        ? actions
                        : actions.stream()
                                .sorted(Comparator.comparingInt(
                                        action -> lateDrops.contains(action) ? LATE_DROP_PASS : pass(action)))
                                .toList());
        Set<Long> usedSequences = new HashSet<>();
        Runnable restore = null;
        for (AlterTableAction action; (action = pending.poll()) != null; ) {
            Set<Long> oldIndexIds = Set.of();
            if (ddl.current(target) instanceof TableDef table && table.isInPartitionTree()) {
                PartitionedActions.check(ddl.catalog(), table, action, only);
                oldIndexIds = PartitionParts.indexIds(table);
            }
            if (action instanceof AlterTableAction.SetDataType && restore == null) {
                lateDrops.forEach(drop -> dropDependents(ddl, target.id(), (AlterTableAction.DropColumn) drop));
                restore = ddl.current(target) instanceof TableDef table && table.query() == null
                        ? ColumnTypeDependents.prepareAll(ddl, table, actions)
                        : () -> {};
            }
            SchemaObject current = Objects.requireNonNull(ddl.catalog().object(target.id()));
            if (action instanceof AlterTableAction.RenameColumn rename) {
                for (SchemaObject level :
                        current instanceof TableDef table ? ddl.catalog().withPartitions(table) : List.of(current)) {
                    renameColumn(ddl, level, rename);
                }
            } else if (current instanceof TableDef table
                    && (table.query() == null
                            || action instanceof AlterTableAction.SetOptions
                            || action instanceof AlterTableAction.SetReplicaIdentity
                            || action instanceof AlterTableAction.TuneColumn)) {
                if (action instanceof AlterTableAction.SetOptions set
                        && set.setsPersistence()
                        && table.isUnlogged() != ((TableDef) target).isUnlogged()) {
                    throw errorAt(action, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot change persistence setting twice");
                }
                if (table.isPartitioned() && !only) {
                    for (Map.Entry<TableDef, AlterTableAction> step :
                            PartitionedActions.inPartitions(ddl.catalog(), table, action)) {
                        new AlterTableExecutor(ddl, ddl.current(step.getKey()), pending, new HashSet<>(usedSequences))
                                .run(step.getValue());
                    }
                }
                new AlterTableExecutor(ddl, ddl.current(table), pending, usedSequences).run(action);
                if (table.isPartitioned() && PartitionedActions.reachesPartitions(action)) {
                    PartitionParts.propagate(
                            ddl, table, only ? PartitionParts.indexIds(ddl.current(table)) : oldIndexIds);
                }
            } else if (!(current instanceof ViewDef view && ViewHandler.alter(ddl, view, action))) {
                throw errorAt(
                        action, ErrorCode.WRONG_OBJECT_TYPE, "this action cannot be performed on " + target.describe());
            }
            if (action instanceof AlterTableAction.SetDataType
                    && !(pending.peek() instanceof AlterTableAction.SetDataType)) {
                Objects.requireNonNull(restore).run();
            }
        }
    }

    /** Returns the order in which PostgreSQL runs an action, regardless of its position in the statement. */
    static int pass(AlterTableAction action) {
        if (action instanceof AlterTableAction.DropColumn
                || action instanceof AlterTableAction.DropConstraint
                || action instanceof AlterTableAction.DropDefault
                || action instanceof AlterTableAction.DropNotNull
                || action instanceof AlterTableAction.DropGeneration) {
            return 0;
        }
        if (action instanceof AlterTableAction.SetDataType) {
            return 1;
        }
        if (action instanceof AlterTableAction.AddColumn) {
            return 3;
        }
        return action instanceof AlterTableAction.SetNotNull
                        || action instanceof AlterTableAction.AddKeyUsingIndex
                        || (action instanceof AlterTableAction.AddConstraint add
                                && !(add.constraint() instanceof TableConstraint.ForeignKey))
                ? 4
                : 5;
    }

    /** Returns the drops of columns that must outlast the type changes, because USING reads the old row. */
    private static Set<AlterTableAction> dropsOfConversionInputs(List<AlterTableAction> actions) {
        Set<String> read = new HashSet<>();
        Set<String> converted = new HashSet<>();
        for (AlterTableAction action : actions) {
            if (action instanceof AlterTableAction.SetDataType change) {
                converted.add(change.column().text());
                read.addAll(change.using() == null ? List.of() : SyntaxCache.columnNames(change.using()));
            }
        }
        read.removeAll(converted);
        return new LinkedHashSet<>(Lists.filter(
                actions,
                action -> action instanceof AlterTableAction.DropColumn drop
                        && read.contains(drop.column().text())));
    }

    /** Drops what a column's drop will remove, so that it does not constrain the type changes that come first. */
    private static void dropDependents(DdlContext ddl, long tableId, AlterTableAction.DropColumn drop) {
        TableDef table = ddl.catalog().table(tableId);
        if (table != null && table.ordinalOf(drop.column().text()) >= 0) {
            boolean cascade = drop.behavior() == DropBehavior.CASCADE;
            ddl.drop(
                    ddl
                            .catalog()
                            .dependentsOf(
                                    ObjectAddress.column(table, drop.column().text()))
                            .stream()
                            .filter(edge -> edge.type() == Dependency.Type.AUTOMATIC
                                    || (cascade && edge.type() == Dependency.Type.NORMAL))
                            .map(Dependency::dependent)
                            .filter(dependent -> dependent.kind() != ObjectKind.SEQUENCE)
                            .distinct()
                            .toList(),
                    cascade);
        }
    }

    /**
     * Rejects a type change that reads a column converted earlier in the statement. PostgreSQL would read the original
     * values, but Tarn runs the conversions one after another.
     */
    private static void rejectChainedConversions(List<AlterTableAction> actions) {
        Set<String> converted = new HashSet<>();
        for (AlterTableAction action : actions) {
            if (action instanceof AlterTableAction.SetDataType change
                    && ((change.using() != null
                                    && !Collections.disjoint(converted, SyntaxCache.columnNames(change.using())))
                            || !converted.add(change.column().text()))) {
                throw StatementErrors.unsupported("using a column whose type the same statement changes", action);
            }
        }
    }

    private static void renameColumn(DdlContext ddl, SchemaObject relation, AlterTableAction.RenameColumn rename) {
        int ordinal = NameResolver.requireColumn(relation, rename.column());
        requireNewColumn(relation, rename.newName());
        ColumnDef column =
                relation.columns().get(ordinal).withName(rename.newName().text());
        if (relation instanceof ViewDef view) {
            ddl.schema().replaceObject(view.withColumn(ordinal, column));
        } else {
            ddl.schema().alterTable((TableDef) relation, new TableAlteration.ChangeColumn(ordinal, column));
        }
    }

    private static void requireNewColumn(SchemaObject relation, Identifier name) {
        if (relation instanceof TableDef) {
            ColumnDef.rejectSystemName(name.text());
        }
        if (relation.ordinalOf(name.text()) >= 0) {
            throw errorAt(name, ErrorCode.DUPLICATE_COLUMN, describe(relation, name.text()) + " already exists");
        }
    }

    private void run(AlterTableAction action) {
        if (action instanceof AlterTableAction.AddColumn add) {
            addColumn(add);
        } else if (action instanceof AlterTableAction.AddConstraint add) {
            addConstraints(List.of(add.constraint()), add.notValid());
        } else if (action instanceof AlterTableAction.AddKeyUsingIndex add) {
            addKey(add);
        } else if (action instanceof AlterTableAction.DropColumn drop) {
            if (!drop.ifExists() || table.ordinalOf(drop.column().text()) >= 0) {
                ddl.drop(
                        Lists.map(
                                ddl.catalog().withPartitions(table),
                                level -> ObjectAddress.column(level, NameResolver.requireColumn(level, drop.column()))),
                        drop.behavior() == DropBehavior.CASCADE);
            } else {
                ddl.skipMissing("column", drop.column(), table);
            }
        } else if (action instanceof AlterTableAction.DropConstraint drop) {
            if (!drop.ifExists() || table.hasConstraint(drop.name().text())) {
                table.foreignKeys().stream()
                        .filter(key -> key.name().equals(drop.name().text()))
                        .map(key -> Objects.requireNonNull(ddl.catalog().table(key.referencedTableId())))
                        .forEach(ddl.schema()::requireNoPendingEvents);
                table.checks().stream()
                        .filter(check -> check.notNull()
                                && check.name().equals(drop.name().text()))
                        .forEach(check -> allowNulls(table.columns().get(check.column(table)), drop));
                ddl.drop(
                        List.of(ObjectCommands.requireConstraint(ddl, table, drop.name())),
                        drop.behavior() == DropBehavior.CASCADE);
            } else {
                ddl.skipMissing("constraint", drop.name(), table);
            }
        } else if (action instanceof AlterTableAction.RenameConstraint rename) {
            ddl.schema()
                    .constraints()
                    .renameConstraint(
                            table, rename.constraint().text(), rename.newName().text());
        } else if (action instanceof AlterTableAction.ValidateConstraint validate) {
            ObjectCommands.requireConstraint(ddl, table, validate.name());
            ddl.schema().constraints().validate(table, validate.name().text());
        } else if (action instanceof AlterTableAction.AlterConstraint alter) {
            alterConstraint(alter);
        } else if (action instanceof AlterTableAction.AttachPartition attach) {
            PartitionCommands.attach(ddl, table, attach);
        } else if (action instanceof AlterTableAction.DetachPartition detach) {
            PartitionCommands.detach(ddl, table, detach);
        } else if (action instanceof AlterTableAction.SetTriggerMode set) {
            TriggerCommands.setMode(ddl, table, set);
        } else if (action instanceof AlterTableAction.SetRowSecurity set) {
            RowSecurity old = RowSecurity.of(table);
            ddl.schema()
                    .setRowSecurity(
                            table,
                            new RowSecurity(
                                    set.force() ? old.enabled() : set.on(),
                                    set.force() ? set.on() : old.forced(),
                                    old.policies()));
        } else if (action instanceof AlterTableAction.SetOptions set) {
            TableCommands.setOptions(ddl, table, set.options());
        } else if (action instanceof AlterTableAction.SetReplicaIdentity set) {
            ddl.schema()
                    .setTableOptions(
                            table,
                            Collections.<TableOption, @Nullable String>singletonMap(
                                    TableOption.REPLICA_IDENTITY, set.keyword()));
        } else if (action instanceof AlterTableAction.AlterColumn alter) {
            alterColumn(alter, table.columns().get(NameResolver.requireColumn(table, alter.column())));
        }
        columns.assignSequences(table);
        nameNotNulls();
    }

    /** Creates the constraints of the columns that the action has made NOT NULL. */
    private void nameNotNulls() {
        TableDef current = ddl.current(table);
        ConstraintSpecs specs = new ConstraintSpecs(current, ddl.catalog());
        for (int i = 0; i < current.columns().size(); i++) {
            if (!current.columns().get(i).nullable() && current.notNullConstraint(i) == null) {
                ddl.schema().constraints().nameNotNull(current, specs.notNull(null, i));
            }
        }
    }

    private void alterConstraint(AlterTableAction.AlterConstraint alter) {
        ForeignKeyDef key = table.foreignKey(
                ObjectCommands.requireConstraint(ddl, table, alter.name()).part());
        if (key == null) {
            throw errorAt(
                    alter.name(),
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "constraint \"" + alter.name() + "\" of " + table.describe() + " is not a foreign key constraint");
        }
        if (alter.deferrability() != null) {
            if (!ddl.schema().explains()) {
                ddl.scope().rows().lateChecks().beforeAlterConstraint(key);
            }
            ddl.schema().constraints().setDeferral(table, key, ConstraintSpecs.deferral(alter.deferrability()));
        }
    }

    private TableDef alter(TableAlteration alteration) {
        return ddl.schema().alterTable(ddl.current(table), alteration);
    }

    private void change(ColumnDef column) {
        TableDef current = ddl.current(table);
        int ordinal = current.ordinalOf(column.name());
        ColumnDef before = current.columns().get(ordinal);
        alter(new TableAlteration.ChangeColumn(ordinal, column));
        for (TableDef partition : table.isPartitioned() ? partitionsOf(current) : List.<TableDef>of()) {
            if (before.generation() != column.generation() && (before.isIdentity() || column.isIdentity())) {
                PartitionParts.setIdentity(ddl, partition, column);
            }
            if (!before.nullable() && column.nullable()) {
                TableDef level = ddl.current(partition);
                int own = level.ordinalOf(column.name());
                ColumnDef nullable = level.columns().get(own).withNullable(true);
                ddl.schema().alterTable(level, new TableAlteration.ChangeColumn(own, nullable));
            }
        }
    }

    /** Returns the partitions of a table at all levels. */
    private List<TableDef> partitionsOf(TableDef parent) {
        List<TableDef> all = ddl.catalog().withPartitions(parent);
        return all.subList(1, all.size());
    }

    /** Converts a column to its new type or, if {@code value} is not null, computes it for every row. */
    private void convert(ColumnDef column, @Nullable Expression value, DdlContext origin) {
        TableDef current = ddl.current(table);
        StatementContext context = ddl.session().context();
        TableAlteration.Using using = null;
        ColumnDef before = current.columns().get(current.ordinalOf(column.name()));
        if (value != null
                || (column.domain() != null
                        && column.domain().hasConstraints()
                        && !column.domain().equals(before.domain()))) {
            Expression source =
                    value != null ? value : new SqlParser().parseExpression(Identifiers.quote(column.name()));
            BindContext names = origin.newBindContext();
            ColumnConversion conversion = ColumnConversion.bind(current, source, column, names, context);
            names.tree().setUnprintable(null);
            Set<String> sequences =
                    lockSequences(ObjectReferences.inRowExpression(source, table.name(), current, names));
            // A job has one time for all rows, including those that are written later.
            boolean needsStage = conversion.mayReadTime() && ddl.schema().allowsStages();
            boolean fill = !needsStage
                    && conversion.isFill(sequences)
                    && !context.session().services().isSeeded();
            boolean runsAsJob = fill || (!needsStage && conversion.isReproducible());
            boolean keepsTime =
                    !conversion.mayReadTime() && conversion.columns().equals(List.of(current.ordinalOf(column.name())));
            if (!keepsTime && !ddl.schema().explains()) {
                conversion
                        .columns()
                        .forEach(input ->
                                context.session().services().storedTimes().onCompared(current, input));
            }
            if (needsStage) {
                StoredTimes times = context.session().services().storedTimes();
                onTimeStored(column, times.reads());
                if (!conversion.columns().isEmpty() && !ddl.schema().explains()) {
                    times.onConverted(current);
                }
            }
            using = new TableAlteration.Using(
                    column.type(),
                    row -> conversion.evaluate(current.layout(), row),
                    runsAsJob ? ddl.store(source, table.name(), current, names).text() : null,
                    fill,
                    ddl.lockType(column, table.name()).domain());
        }
        TextStyle style = context.session().style();
        if (Casts.dependsOnStyle(before.type(), column.type())
                && (style.affects(before.type()) || style.affects(column.type()))) {
            // RowConversion casts in the default style.
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot convert column \"" + column.name() + "\" with the session's text format")
                    .withHint("Reset DateStyle, IntervalStyle, bytea_output and extra_float_digits.");
        }
        alter(new TableAlteration.ChangeType(
                current.ordinalOf(column.name()),
                column.type(),
                context.session().zone(),
                using,
                sql -> ColumnTypeDependents.keepsResult(sql, before, column.type())));
    }

    /**
     * Locks the sequences of a column's new value as {@code nextval} would. Returns the names of those that a job
     * may advance. The job does not check the user's privileges again.
     */
    private Set<String> lockSequences(StoredSql value) {
        Set<String> permitted = new HashSet<>();
        for (ObjectAddress used : Set.copyOf(value.uses())) {
            if (ddl.catalog().object(used.id()) instanceof SequenceDef sequence) {
                // PostgreSQL computes all columns of a row together, but Tarn computes one column after another.
                if (!usedSequences.add(sequence.id())) {
                    throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "cannot use " + sequence.describe() + " for the values of several columns")
                            .withHint("Add the columns in separate statements.");
                }
                ddl.schema().lock(sequence, LockMode.ROW_EXCLUSIVE);
                Authorizer user = ddl.latestAuthorizer();
                if ((user.has(sequence, Privilege.USAGE) || user.has(sequence, Privilege.UPDATE))
                        && ddl.schema().tryFillFrom(sequence)) {
                    permitted.add(NameResolver.print(sequence.name()));
                }
            }
        }
        return permitted;
    }

    private void onTimeStored(ColumnDef column, long earlierReads) {
        StatementContext context = ddl.session().context();
        if (!ddl.schema().explains()) {
            TableDef current = ddl.current(table);
            context.session().services().transactionTime(context.statementTime());
            context.session()
                    .services()
                    .storedTimes()
                    .onFilled(current, current.ordinalOf(column.name()), earlierReads);
        }
    }

    /** Adds a column without a rewrite. Returns false if its domain rejects the value, which only a row may report. */
    private boolean addWithConstant(ColumnDef column, Expr value, int number) {
        StatementContext context = ddl.session().context();
        StoredTimes times = context.session().services().storedTimes();
        Supplier<@Nullable Object> current =
                () -> ColumnConversion.assign(value, column.type(), table.name() + "." + column.name(), context);
        long timeReads = times.reads();
        Object missing = current.get();
        boolean readsTime = times.reads() != timeReads;
        try {
            if (column.domain() != null) {
                new RowExpr(DomainBinder.checkColumn(column, ddl.newBindContext()))
                        .evaluate(unused -> missing, context);
            }
        } catch (TarnException e) {
            return false;
        }
        alter(new TableAlteration.AddColumn(column, missing, readsTime ? current : null, number));
        if (readsTime) {
            onTimeStored(column, timeReads);
        }
        return true;
    }

    private void addColumn(AlterTableAction.AddColumn add) {
        ColumnDefinition node = add.column();
        if (add.ifNotExists() && table.ordinalOf(node.name().text()) >= 0) {
            ddl.skipExisting(
                    ErrorCode.DUPLICATE_COLUMN, describe(table, node.name().text()));
            return;
        }
        requireNewColumn(table, node.name());
        ColumnDef column = columns.define(node, false);
        if (node.generatedAs() != null) {
            column = columns.withExpression(
                    column, node.generatedAs(), TableAlterations.withColumn(table, column, null));
        }
        Set<Long> usedBefore = Set.copyOf(usedSequences);
        int number = Objects.requireNonNullElse(add.number(), 0);
        if (add.number() != null && !table.droppedColumnNumbers().contains(number)) {
            throw errorAt(
                    add,
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    table.describe() + " has no dropped column at position " + number);
        }
        addColumn(column, number);
        TableDef parent = ddl.current(table);
        for (TableDef partition : partitionsOf(parent)) {
            new AlterTableExecutor(ddl, partition, pending, new HashSet<>(usedBefore))
                    .addColumn(PartitionParts.copy(ddl, column, parent, partition), partition.droppedColumnNumbers().contains(number) ? number : 0);
        }

        List<TableConstraint> keys = Lists.filter(node.constraints(), TableConstraint.ForeignKey.class::isInstance);
        addConstraints(Lists.filter(node.constraints(), other -> !keys.contains(other)), false);
        for (TableConstraint key : keys) {
            pending.add(new AlterTableAction.AddConstraint(key, false, key.position()));
        }
    }

    private void addColumn(ColumnDef column, int number) {
        Expr value = storedColumns.bind(
                defaultOf(column), column.isGenerated() ? table : null, column, "DEFAULT expressions");
        if (column.isGenerated() || Exprs.isVolatile(value) || !addWithConstant(column, value, number)) {
            alter(new TableAlteration.AddColumn(column.withNullable(true), null, null, number));
            convert(column, defaultOf(column), ddl.forStoredSql());
            change(column);
        }
    }

    private static Expression defaultOf(ColumnDef column) {
        return column.effectiveDefault() == null
                ? SyntaxCache.expression("NULL")
                : new SqlParser().parseExpression(column.effectiveDefault());
    }

    private void alterColumn(AlterTableAction.AlterColumn action, ColumnDef column) {
        if (action instanceof AlterTableAction.SetDataType set) {
            changeType(set, column);
        } else if (action instanceof AlterTableAction.SetDefault || action instanceof AlterTableAction.DropDefault) {
            require(
                    column.generation() == Generation.NONE,
                    action,
                    ErrorCode.SYNTAX_ERROR,
                    "is an identity or generated column");
            change(
                    action instanceof AlterTableAction.SetDefault set
                            ? columns.withDefault(column, set.value())
                            : column.withDefault(null));
        } else if (action instanceof AlterTableAction.SetNotNull) {
            CheckDef named = table.notNullConstraint(table.ordinalOf(column.name()));
            if (named != null) {
                ddl.schema().constraints().validate(table, named.name());
            }
            change(column.withNullable(false));
        } else if (action instanceof AlterTableAction.DropNotNull) {
            require(!column.isIdentity(), action, ErrorCode.SYNTAX_ERROR, "is an identity column");
            CheckDef named = table.notNullConstraint(table.ordinalOf(column.name()));
            change(column.withNullable(true));
            if (named != null) {
                ddl.drop(List.of(ObjectAddress.of(ObjectKind.CONSTRAINT, table.id(), named.id())), false);
            }
        } else if (action instanceof AlterTableAction.TuneColumn tune) {
            ddl.schema()
                    .tuneColumn(table, table.ordinalOf(column.name()), ColumnTunings.apply(ddl, column, tune.tuning()));
        } else if (action instanceof AlterTableAction.AddIdentity add) {
            addIdentity(add, column);
        } else if (action instanceof AlterTableAction.AlterIdentity alter) {
            alterIdentity(alter, column);
        } else if (action instanceof AlterTableAction.DropGeneration drop) {
            dropGeneration(drop, column);
        } else if (action instanceof AlterTableAction.SetExpression set) {
            require(column.isGenerated(), action, ErrorCode.OBJECT_NOT_IN_STATE, "is not a generated column");
            ColumnDef changed = columns.withExpression(column, set.value(), table);
            ddl.schema()
                    .runAsOwner(
                            table,
                            () -> convert(column, defaultOf(changed), ddl.forStoredSql())); // It checks the domain.
            change(changed);
        }
    }

    private void allowNulls(ColumnDef column, AlterTableAction action) {
        if (column.isIdentity() && !table.primaryKey().contains(table.ordinalOf(column.name()))) {
            throw errorAt(
                    action, ErrorCode.OBJECT_NOT_IN_STATE, describe(table, column.name()) + " is an identity column");
        }
        change(column.withNullable(true));
    }

    /** Adds a NOT NULL constraint. A column has at most one. */
    private static void addNotNull(DdlContext ddl, TableDef table, TableConstraint.NotNull node, boolean notValid) {
        int ordinal = NameResolver.requireColumn(table, node.column());
        CheckDef existing = table.notNullConstraint(ordinal);
        if (existing == null) {
            CheckDef check = new ConstraintSpecs(table, ddl.catalog()).notNull(node.name(), ordinal);
            if (table.columns().get(ordinal).nullable()) {
                ddl.schema().constraints().addCheck(table, check.withValidated(!notValid));
            } else {
                ddl.schema().constraints().nameNotNull(table, check);
            }
        } else if (!existing.validated() && !notValid) {
            throw existing.notValidatedError(table);
        } else if (node.name() != null && !node.name().text().equals(existing.name())) {
            throw errorAt(
                    node,
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    describe(table, node.column().text()) + " already has not-null constraint \"" + existing.name()
                            + "\"");
        }
    }

    private void addIdentity(AlterTableAction.AddIdentity add, ColumnDef column) {
        require(
                !column.nullable(),
                add,
                ErrorCode.OBJECT_NOT_IN_STATE,
                "must be declared NOT NULL before identity can be added");
        require(column.defaultSql() == null, add, ErrorCode.OBJECT_NOT_IN_STATE, "already has a default value");
        require(
                ddl.catalog().sequenceOf(table, column.name()) == null,
                add,
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "still owns a sequence, which must be dropped first");
        change(columns.withIdentity(column, add.identity()));
    }

    private void alterIdentity(AlterTableAction.AlterIdentity alter, ColumnDef column) {
        require(column.isIdentity(), alter, ErrorCode.OBJECT_NOT_IN_STATE, "is not an identity column");
        new SequenceCommands(ddl, alter.options())
                .reject(
                        SequenceOption.Kind.AS,
                        SequenceOption.Kind.OWNED_BY,
                        SequenceOption.Kind.SEQUENCE_NAME,
                        SequenceOption.Kind.UNLOGGED)
                .alter(sequenceOf(column), column.type());
        if (alter.always() != null) {
            change(column.withGeneration(ColumnDefinitions.identity(alter.always())));
        }
    }

    private void dropGeneration(AlterTableAction.DropGeneration drop, ColumnDef column) {
        if (drop.identity() ? !column.isIdentity() : !column.isGenerated()) {
            String problem = drop.identity() ? "is not an identity column" : "is not a generated column";
            require(drop.ifExists(), drop, ErrorCode.OBJECT_NOT_IN_STATE, problem);
            ddl.notice(describe(table, column.name()) + " " + problem + ", skipping");
            return;
        }
        change(column.withGeneration(Generation.NONE).withDefault(null));
        if (drop.identity()) {
            SequenceDef sequence = sequenceOf(column);
            ddl.schema().lock(sequence);
            ddl.schema().replaceObject(sequence.withOwner(null));
            ddl.drop(List.of(ObjectAddress.of(sequence)), false);
        }
    }

    private SequenceDef sequenceOf(ColumnDef identity) {
        return Objects.requireNonNull(ddl.catalog().sequenceOf(table, identity.name()));
    }

    private void changeType(AlterTableAction.SetDataType set, ColumnDef before) {
        ColumnDef column = columns.withType(before, set.type());
        Expression using = set.using();
        require(
                ddl.catalog().dependentsOf(ObjectAddress.column(table, column.name())).stream()
                        .noneMatch(edge -> edge.type() == Dependency.Type.NORMAL
                                && edge.dependent().kind() != ObjectKind.CONSTRAINT
                                && edge.dependent().kind() != ObjectKind.INDEX),
                set,
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "is used by a view, a trigger, a policy or a generated column, so its type cannot change");
        require(
                using == null || !column.isGenerated(),
                set,
                ErrorCode.INVALID_DEFINITION,
                "is generated, so USING is not allowed");
        if (column.isIdentity()) {
            require(
                    column.domain() == null,
                    set,
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "is an identity column, so its type must be an integer type");
            new SequenceCommands(ddl, List.of()).alter(sequenceOf(column), column.type());
        }
        require(
                using != null || Coercions.isAllowed(before.type(), column.type(), Coercions.Context.ASSIGNMENT),
                set,
                ErrorCode.DATATYPE_MISMATCH,
                "cannot be cast automatically to type " + column.type() + " without a USING clause");
        if (using != null) { // Its errors precede those of the default and the indexes.
            columns.bind(using, table, column, "transform expressions");
        }
        if (isUntyped(before, column)) { // The default or generation expression keeps the old type.
            Expression typed = new SqlParser()
                    .parseExpression(
                            "CAST(" + before.defaultSql() + " AS " + DdlGenerator.type(literalType(before)) + ")");
            change(
                    before.isGenerated()
                            ? storedColumns.withExpression(before, typed, table)
                            : storedColumns.withDefault(before, typed));
        }
        TableDef current = ddl.current(table);
        int ordinal = current.ordinalOf(column.name());
        String defaultSql = current.columns().get(ordinal).defaultSql();
        if (defaultSql != null) {
            Expression source = requireAssignable(defaultSql, column, set);
            // A virtual column always shows the value of its expression.
            using = column.generation() == Generation.VIRTUAL ? source : using;
        }
        StoredExpressions.validateIndexes(current, ordinal, column.type());
        StatisticsHandler.validate(ddl, current, ordinal, column);
        if (column.generation() == Generation.VIRTUAL) {
            Expression generated = using;
            ddl.schema().runAsOwner(table, () -> convert(column, generated, ddl.forStoredSql()));
        } else {
            convert(column, isPlainCast(using, before, column) ? null : using, ddl);
        }
        change(ddl.current(table)
                .columns()
                .get(ordinal)
                .withDomain(column.domain())
                .withDimensions(column.dimensions())
                .withTuning(
                        PgTuning.only(column.tuning(), ColumnTuning.Kind.STATISTICS, ColumnTuning.Kind.PARAMETERS)));
    }

    /** Returns whether USING only casts the column to its new type, with the same result as the default conversion. */
    private boolean isPlainCast(@Nullable Expression using, ColumnDef before, ColumnDef after) {
        Expression operand = using;
        if (using instanceof Cast cast) {
            ColumnDef target = columns.withType(before, cast.type());
            if (!target.type().equals(after.type()) || !Objects.equals(target.domain(), after.domain())) {
                return false;
            }
            operand = cast.operand();
        }
        // Other casts can differ from an assignment, as by truncating a string.
        return operand instanceof ColumnReference reference
                && reference.name().last().text().equals(before.name())
                && RowConversion.preservesValues(before.type(), after.type());
    }

    /** Returns whether a column's expression is a literal that the new type would read differently. */
    private static boolean isUntyped(ColumnDef before, ColumnDef after) {
        return "NULL".equals(before.defaultSql())
                || (before.defaultSql() != null
                        && defaultOf(before) instanceof Literal.StringLiteral
                        && !literalType(before).equals(literalType(after)));
    }

    /** Returns the type in which a column reads a literal. The fields of an interval type supply the default unit. */
    private static SqlType literalType(ColumnDef column) {
        return column.type().kind() == TypeKind.INTERVAL
                ? column.type()
                : column.type().unconstrained();
    }

    /** Parses the default or generation expression of a column, and checks it against the new type. */
    private Expression requireAssignable(String sql, ColumnDef column, AlterTableAction.SetDataType action) {
        Expression expression = new SqlParser().parseExpression(sql);
        try {
            storedColumns.bind(expression, table, column, "DEFAULT expressions");
            return expression;
        } catch (TarnException e) {
            require(
                    e.code() != ErrorCode.DATATYPE_MISMATCH,
                    action,
                    ErrorCode.DATATYPE_MISMATCH,
                    "has a default that cannot be cast automatically to type " + column.type());
            throw e;
        }
    }

    private void require(boolean condition, AlterTableAction.AlterColumn action, ErrorCode code, String problem) {
        if (!condition) {
            throw errorAt(action, code, describe(table, action.column().text()) + " " + problem);
        }
    }

    private void addKey(AlterTableAction.AddKeyUsingIndex add) {
        IndexDef index = lockKeyIndex(add);
        if (!add.primary() && add.deferrability() == TableConstraint.Deferrability.NOT_DEFERRABLE) {
            ddl.schema().constraints().adoptIndex(table, index, add.name().text());
            return;
        }
        // A primary key orders the rows, and a deferrable key has another kind of index.
        ObjectAddress address = ObjectAddress.index(index);
        if (!ddl.catalog().dependentsOf(address).isEmpty()) {
            throw StatementErrors.unsupported("a primary or deferrable key on an index that a foreign key uses", add);
        }
        if (!index.shape().parameters().isEmpty()) {
            throw StatementErrors.unsupported("a primary or deferrable key on an index with storage parameters", add);
        }
        String comment = ddl.catalog().comment(address);
        List<Identifier> names = index.columns().stream()
                .map(part -> Identifiers.of(table.columns().get(part.ordinal()).name()))
                .toList();
        List<Identifier> included = index.shape().included().stream()
                .map(ordinal -> Identifiers.of(table.columns().get(ordinal).name()))
                .toList();
        ddl.drop(List.of(address), false);
        addConstraints(
                List.of(
                        add.primary()
                                ? new TableConstraint.PrimaryKey(
                                        add.name(), names, included, add.deferrability(), add.position())
                                : new TableConstraint.Unique(
                                        add.name(),
                                        names,
                                        included,
                                        index.shape().nullsDistinct(),
                                        add.deferrability(),
                                        add.position())),
                false);
        if (comment != null) {
            TableDef current = ddl.current(table);
            IndexDef replacement = ddl.catalog()
                    .index(new ObjectName(table.name().schema(), add.name().text()));
            ddl.schema()
                    .setComment(
                            ObjectAddress.index(replacement == null ? current.primaryKeyIndex() : replacement),
                            comment);
        }
    }

    private boolean hasOwnCollation(IndexColumn part) {
        Collation ofColumn = Collation.of(table.columns().get(part.ordinal()).type());
        return part.collation() != null && part.collation().oid() != ofColumn.oid();
    }

    /** Locks the index of USING INDEX, and checks that a key on its columns would have the same index. */
    private IndexDef lockKeyIndex(AlterTableAction.AddKeyUsingIndex add) {
        ObjectName name = new ObjectName(table.name().schema(), add.index().text());
        String subject = "index \"" + add.index() + "\" ";
        if (ddl.catalog().tableOfConstraint(name) != null
                && ddl.catalog().isNameInUse(name)
                && (ddl.catalog().index(name) == null
                        || Objects.requireNonNull(ddl.catalog().index(name)).constraint())) {
            throw errorAt(add, ErrorCode.OBJECT_NOT_IN_STATE, subject + "is already associated with a constraint");
        }
        IndexDef index = ddl.schema().indexes().lockIndex(name, LockMode.SHARE_UPDATE_EXCLUSIVE);
        if (index.tableId() != table.id() || !index.isActive()) {
            throw errorAt(add, ErrorCode.OBJECT_NOT_IN_STATE, subject + "is not a valid index of " + table.describe());
        }
        if (!index.unique()
                || !index.coversAllRows()
                || index.columns().stream()
                        .anyMatch(part -> part.isExpression()
                                || part.descending()
                                || part.nullsFirst()
                                || hasOwnCollation(part)
                                || part.operatorClass() != null)) {
            throw errorAt(add, ErrorCode.WRONG_OBJECT_TYPE, subject + "cannot be used for a constraint")
                    .withDetail("It must be a unique index on columns in the default order, without a predicate.");
        }
        if (add.primary() && !index.shape().nullsDistinct()) {
            throw errorAt(
                    add, ErrorCode.INVALID_TABLE_DEFINITION, "primary keys cannot use NULLS NOT DISTINCT indexes");
        }

        return index;
    }

    /** Adds constraints. Unless they are NOT VALID, the existing rows must satisfy them. */
    private void addConstraints(List<TableConstraint> constraints, boolean notValid) {
        ConstraintSpecs specs = new ConstraintSpecs(ddl.current(table), ddl.catalog());
        // The primary key comes first, because it rewrites the rows that the other constraints are checked against.
        for (TableConstraint constraint : constraints) {
            if (constraint instanceof TableConstraint.PrimaryKey key
                    && key.deferrability() != TableConstraint.Deferrability.NOT_DEFERRABLE) {
                IndexSpec index = specs.deferrableKey(key, key.name());
                ddl.schema().constraints().addUnique(ddl.current(table), index);
                index.shape()
                        .columns()
                        .forEach(part -> change(
                                ddl.current(table).columns().get(part.ordinal()).withNullable(false)));
            } else if (constraint instanceof TableConstraint.PrimaryKey key) {
                alter(new TableAlteration.ChangePrimaryKey(
                        specs.ordinals(key.columns(), "primary key"), specs.primaryKeyName(key.name())));
                ddl.schema().constraints().includeInKey(ddl.current(table), specs.ordinals(key.included()));
            }
        }
        for (TableConstraint constraint : constraints) {
            TableDef current = ddl.current(table);
            if (constraint instanceof TableConstraint.Check check) {
                ddl.schema()
                        .constraints()
                        .addCheck(current, specs.check(check, ddl).withValidated(!notValid));
            } else if (constraint instanceof TableConstraint.NotNull notNull) {
                addNotNull(ddl, current, notNull, notValid);
            } else if (constraint instanceof TableConstraint.ForeignKey key) {
                specs.addForeignKey(ddl, current, key, notValid ? ForeignKeyState.NOT_VALID : ForeignKeyState.ACTIVE);
            } else if (constraint instanceof TableConstraint.Unique unique) {
                ddl.schema().constraints().addUnique(current, specs.unique(unique));
            } else if (constraint instanceof TableConstraint.Exclusion exclusion) {
                CreateIndexPlan.build(ddl, current, specs.exclusion(exclusion, ddl.session()));
            }
        }
    }

    private static String describe(SchemaObject relation, String column) {
        return "column \"" + column + "\" of " + relation.describeRelation();
    }
}
