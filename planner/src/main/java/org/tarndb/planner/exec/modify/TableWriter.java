package org.tarndb.planner.exec.modify;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PooledContext;
import org.tarndb.planner.exec.ResultBuffer;
import org.tarndb.planner.exec.modify.Recheck.Part;
import org.tarndb.planner.exec.modify.TableModify.Action;
import org.tarndb.planner.exec.modify.TableModify.OnConflict;
import org.tarndb.planner.exec.modify.TableModify.Operation;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowAddresses;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.RowWriter;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Upsert;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.memory.Reservation;
import org.tarndb.txn.trigger.StatementTriggers;

/** One execution of a {@link TableModify}. Not thread-safe. */
public final class TableWriter {
    private static final int KEY = 0;
    private static final int ROW = 1;

    /** The output of the source of MERGE that shows whether there is a source row. */
    public static final int HAS_SOURCE = 2;

    private final TableModify plan;
    private final TableDef table;

    /** The view whose INSTEAD OF triggers receive the rows, or null. {@link #table} is then its stand-in. */
    private final @Nullable ViewDef view;

    private final RowWriter rows;
    private final PooledContext context;
    /** The values that expressions have computed for the current row. */
    private final Reservation valueMemory;

    /** The partitions that have been written, or null if the rows are stored in {@link #table}. */
    private final @Nullable Map<TableDef, ResultTable> partitions;

    private final @Nullable ResultBuffer returned;
    private final CurrentRow current;

    /** The triggers of each kind of change that the statement can make, or null if the table has none. */
    private @Nullable Map<Action.Kind, StatementTriggers.Operation> triggers;

    /** Whether inserting a row can have an effect that a rollback does not undo. */
    private final boolean insertsWithEffects;

    private final boolean hasChecks;

    private @Nullable Consumer<@Nullable Object[]> returning;
    private long count;

    public TableWriter(TableModify plan, StatementScope scope, PooledContext context) {
        this.plan = plan;
        this.table = plan.target().table();
        this.view = !table.triggers().isEmpty() && scope.view().catalog().object(table.id()) instanceof ViewDef found
                ? found
                : null;
        this.rows = scope.rows();
        this.hasChecks = !plan.checks().isEmpty();
        this.context = context;
        this.valueMemory = context.memory().newReservation();
        OnConflict onConflict = plan.onConflict();
        this.partitions = rows.routes(table) ? new HashMap<>(2) : null;
        ResultTable root = new ResultTable(
                plan.target(),
                null,
                onConflict == null || view != null || partitions != null
                        ? null
                        : rows.upsert(table, onConflict.arbiters(), onConflict.updateMode()));
        this.returned = plan.columns().isEmpty() ? null : new ResultBuffer(plan.columns(), context.memory());
        this.returning = returned == null ? null : returned::add;
        this.current = new CurrentRow(root, rows);
        this.triggers = !plan.target().hasTriggers() ? null : beginTriggers(plan, view != null ? view : table, rows);
        this.insertsWithEffects = plan.operation() == Operation.INSERT && (triggers != null || plan.isVolatile());
    }

    /** Fires the BEFORE STATEMENT triggers, even for the kinds of change that will affect no row. */
    private static Map<Action.Kind, StatementTriggers.Operation> beginTriggers(
            TableModify plan, SchemaObject relation, RowWriter rows) {
        Map<Action.Kind, StatementTriggers.Operation> started = new EnumMap<>(Action.Kind.class);
        plan.assignedOrdinals()
                .forEach((kind, columns) -> started.put(
                        kind, rows.triggers().begin(relation, TriggerDef.Event.valueOf(kind.name()), columns, false)));
        return started;
    }

    private StatementTriggers.@Nullable Operation beforeRowTriggers(Action.Kind kind) {
        StatementTriggers.Operation found = rowTriggers(kind);
        return found != null && found.hasBeforeRow() ? found : null;
    }

    private StatementTriggers.@Nullable Operation rowTriggers(Action.Kind kind) {
        StatementTriggers.Operation found = triggers == null ? null : triggers.get(kind);
        return found == null || partitions == null ? found : found.inPartition(current.newIn.table);
    }

