package org.tarndb.parser.ast.expression;

import java.math.BigDecimal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.type.IntervalQualifier;

/** A literal value. The planner assigns its SQL type. */
public sealed interface Literal extends Expression {

    @Override
    default <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitLiteral(this);
    }

    record NullLiteral(Position position) implements Literal {}

    record BooleanLiteral(boolean value, Position position) implements Literal {}

    /**
     * A number without an exponent. It keeps its written scale, so {@code 1.50} has scale 2. It is never negative,
     * because a sign is parsed as a unary operator.
     */
    record ExactNumber(BigDecimal value, Position position) implements Literal {}

    /** A number with an exponent, as in {@code 1.5e3}. */
    record ApproximateNumber(double value, Position position) implements Literal {}

    /** A character string, without its quotes. */
    record StringLiteral(String value, Position position) implements Literal {}

    /** A binary string, such as {@code X'0aff'}. */
    record BinaryLiteral(byte[] value, Position position) implements Literal {

        public BinaryLiteral {
            value = value.clone();
        }

        /** Returns a copy of the bytes. */
        @Override
        public byte[] value() {
            return value.clone();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof BinaryLiteral that
                    && Arrays.equals(value, that.value)
                    && position.equals(that.position);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(value);
        }
    }

    /**
     * A literal such as {@code DATE '2024-02-29'}. The parser does not validate the text.
     *
     * @param withTimeZone whether WITH TIME ZONE is specified; the text may contain a zone even if it is not
     */
    record DateTimeLiteral(DateTimeKind kind, boolean withTimeZone, String text, Position position)
            implements Literal {}

    /**
     * A literal such as {@code INTERVAL '1' DAY} or {@code INTERVAL '1 day 2 hours'}. The parser does not validate the
     * text.
     *
     * @param negative whether a minus sign precedes the string
     */
    record IntervalLiteral(
            String text, boolean negative, @Nullable IntervalQualifier qualifier, Position position)
            implements Literal {}

    /** The type keyword of a {@link DateTimeLiteral}. */
    enum DateTimeKind {
        DATE,
        TIME,
        TIMESTAMP
    }
}
