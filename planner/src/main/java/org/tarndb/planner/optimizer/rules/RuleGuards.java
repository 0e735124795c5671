package org.tarndb.planner.optimizer.rules;

import java.util.List;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.tarndb.planner.algebra.AggregateRel;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.aggregate.AggregateCall;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Fold;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.optimizer.rewrite.ColumnFacts;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The conditions under which a rewrite keeps Tarn's semantics. Calcite's rules assume that expressions neither fail nor
 * have effects, that equality is transitive, that a relation has the same rows each time, and that sums are exact.
 *
 * <p>No rewrite looks into an {@code OperatorRel}, so nothing crosses a row-security barrier, a row lock or a window.
 */
public final class RuleGuards {
    private RuleGuards() {}

    /**
     * Returns whether a query may get another plan at all. Its joins would read their inputs in another order, so no input
     * may have an order that the query uses. If they can fail, the query must be able to start again.
     */
    public static boolean canReplan(RelNode query) {
        return (!failsInJoin(query) || canRestart(query)) && !joinsOrderedRows(query, true);
    }

    /** Returns whether another plan might fail for rows that the joins of this one never read. */
    public static boolean failsInJoin(RelNode rel) {
        return rel instanceof BiRel
                ? Rels.canFailForSomeRows(rel)
                : Lists.anyMatch(rel.getInputs(), RuleGuards::failsInJoin);
    }

    /**
     * Returns whether a failed run leaves no trace. Subqueries and common tables would keep their state, and stored
     * functions and aggregates may have effects.
     */
    private static boolean canRestart(RelNode query) {
        return Rels.isRepeatable(query)
                && !Rels.contains(
                        query, node -> node instanceof Subquery || node instanceof Fold || Exprs.isStoredCall(node))
                && readsOnlyTables(query);
    }

    private static boolean readsOnlyTables(RelNode rel) {
        return rel instanceof TableScan
                || (!rel.getInputs().isEmpty() && Lists.allMatch(rel.getInputs(), RuleGuards::readsOnlyTables));
    }

    private static boolean joinsOrderedRows(RelNode rel, boolean isOrderUsed) {
        // A window, DISTINCT ON or nextval() turns the order into values, which no later sort or aggregate hides.
        boolean usesInputOrder = rel instanceof AggregateRel aggregate
                ? !Lists.allMatch(AggregateRel.calls(aggregate), call -> canSplit(call, aggregate.getInput()))
                : rel instanceof Sort sort
                        ? Rels.sortKeys(sort).isEmpty()
                        : isOrderUsed
                                || (rel instanceof OperatorRel operator && !operator.isStreaming())
                                || Rels.isVolatile(rel);
        return (isOrderUsed && rel instanceof Join && Rels.mayBeOrdered(rel))
                || Lists.anyMatch(rel.getInputs(), input -> joinsOrderedRows(input, usesInputOrder));
    }

    /** Returns whether an expression may be evaluated for other rows, and any number of times. */
    static boolean canMove(Expr expr) {
        return !Exprs.canFail(expr) && !Exprs.isVolatile(expr);
    }

    /** Returns whether a join may change its place among others. Its inputs must not reveal which rows are read. */
    static boolean canReorder(Join join) {
        return join.getJoinType() != JoinRelType.FULL
                && canMove(Rexes.toExpr(join.getCondition()))
                && Rels.isRepeatable(join);
    }

    /** Returns whether two plans for a relation certainly return the same rows. */
    static boolean canDuplicate(RelNode rel) {
        return Rels.isRepeatable(rel) && !Rels.dependsOnInputOrder(rel);
    }

    /** Returns whether a join may become several joins of the same inputs, which lose the order of the left one. */
    static boolean canSplit(Join join) {
        return canReorder(join)
                && canDuplicate(join)
                && !Rels.mayBeOrdered(join)
                && Lists.noneMatch(join.getInputs(), RuleGuards::mayBeSplit);
    }

    /** Copies of a relation that is split itself would make the plan grow exponentially. */
    private static boolean mayBeSplit(RelNode rel) {
        return (rel instanceof Join join && ColumnFacts.equalities(join).isEmpty())
                || (rel instanceof Correlate && Rels.contains(rel.getInput(1), Logical.class::isInstance))
                || Lists.anyMatch(rel.getInputs(), RuleGuards::mayBeSplit);
    }

    /** Returns the equalities of a join under which equal values of either column have the same matches. */
    static List<ColumnFacts.Equality> exactKeys(Join join) {
        return Lists.filter(
                ColumnFacts.equalities(join),
                key -> key.isTransitive()
                        && key.leftType().kind() != TypeKind.ROW
                        && Collation.haveSameOrder(key.leftType(), key.rightType()));
    }

    /** Returns whether the inputs of a join may be grouped by their keys first. */
    static boolean canGroupInputs(Join join) {
        int keys = exactKeys(join).size();
        return (join.getJoinType() == JoinRelType.INNER || join.getJoinType() == JoinRelType.LEFT)
                && keys > 0
                && keys == Rexes.conjuncts(join.getCondition()).size()
                && Rels.isRepeatable(join);
    }

    /**
     * Returns whether an aggregate can be computed exactly from partial results. Sums of floating-point numbers would
     * round differently, and those of intervals and money could overflow for rows that the join rejects.
     */
    static boolean canSplit(AggregateCall call, RelNode input) {
        if (call.distinct() || !call.order().isEmpty()) {
            return false;
        }
        return switch (call.function()) {
            case COUNT_STAR -> true;
            // IS NULL would test the fields of a row.
            case COUNT -> argumentType(call, input).kind() != TypeKind.ROW;
            case SUM, AVG -> {
                TypeKind kind = argumentType(call, input).kind();
                yield kind.isInteger() || kind == TypeKind.DECIMAL;
            }
            case MIN, MAX, EVERY, ANY -> {
                SqlType type = argumentType(call, input);
                yield Casts.isIdentity(type, call.type()) && Collation.haveSameOrder(type, call.type());
            }
            default -> false;
        };
    }

    private static SqlType argumentType(AggregateCall call, RelNode input) {
        return Rels.type(input, call.arguments().get(0));
    }
}
