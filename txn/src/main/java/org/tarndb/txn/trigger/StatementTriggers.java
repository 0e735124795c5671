package org.tarndb.txn.trigger;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.catalog.TriggerDef.Timing;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.TriggerEvaluator;
import org.tarndb.txn.statement.TriggerEvaluator.Call;

/**
 * The triggers that one statement fires, including those of its referential actions. Not thread-safe.
 *
 * <p>BEFORE and INSTEAD OF triggers run at once. AFTER triggers wait in a queue until the statement has written its
 * rows. PostgreSQL implements foreign keys as AFTER triggers, so their checks and actions join that queue.
 */
public final class StatementTriggers {
    /** The name of PostgreSQL's foreign key triggers, which orders foreign keys among a row's triggers. */
    private static final String FOREIGN_KEY_POSITION = "RI_ConstraintTrigger";

    /** A kind of queued work. The queue keeps each distinct instance on the heap, so callers must reuse them. */
    @FunctionalInterface
    public interface Step {
        void run(SpillQueue.Item<Step> item);
    }

    private final RunningStatement statement;
    private final TriggerEvaluator evaluator;
    private final Map<List<?>, Operation> operations = new HashMap<>();
    private final Map<List<?>, Batch> batches = new HashMap<>();

    /** The foreign key work of the row that is being written. */
    private final List<Runnable> keySteps = new ArrayList<>();

    private SpillQueue<Step> steps;
    private long heapBytes;

    public StatementTriggers(RunningStatement statement) {
        this.statement = statement;
        this.evaluator = statement.transaction().evaluator().triggers();
        this.steps = statement.writes().newQueue();
    }

    /**
     * Starts one kind of change to a locked table or view, and fires its BEFORE STATEMENT triggers.
     *
     * @param assigned the ordinals of the columns that an update assigns
     * @param isAction whether the change is a referential action, whose triggers run as the table's owner
     */
    public Operation begin(SchemaObject relation, Event event, Collection<Integer> assigned, boolean isAction) {
        Operation operation = operations.computeIfAbsent(
                List.of(relation.id(), event, assigned, isAction),
                key -> new Operation(relation, event, Set.copyOf(assigned), isAction, null));

        operation.begin();
        return operation;
    }

    /** Tests UPDATE OF. A generated column counts if its inputs do, or if a BEFORE trigger can change them. */
    public static boolean isAffected(TriggerDef trigger, SchemaObject relation, Event event, Set<Integer> assigned) {
        return event != Event.UPDATE
                || trigger.columns().isEmpty()
                || trigger.columns().stream()
                        .map(relation::ordinalOfNumber)
                        .anyMatch(ordinal -> assigned.contains(ordinal)
                                || isRecomputed(relation, relation.columns().get(ordinal), assigned));
    }

    private static boolean isRecomputed(SchemaObject relation, ColumnDef column, Set<Integer> assigned) {
        return column.isGenerated()
                && column.expression() != null
                && (relation.hasRowTrigger(Timing.BEFORE, Event.UPDATE)
                        || column.expression().uses().stream()
                                .anyMatch(used -> used.kind() == ObjectKind.COLUMN
                                        && assigned.contains(relation.ordinalOfNumber(used.part()))));
    }

    /** Queues a foreign key check or action for a row that is about to be written. */
    public void addKeyStep(TableDef table, Step step, byte[] @Nullable ... fields) {
        atKeyPosition(table, () -> add(steps, step, fields));
    }

    /** Runs an action that queues an event for a row that is about to be written, in its turn among the triggers. */
    public void atKeyPosition(TableDef table, Runnable queue) {
        keySteps.add(queue);
        if (table.triggers().isEmpty()) {
            queueKeySteps();
        }
    }

    private void queueKeySteps() {
        keySteps.forEach(Runnable::run);
        keySteps.clear();
    }

    private <T> void add(SpillQueue<T> queue, T tag, byte[] @Nullable ... fields) {
        heapBytes -= queue.heapBytes();
        queue.add(tag, fields);
        heapBytes += queue.heapBytes();
        statement.transaction().setEventBytes(heapBytes);
    }

    /** Runs the queued steps, and those that they add. {@code afterStep} completes the rows that an action writes. */
    public void runSteps(Runnable afterStep) {
        for (queueKeySteps(); !steps.isEmpty(); queueKeySteps()) {
            SpillQueue<Step> round = steps;
            long roundBytes = round.heapBytes();
            steps = statement.writes().newQueue();
            round.drain(item -> {
                statement.throwIfCancelled();
                item.tag().run(item);
                afterStep.run();
            });
            heapBytes -= roundBytes;
        }
    }

    /** Returns a row as triggers see it, without the values of virtual columns. */
    static @Nullable Object @Nullable [] decode(RunningStatement statement, SchemaObject table, byte @Nullable [] row) {
        if (row == null) {
            return null;
        }
        @Nullable Object[] values = new @Nullable Object[table.columns().size()];
        for (int i = 0; i < values.length; i++) {
            if (table.columns().get(i).generation() != ColumnDef.Generation.VIRTUAL) {
                values[i] = statement.values().get((TableDef) table, row, i);
            }
        }
        return values;
    }

