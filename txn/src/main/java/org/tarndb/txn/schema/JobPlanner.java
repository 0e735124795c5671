package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.JobDef.Task;
import org.tarndb.storage.catalog.KeyLengths;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.RangeTypeDef;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.RowConversion.Step;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.constraint.SupportingIndex;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.WorkRecorder;

/**
 * The derivation of a job from the difference between a table's committed definition and the one in a transaction's
 * catalog. Work that the transaction's earlier jobs have done is not repeated.
 */
public final class JobPlanner {
    /**
     * A job that is not registered yet.
     *
     * @param table the committed definition
     * @param foreignKeys the changes that add the job's temporary foreign keys
     */
    public record Plan(TableDef table, JobDef job, List<CatalogChange> foreignKeys) {}

    private final RunningStatement statement;
    private final WorkRecorder recorder;
    private final SchemaEditor schema;
    private final TableDef committed;
    private final TableDef target;

    /** The newest definition that the rows are known to fit. */
    private final TableDef known;

    private final List<Step> steps;

    /** The steps that no earlier job has applied. */
    private final List<Step> newSteps;

    private final SortedMap<Long, Long> stores = new TreeMap<>();
    private final List<Task> tasks = new ArrayList<>();
    private final List<Long> foreignKeyIds = new ArrayList<>();
    private final List<CatalogChange> foreignKeys = new ArrayList<>();

    private JobPlanner(RunningStatement statement, WorkRecorder recorder, TableDef committed, TableDef target) {
        this.statement = statement;
        this.recorder = recorder;
        this.schema = new SchemaEditor(statement);
        this.committed = committed;
        this.target = target;
        this.steps = statement.transaction().deferred().rewritesOf(target.id());
        CatalogChange.CutOver cutOver = statement.changes().cutOverOf(target.id());
        JobDef earlier = cutOver == null ? null : cutOver.lastJobIn(committed);
        this.known = earlier == null ? committed : earlier.target();
        this.newSteps =
                steps.subList(earlier == null ? 0 : earlier.conversion().steps().size(), steps.size());
        if (earlier != null) {
            stores.putAll(earlier.stores());
        }
    }

    /** Returns the jobs that the tables of a recorded statement need. Fails like {@link WorkRecorder#requireStages}. */
    public static List<Plan> plan(RunningStatement statement, WorkRecorder recorder) {
        List<Plan> plans = new ArrayList<>();
        Set<Long> builtAfterCommit = statement.changes().catalogChanges().stream()
                .flatMap(change -> change instanceof CatalogChange.CreateIndex create && create.background()
                        ? Stream.of(create.index().id())
                        : Stream.empty())
                .collect(Collectors.toSet());
        for (long id : List.copyOf(recorder.locks().keySet())) {
            statement.throwIfCancelled();
            TableDef committed = statement.tip().catalog().table(id);
            TableDef target = statement.catalog().table(id);
            if (committed != null
                    && target != null
                    && !target.isPartitioned()
                    && statement.transaction().deferred().covers(id)) {
                Plan plan = new JobPlanner(statement, recorder, committed, target).plan(builtAfterCommit);
                if (plan != null) {
                    plans.add(plan);
                }
            }
        }
        return plans;
    }

