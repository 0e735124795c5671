package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.PostgresServer;

/**
 * Creates objects with stored SQL, and renames and alters what they use. The new names come from a small set, so that
 * they collide with former names, aliases and parameters, and functions gain overloads. The definitions and results
 * must match PostgreSQL's, also after reopening the database and after restoring a dump.
 *
 * <p>{@code -Dseeds=100} runs more sequences, and {@code -Dseed=N} selects the first.
 */
@Tag("interop")
class RandomRenameTest {
    private static final List<String> NAMES =
            List.of("a", "b", "d", "x", "t", "u", "f", "p", "\"order\"", "\"It's\"", "unused_1");

    private static final String SCHEMA = """
            CREATE SCHEMA s
            CREATE TYPE e AS ENUM ('lo', 'hi')
            CREATE TYPE c AS (x int, y e)
            CREATE SEQUENCE q
            CREATE TABLE t (spare int, a int, b int, m e, r c)
            CREATE TABLE u (a int, spare int, d int CONSTRAINT k UNIQUE)
            CREATE DOMAIN o AS int CHECK (VALUE > 0)
            CREATE FUNCTION f(p int) RETURNS int IMMUTABLE RETURN f.p + 1
            CREATE FUNCTION g(p text) RETURNS int IMMUTABLE RETURN length(p)
            CREATE FUNCTION h() RETURNS SETOF c BEGIN ATOMIC SELECT r FROM t ORDER BY a; END
            CREATE FUNCTION n(VARIADIC p numeric[]) RETURNS text IMMUTABLE RETURN 'variadic'
            CREATE FUNCTION w(anycompatible, anycompatible) RETURNS text IMMUTABLE LANGUAGE sql AS $$SELECT 'any'$$
            CREATE FUNCTION y(p o, k int = 0, l int = 0) RETURNS text IMMUTABLE RETURN 'defaults'
            CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'
            INSERT INTO t VALUES (0, 1, 2, 'lo', '(3,hi)'), (0, 4, 5, 'hi', '(6,lo)')
            INSERT INTO u VALUES (1, 0, 7), (5, 0, 8)
            """;

