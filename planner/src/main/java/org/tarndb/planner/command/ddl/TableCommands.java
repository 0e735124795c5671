package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.OnCommit;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.statement.TableElement;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.trigger.StatementTriggers;

/** CREATE TABLE and TRUNCATE. */
public final class TableCommands {

    private TableCommands() {}

    public static void create(DdlContext ddl, CreateTable node) {
        ObjectName name = ddl.nameForCreate(node.name(), node.temporary());
        if (!ddl.reserve(name, node.ifNotExists())) {
            return;
        }
        TableDef table = node.partitionOf() == null
                ? define(ddl, name, node)
                : PartitionCommands.create(ddl, name, node, node.partitionOf());
        setOnCommit(ddl, table, node.onCommit());
    }

    private static TableDef define(DdlContext ddl, ObjectName name, CreateTable node) {
        List<TableConstraint> constraints = new ArrayList<>();
        List<ColumnDefinition> nodes = new ArrayList<>();
        List<TableTemplate> templates = new ArrayList<>();
        Set<Object> copied = Collections.newSetFromMap(new IdentityHashMap<>());
        for (TableElement element : node.columns()) {
            if (element instanceof ColumnDefinition column) {
                nodes.add(column);
                constraints.addAll(column.constraints());
            } else {
                TableTemplate template = TableTemplate.of(ddl, (TableElement.LikeClause) element);
                CreateTable copy = template.expand();
                copy.columns().forEach(column -> nodes.add((ColumnDefinition) column));
                constraints.addAll(copy.constraints());
                copied.addAll(copy.columns());
                copied.addAll(copy.constraints());
                templates.add(template);
            }
        }
        constraints.addAll(node.constraints());
        TableConstraint.PrimaryKey key = primaryKey(name, constraints);
        ConstraintSpecs.requireDistinct(Lists.map(nodes, ColumnDefinition::name), null);
        ColumnDefinitions definitions = new ColumnDefinitions(ddl, name);
        ColumnDefinitions copies = new ColumnDefinitions(ddl.forStoredSql(), name);
        List<TableConstraint.NotNull> notNulls = ofType(TableConstraint.NotNull.class, constraints);
        Set<String> required = new HashSet<>(key == null ? List.of() : ConstraintSpecs.texts(key.columns()));
        for (TableConstraint.NotNull notNull : notNulls) {
            required.add(notNull.column().text());
        }
        List<ColumnDef> columns = new ArrayList<>();
        for (ColumnDefinition written : nodes) {
            ColumnDef column = (copied.contains(written) ? copies : definitions)
                    .define(written, required.contains(written.name().text()));
            // As in PostgreSQL, LIKE does not copy the declared dimensions of an array.
            boolean isCopy = !templates.isEmpty()
                    && Lists.anyMatch(templates, template -> template.source().ordinalOf(column.name()) >= 0);
            columns.add(isCopy ? column.withDimensions(0) : column);
        }
        SortedMap<String, String> options = validateOptions(node.options());
        TableDef row = TableDef.builder(0, name)
                .columns(columns)
                .options(options)
                .icuLocale(ddl.catalog().property(DatabaseProperty.ICU_LOCALE))
                .build();
        for (int i = 0; i < columns.size(); i++) {
            Expression generated = nodes.get(i).generatedAs();
            if (generated != null) {
                ColumnDefinitions source = copied.contains(nodes.get(i)) ? copies : definitions;
                columns.set(i, source.withExpression(columns.get(i), generated, row));
            }
        }
        ConstraintSpecs specs = new ConstraintSpecs(row, ddl.catalog());
        specs.reserveNames(constraints);
        List<TableConstraint.Unique> keys = distinctKeys(constraints, key);
        boolean keysRows = key != null && key.deferrability() == TableConstraint.Deferrability.NOT_DEFERRABLE;
        List<IndexSpec> indexes = new ArrayList<>();
        if (key != null && !keysRows) {
            indexes.add(specs.deferrableKey(key, keys.get(0).name()));
        }
        List<Integer> rowKey = key != null && keysRows ? specs.ordinals(key.columns(), "primary key") : List.of();
        String rowKeyName = specs.primaryKeyName(keysRows ? keys.get(0).name() : null);
        for (int i = key == null ? 0 : 1; i < keys.size(); i++) {
            indexes.add(specs.unique(keys.get(i)));
        }
        List<CheckDef> named = specs.notNulls(notNulls);
        List<CheckDef> checks = new ArrayList<>();
        for (TableConstraint.Check check : ofType(TableConstraint.Check.class, constraints)) {
            checks.add(specs.check(check, copied.contains(check) ? ddl.forStoredSql() : ddl));
        }
        checks.addAll(named);
        TableDef table = ddl.schema()
                .createTable(new TableSpec(name, columns, rowKey, rowKeyName, indexes, checks, List.of(), options));
        if (key != null && keysRows) {
            ddl.schema().constraints().includeInKey(table, specs.ordinals(key.included()));
        }
        ddl.own(table);
        definitions.assignSequences(table);
        copies.assignSequences(table);

        for (TableConstraint.Exclusion exclusion : ofType(TableConstraint.Exclusion.class, constraints)) {
            TableDef current = ddl.current(table);
            CreateIndexPlan.build(
                    ddl, current, new ConstraintSpecs(current, ddl.catalog()).exclusion(exclusion, ddl.session()));
        }
        for (TableTemplate template : templates) {
            template.complete(table);
        }
        for (TableConstraint.ForeignKey foreignKey : ofType(TableConstraint.ForeignKey.class, constraints)) {
            specs.addForeignKey(ddl, table, foreignKey, ForeignKeyState.ACTIVE);
        }
        if (node.partitionBy() != null) {
            PartitionCommands.partitionBy(ddl, ddl.current(table), node.partitionBy());
        }
        return table;
    }

