package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.util.ImmutableBitSet;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.Aggregate;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.exec.scan.FunctionScan;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.window.Window;
import org.tarndb.planner.exec.window.WindowCall;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.RowValue;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.WindowFunction;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.type.SqlType;

/**
 * The relational nodes that compute the non-scalar calls of one SELECT. Each step adds nodes and records which of
 * their columns holds each bound expression.
 */
final class SelectPipeline {
    private final Environment environment;
    private final QueryCalls calls;
    private final Map<Expr, Expr> computed = new HashMap<>();
    private RelNode rel;

    SelectPipeline(Environment environment, QueryCalls calls, RelNode from) {
        this.environment = environment;
        this.calls = calls;
        this.rel = from;
    }

    RelNode rel() {
        return rel;
    }

    /** Rewrites a bound expression to read the current relation. */
    Expr resolve(Expr expr) {
        if (computed.isEmpty()) {
            return expr;
        }
        Expr column = computed.get(expr);
        return column != null ? column : Exprs.mapChildren(expr, this::resolve);
    }

    /** Resolves a window's key, which denotes a constant grouping key if it equals one. */
    private Expr resolveKey(Expr key) {
        return resolve(computed.containsKey(Grouping.output(key)) ? Grouping.output(key) : key);
    }

    List<OutputColumn> resolve(List<OutputColumn> columns) {
        return computed.isEmpty() ? columns : Lists.map(columns, column -> column.withExpr(resolve(column.expr())));
    }

    /** Appends the order of the current relation to some resolved sort keys, if the statement is a backfill. */
    List<OrderKey> withTieBreakers(List<OrderKey> order) {
        TieBreaker tieBreaker = environment.compilation().tieBreaker();
        return tieBreaker == null ? order : tieBreaker.extend(order, rel);
    }

    /** Behaves like {@link #withTieBreakers}, but lets an aggregate stream the rows that already have their order. */
    private List<OrderKey> aggregationOrder(List<OrderKey> order) {
        TieBreaker tieBreaker = environment.compilation().tieBreaker();
        return tieBreaker != null && order.isEmpty() && tieBreaker.isInOrder(rel) ? order : withTieBreakers(order);
    }

    /** Rewrites sort keys to read the current relation. */
    List<OrderKey> resolveOrder(List<OrderKey> order) {
        return computed.isEmpty()
                ? order
                : Lists.map(order, key -> new OrderKey(resolve(key.expr()), key.descending(), key.nullsFirst()));
    }

    void filter(Expr condition) {
        rel = environment.subqueries().filter(rel, resolve(condition));
    }

    /** Evaluates a resolved expression in a column of its own if it is volatile, so that it runs once and in order. */
    private Expr evaluateOnce(Expr expr) {
        if (!Exprs.isVolatile(expr)) {
            return expr;
        }
        environment.compilation().countRelation();
        List<Expr> columns = Rels.columns(rel);
        columns.add(expr);
        rel = Rels.project(rel, columns);
        return new ColumnRef(columns.size() - 1, expr.type(), expr.nullable());
    }

    private void setColumn(Expr expr, int index, boolean nullable) {
        computed.put(expr, new ColumnRef(index, expr.type(), nullable));
    }

    void aggregate(Grouping grouping) {
        expandSets(grouping.keys());
        Projection input = new Projection();
        List<Integer> keys = Lists.map(grouping.keys(), key -> input.add(evaluateOnce(resolve(key))));
        List<BoundCall> bound = calls.ofKind(CallKind.AGGREGATE, CallKind.GROUPING);
        List<AggregateCall> aggregates = Lists.map(
                bound,
                call -> call.mapInputs(this::resolve, this::evaluateOnce)
                        .toAggregate(input::add, this::aggregationOrder));
        List<SortKey> order = inputOrder(input, keys, aggregates);
        rel = Rels.sort(environment.subqueries().project(rel, input.expressions()), order, null, null);
        boolean plain = grouping.sets().size() == 1;
        rel = plain
                ? Rels.aggregate(rel, ImmutableBitSet.of(keys), aggregates)
                : groupingSets(grouping, keys, aggregates);
        computed.clear();
        for (int key : keys) {
            setColumn(
                    Grouping.output(grouping.keys().get(key)),
                    key,
                    !plain || grouping.keys().get(key).nullable());
        }
        for (int i = 0; i < bound.size(); i++) {
            setColumn(calls.column(bound.get(i)), keys.size() + i, bound.get(i).nullable());
        }
    }

