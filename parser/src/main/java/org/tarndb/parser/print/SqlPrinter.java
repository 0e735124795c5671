package org.tarndb.parser.print;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.type.TypeName;

/**
 * A printer that converts syntax trees to single-line SQL, for stored expressions, plans and messages. Thread-safe.
 *
 * <p>An identifier is quoted only if {@link Identifier#quoted()} is true. Code that creates identifiers must set that
 * flag for names that need quotes.
 */
public final class SqlPrinter {

    private SqlPrinter() {}

    /** Returns a string literal with the given value. */
    public static String quoteLiteral(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    /** Returns the SQL text of a query or DML statement, without a semicolon. */
    public static String print(Statement statement) {
        return new SqlBuffer().statement(statement).toString();
    }

    /** Returns the SQL text of an expression. */
    public static String print(Expression expression) {
        return new SqlBuffer().expression(expression).toString();
    }

    /**
     * Returns the SQL text of a single-table expression with its columns renamed and their qualifiers removed.
     *
     * @param columns maps each referenced column to the name to print
     */
    public static String print(Expression expression, UnaryOperator<Identifier> columns) {
        return rewrite(expression, new SqlRewriter() {
            @Override
            public QualifiedName column(QualifiedName name) {
                return QualifiedName.of(columns.apply(name.last()));
            }
        });
    }

    /** Returns the SQL text of an expression with some of its nodes replaced. */
    public static String rewrite(Expression expression, SqlRewriter rewriter) {
        return new SqlBuffer(rewriter).expression(expression).toString();
    }

    /** Returns the SQL text of a query or DML statement with some of its nodes replaced. */
    public static String rewrite(Statement statement, SqlRewriter rewriter) {
        return new SqlBuffer(rewriter).statement(statement).toString();
    }

    /** Returns an expression and those in it, also in subqueries. Each precedes its operands, and may be repeated. */
    public static List<Expression> nodes(Expression root) {
        List<Expression> nodes = new ArrayList<>();
        rewrite(root, new SqlRewriter() {
            @Override
            public Expression expression(Expression node) {
                nodes.add(node);
                // The printer does not report the inner links of a chain of operators.
                for (Expression link = node; link instanceof BinaryExpression binary; link = binary.left()) {
                    nodes.add(binary.left());
                }
                return node;
            }
        });
        return nodes;
    }

    /** Returns the SQL text of a type name. */
    public static String print(TypeName type) {
        return new SqlBuffer().type(type).toString();
    }
}
