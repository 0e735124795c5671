package org.tarndb.txn.schema;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.DropSet;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.KeyLengths;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.OperatorDef;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.constraint.ForeignKeyEnforcer;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.HiddenSchema;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.JobConflicts;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableChange;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.shared.KeyMoves;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.StatementRestart;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.statement.WorkRecorder;
import org.tarndb.txn.trigger.DeferredTriggers;

/**
 * The DDL operations of a running statement. Valid only during that statement. Not thread-safe.
 *
 * <p>Changes are private to the transaction until it commits. Each operation locks the names that it creates or
 * removes, so DDL on unrelated objects does not conflict. A change to a table's name, columns or constraints first
 * excludes its writers until the transaction ends (rule S1). Every writer has then either prepared already or will see
 * the new definition. Readers never wait.
 *
 * <p>Besides the errors listed, any operation can fail with LOCK_TIMEOUT, DEADLOCK_DETECTED or SCHEMA_CHANGED.
 */
public final class SchemaEditor {
    private final TransactionState transaction;
    private final RunningStatement statement;

    public SchemaEditor(RunningStatement statement) {
        this.transaction = statement.transaction();
        this.statement = statement;
    }

    /** Returns the operations on users and privileges. */
    public AccessEditor access() {
        return new AccessEditor(statement);
    }

    public IndexEditor indexes() {
        return new IndexEditor(statement, this);
    }

    public ConstraintEditor constraints() {
        return new ConstraintEditor(statement, this);
    }

    public PublicationEditor publications() {
        return new PublicationEditor(statement);
    }

    /** Returns whether the statement is only being explained. */
    public boolean explains() {
        WorkRecorder recorder = statement.recorder();
        return recorder != null && recorder.explains();
    }

    /** Returns whether the statement leaves its passes over rows to jobs. */
    public boolean isOnline() {
        return statement.recorder() != null;
    }

    /** Reserves the committed tables among some IDs as inputs of a stage, before the statement takes weaker locks. */
    public void reserveInputs(Collection<Long> tableIds) {
        for (long id : tableIds) {
            if (statement.tip().catalog().object(id) instanceof TableDef table
                    && !table.name().isTemporary()) {
                recorder().deferLock(table, LockMode.SHARE_ROW_EXCLUSIVE);
            }
        }
    }

    /** Keeps other DDL away from a table and its partitions, which a stage will write. Restarts like {@link #lock}. */
    public void reservePartitions(TableDef table) {
        recorder().deferLock(table, LockMode.SHARE_ROW_EXCLUSIVE);
        statement.catalog().partitionsOf(statement.requireUnaltered(table)).forEach(this::reservePartitions);
    }

    /** Returns the ID for a new schema object or part of one. */
    public long nextId() {
        return transaction.migration().objectId(this::freshId);
    }

    /** Returns an ID that nothing has had, even before a replay of the migration. */
    long freshId() {
        DatabaseContext context = transaction.context();
        return explains() && !context.pipeline.isLeader()
                ? context.objectIds.nextPlaceholder()
                : context.objectIds.next(statement.cancellation());
    }

