package org.tarndb.planner.expr;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

final class ParameterEvaluator extends CompiledExpr {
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