    private static <T> List<T> ofType(Class<T> type, List<TableConstraint> constraints) {
        List<T> found = new ArrayList<>();
        for (TableConstraint constraint : constraints) {
            if (type.isInstance(constraint)) {
                found.add(type.cast(constraint));
            }
        }
        return found;
    }

    private static TableConstraint.@Nullable PrimaryKey primaryKey(
            ObjectName table, List<TableConstraint> constraints) {
        List<TableConstraint.PrimaryKey> keys = ofType(TableConstraint.PrimaryKey.class, constraints);
        if (keys.size() > 1) {
            throw errorAt(
                    keys.get(1),
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "multiple primary keys for table \"" + table + "\" are not allowed");
        }
        return keys.isEmpty() ? null : keys.get(0);
    }

    /** Returns the distinct keys, starting with the primary key. An unnamed key takes the name of a repetition. */
    private static List<TableConstraint.Unique> distinctKeys(
            List<TableConstraint> constraints, TableConstraint.@Nullable PrimaryKey key) {
        List<TableConstraint.Unique> keys = new ArrayList<>(ofType(TableConstraint.Unique.class, constraints));
        if (key != null) {
            keys.add(
                    0,
                    new TableConstraint.Unique(
                            key.name(), key.columns(), key.included(), true, key.deferrability(), key.position()));
        }
        if (keys.size() < 2) {
            return keys;
        }
        Map<List<?>, TableConstraint.Unique> distinct = new LinkedHashMap<>();
        for (TableConstraint.Unique unique : keys) {
            distinct.merge(
                    List.of(
                            ConstraintSpecs.texts(unique.columns()),
                            ConstraintSpecs.texts(unique.included()),
                            unique.nullsDistinct(),
                            unique.deferrability()),
                    unique,
                    (first, next) -> first.name() == null ? next : first);
        }
        return List.copyOf(distinct.values());
    }

    /** Returns the columns of a table or view that a query defines. Explicit names replace the leading labels. */
    static List<ColumnDef> columnsOf(
            DdlContext ddl, List<ResultColumn> results, List<Identifier> explicitNames, Node statement) {
        if (explicitNames.size() > results.size()) {
            throw errorAt(explicitNames.get(0), ErrorCode.SYNTAX_ERROR, "too many column names were specified");
        }
        List<Identifier> names = new ArrayList<>(explicitNames);
        List<ColumnDef> columns = new ArrayList<>();
        for (ResultColumn result : results) {
            if (names.size() == columns.size()) {
                names.add(new Identifier(result.label(), true, statement.position()));
            }
            SqlType type = ddl.catalog().collation().passTo(result.type());
            if (Collation.of(type).isIndeterminate()) {
                throw errorAt(
                                statement,
                                ErrorCode.INDETERMINATE_COLLATION,
                                "no collation was derived for column \"" + result.label() + "\" with collatable type "
                                        + type)
                        .withHint("Use the COLLATE clause to set the collation explicitly.");
            }
            if (type.baseType().isSystemRow()) {
                throw StatementErrors.unsupported("a column with the row type of a system view", statement);
            }
            boolean isAny = type.baseType().equals(SystemType.ANYELEMENT);
            if (statement instanceof CreateTableAs
                    && !isAny
                    && (type.baseType().kind() == TypeKind.OID_ALIAS
                            || type.baseType().kind() == TypeKind.REFCURSOR
                            || type.baseType().kind() == TypeKind.SYSTEM
                            || type.isVector())) {
                throw StatementErrors.unsupported("a column of type " + type, statement)
                        .withHint("Cast the value to text.");
            }
            if (isAny || (type.baseType().kind().category() == 'P' && type.isPseudoType())) {
                throw errorAt(
                        statement,
                        ErrorCode.INVALID_TABLE_DEFINITION,
                        "column \"" + result.label() + "\" has pseudo-type " + type);
            }
            columns.add(new ColumnDef(
                            names.get(columns.size()).text(),
                            type.kind() == TypeKind.UNKNOWN ? SqlType.TEXT : type,
                            true,
                            null)
                    .withDomain(result.domain()));
        }
        ConstraintSpecs.requireDistinct(names, null);
        return columns;
    }

