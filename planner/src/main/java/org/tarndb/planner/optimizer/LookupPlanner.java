package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.RelMap;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.join.HashLookup;
import org.tarndb.planner.exec.join.JoinKind;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.type.SqlType;

/**
 * The planner for inputs that are searched for values from elsewhere: the outer row of a join or subquery, or the
 * constants that restrict the other input of a join.
 */
final class LookupPlanner {
    /** The input size below which a scan is as fast as a hash table. */
    private static final double MIN_HASHED_ROWS = 64;

    private final PhysicalPlanner planner;
    private final LogicalRules rules;

    /** The correlation variable through which each inner input reads the outer row. */
    private final RelMap<Integer> variables = new RelMap<>();

    /** The lowest of those variables. The analyzer has created all lower ones. */
    private int firstVariable = Integer.MAX_VALUE;

    /** The filtered relations. Equal searches share one node, so that it is planned once. */
    private final Map<Map.Entry<RelNode, List<Expr>>, RelNode> searches = new HashMap<>();

    LookupPlanner(PhysicalPlanner planner, LogicalRules rules) {
        this.planner = planner;
        this.rules = rules;
    }

    int variable(RelNode inner) {
        Integer variable = variables.get(inner);
        if (variable == null) {
            variable = inner.getCluster().createCorrel().getId();
            variables.put(inner, variable);
            firstVariable = Math.min(firstVariable, variable);
        }
        return variable;
    }

    /** Returns whether a relation is part of the inner input of a lookup, and is restricted by its outer row. */
    boolean isSearched(RelNode rel) {
        return firstVariable < Integer.MAX_VALUE && Rels.contains(rel, this::isVariable);
    }

    private boolean isVariable(Expr expr) {
        return expr instanceof CorrelationRef reference && reference.correlationId() >= firstVariable;
    }

    /** Plans the rows of one join input that match the other input's row in its {@link #variable}. */
    Candidate matches(Join join, boolean ofLeft, JoinKind kind, RequiredProperties required) {
        RelNode inner = ofLeft ? join.getLeft() : join.getRight();
        if (inner instanceof Project project
                && Rels.selectsColumns(project)
                && project.getInput() instanceof TableScan scan
                && CatalogTable.of(scan) != null
                && LogicalRules.onlyEquatesInputs(join)) {
            // No rule or hash table applies, so the keys go to the scan without a filter node.
            return planner.projections()
                    .planProjectedScan(project, scan, Exprs.conjuncts(condition(join, ofLeft, project)), required);
        }
        Expr condition = condition(join, ofLeft, null);
        RelNode rows = kind == JoinKind.NULL_AWARE_ANTI
                ? equalOrNull(inner, Exprs.children(condition).get(0))
                : Rels.isSingleTable(inner) ? filterTable(inner, condition) : search(inner, Exprs.conjuncts(condition));
        return planner.plan(rows, required);
    }

    /** Returns a join's condition as a filter for one input, or for the input of {@code below} unless that is null. */
    private Expr condition(Join join, boolean ofLeft, @Nullable Project below) {
        int leftWidth = Rels.width(join.getLeft());
        RelNode inner = ofLeft ? join.getLeft() : join.getRight();
        return Exprs.replaceColumns(Rexes.toExpr(join.getCondition()), column -> {
            boolean right = column.index() >= leftWidth;
            int index = right ? column.index() - leftWidth : column.index();
            return right == ofLeft
                    ? new CorrelationRef(variable(inner), index, column.type(), true)
                    : new ColumnRef(below == null ? index : sourceOf(below, index), column.type(), true);
        });
    }

    private static int sourceOf(Project project, int column) {
        return ((RexInputRef) project.getProjects().get(column)).getIndex();
    }

    /** Returns a relation that has rows if an equality is TRUE or NULL for some inner row. */
    private RelNode equalOrNull(RelNode inner, Expr equality) {
        List<Expr> operands = Exprs.children(equality);
        int column = operands.get(0) instanceof ColumnRef ? 0 : 1;
        Expr innerIsNull = Call.of(Intrinsic.IS_NULL, SqlType.BOOLEAN, operands.get(column));
        Expr outerIsNull = Call.of(Intrinsic.IS_NULL, SqlType.BOOLEAN, operands.get(1 - column));
        return LogicalUnion.create(
                List.of(
                        search(inner, List.of(Logical.or(List.of(equality, innerIsNull)))),
                        Rels.filter(Rels.limit(inner, 1), outerIsNull)),
                true);
    }

