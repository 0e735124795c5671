package org.tarndb.planner.analyzer.query;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.Scope.BoundSubquery;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.planner.exec.subquery.SubqueryRunner;
import org.tarndb.planner.exec.subquery.SubqueryRunner.Kind;
import org.tarndb.planner.expr.AnyMatcher;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Function.Volatility;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.type.SqlType;

/**
 * The subquery expressions of one statement. Any subquery can run as a subplan, which is evaluated only for the rows that
 * need it. Two forms become joins instead, so that the optimizer can choose how to run them:
 *
 * <ul>
 *   <li>An EXISTS, IN or ANY that is a conjunct of a filter becomes a semi join, and its negation an anti join.
 *   <li>A correlated aggregate that is evaluated for every row becomes a correlated join.
 * </ul>
 */
final class Subqueries {
    private final QueryCompilation compilation;
    private final Map<Subquery.Body, Definition> definitions = new IdentityHashMap<>();
    private final Map<Occurrence, Expr> expressions = new HashMap<>();

    /**
     * The logical form of a subquery.
     *
     * @param test the comparison of ANY, otherwise TRUE
     * @param nullable whether a column of the query may be NULL
     */
    private record Definition(SubqueryRunner runner, RelNode rel, Expr test, boolean nullable) {}

    /** The identity of a subquery. A repetition gets the same expression, so that it can match a grouping or sort key. */
    private record Occurrence(RowScope row, String sql, Kind kind, SqlType type, List<Expr> values, Expr test) {}

    Subqueries(QueryCompilation compilation) {
        this.compilation = compilation;
    }

    static boolean occurIn(Expr expr) {
        return Exprs.contains(expr, Subquery.class::isInstance);
    }

    private Definition definition(Subquery subquery) {
        return Objects.requireNonNull(definitions.get(subquery.body()));
    }

    BoundSubquery analyze(Query query, QueryScope scope) {
        OuterRow outer = new OuterRow(scope, false);
        int sideEffects = compilation.context().sideEffects();
        AnalyzedQuery analyzed = new QueryAnalyzer(
                        scope.environment().withOuter(outer).withRecursionBarrier("a subquery"))
                .analyzeTyped(query);
        return new Analyzed(
                SqlPrinter.print(query), analyzed, outer, compilation.context().sideEffects() != sideEffects);
    }

    /** Plans the subqueries that remain in a tree. */
    void planAll(RelNode rel) {
        Rels.expressions(rel).forEach(this::planAll);
        rel.getInputs().forEach(this::planAll);
    }

    void planAll(Expr expr) {
        Exprs.forEach(expr, part -> {
            if (part instanceof Subquery subquery) {
                Definition definition = definition(subquery);
                compilation.plan(
                        definition.runner.plan(),
                        definition.runner.kind() == Kind.EXISTS ? Rels.limit(definition.rel, 1) : definition.rel);
            }
        });
    }

    /** Builds a filter. Cheap conjuncts come first, and volatile ones get a node of their own, which no rule moves. */
    RelNode filter(RelNode input, Expr condition) {
        Map<Boolean, List<Expr>> conjunctsByCost = Exprs.conjuncts(condition).stream()
                .flatMap(conjunct -> Exprs.factor(conjunct).stream())
                .collect(Collectors.partitioningBy(conjunct -> occurIn(conjunct) || Exprs.isVolatile(conjunct)));
        RelNode rel = Rels.filter(input, Logical.and(conjunctsByCost.getOrDefault(false, List.of())));
        for (Expr conjunct : conjunctsByCost.getOrDefault(true, List.of())) {
            compilation.countRelation();
            RelNode join = semiJoin(rel, conjunct);
            if (join == null) {
                AggregateJoiner joiner = new AggregateJoiner(rel);
                Expr remaining = joiner.replace(conjunct);
                join = Rels.firstColumns(Rels.filter(joiner.rel, remaining), Rels.width(input));
            }
            rel = join;
        }
        return rel;
    }

    RelNode project(RelNode input, List<Expr> exprs) {
        AggregateJoiner joiner = new AggregateJoiner(input);
        List<Expr> remaining = exprs.stream().map(joiner::replace).toList();
        return Rels.project(joiner.rel, remaining);
    }

    /** Returns a semi or anti join for a conjunct, or null if it does not have a suitable form. */
    private @Nullable RelNode semiJoin(RelNode left, Expr conjunct) {
        boolean negated = conjunct instanceof Call call && call.function() == Intrinsic.NOT;
        Expr positive = negated ? Exprs.children(conjunct).get(0) : conjunct;
        if (!(positive instanceof Subquery subquery)
                || !isJoinable(subquery)
                || definition(subquery).runner.kind() == Kind.SCALAR) {
            return null;
        }
        Definition definition = definition(subquery);
        List<Expr> values = subquery.children();
        int outerValues = definition.runner.outerValues();
        List<Expr> operands = values.subList(outerValues, values.size());
        // NOT IN and ALL also reject a row if the comparison is NULL.
        boolean nullAware = negated
                && !operands.isEmpty()
                && (definition.nullable || operands.stream().anyMatch(Expr::nullable));
        Expr test = nullAware ? Call.of(Intrinsic.IS_NOT_FALSE, SqlType.BOOLEAN, definition.test) : definition.test;
        JoinRelType type = negated ? JoinRelType.ANTI : JoinRelType.SEMI;
        if (outerValues == 0) {
            Projection withOperands = new Projection();
            withOperands.addAll(Rels.columns(left));
            List<Expr> keys = operands.stream()
                    .map(operand -> operand instanceof ColumnRef ? operand : withOperands.reference(operand))
                    .toList();
            Expr condition = substitute(test, keys, withOperands.size());
            return Rels.firstColumns(
                    Rels.join(Rels.project(left, withOperands.expressions()), definition.rel, condition, type),
                    Rels.width(left));
        }
        int id = definition.runner.correlationId();
        List<Expr> outerOperands = IntStream.range(outerValues, values.size())
                .<Expr>mapToObj(i -> new CorrelationRef(id, i, values.get(i).type(), true))
                .toList();
        return Rels.correlate(left, Rels.filter(definition.rel, substitute(test, outerOperands, 0)), id, values, type);
    }

