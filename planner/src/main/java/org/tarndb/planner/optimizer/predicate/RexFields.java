package org.tarndb.planner.optimizer.predicate;

import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.util.ImmutableBitSet;

/** Utilities for finding the input fields and correlation variables that Calcite expressions use. */
public final class RexFields {
    private RexFields() {}

    public static boolean usesInput(RexNode node) {
        return !RelOptUtil.InputFinder.bits(node).isEmpty();
    }

    public static ImmutableBitSet inputFields(List<RexNode> nodes) {
        return RelOptUtil.InputFinder.bits(nodes, null);
    }

    /** Returns whether an expression refers to a correlation variable. */
    public static boolean usesVariables(RexNode node) {
        boolean[] found = new boolean[1];
        node.accept(new RexVisitorImpl<Void>(true) {
            @Override
            public Void visitCorrelVariable(RexCorrelVariable reference) {
                found[0] = true;
                return null;
            }
        });
        return found[0];
    }

    /** Returns whether an expression is free of correlation variables, parameters, subqueries and window calls. */
    static boolean usesOnlyInput(RexNode node) {
        boolean[] found = new boolean[1];
        node.accept(new RexVisitorImpl<Void>(true) {
            @Override
            public Void visitCorrelVariable(RexCorrelVariable reference) {
                found[0] = true;
                return null;
            }

            @Override
            public Void visitDynamicParam(RexDynamicParam parameter) {
                found[0] = true;
                return null;
            }

            @Override
            public Void visitSubQuery(RexSubQuery query) {
                found[0] = true;
                return null;
            }

            @Override
            public Void visitOver(RexOver over) {
                found[0] = true;
                return null;
            }
        });
        return !found[0];
    }

    public static boolean uses(RexNode node, CorrelationId variable) {
        boolean[] found = new boolean[1];
        node.accept(new RexVisitorImpl<Void>(true) {
            @Override
            public Void visitCorrelVariable(RexCorrelVariable reference) {
                found[0] |= reference.id.equals(variable);
                return null;
            }

            @Override
            public Void visitSubQuery(RexSubQuery query) {
                found[0] |= uses(query.rel, variable);
                return super.visitSubQuery(query);
            }
        });
        return found[0];
    }

    public static boolean uses(RelNode rel, CorrelationId variable) {
        return variables(rel).contains(variable);
    }

    /** Returns the correlation variables that a relation uses but does not bind. */
    public static Set<CorrelationId> variables(RelNode rel) {
        return RelOptUtil.getVariablesUsed(rel);
    }
}
