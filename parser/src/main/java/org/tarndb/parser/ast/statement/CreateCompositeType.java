package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code CREATE TYPE name AS (attribute type, ...)}. */
public record CreateCompositeType(QualifiedName name, List<ColumnDefinition> attributes, Position position)
        implements Statement {
    public CreateCompositeType {
        attributes = List.copyOf(attributes);
    }
}
