package org.tarndb.flyway;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.resource.Resource;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.PositionTracker;
import org.flywaydb.core.internal.parser.Recorder;
import org.flywaydb.core.internal.parser.Token;
import org.flywaydb.core.internal.parser.TokenType;
import org.flywaydb.core.internal.sqlscript.ParsedSqlStatement;
import org.flywaydb.core.internal.sqlscript.SqlStatement;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction.AddConstraint;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.error.ParseException;

/** A parser that splits a migration into statements and recognizes the ones that cannot run in a transaction. */
final class MigrationParser extends Parser {
    private static final int LOOKAHEAD = 3;
    private static final Pattern DROP_CONCURRENTLY = Pattern.compile("drop\\s+index\\s+concurrently\\b");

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

    @Override
    protected @Nullable SqlStatement getNextStatement(
            Resource resource,
            PeekingReader reader,
            Recorder recorder,
            PositionTracker tracker,
            ParserContext context) {
        ParsedSqlStatement next =
                (ParsedSqlStatement) super.getNextStatement(resource, reader, recorder, tracker, context);
        if (next == null || !isOnline(next.getSql())) {
            return next;
        }
        return new ParsedSqlStatement(
                next.getPos(), next.getLine(), next.getCol(), next.getSql(), context.getDelimiter(), false, false);
    }

    /** Uses Tarn's parser, because {@code online} can also be the name of a column. */
    private static boolean isOnline(String sql) {
        String text = sql.toLowerCase(Locale.ROOT);
        if (!text.contains("concurrently") && !text.contains("online")) {
            return false;
        }
        try {
            Statement statement = new SqlParser().parse(sql);
            return (statement instanceof CreateIndex index && index.online())
                    || (statement instanceof Reindex reindex && reindex.online() != null)
                    || (statement instanceof Drop
                            && DROP_CONCURRENTLY.matcher(text).find())
                    || (statement instanceof AlterTable alter
                            && alter.actions().stream()
                                    .anyMatch(action -> action instanceof AddConstraint add && add.online() != null));
        } catch (ParseException e) {
            // Executing the statement reports the error.
            return false;
        }
    }
}
