package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.type.TypeName;

/**
 * A function call in FROM.
 *
 * @param name the function, or an empty name for an {@linkplain #expression expression}
 * @param columnTypes the types of the alias's columns if they form a column definition list, otherwise empty
 */
public record TableFunction(
        boolean lateral,
        QualifiedName name,
        List<Expression> arguments,
        boolean withOrdinality,
        @Nullable TableAlias alias,
        List<TypeName> columnTypes,
        Position position)
        implements TableReference {
    public TableFunction {
        arguments = List.copyOf(arguments);
        columnTypes = List.copyOf(columnTypes);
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
