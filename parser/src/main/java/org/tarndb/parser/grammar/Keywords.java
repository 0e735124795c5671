package org.tarndb.parser.grammar;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.antlr.v4.runtime.Vocabulary;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.jspecify.annotations.Nullable;

/** The SQL keywords, derived from the grammar. A keyword is reserved unless the {@code nonReserved} rule lists it. */
public final class Keywords {

    private static final IntervalSet NON_RESERVED =
            TarnParser._ATN.nextTokens(TarnParser._ATN.ruleToStartState[TarnParser.RULE_nonReserved]);
    private static final SortedSet<String> RESERVED = words(true);

    private Keywords() {}

    /** Returns the keywords that must be quoted to be used as identifiers, in upper case. */
    public static SortedSet<String> reserved() {
        return RESERVED;
    }

    /** Returns the keywords that can be used as unquoted identifiers, in upper case. */
    public static SortedSet<String> nonReserved() {
        return words(false);
    }

    /** Returns whether a token type is a reserved or non-reserved keyword. */
    public static boolean isKeyword(int tokenType) {
        return isReserved(tokenType) || NON_RESERVED.contains(tokenType);
    }

    /** Returns whether a token type is a non-reserved keyword that cannot name a function, type or parameter. */
    public static boolean isColumnWord(int tokenType) {
        return TarnParser._ATN
                .nextTokens(TarnParser._ATN.ruleToStartState[TarnParser.RULE_columnWord])
                .contains(tokenType);
    }

    public static boolean isReserved(int tokenType) {
        String word = text(tokenType);
        return word != null && Character.isLetter(word.charAt(0)) && !NON_RESERVED.contains(tokenType);
    }

    /** Returns whether a token type is an identifier or a non-reserved keyword. */
    public static boolean canBeIdentifier(int tokenType) {
        return tokenType == TarnLexer.IDENTIFIER
                || tokenType == TarnLexer.QUOTED_IDENTIFIER
                || NON_RESERVED.contains(tokenType);
    }

    /**
     * Returns the text of a keyword or symbol, such as {@code SELECT} or {@code <=}, or null if the token type has no
     * fixed text.
     */
    public static @Nullable String text(int tokenType) {
        String quoted = TarnLexer.VOCABULARY.getLiteralName(tokenType);
        return quoted == null ? null : quoted.substring(1, quoted.length() - 1);
    }

    /**
     * Returns the token type of an upper-case keyword.
     *
     * @throws IllegalArgumentException if the word is not a keyword
     */
    public static int type(String word) {
        for (int type = 1; type <= TarnLexer.VOCABULARY.getMaxTokenType(); type++) {
            if (word.equals(text(type))) {
                return type;
            }
        }
        throw new IllegalArgumentException("not a keyword: " + word);
    }

    private static SortedSet<String> words(boolean reserved) {
        Vocabulary vocabulary = TarnLexer.VOCABULARY;
        SortedSet<String> words = new TreeSet<>();
        for (int type = 1; type <= vocabulary.getMaxTokenType(); type++) {
            String word = text(type);
            if (word != null && isKeyword(type) && isReserved(type) == reserved) {
                words.add(word);
            }
        }
        return Collections.unmodifiableSortedSet(words);
    }
}
