package org.tarndb.planner.session;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Insert.Overriding;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.locking.LockClauses;
import org.tarndb.planner.analyzer.locking.LockedTable;
import org.tarndb.planner.analyzer.simple.SimplePlanner;
import org.tarndb.planner.calcite.PlanContext;
import org.tarndb.planner.command.CommandPlanner;
import org.tarndb.planner.command.ExplainPlan;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.DdlPlanner;
import org.tarndb.planner.command.snapshot.SnapshotCommandPlanner;
import org.tarndb.planner.exec.VersionResolver;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.optimizer.AccessPaths;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.view.ReadView;

/** The dispatcher that routes each statement to the planner for its kind. Thread-safe. */
final class StatementPlanner {
    private final OptimizedPlanFactory queryPlans;
    private final SqlEngine.PlanningPath path;

    StatementPlanner(Database database, SqlEngine.PlanningPath path) {
        this.queryPlans = new OptimizedPlanFactory(database);
        this.path = path;
    }

    /**
     * Plans a statement.
     *
     * @param searchPath the schemas for unqualified names
     * @param view the source of the catalog and of table statistics
     * @param parameterTypes explicit parameter types; elements that are null or missing are inferred
     * @param versions the resolver for AS OF clauses and table snapshots
     */
    StatementPlan plan(
            Statement statement,
            SearchPath searchPath,
            ReadView view,
            List<@Nullable SqlType> parameterTypes,
            VersionResolver versions) {
        if (statement instanceof Explain node) {
            ExplainPlan.requireSupported(node);
            return new ExplainPlan(plan(node.statement(), searchPath, view, parameterTypes, versions));
        }
        String schema = searchPath.schemas().get(0);
        StatementPlan command = CommandPlanner.plan(statement, schema);
        if (command == null) {
            command = DdlPlanner.plan(statement, schema);
        }
        if (command == null) {
            command = SnapshotCommandPlanner.plan(statement, schema);
        }
        if (command != null) {
            return command;
        }
        if (statement instanceof CreateTableAs node) {
            return planCreateTableAs(node, searchPath, view, parameterTypes, versions);
        }
        rejectUnsupported(statement);
        if (statement instanceof QueryExpression query && !query.locks().isEmpty()) {
            List<LockedTable> tables = LockClauses.resolve(query, schema, view.catalog());
            return planLocking(query, tables, new PlanContext(view, schema, parameterTypes, AccessPaths.ALL, versions));
        }
        if (path == SqlEngine.PlanningPath.SIMPLE_FIRST || isDefaultValues(statement)) {
            StatementPlan simple = SimplePlanner.plan(statement, schema, view.catalog(), parameterTypes);
            if (simple != null) {
                return simple;
            }
        }
        return queryPlans.plan(statement, new PlanContext(view, schema, parameterTypes, AccessPaths.ALL, versions));
    }

    private StatementPlan planLocking(QueryExpression query, List<LockedTable> tables, PlanContext context) {
        StatementPlan simple = path == SqlEngine.PlanningPath.SIMPLE_FIRST
                ? SimplePlanner.planLocking(query, tables, context.parameterTypes())
                : null;
        return simple != null ? simple : queryPlans.planLocking(query, tables, context);
    }

    private StatementPlan planCreateTableAs(
            CreateTableAs node,
            SearchPath searchPath,
            ReadView view,
            List<@Nullable SqlType> parameterTypes,
            VersionResolver versions) {
        Query query = node.query();
        if (query instanceof QueryExpression expression && !expression.locks().isEmpty()) {
            throw LockClauses.unsupportedWith(expression, "CREATE TABLE AS");
        }
        return new CreateTableAsPlan(
                node,
                searchPath.schemas().get(0),
                plan(query, searchPath, view, parameterTypes, versions).parameterTypes(),
                (currentView, context) -> (QueryPlan) plan(query, searchPath, currentView, parameterTypes, context));
    }

    /** Returns whether the statement is INSERT ... DEFAULT VALUES, which has no query to optimize. */
    private static boolean isDefaultValues(Statement statement) {
        return statement instanceof Insert insert && insert.source() == null;
    }

    private static void rejectUnsupported(Statement statement) {
        if (statement instanceof Merge) {
            throw StatementErrors.unsupported("MERGE", statement);
        }
        if (statement instanceof Insert insert) {
            rejectIfPresent("ON CONFLICT", insert.onConflict());
            if (insert.overriding() != Overriding.UNSPECIFIED) {
                throw StatementErrors.unsupported("OVERRIDING", insert);
            }
            rejectReturning(insert.returning());
        } else if (statement instanceof Update update) {
            rejectReturning(update.returning());
        } else if (statement instanceof Delete delete) {
            rejectReturning(delete.returning());
        }
    }

    private static void rejectReturning(List<SelectItem> returning) {
        rejectIfPresent("RETURNING", returning.isEmpty() ? null : returning.get(0));
    }

    private static void rejectIfPresent(String feature, @Nullable Node clause) {
        if (clause != null) {
            throw StatementErrors.unsupported(feature, clause);
        }
    }
}
