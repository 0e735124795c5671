package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.tarndb.planner.optimizer.predicate.RexFields;

/**
 * The rewrite of subqueries in an outer join condition. Each subquery must be uncorrelated and take its operands from
 * one input. It is then computed as an extra column of that input.
 */
final class OuterJoinRewriter {
    /** The base of the temporary indexes for added columns, used until the final width of each input is known. */
    private static final int ADDED_LEFT = 1_000_000;

    private static final int ADDED_RIGHT = 2_000_000;

    private final Join join;
    private final int leftFields;
    private final int rightFields;
    private final SubqueryColumns left;
    private final SubqueryColumns right;

    private OuterJoinRewriter(Join join) {
        this.join = join;
        this.leftFields = join.getLeft().getRowType().getFieldCount();
        this.rightFields = join.getRight().getRowType().getFieldCount();
        this.left = new SubqueryColumns(join.getLeft(), join.getVariablesSet());
        this.right = new SubqueryColumns(join.getRight(), join.getVariablesSet());
    }

    static RelNode rewrite(Join join) {
        for (CorrelationId variable : join.getVariablesSet()) {
            if (RexFields.uses(join.getCondition(), variable)) {
                throw SubqueryRewriter.unsupported("a correlated subquery in an outer join condition");
            }
        }
        return new OuterJoinRewriter(join).rewrite();
    }

    private RelNode rewrite() {
        RexNode provisional = join.getCondition().accept(new RexShuttle() {
            @Override
            public RexNode visitSubQuery(RexSubQuery query) {
                return pushToInput(query);
            }
        });
        int added = left.rel().getRowType().getFieldCount() - leftFields;
        RexNode condition = Rels.remapFields(provisional, field -> {
            if (field >= ADDED_RIGHT) {
                return leftFields + added + rightFields + field - ADDED_RIGHT;
            }
            return field >= ADDED_LEFT ? leftFields + field - ADDED_LEFT : field < leftFields ? field : field + added;
        });
        RelNode joined = Rels.join(left.rel(), right.rel(), condition, join.getJoinType());
        List<RexNode> fields = new ArrayList<>(Rels.fields(joined, 0, leftFields));
        if (join.getJoinType().projectsRight()) {
            fields.addAll(Rels.fields(joined, leftFields + added, rightFields));
        }
        return Rels.project(joined, fields, join);
    }

    private RexNode pushToInput(RexSubQuery query) {
        ImmutableBitSet used = RexFields.inputFields(query.getOperands());
        if (used.isEmpty() || used.length() <= leftFields) {
            return Rels.remapFields(
                    left.replace(query), field -> field < leftFields ? field : ADDED_LEFT + field - leftFields);
        }
        if (used.nextSetBit(0) < leftFields) {
            throw SubqueryRewriter.unsupported("a subquery comparison that refers to both sides of an outer join");
        }
        RexSubQuery shifted = query.clone(
                query.getType(),
                query.getOperands().stream()
                        .map(operand -> Rels.remapFields(operand, field -> field - leftFields))
                        .toList());
        return Rels.remapFields(
                right.replace(shifted),
                field -> field < rightFields ? leftFields + field : ADDED_RIGHT + field - rightFields);
    }
}