    private static boolean isJoinable(Subquery subquery) {
        return Exprs.usesColumns(subquery) && !Exprs.isVolatile(subquery);
    }

    /** Rewrites a test to use the given operands, and subquery columns that start at {@code offset}. */
    private static Expr substitute(Expr test, List<Expr> operands, int offset) {
        return Exprs.replaceColumns(
                test,
                column -> column.index() < operands.size()
                        ? operands.get(column.index())
                        : Exprs.remapColumns(column, index -> index - operands.size() + offset));
    }

    /** A relation that gains a column for each correlated aggregate in the expressions passed to {@link #replace}. */
    private final class AggregateJoiner {
        /** Each join deepens the plan, so any further subqueries remain subplans. */
        private static final int MAX_JOINS = 16;

        private RelNode rel;
        private int joins;

        AggregateJoiner(RelNode rel) {
            this.rel = rel;
        }

        Expr replace(Expr expr) {
            if (expr instanceof Subquery subquery && isJoinable(subquery)) {
                Definition definition = definition(subquery);
                if (definition.runner.kind() == Kind.SCALAR && Rels.hasOneRow(definition.rel) && joins++ < MAX_JOINS) {
                    rel = Rels.correlate(
                            rel,
                            definition.rel,
                            definition.runner.correlationId(),
                            subquery.children(),
                            JoinRelType.INNER);
                    return new ColumnRef(Rels.width(rel) - 1, expr.type(), true);
                }
            }
            if (expr instanceof Coalesce coalesce) {
                return Exprs.mapChildren(
                        expr, operand -> operand == coalesce.operands().get(0) ? replace(operand) : operand);
            }
            return expr instanceof Call || expr instanceof CastExpr ? Exprs.mapChildren(expr, this::replace) : expr;
        }
    }

    private final class Analyzed implements BoundSubquery {
        private final String sql;
        private final AnalyzedQuery query;
        private final OuterRow outer;
        private final boolean hasSideEffects;

        Analyzed(String sql, AnalyzedQuery query, OuterRow outer, boolean hasSideEffects) {
            this.sql = sql;
            this.query = query;
            this.outer = outer;
            this.hasSideEffects = hasSideEffects;
        }

        @Override
        public List<ResultColumn> columns() {
            return OutputColumn.columns(query.columns());
        }

        private RelNode rel() {
            return query.toRel(Subqueries.this);
        }

        @Override
        public Expr scalar() {
            return define(Kind.SCALAR, rel(), columns().get(0).type(), List.of(), Literal.TRUE);
        }

        @Override
        public Expr exists() {
            return define(
                    Kind.EXISTS, Rels.project(query.input(), List.of()), SqlType.BOOLEAN, List.of(), Literal.TRUE);
        }

        @Override
        public Expr array() {
            return define(Kind.ARRAY, rel(), SqlType.array(columns().get(0).type()), List.of(), Literal.TRUE);
        }

        @Override
        public Expr any(List<Expr> operands, Expr test) {
            return define(Kind.ANY, rel(), SqlType.BOOLEAN, operands, test);
        }

        @Override
        public Expr row() {
            Expr row = RowScope.rowOf(query.columns());
            return define(Kind.SCALAR, project(query.input(), List.of(row)), row.type(), List.of(), Literal.TRUE);
        }

        private Expr define(Kind kind, RelNode rel, SqlType type, List<Expr> operands, Expr test) {
            List<Expr> values =
                    Stream.concat(outer.values().stream(), operands.stream()).toList();
            Occurrence occurrence = new Occurrence(outer.scope().row(), sql, kind, type, values, test);
            Expr earlier = expressions.get(occurrence);
            if (earlier != null && !hasSideEffects) {
                return earlier;
            }
            SubPlan plan = new SubPlan(kind.name().toLowerCase(Locale.ROOT) + (definitions.size() + 1));
            SubqueryRunner runner = new SubqueryRunner(
                    kind,
                    plan,
                    outer.id(),
                    outer.values().size(),
                    outer.hasHiddenInputs(),
                    kind == Kind.ANY ? new AnyMatcher(test, Exprs.types(operands)) : null);
            definitions.put(
                    runner, new Definition(runner, rel, test, columns().stream().anyMatch(ResultColumn::nullable)));
            // An uncorrelated subquery runs once, so its value is stable even if it calls volatile functions.
            Volatility volatility = hasSideEffects && (!outer.values().isEmpty() || outer.hasHiddenInputs())
                    ? Volatility.VOLATILE
                    : Volatility.STABLE;
            Expr subquery = new Subquery(runner, values, type, volatility);
            if (outer.scope().standalone()) {
                planAll(subquery);
            }
            expressions.put(occurrence, subquery);
            return subquery;
        }
    }
}
