package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/**
 * Runs random DDL, and checks that a dump recreates the catalog. In the second tier, the same statements run on
 * PostgreSQL, which must report the same errors and cascades and have the same objects and dependencies after each one.
 *
 * <p>{@code -Dseeds=500} runs more sequences, and {@code -Dseed=N} selects the first.
 */
@Tag("slow")
class RandomDdlTest {
    private static final int STATEMENTS = 70;

    /** The outcome of a statement that only PostgreSQL allows. */
    private static final String LIMITATION = "0A000 limitation";

    /**
     * Statements with placeholders: {@code $n} is a new name, and {@code $s} a schema. The others choose an existing
     * table, relation, view, materialized view, sequence, enum, domain, type, composite type, row type, function or
     * index. {@code $c} and {@code $k} are a column and a constraint of the latest table or relation. {@code $R} and
     * {@code $C} repeat the latest relation and column. {@code $G} is a trigger function, and {@code $p} a policy with
     * its table.
     */
    private static final List<String> TEMPLATES = """
            CREATE SCHEMA $n
            CREATE TYPE $s.$n AS ENUM ('x', 'y')
            CREATE SEQUENCE $s.$n
            CREATE FUNCTION $s.$n() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END'
            CREATE DOMAIN $s.$n AS $y
            CREATE DOMAIN $s.$n AS int NOT NULL DEFAULT nextval('$q') CHECK (VALUE > 0)
            CREATE TABLE $s.$n ($n int PRIMARY KEY, $n int UNIQUE, $n int, $n int)
            CREATE TABLE $s.$n ($n serial PRIMARY KEY, $n $y, $n int DEFAULT nextval('$q'))
            CREATE TABLE $s.$n ($n int GENERATED ALWAYS AS IDENTITY, $n int REFERENCES $t, $n $y[], $n int)
            CREATE VIEW $s.$n AS SELECT * FROM $r
            CREATE VIEW $s.$n AS SELECT a.one FROM (SELECT 1 AS one FROM $r) a
            CREATE VIEW $s.$n AS WITH w AS (SELECT 1 AS one FROM $r) SELECT $c AS $n FROM $R
            CREATE VIEW $s.$n AS SELECT 'x'::$e AS $n, nextval('$q') AS $n
            CREATE VIEW $s.$n AS SELECT 1 AS $n FROM $r WHERE $c IS NOT NULL
            CREATE INDEX $n ON $t ($c)
            CREATE INDEX $n ON $t USING gin ((ARRAY[$c])) WITH (fastupdate = off)
            CREATE UNIQUE INDEX $n ON $t ($c) INCLUDE ($c)
            CREATE INDEX $n ON $t (($c IS NULL)) WHERE $c IS NOT NULL
            CREATE DOMAIN $s.$n AS int CHECK (VALUE IS NULL OR '1'::$d IS NULL OR currval('$q') > 0)
            CREATE VIEW $s.$n AS SELECT to_jsonb(a) AS $n FROM $r a
            CREATE TYPE $s.$n AS ($n int, $n $y)
            CREATE TYPE $s.$n AS ($n $w[], $n text)
            CREATE VIEW $s.$n AS SELECT (NULL::$o).$c AS $n, a AS $n FROM $r a
            ALTER TABLE $t ADD $n $w
            ALTER TYPE $o ADD ATTRIBUTE $n $w
            ALTER TYPE $o ALTER ATTRIBUTE $c TYPE bigint
            ALTER TYPE $o RENAME ATTRIBUTE $c TO $n
            ALTER TYPE $o DROP ATTRIBUTE $c
            ALTER TYPE $o RENAME TO $n
            COMMENT ON COLUMN $o.$c IS '$n'
            DROP TYPE $o
            CREATE FUNCTION $s.$n(a bigint) RETURNS int IMMUTABLE RETURN a + 1
            CREATE FUNCTION $s.$n(a bigint, b $e = NULL) RETURNS int LANGUAGE sql AS 'SELECT 1'
            CREATE FUNCTION $s.$n(a bigint = $f(1)) RETURNS int RETURN $f(2) + nextval('$q')
            CREATE FUNCTION $s.$n(a bigint) RETURNS int BEGIN ATOMIC SELECT 1 FROM $r WHERE $c IS NULL; END
            CREATE VIEW $s.$n AS SELECT $f(1) AS $n
            CREATE DOMAIN $s.$n AS int CHECK ($f(VALUE) <> 0)
            ALTER TABLE $t ADD $n int DEFAULT $f(1)
            ALTER TABLE $t ADD CONSTRAINT $n CHECK ($f(1) <> 0)
            ALTER FUNCTION $f RENAME TO $n
            ALTER FUNCTION $f SET SCHEMA $s
            COMMENT ON FUNCTION $f IS '$n'
            DROP FUNCTION $f
            ALTER TABLE $t ADD $n $d[]
            ALTER TABLE $t ADD $n $y
            ALTER TABLE $t ADD $n $e DEFAULT 'x'
            ALTER TABLE $t ADD $n int DEFAULT nextval('$q')
            ALTER TABLE $t ADD $n text DEFAULT 'x'::$e::text
            ALTER TABLE $t ADD $n bool GENERATED ALWAYS AS ($c IS NULL) STORED
            ALTER TABLE $t ADD $n text DEFAULT '$r'::regclass::text
            ALTER TABLE $t ADD CONSTRAINT $n CHECK ($c IS NOT NULL OR $c IS NULL)
            ALTER TABLE $t ADD CONSTRAINT $n CHECK (1 > 0) NOT VALID
            ALTER TABLE $t ADD CONSTRAINT $n UNIQUE ($c)
            ALTER TABLE $t ADD $n int PRIMARY KEY
            ALTER TABLE $t ADD CONSTRAINT $n PRIMARY KEY ($c)
            ALTER TABLE $t ADD CONSTRAINT $n UNIQUE ($c); ALTER TABLE $R ADD PRIMARY KEY ($C)
            ALTER TABLE $t ADD CONSTRAINT $n UNIQUE ($c); ALTER TABLE $R ADD PRIMARY KEY ($C), ADD $n int REFERENCES $R
            ALTER TABLE $t ADD UNIQUE ($c); ALTER TABLE $R ADD PRIMARY KEY ($C); ALTER TABLE $R ADD $n int REFERENCES $R ($C)
            ALTER TABLE $t ADD CONSTRAINT $n FOREIGN KEY ($c) REFERENCES $t ($c)
            ALTER TABLE $t ADD CONSTRAINT $n FOREIGN KEY ($c) REFERENCES $t
            ALTER TABLE $t ADD CONSTRAINT $n UNIQUE ($c) INITIALLY DEFERRED
            ALTER TABLE $t ADD CONSTRAINT $n PRIMARY KEY ($c) DEFERRABLE
            ALTER TABLE $t ALTER CONSTRAINT $k DEFERRABLE
            CREATE TRIGGER $n AFTER INSERT OR DELETE ON $r EXECUTE FUNCTION $G()
            CREATE TRIGGER $n BEFORE UPDATE ON $t FOR EACH ROW WHEN (old.$c IS NULL AND 'x'::$e IS NULL) EXECUTE FUNCTION $G()
            CREATE CONSTRAINT TRIGGER $n AFTER UPDATE ON $t FROM $t FOR EACH ROW EXECUTE FUNCTION $G()
            ALTER TABLE $t DISABLE TRIGGER USER; CREATE TRIGGER $n AFTER UPDATE OF $c ON $R EXECUTE FUNCTION $G()
            CREATE POLICY $n ON $t USING ($c IS NULL) WITH CHECK ($f(1) > 0); ALTER TABLE $R ENABLE ROW LEVEL SECURITY
            CREATE POLICY $n ON $t AS RESTRICTIVE FOR SELECT USING (EXISTS (SELECT FROM $r a WHERE a.$c IS NULL))
            CREATE POLICY $n ON $t FOR INSERT WITH CHECK ('x'::$e IS NULL AND nextval('$q') > 0)
            ALTER POLICY $p RENAME TO $n
            COMMENT ON POLICY $p IS '$n'
            DROP POLICY $p
            ALTER FUNCTION $G RENAME TO $n
            DROP FUNCTION $G
            ALTER TABLE $t ALTER $c DROP DEFAULT
            ALTER TABLE $t ALTER $c DROP IDENTITY
            ALTER TABLE $r RENAME $c TO $n
            ALTER TABLE $t RENAME CONSTRAINT $k TO $n
            ALTER TABLE $r RENAME TO $n
            ALTER TABLE $r SET SCHEMA $s
            ALTER SEQUENCE $q RENAME TO $n
            ALTER SEQUENCE $q OWNED BY $t.$c
            ALTER INDEX $i RENAME TO $n
            ALTER TYPE $y RENAME TO $n
            ALTER TYPE $y SET SCHEMA $s
            ALTER TYPE $e ADD VALUE '$n'
            ALTER DOMAIN $d ADD CONSTRAINT $n CHECK (VALUE IS NOT NULL OR 'x'::$e IS NULL) NOT VALID
            ALTER DOMAIN $d DROP DEFAULT
            ALTER SCHEMA $S RENAME TO $n
            COMMENT ON COLUMN $r.$c IS '$n'
            COMMENT ON INDEX $i IS '$n'
            COMMENT ON TYPE $y IS '$n'
            ALTER TABLE $t DROP $c
            ALTER TABLE $t DROP CONSTRAINT $k
            DROP TABLE $t
            DROP TABLE $t, $t
            CREATE MATERIALIZED VIEW $s.$n AS SELECT * FROM $r WITH NO DATA
            CREATE MATERIALIZED VIEW $s.$n AS SELECT 'x'::$e AS $n, to_jsonb(a) AS $n FROM $t a
            CREATE UNIQUE INDEX $n ON $m ($c)
            COMMENT ON MATERIALIZED VIEW $m IS '$n'
            DROP MATERIALIZED VIEW $m
            CREATE VIEW $s.$n WITH (security_barrier) AS SELECT * FROM $t WITH CHECK OPTION
            CREATE TABLE $s.$n (LIKE $r INCLUDING ALL)
            ALTER VIEW $v ALTER $c SET DEFAULT nextval('$q')
            DROP VIEW $v
            DROP SEQUENCE $q
            DROP TYPE $y
            DROP INDEX $i
            DROP SCHEMA $S
            """.lines().toList();

