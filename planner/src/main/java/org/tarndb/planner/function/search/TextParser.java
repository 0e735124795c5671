package org.tarndb.planner.function.search;

import java.nio.charset.StandardCharsets;
import org.tarndb.storage.pattern.Unicode;
import org.tarndb.storage.type.NamedOid;

/**
 * A cursor over the tokens of a text, which it splits like PostgreSQL's default parser in a Unicode locale. A
 * hyphenated word or a URL is followed by its parts. Offsets count UTF-8 bytes. Not thread-safe.
 *
 * <p>Methods whose names end in {@code End} return the offset after a construct, or {@link #NONE}.
 */
public final class TextParser {
    public static final NamedOid NAME = new NamedOid(3722, "default");

    private static final int NONE = -1;

    // The character classes.
    private static final int ASCII_LETTER = 1;
    private static final int DIGIT = 2;
    private static final int OTHER_LETTER = 4;
    private static final int MARK = 8;
    private static final int SPACE = 16;
    private static final int URL_CHARACTER = 32;
    private static final int LETTER = ASCII_LETTER | OTHER_LETTER;
    private static final int ALPHANUMERIC = LETTER | DIGIT;
    private static final int ASCII_ALPHANUMERIC = ASCII_LETTER | DIGIT;
    private static final byte[] ASCII_CLASSES = new byte[128];

    static {
        for (char c = 0; c < ASCII_CLASSES.length; c++) {
            ASCII_CLASSES[c] = (byte) ((Character.isLetter(c) ? ASCII_LETTER : 0)
                    | (Character.isDigit(c) ? DIGIT : 0)
                    | (" \t\n\r\f\013".indexOf(c) >= 0 ? SPACE : 0)
                    | (c > ' ' && c < 0x7F && "\"<>\\^`{|}".indexOf(c) < 0 ? URL_CHARACTER : 0));
        }
    }

    /** The last thing that a path has read. */
    private enum PathState {
        NAME,
        SLASH,
        TILDE,
        DOT_IN_NAME,
        FIRST_DOT,
        DOT_AFTER_SLASH,
        TWO_DOTS,
        INVALID
    }

    private final byte[] text;
    private final Runnable poll;
    private TokenType type = TokenType.BLANK;
    private int start;
    private int end;

    /** The end of the host and of the path in the last URL. */
    private int urlHostEnd;

    private int urlEnd;
    private boolean inHyphenatedWord;

    /** Whether the position is inside a {@code script} or {@code style} element, whose content is blank. */
    private boolean inScript;

    /** Whether the text ends with an escape in a tag's quoted attribute. PostgreSQL drops such a tag. */
    private boolean truncated;

    // Earlier searches have failed up to these offsets. Repeating them would take quadratic time.
    private int noHostBefore;
    private int noPathBefore;
    private int noCommentBefore;

    /** @param poll a check for cancellation, which runs for every token */
    public TextParser(String text, Runnable poll) {
        this.text = text.getBytes(StandardCharsets.UTF_8);
        this.poll = poll;
    }

    public TokenType type() {
        return type;
    }

    public String token() {
        return new String(text, start, end - start, StandardCharsets.UTF_8);
    }

