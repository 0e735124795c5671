package org.tarndb.txn.migration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.ChangeApplier;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.DuplicateKeys;
import org.tarndb.txn.migration.DataStatement.Extent;
import org.tarndb.txn.migration.DataStatement.Kind;
import org.tarndb.txn.migration.DataStatement.Source;
import org.tarndb.txn.view.WriteSet;

/**
 * The stage of an INSERT, UPDATE or DELETE. The first round runs the statement on whole tables. A repair follows the
 * links from the changed rows up to the affected units, and down to the rows that these units need. It then runs the
 * same plan on tables that hold only those rows.
 */
final class DataStage extends Stage {
    private static final int UNITS_PER_RUN = 1024;
    private static final byte[] EMPTY = {};

    /** The number of written rows up to which a complete run costs no more than a typical repair. */
    private static final int FEW_ROWS = 10;

    /** The size of the tables up to which a run with assertions verifies the repairs. */
    private static final int MAX_VERIFIED_ROWS = 5_000;

    private final DataStatement statement;
    private final List<Source> sources;
    private final TableDef target;
    private final boolean inserts;
    private final Set<Long> watchedIds;
    private final MigrationSession.Settings settings;
    private final Numbering numbering;
    private final @Nullable ResumableScan firstRun;

    /** The indexes by link. The sources of partitions share links. */
    private final Map<DataStatement.@Nullable Link, LinkIndex> indexes = new HashMap<>();

    /** The inputs of the result, by table ID. */
    private Map<Long, TableVersion> lastInputs = Map.of();

    /** The restore points of the previous round. */
    private List<RestorePoint> lastPoints = List.of();

    /** The keys of the rows that an INSERT has written, by {@linkplain #unitOf unit}. Null until they are needed. */
    private @Nullable SortedStore written;
    /** The rows of the last complete run, from which {@link #written} is derived. */
    private SortedStore lastRunRows = SortedStore.empty();

    /** The privileges against which the statement was last checked. */
    private @Nullable AccessControl authorizedBy;

    /** Whether {@link #written} is in use. A large INSERT does not need it if each unit is the key of its row. */
    private boolean keepsKeys;
    /** The counts of the latest run of the plan. */
    private DataStatement.Counts lastCounts = new DataStatement.Counts(0, 0);

    /** Whether the last complete run has read and written only a few rows. */
    private boolean isSmall;

    /** Whether the result is the current input with a few rows changed, so that comparing the two is cheap. */
    private boolean isNearInput;

    /**
     * @param watchedIds the tables whose foreign keys later stages enforce for this one
     * @param firstRun null unless a job keeps the statement's progress
     */
    DataStage(
            Inputs inputs,
            DataStatement statement,
            Migration migration,
            Set<Long> watchedIds,
            @Nullable ResumableScan firstRun) {
        super(
                inputs,
                statement.target().isPartitioned()
                        ? CatalogChange.NO_TABLE
                        : statement.target().id());
        this.firstRun = firstRun;
        this.watchedIds = watchedIds;
        this.statement = statement;
        this.sources = statement.sources();
        this.target = inputs.table(statement.target().id());
        this.inserts = statement.kind() == Kind.INSERT;
        this.settings = migration.session().captureSettings();
        this.numbering = new Numbering(migration.draws(), !inserts);
        for (Source source : sources) {
            addIndex(source, source.own());
            addIndex(parentOf(source), source.inParent());
        }
    }

    private void addIndex(Source source, DataStatement.@Nullable Link link) {
        if (link != null) {
            indexes.putIfAbsent(link, new LinkIndex(source.table(), source.reads(), link));
        }
    }

    /** Returns the parent of a source, or the target if it has none. */
    private Source parentOf(Source source) {
        return sources.get(Math.max(0, source.parent()));
    }

    @Override
    List<Integer> updatedColumns() {
        return IntStream.range(
                        0,
                        statement.kind() == DataStatement.Kind.UPDATE
                                ? target.columns().size()
                                : 0)
                .filter(statement.assigned())
                .mapToObj(target::columnNumber)
                .toList();
    }

