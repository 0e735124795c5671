package org.tarndb.cli.shell;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.tarndb.cli.shell.output.Format;
import org.tarndb.cli.shell.output.Output;
import org.tarndb.cli.shell.output.ResultRows;
import org.tarndb.cli.shell.output.Screen;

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

    /** A constraint or an index in the output of SHOW CREATE TABLE. */
    private static final Pattern DETAIL = Pattern.compile(
            "(?m)^(?:    |ALTER TABLE .*? ADD |CREATE )((?:CONSTRAINT(?! TRIGGER)|(?:UNIQUE )?INDEX) .*?)[,;]?$");

    /** A trigger, or a change to its state, in that output. */
    private static final Pattern TRIGGER =
            Pattern.compile("(?m)^(?:CREATE|ALTER TABLE .*?) ((?:CONSTRAINT |DISABLE |ENABLE \\w+ )?TRIGGER .*?);?$");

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
        String definition = script.get(0).startsWith("CREATE VIEW")
                ? script.get(0) + "\n\n"
                : section("Indexes and constraints", DETAIL, script);
        String text = definition + section("Triggers", TRIGGER, script);
        output.write((out, screen) -> out.write(Screen.printable(text)));
    }

    private static String section(String title, Pattern item, List<String> script) {
        StringJoiner items = new StringJoiner("\n    ", title + ":\n    ", "\n\n").setEmptyValue("");
        item.matcher(String.join("\n", script)).results().forEach(match -> items.add(match.group(1)));
        return items.toString();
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
