package org.tarndb.planner.catalog;

import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.print.SqlRewriter;

/** PostgreSQL's rules for naming a select item that has no alias. */
public final class ColumnLabels {
    private static final SqlRewriter UNCHANGED = new SqlRewriter() {};

    private final Function<Expression, @Nullable String> subqueries;
    private final UnaryOperator<Expression> equivalents;
    private final SqlRewriter rewriter;

    private ColumnLabels(
            Function<Expression, @Nullable String> subqueries,
            UnaryOperator<Expression> equivalents,
            SqlRewriter rewriter) {
        this.equivalents = equivalents;
        this.subqueries = subqueries;
        this.rewriter = rewriter;
    }

    /** Returns the name of an index's column for an expression, which is also a part of a generated index name. */
    public static String ofIndexKey(Expression key) {
        String label = of(key, Map.of());
        return label.equals("?column?") ? "expr" : label;
    }

    /** Returns the label of an expression. {@code subqueries} holds the column labels of its scalar subqueries. */
    public static String of(Expression node, Map<Expression, String> subqueries) {
        return new ColumnLabels(subqueries::get, UnaryOperator.identity(), UNCHANGED).of(node);
    }

    /** Returns the label that an expression has once it is rewritten, or an empty string if it is that of a subquery. */
    public static String rewritten(Expression node, UnaryOperator<Expression> equivalents, SqlRewriter rewriter) {
        return new ColumnLabels(other -> other instanceof ScalarSubquery ? "" : null, equivalents, rewriter).of(node);
    }

    private String of(Expression node) {
        String name = name(node);
        if (name != null) {
            return name;
        }
        if (node instanceof Subscript subscript) {
            return of(subscript.operand());
        }
        if (node instanceof Slice slice) {
            return of(slice.operand());
        }
        if (node instanceof Collate collate) {
            return of(collate.operand());
        }
        if (node instanceof Cast cast && !isBitString(cast)) {
            return rewriter.type(cast.type()).name().last().text();
        }
        return node instanceof CaseExpression ? "case" : "?column?";
    }

    /** Returns whether a cast stands for a literal such as {@code B'101'}, whose parts all have the same position. */
    private static boolean isBitString(Cast cast) {
        return cast.type().builtinName().equals("bit")
                && cast.type().position().equals(cast.operand().position());
    }

    /** Returns a name that an enclosing cast or CASE keeps, or null if there is none. */
    private @Nullable String name(@Nullable Expression written) {
        Expression node = written == null ? null : equivalents.apply(written);
        if (node instanceof ColumnReference column) {
            return rewriter.identifier(column.name().last()).text();
        }
        if (node instanceof FunctionCall call) {
            return rewriter.function(call.name()).last().text();
        }
        if (node instanceof JsonExpression.PathQuery query) {
            return query.function().name().toLowerCase(Locale.ROOT);
        }
        if (node instanceof JsonExpression.Constructor constructor) {
            return name(constructor.call());
        }
        if (node instanceof FieldSelection selection && selection.field() != null) {
            return rewriter.identifier(selection.field()).text();
        }
        if (node instanceof WholeRow row) {
            return row.table().last().text();
        }
        if (node instanceof SpecialValue value) {
            return value.kind().name().toLowerCase(Locale.ROOT);
        }
        if (node instanceof Collate collate) {
            return name(collate.operand());
        }
        if (node instanceof Cast cast) {
            return name(cast.operand());
        }
        if (node instanceof Subscript subscript) {
            return name(subscript.operand());
        }
        if (node instanceof Slice slice) {
            return name(slice.operand());
        }
        if (node instanceof CaseExpression choice) {
            return name(choice.otherwise());
        }
        if (node instanceof ArrayConstructor || node instanceof ArraySubquery) {
            return "array";
        }
        if (node instanceof RowConstructor) {
            return "row";
        }
        return node instanceof Exists ? "exists" : node == null ? null : subqueries.apply(node);
    }
}
