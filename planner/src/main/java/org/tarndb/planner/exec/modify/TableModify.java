package org.tarndb.planner.exec.modify;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.subquery.WithSubPlans;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Upsert;
import org.tarndb.txn.lock.LockMode;

/**
 * The plan that writes rows to a table. For each source row, MERGE performs the first action whose condition is true,
 * and the other statements perform every action. {@code INSERT ... VALUES} has one action per row, so that it runs
 * without operators. Expressions use the numbering of {@link ModifyLayout}.
 *
 * @param operators the source, or null for one row without columns. Except for INSERT, its first two columns are the
 *     encoded key and contents of the target row. For MERGE, the third column is whether there is a source row.
 *     For a view with INSTEAD OF triggers, the first two only mark a row, whose values are the last columns.
 *     The source does not see the statement's own changes.
 * @param recheck null for INSERT, and for such a view
 * @param returning the expression for each of {@code columns}
 * @param isVolatile whether an action assigns a volatile value
 * @param readsOneRow whether the source is a {@link SingleRowSource}
 * @param mayChangeKeys false if no action can change a key that a foreign key could reference. It does not account for
 *     BEFORE triggers, or for indexes that are newer than the plan.
 */
public record TableModify(
        Operation operation,
        RowAssembler target,
        @Nullable Plan operators,
        List<Action> actions,
        @Nullable OnConflict onConflict,
        @Nullable Recheck recheck,
        List<ModifyCheck> checks,
        List<RowExpr> returning,
        List<ResultColumn> columns,
        List<SqlType> parameterTypes,
        boolean isVolatile,
        boolean readsOneRow,
        boolean mayChangeKeys)
        implements DmlPlan, StoredTimes.Write {
    static final Object[] NO_COLUMNS = {};

    public TableModify(
            Operation operation,
            RowAssembler target,
            @Nullable Plan operators,
            List<Action> actions,
            @Nullable OnConflict onConflict,
            @Nullable Recheck recheck,
            List<ModifyCheck> checks,
            List<RowExpr> returning,
            List<ResultColumn> columns,
            List<SqlType> parameterTypes) {
        this(
                operation,
                target,
                operators,
                actions,
                onConflict,
                recheck,
                checks,
                returning,
                columns,
                parameterTypes,
                isVolatile(actions),
                operation != Operation.INSERT
                        && operators != null
                        && SingleRowSource.accepts(operators, target.table()),
                operation != Operation.UPDATE || mayChangeKeys(target, actions));
    }

    /** The kind of statement. */
    public enum Operation {
        INSERT,
        UPDATE,
        DELETE,
        MERGE
    }

    /** A conditional change to one row. */
    public record Action(Kind kind, RowExpr condition, List<ColumnValue> values) {
        public enum Kind {
            INSERT,
            UPDATE,
            DELETE,
            NOTHING
        }

        /**
         * Chooses the row lock from the assigned columns, as PostgreSQL does, because a later upgrade could deadlock.
         */
        public LockMode updateMode(TableDef table) {
            for (ColumnValue value : values) {
                if (isKey(table, value.ordinal())) {
                    return LockMode.KEY_WRITE;
                }
            }
            return LockMode.WRITE;
        }

        private static boolean isKey(TableDef table, int ordinal) {
            for (IndexEntries index : table.entries()) {
                if (index.index().shape().isKey() && !index.isComputed() && index.usesColumn(ordinal)) {
                    return true;
                }
            }
            return table.primaryKey().contains(ordinal);
        }
    }

    /**
     * The action that replaces a conflicting insert.
     *
     * @param arbiters null for all unique keys
     * @param updateMode the mode in which the conflicting row is locked, or null for DO NOTHING
     */
    public record OnConflict(
            Upsert.@Nullable Arbiters arbiters,
            Action action,
            @Nullable LockMode updateMode) {}

    @Override
    public boolean mayStoreTime(int ordinal, boolean inputsMayHoldTime) {
        return actions.isEmpty() // The caller supplies the rows.
                || table().columns().get(ordinal).isGenerated()
                || Stream.concat(actions.stream(), Stream.ofNullable(onConflict).map(OnConflict::action))
                        .flatMap(action -> action.values().stream())
                        .anyMatch(value ->
                                value.ordinal() == ordinal && value.value().mayHoldTime(inputsMayHoldTime));
    }

    /** Returns the kinds of change that the statement can make, each with the columns that it assigns. */
    public Map<Action.Kind, Set<Integer>> assignedOrdinals() {
        Map<Action.Kind, Set<Integer>> assigned = new EnumMap<>(Action.Kind.class);
        if (operation == Operation.INSERT) {
            assigned.put(Action.Kind.INSERT, new HashSet<>());
        }
        for (Action action : onConflict == null ? actions : List.of(onConflict.action())) {
            Set<Integer> columns = assigned.computeIfAbsent(action.kind(), kind -> new HashSet<>());
            action.values().forEach(value -> columns.add(value.ordinal()));
        }
        assigned.remove(Action.Kind.NOTHING);
        return assigned;
    }

    /** Creates a plan without a source, whose rows the caller passes to {@link TableWriter#insert}. */
    public static TableModify insertInto(RowAssembler target) {
        return new TableModify(
                Operation.INSERT, target, null, List.of(), null, null, List.of(), List.of(), List.of(), List.of());
    }

    /** Creates a plan that inserts the rows of a query, whose values suit the table's columns without a cast. */
    public static TableModify insertFrom(RowAssembler target, Plan source) {
        List<ColumnValue> values = new ArrayList<>();
        for (int ordinal = 0; ordinal < target.table().columns().size(); ordinal++) {
            SqlType type = target.table().columns().get(ordinal).type();
            values.add(new ColumnValue(
                    ordinal, new RowExpr(new ColumnRef(target.layout.source(ordinal), type, true)), null));
        }
        List<Action> actions = List.of(new Action(Action.Kind.INSERT, RowExpr.TRUE, values));
        return new TableModify(
                Operation.INSERT, target, source, actions, null, null, List.of(), List.of(), List.of(), List.of());
    }

    private static boolean mayChangeKeys(RowAssembler target, List<Action> actions) {
        boolean found = target.table().isPartitioned() || target.hasGeneratedColumns();
        for (int i = 0; !found && i < actions.size(); i++) {
            found = actions.get(i).updateMode(target.table()) == LockMode.KEY_WRITE;
        }
        return found;
    }

    private static boolean isVolatile(List<Action> actions) {
        for (int i = 0; i < actions.size(); i++) {
            List<ColumnValue> values = actions.get(i).values();
            for (int j = 0; j < values.size(); j++) {
                if (values.get(j).value().isVolatile()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether the statement inserts one row, depends on no other row of the table and has no other effect. */
    public boolean insertsIndependentRow() {
        TableDef table = target.table();
        return operators == null
                && onConflict == null
                && returning.isEmpty()
                && checks.isEmpty()
                && !target.hasTriggers()
                && (target.partitions == null || !target.partitions.referencesItself)
                && actions.size() == 1
                && !isVolatile()
                && table.foreignKeys().stream().noneMatch(key -> key.referencedTableId() == table.id());
    }

    @Override
    public TableDef table() {
        return target.table();
    }

    @Override
    public Result run(StatementScope scope, StatementContext context) {
        if (context.parameters().isBatch() && target.hasTriggers()) {
            // A trigger has been created since the batch was combined. The driver now runs each entry separately.
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot combine inserts that fire triggers");
        }
        if (operators == null) {
            TableWriter writer = new TableWriter(this, scope, context);
            if (context.parameters().isBatch()) {
                context.parameters().forEachEntry(() -> writer.process(NO_COLUMNS, actions));
            } else {
                writer.process(NO_COLUMNS, actions);
            }
            return writer.result();
        }
        if (readsOneRow && !context.isProfiled()) {
            context.statementTime(); // Must precede any lock wait.
            ExecutionContext subqueries = operators instanceof WithSubPlans ? context.execution(scope) : null;
            try {
                TableWriter writer = new TableWriter(this, scope, subqueries == null ? context : subqueries);
                writer.process(operators, scope, context);
                return writer.result();
            } finally {
                if (subqueries != null) {
                    subqueries.closeShared();
                }
            }
        }
        ExecutionContext execution = context.execution(scope);
        TableDef scanned = fullyScanned(operators);
        if ((operation == Operation.UPDATE || operation == Operation.DELETE) && scanned == table()) {
            scope.rows().expectAllRows(table(), operation == Operation.DELETE ? LockMode.KEY_WRITE : LockMode.WRITE);
        } else if (operation == Operation.INSERT
                && scanned != null
                && onConflict == null
                && !target.hasTriggers()
                && !table().isPartitioned()) {
            scope.rows().expectInserts(table(), scanned);
        }
        return write(operators, execution);
    }

    /** Returns the table of which a plan returns every row, or null. */
    private static @Nullable TableDef fullyScanned(Plan source) {
        return source instanceof Project project
                ? fullyScanned(project.input())
                : source instanceof TableScan scan
                                && scan.index() == null
                                && scan.filter() == null
                                && scan.bounds().isAll()
                                && scan.order().groupParts() == 0
                        ? scan.table()
                        : null;
    }

    Result write(Plan source, ExecutionContext execution) {
        TableWriter writer = new TableWriter(this, execution.scope(), execution);
        if (source instanceof WithSubPlans) {
            execution.onMainStatementEnd(writer::endTriggers);
        }
        CopiedColumns copied = copiedColumns(source, writer, execution);
        try (Operator rows = (copied == null ? source : copied.source()).open(execution)) {
            for (Batch batch; (batch = rows.next()) != null; ) {
                write(batch, writer, copied);
            }
            return writer.result();
        }
    }

    private void write(Batch batch, TableWriter writer, @Nullable CopiedColumns copied) {
        for (int row = 0; row < batch.size(); row++) {
            if (copied == null) {
                writer.process(batch.row(row), actions);
            } else {
                writer.insertCopy(batch.row(row), copied);
            }
        }
    }

    private @Nullable CopiedColumns copiedColumns(Plan source, TableWriter writer, ExecutionContext execution) {
        // A profile describes the nodes of the original plan.
        CopiedColumns copied = operation == Operation.INSERT
                        && actions.size() == 1
                        && writer.acceptsEncodedRows()
                        && execution.profile() == null
                ? CopiedColumns.find(target, actions.get(0), source)
                : null;
        return copied != null && execution.table(copied.scan().table()).largeValues() == LargeValues.NONE
                ? copied
                : null;
    }

    String describe() {
        String name = operation.name();
        return name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT) + " "
                + target.table().name() + (onConflict == null ? "" : " ON CONFLICT DO " + onConflict.action.kind);
    }

    @Override
    public Explainer.Node explain() {
        return Explainer.Node.heading(
                describe(),
                operators == null
                        ? Explainer.Node.heading("Values (" + actions.size() + " rows)")
                        : Explainer.Node.of(operators));
    }
}