    static void setOnCommit(DdlContext ddl, TableDef table, @Nullable OnCommit action) {
        if (action != null && !table.name().isTemporary()) {
            throw new TarnException(
                    ErrorCode.INVALID_TABLE_DEFINITION, "ON COMMIT can only be used on temporary tables");
        }
        if (action != null && action != OnCommit.PRESERVE_ROWS) {
            ddl.session().setOnCommit(table.id(), action);
        }
    }

    /** Empties or drops the temporary tables that have an ON COMMIT action, which are given by ID. */
    public static void runOnCommit(Map<Long, OnCommit> actions, StatementScope scope) {
        List<ObjectAddress> dropped = new ArrayList<>();
        List<TableDef> emptied = new ArrayList<>();
        actions.forEach((id, action) -> {
            TableDef table = scope.view().catalog().table(id);
            if (table != null && action == OnCommit.DROP) {
                dropped.add(ObjectAddress.of(table));
            } else if (table != null) {
                emptied.add(table);
            }
        });
        scope.rows().lateChecks().setConstraints(null, false); // The deferred checks must see the rows.
        scope.schema().drop(dropped, true);
        if (emptied.stream()
                .anyMatch(table ->
                        scope.view().table(table).scan(KeyRange.all(), false).next())) {
            scope.schema().truncate(emptied);
        }
    }

    /** Returns the new value of each changed option, with null for DEFAULT, given the current storage parameters. */
    private static Map<TableOption, @Nullable String> parseOptions(List<Option> nodes, List<String> current) {
        Map<TableOption, @Nullable String> options = new EnumMap<>(TableOption.class);
        List<String> parameters = new ArrayList<>(current);
        List<Option> added = new ArrayList<>();
        for (Option node : nodes) {
            String name = node.name().text();
            String value = SettingValues.of(name, node.value());
            if (name.equals(Option.UNLOGGED)) {
                options.put(TableOption.UNLOGGED, Boolean.parseBoolean(value) ? value : null);
            } else if (name.matches(
                    "toast\\.(autovacuum_.*|log_autovacuum_min_duration|vacuum_(truncate|index_cleanup))")) {
                if (!node.isReset()) {
                    throw StatementErrors.unsupported("a parameter of a TOAST table", node);
                }
            } else if (!name.equalsIgnoreCase(TableOption.ENGINE.name())) {
                parameters.removeIf(parameter -> parameter.startsWith(name + "="));
                if (!node.isReset()) {
                    added.add(node);
                }
            } else if (options.containsKey(TableOption.ENGINE)) {
                throw errorAt(
                        node, ErrorCode.INVALID_DEFINITION, "option \"" + node.name() + "\" specified more than once");
            } else {
                options.put(TableOption.ENGINE, value);
            }
        }
        parameters.addAll(IndexOptions.parameters("table", added));
        options.put(TableOption.PARAMETERS, parameters.isEmpty() ? null : String.join(",", parameters));
        return options;
    }

    /** Runs SET or RESET on a locked table. */
    static void setOptions(DdlContext ddl, TableDef table, List<Option> nodes) {
        Map<TableOption, @Nullable String> options = parseOptions(nodes, table.parameters());
        if (table.isPartitioned()
                && (options.containsKey(TableOption.UNLOGGED) || options.get(TableOption.PARAMETERS) != null)) {
            throw new TarnException(
                            ErrorCode.WRONG_OBJECT_TYPE,
                            "cannot specify storage parameters or persistence for a partitioned table")
                    .withHint("Specify them for its leaf partitions instead.");
        }
        if (options.containsKey(TableOption.UNLOGGED)) {
            boolean unlogged = options.get(TableOption.UNLOGGED) != null;
            requirePersistenceChange(ddl.catalog(), table, unlogged);
            for (SequenceDef sequence : ddl.catalog().sequencesOf(table)) {
                ddl.schema().lock(sequence);
                ddl.schema().replaceObject(ddl.current(sequence).withUnlogged(unlogged));
            }
        }
        ddl.schema().setTableOptions(table, options);
    }

