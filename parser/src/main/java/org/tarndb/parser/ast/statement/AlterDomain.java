package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/**
 * An ALTER DOMAIN statement that changes the default or a constraint.
 *
 * @param constraints the constraint names in the statement: none, one, or the old and the new name
 * @param expression the default or the condition, or null
 */
public record AlterDomain(
        QualifiedName name,
        Action action,
        List<Identifier> constraints,
        @Nullable Expression expression,
        Position position)
        implements Statement {
    /** The forms of the statement. */
    public enum Action {
        /** SET DEFAULT, or DROP DEFAULT if there is no expression. */
        SET_DEFAULT,
        ADD_NOT_NULL,
        DROP_NOT_NULL,
        ADD_CHECK,
        ADD_CHECK_NOT_VALID,
        DROP_CONSTRAINT,
        DROP_CONSTRAINT_IF_EXISTS,
        RENAME_CONSTRAINT,
        VALIDATE_CONSTRAINT
    }

    public AlterDomain {
        constraints = List.copyOf(constraints);
    }
}
