package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.CreateMaterializedView;
import org.tarndb.parser.ast.statement.CreateRoutine;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.ShowCatalog;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.CursorKeys;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.analyzer.simple.PointQuery;
import org.tarndb.planner.command.CallPlan;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.copy.CopyPlanner;
import org.tarndb.planner.command.ddl.CreateRoutinePlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.CreateViewPlan;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.MaterializedViews;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.command.show.ShowCatalogPlan;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.portal.Portals;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.QueryPlanners;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.view.ReadView;

/**
 * The inputs for planning one statement, and the planners of the statements that need them. Plans are
 * shared between sessions, so they must not retain this object.
 */
record StatementPlanner(
        StatementPreparer preparer,
        NamedStatements statements,
        Portals portals,
        ParsedStatement parsed,
        ReadView view,
        StatementContext context,
        PrivilegeCollector privileges,
        PlanGuards guards) {
    StatementPlan plan(Statement statement) {
        return StatementTable.plan(statement, this);
    }

    /** Returns the declared types with their current enum labels and composite fields. */
    private List<@Nullable ColumnDef> parameterTypes() {
        List<@Nullable ColumnDef> types = new ArrayList<>(parsed.parameterTypes());
        for (int i = 0; i < types.size(); i++) {
            ColumnDef declared = types.get(i);
            types.set(i, declared == null ? null : declared.refresh(view.catalog()));
        }
        return types;
    }

    QueryPlanner queries() {
        QueryPlanner planner = preparer.engine()
                .planners()
                .create(parsed.path(), view, parameterTypes(), parsed.variables(), context, privileges, guards);
        if (!(parsed.statement() instanceof Copy)) { // PostgreSQL analyzes COPY in each execution.
            planner.context().setLiterals(parsed.literals());
        }
        return planner;
    }

    /** Returns a source of query planners for the catalog that is current when the statement runs. */
    BiFunction<ReadView, StatementContext, QueryPlanner> queriesAtExecution() {
        QueryPlanners planners = preparer.engine().planners();
        SearchPath path = parsed.path();
        return (current, running) -> planners.create(
                path, current, List.of(), null, running, new PrivilegeCollector(), new PlanGuards(current, running));
    }

    StatementPlan query(Query node) {
        QueryPlanner planner = queries();
        if (parsed.isCursor()) {
            planner.context().setCursorQuery(CursorKeys.selectOf(node));
        }
        return QueryPlanners.planQuery(node, planner);
    }

    StatementPlan dml(Statement node) {
        return DmlPlanner.plan(node, queries());
    }

    StatementPlan onlineDml(OnlineDml node) {
        return new OnlineDmlPlan(node, DmlPlanner.plan(node.body(), queries()));
    }

    StatementPlan copy(Copy node) {
        return CopyPlanner.plan(node, queries().context(), this::plan);
    }

    StatementPlan call(CallProcedure node) {
        return CallPlan.of(node, queries().context());
    }

    StatementPlan createRoutine(CreateRoutine node) {
        return DdlCommand.of(new CreateRoutinePlan(node, queriesAtExecution(), RoutineCalls::language)::create);
    }

    StatementPlan show(ShowCatalog node) {
        return new ShowCatalogPlan(node, parsed.path(), preparer.engine().database());
    }

    StatementPlan explain(Explain node) {
        Statement statement = node.statement();
        if (statement instanceof SessionStatement) {
            throw StatementErrors.unsupported("EXPLAIN of this statement", statement);
        }
        StatementPlan plan = plan(statement);
        return new ExplainPlan(
                node,
                plan instanceof PointQuery point ? point.fallback() : plan,
                StatementTable.name(statement),
                guards.hidesRows());
    }

    StatementPlan createTableAs(CreateTableAs node) {
        return new CreateTableAsPlan(node, requirePlain(plan(node.query()), node.query()), sources(null));
    }

    StatementPlan createMaterializedView(CreateMaterializedView node) {
        Query query = node.definition().query();
        // Without data, the statement needs no privileges on the query's tables.
        StatementPlan source = node.definition().withData() ? plan(query) : Command.of(control -> {});
        return MaterializedViews.planCreate(
                node.definition(), source, new CreateViewPlan(queriesAtExecution()), this::sources);
    }

    StatementPlan refresh(Refresh node) {
        BiFunction<ReadView, StatementContext, QueryPlanner> queries = queriesAtExecution();
        return Command.of(control -> MaterializedViews.refresh(control, node, this::sources, queries));
    }

    /** Returns the planner of a query whose rows are stored. {@code stored} is null except for a materialized view. */
    private CreateTableAsPlan.SourcePlanner sources(@Nullable StoredSql stored) {
        QueryPlanners planners = preparer.engine().planners();
        SearchPath path = stored != null ? SearchPath.DEFAULT : parsed.path();
        List<@Nullable ColumnDef> types = stored != null ? List.of() : parameterTypes();
        Variables variables = stored != null ? null : parsed.variables();
        SessionLiterals literals = stored != null ? null : parsed.literals();
        return (query, scope, running) -> {
            PrivilegeCollector needed = new PrivilegeCollector();
            QueryPlanner planner = planners.create(
                    path, scope.view(), types, variables, running, needed, new PlanGuards(scope.view(), running));
            planner.context().setLiterals(literals);
            StatementPlan plan = stored != null
                    ? planner.context().inStoredSql(stored, () -> QueryPlanners.planQuery(query, planner))
                    : QueryPlanners.planQuery(query, planner);
            running.parameters().resolve(plan.parameterTypes());
            needed.result().check(running.session().services().authorizer(), stored == null);
            Collection<SchemaObject> sources =
                    needed.result().relationsIn(scope.view().catalog());
            sources.forEach(relation -> scope.lockSource(relation, path));
            needed.result().requirements().stream()
                    .map(RequiredPrivileges.Requirement::object)
                    .filter(used -> used.equals(scope.view().catalog().object(used.id())))
                    .forEach(scope::openDefinition);
            running.setTables(id -> sources.stream().anyMatch(used -> used instanceof TableDef && used.id() == id));
            return (QueryPlan) requirePlain(plan, query); // A view may have been replaced.
        };
    }

    private static StatementPlan requirePlain(StatementPlan source, Query query) {
        if (source instanceof LockingPlan) {
            throw StatementErrors.unsupported("a locking clause in a query whose rows are stored", query);
        }
        return source;
    }
}
