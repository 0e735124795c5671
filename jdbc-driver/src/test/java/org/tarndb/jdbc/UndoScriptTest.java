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
        run(writer, "SET lock_timeout = '1s'");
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
            TRUNCATE t; INSERT INTO t VALUES (1301, 'm'), (1302, 'm') | SELECT | UPDATE t SET c = 0 WHERE id = 1302 \
                | (1,a1,1.5,1) (2,a2,2.5,2) (3,a3,3.5,3) (1302,m,7.0,0)
            ALTER TABLE t ADD d text; UPDATE t SET d = a | UPDATE t SET c = 0 WHERE id = 1 \
                | INSERT INTO t VALUES (1300, 'n') | (1,a1,1.5,0) (2,a2,2.5,2) (3,a3,3.5,3) (1300,n,7.0,)
            ALTER TABLE t ADD d int; ALTER TABLE t ALTER d SET DEFAULT 5 | INSERT INTO t VALUES (1300, 'n') | SELECT \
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
            CREATE TABLE u AS TABLE t | UPDATE u SET c = 0 WHERE id = 2 | 55000 | (2,a2,2.5,0)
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
        assertFails("0A000", "table \"t\"", () -> run(session, script)); // It would leave the new trigger disabled.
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
        assertFails("55000", "a later migration has changed table \"t\"", () -> run(session, script));
        run(session, "ROLLBACK");
        run(session, script.replaceFirst("(?s)DO \\$\\$.*?\\$\\$;", ""));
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
        assertFails("42501", "permission denied", this::script);
    }

    @Test
    void quotesNames() throws SQLException {
        String name = "\"x'$$\nDROP TABLE t; --\"\"\"";
        migrate("ALTER TABLE t ADD " + name + " int");
        run(session, script());
        assertFalse(query("SHOW CREATE TABLE t").toString().contains("DROP"));
        assertEquals(List.of("1200"), query("SELECT count(*) FROM t"));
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
