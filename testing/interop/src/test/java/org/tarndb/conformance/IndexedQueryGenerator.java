package org.tarndb.conformance;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tarndb.conformance.Query.Value;

/**
 * Generates tables that are large enough for the optimizer to prefer indexes, and statements that it can rewrite.
 *
 * <p>Every table, view and derived table has the columns of {@link QueryGenerator}, and also {@code k} (a foreign key),
 * {@code u} (unique in a table), {@code t} (a timestamp) and {@code f} (a float). {@code id} is never zero in a table.
 *
 * <p>In a template, {@code @} is the current alias, {@code ^} is an earlier or outer alias, and {@code [a|b]} is a
 * choice. {@code <k>} is a constant for column {@code k}, often of another type. {@code <x>} is a column chosen once for
 * the template and {@code <v>} a constant for it. {@link #placeholder} lists the other placeholders.
 */
final class IndexedQueryGenerator extends QueryGenerator {
    private static final Pattern CHOICE = Pattern.compile("(?<!ARRAY)\\[([^\\[\\]]*\\|[^\\[\\]]*)]");
    private static final Pattern PLACEHOLDER = Pattern.compile("<(\\w+)>");
    private static final Pattern KEY_COLUMNS = Pattern.compile("\\((\\w+)\\b(?!\\()[ A-Z]*(?:, (\\w+))?");
    private static final List<Integer> SIZES = List.of(450, 180, 25);
    private static final int VIEWS = 6;
    private static final int KEYS = 150;
    private static final int HALF_HOURS = 170;
    /** The first timestamp, two days before New York's clocks change. */
    private static final LocalDateTime SPRING = LocalDateTime.of(2024, 3, 8, 0, 0);

    private static final List<String> COLUMNS =
            List.of("id", "id", "k", "k", "k", "u", "i", "n", "s", "d", "t", "t", "f");

    private static final List<String> INDEXES = List.of(
            "(k[| DESC| NULLS FIRST])",
            "(k[| DESC], <x>[| DESC| DESC NULLS LAST])",
            "(i[| DESC], [k|t|s|n][| DESC])",
            "(i[| NULLS FIRST], [k|t|s|n|f|d])",
            "(b, [i, k|i, t|k|t DESC])",
            "(<x>[| DESC| NULLS FIRST| DESC NULLS LAST])",
            "(<x>)",
            "(t)",
            "(s[|, k])",
            "([d|n|f], [id|k][| DESC])",
            "(<x>) INCLUDE (b)",
            "([upper(s)|(k + i)|(k % 10), t])",
            "(<x>) WHERE [b|NOT b|i = 1|i > 2|k IS NOT NULL|s IS NULL]");

    private static final List<String> SEARCHES = List.of(
            "@.<x> = <v>",
            "@.<x> = <v>",
            "@.k = <k>",
            "@.id = <k>",
            "@.<x> <c> <v>",
            "<v> <c> @.<x>",
            "@.<x> BETWEEN <v> AND <near>",
            "@.<x> [>|>=] <v> AND @.<x> [<|<=] <near>",
            "@.<x> IN (<v>, <near>, <v>)",
            "@.<x> = ANY (ARRAY[<v>, <v>])",
            "@.<x> IS [NULL|NULL|NOT NULL]",
            "@.<x> IS NOT DISTINCT FROM <v>",
            "@.i [= <i>|IN (<i>, <i>)|> <i>] AND @.<x> <c> <v>",
            "[@.b|NOT @.b|@.i = 1|@.i > 3|@.s IS NULL] AND @.<x> [=|<c>] <v>",
            "@.k [= <k>|IN (<k>, <k>)] AND @.<x> <c> <v>",
            "(@.<x>, @.id) <c> (<v>, <k>)",
            "(@.i, @.<x>) <c> (<i>, <v>)",
            "(@.b, @.i, @.k) <c> (TRUE, <i>, <k>)",
            "(@.[i|k], @.<x>) IN ((<i>, <v>), (<i>, <v>))",
            "@.<x> [>|<] <v> OR @.<x> = <same> AND @.id [>|<] <k>",
            "@.s [LIKE|LIKE|ILIKE|NOT LIKE] <like>",
            "[upper(@.s) = upper(<s>)|@.k + @.i = <k>|@.k % 10 = <i>|@.k = <k> + 1|@.k::bigint = <k>|@.t::date = <d>]",
            "@.t [>|<] <t> [+|-] INTERVAL '1 day'",
            "(<optional> IS NULL OR @.k = <same>)",
            "<search> OR <search>",
            "<search> OR <search>",
            "@.k = <k> OR @.[id|u] = <k>[| OR @.<x> = <v>| OR @.<x> IS NULL]",
            "<search> AND <search>",
            "NOT (<search> [AND|OR] <search>)",
            "<search> [IS TRUE|IS FALSE|= TRUE|= FALSE|= (<divisor> > 1)]",
            "@.<x> NOT BETWEEN <v> AND <v>",
            "<k> IN (@.id, @.[k|u])",
            "NOT <search>");

