package org.tarndb.cli.shell.input;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jline.reader.EOFError;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jline.reader.Reference;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.output.Screen;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.script.Completeness;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.LineSource;
import org.tarndb.parser.script.ScriptEntry;
import org.tarndb.parser.script.ScriptReader;
import org.tarndb.parser.script.TokenClass;

/** The interactive editor, with multi-line input, highlighting, completion and history. */
public final class LineEditor {
    private static final int HISTORY_ENTRIES = 5000;

    private final LineReader reader;
    private final Deque<String> pastedData = new ArrayDeque<>();

    /**
     * Creates an editor.
     *
     * @param connection the source of table and column names
     * @param commands the backslash commands to complete
     */
    public LineEditor(Terminal terminal, Supplier<Connection> connection, List<String> commands) {
        reader = builder(terminal)
                .parser(LineEditor::parse)
                .highlighter((lineReader, text) -> highlight(text))
                .completer(new SqlCompleter(connection, commands))
                .history(new DefaultHistory() {
                    @Override
                    public void add(Instant time, String line) {
                        super.add(time, Passwords.redact(line));
                    }
                })
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "tarn%M> ")
                .variable(LineReader.HISTORY_SIZE, HISTORY_ENTRIES)
                .variable(LineReader.FEATURES_MAX_BUFFER_SIZE, 20_000)
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .option(LineReader.Option.CASE_INSENSITIVE_SEARCH, true)
                .option(LineReader.Option.COMPLETE_MATCHER_TYPO, false)
                .option(LineReader.Option.INSERT_TAB, true)
                .build();
        historyFile().ifPresent(file -> reader.setVariable(LineReader.HISTORY_FILE, file));
    }

    private static LineReaderBuilder builder(Terminal terminal) {
        // Event expansion would interpret "!" and remove backslashes.
        return LineReaderBuilder.builder().terminal(terminal).option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
    }

    /** Returns the history file if it is usable. A new file is private, because statements may contain secrets. */
    private static Optional<Path> historyFile() {
        String configured = System.getenv("TARN_HISTORY");
        Path file =
                configured == null ? Path.of(System.getProperty("user.home"), ".tarn_history") : Path.of(configured);
        try {
            if (Files.notExists(file)) {
                Files.createFile(file);
                if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
                }
            }
            return Optional.of(file).filter(Files::isRegularFile).filter(Files::isWritable);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Reads input up to a semicolon or a command. Returns an empty string after Ctrl-C, and null after Ctrl-D. */
    public @Nullable String read(String prompt, String initialText) {
        pastedData.clear();
        try {
            String text = reader.readLine(prompt, null, initialText);
            return expandAlias(text);
        } catch (UserInterruptException e) {
            return "";
        } catch (EndOfFileException e) {
            return null;
        }
    }

    /** Reads a line of COPY data, without completion or history. */
    public @Nullable String readData() throws IOException {
        if (pastedData.isEmpty()) {
            String text = editData();
            if (text != null) {
                pastedData.addAll(text.isEmpty() ? List.of("") : text.lines().toList());
            }
        }
        return pastedData.poll();
    }

    private @Nullable String editData() throws IOException {
        LineReader dataReader = builder(reader.getTerminal()).build();
        Objects.requireNonNull(dataReader.getKeyMaps().get(LineReader.MAIN))
                .bind(new Reference(LineReader.SELF_INSERT), "\t");
        try {
            return dataReader.readLine(">> ");
        } catch (UserInterruptException e) {
            throw new IOException("canceled by user", e);
        } catch (EndOfFileException e) {
            return null;
        }
    }

    private static String expandAlias(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "quit", "quit;", "exit", "exit;" -> "\\q";
            case "help", "help;" -> "\\?";
            default -> text;
        };
    }

    private static ParsedLine parse(String text, int cursor, Parser.ParseContext context) {
        if (context == Parser.ParseContext.ACCEPT_LINE || context == Parser.ParseContext.SECONDARY_PROMPT) {
            String unfinished = unfinishedStatement(expandAlias(text));
            if (unfinished != null || context == Parser.ParseContext.SECONDARY_PROMPT) {
                throw new EOFError(-1, -1, "incomplete statement", unfinished == null ? "=" : promptSymbol(unfinished));
            }
        }
        return SqlCompleter.wordAt(text, cursor);
    }

    /** Returns the statement that needs more input, or null if the text ends with a semicolon or a command. */
    private static @Nullable String unfinishedStatement(String text) {
        if (text.isBlank()) {
            return null;
        }
        ScriptReader script = new ScriptReader(LineSource.of(text), null);
        long lastLine = text.stripTrailing().lines().count();
        try {
            for (ScriptEntry entry = script.next(); entry != null; entry = script.next()) {
                if (entry.isCopyFromStdin()) {
                    script.copyData().close();
                } else if (entry.isCommand() && entry.line() == lastLine) {
                    return null;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ScriptEntry rest = script.takeStatement();
        return rest == null ? null : rest.text();
    }

    private static String promptSymbol(String statement) {
        return switch (Completeness.of(statement)) {
            case EMPTY, COMPLETE -> "=";
            case NO_SEMICOLON -> "-";
            case OPEN_STRING -> "'";
            case OPEN_IDENTIFIER -> "\"";
            case OPEN_COMMENT -> "*";
        };
    }

    private static AttributedString highlight(String text) {
        AttributedStringBuilder styled = new AttributedStringBuilder().tabs(4);
        // Skipping empty text avoids loading the lexer before the first prompt.
        if (text.isEmpty() || text.startsWith("\\") || !Screen.colorsEnabled()) {
            return styled.append(text).toAttributedString();
        }
        for (Highlighter.Span span : Highlighter.highlight(text)) {
            styled.styled(style(span.kind()), text.substring(span.start(), span.end()));
        }
        return styled.toAttributedString();
    }

    private static AttributedStyle style(TokenClass kind) {
        return switch (kind) {
            case KEYWORD, SOFT_KEYWORD -> AttributedStyle.DEFAULT.foreground(AttributedStyle.GREEN);
            case STRING -> AttributedStyle.DEFAULT.foreground(AttributedStyle.YELLOW);
            case NUMBER, PARAMETER -> AttributedStyle.DEFAULT.foreground(AttributedStyle.CYAN);
            case COMMENT -> AttributedStyle.DEFAULT.faint();
            case ERROR -> AttributedStyle.DEFAULT.foreground(AttributedStyle.RED);
            case IDENTIFIER, SYMBOL, WHITESPACE -> AttributedStyle.DEFAULT;
        };
    }
}
