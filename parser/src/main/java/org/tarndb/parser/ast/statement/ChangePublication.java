package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/**
 * PostgreSQL's form of CREATE, ALTER or DROP PUBLICATION.
 *
 * @param names the publications; only DROP has several
 * @param target the new name or owner
 */
public record ChangePublication(
        Action action,
        List<Identifier> names,
        boolean ifExists,
        boolean allTables,
        List<Item> items,
        List<Option> options,
        @Nullable Identifier target,
        Position position)
        implements Statement {
    public enum Action {
        CREATE,
        ADD,
        SET,
        REMOVE,
        SET_OPTIONS,
        RENAME,
        OWNER,
        DROP
    }

    /**
     * A table or schema.
     *
     * @param name null for CURRENT_SCHEMA
     */
    public record Item(
            boolean isSchema,
            @Nullable QualifiedName name,
            List<Identifier> columns,
            @Nullable Expression filter,
            Position position)
            implements Node {}

    public ChangePublication {
        names = List.copyOf(names);
        items = List.copyOf(items);
        options = List.copyOf(options);
    }

    /** Returns the command tag. */
    public String tag() {
        return (action == Action.CREATE || action == Action.DROP ? action : "ALTER") + " PUBLICATION";
    }
}
