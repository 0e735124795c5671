package org.tarndb.planner.function.pattern;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A recursive-descent translator from PostgreSQL's regular expressions to RE2's. It also limits the size of the
 * compiled program, because RE2/J expands nested counted repetitions without any limit.
 */
final class RegexTranslator {
    private static final int MAX_SIZE = 20_000;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_REPETITIONS = 255;
    private static final String WORD = "\\p{L}\\p{Nd}_";
    private static final String CONTROL_ESCAPES = "abBefnrtv";
    private static final String CONTROL_CHARACTERS = "\007\b\\\033\f\n\r\t\013";

    /** Whether an expression prefers the longest or the shortest match. Its first quantifier decides. */
    enum Preference {
        NONE,
        LONGEST,
        SHORTEST
    }

    /**
     * A translated subexpression.
     *
     * @param reluctant a variant in which all quantifiers are reluctant
     * @param size the approximate number of instructions
     */
    record Fragment(String regex, String reluctant, Preference preference, long size) {
        Fragment {
            checkSize(size);
        }

        static Fragment of(String regex) {
            return new Fragment(regex, regex, Preference.NONE, 1);
        }

        static Fragment join(List<Fragment> parts, String separator, Preference preference) {
            return new Fragment(
                    parts.stream().map(Fragment::regex).collect(Collectors.joining(separator)),
                    parts.stream().map(Fragment::reluctant).collect(Collectors.joining(separator)),
                    preference,
                    1 + parts.stream().mapToLong(Fragment::size).sum());
        }
    }

    private final String pattern;
    private int index;
    private int depth;
    private boolean ignoreCase;
    private boolean dotMatchesNewline = true;
    private boolean multiline;
    private boolean expanded;
    private boolean literal;

    private RegexTranslator(String pattern) {
        this.pattern = pattern;
    }

    static Fragment translate(String pattern, String flags) {
        checkSize(pattern.length());
        RegexTranslator translator = new RegexTranslator(pattern);
        flags.chars().forEach(flag -> translator.setOption((char) flag, ErrorCode.INVALID_PARAMETER_VALUE));
        return translator.expression();
    }

    static void checkSize(long size) {
        if (size > MAX_SIZE) {
            throw tooComplex();
        }
    }

    static TarnException tooComplex() {
        return invalid("regular expression is too complex");
    }

    private Fragment expression() {
        literal = literal || accept("***=");
        if (!literal) {
            embeddedOptions();
        }
        Fragment body = literal
                ? Fragment.of(pattern.substring(index)
                        .codePoints()
                        .mapToObj(RegexTranslator::quote)
                        .collect(Collectors.joining()))
                : alternatives();
        if (!literal && index < pattern.length()) {
            throw invalid("parentheses () not balanced");
        }
        String options = (ignoreCase ? "(?i)" : "") + (multiline ? "(?m)" : "") + (dotMatchesNewline ? "(?s)" : "");
        return Fragment.join(List.of(Fragment.of(options), body), "", body.preference);
    }

    private void embeddedOptions() {
        accept("***:");
        if (Character.isLetter(peek(2)) && accept("(?")) {
            while (!accept(")")) {
                setOption((char) next(), ErrorCode.INVALID_REGULAR_EXPRESSION);
            }
        }
    }

    private void setOption(char option, ErrorCode error) {
        switch (option) {
            case 'c', 'i' -> ignoreCase = option == 'i';
            case 't', 'x' -> expanded = option == 'x';
            case 'm', 'n', 'p', 's', 'w' -> {
                dotMatchesNewline = option == 's' || option == 'w';
                multiline = option != 's' && option != 'p';
            }
            case 'q' -> literal = true;
            case 'b', 'e' -> throw unsupported("the options b and e");
            default -> throw new TarnException(error, "invalid regular expression option: \"" + option + "\"");
        }
    }

    private Fragment alternatives() {
        List<Fragment> branches = new ArrayList<>();
        do {
            branches.add(branch());
        } while (accept("|"));
        return branches.size() == 1 ? branches.get(0) : Fragment.join(branches, "|", Preference.LONGEST);
    }

