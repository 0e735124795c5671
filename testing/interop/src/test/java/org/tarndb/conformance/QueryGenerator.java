package org.tarndb.conformance;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tarndb.conformance.Query.Slot;
import org.tarndb.conformance.Query.Value;

/**
 * Generates random tables, and well-typed queries whose results do not depend on the plan.
 *
 * <p>Queries are expanded from templates. Every table has one column per type, named by a letter: {@code i} (integer),
 * {@code n} (numeric), {@code s} (text), {@code b} (boolean) and {@code d} (date). In a template, <code>{i}</code> stands for an
 * integer expression, <code>{x}</code> for an expression of one randomly chosen type, <code>{c}</code> for a comparison operator,
 * and <code>{f}</code> for the FROM clause.
 */
class QueryGenerator {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w)}");
    private static final List<String> TYPES = List.of("i", "i", "n", "s", "b", "d");

    private static final Map<String, String> TYPE_NAMES =
            Map.of("i", "int", "n", "numeric", "s", "text", "b", "boolean", "d", "date");

    private static final Map<String, List<?>> CONSTANTS = Map.of(
            "i", List.of(0, 1, 2, 3, -1, 7),
            "n",
                    Stream.of("0.0", "1.0", "1.50", "2.5", "-0.25", "3.00")
                            .map(BigDecimal::new)
                            .toList(),
            "s", List.of("", "a", "ab", "B", "a b "),
            "b", List.of(true, false),
            "d",
                    Stream.of("2024-01-31", "2024-02-29", "1999-12-31")
                            .map(LocalDate::parse)
                            .toList());

    private static final Map<String, List<String>> OPERATIONS = Map.of(
            "i",
                    List.of(
                            "{i} + {i}",
                            "{i} - {i}",
                            "{i} * {i}",
                            "{i} / nullif({i}, 0)",
                            "{i} % 3",
                            "- {i}",
                            "abs({i})",
                            "{i} & {i}",
                            "length({s})",
                            "strpos({s}, {s})",
                            "{n}::int",
                            "{b}::int",
                            "({d} - {d}) % 5",
                            "(ARRAY[{i}, {i}])[{i}]"),
            "n",
                    List.of(
                            "{n} + {i}",
                            "{n} - {n}",
                            "{n} * {n}",
                            "round({n} / nullif({n}, 0), 3)",
                            "round({n}, 1)",
                            "floor({n})",
                            "{i}::numeric",
                            "{n}::numeric(12, 1)",
                            "extract(month FROM {d})"),
            "s",
                    List.of(
                            "{s} || {s}",
                            "upper({s})",
                            "trim({s})",
                            "substr({s}, {i}, 2)",
                            "left({s}, {i})",
                            "replace({s}, {s}, {s})",
                            "concat({s}, {i})",
                            "{i}::text",
                            "{d}::text",
                            "jsonb_build_object('k', {s}) ->> 'k'"),
            "b",
                    List.of(
                            "{x} {c} {x}",
                            "{x} {c} {x}",
                            "{i} {c} {n}",
                            "{b} AND {b}",
                            "{b} AND {b}",
                            "{b} OR {b}",
                            "NOT {b}",
                            "{x} IS NULL",
                            "{x} IS NOT NULL",
                            "{b} IS NOT TRUE",
                            "{x} IS DISTINCT FROM {x}",
                            "{x} BETWEEN {x} AND {x}",
                            "{x} IN ({x}, {x})",
                            "{x} NOT IN ({x}, {x})",
                            "{s} LIKE 'a%'",
                            "{s} ~ '^[a-b]+$'",
                            "({i}, {x}) {c} ({i}, {x})",
                            "{x} = ANY (ARRAY[{x}, {x}])"),
            "d", List.of("{d} + {i}", "({d} + INTERVAL '1 month')::date", "date_trunc('month', {d}::timestamp)::date"));

    private static final List<String> CONDITIONALS = List.of(
            "CASE WHEN {b} THEN {x} ELSE {x} END",
            "CASE {i} WHEN {i} THEN {x} END",
            "coalesce({x}, {x})",
            "nullif({x}, {x})",
            "greatest({x}, {x})");

    private static final List<String> QUERIES = List.of(
            "SELECT {x}, {i}, {b} FROM {f} WHERE {b}",
            "SELECT DISTINCT {x}, {b} FROM {f} WHERE {b}",
            "SELECT count(*), sum({i}), min({s}), max({d}), round(avg({n}), 4) FROM {f} WHERE {b}",
            "SELECT {x}, count(DISTINCT {i}), sum({n}) FILTER (WHERE {b}) FROM {f} GROUP BY 1 HAVING count({x}) {c} 1",
            "SELECT k, l, grouping(k, l), bool_or(v) FROM (SELECT {x} k, {i} l, {b} v FROM {f}) g GROUP BY CUBE (k, l)",
            "SELECT k, string_agg(v, ',' ORDER BY v) FROM (SELECT {x} k, {s} v FROM {f}) g GROUP BY k",
            "SELECT {x}, rank() OVER (PARTITION BY {b} ORDER BY {x}), sum({i}) OVER (ORDER BY {x} DESC) FROM {f}",
            "SELECT DISTINCT ON (1) {x}, {i} FROM {f} ORDER BY 1, 2 DESC",
            "SELECT {x}, {i} FROM {f} WHERE {b} ORDER BY 1 DESC NULLS LAST, 2 LIMIT 4 OFFSET 1",
            "SELECT {x} FROM {f} ORDER BY 1 FETCH FIRST 2 ROWS WITH TIES",
            "WITH w AS (SELECT {x} k FROM {f} WHERE {b}) SELECT l.k, count(r.k) FROM w l LEFT JOIN w r ON l.k {c} r.k GROUP BY 1");

    final Random random;
    private final List<Slot> slots = new ArrayList<>();
    private int aliasCount;

    /** A FROM clause and a predicate on its rows. */
    record Filter(String from, String predicate) {}

    QueryGenerator(long seed) {
        random = new Random(seed);
    }

    /** Returns the statements that create and fill the tables t0, t1 and t2. */
    List<String> schema() {
        List<String> statements = new ArrayList<>();
        for (String table : List.of("t0", "t1", "t2")) {
            statements.add("CREATE TABLE " + table + " (id INT PRIMARY KEY, i INT, n "
                    + pick("NUMERIC", "NUMERIC(6, 2)") + ", s TEXT, b BOOLEAN, d DATE)");
            for (int index = random.nextInt(4); index > 0; index--) {
                statements.add("CREATE INDEX " + table + "_" + index + " ON " + table
                        + pick("(i)", "(i DESC, s)", "(n, i)", "(s)", "(d NULLS FIRST)", "(upper(s))", "(i) WHERE b"));
            }
            for (int id = random.nextInt(9); id > 0; id--) {
                statements.add(withLiterals(expand(
                        "INSERT INTO " + table + " VALUES (" + id + ", {i}, {n}, {s}, {b}, {d})", "i", List.of(), 0)));
            }
        }
        return statements;
    }

    Query query() {
        reset();
        String type = pick(TYPES);
        if (random.nextInt(8) > 0) {
            String template = pick(QUERIES);
            return finish(select(template, type, List.of(), 1 + random.nextInt(2)), template.contains(" ORDER BY 1"));
        }
        String branch = "SELECT {x}, {b} FROM {f} WHERE {b}";
        return finish(
                select(branch, type, List.of(), 1)
                        + pick(" UNION ", " INTERSECT ", " EXCEPT ")
                        + pick("", "ALL ")
                        + select(branch, type, List.of(), 1),
                false);
    }

    /** Returns a filter whose FROM clause has the alias {@code a0}. */
    Filter filter() {
        reset();
        List<String> scope = new ArrayList<>();
        return new Filter(withLiterals(from(scope, 1)), withLiterals(expression("b", scope, 3)));
    }

    /** Starts a statement. */
    final void reset() {
        aliasCount = 0;
        slots.clear();
    }

    final Query finish(String text, boolean ordered) {
        return new Query(text, List.copyOf(slots), ordered);
    }

    final String newAlias() {
        return "a" + aliasCount++;
    }

    final String slot(String parameter, Supplier<Value> values) {
        slots.add(new Slot(parameter, values));
        return "#" + (slots.size() - 1) + "#";
    }

    private String withLiterals(String text) {
        Query query = finish(text, false);
        return query.withLiterals(query.draw());
    }

    private Value constant(String type) {
        List<?> values = CONSTANTS.getOrDefault(type, List.of());
        if (random.nextInt(values.size() + 1) == 0) {
            return new Value("NULL::" + TYPE_NAMES.get(type), null);
        }
        Object value = pick(values);
        return new Value(
                switch (type) {
                    case "s" -> "'" + value + "'::text";
                    case "d" -> "DATE '" + value + "'";
                    default -> "(" + value + ")";
                },
                value);
    }

    private String select(String template, String type, List<String> outerScope, int depth) {
        List<String> scope = new ArrayList<>();
        String from = from(scope, depth);
        return expand(
                template.replace("{f}", from),
                type,
                Stream.concat(scope.stream(), outerScope.stream()).toList(),
                depth);
    }

    /** Returns a FROM clause and adds its aliases to the scope. */
    private String from(List<String> scope, int depth) {
        StringBuilder from = new StringBuilder(table(scope, List.of(), depth));
        while (scope.size() <= depth && random.nextInt(5) < 2) {
            String left = pick(scope);
            String join = pick(" JOIN ", " LEFT JOIN ", " RIGHT JOIN ", " FULL JOIN ");
            boolean lateral = join.equals(" LEFT JOIN ") && random.nextBoolean();
            from.append(join).append(table(scope, lateral ? List.of(left) : List.of(), depth));
            String column = "." + pick(TYPES);
            String equality = left + column + " = " + scope.get(scope.size() - 1) + column;
            String condition = expression("b", scope, 1);
            // PostgreSQL needs an equality to execute a FULL JOIN.
            from.append(" ON ")
                    .append(pick(
                            equality, equality + " AND " + condition, join.contains("FULL") ? equality : condition));
        }
        return from.toString();
    }

    private String table(List<String> scope, List<String> lateralScope, int depth) {
        String alias = newAlias();
        String source = "t" + random.nextInt(3);
        if (depth > 0 && random.nextInt(5) == 0) {
            String template = pick("(SELECT", "(SELECT DISTINCT")
                    + " {i} id, {i} i, {n} n, {s} s, {b} b, {d} d FROM {f} WHERE {b})";
            source = (lateralScope.isEmpty() ? "" : "LATERAL ") + select(template, "i", lateralScope, depth - 1);
        }
        scope.add(alias);
        return source + " " + alias;
    }

    final String expression(String type, List<String> scope, int depth) {
        int choice = random.nextInt(20);
        if (depth == 0 || choice < (type.equals("b") ? 2 : 8)) {
            return scope.isEmpty() || random.nextInt(4) == 0
                    ? slot("CAST(? AS " + TYPE_NAMES.get(type) + ")", () -> constant(type))
                    : pick(scope) + "." + (type.equals("i") ? pick("i", "id") : type);
        }
        if (depth > 1 && choice >= 17) {
            return "(" + subquery(type, scope, depth - 1) + ")";
        }
        return "("
                + (choice >= 15 && choice < 17
                        ? expand(pick(CONDITIONALS), type, scope, depth - 1)
                        : expand(pick(OPERATIONS.getOrDefault(type, List.of())), pick(TYPES), scope, depth - 1))
                + ")";
    }

    private String subquery(String type, List<String> scope, int depth) {
        if (type.equals("b")) {
            String operandType = pick(TYPES);
            return expand(
                            pick("EXISTS", "NOT EXISTS", "{x} IN", "{x} NOT IN", "{x} {c} ANY", "{x} {c} ALL"),
                            operandType,
                            scope,
                            0)
                    + select(" (SELECT {x} FROM {f} WHERE {b})", operandType, scope, depth);
        }
        if (type.equals("i") && random.nextBoolean()) {
            return select("SELECT count(*)::int FROM {f} WHERE {b}", type, scope, depth);
        }
        return select(
                pick(
                        "SELECT {x} FROM {f} WHERE {b} ORDER BY 1 LIMIT 1",
                        "SELECT max(v) FROM (SELECT {x} v FROM {f} WHERE {b}) m"),
                type,
                scope,
                depth);
    }

    private String expand(String template, String anyType, List<String> scope, int depth) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> Matcher.quoteReplacement(
                        switch (match.group(1)) {
                            case "c" -> pick("=", "=", "<>", "<", "<=", ">", ">=");
                            case "x" -> expression(anyType, scope, depth);
                            default -> expression(match.group(1), scope, depth);
                        }));
    }

    final String pick(String... choices) {
        return pick(List.of(choices));
    }

    final <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
