package org.tarndb.parser.script;

import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A streaming reader for scripts in psql's format. A statement ends at a semicolon, a backslash command ends with its
 * line, and the data for {@code COPY FROM STDIN} follows on the next lines. Only one statement is held in memory.
 */
public final class ScriptReader {
    private record Token(TokenClass kind, String text, int line) {}

    /** The delimiter that starts a string, quoted identifier or comment. */
    private static final Pattern OPENER = Pattern.compile("\\w?'|\"|/\\*|\\$[^$]*\\$");

    private final LineSource source;
    private final @Nullable LineSource externalData;
    private boolean hasInlineData = true;
    private final Deque<Token> tokens = new ArrayDeque<>();
    /** A string, quoted identifier or comment that continues on the next line. */
    private @Nullable Token unclosed;

    private int line;

    private final StringBuilder statement = new StringBuilder();
    private final List<String> words = new ArrayList<>();
    private int statementLine;
    private int depth;

    /**
     * Creates a reader.
     *
     * @param externalData the source of COPY data after the script's last line, or null if all data is in the script
     */
    public ScriptReader(LineSource source, @Nullable LineSource externalData) {
        this.source = source;
        this.externalData = externalData;
    }

    /** Creates a reader for a script that contains no COPY data. */
    public static ScriptReader withSeparateData(LineSource source, LineSource data) {
        ScriptReader reader = new ScriptReader(source, data);
        reader.hasInlineData = false;
        return reader;
    }

    /** Returns the number of the line that was read last. */
    public int line() {
        return line;
    }

    /** Returns the next command or terminated statement, or null at the end of the script. */
    public @Nullable ScriptEntry next() throws IOException {
        do {
            for (Token token = tokens.poll(); token != null; token = tokens.poll()) {
                if (token.text().startsWith("\\")) {
                    return new ScriptEntry(token.text().strip(), token.line(), List.of());
                } else if (!token.text().equals(";") || isInRoutineBody()) {
                    append(token);
                } else if (!statement.isEmpty()) {
                    return takeStatement();
                }
            }
        } while (tokenizeLine());
        if (unclosed != null) {
            append(unclosed);
            unclosed = null;
        }
        return null;
    }

    private boolean isInRoutineBody() {
        return words.contains("ATOMIC") && Completeness.of(statement + ";") == Completeness.NO_SEMICOLON;
    }

    /** Removes and returns the statement that has no semicolon yet, or returns null if there is none. */
    public @Nullable ScriptEntry takeStatement() {
        ScriptEntry entry = statement.isEmpty()
                ? null
                : new ScriptEntry(statement.toString().stripTrailing(), statementLine, List.copyOf(words));
        statement.setLength(0);
        words.clear();
        depth = 0;
        return entry;
    }

    private void append(Token token) {
        if (statement.isEmpty()) {
            if (token.kind() == TokenClass.WHITESPACE || token.kind() == TokenClass.COMMENT) {
                return;
            }
            statementLine = token.line();
        }
        String text = token.text();
        statement.append(text);
        if (text.equals("(")) {
            depth++;
        } else if (text.equals(")")) {
            depth--;
        } else if (depth == 0 && token.kind() != TokenClass.STRING && Character.isLetter(text.charAt(0))) {
            words.add(text.toUpperCase(Locale.ROOT));
        }
    }

    private boolean tokenizeLine() throws IOException {
        String next = readLine();
        if (next == null) {
            return false;
        }
        String text = unclosed == null ? next + "\n" : extend(unclosed.text(), next);
        int firstLine = unclosed == null ? line : unclosed.line();
        unclosed = null;
        for (Highlighter.Span span : Highlighter.highlight(text)) {
            if (text.charAt(span.start()) == '\\') {
                tokens.add(new Token(TokenClass.WHITESPACE, "\n", line));
                tokens.add(new Token(span.kind(), text.substring(span.start()), line));
                break;
            }
            Token token = new Token(
                    span.kind(), text.substring(span.start(), span.end()), span.start() == 0 ? firstLine : line);
            if (span.kind() == TokenClass.ERROR && span.end() == text.length()) {
                unclosed = token;
            } else {
                tokens.add(token);
            }
        }
        return true;
    }

    /** Appends lines to an unclosed token until one may close it. Rescanning the token per line would be quadratic. */
    private String extend(String token, String firstLine) throws IOException {
        Matcher opener = OPENER.matcher(token);
        String prefix = opener.lookingAt() ? opener.group() : token;
        StringBuilder text = new StringBuilder(token);
        for (String next = firstLine; next != null; next = readLine()) {
            text.append(next).append('\n');
            if (Highlighter.highlight(prefix + "\n" + next + "\n").size() > 1) {
                break;
            }
        }
        return text.toString();
    }

    private @Nullable String readLine() throws IOException {
        line++;
        return source.readLine();
    }

    /** Returns the COPY data up to the line {@code \.}. Closing it skips unread data, which must not run as SQL. */
    public Reader copyData() {
        return new CopyData();
    }

    private final class CopyData extends Reader {
        private LineSource lines = hasInlineData ? ScriptReader.this::readLine : () -> null;
        private String current = "";
        private int position;
        private boolean ended;

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            if (position == current.length() && !advance()) {
                return -1;
            }
            int count = Math.min(length, current.length() - position);
            current.getChars(position, position + count, buffer, offset);
            position += count;
            return count;
        }

        private boolean advance() throws IOException {
            if (ended) {
                return false;
            }
            String next = hasInlineData ? readLine() : null;
            if (next == null) {
                if (externalData == null) {
                    throw new EOFException("the script ends before the end-of-data marker \"\\.\"");
                }
                lines = externalData;
                ended = true; // If the user cancels the input, there is nothing to skip.
                next = lines.readLine();
            }
            ended = isEnd(next);
            current = ended ? "" : next + "\n";
            position = 0;
            return !ended;
        }

        @Override
        public void close() throws IOException {
            while (!ended) {
                try {
                    ended = isEnd(lines.readLine());
                } catch (CharacterCodingException e) {
                    // The line is being skipped anyway.
                }
            }
        }

        private static boolean isEnd(@Nullable String text) {
            return text == null || text.equals("\\.") || text.equals("\\.\r");
        }
    }
}
