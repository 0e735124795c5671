package org.tarndb.planner.expr;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.ArithmeticErrors;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/**
 * An evaluator that calls a function once per row. It skips NULL arguments of strict functions, checks the range of
 * numeric results, and translates Java's overflow exceptions, so that implementations need not.
 */
class FunctionEvaluator extends CompiledExpr {

    private final List<CompiledExpr> operands;
    private final ScalarFunction function;
    private final Arguments prototype;
    private final SqlType type;
    private final String name;
    private final boolean strict;
    private final boolean hasSideEffects;
    private final boolean onlyDrawsValues;

    FunctionEvaluator(Call call, ScalarFunction function) {
        super(call);
        this.operands = ExprCompiler.compileAll(call.arguments());
        this.function = function;
        this.type = call.type();
        this.prototype = new Arguments(Exprs.types(call.arguments()), type, ConstantContext.INSTANCE);
        this.name = call.function().sqlName();
        this.strict = call.function().nullPolicy().isStrict();
        this.hasSideEffects = call.function().hasSideEffects();
        this.onlyDrawsValues = call.function().onlyDrawsValues();
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        return compute(evaluateAll(operands, input, context), input, context);
    }
    /** Computes the result from the values of the operands. */
    ColumnVector compute(ColumnVector[] vectors, Batch input, EvaluationContext context) {
        ColumnVector result = ColumnVector.of(type.representation(), input.positions());
        Arguments arguments = prototype.withContext(context);
        if (hasSideEffects) {
            context.session().services().onSideEffect(onlyDrawsValues);
        }
        for (int row = 0; row < input.size(); row++) {
            if (row > 0) {
                context.cancellation().throwIfCancelled();
            }
            int position = input.position(row);
            store(result, position, read(vectors, position, arguments) ? apply(arguments) : null, context);
        }
        return result;
    }

    /** Loads the arguments of a row, and returns whether the function must be called. */
    private boolean read(ColumnVector[] vectors, int position, Arguments arguments) {
        for (int i = 0; i < vectors.length; i++) {
            Object value = vectors[i].get(position);
            if (value == null && strict) {
                return false;
            }
            Speculation.checkValue(value); // It may be shared, like a parameter or a row of a join's table.
            arguments.set(i, value);
        }
        return true;
    }

    private @Nullable Object apply(Arguments arguments) {
        try {
            Object value = function.apply(arguments);
            if (value instanceof Long number && type.kind().isInteger()) {
                Numbers.checkRange(number, type);
            }
            return value instanceof BigDecimal decimal ? Numbers.round(decimal, type) : value;
        } catch (ArithmeticException | DateTimeException e) {
            throw type.kind().isNumeric()
                    ? ArithmeticErrors.overflow(name, type)
                    : new TarnException(ErrorCode.DATETIME_OVERFLOW, type.shortName() + " out of range", e);
        }
    }
}
