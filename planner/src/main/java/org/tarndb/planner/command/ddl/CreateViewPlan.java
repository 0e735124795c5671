package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.CreateView;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.analyzer.WriteTarget;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.view.ReadView;

/**
 * The plan for CREATE VIEW, and the definition of materialized views and policies.
 *
 * @param planners creates a query planner for the catalog that is current at execution time
 */
public record CreateViewPlan(BiFunction<ReadView, StatementContext, QueryPlanner> planners) {
    private QueryPlanner planner(DdlContext ddl) {
        return planners.apply(ddl.scope().view(), ddl.session().context());
    }

    /** A stored query, and the objects that it uses directly or through views. */
    record Definition(List<ColumnDef> columns, StoredSql query, Set<SchemaObject> used) {
        boolean usesTemporary() {
            return used.stream().anyMatch(object -> object.name().isTemporary());
        }
    }

    /** Analyzes the query of a statement, and locks the objects that it uses. */
    Definition define(DdlContext ddl, Query query, List<Identifier> columnNames, Node node) {
        QueryPlanner planner = planner(ddl);
        List<ResultColumn> outputs =
                planner.context().withCompleteTree().withFixedLiterals(() -> planner.analyze(query));
        List<ColumnDef> columns = TableCommands.columnsOf(ddl, outputs, columnNames, node);
        if (!planner.context().parameters().toList().isEmpty()) {
            throw errorAt(
                    node,
                    node instanceof CreateTableAs ? ErrorCode.FEATURE_NOT_SUPPORTED : ErrorCode.UNDEFINED_PARAMETER,
                    "a view or policy cannot have parameters");
        }
        ResolvedTree tree = planner.context().tree();
        tree.find(QualifiedName.class).stream()
                .flatMap(name -> Stream.ofNullable(tree.of(name).relation))
                .forEach(table -> ddl.session().authorizer().requireOnSchema(table.schema(), Privilege.USAGE));
        QueryReferences.rejectFixedCsn(query);
        StoredSql stored = new QueryReferences(planner.context()).store(query);
        QueryPlanner again = planner(ddl);
        again.context().withCompleteTree();
        QueryReferences.requireUnambiguous("view", () -> again.analyze(SyntaxCache.query(stored.text())));
        Set<SchemaObject> used = new HashSet<>();
        lockTransitively(ddl, stored, used);
        ddl.lockNames(stored.uses());
        return new Definition(columns, stored, used);
    }

    public void create(DdlContext ddl, CreateView node) {
        Definition defined = define(ddl, node.query(), node.columns(), node);
        List<ColumnDef> columns = defined.columns;
        ObjectName name = ddl.nameForCreate(node.name(), node.temporary() || defined.usesTemporary());
        columns.forEach(column -> ddl.lockType(column, name));
        ViewDef.Source source = WriteTarget.sourceOf(SyntaxCache.query(defined.query.text()), planner(ddl));
        LongFunction<ViewDef> definition = id -> ViewHandler.withOptions(
                new ViewDef(id, name, columns, defined.query, Map.of(), source, List.of()), node.options());
        boolean replaces = node.orReplace()
                && (ddl.names().catalog().isNameInUse(name) || !ddl.schema().tryReserveName(name));
        if (!replaces) {
            ddl.own(ddl.schema().createObject(definition));
            return;
        }
        if (!(ddl.catalog().object(name) instanceof ViewDef old)) {
            throw errorAt(node.name(), ErrorCode.WRONG_OBJECT_TYPE, "\"" + name + "\" is not a view");
        }
        ddl.session().authorizer().requireOwner(old);
        if (defined.used.contains(old)) {
            throw errorAt(
                    node, ErrorCode.INVALID_OBJECT_DEFINITION, "infinite recursion detected in " + old.describe());
        }
        replace(ddl, node, old, definition.apply(old.id()).withTriggers(old.triggers()));
    }

    private static void replace(DdlContext ddl, CreateView node, ViewDef old, ViewDef view) {
        ddl.schema().lock(old);
        List<ColumnDef> kept =
                old.columns().stream().map(column -> column.withDefault(null)).toList();
        if (Collections.indexOfSubList(view.columns(), kept) != 0) {
            throw errorAt(
                            node,
                            ErrorCode.INVALID_TABLE_DEFINITION,
                            "cannot drop, rename or change the type of columns of " + old.describe())
                    .withHint("Add new columns at the end, or drop the view first.");
        }
        ddl.session().authorizer().requireOwner(old); // The owner may have changed during the wait.
        ddl.schema()
                .replaceObject(view.withColumns(Stream.concat(
                                old.columns().stream(), view.columns().stream().skip(kept.size()))
                        .toList()));
    }

    /** Locks the dependencies of nested views too, so that concurrent replacements cannot form a cycle. */
    private static void lockTransitively(DdlContext ddl, StoredSql query, Set<SchemaObject> locked) {
        for (ObjectAddress address : query.uses()) {
            SchemaObject object = ddl.names().catalog().object(address.id());
            if (object != null && locked.add(object)) {
                ddl.schema().lock(object, LockMode.ACCESS_SHARE);
                StoredSql nested = object.kind().hasRows() ? object.query() : null;
                if (nested != null) {
                    lockTransitively(ddl, nested, locked);
                }
            }
        }
    }
}