    @Override
    boolean insertsRows() {
        return inserts && !target.isPartitioned(); // Otherwise a PartitionStage inserts them.
    }

    @Override
    Numbering numbering() {
        return numbering;
    }

    @Override
    @Nullable
    SavedResult savedResult() {
        return firstRun == null ? null : firstRun.savedResult();
    }

    @Override
    void advance(Round round) {
        if (result != null || firstRun == null) {
            update(round);
            return;
        }
        lastInputs = Map.of(target.id(), firstRun.open(round, inputs.read(round, target.id())));
        evaluate(round, () -> runAll(round, lastInputs, firstRun));
        firstRun.catchUp(Objects.requireNonNull(result), () -> update(round));
    }

    private void evaluate(Round round, Runnable work) {
        inputs.evaluate(round, settings, numbering, work);
    }

    private void update(Round round) {
        Map<Long, TableVersion> current = new HashMap<>();
        sources.forEach(source -> current.computeIfAbsent(source.table().id(), id -> inputs.read(round, id)));
        // The plan may ask a key log about a new row that has the same bytes as its predecessor, or the same values.
        List<RestorePoint> points = round.version().catalog().restorePoints();
        List<byte[]> taken = result == null ? List.of() : RestorePoint.keysTaken(lastPoints, points);
        boolean changed = result == null
                || taken.stream().anyMatch(key -> current.containsKey(Partitions.partitionId(key)))
                || sources.stream()
                        .anyMatch(source -> data(lastInputs, source).rows()
                                != data(current, source).rows());
        watchedIds.forEach(id -> current.put(id, inputs.read(round, id)));
        if (changed) {
            evaluate(round, () -> {
                authorize(round);
                SortedStore units =
                        result == null || isRepeatedIn(round, current) ? null : affectedUnits(round, current, taken);
                if (units == null || !tryRepair(round, current, units)) {
                    runAll(round, current, null);
                }
                lastInputs = current; // The new result must keep its inputs even if evaluate() still throws.
            });
        }
        lastInputs = current;
        lastPoints = points;
        SortedStore surplus = numbering.surplusUnits(round);
        if (!surplus.isEmpty()) {
            evaluate(round, () -> tryRepair(round, current, surplus));
        }
    }

    /** Keeps a user from reading the rows that were written after a REVOKE. */
    @SuppressWarnings("ReferenceEquality") // A miss only repeats the check.
    private void authorize(Round round) {
        AccessControl access = round.version().catalog().access();
        if (result != null && access != authorizedBy) {
            statement.body().authorize();
            authorizedBy = access;
        }
    }

    /** Returns whether a round runs the whole statement, so that its work is independent of the number of changes. */
    private boolean isRepeatedIn(Round round, Map<Long, TableVersion> tables) {
        boolean readsTables = !inserts || sources.size() > 1;
        return statement.isDeterministic() && readsTables && followsInput(round, tables);
    }

    /**
     * Returns whether a round may derive the result from the new input, instead of the previous result. It is then
     * neither forked nor spilled, so comparing two results is as cheap as comparing their inputs, even across a dump.
     */
    private boolean followsInput(Round round, Map<Long, TableVersion> tables) {
        return isSmall
                && round.isLong()
                && (inserts || statement.isDeterministic())
                && Round.hasIndexes(target, data(tables, sources.get(0)));
    }

    /** Returns whether a later version of a watched table is cheap to compare with its {@linkplain #inputOf input}. */
    boolean isNearInput(long tableId, TableVersion data) {
        return data == inputOf(tableId) || (data == result && isNearInput);
    }

    List<Source> sources() {
        return sources;
    }

    /** Returns a watched table as it is before the statement. */
    TableVersion inputOf(long tableId) {
        return Objects.requireNonNull(lastInputs.get(tableId));
    }

    private static TableVersion data(Map<Long, TableVersion> tables, Source source) {
        return Objects.requireNonNull(tables.get(source.table().id()));
    }

