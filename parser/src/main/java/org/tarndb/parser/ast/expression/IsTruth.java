package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** {@code operand IS [NOT] {TRUE | FALSE | UNKNOWN}}. */
public record IsTruth(Expression operand, TruthValue value, boolean negated, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitIsTruth(this);
    }

    public enum TruthValue {
        TRUE,
        FALSE,
        UNKNOWN
    }
}
