package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.ChangePublication;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.SnapshotLocationParser;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.constraint.RowExpressionBinder;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.catalog.LogicalPublication.Member;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.PublicationEditor;

/** PostgreSQL's form of CREATE, ALTER and DROP PUBLICATION. */
public final class PublicationCommands {
    private PublicationCommands() {}

    public static void run(DdlContext ddl, ChangePublication node) {
        PublicationEditor editor = ddl.schema().publications();
        for (Identifier identifier : node.names()) {
            String name = identifier.text();
            LogicalPublication old = editor.lockLogical(name);
            if (node.action() == ChangePublication.Action.CREATE) {
                editor.requireUnusedName(name);
                old = new LogicalPublication(
                        ddl.schema().nextId(),
                        ddl.session().authorizer().userId(),
                        node.allTables(),
                        List.of(),
                        new TreeMap<>(),
                        List.of(),
                        List.of(Action.values()),
                        false,
                        false);
            } else if (ddl.catalog().publications().containsKey(name)) {
                throw StatementErrors.unsupported("this statement for a publication of table snapshots", identifier);
            } else if (old == null && node.ifExists()) {
                ddl.skipMissing("publication \"" + name + "\"");
                continue;
            } else if (old == null) {
                throw errorAt(identifier, ErrorCode.UNDEFINED_OBJECT, "publication \"" + name + "\" does not exist");
            }
            if (node.action() == ChangePublication.Action.RENAME) {
                String newName = Objects.requireNonNull(node.target()).text();
                editor.lockLogical(newName);
                editor.requireUnusedName(newName);
                editor.putLogical(newName, old);
                editor.requireRenamable(name); // A slot may have started during the wait for writers.
            }
            editor.putLogical(
                    name,
                    switch (node.action()) {
                        case DROP, RENAME -> null;
                        case OWNER ->
                            old.withOptions(
                                    UserCommands.resolve(ddl, Objects.requireNonNull(node.target())),
                                    old.actions(),
                                    old.viaRoot(),
                                    old.generatedColumns());
                        default -> withObjects(ddl, node, withOptions(old, node.options()));
                    });
        }
    }

    private static LogicalPublication withOptions(LogicalPublication old, List<Option> options) {
        SnapshotLocationParser.rejectDuplicateOptions(options);
        List<Action> actions = old.actions();
        boolean viaRoot = old.viaRoot();
        boolean generated = old.generatedColumns();
        for (Option option : options) {
            String value = SqlPrinter.print(option.value()).replace("'", "").toLowerCase(Locale.ROOT);
            switch (option.name().text()) {
                case "publish" -> actions = actions(option, value);
                case "publish_via_partition_root" ->
                    viaRoot = SettingValues.parseBoolean("publish_via_partition_root", value);
                case "publish_generated_columns" ->
                    generated = oneOf(option, value, "stored|none").equals("stored");
                default ->
                    throw errorAt(
                            option,
                            ErrorCode.SYNTAX_ERROR,
                            "unrecognized publication parameter: \"" + option.name() + "\"");
            }
        }
        return old.withOptions(old.ownerId(), actions, viaRoot, generated);
    }

    private static List<Action> actions(Option option, String list) {
        Set<Action> actions = EnumSet.noneOf(Action.class);
        for (String word : list.isBlank() ? new String[0] : list.split(",", -1)) {
            actions.add(Action.valueOf(
                    oneOf(option, word.strip(), "insert|update|delete|truncate").toUpperCase(Locale.ROOT)));
        }
        return List.copyOf(actions);
    }

    private static String oneOf(Option option, String value, String choices) {
        if (!value.matches(choices)) {
            throw errorAt(
                    option,
                    ErrorCode.SYNTAX_ERROR,
                    "invalid value for publication parameter \"" + option.name() + "\": \"" + value + "\"");
        }
        return value;
    }

    private static LogicalPublication withObjects(DdlContext ddl, ChangePublication node, LogicalPublication old) {
        String publication = "publication \"" + node.names().get(0).text() + "\"";
        if (old.allTables() && !node.items().isEmpty()) {
            throw errorAt(node, ErrorCode.OBJECT_NOT_IN_STATE, publication + " is defined as FOR ALL TABLES");
        }
        boolean keeps = node.action() != ChangePublication.Action.SET;
        boolean removes = node.action() == ChangePublication.Action.REMOVE;
        Map<Long, Member> members = new LinkedHashMap<>();
        SortedMap<String, Long> schemas = new TreeMap<>();
        if (keeps) {
            old.membersIn(ddl.catalog()).forEach(member -> members.put(member.tableId(), member));
            old.schemasIn(ddl.catalog())
                    .forEach(schema -> schemas.put(schema, ddl.catalog().schemaId(schema)));
        }
        for (ChangePublication.Item item : node.items()) {
            String object;
            boolean existed;
            if (item.isSchema()) {
                String schema = schemaOf(ddl, item);
                object = "schema \"" + schema + "\"";
                existed = (removes
                                ? schemas.remove(schema)
                                : schemas.put(schema, ddl.catalog().schemaId(schema)))
                        != null;
            } else {
                TableDef table = tableOf(ddl, item);
                Member member = memberOf(ddl, table, item);
                Member previous = removes ? members.remove(table.id()) : members.put(table.id(), member);
                object = table.describeRelation();
                existed = previous != null;
                if (!removes
                        && previous != null
                        && !previous.equals(member)
                        && node.action() != ChangePublication.Action.ADD) {
                    throw errorAt(
                            item,
                            ErrorCode.DUPLICATE_OBJECT,
                            "conflicting column lists or WHERE clauses for " + object);
                }
            }
            if (removes && !existed) {
                throw errorAt(item, ErrorCode.UNDEFINED_OBJECT, object + " is not part of the publication");
            }
            if (existed && node.action() == ChangePublication.Action.ADD) {
                throw errorAt(item, ErrorCode.DUPLICATE_OBJECT, object + " is already member of " + publication);
            }
        }
        for (Member member : members.values()) {
            TableDef table = Objects.requireNonNull(ddl.catalog().table(member.tableId()));
            boolean hasColumns = !member.columnNumbers().isEmpty();
            if ((table.isPartitioned() && !old.viaRoot() && (hasColumns || member.filter() != null))
                    || (hasColumns && !schemas.isEmpty())) {
                throw errorAt(
                                node,
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "cannot use a column list or WHERE clause for " + table.describeRelation() + " in "
                                        + publication)
                        .withDetail(
                                "A partitioned table needs publish_via_partition_root, and a column list excludes TABLES IN SCHEMA.");
            }
        }
        return old.withObjects(List.copyOf(members.values()), schemas);
    }