    byte[] bytes() {
        return text;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    /** Moves to the next token, and returns whether there is one. */
    public boolean next() {
        poll.run();
        if (type == TokenType.URL) {
            return found(TokenType.HOST, urlHostEnd);
        }
        if (type.isCompound()) {
            inHyphenatedWord = true;
        } else {
            start = end;
        }
        if (start < urlEnd) {
            return found(TokenType.URL_PATH, urlEnd);
        }
        inHyphenatedWord = inHyphenatedWord && scanPart();
        return inHyphenatedWord || (start < text.length && (scanToken() || (!truncated && scanBlank())));
    }

    private boolean found(TokenType tokenType, int tokenEnd) {
        if (tokenEnd == NONE) {
            return false;
        }
        type = tokenType;
        end = tokenEnd;
        return true;
    }

    private boolean scanToken() {
        int first = text[start];
        if (first == '<' || inScript) {
            return first == '<' && found(TokenType.TAG, tagEnd(start + 1));
        }
        int classes = classes(start);
        if ((classes & ALPHANUMERIC) != 0) {
            return (classes & DIGIT) != 0 ? scanUnsigned() : scanWord();
        }
        return switch (first) {
            case '+', '-' -> is(start + 1, DIGIT) && scanSigned();
            case '&' -> found(TokenType.ENTITY, entityEnd(start + 1));
            case '/' -> scanPath(start, PathState.SLASH);
            case '~' -> scanPath(start, PathState.TILDE);
            case '.' -> scanPath(start, PathState.FIRST_DOT);
            default -> false;
        };
    }

    private boolean scanBlank() {
        int at = after(start);
        for (; at < text.length && text[at] != '<'; at = after(at)) {
            int c = text[at];
            if (!inScript && (is(at, ALPHANUMERIC) || c == '-' || c == '+' || c == '&' || c == '/')) {
                break;
            }
        }
        return found(TokenType.BLANK, at);
    }

    private boolean scanWord() {
        int at = skip(start, ASCII_LETTER);
        int c = byteAt(at);
        if (c == ' ') {
            return found(TokenType.ASCIIWORD, at);
        }
        if (c == ':' && byteAt(at + 1) == '/' && byteAt(at + 2) == '/') {
            return found(TokenType.PROTOCOL, at + 3);
        }
        return (at > start && scanAddress()) || finishWord();
    }

    /** Reads a word that is not a host name or a number, with anything that it is the start of. */
    private boolean finishWord() {
        int at = skip(start, ALPHANUMERIC | MARK);
        TokenType word = classify(at, TokenType.ASCIIWORD, TokenType.WORD, TokenType.NUMWORD);
        int c = byteAt(at);
        if (word != TokenType.WORD
                && ((c == '@' && found(TokenType.EMAIL, domainEnd(at + 1)))
                        || (c == '/' && scanPath(at, PathState.SLASH))
                        || (c == '.' && scanPath(at, PathState.DOT_IN_NAME)))) {
            return true;
        }
        int last = at;
        while (byteAt(last) == '-' && startsPart(last + 1)) {
            last = skip(last + 1, ALPHANUMERIC | MARK);
        }
        return found(
                last == at ? word : classify(last, TokenType.ASCIIHWORD, TokenType.HWORD, TokenType.NUMHWORD), last);
    }

    private TokenType classify(int to, TokenType ascii, TokenType letters, TokenType withDigits) {
        TokenType result = ascii;
        for (int at = start; at < to; at++) {
            if (text[at] < 0) {
                result = letters;
            } else if (is(at, DIGIT)) {
                return withDigits;
            }
        }
        return result;
    }

    private boolean startsPart(int at) {
        return is(at, LETTER) || (is(at, DIGIT) && is(skip(at, DIGIT), LETTER | MARK));
    }

    private boolean scanPart() {
        if (startsPart(start)) {
            int at = skip(start, ALPHANUMERIC | MARK);
            return found(classify(at, TokenType.HWORD_ASCIIPART, TokenType.HWORD_PART, TokenType.HWORD_NUMPART), at);
        }
        return byteAt(start) == '-' && is(start + 1, ALPHANUMERIC | MARK) && found(TokenType.BLANK, start + 1);
    }

    private boolean scanUnsigned() {
        int at = skip(start, DIGIT);
        if (found(TokenType.SFLOAT, exponentEnd(at)) || scanAddress()) {
            return true;
        }
        if (is(at, LETTER | MARK)) {
            return finishWord();
        }
        int fraction = fractionEnd(at);
        if (fraction == NONE) {
            return (byteAt(at) == '/' && scanPath(at, PathState.SLASH)) || found(TokenType.UINT, at);
        }
        int version = NONE;
        for (int next = fractionEnd(fraction); next != NONE; next = fractionEnd(next)) {
            version = next;
        }
        return found(TokenType.VERSION, version) || finishNumber(TokenType.FLOAT, fraction);
    }

    private boolean scanSigned() {
        int at = skip(start + 1, DIGIT);
        int fraction = fractionEnd(at);
        if (fraction == NONE) {
            return finishNumber(TokenType.INT, at);
        }
        // A version number has no sign.
        return fractionEnd(fraction) != NONE
                ? found(TokenType.BLANK, start + 1)
                : finishNumber(TokenType.FLOAT, fraction);
    }

    private boolean finishNumber(TokenType plain, int at) {
        return found(TokenType.SFLOAT, exponentEnd(at)) || found(plain, at);
    }

    private int fractionEnd(int at) {
        return byteAt(at) == '.' ? digitsEnd(at + 1) : NONE;
    }

    private int exponentEnd(int at) {
        return isOneOf(at, "eE") ? digitsEnd(isOneOf(at + 1, "+-") ? at + 2 : at + 1) : NONE;
    }

    private int digitsEnd(int at) {
        return is(at, DIGIT) ? skip(at, DIGIT) : NONE;
    }

    /** Reads an email address, a URL or a host name. */
    private boolean scanAddress() {
        if (start < noHostBefore) {
            return false;
        }
        int labels = labelsEnd(start);
        noHostBefore = labels;
        if (byteAt(labels) == '@' && found(TokenType.EMAIL, domainEnd(labels + 1))) {
            return true;
        }
        int host = hostEnd(start, labels);
        if (host != NONE && byteAt(host) == '/' && is(host + 1, URL_CHARACTER)) {
            urlHostEnd = host;
            urlEnd = skip(host, URL_CHARACTER);
            return found(TokenType.URL, urlEnd);
        }
        return found(TokenType.HOST, host);
    }

    /** Skips runs of letters and digits that are separated by single dots, hyphens or underscores. */
    private int labelsEnd(int from) {
        int at = skip(from, ASCII_ALPHANUMERIC);
        while (isOneOf(at, ".-_") && is(at + 1, ASCII_ALPHANUMERIC)) {
            at = skip(at + 1, ASCII_ALPHANUMERIC);
        }
        return at;
    }

    /** Finds the last label that follows a dot and consists of two or more letters, and includes a port. */
    private int hostEnd(int from, int labelsEnd) {
        for (int dot = labelsEnd - 3; dot > from; dot--) {
            int at = text[dot] == '.' ? skip(dot + 1, ASCII_LETTER) : dot;
            if (at > dot + 2 && !is(at, DIGIT)) {
                return byteAt(at) == ':' && is(at + 1, DIGIT) ? skip(at + 1, DIGIT) : at;
            }
        }
        return NONE;
    }

    private int domainEnd(int at) {
        boolean isNumber = is(at, DIGIT) && exponentEnd(skip(at, DIGIT)) != NONE;
        return is(at, ASCII_ALPHANUMERIC) && !isNumber ? hostEnd(at, labelsEnd(at)) : NONE;
    }

    /** Reads the longest path that continues after the character at an offset. */
    private boolean scanPath(int from, PathState first) {
        int pathEnd = NONE;
        PathState state = first;
        int at = from + 1;
        if (first == PathState.SLASH && at < noPathBefore) {
            return false;
        }
        for (; state != PathState.INVALID; at++) {
            int c = byteAt(at);
            if (state == PathState.NAME
                    || (state == PathState.TWO_DOTS && (at == text.length || c == '/' || is(at, SPACE)))) {
                pathEnd = at;
            }
            state = advance(state, c == '_' || is(at, ASCII_ALPHANUMERIC) ? 'a' : c);
        }
        noPathBefore = pathEnd == NONE ? at - 1 : 0;
        return found(TokenType.FILE, pathEnd);
    }

    private static PathState advance(PathState state, int c) {
        PathState next = switch (c) {
            case 'a' -> state == PathState.FIRST_DOT || state == PathState.TWO_DOTS ? null : PathState.NAME;
            case '-' -> state == PathState.NAME ? state : null;
            case '~' -> state == PathState.SLASH ? PathState.TILDE : null;
            case '/' -> state == PathState.SLASH || state == PathState.DOT_IN_NAME ? null : PathState.SLASH;
            case '.' ->
                switch (state) {
                    case NAME -> PathState.DOT_IN_NAME;
                    case SLASH -> PathState.DOT_AFTER_SLASH;
                    case FIRST_DOT, DOT_AFTER_SLASH -> PathState.TWO_DOTS;
                    default -> null;
                };
            default -> null;
        };
        return next == null ? PathState.INVALID : next;
    }

    private int entityEnd(int from) {
        int at;
        if (byteAt(from) != '#') {
            at = is(from, ASCII_LETTER) || isOneOf(from, ":_") ? xmlNameEnd(from) : NONE;
        } else if (isOneOf(from + 1, "xX")) {
            at = NONE;
            for (int digit = from + 2; isOneOf(digit, "0123456789abcdefABCDEF"); digit++) {
                at = digit + 1;
            }
        } else {
            at = digitsEnd(from + 1);
        }
        return at != NONE && byteAt(at) == ';' ? at + 1 : NONE;
    }

    private int xmlNameEnd(int from) {
        int at = from;
        while (is(at, ALPHANUMERIC) || isOneOf(at, ":_.-")) {
            at = after(at);
        }
        return at;
    }

    private int tagEnd(int from) {
        if (startsWith(from, "!--")) {
            for (int at = Math.max(from + 3, noCommentBefore); at < text.length; at++) {
                if (startsWith(at, "-->")) {
                    return at + 3;
                }
            }
            noCommentBefore = text.length;
            return NONE;
        }
        if (startsWith(from, "!d") || (byteAt(from) == '?' && byteAt(from + 1) == 'x')) {
            return attributesEnd(from + 2);
        }
        int name = byteAt(from) == '/' ? from + 1 : from;
        if (!is(name, ASCII_LETTER) && !isOneOf(from, ":_")) {
            return NONE;
        }
        int at = xmlNameEnd(name);
        if (startsWith(at, "/>")) {
            return at + 2;
        }
        if (byteAt(at) != '>' && !is(at, SPACE)) {
            return NONE;
        }
        if (startsWith(name, at - name == "style".length() ? "style" : "script") && at - name <= "script".length()) {
            inScript = name == from;
        }
        return attributesEnd(at);
    }

    private int attributesEnd(int from) {
        int at = from;
        for (int quote = 0; at < text.length && (quote != 0 || text[at] != '>'); at = after(at)) {
            int c = text[at];
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
                if (c == '\\' && at + 1 < text.length) {
                    truncated = after(++at) == text.length;
                }
            } else if (c == '\'' || c == '"') {
                quote = c;
            } else if (!is(at, ASCII_ALPHANUMERIC | SPACE) && !isOneOf(at, "=-_#/:.&?%~")) {
                return NONE;
            }
        }
        return at < text.length ? at + 1 : NONE;
    }

