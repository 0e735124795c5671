package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.storage.type.SqlType;

/**
 * The rewrite that decides the parts of a condition that do not depend on the row. For example, {@code ? IS NULL OR c =
 * ?} becomes either TRUE or {@code c = ?}, which can use an index. It also removes wrappers such as {@code = TRUE}, and
 * moves NOT inward.
 */
public final class ConstantConditions implements Rels.Rewrite {
    private final PlanGuards guards;

    public ConstantConditions(PlanGuards guards) {
        this.guards = guards;
    }

    /** Simplifies the filters and join conditions of a tree. */
    @Override
    public RelNode apply(RelNode original) {
        return simplify(Rels.mapInputs(original, this));
    }

    /** Simplifies the condition of one node, whose inputs have been simplified. */
    public RelNode simplify(RelNode rel) {
        if (!(rel instanceof Filter || (rel instanceof Join join && !LogicalRules.onlyEquatesInputs(join)))
                || Rels.isVolatile(rel)) {
            return rel;
        }
        Expr before = Rexes.toExpr(rel instanceof Join join ? join.getCondition() : ((Filter) rel).getCondition());
        Expr after = condition(before);
        return after.equals(before) && !after.equals(Literal.FALSE)
                ? testConstantsFirst(rel)
                : withCondition(rel, before, after);
    }

    private static RelNode withCondition(RelNode rel, Expr before, Expr after) {
        boolean never = after.equals(Literal.FALSE);
        if (rel instanceof Join join) { // A join that has lost its keys would test every pair of rows.
            RelNode right = never && !join.getJoinType().generatesNullsOnLeft() && Rels.isRepeatable(join.getRight())
                    ? Rels.limit(join.getRight(), 0)
                    : join.getRight();
            return Rels.join(join.getLeft(), right, never ? before : after, join.getJoinType());
        }
        return never ? Rels.limit(rel.getInput(0), 0) : testConstantsFirst(Rels.filter(rel.getInput(0), after));
    }

    /**
     * Turns the undecided constant conditions of a filter into a limit of all rows or none, if they may protect another
     * constant from an error. A search for {@code outer.n <> 0 AND id = 10 / outer.n} would otherwise divide first.
     */
    private static RelNode testConstantsFirst(RelNode rel) {
        List<Expr> constants = new ArrayList<>();
        RelNode rest = withoutConstants(rel, constants);
        if (constants.isEmpty() || !Rels.contains(rest, ConstantConditions::isFallibleConstant)) {
            return rel;
        }
        Case.When passes = new Case.When(Logical.and(constants), Literal.ofNull(SqlType.BIGINT));
        Expr count = new Case(List.of(passes), new Literal(SqlType.BIGINT, 0L), SqlType.BIGINT);
        return Rels.sort(rest, List.of(), null, count);
    }

    /** Moves the constant conjuncts of consecutive filters to a list. */
    private static RelNode withoutConstants(RelNode rel, List<Expr> constants) {
        if (!(rel instanceof Filter filter) || Rels.isVolatile(rel)) {
            return rel;
        }
        RelNode input = withoutConstants(filter.getInput(), constants);
        List<Expr> others = new ArrayList<>();
        for (Expr conjunct : Rels.conjuncts(filter.getCondition())) {
            (Exprs.usesColumns(conjunct) ? others : constants).add(conjunct);
        }
        return constants.isEmpty() ? rel : Rels.filter(input, Logical.and(others));
    }

    private static boolean isFallibleConstant(Expr node) {
        return !(node instanceof Subquery)
                && !Exprs.usesColumns(node)
                && Exprs.contains(node, part -> part instanceof CorrelationRef || part instanceof Subquery)
                && Exprs.nodeCanFail(node);
    }