    private void runAll(Round round, Map<Long, TableVersion> current, @Nullable ResumableScan scan) {
        Map<Long, TableVersion> tables = new HashMap<>();
        sources.forEach(source -> tables.put(source.table().id(), data(current, source)));
        TableVersion input = data(current, sources.get(0));
        TableVersion base = followsInput(round, current) ? Round.retain(target, input) : round.fork(target, input);
        tables.put(target.id(), base);
        SortedStore restored = scan == null ? SortedStore.empty() : scan.start(round);
        try (Numbering.Update values = numbering.startUpdate(round)) {
            WriteSet rows = execute(round, tables, restored, null, scan, values);
            SortedStore changed = rows.changesOf(target.id());
            if (scan != null) {
                scan.end(changed);
            }
            isSmall = firstRun == null && changed.size() <= FEW_ROWS && lastCounts.excessReads() == 0;
            boolean follows = followsInput(round, current);
            TableVersion fresh =
                    follows ? round.applyOnHeap(target, base, Changes.ofRows(rows), true) : apply(round, base, rows);
            if (result != null) {
                fresh = follows
                        ? keepStamps(round, result, fresh, changed)
                        : keepUnchanged(round, result, fresh, changed);
            }
            values.commit();
            isNearInput = follows || (isSmall && result == null);
            writtenRuns = result == null && rows.isAdoptable(target.id()) ? changed.runs() : List.of();
            writtenRows = restored.size() + lastCounts.affected();
            result = fresh;
            DataStatement.Link unit = sources.get(0).own();
            keepsKeys = inserts && (isSmall || unit == null || !unit.isRowKey());
            lastRunRows = keepsKeys ? changed : SortedStore.empty();
            written = null;
        }
    }

    /** Applies the changes of a complete run. Those of a large UPDATE become a layer, unread if possible. */
    private TableVersion apply(Round round, TableVersion base, WriteSet rows) {
        SortedStore changed = rows.changesOf(target.id());
        if (statement.kind() != Kind.UPDATE || !changed.hasRuns() || !rows.isAdoptable(target.id())) {
            return round.apply(target, base, Changes.ofRows(rows), true);
        }
        TableVersion indexed = target.entries().stream().allMatch(index -> keepsEntries(round, index))
                ? base
                : round.apply(target, base, Changes.ofRows(rows), true);
        // Later scans need not read the old rows if all have been replaced.
        SortedStore below = changed.size() == base.rows().size() ? SortedStore.empty() : base.rows();
        return indexed.withRows(
                changed.asLayer(base.rows().size() - below.size()).apply(below));
    }

    /** Returns whether an UPDATE cannot affect an index. A new index may still have to check the updated rows. */
    private boolean keepsEntries(Round round, IndexEntries index) {
        TableDef committed = round.version().catalog().table(target.id());
        return index.readsOnlyColumns()
                && committed != null
                && committed.index(index.index().id()) != null
                && IntStream.range(0, target.columns().size())
                        .filter(statement.assigned())
                        .noneMatch(index::reads);
    }

    /**
     * Returns the result of a repeated run as a change to the previous one, unless many rows differ. Each written row
     * has a new stamp, so later stages and the shadow table would otherwise process them all again.
     */
    private TableVersion keepUnchanged(Round round, TableVersion previous, TableVersion fresh, SortedStore rewritten) {
        ScratchStore rows = new ScratchStore(round);
        long remaining = fresh.rows().size() / 4;
        DiffCursor<byte[]> change = fresh.rows().changesSince(previous.rows(), KeyRange.all(), round::throwIfCancelled);
        while (change.next()) {
            if (!Arrays.equals(change.before(), change.after())
                    && !(haveSameValues(target, ordinal -> true, change.before(), change.after())
                            && rewritten.get(change.key()) != null)) {
                if (--remaining < 0) {
                    return fresh;
                }
                rows.copy(target, fresh, change.key());
            }
        }
        return round.apply(target, previous, rows.build(), false);
    }

