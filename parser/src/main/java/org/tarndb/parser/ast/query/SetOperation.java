package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;

/**
 * A UNION, INTERSECT or EXCEPT of two queries. Chains of set operations are left-deep.
 *
 * @param all whether duplicates are kept
 */
public record SetOperation(Operator operator, boolean all, Query left, Query right, Position position)
        implements Query {

    public enum Operator {
        UNION,
        INTERSECT,
        EXCEPT
    }

    @Override
    public <R extends @Nullable Object> R accept(QueryVisitor<R> visitor) {
        return visitor.visitSetOperation(this);
    }
}