    /** Conditions that fail if they are evaluated for rows that their guards exclude. */
    private static final List<String> GUARDED = List.of(
            "CASE WHEN @.i <> 0 THEN 12 / @.i > <i> END",
            "CASE WHEN @.k = 0 THEN FALSE ELSE 600 / @.k = <i> END",
            "CASE WHEN @.s ~ '\\A[0-9]+\\Z' THEN @.s::int < <k> ELSE @.b END",
            "@.k = CASE WHEN <divisor> <> 0 THEN 60 / <same> ELSE 1 END",
            "CASE WHEN @.id < -5 THEN (SELECT z.k FROM <table> z WHERE z.i = @.i) = 1 ELSE <search> END",
            "coalesce(@.id, 1 / (@.id - @.id)) < <k>");

    private static final List<String> JOIN_CONDITIONS = List.of(
            "@.id = ^.k",
            "@.id = ^.k",
            "@.k = ^.id",
            "@.k = ^.id",
            "@.[k|u|id] = ^.[k|u|id]",
            "@.k = ^.k AND [@.i = ^.i|@.b = ^.b]",
            "@.k = ^.k AND @.<x> <c> ^.<x>",
            "[@.s = ^.s|@.t = ^.t|@.t = ^.d|@.n = ^.k|@.k = ^.n|@.f = ^.k|@.n = ^.n|@.id = ^.k + 1]",
            "[@.id = ^.k OR @.k = ^.id|@.id BETWEEN ^.k AND ^.k + 1|@.id = coalesce(^.k, 1)|@.id IN (^.k, ^.u)]",
            "@.id IS NOT DISTINCT FROM ^.k");

    private static final List<String> DERIVED_TABLES = List.of(
            "SELECT * FROM <table> @ WHERE <where>",
            "SELECT id, [1|coalesce(i, 0)] i, n, s, b, d, [k|k + 1|coalesce(k, 3)] k, u, t, f FROM <table> @",
            "SELECT @.id, z.i, z.n, @.s, z.b, @.d, [@|z].k, z.u, @.t, z.f FROM <table> @ [|LEFT |FULL ]JOIN <table> z"
                    + " ON z.[id|u] = @.k",
            "SELECT [k|min(id)] id, count(*)::int i, sum(n) n, min(s) s, bool_or(b) b, max(d) d, k, max(u) u, min(t) t,"
                    + " max(f) f FROM <table> @ [|WHERE <where> ]GROUP BY [k|k|k, b|ROLLUP (k)][| HAVING count(*) > 1]",
            "SELECT id, ([row_number()|rank()|count(*)|sum(i)] OVER (PARTITION BY [k|k|k, b|s] ORDER BY <x>[| DESC], id))::int"
                    + " i, [n|sum(n) OVER (PARTITION BY b)|max(n) OVER (PARTITION BY k)] n, s, b, d, k, u, t, f FROM <table> @",
            "SELECT * FROM <table> @ [|WHERE <where> ][UNION ALL|UNION ALL|UNION|EXCEPT|INTERSECT ALL] SELECT * FROM <table> @"
                    + "[| WHERE <where>]",
            "SELECT DISTINCT ON (k) * FROM <table> @ ORDER BY k, <x>[| DESC], id",
            "SELECT DISTINCT k id, i, 1.5 n, 'a'::text s, b, NULL::date d, k, k u, NULL::timestamp t, 0::float8 f FROM <table> @",
            "SELECT * FROM <table> @ [|WHERE <where> ]ORDER BY <x>[| DESC], id[| DESC] LIMIT [5|40][| OFFSET 3]",
            "SELECT id, 12 / i i, n, s, b, d, k, u, t, f FROM <table> @ WHERE i <> 0 OFFSET 0");

