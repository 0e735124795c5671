package org.tarndb.planner.prepare;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.CreateView;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.RenameEnumValue;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.ShowCatalog;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.PlannedQuery;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.analyzer.query.PlanContext;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.analyzer.simple.PointQuery;
import org.tarndb.planner.command.CommandPlanner;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.copy.CopyPlanner;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.CreateViewPlan;
import org.tarndb.planner.command.ddl.DdlPlanner;
import org.tarndb.planner.command.ddl.EnumCommands;
import org.tarndb.planner.command.show.ShowCatalogPlan;
import org.tarndb.planner.command.snapshot.BackupPlanner;
import org.tarndb.planner.command.snapshot.SnapshotCommandPlanner;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.view.ReadView;

/** The dispatcher that routes each statement to the planner for its kind. Thread-safe. */
public final class StatementPlanner {
    private final Database database;
    /** Created on first use. A race creates two instances, which is harmless. */
    private volatile @Nullable InformationSchema systemViews;

    private final boolean useFastPath;

    public StatementPlanner(Database database, boolean useFastPath) {
        this.database = database;
        this.useFastPath = useFastPath;
    }

    /**
     * Plans a statement.
     *
     * @param searchPath the schemas for unqualified names
     * @param view the source of the catalog and of table statistics
     * @param parameterTypes explicit parameter types; elements that are null or missing are inferred
     * @param execution the source of cancellation, and the resolver for AS OF clauses and table snapshots
     */
    public StatementPlan plan(
            Statement statement,
            SearchPath searchPath,
            ReadView view,
            List<@Nullable SqlType> parameterTypes,
            StatementContext execution,
            PrivilegeCollector privileges) {
        if (statement instanceof Explain node) {
            StatementPlan explained = plan(node.statement(), searchPath, view, parameterTypes, execution, privileges);
            return new ExplainPlan(node, explained instanceof PointQuery point ? point.fallback() : explained);
        }
        if (statement instanceof SessionStatement) {
            throw StatementErrors.unsupported("EXPLAIN of this statement", statement);
        }
        if (statement instanceof ShowCatalog node) {
            return new ShowCatalogPlan(node, searchPath, database);
        }
        if (statement instanceof Backup node) {
            return BackupPlanner.plan(node);
        }
        StatementPlan command = CommandPlanner.plan(statement);
        if (command == null) {
            command = DdlPlanner.plan(statement);
        }
        if (command == null) {
            command = SnapshotCommandPlanner.plan(statement);
        }
        if (command != null) {
            return command;
        }
        if (statement instanceof Copy node) {
            return CopyPlanner.plan(
                    node,
                    queryPlanner(searchPath, view, parameterTypes, execution, privileges)
                            .context(),
                    query -> plan(query, searchPath, view, parameterTypes, execution, privileges));
        }
        if (statement instanceof RenameEnumValue node) {
            return EnumCommands.planRename(
                    node,
                    (current, context) ->
                            queryPlanner(searchPath, current, List.of(), context, new PrivilegeCollector()));
        }
        if (statement instanceof CreateView node) {
            return new CreateViewPlan(
                    node,
                    (current, context) ->
                            queryPlanner(searchPath, current, List.of(), context, new PrivilegeCollector()));
        }
        if (statement instanceof CreateTableAs node) {
            return planCreateTableAs(node, searchPath, view, parameterTypes, execution, privileges);
        }

        QueryPlanner planner = queryPlanner(searchPath, view, parameterTypes, execution, privileges);
        return statement instanceof Query query ? planQuery(query, planner) : DmlPlanner.plan(statement, planner);
    }

    private QueryPlanner queryPlanner(
            SearchPath searchPath,
            ReadView view,
            List<@Nullable SqlType> parameterTypes,
            StatementContext execution,
            PrivilegeCollector privileges) {
        BindContext context = new BindContext(
                new NameResolver(view.catalog(), searchPath),
                new ParameterTypes(parameterTypes, execution.parameterTargets()),
                execution.cancellation(),
                privileges);
        context.setStatement(execution);
        return new DefaultQueryPlanner(
                context,
                () -> new QueryCompilation(
                        context, new PlanContext(view, execution, this::systemViews, AccessPaths.ALL)),
                useFastPath);
    }

    public InformationSchema systemViews() {
        InformationSchema views = systemViews;
        if (views == null) {
            views = new InformationSchema(database);
            systemViews = views;
        }
        return views;
    }

    private static StatementPlan planQuery(Query query, QueryPlanner planner) {
        PlannedQuery planned = planner.plan(query);
        List<SqlType> types = planner.context().parameters().toList();
        if (planner.context().locksRows()) {
            return new LockingPlan(planned.plan(), planned.columns(), types);
        }
        return planner.context().isStateful()
                ? new EagerQueryPlan(planned.plan(), planned.columns(), types)
                : PointQuery.ifPossible(new RowsPlan(planned.plan(), planned.columns(), types));
    }

    private StatementPlan planCreateTableAs(
            CreateTableAs node,
            SearchPath searchPath,
            ReadView view,
            List<@Nullable SqlType> parameterTypes,
            StatementContext execution,
            PrivilegeCollector privileges) {
        Query query = node.query();
        StatementPlan source = plan(query, searchPath, view, parameterTypes, execution, privileges);
        if (source instanceof LockingPlan) {
            throw StatementErrors.unsupported("a locking clause in CREATE TABLE AS", query);
        }
        return new CreateTableAsPlan(node, source.parameterTypes(), (currentView, context) -> {
            PrivilegeCollector current = new PrivilegeCollector();
            StatementPlan plan = plan(query, searchPath, currentView, parameterTypes, context, current);
            current.result().check(context.session().services().authorizer());
            return (QueryPlan) plan;
        });
    }
}
