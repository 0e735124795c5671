package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** An ALTER TABLE statement with a single action. */
public record AlterTable(QualifiedName table, boolean ifExists, AlterTableAction action, Position position)
        implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitAlterTable(this);
    }
}
