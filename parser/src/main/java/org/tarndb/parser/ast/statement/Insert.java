package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/**
 * An INSERT statement.
 *
 * @param columns the target columns, or an empty list if omitted
 * @param source the rows to insert, or null for DEFAULT VALUES
 */
public record Insert(
        QualifiedName table,
        @Nullable TableAlias alias,
        List<ColumnTarget> columns,
        Overriding overriding,
        @Nullable Query source,
        @Nullable ConflictClause onConflict,
        List<SelectItem> returning,
        Position position)
        implements DmlStatement {
    public Insert {
        columns = List.copyOf(columns);
        returning = List.copyOf(returning);
    }

    /**
     * {@code ON CONFLICT [(keys) [WHERE predicate] | ON CONSTRAINT name] DO {NOTHING | UPDATE SET ... [WHERE ...]}}.
     *
     * @param updates empty for DO NOTHING
     */
    public record ConflictClause(
            List<Expression> keys,
            @Nullable Expression predicate,
            @Nullable Identifier constraint,
            List<Assignment> updates,
            @Nullable Expression where,
            Position position)
            implements Node {
        public ConflictClause {
            keys = List.copyOf(keys);
            updates = List.copyOf(updates);
        }
    }

    /** {@code OVERRIDING {SYSTEM | USER} VALUE} of an INSERT. */
    public enum Overriding {
        UNSPECIFIED,
        SYSTEM,
        USER
    }
}