    /** Compares with ASCII text in lower case, ignoring the case of letters. */
    private boolean startsWith(int at, String expected) {
        for (int i = 0; i < expected.length(); i++) {
            if (byteAt(at + i) + (is(at + i, ASCII_LETTER) && text[at + i] < 'a' ? 'a' - 'A' : 0)
                    != expected.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private int byteAt(int at) {
        return at < text.length ? text[at] : 0;
    }

    private boolean isOneOf(int at, String characters) {
        return byteAt(at) > 0 && characters.indexOf(text[at]) >= 0;
    }

    private boolean is(int at, int wanted) {
        return (classes(at) & wanted) != 0;
    }

    private int skip(int from, int wanted) {
        int at = from;
        while (is(at, wanted)) {
            at = after(at);
        }
        return at;
    }

    /** Returns the offset of the next character. */
    private int after(int at) {
        return at + (text[at] >= 0 ? 1 : Integer.numberOfLeadingZeros(~text[at] << 24));
    }

    private int classes(int at) {
        int first = byteAt(at);
        return first >= 0 ? ASCII_CLASSES[first] : unicodeClasses(at);
    }

    private int unicodeClasses(int at) {
        int next = after(at);
        int c = text[at] & (0x7F >> (next - at));
        for (int i = at + 1; i < next; i++) {
            c = c << 6 | (text[i] & 0x3F);
        }
        if (Unicode.isAlphabetic(c) || Unicode.isDigit(c)) {
            return OTHER_LETTER;
        }
        return switch (Unicode.getType(c)) {
            case Character.NON_SPACING_MARK,
                    Character.ENCLOSING_MARK,
                    Character.COMBINING_SPACING_MARK,
                    Character.FORMAT -> MARK;
            default -> Character.isWhitespace(c) ? SPACE : 0;
        };
    }
}