    /** Subqueries of the outer alias {@code ^}. */
    private static final List<String> SUBQUERIES = List.of(
            "[|NOT ]EXISTS (SELECT 1 FROM <source> @ WHERE <on>[| AND <search>][|| LIMIT 1])",
            "[|NOT ]EXISTS (SELECT 1 FROM <table> @ [|LEFT ]JOIN <source> y ON y.[id = @.k|k = @.id] WHERE <on>"
                    + "[| AND y.i <c> ^.i| AND y.b| AND y.id IS NULL])",
            "[|NOT ]EXISTS (SELECT 1 FROM <table> y [|LEFT |RIGHT ]JOIN <table> @ ON y.id = @.k AND <on> WHERE y.k = ^.[k|id])",
            "^.[id|k|u] [IN|IN|NOT IN|= ANY|> ALL] (SELECT @.[id|k|u] FROM <source> @ WHERE [<search>|<search>|<on>])",
            "^.<x> [<|<=|>|>=] [ALL|ALL|ANY] (SELECT @.<x> FROM <source> @[| WHERE <search>])",
            "[|NOT ]EXISTS (SELECT 1 FROM <table> @ WHERE @.<x> [<|<=|>|>=] ^.<x>)[|| = TRUE| IS FALSE]",
            "^.[id|k] IN (SELECT @.k FROM <table> @ ORDER BY @.<x>[| DESC], @.id LIMIT <limit>)",
            "(^.k, ^.i) [IN|NOT IN] (SELECT @.k, @.i FROM <source> @ WHERE <search>)",
            "^.<x> <c> (SELECT [min|max](@.<x>) FROM <source> @ WHERE [<on>|<search>])",
            "(SELECT count([*|y.id]) FROM <table> @ [|LEFT ]JOIN <table> y ON y.id = @.k WHERE <on>) <c> <i>",
            "^.id = (SELECT @.id FROM <table> @ WHERE <on> ORDER BY @.<x>[| DESC], @.id LIMIT 1)");

