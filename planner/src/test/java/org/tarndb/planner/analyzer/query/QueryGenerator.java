package org.tarndb.planner.analyzer.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * A seeded generator of queries over {@link SampleData}, with joins, aggregates, subqueries and set operations. Any
 * ORDER BY covers all output columns, so results are deterministic.
 */
final class QueryGenerator {
    private record Column(String table, String name, char type) {
        String sql() {
            return table + "." + name;
        }
    }

    /** Each table's name and columns. The type codes are i (integer), s (string), d (decimal) and t (date). */
    private static final String[][] TABLES = {
        {"dept", "id:i", "name:s", "boss:i", "budget:d"},
        {"emp", "id:i", "dept_id:i", "name:s", "salary:d", "hired:t", "manager:i"},
        {"task", "emp_id:i", "seq:i", "hours:i", "kind:s"},
        {"note", "a:i", "b:i", "c:s"},
    };

    private final Random random;
    private int aliases;

    QueryGenerator(long seed) {
        this.random = new Random(seed);
    }

    String next() {
        aliases = 0;
        return switch (random.nextInt(8)) {
            case 0, 1 -> aggregate();
            case 2 -> setOperation();
            case 3 -> orderedQuery();
            default -> select(List.of(), random.nextInt(3) + 1, 1 + random.nextInt(3));
        };
    }

    private String from(List<Column> columns, int tables) {
        StringBuilder from = new StringBuilder();
        for (int i = 0; i < tables; i++) {
            List<Column> added = new ArrayList<>();
            String table = table(added);
            if (i == 0) {
                from.append(table);
                columns.addAll(added);
                continue;
            }
            String join = pick("JOIN", "JOIN", "LEFT JOIN", "LEFT JOIN", "RIGHT JOIN");
            List<Column> before = new ArrayList<>(columns);
            columns.addAll(added);
            String on = equality(before, added);
            if (random.nextInt(3) == 0) {
                on += " AND " + condition(columns, List.of(), 0);
            }
            from.append(" ")
                    .append(join)
                    .append(" ")
                    .append(table)
                    .append(" ON ")
                    .append(on);
        }
        return from.toString();
    }

    private String table(List<Column> columns) {
        String[] table = TABLES[random.nextInt(TABLES.length)];
        String alias = "t" + aliases++;
        for (int i = 1; i < table.length; i++) {
            String[] parts = table[i].split(":");
            columns.add(new Column(alias, parts[0], parts[1].charAt(0)));
        }
        if (random.nextInt(6) == 0) {
            List<Column> inner = new ArrayList<>();
            for (Column column : columns) {
                inner.add(new Column("q", column.name, column.type));
            }
            return "(SELECT * FROM " + table[0] + " q WHERE " + condition(inner, List.of(), 0) + ") " + alias;
        }
        return table[0] + " " + alias;
    }

    private String equality(List<Column> left, List<Column> right) {
        Column a = ofType(left, 'i');
        Column b = ofType(right, 'i');
        return a.sql() + pick(" = ", " = ", " = ", " <= ") + b.sql();
    }

    private Column ofType(List<Column> columns, char type) {
        List<Column> candidates = columns.stream().filter(c -> c.type == type).toList();
        return candidates.isEmpty() ? columns.get(0) : candidates.get(random.nextInt(candidates.size()));
    }

    private Column randomColumn(List<Column> columns) {
        return columns.get(random.nextInt(columns.size()));
    }

    /** Generates a SELECT that may refer to the {@code outer} columns of enclosing queries. */
    private String select(List<Column> outer, int tables, int items) {
        List<Column> columns = new ArrayList<>();
        String from = from(columns, tables);
        List<String> list = new ArrayList<>();
        for (int i = 0; i < items; i++) {
            list.add(
                    random.nextInt(8) == 0
                            ? scalarSubquery(columns)
                            : randomColumn(columns).sql());
        }
        String where = random.nextInt(5) == 0 ? "" : " WHERE " + condition(columns, outer, 2);
        return "SELECT " + (random.nextInt(6) == 0 ? "DISTINCT " : "") + String.join(", ", list) + " FROM " + from
                + where;
    }

    private String scalarSubquery(List<Column> outer) {
        List<Column> inner = new ArrayList<>();
        String table = table(inner);
        String aggregate = pick(
                "count(*)",
                "max(" + ofType(inner, 'i').sql() + ")",
                "sum(" + ofType(inner, 'i').sql() + ")");
        return "(SELECT " + aggregate + " FROM " + table + " WHERE " + condition(inner, outer, 1) + ")";
    }