    /**
     * The changes of one kind to one relation that share statement triggers and transition tables. Referential actions
     * keep adding to a batch until a trigger has seen these tables.
     */
    private final class Batch {
        final SpillQueue<Batch> rows = statement.writes().newQueue();
        boolean closed;

        /** The number of times that the AFTER STATEMENT triggers were queued. Only the last time counts. */
        long ends;
    }

    /** The enabled triggers for one kind of change to a table or view. */
    public final class Operation {
        private final SchemaObject relation;
        private final Event event;
        private final Set<Integer> assigned;
        private final @Nullable Long userId;
        private final List<TriggerDef> beforeStatement = new ArrayList<>();
        private final List<TriggerDef> beforeRow = new ArrayList<>();
        private final List<TriggerDef> afterRow = new ArrayList<>();
        private final List<TriggerDef> afterStatement = new ArrayList<>();
        private final Map<TriggerDef, Step> stepsOfBatch = new IdentityHashMap<>();
        private boolean capturesOld;
        private boolean capturesNew;
        private Batch batch = new Batch();

        /** For a partition, the change to the table that the statement names. */
        private final @Nullable Operation root;

        private final Map<List<?>, Operation> inPartitions = new HashMap<>(0);

        private Operation(
                SchemaObject relation, Event event, Set<Integer> assigned, boolean isAction, @Nullable Operation root) {
            this.root = root;
            this.relation = relation;
            this.event = event;
            this.assigned = assigned;
            this.userId = isAction ? statement.catalog().ownerOf(relation) : null;
            boolean replica = statement.transaction().evaluator().isReplica();
            for (TriggerDef trigger : relation.triggers()) {
                if ((root == null || trigger.forEachRow())
                        && trigger.events().contains(event)
                        && trigger.isEnabled(replica)
                        && isAffected(trigger, relation, event, assigned)) {
                    (trigger.timing() == Timing.AFTER
                                    ? trigger.forEachRow() ? afterRow : afterStatement
                                    : trigger.forEachRow() ? beforeRow : beforeStatement)
                            .add(trigger);
                    capturesOld |= trigger.oldTable() != null;
                    capturesNew |= trigger.newTable() != null;
                }
            }
        }

        private void begin() {
            List<?> key = List.of(relation.id(), event);
            Batch open = batches.get(key);
            Batch next = open == null || open.closed ? new Batch() : open;
            if (next != batch) {
                batch = next;
                stepsOfBatch.clear();
            }
            if (next != open) {
                batches.put(key, next);
                for (TriggerDef trigger : beforeStatement) {
                    if (test(trigger, column -> null)) {
                        callNow(trigger, null, null);
                    }
                }
            }
        }

        /** Returns the row triggers of a partition. Its changes go to the transition tables of this operation. */
        public Operation inPartition(TableDef partition) {
            return inPartition(partition, event);
        }

        /** Returns the row triggers of a partition for an event. An update that moves a row fires DELETE and INSERT. */
        public Operation inPartition(TableDef partition, Event rowEvent) {
            return inPartitions.computeIfAbsent(
                    List.of(partition, rowEvent),
                    key -> new Operation(
                            partition,
                            rowEvent,
                            assigned.stream()
                                    .map(ordinal -> partition.ordinalOf((TableDef) relation, ordinal))
                                    .collect(Collectors.toSet()),
                            userId != null,
                            this));
        }

        /** Adds a change to the transition tables. Each row belongs to the given table, which may be a partition. */
        public void capture(TableDef from, byte @Nullable [] oldRow, TableDef into, byte @Nullable [] newRow) {
            if (capturesOld || capturesNew) {
                add(
                        batch.rows,
                        batch,
                        capturesOld ? asOwnRow(from, oldRow) : null,
                        capturesNew ? asOwnRow(into, newRow) : null);
            }
        }

        private byte @Nullable [] asOwnRow(TableDef table, byte @Nullable [] row) {
            return row == null || table == relation
                    ? row
                    : statement.values().convert(table, row, (TableDef) relation, ordinal -> true);
        }

        public boolean hasBeforeRow() {
            return !beforeRow.isEmpty();
        }

        /** Decodes a row for {@link #beforeRow}. */
        public @Nullable Object @Nullable [] valuesOf(byte @Nullable [] row) {
            return decode(statement, relation, row);
        }

