package org.tarndb.planner.expr;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.TextPattern;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;

/** The evaluator for pattern-matching functions. Consecutive rows with the same pattern share its compiled form. */
final class PatternEvaluator extends CompiledExpr {
    private final List<CompiledExpr> arguments;
    private final Function function;

    /** A compiled pattern and the strings that it was compiled from. */
    private record CachedPattern(String pattern, @Nullable String option, TextPattern compiled) {}

    PatternEvaluator(Call call) {
        super(call);
        this.arguments = ExprCompiler.compileAll(call.arguments());
        this.function = call.function();
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
        ColumnVector[] vectors = new ColumnVector[arguments.size()];
        for (int i = 0; i < vectors.length; i++) {
            vectors[i] = arguments.get(i).evaluate(input, context);
        }
        ColumnVector result = ColumnVector.of(source().type().representation(), input.positions());
        CachedPattern cached = null;
        int optionArgument = function == Function.REGEXP_REPLACE ? 3 : 2;
        for (int row = 0; row < input.size(); row++) {
            int i = input.position(row);
            if (hasNull(vectors, i)) {
                result.setNull(i);
                continue;
            }
            String pattern = text(vectors[1], i);
            String option = vectors.length > optionArgument ? text(vectors[optionArgument], i) : null;
            if (cached == null || !cached.pattern.equals(pattern) || !Objects.equals(option, cached.option)) {
                cached = new CachedPattern(pattern, option, TextPattern.compile(function, pattern, option));
            }
            String replacement = function == Function.REGEXP_REPLACE ? text(vectors[2], i) : "";
            result.set(i, cached.compiled.apply(text(vectors[0], i), replacement));
        }
        return result;
    }

    private static boolean hasNull(ColumnVector[] vectors, int position) {
        for (ColumnVector vector : vectors) {
            if (vector.isNull(position)) {
                return true;
            }
        }
        return false;
    }

    private static String text(ColumnVector vector, int position) {
        return String.valueOf(vector.get(position));
    }
}
