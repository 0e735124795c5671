package org.tarndb.txn.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.KeyLengths;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.RowConversion.Step;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.ColumnGroup;
import org.tarndb.storage.codec.StoredSchema;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.statement.WorkRecorder;

/**
 * The stage of DDL that converts, checks or indexes the rows of one table. A repair does the same for each changed row.
 * DDL needs a stage if an earlier one has written its table, or if a job could not do its work.
 */
final class SchemaStage extends Stage {
    private final TableDef before;
    private final TableDef after;
    private final List<WorkRecorder.Rewrite> rewrites;
    private final List<RowCheck> conditions;
    private final Predicate<CheckDef> needsCheck;
    private final int[] required;
    private final boolean checksKeyLengths;
    private final boolean isRekeyed;
    private final boolean changesRows;
    private final List<WorkRecorder.TimedDefault> defaults;
    private final MigrationSession.Settings settings;
    private final Numbering numbering;

    private final Inputs altered;

    private @Nullable TableVersion lastInput;
    /** The new key of each row by its old key, if the primary key changes. */
    private SortedStore newKeys = SortedStore.empty();

    /**
     * @param inputs the tables before the DDL
     * @param altered the tables after the DDL
     */
    SchemaStage(Inputs inputs, Inputs altered, long tableId, WorkRecorder recorder, Migration migration) {
        super(inputs, tableId);
        this.altered = altered;
        this.before = inputs.table(tableId);
        this.after = altered.table(tableId);
        this.rewrites = recorder.rewritesOf(tableId);
        this.conditions = recorder.conditionsOf(tableId);
        this.defaults = recorder.timedDefaults().stream()
                .filter(value -> value.tableId() == tableId
                        && after.ordinalOfNumber(value.columnNumber()) >= 0
                        && !rewrites(value.columnNumber()))
                .toList();
        this.settings = migration.session().captureSettings();
        this.numbering = new Numbering(migration.draws(), true);
        this.needsCheck = check -> check.validated()
                && (before.checks().stream().noneMatch(old -> old.id() == check.id() && old.validated())
                        || check.condition().uses().stream()
                                .anyMatch(used -> used.kind() == ObjectKind.COLUMN && rewrites((int) used.part())));
        this.required = IntStream.range(0, after.columns().size())
                .filter(this::mayHaveNulls)
                .toArray();
        this.checksKeyLengths = KeyLengths.needCheck(after, before);
        this.isRekeyed = rewrites.stream().map(WorkRecorder.Rewrite::step).anyMatch(Step::changesRowKey);
        this.changesRows = !rewrites.isEmpty()
                || after.filledIndexes().stream().anyMatch(index -> !before.hasIndexFill(index.fillId()));
    }

    private boolean rewrites(int columnNumber) {
        return rewrites.stream().anyMatch(rewrite -> rewrite.step().rewrites(columnNumber));
    }

    private boolean mayHaveNulls(int ordinal) {
        int old = before.ordinalOfId(after.columnId(ordinal));
        return !after.columns().get(ordinal).nullable()
                && (old < 0
                        ? after.missingValue(ordinal) == null
                        : before.columns().get(old).nullable());
    }

    /** Returns whether the rows of a block are known to have values in all required columns. */
    private boolean hasRequiredValues(ColumnGroup group) {
        StoredSchema schema = after.layout().storedSchema(group.schemaId());
        return schema != null
                && schema.describes(group)
                && Arrays.stream(required)
                        .map(schema::position)
                        .allMatch(position -> position >= 0 && group.states(position) == null);
    }

    /** Returns whether the rows need other checks than those for nulls. */
    private boolean checksRows() {
        return checksKeyLengths
                || !conditions.isEmpty()
                || after.checks().stream().anyMatch(needsCheck.and(check -> !check.notNull()));
    }

    /** Returns whether the DDL concerns the rows at all. */
    boolean isNeeded() {
        return changesRows
                || !defaults.isEmpty()
                || required.length > 0
                || checksRows()
                || after.indexes().stream().anyMatch(index -> before.index(index.id()) == null);
    }

    @Override
    Numbering numbering() {
        return numbering;
    }

    @Override
    void prepareRepair(Round round) {
        numbering.prepareRepair(round);
    }

    @Override
    public boolean sees(long objectId) {
        return altered.catalog().object(objectId) != null;
    }

    @Override
    boolean replacesRows() {
        return !rewrites.isEmpty();
    }

    @Override
    void advance(Round round) {
        TableVersion input = inputs.read(round, after.id());
        if (lastInput == null || lastInput.rows() != input.rows()) {
            run(round, input, SortedStore.empty());
        }
        lastInput = input;
        SortedStore surplus = numbering.surplusUnits(round);
        if (!surplus.isEmpty()) {
            run(round, input, surplus);
        }
    }

