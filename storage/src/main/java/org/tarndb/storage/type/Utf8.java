package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteSearch;

/** UTF-8 conversion that rejects invalid strings instead of replacing characters. */
public final class Utf8 {
    private Utf8() {}

    /**
     * Encodes a string.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if it contains an unpaired surrogate
     */
    static byte[] encode(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        // A lone surrogate becomes one '?' byte, so equal lengths do not rule it out.
        if (bytes.length != text.length() || ByteSearch.indexOf(bytes, 0, bytes.length, '?') < bytes.length) {
            rejectLoneSurrogates(text);
        }
        return bytes;
    }

    static String decode(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, length, StandardCharsets.UTF_8);
    }

    /** Decodes untrusted bytes. Throws CHARACTER_NOT_IN_REPERTOIRE if they are malformed. */
    public static String decodeStrictly(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new TarnException(
                    ErrorCode.CHARACTER_NOT_IN_REPERTOIRE, "invalid byte sequence for encoding \"UTF8\"", e);
        }
    }

    /**
     * Checks a string that enters the engine, or the strings in an array, a row or a map. No text value or definition may have
     * U+0000 or an unpaired surrogate, because COPY and therefore a dump could not load it.
     *
     * @throws TarnException CHARACTER_NOT_IN_REPERTOIRE
     */
    public static void requireValid(@Nullable Object value) {
        if (value instanceof String text) {
            if (!isValid(text)) {
                throw new TarnException(
                                ErrorCode.CHARACTER_NOT_IN_REPERTOIRE, "invalid byte sequence for encoding \"UTF8\"")
                        .withDetail("A string cannot contain U+0000 or an unpaired surrogate.");
            }
        } else if (value instanceof Number) {
            return; // A failing test for an interface is slow, because it scans all interfaces of the class.
        } else if (value instanceof List<?> elements) {
            elements.forEach(Utf8::requireValid);
        } else if (value instanceof Map<?, ?> members) {
            members.keySet().forEach(Utf8::requireValid);
            members.values().forEach(Utf8::requireValid);
        }
    }

    /** Returns whether a string has neither U+0000 nor an unpaired surrogate. */
    public static boolean isValid(String text) {
        return text.indexOf(0) < 0 && indexOfLoneSurrogate(text) < 0;
    }

    private static void rejectLoneSurrogates(String text) {
        int position = indexOfLoneSurrogate(text);
        if (position >= 0) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "invalid Unicode string: unpaired surrogate at position " + position);
        }
    }

    /**
     * Returns the longest prefix of whole characters whose encoding has at most {@code maxBytes} bytes.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the text contains an unpaired surrogate
     */
    public static String truncate(String text, int maxBytes) {
        byte[] bytes = encode(text);
        if (bytes.length <= maxBytes) {
            return text;
        }
        int end = maxBytes;
        while ((bytes[end] & 0xC0) == 0x80) { // A continuation byte
            end--;
        }
        return decode(bytes, 0, end);
    }

    /** Returns the encoded length in bytes. */
    public static int length(String text) {
        int length = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            length += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
        }
        return length;
    }

    /** Compares by encoded length, and then by code points. The time depends only on the shorter text. */
    public static int compareShorterFirst(String a, String b) {
        // A char takes one to three bytes.
        if (a.length() > 3L * b.length() || b.length() > 3L * a.length()) {
            return Integer.compare(a.length(), b.length());
        }
        int order = Integer.compare(length(a), length(b));
        return order != 0 ? order : SqlType.TEXT.compare(a, b);
    }

    static int indexOfLoneSurrogate(String text) {
        int first = 0;
        // The compiler removes the test in this loop for a Latin-1 string.
        while (first < text.length() && !Character.isSurrogate(text.charAt(first))) {
            first++;
        }
        for (int i = first; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                return i;
            }
            i += Character.charCount(codePoint);
        }
        return -1;
    }
}
