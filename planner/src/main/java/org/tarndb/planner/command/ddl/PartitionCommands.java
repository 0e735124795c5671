package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;
import static org.tarndb.planner.analyzer.StatementErrors.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.Partitioning;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.catalog.PgTuning;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.constraint.ColumnConversion;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.PartitionBound.Datum;
import org.tarndb.storage.catalog.PartitionHash;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.PartitionKey.Strategy;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.lock.LockMode;

/** The statements that partition a table, and that create, attach and detach its partitions. */
final class PartitionCommands {
    private static final int MAX_KEY_PARTS = 32;

    private PartitionCommands() {}

    /** Makes a new table partitioned. */
    static void partitionBy(DdlContext ddl, TableDef table, Partitioning.By node) {
        Strategy strategy = Stream.of(Strategy.values())
                .filter(known -> known.name().equalsIgnoreCase(node.strategy().text()))
                .findFirst()
                .orElseThrow(() -> errorAt(
                        node.strategy(),
                        ErrorCode.INVALID_PARAMETER_VALUE,
                        "unrecognized partitioning strategy \"" + node.strategy() + "\""));
        require(
                node.keys().size() <= MAX_KEY_PARTS,
                node,
                ErrorCode.LIMIT_EXCEEDED,
                "cannot partition using more than " + MAX_KEY_PARTS + " columns");
        require(
                strategy != Strategy.LIST || node.keys().size() == 1,
                node,
                ErrorCode.INVALID_OBJECT_DEFINITION,
                "cannot use \"list\" partition strategy with more than one column");
        require(!table.isUnlogged(), node, ErrorCode.FEATURE_NOT_SUPPORTED, "partitioned tables cannot be unlogged");
        require(
                table.parameters().isEmpty(),
                node,
                ErrorCode.WRONG_OBJECT_TYPE,
                "cannot specify storage parameters for a partitioned table");
        IndexShape shape = new IndexShapeBuilder(
                        table, ddl.catalog(), ddl.session().context())
                .shape(node.keys(), strategy == Strategy.HASH ? IndexMethod.HASH : IndexMethod.BTREE);
        require(
                shape.fill() == null,
                node,
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "a stored function in a partition key is not supported");
        PartitionKey key = new PartitionKey(strategy, shape, 0);
        for (int i = 0; i < shape.columns().size(); i++) {
            CreateIndex.Key part = node.keys().get(i);
            StoredSql sql = shape.columns().get(i).sql();
            require(
                    !part.hasDirection() && part.item().nullOrder() == SortItem.NullOrder.UNSPECIFIED,
                    part.item(),
                    ErrorCode.SYNTAX_ERROR,
                    "a partition key cannot have a sort order");
            require(
                    sql == null || !sql.columns(table).isEmpty(),
                    part.item(),
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "cannot use constant expression as partition key");
        }
        require(
                key.inputs(table).stream().map(table.columns()::get).noneMatch(ColumnDef::isGenerated),
                node,
                ErrorCode.INVALID_OBJECT_DEFINITION,
                "cannot use generated column in partition key");
        ddl.lockKeyObjects(shape.uses(), table.name());
        ddl.schema().setPartitionKey(table, key);
        IndexEntries entries = ddl.catalog().partitions(ddl.current(table)).key();
        for (int i = 0; strategy == Strategy.HASH && i < shape.columns().size(); i++) {
            require(
                    PartitionHash.supports(entries.codec().part(i).type()),
                    node,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "hash partitioning by type " + entries.type(i).unconstrained() + " is not supported");
        }
        for (int i = 0; strategy == Strategy.RANGE && i < shape.columns().size(); i++) {
            BindContext.of(ddl.catalog(), ddl.session().context().session().searchPath())
                    .coercer()
                    .requireCollatable(entries.type(i));
        }
        PartitionParts.propagate(ddl, table, Set.of());
    }

