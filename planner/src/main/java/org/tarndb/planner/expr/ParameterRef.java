package org.tarndb.planner.expr;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * A statement parameter ({@code ?} or {@code $1}). A bound value of a different type is cast to {@code type}.
 *
 * @param index the zero-based parameter index
 */
public record ParameterRef(int index, SqlType type) implements Expr {
    @Override
    public boolean nullable() {
        return true;
    }

    @Override
    public String toString() {
        return "?" + (index + 1);
    }

    static final class ParameterEvaluator extends CompiledExpr {
        private final int index;
        private final SqlType type;

        ParameterEvaluator(ParameterRef parameter) {
            super(parameter);
            this.index = parameter.index();
            this.type = parameter.type();
        }

        @Override
        boolean isConstant() {
            return true;
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            return ColumnVector.constant(type.representation(), boundValue(context), input.positions());
        }

        private @Nullable Object boundValue(EvaluationContext context) {
            SqlType boundType = context.parameters().type(index);
            if (boundType == null) {
                throw new TarnException(ErrorCode.PARAMETER_COUNT, "no value specified for parameter " + (index + 1));
            }
            Object value = context.parameters().value(index);
            return value == null || boundType.equals(type)
                    ? value
                    : Casts.cast(value, boundType, type, context.session().zone());
        }
    }
}
