package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * A function that is called without parentheses, such as CURRENT_DATE.
 *
 * @param precision the argument in {@code CURRENT_TIMESTAMP(3)}, or null if omitted
 */
public record SpecialValue(Kind kind, @Nullable Integer precision, Position position) implements Expression {

    public enum Kind {
        CURRENT_DATE,
        CURRENT_TIME,
        CURRENT_TIMESTAMP,
        LOCALTIME,
        LOCALTIMESTAMP,
        USER,
        CURRENT_USER,
        SESSION_USER,
        CURRENT_ROLE,
        CURRENT_SCHEMA,
        CURRENT_CATALOG
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitSpecialValue(this);
    }
}
