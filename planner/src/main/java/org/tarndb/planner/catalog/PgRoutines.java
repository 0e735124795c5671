package org.tarndb.planner.catalog;

import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AggregateBody;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.RoutineDef.Mode;
import org.tarndb.storage.catalog.RoutineDef.Parameter;
import org.tarndb.storage.catalog.SearchPath;

/** The lookup of stored routines, and their SQL text as dumps and {@code pg_get_functiondef} show it. */
public final class PgRoutines {

    private PgRoutines() {}

    /** Returns the schemas to search for a name. The temporary schema must be named, so that it cannot hide others. */
    public static List<String> schemasFor(List<String> name, SearchPath path, Catalog catalog) {
        if (name.size() > 1) {
            return Stream.of(path.expand(name.get(name.size() - 2)))
                    .filter(path::canAccess)
                    .toList();
        }
        List<String> schemas = PgNames.lookupOrder(path, catalog);
        schemas.removeIf(SearchPath::isTemporary);
        return schemas;
    }

    /** Returns the routines with a name that are not hidden by one with the same input types earlier in the path. */
    public static List<RoutineDef> visible(List<String> name, SearchPath path, Catalog catalog) {
        Set<List<Long>> seen = new HashSet<>();
        return schemasFor(name, path, catalog).stream()
                .flatMap(schema -> catalog.routines(new ObjectName(schema, name.get(name.size() - 1))).stream())
                .filter(routine -> seen.add(routine.inputOids()))
                .toList();
    }

    private static String type(Parameter parameter, Definitions definitions, Function<ColumnDef, String> types) {
        return parameter.pseudo() == null ? types.apply(parameter.value()) : definitions.quote(parameter.typeName());
    }

    /** Returns the parameter list without parentheses. {@code types} prints the name of a type. */
    public static String arguments(
            RoutineDef routine, boolean withDefaults, Definitions definitions, Function<ColumnDef, String> types) {
        StringJoiner list = new StringJoiner(", ");
        for (Parameter parameter : routine.parameters()) {
            String value = !withDefaults || parameter.value().defaultSql() == null
                    ? null
                    : definitions.expression(
                            parameter.value().defaultSql(),
                            null,
                            parameter.pseudo() == null ? parameter.value() : null,
                            false);
            if (parameter.mode() != Mode.TABLE) {
                list.add((parameter.mode() == Mode.IN && !routine.procedure() ? "" : parameter.mode() + " ")
                        + named(parameter, definitions, types)
                        + (value == null ? "" : " DEFAULT " + value));
            }
        }
        return list.toString();
    }

    private static String named(Parameter parameter, Definitions definitions, Function<ColumnDef, String> types) {
        String name = parameter.name();
        return (name.isEmpty()
                        ? ""
                        : (Identifiers.canNameParameter(name) ? definitions.quote(name) : Identifiers.alwaysQuote(name))
                                + " ")
                + type(parameter, definitions, types);
    }

    /** Returns the text after RETURNS, or null for a procedure. */
    public static @Nullable String result(
            RoutineDef routine, Definitions definitions, Function<ColumnDef, String> types) {
        if (routine.parameters().stream().anyMatch(parameter -> parameter.mode() == Mode.TABLE)) {
            return routine.outputs().stream()
                    .map(column -> named(column, definitions, types))
                    .collect(Collectors.joining(", ", "TABLE(", ")"));
        }
        return routine.procedure()
                ? null
                : (routine.returnsSet() ? "SETOF " : "") + type(routine.result(), definitions, types);
    }

    /** Returns an unquoted body, or null if the body is a string. */
    public static @Nullable String sqlBody(RoutineDef routine) {
        List<ScriptStatement> statements = ScriptSplitter.split(routine.body().text());
        return switch (routine.form()) {
            case STRING, AGGREGATE -> null;
            case RETURN -> "RETURN " + routine.body().text().substring("SELECT ".length());
            case ATOMIC ->
                statements.stream()
                        .map(statement -> " " + statement.text() + ";\n")
                        .collect(Collectors.joining("", "BEGIN ATOMIC\n", "END"));
        };
    }

