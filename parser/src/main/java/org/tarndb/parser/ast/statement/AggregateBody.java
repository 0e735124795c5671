package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;

/**
 * The options of {@code CREATE AGGREGATE}. They are represented by the query
 * {@code SELECT finalfunc(sfunc(CAST(initcond AS stype), CAST(NULL AS argument), ...))}, so that they are stored and
 * follow renames like the body of a function.
 */
public record AggregateBody(FunctionCall step, @Nullable FunctionCall finish) {
    public static AggregateBody of(Statement query) {
        SelectItem item = ((Select) query).items().get(0);
        FunctionCall outer = (FunctionCall) ((SelectItem.SelectExpression) item).expression();
        return outer.arguments().get(0) instanceof FunctionCall step
                ? new AggregateBody(step, outer)
                : new AggregateBody(outer, null);
    }

    public Cast initial() {
        return (Cast) step.arguments().get(0);
    }

    /** Returns the text of INITCOND, or null. */
    public @Nullable String initialText() {
        return initial().operand() instanceof Literal.StringLiteral text ? text.value() : null;
    }
}
