package org.tarndb.planner.analyzer.simple;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.CursorKeys;
import org.tarndb.planner.analyzer.DeferredScope;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.LockClauses;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.PlannedQuery;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.scan.CursorLookup;
import org.tarndb.planner.exec.scan.ScanOrder;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for a SELECT that leaves the optimizer nothing to choose: a unique key lookup, a primary key range scan,
 * a full scan of one table, or a select list without FROM. Its methods return null for any other query.
 */
public final class SimpleSelectPlanner {
    // No other plan competes, but SessionBackfills treats a range with this estimate as a small statement.
    private static final double FULL_SCAN_ESTIMATE = 1000;
    private static final double RANGE_SCAN_ESTIMATE = 100;

    private final BindContext context;
    private final Select select;
    private final List<@Nullable ColumnDef> targets;
    private final Projection scanned = new Projection();

    private SimpleSelectPlanner(BindContext context, Select select, List<@Nullable ColumnDef> targets) {
        this.context = context;
        this.select = select;
        this.targets = targets;
    }

    /** Plans a query like {@link QueryPlanner#plan(Query, List)}, or returns null if it needs the optimizer. */
    public static @Nullable PlannedQuery plan(Query query, List<@Nullable ColumnDef> targets, BindContext context) {
        Query body = query;
        LockClauses locks = LockClauses.none();
        if (query instanceof QueryExpression locking
                && locking.with() == null
                && locking.orderBy().isEmpty()
                && locking.limit() == null) {
            body = locking.body();
            locks = locks.with(locking.locks());
        }
        try {
            return body instanceof Select select && isPlain(select)
                    ? new SimpleSelectPlanner(context, select, targets).plan(locks)
                    : null;
        } catch (NeedsOptimizer e) {
            return null;
        }
    }

    /** Plans a source like {@link QueryPlanner#planSource}, or returns null if it needs the optimizer. */
    public static @Nullable Plan planSource(Select select, QueryPlanner.SourceColumns columns, BindContext context) {
        if (select.from().size() != 1
                || !(select.from().get(0) instanceof NamedTable from)
                || !(context.names().find(from.name()) instanceof TableDef table)
                || table.isPartitioned()
                || context.privileges().policiesOf(table) != null) {
            return null;
        }
        RowScope row = RowScope.of(from, table);
        SimpleSelectPlanner planner = new SimpleSelectPlanner(context, select, List.of());
        try {
            return planner.planScan(
                    table, row, LockClauses.none(), () -> columns.bind(row, planner.binder(row, "UPDATE")));
        } catch (NeedsOptimizer e) {
            return null;
        }
    }

    private static boolean isPlain(Select node) {
        return node.from().size() <= 1
                && !node.distinct()
                && node.distinctOn().isEmpty()
                && node.groupBy() == null
                && node.having() == null
                && node.windows().isEmpty()
                && node.qualify() == null;
    }

    private @Nullable PlannedQuery plan(LockClauses locks) {
        if (select.from().isEmpty()) {
            return select.where() == null && locks.isEmpty() ? planConstants() : null;
        }
        if (!(select.from().get(0) instanceof NamedTable from)
                || from.asOf() != null
                || context.transitionTable(from.name()) != null
                || !(context.names().find(from.name()) instanceof TableDef table)
                || !table.isPopulated()
                || table.isPartitioned()
                || context.privileges().policiesOf(table) != null) {
            return null;
        }
        context.tree().addRelation(from.name(), table.name());
        context.privileges().add(table, Privilege.SELECT, context.tree().reads(), null);
        RowScope row = RowScope.of(from, table);
        locks.lockTable(row, context, null);
        PlannedQuery count = locks.isEmpty() && targets.isEmpty() ? planCount(table) : null;
        if (count != null) {
            return count;
        }
        List<OutputColumn> outputs = new ArrayList<>(outputs(row));
        outputs.addAll(CursorKeys.of(select, locks, row, context));
        Plan plan = planScan(table, row, locks, () -> OutputColumn.exprs(outputs));
        return plan == null ? null : new PlannedQuery(plan, OutputColumn.columns(outputs));
    }

