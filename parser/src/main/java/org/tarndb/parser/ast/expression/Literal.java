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

    /** @param added whether {@link #MARK} precedes it, as it does where a stored row constructor has gained a field */
    record NullLiteral(boolean added, Position position) implements Literal {
        public static final String MARK = "/* tarn:added */ ";

        public NullLiteral(Position position) {
            this(false, position);
        }
    }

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
