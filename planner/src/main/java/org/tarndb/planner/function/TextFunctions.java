package org.tarndb.planner.function;

import static org.tarndb.planner.function.ScalarFunction.argument;
import static org.tarndb.planner.function.ScalarFunction.integer;
import static org.tarndb.planner.function.ScalarFunction.text;

import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** Functions on character and binary strings. Positions start at 1 and count code points or bytes. */
final class TextFunctions {
    private TextFunctions() {}

    static @Nullable ScalarFunction find(Function function, List<SqlType> types) {
        return switch (function) {
            case CONCAT -> ScalarFunction.of(TextFunctions::concat);
            case CONCAT_SKIPPING_NULLS -> (arguments, context) -> join("", arguments, 0, types);
            case CONCAT_WS ->
                (arguments, context) -> arguments[0] == null ? null : join(text(arguments, 0), arguments, 1, types);
            case CHAR_LENGTH -> ScalarFunction.of(TextFunctions::length);
            case OCTET_LENGTH -> ScalarFunction.of(value -> octets(value));
            case BIT_LENGTH -> ScalarFunction.of(value -> 8 * octets(value));
            case SUBSTRING -> (arguments, context) -> substring(arguments);
            case POSITION ->
                (arguments, context) -> position(argument(arguments, 0), argument(arguments, 1), start(arguments));
            case OVERLAY -> (arguments, context) -> overlay(arguments);
            case LEFT -> (arguments, context) -> left(text(arguments, 0), integer(arguments, 1));
            case RIGHT -> (arguments, context) -> right(text(arguments, 0), integer(arguments, 1));
            case SPLIT_PART ->
                (arguments, context) -> splitPart(text(arguments, 0), text(arguments, 1), integer(arguments, 2));
            case STARTS_WITH -> (arguments, context) -> text(arguments, 0).startsWith(text(arguments, 1));
            case ENDS_WITH -> (arguments, context) -> text(arguments, 0).endsWith(text(arguments, 1));
            case ASCII ->
                (arguments, context) -> text(arguments, 0).isEmpty()
                        ? 0L
                        : (long) text(arguments, 0).codePointAt(0);
            case UPPER -> (arguments, context) -> text(arguments, 0).toUpperCase(Locale.ROOT);
            case LOWER -> (arguments, context) -> text(arguments, 0).toLowerCase(Locale.ROOT);
            case TO_HEX ->
                ScalarFunction.of(value -> value instanceof byte[] bytes
                        ? HexFormat.of().formatHex(bytes)
                        : Long.toHexString((Long) value));
            case FROM_HEX -> (arguments, context) -> fromHex(text(arguments, 0));
            case TRIM_BOTH -> (arguments, context) -> trim(arguments, true, true);
            case TRIM_LEADING -> (arguments, context) -> trim(arguments, true, false);
            case TRIM_TRAILING -> (arguments, context) -> trim(arguments, false, true);
            case REPLACE ->
                (arguments, context) -> text(arguments, 1).isEmpty()
                        ? text(arguments, 0)
                        : text(arguments, 0).replace(text(arguments, 1), text(arguments, 2));
            case TRANSLATE ->
                (arguments, context) -> translate(text(arguments, 0), text(arguments, 1), text(arguments, 2));
            case LPAD -> (arguments, context) -> pad(arguments, true);
            case RPAD -> (arguments, context) -> pad(arguments, false);
            case REPEAT -> (arguments, context) -> repeat(text(arguments, 0), integer(arguments, 1));
            case SPACE -> (arguments, context) -> repeat(" ", integer(arguments, 0));
            case REVERSE ->
                (arguments, context) ->
                        new StringBuilder(text(arguments, 0)).reverse().toString();
            case INITCAP -> (arguments, context) -> capitalize(text(arguments, 0));
            case CHR -> (arguments, context) -> character(integer(arguments, 0));
            default -> null;
        };
    }

    private static Object concat(Object a, Object b) {
        if (a instanceof byte[] x) {
            byte[] y = (byte[]) b;
            byte[] both = Arrays.copyOf(x, Math.addExact(x.length, y.length));
            System.arraycopy(y, 0, both, x.length, y.length);
            return both;
        }
        return a.toString().concat(b.toString());
    }

    private static String join(String separator, @Nullable Object[] arguments, int from, List<SqlType> types) {
        StringBuilder joined = new StringBuilder();
        boolean first = true;
        for (int i = from; i < arguments.length; i++) {
            if (arguments[i] != null) {
                joined.append(first ? "" : separator).append(types.get(i).format(arguments[i], ZoneOffset.UTC));
                first = false;
            }
        }
        return joined.toString();
    }