    /** Each query either orders by its whole select list, or has no order at the top level. */
    private static final List<String> QUERIES = List.of(
            "SELECT <column>, <column>, <column> FROM <from> WHERE <filter>",
            "SELECT <column>, <column>, <column> FROM <from> WHERE <filter>",
            "SELECT [|DISTINCT ]<column> FROM <from> WHERE <filter>",
            "SELECT count(*), sum(<any>.k), min(<column>), count(<column>) FROM <from>[| WHERE <filter>]",
            "SELECT [min(@.<x>)|max(@.<x>)|min(@.<x>), max(@.<x>)|max(@.<x>), min(<column>)|count(*)] FROM <from>[| WHERE <filter>]",
            "SELECT [||DISTINCT ]@.<x>, @.id, <column> FROM <from> [|WHERE <filter> ]ORDER BY 1<dir>, 2<dir>, 3 <page>",
            "SELECT @.<x>, @.id FROM <from> [|WHERE <filter> ]ORDER BY [1, 2|1 DESC, 2 DESC] <page>",
            "SELECT @.[i|k], @.<x>, <column> FROM <from> [|WHERE <filter> ]ORDER BY 1<dir>, 2<dir>, 3<dir> <page>",
            "SELECT [|DISTINCT ]<column> FROM <from> [|WHERE <filter> ]ORDER BY 1<dir> <page>",
            "SELECT <column>, <column> FROM <from> WHERE <filter> ORDER BY 1<dir>, 2<dir>",
            "SELECT @.<x>, count(*), max(<column>) FROM <from> [|WHERE <filter> ]GROUP BY 1 [|HAVING @.<x> <c> <v> ]"
                    + "ORDER BY 1<dir> <page>",
            "SELECT DISTINCT ON (1) @.[k|i|<x>], <column> FROM <from> [|WHERE <filter> ]ORDER BY 1<dir>, 2<dir> <page>",
            "SELECT @.<x>, rank() OVER ([|PARTITION BY @.k ]ORDER BY @.<x><dir>), count(*) OVER ([|PARTITION BY <column>])"
                    + " FROM <from> WHERE <filter> ORDER BY 1<dir>, 2, 3 <page>",
            "SELECT @.id, <subquery>, (SELECT count(*) FROM <table> y WHERE y.k = @.id) FROM <from> WHERE <filter>",
            "SELECT @.<x>, @.id FROM <from> WHERE <filter> [UNION|UNION ALL|UNION ALL|EXCEPT|INTERSECT] SELECT @.<x>, @.id"
                    + " FROM <table> @ [|WHERE <search> ]ORDER BY 1<dir>, 2<dir> <page>",
            "WITH w AS [|MATERIALIZED |NOT MATERIALIZED ](SELECT @.* FROM <from> WHERE <filter>) SELECT w.id, y.<x> FROM w"
                    + " [|LEFT ]JOIN [w|<table>] y ON y.id = w.k WHERE w.<x> <c> <v>",
            // The select items that are not sort keys are evaluated after the sort.
            "SELECT @.<x>, @.id, (SELECT [count(*)|max(y.id)|sum(y.i + 1)] FROM <table> y WHERE y.[k|i] = @.[id|k])"
                    + " FROM <table> @ [|WHERE <search> ]ORDER BY 1<dir>, 2<dir>[|| <page>]",
            // Copying the division across the equality would divide by a key of zero.
            "SELECT <column>, y.id FROM <from> JOIN <table> y ON y.id = @.[k|i] WHERE 600 / y.id <c> <i> AND <filter>",
            "SELECT y.q FROM (SELECT 600 / @.k q, @.id FROM <from> WHERE @.k <> 0 AND <filter>) y ORDER BY 1<dir> <page>");

    /** Conditions on the first two columns of an index, {@code <p>} and {@code <q>}, with constants for them. */
    private static final List<String> KEY_SEARCHES = List.of(
            "@.<p> [=|=|<c>] <pv>",
            "@.<p> IN (<pv>, <pv>, <pv>)[|| AND @.<q> <c> <qv>]",
            "@.<p> [= <pv>|IS NULL|IS NOT DISTINCT FROM <pv>] AND @.<q> [<c> <qv>|IN (<qv>, <qv>)|IS NULL|IS NOT NULL]",
            "@.<q> [= <qv>|= <qv>|IN (<qv>, <qv>)|<c> <qv>|IS NULL]",
            "@.<p> <c> <pv> AND @.<[p> <c> <pv>|q> <c> <qv>]",
            "(@.<p>, @.<q>) <c> (<pv>, <qv>)",
            "(@.<p>, @.<q>, @.id) <c> (<pv>, <qv>, <k>)",
            "(@.<p>, @.<q>) IN ((<pv>, <qv>), (<pv>, <qv>))",
            "(@.<p> [>|<] <pv> OR @.<p> = <same> AND @.<q> <c> <qv>)",
            "(@.<p> = <pv> AND @.<q> <c> <qv> OR @.<p> [= <pv>|IS NULL][| AND @.<q> = <qv>])",
            "(@.<p> = <pv> OR @.[id|k|u] [= <k>|IN (<k>, <k>)][| OR @.<p> IS NULL| OR @.k = <k> AND @.b])[|| AND <search>]",
            "(@.id = <k> OR @.k IN (SELECT y.[id|k] FROM <table> y WHERE y.k = <k>))",
            "[@.<p> = coalesce(<pv>, @.<p>)|NOT (@.<p> <c> <pv>)|CASE WHEN <divisor> > 1 THEN @.<p> = <pv> ELSE @.b END]");

    private static final String KEY_ORDER =
            " ORDER BY [1, 2, 3|1 DESC, 2 DESC, 3 DESC|1, 2 DESC, 3 DESC|1 DESC, 2, 3|1<dir>, 2<dir>, 3<dir>]";