    /** Returns the new result, with the previous stamps on the few rewritten rows whose values are unchanged. */
    private TableVersion keepStamps(Round round, TableVersion previous, TableVersion fresh, SortedStore rewritten) {
        StoreEditor kept = SortedStore.empty().edit();
        for (Cursor<byte[]> row = rewritten.cursor(KeyRange.all()); row.next(); ) {
            byte[] old = previous.rows().get(row.key());
            if (haveSameValues(target, ordinal -> true, old, fresh.rows().get(row.key()))) {
                kept.put(row.key(), Objects.requireNonNull(Round.attach(target, previous, old)));
            }
        }
        return round.applyOnHeap(target, fresh, Round.changesOf(target, kept.build()), false);
    }

    /**
     * Runs the statement on private tables, and returns its changes together with the restored ones.
     *
     * @param units the units to compute, or null for all
     */
    private WriteSet execute(
            Round round,
            Map<Long, TableVersion> tables,
            SortedStore restored,
            @Nullable Set<byte[]> units,
            @Nullable ResumableScan scan,
            Numbering.Update values) {
        WriteSet bases = WriteSet.EMPTY;
        for (Map.Entry<Long, TableVersion> table : tables.entrySet()) {
            bases = bases.withBase(table.getKey(), table.getValue());
        }
        bases = restored.isEmpty() ? bases : bases.with(target.id(), restored);
        TableVersion base = data(tables, sources.get(0));
        Predicate<byte[]> rowKeys = key -> inserts || units == null || units.contains(key);
        WriteSet rows = round.statement()
                .transaction()
                .runInSandbox(
                        inputs.catalogChanges(),
                        numbering,
                        bases,
                        target.id(),
                        rowKeys,
                        scan,
                        () -> values.run(
                                units,
                                (key, row) -> inserts ? unitOf(base, row) : key,
                                () -> lastCounts = units == null
                                        ? statement.body().execute()
                                        : statement.body().repair()));
        round.countRows(lastCounts.excessReads());
        if (statement.updatesOnConflict()) {
            requireSameKeys(round, base, rows.changesOf(target.id()));
        }
        return rows;
    }

    /**
     * Rejects an upsert that has changed the unit or a unique key of a row. A repair would not find that row, and no
     * stage checks the foreign keys that reference the target of an INSERT.
     */
    private void requireSameKeys(Round round, TableVersion base, SortedStore changed) {
        if (target.indexes().stream().noneMatch(IndexDef::unique)) {
            return; // The sandbox protects the primary key.
        }
        List<Integer> unique = target.indexes().stream()
                .filter(IndexDef::unique)
                .flatMap(index -> index.columns().stream())
                .map(IndexColumn::ordinal)
                .filter(ordinal -> ordinal != IndexColumn.EXPRESSION)
                .toList();
        round.runUncounted(() -> round.forEach(changed, (key, row) -> {
            byte[] old = base.rows().get(key);
            if (old != null
                    && !(unique.stream().allMatch(ordinal -> target.layout().sameValueAcrossSchemas(old, row, ordinal))
                            && Arrays.equals(unitOf(base, old), unitOf(base, row)))) {
                throw new BlockingRequiredException(
                        "A trigger or generated column changes a key of a conflicting row.");
            }
        }));
    }

    @Override
    void prepareRepair(Round round) {
        if (isRepeatedIn(round, lastInputs)) {
            return;
        }
        numbering.prepareRepair(round);
        evaluate(round, () -> {
            written(round);
            for (Source source : sources.subList(1, sources.size())) {
                LinkIndex own = indexes.get(source.own());
                LinkIndex parent = indexes.get(source.inParent());
                if (needsOneRow(source)) {
                    byte[] unused = firstRow(round, source, lastInputs);
                } else if (own != null) {
                    own.update(round, data(lastInputs, source));
                }
                if (parent != null) {
                    parent.update(round, data(lastInputs, parentOf(source)));
                }
            }
        });
    }

