package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.scan.InvertedCondition;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;

/**
 * A search of the inverted indexes of a table.
 *
 * @param used the conjuncts that the condition stands for
 * @param unused the other conjuncts
 */
public record InvertedAccess(InvertedCondition condition, List<Expr> used, List<Expr> unused) {

    /**
     * Returns the search for all conjuncts that the indexes can answer, or null if there are none.
     *
     * @param prepare returns a conjunct in the form in which it is compared with the indexed expressions
     */
    public static @Nullable InvertedAccess of(
            List<Expr> conjuncts, UnaryOperator<Expr> prepare, List<IndexEntries> indexes, TableTerms terms) {
        Matcher matcher = new Matcher(indexes, terms);
        List<InvertedCondition> conditions = new ArrayList<>();
        List<Expr> used = new ArrayList<>();
        List<Expr> unused = new ArrayList<>();
        for (Expr conjunct : conjuncts) {
            InvertedCondition condition = Exprs.isVolatile(conjunct) ? null : matcher.match(prepare.apply(conjunct));
            (condition == null ? unused : used).add(conjunct);
            if (condition != null) {
                conditions.add(condition);
            }
        }
        return used.isEmpty()
                ? null
                : new InvertedAccess(new InvertedCondition.Combination(true, conditions, true), used, unused);
    }

    private record Matcher(List<IndexEntries> indexes, TableTerms terms) {

        @Nullable
        InvertedCondition match(Expr expr) {
            if (expr instanceof Logical logical) {
                if (Subquery.canFailAfterFirst(logical.operands())) {
                    return null; // The search would run the subquery ahead of the operands that may guard it.
                }
                boolean isAnd = logical.kind() == Logical.Kind.AND;
                List<InvertedCondition> operands = new ArrayList<>();
                for (Expr operand : logical.operands()) {
                    InvertedCondition condition = match(operand);
                    if (condition != null) {
                        operands.add(condition);
                    }
                }
                boolean complete = operands.size() == logical.operands().size();
                return operands.isEmpty() || !(isAnd || complete)
                        ? null
                        : new InvertedCondition.Combination(isAnd, operands, complete);
            }
            if (expr instanceof InSet in) {
                return match(InSet.toDisjunction(in));
            }
            if (expr instanceof AnyElement any) {
                return any.test() instanceof Call test
                                && test.arguments().size() == 2
                                && uncast(test.arguments().get(0)) instanceof ColumnRef left
                                && uncast(test.arguments().get(1)) instanceof ColumnRef right
                                && left.index() == 0
                                && right.index() == 1
                        ? match(test, 0, any.operand(), List.of(any.array()), true)
                        : null;
            }
            if (expr instanceof Call call) {
                for (int i = 0; i < call.arguments().size(); i++) {
                    List<Expr> others = new ArrayList<>(call.arguments());
                    Expr operand = others.remove(i);
                    if (Exprs.usesColumns(operand)) {
                        return match(call, i, operand, others, false);
                    }
                }
            }
            return null;
        }

        private @Nullable InvertedCondition match(
                Call call, int position, Expr operand, List<Expr> others, boolean anyElement) {
            if (!call.function().nullPolicy().isStrict() || others.stream().anyMatch(Exprs::usesColumns)) {
                return null;
            }
            Collation collation = Collation.of(Exprs.types(call.arguments()));
            if (!collation.isDeterministic()
                    || (collation.isIcu()
                            && Set.of("<", "<=", ">", ">=")
                                    .contains(call.function().sqlName()))) {
                return null; // The keys have the order and equality of code points.
            }
            if (call.function().sqlName().equals("~~*") && collation.locale().matches("(az|lt|tr)([-_@].*)?")) {
                return null; // These languages have their own lower case of the letter I.
            }
            int term = terms.term(operand) != TableTerms.NONE ? terms.term(operand) : terms.term(uncast(operand));
            OperatorClass.Operator operator =
                    new OperatorClass.Operator(call.function().sqlName(), Exprs.types(call.arguments()), position);
            for (IndexEntries index : term == TableTerms.NONE ? List.<IndexEntries>of() : indexes) {
                for (int part = 0; part < index.index().columns().size(); part++) {
                    if (terms.term(index.index(), part) == term
                            && index.operatorClass(part).supports(operator)) {
                        return new InvertedCondition.Term(
                                index.index(),
                                part,
                                index.operatorClass(part),
                                operator,
                                ExprCompiler.compileAll(others),
                                anyElement);
                    }
                }
            }
            return null;
        }

        /** Removes the casts that change no value. */
        private static Expr uncast(Expr expr) {
            if (expr instanceof CastExpr cast) {
                SqlType from = cast.operand().type();
                if (Casts.isIdentity(Collation.of(cast.type()).applyTo(from), cast.type())
                        || (ExtensionType.isString(from) && cast.type().equals(SqlType.TEXT))) {
                    return uncast(cast.operand());
                }
            }
            return expr;
        }
    }
}