    /** Queries that one index can answer, often in the order of its keys. */
    private static final List<String> KEY_QUERIES = List.of(
            "SELECT @.id, @.[<q>|s] FROM <indexed> @ WHERE <key>",
            "SELECT @.<p>, @.<q>, @.[id|id|s] FROM <indexed> @[| WHERE <key>| WHERE <key>]" + KEY_ORDER + " <page>",
            "SELECT @.<[p|q]>, @.id, @.s FROM <indexed> @[| WHERE <key>| WHERE <key>]" + KEY_ORDER
                    + " <page>[||| FOR UPDATE]",
            "SELECT @.<q>, @.id FROM <indexed> @ WHERE @.<p> IN (<pv>, <pv>, <pv>) ORDER BY [1, 2|1 DESC, 2 DESC] <page>",
            "SELECT DISTINCT @.<p>[||, @.<q>] FROM <indexed> @[| WHERE <key>]",
            "SELECT DISTINCT @.<p> FROM <indexed> @[| WHERE <key>] ORDER BY 1<dir>[| <page>]",
            "SELECT DISTINCT ON (1) @.<p>, @.<q>, @.id, @.s FROM <indexed> @[| WHERE <key>]" + KEY_ORDER + "[| <page>]",
            "SELECT @.<p>, [min(@.<q>)|max(@.<q>)|count(*), max(@.s)] FROM <indexed> @[| WHERE <key>] GROUP BY 1"
                    + " ORDER BY 1<dir>[| <page>]",
            "SELECT @.<p>, @.<q>, sum(@.k) FROM <indexed> @[| WHERE <key>] GROUP BY [1, 2|2, 1]" + KEY_ORDER
                    + " <page>",
            "SELECT [min|max](@.<[p|q]>)[|, max(@.<q>)|, min(@.id)|, count(*), max(@.id)] FROM <indexed> @[| WHERE <key>| WHERE <key>]",
            "SELECT count([*|@.<p>|@.id|DISTINCT @.<p>]) FROM <indexed> @[| WHERE <key>]",
            "SELECT @.<p> FROM <indexed> @[| WHERE <key>] ORDER BY 1<dir> FETCH FIRST 3 ROWS WITH TIES",
            "SELECT @.<p>, @.<q>, [rank()|count(*)|sum(@.k)] OVER ([PARTITION BY @.<p> ORDER BY @.<q>|ORDER BY @.<p>]<dir>)"
                    + " FROM <indexed> @[| WHERE <key>]" + KEY_ORDER + " <page>",
            "SELECT * FROM (SELECT @.id, row_number() OVER (PARTITION BY @.<p> ORDER BY @.<q><dir>, @.id) r, @.<p> p"
                    + " FROM <indexed> @) @ WHERE r [<=|=|<] <divisor>[| AND p <c> <pv>]",
            "SELECT @.<p>, @.<q>, @.id FROM <indexed> @[| WHERE <key>] UNION [ALL|ALL|] SELECT @.<p>, @.<q>, @.id"
                    + " FROM [<indexed>|<table>] @[| WHERE <key>]" + KEY_ORDER + " <page>",
            "SELECT @.<p>, @.id, y.id FROM <indexed> @ [|LEFT ]JOIN <source> y ON y.[id = @.k|k = @.id][| WHERE <key>]"
                    + KEY_ORDER + " <page>");

    private static final List<String> WRITES = List.of(
            "UPDATE <table> @ SET [k = k + 1|i = <divisor>|s = concat(s, '1')|t = t + INTERVAL '1 hour'|b = NOT b|k = NULL, d = d + 1]"
                    + " WHERE <where> AND @.id % 3 = 0 RETURNING id, k",
            "DELETE FROM <table> @ WHERE <where> AND @.id % 16 = <divisor> RETURNING id",
            "INSERT INTO <table> SELECT id + <offset>, i, n, s, b, d, k, NULL, t, f FROM <table> @ WHERE <where>"
                    + " AND id < 1000 ORDER BY id LIMIT 10 RETURNING id");

    private record Index(String table, String first, String second) {}