    @Override
    boolean verify(Round round) {
        if (statement.isDeterministic()
                && statement.body().isReproducible()
                && lastInputs.values().stream().allMatch(input -> input.rows().size() <= MAX_VERIFIED_ROWS)) {
            DataStage fresh = new DataStage(inputs, statement, round.migration(), Set.of(), null);
            round.runUncounted(() -> evaluate(round, () -> fresh.runAll(round, lastInputs, null)));
            TableVersion expected = Objects.requireNonNull(fresh.result);
            TableVersion actual = Objects.requireNonNull(result);
            round.runUncounted(() -> round.forEachChange(expected, actual, change -> {
                if (!haveSameValues(
                        target,
                        ordinal -> true,
                        Round.attach(target, expected, change.before()),
                        Round.attach(target, actual, change.after()))) {
                    throw new AssertionError(
                            "wrong repair of row " + RowText.key(target, change.key()) + ": " + inputs.sql);
                }
            }));
        }
        return true;
    }

    private SortedStore written(Round round) {
        if (written == null) {
            TableVersion data = Objects.requireNonNull(result);
            written = LinkIndex.entriesOf(round, lastRunRows, row -> unitOf(data, row));
            lastRunRows = SortedStore.empty();
        }
        return written;
    }

    /** Returns the unit of an inserted row, or {@link #EMPTY} for any other row. */
    private byte[] unitOf(TableVersion data, byte[] row) {
        LinkIndex unit = indexes.get(sources.get(0).own());
        return unit == null ? EMPTY : Objects.requireNonNull(unit.valueOf(data, row));
    }

    /**
     * Returns the units whose effect may have changed, or null if that is true of all.
     *
     * @param taken the qualified keys of rows that count as changed
     */
    private @Nullable SortedStore affectedUnits(Round round, Map<Long, TableVersion> current, List<byte[]> taken) {
        List<ScratchStore> affected = new ArrayList<>();
        for (Source source : sources) {
            ScratchStore keys = new ScratchStore(round);
            for (byte[] key : inserts && affected.isEmpty() ? List.<byte[]>of() : taken) {
                if (Partitions.partitionId(key) == source.table().id()) {
                    keys.add(Partitions.rowKey(key));
                }
            }
            affected.add(keys);
        }
        for (int i = sources.size() - 1; i > 0; i--) {
            Source source = sources.get(i);
            SortedStore values =
                    affectedValues(round, source, current, affected.get(i).build());
            if (values.get(DataStatement.Link.FAILS) != null) {
                return null;
            }
            boolean affectsAll = needsOneRow(source)
                    ? !hasSameFirstRow(round, source, current)
                    : source.parent() == Source.UNLINKED && !values.isEmpty();
            if (affectsAll && !(inserts && sources.get(0).own() == null)) {
                return null;
            }
            ScratchStore parentKeys = affected.get(Math.max(0, source.parent()));
            LinkIndex parent = indexes.get(source.inParent());
            if (affectsAll) {
                parentKeys.add(EMPTY);
            } else if (source.parent() == Source.UNLINKED) {
                continue;
            } else if (parent == null) {
                round.forEach(values, (unit, ignored) -> parentKeys.add(unit));
            } else {
                TableVersion parentData = data(current, parentOf(source));
                round.forEach(
                        values,
                        (value, ignored) -> parent.find(round, parentData, value, key -> {
                            parentKeys.add(key);
                            return true;
                        }));
            }
        }
        if (!inserts) {
            round.forEachChange(
                    data(lastInputs, sources.get(0)),
                    data(current, sources.get(0)),
                    change -> affected.get(0).add(change.key()));
        }
        return affected.get(0).build();
    }

    private static boolean needsOneRow(Source source) {
        return source.extent() == Extent.ANY_ROW || source.extent() == Extent.FIRST_ROW;
    }

    private byte @Nullable [] firstKey(Round round, Source source, Map<Long, TableVersion> tables) {
        return Objects.requireNonNull(indexes.get(source.own())).firstKey(round, data(tables, source));
    }

    private byte @Nullable [] firstRow(Round round, Source source, Map<Long, TableVersion> tables) {
        byte[] key = firstKey(round, source, tables);
        return key == null ? null : data(tables, source).rows().get(key);
    }

