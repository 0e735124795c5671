package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;
import static org.tarndb.planner.analyzer.StatementErrors.require;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.ConstraintEditor;

/**
 * The copies that a partition has of its parent's checks, indexes, foreign keys and row triggers. This class enforces
 * one invariant: a partition has a copy of each of these parts, in at least the same state of validation. The only
 * exception is an index that was created ON ONLY the parent. An equal part that the partition already has becomes the
 * copy.
 */
final class PartitionParts {
    private final DdlContext ddl;
    private final TableDef parent;
    private final long tableId;
    private PartitionBound bound;

    /** Prepares to update a locked partition, which need not have its bound yet. */
    PartitionParts(DdlContext ddl, TableDef parent, TableDef table, PartitionBound bound) {
        this.ddl = ddl;
        this.parent = parent;
        this.tableId = table.id();
        this.bound = bound;
    }

    /** Returns the IDs of a table's indexes, for a later call of {@link #propagate}. */
    static Set<Long> indexIds(TableDef table) {
        return table.isPartitioned() ? indexesOf(table).map(IndexDef::id).collect(Collectors.toSet()) : Set.of();
    }

    private static Stream<IndexDef> indexesOf(TableDef table) {
        return Stream.concat(
                        table.hasPrimaryKey() ? Stream.of(table.primaryKeyIndex()) : Stream.empty(),
                        table.indexes().stream())
                .filter(index -> !index.isOwnedByForeignKey() && !index.isReplacement() && index.isActive());
    }

    /** Restores the invariant for the partitions of a table that has been altered, but ignores some of its indexes. */
    static void propagate(DdlContext ddl, TableDef altered, Set<Long> oldIndexIds) {
        TableDef table = ddl.current(altered);
        if (table.isPartitioned()) {
            indexesOf(table).filter(IndexDef::unique).forEach(index -> requireKeyColumns(table, index));
            for (TableDef partition : ddl.catalog().partitionsOf(table)) {
                new PartitionParts(ddl, table, partition, Objects.requireNonNull(partition.partitionBound()))
                        .inherit(oldIndexIds);
            }
        }
    }

