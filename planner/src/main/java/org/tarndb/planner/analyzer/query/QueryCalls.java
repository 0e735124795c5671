package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;

/**
 * The non-scalar calls of one SELECT. In bound expressions, each call appears as a virtual column that follows the
 * columns of the FROM clause, until {@link SelectPipeline} computes it.
 */
final class QueryCalls {
    private final Environment environment;
    private final RowScope row;
    private final List<BoundCall> calls = new ArrayList<>();
    private final Map<BoundCall, Expr> columns = new HashMap<>();
    private @Nullable WindowBinder windows;
    private final List<FunctionCall> aggregates = new ArrayList<>();
    private boolean bindsKeys;

    QueryCalls(Environment environment, RowScope row) {
        this.environment = environment;
        this.row = row;
    }

    QueryScope scope(String clause, CallKind... allowed) {
        return new QueryScope(environment, row, clause, this, Arrays.asList(allowed), List.of(), false);
    }

    WindowBinder windows() {
        if (windows == null) {
            windows = new WindowBinder(scope("window definitions", CallKind.AGGREGATE, CallKind.GROUPING));
        }
        return windows;
    }

    /** Returns whether there is neither a call nor a window definition. */
    boolean isEmpty() {
        return calls.isEmpty() && windows == null;
    }

    /** Starts the clauses in which a volatile call stands for an equal call in the select list, such as ORDER BY. */
    void beginKeys() {
        bindsKeys = true;
    }

    /** Returns the virtual column for an occurrence of a call. Equal calls share a column unless they are volatile. */
    Expr add(FunctionCall node, BoundCall call) {
        if (call.kind() == CallKind.AGGREGATE || call.kind() == CallKind.GROUPING) {
            aggregates.add(node);
        }
        BoundCall distinct = call;
        while (!bindsKeys && columns.containsKey(distinct) && call.isVolatile()) {
            distinct = distinct.repeat();
        }
        return column(distinct);
    }

    /** Returns the virtual column of a call, adding one if the call is new. */
    Expr column(BoundCall call) {
        return columns.computeIfAbsent(call, unused -> {
            calls.add(call);
            return new ColumnRef(row.width() + calls.size() - 1, call.type(), call.nullable());
        });
    }

    /** Returns the syntax of the aggregate and GROUPING calls, including those that are written in subqueries. */
    List<FunctionCall> aggregates() {
        return aggregates;
    }

    List<BoundCall> ofKind(CallKind... kinds) {
        return calls.isEmpty()
                ? List.of()
                : Lists.filter(calls, call -> List.of(kinds).contains(call.kind()));
    }

    /** Returns the call behind a virtual column, or null for any other expression. */
    @Nullable
    BoundCall callOf(Expr expr) {
        return expr instanceof ColumnRef column && column.index() >= row.width()
                ? calls.get(column.index() - row.width())
                : null;
    }

    /** Returns the calls that expressions contain, including nested ones. */
    Set<BoundCall> usedBy(List<Expr> exprs) {
        if (exprs.isEmpty()) {
            return Set.of();
        }
        Set<BoundCall> used = new LinkedHashSet<>();
        for (Expr expr : exprs) {
            BoundCall call = callOf(expr);
            used.addAll(usedBy(call == null ? Exprs.children(expr) : call.inputs()));
            if (call != null) {
                used.add(call);
            }
        }
        return used;
    }
}
