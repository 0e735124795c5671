package org.tarndb.planner.command.ddl;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.constraint.RowExpressionService;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A rewriter that writes out the conversions that a stored expression derives from a column's type, so that they
 * survive a change of that type. The default {@code 'f'} of a BOOLEAN column thus becomes {@code 'false'} as TEXT.
 */
final class ExplicitCasts implements SqlRewriter {
    private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%");

    private final Coercer coercer;
    private final ColumnDef column;
    /** The operands that need no further cast. */
    private final Set<Expression> done = Collections.newSetFromMap(new IdentityHashMap<>());

    private ExplicitCasts(Coercer coercer, ColumnDef column) {
        this.coercer = coercer;
        this.column = column;
    }

    /** Prepares the default, check constraints and indexes of a column for a change to another type. */
    static void add(DdlContext ddl, TableDef table, ColumnDef column, SqlType newType) {
        if (column.type().unconstrained().equals(newType.unconstrained())) {
            return;
        }
        boolean sameOperands = operandType(column.type()).equals(operandType(newType));
        StoredExpressions.rewriteBound(ddl, table, ddl.catalog(), (coercer, expression, target) -> {
            boolean affected = target < 0
                    ? !sameOperands
                            && RowExpressionService.columnNames(expression).contains(column.name())
                    : target == table.ordinalOf(column.name()) && expression instanceof Literal;
            return affected ? new ExplicitCasts(coercer, column) : new SqlRewriter() {};
        });
    }

    /**
     * Returns whether a stored expression certainly keeps its results if a column is widened. Comparisons and arithmetic
     * do not depend on the size of an integer unless they overflow, which stored rows do not. Shifts, casts and
     * functions may.
     */
    static boolean keepsResult(String sql, ColumnDef column, SqlType newType) {
        Expression root = new SqlParser().parseExpression(sql);
        if (!RowExpressionService.columnNames(root).contains(column.name())) {
            return true;
        }
        boolean integer = column.type().kind().isInteger();
        boolean sameOperands = operandType(column.type()).equals(operandType(newType))
                && Collation.of(column.type()) == Collation.of(newType);
        boolean[] keeps = {integer || sameOperands};
        SqlPrinter.rewrite(root, new SqlRewriter() {
            @Override
            public Expression expression(Expression node) {
                boolean sensitive = integer
                        ? !ignoresIntegerSize(node)
                        : node instanceof FunctionCall call
                                && call.name().last().text().startsWith("pg_");
                if (sensitive && RowExpressionService.columnNames(node).contains(column.name())) {
                    keeps[0] = false;
                }
                return node;
            }
        });
        return keeps[0];
    }

    private static boolean ignoresIntegerSize(Expression node) {
        return node instanceof ColumnReference
                || node instanceof Comparison
                || node instanceof ArrayComparison
                || node instanceof Between
                || node instanceof InList
                || node instanceof IsNull
                || node instanceof IsDistinctFrom
                || node instanceof LogicalExpression
                || node instanceof Not
                || node instanceof UnaryExpression
                || (node instanceof BinaryExpression binary && ARITHMETIC.contains(binary.operator()));
    }

    /** Returns the type as which operators see a value. */
    private static SqlType operandType(SqlType type) {
        return type.kind() == TypeKind.VARCHAR ? SqlType.TEXT : type.unconstrained();
    }

    @Override
    public Expression expression(Expression expression) {
        if (expression instanceof Cast cast) {
            done.add(cast.operand());
        } else if (expression instanceof IsNull test) {
            done.add(test.operand());
        }
        SqlType type = implicitType(expression);
        if (type == null || !done.add(expression)) {
            return expression;
        }
        return cast(expression, type);
    }

    static Cast cast(Expression expression, SqlType type) {
        Cast template = (Cast) new SqlParser().parseExpression("CAST(NULL AS " + DdlGenerator.type(type) + ")");
        return new Cast(expression, template.type(), expression.position());
    }

    /** Returns the type to which an operand is converted because of the column's type, or null. */
    private @Nullable SqlType implicitType(Expression operand) {
        if (operand instanceof ColumnReference reference) {
            return column.type().kind() == TypeKind.VARCHAR
                            && reference.name().last().text().equals(column.name())
                    ? SqlType.TEXT
                    : null;
        }
        SqlType type = operand instanceof Literal.StringLiteral literal ? coercer.typeOf(literal.value()) : null;
        return type != null
                        && operandType(type.baseType())
                                .equals(operandType(column.type().baseType()))
                ? type.unconstrained()
                : null;
    }
}
