package org.tarndb.parser.ast.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * An AND or OR of two or more operands. {@code (a OR b) OR c} is one node with three operands, whereas
 * {@code a OR (b OR c)} keeps its shape, which printed definitions show.
 */
public record LogicalExpression(LogicalOperator operator, List<Expression> operands, Position position)
        implements Expression {
    public LogicalExpression {
        operands = List.copyOf(operands);
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitLogicalExpression(this);
    }

    public enum LogicalOperator {
        AND,
        OR
    }
}