    /** Runs CREATE TABLE ... PARTITION OF, whose name has been reserved. */
    static TableDef create(DdlContext ddl, ObjectName name, CreateTable node, Partitioning.Of of) {
        TableDef parent = lockParent(ddl, ddl.names().requireTable(of.parent()), LockMode.ACCESS_EXCLUSIVE, of);
        requireSamePersistence(parent, name, of);
        PartitionBound bound = bound(ddl, parent, name, of.bound());
        SortedMap<String, String> options = new TreeMap<>(parent.options());
        options.keySet().retainAll(Set.of(TableOption.ENGINE.name()));
        options.putAll(TableCommands.validateOptions(node.options()));
        TableDef row = TableDef.builder(0, name)
                .columns(parent.columns().stream()
                        .map(column -> column.withDefault(null).withGeneration(ColumnDef.Generation.NONE))
                        .toList())
                .build();
        List<ColumnDef> columns = Lists.map(
                parent.columns(),
                column -> PartitionParts.copy(ddl, column, parent, row)
                        .withNullable(true)
                        .withTuning(PgTuning.only(
                                column.tuning(), ColumnTuning.Kind.STORAGE, ColumnTuning.Kind.COMPRESSION)));
        TableDef table =
                ddl.schema().createTable(new TableSpec(name, columns, List.of(), "", List.of()).withOptions(options));
        ddl.own(table);
        if (node.partitionBy() != null) {
            partitionBy(ddl, table, node.partitionBy());
        }
        AlterTableExecutor.execute(ddl, ddl.current(table), of.actions(), false);
        new PartitionParts(ddl, ddl.current(parent), table, bound).inheritAll();
        return table;
    }

    private static TableDef lockParent(DdlContext ddl, TableDef parent, LockMode mode, Node node) {
        ddl.session().authorizer().requireOwner(ObjectAddress.of(parent));
        require(
                parent.isPartitioned(),
                node,
                ErrorCode.INVALID_OBJECT_DEFINITION,
                parent.describe() + " is not partitioned");
        ddl.schema().lock(parent, mode);
        ddl.schema().requireNoPendingEvents(parent);
        return ddl.current(parent);
    }

    private static void requireSamePersistence(TableDef parent, ObjectName partition, Node node) {
        require(
                parent.name().isTemporary() == partition.isTemporary(),
                node,
                ErrorCode.WRONG_OBJECT_TYPE,
                "cannot mix temporary and permanent relations in the partitions of " + parent.describeRelation());
    }

    /** Attaches a table to a parent that is locked against other DDL. The parent's writers wait only at the end. */
    static void attach(DdlContext ddl, TableDef planned, AlterTableAction.AttachPartition node) {
        TableDef parent = lockParent(ddl, planned, LockMode.SHARE_UPDATE_EXCLUSIVE, node);
        if (ddl.catalog().partitions(parent).defaultId() != Partitions.NONE
                || !parent.foreignKeys().isEmpty()) {
            ddl.schema().lock(parent); // Its writers could otherwise wait for a table that this statement has locked.
        }
        TableDef table = ddl.names().requireTable(node.table());
        ddl.session().authorizer().requireOwner(ObjectAddress.of(table));
        List<TableDef> levels = ddl.schema().lockWithPartitions(table, LockMode.ACCESS_EXCLUSIVE);
        levels.forEach(ddl.schema()::requireNoPendingEvents);
        table = levels.get(0);
        require(
                table.partitionBound() == null,
                node,
                ErrorCode.WRONG_OBJECT_TYPE,
                "\"" + table.name().name() + "\" is already a partition");
        require(
                levels.stream().noneMatch(level -> level.id() == parent.id()),
                node,
                ErrorCode.DUPLICATE_TABLE,
                "circular inheritance not allowed");
        requireSamePersistence(parent, table.name(), node);
        requireSameColumns(parent, table, node);
        require(
                table.triggers().stream()
                        .noneMatch(trigger ->
                                trigger.forEachRow() && (trigger.oldTable() != null || trigger.newTable() != null)),
                node,
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "ROW triggers with transition tables are not supported on partitions");
        PartitionBound bound = bound(ddl, parent, table.name(), node.bound());
        PartitionParts parts = new PartitionParts(ddl, parent, table, bound);
        parts.requireChecks();
        for (ColumnDef column : Lists.filter(parent.columns(), ColumnDef::isIdentity)) {
            levels.forEach(level -> PartitionParts.setIdentity(ddl, level, column));
        }
        parts.inheritAll();
    }

