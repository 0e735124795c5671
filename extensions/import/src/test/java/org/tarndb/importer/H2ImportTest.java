package org.tarndb.importer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class H2ImportTest extends ImportFixture {
    private String create(String script) throws SQLException {
        execute("jdbc:h2:" + directory.resolve("app"), script);
        return directory.resolve("app.mv.db").toString();
    }

    @Test
    void reportsSynonymsSystemNamesAndLostSurrogates() throws Exception {
        assertImports(
                create("""
                        CREATE TABLE box (xmin INT PRIMARY KEY CHECK (xmin > 0), label VARCHAR);
                        CREATE SYNONYM crate FOR box;
                        INSERT INTO box VALUES (1, U&'a\\d83d');"""),
                "synonym crate: omitted",
                "column box.xmin_: renamed",
                "column box.label: stored as bytea, with ? for each unpaired surrogate");
        assertEquals("1|a?", query("SELECT xmin_, convert_from(label, 'UTF8') FROM box"));
        assertRejects("23514", "INSERT INTO box (xmin_) VALUES (0)");
    }

    @Test
    void renamesWhatTarnWouldTruncateRejectOrConfuse() throws Exception {
        String stem = "n".repeat(63);
        assertImports(
                create("""
                        CREATE SCHEMA pg_app;
                        CREATE TABLE pg_app.t AS SELECT 1 n;
                        CREATE TABLE pg_class ("" INT, a INT, "a" INT CHECK ("a" > a));
                        INSERT INTO pg_class VALUES (1, 2, 3);
                        CREATE TABLE "same" AS SELECT 4 n;
                        CREATE TABLE same AS SELECT 5 n;
                        CREATE TABLE wide (STEMx ENUM('x'), STEMy ENUM('y'));
                        CREATE INDEX STEMz ON wide (STEMy);
                        INSERT INTO wide VALUES ('x', 'y');
                        CREATE VIEW v AS SELECT "a" - a d FROM pg_class;""".replace("STEM", stem)),
                "schema _pg_app: renamed",
                "table _pg_class: renamed",
                "column _pg_class._: renamed",
                "column _pg_class.a_: renamed",
                "table same_: renamed",
                "column wide." + stem + ": renamed",
                "column wide." + stem.substring(1) + "_: renamed",
                "index " + stem.substring(2) + "_2: renamed");
        assertEquals("1|2|3|4|5|1|1|x|y", query("SELECT * FROM _pg_class, same_, same, _pg_app.t, v, wide"));
        assertRejects("23514", "INSERT INTO _pg_class VALUES (1, 3, 2)");
    }

    @Test
    void explainsNameThatSequenceAndTableShare() throws Exception {
        TarnImport clash = TarnImport.from(create("CREATE SEQUENCE item; CREATE TABLE item (id INT PRIMARY KEY)"));
        assertTrue(assertThrows(SQLException.class, () -> clash.into(target()))
                .getMessage()
                .contains("rename one of them"));
    }

    @Test
    void keepsScaleOfDecimalsAndDomainNamedLikeBuiltInType() throws Exception {
        assertImports(create("""
                        CREATE DOMAIN money AS DECIMAL(6, 3) CHECK (VALUE > 0);
                        CREATE TABLE t (a NUMERIC(2000, 2), b money, c FLOAT(10), d DECIMAL(5, 2) ARRAY);
                        INSERT INTO t VALUES (1.5, 2, 0.1, ARRAY[100]);
                        CREATE MATERIALIZED VIEW m AS SELECT 1 n;"""), "column t.a: stored as numeric", "table \"m$1\": copied without a query");
        assertEquals("1.50|2.000|0.1|{100.00}", query("TABLE t"));
        assertRejects("23514", "INSERT INTO t (b) VALUES (0)");
    }

    @Test
    void copiesSchemaAndRowsWithoutChangingFile() throws Exception {
        String file = create("""
                CREATE SCHEMA app;
                CREATE DOMAIN email AS VARCHAR(50) DEFAULT 'a@b' CHECK (VALUE LIKE '%@%');
                CREATE DOMAIN address AS email;
                CREATE SEQUENCE s START WITH 0 MINVALUE 0 INCREMENT BY 10;
                CREATE TABLE app.person (
                    id BIGINT AUTO_INCREMENT PRIMARY KEY, mail address, "Nämé" VARCHAR_IGNORECASE(9) DEFAULT
                    'é' NOT NULL UNIQUE,
                    size ENUM('small', 'large') DEFAULT 'small', n DECIMAL(9, 2) CHECK (n > 0), g INT AS (n * 2),
                    q INT DEFAULT NEXT VALUE FOR s, u UUID DEFAULT RANDOM_UUID(), at TIMESTAMP DEFAULT NOW());
                COMMENT ON TABLE app.person IS 'people';
                CREATE TABLE pet (id INT GENERATED ALWAYS AS IDENTITY (START WITH 7),
                    "OWNER" BIGINT REFERENCES app.person ON DELETE CASCADE);
                CREATE UNIQUE INDEX by_id ON pet (id DESC);
                COMMENT ON INDEX by_id IS 'sorted';
                CREATE VIEW v AS SELECT p.id, IFNULL(n, 0) n FROM app.person p JOIN pet ON owner = p.id WHERE
                    size = 'small';
                INSERT INTO app.person (n) VALUES (1.5);
                INSERT INTO pet (owner) VALUES (1);""");
        byte[] before = Files.readAllBytes(Path.of(file));
        assertImports(file);
        assertArrayEquals(before, Files.readAllBytes(Path.of(file)));
        assertEquals(List.of("app.mv.db", "copy"), files());
        assertEquals("1|1.50", query("TABLE v"));
        assertEquals("sorted", query("SELECT obj_description('by_id'::regclass)"));
        assertEquals("people", query("SELECT obj_description('app.person'::regclass)"));
        assertEquals(
                "2|a@b|small|8|10",
                query("INSERT INTO app.person (\"Nämé\", n) VALUES ('b', 4) RETURNING id, mail, size, g, q"));
        assertEquals("8", query("INSERT INTO pet (owner) VALUES (2) RETURNING id"));
        assertRejects("23505", "INSERT INTO app.person (\"Nämé\") VALUES ('B')");
        assertRejects("23514", "INSERT INTO app.person (\"Nämé\", mail) VALUES ('c', 'none')");
        assertRejects("23514", "INSERT INTO app.person (\"Nämé\", n) VALUES ('c', 0)");
        assertRejects("23503", "INSERT INTO pet (owner) VALUES (9)");
    }

    @Test
    void copiesEveryType() throws Exception {
        assertImports(
                create("""
                CREATE TABLE t (a BOOLEAN, b TINYINT, c REAL, d DOUBLE, e DECFLOAT, f CHAR(3), g CLOB, h BLOB,
                    i BINARY(2),
                    j DATE, k TIME(3), l TIME WITH TIME ZONE, m TIMESTAMP WITH TIME ZONE, n INTERVAL DAY TO SECOND,
                    o INTERVAL YEAR TO MONTH, p JSON, q INT ARRAY, r VARCHAR(5) ARRAY[2], s JAVA_OBJECT,
                    u NUMERIC(2000, 1));
                INSERT INTO t DEFAULT VALUES;
                INSERT INTO t VALUES (TRUE, -128, 0.1, CAST('NaN' AS DOUBLE), 1e20, 'a', 'x', X'01', X'02',
                    '1500-01-01',
                    '01:02:03.4', '01:00:00+02', '2024-01-01 01:00:00+01', INTERVAL '1 02:00:00' DAY TO SECOND,
                    INTERVAL '1-2' YEAR TO MONTH, JSON '{"a":1}', ARRAY[1, NULL], ARRAY['a,b'], X'03', 0.5);"""),
                "column t.i: type changed",
                "column t.m: converted to UTC",
                "column t.n: type changed",
                "column t.o: type changed",
                "column t.u: stored as numeric");
        assertEquals(
                "t|-128|0.1|NaN|100000000000000000000|a  |x|\\x01|\\x0200|1500-01-01|01:02:03.4|01:00:00+02"
                        + "|2024-01-01 00:00:00+00|26:00:00|1 year 2 mons|{\"a\":1}|{1,NULL}|{\"a,b\"}|\\x03|0.5",
                query("SELECT * FROM t WHERE a"));
    }

    @Test
    void carriesOverOrListsLimitsOfTypes() throws Exception {
        assertImports(
                create("""
                CREATE DOMAIN tiny AS TINYINT;
                CREATE TABLE t (a TINYINT, b VARBINARY(2), c BLOB(1K), d CLOB(3), e INT ARRAY[2], f tiny, g BINARY(2),
                    h JSON(3), i TINYINT ARRAY, j DECFLOAT(3), k NUMERIC, l TIME, CONSTRAINT t_a_check CHECK (a <> 0));
                INSERT INTO t (a) VALUES (-128);"""),
                "column t.g: type changed",
                "column t.i: type changed",
                "column t.j: type changed",
                "column t.k: type changed");
        assertEquals("12:00:01", query("""
                UPDATE t SET a = 127, b = 'ab', c = repeat('x', 1024)::bytea, d = 'äöü', e = '{1,2}', f = -128, g = 'ab',
                    h = '[1]', l = '12:00:00.6' RETURNING l"""));
        for (String change : List.of(
                "a = 128",
                "a = 0",
                "b = 'abc'",
                "c = c || 'x'::bytea",
                "d = 'abcd'",
                "e = '{1,2,3}'",
                "f = -129",
                "g = 'abc'",
                "h = '[12]'")) {
            assertRejects("23514", "UPDATE t SET " + change);
        }
    }

    @Test
    void reportsWhatItCannotCarryOver() throws Exception {
        assertImports(
                create("""
                        CREATE TABLE t (at TIMESTAMP(9) ON UPDATE NOW(), r ROW(a INT));
                        INSERT INTO t VALUES ('2024-01-01 00:00:00.123456789', ROW(1));
                        CREATE ALIAS root FOR 'java.lang.Math.sqrt';
                        CREATE VIEW v AS SELECT root(4) r;
                        CREATE USER bob PASSWORD 'secret';"""),
                "column t.at: truncated to microseconds",
                "clause ON UPDATE of column t.at: omitted",
                "column t.r: stored as text",
                "alias public.root: omitted",
                "view v: omitted",
                "user bob: omitted");
    }

    @Test
    void readsOneStateOfDatabaseInUse() throws Exception {
        String url = "jdbc:h2:" + directory.resolve("app") + ";USER=me;PASSWORD=secret";
        try (Connection writer = DriverManager.getConnection(url)) {
            query(writer, "CREATE TABLE a (n INT); CREATE TABLE b (n INT)");
            TarnImport.Result result = TarnImport.from(url)
                    .progress(message -> assertDoesNotThrow(() -> query(writer, "INSERT INTO b VALUES (2)")))
                    .into(target());
            assertEquals(Map.of("a", 0L, "b", 0L), result.rows());
        }
    }

    @Test
    void loadsDriverOnlyFromGivenJar() throws Exception {
        String file = create("CREATE TABLE t AS SELECT 1 n");
        TarnImport wrong = TarnImport.from(file).driver(jarOf(Test.class));
        assertTrue(assertThrows(SQLException.class, () -> wrong.into(target()))
                .getMessage()
                .contains("com.h2database:h2"));
        TarnImport.from(file).driver(jarOf(Class.forName("org.h2.Driver"))).into(target());
        assertEquals("1", query("TABLE t"));
    }

    private static Path jarOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
