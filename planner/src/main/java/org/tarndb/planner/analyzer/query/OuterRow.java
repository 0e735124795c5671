package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.optimizer.rewrite.Rels;

/** The values that a subquery or a LATERAL item takes from the query around it, collected as its names are resolved. */
final class OuterRow {
    private final QueryScope scope;
    private final boolean lateral;
    private final List<Expr> values = new ArrayList<>();
    private int id = -1;
    private int uses;
    private boolean hasHiddenInputs;

    OuterRow(QueryScope scope, boolean lateral) {
        this.scope = scope;
        this.lateral = lateral;
    }

    QueryScope scope() {
        return scope;
    }

    @Nullable
    OuterRow parent() {
        return scope.environment().outer();
    }

    /** Returns the correlation variable, or -1 if no value has been captured. */
    int id() {
        return id;
    }

    /** Returns the captured values as expressions of the outer query. */
    List<Expr> values() {
        return values;
    }

    int uses() {
        return uses;
    }

    /** Converts an expression of the outer query to one of the inner query. */
    Expr capture(Expr value) {
        uses++;
        if (lateral && !Exprs.usesColumns(value)) {
            return value; // The value comes from further out, so it does not make this join correlated.
        }
        if (id < 0) {
            id = scope.environment().compilation().newCorrelationId();
        }
        if (!values.contains(value)) {
            values.add(value);
        }
        return new CorrelationRef(id, values.indexOf(value), value.type(), true);
    }

    OutputColumn capture(OutputColumn column) {
        return column.withExpr(capture(column.expr()));
    }

    /** Replaces the captured values in an expression with the expressions of the outer query. */
    Expr resolve(Expr expr) {
        return expr instanceof CorrelationRef reference && reference.correlationId() == id
                ? values.get(reference.index())
                : Exprs.mapChildren(expr, this::resolve);
    }

    /** Returns an action that forgets the values captured from now on, at this and all enclosing levels. */
    Runnable mark() {
        int size = values.size();
        OuterRow parent = parent();
        Runnable resetParent = parent == null ? () -> {} : parent.mark();
        return () -> {
            values.subList(size, values.size()).clear();
            resetParent.run();
        };
    }

    /** See {@link Subquery.Body#hasHiddenInputs}. */
    boolean hasHiddenInputs() {
        return hasHiddenInputs;
    }

    void addHiddenInput() {
        hasHiddenInputs = true;
    }

    RelNode join(RelNode outer, RelNode inner, JoinRelType type) {
        return Rels.correlate(outer, inner, id, values, type);
    }
}
