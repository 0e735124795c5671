package org.tarndb.flyway;

import java.io.IOException;
import java.util.List;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.resource.Resource;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.jdbc.JdbcUtils;
import org.flywaydb.core.internal.jdbc.Results;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.PositionTracker;
import org.flywaydb.core.internal.parser.Recorder;
import org.flywaydb.core.internal.parser.Token;
import org.flywaydb.core.internal.parser.TokenType;
import org.flywaydb.core.internal.sqlscript.ParsedSqlStatement;
import org.flywaydb.core.internal.sqlscript.SqlScriptExecutor;
import org.flywaydb.core.internal.sqlscript.SqlStatement;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.OnlineStatements;

/** A parser that splits a migration into statements and recognizes the ones that cannot run in a transaction. */
final class MigrationParser extends Parser {
    private static final int LOOKAHEAD = 3;

    MigrationParser(Configuration configuration, ParsingContext context) {
        super(configuration, context, LOOKAHEAD);
    }

    @Override
    protected boolean isAlternativeStringLiteral(String next) {
        return next.startsWith("$") || next.startsWith("e'");
    }

    @Override
    protected Token handleAlternativeStringLiteral(
            PeekingReader reader, ParserContext context, int offset, int line, int column) throws IOException {
        if (reader.read() == '$') {
            String quote = "$" + reader.readUntilIncluding('$');
            reader.swallowUntilExcluding(quote);
            reader.swallow(quote.length());
        } else {
            reader.swallow();
            reader.swallowUntilIncludingWithEscape('\'', true, '\\');
        }
        return new Token(TokenType.STRING, offset, line, column, null, null, context.getParensDepth());
    }

    /** Keeps the statements of a {@code BEGIN ATOMIC} body together. Inside it, only CASE also has an END. */
    @Override
    protected void adjustBlockDepth(ParserContext context, List<Token> tokens, Token keyword, PeekingReader reader) {
        String word = keyword.getText();
        boolean inBody = context.getBlockDepth() > 0;
        if (inBody
                ? "CASE".equalsIgnoreCase(word)
                : "ATOMIC".equalsIgnoreCase(word) && lastTokenIs(tokens, keyword.getParensDepth(), "BEGIN")) {
            context.increaseBlockDepth(word);
        } else if (inBody && "END".equalsIgnoreCase(word)) {
            context.decreaseBlockDepth();
        }
    }

    @Override
    protected @Nullable SqlStatement getNextStatement(
            Resource resource,
            PeekingReader reader,
            Recorder recorder,
            PositionTracker tracker,
            ParserContext context) {
        ParsedSqlStatement next =
                (ParsedSqlStatement) super.getNextStatement(resource, reader, recorder, tracker, context);
        if (next == null || !OnlineStatements.excludesTransaction(next.getSql())) {
            return next;
        }
        return new ParsedSqlStatement(
                next.getPos(), next.getLine(), next.getCol(), next.getSql(), context.getDelimiter(), false, false) {
            @Override
            public Results execute(JdbcTemplate template, SqlScriptExecutor executor, Configuration configuration) {
                Results results = super.execute(template, executor, configuration);
                // A shutdown has ended the wait. As after a crash, the history must not record a failure.
                if (results.getException() != null && Thread.currentThread().isInterrupted()) {
                    JdbcUtils.closeConnection(template.getConnection());
                }
                return results;
            }
        };
    }
}
