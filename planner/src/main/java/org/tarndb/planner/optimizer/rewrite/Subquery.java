package org.tarndb.planner.optimizer.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.optimizer.predicate.RexFields;

/**
 * A subquery expression whose nested subqueries have already been rewritten.
 *
 * @param variable the variable that refers to the outer row, or null if the subquery is uncorrelated
 */
record Subquery(RexSubQuery query, RelNode rel, @Nullable CorrelationId variable) {

    /** Prepares a subquery. {@code variables} are the correlation variables that refer to the outer row. */
    static Subquery of(RexSubQuery query, Set<CorrelationId> variables) {
        RelNode rel = SubqueryRewriter.rewrite(query.rel);
        CorrelationId first = null;
        for (CorrelationId used : RexFields.variables(rel)) {
            if (!variables.contains(used)) {
                continue;
            }
            if (first == null) {
                first = used;
            } else {
                rel = replaceVariable(rel, used, first);
            }
        }
        return new Subquery(query, rel, first);
    }

    /** Replaces a variable. Calcite may create several for one outer row, but a correlated join binds only one. */
    private static RelNode replaceVariable(RelNode rel, CorrelationId from, CorrelationId to) {
        RexBuilder rex = rel.getCluster().getRexBuilder();
        RexShuttle expressions = new RexShuttle() {
            @Override
            public RexNode visitCorrelVariable(RexCorrelVariable variable) {
                return variable.id.equals(from) ? rex.makeCorrel(variable.getType(), to) : variable;
            }
        };
        return rel.accept(new RelHomogeneousShuttle() {
            @Override
            public RelNode visit(RelNode other) {
                return super.visit(other).accept(expressions);
            }
        });
    }

    /**
     * Returns the condition under which a subquery row matches the outer row. It is TRUE for EXISTS.
     *
     * @param offset the index of the subquery's first field in the condition's input
     * @param outer the variable for the outer row, or null if the outer fields come first in the condition's input
     */
    RexNode match(RelNode left, int offset, @Nullable CorrelationId outer) {
        RexBuilder rex = rel.getCluster().getRexBuilder();
        if (query.getKind() == SqlKind.EXISTS) {
            return rex.makeLiteral(true);
        }
        List<RexNode> pairs = new ArrayList<>();
        for (int i = 0; i < query.getOperands().size(); i++) {
            RexNode operand = query.getOperands().get(i);
            RexNode outerValue = outer == null ? operand : Rels.toCorrelated(operand, left, outer);
            RexNode innerValue =
                    rex.makeInputRef(rel.getRowType().getFieldList().get(i).getType(), offset + i);
            pairs.add(rex.makeCall(comparison(), outerValue, innerValue));
        }
        return RexUtil.composeConjunction(rex, pairs);
    }

    private SqlOperator comparison() {
        if (!(query.getOperator() instanceof SqlQuantifyOperator quantified)) {
            return SqlStdOperatorTable.EQUALS;
        }
        return switch (quantified.comparisonKind) {
            case EQUALS -> SqlStdOperatorTable.EQUALS;
            case NOT_EQUALS -> SqlStdOperatorTable.NOT_EQUALS;
            case LESS_THAN -> SqlStdOperatorTable.LESS_THAN;
            case LESS_THAN_OR_EQUAL -> SqlStdOperatorTable.LESS_THAN_OR_EQUAL;
            case GREATER_THAN -> SqlStdOperatorTable.GREATER_THAN;
            case GREATER_THAN_OR_EQUAL -> SqlStdOperatorTable.GREATER_THAN_OR_EQUAL;
            default -> throw SubqueryRewriter.unsupported(query.getOperator().getName());
        };
    }

    boolean comparesForEquality() {
        return comparison() == SqlStdOperatorTable.EQUALS;
    }
}
