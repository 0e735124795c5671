package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.connect;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimeTravelTest {
    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        connection = connect();
        run(connection, "SET DATABASE RETENTION INTERVAL '1' HOUR");
        run(connection, "CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        run(connection, "INSERT INTO t VALUES (1, 10), (2, 20)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private long csn() throws SQLException {
        return (Long) queryValue("SELECT confirmed_csn FROM information_schema.tarn_database");
    }

    private Object queryValue(String sql) throws SQLException {
        List<?> values = column(connection, sql);
        assertEquals(1, values.size());
        return values.get(0);
    }

    @Test
    void readsAsOfCsn() throws SQLException {
        long before = csn();
        run(connection, "UPDATE t SET v = v + 1");
        long between = csn();
        run(connection, "DELETE FROM t WHERE id = 2");
        assertEquals(List.of(10, 20), column(connection, "SELECT v FROM t AS OF CSN " + before + " ORDER BY id"));
        assertEquals(List.of(11, 21), column(connection, "SELECT v FROM t AS OF CSN " + between + " ORDER BY id"));
        assertEquals(List.of(11), column(connection, "SELECT v FROM t"));
        assertEquals(2L, queryValue("SELECT count(*) FROM t AS OF CSN " + before));
        assertEquals(20, queryValue("SELECT v FROM t AS OF CSN " + before + " WHERE id = 2"));
        assertEquals(20, queryValue("SELECT max(v) FROM t AS OF CSN " + before));
    }

    @Test
    void readsDroppedIndexAndPartitionsAfterEnumChange() throws SQLException {
        run(connection, "CREATE TYPE e AS ENUM ('a'); CREATE TABLE u (k int, e e); CREATE INDEX ON u (k)");
        run(connection, "CREATE TABLE p (k int, e e) PARTITION BY LIST (k); CREATE TABLE p1 PARTITION OF p DEFAULT");
        run(connection, "INSERT INTO u SELECT i % 30, 'a' FROM generate_series(1, 600) i; INSERT INTO p TABLE u");
        long before = csn();
        run(connection, "ALTER TABLE u DROP k; DROP TABLE p; ALTER TYPE e ADD VALUE 'b'");
        assertEquals(20L, queryValue("SELECT count(*) FROM u AS OF CSN " + before + " WHERE k = 4"));
        assertEquals(20L, queryValue("SELECT count(*) FROM p AS OF CSN " + before + " WHERE k = 4"));
    }

    @Test
    void readsAddressesOfRewrittenAndDroppedPartitions() throws SQLException {
        run(connection, "CREATE TABLE p (k int, v int) PARTITION BY LIST (k); CREATE TABLE p1 PARTITION OF p DEFAULT");
        run(connection, "INSERT INTO p VALUES (1, 1)");
        Object address = queryValue("SELECT ctid::text FROM p");
        String query = "SELECT p.ctid::text FROM t JOIN p AS OF CSN " + csn() + " ON k = id";
        for (String ddl : List.of("ALTER TABLE p ALTER v TYPE text", "DROP TABLE p1")) {
            run(connection, ddl);
            assertEquals(address, queryValue(query));
        }
    }

    @Test
    void keepsAttributeAddedToNestedType() throws SQLException {
        run(connection, "CREATE TYPE part AS (i int); CREATE TYPE whole AS (p part); CREATE TABLE u (w whole)");
        String old = "u AS OF CSN " + csn();
        run(connection, "ALTER TYPE part ADD ATTRIBUTE j int");
        run(connection, "INSERT INTO u VALUES (ROW(ROW(1, 2)))");
        assertEquals("(\"(1,2)\")", queryValue("SELECT w FROM " + old + " UNION ALL SELECT w FROM u"));
    }

    @Test
    void combinesTwoVersionsOfOneType() throws SQLException {
        run(connection, "CREATE TYPE e AS ENUM ('a'); CREATE TYPE c AS (x int, y int)");
        run(connection, "CREATE TABLE u AS SELECT 'a'::e, (1, 2)::c AS c");
        String old = "u AS OF CSN " + csn();
        run(connection, "ALTER TYPE e ADD VALUE 'b'; ALTER TYPE c DROP ATTRIBUTE x");
        run(connection, "UPDATE u SET e = 'b'");
        assertEquals(List.of("a", "b"), column(connection, "SELECT e FROM " + old + " UNION ALL SELECT e FROM u"));
        assertEquals(
                List.of("(a,\"(2)\")", "(b,\"(2)\")"),
                column(connection, "SELECT u FROM " + old + " UNION ALL SELECT u FROM u"));
        assertEquals(List.of(), column(connection, "SELECT c FROM " + old + " EXCEPT SELECT c FROM u"));
        assertEquals(true, queryValue("SELECT o.c = u.c AND o.e < u.e FROM u, (SELECT * FROM " + old + ") o"));
    }

    @Test
    void showsCurrentEnumLabels() throws SQLException {
        run(connection, "CREATE TYPE e AS ENUM ('a'); CREATE TABLE u AS SELECT 'a'::e");
        String old = "u AS OF CSN " + csn();
        run(connection, "ALTER TYPE e RENAME VALUE 'a' TO 'z'; ALTER TYPE e ADD VALUE 'b'");
        run(connection, "INSERT INTO u VALUES ('b')");
        assertEquals(List.of("z", "z", "b"), column(connection, "SELECT e FROM " + old + " UNION ALL SELECT e FROM u"));
    }

    @Test
    void routineArgumentsChooseTheVersion() throws SQLException {
        long before = csn();
        run(connection, "DELETE FROM t WHERE id = 2");
        for (String body : List.of(
                "LANGUAGE sql AS 'SELECT count(*) FROM t AS OF CSN c'",
                "BEGIN ATOMIC SELECT count(*) FROM t AS OF CSN $1; END",
                "LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT count(*) FROM t AS OF CSN c); END'",
                "LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'SELECT count(*) FROM t AS OF CSN $1' INTO c USING c;"
                        + " RETURN c; END $$")) {
            run(connection, "CREATE OR REPLACE FUNCTION f(c bigint) RETURNS bigint " + body);
            assertEquals(
                    List.of(2L, 1L, 2L),
                    column(connection, "SELECT f(" + before + " + i % 2) FROM generate_series(0, 2) i"),
                    body);
        }
    }

    @Test
    void viewFollowsRenamesAndCanBeRestored() throws SQLException {
        run(connection, "CREATE TABLE u (spare int, a int, b int)");
        run(connection, "INSERT INTO u VALUES (1, 2, 3)");
        run(connection, "CREATE FUNCTION f(numeric) RETURNS text RETURN $1::text");
        run(connection, "CREATE VIEW old AS SELECT f(a) FROM u" + asOfNow());
        run(connection, "CREATE VIEW present AS SELECT f(1) FROM u FOR SYSTEM_TIME AS OF now() RIGHT JOIN t ON false");
        for (String sql : List.of(
                "CREATE FUNCTION f(int) RETURNS text RETURN 'newer'",
                "DELETE FROM u",
                "ALTER TABLE u DROP spare",
                "ALTER TABLE u RENAME a TO c",
                "ALTER TABLE u RENAME b TO a",
                "ALTER TABLE u RENAME TO w",
                "CREATE TABLE u (a int)")) {
            run(connection, sql);
            assertEquals("2", queryValue("TABLE old"), sql);
        }
        try (Connection copy = connect()) {
            for (Object sql : column(connection, "SHOW CREATE DATABASE")) {
                if (!sql.toString().startsWith("COPY")) {
                    run(copy, sql.toString());
                }
            }
            run(copy, "INSERT INTO t VALUES (1)");
            assertEquals(List.of("1"), column(copy, "TABLE present"));
        }
    }

    @Test
    void definitionCannotStoreCsn() throws SQLException {
        String count = "(SELECT count(*) FROM t AS OF CSN " + csn() + ")";
        for (String sql : List.of(
                "CREATE VIEW v AS SELECT " + count,
                "CREATE MATERIALIZED VIEW v AS SELECT " + count,
                "CREATE POLICY p ON t USING (id < " + count + ")",
                "CREATE FUNCTION f() RETURNS bigint RETURN " + count)) {
            assertEquals(
                    "0A000",
                    assertThrows(SQLException.class, () -> run(connection, sql)).getSQLState(),
                    sql);
        }
        run(connection, "CREATE TABLE saved AS SELECT " + count);
        assertEquals(2L, queryValue("TABLE saved"));
    }

    /** Returns a clause that selects the current version, once no later commit can have its time. */
    private String asOfNow() throws SQLException {
        Object now = queryValue("SELECT clock_timestamp()::text");
        run(connection, "DO $$ BEGIN WHILE clock_timestamp() <= '" + now + "' LOOP END LOOP; END $$");
        return " FOR SYSTEM_TIME AS OF '" + now + "'";
    }

    @Test
    void viewReportsColumnThatIsNewerThanItsPoint() throws SQLException {
        String past = "t" + asOfNow();
        run(connection, "ALTER TABLE t ADD later int");
        run(connection, "CREATE VIEW mixed AS SELECT t.later, p.id FROM t, " + past + " p");
        assertEquals(4, column(connection, "TABLE mixed").size());
        for (String query : List.of(
                "SELECT * FROM " + past,
                "SELECT t FROM " + past,
                "SELECT (SELECT later FROM (SELECT) s, " + past + ") FROM t")) {
            run(connection, "CREATE VIEW old AS " + query);
            String message = assertThrows(SQLException.class, () -> run(connection, "TABLE old"))
                    .getMessage();
            assertTrue(message.contains("column \"later\" of table \"t\" did not exist at that point"), message);
            run(connection, "DROP VIEW old");
        }
        String copy = "CREATE TABLE copy AS SELECT t FROM " + past;
        assertEquals(
                "0A000",
                assertThrows(SQLException.class, () -> run(connection, copy)).getSQLState());
    }

    @Test
    void readsAsOfTimestamp() throws SQLException {
        OffsetDateTime time;
        try (PreparedStatement now = connection.prepareStatement("SELECT CURRENT_TIMESTAMP FROM t AS OF CSN " + csn());
                ResultSet rows = now.executeQuery()) {
            rows.next();
            time = rows.getObject(1, OffsetDateTime.class);
        }
        // The result for a timestamp must not change, even if the next commit falls within the same clock tick.
        assertEquals(List.of(10, 20), asOf(time));
        run(connection, "UPDATE t SET v = 0");
        assertEquals(List.of(10, 20), asOf(time));
        assertEquals(
                List.of(10, 20),
                column(
                        connection,
                        "SELECT v FROM t FOR SYSTEM_TIME AS OF TIMESTAMP '" + local(time) + "' ORDER BY id"));
        assertEquals(
                List.of(10, 20),
                column(connection, "SELECT v FROM t FOR SYSTEM_TIME AS OF '" + time + "' x ORDER BY id"));
        assertEquals(0L, queryValue("SELECT count(*) FROM t FOR SYSTEM_TIME AS OF CURRENT_TIMESTAMP WHERE v <> 0"));
        assertState(
                "72000",
                () -> run(
                        connection,
                        "CREATE TABLE c AS SELECT * FROM t FOR SYSTEM_TIME AS OF CURRENT_TIMESTAMP - INTERVAL '1' DAY"));
    }

    private static String local(OffsetDateTime time) {
        return Timestamp.from(time.toInstant()).toString();
    }

    private List<?> asOf(OffsetDateTime time) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("SELECT v FROM t FOR SYSTEM_TIME AS OF ? ORDER BY id")) {
            query.setObject(1, time);
            List<?> values;
            try (ResultSet rows = query.executeQuery()) {
                values = column(rows, 1);
            }
            query.setTimestamp(1, Timestamp.from(time.toInstant()));
            try (ResultSet rows = query.executeQuery()) {
                assertEquals(values, column(rows, 1));
            }
            return values;
        }
    }

    @Test
    void joinsDifferentVersions() throws SQLException {
        long before = csn();
        run(connection, "UPDATE t SET v = v * 2 WHERE id = 1");
        run(connection, "INSERT INTO t VALUES (3, 30)");
        String sql = "SELECT now.id, old.v FROM t AS now LEFT JOIN t AS OF CSN " + before
                + " AS old ON now.id = old.id AND now.v <> old.v WHERE old.v IS NOT NULL";
        assertEquals(List.of(1), column(connection, sql));
        assertEquals(
                List.of(3),
                column(
                        connection,
                        "SELECT id FROM t EXCEPT SELECT id FROM (SELECT * FROM t AS OF CSN " + before + ")"));
        assertEquals(
                List.of(3),
                column(
                        connection,
                        "WITH was AS (SELECT * FROM t AS OF CSN " + before
                                + ") SELECT id FROM t WHERE id NOT IN (SELECT id FROM was)"));
        assertEquals(
                List.of(1, 2),
                column(connection, "SELECT id FROM t JOIN t AS OF CSN " + before + " b USING (id) ORDER BY id"));
        assertEquals(
                List.of(20, 10), column(connection, "SELECT t.v FROM t AS OF CSN " + before + " ORDER BY t.v DESC"));
    }

    @Test
    void parametersChooseTheVersion() throws SQLException {
        long first = csn();
        run(connection, "UPDATE t SET v = 1");
        long second = csn();
        try (PreparedStatement query = connection.prepareStatement(
                "SELECT a.v - b.v FROM t AS OF CSN ? a, t AS OF CSN ? b WHERE a.id = 2 AND b.id = ?")) {
            for (long[] csns : new long[][] {{first, second}, {second, first}, {first, first}}) {
                query.setLong(1, csns[0]);
                query.setLong(2, csns[1]);
                query.setInt(3, 2);
                try (ResultSet rows = query.executeQuery()) {
                    int a = csns[0] == first ? 20 : 1;
                    int b = csns[1] == first ? 20 : 1;
                    assertEquals(List.of(a - b), column(rows, 1));
                }
            }
            query.setNull(1, Types.BIGINT);
            assertState("22023", query::executeQuery);
        }
    }

    @Test
    void usesHistoricalSchema() throws SQLException {
        run(connection, "CREATE INDEX by_v ON t (v)");
        long before = csn();
        run(connection, "DROP INDEX by_v");
        assertEquals(1, queryValue("SELECT id FROM t AS OF CSN " + before + " WHERE v = 10"));
        run(connection, "DROP TABLE t");
        run(connection, "CREATE TABLE t (name VARCHAR(10))");
        run(connection, "INSERT INTO t VALUES ('new')");
        try (PreparedStatement query = connection.prepareStatement("SELECT * FROM t AS OF CSN ?")) {
            query.setLong(1, csn());
            try (ResultSet rows = query.executeQuery()) {
                assertEquals(List.of("new"), column(rows, 1));
            }
            query.setLong(1, before);
            try (ResultSet rows = query.executeQuery()) {
                assertEquals(2, rows.getMetaData().getColumnCount());
                assertEquals(List.of(10, 20), column(rows, 2));
            }
        }
        assertEquals(
                1L,
                queryValue("SELECT count(*) FROM information_schema.indexes AS OF CSN " + before
                        + " WHERE index_name = 'by_v'"));
        assertState("42P01", () -> column(connection, "SELECT * FROM nowhere AS OF CSN " + before));
        assertState("42703", () -> column(connection, "SELECT name FROM t AS OF CSN " + before));
    }

    @Test
    void restoresHistoricalRows() throws SQLException {
        long before = csn();
        run(connection, "DELETE FROM t");
        assertEquals(2, run(connection, "INSERT INTO t SELECT * FROM t AS OF CSN " + before));
        assertEquals(List.of(10, 20), column(connection, "SELECT v FROM t ORDER BY id"));
        run(connection, "UPDATE t SET v = 0");
        run(connection, "UPDATE t SET v = old.v FROM t AS OF CSN " + before + " AS old WHERE old.id = t.id");
        assertEquals(List.of(10, 20), column(connection, "SELECT v FROM t ORDER BY id"));
        run(connection, "DELETE FROM t USING t AS OF CSN " + before + " AS old WHERE old.id = t.id AND old.v = 10");
        assertEquals(List.of(20), column(connection, "SELECT v FROM t"));
        run(connection, "CREATE TABLE copy AS SELECT * FROM t AS OF CSN " + before);
        assertEquals(2L, queryValue("SELECT count(*) FROM copy"));
        assertState("42601", () -> run(connection, "DELETE FROM t AS OF CSN " + before));
    }

    @Test
    void ownChangesAreNotInEarlierVersions() throws SQLException {
        long before = csn();
        connection.setAutoCommit(false);
        run(connection, "UPDATE t SET v = 0");
        assertEquals(List.of(0, 0), column(connection, "SELECT v FROM t"));
        assertEquals(List.of(10, 20), column(connection, "SELECT v FROM t AS OF CSN " + before + " ORDER BY id"));
        connection.rollback();
    }

    @Test
    void errorDescribesAvailableVersions() throws SQLException {
        long csn = csn();
        SQLException old = assertState("72000", () -> column(connection, "SELECT * FROM t AS OF CSN 0"));
        assertTrue(String.valueOf(old.getMessage()).contains("goes back to CSN"), old.getMessage());
        assertEquals(1341, old.getErrorCode());
        SQLException future = assertState("72000", () -> column(connection, "SELECT * FROM t AS OF CSN " + (csn + 1)));
        assertTrue(String.valueOf(future.getMessage()).contains("newest confirmed CSN is " + csn), future.getMessage());
        assertState(
                "72000",
                () -> column(connection, "SELECT * FROM t FOR SYSTEM_TIME AS OF TIMESTAMP '2999-01-01 00:00:00'"));
        run(connection, "SET DATABASE RETENTION DEFAULT");
        SQLException off = assertState("72000", () -> column(connection, "SELECT * FROM t AS OF CSN " + csn));
        assertTrue(String.valueOf(off.getMessage()).contains("SET DATABASE RETENTION INTERVAL"), off.getMessage());
        assertState("22023", () -> run(connection, "SET DATABASE RETENTION INTERVAL '-1' HOUR"));
        assertState("22023", () -> run(connection, "SET DATABASE RETENTION 'soon'"));
    }

    @Test
    void retentionRollsBackWithItsTransaction() throws SQLException {
        connection.setAutoCommit(false);
        run(connection, "SET DATABASE RETENTION DEFAULT");
        connection.rollback();
        connection.setAutoCommit(true);
        assertEquals(2L, queryValue("SELECT count(*) FROM t AS OF CSN " + csn()));
    }

    @Test
    void reportsHistoryMemoryUsage() throws SQLException {
        long before = (Long) queryValue("SELECT history_bytes FROM information_schema.tarn_database");
        for (int i = 0; i < 100; i++) {
            run(connection, "UPDATE t SET v = " + i);
        }
        assertEquals(
                List.of(true),
                column(
                        connection,
                        "SELECT history_versions > 100 AND history_bytes > " + (before + 100 * 100)
                                + " AND retention = INTERVAL '1' HOUR AND history_oldest_csn < confirmed_csn - 99"
                                + " AND history_oldest_time <= CURRENT_TIMESTAMP AND transaction_bytes = 0"
                                + " AND memory_limit_bytes > 1000000 FROM information_schema.tarn_database"));
        run(connection, "SET DATABASE RETENTION '0'");
        assertEquals(
                List.of(0L),
                column(connection, "SELECT history_bytes + history_versions FROM information_schema.tarn_database"));
    }

    @Test
    void discardsHistoryOnReopen(@TempDir Path directory) throws SQLException {
        String url = "jdbc:tarn:" + directory.resolve("db");
        long before;
        try (Connection first = DriverManager.getConnection(url)) {
            run(first, "SET DATABASE RETENTION INTERVAL '2' DAY");
            run(first, "CREATE TABLE t (v INT)");
            before = (Long) column(first, "SELECT confirmed_csn FROM information_schema.tarn_database")
                    .get(0);
            run(first, "INSERT INTO t VALUES (1)");
            assertEquals(List.of(0L), column(first, "SELECT count(*) FROM t AS OF CSN " + before));
        }
        try (Connection again = DriverManager.getConnection(url)) {
            assertState("72000", () -> column(again, "SELECT count(*) FROM t AS OF CSN " + before));
            assertEquals(List.of(1L), column(again, "SELECT count(*) FROM t AS OF CSN " + (before + 1)));
        }
    }

    @Test
    void explainShowsTheVersion() throws SQLException {
        long before = csn();
        List<?> plan = column(connection, "EXPLAIN SELECT * FROM t AS OF CSN " + before + " WHERE id = 1");
        assertTrue(plan.toString().contains("AS OF CSN " + before), plan.toString());
        assertTrue(plan.toString().contains("KeyLookup t"), plan.toString());
    }
}
