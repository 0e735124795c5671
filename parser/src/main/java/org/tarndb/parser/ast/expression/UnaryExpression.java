package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** A prefix operator with its operand. */
public record UnaryExpression(UnaryOperator operator, Expression operand, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitUnaryExpression(this);
    }

    public enum UnaryOperator {
        PLUS("+"),
        MINUS("-"),
        NOT("NOT");

        private final String symbol;

        UnaryOperator(String symbol) {
            this.symbol = symbol;
        }

        public String symbol() {
            return symbol;
        }
    }
}
