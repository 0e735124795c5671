package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code TABLE name}, which is equivalent to {@code SELECT * FROM name}. */
public record ExplicitTable(QualifiedName name, Position position) implements Query {

    @Override
    public <R extends @Nullable Object> R accept(QueryVisitor<R> visitor) {
        return visitor.visitExplicitTable(this);
    }
}
