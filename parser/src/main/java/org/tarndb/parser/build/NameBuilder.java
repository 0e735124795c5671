package org.tarndb.parser.build;

import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser.DeclaredNameContext;
import org.tarndb.parser.grammar.TarnParser.FunctionNameContext;
import org.tarndb.parser.grammar.TarnParser.IdentifierContext;
import org.tarndb.parser.grammar.TarnParser.IdentifierListContext;
import org.tarndb.parser.grammar.TarnParser.QualifiedNameContext;
import org.tarndb.parser.grammar.Tokenizer;

/** Builder for identifiers. Unquoted identifiers fold to lower case and long ones are truncated, as in PostgreSQL. */
final class NameBuilder {

    private final SourceText source;

    NameBuilder(SourceText source) {
        this.source = source;
    }

    Identifier identifier(IdentifierContext context) {
        return identifier(context.getStart());
    }

    /** Builds an identifier from a name or keyword token. */
    Identifier identifier(Token token) {
        return identifier(token, token.getType() == TarnLexer.QUOTED_IDENTIFIER);
    }

    Identifier identifier(Token token, boolean quoted) {
        if (!quoted) {
            return new Identifier(source.word(token).name(), false, source.position(token));
        }
        String unquoted = QuotedText.decode(token);
        if (unquoted.isEmpty()) {
            throw source.error(token, "zero-length delimited identifier", "Use single quotes for an empty string.");
        }
        return new Identifier(Identifier.truncate(unquoted), true, source.position(token));
    }

    @Nullable
    Identifier optional(@Nullable IdentifierContext context) {
        return context == null ? null : identifier(context);
    }

    List<Identifier> identifiers(List<IdentifierContext> contexts) {
        return AstBuilder.each(contexts, this::identifier);
    }

    /** Builds a parenthesized name list, which is empty if omitted. */
    List<Identifier> list(@Nullable IdentifierListContext context) {
        return context == null ? List.of() : identifiers(context.identifier());
    }

    QualifiedName qualified(QualifiedNameContext context) {
        Identifier[] parts = new Identifier[(context.getChildCount() + 1) / 2];
        for (int i = 0; i < parts.length; i++) {
            ParseTree part = context.getChild(2 * i);
            parts[i] = identifier(
                    part instanceof TerminalNode name ? name.getSymbol() : ((ParserRuleContext) part).getStart());
        }
        return new QualifiedName(List.of(parts), parts[0].position());
    }

    List<QualifiedName> qualified(List<QualifiedNameContext> contexts) {
        return contexts.stream().map(this::qualified).toList();
    }

    QualifiedName declared(DeclaredNameContext context) {
        return context.qualifiedName() == null
                ? QualifiedName.of(identifier(context.getStart()))
                : qualified(context.qualifiedName());
    }

    /** Builds the name of a function. It keeps a {@code pg_catalog} qualifier, which excludes stored functions. */
    QualifiedName called(FunctionNameContext context) {
        if (context.identifier().isEmpty()) {
            return QualifiedName.of(identifier(context.getStart()));
        }
        List<Identifier> parts = identifiers(context.identifier());
        return new QualifiedName(
                parts, source.routineId(parts.get(parts.size() - 1).position()), source.position(context));
    }

    /**
     * Removes a {@code pg_catalog} qualifier. If the remaining name is a keyword, it is marked as quoted so that its
     * printed form parses as a name.
     */
    static QualifiedName withoutCatalogSchema(QualifiedName name) {
        if (name.parts().size() != 2 || !name.parts().get(0).text().equals("pg_catalog")) {
            return name;
        }
        Identifier last = name.last();
        boolean keyword =
                Keywords.isKeyword(Tokenizer.lexer(last.text()).nextToken().getType());
        return QualifiedName.of(new Identifier(last.text(), last.quoted() || keyword, name.position()));
    }
}
