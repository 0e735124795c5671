package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code DROP {USER | ROLE} [IF EXISTS] name, ...}. */
public record DropUser(List<Identifier> names, boolean ifExists, Position position) implements Statement {
    public DropUser {
        names = List.copyOf(names);
    }
}
