package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/**
 * {@code CREATE [OR REPLACE] [CONSTRAINT] TRIGGER}.
 *
 * @param columns the columns of UPDATE OF
 * @param referenced the table in a constraint trigger's FROM clause
 */
public record CreateTrigger(
        Identifier name,
        boolean replace,
        boolean constraint,
        Timing timing,
        List<Event> events,
        List<Identifier> columns,
        QualifiedName table,
        @Nullable QualifiedName referenced,
        TableConstraint.Deferrability deferrability,
        List<TransitionTable> transitionTables,
        boolean forEachRow,
        @Nullable Expression condition,
        QualifiedName function,
        List<String> arguments,
        Position position)
        implements Statement {
    public enum Timing {
        BEFORE,
        AFTER,
        INSTEAD_OF
    }

    public enum Event {
        INSERT,
        DELETE,
        UPDATE,
        TRUNCATE
    }

    /** {@code {OLD | NEW} TABLE name}. */
    public record TransitionTable(boolean old, Identifier name) {}

    public CreateTrigger {
        events = List.copyOf(events);
        columns = List.copyOf(columns);
        transitionTables = List.copyOf(transitionTables);
        arguments = List.copyOf(arguments);
    }
}
