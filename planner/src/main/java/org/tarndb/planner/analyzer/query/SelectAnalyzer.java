package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal.ExactNumber;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryExpression.RowLimit;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.CursorKeys;
import org.tarndb.planner.analyzer.LockClauses;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.Unprintable;
import org.tarndb.planner.analyzer.query.AnalyzedQuery.Source;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.RowValue;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;

/**
 * The analyzer for one SELECT and the clauses that apply to its result. It binds all clauses against the row of the
 * FROM clause, and then builds the nodes in SQL's order of evaluation.
 */
final class SelectAnalyzer {
    private static final CallKind[] ALL_KINDS = CallKind.values();

    private final Environment environment;
    private final Select select;
    private final FromItem from;
    private final LockClauses locks;
    private final QueryCalls calls;
    private final SelectList outputs;
    /** The positions of the output columns through which GROUP BY refers to each key. */
    private final Map<Expr, Set<Integer>> groupedOutputs = new HashMap<>();

    private final SelectPipeline pipeline;

    SelectAnalyzer(
            Environment environment,
            Select select,
            FromItem from,
            List<@Nullable ColumnDef> targets,
            LockClauses locks) {
        this.environment = environment;
        this.select = select;
        this.from = from;
        this.locks = locks;
        this.calls = new QueryCalls(environment, from.row());
        this.pipeline = new SelectPipeline(environment, calls, from.rel());
        for (Select.NamedWindow window : select.windows()) {
            calls.windows().define(window);
        }
        QueryScope scope = calls.scope("SELECT", ALL_KINDS);
        List<OutputColumn> items = scope.binder().bindSelectList(select.items(), targets);
        for (CommonTableDefinition table : environment.defining()) {
            items = table.withCarriedColumns(select, from.row(), items);
        }
        this.outputs = new SelectList(scope, items);
    }

    AnalyzedQuery analyze(QueryExpression clauses) {
        Expr where = condition(select.where(), calls.scope("WHERE"));
        environment.subqueries().addCondition(from.row().joinTree(), where, List.of());
        pipeline.filter(where);
        Source source = new Source(from.rel(), pipeline.rel(), where, from.row().joinTree());
        Expr having = select.having() == null
                ? Literal.TRUE
                : condition(select.having(), calls.scope("HAVING", CallKind.AGGREGATE, CallKind.GROUPING));
        Expr qualify = select.qualify() == null
                ? Literal.TRUE
                : condition(
                        select.qualify(),
                        calls.scope("QUALIFY", CallKind.AGGREGATE, CallKind.GROUPING, CallKind.WINDOW)
                                .withAliases(outputs.columns()));
        calls.beginKeys();
        // PostgreSQL infers the types of parameters from ORDER BY first, but the final sort keys depend on GROUP BY.
        for (SortItem item : clauses.orderBy()) {
            outputs.sortKey(item.expression(), "ORDER BY");
        }
        Grouping keys = select.groupBy() == null ? null : Grouping.bind(select.groupBy(), this::groupingKey);
        ResultClauses result = new ResultClauses(environment, from.row(), select, clauses, outputs, locks);
        Grouping grouping = keys == null ? implicitGrouping() : keys;
        if (!locks.isEmpty()) {
            checkLocking(grouping != null);
        }
        if (grouping == null
                && !select.distinct()
                && select.distinctOn().isEmpty()
                && calls.ofKind(ALL_KINDS).isEmpty()) {
            if (isMergeable(clauses)) {
                return new AnalyzedQuery(
                        pipeline.rel(), outputs.columns(), null, from.row().joinTree());
            }
            outputs.columns().addAll(CursorKeys.of(select, locks, from.row(), environment.context()));
        }

        boolean computes = grouping != null || !calls.isEmpty() || select.qualify() != null;
        AnalyzedQuery query = computes ? computeCalls(grouping, result, having, qualify) : result.apply(pipeline);
        return isEmptyOnlyWithoutRows(clauses, grouping)
                ? new AnalyzedQuery(query.input(), query.columns(), source, null)
                : query;
    }

    private AnalyzedQuery computeCalls(@Nullable Grouping grouping, ResultClauses result, Expr having, Expr qualify) {
        if (grouping != null) {
            aggregate(grouping, neededAfter(grouping.keys(), result, having, qualify));
            pipeline.filter(having);
        } else if (!calls.ofKind(CallKind.WINDOW).isEmpty()) {
            pipeline.retainColumns(neededAfter(List.of(), result, having, qualify));
        }
        pipeline.computeWindows();
        pipeline.filter(qualify);
        if (!calls.ofKind(CallKind.SET_RETURNING).isEmpty()) {
            result.expandSets(pipeline);
        }
        AnalyzedQuery query = result.apply(pipeline);
        calls.windows().inferOffsets();
        return query;
    }

    /** Returns the expressions that are evaluated after the grouping keys. */
    private List<Expr> neededAfter(List<Expr> keys, ResultClauses result, Expr having, Expr qualify) {
        List<Expr> needed = Lists.concat(result.expressions(), List.of(having, qualify));
        Set<BoundCall> callsInKeys = calls.usedBy(keys);
        for (BoundCall call : Lists.concat(calls.ofKind(CallKind.WINDOW), calls.ofKind(CallKind.SET_RETURNING))) {
            if (call.kind() == CallKind.WINDOW || !callsInKeys.contains(call)) {
                needed.addAll(call.inputs());
            }
        }
        return needed;
    }

    /** Returns whether PostgreSQL's planner merges a query without DISTINCT, grouping or calls into its parent. */
    private boolean isMergeable(QueryExpression clauses) {
        return clauses.with() == null
                && clauses.orderBy().isEmpty()
                && clauses.limit() == null
                && select.qualify() == null
                && locks.isMergeable(from.row().joinTree(), OutputColumn.exprs(outputs.columns()));
    }

