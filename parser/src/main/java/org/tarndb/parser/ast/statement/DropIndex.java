package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code DROP INDEX [IF EXISTS] name [CASCADE | RESTRICT]}. */
public record DropIndex(QualifiedName name, boolean ifExists, DropBehavior behavior, Position position)
        implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitDropIndex(this);
    }
}