    /** Returns the CREATE statement, which ends with a line break instead of a semicolon. */
    public static String definition(
            RoutineDef routine, boolean orReplace, Definitions definitions, Function<ColumnDef, String> types) {
        ObjectName name = routine.name();
        StringBuilder sql = new StringBuilder(orReplace ? "CREATE OR REPLACE " : "CREATE ")
                .append((routine.isAggregate() ? "AGGREGATE" : routine.kind()) + " ")
                .append(definitions.quote(name.isTemporary() ? "pg_temp" : name.schema()))
                .append("." + definitions.quote(name.name()) + "(" + arguments(routine, true, definitions, types)
                        + ")\n");
        if (routine.isAggregate()) {
            AggregateBody body =
                    AggregateBody.of(new SqlParser().parse(routine.body().text()));
            return sql + " (SFUNC = " + print(body.step().name()) + ", STYPE = "
                    + SqlPrinter.print(body.initial().type())
                    + (body.initialText() == null ? "" : ", INITCOND = " + quoteLiteral(body.initialText()))
                    + (routine.attributes().parallel().equals("unsafe")
                            ? ""
                            : ", PARALLEL = " + routine.attributes().parallel())
                    + (body.finish() == null
                            ? ""
                            : ", FINALFUNC = " + print(body.finish().name())) + ")\n";
        }
        sql.append(routine.procedure() ? "" : " RETURNS " + result(routine, definitions, types) + "\n")
                .append(" LANGUAGE " + definitions.quote(routine.language()) + "\n");
        RoutineDef.Attributes actual = routine.attributes();
        RoutineDef.Attributes initial = RoutineDef.Attributes.initial(routine.returnsSet());
        String options = (actual.volatility() == initial.volatility() ? "" : " " + actual.volatility())
                + (actual.parallel().equals(initial.parallel())
                        ? ""
                        : " PARALLEL " + actual.parallel().toUpperCase(Locale.ROOT))
                + (actual.strict() ? " STRICT" : "")
                + (actual.securityDefiner() ? " SECURITY DEFINER" : "")
                + (actual.leakproof() ? " LEAKPROOF" : "")
                + (actual.cost().equals(initial.cost()) ? "" : " COST " + actual.cost())
                + (actual.rows().equals(initial.rows()) ? "" : " ROWS " + actual.rows());
        sql.append(options.isEmpty() ? "" : options + "\n");
        actual.settings()
                .forEach((setting, value) -> sql.append(" SET " + setting(setting, value, definitions) + "\n"));
        if (routine.form() != RoutineDef.Form.STRING) {
            return sql + definitions.body(routine) + "\n";
        }
        String tag = "$" + routine.kind().label();
        while (routine.body().text().contains(tag)) {
            tag += "x";
        }
        return sql + "AS " + tag + "$" + routine.body().text() + tag + "$\n";
    }

    private static String print(QualifiedName name) {
        return name.texts().stream().map(Identifiers::quote).collect(Collectors.joining("."));
    }

    /** Returns settings in the form of {@code proconfig}, or null if there are none. */
    public static @Nullable List<String> config(Map<String, String> settings) {
        return settings.isEmpty()
                ? null
                : settings.entrySet().stream()
                        .map(setting -> settingName(setting.getKey()) + "=" + setting.getValue())
                        .toList();
    }

    private static String settingName(String name) {
        return Stream.of("DateStyle", "IntervalStyle", "TimeZone")
                .filter(name::equalsIgnoreCase)
                .findAny()
                .orElse(name);
    }

    /** Returns a SET clause without its first word. */
    public static String setting(String name, String value, Definitions definitions) {
        List<String> values = name.equals("search_path") ? Identifiers.split(value, ',') : null;
        return Stream.of(settingName(name).split("\\.")).map(definitions::quote).collect(Collectors.joining("."))
                + " TO "
                + (values == null || values.isEmpty()
                        ? quoteLiteral(value)
                        : values.stream().map(SqlPrinter::quoteLiteral).collect(Collectors.joining(", ")));
    }
}
