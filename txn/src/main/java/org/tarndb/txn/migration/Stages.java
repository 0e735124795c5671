package org.tarndb.txn.migration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.WriteDelayControl;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.job.StatementJob;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.migration.DataStatement.Kind;
import org.tarndb.txn.statement.DeferredStage;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.WorkRecorder;
import org.tarndb.txn.view.WriteSet;

/**
 * The stages of one migration: their creation, the rounds that keep them current, and their cut-over. See
 * docs/internals/backfills.md. Not thread-safe.
 */
public final class Stages {
    /** The number of rounds that may fail to shrink before the migration takes its locks anyway. */
    private static final int MAX_STALLED_ROUNDS = 5;

    /** The limit for the stages, each of which keeps its plan and may run again while writers wait. */
    private static final int MAX_STAGES = 5_000;

    /** The share of the memory limit that each stage needs, so that a small heap allows fewer stages. */
    private static final long STAGE_BYTES = 64 << 10;

    /** A round that some stages have completed. */
    private record Completed(Round round, List<DeferredStage> stages) {}

    private final Migration migration;
    private final TransactionState transaction;
    private final Map<Long, StagedTable> tables = new HashMap<>();
    /** All shadow tables. They stay until the transaction ends, because any cut-over may have adopted them. */
    private final List<Long> shadowIds = new ArrayList<>();

    private boolean mustNotBlock;
    private WriteDelayControl delay;
    /** The statement of the stage that a round is repairing, or of the one whose repair has failed. */
    private @Nullable String repairedSql;

    private boolean isRepairing;
    /** When the latest round started. */
    private long roundStartNanos;
    /** The round that has run the newest stage, or null once another has started. */
    private @Nullable Completed reusable;

    private @Nullable DatabaseVersion roundVersion;

    Stages(Migration migration, TransactionState transaction) {
        this.migration = migration;
        this.transaction = transaction;
        this.delay = WriteDelayControl.forBackfill(transaction.context().pipeline);
    }

    /** Sets whether a cut-over fails with FEATURE_NOT_SUPPORTED rather than recompute a table while writers wait. */
    void setMustNotBlock(boolean value) {
        mustNotBlock = value;
    }

    void setDelay(WriteDelayControl control) {
        delay = control;
    }

    /** Returns whether a round is running an earlier statement again. */
    public boolean isRepairing() {
        return isRepairing;
    }

    /** Returns the statement whose repair has failed in the latest round, or null. */
    public @Nullable String failedSql() {
        return repairedSql;
    }

    /** Returns the version of the latest round. */
    DatabaseVersion roundVersion() {
        return Objects.requireNonNull(roundVersion);
    }

    private long idleNanos() {
        StatementJob job = migration.job();
        return job == null ? 0 : job.idleNanos();
    }

    private long nanoTime() {
        return transaction.context().env.clock().nanoTime();
    }

    private List<Stage> stages() {
        return transaction.deferred().stages().stream().map(Stage.class::cast).toList();
    }

    /** Brings the existing stages up to a version. */
    private Round round(RunningStatement statement, DatabaseVersion version) {
        roundStartNanos = nanoTime();
        roundVersion = version;
        Round round = new Round(migration, statement, version);
        Completed last = reusable;
        reusable = null;
        if (last != null
                && last.round.version() == round.version()
                && last.stages == transaction.deferred().stages()) {
            round.reuse(last.round);
            return round;
        }
        for (Stage stage : stages()) {
            repairedSql = stage.inputs.sql;
            isRepairing = true;
            try {
                round.run(stage);
            } catch (BlockingRequiredException e) {
                throw Migration.mustBlock(e.reason());
            } catch (TarnException e) {
                if (e.code() == ErrorCode.MIGRATION_CONFLICT || e.code() == ErrorCode.SCHEMA_CHANGED) {
                    // These codes restart the current statement, which would meet the same stage again.
                    throw new TarnException(ErrorCode.BACKFILL_OUTDATED, e.primaryMessage(), e)
                            .withHint("Retry the transaction.");
                }
                throw e.asDeferred();
            } finally {
                isRepairing = false;
            }
        }
        repairedSql = null;
        migration.session().afterRound(round.version(), round.statement().cancellation());
        return round;
    }

