package org.tarndb.planner.expr;

import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.type.SqlType;

/** A reference to an outer value in a correlated join or subquery. */
public record CorrelationRef(int correlationId, int index, SqlType type, boolean nullable) implements Expr {
    @Override
    public String toString() {
        return "outer" + correlationId + ".$" + index;
    }

    static final class CorrelationEvaluator extends CompiledExpr {
        private final CorrelationRef variable;

        CorrelationEvaluator(CorrelationRef variable) {
            super(variable);
            this.variable = variable;
        }

        @Override
        boolean isConstant() {
            return true;
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            return ColumnVector.constant(
                    variable.type().representation(),
                    context.correlation(variable.correlationId(), variable.index()),
                    input.positions());
        }
    }
}
