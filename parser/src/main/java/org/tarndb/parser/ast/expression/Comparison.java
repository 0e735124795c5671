package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** A comparison of two values or two rows. */
public record Comparison(ComparisonOperator operator, Expression left, Expression right, Position position)
        implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitComparison(this);
    }

    public enum ComparisonOperator {
        EQUAL("="),
        NOT_EQUAL("<>"),
        LESS("<"),
        LESS_OR_EQUAL("<="),
        GREATER(">"),
        GREATER_OR_EQUAL(">=");

        private static final ComparisonOperator[] ALL = values();

        private final String symbol;

        ComparisonOperator(String symbol) {
            this.symbol = symbol;
        }

        /** Returns the operator with a symbol, or null if the symbol is not a comparison. */
        public static @Nullable ComparisonOperator of(String symbol) {
            for (ComparisonOperator operator : ALL) {
                if (operator.symbol.equals(symbol)) {
                    return operator;
                }
            }
            return null;
        }

        public String symbol() {
            return symbol;
        }
    }
}
