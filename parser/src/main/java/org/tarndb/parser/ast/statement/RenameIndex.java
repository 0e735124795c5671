package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER INDEX [IF EXISTS] name RENAME TO newName}. */
public record RenameIndex(QualifiedName name, boolean ifExists, Identifier newName, Position position)
        implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitRenameIndex(this);
    }
}
