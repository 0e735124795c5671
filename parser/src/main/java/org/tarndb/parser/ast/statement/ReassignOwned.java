package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code REASSIGN OWNED BY user, ... TO owner}. */
public record ReassignOwned(List<Identifier> users, Identifier owner, Position position) implements Statement {
    public ReassignOwned {
        users = List.copyOf(users);
    }
}
