package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.error.ErrorCode;

/** The update counts of a transaction that a large statement turns into a migration. */
class ConditionalWriteTest {
    private static final String BACKFILL = "UPDATE big SET n = n + 1";
    private static final String CLAIM = "UPDATE t SET v = 1 WHERE id = 1 AND v = 0";

    /** A transaction that commits must have the effect of running after the writer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t SET v = 1 WHERE id = 1 AND v = 0            | UPDATE t SET v = 2 WHERE id = 1 |
            UPDATE t SET v = 1 WHERE id = 1 AND v = 2            | UPDATE t SET v = 2 WHERE id = 1 |
            UPDATE t SET v = v WHERE id = 1 AND v = 0            | DELETE FROM t WHERE id = 1      |
            UPDATE t SET v = random() WHERE k = 1 AND v = 0      | UPDATE t SET v = 2 WHERE id = 1 |
            EXECUTE claim                                        | UPDATE t SET v = 2 WHERE id = 1 |
            DELETE FROM t WHERE (id, v) IN ((1, 0), (2, 0))      | UPDATE t SET v = 2 WHERE id = 2 |
            DELETE FROM t WHERE id = ANY (ARRAY[1, 2]) AND v = 0 | UPDATE t SET v = 2 WHERE id = 2 |
            DELETE FROM t WHERE id = 1::int8 OR id = 2           | DELETE FROM t WHERE id = 2      |
            DO 'BEGIN DELETE FROM t WHERE id = 1; END'           | DELETE FROM t WHERE id = 1      | [[0]]
            UPDATE t SET v = 1 WHERE id::bool = true             | DELETE FROM t WHERE id = 2      | [[1]]
            DELETE FROM t WHERE id IN (1, 2) AND v = 0           | UPDATE t SET v = 2 WHERE id = 2 |
            INSERT INTO t VALUES (3, 3, 1) ON CONFLICT DO NOTHING | INSERT INTO t VALUES (3, 3, 2) |
            INSERT INTO t VALUES (1, 1, 1) ON CONFLICT DO NOTHING | DELETE FROM t WHERE id = 1     |
            UPDATE t SET v = v + 1 WHERE id = 1                  | UPDATE t SET v = 2              | [[3], [2]]
            UPDATE t SET v = v WHERE id IN (1, 2)                | UPDATE t SET v = 2 WHERE id = 1 | [[2], [0]]
            UPDATE t SET v = 1 WHERE v = 0                       | UPDATE t SET v = 2 WHERE id = 1 | [[2], [1]]
            UPDATE t SET v = 1 WHERE k > 1                       | INSERT INTO t VALUES (3, 3, 2)  | [[0], [1], [1]]
            DELETE FROM t WHERE v = 2                            | UPDATE t SET v = 2 WHERE id = 1 | [[0]]
            DELETE FROM t WHERE id = 1                           | UPDATE t SET v = 2              | [[2]]
            INSERT INTO t VALUES (3, 3, 1)                       | UPDATE t SET v = 2              | [[2], [2], [1]]
            """)
    void commitsOnlyIfTheReportedOutcomeHolds(String write, String concurrent, String expected) {
        for (boolean partitioned : write.contains("CONFLICT") ? List.of(false) : List.of(false, true)) {
            try (ScheduledDatabase db = new ScheduledDatabase()) {
                Connection first = create(db, partitioned);
                Connection writer = db.connect();
                // With more than three stages, a round repeats small statements instead of repairing them.
                for (List<String> statements : List.of(
                        List.of(write, BACKFILL),
                        List.of(BACKFILL, write),
                        List.of(BACKFILL, "DELETE FROM big WHERE id = 1", "DELETE FROM big WHERE id = 2", write))) {
                    writer.run("DELETE FROM t");
                    writer.run("INSERT INTO t VALUES (1, 1, 0), (2, 2, 0)");
                    first.run("BEGIN");
                    statements.forEach(first::run);
                    writer.run(concurrent);
                    String withoutWrite = writer.run("SELECT v FROM t ORDER BY id");
                    if (expected == null) {
                        first.fails(ErrorCode.SERIALIZATION_FAILURE, "COMMIT");
                    } else {
                        first.run("COMMIT");
                    }
                    assertEquals(expected == null ? withoutWrite : expected, writer.run("SELECT v FROM t ORDER BY id"));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ALTER TABLE big ADD c int, true",
        "ROLLBACK TO before_claim, true",
        "CREATE TEMP TABLE x (), false",
        "DROP TABLE IF EXISTS missing, true",
        "EXPLAIN ALTER TABLE big ADD c int, false"
    })
    void validatesOnlyLastingWritesOfATransactionWithoutDdl(String statement, boolean commits) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection first = create(db, false);
            List.of("BEGIN", BACKFILL, "SAVEPOINT before_claim", CLAIM).forEach(first::run);
            db.connect().run(CLAIM);
            first.run(statement);
            if (commits) {
                first.run("COMMIT");
            } else {
                first.fails(ErrorCode.SERIALIZATION_FAILURE, "COMMIT");
            }
        }
    }

    @Test
    void twoMigrationsCannotClaimTheSameRow() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection first = create(db, false);
            Connection second = db.connect();
            List.of("BEGIN", CLAIM, "ALTER TABLE big ADD IF NOT EXISTS c int", BACKFILL)
                    .forEach(first::run);
            List.of("SET online_ddl = require", "BEGIN", CLAIM).forEach(second::run);
            var alter = second.startBlocked("ALTER TABLE big ADD IF NOT EXISTS c int");
            first.run("COMMIT");
            db.scheduler.runUntilIdle();
            ScheduledDatabase.failure(ErrorCode.SERIALIZATION_FAILURE, alter);
        }
    }

    private static Connection create(ScheduledDatabase db, boolean partitioned) {
        Connection connection = db.connect();
        connection.run("CREATE TABLE big (id int PRIMARY KEY, n int)");
        connection.run("INSERT INTO big SELECT i, 0 FROM generate_series(1, 1100) i");
        connection.run(
                "CREATE TABLE t (id int PRIMARY KEY, k int, v int)" + (partitioned ? " PARTITION BY LIST (id)" : ""));
        if (partitioned) {
            connection.run("CREATE TABLE one PARTITION OF t FOR VALUES IN (1)");
            connection.run("CREATE TABLE rest PARTITION OF t DEFAULT");
        }
        connection.run("INSERT INTO t VALUES (1, 1, 0)");
        connection.run("PREPARE claim AS " + CLAIM);
        connection.run("SET online_ddl = require");
        return connection;
    }
}
