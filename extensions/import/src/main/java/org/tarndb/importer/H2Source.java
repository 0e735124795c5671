package org.tarndb.importer;

import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.tarndb.importer.H2Dialect.Type;
import org.tarndb.importer.TarnImport.Difference;
import org.tarndb.parser.Identifiers;

/**
 * An H2 database. Its objects are read from the output of {@code SCRIPT}, which lists all of them and differs less
 * between the versions than the information schema does.
 */
final class H2Source extends Source {
    /** The words that end a type or an expression in the definition of a column or domain. */
    private static final Set<String> CLAUSES = Set.of(
            "DEFAULT",
            "NOT",
            "NULL",
            "AS",
            "GENERATED",
            "ON",
            "NULL_TO_DEFAULT",
            "SEQUENCE",
            "SELECTIVITY",
            "COMMENT",
            "CHECK",
            "INVISIBLE");

    private static final Set<String> MODIFIERS = Set.of(
            "FORCE", "CACHED", "MEMORY", "UNIQUE", "NULLS", "NOT", "ALL", "DISTINCT", "HASH", "ON", "OR", "REPLACE");

    /** A statement of the script, divided at the name of its object. */
    private record Definition(Tokens sql, int kind, Tokens name, Tokens rest) {
        static Definition of(Tokens sql) {
            int kind = 1;
            while (MODIFIERS.contains(sql.upper(kind))) {
                kind++;
            }
            int start = sql.is(kind + 1, "IF", "NOT", "EXISTS") ? kind + 4 : kind + 1;
            Tokens name = sql.nameAt(start);
            return new Definition(sql, kind, name, sql.from(start + name.size()));
        }

        String command() {
            return sql.upper(0) + " " + sql.upper(kind);
        }
    }

    private final H2Dialect dialect;
    private final List<Step> before = new ArrayList<>();
    private final List<Step> after = new ArrayList<>();
    private final List<Step> foreignKeys = new ArrayList<>();
    private final List<Step> last = new ArrayList<>();
    private final Map<String, Table> tables = new LinkedHashMap<>();
    private final Map<String, Type> domains = new HashMap<>();
    private final Map<String, String> identitySequences = new HashMap<>();
    private final String user;

    H2Source(Connection connection) throws SQLException {
        super(connection);
        user = connection.getMetaData().getUserName();
        String version = connection.getMetaData().getDatabaseProductVersion();
        dialect = new H2Dialect(version);
        // Before 1.4.200, the isolation level is a setting of the whole database.
        if (!version.matches("1\\.([0-3]|4\\.1).*")) {
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        } else if (!connection.isReadOnly()) {
            throw new SQLException(
                    "H2 before 1.4.200 has no consistent reads; close the database and import its file", "0A000");
        }
        connection.setAutoCommit(false);
        List<Definition> script = query("SCRIPT NODATA NOPASSWORDS").stream()
                .map(row -> Tokens.of(row[0], Tokens.H2))
                .filter(statement -> statement.size() > 0)
                .map(Definition::of)
                .toList();
        dialect.names.declare("schema", List.of(), "PUBLIC");
        script.forEach(this::declare);
        changes.addAll(dialect.names.resolve());
        script.forEach(this::add);
        // The script leaves out synonyms.
        try (ResultSet synonyms = connection.getMetaData().getTables(null, null, null, new String[] {"SYNONYM"})) {
            while (synonyms.next()) {
                last.add(Step.unsupported("synonym " + dialect.names.get(synonyms.getString("TABLE_NAME"))));
            }
        }
        if (!version.matches("1\\.([0-3]|4\\.1([0-8]|9[0-4])).*")) {
            execute("SET LAZY_QUERY_EXECUTION 1");
        }
    }

    @Override
    List<Step> before() {
        return before;
    }

    @Override
    List<Table> tables() {
        return List.copyOf(tables.values());
    }

    @Override
    List<Step> after() {
        List<Step> steps = new ArrayList<>(after);
        steps.addAll(foreignKeys);
        steps.addAll(last);
        return steps;
    }