    /** @param builtAfterCommit the IDs of the indexes that need no job before the commit */
    private @Nullable Plan plan(Set<Long> builtAfterCommit) {
        List<CheckDef> checks =
                target.checks().stream().filter(this::needsCheck).toList();
        if (!checks.isEmpty() && statement.transaction().evaluator().readsTime(target.retainChecks(checks::contains))) {
            recorder.requireStages("A check constraint depends on the time at which each row is written.");
            return null;
        }
        boolean rekeyed = steps.stream().anyMatch(Step::changesRowKey);
        boolean newKeys = newSteps.stream().anyMatch(Step::changesRowKey);
        List<IndexDef> indexes = target.indexes().stream()
                .filter(index -> hasNewKeys(index, builtAfterCommit.contains(index.id())))
                .toList();
        if (newKeys && !target.hasPrimaryKey()) {
            recorder.requireStages("The rows of a table that loses its primary key need new row IDs.");
            return null;
        }
        List<IndexEntries> fills = target.filledIndexes().stream()
                .filter(index -> !index.isTask() && !known.hasIndexFill(index.fillId()))
                .toList();
        List<ForeignKeyDef> unchecked =
                target.foreignKeys().stream().filter(this::needsValidation).toList();
        // Indexes are built in the order of their IDs, and the rekeyed ones must come last.
        unchecked.forEach(this::planForeignKey);
        if (newKeys) {
            IndexDef key = target.primaryKeyIndex();
            addTask(key.withShape(key.shape().withIncluded(List.of())), Task.Kind.INDEX, false);
        }
        for (IndexDef index : indexes) {
            if (rekeyed && index.unique()) {
                addTask(index, Task.Kind.INDEX, false);
            }
        }
        IndexDef rows =
                target.primaryKeyIndex().withName(target.name().name()).withShape(new IndexShape(List.of(), false));
        // An earlier job's copy would lack the new fills.
        if (!newSteps.isEmpty() || (!steps.isEmpty() && !fills.isEmpty())) {
            stores.put(target.id(), addTask(rows, Task.Kind.COPY, rekeyed));
            planLargeValues(rows);
        } else if (!checks.isEmpty()
                || KeyLengths.needCheck(target, indexes.isEmpty() ? known : committed)
                || IntStream.range(0, target.columns().size()).anyMatch(this::mayHaveNulls)) {
            // The keys of a new index need their lengths checked even if an earlier job has checked the rows.
            addTask(rows, Task.Kind.CHECK, false);
        }
        for (IndexDef index : newKeys ? target.indexes() : indexes) {
            stores.put(index.id(), addTask(index, Task.Kind.INDEX, rekeyed));
        }
        if (tasks.isEmpty() && foreignKeyIds.isEmpty()) {
            if (unchecked.isEmpty()) {
                return null;
            }
            addTask(rows, Task.Kind.CHECK, false); // Only a table with a job has a cut-over that checks constant keys.
        }
        JobDef job = new JobDef(
                schema.freshId(),
                conversion(checks, uncommittedObjects(fills)),
                tasks,
                foreignKeyIds,
                stores,
                new TreeMap<>(),
                null,
                newSteps.stream().anyMatch(Step::isFill) || !fills.isEmpty(),
                0);
        return new Plan(committed, job, foreignKeys);
    }

    /** Returns the uncommitted definitions that other sessions need to evaluate indexes on stored functions. */
    private List<SchemaObject> uncommittedObjects(List<IndexEntries> fills) {
        if (fills.isEmpty()) {
            return List.of();
        }
        Catalog shared = statement.tip().catalog();
        Catalog own = statement.transaction().views().withOwnChanges(shared);
        Set<RoutineDef> routines = routinesOf(fills, own);
        List<SchemaObject> carried = Stream.concat(
                        own.extensions().stream(),
                        own.objects().stream().filter(object -> !(object instanceof ExtensionDef)))
                .filter(object -> object instanceof RoutineDef
                        ? routines.contains(object) && !object.equals(shared.object(object.id()))
                        : (object instanceof ExtensionDef || object.kind() == ObjectKind.TYPE)
                                && shared.object(object.id()) == null)
                .toList();
        Catalog seen = shared.withJobObjects(carried, own.ownerOf(target));
        List<ObjectAddress> uses = Stream.concat(
                        routines.stream().flatMap(routine -> routine.uses().stream()),
                        fills.stream()
                                .flatMap(index -> index.index().shape().uses().stream())
                                .filter(used -> used.kind() == ObjectKind.TYPE))
                .toList();
        for (SchemaObject object : own.objects()) {
            if (differsIn(seen, object)
                    && (uses.stream().anyMatch(used -> used.id() == object.id())
                            || routines.stream().anyMatch(routine -> mayName(routine, object)))) {
                recorder.requireStages(
                        "An indexed function uses " + object.describe() + ", which the transaction has changed.");
            }
        }
        if (!routines.equals(routinesOf(fills, seen))) {
            recorder.requireStages("An indexed function may call a function that the transaction has dropped.");
        }
        return carried;
    }

