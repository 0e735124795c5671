package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;

/** {@code SHOW SNAPSHOTS FROM 'uri'}, which lists the published versions of a table. */
public record ShowSnapshots(String location, List<Option> options, Position position) implements Statement {
    public ShowSnapshots {
        options = List.copyOf(options);
    }
}