    /**
     * {@code {t}} stands for the current name of an object, {@code {t.a}} for that of a column, and {@code {'t}} for the
     * name inside a string. {@code #} is a unique number.
     */
    private static final List<String> USERS = """
            CREATE VIEW v# AS SELECT {t.b} AS k, {u.d} AS l FROM {t}, {u}
            CREATE VIEW v# AS SELECT * FROM {u} ORDER BY {u.d}
            CREATE VIEW v# AS SELECT {t.b} FROM {t} NATURAL LEFT JOIN {u}
            CREATE VIEW v# AS SELECT {t.a} FROM {t} JOIN {u} USING ({t.a})
            CREATE VIEW v# AS SELECT p FROM {u} x (p) WHERE EXISTS (SELECT FROM {t} WHERE {t.a} = p)
            CREATE VIEW v# AS SELECT to_jsonb(x.*) AS j FROM {u} x
            CREATE VIEW v# AS SELECT k, j::text AS l FROM ({t} JOIN {u} ON {t.b} = 2) j (h, i, k)
            CREATE VIEW v# AS SELECT ROW({u.d}, '{'lo}')::{c} AS k FROM {u}
            CREATE VIEW v# AS SELECT {c.x} FROM (SELECT ({t.r}).* FROM {t}) x
            CREATE VIEW v# AS SELECT * FROM (SELECT {f}({t.a}), {g}('abc'::text), ({t.r}).{c.x}, '{'lo}'::{e} FROM {t}) x
            CREATE VIEW v# AS SELECT {c.x} FROM {h}() WHERE {c.y} = '{'hi}'
            CREATE VIEW v# AS SELECT * FROM ROWS FROM ({f}(1), {h}(), {g}('a'::text)) WITH ORDINALITY
            CREATE VIEW v# AS SELECT {t.a} FROM {t} WHERE {t.m} = ANY ('{{'lo}}') OR {t.r} = '(6,{'lo})'::{c}
            CREATE VIEW v# AS SELECT '{'t}'::regclass AS k, '{'e}[]'::regtype AS l, '{'s}'::regnamespace AS m
            CREATE VIEW v# AS SELECT '{'f}(int)'::regprocedure AS k, {u.d}::{o} AS l, '{'k}'::regclass AS m FROM {u}
            CREATE MATERIALIZED VIEW v# AS SELECT {t.m}, sum({f}({t.b})) FROM {t} GROUP BY {t.m}
            CREATE FUNCTION r#(p int) RETURNS bigint BEGIN ATOMIC SELECT sum({u.d} + p) FROM {u}; END
            CREATE FUNCTION r#(p int) RETURNS text BEGIN ATOMIC UPDATE {t} SET {t.b} = {t.b} * p WHERE {t.a} = 4 RETURNING {t.m}::text; END
            CREATE FUNCTION r#(p int) RETURNS int BEGIN ATOMIC DELETE FROM {u} WHERE {u.d} = -p RETURNING old.{u.a}; END
            CREATE FUNCTION r#(p int) RETURNS int BEGIN ATOMIC INSERT INTO {u} AS w ({u.a}, {u.d}) VALUES (p, 7) ON CONFLICT ({u.d}) DO UPDATE SET {u.a} = excluded.{u.a} RETURNING w.{u.d}; END
            CREATE FUNCTION r#(k int, l {c} = '(1,{'hi})') RETURNS text RETURN {f}(l.{c.x}) || (l).{c.y}::text
            CREATE DOMAIN d# AS {e} DEFAULT '{'lo}' CHECK (VALUE <> '{'hi}' OR {f}(1) = 2); ALTER TABLE {u} ADD c# d#
            CREATE INDEX i# ON {t} ((({t.r}).{c.x} + {t.b})) WHERE {t.m} = '{'lo}'
            CREATE UNIQUE INDEX i# ON {u} ({f}({u.d}))
            CREATE INDEX i# ON {t} ({t.a}) WHERE ROW(({t.r}).*) IS NOT NULL
            CREATE TRIGGER g# BEFORE UPDATE ON {u} FOR EACH ROW WHEN (ROW(new.*) IS NULL) EXECUTE FUNCTION skip()
            CREATE FUNCTION r#(p int) RETURNS int BEGIN ATOMIC MERGE INTO {u} w USING {t} z ON z.{t.b} = -p WHEN MATCHED THEN UPDATE SET {u.a} = z.{t.a} RETURNING w.{u.d}; END
            ALTER TABLE {t} ADD CONSTRAINT c# CHECK (({t.r}).{c.y} = '{'lo}' OR {t.b} < 9)
            ALTER TABLE {u} ADD CONSTRAINT c# CHECK ({f}({u.d}) > {g}('a'::text))
            ALTER TABLE {t} ADD c# int GENERATED ALWAYS AS ({f}(({t.r}).{c.x})) STORED
            CREATE VIEW v# AS SELECT {n}({u.d}, 2) AS k, {w}({u.d}, 2.5) AS l, {y}({u.d}) AS m, {f}({u.d}::{o}) AS n FROM {u}
            CREATE VIEW v# AS SELECT {n}(1) AS k, {y}(1, l => 2) AS l, cardinality(ARRAY[1]) AS m
            CREATE FUNCTION r#(p int, k text = {w}(1, 2.5)) RETURNS text RETURN k || {n}(p, p) || {y}(p)
            CREATE INDEX i# ON {u} ({n}({u.d}, 1)) WHERE {w}({u.d}, 2.5) = 'any'
            ALTER TABLE {u} ADD c# text DEFAULT {n}(1, 2) CONSTRAINT c# CHECK ({y}({u.d}) = 'defaults')
            ALTER TABLE {u} ALTER {u.a} SET DEFAULT nextval('{'q}')
            CREATE TRIGGER g# BEFORE UPDATE ON {t} FOR EACH ROW WHEN ((new.{t.r}).{c.y} = '{'lo}') EXECUTE FUNCTION skip()
            """.lines().toList();

