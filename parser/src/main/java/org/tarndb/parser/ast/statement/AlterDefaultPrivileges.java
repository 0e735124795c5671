package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;

/**
 * An ALTER DEFAULT PRIVILEGES statement.
 *
 * @param roles the creators of the objects, or empty for the current user
 * @param change the GRANT or REVOKE clause, whose names are the schemas of IN SCHEMA
 */
public record AlterDefaultPrivileges(List<Identifier> roles, ChangePrivileges change, Position position)
        implements Statement {
    public AlterDefaultPrivileges {
        roles = List.copyOf(roles);
    }
}
