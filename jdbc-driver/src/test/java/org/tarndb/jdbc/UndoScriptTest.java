package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scripts of {@code tarn_undo}, with a writer before the script and just before its commit. */
class UndoScriptTest extends UndoFixture {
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

    /** The restore point of a large update names its columns, and any other write must withdraw that list. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT",
                "UPDATE t SET a = 'x' WHERE id = 2999",
                "DELETE FROM t WHERE id = 2999",
                "INSERT INTO t VALUES (9999, 'x')",
                "ALTER TABLE t ALTER b TYPE int",
                "ALTER TABLE t DROP a; UPDATE t SET b = 0 WHERE id = 2999",
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.b = 0; RETURN NEW; END';"
                        + " CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f(); UPDATE t SET c = 1",
                "LOCK t; UPDATE t SET a = 'x' WHERE id = 2999",
                "SELECT count(*) FROM t; DELETE FROM t WHERE id = 2999",
                "TRUNCATE t"
            })
    void restoresWhatFollowsLargeUpdate(String further) throws SQLException {
        run(writer, "INSERT INTO t SELECT i, 'a', 0.5, i FROM generate_series(1201, 3000) i");
        List<String> rows = query("SELECT t::text FROM t ORDER BY id");
        migrate("UPDATE t SET c = 0; " + further);
        run(session, script());
        assertEquals(rows, query("SELECT t::text FROM t ORDER BY id"));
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

    @ParameterizedTest
    @ValueSource(strings = {"SET EXPRESSION AS (1 + a)", "TYPE bigint", "DROP EXPRESSION"})
    void rejectsMergeWithoutGeneratedKey(String change) throws SQLException {
        run(writer, "CREATE TABLE u (a int, v int, id int GENERATED ALWAYS AS (a + 1) STORED PRIMARY KEY)");
        run(writer, "INSERT INTO u VALUES (1, 1)");
        migrate("ALTER TABLE u ALTER id " + change + "; UPDATE u SET v = 0");
        assertFails("0A000", "generated primary key", () -> run(session, script()));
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
