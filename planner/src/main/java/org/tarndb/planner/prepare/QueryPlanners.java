package org.tarndb.planner.prepare;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.PlannedQuery;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.ZoneConversions;
import org.tarndb.planner.analyzer.query.PlanContext;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.analyzer.simple.PointQuery;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.view.ReadView;

/** The factory of the query planners of one database. Thread-safe. */
public final class QueryPlanners {
    private final Database database;
    /** Created on first use. A race creates two instances, which is harmless. */
    private volatile @Nullable InformationSchema systemViews;

    private final boolean useFastPath;

    public QueryPlanners(Database database, boolean useFastPath) {
        this.database = database;
        this.useFastPath = useFastPath;
    }

    /**
     * Creates a planner for one statement.
     *
     * @param searchPath the schemas for unqualified names
     * @param view the source of the catalog and of table statistics
     * @param parameterTypes explicit parameter types; elements that are null or missing are inferred
     * @param execution the source of cancellation, and the resolver for AS OF clauses and table snapshots
     */
    public QueryPlanner create(
            SearchPath searchPath,
            ReadView view,
            List<@Nullable ColumnDef> parameterTypes,
            @Nullable Variables variables,
            StatementContext execution,
            PrivilegeCollector privileges,
            PlanGuards guards) {
        BindContext context = new BindContext(
                new NameResolver(view.catalog(), searchPath),
                new ParameterTypes(parameterTypes, execution.parameterTargets()),
                execution.cancellation(),
                privileges);
        context.setStatement(execution);
        context.setGuards(guards);
        context.setZoneConversions(new ZoneConversions(execution.zoneConversions()));
        context.setVariables(variables);
        return new DefaultQueryPlanner(
                context,
                () -> new QueryCompilation(
                        context, new PlanContext(view, execution, this::systemViews, AccessPaths.ALL, guards)),
                useFastPath);
    }

    /** Returns the part of a new planner that represents every query in relational algebra. */
    public static QueryCompilation withoutFastPath(QueryPlanner planner) {
        return ((DefaultQueryPlanner) planner).compilation();
    }

    public InformationSchema systemViews() {
        InformationSchema views = systemViews;
        if (views == null) {
            views = new InformationSchema(database);
            systemViews = views;
        }
        return views;
    }

    /** Plans a query as a statement. */
    public static StatementPlan planQuery(Query query, QueryPlanner planner) {
        PlannedQuery planned = planner.plan(query);
        List<SqlType> types = planner.context().parameters().toList();
        if (planner.context().locksRows()) {
            return new LockingPlan(planned.plan(), planned.columns(), types);
        }
        return planner.context().isStateful()
                ? new EagerQueryPlan(planned.plan(), planned.columns(), types)
                : PointQuery.ifPossible(new RowsPlan(planned.plan(), planned.columns(), types));
    }
}
