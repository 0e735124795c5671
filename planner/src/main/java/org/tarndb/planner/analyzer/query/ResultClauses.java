package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal.NullLiteral;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.RowLimit;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.LockClauses;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.exec.setop.DistinctOn;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** The clauses that apply to the rows of a select list: DISTINCT, ORDER BY, locking, OFFSET and LIMIT. */
final class ResultClauses {
    private final Environment environment;
    private final RowScope row;
    private final boolean distinct;
    private final QueryExpression clauses;
    private final SelectList outputs;
    private final LockClauses locking;
    private final List<OrderKey> order = new ArrayList<>();
    private final List<Expr> distinctOn;

    /** Binds the sort and DISTINCT keys. */
    ResultClauses(
            Environment environment,
            RowScope row,
            Select select,
            QueryExpression clauses,
            SelectList outputs,
            LockClauses locking) {
        this.environment = environment;
        this.row = row;
        this.distinct = select.distinct();
        this.clauses = clauses;
        this.outputs = outputs;
        this.locking = locking;
        for (SortItem item : clauses.orderBy()) {
            addOrder(OrderKey.of(outputs.sortKey(item.expression(), "ORDER BY"), item));
        }
        this.distinctOn = distinct || !select.distinctOn().isEmpty() ? bindDistinct(select) : List.of();
        Coercer coercer = environment.context().coercer();
        for (int i = 0; i < order.size(); i++) {
            OrderKey key = order.get(i);
            order.set(i, new OrderKey(coercer.sortKey(key.expr()), key.descending(), key.nullsFirst()));
        }
    }

    /** Checks DISTINCT against ORDER BY. Returns the keys of DISTINCT ON, and adds them to the order. */
    private List<Expr> bindDistinct(Select select) {
        List<Expr> distinctOn = new ArrayList<>(
                new LinkedHashSet<Expr>(Lists.map(select.distinctOn(), node -> outputs.sortKey(node, "DISTINCT ON"))));
        for (Expr key : distinctOn) {
            addOrder(new OrderKey(key, false, false));
        }
        if (!distinctOn.isEmpty() && !distinctOn.containsAll(OrderKey.exprs(order.subList(0, distinctOn.size())))) {
            throw errorAt(
                    select,
                    ErrorCode.INVALID_COLUMN_REFERENCE,
                    "SELECT DISTINCT ON expressions must match initial ORDER BY expressions");
        }
        if (distinct
                && !IntStream.range(0, outputs.columns().size())
                        .mapToObj(i -> outputs.key(i, select))
                        .toList()
                        .containsAll(OrderKey.exprs(order))) {
            throw errorAt(
                    select,
                    ErrorCode.INVALID_COLUMN_REFERENCE,
                    "for SELECT DISTINCT, ORDER BY expressions must appear in select list");
        }
        return distinctOn;
    }

    private void addOrder(OrderKey key) {
        if (order.isEmpty() || !OrderKey.exprs(order).contains(key.expr())) {
            order.add(key);
        }
    }

    /** Returns the select items and the sort keys. */
    List<Expr> expressions() {
        return Lists.concat(OutputColumn.exprs(outputs.columns()), OrderKey.exprs(order));
    }

    /** Expands set-returning calls. If ORDER BY does not need them, PostgreSQL does so after DISTINCT ON. */
    void expandSets(SelectPipeline pipeline) {
        if (!distinctOn.isEmpty()
                && !clauses.orderBy().isEmpty()
                && !pipeline.pendingSets(expressions()).isEmpty()
                && pipeline.pendingSets(OrderKey.exprs(order)).isEmpty()) {
            pipeline.sort(order, this::firstOfEachGroup);
            distinctOn.clear();
        }
        pipeline.expandSets(expressions());
    }

    private RelNode firstOfEachGroup(RelNode sorted, List<SortKey> keys) {
        List<Integer> columns =
                keys.subList(0, distinctOn.size()).stream().map(SortKey::column).toList();
        return OperatorRel.streaming(sorted, plan -> new DistinctOn(plan, columns))
                .withGroups(ImmutableBitSet.of(columns))
                .withReadColumns(ImmutableBitSet.of(columns));
    }

