package org.tarndb.parser.grammar;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.jspecify.annotations.Nullable;

/** The SQL keywords, derived from the grammar. A keyword is reserved unless the {@code nonReserved} rule lists it. */
public final class Keywords {

    private static final IntervalSet NON_RESERVED =
            TarnParser._ATN.nextTokens(TarnParser._ATN.ruleToStartState[TarnParser.RULE_nonReserved]);

    /** The text of each keyword, by token type. The grammar declares the keywords consecutively. */
    private static final String[] TEXTS = new String[TarnLexer.LPAREN];

    private static final Map<String, Integer> TYPES = new HashMap<>();

    static {
        for (int type = TarnLexer.ALL; type < TEXTS.length; type++) {
            String name = TarnLexer.VOCABULARY.getSymbolicName(type);
            TEXTS[type] = name.endsWith("_") ? name.substring(0, name.length() - 1) : name;
            TYPES.put(TEXTS[type], type);
        }
    }

    private Keywords() {}

    /** Returns the keywords that must be quoted to be used as identifiers, in upper case. */
    public static SortedSet<String> reserved() {
        return words(true);
    }

    /** Returns the keywords that can be used as unquoted identifiers, in upper case. */
    public static SortedSet<String> nonReserved() {
        return words(false);
    }

    /** Returns whether a token type is a reserved or non-reserved keyword. */
    public static boolean isKeyword(int tokenType) {
        return tokenType >= TarnLexer.ALL && tokenType < TEXTS.length;
    }

    /** Returns whether a token type is a non-reserved keyword that cannot name a function, type or parameter. */
    public static boolean isColumnWord(int tokenType) {
        return TarnParser._ATN
                .nextTokens(TarnParser._ATN.ruleToStartState[TarnParser.RULE_columnWord])
                .contains(tokenType);
    }

    public static boolean isReserved(int tokenType) {
        return isKeyword(tokenType) && !NON_RESERVED.contains(tokenType);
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
        return isKeyword(tokenType)
                ? TEXTS[tokenType]
                : quoted == null ? null : quoted.substring(1, quoted.length() - 1);
    }

    /** Returns the token type of a word in any case, which is IDENTIFIER unless the word is a keyword. */
    public static int type(String word) {
        // Only ASCII letters are folded. String.toUpperCase would also turn a dotless i into I.
        char[] letters = word.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'a' && letters[i] <= 'z') {
                letters[i] = Character.toUpperCase(letters[i]);
            }
        }
        return TYPES.getOrDefault(new String(letters), TarnLexer.IDENTIFIER);
    }

    private static SortedSet<String> words(boolean reserved) {
        SortedSet<String> words = new TreeSet<>();
        for (int type = TarnLexer.ALL; type < TEXTS.length; type++) {
            if (isReserved(type) == reserved) {
                words.add(TEXTS[type]);
            }
        }
        return words;
    }
}