    private ResultTable resultTable(TableDef partition) {
        ResultTable found = Objects.requireNonNull(partitions).get(partition);
        if (found == null) {
            PartitionTargets targets = Objects.requireNonNull(plan.target().partitions);
            PartitionTargets.Leaf leaf = targets.leaf(partition);
            OnConflict onConflict = plan.onConflict();
            found = new ResultTable(
                    leaf.assembler,
                    leaf.ordinals,
                    onConflict == null
                            ? null
                            : rows.upsert(
                                    partition,
                                    onConflict.arbiters() == null
                                            ? null
                                            : targets.arbitersIn(partition, onConflict.arbiters(), rows),
                                    onConflict.updateMode()));
            partitions.put(partition, found);
            if (triggers == null && !partition.triggers().isEmpty()) { // They were created while the lock was awaited.
                triggers = beginTriggers(plan, table, rows);
            }
        }
        return found;
    }

    /** Makes the partition for a row of {@link #table} the current one, and returns the row in its column order. */
    private @Nullable Object[] route(@Nullable Object[] values) {
        current.newIn = resultTable(rows.partitions().route(table, ordinal -> values[ordinal]));
        return current.newIn.fromTarget(values);
    }

    /** Returns whether the new row belongs in another partition than the current one. */
    private boolean leavesPartition() {
        return partitions != null && !rows.partitions().isInBounds(current.newIn.table, current::newValue);
    }

    /** Returns the values that BEFORE ROW triggers leave for a change, or null if they skip it. */
    private @Nullable Object @Nullable [] fire(
            StatementTriggers.Operation before, byte @Nullable [] oldRow, @Nullable Object @Nullable [] values) {
        @Nullable Object[] old = before.valuesOf(oldRow);
        @Nullable Object[] proposed = values == null ? null : values.clone();
        for (int i = 0; proposed != null && old != null && i < proposed.length; i++) {
            proposed[i] = isKept(proposed[i]) ? old[i] : proposed[i];
        }
        StoredTimes times = reportWrite();
        long timeReads = times.reads();
        times.beforeTriggers(i -> proposed != null && (old == null || !Objects.equals(old[i], proposed[i])));
        @Nullable Object[] result = before.beforeRow(old, proposed);
        for (int i = 0; result != null && values != null && proposed != null && i < values.length; i++) {
            if (result[i] != proposed[i]) { // An unchanged large value keeps its reference.
                values[i] = result[i];
                if (times.reads() != timeReads) {
                    times.onStored(current.newIn.table, i);
                }
            }
        }
        times.afterTriggers();
        return result == null || values == null ? result : values;
    }

    private StoredTimes reportWrite() {
        StoredTimes times = context.session().services().storedTimes();
        if (times.reads() > 0) {
            times.onWrite(table, plan);
        }
        return times;
    }

    private static boolean isKept(@Nullable Object value) {
        return value == RowLayout.UNCHANGED || value instanceof LargeValue;
    }

    private void afterRow(Action.Kind kind, byte @Nullable [] oldRow, byte @Nullable [] newRow) {
        current.newRow = newRow;
        if (triggers != null) {
            Objects.requireNonNull(rowTriggers(kind)).afterRow(oldRow, newRow);
        }
    }

    /** Performs the actions for the row of a {@link SingleRowSource}, if it has one. */
    void process(Plan source, StatementScope scope, StatementContext statement) {
        Reservation outer = context.swapValueMemory(valueMemory);
        try {
            @Nullable Object[] row = SingleRowSource.read(source, scope, statement, context);
            if (row != null) {
                process(row, plan.actions());
            }
        } finally {
            endRow(outer);
        }
    }

    /** Returns the number of steps in which {@link #process(Object[], int)} handles a source row. */
    int stepsPerRow() {
        return plan.operation() == Operation.INSERT ? plan.actions().size() : 1;
    }

    /** Performs the actions for one source row, but inserts only one row of a VALUES list. */
    void process(@Nullable Object[] source, int step) {
        process(source, stepsPerRow() == 1 ? plan.actions() : plan.actions().subList(step, step + 1));
    }