    /**
     * Returns the order in which a backfill must aggregate a projection of the current relation, and adds its keys to
     * the projection. Returns none if every order has the same result.
     */
    List<SortKey> inputOrder(Projection input, List<Integer> keys, List<AggregateCall> aggregates) {
        if (environment.compilation().tieBreaker() == null) {
            return List.of();
        }
        List<SqlType> types = Exprs.types(input.expressions());
        return Lists.anyMatch(keys, key -> TieBreaker.isInexact(types.get(key)))
                        || Lists.anyMatch(aggregates, call -> TieBreaker.needsSortedInput(call, types))
                ? OrderKey.toSortKeys(aggregationOrder(List.of()), input::add)
                : List.of();
    }

    /** Builds an {@link OperatorRel}, because Calcite's aggregation cannot hold repeated grouping sets. */
    private RelNode groupingSets(Grouping grouping, List<Integer> keys, List<AggregateCall> aggregates) {
        List<SqlType> types = new ArrayList<>(Exprs.types(grouping.keys()));
        aggregates.forEach(call -> types.add(call.type()));
        List<List<Integer>> sets =
                grouping.sets().stream().map(ImmutableBitSet::toList).toList();
        return OperatorRel.blocking(
                        rel,
                        types,
                        List.of(),
                        input -> new Aggregate(
                                input, keys, sets, aggregates, Math.max(sets.size(), input.estimatedRows())))
                .withGroups(grouping.sets().stream()
                        .reduce(ImmutableBitSet::intersect)
                        .orElseThrow());
    }

    /** Drops the FROM columns that no expression uses, so that windows do not buffer them. */
    void retainColumns(List<Expr> exprs) {
        if (environment.compilation().tieBreaker() != null) {
            return; // The windows also need the row keys.
        }
        Projection used = new Projection();
        exprs.forEach(expr -> Exprs.forEach(expr, part -> {
            if (part instanceof ColumnRef && calls.callOf(part) == null) {
                computed.put(part, used.reference(part));
            }
        }));
        rel = Rels.project(rel, used.expressions());
    }

    /** Adds one window node for each distinct combination of PARTITION BY and ORDER BY. */
    void computeWindows() {
        Map<BoundWindow, List<BoundCall>> groups = new LinkedHashMap<>();
        for (BoundCall call : calls.ofKind(CallKind.WINDOW)) {
            BoundWindow window = Objects.requireNonNull(call.window());
            groups.computeIfAbsent(
                            new BoundWindow(window.partition(), window.order(), BoundWindow.Frame.DEFAULT),
                            unused -> new ArrayList<>())
                    .add(call);
        }
        groups.forEach(this::computeWindow);
    }

    private void computeWindow(BoundWindow window, List<BoundCall> bound) {
        environment.compilation().countRelation();
        List<OrderKey> keys = new ArrayList<>();
        window.partition().forEach(key -> keys.add(new OrderKey(key, false, false)));
        keys.addAll(window.order());
        keys.replaceAll(key -> new OrderKey(evaluateOnce(resolveKey(key.expr())), key.descending(), key.nullsFirst()));
        if (bound.stream().anyMatch(BoundCall::isVolatile)) { // Arguments are evaluated in the window's order.
            Projection unsorted = new Projection();
            unsorted.addAll(Rels.columns(rel));
            List<SortKey> sortKeys = OrderKey.toSortKeys(keys, unsorted::add);
            rel = Rels.sort(Rels.project(rel, unsorted.expressions()), sortKeys, null, null);
        }
        List<BoundCall> resolved = bound.stream()
                .map(call -> call.mapInputs(this::resolve, this::evaluateOnce))
                .toList();
        Projection input = new Projection();
        input.addAll(Rels.columns(rel));
        ImmutableBitSet.Builder read = ImmutableBitSet.builder();
        ToIntFunction<Expr> columns = expr -> {
            int index = expr instanceof ColumnRef column ? column.index() : input.add(expr);
            read.set(index);
            return index;
        };
        List<SortKey> sortKeys = OrderKey.toSortKeys(withTieBreakers(keys), columns);
        List<Integer> partition = sortKeys.subList(0, window.partition().size()).stream()
                .map(SortKey::column)
                .toList();
        List<SortKey> order = sortKeys.subList(partition.size(), keys.size());
        List<WindowCall> windowCalls =
                resolved.stream().map(call -> call.toWindowCall(columns)).toList();
        List<SqlType> types = new ArrayList<>(Exprs.types(input.expressions()));
        List<Expr> offsets = new ArrayList<>();
        for (BoundCall call : bound) {
            setColumn(calls.column(call), types.size(), call.nullable());
            types.add(call.type());
            offsets.addAll(Objects.requireNonNull(call.window()).frame().offsets());
        }
        boolean ranks = !order.isEmpty() && Lists.anyMatch(windowCalls, call -> call.function() == WindowFunction.RANK);
        boolean numbersRows = Lists.allMatch(
                windowCalls,
                call -> call.function() == WindowFunction.ROW_NUMBER
                        || (ranks && call.function() == WindowFunction.RANK));
        List<SortKey> numbered = ranks ? order : sortKeys.subList(partition.size(), sortKeys.size());
        rel = OperatorRel.blocking(
                        Rels.project(rel, input.expressions()),
                        types,
                        offsets,
                        plan -> sortKeys.size() == keys.size()
                                ? new Window(plan, partition, order, windowCalls)
                                : new Window(new Sort(plan, sortKeys), partition, order, windowCalls, true))
                .withGroups(ImmutableBitSet.of(partition))
                .withReadColumns(read.build())
                .withNumbering(numbersRows ? new OperatorRel.Numbering(numbered, ranks) : null);
        TieBreaker tieBreaker = environment.compilation().tieBreaker();
        if (tieBreaker != null) {
            tieBreaker.setOrder(rel, sortKeys);
        }
    }

