package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.analyzer.JoinTree;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.Scope.BoundSubquery;
import org.tarndb.planner.analyzer.query.AnalyzedQuery.Source;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.OneTimeFilter;
import org.tarndb.planner.exec.scan.ValuesScan;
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
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Function.NullPolicy;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.predicate.Sargable;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.ConstantConditions;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.storage.catalog.Volatility;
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
    /** Each branch of an OR that becomes a union reads the input again. */
    private static final int MAX_BRANCHES = 4;

    private final QueryCompilation compilation;
    private final Map<Subquery.Body, Definition> definitions = new IdentityHashMap<>(2);

    /** The subqueries so far. It becomes a hash table only with the second, because hashing prints the SQL. */
    private Map<Occurrence, Expr> expressions = Map.of();

    /**
     * The logical form of a subquery.
     *
     * @param test the comparison of ANY, otherwise TRUE
     */
    private record Definition(SubqueryRunner runner, RelNode rel, Expr test, AnalyzedQuery query) {
        boolean isOuterValue(Expr expr) {
            return expr instanceof CorrelationRef reference && reference.correlationId() == runner.correlationId();
        }
    }

    /** The identity of a subquery. A repetition gets the same expression, so that it can match a grouping or sort key. */
    private record Occurrence(RowScope row, SqlText sql, Kind kind, SqlType type, List<Expr> values, Expr test) {
        @Override
        public int hashCode() {
            return sql.hashCode();
        }
    }

    /** The text of a query, which is printed on first use. */
    private static final class SqlText {
        private final Query query;
        private @Nullable String text;

        SqlText(Query query) {
            this.query = query;
        }

        @Override
        public String toString() {
            if (text == null) {
                text = SqlPrinter.print(query);
            }
            return text;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof SqlText that && toString().equals(that.toString());
        }

        @Override
        public int hashCode() {
            return toString().hashCode();
        }
    }

    Subqueries(QueryCompilation compilation) {
        this.compilation = compilation;
    }

    static boolean occurIn(Expr expr) {
        return Exprs.contains(expr, part -> part instanceof Subquery);
    }

    RelNode relOf(Subquery subquery) {
        return definition(subquery).rel;
    }

    /** Returns the condition of IN or ANY, over the left operands followed by the subquery's columns. */
    Expr testOf(Subquery subquery) {
        return definition(subquery).test;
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
                new SqlText(query), analyzed, outer, compilation.context().sideEffects() != sideEffects);
    }

    private void remember(Occurrence occurrence, Expr subquery) {
        if (expressions.isEmpty()) {
            expressions = Map.of(occurrence, subquery);
        } else {
            expressions = expressions instanceof HashMap ? expressions : new HashMap<>(expressions);
            expressions.put(occurrence, subquery);
        }
    }

    /** Plans the subqueries that remain in a tree. */
    void planAll(RelNode rel) {
        if (definitions.isEmpty()) {
            return;
        }
        for (Expr expr : Rels.expressions(rel)) {
            planAll(expr);
        }
        for (RelNode input : rel.getInputs()) {
            planAll(input);
        }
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
        boolean isPlain = !(condition instanceof Logical)
                && (definitions.isEmpty() || !occurIn(condition))
                && !Exprs.isVolatile(condition);
        return isPlain ? Rels.filter(input, condition) : filterByConjuncts(input, condition);
    }

    private RelNode filterByConjuncts(RelNode input, Expr condition) {
        // A constant may decide an OR, as in "? IS NULL OR EXISTS (...)", and leave a subquery that can be joined.
        Expr simplified = occurIn(condition) && !Exprs.isVolatile(condition)
                ? new ConstantConditions(compilation.sources().guards()).condition(condition)
                : condition;
        List<Expr> cheap = new ArrayList<>();
        List<Expr> others = new ArrayList<>();
        for (Expr written : Exprs.conjuncts(simplified)) {
            for (Expr conjunct : Exprs.factor(written)) {
                (occurIn(conjunct) || Exprs.isVolatile(conjunct) ? others : cheap).add(conjunct);
            }
        }
        RelNode rel = Rels.filter(input, Logical.and(cheap));
        for (Expr conjunct : others) {
            compilation.countRelation();
            RelNode join = decidesLocks(input, conjunct) ? gate(rel, conjunct) : semiJoin(rel, conjunct);
            // A stage needs one reference to its target, whose filters hold for all the rows that it changes.
            if (join == null
                    && compilation.tieBreaker() == null
                    && !Exprs.contains(simplified, CorrelationRef.class::isInstance)) {
                join = union(rel, conjunct);
            }
            if (join == null) {
                AggregateJoiner joiner = new AggregateJoiner(rel);
                Expr remaining = joiner.replace(conjunct);
                join = Rels.firstColumns(Rels.filter(joiner.rel, remaining), Rels.width(input));
            }
            rel = join;
        }
        return rel;
    }

    /** Returns whether a conjunct is the same for all rows, and the time of its evaluation may affect row locks. */
    private boolean decidesLocks(RelNode input, Expr conjunct) {
        Predicate<RelNode> hasEffects = rel -> !Rels.isRepeatable(rel);
        return compilation.context().locksRows()
                && !Exprs.usesColumns(conjunct)
                && !Exprs.isVolatile(conjunct)
                && (compilation.anyQuery(input, hasEffects) || anySubquery(List.of(conjunct), hasEffects));
    }

    /** Builds a node that tests a condition before it reads its input, like PostgreSQL's one-time filter. */
    private static RelNode gate(RelNode input, Expr condition) {
        return OperatorRel.streaming(input, plan -> plan)
                .withCondition(condition, plan -> new OneTimeFilter(plan, ExprCompiler.compile(condition)))
                .withPartition(ImmutableBitSet.range(Rels.width(input)))
                .withReadColumns(ImmutableBitSet.of());
    }

    RelNode project(RelNode input, List<Expr> exprs) {
        if (definitions.isEmpty()) {
            return Rels.project(input, exprs);
        }
        AggregateJoiner joiner = new AggregateJoiner(input);
        List<Expr> remaining = Lists.map(exprs, joiner::replace);
        return Rels.project(joiner.rel, remaining);
    }

    /**
     * Rewrites {@code a = x OR b IN (SELECT ...)} as a union, in which each branch rejects the rows of the earlier ones.
     * Returns null unless every operand can use an index and the result stays the same.
     */
    private @Nullable RelNode union(RelNode input, Expr conjunct) {
        // Copying an input that has been copied before could make the query grow exponentially.
        if (!(conjunct instanceof Logical or)
                || or.operands().size() > MAX_BRANCHES
                || Rels.hasNode(input, Union.class)
                || Rels.mayBeOrdered(input)
                || !canSplit(input, or)) {
            return null;
        }
        RowEstimator estimator = new RowEstimator(compilation.newStatistics());
        IntPredicate isIndexed = column -> estimator.isIndexed(input, column);
        TableTerms terms = TableTerms.ofColumns(Rels.types(input));
        if (!or.operands().stream()
                .allMatch(operand ->
                        Exprs.conjuncts(operand).stream().anyMatch(part -> searches(part, terms, isIndexed)))) {
            return null;
        }
        List<RelNode> branches = new ArrayList<>();
        RelNode remaining = input;
        for (Expr operand : or.operands()) {
            branches.add(filter(remaining, operand));
            remaining = Rels.filter(remaining, Call.of(Intrinsic.IS_NOT_TRUE, SqlType.BOOLEAN, operand));
        }
        return LogicalUnion.create(branches, true);
    }

    /** Returns whether a separate branch for each operand of an OR would produce the same rows and errors. */
    private boolean canSplit(RelNode input, Logical or) {
        List<Expr> operands = or.operands();
        // The input and all operands but the last are planned several times.
        boolean copiesAgree = Rels.isRepeatable(input)
                && !compilation.anyQuery(input, Rels::dependsOnInputOrder)
                && !anySubquery(operands.subList(0, operands.size() - 1), Rels::dependsOnInputOrder);
        return copiesAgree && !Exprs.isVolatile(or) && !Subquery.canFailAfterFirst(operands);
    }

    private boolean anySubquery(List<Expr> exprs, Predicate<RelNode> test) {
        return exprs.stream()
                .anyMatch(expr -> Exprs.contains(
                        expr,
                        part -> part instanceof Subquery subquery
                                && compilation.anyQuery(definition(subquery).rel, test)));
    }

    /** Returns whether a condition restricts an indexed column to constants or to the rows of a subquery. */
    private boolean searches(Expr condition, TableTerms terms, IntPredicate isIndexed) {
        if (condition instanceof Subquery subquery) {
            return definition(subquery).runner.kind() != Kind.SCALAR
                    && Rels.isRepeatable(definition(subquery).rel)
                    && subquery.children().size() == 1
                    && subquery.children().get(0) instanceof ColumnRef column
                    && isIndexed.test(column.index());
        }
        Sargable sargable = Sargable.of(condition, terms);
        return sargable != null && isIndexed.test(sargable.term());
    }

    /** Returns a semi or anti join for a conjunct, or null if it does not have a suitable form. */
    private @Nullable RelNode semiJoin(RelNode left, Expr conjunct) {
        boolean negated = conjunct instanceof Call call && call.function() == Intrinsic.NOT;
        Expr positive = negated ? Exprs.children(conjunct).get(0) : conjunct;
        if (!(positive instanceof Subquery subquery)
                || !(isJoinable(subquery) || (!negated && searchesConstant(subquery)))
                || definition(subquery).runner.kind() == Kind.SCALAR) {
            return null;
        }
        Definition definition = definition(subquery);
        List<Expr> values = subquery.children();
        int outerValues = definition.runner.outerValues();
        List<Expr> operands = operands(subquery);
        if (outerValues > 0
                && Lists.anyMatch(operands, Subqueries::isConstant)
                && Lists.anyMatch(OutputColumn.exprs(definition.query.columns()), Exprs::canFail)) {
            return null; // A join might compare the rows that the subquery's correlated conditions reject.
        }
        // NOT IN and ALL also reject a row if the comparison is NULL.
        Expr test = negated && !operands.isEmpty() ? trueOrNull(definition, operands) : definition.test;
        JoinRelType type = negated ? JoinRelType.ANTI : JoinRelType.SEMI;
        if (outerValues == 0) {
            if (operands.size() > 1 && needsHashedSubplan(definition, test)) {
                return null;
            }
            Projection withOperands = new Projection();
            withOperands.addAll(Rels.columns(left));
            List<Expr> keys = operands.stream()
                    .map(operand -> operand instanceof ColumnRef || isConstant(operand)
                            ? operand
                            : withOperands.reference(operand))
                    .toList();
            Expr condition = substitute(test, keys, withOperands.size());
            return Rels.firstColumns(
                    Rels.join(Rels.project(left, withOperands.expressions()), definition.rel, condition, type),
                    Rels.width(left));
        }
        int id = definition.runner.correlationId();
        List<Expr> outerOperands = new ArrayList<>();
        for (int i = outerValues; i < values.size(); i++) {
            Expr value = values.get(i);
            outerOperands.add(isConstant(value) ? value : new CorrelationRef(id, i, value.type(), true));
        }
        return Rels.correlate(left, Rels.filter(definition.rel, substitute(test, outerOperands, 0)), id, values, type);
    }

    /** Adds a condition of WHERE or ON to a join tree, and records which subqueries PostgreSQL plans as joins. */
    void addCondition(JoinTree tree, Expr condition, List<JoinTree.Side> nullable) {
        List<Subquery> joined = new ArrayList<>();
        tree.addCondition(definitions.isEmpty() ? condition : markSubqueries(condition, nullable, joined), nullable);
        if (!nullable.isEmpty() || !joined.isEmpty()) {
            tree.confineConditions();
        }
    }

    /** Collects the subqueries among the conjuncts that become joins, and wraps the others. */
    private Expr markSubqueries(Expr condition, List<JoinTree.Side> nullable, List<Subquery> joined) {
        List<Expr> tests = new ArrayList<>();
        for (Expr conjunct : Exprs.conjuncts(condition)) {
            boolean negated = conjunct instanceof Call call && call.function() == Intrinsic.NOT;
            if ((negated ? Exprs.children(conjunct).get(0) : conjunct) instanceof Subquery subquery) {
                boolean joins = isJoinable(subquery)
                        && Lists.allMatch(nullable, side -> readsOnly(subquery, side))
                        && (isSimpleExists(definition(subquery))
                                || (!negated && operands(subquery).stream().anyMatch(Exprs::usesColumns)));
                if (joins) {
                    joined.add(subquery);
                }
                // IS TRUE keeps forRecheck from seeing a join once lateral references have become columns.
                tests.add(joins ? conjunct : Call.of(Intrinsic.IS_TRUE, SqlType.BOOLEAN, conjunct));
            } else {
                tests.add(conjunct);
            }
        }
        return Logical.and(tests);
    }

    /** Marks an EXISTS as stable unless a condition is volatile, because a recheck must not repeat its FROM items. */
    private Expr withStableFrom(Expr conjunct) {
        if (!(conjunct instanceof Subquery subquery) || subquery.volatility() != Volatility.VOLATILE) {
            return Exprs.mapChildren(conjunct, this::withStableFrom);
        }
        Definition definition = definition(subquery);
        return isSimpleExists(definition)
                        && !isGuarded(definition.rel)
                        && !Objects.requireNonNull(definition.query.source())
                                .tree()
                                .hasVolatileCondition()
                ? new Subquery(subquery.body(), subquery.children(), subquery.type(), Volatility.STABLE)
                : subquery;
    }

    /** Searches the conjuncts of a join tree. The query of an IN belongs to the tree only if it is merged. */
    boolean conditionsContain(List<Expr> conjuncts, Predicate<Expr> test) {
        return conjuncts.stream()
                .flatMap(conjunct ->
                        conjunct instanceof Subquery in && !operands(in).isEmpty() && !isMergedIn(definition(in))
                                ? operands(in).stream()
                                : Stream.of(conjunct))
                .anyMatch(expr -> Exprs.contains(expr, test));
    }

    /** Returns whether an expression reads only the given side of a join. */
    private static boolean readsOnly(Expr expr, JoinTree.Side side) {
        return !Exprs.contains(expr, part -> part instanceof ColumnRef column && !side.contains(column.index()));
    }

    /** Returns the left operands of IN or ANY. Other subqueries have none. */
    private List<Expr> operands(Subquery subquery) {
        List<Expr> values = subquery.children();
        return values.subList(definition(subquery).runner.outerValues(), values.size());
    }

    /** Returns whether PostgreSQL merges the query of an IN, which it treats as a LATERAL subquery. */
    private boolean isMergedIn(Definition definition) {
        Source source = definition.query.source();
        return source != null
                && source.rows() == definition.query.input()
                && !conditionsContain(source.tree().conjuncts(true), definition::isOuterValue);
    }

    /** Returns whether a FROM clause is absent or one row of VALUES, which PostgreSQL replaces with its values. */
    private static boolean isSingleRowOfValues(RelNode rel) {
        if (rel instanceof Project project) {
            return isSingleRowOfValues(project.getInput());
        }
        return rel instanceof OperatorRel leaf
                && leaf.getInputs().isEmpty()
                && leaf.implement(List.of()) instanceof ValuesScan values
                && values.rows().size() == 1;
    }

    /** Returns whether a subquery is an EXISTS that depends on the outer row only through WHERE. */
    private static boolean isSimpleExists(Definition definition) {
        Source source = definition.query.source();
        return definition.runner.kind() == Kind.EXISTS
                && source != null
                && !definition.runner.hasHiddenInputs()
                && !Rels.contains(source.from(), definition::isOuterValue);
    }

    /**
     * Returns the test that a changed row must pass for a conjunct that its original version passed. PostgreSQL plans
     * most EXISTS and IN conjuncts as joins, and rechecks a row only against the row that it was joined with. One row of
     * the subquery must therefore match both versions, and NOT EXISTS, which matched no row, remains true.
     *
     * @param original the conjunct for the original row
     * @param newer the same conjunct for the changed row
     */
    Expr forRecheck(Expr original, Expr newer) {
        boolean negated = newer instanceof Call call && call.function() == Intrinsic.NOT;
        if (!((negated ? Exprs.children(newer).get(0) : newer) instanceof Subquery subquery)
                || Exprs.isVolatile(subquery)) {
            return withStableFrom(newer);
        }
        Definition definition = definition(subquery);
        SubqueryRunner runner = definition.runner;
        Source source = definition.query.source();
        boolean exists = isSimpleExists(definition);
        int count = subquery.children().size();
        boolean compares = operands(subquery).stream()
                .anyMatch(operand ->
                        Exprs.contains(operand, part -> part instanceof ColumnRef || part instanceof CorrelationRef));
        if (negated || !(exists || compares)) {
            return exists && !isSingleRowOfValues(Objects.requireNonNull(source).from()) ? Literal.TRUE : newer;
        }
        // The variable holds the values of the original row, followed by those of the changed row.
        List<Expr> values = Stream.concat(Exprs.children(original).stream(), subquery.children().stream())
                .toList();
        int id = runner.outerValues() > 0 ? runner.correlationId() : compilation.newCorrelationId();
        RelNode rows = definition.rel;
        List<Expr> columns = Rels.columns(rows);
        List<Expr> tests = new ArrayList<>();
        boolean flattened = rows instanceof Union;
        if (source != null && (exists || isMergedIn(definition))) {
            flattened = true;
            columns = OutputColumn.exprs(definition.query.columns());
            rows = filterTwice(source.rows(), expr -> shift(expr, id, count));
            for (Expr condition : Exprs.conjuncts(source.where())) {
                Expr shifted = shift(condition, id, count);
                if (occurIn(condition) && !shifted.equals(condition)) {
                    // A nested subquery is a join only if it depends on one side of this join.
                    tests.add(Exprs.usesColumns(condition) ? shifted : forRecheck(condition, shifted));
                }
            }
        }
        List<Expr> inputs = new ArrayList<>();
        for (int i = runner.outerValues(); i < count; i++) {
            inputs.add(new CorrelationRef(id, i, values.get(i).type(), true));
        }
        inputs.addAll(columns);
        Expr match = Exprs.replaceColumns(definition.test, column -> inputs.get(column.index()));
        tests.addAll(List.of(match, shift(match, id, count)));
        SubqueryRunner both = new SubqueryRunner(
                Kind.EXISTS,
                new SubPlan("recheck"),
                id,
                values.size(),
                runner.hasHiddenInputs(),
                runner.canFail(),
                false,
                null);
        RelNode matches = Rels.project(filterFirst(rows, Logical.and(tests)), List.of());
        definitions.put(both, new Definition(both, matches, Literal.TRUE, new AnalyzedQuery(matches, List.of())));
        return new Subquery(
                both,
                values,
                SqlType.BOOLEAN,
                flattened && isGuarded(rows) ? Volatility.VOLATILE : subquery.volatility());
    }

    /** Returns whether a tree is volatile, but only in conditions that PostgreSQL flattens into the outer join tree. */
    static boolean isGuarded(RelNode rel) {
        return !Rels.isRepeatable(rel) && isRepeatableExceptConditions(rel);
    }

    /** Returns whether a tree would be repeatable without the conditions that PostgreSQL flattens. */
    private static boolean isRepeatableExceptConditions(RelNode rel) {
        if (rel instanceof Filter && Rels.withoutCalculations(rel.getInput(0)) instanceof Aggregate) {
            return Rels.isRepeatable(rel); // PostgreSQL evaluates a condition on groups inside their subquery.
        }
        return rel instanceof Filter
                        || rel instanceof Join
                        || rel instanceof Correlate
                        || (rel instanceof Union union && union.all)
                        || (rel instanceof Project && !Rels.isVolatile(rel))
                ? Lists.allMatch(rel.getInputs(), Subqueries::isRepeatableExceptConditions)
                : Rels.isRepeatable(rel);
    }

    /** Builds a filter below the volatile ones at the top of a tree, so that those see only the rows that it passes. */
    private RelNode filterFirst(RelNode rel, Expr condition) {
        if (!Rels.isRepeatable(rel) && !Exprs.canFail(condition)) {
            if (rel instanceof Filter) {
                return Rels.mapInputs(rel, input -> filterFirst(input, condition));
            }
            if (rel instanceof Project project && !Rels.isVolatile(rel)) {
                Expr below = Exprs.replaceColumns(
                        condition, column -> Rexes.toExpr(project.getProjects().get(column.index())));
                return Rels.mapInputs(rel, input -> filterFirst(input, below));
            }
        }
        return filter(rel, condition);
    }

    /** Adds the shifted form of each condition in the part of a tree that PostgreSQL flattens into the outer join tree. */
    private static RelNode filterTwice(RelNode rel, UnaryOperator<Expr> shift) {
        boolean filters =
                rel instanceof Filter || (rel instanceof Join join && join.getJoinType() == JoinRelType.INNER);
        if (filters
                || rel instanceof Project
                || (rel instanceof Correlate lateral && lateral.getJoinType() == JoinRelType.INNER)) {
            RelNode result = Rels.mapInputs(rel, input -> filterTwice(input, shift));
            Expr condition = filters ? Logical.and(Rels.expressions(rel)) : Literal.TRUE;
            Expr shifted = shift.apply(condition);
            return shifted.equals(condition) ? result : Rels.filter(result, shifted);
        }
        return rel instanceof Join || rel instanceof Correlate
                ? rel.copy(rel.getTraitSet(), List.of(filterTwice(rel.getInput(0), shift), rel.getInput(1)))
                : rel;
    }

    /** Rewrites the references to a correlation variable to read the values that are {@code offset} positions later. */
    private static Expr shift(Expr expr, int id, int offset) {
        return expr instanceof CorrelationRef reference && reference.correlationId() == id
                ? new CorrelationRef(id, reference.index() + offset, reference.type(), true)
                : Exprs.mapChildren(expr, child -> shift(child, id, offset));
    }

    /** Removes the top nodes that cannot affect whether a query has rows, so that they do not prevent a join. */
    private static RelNode withoutResultClauses(RelNode rel) {
        boolean irrelevant = rel instanceof Project
                || (rel instanceof Aggregate aggregate && aggregate.getGroupCount() > 0)
                || (rel instanceof Sort sort
                        && sort.offset == null
                        && (sort.fetch == null || Rels.constantCount(sort.fetch) > 0));
        return irrelevant ? withoutResultClauses(rel.getInput(0)) : rel;
    }

    /** Returns the condition that a test is not FALSE. The parts that cannot be NULL stay as they are, to be join keys. */
    private static Expr trueOrNull(Definition definition, List<Expr> operands) {
        List<OutputColumn> columns = definition.query.columns();
        List<Expr> parts = new ArrayList<>();
        for (Expr part : Exprs.conjuncts(definition.test)) {
            boolean nullable = Exprs.contains(
                    part,
                    node -> node instanceof ColumnRef column
                            ? (column.index() < operands.size()
                                    ? operands.get(column.index()).nullable()
                                    : columns.get(column.index() - operands.size())
                                            .column()
                                            .nullable())
                            : node instanceof Call call
                                    && call.nullable()
                                    && call.function().nullPolicy() != NullPolicy.STRICT);
            parts.add(nullable ? Call.of(Intrinsic.IS_NOT_FALSE, SqlType.BOOLEAN, part) : part);
        }
        return Logical.and(parts);
    }

    /** Returns whether a join for NOT IN on several columns would have no key, because every part can be NULL. */
    private static boolean needsHashedSubplan(Definition definition, Expr test) {
        return Lists.noneMatch(
                        Exprs.conjuncts(test), part -> part instanceof Call call && call.function() == Intrinsic.EQUAL)
                && !definition.runner.hasHiddenInputs()
                && Objects.requireNonNull(definition.runner.matcher()).equatesRows();
    }

    /** Returns whether a subquery has the form {@code ? IN (...)}, for which a join can use an index. */
    private static boolean searchesConstant(Subquery subquery) {
        return !subquery.children().isEmpty()
                && subquery.children().stream().allMatch(Subqueries::isConstant)
                && !subquery.body().hasHiddenInputs()
                && !Exprs.isVolatile(subquery);
    }

    private static boolean isConstant(Expr operand) {
        return operand instanceof Literal || operand instanceof ParameterRef;
    }

    /** Also counts the operators that Calcite cannot look into, such as table functions. */
    private static boolean canFail(RelNode rel) {
        return Rels.canFailForSomeRows(rel) || Rels.hasNode(rel, OperatorRel.class);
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
        private final SqlText sql;
        private final AnalyzedQuery query;
        private final OuterRow outer;
        private final boolean hasSideEffects;

        Analyzed(SqlText sql, AnalyzedQuery query, OuterRow outer, boolean hasSideEffects) {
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
            RelNode rows =
                    hasSideEffects && query.source() == null ? query.input() : withoutResultClauses(query.input());
            return define(Kind.EXISTS, Rels.project(rows, List.of()), SqlType.BOOLEAN, List.of(), Literal.TRUE);
        }

        @Override
        public Expr array() {
            return define(
                    Kind.ARRAY,
                    project(compilation.inOrder(query.input()), OutputColumn.exprs(query.columns())),
                    SqlType.array(columns().get(0).type().baseType()),
                    List.of(),
                    Literal.TRUE);
        }

        @Override
        public Expr rows() {
            Expr row = RowScope.rowOf(query.columns());
            return define(
                    Kind.ARRAY,
                    project(compilation.inOrder(query.input()), List.of(row)),
                    SqlType.array(row.type()),
                    List.of(),
                    Literal.TRUE);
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
            List<Expr> values = Lists.concat(outer.values(), operands);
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
                    (kind == Kind.SCALAR && !ColumnFacts.isUnique(rel, List.of()))
                            || compilation.anyQuery(rel, Subqueries::canFail),
                    kind == Kind.ANY && hasSideEffects,
                    kind == Kind.ANY ? new AnyMatcher(test, Exprs.types(operands)) : null);
            definitions.put(runner, new Definition(runner, rel, test, query));
            // An uncorrelated subquery runs once, so its value is stable even if it calls volatile functions.
            Volatility volatility = hasSideEffects && (!outer.values().isEmpty() || outer.hasHiddenInputs())
                    ? Volatility.VOLATILE
                    : Volatility.STABLE;
            Expr subquery = new Subquery(runner, values, type, volatility);
            if (outer.scope().standalone()) {
                planAll(subquery);
            }
            remember(occurrence, subquery);
            return subquery;
        }
    }
}
