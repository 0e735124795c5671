package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * {@code EXTRACT(field FROM source)}.
 *
 * @param field the field name in upper case; the parser does not validate it
 */
public record Extract(String field, Expression source, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitExtract(this);
    }
}
