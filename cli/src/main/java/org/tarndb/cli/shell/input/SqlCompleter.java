package org.tarndb.cli.shell.input;

import static org.tarndb.parser.Identifiers.quote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.tarndb.cli.support.Commands;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.script.Highlighter;

/** Completion of commands, file names, keywords, tables and columns. Names are looked up on each request. */
final class SqlCompleter implements Completer {
    private static final Pattern BEFORE_FILE = Pattern.compile("\\\\(i|o|import)\\s+");
    private static final Set<String> BEFORE_TABLE =
            Set.of("from", "join", "into", "update", "table", "view", "describe", "truncate", "copy", "references");

    private final Supplier<Connection> connection;
    private final List<String> commands;

    SqlCompleter(Supplier<Connection> connection, List<String> commands) {
        this.connection = connection;
        this.commands = commands;
    }

    /** Returns the possibly qualified name, or the command argument, that ends at the cursor. */
    static ParsedLine wordAt(String line, int cursor) {
        String separators = line.startsWith("\\") ? " \t\n" : " \t\n()[],;:=<>+-*/%|'";
        int start = cursor;
        while (start > 0 && separators.indexOf(line.charAt(start - 1)) < 0) {
            start--;
        }
        return new Word(line, cursor, line.substring(start, cursor));
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        try {
            for (String name : names(line)) {
                if (name.regionMatches(true, 0, line.word(), 0, line.word().length())) {
                    boolean complete = !name.endsWith("/") && !name.endsWith(".");
                    candidates.add(new Candidate(name, name, null, null, null, null, complete));
                }
            }
        } catch (SQLException | IOException | InvalidPathException e) {
            // An error message would garble the line that is being edited, so there are just no candidates.
        }
    }

    private Collection<String> names(ParsedLine line) throws SQLException, IOException {
        String word = line.word();
        String before = line.line().substring(0, line.cursor() - word.length());
        if (word.startsWith("\\")) {
            return commands;
        }
        if (BEFORE_FILE.matcher(before).matches()) {
            return files(word.substring(0, word.lastIndexOf('/') + 1));
        }
        String qualifier = word.substring(0, word.lastIndexOf('.') + 1);
        if (expectsTable(before)) {
            return tables(!qualifier.isEmpty());
        }
        Set<String> names = new TreeSet<>();
        if (!before.isBlank()) {
            columns(line.line()).forEach(column -> names.add(qualifier + column));
        }
        if (!word.isEmpty()) {
            boolean lowerCase = Character.isLowerCase(word.charAt(0));
            Stream.concat(Keywords.reserved().stream(), Keywords.nonReserved().stream())
                    .forEach(keyword -> names.add(lowerCase ? keyword.toLowerCase(Locale.ROOT) : keyword));
        }
        return names;
    }

    private static List<String> files(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Commands.expandHome(directory))) {
            return files.map(file -> directory + file.getFileName() + (Files.isDirectory(file) ? "/" : ""))
                    .toList();
        }
    }

    private Set<String> tables(boolean qualified) throws SQLException {
        Set<String> names = new TreeSet<>();
        String currentSchema = connection.get().getSchema();
        try (ResultSet tables = connection.get().getMetaData().getTables(null, null, "%", null)) {
            while (tables.next()) {
                if (tables.getString("TABLE_TYPE").endsWith("SEQUENCE")) {
                    continue;
                }
                String schema = tables.getString("TABLE_SCHEM");
                String table = quote(tables.getString("TABLE_NAME"));
                names.add(quote(schema) + "." + (qualified ? table : ""));
                if (schema.equals(currentSchema) || schema.startsWith("pg_temp")) {
                    names.add(table);
                }
            }
        }
        return names;
    }

    /** Returns the columns of the tables that the statement mentions or, if there are none, of the current schema. */
    private Set<String> columns(String statement) throws SQLException {
        Set<String> words = Highlighter.highlight(statement).stream()
                .map(span -> statement
                        .substring(span.start(), span.end())
                        .replace("\"", "")
                        .toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        Set<String> mentioned = new TreeSet<>();
        Set<String> others = new TreeSet<>();
        String currentSchema = connection.get().getSchema();
        try (ResultSet columns = connection.get().getMetaData().getColumns(null, null, "%", "%")) {
            while (columns.next()) {
                String column = quote(columns.getString("COLUMN_NAME"));
                if (words.contains(columns.getString("TABLE_NAME").toLowerCase(Locale.ROOT))) {
                    mentioned.add(column);
                } else if (columns.getString("TABLE_SCHEM").equals(currentSchema)) {
                    others.add(column);
                }
            }
        }
        return mentioned.isEmpty() ? others : mentioned;
    }

    private record Word(String line, int cursor, String word) implements CompletingParsedLine {
        @Override
        public int wordCursor() {
            return word.length();
        }

        @Override
        public int wordIndex() {
            return 0;
        }

        @Override
        public List<String> words() {
            return List.of(word);
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            return candidate;
        }

        @Override
        public int rawWordCursor() {
            return word.length();
        }

        @Override
        public int rawWordLength() {
            return word.length();
        }
    }

    private static boolean expectsTable(String before) {
        List<String> tokens =
                Highlighter.tokens(before.toLowerCase(Locale.ROOT)).toList();
        int count = tokens.size();
        if (count == 0 || before.equals(before.stripTrailing())) {
            return false;
        }
        String last = tokens.get(count - 1);
        return before.startsWith("\\")
                || BEFORE_TABLE.contains(last)
                || (last.equals("on")
                        && tokens.subList(Math.max(0, count - 3), count).contains("index"));
    }
}