    /** Passes the rows of any RETURNING clause to a consumer instead of the result. */
    void returnTo(Consumer<@Nullable Object[]> consumer) {
        returning = returned == null ? null : consumer;
    }

    private void endRow(@Nullable Reservation outer) {
        valueMemory.release();
        context.swapValueMemory(outer);
    }

    /** Performs actions for one source row. */
    void process(@Nullable Object[] source, List<Action> actions) {
        startRow(source);
        Reservation outer = context.swapValueMemory(valueMemory);
        try {
            if (insertsWithEffects) {
                insertConstantsFirst(actions);
                return;
            }
            for (int i = 0; i < actions.size(); i++) {
                Action action = actions.get(i);
                context.cancellation().throwIfCancelled();
                if (action.condition().test(current, context)) {
                    perform(action);
                    if (plan.operation() == Operation.MERGE) {
                        return;
                    }
                }
            }
        } finally {
            endRow(outer);
        }
    }

    private void startRow(@Nullable Object[] source) {
        current.source = source;
        current.oldRow = plan.operation() == Operation.INSERT ? null : (byte[]) source[ROW];
        if (partitions != null && current.oldRow != null) {
            current.oldIn = resultTable(
                    rows.partitions().get(Partitions.partitionId((byte[]) Objects.requireNonNull(source[KEY]))));
            current.newIn = current.oldIn;
        }
        if (view != null && current.oldRow != null) {
            current.viewRow =
                    Arrays.copyOfRange(source, source.length - table.columns().size(), source.length);
        }
    }

    private void perform(Action action) {
        current.kind = action.kind();
        current.newValues = null;
        if (action.kind() == Action.Kind.INSERT) {
            insertRow(assign(action, new @Nullable Object[table.columns().size()]));
        } else if (action.kind() != Action.Kind.NOTHING && view != null) {
            @Nullable Object[] old = Objects.requireNonNull(current.viewRow);
            fireInstead(action.kind(), old, action.kind() == Action.Kind.DELETE ? null : assign(action, old.clone()));
        } else if (action.kind() != Action.Kind.NOTHING) {
            change(
                    action,
                    (byte[]) Objects.requireNonNull(current.source[KEY]),
                    Objects.requireNonNull(current.oldRow));
        }
    }

    /** Converts all constants first, so that a bad one fails before any sequence advances, as in PostgreSQL. */
    private void insertConstantsFirst(List<Action> actions) {
        @Nullable
        Object[][] values = new @Nullable Object[actions.size()][table.columns().size()];
        for (int i = 0; i < values.length; i++) {
            assign(actions.get(i), values[i], true);
        }
        current.kind = Action.Kind.INSERT;
        for (int i = 0; i < values.length; i++) {
            context.cancellation().throwIfCancelled();
            current.newValues = null;
            assign(actions.get(i), values[i], false);
            insertRow(values[i]);
        }
    }

    private void assign(Action action, @Nullable Object[] values, boolean constants) {
        for (ColumnValue column : action.values()) {
            boolean hasDomain = table.columns().get(column.ordinal()).domain() != null;
            if ((column.value().isConstant() && !hasDomain) == constants) {
                plan.target().assign(column, current, values, context);
            }
        }
    }

    /** Passes a change to the INSTEAD OF triggers, whose result is the row that RETURNING shows. */
    private void fireInstead(
            Action.Kind kind, @Nullable Object @Nullable [] old, @Nullable Object @Nullable [] values) {
        StatementTriggers.Operation instead = beforeRowTriggers(kind);
        @Nullable Object[] result = instead == null ? values : instead.beforeRow(old, values);
        if (result != null || instead == null) {
            current.newValues = values == null ? null : result;
            recordChange();
        }
    }

    /** Inserts a row whose values, other than those of generated columns, already have the column types. */
    public void insert(@Nullable Object[] values) {
        Reservation outer = context.swapValueMemory(valueMemory);
        try {
            insertRow(values);
        } finally {
            endRow(outer);
        }
    }

    /** Returns whether an insert only encodes and stores its values, so that the caller may encode them instead. */
    public boolean acceptsEncodedRows() {
        return triggers == null
                && partitions == null
                && view == null
                && plan.onConflict() == null
                && !hasChecks
                && returned == null
                && !plan.target().hasGeneratedColumns();
    }

