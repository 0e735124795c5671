package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** A possibly qualified reference to a column. */
public record ColumnReference(QualifiedName name, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitColumnReference(this);
    }
}
