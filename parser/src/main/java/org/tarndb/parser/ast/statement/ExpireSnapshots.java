package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;

/** {@code EXPIRE SNAPSHOTS FROM 'uri' RETAIN ...}, which deletes published versions outside the retention policy. */
public record ExpireSnapshots(String location, Retention retain, List<Option> options, Position position)
        implements Statement {
    public ExpireSnapshots {
        options = List.copyOf(options);
    }
}
