package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;

/**
 * A table definition: columns, keys, indexes and constraints. Immutable, so callers can detect changes by comparing
 * references.
 */
@Stored(1)
@StoredAs(StoredTable.class)
public final class TableDef implements SchemaObject {
    private final long id;
    private final ObjectName name;
    private final List<ColumnDef> columns;
    private final List<Integer> primaryKey;
    private final String primaryKeyName;
    final List<Integer> keyIncluded;
    final long lastIndexBeforeKey;
    private final List<IndexDef> indexes;
    private final SortedMap<String, String> options;

    /** The cached result of {@link #engine()}. A race only repeats the work. */
    private @Nullable TableEngine engine;

    private final List<CheckDef> checks;
    private final List<CheckDef> rowChecks;
    private final List<ColumnDef> declaredColumns;
    private final List<ForeignKeyDef> foreignKeys;
    private final List<TriggerDef> triggers;
    private final List<Long> disabledKeyIds;
    private final @Nullable RowSecurity rowSecurity;
    private final List<IndexEntries> deferrableKeys;
    private final List<IndexEntries> filledIndexes;
    private final boolean hasComputedUniqueIndex;
    private final boolean hasInvertedIndex;
    private final List<Integer> droppedColumnNumbers;

    /** The numbers that new columns have taken from dropped ones, once for each time. */
    final List<Integer> reusedColumnNumbers;

    private final TableJobs jobs;
    final @Nullable Materialization materialization;
    private final @Nullable String icuLocale;
    private final @Nullable PartitionKey partitionKey;
    private final @Nullable PartitionBound partitionBound;

    /** The result of {@link Catalog#partitions}, once computed. The key's revision ties it to this definition. */
    volatile @Nullable Partitions partitions;
    /** The result of {@link #primaryKeyIndex()}, once computed. */
    private volatile @Nullable IndexDef primaryKeyIndex;

    private final Map<Object, Object> derived = new ConcurrentHashMap<>(4);

    private final RowSchemas schemas;
    private final KeyCodec keyCodec;
    private final List<IndexEntries> entries;

    /**
     * The properties that make a table a materialized view.
     *
     * @param populated false after {@code WITH NO DATA}
     */
    public record Materialization(
            @Stored(1) StoredSql query, @Stored(2) boolean populated) {}

