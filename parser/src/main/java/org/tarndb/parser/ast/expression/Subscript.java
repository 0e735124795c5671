package org.tarndb.parser.ast.expression;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code operand[index]}.
 *
 * @param chained whether the operand is a subscript or a slice without parentheses. For an array, this names a further dimension.
 */
public record Subscript(Expression operand, Expression index, boolean chained, Position position)
        implements Expression {
    public Subscript(Expression operand, Expression index, Position position) {
        this(operand, index, false, position);
    }

    /** Returns the adjacent subscripts and slices that end with one, from left to right. */
    public static List<Expression> chain(Expression last) {
        List<Expression> steps = new ArrayList<>(List.of(last));
        while (steps.get(0) instanceof Slice slice ? slice.chained() : ((Subscript) steps.get(0)).chained) {
            steps.add(0, operandOf(steps.get(0)));
        }
        return steps;
    }

    /** Returns the operand of a subscript or a slice. */
    public static Expression operandOf(Expression step) {
        return step instanceof Slice slice ? slice.operand() : ((Subscript) step).operand;
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitSubscript(this);
    }
}
