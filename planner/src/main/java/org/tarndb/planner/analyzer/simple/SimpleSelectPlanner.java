package org.tarndb.planner.analyzer.simple;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.TableScope;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * Planner for a single-table SELECT that is a unique key lookup, a primary key range scan or a full scan. Methods
 * return null if the query needs the Calcite planner.
 */
final class SimpleSelectPlanner {
    // These estimates appear only in EXPLAIN output; the fast path does not choose between plans.
    private static final double FULL_SCAN_ESTIMATE = 1000;
    private static final double RANGE_SCAN_ESTIMATE = 100;

    private final Select node;
    private final TableDef table;
    private final TableScope scope;
    private final ParameterTypes parameters;
    private final SimpleBinder binder;
    private final List<Expr> output = new ArrayList<>();
    private final List<ResultColumn> columns = new ArrayList<>();

    private SimpleSelectPlanner(Select node, TableDef table, @Nullable Identifier alias, ParameterTypes parameters) {
        this.node = node;
        this.table = table;
        this.scope = new TableScope(table, alias);
        this.parameters = parameters;
        this.binder = new SimpleBinder(scope, parameters);
    }

    static @Nullable StatementPlan plan(Select node, String schema, Catalog catalog, ParameterTypes parameters) {
        if (node.from().size() != 1
                || !(node.from().get(0) instanceof NamedTable from)
                || from.asOf() != null
                || (from.alias() != null && !from.alias().columns().isEmpty())
                || !isPlain(node)) {
            return null;
        }
        TableDef table = ObjectNames.find(from.name(), schema, catalog);
        Identifier alias = from.alias() == null ? null : from.alias().name();
        return table == null ? null : new SimpleSelectPlanner(node, table, alias, parameters).plan();
    }

    private static boolean isPlain(Select node) {
        return !node.distinct()
                && node.groupBy() == null
                && node.having() == null
                && node.windows().isEmpty()
                && node.qualify() == null;
    }

    private @Nullable StatementPlan plan() {
        ResultColumn count = countStarColumn();
        if (count != null) {
            return new RowsPlan(new CountRows(table), List.of(count), List.of());
        }
        for (SelectItem item : node.items()) {
            if (!add(item)) {
                return null;
            }
        }
        if (node.where() == null) {
            return rows(scan(KeyBounds.all()));
        }
        KeyCondition key = KeyCondition.of(node.where(), scope, binder);
        if (key != null) {
            RowsPlan rows = rows(key.plan(scope.usedColumns()));
            PointQuery point =
                    key.isPlainPrimaryKeyLookup() ? PointQuery.of(rows, table, key.values(), output, scope) : null;
            return point == null ? rows : point;
        }
        KeyBounds interval = KeyInterval.of(node.where(), scope, binder);
        return interval == null ? null : rows(scan(interval));
    }

    private Plan scan(KeyBounds bounds) {
        return TableScan.of(
                table,
                scope.usedColumns(),
                bounds,
                false,
                null,
                bounds.isAll() ? FULL_SCAN_ESTIMATE : RANGE_SCAN_ESTIMATE);
    }

    private RowsPlan rows(Plan input) {
        boolean identityProjection = output.size() == scope.usedColumns().size();
        for (int i = 0; identityProjection && i < output.size(); i++) {
            identityProjection = output.get(i) instanceof ColumnRef column && column.index() == i;
        }
        return new RowsPlan(identityProjection ? input : Project.of(input, output), columns, parameters.toList());
    }

    private @Nullable ResultColumn countStarColumn() {
        if (node.where() != null
                || node.items().size() != 1
                || !(node.items().get(0) instanceof SelectItem.SelectExpression item)
                || !(item.expression() instanceof FunctionCall call)
                || !isPlainCount(call)) {
            return null;
        }
        String label = label(item.alias());
        return new ResultColumn(label, label, SqlType.BIGINT, false, null);
    }

    private static boolean isPlainCount(FunctionCall call) {
        return call.star()
                && call.name().isSimple()
                && call.name().last().text().equals("count")
                && call.filter() == null
                && call.over() == null
                && !call.distinct();
    }

    /**
     * Plans the input of a locking query: the result columns, followed by the row key and the encoded row.
     *
     * @param node a query without DISTINCT, grouping or windows
     * @param table the only table in FROM
     */
    static @Nullable RowsPlan planLockingInput(
            Select node, TableDef table, @Nullable Identifier alias, ParameterTypes parameters) {
        SimpleSelectPlanner select = new SimpleSelectPlanner(node, table, alias, parameters);
        for (SelectItem item : node.items()) {
            if (!select.add(item)) {
                return null;
            }
        }
        select.output.add(select.scope.use(TableColumns.KEY));
        select.output.add(select.scope.use(TableColumns.ROW));
        if (node.where() == null) {
            return select.rows(select.scan(KeyBounds.all()));
        }
        KeyCondition key = KeyCondition.of(node.where(), select.scope, select.binder);
        if (key != null) {
            return select.rows(key.plan(select.scope.usedColumns()));
        }
        KeyBounds interval = KeyInterval.of(node.where(), select.scope, select.binder);
        return interval == null ? null : select.rows(select.scan(interval));
    }

    private boolean add(SelectItem item) {
        if (item instanceof SelectItem.AllColumns all) {
            if (all.qualifier() != null && !scope.isThisTable(all.qualifier())) {
                return false;
            }
            for (int i = 0; i < table.columns().size(); i++) {
                addColumn(i, null);
            }
            return true;
        }
        SelectItem.SelectExpression selected = (SelectItem.SelectExpression) item;
        Expression expression = selected.expression();
        if (expression instanceof ColumnReference reference) {
            int ordinal = scope.ordinal(reference.name());
            if (ordinal >= 0) {
                addColumn(ordinal, selected.alias());
            }
            return ordinal >= 0;
        }
        Expr bound = binder.bind(expression);
        if (bound == null) {
            return false;
        }
        String label = label(selected.alias());
        output.add(bound);
        columns.add(new ResultColumn(label, label, bound.type(), bound.nullable(), null));
        return true;
    }

    /**
     * Returns the label of the next result column. An expression without an alias gets the same generated label as in
     * the Calcite planner.
     */
    private String label(@Nullable Identifier alias) {
        return alias == null ? "expr$" + columns.size() : alias.text();
    }

    private void addColumn(int ordinal, @Nullable Identifier alias) {
        ColumnDef column = table.columns().get(ordinal);
        output.add(scope.use(ordinal));
        columns.add(new ResultColumn(
                alias == null ? column.name() : alias.text(),
                column.name(),
                column.type(),
                column.nullable(),
                table.name()));
    }
}
