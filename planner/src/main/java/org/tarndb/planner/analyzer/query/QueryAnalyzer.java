package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalIntersect;
import org.apache.calcite.rel.logical.LogicalMinus;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.QueryVisitor;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.JoinTree;
import org.tarndb.planner.analyzer.LockClauses;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.Unprintable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;

/** The analyzer that resolves the names and types of a query and builds its relational algebra. */
final class QueryAnalyzer implements QueryVisitor<AnalyzedQuery> {
    private static final String SET_OPERATIONS = "UNION, INTERSECT or EXCEPT";

    private final Environment environment;

    /** The environment of LATERAL items if the query is a join with an alias, and otherwise null. */
    private final @Nullable Environment lateral;

    private final List<@Nullable ColumnDef> targets;
    private final Coercer coercer;

    /** The locking clauses that the enclosing queries apply to this one. */
    private final LockClauses inherited;

    QueryAnalyzer(Environment environment) {
        this(environment, List.of());
    }

    /** Creates an analyzer for a query whose outputs are stored in columns. See {@link QueryPlanner#plan(Query, List)}. */
    QueryAnalyzer(Environment environment, List<@Nullable ColumnDef> targets) {
        this(environment, null, targets, LockClauses.none());
    }

    /** Creates an analyzer for a subquery or view in FROM. */
    QueryAnalyzer(Environment environment, LockClauses inherited) {
        this(environment, null, List.of(), inherited);
    }

    /** Creates an analyzer for a join with an alias, whose LATERAL items also see the items before the join. */
    static QueryAnalyzer ofAliasedJoin(Environment environment, Environment lateral, LockClauses inherited) {
        return new QueryAnalyzer(environment, lateral, List.of(), inherited);
    }

    private QueryAnalyzer(
            Environment environment,
            @Nullable Environment lateral,
            List<@Nullable ColumnDef> targets,
            LockClauses inherited) {
        this.lateral = lateral;
        this.inherited = inherited;
        this.environment = environment;
        this.targets = targets;
        this.coercer = environment.context().coercer();
    }

    /** Analyzes a query whose literal and parameter outputs may remain untyped. */
    AnalyzedQuery analyze(Query query) {
        environment.compilation().countRelation();
        environment.context().enter();
        try {
            AnalyzedQuery analyzed = query.accept(this);
            environment.context().tree().record(query).columns = analyzed.columns();
            return analyzed;
        } catch (TarnException e) {
            throw StatementErrors.locate(query, e);
        } finally {
            environment.context().exit();
        }
    }

    AnalyzedQuery analyzeTyped(Query query) {
        AnalyzedQuery analyzed = analyze(query);
        return analyzed.withColumns(coercer.resolve(analyzed.columns(), targets, query));
    }

    @Override
    public AnalyzedQuery visitSelect(Select node) {
        return select(node, new QueryExpression(null, node, List.of(), null, List.of(), node.position()), environment);
    }

    private AnalyzedQuery select(Select node, QueryExpression clauses, Environment inner) {
        LockClauses locks = inherited.with(clauses.locks());
        FromItem from = new FromAnalyzer(inner, lateral == null ? inner : lateral, inner, locks).analyze(node.from());
        return new SelectAnalyzer(inner, node, from, targets, locks).analyze(clauses);
    }

    @Override
    public AnalyzedQuery visitModifyingQuery(ModifyingQuery node) {
        return environment.compilation().modify(node, environment);
    }

    @Override
    public AnalyzedQuery visitQueryExpression(QueryExpression node) {
        if (node.with() == null) {
            return applyClauses(node, environment);
        }
        Environment inner = CommonTableDefinition.declare(node.with(), node.body(), environment);
        return CommonTableDefinition.scope(applyClauses(node, inner), environment, inner);
    }

    private AnalyzedQuery applyClauses(QueryExpression node, Environment inner) {
        return node.body() instanceof Select select ? select(select, node, inner) : applyToResult(node, inner);
    }

