package org.tarndb.planner.analyzer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression.With;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.Recheck;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.ColumnDef;

/** The planner for the queries and subqueries of one statement. Not thread-safe. */
public interface QueryPlanner {
    BindContext context();

    default PlannedQuery plan(Query query) {
        return plan(query, List.of());
    }

    /**
     * Plans a query whose results are stored in table columns.
     *
     * @param targets the column that receives each output, as in {@link ExpressionBinder#bindAssigned}; null or missing
     *     for an output that is not stored
     */
    PlannedQuery plan(Query query, List<@Nullable ColumnDef> targets);

    /**
     * Analyzes a query that is only stored or printed, and returns its columns. As in PostgreSQL, errors that only the
     * optimizer detects are reported when the query runs.
     */
    List<ResultColumn> analyze(Query query);

    /**
     * Plans the source of a data-modifying statement: a SELECT whose select list is bound by the caller.
     *
     * @param usesFirstMatch whether the result depends on which of a target row's matches comes first
     */
    Plan planSource(Select select, SourceColumns columns, boolean usesFirstMatch);

    /** Plans the subqueries of a recheck, without adding them to {@link #subPlans}. */
    void planRecheck(Recheck recheck);

    /** Returns the plans of all subqueries that have been planned so far. */
    List<SubPlan> subPlans();

    /** Returns a binder that accepts subqueries. Its expressions must be evaluated with an execution context. */
    ExpressionBinder binder(RowScope scope, String clause);

    /** Makes the WITH clause of a data-modifying statement visible to all later calls. */
    void with(With with);

    /**
     * A callback that binds the outputs of a source. It is called again if the fast path falls back to the optimizer.
     */
    @FunctionalInterface
    interface SourceColumns {
        List<Expr> bind(RowScope from, ExpressionBinder binder);
    }
}