    /** Returns a condition that is TRUE for the same rows. It may be FALSE instead of NULL. */
    public Expr condition(Expr original) {
        Boolean constant = guards.isTrue(original);
        if (constant != null) {
            return constant ? Literal.TRUE : Literal.FALSE;
        }
        if (original instanceof Logical logical) {
            return simplifyOperands(logical);
        }
        boolean branches = Exprs.contains(original, part -> part instanceof Case || part instanceof Coalesce);
        Expr chosen = unwrap(branches ? chooseBranches(original) : original);
        return chosen.equals(original) ? original : condition(chosen);
    }

    private Expr simplifyOperands(Logical logical) {
        boolean and = logical.kind() == Logical.Kind.AND;
        List<Expr> operands = new ArrayList<>();
        for (Expr operand : logical.operands()) {
            Expr simplified = condition(operand);
            if (simplified.equals(and ? Literal.FALSE : Literal.TRUE)) {
                return simplified;
            }
            if (!simplified.equals(and ? Literal.TRUE : Literal.FALSE)) {
                operands.add(simplified);
            }
        }
        return and ? Logical.and(operands) : Logical.or(operands);
    }

    /** Exposes a test that an index or a join could use, but that is nested in another one. */
    private Expr unwrap(Expr condition) {
        if (condition instanceof InSet in && !Exprs.usesColumns(in.operand()) && !Exprs.canFail(in)) {
            return InSet.toDisjunction(in);
        }
        return condition instanceof Call call
                        && !call.arguments().isEmpty()
                        && isTest(call.arguments().get(0))
                ? unwrapTest(call)
                : condition;
    }

    private Expr unwrapTest(Call call) {
        Expr test = call.arguments().get(0);
        if (call.function() == Intrinsic.IS_TRUE || equalsConstant(call, true)) {
            return test;
        }
        if (call.function() == Intrinsic.IS_FALSE || equalsConstant(call, false)) {
            return Exprs.not(test);
        }
        if (call.function() == Intrinsic.NOT && test instanceof Logical logical && !Exprs.canFail(test)) {
            List<Expr> negated = Lists.map(logical.operands(), Exprs::not);
            return logical.kind() == Logical.Kind.AND ? Logical.or(negated) : Logical.and(negated);
        }
        return call;
    }

    private static boolean isTest(Expr expr) {
        return expr.type().equals(SqlType.BOOLEAN)
                && (expr instanceof Logical
                        || expr instanceof InSet
                        || expr instanceof Subquery
                        || (expr instanceof Call call && call.function() instanceof Intrinsic));
    }

    private boolean equalsConstant(Call call, boolean value) {
        Expr last = call.arguments().get(call.arguments().size() - 1);
        return call.function() == Intrinsic.EQUAL
                && last.type().equals(SqlType.BOOLEAN)
                && Boolean.TRUE.equals(guards.isTrue(value ? last : Exprs.not(last)));
    }

    /** Resolves CASE and COALESCE where a constant selects the branch, as in {@code c = coalesce(?, c)}. */
    private Expr chooseBranches(Expr expr) {
        if (expr instanceof Call) {
            return Exprs.mapChildren(expr, this::chooseBranches);
        }
        List<Case.When> branches = new ArrayList<>();
        if (expr instanceof Case choice) {
            branches.addAll(choice.branches());
            branches.add(new Case.When(Literal.TRUE, choice.otherwise()));
        } else if (expr instanceof Coalesce coalesce) {
            for (Expr operand : coalesce.operands()) {
                boolean last = branches.size() == coalesce.operands().size() - 1;
                branches.add(new Case.When(
                        last ? Literal.TRUE : Call.of(Intrinsic.IS_NOT_NULL, SqlType.BOOLEAN, operand), operand));
            }
        }
        for (int i = 0; i < branches.size() && Exprs.usesColumns(expr); i++) {
            Boolean taken = guards.isTrue(branches.get(i).condition());
            if (taken == null) {
                break;
            }
            if (taken) {
                Expr result = chooseBranches(branches.get(i).result());
                return result.type().equals(expr.type()) ? result : new CastExpr(result, expr.type());
            }
        }
        return expr;
    }
}
