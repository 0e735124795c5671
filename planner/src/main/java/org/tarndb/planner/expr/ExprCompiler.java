package org.tarndb.planner.expr;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.BoundedContext;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;

/**
 * The compiler from expressions to trees of vectorized evaluators. No bytecode is generated.
 *
 * <p>Subexpressions that are the same for all rows are evaluated once per batch, and constants are folded at compile
 * time. If folding fails, as for {@code 1 / 0}, the error is deferred until a row needs the value.
 */
public final class ExprCompiler {

    /** Larger values are not folded, because the plan cache would keep them. */
    private static final int MAX_FOLDED_BYTES = Batch.MAX_BYTES / 16;

    private ExprCompiler() {}

    public static CompiledExpr compile(Expr expr) {
        return expr instanceof ColumnRef column
                ? new ColumnRef.ColumnEvaluator(column)
                : hoist(expr, compileNode(expr));
    }

    public static @Nullable CompiledExpr compileOptional(@Nullable Expr expr) {
        return expr == null ? null : compile(expr);
    }

    public static List<CompiledExpr> compileAll(List<? extends Expr> exprs) {
        // A stream would need several times the stack for deeply nested expressions.
        CompiledExpr[] compiled = new CompiledExpr[exprs.size()];
        for (int i = 0; i < compiled.length; i++) {
            compiled[i] = compile(exprs.get(i));
        }
        return List.of(compiled);
    }

    /** Compiles an expression and converts its result to a comparison type. */
    public static CompiledExpr compileForComparison(Expr expr, ComparisonType commonType) {
        return CoercionEvaluator.of(expr, commonType);
    }

    /** Compiles an expression, adding a cast if it does not have the specified type. */
    static CompiledExpr compileAs(Expr expr, SqlType type) {
        return compile(expr.type().equals(type) ? expr : new CastExpr(expr, type));
    }

    /**
     * Replaces a row-independent evaluator with a constant or with one that runs once per batch.
     *
     * @param node the evaluator for {@code expr}, possibly including a conversion of its result
     */
    static CompiledExpr hoist(Expr expr, CompiledExpr node) {
        if (node.isConstant() || Exprs.usesColumns(expr) || Exprs.isVolatile(expr)) {
            return node;
        }
        if (Exprs.dependsOnSession(expr)) {
            return new PerBatchEvaluator(node);
        }
        try {
            Object value = node.evaluate(CompiledExpr.ONE_ROW, new BoundedContext(ConstantContext.INSTANCE))
                    .get(0);
            boolean large = value != null
                    && !(node instanceof CoercionEvaluator)
                    && expr.type().heapBytes(value) > MAX_FOLDED_BYTES;
            return large
                    ? new PerBatchEvaluator(node)
                    : new ConstantEvaluator(expr, node.representation(), context -> value);
        } catch (TarnException e) {
            return new PerBatchEvaluator(node);
        }
    }

    private static CompiledExpr compileNode(Expr expr) {
        if (expr instanceof Literal literal) {
            return new ConstantEvaluator(literal, expr.type().representation(), context -> literal.value());
        }
        if (expr instanceof ParameterRef parameter) {
            return new ConstantEvaluator(expr, expr.type().representation(), parameter::value);
        }
        if (expr instanceof CorrelationRef variable) {
            return new ConstantEvaluator(
                    expr,
                    expr.type().representation(),
                    context -> context.correlation(variable.correlationId(), variable.index()));
        }
        if (expr instanceof CastExpr cast) {
            return CastExpr.compile(cast);
        }
        if (expr instanceof Logical logical) {
            return new Logical.LogicalEvaluator(logical);
        }
        if (expr instanceof Case caseExpr) {
            return new Case.CaseEvaluator(caseExpr);
        }
        if (expr instanceof Coalesce coalesce) {
            return new Coalesce.CoalesceEvaluator(coalesce);
        }
        if (expr instanceof InSet in) {
            return InSet.compile(in);
        }
        return expr instanceof CompositeExpr composite ? composite.compile() : compileCall((Call) expr);
    }

    private static CompiledExpr compileCall(Call call) {
        if (call.function() instanceof FunctionDefinition definition) {
            return new FunctionEvaluator(call, definition.implementation(ScalarFunction.class));
        }
        return switch ((Intrinsic) call.function()) {
            case NOT, IS_NULL, IS_NOT_NULL, IS_TRUE, IS_NOT_TRUE, IS_FALSE, IS_NOT_FALSE ->
                new BooleanTestEvaluator(call);
            case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> new ComparisonEvaluator(call);
            case IS_DISTINCT_FROM, IS_NOT_DISTINCT_FROM -> new DistinctEvaluator(call);
            case ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO -> Arithmetic.compile(call);
        };
    }

    /** A value that does not depend on the row: a constant, a parameter or a column of an outer row. */
    private static final class ConstantEvaluator extends CompiledExpr {
        private final Representation representation;
        private final Function<EvaluationContext, @Nullable Object> value;

        ConstantEvaluator(
                Expr source, Representation representation, Function<EvaluationContext, @Nullable Object> value) {
            super(source);
            this.representation = representation;
            this.value = value;
        }

        @Override
        public Representation representation() {
            return representation;
        }

        @Override
        @Nullable
        Object scalar(@Nullable Object[] row, EvaluationContext context) {
            return value.apply(context);
        }

        @Override
        boolean isConstant() {
            return true;
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            return ColumnVector.constant(representation, value.apply(context), input.positions());
        }
    }

    /** An evaluator that computes a row-independent expression once per non-empty batch. */
    private static final class PerBatchEvaluator extends CompiledExpr {

        private final CompiledExpr node;

        PerBatchEvaluator(CompiledExpr node) {
            super(node.source());
            this.node = node;
        }

        @Override
        public Representation representation() {
            return node.representation();
        }

        @Override
        @Nullable
        Object scalar(@Nullable Object[] row, EvaluationContext context) {
            return node.scalar(row, context);
        }

        @Override
        boolean isRowIndependent() {
            return true;
        }

        @Override
        public ColumnVector evaluate(Batch input, EvaluationContext context) {
            if (input.size() == 0) {
                return ColumnVector.of(node.representation(), input.positions());
            }
            ColumnVector singleValue = node.evaluate(ONE_ROW, context);
            return input.positions() == 1
                    ? singleValue
                    : ColumnVector.constant(singleValue.representation(), singleValue.get(0), input.positions());
        }
    }
}
