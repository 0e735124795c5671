package org.tarndb.planner.analyzer.query;

import java.util.List;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.catalog.TableDef;

/**
 * The order of the rows that a backfill's query leaves unordered. A repair runs the plan again for a few rows, and must
 * choose among equal rows as the first run did, whatever order an index or a join produces. Row keys decide, as they do
 * after a table scan.
 */
final class TieBreaker {
    private final QueryCompilation compilation;

    TieBreaker(QueryCompilation compilation) {
        this.compilation = compilation;
    }

    /** Returns the columns of a relation that hold row keys. Returns none if the query has ordered its rows. */
    List<Expr> columnsOf(RelNode rel) {
        return columnsOf(rel, true);
    }

    private List<Expr> columnsOf(RelNode rel, boolean willSort) {
        List<Integer> keys = keysOf(rel, willSort);
        return keys == null ? List.of() : Lists.map(keys, Rels.columns(rel)::get);
    }

    /** Appends the row keys to some sort keys. Without those, any sort or window in the relation keeps its effect. */
    List<OrderKey> extend(List<OrderKey> order, RelNode rel) {
        if (order.isEmpty() && sorts(rel)) {
            return order;
        }
        List<Expr> keys = Lists.filter(
                columnsOf(rel, !order.isEmpty()), key -> !OrderKey.exprs(order).contains(key));
        return Lists.concat(order, Lists.map(keys, key -> new OrderKey(key, false, false)));
    }

    private boolean sorts(RelNode rel) {
        CommonTableDefinition common = compilation.commonTableOf(rel);
        return rel instanceof Sort
                || (rel instanceof OperatorRel window && window.readColumns() != null && !window.isStreaming())
                || Lists.anyMatch(common == null ? rel.getInputs() : List.of(common.rel()), this::sorts);
    }

    /**
     * Returns null if the order can be intended, as for a sort or a union.
     *
     * @param willSort whether the consumer sorts, so that it cannot rely on the order of a function's rows or of VALUES
     */
    private @Nullable List<Integer> keysOf(RelNode rel, boolean willSort) {
        CatalogTable stored = CatalogTable.of(rel);
        if (stored != null) {
            TableDef table = stored.table();
            return table.hasPrimaryKey()
                    ? table.primaryKey()
                    : List.of(table.columns().size());
        }
        CommonTableDefinition common = compilation.commonTableOf(rel);
        if (common != null) {
            return keysOf(common.rel(), willSort);
        }
        if (rel.getInputs().isEmpty()) {
            return willSort ? List.of() : null;
        }
        List<Integer> keys = keysOf(rel.getInput(0), willSort);
        if (keys == null || rel instanceof Filter || (rel instanceof OperatorRel step && step.readColumns() != null)) {
            return keys;
        } else if (rel instanceof Project project) {
            return positions(
                    keys,
                    Lists.map(
                            Rexes.toExpr(project.getProjects()),
                            expr -> expr instanceof ColumnRef ref ? ref.index() : -1));
        } else if (rel instanceof Aggregate groups) {
            return positions(keys, groups.getGroupSet().asList());
        } else if (rel instanceof BiRel join) {
            int offset = Rels.width(join.getLeft());
            List<Integer> right = Rels.width(rel) > offset ? keysOf(join.getRight(), willSort) : List.of();
            if (right == null) {
                return willSort ? keys : null;
            }
            return Lists.concat(keys, Lists.map(right, key -> offset + key));
        }
        return null;
    }

    private static List<Integer> positions(List<Integer> keys, List<Integer> sources) {
        return Lists.filter(Lists.map(keys, sources::indexOf), position -> position >= 0);
    }
}