    private AnalyzedQuery applyToResult(QueryExpression node, Environment inner) {
        LockClauses.rejectWith(node.locks(), "UNION, INTERSECT, EXCEPT or VALUES");
        if (node.body() instanceof SetOperation) {
            inherited.rejectWith(SET_OPERATIONS);
        }
        // Rows are sorted in their own types, and not in those of the columns that receive them.
        QueryAnalyzer body = node.body() instanceof Values && !node.orderBy().isEmpty()
                ? new QueryAnalyzer(inner)
                : new QueryAnalyzer(inner, targets);
        if (node.orderBy().isEmpty() && node.limit() == null) {
            return body.analyze(node.body());
        }
        FromItem from = FromItem.of(body.analyzeTyped(node.body()), null, null, null, inner);
        List<SelectItem> all = List.of(new SelectItem.AllColumns(null, node.position()));
        Select select =
                new Select(false, List.of(), all, List.of(), null, null, null, List.of(), null, node.position());
        return new SelectAnalyzer(inner, select, from, List.of(), LockClauses.none()).analyze(node);
    }

    @Override
    public AnalyzedQuery visitValues(Values node) {
        List<List<Expr>> rows = new ArrayList<>();
        ExpressionBinder binder = environment.binder(new RowScope(), "VALUES");
        List<RowConstructor> expanded = Lists.map(node.rows(), binder::expandStars);
        for (RowConstructor row : expanded) {
            rows.add(bindRow(row, binder));
            if (row.values().size() != rows.get(0).size()) {
                throw errorAt(row, ErrorCode.SYNTAX_ERROR, "VALUES lists must all be the same length");
            }
        }
        if (rows.get(0).isEmpty()) {
            environment.context().tree().setUnprintable(Unprintable.EMPTY_VALUES);
        }
        List<ResultColumn> columns = unify(
                "VALUES",
                rows,
                i -> "column" + (i + 1),
                i -> expanded.stream()
                        .map(row -> environment
                                .context()
                                .tree()
                                .domainOf(row.values().get(i))));
        if (!inherited.isMergeable(new JoinTree(), rows.size() == 1 ? rows.get(0) : List.of())) {
            return AnalyzedQuery.of(environment.compilation().values(rows), columns);
        }
        List<OutputColumn> outputs = new ArrayList<>(OutputColumn.references(columns, 0));
        for (int i = 0; rows.size() == 1 && i < outputs.size(); i++) { // PostgreSQL treats one row as a select list.
            outputs.set(i, outputs.get(i).withExpr(rows.get(0).get(i)));
        }
        RelNode input = environment.compilation().values(rows.size() == 1 ? List.of(List.of()) : rows);
        return new AnalyzedQuery(input, outputs, null, new JoinTree());
    }

    private List<Expr> bindRow(RowConstructor row, ExpressionBinder binder) {
        List<Expr> values = new ArrayList<>(row.values().size());
        for (Expression value : row.values()) {
            ColumnDef target = values.size() < targets.size() ? targets.get(values.size()) : null;
            values.add(
                    target == null
                            ? binder.bindOperand(value)
                            : coercer.coerce(
                                    binder.bindAssigned(value, target),
                                    target.type().unconstrained()));
        }
        return values;
    }

    /** Converts each column of some rows to its common type, in place, and describes the columns. */
    private List<ResultColumn> unify(
            String construct,
            List<List<Expr>> rows,
            IntFunction<String> labels,
            IntFunction<Stream<DomainDef.@Nullable Use>> domains) {
        List<ResultColumn> columns = new ArrayList<>();
        while (columns.size() < rows.get(0).size()) {
            environment.context().cancellation().throwIfCancelled();
            int column = columns.size();
            List<Expr> given = new ArrayList<>(Lists.map(rows, row -> row.get(column)));
            DomainDef.Use domain =
                    DomainBinder.unify(given, domains.apply(column).toList(), environment.context());
            List<Expr> values = coercer.unify(construct, given);
            SqlType type = Collation.implicit(values.get(0).type());
            for (int i = 0; i < rows.size(); i++) {
                rows.get(i).set(column, coercer.coerce(values.get(i), type));
            }
            String label = labels.apply(column);
            columns.add(new ResultColumn(label, label, type, Lists.anyMatch(values, Expr::nullable), null)
                    .withDomain(domain));
        }
        return columns;
    }

