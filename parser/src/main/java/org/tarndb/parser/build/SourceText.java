package org.tarndb.parser.build;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName.RoutineId;
import org.tarndb.parser.error.ParseException;

/** The text being parsed. It maps tokens to positions. */
public final class SourceText {
    private static final Pattern ROUTINE_ID = Pattern.compile("/\\* tarn:(id|overload) (\\d{1,18}) \\*/ ");

    /** Recent names by a hash code, because statements repeat them. Races are harmless. */
    private static final @Nullable Word[] WORDS = new Word[1024];

    /** A word as it is written, and as an unquoted name. */
    record Word(String text, String name) {
        Word(String text) {
            this(text, Identifier.truncate(Identifier.fold(text)));
        }
    }

    private final String text;

    /** The code point indexes of the characters that take two chars. ANTLR counts offsets in code points. */
    private final int[] supplementary;

    /** The latest position. Nested nodes often start at the same token. */
    private Position latest = new Position(1, 1, 0);

    public SourceText(String text) {
        this.text = text;
        this.supplementary = new int[text.length() - text.codePointCount(0, text.length())];
        for (int offset = 0, found = 0; found < supplementary.length; offset++) {
            if (Character.isSupplementaryCodePoint(text.codePointAt(offset))) {
                supplementary[found] = offset - found;
                found++;
                offset++;
            }
        }
    }

    /** Returns a keyword, an unquoted identifier or an operator of this text, together with its folded form. */
    Word word(Token token) {
        int start = token.getStartIndex();
        int length = token.getStopIndex() - start + 1;
        if (supplementary.length > 0 || length < 1 || length > Identifier.MAX_BYTES) {
            return new Word(token.getText());
        }
        int slot = ((text.charAt(start) * 31 + text.charAt(start + length / 2)) * 31
                        + text.charAt(start + length - 1)
                        + 97 * length)
                % WORDS.length;
        Word word = WORDS[slot];
        if (word == null || word.text.length() != length || !text.startsWith(word.text, start)) {
            word = new Word(text.substring(start, start + length));
            WORDS[slot] = word;
        }
        return word;
    }

    /** Returns the position of a token's first character. */
    public Position position(Token token) {
        int codePoints = Math.max(0, token.getStartIndex());
        int found = supplementary.length == 0 ? 0 : Arrays.binarySearch(supplementary, codePoints);
        int offset = codePoints + (found < 0 ? -found - 1 : found);
        if (offset != latest.offset()) {
            latest = new Position(token.getLine(), token.getCharPositionInLine() + 1, offset);
        }
        return latest;
    }

    Position position(ParserRuleContext context) {
        return position(context.getStart());
    }

    /** Returns whether some text, such as a comment, directly precedes a position. */
    boolean follows(Position position, String prefix) {
        return text.startsWith(prefix, position.offset() - prefix.length());
    }

    /** Returns the routine ID that directly precedes a position, or null. */
    @Nullable
    RoutineId routineId(Position position) {
        if (!follows(position, "*/ ")) {
            return null;
        }
        Matcher comment = ROUTINE_ID
                .matcher(text)
                .region(Math.max(0, text.lastIndexOf("/*", position.offset())), position.offset());
        return comment.matches()
                ? new RoutineId(
                        Long.parseLong(comment.group(2)), !comment.group(1).equals("id"), position)
                : null;
    }

    /** Returns the text from the start of one node to the start of another. */
    String between(ParserRuleContext first, ParserRuleContext next) {
        return text.substring(position(first).offset(), position(next).offset());
    }

    ParseException unsupported(ParserRuleContext context, String feature) {
        return ParseException.unsupported(position(context), feature);
    }

    ParseException error(ParserRuleContext context, String message, @Nullable String hint) {
        return error(context.getStart(), message, hint);
    }

    /** Creates an error at a token. */
    public ParseException error(Token token, String message, @Nullable String hint) {
        return new ParseException(position(token), message, hint);
    }
}
