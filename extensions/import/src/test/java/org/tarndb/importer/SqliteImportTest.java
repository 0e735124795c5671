package org.tarndb.importer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqliteImportTest extends ImportFixture {
    private String create(String script) throws SQLException {
        Path file = directory.resolve("app.db");
        execute("jdbc:sqlite:" + file, script);
        return file.toString();
    }

    @Test
    void translatesIsoTimestampDefault() throws Exception {
        assertImports(create("""
                CREATE TABLE t (a TEXT DEFAULT %1$s, b DATETIME DEFAULT %1$s, c DATETIME DEFAULT %1$s);
                INSERT INTO t (b) VALUES (NULL);""".formatted("(strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))")));
        query("SET TIME ZONE 'Asia/Tokyo'");
        assertEquals("t|t|t", query("""
                INSERT INTO t DEFAULT VALUES RETURNING a LIKE '____-__-__T__:__:__.___Z',
                    b AT TIME ZONE 'UTC' = c, c - a::timestamptz BETWEEN '0' AND '1 ms'"""));
    }

    @Test
    void noticesRejectedAndMisfitValuesInLargeTable() throws Exception {
        assertImports(
                create("""
                CREATE TABLE t (k TEXT PRIMARY KEY, n INT, pad TEXT);
                WITH s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s WHERE i < 3000)
                INSERT INTO t SELECT nullif(i, 5), iif(i = 2500, 'none', i), hex(zeroblob(500)) FROM s;"""),
                "primary key of t: omitted",
                "primary key of t: replaced by a unique constraint",
                "column t.n: stored as text");
        assertEquals("3000|2999|3000", query("SELECT count(*), count(k), count(DISTINCT n) FROM t"));
    }

    @Test
    void renamesLongEmptyAndReservedNames() throws Exception {
        String stem = "é".repeat(31);
        assertImports(
                create("""
                CREATE TABLE pg_type ("" INT PRIMARY KEY, STEMab INT, STEMac INT CHECK (STEMac > STEMab));
                CREATE TABLE child (n INT REFERENCES PG_TYPE);
                INSERT INTO pg_type VALUES (1, 2, 3);""".replace("STEM", stem)),
                "table _pg_type: renamed",
                "column _pg_type._: renamed",
                "column _pg_type.\"" + stem + "a\": renamed",
                "column _pg_type.\"" + stem + "_\": renamed");
        assertEquals("1|2|3", query("TABLE _pg_type"));
        assertRejects("23514", "INSERT INTO _pg_type VALUES (2, 3, 2)");
        assertRejects("23503", "INSERT INTO child VALUES (2)");
    }

    @Test
    void renamesColumnsThatHaveSystemNames() throws Exception {
        assertImports(create("""
                CREATE TABLE box (xmin INT UNIQUE, "XMax" INT DEFAULT 9, other_ INT, CHECK (0 + xmax - xmin > 0));
                CREATE VIEW width AS SELECT b.xmax - b.xmin AS w FROM box b;
                INSERT INTO box VALUES (1, 4, 0);"""), "column box.xmin_: renamed", "column box.xmax_: renamed");
        query("INSERT INTO box (xmin_) VALUES (2)");
        assertEquals("3; 7", query("SELECT w FROM width ORDER BY w"));
        assertRejects("23514", "INSERT INTO box (xmin_) VALUES (10)");
    }

    @Test
    void explainsMisfitsByDeclaredType() throws Exception {
        String file = create("""
                CREATE TABLE t (day DATE, untyped);
                INSERT INTO t VALUES ('2024-02-30', 1), (NULL, 'x');""");
        assertEquals(
                List.of(
                        "stored as text: the value '2024-02-30' does not fit date",
                        "stored as text: the value 'x' differs in type from other values"),
                TarnImport.from(file).into(target()).differences().stream()
                        .map(TarnImport.Difference::description)
                        .toList());
    }

    @Test
    void copiesSchemaAndRows() throws Exception {
        assertImports(create("""
                CREATE TABLE [Order Item] (
                    `order` INTEGER CONSTRAINT item_user REFERENCES "User" ON DELETE CASCADE DEFERRABLE
                    INITIALLY DEFERRED,
                    line INT, -- it's a comment (
                    price DECIMAL(10,2) CHECK (price >= 0), doubled NUMERIC AS (price * 2), end DATE,
                    data BLOB DEFAULT x'00ff',
                    PRIMARY KEY (`order`, line), CHECK (end > '2000-01-01')) WITHOUT ROWID;
                CREATE TABLE "User" (
                    Id INTEGER PRIMARY KEY AUTOINCREMENT, user VARCHAR(3) COLLATE NOCASE UNIQUE CHECK (user NOT
                    LIKE 'X%'),
                    active BOOLEAN NOT NULL DEFAULT 1 CHECK (active IN (0, 1)),
                    kind TEXT DEFAULT "plain" CHECK (kind <> "bad"),
                    created DATETIME DEFAULT CURRENT_TIMESTAMP, seen TIMESTAMP, untyped,
                    noted TEXT DEFAULT (datetime('now')));
                CREATE UNIQUE INDEX one_active ON User (lower(kind) DESC) WHERE active = 1;
                CREATE VIEW today AS SELECT date('now') day;
                CREATE VIEW a AS SELECT * FROM b WHERE "the total" > 1;
                CREATE VIEW b AS SELECT u.user, ifnull(sum(price), 0) AS 'the total', group_concat(line) lines
                    FROM User u JOIN [Order Item] ON [order] == u.id WHERE active = 1 GROUP BY u.user;
                INSERT INTO User VALUES (1, 'Adalbert', 1, 'é', '2024-02-29 12:00:00.5', '2024-02-29T12:00+01:00',
                    5, '');
                INSERT INTO User (id) VALUES (41);
                DELETE FROM User WHERE id = 41;
                INSERT INTO [Order Item] (`order`, line, price, end) VALUES (1, 1, 1.5, '2024-01-31');"""), "column \"user\".seen: converted to UTC");
        assertEquals(
                "1|Adalbert|t|é|2024-02-29 12:00:00.5|2024-02-29 11:00:00+00|5|",
                query("SELECT * FROM \"user\" u WHERE u.user = 'ADALBERT'"));
        assertEquals("1|1|1.50|3.00|2024-01-31|\\x00ff", query("TABLE \"order item\""));
        assertEquals("t", query("SELECT pg_get_viewdef('today') LIKE '%now()%'"));
        assertEquals("Adalbert|1.50|1", query("TABLE a"));
        assertEquals(
                "42|t|plain|19",
                query("INSERT INTO \"user\" DEFAULT VALUES RETURNING id, active, kind, length(noted)"));
        assertRejects("23505", "INSERT INTO \"user\" (kind) VALUES ('PLAIN')");
        assertRejects("23505", "INSERT INTO \"user\" (\"user\", active) VALUES ('adalbert', false)");
        assertRejects("23514", "INSERT INTO \"user\" (\"user\", active) VALUES ('xy', false)");
        assertRejects("23514", "INSERT INTO \"user\" (kind) VALUES ('bad')");
        assertEquals("t", query("SELECT condeferred FROM pg_constraint WHERE conname = 'item_user'"));
        query("DELETE FROM \"user\"");
        assertEquals("", query("TABLE \"order item\""));
    }

    @Test
    void keepsAndReportsValuesThatDoNotFit() throws Exception {
        assertImports(
                create("""
                        CREATE TABLE t (i INTEGER, f INT, b BOOLEAN, d DATE, epoch DATETIME, nanos DATETIME, latin TEXT,
                            nul TEXT, n DECIMAL(4, 1), mixed);
                        WITH s(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < 20000)
                        INSERT INTO t (i, mixed) SELECT n, 1 FROM s;
                        INSERT INTO t VALUES ('007x', 1.5, 2, '2023-02-30', 1700000000, '2024-01-01 00:00:00.123456789',
                            CAST(x'e9' AS TEXT), 'a' || char(0), 1.25, 'one');"""),
                "column t.i: stored as text",
                "column t.f: stored as double precision",
                "column t.b: stored as bigint",
                "column t.d: stored as text",
                "column t.epoch: stored as bigint",
                "column t.nanos: truncated to microseconds",
                "column t.latin: stored as bytea",
                "column t.nul: stored as bytea",
                "column t.n: stored as numeric",
                "column t.mixed: stored as text");
        assertEquals(
                "007x|1.5|2|2023-02-30|1700000000|2024-01-01 00:00:00.123456|\\xe9|\\x6100|1.25|one",
                query("SELECT * FROM t WHERE b = 2"));
        assertEquals("20001", query("SELECT count(DISTINCT i) FROM t"));
    }

    @Test
    void reportsWhatItCannotCarryOver() throws Exception {
        assertImports(
                create("""
                        CREATE TABLE p (k TEXT PRIMARY KEY ON CONFLICT REPLACE, r REAL, g INT AS (CAST(r AS INT)),
                            h AS (hex(k)));
                        CREATE TABLE c (k TEXT REFERENCES p, gone INT REFERENCES missing);
                        CREATE VIEW rounds AS SELECT CAST(r AS INTEGER) FROM p;
                        CREATE VIEW broken AS SELECT * FROM missing;
                        CREATE TRIGGER audit AFTER DELETE ON p BEGIN SELECT 1; END;
                        CREATE VIRTUAL TABLE notes USING fts5 (body);
                        INSERT INTO notes VALUES ('hello');
                        INSERT INTO p VALUES (NULL, 1.9), ('a', 2);
                        INSERT INTO c VALUES ('orphan', NULL);"""),
                "clause ON CONFLICT REPLACE of table p: omitted",
                "primary key of p: omitted",
                "primary key of p: replaced by a unique constraint",
                "column p.g: no longer generated",
                "column p.h: no longer generated",
                "foreign key c (k): added as NOT VALID",
                "foreign key c (gone): omitted",
                "view rounds: omitted",
                "view broken: omitted",
                "trigger audit: omitted",
                "module of virtual table notes: omitted");
        assertEquals("a|2|2|61; null|1.9|1|", query("SELECT * FROM p ORDER BY k"));
        assertEquals("1|hello", query("TABLE notes"));
        assertRejects("23503", "INSERT INTO c VALUES ('other')");
    }

    @Test
    void readsOneStateOfDatabaseInUse() throws Exception {
        String file = create("PRAGMA journal_mode = wal; CREATE TABLE a (n INT); CREATE TABLE b (n INT)");
        try (Connection writer = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            query(writer, "INSERT INTO b VALUES (1)");
            TarnImport.from(file)
                    .progress(message -> assertDoesNotThrow(() -> query(writer, "INSERT INTO b VALUES (2)")))
                    .into(target());
        }
        assertEquals("1", query("TABLE b"));
    }

    @Test
    void leavesFilesInWalModeUnchanged() throws Exception {
        String file = create("PRAGMA journal_mode = wal; CREATE TABLE t (n INT)");
        Path crashed = directory.resolve("crashed #%.db");
        try (Connection writer = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            query(writer, "INSERT INTO t VALUES (1)");
            Files.copy(Path.of(file), crashed);
            Files.copy(Path.of(file + "-wal"), Path.of(crashed + "-wal"));
        }
        byte[] before = Files.readAllBytes(crashed);
        assertImports(crashed.toString());
        assertEquals("1", query("TABLE t"));
        assertArrayEquals(before, Files.readAllBytes(crashed));

        TarnImport.from(file).into(target() + "2");
        assertEquals(
                List.of("app.db"),
                files().stream().filter(name -> name.startsWith("app")).toList());
    }
}
