package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A LIKE pattern (ISO/IEC 9075-2, subclause 8.5). {@code %} matches any sequence and {@code _} any one character. */
final class LikePattern {
    private static final int ANY_ONE = -1;
    private static final int ANY = -2;

    /** Code points, {@link #ANY_ONE} or {@link #ANY}. */
    private final int[] tokens;
    /** The literal text if the only wildcards are a leading or trailing %, otherwise null. */
    private final @Nullable String plain;

    private final boolean leadingWildcard;
    private final boolean trailingWildcard;

    private LikePattern(int[] tokens) {
        this.tokens = tokens;
        this.leadingWildcard = tokens.length > 0 && tokens[0] == ANY;
        this.trailingWildcard = tokens.length > 0 && tokens[tokens.length - 1] == ANY;
        this.plain = plainText(tokens, leadingWildcard ? 1 : 0, tokens.length - (trailingWildcard ? 1 : 0));
    }

    /** Compiles a pattern. {@code escape} is a single character that escapes %, _ and itself, or null for none. */
    static LikePattern compile(String pattern, @Nullable String escape) {
        if (escape != null && TextFunctions.codePoints(escape) != 1) {
            throw new TarnException(ErrorCode.INVALID_ESCAPE, "invalid escape string \"" + escape + "\"")
                    .withHint("The escape string must be one character.");
        }
        int escapeCharacter = escape == null ? ANY_ONE : escape.codePointAt(0);
        int[] source = pattern.codePoints().toArray();
        List<Integer> tokens = new ArrayList<>();
        for (int i = 0; i < source.length; i++) {
            if (source[i] == escapeCharacter) {
                tokens.add(escapedCodePoint(source, ++i, escapeCharacter, pattern));
            } else if (source[i] == '%') {
                if (tokens.isEmpty() || tokens.get(tokens.size() - 1) != ANY) {
                    tokens.add(ANY);
                }
            } else {
                tokens.add(source[i] == '_' ? ANY_ONE : source[i]);
            }
        }
        return new LikePattern(tokens.stream().mapToInt(Integer::intValue).toArray());
    }

    private static int escapedCodePoint(int[] source, int index, int escape, String pattern) {
        if (index >= source.length || (source[index] != '%' && source[index] != '_' && source[index] != escape)) {
            throw new TarnException(
                            ErrorCode.INVALID_ESCAPE, "invalid escape sequence in LIKE pattern \"" + pattern + "\"")
                    .withHint("The escape character must be followed by %, _ or itself.");
        }
        return source[index];
    }

    private static @Nullable String plainText(int[] tokens, int from, int to) {
        StringBuilder text = new StringBuilder();
        for (int i = from; i < to; i++) {
            if (tokens[i] < 0) {
                return null;
            }
            text.appendCodePoint(tokens[i]);
        }
        return text.toString();
    }

    boolean matches(String text) {
        if (plain == null) {
            return matchesTokens(text);
        }
        if (leadingWildcard) {
            return trailingWildcard ? text.contains(plain) : text.endsWith(plain);
        }
        return trailingWildcard ? text.startsWith(plain) : text.equals(plain);
    }

    /** Matches from left to right. On a mismatch, backtracks to the last % and lets it consume one more character. */
    private boolean matchesTokens(String text) {
        int index = 0;
        int token = 0;
        int lastAny = -1;
        int retryAt = 0;
        while (index < text.length()) {
            int codePoint = text.codePointAt(index);
            if (token < tokens.length && (tokens[token] == codePoint || tokens[token] == ANY_ONE)) {
                index += Character.charCount(codePoint);
                token++;
            } else if (token < tokens.length && tokens[token] == ANY) {
                lastAny = token++;
                retryAt = index;
            } else if (lastAny >= 0) {
                token = lastAny + 1;
                retryAt += Character.charCount(text.codePointAt(retryAt));
                index = retryAt;
            } else {
                return false;
            }
        }
        return token == tokens.length || (token == tokens.length - 1 && tokens[token] == ANY);
    }
}