        /**
         * Fires the BEFORE ROW or INSTEAD OF triggers. An old row must be locked.
         *
         * @param proposed null for a deletion; its generated columns are cleared
         * @return the row to write or to delete, or null if a trigger skips it
         */
        public @Nullable Object @Nullable [] beforeRow(
                @Nullable Object @Nullable [] oldRow, @Nullable Object @Nullable [] proposed) {
            int width = relation.columns().size();
            for (int i = 0; proposed != null && i < width; i++) {
                proposed[i] = relation.columns().get(i).isGenerated() ? null : proposed[i];
            }
            @Nullable Object[] newRow = proposed;
            for (TriggerDef trigger : beforeRow) {
                @Nullable Object[] current = newRow;
                if (test(trigger, column -> column < width ? at(oldRow, column) : at(current, column - width))) {
                    @Nullable Object[] result = callNow(trigger, oldRow, current);
                    if (result == null) {
                        return null;
                    }
                    newRow = proposed == null ? null : result;
                }
            }
            return newRow != null ? newRow : oldRow;
        }

        private static @Nullable Object at(@Nullable Object @Nullable [] row, int ordinal) {
            return row == null ? null : row[ordinal];
        }

        private @Nullable Object at(byte @Nullable [] row, int ordinal) {
            return row == null ? null : statement.values().get((TableDef) relation, row, ordinal);
        }

        private boolean test(TriggerDef trigger, IntFunction<@Nullable Object> values) {
            return trigger.condition() == null || evaluator.test(catalogForCall(), relation, trigger, values);
        }

        private @Nullable Object @Nullable [] callNow(
                TriggerDef trigger, @Nullable Object @Nullable [] oldRow, @Nullable Object @Nullable [] newRow) {
            return evaluator.call(
                    catalogForCall(),
                    new Call(relation, trigger, event, oldRow, newRow, List.of(), List.of(), userId != null, assigned));
        }

        /** Queues the AFTER ROW triggers. Must directly follow each write to a table. */
        public void afterRow(byte @Nullable [] oldRow, byte @Nullable [] newRow) {
            if (root == null || root.event == event) {
                Objects.requireNonNullElse(root, this)
                        .capture((TableDef) relation, oldRow, (TableDef) relation, newRow);
            }
            int width = relation.columns().size();
            for (TriggerDef trigger : afterRow) {
                if (trigger.name().compareTo(FOREIGN_KEY_POSITION) > 0) {
                    queueKeySteps();
                }
                if (!test(trigger, column -> column < width ? at(oldRow, column) : at(newRow, column - width))) {
                    continue;
                }
                if (statement.transaction().constraintModes().isDeferred(trigger)) {
                    evaluator.requireCanDefer();
                    long user = userId != null ? userId : evaluator.currentUserId();
                    new DeferredTriggers(statement).add((TableDef) relation, trigger, event, user, oldRow, newRow);
                } else {
                    add(steps, stepOf(trigger), oldRow, newRow);
                }
            }
            queueKeySteps();
        }

        /** Ends the change, and queues its AFTER STATEMENT triggers in place of any that the batch has queued. */
        public void end() {
            batch.ends++;
            for (TriggerDef trigger : afterStatement) {
                if (test(trigger, column -> null)) {
                    add(steps, stepOf(trigger), null, null, KeyCodec.ROW_ID.encode(batch.ends));
                }
            }
        }

        private Step stepOf(TriggerDef trigger) {
            Batch own = batch;
            return stepsOfBatch.computeIfAbsent(trigger, unused -> item -> {
                if (trigger.forEachRow() || Arrays.equals(item.get(2), KeyCodec.ROW_ID.encode(own.ends))) {
                    own.closed |= trigger.hasTransitionTables();
                    Call call = new Call(
                            relation,
                            trigger,
                            event,
                            valuesOf(item.getOrNull(0)),
                            valuesOf(item.getOrNull(1)),
                            transitionTable(own, 0),
                            transitionTable(own, 1),
                            false,
                            Set.of());
                    if (userId == null) {
                        evaluator.call(catalogForCall(), call);
                    } else {
                        evaluator.runAs(userId, relation, () -> evaluator.call(catalogForCall(), call));
                    }
                }
            });
        }

        private Iterable<List<@Nullable Object>> transitionTable(Batch source, int field) {
            return () -> {
                Iterator<SpillQueue.Item<Batch>> items = source.rows.iterator();
                return new Iterator<>() {
                    private byte @Nullable [] row;

                    @Override
                    public boolean hasNext() {
                        // A moved row has no new version if a trigger of its new partition has skipped it.
                        while (row == null && items.hasNext()) {
                            row = items.next().getOrNull(field);
                        }
                        return row != null;
                    }

                    @Override
                    public List<@Nullable Object> next() {
                        if (!hasNext()) {
                            throw new NoSuchElementException();
                        }
                        @Nullable Object[] values = Objects.requireNonNull(valuesOf(row));
                        row = null;
                        return Arrays.asList(values);
                    }
                };
            };
        }
    }

    /** Returns the newest catalog. At READ COMMITTED, the trigger's statements then see its objects too. */
    private Catalog catalogForCall() {
        TransactionState transaction = statement.transaction();
        DatabaseVersion tip = statement.tip();
        if (tip.catalog() != transaction.views().newestToRead().catalog()) {
            transaction.views().advanceReadVersion(tip);
        }
        return transaction.views().withOwnChanges(tip.catalog());
    }
}
