package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The choice of the data statements that start a migration. A writer need not wait for a stage. */
class StageChoiceTest {
    @ParameterizedTest
    @ValueSource(strings = {"UPDATE t SET n = n + 1 WHERE k = %d", "EXECUTE p (%d)"})
    void largeUpdateBecomesAStageAfterSmallOnesOfItsShape(String update) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection backfill = db.connect();
            backfill.run("CREATE TABLE t (id int PRIMARY KEY, k int, n int)");
            backfill.run("CREATE INDEX ON t (k)");
            backfill.run("INSERT INTO t SELECT i, greatest(i - 2000, 0), 0 FROM generate_series(1, 4000) i");
            backfill.run("PREPARE p (int) AS UPDATE t SET n = n + 1 WHERE k = $1");
            backfill.run("SET online_ddl = require");
            for (int k = 1; k <= 4; k++) {
                backfill.run(update.formatted(k));
            }
            backfill.run("BEGIN");
            backfill.run(update.formatted(0));
            db.connect().run("UPDATE t SET n = 100 WHERE id = 1");
            backfill.run("COMMIT");
            assertEquals("[[101]]", backfill.run("SELECT n FROM t WHERE id = 1"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            UPDATE t SET n = n + 1 WHERE id > 0                                      | t | [[101]]
            UPDATE t SET n = n + 1 WHERE id BETWEEN 1 AND 1001                       | t | [[101]]
            UPDATE t SET n = n + 1 WHERE id BETWEEN (SELECT 1) AND (SELECT max(1500)) | t | [[101]]
            UPDATE p SET n = n + 1 WHERE id BETWEEN (SELECT 1) AND (SELECT max(1500)) | p | [[101]]
            UPDATE t SET n = n + 1 WHERE tags @> '{1}'                               | t | [[101]]
            DELETE FROM t WHERE id < 1500                                            | t | []
            """)
    void largeStatementBecomesAStageWhateverItsEstimate(String sql, String table, String expected) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection backfill = beginWithLargeTables(db);
            backfill.run(sql);
            db.connect().run("UPDATE " + table + " SET n = 100 WHERE id = 1");
            backfill.run("COMMIT");
            assertEquals(expected, backfill.run("SELECT n FROM " + table + " WHERE id = 1"));
        }
    }

    @Test
    void shortRangeKeepsItsRowLocks() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection first = beginWithLargeTables(db);
            first.run("UPDATE t SET n = n + 1 WHERE id BETWEEN 1 AND 1000");
            db.connect().startBlocked("UPDATE t SET n = 100 WHERE id = 1");
            first.run("COMMIT");
            db.scheduler.runUntilIdle();
            assertEquals("[[100]]", first.run("SELECT n FROM t WHERE id = 1"));
        }
    }

    @Test
    void rangeUpdateAcceptsAStaleEarlierRead() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection first = beginWithLargeTables(db);
            first.run("SELECT n FROM t WHERE id = 1");
            db.connect().run("UPDATE t SET n = 100 WHERE id = 2");
            first.run("UPDATE t SET n = n + 1 WHERE id > 0");
            first.run("COMMIT");
            assertEquals("[[4100]]", first.run("SELECT sum(n) FROM t"));
        }
    }

    @Test
    void rangeUpdateKeepsTheLockOfAnEarlierVersionCheck() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection first = beginWithLargeTables(db);
            first.run("UPDATE t SET n = 1 WHERE id = 1 AND n = 0");
            first.run("UPDATE t SET n = n + 1 WHERE id > 1");
            db.connect().startBlocked("UPDATE t SET n = 2 WHERE id = 1 AND n = 0");
            first.run("COMMIT");
            db.scheduler.runUntilIdle();
            assertEquals("[[1]]", first.run("SELECT n FROM t WHERE id = 1"));
        }
    }

    @ParameterizedTest
    @CsvSource({"UPDATE t SET n = 7, [[4007]]", "DELETE FROM t, [[3999]]"})
    void writeThroughACursorIsNotAStage(String write, String expected) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection first = beginWithLargeTables(db);
            first.run("SET online_ddl = prefer");
            first.run("DECLARE c CURSOR FOR SELECT * FROM t FOR UPDATE");
            first.run("FETCH c");
            first.run(write + " WHERE CURRENT OF c");
            first.run("UPDATE t SET n = n + 1");
            first.run("COMMIT");
            assertEquals(expected, first.run("SELECT sum(n) FROM t"));
        }
    }

    /** RETURNING prevents a stage, so the error shows which statements need one. */
    @Test
    void autoCommittedBatchRunsAsUsual() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            client.execute("CREATE TABLE t (id int PRIMARY KEY, n int)");
            client.execute("INSERT INTO t SELECT i, 0 FROM generate_series(1, 10001) i");
            client.execute("SET online_ddl = require");
            client.text("UPDATE t SET n = n + 1 WHERE id > 1 RETURNING n");
            assertEquals("error 0A000", client.outcome("UPDATE t SET n = n + 1 WHERE id > 0 RETURNING n"));
            assertEquals("10001", client.outcome("UPDATE t SET n = n + 1 WHERE id > 0"));
            assertEquals("[[20001]]", client.text("SELECT sum(n) FROM t"));
        }
    }

    private static ScheduledDatabase.Connection beginWithLargeTables(ScheduledDatabase db) {
        ScheduledDatabase.Connection connection = db.connect();
        connection.run("CREATE TABLE t (id int PRIMARY KEY, n int, tags int[])");
        connection.run("CREATE INDEX ON t USING gin (tags)");
        connection.run("CREATE TABLE p (id int PRIMARY KEY, n int) PARTITION BY RANGE (id)");
        connection.run("CREATE TABLE rest PARTITION OF p DEFAULT");
        connection.run("INSERT INTO t SELECT i, 0, ARRAY[1 + i / 1100] FROM generate_series(1, 4000) i");
        connection.run("INSERT INTO p SELECT id, n FROM t");
        connection.run("SET online_ddl = require");
        connection.run("BEGIN");
        return connection;
    }
}