    private static Object length(Object value) {
        return value instanceof byte[] bytes ? (long) bytes.length : (long) codePoints(value.toString());
    }

    private static long octets(Object value) {
        return value instanceof byte[] bytes ? bytes.length : value.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    static int codePoints(String text) {
        return text.codePointCount(0, text.length());
    }

    /** Implements SUBSTRING (ISO/IEC 9075-2, subclause 6.32). The range may extend outside the string. */
    private static Object substring(@Nullable Object[] arguments) {
        Object source = argument(arguments, 0);
        long start = integer(arguments, 1);
        long length = (Long) length(source);
        long end = length + 1;
        if (arguments.length > 2) {
            long count = integer(arguments, 2);
            if (count < 0) {
                throw new TarnException(ErrorCode.SUBSTRING_ERROR, "negative substring length not allowed");
            }
            end = start > 0 && count > Long.MAX_VALUE - start ? end : Math.min(end, start + count);
        }
        long from = Math.max(start, 1);
        return from >= end ? part(source, 1, 1) : part(source, from, end);
    }

    /** Returns the slice between two valid 1-based positions. The end is exclusive. */
    private static Object part(Object source, long from, long end) {
        if (source instanceof byte[] bytes) {
            return Arrays.copyOfRange(bytes, (int) from - 1, (int) end - 1);
        }
        String text = (String) source;
        int begin = text.offsetByCodePoints(0, (int) from - 1);
        return text.substring(begin, text.offsetByCodePoints(begin, (int) (end - from)));
    }

    private static long start(@Nullable Object[] arguments) {
        return arguments.length > 2 ? integer(arguments, 2) : 1;
    }

    private static Object position(Object searched, Object source, long start) {
        if (source instanceof byte[] bytes) {
            return positionOfBytes((byte[]) searched, bytes, start);
        }
        String text = (String) source;
        if (start < 1 || start > codePoints(text) + 1L) {
            return 0L;
        }
        int found = text.indexOf((String) searched, text.offsetByCodePoints(0, (int) start - 1));
        return found < 0 ? 0L : text.codePointCount(0, found) + 1L;
    }

    private static long positionOfBytes(byte[] searched, byte[] bytes, long start) {
        for (long from = Math.max(start, 1) - 1; from + searched.length <= bytes.length; from++) {
            if (Arrays.equals(bytes, (int) from, (int) from + searched.length, searched, 0, searched.length)) {
                return from + 1;
            }
        }
        return 0;
    }

    /** Implements OVERLAY (ISO/IEC 9075-2, subclause 6.32), which replaces a substring. */
    private static Object overlay(@Nullable Object[] arguments) {
        Object source = argument(arguments, 0);
        Object replacement = argument(arguments, 1);
        long start = integer(arguments, 2);
        long count = arguments.length > 3 ? integer(arguments, 3) : (Long) length(replacement);
        if (start < 1 || count < 0) {
            throw new TarnException(ErrorCode.SUBSTRING_ERROR, "invalid OVERLAY range: FROM " + start + " FOR " + count)
                    .withHint("The start must be positive and the length must not be negative.");
        }
        Object before = substring(new @Nullable Object[] {source, 1L, start - 1});
        Object after = count > Long.MAX_VALUE - start
                ? part(source, 1, 1)
                : substring(new @Nullable Object[] {source, start + count});
        return concat(concat(before, replacement), after);
    }

    /** Returns the first {@code count} characters. A negative count removes characters from the end instead. */
    private static String left(String text, long count) {
        long length = codePoints(text);
        long end = count >= 0 ? Math.min(count, length) : Math.max(0, length + count);
        return text.substring(0, text.offsetByCodePoints(0, (int) end));
    }

    /** Returns the last {@code count} characters. A negative count removes characters from the start instead. */
    private static String right(String text, long count) {
        long length = codePoints(text);
        long begin = count >= 0 ? Math.max(0, length - count) : count < -length ? length : -count;
        return text.substring(text.offsetByCodePoints(0, (int) begin));
    }

    private static String splitPart(String text, String separator, long number) {
        if (number == 0) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "field position must not be zero");
        }
        String[] parts = separator.isEmpty() ? new String[] {text} : text.split(Pattern.quote(separator), -1);
        long index = number > 0 ? number - 1 : parts.length + number;
        return index < 0 || index >= parts.length ? "" : parts[(int) index];
    }

    private static byte[] fromHex(String text) {
        try {
            return HexFormat.of().parseHex(text.strip());
        } catch (IllegalArgumentException e) {
            throw new TarnException(ErrorCode.INVALID_CAST, "invalid hexadecimal data: \"" + text + "\"", e);
        }
    }

    private static Object trim(@Nullable Object[] arguments, boolean leading, boolean trailing) {
        if (arguments[0] instanceof byte[] bytes) {
            return trimBytes(bytes, arguments, leading, trailing);
        }
        String text = text(arguments, 0);
        String characters = arguments.length > 1 ? text(arguments, 1) : " ";
        int start = 0;
        int end = text.length();
        while (leading && start < end && characters.indexOf(text.codePointAt(start)) >= 0) {
            start += Character.charCount(text.codePointAt(start));
        }
        while (trailing && end > start && characters.indexOf(text.codePointBefore(end)) >= 0) {
            end -= Character.charCount(text.codePointBefore(end));
        }
        return text.substring(start, end);
    }

    private static byte[] trimBytes(byte[] bytes, @Nullable Object[] arguments, boolean leading, boolean trailing) {
        byte[] trimmed = arguments.length > 1 && arguments[1] instanceof byte[] custom ? custom : new byte[1];
        int start = 0;
        int end = bytes.length;
        while (leading && start < end && contains(trimmed, bytes[start])) {
            start++;
        }
        while (trailing && end > start && contains(trimmed, bytes[end - 1])) {
            end--;
        }
        return Arrays.copyOfRange(bytes, start, end);
    }

    private static boolean contains(byte[] bytes, byte searched) {
        for (byte b : bytes) {
            if (b == searched) {
                return true;
            }
        }
        return false;
    }

    /** Replaces each character in {@code from} with its counterpart in {@code to}, or deletes it if there is none. */
    private static String translate(String text, String from, String to) {
        int[] replaced = from.codePoints().toArray();
        int[] replacements = to.codePoints().toArray();
        StringBuilder result = new StringBuilder();
        text.codePoints().forEach(codePoint -> {
            int index = 0;
            while (index < replaced.length && replaced[index] != codePoint) {
                index++;
            }
            if (index == replaced.length) {
                result.appendCodePoint(codePoint);
            } else if (index < replacements.length) {
                result.appendCodePoint(replacements[index]);
            }
        });
        return result.toString();
    }

    private static String pad(@Nullable Object[] arguments, boolean left) {
        String text = text(arguments, 0);
        long target = Math.max(0, integer(arguments, 1));
        String fill = arguments.length > 2 ? text(arguments, 2) : " ";
        checkLength(target);
        int length = codePoints(text);
        if (length >= target) {
            return text.substring(0, text.offsetByCodePoints(0, (int) target));
        }
        if (fill.isEmpty()) {
            return text;
        }
        int missing = (int) target - length;
        String filled = fill.repeat(missing / codePoints(fill) + 1);
        String padding = filled.substring(0, filled.offsetByCodePoints(0, missing));
        return left ? padding + text : text + padding;
    }

    private static String repeat(String text, long count) {
        if (count <= 0 || text.isEmpty()) {
            return "";
        }
        checkLength(count > SqlType.MAX_LENGTH ? count : count * text.length());
        return text.repeat((int) count);
    }

    private static void checkLength(long length) {
        if (length > SqlType.MAX_LENGTH) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "requested length too large")
                    .withDetail("The result would have " + length + " characters, but the maximum is "
                            + SqlType.MAX_LENGTH + ".");
        }
    }

    private static String capitalize(String text) {
        StringBuilder result = new StringBuilder();
        boolean inWord = false;
        for (int i = 0; i < text.length(); ) {
            String character = text.substring(i, i + Character.charCount(text.codePointAt(i)));
            result.append(inWord ? character.toLowerCase(Locale.ROOT) : character.toUpperCase(Locale.ROOT));
            inWord = Character.isLetterOrDigit(text.codePointAt(i));
            i += character.length();
        }
        return result.toString();
    }

    private static String character(long codePoint) {
        boolean valid = codePoint > 0
                && codePoint <= Character.MAX_CODE_POINT
                && (codePoint < Character.MIN_SURROGATE || codePoint > Character.MAX_SURROGATE);
        if (!valid) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid Unicode code point: " + codePoint);
        }
        return Character.toString((int) codePoint);
    }
}
