package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.query.Query;

/** A comparison with the rows of a subquery, such as {@code left = ANY (query)}. */
public record QuantifiedComparison(
        String operator, Expression left, Quantifier quantifier, Query query, Position position) implements Expression {

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitQuantifiedComparison(this);
    }

    /** The quantifier. SOME is parsed as ANY. */
    public enum Quantifier {
        ANY,
        ALL
    }
}
