package org.tarndb.planner.optimizer.rewrite;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.sql.SqlKind;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.type.SqlType;

/**
 * A rewrite that extracts what all branches of an OR in a join condition imply. Common conjuncts, such as a join key,
 * move out of the OR. From {@code (a.x = 1 AND b.y = 2) OR (a.x = 3 AND b.y = 4)}, it also derives {@code a.x = 1 OR
 * a.x = 3} and {@code b.y = 2 OR b.y = 4}, which can then be pushed down to the tables.
 */
public final class JoinDisjunctions {
    private JoinDisjunctions() {}
    /** Returns the same object if no join condition has an OR. */
    public static RelNode apply(RelNode original) {
        RelNode rel = Rels.mapInputs(original, JoinDisjunctions::apply);
        if (!(rel instanceof Join join)
                || Lists.noneMatch(Rexes.conjuncts(join.getCondition()), conjunct -> conjunct.isA(SqlKind.OR))
                || Rels.isVolatile(join)) {
            return rel;
        }
        Set<Expr> conjuncts = new LinkedHashSet<>();
        Exprs.conjuncts(Rexes.toExpr(join.getCondition()))
                .forEach(conjunct -> conjuncts.addAll(Exprs.factor(conjunct)));
        for (Expr conjunct : List.copyOf(conjuncts)) {
            if (join.getJoinType() == JoinRelType.INNER
                    && conjunct instanceof Logical or
                    && or.kind() == Logical.Kind.OR) {
                addImplied(or, join, 0, conjuncts);
            }
        }
        return Rels.join(join.getLeft(), join.getRight(), Logical.and(List.copyOf(conjuncts)), join.getJoinType());
    }
    /**
     * Adds a condition for each joined relation that every branch restricts. {@code offset} is the first field of
     * {@code rel}.
     */
    private static void addImplied(Logical or, RelNode rel, int offset, Set<Expr> conjuncts) {
        if (rel instanceof Join join && join.getJoinType() == JoinRelType.INNER) {
            addImplied(or, join.getLeft(), offset, conjuncts);
            addImplied(or, join.getRight(), offset + Rels.width(join.getLeft()), conjuncts);
            return;
        }
        List<Expr> branches = Lists.map(
                or.operands(),
                branch -> Logical.and(Lists.filter(
                        Exprs.conjuncts(branch), part -> isSimpleTest(part, offset, offset + Rels.width(rel)))));
        if (!branches.contains(Literal.TRUE)) {
            conjuncts.add(Logical.or(branches));
        }
    }
    /**
     * Returns whether an expression only compares constants and fields in a range. Anything else could fail for a row
     * that the original condition never evaluates it for.
     */
    private static boolean isSimpleTest(Expr expr, int from, int to) {
        if (expr instanceof ColumnRef column) {
            return column.index() >= from && column.index() < to;
        }
        boolean safe = expr instanceof Literal
                || expr instanceof ParameterRef
                || expr instanceof Logical
                || expr instanceof InSet
                || (expr instanceof Call call
                        && call.function() instanceof Intrinsic
                        && call.type().equals(SqlType.BOOLEAN));
        return safe && Lists.allMatch(Exprs.children(expr), child -> isSimpleTest(child, from, to));
    }
}