    /**
     * Runs a round. Slows down the writers if it takes nearly as long as they needed for their changes, because each
     * round would otherwise leave more changes to the next.
     *
     * @param isLarge tests whether the round justifies a delay
     */
    private Round paced(Supplier<Round> work, Predicate<Round> isLarge) {
        long writerNanos = nanoTime() - roundStartNanos;
        long idleBefore = idleNanos();
        Round round = work.get();
        long workNanos = nanoTime() - roundStartNanos - (idleNanos() - idleBefore);
        if (isLarge.test(round) && !round.recomputes() && workNanos > writerNanos - writerNanos / 4) {
            delay.increase(transaction.deferred().locks().keySet(), workNanos, round.concurrentChanges());
        }
        return round;
    }

    /** Runs a round whose delay ends with it, because slower writers would not shorten the work that follows. */
    private Round singleRound(RunningStatement statement, DatabaseVersion version) {
        delay.resume(transaction.deferred().locks().keySet());
        try {
            return paced(() -> round(statement, version), Round::hasManyChanges);
        } finally {
            delay.suspend();
        }
    }

    /**
     * Runs a round, followed by the stages of a statement. The first statement also takes over the foreign keys that
     * the jobs do not enforce, which the cut-over would otherwise check against the committed rows.
     */
    private void addAll(RunningStatement statement, DatabaseVersion version, Inputs inputs, List<Stage> added) {
        Round round = singleRound(statement, version);
        for (TableDef committed : transaction.deferred().stages().isEmpty()
                ? round.version().catalog().tablesWithJobs()
                : List.<TableDef>of()) {
            TableDef table = inputs.catalog().table(committed.id());
            if (table != null && transaction.deferred().covers(table.id())) {
                for (ForeignKeyDef key : table.foreignKeys()) {
                    if (key.isValidated() && committed.foreignKey(key.id()) == null) {
                        requireUnpartitioned(statement, Objects.requireNonNull(statement.recorder()), key);
                        add(round, new ReferenceStage(inputs, new ForeignKeyReference(table, key), null, false));
                    }
                }
            }
        }
        try {
            added.forEach(stage -> add(round, stage));
        } catch (BlockingRequiredException e) {
            // Only a replay can take back the values that have been drawn from a new sequence.
            if (numberings(added).filter(Numbering::abandon).count() > 0) {
                migration.draws().requireDense();
            }
            throw e;
        }
        hideOwnRows(round);
    }

    private static Stream<Numbering> numberings(List<Stage> stages) {
        return stages.stream().map(Stage::numbering).filter(Objects::nonNull);
    }

    /** Runs a new stage at the end of a round. */
    private void add(Round round, Stage stage) {
        TableVersion input = stage.tableId() == CatalogChange.NO_TABLE ? null : round.result(stage.tableId());
        round.run(stage);
        TableVersion result = stage.result();
        long bytes = result == null
                ? 0
                : result.bytesNotIn(input != null ? input : round.version().table(stage.tableId()));
        transaction.setDeferred(transaction.deferred().withStage(stage, bytes));
        reusable = new Completed(round, transaction.deferred().stages());
        transaction.reserveMemory(0);
    }

    /** Hides the rows that the transaction has written to a table of its own, which are now part of a stage. */
    private void hideOwnRows(Round round) {
        WriteSet rows = transaction.changes().writeSet();
        for (int i = 0; i < rows.tableCount(); i++) {
            if (!rows.writes(i).isEmpty() && round.result(rows.tableId(i)) != null) {
                transaction.setChanges(transaction
                        .changes()
                        .withWriteSet(transaction.changes().writeSet().truncate(rows.tableId(i))));
            }
        }
    }

