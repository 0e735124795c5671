package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.type.TypeName;

/** A statement that manages the prepared statements, cursors or other private state of a session. */
public sealed interface SessionStatement extends Statement {
    /** {@code PREPARE name [(types)] AS statement}. */
    record Prepare(Identifier name, List<TypeName> types, Statement statement, Position position)
            implements SessionStatement {}

    /** {@code EXECUTE name [(arguments)]}. */
    record Execute(Identifier name, List<Expression> arguments, Position position) implements SessionStatement {}

    /**
     * {@code CREATE TABLE ... AS EXECUTE name [(arguments)] [WITH [NO] DATA]}.
     *
     * @param createClause the text before EXECUTE
     */
    record CreateTableAsExecute(String createClause, Execute source, boolean withData, Position position)
            implements SessionStatement {}

    /** {@code DEALLOCATE name}. A null name stands for ALL. */
    record Deallocate(@Nullable Identifier name, Position position) implements SessionStatement {}

    /** {@code DECLARE name [NO SCROLL] CURSOR [WITH HOLD] FOR query}. */
    record Declare(Identifier name, boolean noScroll, boolean hold, Query query, Position position)
            implements SessionStatement {}

    /** {@code FETCH count FROM name}, or MOVE. The count of ALL is {@link Long#MAX_VALUE}. */
    record Fetch(Identifier name, long count, boolean move, Position position) implements SessionStatement {}

    /** {@code CLOSE name}. A null name stands for ALL. */
    record Close(@Nullable Identifier name, Position position) implements SessionStatement {}

    /** {@code NOTIFY channel [, 'payload']}. */
    record Notify(Identifier channel, String payload, Position position) implements SessionStatement {}

    /** {@code LISTEN channel}. */
    record Listen(Identifier channel, Position position) implements SessionStatement {}

    /** {@code UNLISTEN channel}. A null channel stands for {@code *}. */
    record Unlisten(@Nullable Identifier channel, Position position) implements SessionStatement {}

    /** {@code DISCARD target}. */
    record Discard(Target target, Position position) implements SessionStatement {
        /** The state to discard. */
        public enum Target {
            ALL,
            PLANS,
            SEQUENCES,
            TEMP
        }
    }
}