    private final LocalDateTime start;
    private final List<Index> indexes = new ArrayList<>();
    private Index target = new Index("t0", "id", "k");
    private final List<String> scope = new ArrayList<>();
    private int depth;
    private int viewCount;
    private int idOffset;
    private String lastSlot = "";
    private int lastPosition;

    IndexedQueryGenerator(long seed) {
        super(seed);
        start = random.nextBoolean() ? SPRING : SPRING.withMonth(11).withDayOfMonth(1);
    }

    @Override
    List<String> schema() {
        List<String> statements = new ArrayList<>();
        for (int number = 0; number < SIZES.size(); number++) {
            String table = "t" + number;
            statements.add(
                    constant(
                            "CREATE TABLE " + table + " (id [INT|BIGINT] NOT NULL, i INT, n [NUMERIC|NUMERIC(6, 2)],"
                                    + " s [TEXT|VARCHAR(40)], b BOOLEAN, d DATE, k [INT|INT|BIGINT|SMALLINT], u INT[| UNIQUE| UNIQUE],"
                                    + " t [TIMESTAMP|TIMESTAMP|TIMESTAMPTZ], f [FLOAT8|REAL]"
                                    + "[, PRIMARY KEY (id)|, PRIMARY KEY (id)|, PRIMARY KEY (id)|, UNIQUE (id)|, PRIMARY KEY (i, id)|])"));
            boolean keyed = statements.get(statements.size() - 1).contains("(i, id)");
            indexes.add(keyed ? new Index(table, "i", "id") : new Index(table, "id", "k"));
            statements.add("INSERT INTO " + table + " SELECT g, "
                    + String.join(
                            ", ",
                            keyed ? "g % 6" : orNull("greatest(1, " + scatter(12) + " - 5) - (g % 9 = 0)::int"),
                            orNull(scatter(2 * KEYS) + " / 2.0"),
                            orNull("(ARRAY['a', 'B', '', 'a_'])[1 + g % 4] || " + scatter(23)),
                            orNull(scatter(5) + " > 0"),
                            orNull("DATE '" + start.toLocalDate() + "' + " + scatter(31) + " - 12"),
                            orNull(scatter(KEYS)),
                            orNull(SIZES.get(number) + " - g"),
                            orNull("TIMESTAMP '" + start + "' + " + scatter(HALF_HOURS) + " * INTERVAL '30 minutes'"),
                            orNull("CASE WHEN g % 101 = 0 THEN 'NaN' ELSE " + scatter(10 * KEYS) + " / 10::float8 END"))
                    + " FROM generate_series(1, " + SIZES.get(number) + ") g");
            for (int index = 2 + random.nextInt(6); index > 0; index--) {
                String definition = constant(index == 1 ? INDEXES.get(random.nextInt(2)) : pick(INDEXES))
                        .replaceAll("\\(k( DESC)?, k\\b", "(k$1, t");
                statements.add("CREATE INDEX " + table + "_" + index + " ON " + table + " " + definition);
                Matcher key = KEY_COLUMNS.matcher(definition);
                if (key.lookingAt() && number < 2) {
                    indexes.add(new Index(table, key.group(1), Objects.requireNonNullElse(key.group(2), "id")));
                }
            }
        }
        for (; viewCount < VIEWS; viewCount++) {
            statements.add(constant("CREATE VIEW v" + viewCount + " AS " + pick(DERIVED_TABLES)));
        }
        return statements;
    }

    /** Returns an expression that spreads the row numbers {@code g} over 0 to {@code count - 1}. */
    private String scatter(int count) {
        return "((g * " + (1001 + random.nextInt(9000)) + " + g * g) % 10007 % " + count + ")";
    }

    private String orNull(String value) {
        return random.nextInt(4) == 0
                ? value
                : "CASE WHEN " + scatter(10 + random.nextInt(60)) + " > 0 THEN " + value + " END";
    }

    @Override
    Query query() {
        target = pick(indexes);
        String template = pick(random.nextBoolean() ? QUERIES : KEY_QUERIES);
        return statement(template, template.matches(".* ORDER BY \\[?1.*"));
    }

    /** Returns an INSERT, UPDATE or DELETE that changes a few rows. */
    Query write() {
        idOffset += 1000;
        return statement(pick(WRITES), false);
    }