    /**
     * Analyzes the steps of a chain that have the same operator and types as one node, so that the stack does not limit
     * its length.
     */
    @Override
    public AnalyzedQuery visitSetOperation(SetOperation node) {
        inherited.rejectWith(SET_OPERATIONS);
        Deque<Query> steps = new ArrayDeque<>();
        Query leftmost = node;
        while (leftmost instanceof SetOperation link
                && link.operator() == node.operator()
                && link.all() == node.all()) {
            steps.addFirst(link);
            leftmost = link.left();
        }
        steps.addFirst(leftmost);
        List<AnalyzedQuery> inputs = new ArrayList<>();
        List<SqlType> types = List.of();
        for (Query step : steps) {
            Query operand = inputs.isEmpty() ? step : ((SetOperation) step).right();
            rejectLocks(operand);
            boolean monotonic = switch (node.operator()) {
                case UNION -> true;
                case INTERSECT -> !node.all();
                case EXCEPT -> !node.all() && inputs.isEmpty();
            };
            AnalyzedQuery input = new QueryAnalyzer(
                            monotonic
                                    ? environment
                                    : environment.withRecursionBarrier(
                                            node.operator().name()))
                    .analyze(operand);
            // A later operand must not change the types in which the earlier ones are combined.
            if (inputs.size() > 1 && !commonTypes(types, typesOf(input)).equals(types)) {
                AnalyzedQuery left = combine(node, inputs, false);
                environment.context().tree().record(((SetOperation) step).left()).columns = left.columns();
                inputs = new ArrayList<>(List.of(left));
                types = typesOf(left);
            }
            inputs.add(input);
            types = commonTypes(types, typesOf(input));
        }
        return combine(node, inputs, false);
    }

    private static List<SqlType> typesOf(AnalyzedQuery query) {
        return Lists.map(query.columns(), column -> column.expr().type());
    }

    /** Returns the types of one step of a chain, which may remain unknown. {@link #combine} reports any mismatch. */
    private static List<SqlType> commonTypes(List<SqlType> left, List<SqlType> right) {
        List<SqlType> types = new ArrayList<>(right);
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            SqlType type = left.get(i);
            SqlType common = type.equals(right.get(i)) ? type : Coercions.findCommonType(List.of(type, right.get(i)));
            types.set(i, common == null ? type : common);
        }
        return types;
    }

    /** Rejects a locking clause on an operand of a set operation. */
    static void rejectLocks(Query operand) {
        if (operand instanceof QueryExpression clauses) {
            LockClauses.rejectWith(clauses.locks(), SET_OPERATIONS);
        }
    }

    /** Builds a set operation over its analyzed operands. */
    AnalyzedQuery combine(SetOperation node, List<AnalyzedQuery> operands, boolean isRecursive) {
        List<OutputColumn> first = operands.get(0).columns();
        List<List<Expr>> rows = new ArrayList<>();
        for (AnalyzedQuery operand : operands) {
            if (operand.columns().size() != first.size()) {
                throw errorAt(
                        node,
                        ErrorCode.SYNTAX_ERROR,
                        "each " + node.operator() + " query must have the same number of columns");
            }
            rows.add(new ArrayList<>(OutputColumn.exprs(operand.columns())));
        }
        List<ResultColumn> columns = unify(
                node.operator().name(),
                rows,
                i -> first.get(i).label(),
                i -> operands.stream().map(operand -> operand.columns().get(i).domain()));
        boolean isUnionAll = node.all() && node.operator() == SetOperation.Operator.UNION;
        if (!isUnionAll) {
            rows.get(0).forEach(value -> coercer.comparable(value, node));
        }
        QueryCompilation compilation = environment.compilation();
        TieBreaker tieBreaker = compilation.tieBreaker();
        List<RelNode> sources = Lists.map(operands, AnalyzedQuery::input);
        if (tieBreaker != null && isUnionAll && !isRecursive) {
            return AnalyzedQuery.of(tieBreaker.unionAll(sources, rows), columns);
        }
        // The rows of a recursion are numbered, and the first of several equal rows represents them.
        boolean sorts = tieBreaker != null
                && (isRecursive || Lists.anyMatch(columns, column -> TieBreaker.isInexact(column.type())));
        List<RelNode> inputs = IntStream.range(0, rows.size())
                .mapToObj(i -> environment
                        .subqueries()
                        .project(sorts ? compilation.inOrder(sources.get(i)) : sources.get(i), rows.get(i)))
                .toList();
        RelNode rel = switch (node.operator()) {
            case UNION -> LogicalUnion.create(inputs, node.all());
            case INTERSECT -> LogicalIntersect.create(inputs, node.all());
            case EXCEPT -> LogicalMinus.create(inputs, node.all());
        };
        return AnalyzedQuery.of(rel, columns);
    }
}