    AnalyzedQuery apply(SelectPipeline pipeline) {
        List<OutputColumn> columns = pipeline.resolve(outputs.columns());
        if (!distinct && order.isEmpty() && clauses.limit() == null && locking.isEmpty()) {
            return new AnalyzedQuery(pipeline.rel(), columns);
        }
        Projection input = new Projection();
        List<OrderKey> resolved = pipeline.resolveOrder(order);
        Set<Expr> unclaimedKeys = new HashSet<>(OrderKey.exprs(resolved));
        columns = Lists.map(columns, column -> column.withExpr(project(column.expr(), unclaimedKeys, input)));
        TieBreaker tieBreaker = environment.compilation().tieBreaker();
        RowLimit limit = clauses.limit();
        if (!distinct) {
            resolved = pipeline.withTieBreakers(resolved);
        }
        List<SortKey> keys = new ArrayList<>(OrderKey.toSortKeys(resolved, input::add));
        if (tieBreaker != null && distinct && (limit != null || !keys.isEmpty())) { // The values identify a row.
            keys.addAll(SortKey.grouping(Lists.filter(
                    Lists.range(input.size()), column -> Lists.noneMatch(keys, key -> key.column() == column))));
        }
        LockRows.Locks locks = locking.resolve(row, environment.context(), input);
        int width = input.size();
        List<SortKey> inputOrder = distinct ? pipeline.inputOrder(input, Lists.range(width), List.of()) : List.of();
        RelNode rel = environment.subqueries().project(pipeline.rel(), input.expressions());
        if (distinct) {
            rel = Rels.aggregate(Rels.sort(rel, inputOrder, null, null), ImmutableBitSet.range(width), List.of());
        }
        if (!distinctOn.isEmpty()) {
            rel = firstOfEachGroup(Rels.sort(rel, keys, null, null), keys);
        } else if (locks != null) {
            environment.compilation().planRecheck(locks.recheck());
            rel = OperatorRel.streaming(Rels.sort(rel, keys, null, null), plan -> new LockRows(plan, locks))
                    .withPartition(ImmutableBitSet.range(clauses.limit() == null ? input.size() : 0))
                    .asNonRepeatable();
        }
        boolean isSorted = !distinctOn.isEmpty()
                || locks != null
                || (tieBreaker != null && order.isEmpty() && tieBreaker.isInOrder(rel));
        List<SortKey> pending = isSorted ? List.of() : keys;
        if (tieBreaker != null && limit != null && order.isEmpty() && !pending.isEmpty()) {
            tieBreaker.onSortForLimit(rel);
        }
        return limit == null
                ? new AnalyzedQuery(Rels.sort(rel, pending, null, null), columns)
                : sortAndLimit(new AnalyzedQuery(rel, columns), keys, pending, limit);
    }

    /**
     * Computes a select item before the sort if ORDER BY or DISTINCT needs it. Other items are computed after it.
     */
    private Expr project(Expr item, Set<Expr> unclaimedKeys, Projection input) {
        if (item instanceof ColumnRef || unclaimedKeys.remove(item)) {
            return input.reference(item);
        }
        return distinct || (!distinctOn.isEmpty() && clauses.orderBy().isEmpty() && Exprs.isVolatile(item))
                ? input.referenceSeparately(item)
                : input.defer(item);
    }

    /** Applies a limit. {@code pending} is the order of {@code keys}, or empty if the rows already have it. */
    private AnalyzedQuery sortAndLimit(AnalyzedQuery query, List<SortKey> keys, List<SortKey> pending, RowLimit limit) {
        Expr offset = rowCount(limit.offset(), "OFFSET");
        Expr fetch = limit.count() instanceof NullLiteral ? null : rowCount(limit.count(), "LIMIT");
        boolean isVolatile = Lists.anyMatch(OutputColumn.exprs(query.columns()), Exprs::isVolatile);
        if (isVolatile && offset != null) { // PostgreSQL also evaluates the rows that OFFSET skips.
            if (limit.withTies()) {
                throw StatementErrors.unsupported("a volatile select item with OFFSET and WITH TIES", limit);
            }
            RelNode items = environment
                    .subqueries()
                    .project(Rels.sort(query.input(), pending, null, null), OutputColumn.exprs(query.columns()));
            return AnalyzedQuery.of(Rels.sort(items, List.of(), offset, fetch), OutputColumn.columns(query.columns()));
        }
        AnalyzedQuery limited = new AnalyzedQuery(
                limit.withTies()
                        ? withTies(query.input(), keys, offset, fetch, limit)
                        : Rels.sort(query.input(), pending, offset, fetch),
                query.columns());
        // The extra node keeps the conditions of an outer query from rejecting rows before the items are evaluated.
        return isVolatile
                ? AnalyzedQuery.of(
                        OperatorRel.streaming(limited.toRel(environment.subqueries()), plan -> plan),
                        OutputColumn.columns(query.columns()))
                : limited;
    }

    private RelNode withTies(
            RelNode input, List<SortKey> keys, @Nullable Expr offset, @Nullable Expr fetch, RowLimit limit) {
        if (clauses.locks().stream().anyMatch(lock -> lock.policy() == LockClause.WaitPolicy.SKIP_LOCKED)) {
            throw errorAt(limit, ErrorCode.SYNTAX_ERROR, "SKIP LOCKED and WITH TIES options cannot be used together");
        }
        locking.rejectWith("WITH TIES");
        if (clauses.orderBy().isEmpty()) {
            throw errorAt(limit, ErrorCode.SYNTAX_ERROR, "WITH TIES cannot be specified without ORDER BY clause");
        }
        if (fetch == null) {
            throw errorAt(
                    limit, ErrorCode.INVALID_LIMIT, "row count cannot be null in FETCH FIRST ... WITH TIES clause");
        }
        List<SortKey> tieKeys =
                keys.subList(0, Math.min(order.size(), clauses.orderBy().size()));
        RelNode limited = Rels.limitWithTies(input, tieKeys, offset, fetch);
        TieBreaker tieBreaker = environment.compilation().tieBreaker();
        if (tieBreaker != null) {
            tieBreaker.setOrder(limited, keys);
        }
        return limited;
    }

    private @Nullable Expr rowCount(@Nullable Expression node, String clause) {
        if (node == null) {
            return null;
        }
        Expr count = environment.binder(row, clause).bind(node, SqlType.BIGINT);
        if (Exprs.usesColumns(count)) {
            throw errorAt(
                    node, ErrorCode.INVALID_COLUMN_REFERENCE, "argument of " + clause + " must not contain variables");
        }
        return count;
    }
}
