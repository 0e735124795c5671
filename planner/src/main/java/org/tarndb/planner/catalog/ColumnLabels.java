package org.tarndb.planner.catalog;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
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
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.type.TypeName;

/** PostgreSQL's rules for naming a select item that has no alias. */
public final class ColumnLabels {
    private ColumnLabels() {}

    /** Returns the name of an index's column for an expression, which is also a part of a generated index name. */
    public static String ofIndexKey(Expression key) {
        String label = of(key, Map.of());
        return label.equals("?column?") ? "expr" : label;
    }

    /** Returns the label of an expression. {@code subqueries} holds the column labels of its scalar subqueries. */
    public static String of(Expression node, Map<Expression, String> subqueries) {
        Node origin = origin(node, UnaryOperator.identity());
        return origin instanceof ScalarSubquery query && subqueries.containsKey(query)
                ? subqueries.get(query)
                : text(origin);
    }

    /** Returns the name by which a query refers to a FROM item other than a join. */
    public static String visibleName(TableReference item) {
        return item.alias() == null ? of(item) : item.alias().name().text();
    }

    /** Returns the name that a FROM item other than a join has without an alias. */
    public static String of(TableReference item) {
        return item instanceof NamedTable table
                ? table.name().last().text()
                : item instanceof TableFunction function
                        ? of(function.value(), Map.of())
                        : item instanceof JsonTable ? "json_table" : "unnamed_subquery";
    }

    /**
     * Returns the node from which an expression takes its label, or null. It is the identifier of a column or field, the
     * name of a function or type, or a construct such as CASE.
     *
     * @param equivalents replaces the expression and its operands
     */
    public static @Nullable Node origin(Expression written, UnaryOperator<Expression> equivalents) {
        Expression node = equivalents.apply(written);
        if (node instanceof ColumnReference column) {
            return column.name().last();
        } else if (node instanceof FunctionCall call) {
            return call.name();
        } else if (node instanceof JsonExpression.Constructor constructor) {
            return constructor.call().name();
        } else if (node instanceof FieldSelection selection) {
            return selection.field();
        } else if (node instanceof WholeRow row) {
            return row.table().last();
        } else if (node instanceof Collate collate) {
            return origin(collate.operand(), equivalents);
        } else if (node instanceof Subscript || node instanceof Slice) {
            return origin(Subscript.operandOf(node), equivalents);
        } else if (node instanceof Cast cast) {
            return isBitString(cast) ? null : prefer(origin(cast.operand(), equivalents), cast.type());
        } else if (node instanceof CaseExpression choice) {
            return prefer(choice.otherwise() == null ? null : origin(choice.otherwise(), equivalents), choice);
        }
        return node instanceof ScalarSubquery || keyword(node) != null ? node : null;
    }

    /** Returns the origin of an operand if it outranks that of the enclosing cast or CASE. */
    private static Node prefer(@Nullable Node operand, Node own) {
        return operand == null || operand instanceof TypeName || operand instanceof CaseExpression ? own : operand;
    }

    /** Returns whether a cast stands for a literal such as {@code B'101'}, whose parts all have the same position. */
    private static boolean isBitString(Cast cast) {
        return cast.type().builtinName().equals("bit")
                && cast.type().position().equals(cast.operand().position());
    }

    /** Returns the label that an {@link #origin} other than a subquery supplies. */
    public static String text(@Nullable Node origin) {
        if (origin instanceof Identifier name) {
            return name.text();
        } else if (origin instanceof QualifiedName name) {
            return name.last().text();
        }
        return origin instanceof TypeName type
                ? text(type.name())
                : Objects.requireNonNullElse(keyword(origin), "?column?");
    }

    private static @Nullable String keyword(@Nullable Node node) {
        if (node instanceof JsonExpression.PathQuery query) {
            return query.function().name().toLowerCase(Locale.ROOT);
        } else if (node instanceof SpecialValue value) {
            return value.kind().name().toLowerCase(Locale.ROOT);
        } else if (node instanceof ArrayConstructor || node instanceof ArraySubquery) {
            return "array";
        } else if (node instanceof RowConstructor) {
            return "row";
        }
        return node instanceof Exists ? "exists" : node instanceof CaseExpression ? "case" : null;
    }
}
