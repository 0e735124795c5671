package org.tarndb.storage.pattern;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.RegexNode.Alternatives;
import org.tarndb.storage.pattern.RegexNode.Characters;
import org.tarndb.storage.pattern.RegexNode.Condition;
import org.tarndb.storage.pattern.RegexNode.Constraint;
import org.tarndb.storage.pattern.RegexNode.Group;
import org.tarndb.storage.pattern.RegexNode.Preference;
import org.tarndb.storage.pattern.RegexNode.Repetition;
import org.tarndb.storage.pattern.RegexNode.Sequence;

/** A single-use parser for PostgreSQL's regular expressions. Character classes are those of {@code pg_c_utf8}. */
final class RegexParser {
    private static final int MAX_SIZE = 20_000;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_REPETITIONS = 255;
    /** Each lookaround constraint needs one bit for each character of the text. */
    private static final int MAX_LOOKAROUNDS = 64;

    private static final String CONTROL_ESCAPES = "abBefnrtv";
    private static final String CONTROL_CHARACTERS = "\007\b\\\033\f\n\r\t\013";

    private final String pattern;
    /** Whether only ASCII characters have a case or belong to a class. */
    private final boolean ascii;

    private final boolean icu;

    private int index;
    private int depth;
    private int groupCount;
    private int lookaroundCount;
    private int lookaroundDepth;
    private boolean ignoreCase;
    private boolean dotMatchesNewline = true;
    private boolean multiline;
    private boolean expanded;
    private boolean literal;

    RegexParser(String pattern, String flags, Regex.Classes classes) {
        this.ascii = classes == Regex.Classes.ASCII;
        this.icu = classes == Regex.Classes.ICU;
        checkSize(pattern.length());
        this.pattern = pattern;
        flags.chars().forEach(flag -> setOption((char) flag, ErrorCode.INVALID_PARAMETER_VALUE));
    }

    /** Returns the number of capturing groups that have been parsed. */
    int groupCount() {
        return groupCount;
    }

    static void checkSize(long size) {
        if (size > MAX_SIZE) {
            throw tooComplex();
        }
    }

    private static TarnException tooComplex() {
        return invalid("regular expression is too complex");
    }