    /**
     * Runs a data statement as a stage, and returns the number of affected rows. If the statement is being explained,
     * only reports the reasons for blocking, and returns 0.
     *
     * @throws BlockingRequiredException if the statement needs its locks at once
     */
    public long run(RunningStatement statement, DataStatement data) {
        WorkRecorder recorder = Objects.requireNonNull(statement.recorder());
        if (data.isPruned()) {
            return 0;
        }
        requireRoomForStage(recorder);
        TableDef target = data.target();
        lockTarget(statement, recorder, target);
        List<TableDef> levels = statement.catalog().withPartitions(statement.currentTable(target));
        for (TableDef level : target.isPartitioned() ? levels : List.<TableDef>of()) {
            lockTarget(statement, recorder, level);
            if (!PartitionStage.acceptsRowsOf(statement.catalog(), target, level)) {
                recorder.requireBlocking("A backfill cannot route rows to " + level.describe()
                        + ", which has its own checks, triggers or functions.");
            }
        }
        List<TableDef> leaves =
                levels.stream().filter(level -> !level.isPartitioned()).toList();
        data.sources().forEach(source -> lockSource(statement, recorder, source.table()));
        List<ForeignKeyReference> actions = new ArrayList<>();
        List<ForeignKeyReference> checks = new ArrayList<>();
        if (!transaction.evaluator().isReplica()) {
            for (TableDef leaf : leaves) {
                findKeys(
                        statement,
                        recorder,
                        leaf,
                        data.kind(),
                        ordinal -> data.assigned().test(target.ordinalOf(leaf, ordinal)),
                        actions,
                        checks);
            }
        }
        requireOrderIndependence(recorder, actions, checks);
        if (recorder.explains()) {
            return 0;
        }
        Inputs inputs = new Inputs(
                transaction.changes(), statement.catalog(), transaction.owner().statement());
        Set<Long> watchedIds = Stream.concat(actions.stream(), checks.stream())
                .flatMap(key -> Stream.of(key.table().id(), key.key().referencedTableId()))
                .collect(Collectors.toSet());
        StatementJob job = migration.job();
        ResumableScan scan =
                job != null && data.isOneScan() ? new ResumableScan(job, transaction, inputs.table(target.id())) : null;
        DataStage stage = new DataStage(inputs, data, migration, watchedIds, scan);
        List<Stage> added = new ArrayList<>(List.of(stage));
        if (target.isPartitioned()) {
            PartitionStage.Routes routes = new PartitionStage.Routes(inputs.catalog(), levels.get(0), stage);
            leaves.forEach(leaf -> added.add(new PartitionStage(inputs, leaf, routes)));
        }
        actions.forEach(key -> added.add(new ReferenceStage(inputs, key, stage, true)));
        checks.forEach(key -> added.add(new ReferenceStage(inputs, key, stage, false)));
        addAll(statement, statement.tip(), inputs, added);
        return stage.writtenRows;
    }

    /** Returns why a migration cannot have a number of stages, or null. */
    public static @Nullable String limitReason(MemoryAccount memory, int count) {
        long limit = Math.min(MAX_STAGES, memory.limitBytes() / STAGE_BYTES);
        return count <= limit
                ? null
                : "The migration has reached its limit of " + limit + " stages"
                        + (limit < MAX_STAGES ? ", which depends on memory_limit." : ".");
    }

    private void requireRoomForStage(WorkRecorder recorder) {
        String reason = limitReason(
                transaction.context().memory, transaction.deferred().stages().size() + 1);
        if (reason != null && migration.job() == null) {
            // Throw here, because the caller would let a small statement block.
            if (mustNotBlock && !recorder.explains()) {
                throw BlockingRequiredException.wouldBlock(reason);
            }
            recorder.requireBlocking(reason);
        }
    }

    /** Locks a table whose rows a stage changes without recording operations for the change streams. */
    private void lockTarget(RunningStatement statement, WorkRecorder recorder, TableDef planned) {
        StreamedTable published = statement.catalog().published(planned.id());
        for (StreamedTable.Route route : published == null ? List.<StreamedTable.Route>of() : published.routes()) {
            if (route.needsOperations() && statement.tip().catalog().streams().capturing()) {
                recorder.requireBlocking("Publication \"" + route.publication()
                        + "\" lacks update, so it needs each change of " + planned.describe() + ".");
            }
        }
        lockForStage(statement, recorder, planned);
    }

