package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Call;

/** Invariant M7: without {@code online_dml}, an update count is true at the commit, unless its table is redefined. */
class UpdateCountTest {
    private static final String LARGE = "UPDATE big SET n = n + 1";
    private static final String ALTER = "ALTER TABLE big ADD IF NOT EXISTS c int";
    private static final String CLAIM = "UPDATE t SET v = 1 WHERE id = 1 AND v = 0";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE t SET v = 1 WHERE id = 1 AND v = 0             | 1
            UPDATE t SET v = 1 WHERE v = 0                        | 2
            EXECUTE claim                                         | 1
            DELETE FROM t WHERE (id, v) IN ((1, 0), (2, 0))       | 2
            INSERT INTO t VALUES (3, 3, 1) ON CONFLICT DO NOTHING | 1
            """)
    void onlyOneOfTwoTransactionsClaimsRows(String claim, String count) {
        for (boolean partitioned : List.of(false, true)) {
            for (List<String> statements : List.of(
                    List.of(claim, LARGE),
                    List.of(LARGE, claim),
                    List.of(claim, ALTER, LARGE),
                    List.of(ALTER, LARGE, claim))) {
                try (ScheduledDatabase db = new ScheduledDatabase()) {
                    Connection first = create(db, partitioned);
                    first.run("BEGIN");
                    assertEquals(
                            count, statements.stream().map(first::run).toList().get(statements.indexOf(claim)));
                    Connection second = db.connect();
                    second.run("PREPARE claim AS " + CLAIM);
                    Call<String> waiting = second.startBlocked(claim);
                    first.run("COMMIT");
                    db.scheduler.runUntilIdle();
                    assertEquals("0", waiting.result(), statements::toString);
                }
            }
        }
    }

    @Test
    void twoMigrationsCannotClaimTheSameRow() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection first = create(db, false);
            Connection second = db.connect();
            List.of("BEGIN", CLAIM, ALTER, LARGE).forEach(first::run);
            List.of("SET online_ddl = prefer", "BEGIN").forEach(second::run);
            Call<String> claim = second.startBlocked(CLAIM);
            first.run("COMMIT");
            db.scheduler.runUntilIdle();
            assertEquals("0", claim.result());
        }
    }

    /** The claim becomes a stage when the DDL starts. Only a change to its table then excuses an untrue count. */
    @ParameterizedTest
    @CsvSource({"ALTER TABLE t ADD c int, true", "ALTER TABLE t ADD IF NOT EXISTS v int, false"})
    void countOfRestagedWriteMayChangeOnlyIfItsTableIsRedefined(String ddl, boolean commits) {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection first = create(db, false);
            List.of("BEGIN", CLAIM, ddl).forEach(first::run);
            assertEquals("1", db.connect().run(CLAIM));
            if (commits) {
                first.run("COMMIT");
            } else {
                first.fails(ErrorCode.SERIALIZATION_FAILURE, "COMMIT");
                // The failure must not keep the next transaction from replaying its first statement.
                List.of("BEGIN", "SELECT count(*) FROM t").forEach(first::run);
                db.connect().run("UPDATE t SET v = 2");
                List.of(ALTER, "COMMIT").forEach(first::run);
            }
        }
    }

    @Test
    void restagedWriteCommitsAfterSkippedDdlIfItsCountHolds() {
        try (ScheduledDatabase db = new ScheduledDatabase()) {
            Connection first = create(db, false);
            List.of("BEGIN", CLAIM, "ALTER TABLE t ADD IF NOT EXISTS v int").forEach(first::run);
            db.connect().run("UPDATE t SET v = 2 WHERE id = 2");
            first.run("COMMIT");
            assertEquals("[[1], [2]]", first.run("SELECT v FROM t ORDER BY id"));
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
        connection.run("INSERT INTO t VALUES (1, 1, 0), (2, 2, 0)");
        connection.run("PREPARE claim AS " + CLAIM);
        connection.run("SET online_ddl = prefer");
        return connection;
    }
}
