package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.type.TypeName;

/** A statement that manages the prepared statements, cursors or other private state of a session. */
public record SessionStatement(Action action, Position position) implements Statement {
    @Override
    public <R extends @Nullable Object> R accept(StatementVisitor<R> visitor) {
        return visitor.visitSessionStatement(this);
    }

    /** The form of the statement. */
    public sealed interface Action {}

    /** {@code PREPARE name [(types)] AS statement}. */
    public record Prepare(Identifier name, List<TypeName> types, Statement statement) implements Action {}

    /** {@code EXECUTE name [(arguments)]}. */
    public record Execute(Identifier name, List<Expression> arguments) implements Action {}

    /** {@code DEALLOCATE name}. A null name stands for ALL. */
    public record Deallocate(@Nullable Identifier name) implements Action {}

    /** {@code DECLARE name CURSOR [WITH HOLD] FOR query}. */
    public record Declare(Identifier name, boolean hold, Query query) implements Action {}

    /** {@code FETCH count FROM name}, or MOVE. The count of ALL is {@link Long#MAX_VALUE}. */
    public record Fetch(Identifier name, long count, boolean move) implements Action {}

    /** {@code CLOSE name}. A null name stands for ALL. */
    public record Close(@Nullable Identifier name) implements Action {}

    /** {@code UNLISTEN}, which connection pools send. It has no effect, because there is no LISTEN. */
    public record Unlisten() implements Action {}

    /** The forms of {@code DISCARD}. */
    public enum Discard implements Action {
        ALL,
        PLANS,
        SEQUENCES,
        TEMP
    }
}
