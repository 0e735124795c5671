package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/** A function call in FROM, such as {@code snapshot(...)}. */
public record TableFunction(
        boolean lateral,
        QualifiedName name,
        List<Expression> arguments,
        boolean withOrdinality,
        @Nullable TableAlias alias,
        Position position)
        implements TableReference {
    public TableFunction {
        arguments = List.copyOf(arguments);
    }

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitTableFunction(this);
    }
}
