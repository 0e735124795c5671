package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/**
 * {@code ONLINE [NOWAIT] [WITH (...)]}, which requests a background job that does not block writes.
 *
 * @param nowait whether to return as soon as the job has started
 */
public record OnlineClause(boolean nowait, List<Option> options, Position position) implements Node {
    public OnlineClause {
        options = List.copyOf(options);
    }
}
