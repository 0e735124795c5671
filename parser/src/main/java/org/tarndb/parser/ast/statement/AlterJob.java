package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER JOB name {PAUSE | RESUME | CANCEL | WAIT | SET (option = value, ...)}}. */
public record AlterJob(QualifiedName name, Action action, List<Option> options, Position position)
        implements Statement {

    public enum Action {
        PAUSE,
        RESUME,
        CANCEL,
        WAIT,
        SET
    }

    public AlterJob {
        options = List.copyOf(options);
    }
}
