package org.tarndb.parser;

import java.util.List;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.build.AstBuilder;
import org.tarndb.parser.build.SourceText;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.NestingLimitedParser.NestingException;
import org.tarndb.parser.grammar.QueryParentheses;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.Tokenizer;

/** A parser that turns SQL text into a syntax tree. Thread-safe. */
public final class SqlParser {

    private static final String TOO_DEEP = "statement is nested too deeply";
    private static final String TOO_DEEP_HINT = "Split the statement, or move subqueries into a WITH clause.";

    /**
     * Parses one statement, optionally followed by semicolons.
     *
     * @throws ParseException if the text is not exactly one valid statement
     */
    public Statement parse(String sql) {
        return parse(sql, TarnParser.RULE_singleStatement, (source, parser) -> {
            TarnParser.SingleStatementContext tree = parser.singleStatement();
            return AstBuilder.statement(source, tree.statement());
        });
    }

    /**
     * Parses one expression, such as a column default stored in the catalog.
     *
     * @throws ParseException if the text is not exactly one valid expression
     */
    public Expression parseExpression(String sql) {
        return parse(sql, TarnParser.RULE_singleExpression, (source, parser) -> {
            TarnParser.SingleExpressionContext tree = parser.singleExpression();
            return AstBuilder.expression(source, tree.expression());
        });
    }

    private interface Production<T> {
        T parse(SourceText source, TarnParser parser);
    }

    private static <T> T parse(String sql, int startRule, Production<T> production) {
        CommonTokenStream tokens = Tokenizer.tokens(sql);
        SourceText source = new SourceText(sql, tokens.getTokens());
        List<Token> visible = tokens.getTokens().stream()
                .filter(token -> token.getChannel() == Token.DEFAULT_CHANNEL)
                .toList();
        SyntaxErrors errors = new SyntaxErrors(source, visible);
        errors.checkTokens();
        QueryParentheses.mark(visible);
        try {
            return parseTwoStage(tokens, source, production);
        } catch (ParseCancellationException e) {
            throw errors.explain(startRule);
        } catch (NestingException e) {
            throw source.error(e.token(), TOO_DEEP, TOO_DEEP_HINT);
        } catch (StackOverflowError e) {
            // The nesting limit assumes a default-sized stack, but this thread's stack is smaller or nearly full.
            throw new ParseException(new Position(1, 1, 0), TOO_DEEP, TOO_DEEP_HINT);
        }
    }

    /** Uses ANTLR's two-stage strategy: fast SLL prediction first, and full LL prediction only if that fails. */
    private static <T> T parseTwoStage(CommonTokenStream tokens, SourceText source, Production<T> production) {
        TarnParser parser = new TarnParser(tokens);
        parser.removeErrorListeners();
        parser.setErrorHandler(new BailErrorStrategy());
        parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
        try {
            return production.parse(source, parser);
        } catch (ParseCancellationException e) {
            parser.reset();
            parser.getInterpreter().setPredictionMode(PredictionMode.LL);
            return production.parse(source, parser);
        }
    }
}