    @Override
    Filter filter() {
        String[] parts = constant("<from>\n<filter>").split("\n", 2);
        return new Filter(parts[0], "(" + parts[1] + ")");
    }

    private String constant(String template) {
        Query query = statement(template, false);
        return query.withLiterals(query.draw());
    }

    private Query statement(String template, boolean ordered) {
        reset();
        scope.clear();
        depth = 0;
        String alias = newAlias();
        scope.add(alias);
        String text = template.contains("<from>") ? template.replace("<from>", from(alias)) : template;
        return finish(fill(text, alias, alias), ordered);
    }

    /** Returns joins that start with an alias, and adds the other aliases to the scope. */
    private String from(String first) {
        StringBuilder from = new StringBuilder(source() + " " + first);
        while (scope.size() < 4 && random.nextInt(9 + scope.size()) < 5) {
            String earlier = pick(scope);
            String alias = newAlias();
            String template = pick(
                    " [|LEFT ]JOIN <source> @ ON <on>",
                    " [|LEFT ]JOIN <source> @ ON <on>",
                    " [|LEFT |LEFT |RIGHT ]JOIN <source> @ ON <on>[| AND <search>| AND <divisor> > 0| AND ^.b| AND ^.i IS NULL]",
                    " [|LEFT |RIGHT |FULL ]JOIN <source> @ ON @.[id|k|u] = ^.[id|k]",
                    " [|LEFT ]JOIN (<table> @ [|LEFT ]JOIN <table> @j ON @j.id = @.k) ON <on>[| AND @j.b| AND @j.i IS NULL]",
                    " [|LEFT ]JOIN LATERAL (SELECT * FROM <table> @ WHERE <on> ORDER BY <x><dir>, id LIMIT 2) @ ON TRUE");
            from.append(fill(template, alias, earlier));
            scope.add(alias);
        }
        return from.toString();
    }

    private String source() {
        int choice = random.nextInt(10);
        if (choice < 7 || depth > 2 || (depth > 1 && random.nextBoolean())) {
            return table();
        }
        if (choice < 9 && viewCount > 0) {
            return "v" + random.nextInt(viewCount);
        }
        String alias = newAlias();
        return "(" + fill(pick(DERIVED_TABLES), alias, alias) + ")";
    }

    private String table() {
        return pick("t0", "t0", "t0", "t1", "t1", "t2");
    }

    private String fill(String template, String alias, String outer) {
        String text = template;
        for (Matcher choice; (choice = CHOICE.matcher(text)).find(); ) {
            text = text.substring(0, choice.start())
                    + pick(choice.group(1).split("\\|", -1))
                    + text.substring(choice.end());
        }
        String column = pick(COLUMNS);
        depth++;
        text = PLACEHOLDER
                .matcher(text.replace("@", alias).replace("^.", outer + "."))
                .replaceAll(match -> Matcher.quoteReplacement(placeholder(match.group(1), column, alias, outer)));
        depth--;
        return text;
    }

