package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scripts of {@code tarn_undo}, with a writer before the script and just before its commit. */
class UndoScriptTest {
    private static final String FIRST_ROWS = "SELECT t::text FROM t WHERE id <= 3 OR id > 1200 ORDER BY id";

    @TempDir
    private Path directory;

    private Connection session;
    private Connection writer;

    @BeforeEach
    void createTable() throws SQLException {
        open();
        run(writer, """
                CREATE TABLE t (id int PRIMARY KEY, a varchar(5) NOT NULL, b numeric(6, 1) DEFAULT 7, c int);
                INSERT INTO t SELECT i, 'a' || i, i + 0.5, i FROM generate_series(1, 1200) i""");
    }

    private void open() throws SQLException {
        session = DriverManager.getConnection("jdbc:tarn:" + directory);
        writer = DriverManager.getConnection("jdbc:tarn:" + directory);
        run(writer, "SET lock_timeout = '1min'"); // A lock of the other connection would last forever.
    }

    @AfterEach
    void close() throws SQLException {
        session.close();
        run(writer, "SHUTDOWN");
        writer.close();
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = session.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private void migrate(String sql) throws SQLException {
        run(session, "BEGIN; SET LOCAL online_ddl = prefer; SET LOCAL online_dml = on; " + sql + "; COMMIT");
    }

    private String script() throws SQLException {
        return query("SELECT tarn_undo()").get(0);
    }

    /** Runs the script, which must not warn, and lets the writer commit a statement just before the script does. */
    private void undo(String concurrent) throws SQLException {
        try (Statement statement = session.createStatement()) {
            for (String sql : script().split(";\n", 0)) {
                if (sql.equals("COMMIT")) {
                    run(writer, concurrent);
                }
                statement.execute(sql);
                assertNull(statement.getWarnings(), sql);
            }
        } finally {
            run(session, "ROLLBACK");
        }
    }

    private static String withoutStart(String script) {
        return script.replaceFirst("SELECT tarn_undo_start.*", "");
    }

    private void assertFails(String sqlState, String text, Executable action) {
        SQLException error = assertThrows(SQLException.class, action);
        assertEquals(sqlState, error.getSQLState(), error.getMessage());
        assertTrue(String.valueOf(error.getMessage()).contains(text), error.getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ALTER TABLE t DROP b | UPDATE t SET c = 0 WHERE id = 1 | DELETE FROM t WHERE id = 2; \
                INSERT INTO t VALUES (1300, 'n', 1) | (1,a1,1.5,0) (3,a3,3.5,3) (1300,n,7.0,1)
            UPDATE t SET a = 'x', c = 0 | UPDATE t SET a = 'y' WHERE id = 1 | UPDATE t SET c = 9 WHERE id = 2 \
                | (1,y,1.5,1) (2,a2,2.5,9) (3,a3,3.5,3)
            DELETE FROM t WHERE id > 1 | UPDATE t SET c = 0 | INSERT INTO t VALUES (1300, 'n') \
                | (1,a1,1.5,0) (2,a2,2.5,2) (3,a3,3.5,3) (1300,n,7.0,)
            TRUNCATE t; INSERT INTO t VALUES (1301, 'm') | SELECT | INSERT INTO t VALUES (1302, 'm', 7, 0) \
                | (1,a1,1.5,1) (2,a2,2.5,2) (3,a3,3.5,3) (1302,m,7.0,0)
            UPDATE t SET c = 0; INSERT INTO t VALUES (1301, 'm'), (1302, 'm') | SELECT \
                | UPDATE t SET c = 5 WHERE id IN (1, 1302) | (1,a1,1.5,5) (2,a2,2.5,2) (3,a3,3.5,3) (1302,m,7.0,5)
            UPDATE t SET c = 0; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (1301, 'm') | SELECT \
                | UPDATE t SET c = 5 WHERE id = 1 | (1,a1,1.5,5) (2,a2,2.5,2) (3,a3,3.5,3)
            UPDATE t SET c = 0 WHERE id > 1 | SELECT | UPDATE t SET id = 1300 WHERE id = 1 \
                | (2,a2,2.5,2) (3,a3,3.5,3) (1300,a1,1.5,1)
            ALTER TABLE t DROP b | INSERT INTO t VALUES (1300, 'a2', 2); DELETE FROM t WHERE id = 2 \
                | UPDATE t SET id = 1301 WHERE id = 1300 | (1,a1,1.5,1) (3,a3,3.5,3) (1301,a2,7.0,2)
            UPDATE t SET c = 0 | BEGIN; UPDATE t SET id = -1 WHERE id = 1; ROLLBACK \
                | BEGIN; DELETE FROM t WHERE id = 3; SAVEPOINT s; UPDATE t SET id = -id WHERE id = 1; ROLLBACK TO s; COMMIT \
                | (1,a1,1.5,1) (2,a2,2.5,2)
            ALTER TABLE t ADD d text; UPDATE t SET d = a | UPDATE t SET c = 0 WHERE id = 1 \
                | INSERT INTO t VALUES (1300, 'n') | (1,a1,1.5,0) (2,a2,2.5,2) (3,a3,3.5,3) (1300,n,7.0,)
            ALTER TABLE t ADD d int DEFAULT 5 | INSERT INTO t VALUES (1300, 'n') | UPDATE t SET d = 5 WHERE id = 1 \
                | (1,a1,1.5,1) (2,a2,2.5,2) (3,a3,3.5,3) (1300,n,7.0,)
            ALTER TABLE t ALTER b TYPE int | UPDATE t SET b = 8 WHERE id = 1 | UPDATE t SET b = 9 WHERE id = 2 \
                | (1,a1,8.0,1) (2,a2,9.0,2) (3,a3,3.5,3)
            ALTER TABLE t ALTER id TYPE bigint, ALTER c TYPE text | UPDATE t SET c = '8' WHERE id = 1 \
                | INSERT INTO t VALUES (1300, 'n') | (1,a1,1.5,8) (2,a2,2.5,2) (3,a3,3.5,3) (1300,n,7.0,)
            ALTER TABLE t RENAME c TO d; ALTER TABLE t RENAME TO u | UPDATE u SET d = 0 WHERE id = 1 \
                | DELETE FROM u WHERE id = 2 | (1,a1,1.5,0) (3,a3,3.5,3)
            """)
    void keepsLaterWritesOnline(String migration, String later, String concurrent, String expected)
            throws SQLException {
        migrate(migration);
        run(writer, later);
        undo(concurrent);
        assertEquals(expected, String.join(" ", query(FIRST_ROWS)));
        assertEquals(
                List.of("1197"),
                query("SELECT count(*) FROM t WHERE id > 3 AND (a, b, c) = ('a' || id, id + 0.5, id)"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ALTER TABLE t DROP a | INSERT INTO t VALUES (1300), (1301) | 55000 | (1300), (1301)
            ALTER TABLE t ALTER a TYPE text | UPDATE t SET a = 'too long' WHERE id IN (2, 1100) | 55000 | (2), (1100)
            ALTER TABLE t ALTER b TYPE numeric | UPDATE t SET b = 0.25 WHERE id = 2 | 55000 | (2)
            ALTER TABLE t ADD d int DEFAULT 1 | UPDATE t SET d = 2 | 55000 | (9), (10).
            ALTER TABLE t ADD d int; UPDATE t SET d = c | UPDATE t SET d = NULL WHERE id = 2 | 55000 | (2)
            ALTER TABLE t ADD d int; ALTER TABLE t ALTER d SET DEFAULT 5 | UPDATE t SET d = 5 WHERE id = 2 | 55000 | (2)
            TRUNCATE t; INSERT INTO t VALUES (1301, 'm') | UPDATE t SET c = 0 | 55000 | (1301)
            ALTER TABLE t DROP b | UPDATE t SET id = 1300 WHERE id = 2 | 55000 | (2) -> (id)=(1300)
            UPDATE t SET c = 0 | UPDATE t SET id = 1300, a = 'n', b = 0 WHERE id = 2 | 55000 | (1300)
            UPDATE t SET a = 'x', b = 0, c = 0 | UPDATE t SET id = 3 - id WHERE id < 3 | 55000 | (2) -> (id)=(1)
            UPDATE t SET c = 0 | INSERT INTO t VALUES (2, 'n') ON CONFLICT (id) DO UPDATE SET id = 0, b = 0 | 55000 | (0)
            UPDATE t SET c = 0 | UPDATE t SET id = -id, b = 0 | 55000 | (id)=(10).
            UPDATE t SET c = 0 | UPDATE t SET id = id - 1 WHERE id < 3 | 55000 | (1)
            CREATE TABLE u AS TABLE t | UPDATE u SET c = 0 WHERE id = 2 | 55000 | (2,a2,2.5,0)
            CREATE TABLE u AS TABLE t | DELETE FROM u WHERE id = 2 | 55000 | (2,a2,2.5,2)
            CREATE TABLE u (id int) | INSERT INTO u VALUES (2) | 55000 | (2)
            DELETE FROM t WHERE id > 1 | INSERT INTO t VALUES (2, 'n') | 23505 | (2)
            """)
    void rejectsAmbiguousRows(String migration, String write, String sqlState, String rows) throws SQLException {
        migrate(migration);
        List<String> definition = query("SHOW CREATE TABLE t");
        assertFails(sqlState, rows, () -> undo(write));
        assertFails(sqlState, rows, () -> undo("SELECT"));
        assertEquals(definition, query("SHOW CREATE TABLE t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE t SET c = c + 1 WHERE id::int = 2001", "DELETE FROM t WHERE id::int = 2001"})
    void rejectsWriteToRowWithChangedKey(String write) throws SQLException {
        for (String type : List.of("int", "text")) {
            run(writer, "DELETE FROM t WHERE id > 3; INSERT INTO t VALUES (1, 'n') ON CONFLICT DO NOTHING");
            migrate("ALTER TABLE t ALTER id TYPE " + type + " USING id + 2000");
            run(writer, write);
            assertFails("55000", "(2001)", () -> undo("SELECT"));
            run(writer, "ALTER TABLE t ALTER id TYPE int USING id::int - 2000");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t SET id = 2001, c = 0 WHERE id = 1                                       | 2001
            UPDATE t SET id = id - 1, c = -c                                                 | 5
            UPDATE t SET id = -id WHERE id < 3; UPDATE t SET id = 3 + id WHERE id < 0        | 2
            DELETE FROM t WHERE id = 2; UPDATE t SET id = 2 WHERE id = 1                     | 2
            """)
    void rejectsWriteToRowThatMigrationHasMoved(String migration, int key) throws SQLException {
        migrate(migration);
        run(writer, "UPDATE t SET a = 'new' WHERE id = " + key);
        assertFails("55000", "(" + key + ")", () -> undo("SELECT"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", PRIMARY KEY (id, part)"})
    void rejectsMovesBetweenPartitions(String key) throws SQLException {
        run(writer, "CREATE TABLE p (id int, part int, v int" + key + ") PARTITION BY LIST (part)");
        run(writer, """
                CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1); CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2);
                INSERT INTO p VALUES (1, 1, 10), (2, 1, 20)""");
        migrate("UPDATE p SET part = 2 WHERE id = 1");
        run(writer, "UPDATE p SET v = 11 WHERE id = 1");
        assertFails("55000", "(1,2", () -> undo("SELECT"));
        migrate("UPDATE p SET v = -v");
        assertFails("55000", "-> table \"p2\"", () -> undo("UPDATE p SET part = 2 WHERE id = 2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t SET id = 0 WHERE id = 2                                           | (id)=(2) -> (id)=(0)
            UPDATE t SET id = 0 WHERE id = 2; CHECKPOINT                               | (id)=(2) -> (id)=(0)
            ALTER TABLE u ALTER id TYPE int USING -id                                  | all rows of table "u"
            ALTER TABLE u ALTER id TYPE int USING -id ONLINE; SELECT tarn_purge_restore_points(2) | all rows of table "u"
            ALTER TABLE u DROP CONSTRAINT u_pkey; ALTER TABLE u ADD PRIMARY KEY (id)   | all rows of table "u"
            """)
    void remembersChangedKeysAcrossRestart(String write, String rows) throws SQLException {
        run(writer, "CREATE TABLE u (id int PRIMARY KEY, v int); INSERT INTO u VALUES (1, 10), (2, 20)");
        if (write.startsWith("UPDATE")) {
            run(writer, "ALTER TABLE u ADD FOREIGN KEY (id) REFERENCES t ON UPDATE CASCADE");
        }
        migrate("UPDATE u SET v = 0");
        for (String sql : write.split(";", 0)) {
            run(writer, sql);
        }
        close();
        open();
        String script = query("SELECT tarn_undo(1)").get(0);
        assertFails("55000", rows, () -> run(session, script));
        run(session, "ROLLBACK");
        run(session, script.replaceFirst("SELECT tarn_undo_check_keys.*", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER TABLE t DROP b | DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n')
            UPDATE t SET c = 0   | DELETE FROM t WHERE id = 2; COMMIT; INSERT INTO t VALUES (2, 'n', 1, 0)
            UPDATE t SET c = 0   | WITH d AS (DELETE FROM t WHERE id = 2 RETURNING *) INSERT INTO t SELECT id, a, 1, c FROM d
            UPDATE t SET c = 0   | DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n') ON CONFLICT DO NOTHING
            UPDATE t SET c = 0   | DELETE FROM t; MERGE INTO t USING (SELECT) s ON false WHEN NOT MATCHED THEN INSERT VALUES (2, 'n')
            UPDATE t SET c = 0 WHERE id = 2 | DELETE FROM t WHERE id = 2; UPDATE t SET id = 2, c = 0 WHERE id = 1
            UPDATE t SET c = 0   | DELETE FROM t; INSERT INTO t VALUES (0, 'n'); UPDATE t SET id = 2
            UPDATE t SET c = 0   | DELETE FROM t WHERE id < 900; COMMIT; \
                INSERT INTO t SELECT i, 'n' FROM generate_series(2, 20000) i WHERE i NOT BETWEEN 900 AND 1200
            DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (0, 'm'); UPDATE t SET c = 0 \
                | DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n')
            """)
    void skipsReusedKey(String migration, String write) throws SQLException {
        migrate(migration);
        undo("BEGIN; " + write + "; CREATE TABLE newer AS SELECT a, c FROM t WHERE id = 2; COMMIT");
        assertEquals(
                query("SELECT newer::text FROM newer"), query("SELECT (a, c)::text FROM t WHERE id = 2 AND b <> 2.5"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER TABLE t ALTER b TYPE int | (2,a2,3.0,2)
            ALTER TABLE t DROP b; UPDATE t SET c = 0 | (2,a2,7.0,0)
            ALTER TABLE t ADD d int; UPDATE t SET d = c | "d" of table "t" would be dropped
            ALTER TABLE t DROP a | newer rows have no value
            """)
    void findsRowThatIsReplacedByEqualOneDuringUndo(String migration, String expected) throws SQLException {
        migrate(migration);
        String write = "WITH d AS (DELETE FROM t WHERE id = 2 RETURNING *) INSERT INTO t TABLE d";
        if (expected.startsWith("(")) {
            undo(write);
            assertEquals("(1,a1,1.5,1) " + expected + " (3,a3,3.5,3)", String.join(" ", query(FIRST_ROWS)));
        } else {
            assertFails("55000", expected, () -> undo(write));
        }
    }

    @ParameterizedTest
    @CsvSource({"numeric, prefer", "citext, prefer", "char(9), prefer", "e, prefer", "d, prefer", "int, off"})
    void skipsKeyThatIsReusedAfterScriptWasGenerated(String type, String mode) throws SQLException {
        run(writer, """
                CREATE EXTENSION citext;
                CREATE TYPE e AS ENUM ('1', '2'); CREATE DOMAIN d AS varchar(3)""");
        run(writer, "CREATE TABLE u (id " + type + " PRIMARY KEY, v int); INSERT INTO u VALUES ('1', 1), ('2', 2)");
        migrate("UPDATE u SET v = 0");
        String script = script().replace("= prefer", "= " + mode);
        run(writer, "DELETE FROM u WHERE id = '2'; INSERT INTO u VALUES ('2', 0)");
        run(session, script);
        assertEquals(List.of("1", "0"), query("SELECT v FROM u ORDER BY id"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lsm    | ALTER TABLE u DROP v        | TRUNCATE u; INSERT INTO u VALUES (2); CHECKPOINT
            memory | ALTER TABLE u DROP v        | DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n'); INSERT INTO u VALUES (2)
            lsm    | UPDATE u SET v = 0          | CHECKPOINT; DELETE FROM u1 WHERE id = 2; INSERT INTO u1 VALUES (2, 0)
            memory | TRUNCATE u; INSERT INTO u VALUES (2, 0) | DELETE FROM u; INSERT INTO u VALUES (2, 0)
            lsm    | ALTER TABLE t ADD d int; INSERT INTO u VALUES (3, 0) | DELETE FROM u; INSERT INTO u VALUES (3, 0)
            """)
    void remembersReusedKeyAcrossRestart(String engine, String migration, String write) throws SQLException {
        run(writer, "CREATE TABLE u (id int PRIMARY KEY REFERENCES t ON DELETE CASCADE, v int) PARTITION BY LIST (id)");
        run(writer, "CREATE TABLE u1 PARTITION OF u DEFAULT WITH (engine = '" + engine + "')");
        run(writer, "INSERT INTO u VALUES (1, 10), (2, 20)");
        migrate(migration);
        for (String sql : write.split(";", 0)) {
            run(writer, sql);
        }
        close();
        open();
        assertEquals(
                List.of("1"),
                query("SELECT count(*) FROM u WHERE tarn_has_key(tarn_undo_reused_keys(1, 'public.u1'), id)"));
        assertEquals(
                "42809",
                assertThrows(SQLException.class, () -> query("SELECT tarn_undo_reused_keys(1, 'public.u')"))
                        .getSQLState());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TRUNCATE t; INSERT INTO t SELECT i, 'n', 1, 0 FROM generate_series(2, 5000) i",
                "DELETE FROM t WHERE id > 1; INSERT INTO t VALUES (2, 'n', 1, 0)"
            })
    void remembersKeyThatLaterMigrationHasReused(String later) throws SQLException {
        migrate("UPDATE t SET c = 0");
        migrate(later);
        run(session, "SELECT tarn_purge_restore_points(2)");
        assertFails(
                "55000",
                later.startsWith("TRUNCATE") ? "too many keys" : "(2)",
                () -> run(session, query("SELECT tarn_undo(1)").get(0)));
    }

    @Test
    void acceptsKeysThatAreNotReused() throws SQLException {
        migrate("UPDATE t SET c = 0 WHERE id > 1");
        String script = script();
        run(writer, "DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (1, 'n', 1, 0)");
        run(writer, "INSERT INTO t VALUES (2, 'n') ON CONFLICT (id) DO UPDATE SET a = 'n'");
        run(writer, "BEGIN; SAVEPOINT s; DELETE FROM t; INSERT INTO t VALUES (3, 'n'); ROLLBACK TO s; COMMIT");
        migrate("DELETE FROM t");
        undo("SELECT"); // It inserts the same rows again.
        run(session, script);
        assertEquals(List.of("(1,n,1.0,0)", "(2,n,2.5,2)", "(3,a3,3.5,3)"), query(FIRST_ROWS));
    }

    @Test
    void neverReusesRowIdAfterTruncation() throws SQLException {
        run(writer, "CREATE TABLE u (a int, b int); INSERT INTO u VALUES (1, 1)");
        migrate("ALTER TABLE u DROP b");
        undo("SELECT");
        migrate("ALTER TABLE u DROP b");
        run(writer, "TRUNCATE u RESTART IDENTITY; INSERT INTO u VALUES (1)");
        undo("SELECT");
        assertEquals(List.of("(1,)"), query("SELECT u::text FROM u"));
    }

    /** Creates table u with three rows, partitioned or not. */
    private void createSmallTable(boolean isPartitioned) throws SQLException {
        run(
                writer,
                "CREATE TABLE u (id int PRIMARY KEY, name text NOT NULL DEFAULT 'x', price numeric(6, 2))"
                        + (isPartitioned
                                ? " PARTITION BY RANGE (id); CREATE TABLE u1 PARTITION OF u FOR VALUES FROM (0) TO (3);"
                                        + " CREATE TABLE u2 PARTITION OF u DEFAULT"
                                : ""));
        run(writer, "INSERT INTO u VALUES (1, 'a', 10.49), (2, 'b', 20.25), (3, 'c', 30)");
    }

    /**
     * Runs the steps of a history, which are separated by slashes, and then undoes the first one. A step is a migration
     * if it starts with M, and the undo of a migration if it starts with UNDO. The result is the rows of table u, or a
     * part of the conflict's message.
     */
    private void assertUndo(String history, String expected) throws SQLException {
        for (String step : history.split("\\s+/\\s+", 0)) {
            if (step.startsWith("M ")) {
                migrate(step.substring(2));
            } else if (step.startsWith("UNDO ")) {
                run(
                        session,
                        query("SELECT tarn_undo(" + step.substring(5) + ")").get(0));
            } else if (step.equals("RESTART")) {
                close();
                open();
            } else {
                run(writer, step);
            }
        }
        String script = query("SELECT tarn_undo(1)").get(0);
        if (expected.startsWith("!")) {
            assertFails("55000", expected.substring(1), () -> run(session, script));
            run(session, "ROLLBACK");
        } else {
            run(session, script);
            assertEquals(expected, String.join(" ", query("SELECT u::text FROM u ORDER BY id")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            false | M ALTER TABLE u ALTER price TYPE int / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 'n', 20) \
                | (1,a,10.49) (2,n,20.00) (3,c,30.00)
            true | M ALTER TABLE u ALTER price TYPE int / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 'n', 20) \
                | (1,a,10.49) (2,n,20.00) (3,c,30.00)
            false | M ALTER TABLE u DROP name / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 0) \
                / UPDATE u SET price = 7 WHERE id = 3 / RESTART | (1,a,10.49) (2,x,0.00) (3,c,7.00)
            false | M ALTER TABLE u ALTER name DROP DEFAULT; INSERT INTO u VALUES (4, 'm'), (5, 'm') \
                / DELETE FROM u WHERE id > 1; INSERT INTO u VALUES (4, 'm') | (1,a,10.49) (4,m,)
            false | M ALTER TABLE u ADD d int; UPDATE u SET d = id, price = 0 / DELETE FROM u WHERE id = 2 \
                / INSERT INTO u VALUES (2, 'n', 0) | (1,a,10.49) (2,n,0.00) (3,c,30.00)
            false | M UPDATE u SET id = id + 100 / DELETE FROM u WHERE id = 102; INSERT INTO u VALUES (102, 'b', 20.25) | !(102)
            false | M UPDATE u SET price = 0 / UPDATE u SET id = 20 WHERE id = 2 / UPDATE u SET id = 30 WHERE id = 20 \
                / RESTART / UPDATE u SET id = 2 WHERE id = 30 | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            true | M UPDATE u SET price = 0 / UPDATE u SET id = 20 WHERE id = 2 / UPDATE u SET id = 2 WHERE id = 20 \
                | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            false | M UPDATE u SET price = 0 / UPDATE u SET id = 4 - id / UPDATE u SET id = 4 - id \
                | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            false | M UPDATE u SET price = 0 / UPDATE u SET id = 20 WHERE id = 2 / DELETE FROM u WHERE id = 20 \
                / INSERT INTO u VALUES (20, 'n', 0) / UPDATE u SET id = 2 WHERE id = 20 | !(id)=(2) -> (id)=(20)
            false | M UPDATE u SET price = 0 / UPDATE u SET id = 20 WHERE id = 2 / UPDATE u SET id = 2 WHERE id = 20 \
                / DELETE FROM u WHERE id = 2 / INSERT INTO u VALUES (20, 'n', 0) / UPDATE u SET id = 2 WHERE id = 20 \
                | (1,a,10.49) (2,n,0.00) (3,c,30.00)
            false | M UPDATE u SET price = 0 / M UPDATE u SET id = id + 100 / UNDO 2 | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            true | M UPDATE u SET price = 0 / M UPDATE u SET id = id + 100 / UNDO 2 | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            false | M UPDATE u SET price = 0 / M DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 'z', 0) / UNDO 2 \
                | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            false | M UPDATE u SET price = 0 / M ALTER TABLE u DROP CONSTRAINT u_pkey; ALTER TABLE u ADD PRIMARY KEY (name) \
                / UNDO 2 | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            false | M UPDATE u SET price = 0 / M ALTER TABLE u DROP CONSTRAINT u_pkey; ALTER TABLE u ADD PRIMARY KEY (name) \
                / UPDATE u SET id = 4 - id / UNDO 2 | !all rows
            false | M UPDATE u SET price = 0 / DELETE FROM u WHERE id = 2 \
                / M ALTER TABLE u ADD d int; INSERT INTO u VALUES (2, 'm', 0) / UPDATE u SET name = 'n' WHERE id = 2 / UNDO 2 \
                | (1,a,10.49) (2,n,0.00) (3,c,30.00)
            false | M UPDATE u SET price = 0 / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 'n', 0) \
                / M UPDATE u SET id = id + 100 / UNDO 2 | (1,a,10.49) (2,n,0.00) (3,c,30.00)
            false | M UPDATE u SET price = 0 / M UPDATE u SET id = id + 100 / UNDO 2 / UNDO 3 | !later migration
            false | M UPDATE u SET price = 0 / M DROP TABLE u / UNDO 2 | !has dropped one of the tables
            false | M UPDATE u SET price = 0 / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 'n', 0) \
                / M UPDATE u SET id = 20 WHERE id = 2 / UNDO 2 / SELECT tarn_purge_restore_points(2), tarn_purge_restore_points(3) \
                | (1,a,10.49) (2,n,0.00) (3,c,30.00)
            false | M UPDATE u SET price = 0 / UPDATE u SET id = 20 WHERE id = 2 / INSERT INTO u VALUES (2, 'x', 0) \
                / M DELETE FROM u WHERE id = 2; UPDATE u SET id = 2 WHERE id = 20 / SELECT tarn_purge_restore_points(2) \
                / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 'n', 0) | (1,a,10.49) (2,n,0.00) (3,c,30.00)
            false | M ALTER TABLE u ALTER id TYPE bigint; UPDATE u SET price = 0; INSERT INTO u VALUES (5000000000) \
                / DELETE FROM u WHERE id > 3; INSERT INTO u VALUES (5000000000) / DELETE FROM u WHERE id > 3 \
                | (1,a,10.49) (2,b,20.25) (3,c,30.00)
            """)
    void followsRowsThroughKeyChanges(boolean isPartitioned, String history, String expected) throws SQLException {
        createSmallTable(isPartitioned);
        assertUndo(history, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            M DELETE FROM u WHERE id = 2 / UPDATE t SET id = 0 WHERE id = 2 / INSERT INTO t VALUES (2, 'n') | !(p)=(2).
            M ALTER TABLE u DROP p / DELETE FROM t WHERE id = 2 / RESTART / INSERT INTO t VALUES (2, 'n') | !(p)=(2).
            M UPDATE u SET p = 1 / DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n') | !(p)=(2).
            M DROP TABLE u / UPDATE t SET id = 3 - id WHERE id < 3 | !(p)=(1), (p)=(2).
            M DELETE FROM u WHERE id = 2 / UPDATE t SET c = 7 - c WHERE c IN (3, 4) | !(c)=(4).
            M DROP TABLE u / M DELETE FROM t WHERE id < 1100 AND id <> 1 / INSERT INTO t VALUES (2, 'n') | !too many
            M DROP TABLE u / DELETE FROM t WHERE id = 2 ONLINE / INSERT INTO t VALUES (2, 'n') | !(p)=(2)
            M DROP TABLE u / M ALTER TABLE t ADD d int; DELETE FROM t WHERE id = 2 / INSERT INTO t VALUES (2, 'n') | !(p)=(2)
            M DROP TABLE u / ALTER TABLE t DROP CONSTRAINT t_c_key / UPDATE t SET c = 7 - c WHERE c IN (3, 4) ONLINE \
                / ALTER TABLE t ADD UNIQUE (c) | !(c)=(4)
            M DROP TABLE u / TRUNCATE t; INSERT INTO t VALUES (1, 'n', 0, 3), (2, 'n', 0, 4) | !too many
            M DROP TABLE u / ALTER TABLE t ALTER id TYPE int USING 1201 - id | !too many
            M DELETE FROM u WHERE id = 2 / DELETE FROM t WHERE id > 100 | !too many
            M UPDATE u SET id = id WHERE id = 2; ALTER TABLE u ADD d int / DELETE FROM t WHERE id > 100 | (1,1,3) (2,2,4)
            M DELETE FROM u WHERE id = 2 / UPDATE t SET a = 'n' / UPDATE t SET id = 0 WHERE id = 1 \
                / INSERT INTO t VALUES (1, 'n') | (1,0,3) (2,2,4)
            M DELETE FROM u WHERE id = 2 / M UPDATE t SET id = -id WHERE id > 1 / UNDO 2 | (1,1,3) (2,2,4)
            M DROP TABLE u / M UPDATE t SET c = -4 WHERE c = 4 / UPDATE t SET a = 'n' WHERE id = 4 / UNDO 2 | (1,1,3) (2,2,4)
            M DROP TABLE u / M UPDATE t SET c = -4 WHERE c = 4 / UPDATE t SET c = 0 WHERE c = -4 / UNDO 2 \
                / INSERT INTO t VALUES (0, 'n', 0, 4) | !(c)=(4)
            M DROP TABLE u; UPDATE t SET c = -c / DELETE FROM t WHERE id = 4 / INSERT INTO t VALUES (0, 'n', 0, 4) | !(c)=(4).
            M DROP TABLE u; UPDATE t SET c = -c / DELETE FROM t WHERE id = 4; INSERT INTO t VALUES (4, 'n', 0, -4) \
                / INSERT INTO t VALUES (0, 'n', 0, 4) | !(c)=(4).
            M DROP TABLE u; UPDATE t SET c = -c / DELETE FROM t WHERE id = 4; INSERT INTO t VALUES (4, 'n', 0, 4) | !(c)=(4).
            M DROP TABLE u / M UPDATE t SET c = -c WHERE c IN (4, 5) \
                / DELETE FROM t WHERE id = 4; INSERT INTO t VALUES (4, 'n', 0, 4) / UNDO 2 | !(c)=(4).
            M DROP TABLE u; UPDATE t SET c = -c / UPDATE t SET c = 4 WHERE id = 4 / UPDATE t SET a = 'n' | (1,1,3) (2,2,4)
            """)
    void neverAttachesRowToAnotherParent(String history, String expected) throws SQLException {
        run(writer, """
                ALTER TABLE t ADD UNIQUE (c);
                CREATE TABLE u (id int PRIMARY KEY, p int REFERENCES t ON UPDATE CASCADE,
                    c int REFERENCES t (c) ON UPDATE CASCADE);
                INSERT INTO u VALUES (1, 1, 3), (2, 2, 4)""");
        assertUndo(history, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            M UPDATE u SET id = 21 WHERE id = 11; UPDATE u SET id = 11 WHERE id = 1 / UPDATE u SET v = 9 WHERE n = 'ann' | !(11)
            M UPDATE u SET id = 5 WHERE id = 1; UPDATE u SET id = 1 WHERE id = 11; UPDATE u SET id = 11 WHERE id = 5 \
                / DELETE FROM u WHERE n = 'bob' | !(1)
            M UPDATE u SET id = 5 WHERE id = 1; UPDATE u SET id = 1 WHERE id = 11; UPDATE u SET id = 11 WHERE id = 5 \
                / INSERT INTO c VALUES (2, 11) | !newer references
            M UPDATE u SET id = 5 WHERE id = 1; UPDATE u SET id = 1 WHERE id = 11; ALTER TABLE u DROP n \
                / UPDATE u SET v = 9 WHERE id = 1 | !(1)
            M DELETE FROM u WHERE id = 11; INSERT INTO u VALUES (11, 'cy', 0) / UPDATE u SET v = 9 | !(11)
            M TRUNCATE u, c; INSERT INTO u VALUES (11, 'ann', 0) / RESTART / UPDATE u SET v = 9 | !(11)
            M DELETE FROM u WHERE id = 11; INSERT INTO u VALUES (11, 'cy', 0) / UNDO 1 / UPDATE u SET v = 9 / UNDO 2 | !(11)
            M SET CONSTRAINTS ALL DEFERRED; DELETE FROM u; INSERT INTO u VALUES (1, 'Ann', 0), (11, 'bob', 0), (2, 'cy', 0) \
                | (1,ann,0) (11,bob,0)
            M UPDATE u SET n = 'A' WHERE id = 1; DELETE FROM u WHERE id = 11 / UPDATE u SET v = 9 / INSERT INTO c VALUES (2, 1) \
                | (1,ann,9) (11,bob,0)
            M UPDATE u SET n = CASE id WHEN 1 THEN 'bob' ELSE 'ann' END / UPDATE u SET v = id | (1,ann,1) (11,bob,11)
            M UPDATE u SET id = 12 WHERE id = 1; DROP TABLE c; DROP TABLE u1 \
                / UPDATE u SET v = 9 WHERE id = 12 | !(12)
            UPDATE u SET n = 'x' / M UPDATE u SET id = 12 WHERE id = 11; UPDATE u SET id = 11 WHERE id = 1 \
                / UPDATE u SET v = 9 WHERE id = 11 | !(11)
            UPDATE u SET n = 'x' / M UPDATE u SET id = 12 WHERE id = 11; UPDATE u SET id = 11 WHERE id = 1 \
                / INSERT INTO c VALUES (2, 11) | !newer references
            CREATE TABLE w (LIKE u INCLUDING ALL) / M INSERT INTO w TABLE u; DROP TABLE c, u; ALTER TABLE w RENAME TO u \
                / DELETE FROM u WHERE id = 1 | !(1)
            M UPDATE u SET n = 'x' / M UPDATE u SET v = 8 WHERE id = 1 / UPDATE u SET v = 9 WHERE id = 1 / UNDO 2 \
                | (1,ann,9) (11,bob,0)
            M UPDATE u SET v = 1 / DELETE FROM u WHERE id = 11 / M COMMENT ON TABLE t IS ''; INSERT INTO u VALUES (11, 'cy', 1) \
                / UPDATE u SET n = 'di' WHERE id = 11 / UNDO 2 | !(11)
            """)
    void knowsWhetherMigrationHasReassignedKeys(String history, String expected) throws SQLException {
        run(writer, """
                CREATE TABLE u (id int PRIMARY KEY, n text, v int) PARTITION BY RANGE (id);
                CREATE TABLE u1 PARTITION OF u FOR VALUES FROM (0) TO (10);
                CREATE TABLE u2 PARTITION OF u DEFAULT;
                CREATE TABLE c (id int PRIMARY KEY, u int REFERENCES u ON UPDATE CASCADE DEFERRABLE);
                INSERT INTO u VALUES (1, 'ann', 0), (11, 'bob', 0);
                INSERT INTO c VALUES (1, 1)""");
        if (history.endsWith("UNDO 2") && expected.startsWith("!")) {
            assertFails("55000", expected.substring(1), () -> assertUndo(history, ""));
        } else {
            assertUndo(history, expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE t ALTER id TYPE int USING 1201 - id",
                "ALTER TABLE t ALTER id TYPE int USING 1201 - id ONLINE"
            })
    void treatsConvertedKeysAsReassigned(String sql) throws SQLException {
        run(session, "SET online_ddl = prefer");
        run(session, sql);
        run(writer, "UPDATE t SET c = 0 WHERE id = 1");
        assertFails("55000", "(1)", () -> undo("SELECT"));
    }

    @Test
    void acceptsScriptThatMovesNewerReference() throws SQLException {
        run(writer, "CREATE TABLE u (id int PRIMARY KEY, p int REFERENCES t ON UPDATE CASCADE)");
        migrate("UPDATE t SET id = id + 2000");
        run(writer, "INSERT INTO u VALUES (1, 2002)");
        assertFails("23503", "(2002)", () -> run(session, script()));
        run(session, "ROLLBACK");
        run(
                session,
                script().replace(
                                "ALTER TABLE public.u ADD",
                                "UPDATE u SET p = 2 WHERE p = 2002; ALTER TABLE public.u ADD"));
        assertEquals(List.of("a2"), query("SELECT a FROM t JOIN u ON t.id = p"));
    }

    @Test
    void findsParentThatEditedUndoHasNotRestored() throws SQLException {
        run(writer, "CREATE TABLE u (id int REFERENCES t); INSERT INTO u VALUES (1), (2)");
        migrate("DELETE FROM u");
        migrate("DELETE FROM t WHERE id = 2");
        run(writer, "INSERT INTO t VALUES (2, 'n')");
        run(session, script().replaceFirst("INSERT INTO public[^;]*", "$0 ON CONFLICT DO NOTHING"));
        assertUndo("SELECT", "!(id)=(2).");
    }

    @Test
    void countsLoggedKeysTowardSize() throws SQLException {
        run(writer, "CREATE TABLE u (id int REFERENCES t); INSERT INTO u VALUES (1)");
        migrate("DELETE FROM u");
        String size = "SELECT restore_point_bytes FROM information_schema.tarn_migrations";
        long before = Long.parseLong(query(size).get(0));
        run(writer, "DELETE FROM t WHERE id <= 500");
        assertTrue(Long.parseLong(query(size).get(0)) > before + 50_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT | (1) (1200)
            DELETE FROM t WHERE id = 1200; INSERT INTO t VALUES (1200, 'n') | !(id)=(1200).
            """)
    void ignoresDeletionsOfNewerSerialParents(String later, String expected) throws SQLException {
        run(writer, "CREATE TABLE u (id int REFERENCES t); INSERT INTO u VALUES (1), (1200)");
        assertUndo(
                "M DELETE FROM u / RESTART / INSERT INTO t SELECT generate_series(1201, 2400), 'n'"
                        + " / DELETE FROM t WHERE id > 1200 / " + later,
                expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            M UPDATE p SET id = id - 1 / UPDATE u SET v = 5 | (1,1,,5) (2,2,,5)
            M UPDATE p SET id = id - 1 / INSERT INTO u VALUES (9, 1) | !(9)
            M UPDATE p SET id = id - 1 / UPDATE u SET p = 1 WHERE id = 1 | !(1)
            M UPDATE p SET id = id - 1 / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 1) | !(2)
            M UPDATE p SET id = id - 1; INSERT INTO u VALUES (9, 1) | (1,1,,) (2,2,,)
            M UPDATE p SET id = id - 1; INSERT INTO u VALUES (9, 1) / UPDATE u SET v = 5 | !(9)
            M UPDATE p SET id = 7 - id WHERE id > 2 / INSERT INTO u VALUES (9, 3) | !(9)
            M UPDATE p SET id = 7 - id, code = -code WHERE id > 2 / INSERT INTO u VALUES (9, 3) | !(9)
            M UPDATE p SET id = 7 - id WHERE id > 2 / INSERT INTO u VALUES (9, 1) | !(9)
            M ALTER TABLE u DROP CONSTRAINT u_p_fkey; UPDATE p SET id = 7 - id WHERE id > 2 \
                / INSERT INTO u VALUES (9, 3) | !(9)
            M ALTER TABLE u DROP CONSTRAINT u_p_fkey; ALTER TABLE p ALTER id TYPE text USING 5 - id; \
                UPDATE u SET p = 5 - p / INSERT INTO u VALUES (9, 3) | !(9)
            M UPDATE p SET id = id - 1 / INSERT INTO u VALUES (9, NULL, 20) | !(9)
            M UPDATE p SET code = code - 10 / INSERT INTO u VALUES (9, NULL, 10) | !(9)
            M UPDATE p SET code = code - 10 WHERE id < 3 / INSERT INTO u VALUES (9, 1, 30) | (1,1,,) (2,2,,) (9,1,30,)
            M UPDATE p SET code = code - 10 / UPDATE p SET code = 5 WHERE id = 2; INSERT INTO u VALUES (9, NULL, 5) \
                | (1,1,,) (2,2,,) (9,,5,)
            M DELETE FROM p WHERE id = 3; INSERT INTO p VALUES (5, 30) / INSERT INTO u VALUES (9, NULL, 30) | !(9)
            M UPDATE p SET code = 0 WHERE id = 3; INSERT INTO p VALUES (5, 30) / INSERT INTO u VALUES (9, NULL, 30) | !(9)
            M DELETE FROM p WHERE id = 3; UPDATE p SET code = 30 WHERE id = 4 / INSERT INTO u VALUES (9, NULL, 30) | !(9)
            """)
    void rejectsNewerReferenceToKeyThatReturnsToAnotherRow(String history, String expected) throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE, name text);
                INSERT INTO p SELECT id, 10 * id, a FROM t WHERE id <= 4;
                CREATE TABLE u (id int PRIMARY KEY, p int REFERENCES p ON UPDATE CASCADE, code int REFERENCES p (code), v int);
                INSERT INTO u VALUES (1, 1), (2, 2)""");
        assertUndo(history, expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " PARTITION BY LIST (id); CREATE TABLE ?1 PARTITION OF ? DEFAULT"})
    void findsReferenceThatIsWrittenDuringUndo(String partitions) throws SQLException {
        run(writer, "CREATE TABLE p (id int PRIMARY KEY, v int)" + partitions.replace('?', 'p'));
        run(writer, "CREATE TABLE u (v int, id int REFERENCES p)" + partitions.replace('?', 'u'));
        run(writer, "INSERT INTO p SELECT id, id FROM t");
        migrate("UPDATE p SET id = 3 - id WHERE id < 3");
        assertFails("55000", "(7,2)", () -> undo("INSERT INTO u VALUES (7, 2)"));
        run(writer, "DELETE FROM u");
        undo("INSERT INTO u VALUES (7, NULL)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            M UPDATE u SET x = 2 / UPDATE u SET y = 2 WHERE id = 1 | !(1)
            M UPDATE u SET x = 2, y = 2 / UPDATE u SET y = 3 WHERE id = 2 | !(2)
            M ALTER TABLE u DROP x / UPDATE u SET y = 2 WHERE id = 1 | !(1)
            M ALTER TABLE u DROP CONSTRAINT k; ALTER TABLE u ALTER x TYPE text USING 2 / UPDATE u SET y = 2 WHERE id = 1 | !(1)
            M UPDATE u SET x = 2 / UPDATE u SET x = 3, y = 2 WHERE id = 1 / UPDATE u SET v = 5 | (1,3,2,5) (2,1,1,5)
            M UPDATE u SET x = 2 / UPDATE u SET y = NULL WHERE id = 1 | (1,1,,) (2,1,1,)
            M UPDATE u SET x = 2 WHERE id = 1 / UPDATE u SET y = 2 WHERE id = 2 | (1,1,1,) (2,1,2,)
            M UPDATE u SET x = 2 / DELETE FROM u WHERE id = 1; INSERT INTO u VALUES (1, 2, 2) | (1,2,2,) (2,1,1,)
            """)
    void neverMixesTwoReferences(String history, String expected) throws SQLException {
        run(writer, """
                CREATE TABLE p (x int, y int, PRIMARY KEY (x, y));
                INSERT INTO p SELECT * FROM generate_series(1, 3) x, generate_series(1, 3) y;
                CREATE TABLE u (id int PRIMARY KEY, x int, y int, v int, CONSTRAINT k FOREIGN KEY (x, y) REFERENCES p);
                INSERT INTO u VALUES (1, 1, 1), (2, 1, 1)""");
        assertUndo(history, expected);
    }

    @Test
    void findsParentThatIsReplacedDuringUndo() throws SQLException {
        run(writer, "CREATE TABLE u (id int REFERENCES t); INSERT INTO u VALUES (1), (2)");
        migrate("DELETE FROM u");
        assertFails("55000", "(id)=(2).", () -> undo("DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n')"));
    }

    @Test
    void findsParentThatLostItsKeyBeforeMigrationCommitted() throws SQLException {
        run(writer, "CREATE TABLE u (id int REFERENCES t INITIALLY DEFERRED); INSERT INTO u VALUES (1), (2)");
        run(writer, "BEGIN; DELETE FROM t WHERE id = 2");
        migrate("DELETE FROM u");
        assertUndo("COMMIT / INSERT INTO t VALUES (2, 'n')", "!(id)=(2).");
    }

    @Test
    void omitsRowOfReplacedParentAfterEdit() throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE p1 PARTITION OF p DEFAULT;
                CREATE TABLE u (id int REFERENCES p) PARTITION BY LIST (id); CREATE TABLE u1 PARTITION OF u DEFAULT;
                INSERT INTO p VALUES (1), (2); INSERT INTO u VALUES (1), (2)""");
        migrate("DELETE FROM u");
        String script = script();
        run(writer, "DELETE FROM p WHERE id = 2; INSERT INTO p VALUES (2)");
        assertFails("55000", "(id)=(2).", () -> run(session, script));
        run(session, "ROLLBACK");
        String edited = script().replaceFirst("SELECT tarn_undo_check_keys.*'parents'.*", "");
        run(session, edited.replaceFirst("INSERT INTO public[^;]*", "$0 AND b.id <> 2"));
        assertEquals(List.of("1"), query("TABLE u"));
    }

    @Test
    void followsParentToItsNewKeyAfterEdit() throws SQLException {
        run(writer, "CREATE TABLE u (p int REFERENCES t ON UPDATE CASCADE); INSERT INTO u VALUES (1), (2)");
        assertUndo("M DELETE FROM u / UPDATE t SET id = 0 WHERE id = 2; INSERT INTO t VALUES (2, 'n')", "!'parents'");
        run(
                session,
                script().replaceFirst("SELECT tarn_undo_check_keys.*'parents'.*", "")
                        .replace("SELECT b.p", "SELECT CASE b.p WHEN 2 THEN 0 ELSE b.p END"));
        assertEquals(List.of("0", "1"), query("SELECT p FROM u ORDER BY p"));
    }

    @Test
    void pairsRowsWithDeferrableKeyByHiddenId() throws SQLException {
        run(writer, "CREATE TABLE u (id int PRIMARY KEY DEFERRABLE, v int); INSERT INTO u VALUES (1, 1), (2, 2)");
        assertUndo(
                "M UPDATE u SET v = 0 / UPDATE u SET id = 9 WHERE id = 1 / DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 0)",
                "(2,0) (9,1)");
    }

    @Test
    void listsReusedKeysUpToLimit() throws SQLException {
        run(writer, """
                CREATE TABLE u (k text, id int, v int, PRIMARY KEY (k, id));
                INSERT INTO u SELECT 'it''s', id, id FROM t""");
        migrate("UPDATE u SET v = 0");
        String replace = "DELETE FROM u WHERE id <= ?; INSERT INTO u SELECT 'it''s', id, 0 FROM t WHERE id <= ?";
        run(writer, replace.replace("?", "1000"));
        run(writer, replace.replace("?", "1000")); // A key is listed once.
        undo("SELECT");
        assertEquals(List.of("200"), query("SELECT count(*) FROM u WHERE v = id"));
        migrate("UPDATE u SET v = -1");
        run(writer, replace.replace("?", "1001"));
        assertFails("55000", "too many keys", () -> undo("SELECT"));
    }

    @Test
    void ignoresManyKeyChangesOfUndoneMigration() throws SQLException {
        migrate("UPDATE t SET c = 0");
        migrate("UPDATE t SET id = -id");
        run(session, script());
        run(writer, "DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n', 1, 0)");
        run(session, query("SELECT tarn_undo(1)").get(0));
        assertEquals(List.of("(1,a1,1.5,1)", "(2,n,1.0,0)", "(3,a3,3.5,3)"), query(FIRST_ROWS));
    }

    @Test
    void treatsReusedKeyAsEarlierRowAfterEdit() throws SQLException {
        createSmallTable(false);
        migrate("ALTER TABLE u DROP name");
        run(writer, "DELETE FROM u WHERE id = 2; INSERT INTO u VALUES (2, 0)");
        run(session, script().replaceAll("tarn_has_key.*?t.id\\)", "($0 AND t.id <> 2)"));
        assertEquals(List.of("a", "b", "c"), query("SELECT name FROM u ORDER BY id"));
    }

    @Test
    void givesDefaultToNewerRowWithKeyOfDeletedOne() throws SQLException {
        createSmallTable(false);
        migrate("DELETE FROM u WHERE id = 2; ALTER TABLE u DROP name");
        run(writer, "INSERT INTO u VALUES (2, 0)");
        run(session, script().replaceFirst("INSERT INTO public[^;]*", "$0 ON CONFLICT DO NOTHING"));
        assertEquals(List.of("a", "x", "c"), query("SELECT name FROM u ORDER BY id"));
    }

    @Test
    void returnsWrittenRowsToEarlierKeysAfterEdit() throws SQLException {
        createSmallTable(false);
        assertUndo(
                "M UPDATE u SET id = id + 100 / UPDATE u SET price = 5 WHERE id = 102 / DELETE FROM u WHERE id = 103",
                "!Correct these rows afterward");
        run(session, script().replaceFirst("SELECT tarn_undo_check_keys.*'inserted'.*", ""));
        run(writer, "UPDATE u SET price = (SELECT price FROM u WHERE id = 102) WHERE id = 2");
        run(writer, "DELETE FROM u WHERE id IN (3, 102)");
        assertEquals(List.of("(1,a,10.49)", "(2,b,5.00)"), query("SELECT u::text FROM u ORDER BY id"));
    }

    @Test
    void rejectsNewerPartition() throws SQLException {
        run(writer, "CREATE TABLE p (id int) PARTITION BY LIST (id); CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1)");
        migrate("ALTER TABLE p ADD v int");
        String early = script();
        run(writer, "CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2); INSERT INTO p VALUES (2, 20)");
        for (String script : List.of(script(), early)) {
            assertFails("55000", "table \"p\"", () -> run(session, script));
            run(session, "ROLLBACK");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            json                 | '{"a":  1}'  | '{"a": 1}'   | '{"a":1}'
            jsonb                | '1.0'        | '1.00'       | '1'
            numeric              | 1.0          | 1.00         | 1
            numeric[]            | '{1.0}'      | '{1.00}'     | '{1}'
            interval             | '1 day'      | '24 hours'   | '1 mon -29 days'
            float8               | '-0'         | 'NaN'        | 0
            float8[]             | '{0.3}'      | '{0.30000000000000004}' | '{0.3000000000000001}'
            bpchar               | 'a'          | 'a '         | 'a  '
            other.citext         | 'ab'         | 'AB'         | 'Ab'
            text                 | repeat(md5('a'), 9000) | repeat(md5('b'), 9000) | repeat(md5('c'), 9000)
            """)
    void tellsEqualValuesApart(String type, String earlier, String migrated, String later) throws SQLException {
        run(writer, "CREATE SCHEMA other; CREATE EXTENSION citext SCHEMA other");
        run(writer, "CREATE TABLE u (id int PRIMARY KEY, v " + type + "); CREATE TABLE expected (LIKE u)");
        run(writer, "INSERT INTO u VALUES (1, " + earlier + "), (2, " + earlier + ")");
        run(writer, "INSERT INTO expected VALUES (1, " + earlier + "), (2, " + later + ")");
        migrate("UPDATE u SET v = " + migrated);
        run(session, "SET extra_float_digits = 0; SET search_path = ''");
        undo("UPDATE u SET v = " + later + " WHERE id = 2");
        run(session, "RESET ALL");
        assertEquals(query("SELECT e::text FROM expected e ORDER BY id"), query("SELECT u::text FROM u ORDER BY id"));
    }

    @ParameterizedTest
    @CsvSource({"numeric, 1.0, 1.00", "other.citext, ab, AB"})
    void restoresFormOfEqualKey(String type, String earlier, String migrated) throws SQLException {
        run(writer, "CREATE SCHEMA other; CREATE EXTENSION citext SCHEMA other");
        run(writer, "CREATE TABLE u (id " + type + " PRIMARY KEY, v int); INSERT INTO u VALUES ('" + earlier + "', 1)");
        migrate("UPDATE u SET id = '" + migrated + "', v = 2");
        run(session, script());
        assertEquals(List.of("(" + earlier + ",1)"), query("SELECT u::text FROM u"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            DELETE FROM child | DELETE FROM parent WHERE id = 1 | 23503
            DELETE FROM parent WHERE id = 1 | INSERT INTO child VALUES (3, 2, 'b') | (1,1,a,2) (2,2,b,4) (3,2,b,6)
            UPDATE parent SET code = upper(code) | DELETE FROM parent WHERE id = 1 | (2,2,b,4)
            UPDATE parent SET code = upper(code) | UPDATE parent SET code = 'x' WHERE id = 1 | (1,1,x,2) (2,2,b,4)
            UPDATE parent SET code = upper(code) | INSERT INTO child VALUES (3, 2, 'B') | 55000
            UPDATE parent SET code = upper(code) | INSERT INTO parent (code) VALUES ('a') | 23505
            UPDATE parent SET id = id + 10 | SELECT | (1,1,a,2) (2,2,b,4)
            UPDATE parent SET id = id + 10 | INSERT INTO child VALUES (3, 12) | 23503
            UPDATE child SET parent = 2, code = 'b' | DELETE FROM parent WHERE id = 1 | 23503
            ALTER TABLE child DROP parent | DELETE FROM parent WHERE code = 'a' | (2,2,b,4)
            """)
    void mergesBesideCascades(String migration, String write, String expected) throws SQLException {
        run(writer, """
                CREATE TABLE parent (id int GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, code text UNIQUE);
                CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent ON DELETE CASCADE ON UPDATE CASCADE,
                    code text REFERENCES parent (code) ON DELETE CASCADE ON UPDATE CASCADE,
                    twice int GENERATED ALWAYS AS (id * 2) STORED);
                INSERT INTO parent (code) VALUES ('a'), ('b'); INSERT INTO child VALUES (1, 1, 'a'), (2, 2, 'b')""");
        migrate(migration);
        run(writer, write);
        String children = "SELECT child::text FROM child ORDER BY id";
        if (expected.startsWith("(")) {
            run(session, script());
            assertEquals(expected, String.join(" ", query(children)));
        } else {
            List<String> rows = query(children);
            assertFails(expected, "", () -> run(session, script()));
            run(session, "ROLLBACK");
            assertEquals(rows, query(children));
        }
    }

    @Test
    void omitsOrphansAfterEdit() throws SQLException {
        run(writer, "CREATE TABLE u (id int REFERENCES t ON DELETE CASCADE); INSERT INTO u VALUES (1), (2)");
        migrate("DELETE FROM u");
        run(writer, "DELETE FROM t WHERE id = 1");
        assertTrue(script().contains("parent"));
        run(session, script().replaceFirst("INSERT INTO[^;]*", "$0 AND EXISTS (SELECT FROM t WHERE id = b.id)"));
        assertEquals(List.of("2"), query("TABLE u"));
    }

    @Test
    void neverCascadesFromPartition() throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE p1 PARTITION OF p DEFAULT;
                CREATE TABLE u (id int REFERENCES p ON DELETE CASCADE) PARTITION BY LIST (id);
                CREATE TABLE u1 PARTITION OF u DEFAULT""");
        migrate("ALTER TABLE t ALTER c SET DEFAULT 1; INSERT INTO p VALUES (1)");
        run(writer, "INSERT INTO u VALUES (1)");
        assertFails("23503", "(1)", () -> run(session, script()));
    }

    @Test
    void neverCascadesThroughNewerKey() throws SQLException {
        migrate("ALTER TABLE t ALTER c SET DEFAULT 1; INSERT INTO t VALUES (1300, 'm')");
        String script = script();
        run(writer, "CREATE TABLE u (id int REFERENCES t ON DELETE CASCADE); INSERT INTO u VALUES (1300)");
        assertFails("55000", "table \"u\"", () -> run(session, script));
    }

    @Test
    void undoesMigrationsInReverseOrderAndOnlyOnce() throws SQLException {
        migrate("UPDATE t SET c = 0");
        String first = script();
        migrate("ALTER TABLE t ADD d int");
        undo("SELECT");
        migrate("UPDATE t SET c = 9, a = 'x'");
        assertFails("55000", "later migration 4", () -> run(session, first));
        run(session, "ROLLBACK");
        undo("SELECT");
        run(session, first);
        assertEquals(List.of("(1,a1,1.5,1)", "(2,a2,2.5,2)", "(3,a3,3.5,3)"), query(FIRST_ROWS));
        assertFails("55000", "already undone", () -> run(session, first));
    }

    @ParameterizedTest
    @CsvSource({"u, false", "u, true", "credential, false"}) // The last name makes the history hide the literals.
    void rejectsSecondUndoAfterFirstHasLostItsRestorePoint(String table, boolean erasesText) throws SQLException {
        run(writer, "CREATE TABLE " + table + " (a int); INSERT INTO " + table + " VALUES (1)");
        migrate("DELETE FROM " + table);
        String script = script();
        run(session, script);
        run(session, "SELECT tarn_purge_restore_points(2, " + erasesText + ")");
        close();
        open();
        assertFails("55000", "migration 2 has already undone", () -> run(session, script));
    }

    @Test
    @Tag("slow")
    void keepsEntryOfUndoWhileItCouldBeRepeated() throws SQLException {
        run(writer, "CREATE TABLE u (a int); INSERT INTO u VALUES (1)");
        migrate("DELETE FROM u");
        String script = script();
        run(session, script);
        run(session, "SELECT tarn_purge_restore_points(2)");
        for (int i = 0; i < 100; i++) { // These entries exceed the size of the history.
            migrate("UPDATE t SET c = 0 WHERE id = 1 AND a <> '" + "\u4e00".repeat(15_000) + "'");
        }
        assertEquals(List.of("0"), query("SELECT count(*) FROM information_schema.tarn_migrations WHERE id = 3"));
        assertFails("55000", "migration 2 has already undone", () -> run(session, script));
    }

    @Test
    void identifiesUndoByItsCallAndNotByItsText() throws SQLException {
        run(writer, "CREATE TABLE u (a int); INSERT INTO u VALUES (1)");
        migrate("DELETE FROM u");
        String script = script();
        run(session, "SELECT tarn_undo_start(1, '{}')");
        migrate("COMMENT ON TABLE t IS '\nSELECT tarn_undo_start(1, '");
        run(session, script.replace("SELECT tarn_undo_start(1,", "select tarn_undo_start(0 + 1,"));
        assertFails("55000", "migration 3 has already undone", () -> run(session, script));
    }

    @Test
    void undoesSeveralMigrationsOfTableWithSecrets() throws SQLException {
        run(
                writer,
                "CREATE TABLE password_reset (id int PRIMARY KEY, v int); INSERT INTO password_reset VALUES (1, 1)");
        migrate("UPDATE password_reset SET v = 2");
        migrate("UPDATE password_reset SET v = 3");
        run(session, query("SELECT tarn_undo(2)").get(0));
        run(session, query("SELECT tarn_undo(1)").get(0));
        assertEquals(List.of("1"), query("SELECT v FROM password_reset"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE u SET total = 0", "ALTER TABLE u DROP total"})
    void acceptsNewRowsThatResembleDeletedOnes(String migration) throws SQLException {
        run(writer, """
                CREATE TABLE u (id int PRIMARY KEY, customer int, state text, total int DEFAULT 0);
                INSERT INTO u SELECT id, id % 100, CASE id % 3 WHEN 0 THEN 'new' ELSE 'paid' END, id FROM t""");
        migrate(migration);
        run(writer, "DELETE FROM u WHERE id % 40 = 0; UPDATE u SET state = 'paid' WHERE id % 11 = 0");
        undo("DELETE FROM u WHERE id = 3; INSERT INTO u VALUES (1303, 3, 'new')");
        assertEquals(List.of("1169"), query("SELECT count(*) FROM u WHERE total = id"));
        assertEquals(List.of("(1303,3,new,0)"), query("SELECT u::text FROM u WHERE total <> id"));
    }

    @Test
    void rejectsUndoThatAnotherOneHasOvertaken() throws SQLException {
        run(writer, "CREATE TABLE u (a int); INSERT INTO u VALUES (1)");
        migrate("DELETE FROM u");
        String script = script();
        int start = script.indexOf(";\n", script.indexOf("SELECT tarn_undo_start")) + 1;
        run(session, script.substring(0, start));
        run(writer, script);
        assertFails("55000", "already undone", () -> run(session, script.substring(start)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            CREATE TABLE u (id int) | ALTER TABLE u ADD v int | 55000
            ALTER TABLE t DROP b | GRANT SELECT ON t TO PUBLIC | 55000
            ALTER TABLE t DROP c; ALTER TABLE t ADD n int POSITION 4 | SELECT | 0A000
            TRUNCATE log; INSERT INTO log VALUES (1), (2) | DELETE FROM log WHERE a = 2 | 55000
            ALTER TYPE e ADD VALUE 'c'; ALTER TYPE e RENAME VALUE 'a' TO 'b' | SELECT | 0A000
            """)
    void savedScriptFindsLaterChanges(String migration, String later, String sqlState) throws SQLException {
        run(writer, "CREATE TYPE e AS ENUM ('a'); CREATE TABLE log (a int); INSERT INTO log VALUES (1), (1), (2)");
        migrate(migration);
        String script = script();
        run(writer, later);
        assertFails(sqlState, "cannot undo migration 1", () -> run(session, script));
    }

    @Test
    void neverShiftsAttributes() throws SQLException {
        run(writer, "CREATE TYPE pair AS (a int, b int); CREATE TABLE u AS SELECT ARRAY[(1, 2)::pair] AS v");
        migrate("ALTER TYPE pair DROP ATTRIBUTE a, ADD ATTRIBUTE c int");
        assertFails("0A000", "added and dropped attributes", () -> run(session, script()));
    }

    @Test
    void restoresDefaultSchema() throws SQLException {
        migrate("DROP SCHEMA public CASCADE");
        assertTrue(script().contains("-- That migration starts with: DROP SCHEMA public CASCADE"));
        run(session, script());
        assertEquals(List.of("1200"), query("SELECT count(*) FROM t"));
    }

    @Test
    void failsIfRestorePointIsPurged() throws SQLException {
        migrate("UPDATE t SET c = 0");
        assertFails("72000", "", () -> undo("UPDATE t SET b = 0 WHERE id = 1; SELECT tarn_purge_restore_points()"));
        assertEquals(List.of("0"), query("SELECT max(c) FROM t"));
    }

    @Test
    void neverMergesOnlyRowsThatPolicyShows() throws SQLException {
        run(session, """
                CREATE ROLE owner; GRANT ALL ON SCHEMA public TO owner; ALTER TABLE t OWNER TO owner;
                ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (id = 1)""");
        migrate("UPDATE t SET c = 0; DELETE FROM t WHERE id = 2");
        String script = script();
        assertFails("42501", "", () -> run(session, "SET ROLE owner; " + script));
    }

    @Test
    void mergesRowsWithoutPrimaryKeyAfterRestart() throws SQLException {
        run(writer, "CREATE TABLE u (a int, b int); INSERT INTO u VALUES (1, 1), (1, 2), (1, 2), (1, 3)");
        migrate("ALTER TABLE u DROP b");
        run(writer, "DELETE FROM u WHERE ctid = (SELECT max(ctid) FROM u)");
        close();
        open();
        run(writer, "INSERT INTO u VALUES (4)");
        undo("UPDATE u SET a = a + 1");
        assertEquals(List.of("(2,1)", "(2,2)", "(2,2)", "(5,)"), query("SELECT u::text FROM u ORDER BY a, b"));
    }

    @Test
    void repairsWithoutScanningEarlierVersions() throws SQLException {
        migrate("UPDATE t SET a = 'x'");
        String reads = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 't'";
        long before = Long.parseLong(query(reads).get(0));
        undo("UPDATE t SET c = 0 WHERE id = 1");
        long rows = Long.parseLong(query(reads).get(0)) - before;
        // The first run reads three versions of 1,200 rows, and so does its verification under assertions.
        assertTrue(rows >= 3 * 1200 && rows < 6 * 1200 + 100, rows + " rows");
    }

    @Test
    void neverCascadesToNewerRows() throws SQLException {
        run(writer, "CREATE TABLE u (id int REFERENCES t ON DELETE CASCADE)");
        migrate("ALTER TABLE t ALTER c SET DEFAULT 1; INSERT INTO t VALUES (1300, 'm')");
        assertFails("23503", "1300", () -> undo("INSERT INTO u VALUES (1300)"));
        assertEquals(List.of("1300"), query("TABLE u"));
    }

    @Test
    void firesTriggersOnlyForOtherWriters() throws SQLException {
        migrate("UPDATE t SET a = 'x'");
        String script = script();
        undo("SELECT");
        run(writer, """
                CREATE FUNCTION count_up() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.c := OLD.c + 100; RETURN NEW; END';
                CREATE TRIGGER count_up BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION count_up()""");
        // It would leave the new trigger disabled.
        assertFails("0A000", "table \"t\"", () -> run(session, withoutStart(script)));
        run(session, "ROLLBACK");
        migrate("UPDATE t SET a = 'x'");
        undo("UPDATE t SET b = 0 WHERE id = 1");
        run(writer, "UPDATE t SET b = 0 WHERE id = 2");
        assertEquals(List.of("(1,a1,0.0,201)", "(2,a2,0.0,102)", "(3,a3,3.5,3)"), query(FIRST_ROWS));
    }

    @Test
    void reportsLaterMigration() throws SQLException {
        migrate("ALTER TABLE t DROP b");
        migrate("ALTER TABLE t ADD d int");
        String script = query("SELECT tarn_undo(1)").get(0);
        assertFails("55000", "table \"t\" have changed since", () -> run(session, script));
        run(session, "ROLLBACK");
        run(session, withoutStart(script));
        assertEquals(List.of("(1,a1,1.5,1,)"), query("SELECT t::text FROM t WHERE id = 1"));
        assertFails("42704", "migration 9", () -> query("SELECT tarn_undo(9)"));
    }

    @Test
    void requiresOwnerWhoMayReadAllRows() throws SQLException {
        run(session, """
                CREATE ROLE owner; CREATE ROLE reader; GRANT ALL ON SCHEMA public TO owner;
                ALTER TABLE t OWNER TO owner; GRANT ALL ON t TO reader; SET ROLE owner""");
        migrate("ALTER TABLE t DROP b");
        run(session, "SET ROLE reader");
        assertFails("42501", "must be owner", this::script);
        run(session, "SET ROLE owner");
        undo("SELECT");
        migrate("DROP TABLE t");
        run(session, "SET ROLE reader");
        assertFails("42501", "permission denied", this::script);
        run(session, "SET ROLE owner");
        undo("SELECT");
        migrate("ALTER TABLE t DROP b");
        run(session, "ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
        assertFails("42501", "row-level security applies", this::script);
        migrate("ALTER TABLE t ADD d int");
        assertFails("42501", "row-level security applies", this::script);
        migrate("DROP TABLE t");
        assertFails("42501", "had row-level security", this::script);
    }

    @Test
    void namesNoDroppedObjectToOtherUsers() throws SQLException {
        run(session, "CREATE ROLE other; CREATE TABLE secret (); CREATE VIEW secret_view AS SELECT");
        run(session, "CREATE SCHEMA secret");
        for (String object : List.of("TABLE secret", "VIEW secret_view", "SCHEMA secret")) {
            migrate("DROP " + object);
        }
        run(session, "SET ROLE other");
        for (int id = 1; id <= 3; id++) {
            for (String call : List.of("tarn_undo(?)", "tarn_undo_verify(?)", "tarn_undo_start(?, '{}')")) {
                String sql = "SELECT " + call.replace("?", Integer.toString(id));
                SQLException error = assertThrows(SQLException.class, () -> query(sql), sql);
                assertEquals("42501", error.getSQLState(), sql);
                assertFalse(String.valueOf(error.getMessage()).contains("secret"), error.getMessage());
            }
        }
    }

    @Test
    void quotesNames() throws SQLException {
        String name = "\"x'$$\nDROP TABLE t; --\"\"\"";
        migrate("ALTER TABLE t ADD " + name + " int");
        run(session, script());
        assertFalse(query("SHOW CREATE TABLE t").toString().contains("DROP"));
        run(writer, "ALTER TABLE t RENAME a TO " + name + "; ALTER TABLE t RENAME TO " + name);
        run(writer, "COMMENT ON COLUMN " + name + ".b IS '$$ \\ :x ''\n;'");
        migrate("ALTER TABLE " + name + " DROP b, ALTER " + name + " TYPE text; DELETE FROM " + name + " WHERE id = 1");
        run(session, script());
        assertEquals(List.of("1200"), query("SELECT count(b) FROM " + name));
    }

    @Test
    void columnAtOldPositionInheritsNothing() throws SQLException {
        run(session, """
                SET DATABASE retention '1 hour';
                CREATE TABLE u (id int PRIMARY KEY, s text, k int);
                INSERT INTO u SELECT i, 'old' || repeat('x', 40000 / i), i FROM generate_series(1, 1200) i;
                COMMENT ON COLUMN u.s IS 'old';
                CREATE VIEW joined AS SELECT j.k FROM (u JOIN t USING (id)) j;
                ANALYZE u""");
        run(session, "CREATE TABLE moment AS SELECT clock_timestamp() AS earlier, false AS is_past");
        run(session, "SET online_ddl = prefer");
        assertFails("23502", "null", () -> run(session, "ALTER TABLE u DROP s, ADD n text NOT NULL POSITION 2"));
        assertFails(
                "0A000",
                "has added",
                () -> run(
                        session,
                        "BEGIN; ALTER TABLE u ADD x int; ALTER TABLE u DROP x; ALTER TABLE u ADD y int POSITION 4"));
        run(session, "ROLLBACK; ALTER TABLE u DROP s, ADD n text POSITION 2");
        assertEquals(List.of("0"), query("SELECT count(n) FROM u"));
        assertEquals(List.of("0"), query("SELECT count(col_description('u'::regclass, 2))"));
        assertEquals(List.of("0"), query("SELECT count(*) FROM pg_stats p WHERE p::text LIKE '%old%'"));
        assertEquals(List.of("1200"), query("SELECT count(k) FROM joined"));
        run(session, """
                CREATE VIEW w AS SELECT n FROM u
                    FOR SYSTEM_TIME AS OF (SELECT CASE WHEN is_past THEN earlier ELSE now() END FROM moment)""");
        assertEquals(List.of("0"), query("SELECT count(n) FROM w"));
        run(session, "UPDATE moment SET is_past = true");
        assertFails("42703", "\"n\"", () -> query("SELECT count(n) FROM w"));
    }

    @Test
    void addsColumnAtPositionOfDroppedOne() throws SQLException {
        run(session, """
                CREATE TABLE u (x int, y int, id int PRIMARY KEY, c int UNIQUE REFERENCES t CHECK (c > 0));
                INSERT INTO u VALUES (1, 2, 3, 4);
                ALTER TABLE u DROP x, DROP y;
                ALTER TABLE u ADD y text POSITION 2, ADD x int DEFAULT 5 POSITION 1""");
        close();
        open();
        assertEquals(List.of("(5,,3,4)"), query("SELECT u::text FROM u WHERE c = 4"));
        assertFails("23505", "(c)=(4)", () -> run(session, "INSERT INTO u VALUES (1, 'y', 9, 4)"));
        assertFails("23503", "(c)=(9999)", () -> run(session, "INSERT INTO u VALUES (1, 'y', 9, 9999)"));
        assertFails("22023", "position 2", () -> run(session, "ALTER TABLE u ADD z int POSITION 2"));
        run(session, "CREATE TABLE v (value u); ALTER TABLE u DROP y");
        assertFails("0A000", "row type", () -> run(session, "ALTER TABLE u ADD z int POSITION 2"));
    }
}