    private void declare(Definition definition) {
        Tokens rest = definition.rest;
        String command = definition.command();
        boolean constraint = rest.is(0, "ADD", "CONSTRAINT");
        if (!constraint && !command.matches("CREATE (SCHEMA|DOMAIN|SEQUENCE|TABLE|INDEX|VIEW)")) {
            return;
        }
        Tokens name = constraint ? rest.nameAt(2) : definition.name;
        String last = name.unquoted(name.size() - 1);
        List<String> schema = name.size() == 1 ? List.of() : List.of(name.unquoted(0));
        String kind = constraint ? "CONSTRAINT" : definition.sql.upper(definition.kind);
        dialect.names.declare(kind.toLowerCase(Locale.ROOT), schema, last);
        if (command.matches("CREATE (TABLE|VIEW)")) {
            Tokens head = kind.equals("VIEW") ? rest.slice(0, rest.find("AS")) : rest;
            for (Tokens column : head.inside(head.firstGroup()).splitAtCommas()) {
                dialect.names.declare("column", List.of(name.unquoted(0), last), column.unquoted(0));
            }
        }
    }

    private void add(Definition definition) {
        Tokens sql = definition.sql;
        int kind = definition.kind;
        Tokens name = definition.name;
        Tokens rest = definition.rest;
        switch (definition.command()) {
            case "CREATE SCHEMA" ->
                before.add(
                        new Step("schema " + dialect.name(name), "CREATE SCHEMA IF NOT EXISTS " + dialect.name(name)));
            case "CREATE DOMAIN" -> addDomain(name, rest.from(1));
            case "CREATE SEQUENCE" -> addSequence(dialect.name(name), rest);
            case "CREATE TABLE" -> addTable(name, rest);
            case "CREATE INDEX" -> addIndex(sql.slice(0, kind), name, rest);
            case "CREATE VIEW" -> addView(name, rest);
            case "ALTER TABLE", "ALTER DOMAIN" ->
                addConstraint(
                        sql.upper(kind), sql.is(kind, "DOMAIN") ? dialect.typeName(name) : dialect.name(name), rest);
            case "CREATE PRIMARY" ->
                setPrimaryKey(dialect.name(sql.nameAt(sql.find("ON") + 1)), "", sql.inside(sql.firstGroup()));
            case "CREATE USER" -> {
                if (!name.unquoted(0).equalsIgnoreCase(user)) {
                    last.add(Step.unsupported("user " + dialect.name(name)));
                }
            }
            default -> {
                if (sql.is(0, "COMMENT")) {
                    last.add(new Step("comment on " + dialect.name(name), dialect.translate(sql)));
                } else if (!sql.is(0, "SET") || sql.upper(1).matches("(DATABASE_)?COLLATION")) {
                    // The rest of the statement can contain a password or source code.
                    Tokens head = sql.until(Set.of("AS", "FOR", "CALL", "BEFORE", "AFTER", "INSTEAD", "COMMENT"));
                    String object =
                            dialect.translate(head.slice(0, head.firstGroup())).replaceFirst("^CREATE (FORCE )?", "");
                    last.add(Step.unsupported(object.toLowerCase(Locale.ROOT)));
                }
            }
        }
    }

    private void addSequence(String name, Tokens options) {
        if (options.has("BELONGS_TO_TABLE")) {
            identitySequences.put(name, sequenceOptions(options));
        } else {
            before.add(new Step("sequence " + name, "CREATE SEQUENCE " + name + " " + sequenceOptions(options)));
            if (options.has("EXHAUSTED")) {
                last.add(new Step(
                        "position of sequence " + name,
                        "SELECT setval(seqrelid, CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END)"
                                + " FROM pg_sequence WHERE seqrelid = " + Tokens.literal(name) + "::regclass"));
            }
        }
    }

    /** Translates the options of a sequence. H2 omits a bound that equals the start, whereas Tarn assumes 1 or -1. */
    private static String sequenceOptions(Tokens options) {
        String sql = options.toString()
                .replace("- ", "-")
                .replaceAll("NO ?CACHE|CACHE \\d+|BELONGS_TO_TABLE|EXHAUSTED|AS \\w+( \\(.*?\\))?", "");
        String start = sql.replaceFirst(".*?\\bSTART WITH (-?\\d+).*", "$1");
        boolean descending = sql.contains("INCREMENT BY -");
        String bound = descending ? "MAXVALUE" : "MINVALUE";
        return !sql.contains(bound) && start.matches(descending ? "\\d+" : "0|-\\d+")
                ? sql + " " + bound + " " + start
                : sql;
    }

