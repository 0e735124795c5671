package org.tarndb.parser.build;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.Copy.CopyOption;
import org.tarndb.parser.grammar.TarnParser.CopyContext;
import org.tarndb.parser.grammar.TarnParser.CopyOptionContext;
import org.tarndb.parser.grammar.TarnParser.LegacyCopyOptionContext;

/** Builder for COPY. Options in the syntax without parentheses are translated to the current syntax. */
final class CopyBuilder {
    private final AstBuilder builders;

    CopyBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    Copy copy(CopyContext context) {
        if (context.TO() != null && context.WHERE() != null) {
            throw builders.source.error(
                    context.WHERE().getSymbol(), "WHERE clause not allowed with COPY TO", "Use COPY (SELECT ...) TO.");
        }
        return new Copy(
                context.qualifiedName() == null ? null : builders.names.qualified(context.qualifiedName()),
                builders.names.list(context.identifierList()),
                context.subquery() == null ? null : builders.queries.subquery(context.subquery()),
                context.FROM() != null,
                file(context),
                Stream.concat(
                                context.copyOption().stream().map(this::option),
                                context.legacyCopyOption().stream().map(this::legacyOption))
                        .toList(),
                builders.expressions.optional(context.expression()),
                builders.source.position(context));
    }

    private @Nullable String file(CopyContext context) {
        if (context.stream == null) {
            return LiteralBuilder.unquote(context.STRING());
        }
        String stream = builders.names.identifier(context.stream).text();
        if (stream.equals("program")) {
            throw builders.source.unsupported(context.stream, "COPY with PROGRAM");
        }
        if (context.STRING() != null || !(stream.equals("stdin") || stream.equals("stdout"))) {
            throw builders.source.error(
                    context.stream, "COPY requires a file name, STDIN or STDOUT", "Put a file name in single quotes.");
        }
        return null;
    }

    private CopyOption option(CopyOptionContext context) {
        String value = null;
        if (context.STRING() != null) {
            value = LiteralBuilder.unquote(context.STRING());
        } else if (context.getChildCount() > 1 && context.identifierList() == null) {
            value = builders.names.identifier(context.getStop()).text();
        }
        return new CopyOption(
                builders.names.identifier(context.getStart()),
                value,
                builders.names.list(context.identifierList()),
                builders.source.position(context));
    }

    private CopyOption legacyOption(LegacyCopyOptionContext context) {
        String name = builders.names.identifier(context.getStart()).text();
        String value = context.STRING() == null ? null : LiteralBuilder.unquote(context.STRING());
        if (context.FORCE() != null) {
            name = context.NOT() != null
                    ? "force_not_null"
                    : "force_" + context.getChild(1).getText().toLowerCase(Locale.ROOT);
            value = context.STAR() == null ? null : "*";
        } else if (value == null && (name.equals("csv") || name.equals("binary"))) {
            value = name;
            name = "format";
        }
        Position position = builders.source.position(context);
        return new CopyOption(
                new Identifier(name, false, position),
                value,
                builders.names.identifiers(context.identifier()),
                position);
    }
}
