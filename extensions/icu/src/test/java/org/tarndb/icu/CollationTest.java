package org.tarndb.icu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.ibm.icu.util.ULocale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.CollationProvider;
import org.tarndb.storage.type.SqlType;

/** Tests what the SQL scripts cannot: keys, plans, dumps, published tables and a change of the version of ICU. */
public class CollationTest {
    @TempDir
    Path directory;

    /** ICU, in which Finnish is replaced with German once it is upgraded. Only one test uses Finnish. */
    public static final class UpgradableProvider implements CollationProvider {
        static volatile boolean upgraded;

        private final IcuCollations icu = new IcuCollations();

        @Override
        public Set<String> locales() {
            return icu.locales();
        }

        @Override
        public String canonicalize(String locale) {
            return icu.canonicalize(locale);
        }

        @Override
        public Collator open(String locale, String rules) {
            return icu.open(upgraded && locale.equals("fi") ? "de" : locale, rules);
        }
    }

    /** Runs statements, and returns the first column of the last one's rows. */
    private static String run(Connection connection, String... statements) throws SQLException {
        StringJoiner values = new StringJoiner(" ");
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                values = new StringJoiner(" ");
                if (statement.execute(sql)) {
                    try (ResultSet rows = statement.getResultSet()) {
                        while (rows.next()) {
                            values.add(rows.getString(1));
                        }
                    }
                }
            }
        }
        return values.toString();
    }

    private Connection open(String name) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + directory + "/" + name + ";allowed_locations=*");
    }

    @Test
    void keysAgreeWithComparisons() {
        Random random = new Random(1);
        List<String> pieces = List.of("a", "A", "ä", "a\u0308", "ß", "ss", " ", "-", "\0", "9", "10", "😀", "ch");
        for (String locale : List.of("und", "cs", "und-u-ks-level1-ka-shifted", "und-u-kn-ks-identic")) {
            for (SqlType plain : List.of(SqlType.TEXT, SqlType.BPCHAR)) {
                boolean nondeterministic = locale.contains("level1");
                SqlType type = new Collation(1, "", "", Collation.ICU, locale, "", nondeterministic, "", false)
                        .current()
                        .applyTo(plain);
                Object previous = "";
                for (int i = 0; i < 2000; i++) {
                    String text = random.ints(random.nextInt(4), 0, pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining());
                    byte[] key = type.encodeKey(text);
                    int order = Integer.signum(type.compare(text, previous));
                    assertEquals(order, Integer.signum(Arrays.compareUnsigned(key, type.encodeKey(previous))), text);
                    assertEquals(order == 0, type.hashKey(text).equals(type.hashKey(previous)), text);
                    assertTrue(Arrays.equals(key, type.encodeKey(type.decodeKey(key))), text);
                    previous = text;
                }
            }
        }
    }

    @Test
    void versionIdentifiesReleaseAndItsKeys() {
        assertEquals("153.136", new IcuCollations().open("und", "").version());
        assertNotEquals("", IcuCollations.releaseSuffix(79, IcuCollations.create(ULocale.ROOT, "")));
        assertNotEquals("", IcuCollations.releaseSuffix(78, IcuCollations.create(ULocale.ROOT, "&'@' < '’'")));
    }

    @Test
    void usesOnlyIndexesWithTheSameOrder() throws SQLException {
        try (Connection db = DriverManager.getConnection("jdbc:tarn:mem:;icu_locale=en-US")) {
            run(
                    db,
                    "CREATE TABLE t (x varchar(40), y text, j jsonb)",
                    "INSERT INTO t SELECT md5(i::text), md5(i::text), to_jsonb(i) FROM generate_series(1, 2000) i",
                    "CREATE INDEX by_x ON t (x)",
                    "CREATE INDEX by_pattern ON t (x varchar_pattern_ops)",
                    "CREATE INDEX by_swedish ON t (y COLLATE \"sv-x-icu\")",
                    "CREATE INDEX by_field ON t (lower(j ->> 'k'))",
                    "CREATE INDEX by_json ON t ((j ->> 'k'))");
            for (String plan : List.of(
                    "by_x: WHERE x = 'a'",
                    "by_x: WHERE x > 'a' AND x < 'a1'",
                    "by_x: ORDER BY x LIMIT 1",
                    "by_pattern: WHERE x LIKE 'abc%'",
                    "by_swedish: ORDER BY y COLLATE \"sv-x-icu\" LIMIT 1",
                    "by_swedish: WHERE y COLLATE \"sv-x-icu\" BETWEEN 'a' AND 'a1'",
                    "by_swedish: WHERE y IN ('a', 'b')",
                    "by_field: WHERE lower(j ->> 'k') = 'a'",
                    "by_json: WHERE j ->> 'k' = 'a'",
                    "by_json: ORDER BY j ->> 'k' LIMIT 1")) {
                String[] parts = plan.split(": ", 2);
                assertTrue(run(db, "EXPLAIN SELECT * FROM t " + parts[1]).contains(parts[0]), plan);
            }
            assertFalse(run(db, "EXPLAIN SELECT * FROM t ORDER BY y LIMIT 1").contains("by_"));
        }
    }

    @Test
    void dumpRestoresCollations() throws SQLException {
        try (Connection source = open("source;icu_locale=sv");
                Connection copy = open("copy");
                Statement statement = source.createStatement()) {
            run(
                    source,
                    "CREATE SCHEMA z",
                    "CREATE COLLATION z.\"Ci\" (provider = icu, locale = 'und-u-ks-level2', deterministic = false)",
                    "CREATE COLLATION z.g (provider = icu, locale = '', rules = '&a < g')",
                    "COMMENT ON COLLATION z.g IS 'tailored'",
                    "CREATE DOMAIN d AS text COLLATE z.g",
                    "CREATE FUNCTION f(d) RETURNS text LANGUAGE sql RETURN $1",
                    "CREATE TABLE t (a text COLLATE z.\"Ci\" PRIMARY KEY, b text, c d COLLATE unicode)",
                    "CREATE INDEX ON t (b COLLATE z.g, (c::int::text))",
                    "CREATE VIEW v AS SELECT b COLLATE z.g FROM t");
            try (ResultSet script = statement.executeQuery("SHOW CREATE DATABASE")) {
                while (script.next()) {
                    if (!script.getString(1).startsWith("COPY")) {
                        run(copy, script.getString(1));
                    }
                }
            }
            assertEquals(run(source, "SHOW CREATE DATABASE"), run(copy, "SHOW CREATE DATABASE"));
            assertEquals("1", run(copy, "SELECT 1 WHERE 'z' < 'ä' AND 'a' < 'B' AND 'a' = 'A' COLLATE z.\"Ci\""));
            assertEquals(
                    "55000",
                    assertThrows(SQLException.class, () -> open("copy;icu_locale=de"))
                            .getSQLState());
        }
    }

    @Test
    void rejectsRangeOverStringsOfDatabaseWithLocale() throws SQLException {
        try (Connection db = DriverManager.getConnection("jdbc:tarn:mem:;icu_locale=en-US")) {
            String partitioned = "CREATE TABLE p (j jsonb) PARTITION BY RANGE (j)";
            assertEquals(
                    "0A000",
                    assertThrows(SQLException.class, () -> run(db, partitioned)).getSQLState());
            run(db, "CREATE TYPE numbers AS RANGE (subtype = float8)");
            assertEquals(
                    "0A000",
                    assertThrows(SQLException.class, () -> run(db, "CREATE TYPE words AS RANGE (subtype = text)"))
                            .getSQLState());
        }
    }

    @Test
    void publishesChangesOfTableWithCollatedKey() throws SQLException {
        try (Connection db = open("db")) {
            run(db, "CREATE TABLE t (x text COLLATE unicode PRIMARY KEY)");
            String location = "'" + directory.resolve("t") + "'";
            for (String change : List.of(
                    "INSERT INTO t VALUES ('a'), ('B'), ('c'), ('Z'), ('_'), ('d'), ('e'), ('f'), ('g'), ('h')",
                    "DELETE FROM t WHERE x IN ('a', 'Z')",
                    "ALTER TABLE t ALTER x TYPE text",
                    "DELETE FROM t WHERE x = '_'")) {
                run(db, change, "PUBLISH TABLE t TO " + location);
                for (String rest : List.of("", " WHERE x < 'a' COLLATE \"C\"", " WHERE x < 'c' COLLATE unicode")) {
                    assertEquals(
                            run(db, "SELECT x FROM t" + rest + " ORDER BY ascii(x)"),
                            run(db, "SELECT x FROM snapshot(" + location + ")" + rest + " ORDER BY ascii(x)"),
                            change);
                }
            }
        }
    }

    @Test
    void comparesPublishedStringsLikeTheirTable() throws SQLException {
        String location = "'" + directory.resolve("t") + "'";
        String snapshot = "snapshot(" + location + ")";
        try (Connection db = open("db");
                Connection other = open("other")) {
            run(
                    db,
                    "CREATE EXTENSION citext",
                    "CREATE COLLATION \"any.case\" (provider = icu, locale = 'und-u-ks-level2', deterministic = false)",
                    "CREATE TABLE t (n int, u varchar(3) COLLATE unicode, a text COLLATE \"any.case\", c citext,"
                            + " cs citext[], l text[] COLLATE \"any.case\", p char(2) COLLATE \"C\")",
                    "INSERT INTO t SELECT n, x, x, x, ARRAY[x], ARRAY[x], x"
                            + " FROM unnest('{a,B,b,Z,é}'::text[]) WITH ORDINALITY v (x, n)",
                    "PUBLISH TABLE t TO " + location);
            for (String query : List.of(
                    "SELECT n, upper(p) FROM %s ORDER BY u",
                    "SELECT n FROM %s WHERE u < 'A'",
                    "SELECT n FROM %s WHERE a = 'A'",
                    "SELECT n FROM %s WHERE c = 'A' AND c LIKE 'A%%'",
                    "SELECT n FROM %s WHERE cs = '{A}' AND l = '{A}'",
                    "SELECT count(DISTINCT a), count(DISTINCT c), max(u) FROM %s",
                    "SELECT count(*) FROM %s s JOIN t USING (a, c, u)",
                    "SELECT s FROM t LEFT JOIN %s s ON s.a = t.a AND s.n < t.n ORDER BY t.n")) {
                assertEquals(run(db, query.formatted("t")), run(db, query.formatted(snapshot)), query);
            }
            String lookup = "SELECT n FROM " + snapshot + " WHERE %s = 'A'";
            assertEquals(
                    "0A000",
                    assertThrows(SQLException.class, () -> run(other, lookup.formatted("c")))
                            .getSQLState());
            run(other, "CREATE EXTENSION citext");
            assertEquals(run(db, "SELECT 1"), run(other, lookup.formatted("c")));
            assertEquals(run(db, "TABLE t ORDER BY n"), run(other, "SELECT * FROM " + snapshot + " ORDER BY n"));
            assertEquals(
                    "42P22",
                    assertThrows(SQLException.class, () -> run(other, lookup.formatted("a")))
                            .getSQLState());
        }
    }

    @Test
    void neverUsesKeysOfAnotherVersion() throws SQLException, IOException {
        try (Connection db = open("db")) {
            run(
                    db,
                    "CREATE TABLE t (x text COLLATE \"fi-x-icu\" PRIMARY KEY)",
                    "CREATE TABLE u (x text)",
                    "CREATE INDEX partial ON u (x) WHERE x < 'b' COLLATE \"fi-x-icu\"",
                    "CREATE INDEX own ON u (x COLLATE \"fi-x-icu\")",
                    "INSERT INTO t VALUES ('ä'), ('z'), ('a')",
                    "INSERT INTO u TABLE t",
                    "CREATE TABLE p (x text) PARTITION BY LIST ((x < 'b' COLLATE \"fi-x-icu\"))",
                    "CREATE TABLE p1 PARTITION OF p FOR VALUES IN (true)",
                    "CREATE TABLE p2 PARTITION OF p DEFAULT",
                    "CREATE TABLE r (x text) PARTITION BY RANGE (x COLLATE \"fi-x-icu\")",
                    "CREATE TABLE r1 PARTITION OF r FOR VALUES FROM ('a') TO ('b')",
                    "CREATE TABLE r2 PARTITION OF r DEFAULT",
                    "INSERT INTO p TABLE t",
                    "INSERT INTO r TABLE t");
            try (Stream<Path> files = Files.walk(directory.resolve("db"))) {
                for (Path file : files.toList()) {
                    Files.copy(
                            file,
                            directory
                                    .resolve("crashed")
                                    .resolve(directory.resolve("db").relativize(file)));
                }
            }
        }
        UpgradableProvider.upgraded = true;
        try (Connection db = open("db")) {
            assertEquals(
                    "55000",
                    assertThrows(SQLException.class, () -> open("crashed")).getSQLState());
            for (String sql : List.of(
                    "SELECT x FROM t ORDER BY x",
                    "SELECT max(x) FROM t",
                    "SELECT x FROM t WHERE x = 'z'",
                    "INSERT INTO t VALUES ('b')",
                    "INSERT INTO u VALUES ('b')",
                    "INSERT INTO p VALUES ('b')",
                    "INSERT INTO r VALUES ('b')")) {
                assertEquals(
                        "55000",
                        assertThrows(SQLException.class, () -> run(db, sql), sql)
                                .getSQLState(),
                        sql);
            }
            assertEquals("a z ä", run(db, "TABLE t"));
            assertEquals("a ä", run(db, "SELECT x FROM u WHERE x < 'b' COLLATE \"fi-x-icu\" ORDER BY x"));
            assertEquals("a ä z", run(db, "SELECT x FROM u ORDER BY x COLLATE \"fi-x-icu\""));
            assertEquals("a ä", run(db, "SELECT x FROM p WHERE (x < 'b' COLLATE \"fi-x-icu\") = true ORDER BY x"));
            assertEquals("a ä", run(db, "SELECT x FROM r WHERE x COLLATE \"fi-x-icu\" < 'b' ORDER BY x"));
            assertTrue(run(db, "SHOW CREATE DATABASE").contains("r1"));
            run(db, "DROP INDEX own");
            assertThrows(SQLException.class, () -> run(db, "INSERT INTO u VALUES ('b')"));
            run(db, "DROP INDEX partial", "INSERT INTO u VALUES ('b')");
            run(db, "ALTER TABLE t ALTER x TYPE text COLLATE \"fi-x-icu\"", "INSERT INTO t VALUES ('b')");
            assertEquals("a ä b z", run(db, "SELECT x FROM t ORDER BY x"));
        } finally {
            UpgradableProvider.upgraded = false;
        }
        try (Connection db = open("crashed")) {
            assertEquals("a z ä", run(db, "SELECT x FROM t ORDER BY x"));
        }
    }
}
