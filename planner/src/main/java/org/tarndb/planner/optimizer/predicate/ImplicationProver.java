package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.function.Intrinsic;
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

    private final TableTerms terms;

    /** Creates a prover for conditions on the table described by {@code terms}. */
    public ImplicationProver(TableTerms terms) {
        this.terms = terms;
    }

    /** A premise in its normalized and sargable forms. */
    private record Fact(Expr expr, @Nullable Sargable sargable) {}

    /** Returns whether every conclusion is provably TRUE whenever all conditions are TRUE. */
    public boolean implies(List<Expr> conditions, List<Expr> conclusions) {
        List<Fact> facts = facts(conditions);
        return Lists.allMatch(conclusions, conclusion -> follows(facts, conclusion, MAX_SPLITS));
    }

    private List<Fact> facts(List<Expr> conditions) {
        List<Fact> facts = new ArrayList<>();
        for (Expr condition : conditions) {
            for (Expr conjunct : Exprs.conjuncts(condition)) {
                facts.add(new Fact(NormalForm.of(conjunct), Sargable.of(conjunct, terms)));
            }
        }
        return facts;
    }

    private boolean follows(List<Fact> facts, Expr conclusion, int splits) {
        Expr expr = NormalForm.of(conclusion);
        if (Literal.TRUE.equals(expr) || Lists.anyMatch(facts, fact -> fact.expr.equals(expr))) {
            return true;
        }
        if (is(conclusion, Logical.Kind.AND)) {
            return Lists.allMatch(Exprs.children(conclusion), operand -> follows(facts, operand, splits));
        }
        if (expr instanceof Call call
                && call.function() == Intrinsic.IS_NOT_NULL
                && Lists.anyMatch(
                        facts, fact -> rejectsNull(fact.expr, call.arguments().get(0)::equals))) {
            return true;
        }
        if (followsFromRanges(facts, conclusion)) {
            return true;
        }
        if (is(conclusion, Logical.Kind.OR)
                && Lists.anyMatch(Exprs.children(conclusion), operand -> follows(facts, operand, splits))) {
            return true;
        }
        return splits > 0 && followsInEachCase(facts, conclusion, splits - 1);
    }

    private static boolean is(Expr expr, Logical.Kind kind) {
        return expr instanceof Logical logical && logical.kind() == kind;
    }

    private boolean followsInEachCase(List<Fact> facts, Expr conclusion, int splits) {
        for (Fact fact : facts) {
            if (!is(fact.expr, Logical.Kind.OR) || Exprs.children(fact.expr).size() > MAX_CASES) {
                continue;
            }
            List<Fact> others = new ArrayList<>(facts);
            others.remove(fact);
            boolean proven = Lists.allMatch(Exprs.children(fact.expr), disjunct -> {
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

    /** Returns whether a condition cannot be TRUE when the operands that pass a test are NULL. */
    public static boolean rejectsNull(Expr expr, Predicate<Expr> isNull) {
        if (isNull.test(expr)) {
            return true;
        }
        if (expr instanceof AnyElement any) {
            return isStrict(any.array(), isNull) || (any.isEquality() && isStrict(any.operand(), isNull));
        }
        if (expr instanceof Logical logical) {
            return logical.kind() == Logical.Kind.AND
                    ? Lists.anyMatch(logical.operands(), child -> rejectsNull(child, isNull))
                    : Lists.allMatch(logical.operands(), child -> rejectsNull(child, isNull));
        }
        if (expr instanceof Call call && call.function() instanceof Intrinsic operator) {
            Expr first = call.arguments().get(0);
            if (operator == Intrinsic.NOT && is(first, Logical.Kind.OR)) {
                return Lists.anyMatch(Exprs.children(first), child -> rejectsNull(Exprs.not(child), isNull));
            }
            if (operator == Intrinsic.IS_TRUE || operator == Intrinsic.IS_FALSE || operator == Intrinsic.IS_NOT_NULL) {
                return isStrict(first, isNull);
            }
        }
        return isStrict(expr, isNull);
    }

    /** Returns whether an expression is NULL whenever the operands that pass a test are NULL. */
    public static boolean isStrict(Expr expr, Predicate<Expr> isNull) {
        if (isNull.test(expr)) {
            return true;
        }
        if (expr instanceof InSet in) {
            return isStrict(in.operand(), isNull);
        }
        if (expr instanceof Logical logical) {
            return Lists.allMatch(logical.operands(), child -> isStrict(child, isNull));
        }
        boolean strict =
                expr instanceof Call call ? call.function().nullPolicy().isStrict() : expr instanceof CastExpr;
        return strict && Lists.anyMatch(Exprs.children(expr), child -> isStrict(child, isNull));
    }

    /** Returns whether the facts restrict the conclusion's term to values that satisfy the conclusion. */
    private boolean followsFromRanges(List<Fact> facts, Expr conclusion) {
        Sargable sargable = Sargable.of(conclusion, terms);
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
        Sargable excluded = excludedValues(fact.expr);
        return excluded != null && excluded.term() == term ? KeyDomain.allExcept(excluded, type) : null;
    }

    /**
     * Returns the values excluded by {@code x <> c} or {@code x NOT IN (c, d)}. Returns null unless the condition has
     * one of these forms with only non-NULL literals.
     */
    private @Nullable Sargable excludedValues(Expr condition) {
        SargableMatcher matcher = new SargableMatcher(terms);
        Sargable excluded = null;
        if (condition instanceof Call call && call.function() == Intrinsic.NOT_EQUAL) {
            excluded = matcher.matchComparison(Intrinsic.EQUAL, call);
        } else if (Exprs.not(condition) instanceof InSet in) {
            excluded = matcher.match(in);
        }
        boolean onlyLiterals = excluded != null
                && excluded.exact()
                && excluded.intervals().isEmpty()
                && Lists.allMatch(
                        excluded.points(),
                        point -> point.match() == KeyBounds.Match.EQUAL
                                && point.value() instanceof Literal literal
                                && literal.value() != null);
        return onlyLiterals ? excluded : null;
    }
}