    private static void requireSameColumns(TableDef parent, TableDef table, Node node) {
        for (ColumnDef column : table.columns()) {
            require(
                    !column.isIdentity(),
                    node,
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    table.describe() + " being attached contains an identity column \"" + column.name() + "\"");
            require(
                    parent.ordinalOf(column.name()) >= 0,
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    table.describe() + " contains column \"" + column.name() + "\" not found in parent \""
                            + parent.name().name() + "\"");
        }
        for (ColumnDef expected : parent.columns()) {
            String name = "column \"" + expected.name() + "\"";
            require(
                    table.ordinalOf(expected.name()) >= 0,
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "child table is missing " + name);
            ColumnDef column = table.columns().get(table.ordinalOf(expected.name()));
            require(
                    column.typeOid() == expected.typeOid()
                            && column.type().equals(expected.type())
                            && Collation.of(column.type()).oid()
                                    == Collation.of(expected.type()).oid(),
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "child " + table.describe() + " has different type or collation for " + name);
            require(
                    expected.isIdentity() || column.generation() == expected.generation(),
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    name + " in child table must "
                            + (expected.isGenerated()
                                    ? "be a generated column of the same kind"
                                    : "not be a generated column"));
        }
    }

    /** Detaches a partition of a locked table. It keeps its constraints and indexes, but not the parent's triggers. */
    static void detach(DdlContext ddl, TableDef planned, AlterTableAction.DetachPartition node) {
        TableDef parent = lockParent(ddl, planned, LockMode.ACCESS_EXCLUSIVE, node);
        TableDef named = ddl.names().requireTable(node.table());
        require(
                ddl.catalog().partitions(parent).ids().contains(named.id()),
                node,
                ErrorCode.UNDEFINED_TABLE,
                named.describeRelation() + " is not a partition of " + parent.describeRelation());
        require(
                !node.concurrently() || ddl.catalog().partitions(parent).defaultId() == Partitions.NONE,
                node,
                ErrorCode.OBJECT_NOT_IN_STATE,
                "cannot detach partitions concurrently when a default partition exists");
        List<TableDef> levels = ddl.schema().lockWithPartitions(named, LockMode.ACCESS_EXCLUSIVE);
        levels.forEach(ddl.schema()::requireNoPendingEvents);
        TableDef table = levels.get(0);
        ddl.schema().setBound(table, null);
        ddl.drop(
                table.triggers().stream()
                        .filter(trigger -> table.parentPart(trigger.id()) != null)
                        .map(trigger -> TriggerCommands.address(table, trigger))
                        .toList(),
                false);
        for (ColumnDef column : Lists.filter(table.columns(), ColumnDef::isIdentity)) {
            levels.forEach(level -> PartitionParts.setIdentity(
                    ddl, level, column.withGeneration(ColumnDef.Generation.NONE).withDefault(null)));
        }
        ddl.schema().constraints().checkReferencesTo(ddl.current(parent), ddl.current(table));
    }