    private static String schemaOf(DdlContext ddl, ChangePublication.Item item) {
        String schema = item.name() != null
                ? item.name().last().text()
                : ddl.session().searchPath().schemas().stream()
                        .filter(ddl.catalog()::hasSchema)
                        .findFirst()
                        .orElse("");
        if (Catalog.isSystemSchema(schema) || SearchPath.isTemporary(schema)) {
            throw errorAt(
                    item, ErrorCode.INVALID_PARAMETER_VALUE, "cannot add schema \"" + schema + "\" to publication");
        }
        ddl.names().requireSchema(schema);
        ddl.schema().useSchema(schema);
        return schema;
    }

    private static TableDef tableOf(DdlContext ddl, ChangePublication.Item item) {
        SchemaObject found = ddl.names().requireRelation(Objects.requireNonNull(item.name()));
        ddl.schema().lock(found, LockMode.ACCESS_SHARE);
        if (!(ddl.catalog().object(found.id()) instanceof TableDef table) || !LogicalPublication.isPublishable(table)) {
            throw errorAt(
                            item,
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "cannot add " + found.describeRelation() + " to publication")
                    .withDetail("Only permanent tables can be published.");
        }
        return table;
    }

    private static Member memberOf(DdlContext ddl, TableDef table, ChangePublication.Item item) {
        SortedSet<Integer> numbers = new TreeSet<>();
        for (Identifier column : item.columns()) {
            if (!numbers.add(table.columnNumber(NameResolver.requireColumn(table, column)))) {
                throw errorAt(
                        column,
                        ErrorCode.DUPLICATE_OBJECT,
                        "duplicate column \"" + column.text() + "\" in publication column list");
            }
        }
        Expression condition = item.filter();
        StoredSql filter = null;
        if (condition != null) {
            BindContext context = ddl.newBindContext().withoutInlining();
            new RowExpressionBinder(table, "publication WHERE expression", condition, context).bindCheck();
            filter = ddl.store(condition, table.name(), table, context);
            if (filter.uses().stream().anyMatch(used -> used.kind() != ObjectKind.COLUMN)
                    || filter.columns(table).stream()
                            .anyMatch(column -> !column.embeddedTypeIds().isEmpty())) {
                throw StatementErrors.unsupported(
                        "a user-defined type or function in a publication WHERE expression", condition);
            }
            new RowExpressionBinder(table, "publication WHERE expression", filter.text()).bindCondition();
        }
        return new Member(table.id(), List.copyOf(numbers), filter);
    }

    /** Returns the statements that create the publications of a catalog. */
    static List<String> dump(Catalog catalog) {
        List<String> statements = new ArrayList<>();
        catalog.streams().visiblePublications().forEach((name, publication) -> {
            List<String> objects = new ArrayList<>(publication.allTables() ? List.of("ALL TABLES") : List.of());
            for (Member member : publication.membersIn(catalog)) {
                TableDef table = Objects.requireNonNull(catalog.table(member.tableId()));
                List<String> columns = Lists.map(
                        member.columnNumbers(),
                        number -> Identifiers.quote(table.columns()
                                .get(table.ordinalOfNumber(number))
                                .name()));
                String filter = member.filterIn(catalog, table);
                objects.add("TABLE " + DdlGenerator.name(table)
                        + (columns.isEmpty() ? "" : " (" + String.join(", ", columns) + ")")
                        + (filter == null ? "" : " WHERE (" + filter + ")"));
            }
            publication
                    .schemasIn(catalog)
                    .forEach(schema -> objects.add("TABLES IN SCHEMA " + Identifiers.quote(schema)));
            statements.add("CREATE PUBLICATION " + Identifiers.quote(name)
                    + (objects.isEmpty() ? "" : " FOR " + String.join(", ", objects))
                    + " WITH (publish = '"
                    + String.join(", ", Lists.map(publication.actions(), Action::name))
                            .toLowerCase(Locale.ROOT) + "'"
                    + (publication.viaRoot() ? ", publish_via_partition_root = true" : "")
                    + (publication.generatedColumns() ? ", publish_generated_columns = stored" : "") + ")");
        });
        return statements;
    }
}
