package org.tarndb.parser.ast.query;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.type.TypeName;

/**
 * A function call in FROM.
 *
 * @param name the function, or an empty name for an {@linkplain #expression expression}
 * @param rowsFrom the calls in {@code ROWS FROM}, or empty. This item then has the name of the first, and no arguments.
 * @param columnTypes the types of the alias's columns if they form a column definition list, otherwise empty
 */
public record TableFunction(
        boolean lateral,
        QualifiedName name,
        List<Expression> arguments,
        List<TableFunction> rowsFrom,
        boolean withOrdinality,
        @Nullable TableAlias alias,
        List<TypeName> columnTypes,
        Position position)
        implements TableReference {
    public TableFunction {
        arguments = List.copyOf(arguments);
        rowsFrom = List.copyOf(rowsFrom);
        columnTypes = List.copyOf(columnTypes);
    }

    /** Returns the calls, whose results appear side by side. */
    public List<TableFunction> items() {
        return rowsFrom.isEmpty() ? List.of(this) : rowsFrom;
    }

    public FunctionCall call() {
        return FunctionCall.of(name, arguments);
    }

    /** Returns the {@link #expression}, or else the call. */
    public Expression value() {
        return Objects.requireNonNullElseGet(expression(), this::call);
    }

    /** Returns the expression if this item is one with a special syntax, such as CAST, or else null. */
    public @Nullable Expression expression() {
        return name.last().text().isEmpty() ? arguments.get(0) : null;
    }

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitTableFunction(this);
    }
}