    private ExpressionBinder binder(RowScope row, String clause) {
        return new ExpressionBinder(
                context,
                new DeferredScope(row, () -> {
                    throw new NeedsOptimizer();
                }),
                clause);
    }

    private List<OutputColumn> outputs(RowScope row) {
        return context.coercer()
                .resolve(binder(row, "SELECT").bindSelectList(select.items(), targets), targets, select);
    }

    private PlannedQuery planConstants() {
        List<OutputColumn> outputs = outputs(new RowScope());
        List<Expr> values = OutputColumn.exprs(outputs);
        return new PlannedQuery(ValuesScan.of(List.of(values), Exprs.types(values)), OutputColumn.columns(outputs));
    }

    private @Nullable PlannedQuery planCount(TableDef table) {
        if (select.where() != null
                || select.items().size() != 1
                || !(select.items().get(0) instanceof SelectItem.SelectExpression item)
                || !(item.expression() instanceof FunctionCall call)
                || !call.star()
                || !context.functionName(call).equals("count")
                || call.filter() != null
                || call.over() != null
                || !call.withinGroup().isEmpty()) {
            return null;
        }
        String label = item.alias() == null ? "count" : item.alias().text();
        return new PlannedQuery(
                new CountRows(table), List.of(new ResultColumn(label, label, SqlType.BIGINT, false, null)));
    }

    private @Nullable Plan planScan(TableDef table, RowScope row, LockClauses locks, Supplier<List<Expr>> outputs) {
        Expr where = select.where() == null
                ? Literal.TRUE
                : row.where(binder(row, "WHERE").bindCondition(select.where()));
        KeyAccess access = chooseAccess(table, ScanConditions.of(Exprs.conjuncts(where), TableTerms.ofColumns(table)));
        if (access == null || mayProtectBounds(access)) {
            return null;
        }
        List<Expr> values = Lists.map(outputs.get(), scanned::defer);
        LockRows.Locks locked = locks.resolve(row, context, scanned);
        Expr cursor = context.cursorOf((NamedTable) select.from().get(0));
        Plan plan = cursor == null ? scan(table, access) : CursorLookup.of(table, cursor, scannedColumns(table));
        if (locked != null) {
            plan = new LockRows(plan, locked);
        }
        return Exprs.isIdentity(values, scanned.size()) ? plan : Project.of(plan, values);
    }

    /** Returns an access path that no other path can improve on, or null if the optimizer must compare costs. */
    private static @Nullable KeyAccess chooseAccess(TableDef table, ScanConditions conditions) {
        KeyAccess primary = conditions.access(table, null);
        if (primary.isUniqueLookup() || primary.residual().isEmpty()) {
            return primary;
        }
        for (IndexDef index : table.indexes()) {
            KeyAccess access = index.coversAllRows() ? conditions.access(table, index) : null;
            if (access != null && access.isUniqueLookup()) {
                return access;
            }
        }
        return null;
    }

    /**
     * Returns whether a constant condition may have to be tested before the bounds, as in {@code ? <> 0 AND id = 9 /
     * ?}.
     */
    private static boolean mayProtectBounds(KeyAccess access) {
        return !Lists.allMatch(access.residual(), Exprs::usesColumns)
                && Lists.anyMatch(
                        access.bounds(),
                        bound -> bound.anyValue(value -> !(value instanceof Literal || value instanceof ParameterRef)));
    }

    private Plan scan(TableDef table, KeyAccess access) {
        Expr filter = access.residual().isEmpty() ? null : scanned.defer(Logical.and(access.residual()));
        return access.plan(
                scannedColumns(table),
                ScanOrder.FORWARD,
                filter,
                access.isUniqueLookup() ? 1 : access.isBounded() ? RANGE_SCAN_ESTIMATE : FULL_SCAN_ESTIMATE,
                null);
    }

    private List<Integer> scannedColumns(TableDef table) {
        return Lists.map(scanned.expressions(), column -> TableColumns.ofField(table, ((ColumnRef) column).index()));
    }

    /** Abandons the fast path when the binder meets a subquery or a function that is not scalar. */
    private static final class NeedsOptimizer extends RuntimeException {
        private static final long serialVersionUID = 1;

        NeedsOptimizer() {
            super(null, null, false, false);
        }
    }
}
