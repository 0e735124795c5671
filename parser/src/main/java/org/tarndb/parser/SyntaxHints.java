package org.tarndb.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.build.SourceText;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.TarnLexer;

/** Heuristics that suggest a fix for a syntax error. */
final class SyntaxHints {

    /** Reserved words that users are unlikely to have meant as identifiers. */
    private static final Set<Integer> STRUCTURAL_KEYWORDS = Set.of(
            TarnLexer.SELECT,
            TarnLexer.FROM,
            TarnLexer.WHERE,
            TarnLexer.INTO,
            TarnLexer.AS,
            TarnLexer.ON,
            TarnLexer.AND,
            TarnLexer.OR,
            TarnLexer.NOT);

    private final SourceText source;
    private final List<Token> tokens;
    private final ViablePrefix prefix;
    private final int index;
    private final IntervalSet expected;

    /**
     * @param tokens the tokens without comments and whitespace, ending with EOF
     * @param prefix the longest valid prefix of the tokens
     */
    SyntaxHints(SourceText source, List<Token> tokens, ViablePrefix prefix) {
        this.source = source;
        this.tokens = tokens;
        this.prefix = prefix;
        this.index = Math.min(prefix.index(), tokens.size() - 1);
        this.expected = prefix.expected();
    }

    static @Nullable String forCharacter(String character) {
        return switch (character) {
            case "`" -> "Quote identifiers with double quotes.";
            case "\u2018", "\u2019", "\u201c", "\u201d" -> "Use straight quotes instead of typographic quotes.";
            case "$" -> "Use ? or $1 as a parameter marker.";
            default -> null;
        };
    }

    boolean isSecondStatement() {
        return previousType() == TarnLexer.SEMICOLON;
    }

    @Nullable
    String suggest() {
        String hint = dialectHint();
        if (hint == null) {
            hint = parenthesisHint();
        }
        if (hint == null) {
            hint = parameterHint();
        }
        if (hint == null) {
            hint = extraCommaHint();
        }
        if (hint == null) {
            hint = keywordHint();
        }
        return hint != null ? hint : missingCommaHint();
    }

    /** Recognizes common syntax of other SQL dialects. */
    private @Nullable String dialectHint() {

        return follows(TarnLexer.SELECT, "TOP") ? "Use LIMIT instead of TOP." : null;
    }

    /** Returns whether the two tokens before the error are this keyword and this word. */
    private boolean follows(int keyword, String word) {
        return index >= 2
                && tokens.get(index - 2).getType() == keyword
                && tokens.get(index - 1).getText().equalsIgnoreCase(word);
    }

    private @Nullable String parenthesisHint() {
        Token open = unclosedParenthesis();
        if (errorToken().getType() == Token.EOF && open != null) {
            return "The parenthesis at " + describePosition(open) + " is not closed.";
        }
        return errorToken().getType() == TarnLexer.RPAREN && open == null
                ? "There is no matching opening parenthesis."
                : null;
    }

    private String describePosition(Token token) {
        return "line " + source.position(token).line() + ", column "
                + source.position(token).column();
    }

    /** Returns the innermost parenthesis that is still open at the error, or null. */
    private @Nullable Token unclosedParenthesis() {
        int closed = 0;
        for (int i = index - 1; i >= 0; i--) {
            int type = tokens.get(i).getType();
            if (type == TarnLexer.RPAREN) {
                closed++;
            } else if (type == TarnLexer.LPAREN || type == TarnLexer.QUERY_LPAREN) {
                if (closed == 0) {
                    return tokens.get(i);
                }
                closed--;
            }
        }
        return null;
    }

    private @Nullable String parameterHint() {
        return errorToken().getType() == TarnLexer.COLON ? forCharacter("$") : null;
    }

    private @Nullable String extraCommaHint() {
        return previousType() == TarnLexer.COMMA
                        && !Keywords.canBeIdentifier(errorToken().getType())
                        && isBoundary()
                ? "Remove the extra comma."
                : null;
    }

    private boolean isBoundary() {
        int type = errorToken().getType();
        return type == Token.EOF
                || type == TarnLexer.RPAREN
                || type == TarnLexer.SEMICOLON
                || type == TarnLexer.COMMA
                || (Keywords.isReserved(type) && STRUCTURAL_KEYWORDS.contains(type));
    }

    private @Nullable String keywordHint() {
        Token token = errorToken();
        int type = token.getType();
        if (type == TarnLexer.STRING && expected.contains(TarnLexer.QUOTED_IDENTIFIER)) {
            return "Quote identifiers with double quotes, not single quotes.";
        }
        String reserved = reservedWordHint(index);
        if (reserved == null && index > 0 && type != Token.EOF) {
            reserved = reservedWordHint(index - 1);
        }
        if (reserved != null) {
            return reserved;
        }
        String suggestion =
                type == TarnLexer.IDENTIFIER ? Suggestions.nearestKeyword(token.getText(), expectedWords()) : null;
        return suggestion == null ? previousWordHint() : "Did you mean " + suggestion + "?";
    }

    /**
     * Detects a misspelled keyword just before the error. In {@code SELECT a FORM t}, FORM parses as an alias and the
     * error occurs at {@code t}.
     */
    private @Nullable String previousWordHint() {
        if (previousType() != TarnLexer.IDENTIFIER) {
            return null;
        }
        String word = Suggestions.nearestKeyword(tokens.get(index - 1).getText(), Keywords.reserved());
        if (word == null) {
            return null;
        }
        String text = tokens.get(index - 1).getText();
        return prefix.acceptsInsteadOfLastToken(withFollowing(Keywords.type(word), index))
                ? "Did you mean " + word + " instead of " + text + "?"
                : null;
    }

    private @Nullable String reservedWordHint(int tokenIndex) {
        int type = tokens.get(tokenIndex).getType();
        if (!Keywords.isReserved(type) || STRUCTURAL_KEYWORDS.contains(type) || !fitsAsName(tokenIndex)) {
            return null;
        }
        String word = Objects.requireNonNull(Keywords.text(type));
        return word + " is a reserved word. To use it as an identifier, write \"" + word.toLowerCase(Locale.ROOT)
                + "\".";
    }

    private List<String> expectedWords() {
        return expected.toList().stream()
                .filter(Keywords::isKeyword)
                .map(Keywords::text)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns whether parsing would continue past the error if the token at this index were an identifier. */
    private boolean fitsAsName(int tokenIndex) {
        List<Integer> types = withFollowing(TarnLexer.IDENTIFIER, tokenIndex + 1);
        return tokenIndex == index ? prefix.accepts(types) : prefix.acceptsInsteadOfLastToken(types);
    }

    private @Nullable String missingCommaHint() {
        boolean possible = expected.contains(TarnLexer.COMMA) && errorToken().getType() != Token.EOF;
        return possible && prefix.accepts(withFollowing(TarnLexer.COMMA, index)) ? "A comma may be missing." : null;
    }

    /** Returns {@code type} followed by the token types from index {@code from} through the token after the error. */
    private List<Integer> withFollowing(int type, int from) {
        List<Integer> types = new ArrayList<>();
        types.add(type);
        for (Token token : tokens.subList(from, Math.min(index + 2, tokens.size()))) {
            types.add(token.getType());
        }
        return types;
    }

    private Token errorToken() {
        return tokens.get(index);
    }

    /** Returns the type of the token before the error, or EOF if there is none. */
    private int previousType() {
        return index == 0 ? Token.EOF : tokens.get(index - 1).getType();
    }
}
