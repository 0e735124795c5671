package org.tarndb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.tarndb.parser.Identifiers.alwaysQuote;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;

/** An SQLite database. The pragmas describe columns and keys; the rest exists only in the text of the definitions. */
final class SqliteSource extends Source {
    private record Definition(String type, String name, Tokens sql) {}

    private final SqliteDialect dialect = new SqliteDialect();
    private final List<Definition> definitions = new ArrayList<>();
    private final Map<Definition, Table> tables = new LinkedHashMap<>();
    private final List<Step> steps = new ArrayList<>();

    SqliteSource(Connection connection) throws SQLException {
        super(connection);
        execute("PRAGMA query_only = true");
        connection.setAutoCommit(false);
        // The shadow tables of a virtual table hold its index.
        for (String[] row : query("""
                SELECT type, name, sql FROM sqlite_master
                WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite!_%' ESCAPE '!'
                    AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')""")) {
            definitions.add(new Definition(row[0], row[1], Tokens.of(row[2], Tokens.SQLITE)));
        }
        for (Definition definition : definitions) {
            if (!definition.type.equals("trigger")) {
                declare(definition);
            }
        }
        changes.addAll(dialect.names.resolve());
    }

    private void declare(Definition definition) throws SQLException {
        String name = Identifier.fold(definition.name);
        dialect.names.declare(definition.type, List.of(), name);
        if (definition.type.equals("index") || !isReadable(definition)) {
            return;
        }
        dialect.known.add(name);
        for (String[] column : columns(definition)) {
            dialect.known.add(Identifier.fold(column[0]));
            dialect.names.declare("column", List.of(name), Identifier.fold(column[0]));
        }
        for (Tokens element : definition.type.equals("table") ? elements(definition) : List.<Tokens>of()) {
            for (int i = 0; i < element.size(); i++) {
                if (element.is(i, "CONSTRAINT")) {
                    dialect.names.declare("constraint", List.of(name), Identifier.fold(element.unquoted(i + 1)));
                }
            }
        }
    }

    @Override
    List<Step> before() {
        boolean used = definitions.stream()
                .anyMatch(definition ->
                        definition.sql.toString().toUpperCase(Locale.ROOT).contains("NOCASE"));
        return used ? List.of(new Step("collation nocase", Mapping.CREATE_NOCASE)) : List.of();
    }

    @Override
    List<Table> tables() throws SQLException {
        for (Definition definition : definitions) {
            if (definition.sql.is(1, "VIRTUAL")) {
                steps.add(Step.unsupported("module of virtual table " + dialect.name(definition.name)));
            }
            if (definition.type.equals("table") && isReadable(definition)) {
                tables.put(definition, table(definition));
            }
        }
        return List.copyOf(tables.values());
    }

    /** Returns false for a view or virtual table that needs a missing table, function or module. */
    private boolean isReadable(Definition definition) throws SQLException {
        try {
            int rows = definition.sql.is(1, "VIRTUAL") ? 1 : 0;
            query("SELECT * FROM " + alwaysQuote(definition.name) + " LIMIT " + rows);
            return true;
        } catch (SQLException e) {
            if (definition.sql.is(1, "TABLE") || e.getErrorCode() != 1) { // SQLITE_ERROR
                throw e;
            }
            return false;
        }
    }

    private List<String[]> columns(Definition table) throws SQLException {
        return query(
                "SELECT name, type, \"notnull\", dflt_value FROM pragma_table_xinfo(?) WHERE hidden <> 1", table.name);
    }

    private List<String[]> keyColumns(String table) throws SQLException {
        return query("SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", table);
    }

    /** Returns the column definitions, followed by the table constraints. */
    private static List<Tokens> elements(Definition table) {
        return table.sql.is(1, "VIRTUAL")
                ? List.of()
                : table.sql.inside(table.sql.firstGroup()).splitAtCommas();
    }

    private Table table(Definition definition) throws SQLException {
        Table table = new Table(alwaysQuote(definition.name), dialect.name(definition.name));
        List<Tokens> elements = elements(definition);
        if (definition.sql.upper(definition.sql.find("USING") + 1).matches("FTS\\d")) {
            table.columns.add(new Column("rowid", "rowid", SqliteSource::read, SqliteDialect.mappings("INTEGER", "")));
        }
        for (String[] row : columns(definition)) {
            Tokens element = elements.isEmpty() ? Tokens.of("", Tokens.SQLITE) : elements.get(table.columns.size());
            String collation = element.has("COLLATE") ? element.unquoted(element.find("COLLATE") + 1) : "BINARY";
            Column column = new Column(
                    alwaysQuote(row[0]),
                    dialect.name(row[0]),
                    SqliteSource::read,
                    SqliteDialect.mappings(row[1], collation));
            column.notNull = row[2].equals("1");
            if (element.has("AS")) {
                column.generation = "GENERATED ALWAYS AS (" + dialect.translate(element.inside(element.find("AS") + 1))
                        + ") STORED";
            }
            if (!collation.matches("(?i)BINARY|NOCASE")) {
                steps.add(Step.unsupported("collation " + collation + " of " + table.describe(column)));
            }
            table.columns.add(column);
        }
        List<String[]> key = keyColumns(definition.name);
        table.primaryKey = key.isEmpty() ? "" : "PRIMARY KEY " + list(key, 0);
        return table;
    }

