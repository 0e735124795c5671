package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;

/** A list of expressions that is built up as the input of a plan node. Equal expressions share a column. */
public final class Projection {
    private final List<Expr> expressions = new ArrayList<>();
    private final Map<Expr, Integer> indexes = new HashMap<>();

    /** Adds an expression if it is absent, and returns its column index. */
    public int add(Expr expr) {
        Integer index = indexes.get(expr);
        if (index == null) {
            index = append(expr);
            indexes.put(expr, index);
        }
        return index;
    }

    private int append(Expr expr) {
        expressions.add(expr);
        return expressions.size() - 1;
    }

    public List<Integer> addAll(List<Expr> exprs) {
        return Lists.map(exprs, this::add);
    }

    /** Adds an expression and returns a reference to its column. */
    public Expr reference(Expr expr) {
        return new ColumnRef(add(expr), expr.type(), expr.nullable());
    }

    /** Like {@link #reference}, but a volatile expression gets a column of its own. */
    public Expr referenceSeparately(Expr expr) {
        return Exprs.isVolatile(expr) ? new ColumnRef(append(expr), expr.type(), expr.nullable()) : reference(expr);
    }

    /** Adds only the columns that an expression needs, and returns the expression for evaluation after the projection. */
    public Expr defer(Expr expr) {
        return Exprs.replaceColumns(expr, this::reference);
    }

    public List<Expr> expressions() {
        return List.copyOf(expressions);
    }

    public int size() {
        return expressions.size();
    }
}
