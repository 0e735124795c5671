package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER INDEX name SET (option = value, ...)}, which changes the settings of a running build. */
public record AlterIndexOptions(QualifiedName name, List<Option> options, Position position) implements Statement {
    public AlterIndexOptions {
        options = List.copyOf(options);
    }
}