    public void createSchema(String name) {
        if (!tryCreateSchema(name, nextId())) {
            throw new TarnException(ErrorCode.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists");
        }
    }

    /** Creates a schema with a new ID or that of the schema that it replaces, or returns false if it exists. */
    public boolean tryCreateSchema(String name, long id) {
        statement.locks().lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        if (statement.catalog(candidate -> !candidate.hasSchema(name)).schemas().contains(name)) {
            return false;
        }
        statement.changeCatalog(new CatalogChange.CreateSchema(name, id));
        return true;
    }

    /** Keeps a schema from being dropped or renamed concurrently. */
    public void useSchema(String name) {
        statement.locks().lock(CatalogLocks.ofSchema(name), LockMode.SHARE);
        requireSchema(statement.catalog(candidate -> candidate.hasSchema(name)), name);
    }

    /** Prevents other transactions from creating objects in a schema, and returns its objects. */
    public List<SchemaObject> lockSchema(String name) {
        statement.locks().lock(CatalogLocks.ofSchema(name), LockMode.EXCLUSIVE);
        Catalog catalog = statement.catalog(candidate -> candidate.hasSchema(name));
        requireSchema(catalog, name);
        return catalog.usersOf(ObjectAddress.schema(name));
    }

    /** Sets a database property, or resets it if the value is null. Throws INVALID_PARAMETER_VALUE. */
    public void setProperty(DatabaseProperty property, @Nullable String value) {
        statement.locks().lock(CatalogLocks.ofProperty(property.name()), LockMode.EXCLUSIVE);
        String valid = value == null ? null : property.validate(value);
        if (property == DatabaseProperty.ICU_LOCALE
                && !Objects.equals(valid, statement.catalog().property(property))) {
            statement.catalog().schemas().forEach(this::lockSchema);
            statement.catalog().requireEmpty(ErrorCode.OBJECT_NOT_IN_STATE);
        }
        statement.changeCatalog(new CatalogChange.SetProperty(property.name(), valid));
    }

    /** Records a takeover of published tables. No lock is needed, because the ID is unique. */
    public void addTakeover(String takeoverId) {
        statement.changeCatalog(new CatalogChange.SetProperty(Catalog.takeoverKey(takeoverId), ""));
    }

    /** Creates a table with its constraints. Throws DUPLICATE_TABLE, DUPLICATE_OBJECT or UNDEFINED_SCHEMA. */
    public TableDef createTable(TableSpec spec) {
        reserveName(spec.name());
        TableDef table = defineTable(spec, null);
        for (ForeignKeySpec key : spec.foreignKeys()) {
            constraints().addForeignKey(table, key);
        }
        return statement.currentTable(table);
    }

    /** Creates an empty materialized view. The caller has reserved its name. */
    public TableDef createMaterializedView(TableSpec spec, TableDef.Materialization materialization) {
        return defineTable(spec, materialization);
    }

    /**
     * Excludes other refreshes and DDL from a materialized view, but not its readers, and returns its newest
     * definition. At READ COMMITTED, the statement then reads a version that includes the previous refresh.
     *
     * @param mode EXCLUSIVE, or ACCESS EXCLUSIVE to also exclude the writing statements that read the view
     */
    public TableDef lockToRefresh(TableDef view, LockMode mode) {
        statement.locks().requireUnused(view.id());
        if (!statement.locks().lockBeforeReading(view.id(), mode)
                && transaction.isolation() == IsolationLevel.READ_COMMITTED) {
            throw StatementRestart.INSTANCE;
        }
        lockToScan(view);
        statement.lockForWriting(view);
        transaction.views().advanceReadVersion(statement.tip());
        return statement.currentTable(view);
    }

    /** Replaces the {@linkplain ColumnDef#tuning tuning} of a column without blocking writers. */
    public void tuneColumn(TableDef planned, int ordinal, List<String> tuning) {
        lock(planned, LockMode.SHARE_UPDATE_EXCLUSIVE);
        TableDef table = statement.currentTable(planned);
        if (!table.columns().get(ordinal).tuning().equals(tuning)) {
            changeTable(table.id(), new TableChange.TuneColumn(table.layout().schemaId(), ordinal, tuning));
        }
    }

    /** Makes a table that the statement has just created partitioned. */
    public void setPartitionKey(TableDef table, PartitionKey key) {
        changeTable(table.id(), new TableChange.SetPartitionKey(key));
    }

    /** Attaches a table, or detaches it if the bound is null. The caller must check its rows and parts. */
    public void setBound(TableDef table, @Nullable PartitionBound bound) {
        TableDef current = statement.catalog().requireTable(table.id());
        if (bound != null && current.partitionBound() == null) {
            for (TableDef attached : statement.catalog().withPartitions(current)) {
                if (transaction.operations().has(attached.id(), Operations.Fact.INSERTED)) {
                    statement.writes().record(Operation.attachment(attached.id()));
                }
            }
        }
        changeTable(table.id(), new TableChange.SetBound(bound));
    }

    /** Locks a table and its partitions at all levels, as {@link #lock} does. Returns their newest definitions. */
    public List<TableDef> lockWithPartitions(TableDef table, LockMode mode) {
        lock(table, mode);
        List<TableDef> locked = new ArrayList<>(List.of(statement.currentTable(table)));
        for (TableDef partition : statement.catalog().partitionsOf(table)) {
            locked.addAll(lockWithPartitions(partition, mode));
        }
        return locked;
    }

    /** Removes all rows of a view that {@link #lockToRefresh} has returned. */
    public void clearMaterializedView(TableDef view, boolean populated) {
        if (view.isPopulated() != populated) {
            changeTable(view.id(), new TableChange.SetPopulated(populated));
        }
        statement.writes().setWriteSet(statement.changes().writeSet().truncate(view.id()));
    }

    /** Creates the table without its foreign keys. The caller has reserved its name. */
    private TableDef defineTable(TableSpec spec, TableDef.@Nullable Materialization materialization) {
        for (ColumnDef column : spec.columns()) {
            ColumnDef.rejectSystemName(column.name());
        }
        ObjectName name = spec.name();
        long tableId = nextId();

        List<IndexDef> keys = new ArrayList<>();
        for (IndexSpec unique : spec.uniqueConstraints()) {
            keys.add(indexes().newIndex(tableId, unique));
        }
        List<CheckDef> checks = new ArrayList<>();
        for (CheckDef check : spec.checks()) {
            checks.add(check.withId(nextId()));
        }
        TableDef table = TableDef.builder(tableId, name)
                .columns(spec.columns())
                .materialization(materialization)
                .icuLocale(statement.catalog().property(DatabaseProperty.ICU_LOCALE))
                .primaryKey(spec.primaryKey(), spec.primaryKeyName())
                .indexes(keys)
                .checks(checks)
                .options(transaction.context().stores.withDefaultEngine(spec.options()))
                .build();
        reserveKeyNames(table, name.schema());
        statement.locks().lock(LockKey.table(tableId), LockMode.ACCESS_EXCLUSIVE);
        statement.changeCatalog(new CatalogChange.CreateTable(table));
        return table;
    }

    void reserveKeyNames(TableDef table, String schema) {
        if (table.hasPrimaryKey()) {
            reserveName(new ObjectName(schema, table.primaryKeyName()));
        }
        for (IndexDef index : table.indexes()) {
            if (!index.isOwnedByForeignKey()) {
                reserveName(new ObjectName(schema, index.name()));
            }
        }
    }

    /**
     * Locks a name for a new object or index.
     *
     * @throws TarnException DUPLICATE_TABLE, DUPLICATE_OBJECT if a type has the name, or UNDEFINED_SCHEMA
     */
    public void reserveName(ObjectName name) {
        if (!tryReserveName(name)) {
            SchemaObject existing = statement.catalog().object(name);
            boolean relation = existing == null || existing.kind().isRelation();
            throw new TarnException(
                    relation ? ErrorCode.DUPLICATE_TABLE : ErrorCode.DUPLICATE_OBJECT,
                    (relation ? "relation" : "type") + " \"" + name.name() + "\" already exists");
        }
    }

    /** Locks a name, waiting for any transaction that creates or drops it, and returns whether it is free. */
    public boolean tryReserveName(ObjectName name) {
        statement.locks().lock(CatalogLocks.ofSchema(name.schema()), LockMode.SHARE);
        statement.locks().lock(CatalogLocks.ofName(name), LockMode.EXCLUSIVE);
        requireSchema(statement.catalog(candidate -> candidate.hasSchema(name.schema())), name.schema());
        return !statement.catalog(candidate -> !candidate.isNameInUse(name)).isNameInUse(name);
    }

    /** Locks the name of a routine, and returns the overload with the same input types, or null if there is none. */
    public @Nullable RoutineDef lockSignature(RoutineDef routine) {
        tryReserveName(routine.name());
        return overloadIn(statement.catalog(candidate -> overloadIn(candidate, routine) == null), routine);
    }

    private static @Nullable RoutineDef overloadIn(Catalog catalog, RoutineDef routine) {
        return catalog.routines(routine.name()).stream()
                .filter(other -> other.inputOids().equals(routine.inputOids()))
                .findFirst()
                .orElse(null);
    }

    /** Locks the name of a collation or statistics object, and returns whether it is free. */
    public boolean tryReserveName(Namespace namespace, ObjectName name) {
        tryReserveName(name);
        Predicate<Catalog> isFree = catalog -> catalog.find(namespace, name).isEmpty();
        return isFree.test(statement.catalog(isFree));
    }

    private void reserveName(SchemaObject object) {
        if (object.kind() == ObjectKind.COLLATION || object.kind() == ObjectKind.STATISTICS) {
            if (!tryReserveName(object.namespace(), object.name())) {
                throw new TarnException(ErrorCode.DUPLICATE_OBJECT, object.describe() + " already exists");
            }
        } else if (object instanceof OperatorDef operator) {
            tryReserveName(operator.name());
            Predicate<Catalog> isFree = catalog -> OperatorDef.named(catalog, operator.name()).stream()
                    .noneMatch(other -> other.operandOids().equals(operator.operandOids()));
            if (!isFree.test(statement.catalog(isFree))) {
                throw new TarnException(
                        ErrorCode.DUPLICATE_FUNCTION,
                        "operator " + operator.name().name() + " already exists");
            }
        } else if (!(object instanceof RoutineDef routine)) {
            reserveName(object.name());
        } else if (lockSignature(routine) != null) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_FUNCTION,
                    "function \"" + routine.name().name() + "\" already exists with same argument types");
        }
    }

    /** Returns the newest catalog with the transaction's changes. Only the locked objects in it are stable. */
    public Catalog latestCatalog() {
        return statement.catalog();
    }

    /** Returns the newest catalog without this statement's changes, or null if the statement has read that catalog. */
    public @Nullable Catalog concurrentCatalog() {
        return statement.concurrentCatalog();
    }

    /**
     * Creates a view, sequence or type. Throws the errors of {@link #reserveName}.
     *
     * @param definition creates the object from its newly assigned ID
     */
    public <T extends SchemaObject> T createObject(LongFunction<T> definition) {
        T object = definition.apply(nextId());
        reserveName(object);
        putObject(object);
        return object;
    }

    /** Replaces or renames a view, sequence or type. The caller must have {@linkplain #lock locked} it. */
    public void replaceObject(SchemaObject object) {
        SchemaObject before = statement.catalog().object(object.id());
        if (before != null && !before.name().equals(object.name())) {
            statement.locks().lock(CatalogLocks.ofName(before.name()), LockMode.EXCLUSIVE);
            reserveName(object);
        }
        putObject(object);
    }

    /**
     * Locks the name of an extension, waiting for a transaction that creates or drops it. Returns whether it is free.
     */
    public boolean tryReserveExtension(String name) {
        statement.locks().lock(CatalogLocks.ofExtension(name), LockMode.EXCLUSIVE);
        return statement.catalog(candidate -> candidate.extension(name) == null).extension(name) == null;
    }

    /**
     * Creates, moves or updates an extension whose name or definition is locked, and reserves the names of its types.
     */
    public void putExtension(ExtensionDef extension) {
        String schema = extension.name().schema();
        if (!schema.equals(Catalog.PG_CATALOG)) {
            tryReserveName(extension.name()); // Locks the schema.
            for (String type : extension.types()) {
                ObjectName name = new ObjectName(schema, type);
                if (!tryReserveName(name)
                        && !(statement.catalog().object(name) instanceof ExtensionDef owner
                                && owner.id() == extension.id())) {
                    throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "type \"" + name + "\" already exists");
                }
            }
        }
        putObject(extension);
    }

    /** Replaces a locked sequence and makes {@code value} its next value. See {@link MigrationHooks#beforeMove}. */
    public void restartSequence(SequenceDef sequence, long value) {
        SequenceDef restarted = sequence.withCounter(freshId(), value);
        SequencePosition requested = new SequencePosition(value, false);
        SequencePosition position = transaction.migration().beforeMove(restarted, requested);
        replaceObject(restarted);
        if (!position.equals(requested)) {
            transaction.context().sequences.set(restarted, position, statement.cancellation());
        }
    }

    /** Replaces a locked sequence and copies its counter, so that a rollback also undoes the values drawn meanwhile. */
    public void continueSequence(SequenceDef sequence, SequencePosition position) {
        if (statement.defers(sequence.id())
                || transaction.context().sequences.isUsedByJob(sequence)
                || transaction.deferred().stages().stream().anyMatch(stage -> stage.sees(sequence.id()))) {
            replaceObject(sequence); // Others keep drawing values until the cut-over, which checks the bounds.
            WorkRecorder recorder = statement.recorder();
            if (recorder != null && !statement.defers(sequence.id())) {
                recorder.deferLock(sequence, LockMode.ACCESS_EXCLUSIVE);
            }
            return;
        }
        copyCounter(sequence, position);
    }

    /** Replaces a locked sequence, from which nothing else can draw, with one that has a new counter. */
    public SequenceDef copyCounter(SequenceDef sequence, SequencePosition position) {
        SequenceDef copy = sequence.withCounter(freshId(), position.value());
        replaceObject(copy);
        if (position.called()) {
            transaction.context().sequences.set(copy, position, statement.cancellation());
        }
        return (SequenceDef) statement.catalog().containerOf(ObjectAddress.of(copy));
    }

    /** See {@link MigrationHooks#tryFillFrom}. */
    public boolean tryFillFrom(SequenceDef sequence) {
        return transaction.migration().tryFillFrom(sequence);
    }

    /** Returns whether stages can do the work that a job cannot. */
    public boolean allowsStages() {
        return isOnline() && recorder().allowsStages();
    }

    /**
     * Locks the objects that may embed a domain or row type, and returns them. This excludes the tables' writers (S1).
     */
    public Set<SchemaObject> lockUsersOf(SchemaObject type) {
        Set<SchemaObject> users = new LinkedHashSet<>();
        lockUsersOf(type, users);
        return users;
    }

    private void lockUsersOf(SchemaObject type, Set<SchemaObject> users) {
        Catalog catalog = statement.catalog();
        for (SchemaObject user :
                type instanceof DomainDef ? catalog.usersOf(ObjectAddress.of(type)) : catalog.embeddersOf(type.id())) {
            boolean embeds = (user instanceof DomainDef domain ? List.of(domain.value()) : user.columns())
                    .stream().anyMatch(column -> column.containsType(type.id()));
            if ((embeds || type instanceof DomainDef) && users.add(user)) {
                lock(user);
                if (embeds) {
                    lockUsersOf(user, users);
                }
            }
        }
    }

    /** Locks the {@linkplain Catalog#embeddersOf embedders} of an object or schema whose name or labels will change. */
    public void lockEmbedders(long id) {
        lockEmbedders(id, user -> true);
    }

    private void lockEmbedders(long id, Predicate<SchemaObject> isAffected) {
        for (SchemaObject user : statement.catalog().embeddersOf(id)) {
            if (isAffected.test(user)) {
                lock(user);
                if (user instanceof TableDef table) {
                    JobConflicts.requireNoJob(statement.currentTable(table));
                } else if (user instanceof DomainDef) {
                    lockUsersOf(user);
                }
            }
        }
    }

    /** Applies a change to an object, and to the definitions that embed it as a type. */
    private void changeType(long id, CatalogChange change, UnaryOperator<SchemaObject> effect) {
        Catalog catalog = statement.catalog();
        SchemaObject before = catalog.object(id);
        Set<SchemaObject> users = Set.of();
        if (before instanceof DomainDef) {
            users = lockUsersOf(before);
        } else if (before != null && before.hasRowType()) {
            SchemaObject after = effect.apply(before);
            users = new RowTypeChange(this, before, after).prepare();
            lockEmbedders(
                    id,
                    user -> !user.resolve(catalog.within(after).within(user)).equals(user));
        }
        statement.changeCatalog(change);
        for (SchemaObject user : statement.catalog().embeddersOf(id)) {
            if (user instanceof TableDef table) {
                table.entries().forEach(IndexEntries::compile); // Otherwise the commit would, under its latch.
            }
        }
        for (SchemaObject user : users) {
            statement.catalog().containerOf(ObjectAddress.of(user)).columns().forEach(ColumnDef::checkTypeSize);
        }
    }

    private void putObject(SchemaObject object) {
        changeType(object.id(), new CatalogChange.PutObject(object), before -> object);
        if (object instanceof SequenceDef sequence) {
            transaction.context().sequences.register(sequence, transaction.startId());
        }
    }

    /**
     * Drops objects, which may depend on each other, together with their dependents.
     *
     * @throws TarnException DEPENDENT_OBJECTS if {@code cascade} is false and another object has a normal dependency
     */
    public DropSet drop(Collection<ObjectAddress> targets, boolean cascade) {
        return new DropEditor(statement, this).drop(targets, cascade);
    }

    /** Replaces the triggers of a table or view whose writers are excluded. */
    public void setTriggers(SchemaObject relation, List<TriggerDef> triggers) {
        setTriggers(relation, triggers, relation instanceof TableDef table ? table.disabledKeyIds() : List.of());
    }

    /** Replaces the triggers and the {@linkplain TableDef#disabledKeyIds disabled foreign keys}. */
    public void setTriggers(SchemaObject relation, List<TriggerDef> triggers, List<Long> disabledKeyIds) {
        statement.changeCatalog(new CatalogChange.SetTriggers(
                relation.id(),
                triggers.stream()
                        .sorted(Comparator.comparing(TriggerDef::name, SqlType.TEXT::compare))
                        .toList(),
                disabledKeyIds));
    }

    /** Replaces the row-level security settings of a table whose writers are excluded. */
    public void setRowSecurity(TableDef table, RowSecurity security) {
        statement.changeCatalog(new CatalogChange.SetRowSecurity(table.id(), security));
    }

    /**
     * Throws OBJECT_IN_USE if an enclosing statement or a cursor uses a table, or deferred triggers or checks are
     * pending for it.
     */
    public void requireNoPendingEvents(SchemaObject table) {
        statement.locks().requireUnused(table.id());
        new DeferredTriggers(statement).requireNone(table);
        if (table instanceof TableDef stored && ForeignKeyEnforcer.hasDeferredReferences(statement.changes(), stored)) {
            throw DeferredTriggers.pendingError(table);
        }
    }

    /** Evaluates expressions that an object's owner has written, without giving them the current user's privileges. */
    public void runAsOwner(SchemaObject object, Runnable action) {
        long owner = statement.catalog().ownerOf(object);
        transaction.evaluator().runAsOwner(owner, action);
    }

    /**
     * Locks a table or view to change only its triggers. An enclosing statement keeps the ones that it started with.
     */
    public void lockTriggers(SchemaObject relation, LockMode mode) {
        statement.locks().despiteOuterUse(() -> lock(relation, mode));
    }

    /** Records that the statement copies a definition, which a migration must not find changed when it uses it. */
    public void onCatalogRead() {
        transaction.opened().onCatalogRead();
    }

    /** Records that the statement would create a temporary object, which starts no migration. */
    public void onTemporaryObject() {
        statement.onTemporaryObject();
    }

    /** Runs the work of a DDL statement. See {@link MigrationHooks#runDdl}. */
    public void runDdl(Runnable ddl) {
        transaction.migration().runDdl(statement, ddl);
    }

    /** Sets a comment, or removes it if the text is null. */
    public void setComment(ObjectAddress address, @Nullable String text) {
        statement.changeCatalog(new CatalogChange.SetComment(address, text));
    }

    /** Locks an object to alter or drop it, blocking the writers of a table and the users of a sequence. */
    public void lock(SchemaObject object) {
        lock(object, LockMode.ACCESS_EXCLUSIVE);
    }

    /**
     * Locks an object. If it has been changed or dropped since the caller looked it up, a READ COMMITTED statement
     * restarts and any other fails with SCHEMA_CHANGED.
     *
     * @param mode ACCESS_SHARE to add a dependency on the object, or SHARE_UPDATE_EXCLUSIVE for a change that does not
     *     affect writers, such as a comment
     */
    public void lock(SchemaObject object, LockMode mode) {
        if (mode == LockMode.ACCESS_SHARE) {
            statement.locks().lockDependents(object.id(), LockMode.SHARE);
        } else if (object.name().isTemporary()) {
            statement.onTemporaryObject();
        }
        statement.locks().lock(LockKey.table(object.id()), mode);
        if (object instanceof TableDef table) {
            statement.requireUnaltered(table);
            if (mode == LockMode.ACCESS_EXCLUSIVE && !statement.defers(table.id())) {
                statement.includeNewestRows(table);
            }
        } else if (!object.equals(statement.catalog().object(object.id()))) {
            throw statement.concurrentAlteration(object);
        }
        transaction.views().advanceReadVersion(statement.tip());
    }

    /**
     * Alters a table, blocking writers, and returns its new definition.
     *
     * @throws TarnException DEPENDENT_OBJECTS, NOT_NULL_VIOLATION, UNIQUE_VIOLATION, DUPLICATE_TABLE,
     *     INVALID_TABLE_DEFINITION, LIMIT_EXCEEDED, a conversion error, or OBJECT_IN_USE if a rewrite conflicts with an
     *     online build
     */
    public TableDef alterTable(TableDef table, TableAlteration alteration) {
        return new TableEditor(statement, this).alter(table, alteration);
    }

    /** Sets the listed table options, blocking writers. A null value resets an option. */
    public void setTableOptions(TableDef table, Map<TableOption, @Nullable String> updates) {
        lock(table);
        TableDef before = statement.currentTable(table);
        SortedMap<String, String> options = new TreeMap<>(before.options());
        updates.forEach((option, value) -> {
            if (value == null) {
                options.remove(option.name());
            } else {
                options.put(option.name(), option.validate(value));
            }
        });
        statement.changeCatalog(new CatalogChange.SetTableOptions(
                table.id(), transaction.context().stores.withDefaultEngine(options)));
        if (statement.currentTable(table).engine() == TableEngine.MEMORY) {
            requireFitsInMemory(table);
        } else if (KeyLengths.needCheck(statement.currentTable(table), before)) {
            new TableEditor(statement, this).checkKeyLengths(statement.currentTable(table));
        }
    }

    /** Throws OUT_OF_MEMORY if the table's runs, which are loaded after the commit, exceed the memory limit. */
    private void requireFitsInMemory(TableDef table) {
        DatabaseVersion tip = statement.tip();
        SortedStore written = statement.changes().writeSet().changesOf(table.id());
        transaction.reserveMemory(StoreStatus.of(written).loadedBytes()
                - written.heapBytes()
                + NamedStore.of(tip, tip.catalog().table(table.id())).stream()
                        .filter(named -> named.store().hasRuns())
                        .mapToLong(named -> StoreStatus.of(named.store()).loadedBytes())
                        .sum());
    }

    /**
     * Removes all rows of tables in constant time. As in PostgreSQL, this includes rows that the read snapshot does not
     * show. Referential actions do not run.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if another table references one of the tables
     */
    public void truncate(List<TableDef> tables) {
        tables.forEach(this::lockToTruncate);
        tables.forEach(this::lockToScan);
        transaction.views().beforeRowChange();
        for (TableDef table : tables) {
            requireNoPendingEvents(table);
            statement.requireUnaltered(table);
            for (ForeignKeyReference reference : statement.catalog().referencesToRowsOf(table)) {
                if (tables.stream()
                        .noneMatch(listed -> listed.id() == reference.table().id())) {
                    throw referencedError(table, reference);
                }
            }
            if (statement.writes().published(table) != null) {
                statement.writes().record(Operation.truncation(table.id()));
            }
            if (table.isPartitioned()) {
                continue;
            }
            if (statement.tip().catalog().isParentInRestorePoint(table.id())) {
                transaction.changedKeys().onParentsReplaced(statement.tip(), table, -1);
            }
            if (statement.defers(table.id())) {
                recorder().addTruncation(table);
            } else {
                statement.writes().setWriteSet(statement.changes().writeSet().truncate(table.id()));
                forgetKeys(table);
            }
        }
        transaction.views().advanceReadVersion(statement.tip());
    }

    /** Makes a statement that would leave its locks to the cut-over run in its blocking form. */
    public void requireLocks(String reason) {
        if (statement.recorder() != null) {
            recorder().requireBlocking(reason);
        }
    }

    /** Blocks the writers of a table, and any change to the foreign keys that reference it. */
    public void lockToTruncate(TableDef table) {
        HiddenSchema.requireOutside(table);
        if (table.name().isTemporary()) {
            statement.onTemporaryObject();
        } else {
            transaction.migration().beforeLock(table.id(), statement.cancellation());
        }
        lockAltered(table);
    }

    /** Tells the cursors of other transactions that a table's keys no longer identify the rows that they have read. */
    void forgetKeys(TableDef table) {
        transaction.keyMoves().add(Map.of(LockKey.table(table.id()), KeyMoves.DELETED));
    }

    private static TarnException referencedError(TableDef table, ForeignKeyReference reference) {
        return new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot truncate a table referenced in a foreign key constraint")
                .withDetail("Table \"" + reference.table().name() + "\" references \"" + table.name()
                        + "\" through constraint \"" + reference.key().name() + "\".")
                .withHint("Truncate both tables in one statement, or use TRUNCATE ... CASCADE.");
    }

    /**
     * Announces a pass over all rows of a locked table, and returns whether it is left to a job.
     *
     * @throws TarnException OBJECT_IN_USE if another transaction's job is changing the table
     */
    boolean defers(TableDef table, DdlPlan.Work.Kind kind, String name) {
        JobConflicts.requireNoJob(statement.currentTable(table));
        transaction.migration().beforeScan(table);
        WorkRecorder recorder = statement.recorder();
        return recorder != null && recorder.defer(table, kind, name);
    }

    /** Returns whether the validated checks of a locked table hold for all rows that the transaction can see. */
    boolean trustsChecks(TableDef table) {
        return statement.recorder() == null && !statement.isStale(table, statement.tip());
    }

    /** Returns the recorder of a statement for which {@link #defers} has returned true. */
    WorkRecorder recorder() {
        return Objects.requireNonNull(statement.recorder());
    }

    /** Blocks writers and waits for prepared commits, so that validation sees no row that might still roll back. */
    void lockToScan(TableDef table) {
        statement.locks().lock(LockKey.table(table.id()), LockMode.SHARE_ROW_EXCLUSIVE);
        DatabaseVersion tip = statement.tip();
        if (tip.table(table.id()) != null) {
            statement.waits().awaitDecided(tip);
        }
        for (TableDef partition : statement.catalog().partitionsOf(table)) {
            lockToScan(partition);
        }
    }

    /** Blocks writers and foreign key checks. Unlike {@link #lock}, it accepts an object that has been altered. */
    void lockAltered(SchemaObject object) {
        lockAltered(object.id());
    }

    void lockAltered(long objectId) {
        statement.locks().lock(LockKey.table(objectId), LockMode.ACCESS_EXCLUSIVE);
        transaction.views().advanceReadVersion(statement.tip());
    }

    void changeTable(long tableId, TableChange change) {
        changeType(tableId, new CatalogChange.AlterTable(tableId, change), before -> change.applyTo((TableDef) before));
    }

    private static void requireSchema(Catalog catalog, String name) {
        if (!catalog.hasSchema(name)) {
            throw new TarnException(ErrorCode.UNDEFINED_SCHEMA, "schema \"" + name + "\" does not exist")
                    .withHint("Available schemas: " + String.join(", ", catalog.schemas()) + ".");
        }
    }
}
