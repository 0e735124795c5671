package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * A GRANT or REVOKE statement.
 *
 * @param privileges the privileges on whole objects. Both lists are empty for ALL.
 * @param allInSchema whether {@code names} are the schemas of ALL ... IN SCHEMA
 * @param grantOption whether WITH GRANT OPTION or GRANT OPTION FOR is specified
 */
public record ChangePrivileges(
        boolean revoke,
        List<Identifier> privileges,
        List<OnColumns> onColumns,
        ObjectType type,
        boolean allInSchema,
        List<QualifiedName> names,
        List<Identifier> grantees,
        boolean grantOption,
        DropBehavior behavior,
        Position position)
        implements Statement {
    /** A privilege with a column list. The privilege is null for ALL. */
    public record OnColumns(@Nullable Identifier privilege, List<Identifier> columns, Position position)
            implements Node {}

    public ChangePrivileges {
        privileges = List.copyOf(privileges);
        onColumns = List.copyOf(onColumns);
        names = List.copyOf(names);
        grantees = List.copyOf(grantees);
    }
}
