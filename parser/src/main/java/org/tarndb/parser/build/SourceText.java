package org.tarndb.parser.build;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;

/** The text being parsed. It maps tokens to positions and parameter indexes. */
public final class SourceText {

    private final String text;
    private final boolean hasSurrogates;
    private final Map<Integer, Integer> parameterByToken = new HashMap<>();

    /**
     * Indexes the parameter markers.
     *
     * @param tokens all tokens of {@code text}; ANTLR counts their offsets in code points
     */
    public SourceText(String text, List<Token> tokens) {
        this.text = text;
        this.hasSurrogates = text.chars().anyMatch(c -> Character.isSurrogate((char) c));
        for (Token token : tokens) {
            if (token.getType() == TarnLexer.QUESTION) {
                parameterByToken.put(token.getTokenIndex(), parameterByToken.size());
            }
        }
    }

    /** Returns the position of a token's first character. */
    public Position position(Token token) {
        int codePoints = Math.max(0, token.getStartIndex());
        int offset = hasSurrogates ? text.offsetByCodePoints(0, codePoints) : codePoints;
        return new Position(token.getLine(), token.getCharPositionInLine() + 1, offset);
    }

    Position position(ParserRuleContext context) {
        return position(context.getStart());
    }

    /** Returns the zero-based index of a parameter marker in textual order. */
    int parameterIndex(Token marker) {
        return Objects.requireNonNull(parameterByToken.get(marker.getTokenIndex()));
    }

    ParseException error(ParserRuleContext context, String message, @Nullable String hint) {
        return error(context.getStart(), message, hint);
    }

    /** Creates an error at a token. */
    public ParseException error(Token token, String message, @Nullable String hint) {
        return new ParseException(position(token), message, hint);
    }
}
