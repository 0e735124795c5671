package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code ALTER {FUNCTION | PROCEDURE | ROUTINE} name option ...}. */
public record AlterRoutine(ObjectType type, QualifiedName name, List<RoutineOption> options, Position position)
        implements Statement {}
