package org.tarndb.parser.ast.expression;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/** A literal value. The planner assigns its SQL type. */
public sealed interface Literal extends Expression {

    @Override
    default <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitLiteral(this);
    }

    record NullLiteral(Position position) implements Literal {}

    record BooleanLiteral(boolean value, Position position) implements Literal {}

    /**
     * A number, including its sign. It keeps its written scale, so {@code 1.50} has scale 2.
     *
     * @param integer whether it was written without a decimal point and an exponent
     */
    record ExactNumber(BigDecimal value, boolean integer, Position position) implements Literal {}

    /** A character string, without its quotes. */
    record StringLiteral(String value, Position position) implements Literal {}
}