    /** Returns the type at the start of a definition. An enum becomes a type named after its column or domain. */
    private Type type(Tokens definition, Tokens owner, String suffix) {
        Tokens type = definition.until(CLAUSES);
        Type domain = type.size() == type.nameAt(0).size() ? domains.get(dialect.name(type)) : null;
        if (domain != null) {
            return domain;
        }
        if (type.is(0, "ENUM") && type.size() == 2) {
            String name = (owner.size() == 1 ? "" : dialect.name(owner.slice(0, 1)) + ".")
                    + Identifiers.quote(dialect.names.unused(
                            dialect.names.get(owner.unquoted(owner.size() - 1)) + suffix + "_enum"));
            before.add(new Step("type " + name, "CREATE TYPE " + name + " AS ENUM " + dialect.translate(type.from(1))));
            return Type.of(Mapping.TEXT.as(name));
        }
        Step collation = new Step("collation nocase", Mapping.CREATE_NOCASE);
        if (type.is(0, "VARCHAR_IGNORECASE") && !before.contains(collation)) {
            before.add(collation);
        }
        return dialect.type(type);
    }

    private void addDomain(Tokens sourceName, Tokens definition) {
        String name = dialect.name(sourceName);
        String qualified = dialect.typeName(sourceName);
        Type base = type(definition, sourceName, "");
        Mapping first = base.mappings().get(0);
        before.add(new Step("domain " + name, "CREATE DOMAIN " + name + " AS " + first.type()));
        List<Mapping> mappings = new ArrayList<>(List.of(first.as(qualified)));
        base.mappings().forEach(mapping -> mappings.add(mapping.reported()));
        domains.put(name, new Type(base.reader(), mappings));
        addLimits(base, "domain " + name, "ALTER DOMAIN " + qualified, "VALUE");
        addClauses(definition, "domain " + name, "ALTER DOMAIN " + qualified, "");
    }

    private void addTable(Tokens sourceName, Tokens rest) {
        Table table = new Table(sourceName.toString(), dialect.name(sourceName));
        tables.put(table.name, table);
        // After a restart, H2 lists a materialized view only as this table.
        if (sourceName.unquoted(sourceName.size() - 1).endsWith("$1")) {
            changes.add(new Difference(
                    "table " + table.name, "copied without a query: H2 stores a materialized view under such a name"));
        }
        addComment("TABLE " + table.name, rest);
        for (Tokens element : rest.inside(rest.firstGroup()).splitAtCommas()) {
            Tokens definition = element.from(1);
            Type type = type(definition, sourceName, "_" + dialect.names.get(element.unquoted(0)));
            Column column = new Column(
                    element.get(0),
                    dialect.name(element.slice(0, 1)),
                    type.reader(),
                    Mapping.withFallbacks(type.mappings()));
            table.columns.add(column);
            column.notNull = definition.has("NOT", "NULL");
            int as = definition.find("AS");
            if (definition.has("AS", "IDENTITY") || definition.has("SEQUENCE")) {
                String options = definition.has("SEQUENCE")
                        ? identitySequences.get(dialect.name(definition.nameAt(definition.find("SEQUENCE") + 1)))
                        : sequenceOptions(definition.inside(as + 2));
                String kind = definition.has("ALWAYS") ? "ALWAYS" : "BY DEFAULT";
                after.add(table.alter(column, "identity", "ADD GENERATED " + kind + " AS IDENTITY (" + options + ")"));
            } else if (as >= 0) {
                column.generation = "GENERATED ALWAYS AS ("
                        + dialect.translate(definition.from(as + 1).until(CLAUSES)) + ") STORED";
            }
            addLimits(type, table.describe(column), "ALTER TABLE " + table.name, column.name);
            addClauses(definition, table.describe(column), "ALTER TABLE " + table.name, " ALTER " + column.name);
            addComment("COLUMN " + table.name + "." + column.name, definition);
        }
    }

    /** Carries over or reports the limits of a type. The checks come last, so that they take no name of the source. */
    private void addLimits(Type type, String object, String alter, String value) {
        for (String check : type.checks()) {
            last.add(new Step("limit of " + object, alter + " ADD CHECK (" + check.formatted(value) + ")"));
        }
        type.losses().forEach(loss -> changes.add(new Difference(object, "type changed: " + loss)));
    }

