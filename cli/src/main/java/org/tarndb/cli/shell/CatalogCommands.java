package org.tarndb.cli.shell;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tarndb.cli.shell.output.Format;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.shell.output.ResultRows;
import org.tarndb.cli.shell.output.Screen;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.TokenClass;

/** The backslash commands that list and describe objects. */
final class CatalogCommands {
    private static final String JOBS = """
            SELECT name, table_name AS table, pg_catalog.lower(phase) AS phase, rows_done AS done,
                rows_total AS total, rows_per_second AS "rows/s", coalesce(error, wait_reason, '') AS detail
            FROM information_schema.tarn_jobs ORDER BY id""";
    private static final String ROUTINES = """
            SELECT nspname AS schema, proname AS name, CASE prokind WHEN 'p' THEN 'procedure' ELSE 'function' END AS type,
                pg_catalog.pg_get_function_arguments(p.oid) AS arguments,
                coalesce(pg_catalog.pg_get_function_result(p.oid), '') AS result
            FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_namespace n ON n.oid = pronamespace
            WHERE nspname <> 'pg_catalog' AND NOT pg_catalog.pg_is_other_temp_schema(n.oid) ORDER BY 1, 2, 4""";

    private final Client client;
    private final Output output;

    CatalogCommands(Client client, Output output) {
        this.client = client;
        this.output = output;
    }

    void listRelations(String type, String pattern) throws SQLException, IOException {
        ResultRows.Filter names = matching(pattern);
        client.print("SHOW TABLES", row -> row.getString("type").equals(type) && names.accepts(row));
    }

    void listIndexes(String pattern) throws SQLException, IOException {
        client.print("SHOW INDEXES", matching(pattern));
    }

    void listRoutines(String pattern) throws SQLException, IOException {
        client.print(ROUTINES, matching(pattern));
    }

    void listConnections() throws SQLException, IOException {
        client.print(
                "SELECT pid, usename, application_name, client_addr, state, query FROM pg_catalog.pg_stat_activity ORDER BY pid",
                row -> true);
    }

    void listJobs() throws SQLException, IOException {
        client.print(JOBS, row -> true);
    }

    /** Describes a table or view, or lists all of them if the name is empty. */
    void describe(String name) throws SQLException, IOException {
        client.print(name.isEmpty() ? "SHOW TABLES" : "DESCRIBE " + name, row -> true);
        boolean humanReadable = output.format() == Format.TABLE || output.format() == Format.VERTICAL;
        if (name.isEmpty() || !humanReadable || name.toLowerCase(Locale.ROOT).startsWith("information_schema.")) {
            return;
        }
        List<String> script = client.strings("SHOW CREATE TABLE " + name);
        List<String> items = lines(String.join("\n", script)).stream()
                .map(CatalogCommands::item)
                .toList();
        String definition = script.get(0).startsWith("CREATE VIEW")
                ? script.get(0) + "\n\n"
                : section("Indexes and constraints", items, item -> !isTrigger(item) && isIndexOrConstraint(item));
        String text = definition + section("Triggers", items, CatalogCommands::isTrigger);
        output.write((out, screen) -> out.write(Screen.printable(text)));
    }

    private static String section(String title, List<String> items, Predicate<String> belongs) {
        StringJoiner section = new StringJoiner("\n    ", title + ":\n    ", "\n\n").setEmptyValue("");
        items.stream().filter(belongs).forEach(section::add);
        return section.toString();
    }

    /** Splits SQL at the line breaks outside its tokens. */
    private static List<String> lines(String sql) {
        String text = sql + "\n";
        List<String> lines = new ArrayList<>();
        int start = 0;
        for (Highlighter.Span span : Highlighter.highlight(text)) {
            if (span.kind() == TokenClass.WHITESPACE
                    && text.substring(span.start(), span.end()).contains("\n")) {
                lines.add(sql.substring(start, span.start()));
                start = span.end();
            }
        }
        return lines;
    }

    /** Returns the part of a line of SHOW CREATE TABLE that follows CREATE or ALTER TABLE, without its terminator. */
    private static String item(String line) {
        int end = line.length() - (line.endsWith(",") || line.endsWith(";") ? 1 : 0);
        for (Highlighter.Span span : Highlighter.highlight(line)) {
            String token = line.substring(span.start(), span.end());
            if (token.equals("CREATE") || token.equals("ADD")) {
                return line.substring(span.end(), end).strip();
            } else if (token.equals("ENABLE") || token.equals("DISABLE")) {
                return line.substring(span.start(), end);
            }
        }
        return line.substring(0, end);
    }

    private static boolean isIndexOrConstraint(String item) {
        return Stream.of("CONSTRAINT ", "INDEX ", "UNIQUE INDEX ").anyMatch(item::startsWith);
    }

    private static boolean isTrigger(String item) {
        return Highlighter.tokens(item).limit(3).anyMatch("TRIGGER"::equals);
    }

    /** Returns a filter for names with an optional schema and the wildcards {@code *} and {@code ?}. */
    private static ResultRows.Filter matching(String glob) {
        String regex =
                Pattern.quote(glob.replace("\"", "")).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q");
        Predicate<String> matches = Pattern.compile(regex, glob.contains("\"") ? 0 : Pattern.CASE_INSENSITIVE)
                .asMatchPredicate();
        return row -> glob.isEmpty()
                || matches.test((glob.contains(".") ? row.getString("schema") + "." : "") + row.getString("name"));
    }
}
