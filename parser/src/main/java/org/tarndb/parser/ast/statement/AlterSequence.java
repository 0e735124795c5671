package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER SEQUENCE [IF EXISTS] name options}. */
public record AlterSequence(QualifiedName name, boolean ifExists, List<SequenceOption> options, Position position)
        implements Statement {
    public AlterSequence {
        options = List.copyOf(options);
    }
}
