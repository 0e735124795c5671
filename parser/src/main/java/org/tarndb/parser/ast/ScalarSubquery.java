package org.tarndb.parser.ast;

import org.jspecify.annotations.Nullable;

/** A subquery used as a single value or row. */
public record ScalarSubquery(Query query, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitScalarSubquery(this);
    }
}
