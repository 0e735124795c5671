package org.tarndb.planner.analyzer;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ArrayConstructor;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Exists;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.WholeRow;

/** PostgreSQL's rules for naming a select item that has no alias. */
public final class ColumnLabels {
    private ColumnLabels() {}

    /** Returns the label of an expression. {@code subqueries} holds the column labels of its scalar subqueries. */
    public static String of(Expression node, Map<Expression, String> subqueries) {
        String name = name(node, subqueries);
        if (name != null) {
            return name;
        }
        if (node instanceof Subscript subscript) {
            return of(subscript.operand(), subqueries);
        }
        if (node instanceof Slice slice) {
            return of(slice.operand(), subqueries);
        }
        if (node instanceof Collate collate) {
            return of(collate.operand(), subqueries);
        }
        if (node instanceof Cast cast && !isBitString(cast)) {
            return cast.type().name().last().text();
        }
        return node instanceof CaseExpression ? "case" : "?column?";
    }

    /** Returns whether a cast stands for a literal such as {@code B'101'}, whose parts all have the same position. */
    private static boolean isBitString(Cast cast) {
        return cast.type().builtinName().equals("bit")
                && cast.type().position().equals(cast.operand().position());
    }

    /** Returns a name that an enclosing cast or CASE keeps, or null if there is none. */
    private static @Nullable String name(@Nullable Expression node, Map<Expression, String> subqueries) {
        if (node instanceof ColumnReference column) {
            return column.name().last().text();
        }
        if (node instanceof FunctionCall call) {
            return call.name().last().text();
        }
        if (node instanceof JsonExpression.PathQuery query) {
            return query.function().name().toLowerCase(Locale.ROOT);
        }
        if (node instanceof JsonExpression.Constructor constructor) {
            return name(constructor.call(), subqueries);
        }
        if (node instanceof FieldSelection selection && selection.field() != null) {
            return selection.field().text();
        }
        if (node instanceof WholeRow row) {
            return row.table().last().text();
        }
        if (node instanceof SpecialValue value) {
            return value.kind().name().toLowerCase(Locale.ROOT);
        }
        if (node instanceof Collate collate) {
            return name(collate.operand(), subqueries);
        }
        if (node instanceof Cast cast) {
            return name(cast.operand(), subqueries);
        }
        if (node instanceof Subscript subscript) {
            return name(subscript.operand(), subqueries);
        }
        if (node instanceof Slice slice) {
            return name(slice.operand(), subqueries);
        }
        if (node instanceof CaseExpression choice) {
            return name(choice.otherwise(), subqueries);
        }
        if (node instanceof ArrayConstructor || node instanceof ArraySubquery) {
            return "array";
        }
        if (node instanceof RowConstructor) {
            return "row";
        }
        return node instanceof Exists ? "exists" : subqueries.get(node);
    }
}