    /** Joins the rows of the set-returning calls in some expressions. Calls of equal nesting depth advance in lockstep. */
    void expandSets(List<Expr> exprs) {
        Set<BoundCall> pending = pendingSets(exprs);
        while (!pending.isEmpty()) {
            List<BoundCall> innermost = pending.stream()
                    .filter(call -> pendingSets(call.arguments()).isEmpty())
                    .toList();
            joinSets(innermost);
            innermost.forEach(pending::remove);
        }
    }

    /** Sorts the rows and passes them through an operator that keeps their columns. */
    void sort(List<OrderKey> order, BiFunction<RelNode, List<SortKey>, RelNode> operator) {
        Projection input = new Projection();
        input.addAll(Rels.columns(rel));
        List<SortKey> keys = OrderKey.toSortKeys(withTieBreakers(resolveOrder(order)), input::add);
        rel = operator.apply(Rels.sort(Rels.project(rel, input.expressions()), keys, null, null), keys);
    }

    /** Returns the set-returning calls in some expressions that have not been expanded. */
    Set<BoundCall> pendingSets(List<Expr> exprs) {
        if (calls.ofKind(CallKind.SET_RETURNING).isEmpty()) {
            return Set.of();
        }
        Set<BoundCall> pending = new LinkedHashSet<>();
        for (Expr expr : exprs) {
            if (!computed.containsKey(expr)) {
                BoundCall call = calls.callOf(expr);
                pending.addAll(pendingSets(call == null ? Exprs.children(expr) : call.arguments()));
                if (call != null) {
                    pending.add(call);
                }
            }
        }
        return pending;
    }

    private void joinSets(List<BoundCall> bound) {
        OuterRow outer = new OuterRow(calls.scope("SELECT"), false);
        List<FunctionScan.SetCall> scans = new ArrayList<>();
        List<BoundCall> resolved = bound.stream()
                .map(call -> call.mapInputs(this::resolve, this::evaluateOnce))
                .toList();
        int offset = Rels.width(rel);
        for (int i = 0; i < bound.size(); i++) {
            BoundCall call = bound.get(i);
            List<Expr> arguments = resolved.get(i).arguments().stream()
                    .map(argument -> Exprs.usesColumns(argument) ? outer.capture(argument) : argument)
                    .toList();
            scans.add(new FunctionScan.SetCall(call.overload(), arguments));
            List<Expr> results = Exprs.columns(
                    call.overload().columns().stream()
                            .map(ResolvedCall.Column::type)
                            .toList(),
                    offset);
            computed.put(calls.column(call), results.size() == 1 ? results.get(0) : new RowValue(results, call.type()));
            offset += results.size();
        }
        if (outer.values().isEmpty()) {
            // A correlated join streams the function's rows in order, whereas a cross join would buffer them.
            outer.capture(Literal.TRUE);
        }
        RelNode sets = TableFunctionAnalyzer.scan(rel.getCluster(), scans, false, true, List.of());
        rel = outer.join(rel, environment.compilation().numbered(sets), JoinRelType.INNER);
    }
}