    private void lockForStage(RunningStatement statement, WorkRecorder recorder, TableDef planned) {
        if (!recorder.deferLock(planned, LockMode.ACCESS_EXCLUSIVE)) {
            recorder.requireBlocking("The transaction has already written or locked " + planned.describe() + ".");
        }
        TableDef table = statement.requireUnaltered(planned);
        for (TableDef above = table; (above = statement.catalog().parentOf(above)) != null; ) {
            recorder.deferLock(above, LockMode.SHARE_ROW_EXCLUSIVE); // Its partitions must stay the same.
        }
        CatalogChange.Backfill marker = new CatalogChange.Backfill(table.id());
        if (table.isPartitioned()) {
            return;
        }
        if (!table.jobs().isEmpty() || marker.isBeingBuilt(statement.catalog())) {
            recorder.requireBlocking("An online job is changing " + table.describe() + ".");
        } else if (!table.deferrableKeys().isEmpty()) {
            recorder.requireBlocking("A backfill cannot check the deferrable keys of " + table.describe() + ".");
        } else if (!transaction.changes().deferredKeys().isEmpty()
                && !transaction.changes().writeSet().writesOf(table.id()).isEmpty()) {
            // These checks look for their rows in the write set.
            recorder.requireBlocking("The rows written to " + table.describe() + " may have deferred checks.");
        } else {
            transaction.setChanges(transaction.changes().with(marker));
        }
    }

    private void lockSource(RunningStatement statement, WorkRecorder recorder, TableDef table) {
        migration.beforeScan(table);
        if (statement.tip().table(table.id()) != null
                && !table.name().isTemporary()
                && !recorder.deferLock(table, LockMode.SHARE_ROW_EXCLUSIVE)
                && !recorder.explains()) {
            migration.guard().lockToRead(table, statement.cancellation());
        }
        // The plan may have waited for the lock while another migration added or dropped an index.
        if (!statement.requireUnaltered(table).indexes().equals(table.indexes())
                && statement.concurrentCatalog() != null) {
            throw statement.concurrentAlteration(table);
        }
    }

