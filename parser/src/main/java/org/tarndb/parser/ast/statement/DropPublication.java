package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/**
 * {@code DROP PUBLICATION [IF EXISTS] name [FORCE]}.
 *
 * @param force whether to drop the publication even if its manifest store is unreachable
 */
public record DropPublication(Identifier name, boolean ifExists, boolean force, Position position)
        implements Statement {

    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitDropPublication(this);
    }
}
