package org.tarndb.parser.script;

import java.util.List;
import java.util.stream.Stream;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/** A token classifier, for syntax highlighting and for text that need not be a valid statement. */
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
        return scan(text).toList();
    }

    /** Returns the spans of {@link #highlight} on demand, so that a long text needs no memory for its tokens. */
    public static Stream<Span> scan(String text) {
        TarnLexer lexer = Tokenizer.lexer(text);
        return Stream.iterate(next(lexer, 0), span -> span.start < text.length(), span -> next(lexer, span.end));
    }

    /** Returns the text of each token on demand, without white space and comments. */
    public static Stream<String> tokens(String text) {
        return scan(text)
                .filter(span -> span.kind != TokenClass.WHITESPACE && span.kind != TokenClass.COMMENT)
                .map(span -> text.substring(span.start, span.end));
    }

    private static Span next(TarnLexer lexer, int start) {
        Token token = lexer.nextToken();
        return new Span(kind(token.getType()), start, start + token.getText().length());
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
