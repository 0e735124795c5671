package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code CHECK TABLE table}. */
public record CheckTable(QualifiedName table, Position position) implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitCheckTable(this);
    }
}
