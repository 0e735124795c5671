package org.tarndb.parser.build;

import java.util.Locale;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SessionStatement.Discard;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for the forms of {@link SessionStatement}. */
final class SessionStatementBuilder extends TarnParserBaseVisitor<SessionStatement> {
    private final AstBuilder builders;

    SessionStatementBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    @Override
    public SessionStatement visitPrepare(TarnParser.PrepareContext context) {
        return new SessionStatement.Prepare(
                builders.names.identifier(context.identifier()),
                context.typeName().stream().map(builders.types::type).toList(),
                builders.statements.visitDataStatement(context.dataStatement()),
                builders.source.position(context));
    }

    @Override
    public SessionStatement visitExecute(TarnParser.ExecuteContext context) {
        return visitExecution(context.execution());
    }

    @Override
    public SessionStatement.Execute visitExecution(TarnParser.ExecutionContext context) {
        return new SessionStatement.Execute(
                builders.names.identifier(context.identifier()),
                context.expression().stream()
                        .map(builders.expressions::expression)
                        .toList(),
                builders.source.position(context));
    }

    @Override
    public SessionStatement visitDeallocate(TarnParser.DeallocateContext context) {
        return new SessionStatement.Deallocate(
                builders.names.optional(context.identifier()), builders.source.position(context));
    }

    @Override
    public SessionStatement visitDeclareCursor(TarnParser.DeclareCursorContext context) {
        return new SessionStatement.Declare(
                builders.names.identifier(context.identifier()),
                !context.SCROLL().isEmpty(),
                context.WITH() != null,
                builders.queries.query(context.query()),
                builders.source.position(context));
    }

    @Override
    public SessionStatement visitFetchCursor(TarnParser.FetchCursorContext context) {
        String count =
                context.EXACT_NUMBER() == null ? "1" : context.EXACT_NUMBER().getText();
        if (!count.matches("\\d{1,18}")) {
            throw builders.source.error(context, "the row count must be an integer", null);
        }
        return new SessionStatement.Fetch(
                builders.names.identifier(context.identifier()),
                context.ALL() != null ? Long.MAX_VALUE : Long.parseLong(count),
                context.MOVE() != null,
                builders.source.position(context));
    }

    @Override
    public SessionStatement visitCloseCursor(TarnParser.CloseCursorContext context) {
        return new SessionStatement.Close(
                builders.names.optional(context.identifier()), builders.source.position(context));
    }

    @Override
    public SessionStatement visitUnlisten(TarnParser.UnlistenContext context) {
        return new SessionStatement.Unlisten(
                builders.names.optional(context.identifier()), builders.source.position(context));
    }

    @Override
    public SessionStatement visitListen(TarnParser.ListenContext context) {
        return new SessionStatement.Listen(
                builders.names.identifier(context.identifier()), builders.source.position(context));
    }

    @Override
    public SessionStatement visitNotifyChannel(TarnParser.NotifyChannelContext context) {
        return new SessionStatement.Notify(
                builders.names.identifier(context.identifier()),
                context.STRING() == null ? "" : LiteralBuilder.unquote(context.STRING()),
                builders.source.position(context));
    }

    @Override
    public SessionStatement visitDiscard(TarnParser.DiscardContext context) {
        String target = context.TEMPORARY() != null ? "TEMP" : context.getStop().getText();
        return new Discard(Discard.Target.valueOf(target.toUpperCase(Locale.ROOT)), builders.source.position(context));
    }
}
