package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * {@code CREATE [OR REPLACE] {FUNCTION | PROCEDURE}}.
 *
 * @param parameters the parameters, followed by the columns of RETURNS TABLE
 * @param result the type after RETURNS, or null
 * @param body the body in the syntax of the SQL standard, or null
 */
public record CreateRoutine(
        ObjectType type,
        QualifiedName name,
        boolean orReplace,
        List<RoutineParameter> parameters,
        @Nullable RoutineParameter result,
        boolean returnsSet,
        List<RoutineOption> options,
        @Nullable Body body,
        Position position)
        implements Statement {

    /** The statements of BEGIN ATOMIC, or a single RETURN. Each RETURN is represented by a SELECT. */
    public record Body(boolean atomic, List<Statement> statements, Position position) implements Node {}
}
