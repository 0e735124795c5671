package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code CREATE [TEMPORARY] SEQUENCE [IF NOT EXISTS] name options}. */
public record CreateSequence(
        QualifiedName name, boolean temporary, boolean ifNotExists, List<SequenceOption> options, Position position)
        implements Statement {
    public CreateSequence {
        options = List.copyOf(options);
    }
}