    private static final List<String> CHANGES = """
            ALTER TABLE {t} ADD ? int
            ALTER TABLE {u} ADD ? int DEFAULT 9
            ALTER TYPE {e} ADD VALUE IF NOT EXISTS 'mid' BEFORE '{'hi}'
            ALTER TABLE {t} DROP spare
            ALTER TABLE {u} DROP spare
            ALTER TABLE {t} ALTER {t.b} TYPE bigint
            CREATE FUNCTION {n}(int, int) RETURNS text IMMUTABLE RETURN 'two'
            CREATE FUNCTION {w}(int, numeric) RETURNS text IMMUTABLE RETURN 'mixed'
            CREATE FUNCTION {y}(int) RETURNS text IMMUTABLE RETURN 'base'
            CREATE FUNCTION {f}({o}) RETURNS int IMMUTABLE RETURN 99
            CREATE FUNCTION cardinality(int[]) RETURNS int RETURN 99
            """.lines().toList();

    private static final String DEFINITIONS = """
            SELECT relname || pg_get_viewdef(oid) FROM pg_class WHERE relname ~ '^v\\d'
            UNION ALL SELECT pg_get_indexdef(oid) FROM pg_class WHERE relname ~ '^i\\d'
            UNION ALL SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE oid >= 16384
            UNION ALL SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef
            UNION ALL SELECT pg_get_expr(typdefaultbin, 0) FROM pg_type WHERE typname ~ '^d\\d'
            UNION ALL SELECT pg_get_triggerdef(oid) FROM pg_trigger
            UNION ALL SELECT pg_get_functiondef(oid) FROM pg_proc WHERE oid >= 16384""";

    private static final String PROBES = """
            SELECT 'SELECT v::text FROM ' || relname || ' v' FROM pg_class WHERE relname ~ '^v\\d'
            UNION ALL SELECT 'REFRESH MATERIALIZED VIEW ' || matviewname FROM pg_matviews
            UNION ALL SELECT 'SELECT ' || proname || '(1)' FROM pg_proc WHERE proname ~ '^r\\d'""";

    /** The current names by their first ones, and the objects that are in schema {@code s}. */
    private final Map<String, String> names = new HashMap<>();

    private final Set<String> moved = new HashSet<>();
    private final StringBuilder history = new StringBuilder();

