package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** An ALTER TABLE or ALTER VIEW statement other than a {@link Rename}. */
public record AlterTable(
        ObjectType type,
        QualifiedName table,
        boolean only,
        boolean ifExists,
        List<AlterTableAction> actions,
        @Nullable OnlineClause online,
        Position position)
        implements Statement {
    public AlterTable {
        actions = List.copyOf(actions);
    }
}