    TableDef(TableBuilder builder) {
        this.id = builder.id;
        this.name = builder.name;
        this.columns = List.copyOf(builder.columns);
        this.primaryKey = List.copyOf(builder.primaryKey);
        this.primaryKeyName = builder.primaryKeyName;
        this.keyIncluded = primaryKey.isEmpty() ? List.of() : List.copyOf(builder.keyIncluded);
        this.lastIndexBeforeKey = builder.lastIndexBeforeKey;
        this.indexes = List.copyOf(builder.indexes);
        this.options = builder.options.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(builder.options));
        this.checks = List.copyOf(builder.checks);
        this.rowChecks = without(checks, CheckDef::isEnforcedByColumn);
        this.foreignKeys = List.copyOf(builder.foreignKeys);
        this.triggers = List.copyOf(builder.triggers);
        this.disabledKeyIds = List.copyOf(builder.disabledKeyIds);
        this.rowSecurity = builder.rowSecurity;
        this.droppedColumnNumbers = List.copyOf(builder.droppedColumnNumbers);
        this.reusedColumnNumbers = List.copyOf(builder.reusedColumnNumbers);
        this.declaredColumns = rowChecks.isEmpty() ? columns : List.copyOf(requireValues(rowChecks));
        this.schemas = builder.schemas != null ? builder.schemas : RowSchemas.initial(columnTypes());
        this.keyCodec = primaryKey.isEmpty() ? KeyCodec.ROW_ID : primaryKeyCodec();
        this.jobs = new TableJobs(this, builder);
        this.materialization = builder.materialization;
        this.icuLocale = builder.icuLocale;
        this.partitionKey = builder.partitionKey;
        this.partitionBound = builder.partitionBound;
        List<IndexEntries> mappings = new ArrayList<>();
        boolean computedUnique = false;
        for (IndexDef index : indexes) {
            mappings.add(new IndexEntries(this, index));
            computedUnique |= index.unique() && index.shape().isComputed();
        }
        for (JobDef job : jobs) {
            job.tasks().forEach(task -> mappings.add(new TaskEntries(this, job, task)));
        }
        this.entries = List.copyOf(mappings);
        this.deferrableKeys = without(
                entries,
                index -> !(index.index().unique() && index.index().deferral().isDeferrable()));
        this.filledIndexes = without(entries, index -> index.fillId() == 0);
        this.hasComputedUniqueIndex = computedUnique;
        this.hasInvertedIndex = entries.stream().anyMatch(IndexEntries::isInverted);
    }

    /**
     * Returns the result of a function of this definition, which is kept for as long as the definition. Concurrent
     * callers may each compute it.
     *
     * @param key a constant that identifies the result
     */
    @SuppressWarnings("unchecked") // Each key belongs to one function.
    public <T> T derive(Object key, Function<TableDef, T> function) {
        Object result = derived.get(key);
        if (result == null) {
            result = function.apply(this);
            derived.put(key, result);
        }
        return (T) result;
    }

    public List<SqlType> columnTypes() {
        List<SqlType> types = new ArrayList<>();
        for (ColumnDef column : columns) {
            types.add(column.type());
        }
        return List.copyOf(types);
    }

    public boolean hasComputedUniqueIndex() {
        return hasComputedUniqueIndex;
    }

    public static TableBuilder builder(long id, ObjectName name) {
        return new TableBuilder(id, name);
    }

    public TableBuilder toBuilder() {
        return new TableBuilder(id, name)
                .columns(columns)
                .primaryKey(primaryKey, primaryKeyName)
                .indexes(indexes)
                .options(options)
                .checks(checks)
                .foreignKeys(foreignKeys)
                .triggers(triggers, disabledKeyIds)
                .rowSecurity(rowSecurity)
                .droppedColumnNumbers(droppedColumnNumbers)
                .reusedColumnNumbers(reusedColumnNumbers)
                .lastIndexBeforeKey(lastIndexBeforeKey)
                .keyIncluded(keyIncluded)
                .jobs(jobs.jobs, jobs.completedId())
                .statementJob(jobs.statement(), jobs.completedStatementId())
                .materialization(materialization)
                .icuLocale(icuLocale)
                .partitionKey(partitionKey)
                .partitionBound(partitionBound)
                .schemas(schemas);
    }

    /** Returns a table with another ID that stores rows like this one, but has no indexes, constraints or triggers. */
    public TableDef rowsOnly(long newId) {
        return new TableBuilder(newId, name)
                .columns(columns)
                .primaryKey(primaryKey, primaryKeyName)
                .options(options)
                .droppedColumnNumbers(droppedColumnNumbers)
                .reusedColumnNumbers(reusedColumnNumbers)
                .schemas(schemas)
                .build();
    }

    private KeyCodec primaryKeyCodec() {
        List<KeyPart> parts = new ArrayList<>(primaryKey.size());
        for (int ordinal : primaryKey) {
            parts.add(new KeyPart(columns.get(ordinal).type(), false, false, false));
        }
        return KeyCodec.of(parts, primaryKey);
    }

    @Override
    public ObjectKind kind() {
        return materialization == null ? ObjectKind.TABLE : ObjectKind.MATERIALIZED_VIEW;
    }

    @Override
    public @Nullable StoredSql query() {
        return materialization == null ? null : materialization.query;
    }

    /** Returns the row-level security settings, or null if they have never been changed. See {@link RowSecurity#of}. */
    public @Nullable RowSecurity rowSecurity() {
        return rowSecurity;
    }

    /** Returns false for a materialized view that cannot be read until it is refreshed. */
    public boolean isPopulated() {
        return materialization == null || materialization.populated;
    }

    /** Returns whether the table stores no rows itself, but divides them among partitions. */
    public boolean isPartitioned() {
        return partitionKey != null;
    }

    /** Returns whether the table is partitioned or a partition. */
    public boolean isInPartitionTree() {
        return partitionKey != null || partitionBound != null;
    }

    public @Nullable PartitionKey partitionKey() {
        return partitionKey;
    }

    /** Returns null unless the table is a partition. */
    public @Nullable PartitionBound partitionBound() {
        return partitionBound;
    }

    /** See {@link RowSchemas#heapBytes}. */
    public long columnHeapBytes() {
        return schemas.heapBytes();
    }

    /** Returns the ID of this partition's copy of a part of its parent, or {@link PartitionBound#NO_PART}. */
    public long inheritedPart(long parentPartId) {
        long id = partitionBound == null ? PartitionBound.NO_PART : partitionBound.partOf(parentPartId);
        return id == PartitionBound.NO_PART || addressOfPart(id) == null ? PartitionBound.NO_PART : id;
    }

    /** Returns the ID of the parent's part from which a part is inherited, or null. */
    public @Nullable Long parentPart(long partId) {
        return partitionBound == null ? null : partitionBound.inherited().get(partId);
    }

    /** Returns the address of an index, a trigger, a check or a foreign key, or null if it does not exist. */
    public @Nullable ObjectAddress addressOfPart(long partId) {
        if (partId == ForeignKeyDef.PRIMARY_KEY ? hasPrimaryKey() : index(partId) != null) {
            return ObjectAddress.of(ObjectKind.INDEX, id, partId);
        }
        if (trigger(partId) != null) {
            return ObjectAddress.of(ObjectKind.TRIGGER, id, partId);
        }
        boolean isConstraint = foreignKey(partId) != null || checks.stream().anyMatch(check -> check.id() == partId);
        return isConstraint ? ObjectAddress.of(ObjectKind.CONSTRAINT, id, partId) : null;
    }

    /** Returns the ordinal of the column that corresponds to a column of another table in the same partition tree. */
    public int ordinalOf(TableDef other, int ordinal) {
        String column = other.columns.get(ordinal).name();
        return ordinal < columns.size() && columns.get(ordinal).name().equals(column) ? ordinal : ordinalOf(column);
    }

    /** Translates an address in the stored SQL of another table in the same partition tree. */
    public ObjectAddress addressOf(TableDef other, ObjectAddress used) {
        return used.kind() == ObjectKind.COLUMN && (used.id() == 0 || used.id() == other.id)
                ? ObjectAddress.of(
                        ObjectKind.COLUMN,
                        used.id() == 0 ? 0 : id,
                        columnNumber(ordinalOf(other, other.ordinalOfNumber(used.part()))))
                : used;
    }

    @Override
    public TableDef withName(ObjectName newName) {
        return toBuilder().name(newName).build();
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public ObjectName name() {
        return name;
    }

    @Override
    public List<ColumnDef> columns() {
        return columns;
    }

    /** Returns the primary key's column ordinals in key order, or an empty list if rows have a hidden row ID. */
    public List<Integer> primaryKey() {
        return primaryKey;
    }

    public boolean hasPrimaryKey() {
        return !primaryKey.isEmpty();
    }

    public String primaryKeyName() {
        return primaryKeyName;
    }

    /** Returns the indexes in creation order, including those that are being built. */
    public List<IndexDef> indexes() {
        return indexes;
    }

    /** Returns the {@link #indexes} followed by the hidden indexes of the {@link #jobs}. */
    public List<IndexDef> storedIndexes() {
        return jobs.isEmpty()
                ? indexes
                : entries.stream().map(IndexEntries::index).toList();
    }

    public TableJobs jobs() {
        return jobs;
    }

    /** Returns the indexes and tasks that have an {@link IndexFill}, which every written row needs. */
    public List<IndexEntries> filledIndexes() {
        return filledIndexes;
    }

    public boolean hasIndexFill(long fillId) {
        return filledIndexes.stream().anyMatch(index -> index.fillId() == fillId);
    }

    /** Returns a row whose only fills are those among {@code fills} that an index uses. */
    public byte[] withIndexFills(byte[] row, Map<Long, byte[]> fills) {
        Map<Long, byte[]> used = new LinkedHashMap<>(fills);
        used.keySet().removeIf(fillId -> !hasIndexFill(fillId));
        return layout().withFills(row, used);
    }

    /** Returns the explicitly set options, keyed by {@link TableOption} name. */
    public SortedMap<String, String> options() {
        return options;
    }

    public @Nullable String option(TableOption option) {
        return options.get(option.name());
    }

    /** Returns the engine that the table uses in a database with a run directory. */
    public TableEngine engine() {
        TableEngine known = engine;
        if (known == null) {
            known = Objects.requireNonNullElse(TableEngine.find(option(TableOption.ENGINE)), TableEngine.LSM);
            engine = known;
        }
        return known;
    }

    public boolean isUnlogged() {
        return option(TableOption.UNLOGGED) != null;
    }

    /** Returns PostgreSQL's storage parameters as {@code name=value}, in the order in which they were set. */
    public List<String> parameters() {
        String text = option(TableOption.PARAMETERS);
        return text == null ? List.of() : List.of(text.split(",", -1));
    }

    public TableDef withOptions(SortedMap<String, String> changed) {
        return toBuilder().options(changed).build();
    }

    /** Returns whether an index needs the value of a column. */
    public boolean isIndexed(int ordinal) {
        return primaryKey().contains(ordinal) || entries.stream().anyMatch(index -> index.reads(ordinal));
    }

    /** Returns those of the {@link #checks} that the nullability of the columns does not enforce. */
    public List<CheckDef> rowChecks() {
        return rowChecks;
    }

    /** Returns the CHECK and NOT NULL constraints in creation order. */
    public List<CheckDef> checks() {
        return checks;
    }

    /** Returns the NOT NULL constraint of a column, or null. */
    public @Nullable CheckDef notNullConstraint(int ordinal) {
        for (CheckDef check : checks) {
            if (check.notNull() && check.column(this) == ordinal) {
                return check;
            }
        }
        return null;
    }

    /** Returns the columns with the nullability that applies to new rows. */
    @Override
    public List<ColumnDef> declaredColumns() {
        return declaredColumns;
    }

    private List<ColumnDef> requireValues(List<CheckDef> constraints) {
        List<ColumnDef> changed = new ArrayList<>(columns);
        for (CheckDef check : constraints) {
            if (check.notNull()) {
                int ordinal = check.column(this);
                changed.set(ordinal, columns.get(ordinal).withNullable(false));
            }
        }
        return changed;
    }

    /** Returns the foreign key, index or trigger with an ID, or null. */
    public Deferral.@Nullable Constraint deferralOf(long id) {
        return foreignKey(id) != null ? foreignKey(id) : index(id) != null ? index(id) : trigger(id);
    }

    /** Returns a copy with only some of the CHECK constraints, for checking rows against them. */
    public TableDef retainChecks(Predicate<CheckDef> retained) {
        return toBuilder().checks(without(checks, retained.negate())).build();
    }

    /** Returns the foreign keys that this table declares, in creation order. */
    public List<ForeignKeyDef> foreignKeys() {
        return foreignKeys;
    }

    @Override
    public List<TriggerDef> triggers() {
        return triggers;
    }

    /** Returns the foreign keys, from or to this table, that DISABLE TRIGGER ALL has turned off for its changes. */
    public List<Long> disabledKeyIds() {
        return disabledKeyIds;
    }

    /** Returns those of the {@link #entries()} that are unique and deferrable. */
    public List<IndexEntries> deferrableKeys() {
        return deferrableKeys;
    }

    /** Returns the {@link #primaryKeyIndex()}, the index of a deferrable primary key, or null. */
    public @Nullable IndexDef declaredPrimaryKey() {
        return hasPrimaryKey()
                ? primaryKeyIndex()
                : indexes.stream()
                        .filter(index -> index.shape().primary())
                        .findFirst()
                        .orElse(null);
    }

    public @Nullable ForeignKeyDef foreignKey(long keyId) {
        for (ForeignKeyDef key : foreignKeys) {
            if (key.id() == keyId) {
                return key;
            }
        }
        return null;
    }

    /**
     * Returns the stable ID of a column. The ID survives renames and ordinal changes and is never reused within the
     * table. An incompatible type change assigns a new ID.
     */
    public int columnId(int ordinal) {
        return schemas.columns().get(ordinal).id();
    }

    /** Returns the ordinal of the column with an {@linkplain #columnId ID}, or -1. */
    public int ordinalOfId(int columnId) {
        int ordinal = columns.size() - 1;
        while (ordinal >= 0 && columnId(ordinal) != columnId) {
            ordinal--;
        }
        return ordinal;
    }

    /** Returns a copy of {@link DatabaseProperty#ICU_LOCALE}, for compiling expressions without a catalog. */
    public @Nullable String icuLocale() {
        return icuLocale;
    }

    /** Returns the column whose order a key part has, or {@link IndexColumn#EXPRESSION}. */
    public int orderedColumn(IndexColumn part) {
        return part.collation() == null && part.operatorClass() == null
                ? part.ordinal()
                : part.orderedColumn(ordinal -> columns.get(ordinal).type());
    }

    /** Returns whether a column is part of the primary key, of a foreign key or of the key of a unique index. */
    public boolean isKeyColumn(int ordinal) {
        return primaryKey.contains(ordinal)
                || foreignKeys.stream().anyMatch(key -> key.columns().contains(ordinal))
                || indexes.stream()
                        .filter(IndexDef::unique)
                        .flatMap(index -> index.columns().stream())
                        .anyMatch(column -> column.ordinal() == ordinal);
    }

    /** Returns the highest column ID ever assigned in this table, or -1 if there is none. */
    public int lastColumnId() {
        return schemas.lastColumnId();
    }

    /** Returns the column's value in rows written before it was added, in internal form, or null for NULL. */
    public @Nullable Object missingValue(int ordinal) {
        return schemas.columns().get(ordinal).missingValue();
    }

    /** Returns the row layout. The instance changes only when the row schema changes. */
    public RowLayout layout() {
        return schemas.layout();
    }

    @Override
    public List<Integer> droppedColumnNumbers() {
        return droppedColumnNumbers;
    }

    /** Returns how many columns have taken a {@linkplain #columnNumber number} from a dropped one. */
    public int reusesOfNumber(int number) {
        return Collections.frequency(reusedColumnNumbers, number);
    }

    /**
     * Returns the ordinal that a column of another version of this table has in this one, or -1. Comparing numbers is
     * not enough, because a new column can take that of a dropped one.
     */
    public int ordinalOfSameColumn(TableDef other, int ordinal) {
        int number = other.columnNumber(ordinal);
        return reusesOfNumber(number) == other.reusesOfNumber(number) ? ordinalOfNumber(number) : -1;
    }

    RowSchemas schemas() {
        return schemas;
    }

    /** Returns the codec for row keys. */
    public KeyCodec keyCodec() {
        return keyCodec;
    }

    public boolean hasInvertedIndex() {
        return hasInvertedIndex;
    }

    /** Returns the row-to-entry mapping of each index, in the order of {@link #storedIndexes()}. */
    public List<IndexEntries> entries() {
        return entries;
    }

    /**
     * Returns the row-to-entry mapping of an index.
     *
     * @throws IllegalArgumentException if the index does not belong to this table
     */
    public IndexEntries entries(IndexDef index) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).index().id() == index.id()) {
                return entries.get(i);
            }
        }
        throw new IllegalArgumentException(index.name() + " is not an index of " + name);
    }

    /** Returns the entries that a new index would have. */
    public IndexEntries entries(IndexShape shape) {
        return new IndexEntries(this, new IndexDef(IndexDef.NO_INDEX, "", id, shape, false, IndexState.BUILDING));
    }

    public KeyCodec indexCodec(IndexDef index) {
        return entries(index).codec();
    }

    /** Returns the unique indexes that a foreign key to these columns can reference, if they are active. */
    public List<IndexDef> uniqueIndexesOn(List<Integer> ordinals) {
        return without(
                indexes,
                index -> !index.shape().isKey()
                        || index.shape().predicate() != null
                        || index.columns().size() != ordinals.size()
                        || !ordinals.contains(index.columns().get(0).ordinal())
                        || !index.columns().stream()
                                .map(part -> part.collation() == null
                                                || part.isExpression()
                                                || part.collation()
                                                        .hasEqualityOf(Collation.of(columns.get(part.ordinal())
                                                                .type()))
                                        ? part.ordinal()
                                        : IndexColumn.EXPRESSION)
                                .collect(Collectors.toSet())
                                .equals(Set.copyOf(ordinals)));
    }

    /** Returns the active unique indexes that are older than the primary key and have its columns. */
    public List<IndexDef> indexesBeforeKey() {
        return lastIndexBeforeKey == 0
                ? List.of()
                : without(
                        uniqueIndexesOn(primaryKey),
                        index -> !index.isActive() || !index.isImmediateKey() || index.id() > lastIndexBeforeKey);
    }

    /** Returns the primary key in the form of an index, whose ID is {@link ForeignKeyDef#PRIMARY_KEY}. */
    public IndexDef primaryKeyIndex() {
        IndexDef index = primaryKeyIndex;
        if (index == null) {
            List<IndexColumn> key = new ArrayList<>(primaryKey.size());
            for (int ordinal : primaryKey) {
                key.add(new IndexColumn(ordinal, false, false));
            }
            index = new IndexDef(ForeignKeyDef.PRIMARY_KEY, primaryKeyName, id, key, true, true, IndexState.ACTIVE);
            index = keyIncluded.isEmpty()
                    ? index
                    : index.withShape(index.shape().withIncluded(keyIncluded));
            primaryKeyIndex = index;
        }
        return index;
    }

    /** Returns the ordinals of the columns of this table that a foreign key references. */
    public List<Integer> referencedColumns(ForeignKeyDef key) {
        IndexDef index = index(key.referencedIndexId());
        return index == null
                ? primaryKey
                : index.columns().stream().map(IndexColumn::ordinal).toList();
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        if (rowSecurity != null) {
            rowSecurity.outline(outline, ObjectAddress.of(this));
        }
        if (materialization != null) {
            outline.depend(ObjectAddress.of(this), Dependency.Type.NORMAL, materialization.query.uses());
        }
        if (partitionKey != null) {
            outline.depend(ObjectAddress.of(this), Dependency.Type.NORMAL, columnAddresses(partitionKey.inputs(this)));
            outline.depend(
                    ObjectAddress.of(this),
                    Dependency.Type.NORMAL,
                    outline.select(partitionKey.shape().uses(), false));
        }
        if (partitionBound != null) {
            outline.addPartition(this, partitionBound);
        }
        if (hasPrimaryKey()) {
            outline.addIndex(primaryKeyIndex());
        }
        for (IndexDef index : indexes) {
            if (!index.isReplacement()) {
                outline.addIndex(index);
            }
        }
        for (CheckDef check : checks) {
            outline.addCheck(check);
        }
        for (ForeignKeyDef key : foreignKeys) {
            ObjectAddress address = outline.add(ObjectKind.CONSTRAINT, key.id(), key.name(), Namespace.CONSTRAINT);
            outline.depend(address, Dependency.Type.AUTOMATIC, columnAddresses(key.columns()));
            if ((key.referencedTableId() == id ? this : others.object(key.referencedTableId()))
                    instanceof TableDef parent) {
                outline.depend(address, Dependency.Type.NORMAL, parent.columnAddresses(parent.referencedColumns(key)));
                outline.depend(
                        address,
                        Dependency.Type.NORMAL,
                        List.of(ObjectAddress.of(ObjectKind.INDEX, parent.id, key.referencedIndexId())));
            }
            IndexDef supporting = index(key.supportingIndexId());
            if (supporting != null && supporting.isOwnedByForeignKey()) {
                outline.depend(ObjectAddress.index(supporting), Dependency.Type.INTERNAL, List.of(address));
            }
        }
    }

    @Override
    public long highestId() {
        StatementJobDef statementJob = jobs.statement();
        long highest = Math.max(id, statementJob == null ? jobs.completedStatementId() : statementJob.id());
        for (IndexDef index : indexes) {
            highest = Math.max(highest, index.id());
        }
        for (IndexEntries index : filledIndexes) {
            highest = Math.max(highest, index.fillId());
        }
        for (CheckDef check : checks) {
            highest = Math.max(highest, check.id());
        }
        for (JobDef job : jobs) {
            highest = Math.max(highest, job.id());
        }
        for (TriggerDef trigger : triggers) {
            highest = Math.max(highest, trigger.id());
        }
        if (rowSecurity != null) {
            highest = rowSecurity.policies().stream().map(PolicyDef::id).reduce(highest, Math::max);
        }
        for (ForeignKeyDef key : foreignKeys) {
            highest = Math.max(highest, key.id());
        }
        return highest;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The versions of a user-defined type are equal.
    public TableDef withTypes(UnaryOperator<ColumnDef> replacement) {
        List<ColumnDef> changed = ColumnDef.withTypes(columns, replacement);
        TableDef table = this;
        for (IndexDef index : indexes) {
            IndexFill fill = index.shape().fill();
            IndexFill current = fill == null ? null : fill.withTypes(replacement);
            table = current == fill
                    ? table
                    : table.withIndex(index.withShape(index.shape().withFill(current)));
        }
        return changed == null
                ? table
                : table.toBuilder()
                        .columns(changed)
                        .schemas(schemas.withNewerTypes(type -> replacement
                                .apply(new ColumnDef("", type, true, null))
                                .type()))
                        .build();
    }

    @Override // hasSameEmbeddings must compare every part that this method or withTypes reads.
    @SuppressWarnings("ReferenceEquality") // An unchanged list is not copied.
    public TableDef resolve(NameSource names) {
        List<ColumnDef> newColumns = columns;
        for (int i = 0; i < columns.size(); i++) {
            newColumns = replace(newColumns, i, columns.get(i).resolve(names));
        }
        List<CheckDef> newChecks = checks;
        for (int i = 0; i < checks.size(); i++) {
            newChecks = replace(newChecks, i, checks.get(i).resolve(names));
        }
        List<TriggerDef> newTriggers = triggers;
        for (int i = 0; i < triggers.size(); i++) {
            newTriggers = replace(newTriggers, i, triggers.get(i).resolve(names));
        }
        List<IndexDef> newIndexes = indexes;
        for (int i = 0; i < indexes.size(); i++) {
            IndexDef index = indexes.get(i);
            if (index.shape().hasNames()) {
                newIndexes =
                        replace(newIndexes, i, index.withShape(index.shape().resolve(names)));
            }
        }
        PartitionKey newKey = partitionKey == null
                ? null
                : partitionKey.withShape(partitionKey.shape().resolve(names));
        return newKey == partitionKey
                        && newColumns == columns
                        && newChecks == checks
                        && newTriggers == triggers
                        && newIndexes == indexes
                ? this
                : toBuilder()
                        .columns(newColumns)
                        .checks(newChecks)
                        .triggers(newTriggers, disabledKeyIds)
                        .indexes(newIndexes)
                        .partitionKey(newKey)
                        .build();
    }

    /**
     * Returns true only if {@link #resolve} and {@link #withTypes} find the same names and types as in an earlier
     * version. That holds if, for example, the table has only gained indexes on plain columns or foreign keys.
     */
    @SuppressWarnings("ReferenceEquality") // Equal definitions may hold different versions of a type.
    boolean hasSameEmbeddings(TableDef earlier) {
        boolean same = name == earlier.name
                && columns == earlier.columns
                && droppedColumnNumbers == earlier.droppedColumnNumbers
                && primaryKeyName.equals(earlier.primaryKeyName)
                && checks == earlier.checks
                && triggers == earlier.triggers
                && partitionKey == earlier.partitionKey
                && jobs.jobs == earlier.jobs.jobs
                && filledIndexes.isEmpty()
                && indexes.size() >= earlier.indexes.size();
        for (int i = 0; same && i < indexes.size(); i++) {
            same = i < earlier.indexes.size()
                    ? indexes.get(i) == earlier.indexes.get(i)
                    : !indexes.get(i).shape().hasNames();
        }
        return same;
    }

    /** Returns a copy of a list with an element replaced, or the same list if the element is equal. */
    private static <T> List<T> replace(List<T> list, int index, T element) {
        if (Objects.equals(list.get(index), element)) {
            return list;
        }
        List<T> changed = new ArrayList<>(list);
        changed.set(index, element);
        return changed;
    }

    /** Returns whether a constraint of any kind has the name. */
    public boolean hasConstraint(String constraint) {
        boolean found = hasPrimaryKey() && primaryKeyName.equals(constraint);
        for (IndexDef index : indexes) {
            found |= index.isUniqueConstraint() && index.name().equals(constraint);
        }
        for (CheckDef check : checks) {
            found |= check.name().equals(constraint);
        }
        for (ForeignKeyDef key : foreignKeys) {
            found |= key.name().equals(constraint);
        }
        for (TriggerDef trigger : triggers) {
            found |= constraint.equals(trigger.constraintName());
        }
        return found;
    }

    /** Returns one of the {@link #storedIndexes}, or null. */
    public @Nullable IndexDef index(long indexId) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).index().id() == indexId) {
                return entries.get(i).index();
            }
        }
        return null;
    }

    /**
     * Returns whether another version of this table has the same name, row format, columns, primary key, checks,
     * partitions, triggers and policies. These properties cannot change while another transaction writes to the table
     * (I9).
     */
    public boolean hasSameDefinition(TableDef other) {
        return this == other
                || (hasSameRowRules(other)
                        && triggers.equals(other.triggers)
                        && Objects.equals(rowSecurity, other.rowSecurity));
    }

    /** Behaves like {@link #hasSameDefinition}, but ignores the triggers and policies. */
    public boolean hasSameRowRules(TableDef other) {
        return this == other
                || (layout().schemaId() == other.layout().schemaId()
                        && name().equals(other.name())
                        && Objects.equals(query(), other.query())
                        && (columns.equals(other.columns) || untunedColumns().equals(other.untunedColumns()))
                        && primaryKey().equals(other.primaryKey())
                        && Objects.equals(partitionKey, other.partitionKey)
                        && PartitionBound.acceptSameRows(partitionBound, other.partitionBound)
                        && (checks() == other.checks() || conditions().equals(other.conditions())));
    }

    private List<ColumnDef> untunedColumns() {
        return declaredColumns().stream()
                .map(column -> column.withTuning(List.of()))
                .toList();
    }

    private List<String> conditions() {
        return checks.stream()
                .filter(check -> !check.notNull())
                .map(CheckDef::sql)
                .toList();
    }

    TableDef withIndex(IndexDef index) {
        if (index(index.id()) != null && entries(index).isTask()) {
            return toBuilder()
                    .jobs(jobs.stream().map(job -> job.withIndex(index)).toList(), jobs.completedId())
                    .build();
        }
        return toBuilder().indexes(put(indexes, index, IndexDef::id)).build();
    }

    /** Returns a copy in which an index that has a fill gives it another ID and zone rules. It is not pending. */
    public TableDef withIndexFill(long indexId, long fillId, String zoneRules) {
        IndexDef index = Objects.requireNonNull(index(indexId));
        IndexFill fill = index.shape().fill();
        return withIndex(
                index.withShape(index.shape().withFill(fill == null ? null : fill.with(fillId, false, zoneRules))));
    }

    /** Returns a copy in which an index has other centroids, or this table if they are the same. */
    public TableDef withCentroids(long indexId, String centroids) {
        IndexDef index = Objects.requireNonNull(index(indexId));
        return index.shape().centroids().equals(centroids)
                ? this
                : withIndex(index.withShape(index.shape().withCentroids(centroids)));
    }

    /** Returns a copy without the index and without its replacement, if it has one. */
    TableDef withoutIndex(long indexId) {
        return toBuilder()
                .indexes(without(indexes, index -> index.id() == indexId || index.replaces() == indexId))
                .build();
    }

    /** Returns a copy with the check added, replacing any with the same ID. A valid NOT NULL changes its column. */
    TableDef withCheck(CheckDef check) {
        return toBuilder()
                .checks(put(checks, check, CheckDef::id))
                .columns(requireValues(check.validated() ? List.of(check) : List.of()))
                .build();
    }

    TableDef withoutCheck(String constraintName) {
        return toBuilder()
                .checks(without(checks, check -> check.name().equals(constraintName)))
                .build();
    }

    /** Returns a copy with the foreign key added, replacing any with the same ID. */
    TableDef withForeignKey(ForeignKeyDef key) {
        List<ForeignKeyDef> changed = new ArrayList<>(foreignKeys);
        changed.replaceAll(old -> old.id() == key.id() ? key : old);
        if (foreignKey(key.id()) == null) {
            changed.add(key);
        }
        return toBuilder().foreignKeys(changed).build();
    }

    /** Returns the index that is being built to replace the specified index, or null. */
    public @Nullable IndexDef replacementOf(long indexId) {
        for (IndexDef index : indexes) {
            if (index.isReplacement() && index.replaces() == indexId) {
                return index;
            }
        }
        return null;
    }

    TableDef withoutForeignKey(long keyId) {
        return toBuilder()
                .foreignKeys(without(foreignKeys, key -> key.id() == keyId))
                .build();
    }

    /** Returns a copy of a list in ID order with an element added, replacing any with the same ID. */
    static <T> List<T> put(List<T> list, T added, ToLongFunction<T> id) {
        List<T> changed = new ArrayList<>(without(list, old -> id.applyAsLong(old) == id.applyAsLong(added)));
        changed.add(added);
        changed.sort(Comparator.comparingLong(id));
        return changed;
    }

    static <T> List<T> without(List<T> list, Predicate<T> removed) {
        List<T> kept = new ArrayList<>(0);
        for (int i = 0; i < list.size(); i++) {
            if (!removed.test(list.get(i))) {
                kept.add(list.get(i));
            }
        }
        return List.copyOf(kept.size() < list.size() ? kept : list);
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
