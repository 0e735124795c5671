package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code DROP type [IF EXISTS] name, ... [CASCADE | RESTRICT]}. */
public record Drop(
        ObjectType type, List<QualifiedName> names, boolean ifExists, DropBehavior behavior, Position position)
        implements Statement {
    public Drop {
        names = List.copyOf(names);
    }
}
