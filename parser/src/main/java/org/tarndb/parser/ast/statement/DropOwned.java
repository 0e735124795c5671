package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code DROP OWNED BY user, ... [CASCADE | RESTRICT]}. */
public record DropOwned(List<Identifier> users, DropBehavior behavior, Position position) implements Statement {
    public DropOwned {
        users = List.copyOf(users);
    }
}
