package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/** {@code DROP TAG [IF EXISTS] name ON 'uri'}. */
public record DropTag(Identifier name, boolean ifExists, String location, List<Option> options, Position position)
        implements Statement {
    public DropTag {
        options = List.copyOf(options);
    }
}
