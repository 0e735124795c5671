package org.tarndb.storage.pattern;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The character properties of Unicode 16.0, which PostgreSQL 18 also uses. SQL functions call these methods instead of
 * their namesakes in {@link Character}. Each JDK implements another version of Unicode, so changing the JDK would
 * otherwise change the keys of an index on {@code lower(name)} or {@code to_tsvector(body)}.
 */
public final class Unicode {
    private static final int ASCII_END = 0x80;

    private Unicode() {}

    /** The properties of the code points from {@code first} to the start of the next range. */
    private record Range(
            int first, int type, boolean alphabetic, boolean lower, boolean upper, int lowerOffset, int upperOffset) {
        static Range parse(String line) {
            String[] fields = line.split(" ", -1);
            return new Range(
                    Integer.parseInt(fields[0], 16),
                    Integer.parseInt(fields[1]),
                    fields[2].contains("a"),
                    fields[2].contains("l"),
                    fields[2].contains("u"),
                    Integer.parseInt(fields[3]),
                    Integer.parseInt(fields[4]));
        }
    }

    /** A holder that loads the table when the first character outside ASCII is looked up. */
    private static final class Table {
        private static final List<Range> RANGES = load();
        private static final int[] STARTS =
                RANGES.stream().mapToInt(Range::first).toArray();

        /** The index of the range of each character in the Basic Multilingual Plane. */
        private static final char[] BASIC_PLANE = indexBasicPlane();

        /** The characters that are involved in normalization and were added after Unicode 13.0 (JDK 17). */
        static final Pattern NEWLY_NORMALIZED = Pattern.compile(("[897-89F 8CA-8D2 C3C 1715 1AC1-1ACE 1DFA A7F2-A7F4"
                        + " 105C9 105D2 105DA 105E4 10781-10785 10787-107B0 107B2-107BA 10D69-10D6D 10EFD-10EFF"
                        + " 10F82-10F85 11070 11382-11385 1138B 1138E 11390-11391 113B8 113BB 113C2 113C5 113C7-113C9"
                        + " 113CE-113D0 11F41-11F42 1611E-16129 1612F 16D63 16D67-16D6A 1CCD6-1CCF9 1E030-1E06D 1E08F"
                        + " 1E2AE 1E4EC-1E4EF 1E5EE-1E5EF]")
                .replaceAll(" ?(\\w+)", "\\\\x{$1}"));

        static Range of(int c) {
            if (c < BASIC_PLANE.length) {
                return RANGES.get(BASIC_PLANE[c]);
            }
            int index = Arrays.binarySearch(STARTS, c);
            return RANGES.get(index >= 0 ? index : -index - 2);
        }

        private static List<Range> load() {
            try (InputStream in = Objects.requireNonNull(Unicode.class.getResourceAsStream("unicode.txt"))) {
                return new String(in.readAllBytes(), US_ASCII)
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(Range::parse)
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static char[] indexBasicPlane() {
            char[] indexes = new char[Character.MIN_SUPPLEMENTARY_CODE_POINT];
            for (int i = 0; STARTS[i] < indexes.length; i++) {
                Arrays.fill(indexes, STARTS[i], Math.min(STARTS[i + 1], indexes.length), (char) i);
            }
            return indexes;
        }
    }

    /** Returns the general category, as one of the constants in {@link Character}. */
    public static int getType(int c) {
        return c < ASCII_END ? Character.getType(c) : Table.of(c).type;
    }

    public static boolean isDefined(int c) {
        return getType(c) != Character.UNASSIGNED;
    }

    public static boolean isDigit(int c) {
        return getType(c) == Character.DECIMAL_DIGIT_NUMBER;
    }

    public static boolean isLetterOrDigit(int c) {
        int type = getType(c);
        return (type >= Character.UPPERCASE_LETTER && type <= Character.OTHER_LETTER) || isDigit(c);
    }

    public static boolean isAlphabetic(int c) {
        return c < ASCII_END ? Character.isAlphabetic(c) : Table.of(c).alphabetic;
    }

    public static boolean isLowerCase(int c) {
        return c < ASCII_END ? Character.isLowerCase(c) : Table.of(c).lower;
    }

    public static boolean isUpperCase(int c) {
        return c < ASCII_END ? Character.isUpperCase(c) : Table.of(c).upper;
    }

    public static int toLowerCase(int c) {
        return c < ASCII_END ? Character.toLowerCase(c) : c + Table.of(c).lowerOffset;
    }

    public static int toUpperCase(int c) {
        return c < ASCII_END ? Character.toUpperCase(c) : c + Table.of(c).upperOffset;
    }

    /**
     * Converts a text to a normal form. Unicode never changes the normalization of an assigned character, so all JDKs
     * agree on the characters that all of them know.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if JDK 17 could not normalize a character
     */
    public static String normalize(String text, Normalizer.Form form) {
        Matcher unsupported = Table.NEWLY_NORMALIZED.matcher(text);
        if (unsupported.find()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    String.format(
                            Locale.ROOT,
                            "normalization of character U+%04X is not supported",
                            text.codePointAt(unsupported.start())));
        }
        StringBuilder result = new StringBuilder();
        int start = 0;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            int c = text.codePointAt(i);
            if (!isDefined(c)) { // A later JDK may define it.
                result.append(Normalizer.normalize(text.substring(start, i), form))
                        .appendCodePoint(c);
                start = i + Character.charCount(c);
            }
        }
        return result.append(Normalizer.normalize(text.substring(start), form)).toString();
    }
}