    /** Inserts a row. Requires {@link #acceptsEncodedRows}. */
    public void insertEncoded(byte[] row) {
        rows.insert(table, row);
        count++;
    }

    /** Inserts the row for one output of {@link CopiedColumns#source}. Requires {@link #acceptsEncodedRows}. */
    void insertCopy(@Nullable Object[] source, CopiedColumns copied) {
        context.cancellation().throwIfCancelled();
        byte[] stored = (byte[]) Objects.requireNonNull(source[copied.rowOutput()]);
        @Nullable Object[] values = copied.copier().values(stored);
        for (int i = 0; LargeValue.isReferencedBy(stored) && i < values.length; i++) {
            values[i] = values[i] instanceof LargeValue large
                    ? large.decode(table.layout().type(i))
                    : values[i];
        }
        if (!copied.others().values().isEmpty()) {
            current.source = source;
            Reservation outer = context.swapValueMemory(valueMemory);
            try {
                if (insertsWithEffects) {
                    assign(copied.others(), values, true);
                    assign(copied.others(), values, false);
                } else {
                    assign(copied.others(), values);
                }
            } finally {
                endRow(outer);
            }
        }
        plan.target()
                .validate(values, ordinal -> table.layout().get(copied.copier().encode(values, stored, 0), ordinal));
        insertEncoded(copied.copier().encode(values, stored, rows.stampBytes()));
    }

