package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code TRUNCATE [TABLE] t, ... [RESTART IDENTITY] [CASCADE]}. {@code only} lists the tables that follow ONLY. */
public record Truncate(
        List<QualifiedName> tables,
        List<QualifiedName> only,
        boolean restartIdentity,
        DropBehavior behavior,
        Position position)
        implements Statement {
    public Truncate {
        tables = List.copyOf(tables);
    }
}
