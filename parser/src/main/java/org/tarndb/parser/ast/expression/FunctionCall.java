package org.tarndb.parser.ast.expression;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.SortItem;

/**
 * A call to a scalar, aggregate or window function.
 *
 * <p>Keyword syntax such as EXTRACT, TRIM and AT TIME ZONE becomes an ordinary call, as in PostgreSQL. For example,
 * {@code SUBSTRING(s FROM a FOR n)} becomes {@code substring(s, a, n)}.
 *
 * @param star whether the argument is {@code *}, as in {@code count(*)}
 * @param orderBy the ORDER BY inside an aggregate's parentheses
 * @param withinGroup the keys of {@code WITHIN GROUP (ORDER BY ...)}
 * @param filter the condition of {@code FILTER (WHERE ...)}, or null
 * @param syntax the keyword syntax that the call was written in, with a digit for each argument, or null
 * @param over the window, or null if there is no OVER clause
 */
public record FunctionCall(
        QualifiedName name,
        List<Expression> arguments,
        boolean star,
        boolean distinct,
        List<SortItem> orderBy,
        List<SortItem> withinGroup,
        @Nullable Expression filter,
        NullTreatment nullTreatment,
        @Nullable Window over,
        @Nullable String syntax,
        Position position)
        implements Expression {
    public FunctionCall {
        arguments = List.copyOf(arguments);
        orderBy = List.copyOf(orderBy);
        withinGroup = List.copyOf(withinGroup);
    }

    /** Creates a call without aggregate or window clauses. */
    public static FunctionCall of(Identifier name, List<Expression> arguments) {
        return of(QualifiedName.of(name), arguments);
    }

    public static FunctionCall of(QualifiedName name, List<Expression> arguments) {
        return new FunctionCall(
                name,
                arguments,
                false,
                false,
                List.of(),
                List.of(),
                null,
                NullTreatment.UNSPECIFIED,
                null,
                null,
                name.position());
    }

    public FunctionCall withArguments(List<Expression> values) {
        return new FunctionCall(
                name, values, star, distinct, orderBy, withinGroup, filter, nullTreatment, over, syntax, position);
    }

    public FunctionCall withSyntax(String template) {
        return new FunctionCall(
                name, arguments, star, distinct, orderBy, withinGroup, filter, nullTreatment, over, template, position);
    }

    @Override
    public <R extends @Nullable Object> R accept(ExpressionVisitor<R> visitor) {
        return visitor.visitFunctionCall(this);
    }

    /** {@code RESPECT NULLS} or {@code IGNORE NULLS} of a window function. */
    public enum NullTreatment {
        UNSPECIFIED,
        RESPECT,
        IGNORE
    }
}
