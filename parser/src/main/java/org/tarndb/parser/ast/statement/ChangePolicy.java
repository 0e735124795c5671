package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/**
 * {@code CREATE POLICY}, {@code ALTER POLICY} or {@code DROP POLICY}. Omitted clauses are null or empty.
 *
 * @param command the keyword after FOR in upper case, or ALL
 */
public record ChangePolicy(
        Action action,
        Identifier name,
        QualifiedName table,
        boolean ifExists,
        boolean restrictive,
        String command,
        List<Identifier> roles,
        @Nullable Expression using,
        @Nullable Expression check,
        @Nullable Identifier newName,
        Position position)
        implements Statement {
    /** The first keyword of the statement. */
    public enum Action {
        CREATE,
        ALTER,
        DROP
    }

    public ChangePolicy {
        roles = List.copyOf(roles);
    }
}
