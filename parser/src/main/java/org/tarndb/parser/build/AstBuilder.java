package org.tarndb.parser.build;

import org.tarndb.parser.ast.Expression;
import org.tarndb.parser.ast.Statement;
import org.tarndb.parser.grammar.TarnParser;

/**
 * Converter from an ANTLR parse tree to a syntax tree. An instance holds the builders for one text, which call each
 * other through it.
 */
public final class AstBuilder {

    private AstBuilder() {}

    /**
     * Builds a statement.
     *
     * @throws org.tarndb.parser.error.ParseException for errors that the grammar does not detect, such as an unknown
     *     type
     */
    public static Statement statement(Source source, TarnParser.StatementContext context) {
        return new StatementBuilder(new Builders(source)).build(context);
    }

    /** Builds an expression. Reports errors like {@link #statement}. */
    public static Expression expression(Source source, TarnParser.ExpressionContext context) {
        return new Builders(source).expressions.expression(context);
    }
}