    private void insertRow(@Nullable Object[] assigned) {
        @Nullable Object[] values = partitions == null ? assigned : route(assigned);
        current.oldIn = current.newIn;
        current.oldRow = null;
        current.newValues = values;
        if (view != null) {
            fireInstead(Action.Kind.INSERT, null, values);
            return;
        }
        StatementTriggers.Operation before = beforeRowTriggers(Action.Kind.INSERT);
        if (before != null && fire(before, null, values) == null) {
            return;
        }
        if (before != null && leavesPartition() && current.newIn.hasInheritedTrigger()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "moving row to another partition during a BEFORE FOR EACH ROW trigger is not supported");
        }
        byte[] row = encode(values);
        Upsert upsert = current.newIn.upsert;
        if (upsert == null) {
            rows.insert(current.newIn.table, row);
            afterRow(Action.Kind.INSERT, null, row);
        } else if (!insertOrUpdate(upsert, row)) {
            return;
        }
        recordChange();
    }

    /** Returns whether a row was written. */
    private boolean insertOrUpdate(Upsert writer, byte[] row) {
        TableDef stored = current.newIn.table;
        Upsert.Conflict conflict = writer.insert(row);
        if (conflict == null) {
            afterRow(Action.Kind.INSERT, null, row);
            return true;
        }
        Action action = Objects.requireNonNull(plan.onConflict()).action();
        current.oldRow = conflict.row();
        current.oldKey = conflict.key();
        if (action.kind() == Action.Kind.NOTHING) {
            return false;
        }
        if (hasChecks) {
            check(ModifyCheck.Point.FOUND); // PostgreSQL tests WHERE first, which can reveal a hidden row.
        }
        if (!action.condition().test(current, context)) {
            return false;
        }
        if (hasChecks) {
            check(ModifyCheck.Point.TO_UPDATE);
        }
        @Nullable Object[] values = updatedValues(action, conflict.row());
        StatementTriggers.Operation before = beforeRowTriggers(Action.Kind.UPDATE);
        if (before != null
                && !rows.isModified(stored, conflict.key())
                && fire(before, conflict.row(), values) == null) {
            return false;
        }
        if (leavesPartition()) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "invalid ON UPDATE specification")
                    .withDetail("The result tuple would appear in a different partition than the original tuple.");
        }
        byte[] updated = encode(values);
        if (rows.isModified(stored, conflict.key())) {
            rows.requireNoNestedChange(stored, conflict.key());
            return false; // A subquery has run a statement in WITH that changed the row.
        }
        writer.update(conflict, updated);
        afterRow(Action.Kind.UPDATE, conflict.row(), updated);
        return true;
    }

    /** Updates or deletes a row. If a join produces the row several times, the first occurrence wins. */
    private void change(Action action, byte[] sourceKey, byte[] row) {
        TableDef stored = current.oldIn.table;
        byte[] key = partitions == null ? sourceKey : Partitions.rowKey(sourceKey);
        if (rows.skips(key)) {
            return;
        }
        current.oldKey = key;
        if (hasChecks) {
            check(action.kind() == Action.Kind.DELETE ? ModifyCheck.Point.TO_DELETE : ModifyCheck.Point.TO_UPDATE);
        }
        StatementTriggers.Operation before = beforeRowTriggers(action.kind());
        @Nullable Object[] values = null;
        byte[] updated = null;
        LockMode mode = action.kind() == Action.Kind.DELETE ? LockMode.KEY_WRITE : LockMode.WRITE;
        if (action.kind() == Action.Kind.UPDATE && !rows.isModified(stored, key)) {
            values = updatedValues(action, row);
            updated = before == null && !leavesPartition() ? encode(values) : null;
            if (updated == null) {
                mode = action.updateMode(stored);
            } else if (plan.mayChangeKeys()) {
                mode = rows.modeToUpdate(stored, row, updated);
            } else {
                mode = rows.modeToUpdateNonKeys(stored, row, updated);
            }
        }
        RowWriter.LockedRow locked = rows.lockRow(stored, key, row, mode, LockWait.DEFAULT);
        if (locked.row() == row) {
            if (before != null && fire(before, row, values) == null) {
                return;
            }
            if (values == null) {
                rows.delete(stored, key, row);
            } else if (updated != null) {
                rows.update(stored, key, row, updated, mode);
            } else if (leavesPartition()) {
                move(key, row);
                return;
            } else {
                updated = encode(values);
                rows.upgradeAndUpdate(stored, key, row, updated);
            }
            afterRow(action.kind(), row, updated);
            recordChange();
        } else {
            onChangedRow(stored, locked);
        }
    }

    private void onChangedRow(TableDef stored, RowWriter.LockedRow locked) {
        if (locked.row() != null || locked.isDeleted() || !rows.isModified(stored, locked.key())) {
            recheck(locked);
        } else if (plan.operation() == Operation.MERGE) {
            throw new TarnException(ErrorCode.MORE_THAN_ONE_ROW, "MERGE command cannot affect row a second time")
                    .withHint("Ensure that not more than one source row matches any one target row.");
        }
    }

    /** Updates a locked row by deleting it and inserting the new row into another partition. */
    private void move(byte[] key, byte[] row) {
        TableDef from = current.oldIn.table;
        @Nullable
        Object[] values = route(IntStream.range(0, table.columns().size())
                .mapToObj(ordinal -> current.newValue(current.oldIn.ordinal(ordinal)))
                .toArray());
        current.newValues = values;
        TableDef into = current.newIn.table;
        StatementTriggers.Operation update = triggers == null ? null : triggers.get(Action.Kind.UPDATE);
        StatementTriggers.Operation delete = update == null ? null : update.inPartition(from, TriggerDef.Event.DELETE);
        StatementTriggers.Operation insert = update == null ? null : update.inPartition(into, TriggerDef.Event.INSERT);
        if (delete != null && delete.hasBeforeRow() && fire(delete, row, null) == null) {
            return;
        }
        byte[] moved =
                insert != null && insert.hasBeforeRow() && fire(insert, null, values) == null ? null : encode(values);
        if (moved == null) {
            rows.lockRow(from, key, row, LockMode.KEY_WRITE, LockWait.DEFAULT);
            rows.delete(from, key, row);
        } else {
            rows.move(from, key, row, into, moved);
        }
        if (update != null) {
            Objects.requireNonNull(delete).afterRow(row, null);
            update.capture(from, row, into, moved);
        }
        if (moved != null) {
            if (insert != null) {
                insert.afterRow(null, moved);
            }
            current.newRow = moved;
            recordChange();
        }
    }

    /** Processes the current source row again, for a target row that another transaction has changed or deleted. */
    private void recheck(RowWriter.LockedRow locked) {
        @Nullable Object[] original = current.source;
        boolean merge = plan.operation() == Operation.MERGE;
        boolean hasSource = !merge || Boolean.TRUE.equals(original[HAS_SOURCE]);
        @Nullable Object[] newer = original.clone();
        newer[KEY] = partitions == null ? locked.key() : Partitions.qualify(locked.key(), current.oldIn.table.id());
        newer[ROW] = locked.row();
        current.oldRow = locked.row();
        if (locked.row() != null) {
            Recheck.Evaluation recheck =
                    Objects.requireNonNull(plan.recheck()).new Evaluation(original, newer, rows, context);
            if (hasSource && !recheck.passes(Part.SOURCE)) {
                return;
            }
            boolean isInTarget = !(hasChecks && failedCheck(ModifyCheck.Point.FOUND) != null)
                    && (!hasSource || recheck.passes(Part.TARGET));
            if (isInTarget && hasSource && recheck.passes(Part.JOIN)) {
                process(recheck.output(), plan.actions());
                return;
            }
            if (isInTarget && merge) { // NOT MATCHED BY SOURCE
                newer[HAS_SOURCE] = false;
                process(newer, plan.actions());
            }
        }
        if (merge && hasSource) { // NOT MATCHED BY TARGET
            @Nullable Object[] unmatched = original.clone();
            unmatched[KEY] = null;
            unmatched[ROW] = null;
            process(unmatched, plan.actions());
        }
    }

    private @Nullable Object[] updatedValues(Action action, byte[] row) {
        ResultTable stored = current.oldIn;
        @Nullable Object[] old = stored.table.layout().valuesToUpdate(row);
        @Nullable
        Object[] values =
                partitions == null ? assign(action, old) : stored.fromTarget(assign(action, stored.toTarget(old)));
        current.newValues = values;
        return values;
    }

    private byte[] encode(@Nullable Object[] values) {
        current.newIn.assembler.generate(values, current, context);
        if (hasChecks) {
            check(current.oldRow == null ? ModifyCheck.Point.INSERTING : ModifyCheck.Point.UPDATING);
        }
        byte[] row = current.newIn.assembler.encode(
                values, current.oldIn == current.newIn ? current.oldRow : null, current, rows.stampBytes());
        valueMemory.release(); // The write set accounts for the row.
        return row;
    }

    private @Nullable Object[] assign(Action action, @Nullable Object[] values) {
        for (int i = 0; i < action.values().size(); i++) {
            plan.target().assign(action.values().get(i), current, values, context);
        }
        return values;
    }

    private @Nullable ModifyCheck failedCheck(ModifyCheck.Point point) {
        for (int i = 0; i < plan.checks().size(); i++) {
            ModifyCheck check = plan.checks().get(i);
            if (check.point() == point && !check.condition().test(current, context)) {
                return check;
            }
        }
        return null;
    }

    private void check(ModifyCheck.Point point) {
        ModifyCheck failed = failedCheck(point);
        if (failed != null) {
            rows.checkUniqueKeys(); // PostgreSQL reports a duplicate key among the written rows first.
            throw failed.violation();
        }
    }

    private void recordChange() {
        if (hasChecks && current.newValues != null) {
            check(ModifyCheck.Point.WRITTEN);
        }
        count++;
        if (returning != null) {
            @Nullable Object[] row = new @Nullable Object[plan.returning().size()];
            for (int i = 0; i < row.length; i++) {
                row[i] = plan.returning().get(i).evaluate(current, context);
            }
            valueMemory.release();
            returning.accept(row);
        }
    }

    /** Queues the AFTER STATEMENT triggers, once no further row will change. Idempotent. */
    void endTriggers() {
        if (triggers != null) {
            Stream.of(Action.Kind.DELETE, Action.Kind.UPDATE, Action.Kind.INSERT)
                    .map(triggers::remove)
                    .filter(Objects::nonNull)
                    .forEach(StatementTriggers.Operation::end);
        }
    }

    /** Ends the changes, and returns the rows of RETURNING, or else the number of changed rows. */
    public Result result() {
        reportWrite();
        endTriggers();
        return returned == null ? Result.ofCount(count) : Result.ofRows(returned);
    }

    /** A table that stores the rows: the target, or one of its partitions. */
    private static final class ResultTable {
        final TableDef table;
        final RowAssembler assembler;
        final @Nullable Upsert upsert;

        /** The ordinal for each column of the target, or null if they are the same. */
        private final int @Nullable [] ordinals;

        ResultTable(RowAssembler assembler, int @Nullable [] ordinals, @Nullable Upsert upsert) {
            this.table = assembler.table();
            this.assembler = assembler;
            this.ordinals = ordinals;
            this.upsert = upsert;
        }

        int ordinal(int inTarget) {
            return ordinals == null ? inTarget : ordinals[inTarget];
        }

        @Nullable
        Object[] toTarget(@Nullable Object[] values) {
            return ordinals == null
                    ? values
                    : Arrays.stream(ordinals).mapToObj(own -> values[own]).toArray();
        }

        @Nullable
        Object[] fromTarget(@Nullable Object[] values) {
            @Nullable Object[] own = ordinals == null ? values : new @Nullable Object[values.length];
            for (int i = 0; ordinals != null && i < values.length; i++) {
                own[ordinals[i]] = values[i];
            }
            return own;
        }

        boolean hasInheritedTrigger() {
            return table.triggers().stream().anyMatch(trigger -> table.parentPart(trigger.id()) != null);
        }
    }

    /** The input of the plan's expressions. */
    private static final class CurrentRow implements RowExpr.Input, RowAssembler.NewRow {
        /** The tables of the old and the new row, which differ only if an update moves the row. */
        private ResultTable oldIn;

        private ResultTable newIn;
        private final ModifyLayout layout;
        private final RowWriter rows;
        private @Nullable Object[] source = TableModify.NO_COLUMNS;
        private Action.Kind kind = Action.Kind.INSERT;
        private byte @Nullable [] oldRow;
        private byte @Nullable [] oldKey;
        private byte @Nullable [] newRow;

        /** The values of {@link #oldRow} if it is a row of a view. */
        private @Nullable Object @Nullable [] viewRow;

        private @Nullable Object @Nullable [] newValues;

        CurrentRow(ResultTable target, RowWriter rows) {
            this.layout = target.assembler.layout;
            this.oldIn = target;
            this.newIn = target;
            this.rows = rows;
        }

        @Override
        public @Nullable Object get(int column) {
            int output = column - layout.source(0);
            return output >= 0 ? source[output] : targetColumn(column);
        }

        private @Nullable Object targetColumn(int column) {
            if (column == layout.action()) {
                return kind.name();
            }
            if (column > layout.action()) {
                return column == layout.returnedAddress() ? address() : TypeOids.ofObject(newIn.table.id());
            }
            int marker = layout.columnCount();
            int image = column / (marker + 1);
            int ordinal = column % (marker + 1);
            if (image != ModifyLayout.OLD && newValues != null) {
                return ordinal == marker ? Boolean.TRUE : newValue(newIn.ordinal(ordinal));
            }
            if (image != ModifyLayout.NEW && oldRow != null) {
                return ordinal == marker
                        ? Boolean.TRUE
                        : viewRow != null ? viewRow[ordinal] : rows.read(oldIn.table, oldRow, oldIn.ordinal(ordinal));
            }
            return null;
        }

        /** Returns the address of the new row if there is one, otherwise that of the old row. */
        private @Nullable String address() {
            TableDef table = newIn.table;
            byte[] key = newRow != null && table.hasPrimaryKey()
                    ? table.keyCodec().keyOf(table.layout(), newRow)
                    : oldRow == null || oldIn != newIn ? rows.insertedKey() : oldKey;
            byte[] row = newRow != null ? rows.stamp(table, newRow) : oldRow;
            return key == null || row == null ? null : RowAddresses.of(table.layout(), key, row);
        }

        /** Returns a column of {@link #newIn}. A value that has not been assigned is read from the old row. */
        @Override
        public @Nullable Object newValue(int ordinal) {
            Object value = Objects.requireNonNull(newValues)[ordinal];
            return isKept(value) ? rows.read(oldIn.table, Objects.requireNonNull(oldRow), ordinal) : value;
        }
    }
}
