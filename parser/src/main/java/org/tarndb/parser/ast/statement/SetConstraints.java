package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code SET CONSTRAINTS {ALL | names} {DEFERRED | IMMEDIATE}}.
 *
 * @param names empty for ALL
 */
public record SetConstraints(List<QualifiedName> names, boolean deferred, Position position) implements Statement {
    public SetConstraints {
        names = List.copyOf(names);
    }
}
