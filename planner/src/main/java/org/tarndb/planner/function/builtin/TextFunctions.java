package org.tarndb.planner.function.builtin;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.Unicode;
import org.tarndb.storage.type.CollationProvider;
import org.tarndb.storage.type.CollationProvider.Case;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;

/** Functions on character strings. Positions start at 1 and count code points. */
final class TextFunctions implements FunctionLibrary {
    /** The longest search string for which the quadratic worst case of String.indexOf is harmless. */
    private static final int SHORT_SEARCH = 32;

    @Override
    public void declare(Declarations d) {
        inspection(d);
        substrings(d);
        construction(d);
        transformation(d);
    }

    private static void inspection(Declarations d) {
        d.scalar(
                "length char_length character_length(text) -> integer",
                "Number of characters.",
                a -> length(a.text(0)));
        d.scalar("octet_length(T) -> integer for text, bpchar", "Number of bytes in UTF-8.", a -> octets(a.text(0)));
        d.scalar("bit_length(text) -> integer", "Number of bits in UTF-8.", a -> 8 * octets(a.text(0)));
        d.scalar(
                "ascii(text) -> integer",
                "Code point of the first character.",
                a -> a.text(0).isEmpty() ? 0L : a.text(0).codePointAt(0));
        d.scalar(
                "strpos position(text, search text) -> integer",
                "First position, or 0. Also `position(search IN text)`.",
                a -> position(a.text(0), a.text(1), 1, a));
        d.scalar(
                "locate(search text, text, start integer = 1) -> integer",
                "First position from `start`, or 0 (JDBC).",
                a -> position(a.text(1), a.text(0), a.integer(2), a));
        d.scalar(
                "^@ starts_with(text, prefix text) -> boolean",
                "Tests for a prefix.",
                a -> searched(a).startsWith(a.text(1)));
        d.scalar(
                "ends_with(text, suffix text) -> boolean",
                "Tests for a suffix.",
                a -> searched(a).endsWith(a.text(1)));
        d.scalar(
                "is_normalized(text, form text = 'NFC') -> boolean",
                "Implements `IS NORMALIZED`.",
                a -> normalize(a).equals(a.text(0)));
    }

    private static void substrings(Declarations d) {
        d.scalar(
                "substring substr(text, start integer [, count integer]) -> text",
                "Also `substring(text FROM start FOR count)`.",
                a -> substring(a.text(0), a));
        d.scalar(
                "left(text, n integer) -> text",
                "First `n` characters, or all but the last `-n`.",
                a -> slice(a.text(0), 0, a.integer(1) + (a.integer(1) < 0 ? length(a.text(0)) : 0)));
        d.scalar(
                "right(text, n integer) -> text",
                "Last `n` characters, or all but the first `-n`.",
                a -> slice(a.text(0), (a.integer(1) < 0 ? 0 : length(a.text(0))) - a.integer(1), Long.MAX_VALUE));
        d.scalar(
                "split_part(text, delimiter text, n integer) -> text",
                "Field `n`, counted from the end if negative.",
                TextFunctions::splitPart);
        d.scalar(
                "btrim(text, characters text = ' ') -> text",
                "Also `trim(characters FROM text)`.",
                a -> trimStart(trimEnd(a.text(0), a.text(1), a), a.text(1), a));
        d.scalar(
                "ltrim(text, characters text = ' ') -> text",
                "Removes characters from the start.",
                a -> trimStart(a.text(0), a.text(1), a));
        d.scalar(
                "rtrim(text, characters text = ' ') -> text",
                "Removes characters from the end.",
                a -> trimEnd(a.text(0), a.text(1), a));
    }