    /** @param again the keys of the rows to convert although they are unchanged */
    private void run(Round round, TableVersion input, SortedStore again) {
        altered.evaluate(round, settings, numbering, () -> {
            try (Numbering.Update values = numbering.startUpdate(round)) {
                new Pass(round, input, values).run(again);
            }
        });
    }

    private final class Pass {
        private final Round round;
        private final TableVersion input;
        private final Numbering.Update values;
        private final RowEvaluator evaluator;
        private final RowCheck check;
        private final ScratchStore rows;
        private final ScratchStore keys;

        Pass(Round round, TableVersion input, Numbering.Update values) {
            this.values = values;
            this.round = round;
            this.input = input;
            this.evaluator = round.statement().transaction().evaluator();
            this.rows = new ScratchStore(round);
            this.keys = new ScratchStore(round, newKeys);
            TableDef checked = after.retainChecks(needsCheck);
            this.check = checked.rowChecks().isEmpty() ? RowCheck.NONE : evaluator.checkOf(checked);
        }

        void run(SortedStore again) {
            TableVersion changed = result == null ? convertAll() : repair(result, again);
            values.commit();
            result = changed;
            writtenRows = changesRows ? changed.rows().size() : 0;
            newKeys = keys.build();
            lastInput = input;
        }

        private TableVersion convertAll() {
            BiConsumer<byte[], byte[]> action = (key, row) -> add(key, row, changesRows, TableVersion.empty());
            if (changesRows || checksRows()) {
                values.run(null, (key, row) -> key, () -> round.scan(input, action));
            } else if (required.length > 0) {
                round.scanExcept(input, SchemaStage.this::hasRequiredValues, action);
            }
            // Sorting builds the indexes faster than inserting would.
            return round.fork(
                    after,
                    changesRows
                            ? round.apply(after.rowsOnly(after.id()), TableVersion.empty(), rows.build(), true)
                            : input);
        }

        private TableVersion repair(TableVersion old, SortedStore again) {
            Consumer<Consumer<byte[]>> changed = action -> {
                round.forEachChange(Objects.requireNonNull(lastInput), input, change -> action.accept(change.key()));
                round.forEach(again, (key, ignored) -> action.accept(key));
            };
            if (isRekeyed) { // A key can pass from one row to another.
                changed.accept(this::remove);
            }
            changed.accept(key -> values.run(Set.of(key), (unit, row) -> unit, () -> repairRow(key, old)));
            return round.apply(after, old, rows.build(), true);
        }

        private void repairRow(byte[] key, TableVersion old) {
            byte[] row = input.rows().get(key);
            if (row != null) {
                add(key, row, true, old);
            } else if (!isRekeyed) {
                rows.put(key, null);
            }
        }

        private void remove(byte[] oldKey) {
            byte[] key = keys.remove(oldKey);
            if (key != null) {
                rows.put(key, null);
            }
        }

        private void add(byte[] oldKey, byte[] stored, boolean writes, TableVersion old) {
            numbering.beforeRow(oldKey);
            byte[] row = convert(oldKey, Objects.requireNonNull(Round.attach(before, input, stored)));
            byte[] key = oldKey;
            if (isRekeyed) {
                key = round.newKey(after, row);
                rows.requireFree(after, old, key);
                KeyLengths.check(after, key.length);
                keys.put(oldKey, key);
            }
            check(key, row);
            numbering.afterRow(oldKey, row);
            if (writes) {
                rows.put(
                        key,
                        changesRows || !defaults.isEmpty()
                                ? round.statement().values().toStored(before, stored, after, key, row)
                                : row);
            }
        }

        private byte[] convert(byte[] key, byte[] stored) {
            try {
                byte[] row = stored;
                for (WorkRecorder.Rewrite rewrite : rewrites) {
                    row = rewrite.converter().apply(row);
                }
                for (WorkRecorder.TimedDefault value :
                        result == null ? List.<WorkRecorder.TimedDefault>of() : defaults) {
                    row = after.layout()
                            .copierTo(after.layout(), after.ordinalOfNumber(value.columnNumber()))
                            .apply(row, value.value().get());
                }
                RowConversion.requireValues(after, required, row);
                return row;
            } catch (TarnException e) {
                throw RowConversion.isRowError(e) ? RowConversion.inRow(e, before, key) : e;
            }
        }

        private void check(byte[] key, byte[] row) {
            if (checksKeyLengths) {
                KeyLengths.checkRow(after, row);
            }
            if (check != RowCheck.NONE) {
                evaluator.runAsOwner(altered.catalog().ownerOf(after), () -> check.checkStored(after, key, row));
            }
            for (RowCheck condition : conditions) {
                condition.check(key, row);
            }
        }
    }
}
