package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;

/**
 * {@code CREATE [OR REPLACE] {FUNCTION | PROCEDURE}}.
 *
 * @param parameters the parameters, followed by the columns of RETURNS TABLE
 * @param result the type after RETURNS, or null
 * @param body the body in the syntax of the SQL standard, or null
 */
public record CreateRoutine(
        ObjectType type,
        QualifiedName name,
        boolean orReplace,
        List<RoutineParameter> parameters,
        @Nullable RoutineParameter result,
        boolean returnsSet,
        List<RoutineOption> options,
        @Nullable Body body,
        Position position)
        implements Statement {

    /** The statements of BEGIN ATOMIC, or a single RETURN. Each RETURN is represented by a SELECT. */
    public record Body(boolean atomic, List<Statement> statements, Position position) implements Node {
        private static final Identifier RETURNED = new Identifier("*RETURN*", true, Position.NONE);

        /** Returns the query for a RETURN in BEGIN ATOMIC, whose label identifies it in stored SQL. */
        public static Select returning(Expression value) {
            List<SelectItem> items = List.of(new SelectItem.SelectExpression(value, RETURNED, value.position()));
            return new Select(false, List.of(), items, List.of(), null, null, null, List.of(), null, value.position());
        }

        public static boolean isReturn(Select select) {
            return select.items().size() == 1
                    && select.items().get(0) instanceof SelectItem.SelectExpression item
                    && item.alias() != null
                    && item.alias().text().equals(RETURNED.text())
                    && select.from().isEmpty()
                    && select.where() == null
                    && select.groupBy() == null
                    && select.having() == null;
        }
    }
}