    static IntStream seeds() {
        int first = Integer.getInteger("seed", 0);
        // In the first two, no cast selects a called overload.
        return IntStream.concat(IntStream.of(54, 119), IntStream.range(first, first + Integer.getInteger("seeds", 3)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void storedSqlFollowsRenames(int seed, @TempDir Path directory) throws SQLException {
        Random random = new Random(seed);
        try (Connection admin = DriverManager.getConnection(PostgresServer.url())) {
            query(admin, "DROP DATABASE IF EXISTS random_rename");
            query(admin, "CREATE DATABASE random_rename");
        }
        try (Connection postgres =
                DriverManager.getConnection(PostgresServer.url().replace("/postgres?", "/random_rename?"))) {
            for (int round = 0; round < 3; round++) {
                try (Connection tarn = DriverManager.getConnection("jdbc:tarn:" + directory + ";sync=off")) {
                    for (String sql : round == 0 ? SCHEMA.lines().toList() : List.<String>of()) {
                        assertTrue(run(sql, tarn, postgres), sql);
                    }
                    compare(postgres, tarn);
                    for (int i = 0; i < 8; i++) {
                        run(pick(USERS, random).replace("#", "" + round + i), tarn, postgres);
                    }
                    for (int i = 0; i < 15; i++) {
                        alter(random, tarn, postgres);
                    }
                    compare(postgres, tarn);
                    try (Connection copy = DriverManager.getConnection("jdbc:tarn:mem:")) {
                        restore(tarn, copy);
                        compare(postgres, copy);
                    }
                }
            }
        }
    }

    private void alter(Random random, Connection tarn, Connection postgres) {
        String name = pick(NAMES, random);
        String object = pick(
                List.of(
                        "TABLE {t}",
                        "TABLE {u}",
                        "TYPE {e}",
                        "TYPE {c}",
                        "SEQUENCE {q}",
                        "DOMAIN {o}",
                        "INDEX {k}",
                        "FUNCTION {f}(int)",
                        "FUNCTION {g}(text)",
                        "FUNCTION {h}()",
                        "FUNCTION {n}(numeric[])",
                        "FUNCTION {w}(anycompatible, anycompatible)",
                        "FUNCTION {y}({o}, int, int)"),
                random);
        String key = object.replaceAll("^[^{]*\\{|}.*", "");
        // In Tarn, a type cannot have the name of a sequence or an index.
        name = key.matches("[qk]") ? key + random.nextInt(3) : name;
        String sql = "ALTER " + object + " RENAME TO " + name;
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> {
                key = pick(List.of("t.a", "t.b", "t.m", "t.r", "u.a", "u.d", "c.x", "c.y"), random);
                sql = (key.startsWith("c")
                                ? "ALTER TYPE {c} RENAME ATTRIBUTE {"
                                : "ALTER TABLE {" + key.charAt(0) + "} RENAME {")
                        + key + "} TO " + name;
            }
            case 3 -> {
                key = pick(List.of("lo", "hi"), random);
                name = pick(List.of("lo", "hi", "it's odd"), random);
                sql = "ALTER TYPE {e} RENAME VALUE '{'" + key + "}' TO '" + name.replace("'", "''") + "'";
            }
            case 4 -> {
                key = "s";
                sql = "ALTER SCHEMA {s} RENAME TO " + name;
            }
            case 5 -> {
                if (run("ALTER " + object + " SET SCHEMA {s}", tarn, postgres)) {
                    moved.addAll(key.equals("u") ? List.of(key, "k") : List.of(key));
                }
                return;
            }
            case 6, 7, 8 -> {
                run(pick(CHANGES, random).replace("?", name), tarn, postgres);
                return;
            }
            default -> {}
        }
        if (run(sql, tarn, postgres)) {
            names.put(key, name);
        }
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String expand(String template) {
        return Pattern.compile("\\{('?)((?:\\w\\.)?(\\w+))}").matcher(template).replaceAll(match -> {
            String name = (moved.contains(match.group(2)) ? expand("{s}.") : "")
                    + names.getOrDefault(match.group(2), match.group(3));
            return match.group(1).isEmpty() ? name : name.replace("'", "''");
        });
    }

    /** Runs a statement on both systems, and returns whether it succeeded. */
    private boolean run(String template, Connection tarn, Connection postgres) {
        String sql = expand(template);
        history.append(sql).append(";\n");
        boolean expected = succeeds(postgres, sql);
        assertEquals(expected, succeeds(tarn, sql), history::toString);
        return expected;
    }

    private boolean succeeds(Connection connection, String sql) {
        try {
            query(connection, sql);
            return true;
        } catch (SQLException e) {
            history.append("-- ").append(e.getMessage()).append('\n');
            return false;
        }
    }

    private void compare(Connection postgres, Connection tarn) throws SQLException {
        List<String> probes = new ArrayList<>(new TreeSet<>(query(postgres, PROBES)));
        probes.add(DEFINITIONS);
        probes.add(expand("UPDATE {t} w SET {t.a} = {t.a} RETURNING w::text"));
        probes.add(expand("UPDATE {u} w SET {u.d} = {u.d} RETURNING w::text"));
        for (String sql : probes) {
            List<String> missing = query(postgres, sql);
            List<String> unexpected = assertDoesNotThrow(() -> query(tarn, sql), () -> history + sql);
            unexpected.removeIf(missing::remove);
            assertEquals(missing, unexpected, () -> history + sql);
        }
    }

    private void restore(Connection original, Connection copy) throws SQLException {
        for (String statement : query(original, "SHOW CREATE DATABASE")) {
            Matcher rows =
                    Pattern.compile("COPY (\\S+) \\((.*)\\) FROM stdin;?").matcher(statement);
            String sql = statement;
            if (rows.matches()) {
                String values = "concat_ws(', ', " + rows.group(2).replaceAll("[^, ]+", "quote_nullable($0)") + ")";
                sql = "INSERT INTO " + rows.group(1) + " (" + rows.group(2) + ") VALUES ("
                        + String.join("), (", query(original, "SELECT " + values + " FROM " + rows.group(1))) + ")";
            }
            assertTrue(succeeds(copy, sql), () -> history + statement);
        }
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
                    rows != null && rows.next(); ) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