    private String condition(List<Column> columns, List<Column> outer, int depth) {
        int kind = random.nextInt(depth > 0 ? 16 : 10);
        return switch (kind) {
            case 0 -> "NOT (" + condition(columns, outer, 0) + ")";
            case 1 -> "(" + condition(columns, outer, 0) + " OR " + condition(columns, outer, 0) + ")";
            case 2, 10 -> condition(columns, outer, depth - 1) + " AND " + condition(columns, outer, 0);
            case 11 -> pick("EXISTS ", "NOT EXISTS ") + "(" + subquery(columns, 1, depth) + ")";
            case 12, 13 ->
                ofType(columns, 'i').sql() + pick(" IN ", " NOT IN ") + "(" + integerSubquery(columns, depth) + ")";
            case 14 ->
                // Avoid "= ALL": it must be TRUE for an empty subquery (ISO/IEC 9075-2, subclause 8.9), but H2
                // disagrees.
                ofType(columns, 'i').sql() + pick(" > ALL ", " <= ALL ", " = ANY ", " > ANY ", " < ANY ") + "("
                        + integerSubquery(columns, depth) + ")";
            case 15 -> ofType(columns, 'i').sql() + pick(" = ", " < ") + scalarSubquery(columns);
            default -> simpleCondition(columns, outer);
        };
    }

    private String subquery(List<Column> outer, int items, int depth) {
        return select(random.nextBoolean() ? outer : List.of(), 1 + random.nextInt(depth), items);
    }

    private String integerSubquery(List<Column> outer, int depth) {
        List<Column> columns = new ArrayList<>();
        String from = from(columns, 1 + random.nextInt(depth));
        return "SELECT " + ofType(columns, 'i').sql() + " FROM " + from + " WHERE "
                + condition(columns, random.nextBoolean() ? outer : List.of(), depth - 1);
    }

    private String simpleCondition(List<Column> columns, List<Column> outer) {
        if (!outer.isEmpty() && random.nextBoolean()) {
            return ofType(columns, 'i').sql()
                    + pick(" = ", " = ", " < ")
                    + ofType(outer, 'i').sql();
        }
        Column column = randomColumn(columns);
        String operator = pick(" = ", " = ", " < ", " >= ", " <> ", " > ");
        return switch (random.nextInt(7)) {
            case 0 -> column.sql() + pick(" IS NULL", " IS NOT NULL");
            case 1 -> column.sql() + " IN (" + literal(column) + ", " + literal(column) + ", " + literal(column) + ")";
            case 2 -> column.sql() + " BETWEEN " + literal(column) + " AND " + literal(column);
            default -> column.sql() + operator + literal(column);
        };
    }

    private String literal(Column column) {
        return switch (column.type) {
            case 'i' -> random.nextInt(20) == 0 ? random.nextInt(8) + ".5" : String.valueOf(random.nextInt(12));
            case 'd' -> random.nextInt(40) + pick("", ".5", ".50", ".123");
            case 't' -> "DATE '2024-01-" + String.format(Locale.ROOT, "%02d", random.nextInt(28) + 1) + "'";
            default -> pick("'dept3'", "'name4'", "'k1'", "'k2'", "'a'", "'b'", "'name12'");
        };
    }

    private String aggregate() {
        List<Column> columns = new ArrayList<>();
        String from = from(columns, 1 + random.nextInt(2));
        Column key = randomColumn(columns);
        String list = "count(*), count(" + randomColumn(columns).sql() + "), min("
                + randomColumn(columns).sql() + "), max("
                + randomColumn(columns).sql() + "), sum(" + ofType(columns, 'i').sql() + "), count(DISTINCT "
                + randomColumn(columns).sql() + ")";
        String where = random.nextInt(3) == 0 ? "" : " WHERE " + condition(columns, List.of(), 2);
        if (random.nextInt(3) == 0) {
            return "SELECT " + list + " FROM " + from + where;
        }
        String having = random.nextInt(3) == 0 ? " HAVING count(*) > 1" : "";
        return "SELECT " + key.sql() + ", " + list + " FROM " + from + where + " GROUP BY " + key.sql() + having;
    }

    private String setOperation() {
        List<Column> left = new ArrayList<>();
        List<Column> right = new ArrayList<>();
        String first = from(left, 1);
        String second = from(right, 1);
        return "SELECT " + ofType(left, 'i').sql() + " FROM " + first + " WHERE " + condition(left, List.of(), 1)
                + pick(" UNION ", " UNION ALL ", " INTERSECT ", " EXCEPT ")
                + "SELECT " + ofType(right, 'i').sql() + " FROM " + second + " WHERE "
                + condition(right, List.of(), 1);
    }

    /** Generates a query that is ordered by all of its columns and may have a limit. */
    private String orderedQuery() {
        List<Column> columns = new ArrayList<>();
        String from = from(columns, 1 + random.nextInt(2));
        List<String> list = new ArrayList<>();
        List<String> order = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            list.add(randomColumn(columns).sql());
            order.add((i + 1) + pick("", " DESC", " ASC NULLS FIRST", " DESC NULLS LAST"));
        }
        String where = random.nextInt(2) == 0 ? "" : " WHERE " + condition(columns, List.of(), 1);
        String limit = random.nextInt(3) == 0 ? "" : " LIMIT " + (1 + random.nextInt(9));
        return "SELECT " + String.join(", ", list) + " FROM " + from + where + " ORDER BY " + String.join(", ", order)
                + limit;
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
