package org.tarndb.planner.expr;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.BooleanVector;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.SqlType;

/**
 * {@code operand op ANY (array)}.
 *
 * @param test the comparison, in which column 0 is the operand and column 1 is an element
 */
public record AnyElement(Expr operand, Expr array, Expr test) implements CompositeExpr {
    @Override
    public SqlType type() {
        return SqlType.BOOLEAN;
    }

    @Override
    public List<Expr> children() {
        return List.of(operand, array);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new AnyElement(children.get(0), children.get(1), test);
    }

    @Override
    public Volatility volatility() {
        return Exprs.isVolatile(test)
                ? Volatility.VOLATILE
                : Exprs.dependsOnSession(test) ? Volatility.STABLE : Volatility.IMMUTABLE;
    }

    /** Returns whether this is {@code = ANY}. */
    public boolean isEquality() {
        return AnyMatcher.isEquality(test);
    }

    @Override
    public CompiledExpr compile() {
        CompiledExpr operands = ExprCompiler.compile(operand);
        CompiledExpr arrays = ExprCompiler.compile(array);
        AnyMatcher matcher = new AnyMatcher(test, List.of(operand.type()));
        return new CompiledExpr(this) {
            @Override
            public ColumnVector evaluate(Batch input, EvaluationContext context) {
                ColumnVector left = operands.evaluate(input, context);
                ColumnVector right = arrays.evaluate(input, context);
                ColumnVector result = new BooleanVector(input.positions());
                Object previous = null;
                AnyMatcher.Candidates candidates = null;
                for (int row = 0; row < input.size(); row++) {
                    int i = input.position(row);
                    Object value = right.get(i);
                    // A parameter or constant is the same object in every row, so it is hashed once per batch.
                    if (value != previous) {
                        previous = value;
                        candidates = value == null ? null : matcher.prepare(elements(value), context);
                    }
                    result.set(i, candidates == null ? null : candidates.match(new @Nullable Object[] {left.get(i)}));
                }
                return result;
            }
        };
    }

    private Batch elements(Object value) {
        List<@Nullable Object> elements = SqlType.elements(value);
        ColumnVector vector = ColumnVector.of(array.type().element().representation(), elements.size());
        for (int i = 0; i < elements.size(); i++) {
            vector.set(i, elements.get(i));
        }
        return Batch.of(new ColumnVector[] {vector}, elements.size());
    }

    @Override
    public String toString() {
        return "(" + operand + " " + (isEquality() ? "=" : test) + " ANY " + array + ")";
    }
}
