package org.tarndb.planner.command.show;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.ShowCatalog;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.command.ddl.DdlScript;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.Database;
import org.tarndb.txn.view.ReadView;

/** The plan for {@link ShowCatalog}. It is a query, so it uses the same read snapshot as the rest of its transaction. */
public record ShowCatalogPlan(ShowCatalog node, SearchPath path, Database database) implements QueryPlan {
    @Override
    public List<ResultColumn> columns() {
        Stream<String> labels = switch (node.kind()) {
            case SHOW_TABLES -> Stream.of("schema", "name", "type");
            case SHOW_INDEXES -> Stream.of("schema", "name", "table", "state", "definition");
            case DESCRIBE -> Stream.of("column", "type", "nullable", "default", "comment");
            case SHOW_CREATE_TABLE, SHOW_CREATE_VIEW, SHOW_CREATE_DATABASE, SHOW_CREATE_SERVER ->
                Stream.of("statement");
        };
        return labels.map(ListRows::text).toList();
    }

    @Override
    public Explainer.Node explain() {
        return Explainer.Node.heading(node.kind().sql());
    }

    @Override
    public Rows open(ReadView view, StatementContext context) {
        Catalog catalog = view.catalog();
        DdlGenerator ddl =
                new DdlGenerator(catalog, context.session().services().catalog());
        List<@Nullable Object[]> rows = switch (node.kind()) {
            case SHOW_TABLES -> tables(catalog);
            case SHOW_INDEXES -> indexes(catalog, ddl);
            case DESCRIBE -> describe(catalog, ddl);
            case SHOW_CREATE_TABLE, SHOW_CREATE_VIEW -> statements(DdlScript.ofRelation(ddl, relation(catalog)));
            case SHOW_CREATE_DATABASE -> statements(dump(catalog, ddl, context));
            case SHOW_CREATE_SERVER -> statements(DdlScript.ofServer(catalog));
        };
        return new ListRows(columns(), rows);
    }

    private List<String> dump(Catalog catalog, DdlGenerator ddl, StatementContext context) {
        List<SchemaObject> selected = node.tables().stream()
                .map(new NameResolver(catalog, path)::requireRelation)
                .toList();
        for (TableDef table : catalog.tablesWithJobs()) {
            if (selected.isEmpty() || selected.contains(table)) {
                context.session()
                        .services()
                        .warn("the dump does not include the unfinished job on " + table.describe());
            }
        }
        return selected.isEmpty()
                ? DdlScript.ofDatabase(ddl, database.sequences())
                : DdlScript.ofRelations(ddl, selected, database.sequences());
    }

    private SchemaObject relation(Catalog catalog) {
        return new NameResolver(catalog, path).requireRelation(Objects.requireNonNull(node.name()));
    }

    /** Sorts objects by name and omits the temporary objects of other sessions. */
    private <T extends SchemaObject> List<T> visible(Collection<T> objects) {
        return objects.stream()
                .filter(object -> path.canAccess(object.name().schema()) && !LargeObjectTables.includes(object))
                .sorted(Comparator.comparing(
                        SchemaObject::name,
                        Comparator.comparing(ObjectName::schema).thenComparing(ObjectName::name)))
                .toList();
    }

    private List<@Nullable Object[]> tables(Catalog catalog) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (SchemaObject object : visible(catalog.objects())) {
            if (object.kind().hasRows()) {
                rows.add(row(
                        object.name().schema(),
                        object.name().name(),
                        object.kind().label()));
            }
        }
        return rows;
    }

    private List<@Nullable Object[]> indexes(Catalog catalog, DdlGenerator ddl) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (TableDef table : visible(catalog.tables())) {
            ObjectName name = table.name();
            if (table.hasPrimaryKey()) {
                rows.add(row(name.schema(), table.primaryKeyName(), name.name(), "active", ddl.primaryKey(table)));
            }
            for (IndexDef index : table.indexes()) {
                if (!index.isReplacement()) {
                    String definition = (index.shape().isKey() ? "UNIQUE " : "") + ddl.shape(table, index.shape());
                    rows.add(row(
                            name.schema(),
                            index.name(),
                            name.name(),
                            index.isActive() ? "active" : "building",
                            definition));
                }
            }
        }
        return rows;
    }

    private List<@Nullable Object[]> describe(Catalog catalog, DdlGenerator ddl) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        ObjectName name = new NameResolver(catalog, path).resolve(Objects.requireNonNull(node.name()));
        VirtualTable systemView = new InformationSchema(database).find(name);
        if (systemView != null) {
            systemView
                    .columns()
                    .forEach(column -> rows.add(row(column.name(), column.type().toString(), "YES", null, null)));
            return rows;
        }
        SchemaObject relation = relation(catalog);
        for (ColumnDef column : relation.declaredColumns()) {
            rows.add(row(
                    column.name(),
                    column.type().toString(),
                    column.nullable() ? "YES" : "NO",
                    ddl.valueSource(relation, column),
                    catalog.comment(ObjectAddress.column(relation, column.name()))));
        }
        return rows;
    }

    private static List<@Nullable Object[]> statements(List<String> script) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        script.forEach(statement -> rows.add(row(statement + ";")));
        return rows;
    }

    private static @Nullable Object[] row(@Nullable Object... values) {
        return values;
    }
}