    /** Applies PostgreSQL's restrictions, so that PostgreSQL can restore a dump. */
    private static void requirePersistenceChange(Catalog catalog, TableDef table, boolean unlogged) {
        String message = "cannot change " + table.describe() + " to " + (unlogged ? "unlogged" : "logged");
        if (table.query() != null || table.name().isTemporary()) {
            throw new TarnException(
                    table.query() != null ? ErrorCode.WRONG_OBJECT_TYPE : ErrorCode.INVALID_TABLE_DEFINITION, message);
        }
        Stream<TableDef> related = unlogged
                ? catalog.referencesTo(table.id()).stream().map(ForeignKeyReference::table)
                : table.foreignKeys().stream()
                        .map(key -> Objects.requireNonNull(catalog.table(key.referencedTableId())));
        if (related.anyMatch(other -> other.id() != table.id()
                && other.isUnlogged() != unlogged
                && !other.name().isTemporary())) {
            throw new TarnException(ErrorCode.INVALID_TABLE_DEFINITION, message)
                    .withDetail("A logged table cannot reference an unlogged table.");
        }
    }

    static SortedMap<String, String> validateOptions(List<Option> nodes) {
        SortedMap<String, String> options = new TreeMap<>();
        if (nodes.isEmpty()) {
            return options;
        }
        for (var option : parseOptions(nodes, List.of()).entrySet()) {
            if (option.getValue() != null) {
                options.put(option.getKey().name(), option.getKey().validate(option.getValue()));
            }
        }
        return options;
    }

    public static void truncate(DdlContext ddl, Truncate node) {
        for (QualifiedName name : node.only()) {
            StatementErrors.require(
                    !ddl.names().requireTable(name).isPartitioned(),
                    name,
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "cannot truncate only a partitioned table");
        }
        List<TableDef> tables = new ArrayList<>(
                node.tables().stream().map(ddl.names()::requireTable).distinct().toList());
        Set<Long> ids = tables.stream().map(TableDef::id).collect(Collectors.toCollection(HashSet::new));
        boolean cascade = node.behavior() == DropBehavior.CASCADE;
        for (int i = 0; i < tables.size(); i++) {
            TableDef table = tables.get(i);
            if (cascade || table.isPartitioned()) {
                // The partitions of a table, and the keys that reference it, are known only once it is locked.
                ddl.schema().lockToTruncate(table);
                Stream<TableDef> referencing = ddl.catalog().referencesToRowsOf(table).stream()
                        .filter(reference -> cascade
                                && reference
                                                .table()
                                                .jobs()
                                                .ofPart(reference.key().id())
                                        == null)
                        .map(ForeignKeyReference::table);
                Stream.concat(ddl.catalog().partitionsOf(table).stream(), referencing)
                        .filter(other -> ids.add(other.id()))
                        .forEach(tables::add);
            }
        }
        List<TableDef> withTriggers = tables.stream()
                .filter(table -> table.triggers().stream()
                        .anyMatch(trigger -> trigger.events().contains(TriggerDef.Event.TRUNCATE)))
                .toList();
        if (!withTriggers.isEmpty()) {
            ddl.schema().requireLocks("TRUNCATE fires a trigger.");
            tables.forEach(ddl.schema()::lock);
            tables.forEach(ddl.schema()::requireNoPendingEvents);
        }
        List<StatementTriggers.Operation> operations = withTriggers.stream()
                .filter(table -> !ddl.schema().explains())
                .map(table -> ddl.scope().rows().triggers().begin(table, TriggerDef.Event.TRUNCATE, List.of(), false))
                .toList();
        ddl.schema().truncate(tables);
        operations.forEach(StatementTriggers.Operation::end);
        for (TableDef table : tables) {
            if (node.restartIdentity()) {
                for (SequenceDef sequence : ddl.catalog().sequencesOf(table)) {
                    ddl.schema().lock(sequence);
                    ddl.schema().restartSequence(sequence, sequence.options().start());
                }
            }
        }
    }
}