    private Fragment branch() {
        List<Fragment> parts = new ArrayList<>();
        Preference preference = Preference.NONE;
        for (skipComments(); index < pattern.length() && peek(0) != '|' && peek(0) != ')'; skipComments()) {
            String constraint = constraint(parts);
            Fragment part = constraint == null ? quantified(atom()) : Fragment.of(constraint);
            preference = preference == Preference.NONE ? part.preference : preference;
            parts.add(part);
        }
        return Fragment.join(parts, "", preference);
    }

    private void skipComments() {
        while (true) {
            if (pattern.startsWith("(?#", index) || (expanded && peek(0) == '#')) {
                int end = pattern.indexOf(peek(0) == '#' ? '\n' : ')', index);
                index = end < 0 ? pattern.length() : end + 1;
            } else if (expanded && Character.isWhitespace(peek(0))) {
                index++;
            } else {
                return;
            }
        }
    }

    /** Translates a zero-width assertion, or returns null if none follows. */
    private @Nullable String constraint(List<Fragment> preceding) {
        if (peek(0) == '^' || peek(0) == '$') {
            return Character.toString(next());
        }
        if (accept("\\m") || accept("[[:<:]]")) {
            return wordBoundary(pattern.substring(index).matches("(?s)\\(*(\\w|\\\\[wd])\\)*+([^*?{].*)?"));
        }
        if (accept("\\M") || accept("[[:>:]]")) {
            String last = preceding.isEmpty() ? "" : preceding.get(preceding.size() - 1).regex;
            return wordBoundary(last.replace("[" + WORD + "]", "w").matches("(?s).*\\w]?[+)]*"));
        }
        int position = peek(0) == '\\' ? "AZyY".indexOf(peek(1)) : -1;
        if (position < 0) {
            return null;
        }
        index += 2;
        return "\\" + "AzbB".charAt(position);
    }

    /**
     * Translates a start-of-word or end-of-word constraint. RE2's word boundary is equivalent only next to a word
     * character.
     */
    private static String wordBoundary(boolean nextToWordCharacter) {
        if (!nextToWordCharacter) {
            throw unsupported("\\m and \\M without an adjacent word character");
        }
        return "\\b";
    }

    private Fragment atom() {
        if (atQuantifier()) {
            throw invalid("quantifier operand invalid");
        }
        String shorthand = shorthandClass();
        if (shorthand != null) {
            return Fragment.of("[" + shorthand + "]");
        }
        if (accept("\\W")) {
            return Fragment.of("[^" + WORD + "]");
        }
        if (accept("(")) {
            return group();
        }
        return Fragment.of(accept("[") ? brackets() : accept(".") ? "." : quote(character()));
    }

    private Fragment group() {
        if (accept("?=") || accept("?!") || accept("?<=") || accept("?<!")) {
            throw unsupported("lookahead and lookbehind constraints");
        }
        if (++depth > MAX_DEPTH) {
            throw tooComplex();
        }
        String open = accept("?:") ? "(?:" : "(";
        Fragment body = alternatives();
        depth--;
        if (!accept(")")) {
            throw invalid("parentheses () not balanced");
        }
        return Fragment.join(List.of(Fragment.of(open), body, Fragment.of(")")), "", body.preference);
    }

    private boolean atQuantifier() {
        return "*+?".indexOf(peek(0)) >= 0 || (peek(0) == '{' && Character.isDigit(peek(1)));
    }

    private Fragment quantified(Fragment atom) {
        skipComments();
        if (!atQuantifier()) {
            return atom;
        }
        int start = index;
        int copies = next() == '{' ? repetitions() : 1;
        String quantifier = pattern.substring(start, index);
        boolean shortest = accept("?");
        boolean fixed = quantifier.startsWith("{") && !quantifier.contains(",");
        String reluctant = atom.reluctant + quantifier + "?";
        return new Fragment(
                shortest && !fixed ? reluctant : atom.regex + quantifier,
                reluctant,
                fixed ? atom.preference : shortest ? Preference.SHORTEST : Preference.LONGEST,
                (atom.size + 1) * copies);
    }

    private int repetitions() {
        int min = number(10, 1, 4);
        int max = accept(",") && peek(0) != '}' ? number(10, 1, 4) : min;
        if (!accept("}") || min > max || max > MAX_REPETITIONS) {
            throw invalid("invalid repetition count(s)");
        }
        return Math.max(max, 1);
    }

