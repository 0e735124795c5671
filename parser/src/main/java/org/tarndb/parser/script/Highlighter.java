package org.tarndb.parser.script;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/** A token classifier for syntax highlighting. */
public final class Highlighter {

    private Highlighter() {}

    /**
     * A classified range of the text.
     *
     * @param start the start index, inclusive
     * @param end the end index, exclusive
     */
    public record Span(TokenClass kind, int start, int end) {}

    /** Returns consecutive spans that cover the whole text. */
    public static List<Span> highlight(String text) {
        List<Span> spans = new ArrayList<>();
        int start = 0;
        for (Token token : Tokenizer.tokens(text).getTokens()) {
            if (token.getType() != Token.EOF) {
                int end = start + token.getText().length();
                spans.add(new Span(kind(token.getType()), start, end));
                start = end;
            }
        }
        return spans;
    }

    private static TokenClass kind(int type) {
        if (Keywords.isReserved(type)) {
            return TokenClass.KEYWORD;
        }
        return switch (type) {
            case TarnLexer.IDENTIFIER, TarnLexer.QUOTED_IDENTIFIER -> TokenClass.IDENTIFIER;
            case TarnLexer.STRING, TarnLexer.HEX_STRING, TarnLexer.NATIONAL_STRING, TarnLexer.BIT_STRING ->
                TokenClass.STRING;
            case TarnLexer.EXACT_NUMBER -> TokenClass.NUMBER;
            case TarnLexer.QUESTION, TarnLexer.NUMBERED_PARAMETER -> TokenClass.PARAMETER;
            case TarnLexer.LINE_COMMENT, TarnLexer.BLOCK_COMMENT -> TokenClass.COMMENT;
            case TarnLexer.WHITESPACE -> TokenClass.WHITESPACE;
            case TarnLexer.UNCLOSED_STRING,
                    TarnLexer.UNCLOSED_IDENTIFIER,
                    TarnLexer.UNCLOSED_COMMENT,
                    TarnLexer.MALFORMED_NUMBER,
                    TarnLexer.UNKNOWN_CHARACTER -> TokenClass.ERROR;
            default -> Keywords.isKeyword(type) ? TokenClass.SOFT_KEYWORD : TokenClass.SYMBOL;
        };
    }
}
