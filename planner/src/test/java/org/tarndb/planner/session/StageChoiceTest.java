package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.error.ErrorCode;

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
            backfill.run("SET online_dml = on");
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

    /** RETURNING prevents a stage, so the error shows which statements need one. */
    @Test
    void largeAutoCommittedStatementNeedsAStageWhateverItsEstimate() {
        try (InMemoryDatabase memory = new InMemoryDatabase();
                Client client = memory.connect()) {
            client.execute("CREATE TABLE t (id int PRIMARY KEY, n int)");
            client.execute("CREATE TABLE p (id int PRIMARY KEY, n int) PARTITION BY RANGE (id)");
            client.execute("CREATE TABLE rest PARTITION OF p DEFAULT");
            client.execute("INSERT INTO t SELECT i, 0 FROM generate_series(1, 10001) i");
            client.execute("INSERT INTO p TABLE t");
            client.execute("SET online_ddl = require");
            client.execute("SET online_dml = on");
            client.text("UPDATE t SET n = n + 1 WHERE id > 1 RETURNING n"); // A batch of 10,000 rows runs as usual.
            for (String sql : List.of(
                    "UPDATE t SET n = n + 1 WHERE id > 0",
                    "DELETE FROM p WHERE id BETWEEN (SELECT 1) AND (SELECT max(10001))")) {
                assertEquals("error 0A000", client.outcome(sql + " RETURNING n"), sql);
                assertEquals("10001", client.outcome(sql), sql);
            }
            assertEquals("[[20001, 0]]", client.text("SELECT sum(n), (SELECT count(*) FROM p) FROM t"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"UPDATE t SET n = n + 1 WHERE id > 0", "DO $$ BEGIN UPDATE t SET n = n + 1 WHERE id > 0; END $$"
            })
    void lowEstimateInATransactionBlockDoesNotBlockWriters(String update) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection first = beginWithLargeTable(db);
            first.run(update);
            db.connect().run("UPDATE t SET n = 100 WHERE id = 2");
            first.run("COMMIT");
            assertEquals("[[11100]]", first.run("SELECT sum(n) FROM t"));
        }
    }

    @Test
    void rangeUpdateAfterAStaleReadRunsAsUsual() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection first = beginWithLargeTable(db);
            first.run("SELECT n FROM t WHERE id = 1");
            db.connect().run("UPDATE t SET n = 100 WHERE id = 2");
            first.run("SAVEPOINT s");
            first.fails(ErrorCode.FEATURE_NOT_SUPPORTED, "UPDATE t SET n = n + 1 WHERE id > 0");
            first.run("ROLLBACK TO s");
            first.run("SET online_ddl = prefer");
            first.run("SET online_dml = on");
            first.run("UPDATE t SET n = n + 1 WHERE id > 0");
            first.run("COMMIT");
            assertEquals("[[11100]]", first.run("SELECT sum(n) FROM t"));
        }
    }

    @ParameterizedTest
    @CsvSource({"UPDATE t SET n = 7, [[11007]]", "DELETE FROM t, [[10999]]"})
    void writeThroughACursorIsNotAStage(String write, String expected) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            ScheduledDatabase.Connection first = beginWithLargeTable(db);
            first.run("SET online_ddl = prefer");
            first.run("SET online_dml = on");
            first.run("DECLARE c CURSOR FOR SELECT * FROM t FOR UPDATE");
            first.run("FETCH c");
            first.run(write + " WHERE CURRENT OF c");
            first.run("UPDATE t SET n = n + 1");
            first.run("COMMIT");
            assertEquals(expected, first.run("SELECT sum(n) FROM t"));
        }
    }

    private static ScheduledDatabase.Connection beginWithLargeTable(ScheduledDatabase db) {
        ScheduledDatabase.Connection connection = db.connect();
        connection.run("CREATE TABLE t (id int PRIMARY KEY, n int)");
        connection.run("INSERT INTO t SELECT i, 0 FROM generate_series(1, 11000) i");
        connection.run("SET online_ddl = require");
        connection.run("SET online_dml = on");
        connection.run("BEGIN");
        return connection;
    }
}
