package org.tarndb.planner.analyzer.query;

import java.util.List;
import java.util.function.ToIntFunction;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.Expr;

/** A bound item of an ORDER BY clause. */
record OrderKey(Expr expr, boolean descending, boolean nullsFirst) {
    /** Creates a key. By default, NULL sorts above all other values. */
    static OrderKey of(Expr expr, SortItem item) {
        return new OrderKey(
                expr,
                item.descending(),
                item.nullOrder() == SortItem.NullOrder.UNSPECIFIED
                        ? item.descending()
                        : item.nullOrder() == SortItem.NullOrder.FIRST);
    }

    OrderKey withExpr(Expr other) {
        return new OrderKey(other, descending, nullsFirst);
    }

    static List<Expr> exprs(List<OrderKey> keys) {
        return Lists.map(keys, OrderKey::expr);
    }

    static List<SortKey> toSortKeys(List<OrderKey> keys, ToIntFunction<Expr> columns) {
        return Lists.map(keys, key -> new SortKey(columns.applyAsInt(key.expr), key.descending, key.nullsFirst));
    }
}
