package org.tarndb.planner.analyzer.simple;

import org.tarndb.planner.function.Intrinsic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.LogicalExpression.LogicalOperator;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.TableScope;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.IndexScan;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;

/**
 * A WHERE clause that matches at most one row, because it equates every column of the primary key or of a unique index
 * with a constant or a parameter. The remaining conjuncts become a residual filter.
 */
final class KeyCondition {
    private final TableDef table;
    /** The unique index, or null for the primary key. */
    private final @Nullable IndexDef index;
    /** The lookup value of each key column. */
    private final List<Expr> values;

    private final List<Expr> residual;

    private KeyCondition(TableDef table, @Nullable IndexDef index, List<Expr> values, List<Expr> residual) {
        this.table = table;
        this.index = index;
        this.values = values;
        this.residual = residual;
    }

    /** Analyzes a WHERE clause. Returns null if it is not a unique key lookup. */
    static @Nullable KeyCondition of(@Nullable Expression where, TableScope scope, SimpleBinder binder) {
        if (where == null) {
            return null;
        }
        List<Expr> conjuncts = conjuncts(where, binder);
        if (conjuncts == null) {
            return null;
        }
        TableDef table = scope.table();
        Map<Integer, Call> equalities = equalities(conjuncts, scope);
        if (table.hasPrimaryKey() && equalities.keySet().containsAll(table.primaryKey())) {
            return of(table, null, table.primaryKey(), equalities, conjuncts);
        }
        for (IndexDef index : table.indexes()) {
            List<Integer> columns =
                    index.columns().stream().map(IndexColumn::ordinal).toList();
            if (index.unique() && index.coversAllRows() && equalities.keySet().containsAll(columns)) {
                return of(table, index, columns, equalities, conjuncts);
            }
        }
        return null;
    }

    private static KeyCondition of(
            TableDef table,
            @Nullable IndexDef index,
            List<Integer> columns,
            Map<Integer, Call> equalities,
            List<Expr> conjuncts) {
        List<Expr> residual = new ArrayList<>(conjuncts);
        List<Expr> values = new ArrayList<>();
        for (int column : columns) {
            Call equality = Objects.requireNonNull(equalities.get(column));
            residual.remove(equality);
            values.add(valueOf(equality));
        }
        return new KeyCondition(table, index, values, residual);
    }

    /** Binds the top-level conjuncts. Returns null if the binder does not support one of them. */
    static @Nullable List<Expr> conjuncts(Expression where, SimpleBinder binder) {
        List<Expression> nodes = where instanceof LogicalExpression logical && logical.operator() == LogicalOperator.AND
                ? logical.operands()
                : List.of(where);
        List<Expr> conjuncts = new ArrayList<>();
        for (Expression node : nodes) {
            Expr bound = binder.condition(node);
            if (bound == null) {
                return null;
            }
            conjuncts.add(bound);
        }
        return conjuncts;
    }

    private static Map<Integer, Call> equalities(List<Expr> conjuncts, TableScope scope) {
        Map<Integer, Call> equalities = new HashMap<>();
        for (Expr conjunct : conjuncts) {
            if (conjunct instanceof Call call && call.function() == Intrinsic.EQUAL) {
                int column = columnOf(call);
                int ordinal = column < 0 ? -1 : scope.usedColumns().get(column);
                if (ordinal >= 0
                        && KeyBounds.isSearchable(
                                scope.table().columns().get(ordinal).type(),
                                valueOf(call).type())) {
                    equalities.putIfAbsent(ordinal, call);
                }
            }
        }
        return equalities;
    }

    /** Returns the scan output index of the column that is compared with a constant or a parameter, or -1. */
    private static int columnOf(Call comparison) {
        Expr left = comparison.arguments().get(0);
        Expr right = comparison.arguments().get(1);
        if (left instanceof ColumnRef column && isValue(right)) {
            return column.index();
        }
        return right instanceof ColumnRef column && isValue(left) ? column.index() : -1;
    }

    static boolean isValue(Expr expr) {
        return expr instanceof Literal || expr instanceof ParameterRef;
    }

    private static Expr valueOf(Call comparison) {
        Expr left = comparison.arguments().get(0);
        return left instanceof ColumnRef ? comparison.arguments().get(1) : left;
    }

    /** Returns whether this is a primary key lookup without a residual filter. */
    boolean isPlainPrimaryKeyLookup() {
        return index == null && residual.isEmpty();
    }

    List<Expr> values() {
        return values;
    }

    /**
     * Creates the lookup plan. Call this after all expressions have been bound, so that {@code columns} is complete.
     */
    Plan plan(List<Integer> columns) {
        if (index != null) {
            Expr filter = residual.isEmpty() ? null : Logical.and(residual);
            return IndexScan.of(table, index, columns, KeyBounds.equalTo(values), false, filter, 1);
        }
        Plan lookup = KeyLookup.of(table, values, columns);
        return residual.isEmpty() ? lookup : Filter.of(lookup, Logical.and(residual), 1);
    }
}