    private String placeholder(String name, String column, String alias, String outer) {
        return switch (name) {
            case "x" -> column;
            case "indexed" -> target.table;
            case "p" -> target.first;
            case "q" -> target.second;
            case "pv" -> constantFor(target.first, random.nextBoolean());
            case "qv" -> constantFor(target.second, false);
            case "key" -> fill(pick(KEY_SEARCHES), alias, outer);
            case "c" -> pick("=", "<", "<=", ">", ">=", "<", ">", "<>");
            case "dir" -> pick("", "", "", " DESC", " DESC", " NULLS FIRST", " DESC NULLS LAST");
            case "any" -> pick(scope);
            case "column" -> pick(scope) + "." + pick(COLUMNS);
            case "table" -> table();
            case "source" -> source();
            case "offset" -> String.valueOf(idOffset);
            case "on" -> "(" + fill(pick(JOIN_CONDITIONS), alias, outer) + ")";
            case "search" -> "(" + fill(depth > 3 ? SEARCHES.get(0) : pick(SEARCHES), alias, outer) + ")";
            case "subquery" -> "(" + fill(pick(SUBQUERIES), newAlias(), alias) + ")";
            case "where" -> condition(alias);
            case "filter" ->
                IntStream.rangeClosed(0, random.nextInt(7) / 5)
                        .mapToObj(i -> condition(pick(scope)))
                        .collect(Collectors.joining(pick(" AND ", " AND ", " OR "), "(", ")"));
            case "page" -> fill("LIMIT <limit>[|| OFFSET <limit>]", alias, outer);
            case "limit" ->
                remember("?", () -> integer(List.of(0, 1, 1, 2, 5, 5, 20, 70).get(random.nextInt(8))));
            case "divisor" -> remember("CAST(? AS int)", () -> integer(random.nextInt(4)));
            case "optional" ->
                remember(
                        "CAST(? AS int)",
                        () -> random.nextInt(3) == 0 ? new Value("NULL::int", null) : integer(random.nextInt(KEYS)));
            case "like" ->
                remember(
                        "?",
                        () -> text(
                                pick("a", "B", "a_", "a\\_", "", "%") + random.nextInt(7) + pick("%", "%", "_", "")));
            case "same" -> lastSlot;
            case "v" -> constantFor(column, false);
            case "near" -> constantFor(column, true);
            default -> constantFor(name, false);
        };
    }

    private String condition(String alias) {
        int choice = random.nextInt(20);
        if (choice < 4 && depth < 3) {
            return fill(choice == 0 ? "(<search> [AND|OR] <subquery>)" : "<subquery>", alias, alias);
        }
        if (choice == 4) {
            return fill("(<search> AND ", alias, alias) + expression("b", List.of(alias), 1) + ")";
        }
        return fill(choice == 5 ? "(" + pick(GUARDED) + ")" : "<search>", alias, alias);
    }

    private String remember(String parameter, Supplier<Value> values) {
        lastSlot = slot(parameter, values);
        return lastSlot;
    }

    /** Returns a slot whose values mostly have one type. A near value is slightly above the one drawn before it. */
    private String constantFor(String column, boolean near) {
        int usualType = random.nextInt(8);
        return remember("?", () -> {
            lastPosition = near
                    ? lastPosition + random.nextInt(12)
                    : random.nextInt(pick(List.of(4, 25, KEYS, KEYS, KEYS + 20)));
            return value(column, lastPosition, random.nextInt(12) == 0 ? random.nextInt(8) : usualType);
        });
    }

    private Value value(String column, int position, int type) {
        if (column.equals("b")) {
            return new Value(String.valueOf(position % 2 == 0), position % 2 == 0);
        }
        if (column.equals("s")) {
            return text(pick("a", "B", "", "a_") + position % 24);
        }
        if (column.equals("d") || column.equals("t")) {
            LocalDateTime time = start.plusMinutes(30L * position + (random.nextInt(5) == 0 ? 7 : 0));
            if (type == 0) {
                return new Value("TIMESTAMPTZ '" + time + "Z'", time.atOffset(ZoneOffset.UTC));
            }
            return type < (column.equals("d") ? 6 : 2)
                    ? new Value("DATE '" + time.toLocalDate() + "'", time.toLocalDate())
                    : new Value("TIMESTAMP '" + time + "'", time);
        }
        int number = column.equals("i") ? position % 7 : position;
        BigDecimal decimal =
                BigDecimal.valueOf(10L * number + List.of(0, 0, 5, 1).get(random.nextInt(4)), 1);
        if (random.nextInt(40) == 0) {
            return pick(List.of(
                    new Value("NULL::int", null),
                    integer(-1),
                    integer(40_000),
                    new Value("3000000000", 3_000_000_000L)));
        }
        if (type == 0 || (type > 3 && column.equals("f"))) {
            return new Value(decimal + "::float8", decimal.doubleValue());
        }
        if (type == 1 || (type > 3 && column.equals("n"))) {
            return new Value(decimal.toString(), decimal);
        }
        return type == 2 ? new Value(number + "::bigint", (long) number) : integer(number);
    }

    private static Value integer(int value) {
        return new Value(value < 0 ? "(" + value + ")" : String.valueOf(value), value);
    }

    private static Value text(String value) {
        return new Value("'" + value + "'", value);
    }
}