    private static void construction(Declarations d) {
        d.scalar(
                "||(text, T) -> text for text, anynonarray; ||(anynonarray, text) -> text",
                "Concatenation.",
                a -> concat(a.text(0), a.text(1)));
        d.scalar("concat(any...) -> text", "Concatenates the non-null arguments.", a -> join("", a, 0))
                .neverNull()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "concat_ws(separator text, any...) -> text",
                        "Joins the non-null arguments.",
                        a -> a.isNull(0) ? null : join(a.text(0), a, 1))
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.scalar(
                "lpad(text, length integer, fill text = ' ') -> text",
                "Pads at the start, or truncates.",
                a -> padding(a) + slice(a.text(0), 0, a.integer(1)));
        d.scalar(
                "rpad(text, length integer, fill text = ' ') -> text",
                "Pads at the end, or truncates.",
                a -> slice(a.text(0), 0, a.integer(1)) + padding(a));
        d.scalar("repeat(text, count integer) -> text", "Repeats a string.", a -> repeat(a.text(0), a.integer(1)));
        d.scalar("space(count integer) -> text", "Repeats a space (JDBC).", a -> repeat(" ", a.integer(0)));
        d.scalar("chr(integer) -> text", "Character with a code point.", a -> character(a.integer(0)));
    }

    private static void transformation(Declarations d) {
        d.scalar("upper ucase(text) -> text", "Converts to upper case.", a -> convert(a.text(0), Case.UPPER, a));
        d.scalar("lower lcase(text) -> text", "Converts to lower case.", a -> lower(a.text(0), a));
        d.scalar("casefold(text) -> text", "Removes case distinctions.", a -> convert(a.text(0), Case.FOLD, a));
        d.scalar("initcap(text) -> text", "Capitalizes each word.", a -> convert(a.text(0), Case.TITLE, a));
        d.scalar(
                "reverse(text) -> text",
                "Reverses the characters.",
                a -> new StringBuilder(a.text(0)).reverse().toString());
        d.scalar("replace(text, from text, to text) -> text", "Replaces all occurrences.", TextFunctions::replace);
        d.scalar(
                "translate(text, from text, to text) -> text",
                "Replaces or deletes individual characters.",
                TextFunctions::translate);
        d.scalar(
                "overlay(text, new text, start integer [, count integer]) -> text",
                "Also `overlay(text PLACING new FROM start FOR count)`.",
                a -> overlay(a.text(0), a.text(1), a));
        d.scalar(
                "normalize(text, form text = 'NFC') -> text",
                "Converts to a Unicode normal form.",
                TextFunctions::normalize);
        d.scalar("unistr(text) -> text", "Evaluates Unicode escapes such as `\\0041`.", a -> unescape(a.text(0)));
    }

    static long length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static long octets(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns the code points between two zero-based positions, which may lie outside the string. */
    static String slice(String text, long from, long to) {
        long length = length(text);
        long first = Math.max(from, 0);
        long end = Math.min(to, length);
        if (first >= end) {
            return "";
        }
        return length == text.length()
                ? text.substring((int) first, (int) end)
                : text.substring(text.offsetByCodePoints(0, (int) first), text.offsetByCodePoints(0, (int) end));
    }

    static String substring(String text, Arguments a) {
        long from = a.integer(1) - 1;
        return slice(text, from, a.count() > 2 ? from + substringLength(a.integer(2)) : Long.MAX_VALUE);
    }

    static String overlay(String text, String replacement, Arguments a) {
        long before = substringLength(a.integer(2) - 1);
        long count = a.count() > 3 ? a.integer(3) : length(replacement);
        long resume = Numbers.checkRange(a.integer(2) + count, SqlType.INTEGER);
        return concat(concat(slice(text, 0, before), replacement), slice(text, resume - 1, Long.MAX_VALUE));
    }

    private static long substringLength(long length) {
        if (length < 0) {
            throw new TarnException(ErrorCode.SUBSTRING_ERROR, "negative substring length not allowed");
        }
        return length;
    }

    private static String searched(Arguments a) {
        a.requireDeterministic("substring searches");
        return a.text(0);
    }

    /** Searches like String.indexOf, but can be canceled. */
    static int indexOf(String text, String search, int from, Arguments a) {
        a.requireDeterministic("substring searches");
        a.checkCancelled();
        if (search.length() <= SHORT_SEARCH) {
            return text.indexOf(search, from);
        }
        String prefix = search.substring(0, SHORT_SEARCH);
        int found = text.indexOf(prefix, from);
        while (found >= 0 && !text.startsWith(search, found)) {
            a.context().cancellation().throwIfCancelled();
            found = text.indexOf(prefix, found + 1);
        }
        return found;
    }

    static long position(String text, String search, long start, Arguments a) {
        if (start < 1 || start > length(text) + 1) {
            return 0;
        }
        int found = indexOf(text, search, text.offsetByCodePoints(0, (int) start - 1), a);
        return found < 0 ? 0 : text.codePointCount(0, found) + 1L;
    }

    private static String splitPart(Arguments a) {
        if (a.integer(2) == 0) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "field position must not be zero");
        }
        long skipped = a.integer(2) > 0 ? a.integer(2) - 1 : countDelimiters(a) + 1 + a.integer(2);
        int start = 0;
        for (long i = 0; i < skipped; i++) {
            int found = nextDelimiter(a, start);
            if (found < 0) {
                return "";
            }
            start = found + a.text(1).length();
        }
        int end = nextDelimiter(a, start);
        return skipped < 0 ? "" : a.text(0).substring(start, end < 0 ? a.text(0).length() : end);
    }

    /** Finds the second argument in the first. An empty string never matches. */
    private static int nextDelimiter(Arguments a, int from) {
        return a.text(1).isEmpty() ? -1 : indexOf(a.text(0), a.text(1), from, a);
    }

    private static long countDelimiters(Arguments a) {
        long count = 0;
        for (int i = nextDelimiter(a, 0);
                i >= 0;
                i = nextDelimiter(a, i + a.text(1).length())) {
            count++;
        }
        return count;
    }

    private static String replace(Arguments a) {
        String text = a.text(0);
        long growth = countDelimiters(a) * (a.text(2).length() - a.text(1).length());
        StringBuilder result = new StringBuilder(ResultSize.check(text.length() + growth));
        int start = 0;
        for (int found = nextDelimiter(a, 0); found >= 0; found = nextDelimiter(a, start)) {
            result.append(text, start, found).append(a.text(2));
            start = found + a.text(1).length();
        }
        return result.append(text, start, text.length()).toString();
    }

    static String trimStart(String text, String characters, Arguments a) {
        int start = 0;
        IntPredicate trimmed = anyOf(characters);
        while (start < text.length() && trimmed.test(text.codePointAt(start))) {
            a.checkCancelled();
            start += Character.charCount(text.codePointAt(start));
        }
        return text.substring(start);
    }

    static String trimEnd(String text, String characters, Arguments a) {
        int end = text.length();
        IntPredicate trimmed = anyOf(characters);
        while (end > 0 && trimmed.test(text.codePointBefore(end))) {
            a.checkCancelled();
            end -= Character.charCount(text.codePointBefore(end));
        }
        return text.substring(0, end);
    }

    /** Returns a test for code points that takes bounded time, so that the caller polls cancellation often enough. */
    private static IntPredicate anyOf(String characters) {
        if (characters.length() <= Byte.MAX_VALUE) {
            return c -> characters.indexOf(c) >= 0;
        }
        BitSet set = new BitSet();
        characters.codePoints().forEach(set::set);
        return set::get;
    }

    static String concat(String first, String second) {
        ResultSize.check((long) first.length() + second.length());
        return first.concat(second);
    }

    private static String join(String separator, Arguments a, int from) {
        StringBuilder result = new StringBuilder();
        String pending = "";
        for (int i = from; i < a.count(); i++) {
            if (!a.isNull(i)) {
                ResultSize.append(result, pending);
                ResultSize.append(result, a.print(i));
                pending = separator;
            }
        }
        return result.toString();
    }

    private static String padding(Arguments a) {
        String fill = a.text(2);
        if (fill.isEmpty()) {
            return "";
        }
        long missing = ResultSize.check(a.integer(1)) - length(a.text(0));
        return repeat(fill, missing / length(fill)) + slice(fill, 0, missing % length(fill));
    }

    static String repeat(String text, long count) {
        ResultSize.check(count * text.length());
        return text.repeat((int) Math.max(count, 0));
    }

    private static String character(long codePoint) {
        if (!isCharacter(codePoint)) {
            throw new TarnException(
                    codePoint < 0 ? ErrorCode.INVALID_PARAMETER_VALUE : ErrorCode.LIMIT_EXCEEDED,
                    "requested character not valid for encoding: " + codePoint);
        }
        return Character.toString((int) codePoint);
    }

    private static boolean isCharacter(long codePoint) {
        return codePoint > 0
                && codePoint <= Character.MAX_CODE_POINT
                && Character.getType((int) codePoint) != Character.SURROGATE;
    }

    /** Converts to lower case in the collation of a call. */
    static String lower(String text, Arguments a) {
        return convert(text, Case.LOWER, a);
    }

    private static String convert(String text, Case target, Arguments a) {
        CollationProvider.Collator collator = a.collator();
        if (collator != null) {
            String converted = collator.convert(text, target);
            ResultSize.check(converted.length());
            return converted;
        }
        return switch (target) {
            case LOWER -> mapCase(text, Unicode::toLowerCase, a);
            case UPPER -> mapCase(text, Unicode::toUpperCase, a);
            case TITLE -> capitalize(text, a.collation().isAscii());
            case FOLD -> lower(convert(text, Case.UPPER, a), a);
        };
    }

    private static String mapCase(String text, IntUnaryOperator mapping, Arguments a) {
        byte[] ascii = new byte[text.length()];
        int length = 0;
        for (char c; length < ascii.length && (c = text.charAt(length)) < 0x80; length++) {
            ascii[length] = (byte) mapping.applyAsInt(c);
        }
        if (length == ascii.length) {
            return new String(ascii, StandardCharsets.ISO_8859_1);
        }
        return map(text, a.collation().isAscii() ? c -> c < 0x80 ? mapping.applyAsInt(c) : c : mapping);
    }

    /** Maps each code point, deleting those that map to -1. */
    private static String map(String text, IntUnaryOperator mapping) {
        StringBuilder result = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            int mapped = mapping.applyAsInt(codePoint);
            if (mapped >= 0) {
                result.appendCodePoint(mapped);
            }
            i += Character.charCount(codePoint);
        }
        return result.toString();
    }

    private static String translate(Arguments a) {
        Map<Integer, Integer> mapping = new HashMap<>();
        Iterator<Integer> targets = a.text(2).codePoints().iterator();
        a.text(1).codePoints().forEach(from -> mapping.putIfAbsent(from, targets.hasNext() ? targets.next() : -1));
        return map(a.text(0), codePoint -> mapping.getOrDefault(codePoint, codePoint));
    }

    private static String capitalize(String text, boolean ascii) {
        StringBuilder result = new StringBuilder(text.length());
        int limit = ascii ? 0x80 : Integer.MAX_VALUE;
        text.codePoints().forEach(c -> {
            int previous = result.isEmpty() ? ' ' : result.codePointBefore(result.length());
            boolean inWord =
                    previous < limit && (Unicode.isAlphabetic(previous) || (previous >= '0' && previous <= '9'));
            result.appendCodePoint(c >= limit ? c : inWord ? Unicode.toLowerCase(c) : Unicode.toUpperCase(c));
        });
        return result.toString();
    }

    private static String normalize(Arguments a) {
        // A character decomposes into at most 18 others (Unicode Standard Annex 15).
        ResultSize.check(a.text(0).chars().mapToLong(c -> c < 0x80 ? 1 : 18).sum());
        return Unicode.normalize(a.text(0), normalForm(a.text(1)));
    }

    private static Normalizer.Form normalForm(String name) {
        try {
            return Normalizer.Form.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid normalization form: " + name, e);
        }
    }

    private static String unescape(String text) {
        StringBuilder result = new StringBuilder();
        try {
            for (int i = 0; i < text.length(); ) {
                char c = text.charAt(i++);
                if (c != '\\') {
                    result.append(c);
                } else if (text.charAt(i) == '\\') {
                    result.append(text.charAt(i++));
                } else {
                    char marker = text.charAt(i);
                    int start = "uU+".indexOf(marker) >= 0 ? i + 1 : i;
                    i = start + (marker == 'U' ? 8 : marker == '+' ? 6 : 4);
                    result.appendCodePoint(HexFormat.fromHexDigits(text, start, i));
                }
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "invalid Unicode escape", e);
        }
        if (!result.codePoints().allMatch(TextFunctions::isCharacter)) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "invalid Unicode escape value or surrogate pair");
        }
        return result.toString();
    }
}