    private boolean hasSameFirstRow(Round round, Source source, Map<Long, TableVersion> current) {
        byte[] before = firstRow(round, source, lastInputs);
        byte[] after = firstRow(round, source, current);
        return before == null || after == null || source.extent() == Extent.ANY_ROW
                ? (before == null) == (after == null)
                : looksSame(source, before, after);
    }

    /** Returns the old and new values of a source's changed rows, and those of the rows that its children affect. */
    private SortedStore affectedValues(
            Round round, Source source, Map<Long, TableVersion> current, SortedStore affectedKeys) {
        TableVersion before = data(lastInputs, source);
        TableVersion after = data(current, source);
        LinkIndex own = indexes.get(source.own());
        ScratchStore values = new ScratchStore(round);
        BiConsumer<TableVersion, byte @Nullable []> add = (data, row) -> {
            byte[] value = own != null ? own.valueOf(data, row) : row == null ? null : EMPTY;
            if (value != null) {
                values.add(value);
            }
        };
        // A repair copies each changed row of the target over the result, so an upsert must then update it again.
        boolean isOverwritten = statement.updatesOnConflict() && source.table().id() == target.id();
        round.forEachChange(before, after, change -> {
            if (isOverwritten || !looksSame(source, change.before(), change.after())) {
                add.accept(before, change.before());
                add.accept(after, change.after());
            }
        });
        round.forEach(
                affectedKeys, (key, ignored) -> add.accept(after, after.rows().get(key)));
        return values.build();
    }

    /** Returns whether the statement cannot tell two versions of a source's row apart. */
    private static boolean looksSame(Source source, byte @Nullable [] first, byte @Nullable [] second) {
        return source.reads().test(Source.VERSION)
                ? Arrays.equals(first, second)
                : haveSameValues(source.table(), source.reads(), first, second);
    }