    /** Filters a relation, and pushes the conditions that cannot fail as far down as possible. */
    private RelNode search(RelNode rel, List<Expr> conditions) {
        return searches.computeIfAbsent(Map.entry(rel, conditions), unused -> {
            if (Rels.isSingleTable(rel)) {
                return filterTable(rel, Logical.and(conditions));
            }
            List<Expr> safe = new ArrayList<>();
            List<Expr> others = new ArrayList<>();
            conditions.forEach(condition -> (Exprs.canFail(condition) ? others : safe).add(condition));
            return Rels.filter(rules.apply(Rels.filter(rel, Logical.and(safe))), Logical.and(others));
        });
    }

    /** Filters a table, below any projection that only selects columns. */
    private static RelNode filterTable(RelNode rel, Expr condition) {
        if (!(rel instanceof Project project) || !Rels.selectsColumns(project)) {
            return Rels.filter(rel, condition);
        }
        Expr below = Exprs.remapColumns(condition, column -> sourceOf(project, column));
        return project.copy(project.getTraitSet(), List.of(Rels.filter(project.getInput(), below)));
    }

    /**
     * Returns a join input with the conditions that its keys inherit from the other input: {@code a = b AND a = 1} implies
     * {@code b = 1}. They are added only now, because they would distort row estimates and slow down a lookup.
     */
    RelNode restricted(Join join, boolean left) {
        RelNode target = left ? join.getLeft() : join.getRight();
        JoinRelType type = join.getJoinType();
        if (left ? type.generatesNullsOnRight() || type == JoinRelType.ANTI : type.generatesNullsOnLeft()) {
            return target;
        }
        RelNode other = left ? join.getRight() : join.getLeft();
        if ((other instanceof Project project ? project.getInput() : other) instanceof TableScan) {
            return target; // The other input has no conditions to inherit.
        }
        List<Expr> inherited = new ArrayList<>();
        for (ColumnFacts.Equality key : ColumnFacts.equalities(join)) {
            if (key.isTransitive()) {
                Expr column =
                        new ColumnRef(left ? key.left() : key.right(), left ? key.leftType() : key.rightType(), true);
                List<Expr> tests = ColumnFacts.comparisons(other, left ? key.right() : key.left(), column);
                if (!tests.isEmpty()) {
                    List<Expr> present = ColumnFacts.comparisons(target, left ? key.left() : key.right(), column);
                    inherited.addAll(Lists.filter(tests, test -> !present.contains(test)));
                }
            }
        }
        return inherited.isEmpty() ? target : inherit(target, new LinkedHashSet<>(inherited));
    }

    private RelNode inherit(RelNode target, Set<Expr> inherited) {
        if (!Rels.isRepeatable(target)) {
            // PostgreSQL derives only equalities, and the locked rows would reveal any others.
            inherited.removeIf(test -> !(test instanceof Call call && call.function() == Intrinsic.EQUAL));
        }
        return inherited.isEmpty() ? target : search(target, List.copyOf(inherited));
    }

    /**
     * Returns a plan with a {@link HashLookup} if a filter in a subquery compares its row with an outer value, and
     * the given plan has no index for that.
     */
    Candidate withHashTable(RelNode rel, RequiredProperties required, Candidate plain) {
        List<RexNode> conjuncts = new ArrayList<>(1);
        RelNode source = ProjectFilterPlanner.collectFilters(
                rel instanceof Project project ? project.getInput() : rel, conjuncts);
        if ((rel instanceof Project && !(source instanceof TableScan))
                || Lists.noneMatch(
                        conjuncts,
                        conjunct -> Exprs.contains(
                                Rexes.toExpr(conjunct), part -> part instanceof CorrelationRef && !isVariable(part)))) {
            return plain;
        }
        return withHashTable(rel, source, conjuncts, required, plain);
    }