    /** Further statements for tables with rows. */
    private static final List<String> ROW_TEMPLATES = """
            INSERT INTO $t ($c) VALUES ('1'), ('2')
            INSERT INTO $t ($c) VALUES ('3')
            INSERT INTO $t DEFAULT VALUES
            UPDATE $t SET $c = '4' WHERE $c IS NULL
            ALTER TABLE $t ALTER $c TYPE bigint
            ALTER TABLE $t ALTER $c TYPE numeric
            ALTER TABLE $t ALTER $c TYPE text, ADD $n int DEFAULT 7
            ALTER TABLE $t ALTER $c TYPE int USING length($c::text)
            ALTER TABLE $t ALTER $c TYPE $d USING 5
            ALTER TABLE $t ALTER $c SET NOT NULL
            ALTER TABLE $t ADD CHECK ($c::text < '3'), ADD UNIQUE ($c)
            ALTER TABLE $t ADD PRIMARY KEY ($c)
            ALTER TABLE $t DROP CONSTRAINT $k, ADD PRIMARY KEY ($c)
            ALTER TABLE $t VALIDATE CONSTRAINT $k
            ALTER DOMAIN $d ADD CHECK (VALUE IS NOT NULL)
            REINDEX TABLE $t
            TRUNCATE $t
            REFRESH MATERIALIZED VIEW $m
            """.lines().toList();

