package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.statement.DmlStatement;

/** A data-modifying statement in a top-level WITH clause. Its rows are those of its RETURNING clause. */
public record ModifyingQuery(DmlStatement statement, Position position) implements Query {
    @Override
    public <R extends @Nullable Object> R accept(QueryVisitor<R> visitor) {
        return visitor.visitModifyingQuery(this);
    }
}
