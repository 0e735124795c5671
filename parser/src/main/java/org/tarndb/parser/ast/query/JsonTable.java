package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.JsonExpression.Handling;
import org.tarndb.parser.ast.expression.JsonExpression.Input;
import org.tarndb.parser.ast.expression.JsonExpression.Output;
import org.tarndb.parser.ast.expression.JsonExpression.Variable;

/**
 * A call of JSON_TABLE in FROM.
 *
 * @param failsOnError whether the call ends with ERROR ON ERROR
 */
public record JsonTable(
        Input document,
        Rows rows,
        List<Variable> passing,
        boolean failsOnError,
        @Nullable TableAlias alias,
        Position position)
        implements TableReference {
    public JsonTable {
        passing = List.copyOf(passing);
    }

    /** An entry of a COLUMNS clause. */
    public sealed interface Column {}

    /** The root path or a NESTED PATH, which yields a row for each item. */
    public record Rows(String path, @Nullable Identifier name, List<Column> columns) implements Column {
        public Rows {
            columns = List.copyOf(columns);
        }
    }

    public record Ordinality(Identifier name) implements Column {}

    /** A column that has the result of a path, or with {@code exists} whether the path has any. */
    public record Value(
            Identifier name,
            Output type,
            boolean exists,
            @Nullable String path,
            Handling handling) implements Column {}

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitJsonTable(this);
    }
}