    /** Finds the foreign keys that a change to a table can violate, or whose actions it can trigger. */
    private void findKeys(
            RunningStatement statement,
            WorkRecorder recorder,
            TableDef table,
            Kind kind,
            IntPredicate assigned,
            List<ForeignKeyReference> actions,
            List<ForeignKeyReference> checks) {
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (kind != Kind.DELETE
                    && key.columns().stream().anyMatch(assigned::test)
                    && !table.disabledKeyIds().contains(key.id())) {
                lockSource(statement, recorder, statement.catalog().requireTable(key.referencedTableId()));
                requireUnpartitioned(statement, recorder, key);
                checks.add(new ForeignKeyReference(table, key));
            }
        }
        for (ForeignKeyReference reference : statement.catalog().referencesToRowsOf(table)) {
            ForeignKeyDef key = reference.key();
            TableDef child = reference.table();
            TableDef referenced = statement.catalog().requireTable(key.referencedTableId());
            if (child.isPartitioned()
                    || table.disabledKeyIds().contains(key.id())
                    || (kind != Kind.DELETE
                            && referenced.referencedColumns(key).stream()
                                    .noneMatch(ordinal -> assigned.test(table.ordinalOf(referenced, ordinal))))
                    || kind == Kind.INSERT) {
                continue;
            }
            requireUnpartitioned(statement, recorder, key);
            ReferentialAction action = kind == Kind.DELETE ? key.onDelete() : key.onUpdate();
            if (action == ReferentialAction.NO_ACTION || action == ReferentialAction.RESTRICT) {
                lockSource(statement, recorder, child);
                checks.add(reference);
            } else if (!canAct(statement.catalog(), reference, kind) || actions.contains(reference)) {
                recorder.requireBlocking("A backfill cannot perform the action of foreign key \"" + key.name() + "\".");
            } else {
                lockTarget(statement, recorder, child);
                actions.add(reference);
                boolean deletes = action == ReferentialAction.CASCADE;
                findKeys(
                        statement,
                        recorder,
                        child,
                        deletes ? Kind.DELETE : Kind.UPDATE,
                        key.assignedOnDelete()::contains,
                        actions,
                        checks);
            }
        }
    }

    /** Rejects foreign keys whose outcome depends on their order, which differs from that of an ordinary statement. */
    private static void requireOrderIndependence(
            WorkRecorder recorder, List<ForeignKeyReference> actions, List<ForeignKeyReference> checks) {
        for (ForeignKeyReference action : actions) {
            Stream.concat(actions.stream(), checks.stream())
                    .filter(other -> other.key().id() != action.key().id() && affects(action, other))
                    .findFirst()
                    .ifPresent(other -> recorder.requireBlocking("The result depends on the order of foreign keys \""
                            + action.key().name() + "\" and \"" + other.key().name() + "\"."));
        }
    }

    /** Returns whether an ON DELETE action can change the outcome of another foreign key by running before it. */
    private static boolean affects(ForeignKeyReference action, ForeignKeyReference other) {
        TableDef table = action.table();
        ForeignKeyDef key = other.key();
        boolean hasSameTable = other.table().id() == table.id();
        if (key.onDelete() == ReferentialAction.NO_ACTION) {
            return false; // It is always checked last.
        }
        if (action.key().onDelete() == ReferentialAction.CASCADE) {
            return hasSameTable && key.onDelete() == ReferentialAction.RESTRICT;
        }
        List<Integer> nulled = action.key().assignedOnDelete();
        return (hasSameTable && !Collections.disjoint(nulled, key.columns()))
                || (key.referencedTableId() == table.id()
                        && !Collections.disjoint(nulled, table.referencedColumns(key)));
    }

    private static void requireUnpartitioned(RunningStatement statement, WorkRecorder recorder, ForeignKeyDef key) {
        if (statement.catalog().requireTable(key.referencedTableId()).isPartitioned()) {
            recorder.requireBlocking("A backfill cannot check foreign key \"" + key.name()
                    + "\", which references a partitioned table.");
        }
    }

    /** Returns whether an action only deletes rows or stores nulls, and evaluates no expression. */
    private static boolean canAct(Catalog catalog, ForeignKeyReference reference, Kind kind) {
        TableDef child = reference.table();
        ReferentialAction action = reference.key().onDelete();
        TriggerDef.Event event =
                action == ReferentialAction.CASCADE ? TriggerDef.Event.DELETE : TriggerDef.Event.UPDATE;
        return kind == Kind.DELETE
                && catalog.withAncestors(child).stream()
                        .flatMap(level -> level.triggers().stream())
                        .noneMatch(trigger -> trigger.events().contains(event))
                && (action == ReferentialAction.CASCADE
                        || (action == ReferentialAction.SET_NULL
                                && !assignsPartitionKey(
                                        catalog, child, reference.key().assignedOnDelete())
                                && child.rowChecks().isEmpty()
                                && reference.key().assignedOnDelete().stream()
                                        .allMatch(ordinal ->
                                                child.columns().get(ordinal).domain() == null)
                                && child.filledIndexes().isEmpty()
                                && child.columns().stream().noneMatch(ColumnDef::isGenerated)));
    }

    private static boolean assignsPartitionKey(Catalog catalog, TableDef table, List<Integer> assigned) {
        for (TableDef above = table; (above = catalog.parentOf(above)) != null; ) {
            for (int ordinal : Objects.requireNonNull(above.partitionKey()).inputs(above)) {
                if (assigned.contains(table.ordinalOf(above, ordinal))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Runs the passes over rows that DDL has recorded as stages.
     *
     * @param before the transaction's state before the DDL
     */
    void runDdl(RunningStatement statement, WorkRecorder recorder, TransactionState.Mark before) {
        transaction.setDeferred(transaction.deferred().withRewritesOf(before.deferred()));
        Catalog committed = statement.tip().catalog();
        Catalog oldCatalog = transaction.views().withChangesUpTo(before, committed);
        Catalog catalog = transaction.views().withOwnChanges(committed);
        String sql = transaction.owner().statement();
        Inputs inputs = new Inputs(before.changes(), oldCatalog, sql);
        Inputs altered = new Inputs(transaction.changes(), catalog, sql);
        List<Stage> added = new ArrayList<>();
        for (long id : List.copyOf(recorder.locks().keySet())) {
            TableDef table = catalog.table(id);
            TableDef old = oldCatalog.table(id);
            if (table == null || old == null || table.isPartitioned()) {
                continue;
            }
            if (recorder.truncates(id)) {
                lockTarget(statement, recorder, table);
                added.add(new TruncateStage(altered, id));
            } else if (transaction.deferred().covers(id)) {
                SchemaStage stage = new SchemaStage(inputs, altered, id, recorder, migration);
                if (stage.isNeeded()) {
                    lockForStage(statement, recorder, table);
                    added.add(stage);
                }
            }
        }
        for (long id : List.copyOf(recorder.locks().keySet())) {
            TableDef table = catalog.table(id);
            for (ForeignKeyDef key : table == null ? List.<ForeignKeyDef>of() : table.foreignKeys()) {
                if (table != null && recorder.validates(key)) {
                    requireUnpartitioned(statement, recorder, key);
                    lockSource(statement, recorder, table);
                    lockSource(statement, recorder, catalog.requireTable(key.referencedTableId()));
                    added.add(new ReferenceStage(altered, new ForeignKeyReference(table, key), null, false));
                }
            }
        }
        if (!added.isEmpty() && !recorder.explains()) {
            // The rows that are newer than the value of a default must be left to a repair.
            DatabaseVersion version = recorder.timedDefaults().isEmpty() ? statement.tip() : recorder.startVersion;
            addAll(statement, version, inputs, added);
        }
    }

    /** Repeats rounds, without locks, until few changes remain. Slows down writers that outpace the rounds. */
    void catchUp(RunningStatement statement) {
        try {
            if (!stages().isEmpty()) {
                repeatRounds(statement);
            }
        } finally {
            delay.lift();
        }
    }

    private void repeatRounds(RunningStatement statement) {
        Round round = store(singleRound(statement, statement.tip()), true);
        delay.resume(transaction.deferred().locks().keySet());
        for (int stalled = 0; stalled < MAX_STALLED_ROUNDS && !round.isSmall(); ) {
            long previousRows = round.rows();
            round = paced(() -> store(round(statement, statement.tip()), false), next -> !next.isSmall());
            stalled += round.rows() < previousRows - previousRows / 4 ? 0 : 1;
        }
        if (round.recomputes() && mustNotBlock) {
            throw BlockingRequiredException.wouldBlock(
                    "Writers keep changing rows on which much of a backfill depends.");
        }
    }

    /** Stores the results of a round, and builds the structures for the next. Returns the round. */
    private Round store(Round round, boolean isFirst) {
        if (isFirst || round.isLong()) { // A statement may have become too large to repeat.
            stages().forEach(stage -> stage.prepareRepair(round));
        }
        sync(round);
        return round;
    }

    private List<StagedTable> sync(Round round) {
        Map<Long, List<Stage>> byTable = stages().stream()
                .collect(Collectors.groupingBy(Stage::tableId, LinkedHashMap::new, Collectors.toList()));
        List<StagedTable> synced = new ArrayList<>();
        byTable.forEach((id, stages) -> {
            TableDef table = round.statement().catalog().table(id);
            if (table != null) {
                StagedTable staged = tables.get(id);
                if (staged == null || !staged.isFor(stages, table)) {
                    staged = new StagedTable(round, table, stages, shadowIds::add);
                    tables.put(id, staged);
                }
                staged.sync(round);
                synced.add(staged);
            }
        });
        return synced;
    }

    /** Runs the last round, and returns an action that adds the results to the transaction. The locks must be held. */
    Runnable finish(RunningStatement statement) {
        if (stages().isEmpty()) {
            return () -> {};
        }
        Round last = round(statement, statement.tip());
        // A second round lets earlier stages take the values that later ones have released.
        Round round = migration.draws().hasUnusedValues() ? round(statement, statement.tip()) : last;
        assert stages().stream().allMatch(stage -> stage.verify(round));
        Numbering.requireDenseReads(stages());
        Map<Long, @Nullable Long> currentValues = new HashMap<>();
        numberings(stages()).forEach(values -> values.addCurrentValues(currentValues));
        currentValues.forEach(migration.session()::setCurrentValue);
        List<StagedTable> synced = sync(round);
        List<Stage> finished = stages();
        return () -> {
            synced.forEach(table -> table.adopt(round));
            StagedRows.requireStreamable(round, finished);
        };
    }

    /** Makes the migration fall back if the statements since a cut-over may have removed rows that a slot needs. */
    public void requireStreamable(RunningStatement statement) {
        StagedRows.requireStreamable(statement);
    }

    /** Gives up the shadow tables of the transaction, which has ended. */
    void close() {
        shadowIds.forEach(transaction.context().abandonedObjects::addShadow);
        shadowIds.clear();
        roundVersion = null;
        reusable = null;
        tables.clear();
    }
}
