package org.tarndb.planner.prepare;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression.With;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DeferredScope;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.PlannedQuery;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.query.QueryCompilation;
import org.tarndb.planner.analyzer.simple.SimpleSelectPlanner;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.Recheck;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.storage.catalog.ColumnDef;

/** The query planner of one statement. It loads Calcite only for a query that the fast path declines. */
final class DefaultQueryPlanner implements QueryPlanner {
    private final BindContext context;
    private final Supplier<QueryCompilation> compilations;
    private boolean useFastPath;
    private @Nullable QueryCompilation compilation;

    DefaultQueryPlanner(BindContext context, Supplier<QueryCompilation> compilations, boolean useFastPath) {
        this.context = context;
        this.compilations = compilations;
        this.useFastPath = useFastPath;
    }

    @Override
    public BindContext context() {
        return context;
    }

    @Override
    public PlannedQuery plan(Query query, List<@Nullable ColumnDef> targets) {
        PlannedQuery simple = useFastPath ? SimpleSelectPlanner.plan(query, targets, context) : null;
        return simple != null ? simple : compilation().plan(query, targets);
    }

    @Override
    public List<ResultColumn> analyze(Query query) {
        PlannedQuery simple = useFastPath ? SimpleSelectPlanner.plan(query, List.of(), context) : null;
        return simple != null ? simple.columns() : compilation().analyze(query);
    }

    @Override
    public Plan planSource(Select select, SourceColumns columns, boolean usesFirstMatch) {
        Plan simple = useFastPath && !context.tree().isComplete()
                ? SimpleSelectPlanner.planSource(select, columns, context)
                : null;
        return simple != null ? simple : compilation().planSource(select, columns, usesFirstMatch);
    }

    @Override
    public void planRecheck(Recheck recheck) {
        if (compilation != null) {
            compilation.planRecheck(recheck);
        }
    }

    @Override
    public List<SubPlan> subPlans() {
        return compilation == null ? List.of() : compilation.subPlans();
    }

    @Override
    public ExpressionBinder binder(RowScope scope, String clause) {
        if (context.tree().isComplete()) { // Only the full scope records the FROM item of a name.
            return compilation().binder(scope, clause);
        }
        return new ExpressionBinder(
                context, new DeferredScope(scope, () -> compilation().scope(scope, clause)), clause);
    }

    @Override
    public void with(With with) {
        useFastPath = false; // A common table expression may hide a table.
        compilation().with(with);
    }

    QueryCompilation compilation() {
        if (compilation == null) {
            compilation = compilations.get();
        }
        return compilation;
    }
}
