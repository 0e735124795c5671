package org.tarndb.planner.optimizer.predicate;

import org.tarndb.planner.function.Intrinsic;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.operator.InListOperator;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.type.SqlType;

/**
 * A prover that decides whether a query's conditions imply the predicate of a partial index, for all parameter values.
 * It is sound but incomplete: a false result means only that no proof was found.
 *
 * <p>It applies these rules:
 *
 * <ul>
 *   <li>A condition implies any condition with the same normal form.
 *   <li>A strict function or comparison that is TRUE has non-NULL arguments.
 *   <li>A set of allowed values for a term implies any superset.
 *   <li>Proving an AND requires all operands, and proving an OR requires one.
 *   <li>A premise that is an OR is split into cases.
 * </ul>
 */
public final class ImplicationProver {
    /** The maximum nesting depth of case splits. */
    private static final int MAX_SPLITS = 2;

    private static final int MAX_CASES = 16;

    private final CorrelationScope scope;
    private final TableTerms terms;

    /** Creates a prover for conditions on the table described by {@code terms}. */
    public ImplicationProver(CorrelationScope scope, TableTerms terms) {
        this.scope = scope;
        this.terms = terms;
    }

    /** A premise in its Calcite, normalized and sargable forms. */
    private record Fact(RexNode rex, Expr expr, @Nullable Sargable sargable) {}

    /** Returns whether every conclusion is provably TRUE whenever all conditions are TRUE. */
    public boolean implies(List<RexNode> conditions, List<RexNode> conclusions) {
        List<Fact> facts = facts(conditions);
        return conclusions.stream().allMatch(conclusion -> follows(facts, conclusion, MAX_SPLITS));
    }

    private List<Fact> facts(List<RexNode> conditions) {
        List<Fact> facts = new ArrayList<>();
        for (RexNode condition : conditions) {
            for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
                facts.add(
                        new Fact(conjunct, TableTerms.normalize(conjunct, scope), Sargable.of(conjunct, scope, terms)));
            }
        }
        return facts;
    }

    private boolean follows(List<Fact> facts, RexNode conclusion, int splits) {
        Expr expr = TableTerms.normalize(conclusion, scope);
        if (Literal.TRUE.equals(expr) || facts.stream().anyMatch(fact -> fact.expr.equals(expr))) {
            return true;
        }
        if (conclusion.getKind() == SqlKind.AND) {
            return operands(conclusion).stream().allMatch(operand -> follows(facts, operand, splits));
        }
        if (expr instanceof Call call
                && call.function() == Intrinsic.IS_NOT_NULL
                && facts.stream()
                        .anyMatch(
                                fact -> rejectsNull(fact.expr, call.arguments().get(0)))) {
            return true;
        }
        if (followsFromRanges(facts, conclusion)) {
            return true;
        }
        if (conclusion.getKind() == SqlKind.OR
                && operands(conclusion).stream().anyMatch(operand -> follows(facts, operand, splits))) {
            return true;
        }
        return splits > 0 && followsInEachCase(facts, conclusion, splits - 1);
    }

    private static List<RexNode> operands(RexNode node) {
        return ((RexCall) node).getOperands();
    }

    private boolean followsInEachCase(List<Fact> facts, RexNode conclusion, int splits) {
        for (Fact fact : facts) {
            if (fact.rex.getKind() != SqlKind.OR || operands(fact.rex).size() > MAX_CASES) {
                continue;
            }
            List<Fact> others = new ArrayList<>(facts);
            others.remove(fact);
            boolean proven = operands(fact.rex).stream().allMatch(disjunct -> {
                List<Fact> inThisCase = new ArrayList<>(others);
                inThisCase.addAll(facts(List.of(disjunct)));
                return follows(inThisCase, conclusion, splits);
            });
            if (proven) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a condition cannot be TRUE when the operand is NULL. */
    private static boolean rejectsNull(Expr expr, Expr operand) {
        if (expr.equals(operand)) {
            return true;
        }
        if (expr instanceof Logical logical) {
            return logical.kind() == Logical.Kind.AND
                    ? logical.operands().stream().anyMatch(child -> rejectsNull(child, operand))
                    : logical.operands().stream().allMatch(child -> rejectsNull(child, operand));
        }
        if (expr instanceof Call call && call.function() instanceof Intrinsic operator) { return switch (operator) {
                case IS_TRUE, IS_FALSE, IS_NOT_NULL -> isStrict(call.arguments().get(0), operand);
                default -> isStrict(call, operand);
            };
        }
        return isStrict(expr, operand);
    }

    /** Returns whether an expression is NULL whenever the operand is NULL. */
    private static boolean isStrict(Expr expr, Expr operand) {
        if (expr.equals(operand)) {
            return true;
        }
        if (expr instanceof InSet in) {
            return isStrict(in.operand(), operand);
        }
        boolean strict = expr instanceof Call call
                ? call.function().nullPolicy().isStrict()
                : expr instanceof CastExpr;
        return strict && Exprs.children(expr).stream().anyMatch(child -> isStrict(child, operand));
    }

    /** Returns whether the facts restrict the conclusion's term to values that satisfy the conclusion. */
    private boolean followsFromRanges(List<Fact> facts, RexNode conclusion) {
        Sargable sargable = Sargable.of(conclusion, scope, terms);
        Sargable excluded = sargable == null ? excludedValues(conclusion) : null;
        int term = sargable != null ? sargable.term() : excluded != null ? excluded.term() : TableTerms.NONE;
        if (term == TableTerms.NONE) {
            return false;
        }
        SqlType type = terms.type(term);
        KeyDomain allowed = sargable != null
                ? KeyDomain.exactly(sargable, type)
                : excluded != null ? KeyDomain.allExcept(excluded, type) : null;
        KeyDomain possible = null;
        for (Fact fact : facts) {
            KeyDomain factDomain = domain(fact, term, type);
            if (factDomain != null) {
                possible = possible == null ? factDomain : possible.intersect(factDomain);
            }
        }
        return allowed != null && possible != null && possible.isSubsetOf(allowed);
    }

    /** Returns the values that a fact allows for a term, or null if it does not restrict the term. */
    private @Nullable KeyDomain domain(Fact fact, int term, SqlType type) {
        if (fact.sargable != null) {
            return fact.sargable.term() == term ? KeyDomain.supersetOf(fact.sargable, type) : null;
        }
        Sargable excluded = excludedValues(fact.rex);
        return excluded != null && excluded.term() == term ? KeyDomain.allExcept(excluded, type) : null;
    }

    /**
     * Returns the values excluded by {@code x <> c} or {@code x NOT IN (c, d)}. Returns null unless the condition has
     * one of these forms with only non-NULL literals.
     */
    private @Nullable Sargable excludedValues(RexNode condition) {
        SargableMatcher matcher = new SargableMatcher(scope, terms);
        Sargable excluded = null;
        if (condition.getKind() == SqlKind.NOT_EQUALS) {
            excluded = matcher.matchComparison(SqlKind.EQUALS, (RexCall) condition);
        } else if (condition.getKind() == SqlKind.NOT && operands(condition).get(0) instanceof RexCall inner) {
            boolean isComparison = inner.getKind() == SqlKind.EQUALS || inner.getOperator() instanceof InListOperator;
            excluded = isComparison ? matcher.match(inner) : null;
        }
        boolean onlyLiterals = excluded != null
                && excluded.exact()
                && excluded.intervals().isEmpty()
                && excluded.points().stream()
                        .allMatch(point -> !point.matchesNull()
                                && point.value() instanceof Literal literal
                                && literal.value() != null);
        return onlyLiterals ? excluded : null;
    }
}