    RegexNode parse() {
        literal = literal || accept("***=");
        if (!literal) {
            embeddedOptions();
        }
        if (literal) {
            return new Sequence(pattern.substring(index)
                    .codePoints()
                    .<RegexNode>mapToObj(c -> new Characters(single(c)))
                    .toList());
        }
        RegexNode body = alternatives();
        if (index < pattern.length()) {
            throw invalid("parentheses () not balanced");
        }
        return body;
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

    private RegexNode alternatives() {
        List<RegexNode> branches = new ArrayList<>();
        do {
            branches.add(branch());
        } while (accept("|"));
        return branches.size() == 1 ? branches.get(0) : new Alternatives(branches);
    }

    private RegexNode branch() {
        List<RegexNode> items = new ArrayList<>();
        for (skipComments(); index < pattern.length() && peek(0) != '|' && peek(0) != ')'; skipComments()) {
            Condition condition = constraint();
            RegexNode constraint = condition == null ? lookaround() : new Constraint(condition);
            items.add(constraint == null ? quantified(atom()) : constraint);
        }
        return items.size() == 1 ? items.get(0) : new Sequence(items);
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

    /** Reads a zero-width assertion, or returns null if none follows. */
    private @Nullable Condition constraint() {
        if (multiline && accept("^")) {
            return (text, at) -> at == 0 || text.charAt(at - 1) == '\n';
        }
        if (multiline && accept("$")) {
            return (text, at) -> at == text.length() || text.charAt(at) == '\n';
        }
        if (accept("^") || accept("\\A")) {
            return (text, at) -> at == 0;
        }
        if (accept("$") || accept("\\Z")) {
            return (text, at) -> at == text.length();
        }
        if (accept("\\m") || accept("[[:<:]]")) {
            return (text, at) -> !followsWord(text, at) && precedesWord(text, at);
        }
        if (accept("\\M") || accept("[[:>:]]")) {
            return (text, at) -> followsWord(text, at) && !precedesWord(text, at);
        }
        if (accept("\\y")) {
            return (text, at) -> followsWord(text, at) != precedesWord(text, at);
        }
        return accept("\\Y") ? (text, at) -> followsWord(text, at) == precedesWord(text, at) : null;
    }

    private boolean followsWord(String text, int position) {
        return position > 0 && restrict(this::isWord).test(text.codePointBefore(position));
    }

    private boolean precedesWord(String text, int position) {
        return position < text.length() && restrict(this::isWord).test(text.codePointAt(position));
    }

    private RegexNode atom() {
        if (atQuantifier()) {
            throw invalid("quantifier operand invalid");
        }
        if (accept("(")) {
            return group();
        }
        if (accept(".")) {
            return new Characters(complement(c -> false));
        }
        IntPredicate members = accept("[") ? brackets() : shorthandClass();
        return new Characters(members == null ? single(character()) : members);
    }

    /** Reads a lookahead or lookbehind constraint, or returns null if none follows. */
    private @Nullable RegexNode lookaround() {
        boolean behind = accept("(?<=") || accept("(?<!");
        if (!behind && !accept("(?=") && !accept("(?!")) {
            return null;
        }
        if (++lookaroundCount > MAX_LOOKAROUNDS) {
            throw tooComplex();
        }
        boolean negated = pattern.charAt(index - 1) == '!';
        lookaroundDepth++;
        RegexNode body = parenthesized();
        lookaroundDepth--;
        return new RegexNode.Lookaround(body, behind, negated);
    }

    private RegexNode group() {
        int number = accept("?:") || lookaroundDepth > 0 ? 0 : ++groupCount;
        RegexNode body = parenthesized();
        return number == 0 ? body : new Group(number, body);
    }

    private RegexNode parenthesized() {
        if (++depth > MAX_DEPTH) {
            throw tooComplex();
        }
        RegexNode body = alternatives();
        depth--;
        if (!accept(")")) {
            throw invalid("parentheses () not balanced");
        }
        return body;
    }

    private boolean atQuantifier() {
        int digit = 1;
        while (expanded && Character.isWhitespace(peek(digit))) {
            digit++;
        }
        return "*+?".indexOf(peek(0)) >= 0 || (peek(0) == '{' && isDigit(peek(digit)));
    }

    /** Reads one bound of a counted repetition, which may be absent. */
    private int bound() {
        skipComments();
        int bound = peek(0) == '}' ? RegexNode.UNBOUNDED : number(10, 1, 4);
        skipComments();
        return bound;
    }

    private RegexNode quantified(RegexNode atom) {
        skipComments();
        if (!atQuantifier()) {
            return atom;
        }
        int symbol = next();
        int min = symbol == '+' ? 1 : 0;
        int max = symbol == '?' ? 1 : RegexNode.UNBOUNDED;
        boolean fixed = false;
        if (symbol == '{') {
            min = bound();
            fixed = !accept(",");
            max = fixed ? min : bound();
            if (!accept("}") || (max != RegexNode.UNBOUNDED && min > max) || Math.max(min, max) > MAX_REPETITIONS) {
                throw invalid("invalid repetition count(s)");
            }
        }
        Preference preference = accept("?") ? Preference.SHORTEST : Preference.LONGEST;
        return max == 0
                ? new Sequence(List.of())
                : new Repetition(atom, min, max, fixed ? Preference.NONE : preference);
    }

    private IntPredicate brackets() {
        boolean negated = accept("^");
        List<IntPredicate> items = new ArrayList<>();
        do {
            items.add(bracketItem());
        } while (!accept("]"));
        IntPredicate members = c -> {
            for (IntPredicate item : items) {
                if (item.test(c)) {
                    return true;
                }
            }
            return false;
        };
        return negated ? complement(members) : members;
    }

    private IntPredicate complement(IntPredicate members) {
        return dotMatchesNewline ? members.negate() : c -> c != '\n' && !members.test(c);
    }

    private IntPredicate bracketItem() {
        if (accept("[.") || accept("[=")) {
            throw unsupported("collating elements and equivalence classes");
        }
        IntPredicate characterClass = accept("[:") ? namedClass() : shorthandClass();
        int low = characterClass == null ? character() : 0;
        if (peek(1) == ']' || !accept("-")) {
            return characterClass == null ? single(low) : characterClass;
        }
        int high = character();
        if (characterClass != null || low > high) {
            throw invalid("invalid character range");
        }
        IntPredicate range = c -> low <= c && c <= high;
        return ignoreCase
                ? c -> range.test(c)
                        || hasCase(range, Unicode.toLowerCase(c), c)
                        || hasCase(range, Unicode.toUpperCase(c), c)
                : range;
    }

    /** Returns whether {@code member} is in a range and has {@code c} as its upper or lower case. */
    private boolean hasCase(IntPredicate range, int member, int c) {
        return range.test(member) && isCaseOf(member, c);
    }

    private boolean isCaseOf(int member, int c) {
        if (ascii && Math.max(member, c) >= 0x80) {
            return c == member;
        }
        return c == Unicode.toLowerCase(member) || c == Unicode.toUpperCase(member);
    }

    private IntPredicate single(int member) {
        return ignoreCase ? c -> isCaseOf(member, c) : c -> c == member;
    }

    private IntPredicate namedClass() {
        StringBuilder name = new StringBuilder();
        while (!accept(":]")) {
            name.appendCodePoint(next());
        }
        IntPredicate members = switch (name.toString()) {
            case "alpha" -> icu ? c -> Unicode.isLetterOrDigit(c) && !Unicode.isDigit(c) : Unicode::isAlphabetic;
            case "alnum" -> c -> c != '_' && isWord(c);
            case "word" -> this::isWord;
            case "upper" -> ignoreCase ? Unicode::isAlphabetic : Unicode::isUpperCase;
            case "lower" -> ignoreCase ? Unicode::isAlphabetic : Unicode::isLowerCase;
            case "print" -> c -> isGraphic(c) || Unicode.getType(c) == Character.SPACE_SEPARATOR;
            case "graph" -> RegexParser::isGraphic;
            case "ascii" -> c -> c < 0x80;
            case "blank" -> c -> c == ' ' || c == '\t';
            case "cntrl" -> Character::isISOControl;
            case "digit" -> icu ? Unicode::isDigit : RegexParser::isDigit;
            case "punct" -> this::isPunctuation;
            case "space" -> RegexParser::isSpace;
            case "xdigit" -> c -> c < 0x80 && Character.digit(c, 16) >= 0;
            default -> throw invalid("invalid character class");
        };
        return name.toString().equals("cntrl") ? members : restrict(members);
    }

    private IntPredicate restrict(IntPredicate members) {
        return ascii ? c -> c < 0x80 && members.test(c) : members;
    }

    private @Nullable IntPredicate shorthandClass() {
        IntPredicate members = switch (peek(0) == '\\' ? peek(1) : 0) {
            case 'd', 'D' -> icu ? Unicode::isDigit : RegexParser::isDigit;
            case 's', 'S' -> RegexParser::isSpace;
            case 'w', 'W' -> this::isWord;
            default -> null;
        };
        if (members == null) {
            return null;
        }
        index++;
        return Unicode.isUpperCase(next()) ? restrict(members).negate() : restrict(members);
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private boolean isWord(int c) {
        return (icu ? Unicode.isLetterOrDigit(c) : Unicode.isAlphabetic(c) || isDigit(c)) || c == '_';
    }

    private static boolean isSpace(int c) {
        return Character.isSpaceChar(c) || (c >= '\t' && c <= '\r') || c == 0x85;
    }

    private static boolean isGraphic(int c) {
        return Unicode.isDefined(c) && !Character.isISOControl(c) && !isSpace(c);
    }

    /** Tests for punctuation or a symbol. Java numbers these categories consecutively. */
    private boolean isPunctuation(int c) {
        int category = Unicode.getType(c);
        return category >= Character.DASH_PUNCTUATION
                && category <= Character.FINAL_QUOTE_PUNCTUATION
                && !(icu
                        ? category >= Character.MATH_SYMBOL && category <= Character.OTHER_SYMBOL
                        : Unicode.isAlphabetic(c));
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

    private static TarnException invalid(String problem) {
        return new TarnException(ErrorCode.INVALID_REGULAR_EXPRESSION, "invalid regular expression: " + problem);
    }

    private static TarnException unsupported(String feature) {
        return new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, feature + " are not supported in regular expressions");
    }
}
