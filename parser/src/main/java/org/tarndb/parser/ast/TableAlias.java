package org.tarndb.parser.ast;

import java.util.List;

/** A table alias with optional column aliases: {@code AS name [(columns)]}. */
public record TableAlias(Identifier name, List<Identifier> columns, Position position) implements Node {
    public TableAlias {
        columns = List.copyOf(columns);
    }
}
