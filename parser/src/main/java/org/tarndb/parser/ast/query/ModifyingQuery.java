package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;

/** A data-modifying statement in a top-level WITH clause. Its rows are those of its RETURNING clause. */
public record ModifyingQuery(QueryExpression.@Nullable With with, DmlStatement statement, Position position)
        implements Query {
    /** Returns the statement with its own WITH clause. */
    public Statement toStatement() {
        return with == null ? statement : new WithStatement(with, statement, position);
    }

    @Override
    public <R extends @Nullable Object> R accept(QueryVisitor<R> visitor) {
        return visitor.visitModifyingQuery(this);
    }
}
