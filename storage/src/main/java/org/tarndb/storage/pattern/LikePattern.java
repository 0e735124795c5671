package org.tarndb.storage.pattern;

import java.util.BitSet;
import java.util.Comparator;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** LIKE patterns. {@code %} matches any sequence, {@code _} matches one character, and a backslash escapes. */
public final class LikePattern {
    private LikePattern() {}

    /** Rewrites a pattern that uses another escape character, or none if {@code escape} is -1. */
    public static String withBackslashEscape(String pattern, int escape) {
        StringBuilder result = new StringBuilder();
        boolean escaped = false;
        for (int i = 0; i < pattern.length(); i = pattern.offsetByCodePoints(i, 1)) {
            int c = pattern.codePointAt(i);
            if (!escaped && (c == escape || c == '\\')) {
                result.append('\\');
            }
            escaped = !escaped && c == escape;
            if (!escaped) {
                result.appendCodePoint(c);
            }
        }
        return result.toString();
    }

    /** Returns the text before the first wildcard, with which every match starts. */
    public static String prefix(String pattern) {
        StringBuilder prefix = new StringBuilder();
        for (int i = 0; i < pattern.length() && pattern.charAt(i) != '%' && pattern.charAt(i) != '_'; i++) {
            if (pattern.charAt(i) != '\\' || ++i < pattern.length()) {
                prefix.append(pattern.charAt(i));
            }
        }
        return prefix.toString();
    }

    /** Returns whether a pattern has no wildcard and ends with an escape character, so that it matches nothing. */
    public static boolean isUnfinishedLiteral(String pattern) {
        int i = 0;
        while (i < pattern.length() && pattern.charAt(i) != '%' && pattern.charAt(i) != '_') {
            i += pattern.charAt(i) == '\\' ? 2 : 1;
        }
        return i > pattern.length();
    }

    /**
     * Matches from left to right. After a mismatch, only the last {@code %} needs to consume more text.
     *
     * @param poll called regularly; throws to stop the match
     */
    public static boolean matches(String text, String pattern, Runnable poll) {
        int index = 0;
        int token = 0;
        int retryToken = -1;
        int retryIndex = 0;
        while (index < text.length()) {
            poll.run();
            int c = token < pattern.length() ? pattern.charAt(token) : -1;
            if (c == '%') {
                retryToken = ++token;
                retryIndex = index;
                if (token == pattern.length()) {
                    return true;
                }
            } else if (c == '_') {
                index += Character.charCount(text.codePointAt(index));
                token++;
            } else if (text.charAt(index) == (c == '\\' ? escaped(pattern, ++token) : c)) {
                index++;
                token++;
            } else if (retryToken >= 0) {
                token = retryToken;
                retryIndex = nextCandidate(text, retryIndex, pattern.charAt(token));
                index = retryIndex;
            } else {
                return false;
            }
        }
        while (token < pattern.length() && pattern.charAt(token) == '%') {
            token++;
        }
        return token == pattern.length();
    }

    /**
     * Matches under a nondeterministic collation, in which each run of literal characters must equal some substring.
     * It tracks all positions that the pattern so far can reach, so the time is polynomial.
     */
    public static boolean matches(String text, String pattern, Comparator<String> order, Runnable poll) {
        BitSet reached = BitSet.valueOf(new long[] {1});
        for (int token = 0; token < pattern.length() && !reached.isEmpty(); ) {
            char wildcard = pattern.charAt(token);
            StringBuilder run = new StringBuilder();
            for (; token < pattern.length() && "%_".indexOf(pattern.charAt(token)) < 0; token++) {
                run.append(pattern.charAt(token) == '\\' ? escaped(pattern, ++token) : pattern.charAt(token));
            }
            token += run.isEmpty() ? 1 : 0;
            String literal = run.toString();
            BitSet next = new BitSet();
            for (int start = reached.nextSetBit(0); start >= 0; start = reached.nextSetBit(start + 1)) {
                poll.run();
                if (wildcard == '_') {
                    if (start < text.length()) {
                        next.set(text.offsetByCodePoints(start, 1));
                    }
                    continue;
                }
                // The last run must match the whole rest of the text.
                for (int end = token == pattern.length() ? text.length() : start; end <= text.length(); end++) {
                    poll.run();
                    if (!next.get(end)
                            && (end == text.length() || !Character.isLowSurrogate(text.charAt(end)))
                            && (wildcard == '%' || order.compare(text.substring(start, end), literal) == 0)) {
                        next.set(end);
                    }
                }
            }
            reached = next;
        }
        return reached.get(text.length());
    }

    private static int nextCandidate(String text, int previous, char token) {
        int next = previous + Character.charCount(text.codePointAt(previous));
        int found = token == '_' || token == '\\' ? next : text.indexOf(token, next);
        return found < 0 ? text.length() : found;
    }

    private static char escaped(String pattern, int index) {
        if (index == pattern.length()) {
            throw new TarnException(ErrorCode.INVALID_ESCAPE, "LIKE pattern must not end with escape character");
        }
        return pattern.charAt(index);
    }
}
