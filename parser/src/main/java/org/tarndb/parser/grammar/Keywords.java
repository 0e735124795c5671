package org.tarndb.parser.grammar;

import java.nio.charset.StandardCharsets;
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

    private static final byte[][] BYTES = new byte[TEXTS.length][];

    /** The token types of the keywords, in a hash table with linear probing. */
    private static final int[] TYPES = new int[2048];

    /** The upper case of each ASCII character that an unquoted identifier can contain, and otherwise 0. */
    private static final byte[] UPPER_CASE = new byte[256];

    static {
        for (byte c : "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789$".getBytes(StandardCharsets.ISO_8859_1)) {
            UPPER_CASE[c] = c;
            UPPER_CASE[c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c] = c;
        }
        for (int type = TarnLexer.ALL; type < TEXTS.length; type++) {
            String name = TarnLexer.VOCABULARY.getSymbolicName(type);
            TEXTS[type] = name.endsWith("_") ? name.substring(0, name.length() - 1) : name;
            BYTES[type] = TEXTS[type].getBytes(StandardCharsets.ISO_8859_1);
            int hash = TEXTS[type].hashCode();
            while (TYPES[hash & (TYPES.length - 1)] != 0) {
                hash++;
            }
            TYPES[hash & (TYPES.length - 1)] = type;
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
        byte[] latin1 = word.getBytes(StandardCharsets.ISO_8859_1);
        return type(latin1, 0, latin1.length);
    }

    /** Returns the end of the longest unquoted ASCII identifier at a position, or that position if there is none. */
    static int endOfWord(byte[] text, int start) {
        int end = start;
        if (UPPER_CASE[text[start] & 0xFF] >= 'A') {
            while (end < text.length && UPPER_CASE[text[end] & 0xFF] != 0) {
                end++;
            }
        }
        return end;
    }

    /** Returns the token type of a word in a Latin-1 text. The end is exclusive. */
    static int type(byte[] text, int start, int end) {
        int hash = 0;
        for (int i = start; i < end; i++) {
            hash = 31 * hash + UPPER_CASE[text[i] & 0xFF];
        }
        for (int type; (type = TYPES[hash & (TYPES.length - 1)]) != 0; hash++) {
            byte[] keyword = BYTES[type];
            int i = keyword.length == end - start ? start : end;
            while (i < end && keyword[i - start] == UPPER_CASE[text[i] & 0xFF]) {
                if (++i == end) {
                    return type;
                }
            }
        }
        return TarnLexer.IDENTIFIER;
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