    private static Set<RoutineDef> routinesOf(List<IndexEntries> fills, Catalog catalog) {
        return fills.stream()
                .flatMap(index -> index.index().shape().routines(catalog).stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether a function would find an object changed if it ran with another catalog and the committed rows. */
    private boolean differsIn(Catalog other, SchemaObject object) {
        SchemaObject found = other.object(object.id());
        if (object instanceof RoutineDef routine) {
            ObjectAddress address = ObjectAddress.of(routine);
            return routine.attributes().securityDefiner()
                    && other.access().acl(address).owner()
                            != statement.catalog().access().acl(address).owner();
        }
        return object instanceof TableDef table && found instanceof TableDef old
                ? !table.hasSameDefinition(old)
                        || statement.changes().writeSet().contains(table.id())
                        || statement.transaction().deferred().isStaged(table.id())
                : !object.equals(found);
    }

    /** Returns whether a routine is an object, or has a quoted body that contains the object's name. */
    private static boolean mayName(RoutineDef routine, SchemaObject object) {
        return routine.id() == object.id()
                || (routine.form() == RoutineDef.Form.STRING
                        && StoredSql.hasWord(
                                routine.body().text(), object.name().name(), true));
    }

    private RowConversion conversion(List<CheckDef> checks, List<SchemaObject> uncommitted) {
        // The job embeds the types of the columns, which must therefore not change.
        Stream.of(committed, target)
                .flatMap(table -> table.columns().stream())
                .flatMap(column -> column.embeddedTypeIds().stream())
                .map(statement.catalog()::object)
                .filter(Objects::nonNull)
                .forEach(type -> schema.lock(type, LockMode.ACCESS_SHARE));
        JobDef.Environment environment = environment(
                statement,
                checks.stream()
                        .flatMap(check -> check.condition().uses().stream())
                        .map(ObjectAddress::id)
                        .toList());
        RowConversion conversion = new RowConversion(steps, target, checks, environment.withObjects(uncommitted));
        try {
            conversion.compile();
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FEATURE_NOT_SUPPORTED) {
                throw e;
            }
            recorder.requireStages("A job cannot repeat an expression: " + e.primaryMessage() + ".");
        }
        return conversion;
    }

    /** Returns the session's settings and time, with the definitions of the types and sequences among some objects. */
    static JobDef.Environment environment(RunningStatement statement, Collection<Long> objectIds) {
        Map<Long, SchemaObject> types = new LinkedHashMap<>();
        objectIds.forEach(id -> addType(statement.catalog(), id, types));
        TextStyle style = statement.transaction().evaluator().style();
        return new JobDef.Environment(
                statement.transaction().evaluator().zone().getId(),
                statement.transaction().evaluator().nowMicros(),
                List.copyOf(types.values()),
                style.equals(TextStyle.DEFAULT) ? null : style);
    }

    private static void addType(Catalog catalog, long id, Map<Long, SchemaObject> types) {
        SchemaObject type = catalog.object(id);
        if (type instanceof SequenceDef sequence) {
            types.put(id, sequence.withOwner(null));
        } else if (type != null && type.kind() == ObjectKind.TYPE && !types.containsKey(id)) {
            if (type instanceof DomainDef) {
                catalog.dependenciesOf(type).stream()
                        .map(edge -> edge.referenced().id())
                        .filter(used -> used != id)
                        .forEach(used -> addType(catalog, used, types));
            }
            types.put(id, type);
            if (type instanceof RangeTypeDef range) { // A multirange type needs its range type.
                addType(catalog, range.range().definition().range().id(), types);
            }
        } else if (type != null && type.hasRowType()) {
            types.putIfAbsent(
                    id,
                    CompositeTypeDef.of(Objects.requireNonNull(type.rowType().compositeDef())));
        }
    }

    /** Adds a task and returns its ID. A rekeyed index checks no uniqueness, because an earlier task does. */
    private long addTask(IndexDef index, Task.Kind kind, boolean rekeyed) {
        IndexShape shape = rekeyed ? index.shape().withUnique(false) : index.shape();
        IndexDef hidden = new IndexDef(
                schema.freshId(),
                index.name(),
                target.id(),
                shape,
                index.constraint() && shape.unique(),
                IndexState.BUILDING);
        tasks.add(new Task(hidden, kind, rekeyed, 0, 0));
        return hidden.id();
    }

    /** Adds a task for each converted column that may get large values, if the table has any so far. */
    private void planLargeValues(IndexDef rows) {
        TableVersion data = Objects.requireNonNull(statement.tip().table(target.id()));
        int largeBytes = statement.transaction().context().stores.largeValueBytes();
        for (int i = 0; i < target.columns().size(); i++) {
            int number = target.columnNumber(i);
            if (target.columns().get(i).type().width() <= 0
                    && steps.stream().anyMatch(step -> step.rewrites(number))
                    && !data.largeValues().stores().isEmpty()) {
                IndexDef hidden = new IndexDef(
                        schema.freshId(), rows.name(), target.id(), rows.shape(), false, IndexState.BUILDING);
                tasks.add(new Task(hidden, Task.Kind.VALUES, false, i, largeBytes));
            }
        }
    }

    private boolean isRewritten(long columnNumber) {
        return newSteps.stream().anyMatch(step -> step.rewrites((int) columnNumber));
    }

    private boolean hasNewKeys(IndexDef index, boolean isBuiltAfterCommit) {
        IndexEntries entries = target.entries(index);
        return (committed.index(index.id()) == null && !stores.containsKey(index.id()) && !isBuiltAfterCommit)
                || IntStream.range(0, target.columns().size())
                        .anyMatch(ordinal -> isRewritten(target.columnNumber(ordinal)) && entries.usesColumn(ordinal));
    }

    private boolean needsCheck(CheckDef check) {
        return check.validated()
                && !check.notNull()
                && (known.checks().stream().noneMatch(old -> old.id() == check.id() && old.validated())
                        || check.condition().uses().stream()
                                .anyMatch(used -> used.kind() == ObjectKind.COLUMN && isRewritten(used.part())));
    }

    private boolean mayHaveNulls(int ordinal) {
        ColumnDef column = target.columns().get(ordinal);
        int before = known.ordinalOfSameColumn(target, ordinal);
        return !column.nullable()
                && (before < 0
                        ? target.missingValue(ordinal) == null
                        : known.columns().get(before).nullable());
    }

    /** Returns the committed ordinals of columns, or null if one is new or gets other values. */
    private @Nullable List<Integer> committedColumns(TableDef table, List<Integer> ordinals) {
        TableDef earlier = statement.tip().catalog().table(table.id());
        List<Step> rewrites = statement.transaction().deferred().rewritesOf(table.id());
        List<Integer> found = new ArrayList<>();
        for (int ordinal : ordinals) {
            found.add(earlier == null ? -1 : earlier.ordinalOfSameColumn(table, ordinal));
            if (rewrites.stream()
                    .anyMatch(step -> step.rewrites(table.columnNumber(ordinal)) && !step.preservesValues())) {
                return null;
            }
        }
        return found.contains(-1) ? null : found;
    }

    /** Returns whether all rows have a new column's default. */
    private boolean isConstant(int ordinal) {
        return committed.ordinalOfSameColumn(target, ordinal) < 0
                && steps.stream().noneMatch(step -> step.rewrites(target.columnNumber(ordinal)));
    }

    private boolean isAlwaysNull(int ordinal) {
        return isConstant(ordinal)
                && Stream.concat(steps.stream().map(Step::before), Stream.of(target))
                        .allMatch(table -> table.ordinalOfSameColumn(target, ordinal) < 0
                                || table.missingValue(table.ordinalOfSameColumn(target, ordinal)) == null);
    }

    private boolean needsValidation(ForeignKeyDef key) {
        ForeignKeyDef before = known.foreignKey(key.id());
        return key.isValidated()
                && (before == null || !before.isValidated())
                && (key.matchFull()
                        ? !key.columns().stream().allMatch(this::isAlwaysNull)
                        : key.columns().stream().noneMatch(this::isAlwaysNull));
    }

    private void planForeignKey(ForeignKeyDef key) {
        if (key.columns().stream().allMatch(this::isConstant)) {
            return; // The cut-over looks up a constant.
        }
        foreignKeyIds.add(key.id());
        boolean enforced = committed.foreignKey(key.id()) != null; // It is NOT VALID.
        TableDef parent = Objects.requireNonNull(statement.catalog().table(key.referencedTableId()));
        TableDef committedParent = statement.tip().catalog().table(parent.id());
        List<Integer> columns = committedColumns(target, key.columns());
        if (columns == null
                || committedParent == null
                || !Objects.equals(parent.partitionKey(), committedParent.partitionKey())
                || statement.catalog().leavesOf(parent).stream()
                        .anyMatch(leaf -> statement.changes().writeSet().contains(leaf.id())
                                || statement.transaction().deferred().isStaged(leaf.id()))
                || !(enforced || statement.transaction().deferred().covers(parent.id()))
                || (!key.referencesPrimaryKey() && committedParent.index(key.referencedIndexId()) == null)
                || !committedParent
                        .referencedColumns(key)
                        .equals(committedColumns(parent, parent.referencedColumns(key)))) {
            recorder.requireStages(
                    "Foreign key \"" + key.name() + "\" uses values or a key that the transaction has changed.");
        } else if (!enforced) {
            addTemporaryKey(key, columns);
        } else if (Stream.concat(
                        Stream.of(committed), statement.tip().catalog().withPartitions(committedParent).stream())
                .anyMatch(table -> table.disabledKeyIds().contains(key.id()))) {
            // A scan proves a constraint only if the writers enforce it until the cut-over.
            recorder.requireStages("The triggers of foreign key \"" + key.name() + "\" are disabled.");
        }
    }

    /** Makes writers enforce a key during the job. It has no actions, because the job may still fail. */
    private void addTemporaryKey(ForeignKeyDef key, List<Integer> columns) {
        boolean isRenamed = committed.hasConstraint(key.name());
        ForeignKeyDef temporary = new ForeignKeyDef(
                key.id(),
                isRenamed ? key.name() + "_" + key.id() : key.name(),
                columns,
                key.referencedTableId(),
                key.referencedIndexId(),
                ReferentialAction.NO_ACTION,
                ReferentialAction.NO_ACTION,
                key.deferrable(),
                isRenamed ? key.deferrable() : key.initiallyDeferred(), // SET CONSTRAINTS cannot name it.
                schema.freshId(),
                ForeignKeyState.ACTIVE,
                key.matchFull(),
                key.declaredOrder(),
                List.of());
        foreignKeys.addAll(SupportingIndex.register(committed, temporary, new TreeMap<>()));
    }
}