    private static final String RELATIONS =
            "SELECT nspname || '.' || relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid >= 16384 AND nspname <> 'pg_toast' AND relkind::text IN ";
    private static final String TYPES =
            "SELECT nspname || '.' || typname FROM pg_type t JOIN pg_namespace n ON n.oid = typnamespace WHERE t.oid >= 16384 AND typtype::text IN ";

    /** The objects that both systems have, each with its location in {@code pg_depend} and a description. */
    private static final String OBJECTS = """
            SELECT '2615 ' || oid || ' 0|schema ' || nspname FROM pg_namespace WHERE oid >= 16384 OR oid = 2200
            UNION ALL SELECT '1259 ' || oid || ' 0|' || relkind::text || ' ' || oid::regclass::text FROM pg_class
                WHERE oid >= 16384 AND relname NOT LIKE 'pg_toast%'
            UNION ALL SELECT '1259 ' || c.oid || ' ' || attnum || '|column ' || relname || '.' || attname || ' '
                    || format_type(atttypid, atttypmod) FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
                WHERE c.oid >= 16384 AND attnum > 0 AND NOT attisdropped AND relkind::text IN ('c', 'r', 'v', 'm')
            UNION ALL SELECT '1247 ' || t.oid || ' 0|type ' || format_type(t.oid, NULL) FROM pg_type t
                WHERE t.oid >= 16384
            UNION ALL SELECT '2606 ' || oid || ' 0|constraint ' || conname FROM pg_constraint
                WHERE oid >= 16384 AND contype::text <> 'n'
            UNION ALL SELECT '2604 ' || oid || ' 0|default ' || adrelid::regclass::text || '.' || attname FROM pg_attrdef
                JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
            UNION ALL SELECT '1255 ' || oid || ' 0|function ' || oid::regprocedure FROM pg_proc WHERE oid >= 16384
            UNION ALL SELECT '2620 ' || oid || ' 0|trigger ' || tgname || tgenabled::text FROM pg_trigger WHERE NOT tgisinternal
            UNION ALL SELECT '3256 ' || oid || ' 0|policy ' || polname || ' ' || concat(pg_get_expr(polqual, polrelid),
                pg_get_expr(polwithcheck, polrelid)) FROM pg_policy
            UNION ALL SELECT '2618 ' || oid || ' 0|rule ' || ev_class::regclass::text FROM pg_rewrite WHERE oid >= 16384
            """;

