package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code [VARIADIC] [name =>] value} in a call, with at least one prefix. Such arguments follow all positional ones. */
public record NamedArgument(boolean variadic, @Nullable Identifier name, Expression value, Position position)
        implements Expression {
    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitNamedArgument(this);
    }
}