    private Candidate withHashTable(
            RelNode rel, RelNode source, List<RexNode> conjuncts, RequiredProperties required, Candidate plain) {
        List<Expr> terms = new ArrayList<>();
        List<Expr> values = new ArrayList<>();
        List<Expr> invariant = new ArrayList<>();
        List<Expr> remaining = new ArrayList<>();
        for (Expr conjunct : Rexes.toExpr(conjuncts)) {
            (Exprs.contains(conjunct, LookupPlanner::varies) || Exprs.canFail(conjunct) ? remaining : invariant)
                    .add(conjunct);
        }
        remaining.forEach(conjunct -> addKey(conjunct, term -> !Exprs.canFail(term), terms, values));
        Expr guard = Literal.TRUE;
        if (terms.isEmpty()) {
            // A failure ends the hashing, and a stored function might never return for a row that a condition rejects.
            Predicate<Expr> isAllowed = term -> remaining.size() == 1 || !Exprs.contains(term, Exprs::isStoredCall);
            remaining.forEach(conjunct -> addKey(conjunct, isAllowed, terms, values));
            // A row that fails the leading conditions on it alone needs no key.
            guard = Logical.and(remaining.stream()
                    .takeWhile(conjunct -> !Exprs.contains(
                            conjunct, part -> varies(part) || part instanceof Subquery || Exprs.isStoredCall(part)))
                    .toList());
        }
        if (terms.isEmpty()
                || !Rels.isRepeatable(rel)
                || Rels.contains(source, LookupPlanner::varies)
                || (required.hasOrder() && plain.ordered() && searchesByOuterValues(plain.plan()))) {
            return plain;
        }
        List<Expr> outputs = rel instanceof Project project ? Rexes.toExpr(project.getProjects()) : Rels.columns(rel);
        ImmutableBitSet used = Rexes.inputFields(Rexes.toRex(outputs)).union(Rexes.inputFields(Rexes.toRex(remaining)));
        RelNode stored = Rels.select(Rels.filter(source, Logical.and(invariant)), used.toList());
        Candidate all = planner.plan(stored, RequiredProperties.NONE);
        if (all.rows() < MIN_HASHED_ROWS
                || 2 * planner.projections().plan(rel, RequiredProperties.NONE).cost() < all.cost()) {
            return plain;
        }
        int first = Rexes.inputFields(Rexes.toRex(terms.subList(0, 1))).nth(0);
        double rows = Math.max(1, all.rows() / planner.estimator().sampledDistinct(source, first, all.rows()));
        List<Expr> keys = new ArrayList<>();
        for (Expr term : terms) {
            Expr key = guard.equals(Literal.TRUE)
                    ? term
                    : new Case(List.of(new Case.When(guard, term)), Literal.ofNull(term.type()), term.type());
            keys.add(Exprs.remapColumns(key, used::indexOf));
        }
        RelNode lookup = new OperatorRel(
                rel.getCluster(),
                List.of(stored),
                stored.getRowType(),
                values,
                true,
                inputs -> new HashLookup(
                        inputs.get(0), ExprCompiler.compileAll(keys), ExprCompiler.compileAll(values), rows));
        outputs.replaceAll(output -> Exprs.remapColumns(output, used::indexOf));
        return planner.plan(
                Rels.project(Rels.filter(lookup, Exprs.remapColumns(Logical.and(remaining), used::indexOf)), outputs),
                required);
    }

    /** Returns whether a plan is a scan whose bounds cover all its conditions on outer values. */
    private static boolean searchesByOuterValues(Plan plan) {
        return plan instanceof org.tarndb.planner.exec.scan.TableScan scan
                ? scan.filter() == null || !Exprs.contains(scan.filter().source(), CorrelationRef.class::isInstance)
                : plan instanceof org.tarndb.planner.exec.Project project && searchesByOuterValues(project.input());
    }

    /**
     * Adds a key if a condition equates an expression over the row with an outer value that does not belong to a lookup
     * join.
     */
    private void addKey(Expr condition, Predicate<Expr> isAllowed, List<Expr> terms, List<Expr> values) {
        if (condition instanceof Call call && call.function() == Intrinsic.EQUAL) {
            for (int side = 0; side < 2; side++) {
                Expr value = call.arguments().get(1 - side);
                Expr term = call.arguments().get(side);
                if (Exprs.usesColumns(term)
                        && isAllowed.test(term)
                        && !Exprs.contains(term, part -> part instanceof CorrelationRef || part instanceof Subquery)
                        && !isVariable(value)
                        && Exprs.contains(value, part -> part instanceof CorrelationRef)
                        && !Exprs.contains(
                                value,
                                part -> part instanceof ColumnRef || part instanceof Subquery || isVariable(part))) {
                    terms.add(term);
                    values.add(value);
                }
            }
        }
    }

    /** Returns whether one node of an expression can have another value each time its query runs. */
    private static boolean varies(Expr expr) {
        return expr instanceof CorrelationRef
                || (expr instanceof Subquery subquery && subquery.body().hasHiddenInputs());
    }
}