    /** Evaluates a bound, and checks it against the key and the other partitions. */
    private static PartitionBound bound(DdlContext ddl, TableDef parent, ObjectName name, Partitioning.Bound node) {
        Strategy strategy = Objects.requireNonNull(parent.partitionKey()).strategy();
        Partitions partitions = ddl.catalog().partitions(parent);
        Strategy written = node.modulus() >= 0
                ? Strategy.HASH
                : !node.upper().isEmpty() ? Strategy.RANGE : node.values().isEmpty() ? null : Strategy.LIST;
        require(
                written != null || strategy != Strategy.HASH,
                node,
                ErrorCode.INVALID_TABLE_DEFINITION,
                "a hash-partitioned table may not have a default partition");
        require(
                written == null || written == strategy,
                node,
                ErrorCode.INVALID_TABLE_DEFINITION,
                "invalid bound specification for a " + strategy.name().toLowerCase(Locale.ROOT) + " partition");
        List<Datum> values = new ArrayList<>();
        if (written == Strategy.HASH) {
            int modulus = node.modulus();
            require(
                    modulus > 0,
                    node,
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "modulus for hash partition must be an integer value greater than zero");
            require(
                    node.remainder() < modulus,
                    node,
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "remainder for hash partition must be less than modulus");
            require(
                    partitions.moduli().stream()
                            .allMatch(other -> Math.max(other, modulus) % Math.min(other, modulus) == 0),
                    node,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "every hash partition modulus must be a factor of the next larger modulus");
        } else if (written == Strategy.RANGE) {
            List<Datum> lower = rangeEnd(ddl, partitions, node.values(), "FROM");
            List<Datum> upper = rangeEnd(ddl, partitions, node.upper(), "TO");
            require(
                    Keys.compare(partitions.encode(lower), partitions.encode(upper)) < 0,
                    node,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "empty range bound specified for partition \"" + name.name() + "\"");
            values.addAll(Lists.concat(lower, upper));
        } else {
            node.values().stream()
                    .map(value -> evaluate(ddl, partitions, 0, value))
                    .distinct()
                    .forEach(values::add);
        }
        PartitionBound bound =
                new PartitionBound(parent.id(), values, Math.max(0, node.modulus()), node.remainder(), new TreeMap<>());
        long other = partitions.overlapping(bound);
        if (other != Partitions.NONE) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "partition \"" + name.name() + "\" "
                            + (written == null ? "conflicts with existing default" : "would overlap")
                            + " partition \""
                            + ddl.catalog().requireTable(other).name().name() + "\"");
        }
        return bound;
    }

    private static List<Datum> rangeEnd(DdlContext ddl, Partitions partitions, List<Expression> nodes, String clause) {
        require(
                nodes.size() == partitions.key().codec().parts(),
                nodes.get(0),
                ErrorCode.INVALID_TABLE_DEFINITION,
                clause + " must specify exactly one value per partitioning column");
        List<Datum> values = new ArrayList<>();
        for (Expression node : nodes) {
            String word = node instanceof ColumnReference column ? column.name().toString() : "";
            int infinity = word.equals("minvalue") ? -1 : word.equals("maxvalue") ? 1 : 0;
            int previous = values.isEmpty() ? 0 : values.get(values.size() - 1).infinity();
            String repeated = previous < 0 ? "MINVALUE" : "MAXVALUE";
            require(
                    previous == 0 || previous == infinity,
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "every bound following " + repeated + " must also be " + repeated);
            Datum value = infinity == 0 ? evaluate(ddl, partitions, values.size(), node) : new Datum(infinity, null);
            require(
                    infinity != 0 || value.row() != null,
                    node,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "cannot specify NULL in range bound");
            values.add(value);
        }
        return values;
    }

    private static Datum evaluate(DdlContext ddl, Partitions partitions, int part, Expression node) {
        require(
                SyntaxCache.columnNames(node).isEmpty(),
                node,
                ErrorCode.FEATURE_NOT_SUPPORTED,
                "cannot use column reference in partition bound expression");
        IndexColumn key = partitions.key().index().columns().get(part);
        SqlType type = partitions.key().type(part);
        ColumnDef column = key.isExpression()
                ? new ColumnDef(Objects.requireNonNull(key.expression()), type, true, null)
                : partitions.key().table().columns().get(key.ordinal());
        Expr value = new ExpressionBinder(ddl.newBindContext(), new RowScope(), "partition bound")
                .bindAssigned(node, column);
        StatementContext context = ddl.session().context();
        Object assigned = ColumnConversion.assign(value, column.type(), column.name(), context);
        new RowExpr(DomainBinder.checkColumn(column, ddl.newBindContext())).evaluate(unused -> assigned, context);
        return Datum.of(type, assigned);
    }
}