    private final StringBuilder history = new StringBuilder();
    private int names;

    static IntStream seeds() {
        int first = Integer.getInteger("seed", 0);
        return IntStream.range(first, first + Integer.getInteger("seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void dumpRecreatesCatalogAndDropMatchesPostgres(int seed) throws SQLException {
        Random random = new Random(seed);
        try (Connection tarn = DriverManager.getConnection("jdbc:tarn:mem:");
                Connection postgres = ExternalPrograms.ENABLED ? emptyPostgresDatabase() : null) {
            for (int i = 0; i < STATEMENTS; i++) {
                // The first statements only create objects.
                String sql = expand(TEMPLATES.get(random.nextInt(i < 20 ? 17 : TEMPLATES.size())), random, tarn);
                if (sql != null) {
                    // The error lists what CASCADE would drop.
                    boolean restricted = !run(sql, tarn, postgres) && sql.contains("DROP ");
                    if (restricted && random.nextInt(3) > 0) {
                        run(sql + " CASCADE", tarn, postgres);
                    }
                }
                if (i % 35 == 34) {
                    checkDump(tarn);
                }
            }
        }
    }

    /** Groups the statements into migrations with savepoints, and compares them with the blocking forms. */
    @ParameterizedTest
    @MethodSource("seeds")
    void onlineDdlGivesSameResults(int seed) throws SQLException {
        Random random = new Random(seed);
        String url = "jdbc:tarn:mem:;default_engine=" + (seed % 2 == 0 ? "memory" : "lsm");
        try (Connection blocking = DriverManager.getConnection(url);
                Connection online = DriverManager.getConnection(url + ";online_ddl=prefer;online_dml=on")) {
            for (int i = 0; i < 40; i++) {
                List<String> migration = new ArrayList<>(List.of("BEGIN", "SAVEPOINT s"));
                for (int count = i < 12 ? 1 : 1 + random.nextInt(6); count > 0; count--) {
                    migration.add(
                            i < 12
                                    ? TEMPLATES.get(random.nextInt(9))
                                    : switch (random.nextInt(12)) {
                                        case 0 -> random.nextBoolean() ? "SAVEPOINT s" : "ROLLBACK TO s";
                                        case 1, 2, 3, 4, 5 -> TEMPLATES.get(random.nextInt(TEMPLATES.size()));
                                        default -> ROW_TEMPLATES.get(random.nextInt(ROW_TEMPLATES.size()));
                                    });
                }
                migration.add(random.nextInt(8) == 0 ? "ROLLBACK" : "COMMIT");
                for (String template : migration) {
                    String sql = expand(template, random, blocking);
                    if (sql != null) {
                        String expected = execute(blocking, sql);
                        history.append(sql).append("; -- ").append(expected).append('\n');
                        assertEquals(expected, execute(online, sql), history::toString);
                    }
                }
                if (i % 10 == 9) {
                    assertEquals(contents(blocking), contents(online), history::toString);
                }
            }
            assertSame(describe(blocking), describe(online));
        }
    }

    private static List<String> contents(Connection connection) throws SQLException {
        List<String> lines = new ArrayList<>(query(connection, "SHOW CREATE DATABASE"));
        for (String table : query(connection, RELATIONS + "('r') ORDER BY 1")) {
            lines.addAll(query(connection, "SELECT t::text FROM " + table + " t ORDER BY 1"));
            lines.add(execute(connection, "CHECK TABLE " + table));
        }
        return lines;
    }

    private static Connection emptyPostgresDatabase() throws SQLException {
        try (Connection admin = DriverManager.getConnection(PostgresServer.url())) {
            execute(admin, "DROP DATABASE IF EXISTS random_ddl");
            execute(admin, "CREATE DATABASE random_ddl");
        }
        return DriverManager.getConnection(PostgresServer.url().replace("/postgres?", "/random_ddl?"));
    }

    /** Runs a statement and returns whether it succeeded. */
    private boolean run(String sql, Connection tarn, @Nullable Connection postgres) throws SQLException {
        String outcome = execute(tarn, sql);
        history.append(sql).append("; -- ").append(outcome).append('\n');
        assertFalse(outcome.startsWith("XX"), history::toString);
        if (postgres == null) {
            return outcome.equals("ok");
        }
        if (outcome.startsWith("0A000") && sql.contains("DROP ")) {
            return false; // Unlike in PostgreSQL, a table must keep a column.
        }
        if (outcome.equals(LIMITATION)) {
            return false;
        }
        String expected = execute(postgres, sql);
        assertEquals(expected, outcome, history::toString);
        if (outcome.equals("ok")) {
            assertSame(describe(postgres), describe(tarn));
        }
        return outcome.equals("ok");
    }

    private void assertSame(Collection<String> expected, Collection<String> actual) {
        assertEquals(
                expected.stream().filter(line -> !actual.contains(line)).toList(),
                actual.stream().filter(line -> !expected.contains(line)).toList(),
                history::toString);
    }

    private void checkDump(Connection original) throws SQLException {
        List<String> dump = query(original, "SHOW CREATE DATABASE");
        try (Connection copy = DriverManager.getConnection("jdbc:tarn:mem:")) {
            for (String statement : dump) {
                if (!statement.startsWith("COPY ")) {
                    assertEquals("ok", execute(copy, statement), () -> history + statement);
                }
            }
            assertSame(describe(original), describe(copy));
            assertEquals(dump, query(copy, "SHOW CREATE DATABASE"), history::toString);
            for (String view : query(copy, RELATIONS + "('v')")) {
                assertEquals("ok", execute(copy, "EXPLAIN SELECT * FROM " + view), history::toString);
            }
        }
    }

    /** Returns the objects, their comments and their dependencies in a form that does not depend on OIDs. */
    private static Set<String> describe(Connection connection) throws SQLException {
        Map<String, String> objects = new HashMap<>();
        query(connection, OBJECTS).forEach(row -> objects.put(row.split("\\|", 2)[0], row.split("\\|", 2)[1]));
        Set<String> lines = new TreeSet<>(objects.values());
        for (String row : query(connection, """
                SELECT classid || ' ' || objid || ' ' || objsubid || '|' || deptype::text || '|'
                    || refclassid || ' ' || refobjid || ' ' || refobjsubid FROM pg_depend WHERE objid >= 16384
                UNION ALL SELECT classoid || ' ' || objoid || ' ' || objsubid || '|' || description || '|2615 2200 0'
                    FROM pg_description WHERE objoid >= 16384""")) {
            String[] edge = row.split("\\|", 3);
            if (objects.containsKey(edge[0]) && objects.containsKey(edge[2])) {
                lines.add(objects.get(edge[0]) + " -" + edge[1] + "-> " + objects.get(edge[2]));
            }
        }
        return lines;
    }

    /** Fills in the placeholders, or returns null if no suitable object exists. */
    private @Nullable String expand(String template, Random random, Connection tarn) throws SQLException {
        StringBuilder sql = new StringBuilder();
        Matcher placeholder = Pattern.compile("\\$(\\w)").matcher(template);
        String relation = "";
        String column = "";
        while (placeholder.find()) {
            List<String> choices = switch (placeholder.group(1)) {
                case "n" -> List.of("n" + ++names);

                case "s" -> query(tarn, "SELECT nspname FROM pg_namespace WHERE oid >= 16384 OR oid = 2200");
                case "S" -> query(tarn, "SELECT nspname FROM pg_namespace WHERE oid >= 16384");
                case "t" -> query(tarn, RELATIONS + "('r')");
                case "r" -> query(tarn, RELATIONS + "('r', 'v', 'm')");
                case "m" -> query(tarn, RELATIONS + "('m')");
                case "o" -> query(tarn, RELATIONS + "('c')");
                case "w" -> query(tarn, RELATIONS + "('r', 'v', 'c')");
                case "R" -> List.of(relation);
                case "C" -> List.of(column);
                case "v" -> query(tarn, RELATIONS + "('v')");
                case "q" -> query(tarn, RELATIONS + "('S')");
                case "i" -> query(tarn, RELATIONS + "('i')");
                case "f" -> query(tarn, "SELECT oid::regproc FROM pg_proc WHERE oid >= 16384 AND prorettype <> 2279");
                case "G" -> query(tarn, "SELECT oid::regproc FROM pg_proc WHERE oid >= 16384 AND prorettype = 2279");
                case "p" -> query(tarn, "SELECT polname || ' ON ' || polrelid::regclass FROM pg_policy");
                case "e" -> query(tarn, TYPES + "('e')");
                case "d" -> query(tarn, TYPES + "('d')");
                case "y" -> query(tarn, TYPES + "('e', 'd')");
                case "c" ->
                    query(
                            tarn,
                            "SELECT attname FROM pg_attribute WHERE attnum > 0 AND NOT attisdropped AND attrelid = '"
                                    + relation + "'::regclass");
                default ->
                    query(tarn, "SELECT conname FROM pg_constraint WHERE conrelid = '" + relation + "'::regclass");
            };
            if (choices.isEmpty()) {
                return null;
            }
            String choice = choices.stream().sorted().toList().get(random.nextInt(choices.size()));
            relation = placeholder.group(1).matches("[trovm]") ? choice : relation;
            column = placeholder.group(1).equals("c") ? choice : column;
            placeholder.appendReplacement(sql, choice);
        }
        return placeholder.appendTail(sql).toString();
    }

    /** Returns "ok" or the SQLSTATE, and the objects that need CASCADE  according to the error. */
    private static String execute(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return "ok";
        } catch (SQLException e) {
            if (!matches("(an index uses|selects field|row type of a view|second sequence)", e.getMessage())
                    .isEmpty()) {
                return LIMITATION;
            }
            return e.getSQLState() + " "
                    + matches("(?m)^\\s*(?:Detail: )?(.*) depends on", String.valueOf(e.getMessage()));
        }
    }

    private static Set<String> matches(String regex, String text) {
        return new TreeSet<>(Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList());
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
