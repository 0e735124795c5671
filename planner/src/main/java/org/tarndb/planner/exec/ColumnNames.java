package org.tarndb.planner.exec;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.NamedValue;
import org.tarndb.planner.expr.Subquery;

/**
 * The names with which EXPLAIN prints the columns that a node can refer to. A computed column is named by its
 * expression.
 *
 * @param row the columns of the node's inputs, one input after another, or the node's own if it has none
 * @param outer the columns of the enclosing queries, by correlation ID. Printing a subquery adds its own.
 * @param qualifies whether the plan combines several inputs, so that a name includes that of its table
 * @param alias the name that tells the node's relation from other uses of it, or null if none is needed
 */
public record ColumnNames(
        List<String> row,
        Map<Integer, List<String>> outer,
        boolean qualifies,
        @Nullable String alias) {
    /** The limit for the name of a computed column, which could otherwise double with each node. */
    private static final int MAX_CHARACTERS = 80;

    public ColumnNames withRow(List<String> names) {
        return new ColumnNames(names, outer, qualifies, alias);
    }

    /** Returns the name of the node's relation, followed by its alias if it needs one. */
    public String relation(Object name) {
        return alias == null ? name.toString() : name + " " + alias;
    }

    /** Returns the names for columns of a table. */
    public List<String> ofTable(String table, List<String> columns) {
        return qualifies ? Lists.map(columns, column -> (alias == null ? table : alias) + "." + column) : columns;
    }

    /** Returns the names for the columns of a WITH query, of which the last may be hidden and have none. */
    public List<String> ofTable(String table, List<String> columns, int count) {
        return ofTable(table, Lists.map(Lists.range(count), index -> nameIn(columns, index)));
    }

    public String column(int index) {
        return nameIn(row, index);
    }

    public List<String> columns(List<Integer> indexes) {
        return Lists.map(indexes, this::column);
    }

    private static String nameIn(List<String> names, int index) {
        String name = index < names.size() ? names.get(index) : "column" + (index + 1);
        return name.codePointCount(0, name.length()) <= MAX_CHARACTERS
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MAX_CHARACTERS)) + "...";
    }

    public String of(CompiledExpr expr) {
        return withNames(expr.source()).toString();
    }

    public List<String> of(List<CompiledExpr> exprs) {
        return Lists.map(exprs, this::of);
    }

    /** Returns a prefix and an expression, or nothing if there is no expression. */
    public String clause(String prefix, @Nullable CompiledExpr expr) {
        return expr == null ? "" : prefix + of(expr);
    }

    private Expr withNames(Expr expr) {
        if (expr instanceof ColumnRef column) {
            return new NamedValue(column(column.index()), expr.type());
        }
        if (expr instanceof CorrelationRef column) {
            return new NamedValue(
                    nameIn(outer.getOrDefault(column.correlationId(), List.of()), column.index()), expr.type());
        }
        Expr named = Exprs.mapChildren(expr, this::withNames);
        if (named instanceof Subquery subquery) {
            outer.put(subquery.body().correlationId(), Lists.map(subquery.children(), Expr::toString));
        }
        return named;
    }
}
