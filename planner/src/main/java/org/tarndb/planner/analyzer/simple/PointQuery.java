package org.tarndb.planner.analyzer.simple;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.TableScope;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/**
 * A primary key lookup that bypasses the operator pipeline. It falls back to the general plan if a parameter value
 * cannot be encoded directly.
 */
final class PointQuery implements QueryPlan {
    private final RowsPlan fallback;
    private final TableDef table;
    private final KeyTemplate key;
    private final int[] ordinals;

    private PointQuery(RowsPlan fallback, TableDef table, KeyTemplate key, int[] ordinals) {
        this.fallback = fallback;
        this.table = table;
        this.key = key;
        this.ordinals = ordinals;
    }

    /**
     * Creates the fast path for a plan.
     *
     * @param values the lookup value of each primary key column
     * @param output the select list, bound in {@code scope}
     * @return null if the select list is not a list of plain columns, or if the key cannot be encoded directly
     */
    static @Nullable PointQuery of(
            RowsPlan fallback, TableDef table, List<Expr> values, List<Expr> output, TableScope scope) {
        KeyTemplate key = KeyTemplate.of(table.keyCodec(), values);
        if (key == null) {
            return null;
        }
        int[] ordinals = new int[output.size()];
        for (int i = 0; i < ordinals.length; i++) {
            if (!(output.get(i) instanceof ColumnRef column)) {
                return null;
            }
            ordinals[i] = scope.used().get(column.index());
        }
        return new PointQuery(fallback, table, key, ordinals);
    }

    @Override
    public boolean isInstant() {
        return true;
    }

    @Override
    public Rows open(ReadView view, StatementContext context) {
        byte[] encoded = key.encode(context.parameters());
        if (encoded == null) {
            return fallback.open(view, context);
        }
        return new OneRow(
                fallback.columns(), table.layout(), ordinals, view.table(table).get(encoded));
    }

    @Override
    public List<ResultColumn> columns() {
        return fallback.columns();
    }

    @Override
    public List<SqlType> parameterTypes() {
        return fallback.parameterTypes();
    }

    @Override
    public List<String> explain() {
        return fallback.explain();
    }
}
