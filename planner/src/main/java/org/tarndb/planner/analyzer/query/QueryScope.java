package org.tarndb.planner.analyzer.query;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.Scope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.type.TypeKind;

/**
 * The scope of an expression in a query: the row of its FROM clause, then the rows of the enclosing queries.
 *
 * @param calls the collector of non-scalar calls, or null if the clause allows none
 * @param aliases select items that the clause may refer to by name
 * @param standalone whether the expression is evaluated outside any query
 */
record QueryScope(
        Environment environment,
        RowScope row,
        String clause,
        @Nullable QueryCalls calls,
        List<CallKind> allowed,
        List<OutputColumn> aliases,
        boolean standalone)
        implements Scope {
    QueryScope(Environment environment, RowScope row, String clause) {
        this(environment, row, clause, null, List.of(), List.of(), false);
    }

    static QueryScope standalone(Environment environment, RowScope row, String clause) {
        return new QueryScope(environment, row, clause, null, List.of(), List.of(), true);
    }

    /** Returns the scope for a part of the clause that allows fewer kinds of call. */
    QueryScope restrict(String part, CallKind... kinds) {
        return new QueryScope(
                environment, row, part, calls, Lists.filter(List.of(kinds), allowed::contains), aliases, standalone);
    }

    QueryScope withAliases(List<OutputColumn> columns) {
        return new QueryScope(environment, row, clause, calls, allowed, columns, standalone);
    }

    ExpressionBinder binder() {
        return new ExpressionBinder(environment.context(), this, clause);
    }

    @Override
    public @Nullable OutputColumn column(QualifiedName name) {
        OutputColumn column = row.column(name);
        ResolvedTree tree = environment.context().tree();
        if (column != null && tree.isComplete()) {
            tree.of(name).isColumn = true;
            tree.of(name).source = row.sourceOf(name, column);
        }
        if (column == null && name.isSimple()) {
            column = RowScope.find(aliases, name.last());
        }
        OuterRow outer = environment.outer();
        if (column != null || outer == null) {
            return column;
        }
        column = outer.scope().column(name);
        return column == null ? null : outer.capture(column);
    }

    @Override
    public @Nullable List<OutputColumn> columns(@Nullable QualifiedName relation) {
        List<OutputColumn> columns = row.columns(relation);
        ResolvedTree tree = environment.context().tree();
        if (columns != null && relation != null && tree.isComplete()) {
            RowScope.Relation item = Objects.requireNonNull(row.relation(relation));
            tree.of(relation).isRow = true;
            tree.of(relation).source = item.source();
            tree.of(relation).isScalar = item.isScalar();
        }
        OuterRow outer = environment.outer();
        if (columns != null || outer == null || relation == null) {
            return columns;
        }
        columns = outer.scope().columns(relation);
        return columns == null ? null : columns.stream().map(outer::capture).toList();
    }

    @Override
    public @Nullable OutputColumn wholeRow(QualifiedName relation) {
        OutputColumn value = row.wholeRow(relation);
        OuterRow outer = environment.outer();
        if (value != null || outer == null) {
            return value;
        }
        value = outer.scope().wholeRow(relation);
        return value == null ? null : outer.capture(value);
    }

    @Override
    public BoundSubquery subquery(Query query) {
        return environment.subqueries().analyze(query, this);
    }

    /** Binds a call. An aggregate belongs to the innermost query whose columns it uses. */
    @Override
    public Expr call(FunctionCall node, CallKind kind) {
        OuterRow outer = environment.outer();
        Runnable forgetCaptures = outer == null ? () -> {} : outer.mark();
        if (kind == CallKind.WINDOW) {
            requireAllowed(node, kind);
        }
        BoundCall call = new CallBinder(this).bind(node, kind);
        if (outer != null && (kind == CallKind.AGGREGATE || kind == CallKind.GROUPING) && call.usesOnlyOuterColumns()) {
            forgetCaptures.run();
            return outer.capture(outer.scope().call(node, kind));
        }
        // PostgreSQL evaluates a direct argument once for each group, but an accumulator reads it from each row.
        if (!node.withinGroup().isEmpty() && call.arguments().stream().anyMatch(Exprs::isVolatile)) {
            throw StatementErrors.unsupported("a volatile direct argument of an ordered-set aggregate", node);
        }
        Expr result = requireAllowed(node, kind).add(node, call);
        if (!node.withinGroup().isEmpty()
                && environment.context().functionName(node).startsWith("percentile_")
                && call.arguments().get(0).type().kind() != TypeKind.ARRAY) {
            // The accumulator reads the fraction from its rows, so it cannot check that of an empty group.
            Expr valid = Call.of("$check_fraction", call.arguments().get(0));
            return new Case(List.of(new Case.When(valid, result)), result, result.type());
        }
        return result;
    }

    private QueryCalls requireAllowed(FunctionCall node, CallKind kind) {
        if (calls == null || !allowed.contains(kind)) {
            throw kind.notAllowedIn(clause, node);
        }
        return calls;
    }
}