    /** Returns whether EXISTS can ignore everything but FROM and WHERE, by the criteria of PostgreSQL's planner. */
    private boolean isEmptyOnlyWithoutRows(QueryExpression clauses, @Nullable Grouping grouping) {
        RowLimit limit = clauses.limit();
        return calls.ofKind(ALL_KINDS).isEmpty()
                && select.having() == null
                && (grouping == null
                        || (grouping.sets().size() == 1 && !grouping.keys().isEmpty()))
                && clauses.with() == null
                && clauses.locks().isEmpty()
                && (limit == null
                        || (limit.offset() == null
                                && limit.count() instanceof ExactNumber count
                                && count.value().signum() > 0));
    }

    private static Expr condition(@Nullable Expression node, QueryScope scope) {
        return node == null ? Literal.TRUE : scope.binder().bindCondition(node);
    }

    /** Returns the grouping of a query without GROUP BY, or null if it does not aggregate. */
    private @Nullable Grouping implicitGrouping() {
        return select.having() == null
                        && calls.ofKind(CallKind.AGGREGATE, CallKind.GROUPING).isEmpty()
                ? null
                : Grouping.ALL_ROWS;
    }

    private Expr groupingKey(Expression node) {
        Expr key = outputs.groupingKey(node);
        List<OutputColumn> columns = outputs.columns();
        for (int i = 0; i < columns.size(); i++) {
            boolean named = node instanceof ExactNumber position
                    ? position.value().intValue() == i + 1
                    : node instanceof ColumnReference column
                            && column.name().isSimple()
                            && column.name().last().text().equals(columns.get(i).label());
            if (named && columns.get(i).expr().equals(key)) {
                groupedOutputs.computeIfAbsent(key, unused -> new HashSet<>()).add(i);
                break;
            }
        }
        for (BoundCall call : calls.usedBy(List.of(key))) {
            if (call.kind() != CallKind.SET_RETURNING) {
                throw call.kind().notAllowedIn("GROUP BY", node);
            }
        }
        return key;
    }

    private void aggregate(Grouping grouping, List<Expr> needed) {
        if (grouping.sets().size() > 1
                && groupedOutputs.values().stream().anyMatch(positions -> positions.size() > 1)) {
            // PostgreSQL treats them as separate keys.
            throw StatementErrors.unsupported("grouping sets over output columns with equal expressions", select);
        }
        for (BoundCall call : calls.ofKind(CallKind.GROUPING)) {
            if (!grouping.keys().containsAll(call.arguments())) {
                throw errorAt(
                        select,
                        ErrorCode.GROUPING_ERROR,
                        "arguments to GROUPING must be grouping expressions of the associated query level");
            }
            for (Expr key : call.arguments()) {
                if (Exprs.isVolatile(key) && grouping.keys().contains(new CastExpr(key, key.type()))) {
                    throw StatementErrors.unsupported("GROUPING of a volatile key that occurs twice", select);
                }
            }
        }
        for (BoundCall call : calls.ofKind(CallKind.AGGREGATE)) {
            if (from.readsWorkTable()) {
                throw errorAt(
                        select,
                        ErrorCode.INVALID_RECURSION,
                        "aggregate functions are not allowed in a recursive query's recursive term");
            }
            if (call.overload().definition().kind() == FunctionDefinition.Kind.ORDERED_SET_AGGREGATE) {
                if (call.arguments().stream().anyMatch(grouping::usesOmittedKey)) {
                    // The aggregate reads its direct arguments from the input rows, where the key is not NULL.
                    throw StatementErrors.unsupported("a direct argument that a grouping set omits", select);
                }
                needed.addAll(call.arguments());
            }
        }
        recordAggregates();
        grouping.rejectAmbiguousKeys(needed, select);
        pipeline.aggregate(
                grouping.cover(needed, from.row(), select, environment.context().tree()));
    }

    /** Records the facts about aggregates that storing and printing the query need. */
    private void recordAggregates() {
        ResolvedTree tree = environment.context().tree();
        if (!tree.isComplete()) {
            return;
        }
        tree.of(select).aggregates = calls.aggregates();
        for (RowScope.Relation item : from.row().relations()) {
            // PostgreSQL prints these values with the names of the joined tables, which the alias hides.
            if (item.source() instanceof DerivedTable derived && derived.join() != null) {
                List<Expr> columns = OutputColumn.exprs(item.columns());
                List<Expr> joined = OutputColumn.exprs(tree.of(derived.query()).columns);
                Predicate<Expr> isComputed = value -> value instanceof RowValue
                        ? environment.context().coercer().isWholeRow(value)
                                && Exprs.children(value).equals(columns)
                        : item.hidden().contains(value)
                                || (columns.contains(value)
                                        && !(joined.get(columns.indexOf(value)) instanceof ColumnRef));
                if (calls.ofKind(CallKind.AGGREGATE, CallKind.GROUPING).stream()
                        .flatMap(call -> call.inputs().stream())
                        .anyMatch(input -> Exprs.contains(input, isComputed))) {
                    tree.setUnprintable(Unprintable.AGGREGATED_JOIN);
                }
            }
        }
    }

    private void checkLocking(boolean grouped) {
        if (select.distinct() || !select.distinctOn().isEmpty()) {
            locks.rejectWith("DISTINCT");
        }
        for (BoundCall call : calls.ofKind(ALL_KINDS)) {
            locks.rejectWith(call.kind().description());
        }
        if (grouped) {
            locks.rejectWith("GROUP BY or HAVING");
        }
    }
}