    private static boolean haveSameValues(
            TableDef table, IntPredicate ordinals, byte @Nullable [] first, byte @Nullable [] second) {
        if (first == null || second == null) {
            return false;
        }
        for (int i = 0; i < table.columns().size(); i++) {
            if (ordinals.test(i) && !table.layout().sameValue(first, second, i)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns false if only a complete run can tell whether a row fails. In a self-join, the statement also evaluates
     * the rows that a unit merely needs, without the rows that these need in turn.
     */
    private boolean tryRepair(Round round, Map<Long, TableVersion> current, SortedStore units) {
        if (keepsKeys
                && units.isEmpty()
                && followsInput(round, current)
                && written(round).size() <= FEW_ROWS) {
            reapply(round, data(current, sources.get(0)));
            return true;
        }
        try (Numbering.Update values = numbering.startUpdate(round)) {
            new Repair(round, current, values).run(units);
            return true;
        } catch (TarnException e) {
            List<Long> readIds = sources.stream()
                    .skip(inserts ? 1 : 0)
                    .map(source -> source.table().id())
                    .toList();
            if (!DataStatement.dependsOnRow(e) || Set.copyOf(readIds).size() == readIds.size()) {
                throw e;
            }
            return false;
        }
    }

    /** Writes the few rows of an unaffected INSERT to its new target, without reading the changes to that table. */
    private void reapply(Round round, TableVersion input) {
        TableVersion old = Objects.requireNonNull(result);
        SortedStore before = data(lastInputs, sources.get(0)).rows();
        if (before == input.rows()) {
            return; // Later stages then find the same input too.
        }
        StoreEditor rows = SortedStore.empty().edit();
        for (Cursor<byte[]> entry = written(round).cursor(KeyRange.all()); entry.next(); ) {
            byte[] key = LinkIndex.keyIn(entry);
            if (before.get(key) == null && input.rows().get(key) != null) {
                throw DuplicateKeys.primaryKeyViolation(target, key);
            }
            rows.put(
                    key,
                    Objects.requireNonNull(Round.attach(target, old, old.rows().get(key))));
        }
        result = round.applyOnHeap(target, Round.retain(target, input), Round.changesOf(target, rows.build()), true);
        isNearInput = true;
    }

    /** The changes that bring the result up to date. */
    private final class Repair {
        private final Round round;
        private final Map<Long, TableVersion> current;
        private final TableVersion input;
        private final Numbering.Update values;
        private final TableVersion old = Objects.requireNonNull(result);
        private final ScratchStore rows;
        private final SortedStore oldUnitRows;
        private final ScratchStore unitRows;

        Repair(Round round, Map<Long, TableVersion> current, Numbering.Update values) {
            this.values = values;
            this.round = round;
            this.current = current;
            this.input = data(current, sources.get(0));
            this.rows = new ScratchStore(round);
            this.oldUnitRows = written(round);
            this.unitRows = new ScratchStore(round, oldUnitRows);
        }

        void run(SortedStore units) {
            round.forEach(units, (unit, ignored) -> undo(unit));
            if (inserts) {
                round.forEachChange(data(lastInputs, sources.get(0)), input, this::passThrough);
            }
            Set<byte[]> batch = new TreeSet<>(Arrays::compareUnsigned);
            round.forEach(units, (unit, ignored) -> {
                batch.add(unit);
                if (batch.size() == UNITS_PER_RUN) {
                    redo(batch);
                    batch.clear();
                }
            });
            if (!batch.isEmpty()) {
                redo(batch);
            }
            TableVersion repaired = round.apply(target, old, rows.build(), true);
            values.commit();
            result = repaired;
            written = unitRows.build();
            isNearInput = false;
        }

        /** Restores the rows that a unit has written. */
        private void undo(byte[] unit) {
            for (byte[] key : keysOf(unit, Integer.MAX_VALUE)) {
                rows.copy(target, input, key);
                if (keepsKeys) {
                    unitRows.remove(LinkIndex.entryOf(unit, key));
                }
            }
        }

        /** Returns the keys of the rows that a unit may have written. */
        private List<byte[]> keysOf(byte[] unit, int limit) {
            if (!keepsKeys) {
                return !inserts || old.rows().get(unit) != null ? List.of(unit) : List.of();
            }
            List<byte[]> keys = new ArrayList<>();
            Cursor<byte[]> entry = LinkIndex.candidates(oldUnitRows, unit);
            while (keys.size() < limit && entry.next()) {
                byte[] key = LinkIndex.keyIn(entry);
                byte[] row = old.rows().get(key);
                if (row != null && Arrays.equals(unit, unitOf(old, row))) {
                    keys.add(key);
                }
            }
            return keys;
        }

        /** Copies a change that a writer has made to the target of an INSERT. */
        private void passThrough(DiffCursor<byte[]> change) {
            byte[] key = change.key();
            if (change.before() == null && rows.get(key) == null && old.rows().get(key) != null) {
                throw DuplicateKeys.primaryKeyViolation(target, key);
            }
            rows.copy(target, input, key);
        }

        /** Runs the statement for some units. */
        private void redo(Set<byte[]> units) {
            Map<Long, TableVersion> slices = slices(units);
            TableVersion slice = data(slices, sources.get(0));
            WriteSet changed = execute(round, slices, SortedStore.empty(), units, null, values);
            writtenRows += changed.changesOf(target.id()).size();
            round.forEach(changed.changesOf(target.id()), (key, row) -> {
                if (!inserts) {
                    rows.put(key, row == WriteSet.DELETED ? null : Round.attach(target, slice, row));
                } else if (units.contains(unitOf(slice, row))) {
                    insert(slice, key, row);
                }
            });
        }

        private void insert(TableVersion slice, byte[] newKey, byte[] newRow) {
            byte[] unit = unitOf(slice, newRow);
            byte[] key = newKey;
            byte[] row = Round.attach(target, slice, newRow);
            if (slice.rows().get(key) == null) {
                // Keeping the generated values of an unchanged row spares the later stages that have used them. A row
                // that an upsert has only updated has no such values.
                List<byte[]> before = keysOf(unit, 2);
                if (before.size() == 1
                        && sources.get(0).own() != null
                        && rows.get(before.get(0)) == WriteSet.DELETED
                        && data(lastInputs, sources.get(0)).rows().get(before.get(0)) == null
                        && haveSameValues(target, statement.stable(), old.rows().get(before.get(0)), newRow)
                        && values.tryKeep(unit, newKey)) {
                    key = before.get(0);
                    row = Round.attach(target, old, old.rows().get(key));
                }
                rows.requireFree(target, old, key);
            }
            rows.put(key, row);
            if (keepsKeys) {
                unitRows.add(LinkIndex.entryOf(unit, key));
            }
        }

        /** Returns tables with the rows that some units need. */
        private Map<Long, TableVersion> slices(Set<byte[]> units) {
            Map<Long, TableVersion> slices = new HashMap<>();
            Map<Long, ScratchStore> copies = new HashMap<>();
            List<@Nullable SortedStore> needed = new ArrayList<>(); // Null stands for the whole table.
            for (int i = 0; i < sources.size(); i++) {
                Source source = sources.get(i);
                TableVersion data = data(current, source);
                ScratchStore keys = new ScratchStore(round);
                if (i == 0) {
                    units.forEach(keys::add);
                } else if (needsOneRow(source)) {
                    Optional.ofNullable(firstKey(round, source, current)).ifPresent(keys::add);
                } else if (!findNeeded(i, needed, keys)) {
                    boolean lacksIndexes = source.table().id() == target.id() && !Round.hasIndexes(target, data);
                    slices.put(source.table().id(), lacksIndexes ? round.fork(target, data) : data);
                    needed.add(null);
                    continue;
                }
                SortedStore found = keys.build();
                needed.add(found);
                ScratchStore copy = copies.computeIfAbsent(source.table().id(), id -> new ScratchStore(round));
                round.forEach(i == 0 && inserts ? SortedStore.empty() : found, (key, ignored) -> {
                    if (data.rows().get(key) != null) {
                        copy.copy(source.table(), data, key);
                    }
                });
            }
            copies.forEach((id, copy) -> slices.computeIfAbsent(
                    id,
                    absent -> round.apply(
                            inputs.table(id), ChangeApplier.emptyTable(inputs.table(id)), copy.build(), false)));
            return slices;
        }

        /**
         * Adds the keys of the rows of a source that match the needed rows of its parent. Returns false if the plan needs
         * the whole table.
         */
        private boolean findNeeded(int position, List<@Nullable SortedStore> needed, ScratchStore keys) {
            Source source = sources.get(position);
            LinkIndex own = indexes.get(source.own());
            SortedStore parentKeys = source.parent() == Source.UNLINKED ? null : needed.get(source.parent());
            if (own == null || (parentKeys == null && source.parent() != Source.UNLINKED)) {
                return false;
            }
            TableVersion data = data(current, source);
            LinkIndex parent = indexes.get(source.inParent());
            ScratchStore wanted = new ScratchStore(round);
            if (parentKeys == null) {
                wanted.add(EMPTY);
            } else {
                TableVersion parentData = data(current, parentOf(source));
                round.forEach(parentKeys, (key, ignored) -> {
                    byte[] value = parent == null
                            ? key
                            : parent.valueOf(parentData, parentData.rows().get(key));
                    if (value != null) {
                        wanted.add(value);
                    }
                });
            }
            SortedStore links = wanted.build();
            if (links.get(DataStatement.Link.FAILS) != null) {
                // A join raises the error only if its other side has a row, and a further join could reject any one.
                if (sources.stream().anyMatch(child -> child.parent() == position)) {
                    return false;
                }
                Optional.ofNullable(firstKey(round, source, current)).ifPresent(keys::add);
            }
            round.forEach(
                    links,
                    (value, ignored) -> own.find(round, data, value, key -> {
                        keys.add(key);
                        return source.extent() != Extent.ONE_MATCH;
                    }));
            return true;
        }
    }
}