    /** Reads a value. Text that is not valid UTF-8 is returned as bytes, because the driver would alter it. */
    private static @Nullable Object read(ResultSet rows, int index) throws SQLException {
        Object value = rows.getObject(index);
        if (value instanceof String text && text.indexOf('\uFFFD') >= 0) {
            byte[] bytes = rows.getBytes(index);
            return Arrays.equals(bytes, text.getBytes(UTF_8)) ? text : bytes;
        }
        return value;
    }

    @Override
    List<Step> after() throws SQLException {
        for (Map.Entry<Definition, Table> entry : tables.entrySet()) {
            addDefaults(entry.getKey(), entry.getValue());
            addIdentity(entry.getKey(), entry.getValue());
            addConstraints(entry.getKey(), entry.getValue());
        }
        for (Definition definition : definitions) {
            String object = definition.type + " " + dialect.name(definition.name);
            if (definition.type.equals("index")) {
                addIndex(object, definition);
            } else if (definition.type.equals("view") && isReadable(definition)) {
                Step.View view = new Step.View(alwaysQuote(definition.name), dialect.name(definition.name));
                String query = dialect.translate(definition.sql.from(definition.sql.find("AS")));
                steps.add(new Step(
                        object, "CREATE VIEW " + view.name() + " " + list(columns(definition), 0) + " " + query, view));
            } else if (!tables.containsKey(definition)) {
                steps.add(Step.unsupported(object));
            }
        }
        // Foreign keys come last, because they need unique indexes and would otherwise create indexes of their own.
        for (Map.Entry<Definition, Table> entry : tables.entrySet()) {
            addForeignKeys(entry.getKey(), entry.getValue());
        }
        for (String setting : List.of("user_version", "application_id")) {
            String value = query("PRAGMA " + setting).get(0)[0];
            if (!value.equals("0")) {
                steps.add(Step.unsupported("setting " + setting + " = " + value));
            }
        }
        return steps;
    }

    private Column column(Table table, String name) {
        return table.columns.stream()
                .filter(column -> column.name.equals(dialect.name(name)))
                .findFirst()
                .orElseThrow();
    }

    private void addDefaults(Definition definition, Table table) throws SQLException {
        for (String[] row : columns(definition)) {
            if (!row[3].isEmpty()) {
                Column column = column(table, row[0]);
                steps.add(table.alter(
                        column,
                        "default",
                        "SET DEFAULT "
                                + dialect.defaultValue(row[3], column.mapping().type())));
            }
        }
    }

    /** Makes the alias of the rowid an identity column. It is the only primary key that has no index. */
    private void addIdentity(Definition definition, Table table) throws SQLException {
        List<String[]> key = keyColumns(definition.name);
        if (key.size() != 1
                || !query("SELECT 1 FROM pragma_index_list(?) WHERE origin = 'pk'", definition.name)
                        .isEmpty()) {
            return;
        }
        Column column = column(table, key.get(0)[0]);
        String last = "SELECT max(0, coalesce(max(" + column.sourceName + "), 0)) FROM " + table.sourceName;
        long position = Long.parseLong(query(last).get(0)[0]);
        if (!query("SELECT 1 FROM sqlite_master WHERE name = 'sqlite_sequence'").isEmpty()) {
            for (String[] row : query(
                    "SELECT CAST(seq AS INTEGER) FROM sqlite_sequence WHERE name = ? AND seq > 0", definition.name)) {
                position = Math.max(position, Long.parseLong(row[0]));
            }
        }
        String start = Long.toUnsignedString(position + 1);
        steps.add(table.alter(
                column,
                "identity",
                "DROP DEFAULT, ALTER " + column.name + " ADD GENERATED BY DEFAULT AS IDENTITY (RESTART WITH " + start
                        + ")"));
    }

