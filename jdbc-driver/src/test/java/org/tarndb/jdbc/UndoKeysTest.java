package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the scripts of {@code tarn_undo} treat changed, reused and referenced keys. */
class UndoKeysTest extends UndoFixture {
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

    @ParameterizedTest
    @CsvSource({
        "false, DELETE FROM u, 9001, !(9001)",
        "true, DELETE FROM u, 9001, !(9001)",
        "false, TRUNCATE u, 9001, !(9001)",
        "false, DELETE FROM u WHERE price IS NULL, 9002, '(1,a,10.49) (2,b,20.25) (3,c,0.00) (9002,w,)'"
    })
    void findsReassignedKeyThatWriterInsertsDuringMigration(
            boolean isPartitioned, String removal, int key, String expected) throws SQLException {
        createSmallTable(isPartitioned);
        run(writer, "INSERT INTO u SELECT generate_series(4, 3000)");
        run(session, "BEGIN; SET LOCAL online_ddl = prefer; SET LOCAL online_dml = on; " + removal);
        run(session, "INSERT INTO u SELECT generate_series(6000, 9001)");
        run(writer, "DELETE FROM u WHERE id > 3; INSERT INTO u VALUES (" + key + ", 'w')");
        run(session, "COMMIT");
        assertUndo("UPDATE u SET price = 0 WHERE id = " + (expected.startsWith("!") ? key : 3), expected);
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

    /** Each migration also has to be undone without the newer reference, and with one that is null. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CREATE TABLE q (id int PRIMARY KEY); INSERT INTO q SELECT 3 - id FROM p; DROP TABLE p CASCADE; \
                ALTER TABLE q RENAME TO p | true
            CREATE TABLE q (id int PRIMARY KEY); INSERT INTO q SELECT id FROM p; ALTER TABLE u DROP CONSTRAINT k, \
                ADD FOREIGN KEY (p) REFERENCES q | true
            ALTER TABLE p DROP id CASCADE; ALTER TABLE p RENAME code TO id | true
            ALTER TABLE u DROP CONSTRAINT k; UPDATE u SET p = 3 - p; ALTER TABLE u ADD FOREIGN KEY (p) REFERENCES p (code) | true
            ALTER TABLE u DROP CONSTRAINT k, ADD FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE | false
            ALTER TABLE u DROP CONSTRAINT k, DROP CONSTRAINT u_pkey, ADD FOREIGN KEY (p) REFERENCES p (code) | true
            ALTER TABLE u DROP CONSTRAINT k, ALTER id TYPE text, ADD FOREIGN KEY (p) REFERENCES p (code) | true
            ALTER TABLE p ADD UNIQUE (code, id); ALTER TABLE u ADD c int, DROP CONSTRAINT k, \
                ADD FOREIGN KEY (c, p) REFERENCES p (code, id) | false
            ALTER TABLE u DROP CONSTRAINT k; UPDATE u SET p = 3 - p | true
            ALTER TABLE u DROP CONSTRAINT k; UPDATE u SET p = 3 - p; ALTER TABLE u ADD FOREIGN KEY (p) REFERENCES p | false
            ALTER TABLE u DROP CONSTRAINT k; ALTER TABLE p RENAME TO q | false
            DROP TABLE p CASCADE | false
            """)
    void rejectsNewerReferenceToAnotherTarget(String migration, boolean isRetargeted) throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE);
                INSERT INTO p VALUES (1, 2), (2, 1);
                CREATE TABLE u (id int PRIMARY KEY, p int CONSTRAINT k REFERENCES p);
                INSERT INTO u VALUES (1, 1)""");
        assertUndo(
                "M " + migration + " / INSERT INTO u VALUES (8, NULL), (9, 1)",
                isRetargeted ? "!newer references" : "(1,1) (8,) (9,1)");
        if (isRetargeted) {
            assertUndo("DELETE FROM u WHERE id = '9'", "(1,1) (8,)");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CREATE TABLE p3 PARTITION OF p DEFAULT; INSERT INTO p VALUES (1) / INSERT INTO u VALUES (9, 1) | !include (9).
            CREATE TABLE p3 PARTITION OF p DEFAULT / INSERT INTO u VALUES (9, 2) | (1,2) (9,2)
            DELETE FROM u; ALTER TABLE p DETACH PARTITION p2 | (1,2)
            """)
    void rejectsNewerReferenceToReplacedPartition(String history, String expected) throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id);
                CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1);
                CREATE TABLE p2 PARTITION OF p FOR VALUES IN (2);
                CREATE TABLE u (id int PRIMARY KEY, p int REFERENCES p);
                INSERT INTO p VALUES (1), (2);
                INSERT INTO u VALUES (1, 2)""");
        assertUndo("M ALTER TABLE p DETACH PARTITION p1; DROP TABLE p1; " + history, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            M UPDATE p SET code = 9 WHERE id = 2; UPDATE p SET code = 2 WHERE id = 3; UPDATE p SET code = 3 WHERE id = 2 \
                / INSERT INTO u VALUES (9, 2) | !include (9).
            M UPDATE p SET id = id + 100 / INSERT INTO u VALUES (9, 2) | !include (9).
            M UPDATE p SET id = id + 100 | (1,1)
            M SET CONSTRAINTS ALL DEFERRED; UPDATE p SET code = -code; UPDATE p SET code = 4 + code | (1,1)
            M SET CONSTRAINTS ALL DEFERRED; UPDATE p SET code = -code; UPDATE p SET code = 4 + code \
                / DELETE FROM u; INSERT INTO u VALUES (1, 1) / RESTART | !include (1).
            INSERT INTO u SELECT generate_series(2, 1200), 1 / M UPDATE p SET id = id + 100 \
                / WITH d AS (DELETE FROM u WHERE id > 1 RETURNING id) INSERT INTO u TABLE d | !too many keys
            M UPDATE p SET id = id - 1 / M ALTER TABLE u RENAME code TO x; ALTER TABLE u ADD code int; UPDATE u SET code = 0 \
                | !later migration
            """)
    void tellsParentsOfUniqueKeyApartOnlyByPrimaryKey(String history, String expected) throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE);
                INSERT INTO p VALUES (1, 1), (2, 2), (3, 3);
                CREATE TABLE u (id int PRIMARY KEY, code int REFERENCES p (code) DEFERRABLE);
                INSERT INTO u VALUES (1, 1)""");
        assertUndo(history, expected);
    }

    @Test
    void runsNoActionForGeneratedKey() throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY, v int, code int GENERATED ALWAYS AS (-v) STORED UNIQUE);
                CREATE TABLE u (id int PRIMARY KEY, code int REFERENCES p (code) ON UPDATE SET NULL);
                INSERT INTO p VALUES (1, 1)""");
        assertUndo("M UPDATE p SET v = 2 / INSERT INTO u VALUES (9, -2)", "!include (9).");
    }

    @Test
    void findsReplacedParentOfRowsThatOnlyRepairHasDeleted() throws SQLException {
        run(writer, "CREATE TABLE u (id int PRIMARY KEY, t int REFERENCES t, old boolean)");
        run(writer, "INSERT INTO u SELECT generate_series(1, 3000), 2");
        run(session, "BEGIN; SET LOCAL online_ddl = prefer; SET LOCAL online_dml = on; DELETE FROM u WHERE old");
        run(writer, "UPDATE u SET old = true");
        run(session, "COMMIT");
        assertUndo("DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 'n')", "!(t)=(2).");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            M DROP TABLE u; ALTER TABLE s RENAME TO u | (1,10)
            M DROP TABLE u; ALTER TABLE s RENAME TO u / UPDATE u SET v = 0 | !include (2).
            M ALTER TABLE u RENAME TO x; ALTER TABLE s RENAME TO u / RESTART / INSERT INTO u VALUES (3) | !include (3).
            M ALTER TABLE u ATTACH PARTITION s DEFAULT | (1,10)
            M ALTER TABLE u ATTACH PARTITION s DEFAULT / DELETE FROM u WHERE id = 2 | !include (2).
            M ALTER TABLE u ATTACH PARTITION s DEFAULT / UPDATE u SET v = 0 WHERE id = 1 | (1,0)
            M ALTER TABLE u RENAME TO x; CREATE TABLE u (LIKE x INCLUDING ALL) PARTITION BY LIST (id); \
                ALTER TABLE u ATTACH PARTITION x DEFAULT / UPDATE u SET v = 0 | (1,0)
            M DROP TABLE u; CREATE VIEW u AS TABLE s | (1,10)
            M DROP TABLE u; CREATE VIEW u AS TABLE s / UPDATE u SET v = 0 | !include (2).
            M ALTER TABLE u RENAME TO x; CREATE VIEW u AS TABLE x / UPDATE u SET v = 0 | (1,0)
            ALTER TABLE u RENAME TO x; CREATE VIEW u AS TABLE x / M DROP VIEW u; ALTER TABLE s RENAME TO u \
                / UPDATE u SET v = 0 | !include (2).
            ALTER TABLE u RENAME TO x; CREATE VIEW u AS TABLE x / M DROP VIEW u; ALTER TABLE x RENAME TO u \
                / UPDATE u SET v = 0 | (1,0)
            CREATE VIEW v AS TABLE u / M CREATE OR REPLACE VIEW v AS TABLE s / UPDATE v SET v = 0 | !include (2).
            CREATE VIEW v AS TABLE u / M CREATE OR REPLACE VIEW v AS SELECT u.*, s.v w FROM u, s / UPDATE s SET v = 0 | (1,10)
            CREATE VIEW v AS TABLE u / M CREATE OR REPLACE VIEW v AS SELECT *, v w FROM u / UPDATE v SET w = 0 | (1,0)
            CREATE VIEW m AS SELECT DISTINCT * FROM u; CREATE VIEW v AS TABLE m; \
                CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN DELETE FROM s; RETURN OLD; END$$; \
                CREATE TRIGGER f INSTEAD OF DELETE ON v FOR EACH ROW EXECUTE FUNCTION f() \
                / M CREATE OR REPLACE VIEW m AS SELECT DISTINCT * FROM s / DELETE FROM v | !include (2).
            CREATE SCHEMA x; CREATE TABLE x.u (LIKE s INCLUDING ALL, n serial); CREATE SEQUENCE u_n_seq \
                / M ALTER SCHEMA x RENAME TO y; ALTER SCHEMA public RENAME TO x; ALTER SCHEMA y RENAME TO public | (1,10)
            M INSERT INTO s TABLE u; DELETE FROM u / UPDATE s SET v = 0 WHERE id = 2 | (1,10)
            M INSERT INTO s TABLE u; DELETE FROM u / UPDATE s SET v = 0 | !include (1).
            M INSERT INTO s TABLE u; DROP TABLE u / DELETE FROM s | !include (1).
            """)
    void rejectsWriteToRowsThatHaveChangedTheirTable(String history, String expected) throws SQLException {
        run(writer, """
                CREATE TABLE u (id int PRIMARY KEY, v int) PARTITION BY LIST (id);
                CREATE TABLE u1 PARTITION OF u FOR VALUES IN (1);
                CREATE TABLE s (id int PRIMARY KEY, v int);
                INSERT INTO u VALUES (1, 10);
                INSERT INTO s VALUES (2, 20)""");
        assertUndo(history, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            M ALTER TABLE u DROP v; ALTER TABLE u RENAME w TO v / UPDATE u SET n = 5; INSERT INTO u VALUES (2) | (1,10,11,5) (2,,,)
            M ALTER TABLE u DROP v; ALTER TABLE u RENAME w TO v / UPDATE u SET v = 0 | !has taken the place
            M ALTER TABLE u DROP v; ALTER TABLE u ADD v int DEFAULT 5 / INSERT INTO u (id, v) VALUES (2, 5) | !include (2).
            ALTER TABLE u ALTER v SET DEFAULT 5 / M ALTER TABLE u DROP v; ALTER TABLE u RENAME w TO v \
                / INSERT INTO u (id, v) VALUES (2, NULL) | !include (2).
            ALTER TABLE u ALTER v SET DEFAULT 5 / M ALTER TABLE u DROP v; ALTER TABLE u ADD v bigint DEFAULT 5 \
                / INSERT INTO u (id) VALUES (2) | (1,10,11,) (2,5,,)
            M ALTER TABLE u RENAME v TO x; ALTER TABLE u RENAME w TO v / UPDATE u SET x = 0 | (1,0,11,)
            M ALTER TABLE u RENAME v TO x; ALTER TABLE u RENAME w TO v / INSERT INTO u (id, v) VALUES (2, 0) | !include (2).
            """)
    void rejectsWriteToColumnThatHasAnothersName(String history, String expected) throws SQLException {
        run(writer, "CREATE TABLE u (id int PRIMARY KEY, v int, w bigint, n int); INSERT INTO u VALUES (1, 10, 11)");
        assertUndo(history, expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE SEQUENCE n START 2; ALTER TABLE u ALTER id SET DEFAULT nextval('n')",
                "DROP SEQUENCE s; CREATE SEQUENCE s START 2",
                "ALTER SEQUENCE s RENAME TO x; CREATE SEQUENCE s START 2"
            })
    void continuesAfterValuesOfReplacingSequence(String migration) throws SQLException {
        String insert = "INSERT INTO u (v) VALUES (nextval('s'))";
        run(writer, "CREATE TABLE u (id serial PRIMARY KEY, v int); CREATE SEQUENCE s; " + insert);
        assertUndo("M " + migration + " / " + insert + " / " + insert, "(1,1) (2,2) (3,3)");
        run(writer, insert);
        assertEquals(List.of("(4,4)"), query("SELECT u::text FROM u WHERE id > 3"));
        assertEquals(List.of("s", "u_id_seq"), query("SELECT sequencename FROM pg_sequences ORDER BY 1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            int | nextval('s') | ALTER SEQUENCE s RENAME TO x; ALTER SEQUENCE other RENAME TO s
            int | nextval('s') | DROP SEQUENCE s CASCADE; CREATE SEQUENCE s START 2 OWNED BY u.id
            int | DEFAULT | ALTER TABLE u ALTER id SET DEFAULT nextval('other')
            int | DEFAULT | CREATE SCHEMA x; CREATE SEQUENCE x.n START 2; ALTER TABLE u ALTER id SET DEFAULT nextval('x.n')
            text | DEFAULT | ALTER TABLE u ALTER id SET DEFAULT nextval('other')
            text | DEFAULT | CREATE SEQUENCE n START 2 OWNED BY u.id; ALTER TABLE u ALTER id SET DEFAULT nextval('n')
            numeric | DEFAULT | ALTER TABLE u ALTER id SET DEFAULT nextval('other'); DROP SEQUENCE s
            int | DEFAULT | DROP SEQUENCE s CASCADE; ALTER TABLE u ALTER id ADD GENERATED BY DEFAULT AS IDENTITY (START 2)
            """)
    void continuesSequenceWithoutOwner(String type, String value, String migration) throws SQLException {
        run(writer, "CREATE SEQUENCE s; CREATE SEQUENCE other START 2");
        run(writer, "CREATE TABLE u (id " + type + " PRIMARY KEY DEFAULT nextval('s')); INSERT INTO u DEFAULT VALUES");
        assertUndo("M " + migration + " / INSERT INTO u VALUES (" + value + "), (" + value + ")", "(1) (2) (3)");
        assertEquals(List.of("4"), query("SELECT nextval('s')"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            2024000 + nextval('s') | 1    | 3
            nextval('s')           | 1000 | 2
            """)
    void movesSequenceOnlyPastValuesThatItCouldIssue(String value, int start, String next) throws SQLException {
        run(writer, "CREATE SEQUENCE s MAXVALUE 99; CREATE TABLE u (id int DEFAULT " + value + ")");
        run(writer, "INSERT INTO u DEFAULT VALUES");
        migrate("CREATE SEQUENCE n START " + start + "; ALTER TABLE u ALTER id SET DEFAULT nextval('n')");
        run(writer, "INSERT INTO u VALUES (DEFAULT), (DEFAULT)");
        run(session, script());
        assertEquals(List.of(next), query("SELECT nextval('s')"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            CREATE SEQUENCE n START 2; ALTER DOMAIN d SET DEFAULT nextval('n')            | (1) (2)    | 3
            CREATE SEQUENCE n START 2; ALTER TABLE u ALTER id SET DEFAULT nextval('n')    | (1) (2)    | 3
            ALTER SEQUENCE s MAXVALUE 9999 RESTART 5000                                   | (1) (5000) | 2
            ALTER SEQUENCE s INCREMENT -1 MINVALUE -99 RESTART -1                         | (-1) (1)   | 2
            """)
    void continuesSequenceOfDomainWithinItsBounds(String migration, String rows, String next) throws SQLException {
        run(writer, "CREATE SEQUENCE s MAXVALUE 99; CREATE DOMAIN d AS int DEFAULT nextval('s')");
        run(writer, "CREATE TABLE u (id d); INSERT INTO u DEFAULT VALUES");
        assertUndo("M " + migration + " / INSERT INTO u DEFAULT VALUES", rows);
        assertEquals(List.of(next), query("SELECT nextval('s')"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT setval('public.s', n.last", "DROP SEQUENCE", "COMMIT"})
    void neverRepeatsValueThatIsDrawnDuringUndo(String next) throws SQLException {
        run(writer, "CREATE SEQUENCE s; SET lock_timeout = 10");
        migrate("DROP SEQUENCE s; CREATE SEQUENCE s");
        String script = script();
        String draw = "INSERT INTO t VALUES (-nextval('s'), 'n')";
        run(writer, draw);
        run(session, script.substring(0, script.lastIndexOf(next)));
        try {
            run(writer, draw);
        } catch (SQLException e) {
            assertEquals("55P03", e.getSQLState());
        }
        run(session, script.substring(script.lastIndexOf(next)));
        run(writer, draw);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ALTER id TYPE bigint", "ALTER n TYPE bigint", "ALTER n SET DEFAULT 0", "ALTER s SET DEFAULT ''"
            })
    void staysOnlineIfNoOtherSequenceHasFilledColumn(String change) throws SQLException {
        run(writer, """
                CREATE TABLE u (id serial PRIMARY KEY, n serial, s text);
                CREATE SEQUENCE q OWNED BY u.s;
                ALTER TABLE u ALTER s SET DEFAULT 'no. ' || nextval('q');
                INSERT INTO u DEFAULT VALUES""");
        migrate("ALTER TABLE u " + change);
        undo("INSERT INTO u VALUES (7, 7, 'x')");
        assertEquals(List.of("1", "7"), query("SELECT n FROM u ORDER BY id"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE u1",
                "DROP TABLE u2",
                "DROP TABLE u3",
                "DROP TABLE u",
                "ALTER TABLE u DETACH PARTITION u1",
                "ALTER TABLE u RENAME TO x; CREATE TABLE u (LIKE x INCLUDING ALL) PARTITION BY LIST (id);"
                        + " ALTER TABLE x DETACH PARTITION u1; ALTER TABLE u ATTACH PARTITION u1 FOR VALUES IN (1)",
                "ALTER TABLE u RENAME TO x; CREATE TABLE u (LIKE x INCLUDING ALL) PARTITION BY LIST (id);"
                        + " ALTER TABLE x DETACH PARTITION u1; ALTER TABLE u ATTACH PARTITION u1 FOR VALUES IN (1);"
                        + " DROP TABLE x"
            })
    void restoresPartitionWithInheritedParts(String migration) throws SQLException {
        run(writer, """
                CREATE TABLE u (id int PRIMARY KEY, t int REFERENCES t CHECK (t > 0)) PARTITION BY LIST (id);
                CREATE INDEX ON u (t);
                CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
                CREATE TRIGGER g BEFORE UPDATE ON u FOR EACH ROW EXECUTE FUNCTION f();
                CREATE TABLE u1 PARTITION OF u FOR VALUES IN (1);
                CREATE TABLE u2 PARTITION OF u DEFAULT PARTITION BY LIST (id);
                CREATE TABLE u3 PARTITION OF u2 DEFAULT;
                INSERT INTO u VALUES (1, 1), (2, 2)""");
        assertUndo("M " + migration, "(1,1) (2,2)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE u DETACH PARTITION u1",
                "ALTER TABLE u ATTACH PARTITION s DEFAULT",
                "ALTER TABLE u DETACH PARTITION u1; ALTER TABLE u1 ALTER id ADD GENERATED ALWAYS AS IDENTITY",
                "ALTER TABLE u DETACH PARTITION u1; ALTER TABLE u ATTACH PARTITION u1 DEFAULT",
                "ALTER TABLE own ALTER id DROP IDENTITY; ALTER TABLE u ATTACH PARTITION own DEFAULT"
            })
    void leavesIdentityOfPartitionToItsParent(String migration) throws SQLException {
        run(writer, """
                CREATE TABLE u (id int GENERATED ALWAYS AS IDENTITY, v int) PARTITION BY LIST (v);
                CREATE TABLE u1 PARTITION OF u FOR VALUES IN (1);
                CREATE TABLE s (LIKE u); CREATE TABLE own (LIKE u INCLUDING IDENTITY);
                INSERT INTO u (v) VALUES (1)""");
        assertUndo("M " + migration, "(1,1)");
    }

    @Test
    void restoresReplacedKeyColumnAfterRestart() throws SQLException {
        run(writer, """
                CREATE TABLE p (id int PRIMARY KEY);
                CREATE TABLE u (id int PRIMARY KEY, p int REFERENCES p);
                INSERT INTO p VALUES (1), (2);
                INSERT INTO u VALUES (1, 1)""");
        assertUndo(
                "M ALTER TABLE p ADD n int; UPDATE p SET n = 3 - id; ALTER TABLE p DROP id CASCADE;"
                        + " ALTER TABLE p RENAME n TO id; ALTER TABLE p ADD PRIMARY KEY (id); UPDATE u SET p = 3 - p;"
                        + " ALTER TABLE u ADD FOREIGN KEY (p) REFERENCES p / RESTART",
                "(1,1)");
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
    void ignoresReusedKeysOfUnchangedRowsIfParentsKeepTheirs() throws SQLException {
        run(writer, "ALTER TABLE t ADD FOREIGN KEY (c) REFERENCES t");
        migrate("UPDATE t SET a = 'x' WHERE id = 1");
        undo("DELETE FROM t WHERE id > 1; INSERT INTO t SELECT generate_series(2, 1200), 'n'");
        assertEquals(List.of("a1"), query("SELECT a FROM t WHERE id = 1"));
    }

    @Test
    void acceptsForeignKeyThatItBuildsItself() throws SQLException {
        run(writer, "CREATE TABLE u (id int CONSTRAINT k REFERENCES t); INSERT INTO u VALUES (1)");
        assertUndo(
                "M ALTER TABLE u DROP CONSTRAINT k, ADD CONSTRAINT k FOREIGN KEY (id) REFERENCES t ON DELETE CASCADE;"
                        + " ALTER TABLE t ALTER a TYPE varchar(9)",
                "(1)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"prefer", "off"})
    void altersTablesAfterWritingDeferredKeys(String mode) throws SQLException {
        run(writer, """
                CREATE TABLE u (id int PRIMARY KEY INITIALLY DEFERRED, t int REFERENCES t INITIALLY DEFERRED, v int NOT NULL);
                INSERT INTO u VALUES (1, 1, 1), (2, 2, 2), (3, 3, 3)""");
        migrate("ALTER TABLE u DROP v; DELETE FROM u WHERE id = 3; UPDATE u SET id = id + 1, t = 9");
        run(session, script().replace("= prefer", "= " + mode));
        assertEquals(List.of("(1,1,1)", "(2,2,2)", "(3,3,3)"), query("SELECT u::text FROM u ORDER BY id"));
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
}