    /** Checks that equal keys of a unique index are always in the same partition. */
    private static void requireKeyColumns(TableDef table, IndexDef index) {
        IndexShape shape = index.shape();
        String kind = shape.isExclusion() ? "EXCLUDE" : isPrimary(index) ? "PRIMARY KEY" : "UNIQUE";
        List<IndexColumn> compared = shape.columns()
                .subList(
                        0,
                        shape.isExclusion()
                                ? Collections.frequency(shape.operators(), "=")
                                : shape.columns().size());
        for (IndexColumn part :
                Objects.requireNonNull(table.partitionKey()).shape().columns()) {
            if (part.isExpression()) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "unsupported " + kind + " constraint with partition key definition")
                        .withDetail(kind + " constraints cannot be used when partition keys include expressions.");
            }
            if (compared.stream()
                    .noneMatch(own ->
                            own.ordinal() == part.ordinal() && Objects.equals(own.collation(), part.collation()))) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "unique constraint on partitioned table must include all partitioning columns")
                        .withDetail(kind + " constraint on " + table.describe() + " lacks column \""
                                + table.columns().get(part.ordinal()).name()
                                + "\" which is part of the partition key.");
            }
        }
    }

    private TableDef table() {
        return ddl.catalog().requireTable(tableId);
    }

    /** Gives a new partition all parts, checks its rows and sets its bound. */
    void inheritAll() {
        inherit(Set.of());
    }

    private void inherit(Set<Long> ignoredIndexIds) {
        Set<Long> ownIndexIds = new HashSet<>(indexIds(table()));
        parent.checks().forEach(this::inherit);
        indexesOf(parent)
                .filter(index -> !ignoredIndexIds.contains(index.id()))
                .forEach(index -> ownIndexIds.remove(inherit(index)));
        if (table().partitionBound() == null) {
            propagate(ddl, table(), ownIndexIds); // A new primary key changes the format of the rows to check.
            ddl.schema().constraints().checkBound(table(), bound);
        }
        saveBound(); // A foreign key to the parent must find the rows of this partition.
        parent.foreignKeys().forEach(this::inherit);
        parent.triggers().stream().filter(TriggerDef::forEachRow).forEach(this::inherit);
        saveBound();
        propagate(ddl, table(), ownIndexIds);
    }

    private void saveBound() {
        if (!bound.equals(table().partitionBound())) {
            for (Map.Entry<Long, Long> link : bound.inherited().entrySet()) {
                if (table().addressOfPart(link.getKey()) == null && parent.addressOfPart(link.getValue()) == null) {
                    bound = bound.withInherited(link.getKey(), PartitionBound.NO_PART); // Both have been dropped.
                }
            }
            ddl.schema().setBound(table(), bound);
        }
    }

    private boolean isInherited(long partId) {
        Long source = bound.inherited().get(partId);
        return source != null && parent.addressOfPart(source) != null;
    }

    private static StoredSql copy(StoredSql sql, TableDef from, TableDef to) {
        return sql.withAddresses(used -> to.addressOf(from, used));
    }

    /** Returns a column of a table as one of its partition, and locks what it uses. */
    static ColumnDef copy(DdlContext ddl, ColumnDef column, TableDef from, TableDef to) {
        StoredSql sql = column.expression();
        return ddl.lockType(column, to.name())
                .withDefault(sql == null ? null : ddl.lockUses(copy(sql, from, to), to.name(), ddl.catalog()));
    }

    /** Makes a column of a partition an identity column like its parent's, or an ordinary one. */
    static void setIdentity(DdlContext ddl, TableDef partition, ColumnDef source) {
        TableDef table = ddl.current(partition);
        int ordinal = table.ordinalOf(source.name());
        ColumnDef column =
                table.columns().get(ordinal).withGeneration(source.generation()).withDefault(source.expression());
        ddl.schema().alterTable(table, new TableAlteration.ChangeColumn(ordinal, column));
    }

    private @Nullable CheckDef find(CheckDef check) {
        TableDef table = table();
        return check.notNull()
                ? table.notNullConstraint(table.ordinalOf(parent, check.column(parent)))
                : table.checks().stream()
                        .filter(own -> own.name().equals(check.name()))
                        .findFirst()
                        .orElse(null);
    }

    /** Throws DATATYPE_MISMATCH unless a table that is being attached has all checks of the parent. */
    void requireChecks() {
        for (CheckDef check : parent.checks()) {
            CheckDef own = find(check);
            if (own == null || !own.sql().equals(check.sql())) {
                String child = "child " + table().describe();
                if (check.notNull()) {
                    String column = parent.columns().get(check.column(parent)).name();
                    throw new TarnException(
                            ErrorCode.DATATYPE_MISMATCH,
                            "column \"" + column + "\" in " + child + " must be marked NOT NULL");
                }
                String problem = own == null ? "child table is missing" : child + " has different definition for check";
                throw new TarnException(ErrorCode.DATATYPE_MISMATCH, problem + " constraint \"" + check.name() + "\"");
            }
            if (check.validated() && !own.validated()) {
                throw new TarnException(
                        ErrorCode.INVALID_OBJECT_DEFINITION,
                        "constraint \"" + own.name() + "\" conflicts with NOT VALID constraint on child "
                                + table().describe());
            }
        }
    }

    private void inherit(CheckDef check) {
        TableDef table = table();
        CheckDef own = find(check);
        ConstraintEditor constraints = ddl.schema().constraints();
        if (own == null && check.notNull()) {
            int ordinal = table.ordinalOf(parent, check.column(parent));
            CheckDef added = new ConstraintSpecs(table, ddl.catalog())
                    .notNull(table.hasConstraint(check.name()) ? null : Identifiers.of(check.name()), ordinal);
            if (table.columns().get(ordinal).nullable()) {
                constraints.addCheck(table, added.withValidated(check.validated()));
            } else {
                constraints.nameNotNull(table, added);
            }
        } else if (own == null
                || (!isInherited(own.id()) && !own.sql().equals(check.sql()))) { // addCheck rejects a duplicate name.
            constraints.addCheck(
                    table,
                    check.withCondition(
                            ddl.lockUses(copy(check.condition(), parent, table), table.name(), ddl.catalog())));
        } else if (check.validated() && !own.validated()) {
            constraints.validate(table, own.name());
        }
        bound = bound.withInherited(Objects.requireNonNull(find(check)).id(), check.id());
    }

    /** Returns the ID of the copy. */
    private long inherit(IndexDef index) {
        TableDef table = table();
        long id = table.inheritedPart(index.id());
        if (id == PartitionBound.NO_PART) {
            id = indexesOf(table)
                    .filter(own -> !isInherited(own.id())
                            && matches(index, own)
                            && (isConstraint(own) || !isConstraint(index)))
                    .map(IndexDef::id)
                    .findFirst()
                    .orElseGet(() -> create(index, table));
            bound = bound.withInherited(id, index.id());
        }
        return id;
    }

    private long create(IndexDef index, TableDef table) {
        IntUnaryOperator ordinals = ordinal -> table.ordinalOf(parent, ordinal);
        if (index.id() != ForeignKeyDef.PRIMARY_KEY) {
            return TableTemplate.copyIndex(ddl, parent, index, table, ordinals).id();
        }
        ConstraintEditor.requireNoPrimaryKey(table);
        ddl.schema()
                .alterTable(
                        table,
                        new TableAlteration.ChangePrimaryKey(
                                Lists.map(parent.primaryKey(), ordinals::applyAsInt),
                                new ConstraintSpecs(table, ddl.catalog()).primaryKeyName(null)));
        ddl.schema().constraints().includeInKey(table(), Lists.map(index.shape().included(), ordinals::applyAsInt));
        return ForeignKeyDef.PRIMARY_KEY;
    }

    private static boolean isPrimary(IndexDef index) {
        return index.id() == ForeignKeyDef.PRIMARY_KEY || index.shape().primary();
    }

    private static boolean isConstraint(IndexDef index) {
        return index.constraint() || isPrimary(index);
    }

    private boolean matches(IndexDef index, IndexDef own) {
        return signature(parent, index).equals(signature(table(), own)) && (isPrimary(own) || !isPrimary(index));
    }

    /** Returns the properties in which an index and its copy agree. As in PostgreSQL, the sort order may differ. */
    private static List<?> signature(TableDef table, IndexDef index) {
        IndexShape shape = index.shape();
        return Arrays.asList(
                shape.unique(),
                shape.nullsDistinct(),
                shape.method(),
                shape.operators(),
                shape.deferral(),
                shape.predicate(),
                names(table, shape.included()),
                Lists.map(
                        shape.columns(),
                        part -> Arrays.asList(
                                part.isExpression()
                                        ? null
                                        : table.columns().get(part.ordinal()).name(),
                                part.expression(),
                                part.operatorClass(),
                                part.collation())));
    }

    private static List<String> names(TableDef table, List<Integer> ordinals) {
        return Lists.map(ordinals, ordinal -> table.columns().get(ordinal).name());
    }

    /** Runs ALTER INDEX ... ATTACH PARTITION. */
    static void attachIndex(DdlContext ddl, QualifiedName name, QualifiedName partitionName) {
        IndexDef index = ObjectCommands.index(ddl.names(), name);
        IndexDef own = ObjectCommands.index(ddl.names(), partitionName);
        TableDef parent = ddl.names().catalog().requireTable(index.tableId());
        TableDef table = ddl.names().catalog().requireTable(own.tableId());
        require(
                parent.isPartitioned(),
                name,
                ErrorCode.WRONG_OBJECT_TYPE,
                "\"" + index.name() + "\" is not a partitioned index");
        ddl.session().authorizer().requireOwner(ObjectAddress.of(table));
        ddl.schema().lock(parent, LockMode.SHARE_UPDATE_EXCLUSIVE);
        ddl.schema().lock(table);
        table = ddl.current(table);
        PartitionBound bound = table.partitionBound();
        String message = "cannot attach index \"" + own.name() + "\" as a partition of index \"" + index.name() + "\"";
        if (bound == null || bound.parentId() != parent.id()) {
            throw errorAt(name, ErrorCode.OBJECT_NOT_IN_STATE, message)
                    .withDetail("Index \"" + own.name() + "\" is not an index on any partition of " + parent.describe()
                            + ".");
        }
        PartitionParts parts =
                new PartitionParts(ddl, ddl.current(parent), table, bound.withInherited(own.id(), index.id()));
        if (table.inheritedPart(index.id()) != own.id()) {
            boolean isFree = table.inheritedPart(index.id()) == PartitionBound.NO_PART
                    && ddl.catalog().inheritedFrom(ObjectAddress.index(own)) == null;
            require(
                    isFree
                            && own.isActive()
                            && ddl.catalog().contains(ObjectAddress.index(own))
                            && ddl.catalog().contains(ObjectAddress.index(index)),
                    name,
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    message);
            require(
                    parts.matches(index, own) && (isConstraint(own) || !isConstraint(index)),
                    name,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    message);
            parts.saveBound();
        }
    }

    private void inherit(ForeignKeyDef key) {
        TableDef table = table();
        List<Integer> columns = Lists.map(key.columns(), ordinal -> table.ordinalOf(parent, ordinal));
        ForeignKeyDef own = Optional.ofNullable(table.foreignKey(table.inheritedPart(key.id())))
                .or(() -> table.foreignKeys().stream()
                        .filter(other -> other.isActive()
                                && !isInherited(other.id())
                                && other.columns().equals(columns)
                                && signature(other).equals(signature(key)))
                        .findFirst())
                .orElseGet(() -> create(key, table, columns));
        if (key.isValidated() && !own.isValidated()) {
            ddl.schema().constraints().validate(table(), own.name());
        }
        if (own.deferral() != key.deferral()) {
            ddl.schema()
                    .constraints()
                    .setDeferral(table(), Objects.requireNonNull(table().foreignKey(own.id())), key.deferral());
        }
        bound = bound.withInherited(own.id(), key.id());
    }

    private static List<?> signature(ForeignKeyDef key) {
        return List.of(
                key.referencedTableId(),
                key.referencedIndexId(),
                key.onDelete(),
                key.onUpdate(),
                key.onDeleteParts(),
                key.deferral(),
                key.matchFull());
    }

    private ForeignKeyDef create(ForeignKeyDef key, TableDef table, List<Integer> columns) {
        TableDef referenced = ddl.catalog().requireTable(key.referencedTableId());

        List<Integer> declared = key.inDeclaredOrder(columns);
        String name = table.hasConstraint(key.name())
                ? new ConstraintNames(table.name(), ddl.catalog()).generate(names(table, declared), "fkey")
                : key.name();
        ddl.schema()
                .constraints()
                .addForeignKey(
                        table,
                        new ForeignKeySpec(
                                name,
                                declared,
                                referenced.name(),
                                key.inDeclaredOrder(names(referenced, referenced.referencedColumns(key))),
                                key.onDelete(),
                                key.onUpdate(),
                                key.deferrable(),
                                key.initiallyDeferred(),
                                key.matchFull(),
                                Lists.map(key.onDeleteParts(), columns::get)),
                        key.state());
        return table().foreignKeys().stream()
                .filter(added -> added.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Copies a trigger, or updates the copy except for its mode. */
    private void inherit(TriggerDef trigger) {
        TableDef table = table();
        TriggerDef old = table.trigger(table.inheritedPart(trigger.id()));
        TriggerDef own = trigger.copy(
                        old == null ? ddl.schema().nextId() : old.id(), used -> table.addressOf(parent, used))
                .withMode(old == null ? trigger.mode() : old.mode());
        if (!own.equals(old)) {
            ddl.schema().lockTriggers(table, LockMode.SHARE_ROW_EXCLUSIVE);
            if (table.triggers().stream()
                    .anyMatch(other -> other.name().equals(own.name()) && other.id() != own.id())) {
                throw new TarnException(
                        ErrorCode.DUPLICATE_OBJECT,
                        "trigger \"" + own.name() + "\" for " + table.describeRelation() + " already exists");
            }
            if (old == null && own.constraintName() != null) {
                ddl.schema().constraints().reserveConstraintName(table, own.constraintName());
            }
            TriggerCommands.put(ddl, table(), own);
            bound = bound.withInherited(own.id(), trigger.id());
        }
    }
}
