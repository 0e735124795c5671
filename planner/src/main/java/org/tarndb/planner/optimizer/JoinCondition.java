package org.tarndb.planner.optimizer;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.Rexes;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.JoinKind;
import org.tarndb.planner.exec.scan.KeyBounds;
import org.tarndb.planner.optimizer.rewrite.Rels;

/**
 * A join condition split into hash keys and a residual.
 *
 * @param keys the equalities between a left and a right column
 * @param residual the remaining conjuncts
 */
record JoinCondition(JoinKind kind, List<HashJoin.Key> keys, List<RexNode> residual) {
    static JoinCondition of(Join join) {
        int leftFields = Rels.width(join.getLeft());
        List<RexNode> conjuncts = Rexes.conjuncts(join.getCondition());
        JoinKind kind = kindOf(join.getJoinType());
        HashJoin.Key notIn =
                kind == JoinKind.ANTI && conjuncts.size() == 1 ? notIn(conjuncts.get(0), leftFields) : null;
        if (notIn != null) {
            return new JoinCondition(JoinKind.NULL_AWARE_ANTI, List.of(notIn), List.of());
        }
        List<HashJoin.Key> keys = new ArrayList<>();
        List<RexNode> rest = new ArrayList<>();
        for (RexNode conjunct : conjuncts) {
            HashJoin.Key key = key(conjunct, leftFields, conjunct.getKind() == SqlKind.IS_NOT_DISTINCT_FROM);
            if (key == null) {
                rest.add(conjunct);
            } else {
                keys.add(key);
            }
        }
        return new JoinCondition(kind, keys, rest);
    }

    static JoinKind kindOf(JoinRelType type) {
        return switch (type) {
            case INNER -> JoinKind.INNER;
            case LEFT -> JoinKind.LEFT;
            case RIGHT -> JoinKind.RIGHT;
            case FULL -> JoinKind.FULL;
            case SEMI -> JoinKind.SEMI;
            case ANTI -> JoinKind.ANTI;
            default -> throw new IllegalArgumentException("unsupported join type: " + type);
        };
    }

    /** Recognizes {@code (a = b) IS NOT FALSE}, the anti join condition that NOT IN is rewritten to. */
    private static HashJoin.@Nullable Key notIn(RexNode conjunct, int leftFields) {
        return conjunct.getKind() == SqlKind.IS_NOT_FALSE
                ? key(((RexCall) conjunct).getOperands().get(0), leftFields, false)
                : null;
    }

    private static HashJoin.@Nullable Key key(RexNode node, int leftFields, boolean nullsMatch) {
        if (!(node instanceof RexCall call)
                || (call.getKind() != SqlKind.EQUALS && !nullsMatch)
                || !(call.getOperands().get(0) instanceof RexInputRef a)
                || !(call.getOperands().get(1) instanceof RexInputRef b)) {
            return null;
        }
        int low = Math.min(a.getIndex(), b.getIndex());
        int high = Math.max(a.getIndex(), b.getIndex());
        return low < leftFields && high >= leftFields ? new HashJoin.Key(low, high - leftFields, nullsMatch) : null;
    }

    /** Returns the keys with the left and right sides swapped. */
    List<HashJoin.Key> swappedKeys() {
        return Lists.map(keys, key -> new HashJoin.Key(key.right(), key.left(), key.nullsMatch()));
    }

    /** Returns whether the condition consists of keys for which a left value equals at most one distinct right value. */
    boolean hasOnlyExactKeys(Join join) {
        return residual.isEmpty()
                && !keys.isEmpty()
                && Lists.allMatch(
                        keys,
                        key -> KeyBounds.isSearchable(
                                Rels.type(join.getRight(), key.right()), Rels.type(join.getLeft(), key.left())));
    }
}