    /** Adds the default and the check of a column or domain. */
    private void addClauses(Tokens definition, String object, String alter, String column) {
        boolean identity = definition.has("AS", "IDENTITY") || definition.has("SEQUENCE");
        for (int i = 0; i < definition.size(); i++) {
            String value = dialect.translate(definition.from(i + 1).until(CLAUSES));
            if (definition.is(i, "DEFAULT", "ON", "NULL") || definition.is(i, "NULL_TO_DEFAULT")) {
                if (!identity) {
                    last.add(Step.unsupported("clause DEFAULT ON NULL of " + object));
                }
            } else if (definition.is(i, "DEFAULT") && !identity) {
                // A domain copies the default of its base domain when it is created.
                (column.isEmpty() ? before : after)
                        .add(new Step("default of " + object, alter + column + " SET DEFAULT " + value));
            } else if (definition.is(i, "CHECK")) {
                after.add(new Step("check of " + object, alter + " ADD CHECK (" + value + ")"));
            } else if (definition.is(i, "ON", "UPDATE")) {
                last.add(Step.unsupported("clause ON UPDATE of " + object));
            } else if (definition.is(i, "INVISIBLE")) {
                last.add(Step.unsupported("clause INVISIBLE of " + object));
            }
        }
    }

    private void addComment(String object, Tokens definition) {
        int start = definition.find("COMMENT") + 1;
        if (start > 0) {
            Tokens text = definition.slice(start, definition.is(start, "STRINGDECODE") ? start + 2 : start + 1);
            last.add(new Step(
                    "comment on " + object.toLowerCase(Locale.ROOT),
                    "COMMENT ON " + object + " IS " + dialect.translate(text)));
        }
    }

    private void addConstraint(String kind, String owner, Tokens action) {
        if (!action.is(0, "ADD", "CONSTRAINT")) {
            last.add(Step.unsupported(dialect.translate(action) + " of " + owner));
            return;
        }
        Tokens sourceName = action.nameAt(2);
        String name = dialect.name(sourceName.from(sourceName.size() - 1));
        Tokens body = action.from(2 + sourceName.size());
        addComment("CONSTRAINT " + name + " ON " + (kind.equals("DOMAIN") ? "DOMAIN " : "") + owner, body);
        while (body.size() > 0
                && !Set.of("PRIMARY", "UNIQUE", "CHECK", "FOREIGN").contains(body.upper(0))) {
            body = body.from(1); // A comment
        }
        List<String> kept = new ArrayList<>(body.list());
        kept.remove("NOCHECK");
        int index = kept.indexOf("INDEX");
        if (index >= 0) {
            kept.subList(index, index + 1 + body.nameAt(index + 1).size()).clear();
        }
        if (body.is(0, "PRIMARY")) {
            setPrimaryKey(owner, "CONSTRAINT " + name + " ", body.inside(body.firstGroup()));
            return;
        }
        String sql = body.is(0, "UNIQUE")
                ? body.slice(0, body.firstGroup()) + " " + columns(body.inside(body.firstGroup()))
                : dialect.translate(new Tokens(kept, Tokens.H2));
        (body.is(0, "FOREIGN") ? foreignKeys : after)
                .add(new Step(
                        "constraint " + name + " on " + owner,
                        "ALTER " + kind + " " + owner + " ADD CONSTRAINT " + name + " " + sql));
    }

    private void setPrimaryKey(String owner, String constraint, Tokens keys) {
        Table table = tables.get(owner);
        if (table != null) {
            table.primaryKey = constraint + "PRIMARY KEY " + columns(keys);
        }
    }

    private String columns(Tokens keys) {
        return keys.splitAtCommas().stream()
                .map(key -> dialect.name(key.slice(0, 1)))
                .collect(joining(", ", "(", ")"));
    }

    /** Adds an index without H2's order of nulls, which would not serve Tarn's default order. */
    private void addIndex(Tokens modifiers, Tokens sourceName, Tokens rest) {
        String name = dialect.name(sourceName.from(sourceName.size() - 1));
        addComment("INDEX " + dialect.name(sourceName), rest);
        String keys = dialect.translate(rest.from(rest.size() - 1)).replaceAll(" NULLS (FIRST|LAST)", "");
        String nulls = modifiers.has("NOT") || modifiers.has("ALL")
                ? " " + modifiers.from(modifiers.find("NULLS")).slice(0, 3)
                : "";
        after.add(new Step(
                "index " + name,
                "CREATE " + (modifiers.has("UNIQUE") ? "UNIQUE " : "") + "INDEX " + name + " ON "
                        + dialect.name(rest.nameAt(rest.find("ON") + 1)) + " " + keys + nulls));
    }

    private void addView(Tokens sourceName, Tokens rest) {
        Step.View view = new Step.View(sourceName.toString(), dialect.name(sourceName));
        int as = rest.find("AS");
        String sql =
                "CREATE VIEW " + view.name() + " " + dialect.translate(rest.from(rest.isGroup(as - 1) ? as - 1 : as));
        last.add(new Step("view " + view.name(), sql, view));
        addComment("VIEW " + view.name(), rest.slice(0, as));
    }
}
