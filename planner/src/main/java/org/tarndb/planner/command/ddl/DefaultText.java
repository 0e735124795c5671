package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.Unsupported.errorAt;

import java.time.ZoneOffset;
import java.util.List;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.StoreAssignment;
import org.tarndb.planner.analyzer.Unsupported;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/** Checks a column's DEFAULT when it is declared, and gives the text that the catalog keeps. */
final class DefaultText {
    private DefaultText() {}

    /**
     * Validates a default expression and returns the SQL text to store in the catalog.
     *
     * @param column the column name for error messages
     * @throws TarnException if the expression is unsupported or cannot be assigned to the column
     */
    static String check(Expression node, SqlType type, String column) {
        ParameterTypes parameters = new ParameterTypes(List.of());
        Expr value = new SimpleBinder(null, parameters).bind(node);
        if (value == null || !parameters.toList().isEmpty()) {
            throw Unsupported.feature("this DEFAULT expression", node);
        }
        if (!StoreAssignment.isAllowed(value, type)) {
            throw errorAt(
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "column \"" + column + "\" is of type " + type + " but default expression is of type "
                            + value.type());
        }
        if (value instanceof Literal literal) {
            Casts.assign(literal.value(), literal.type(), type, column, ZoneOffset.UTC);
        }
        return SqlPrinter.print(node);
    }
}
