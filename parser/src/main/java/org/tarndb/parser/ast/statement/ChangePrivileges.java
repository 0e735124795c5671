package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * A GRANT or REVOKE statement.
 *
 * @param privileges empty for ALL
 * @param allInSchema whether {@code names} are the schemas of ALL ... IN SCHEMA
 * @param grantOption whether WITH GRANT OPTION or GRANT OPTION FOR is specified
 */
public record ChangePrivileges(
        boolean revoke,
        List<Identifier> privileges,
        ObjectType type,
        boolean allInSchema,
        List<QualifiedName> names,
        List<Identifier> grantees,
        boolean grantOption,
        DropBehavior behavior,
        Position position)
        implements Statement {
    public ChangePrivileges {
        privileges = List.copyOf(privileges);
        names = List.copyOf(names);
        grantees = List.copyOf(grantees);
    }
}
