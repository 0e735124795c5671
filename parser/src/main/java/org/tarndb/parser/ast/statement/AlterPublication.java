package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/**
 * {@code ALTER PUBLICATION name {PAUSE | RESUME | SET (...)}}.
 *
 * @param options empty unless the action is SET
 */
public record AlterPublication(Identifier name, Action action, List<Option> options, Position position)
        implements Statement {
    public enum Action {
        PAUSE,
        RESUME,
        SET
    }

    public AlterPublication {
        options = List.copyOf(options);
    }
}