    private String brackets() {
        StringBuilder list = new StringBuilder("[");
        if (accept("^")) {
            list.append(dotMatchesNewline ? "^" : "^\\n");
        }
        do {
            list.append(bracketItem());
        } while (!accept("]"));
        return list.append(']').toString();
    }

    private String bracketItem() {
        if (accept("[.") || accept("[=")) {
            throw unsupported("collating elements and equivalence classes");
        }
        if (accept("\\W")) {
            return "\\p{C}\\p{M}\\p{Nl}\\p{No}\\p{Pd}\\p{Pe}\\p{Pf}\\p{Pi}\\p{Po}\\p{Ps}\\p{S}\\p{Z}";
        }
        String characterClass = accept("[:") ? namedClass() : shorthandClass();
        String first = characterClass == null ? quote(character()) : characterClass;
        if (peek(1) == ']' || !accept("-")) {
            return first;
        }
        if (characterClass != null) {
            throw invalid("invalid character range");
        }
        return first + "-" + quote(character());
    }

    private String namedClass() {
        StringBuilder name = new StringBuilder();
        while (!accept(":]")) {
            name.appendCodePoint(next());
        }
        return switch (name.toString()) {
            case "alpha" -> "\\p{L}";
            case "alnum" -> "\\p{L}\\p{Nd}";
            case "word" -> WORD;
            case "upper" -> ignoreCase ? "\\p{L}" : "\\p{Lu}";
            case "lower" -> ignoreCase ? "\\p{L}" : "\\p{Ll}";
            case "print" -> "\\P{C}";
            case "graph" -> "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}";
            case "ascii", "blank", "cntrl", "digit", "punct", "space", "xdigit" -> "[:" + name + ":]";
            default -> throw invalid("invalid character class");
        };
    }

    private @Nullable String shorthandClass() {
        String members = peek(0) != '\\'
                ? null
                : switch (peek(1)) {
                    case 'd' -> "\\d";
                    case 'D' -> "\\D";
                    case 's' -> "[:space:]";
                    case 'S' -> "[:^space:]";
                    case 'w' -> WORD;
                    default -> null;
                };
        index += members == null ? 0 : 2;
        return members;
    }

    /** Reads a character, which may be written as an escape sequence. */
    private int character() {
        boolean escaped = accept("\\");
        int c = next();
        if (!escaped || !isAsciiAlphanumeric(c)) {
            return c;
        }
        if (CONTROL_ESCAPES.indexOf(c) >= 0) {
            return CONTROL_CHARACTERS.charAt(CONTROL_ESCAPES.indexOf(c));
        }
        return switch (c) {
            case 'c' -> next() & 0x1F;
            case 'u' -> number(16, 4, 4);
            case 'U' -> number(16, 8, 8);
            case 'x' -> number(16, 1, 8);
            case '0' -> number(8, 0, 2);
            default ->
                throw Character.isDigit(c) ? unsupported("back references") : invalid("invalid escape \\ sequence");
        };
    }

    private int number(int radix, int minDigits, int maxDigits) {
        int start = index;
        int value = 0;
        while (index - start < maxDigits && Character.digit(peek(0), radix) >= 0) {
            value = value * radix + Character.digit(next(), radix);
        }
        if (index - start < minDigits) {
            throw invalid("invalid number");
        }
        return value;
    }

    private static String quote(int c) {
        return isAsciiAlphanumeric(c) ? Character.toString(c) : "\\x{" + Integer.toHexString(c) + "}";
    }

    private static boolean isAsciiAlphanumeric(int c) {
        return c < 0x80 && Character.isLetterOrDigit(c);
    }

    private char peek(int offset) {
        return index + offset < pattern.length() ? pattern.charAt(index + offset) : 0;
    }

    private int next() {
        if (index >= pattern.length()) {
            throw invalid("unexpected end of pattern");
        }
        int c = pattern.codePointAt(index);
        index += Character.charCount(c);
        return c;
    }

    private boolean accept(String text) {
        boolean found = pattern.startsWith(text, index);
        index += found ? text.length() : 0;
        return found;
    }

    static TarnException invalid(String problem) {
        return new TarnException(ErrorCode.INVALID_REGULAR_EXPRESSION, "invalid regular expression: " + problem);
    }

    private static TarnException unsupported(String feature) {
        return new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, feature + " are not supported in regular expressions");
    }
}
