package org.tarndb.parser;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.plpgsql.Program;
import org.tarndb.parser.ast.statement.ParsedSql;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.build.AstBuilder;
import org.tarndb.parser.build.ProgramBuilder;
import org.tarndb.parser.build.SourceText;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.BoundedTokenStream;
import org.tarndb.parser.grammar.LookaheadPredictor;
import org.tarndb.parser.grammar.NestingLimitedParser;
import org.tarndb.parser.grammar.NestingLimitedParser.NestingException;
import org.tarndb.parser.grammar.PlParser;
import org.tarndb.parser.grammar.PlTokens;
import org.tarndb.parser.grammar.QueryParentheses;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser;

/** A parser that turns SQL text into a syntax tree. Thread-safe. */
public final class SqlParser {

    /**
     * Parses one statement, optionally followed by semicolons.
     *
     * @throws ParseException if the text is not exactly one valid statement
     */
    public Statement parse(String sql) {
        return parse(sql, () -> {}).statement();
    }

    /** Parses one statement, calling {@code poll} regularly. An exception from it stops the parser and propagates. */
    public ParsedSql parse(String sql, Runnable poll) {
        return parse(new SqlTokens(sql), poll);
    }

    /** Parses one statement like {@link #parse(String, Runnable)}, consuming its tokens. */
    public ParsedSql parse(SqlTokens sql, Runnable poll) {
        return parse(sql, TarnParser.RULE_singleStatement, poll, (source, parser) -> {
            TarnParser.SingleStatementContext tree = parser.singleStatement();
            return AstBuilder.statement(source, tree.statement(), parser.markers());
        });
    }

    /**
     * Parses one expression, such as a column default stored in the catalog.
     *
     * @throws ParseException if the text is not exactly one valid expression
     */
    public Expression parseExpression(String sql) {
        return parse(new SqlTokens(sql), TarnParser.RULE_singleExpression, () -> {}, (source, parser) -> {
            TarnParser.SingleExpressionContext tree = parser.singleExpression();
            return AstBuilder.expression(source, tree.expression(), parser.markers());
        });
    }

    /**
     * Parses the body of a PL/pgSQL routine, calling {@code poll} like {@link #parse(String, Runnable)}.
     *
     * @throws ParseException if the code or its embedded SQL is invalid
     */
    public Program parseProgram(String code, Runnable poll) {
        SqlTokens tokens = new SqlTokens(code);
        SourceText source = tokens.source();
        PlParser parser = new PlParser(new BoundedTokenStream(PlTokens.convert(tokens.list()), poll));
        ProgramBuilder builder = new ProgramBuilder(source, sql -> parseEmbedded(sql, poll));
        return run(
                parser,
                () -> builder.program(parser.program()),
                source,
                token -> source.error(token, "syntax error " + SyntaxErrors.describeLocation(token), null));
    }

    private Statement parseEmbedded(String sql, Runnable poll) {
        SqlTokens tokens = new SqlTokens(sql);
        ParsedSql parsed = parse(tokens, poll);
        if (parsed.parameterCount() > 0 && !tokens.contains(TarnLexer.NUMBERED_PARAMETER)) {
            throw new ParseException(new Position(1, 1, 0), "a routine cannot contain the parameter marker ?", null);
        }
        return parsed.statement();
    }

    private interface Production<T> {
        T parse(SourceText source, TarnParser parser);
    }

    private static <T> T parse(SqlTokens sql, int startRule, Runnable poll, Production<T> production) {
        SourceText source = sql.source();
        List<Token> visible = sql.list();
        if (sql.hasParentheses) {
            QueryParentheses.mark(visible);
        }
        TarnParser parser = new TarnParser(new BoundedTokenStream(visible, poll));
        return run(
                parser,
                () -> production.parse(source, parser),
                source,
                token -> new SyntaxErrors(source, visible).explain(startRule, token));
    }

    private static <T> T run(
            NestingLimitedParser parser,
            Supplier<T> production,
            SourceText source,
            Function<Token, ParseException> syntaxError) {
        try {
            return parseTwoStage(parser, production);
        } catch (ParseCancellationException e) {
            RecognitionException cause = (RecognitionException) Objects.requireNonNull(e.getCause());
            throw syntaxError.apply(cause.getOffendingToken());
        } catch (NestingException e) {
            throw ParseException.tooComplex(source.position(e.token()));
        } catch (StackOverflowError e) {
            // The nesting limit assumes a default-sized stack, but this thread's stack is smaller or nearly full.
            throw ParseException.tooComplex(new Position(1, 1, 0));
        }
    }

    /** Uses ANTLR's two-stage strategy: fast SLL prediction first, and full LL prediction only if that fails. */
    private static <T> T parseTwoStage(NestingLimitedParser parser, Supplier<T> production) {
        parser.setInterpreter(new LookaheadPredictor(parser));
        parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
        try {
            return production.get();
        } catch (ParseCancellationException e) {
            parser.rewind();
            parser.getInterpreter().setPredictionMode(PredictionMode.LL);
            return production.get();
        }
    }
}