    private void addConstraints(Definition definition, Table table) {
        List<Tokens> elements = elements(definition);
        for (int position = 0; position < elements.size(); position++) {
            Tokens element = elements.get(position);
            for (int i = 0; i < element.size(); i++) {
                String add = "ADD " + constraintName(element, i);
                if (element.is(i, "CHECK")) {
                    String check = "CHECK (" + dialect.translate(element.inside(i + 1)) + ")";
                    steps.add(table.alter("constraint " + element.slice(i, i + 2) + " on " + table.name, add + check));
                } else if (element.is(i, "UNIQUE")) {
                    Tokens keys = element.inside(i + 1);
                    String list = "(" + (keys.size() == 0 ? table.columns.get(position).name : keys(keys)) + ")";
                    String object = "constraint UNIQUE " + list + " on " + table.name;
                    steps.add(
                            keys.splitAtCommas().stream().allMatch(key -> key.size() == 1)
                                    ? table.alter(object, add + "UNIQUE " + list)
                                    : new Step(object, "CREATE UNIQUE INDEX ON " + table.name + " " + list));
                } else if (element.is(i, "PRIMARY", "KEY")
                        && element.inside(i + 2).has("COLLATE")) {
                    String index = "CREATE UNIQUE INDEX ON " + table.name + " (" + keys(element.inside(i + 2)) + ")";
                    steps.add(new Step("collation of the primary key of " + table.name, index));
                } else if (element.is(i, "ON", "CONFLICT") && !element.is(i + 2, "ABORT")) {
                    steps.add(Step.unsupported("clause " + element.slice(i, i + 3) + " of table " + table.name));
                }
            }
        }
    }

    private String constraintName(Tokens element, int start) {
        return element.is(start - 2, "CONSTRAINT")
                ? "CONSTRAINT " + dialect.name(element.unquoted(start - 1)) + " "
                : "";
    }

    /** Translates index keys. A key that is not a column gets the parentheses that Tarn requires. */
    private String keys(Tokens keys) {
        List<String> result = new ArrayList<>();
        for (Tokens key : keys.splitAtCommas()) {
            int end = key.size() > 1 && Set.of("ASC", "DESC").contains(key.upper(key.size() - 1))
                    ? key.size() - 1
                    : key.size();
            end = key.is(end - 2, "COLLATE") ? end - 2 : end;
            String value = end == 1 && !key.isGroup(0)
                    ? dialect.name(key.unquoted(0))
                    : "(" + dialect.translate(key.slice(0, end)) + ")";
            String collation = key.is(end, "COLLATE") ? " " + dialect.translate(key.slice(end, end + 2)) : "";
            result.add(value + collation + (key.size() > 1 && key.is(key.size() - 1, "DESC") ? " DESC" : ""));
        }
        return String.join(", ", result);
    }

    private void addIndex(String object, Definition index) {
        Tokens sql = index.sql;
        int group = sql.firstGroup();
        String table = dialect.name(sql.unquoted(group - 1));
        steps.add(new Step(
                object,
                "CREATE " + (sql.is(1, "UNIQUE") ? "UNIQUE " : "") + "INDEX " + dialect.name(index.name) + " ON "
                        + table + " (" + keys(sql.inside(group)) + ") " + dialect.translate(sql.from(group + 1))));
    }

    private void addForeignKeys(Definition definition, Table table) throws SQLException {
        List<String> names = new ArrayList<>();
        List<String> timings = new ArrayList<>();
        for (Tokens element : elements(definition)) {
            for (int i = 0; i < element.size(); i++) {
                if (element.is(i, "REFERENCES")) {
                    names.add(constraintName(element, element.is(i - 3, "FOREIGN") ? i - 3 : i));
                    timings.add("");
                } else if (element.is(i, "DEFERRABLE", "INITIALLY", "DEFERRED")
                        && !element.is(i - 1, "NOT")
                        && !names.isEmpty()) {
                    timings.set(names.size() - 1, " DEFERRABLE INITIALLY DEFERRED");
                }
            }
        }
        for (int i = 0; i < names.size(); i++) {
            // The pragma numbers the keys in reverse order.
            List<String[]> rows = query(
                    "SELECT \"from\", \"to\", \"table\", on_update, on_delete FROM pragma_foreign_key_list(?)"
                            + " WHERE id = " + (names.size() - 1 - i) + " ORDER BY seq",
                    definition.name);
            String[] first = rows.get(0);
            List<String[]> parentKey = first[1].isEmpty() ? keyColumns(first[2]) : List.of();
            String referenced = !first[1].isEmpty() ? list(rows, 1) : parentKey.isEmpty() ? "" : list(parentKey, 0);
            steps.add(table.alter(
                    "foreign key " + table.name + " " + list(rows, 0),
                    "ADD " + names.get(i) + "FOREIGN KEY " + list(rows, 0) + " REFERENCES " + dialect.name(first[2])
                            + " " + referenced + " ON UPDATE " + first[3] + " ON DELETE " + first[4] + timings.get(i)));
        }
    }

    private String list(List<String[]> rows, int field) {
        return rows.stream().map(row -> dialect.name(row[field])).collect(joining(", ", "(", ")"));
    }
}
