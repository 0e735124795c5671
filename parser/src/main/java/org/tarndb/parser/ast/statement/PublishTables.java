package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code PUBLISH TABLE a, b TO 'uri'}, which publishes a consistent snapshot of the tables. */
public record PublishTables(List<QualifiedName> tables, String location, List<Option> options, Position position)
        implements Statement {
    public PublishTables {
        tables = List.copyOf(tables);
        options = List.copyOf(options);
    }
}
