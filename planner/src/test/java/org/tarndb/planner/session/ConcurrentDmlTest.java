package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.planner.session.ScheduledDatabase.failure;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.session.ScheduledDatabase.Connection;
import org.tarndb.storage.check.CheckResult;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.Call;

/** Tests upserts, MERGE, job queues and savepoints with deterministic schedules. */
class ConcurrentDmlTest {
    private static final String MERGE =
            "MERGE INTO t USING (VALUES (1)) s (id) ON t.id = s.id WHEN MATCHED AND n < 5 THEN UPDATE SET n = n + 1 WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (1, 1, 0) RETURNING merge_action(), n";

    private final ScheduledDatabase db = new ScheduledDatabase();
    private final Connection a = db.connect();
    private final Connection b = db.connect();
    private final Connection c = db.connect();

    @BeforeEach
    void create() {
        a.run("CREATE TABLE t (id INT PRIMARY KEY, k INT UNIQUE, n INT)");
        a.run("INSERT INTO t VALUES (1, 1, 0)");
    }

    @AfterEach
    void close() {
        db.close();
    }

    static Stream<Arguments> schedules() {
        return Stream.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")
                .flatMap(level -> Stream.of("id", "k")
                        .flatMap(key -> Stream.of("COMMIT", "ROLLBACK").map(end -> Arguments.of(level, key, end))));
    }

    private static String upsert(int value, String key) {
        return "INSERT INTO t VALUES (" + (key.equals("id") ? value + ", 99" : "99, " + value) + ", 0) ON CONFLICT ("
                + key + ") DO UPDATE SET n = t.n + 1 RETURNING n";
    }

    /** Runs {@code second} while {@code first} is uncommitted, and checks its result once that transaction ends. */
    private void race(String level, String first, String second, String end, String ifCommitted, String ifRolledBack) {
        a.run("BEGIN");
        a.run(first);
        b.run("BEGIN ISOLATION LEVEL " + level);
        Call<String> waiting = b.startBlocked(second);
        a.run(end);
        db.scheduler.runUntilIdle();
        if (end.equals("COMMIT") && !level.equals("READ COMMITTED")) {
            failure(ErrorCode.SERIALIZATION_FAILURE, waiting);
        } else {
            assertEquals(end.equals("COMMIT") ? ifCommitted : ifRolledBack, waiting.result());
            b.run("COMMIT");
        }
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void doUpdateWaitsForInsert(String level, String key, String end) {
        race(level, "INSERT INTO t VALUES (2, 2, 7)", upsert(2, key), end, "[[8]]", "[[0]]");
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void doUpdateWaitsForUpdate(String level, String key, String end) {
        race(level, "UPDATE t SET n = 7", upsert(1, key), end, "[[8]]", "[[1]]");
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void doNothingWaitsForInsert(String level, String key, String end) {
        race(
                level,
                "INSERT INTO t VALUES (2, 2, 7)",
                "INSERT INTO t VALUES (2, 2, 0) ON CONFLICT (" + key + ") DO NOTHING",
                end,
                "0",
                "1");
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void mergeReevaluatesMatchAfterWait(String level, String key, String end) {
        boolean moved = key.equals("id");
        race(
                level,
                moved ? "UPDATE t SET id = 2, k = 2" : "UPDATE t SET n = 7",
                MERGE,
                end,
                moved ? "[[INSERT, 0]]" : "[[DELETE, 7]]",
                "[[UPDATE, 1]]");
    }

    @ParameterizedTest
    @CsvSource({"id, DELETE FROM t", "k, DELETE FROM t", "id, UPDATE t SET id = 2", "k, UPDATE t SET k = 2"})
    void insertsWhenLockHolderFreesKey(String key, String change) {
        a.run("BEGIN");
        a.run("UPDATE t SET n = 7");
        Call<String> first = b.startBlocked(upsert(1, key));
        Call<String> second = c.startBlocked(upsert(1, key));
        a.run(change);
        a.run("COMMIT");
        db.scheduler.runUntilIdle();
        assertEquals(Set.of("[[0]]", "[[1]]"), Set.of(first.result(), second.result()));
    }

    @Test
    void onlyDoUpdateKeepsConflictingRowLocked() {
        a.run("BEGIN");
        a.run("INSERT INTO t VALUES (1, 1, 0) ON CONFLICT DO NOTHING");
        b.run("UPDATE t SET k = 2");
        a.run("INSERT INTO t VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 1 WHERE false");
        b.fails(ErrorCode.LOCK_NOT_AVAILABLE, "SELECT * FROM t FOR UPDATE NOWAIT");
    }

    @Test
    void serializableTreatsConflictAsRead() {
        a.run("BEGIN ISOLATION LEVEL SERIALIZABLE");
        a.run("INSERT INTO t VALUES (5, 1), (2, 2) ON CONFLICT DO NOTHING");
        b.run("BEGIN ISOLATION LEVEL SERIALIZABLE");
        b.run("DELETE FROM t");
        b.run("COMMIT");
        a.fails(ErrorCode.SERIALIZATION_FAILURE, "COMMIT");
    }

    @Test
    void mergeReportsConcurrentInsertAsDuplicate() {
        a.run("DELETE FROM t");
        a.run("BEGIN");
        a.run(MERGE);
        Call<String> waiting = b.startBlocked(MERGE);
        a.run("COMMIT");
        db.scheduler.runUntilIdle();
        failure(ErrorCode.UNIQUE_VIOLATION, waiting);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"CREATE UNIQUE INDEX u ON t (n)", "CREATE UNIQUE INDEX u ON t (k)", "REINDEX INDEX t_k_key"})
    void upsertsDuringOnlineUniqueBuild(String build) {
        a.run("INSERT INTO t SELECT i, i, i * 100 FROM generate_series(2, 5) i");
        c.run(build + " ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        for (int round = 1; round <= 10; round++) {
            race("READ COMMITTED", upsert(5, "id"), upsert(5, "k"), "COMMIT", "[[" + (500 + 2 * round) + "]]", "");
            assertEquals("0", a.run("INSERT INTO t VALUES (8, 1, 8), (9, 5, 9) ON CONFLICT DO NOTHING"));
            a.run(MERGE);
            a.run("INSERT INTO t VALUES (1, 1, 0) ON CONFLICT DO NOTHING");
            db.advanceSeconds(1);
        }
        assertEquals("[[DONE]]", c.run("SELECT phase FROM information_schema.tarn_jobs"));
        c.client.rows("CHECK TABLE t").forEach(row -> assertEquals(CheckResult.OK, row.get(0)));
    }

    @Test
    void onConflictInfersIndexOnlyAfterActivation() {
        String sql = "INSERT INTO t VALUES (9, 9, 3) ON CONFLICT (n) DO NOTHING";
        a.run("INSERT INTO t VALUES (2, 2, 2), (3, 3, 3)");
        c.run("CREATE UNIQUE INDEX u ON t (n) ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        a.fails(ErrorCode.INVALID_COLUMN_REFERENCE, sql);
        for (int i = 0; i < 5; i++) {
            db.advanceSeconds(1);
        }
        assertEquals("0", a.run(sql));
    }

    @ParameterizedTest
    @ValueSource(strings = {"IN", "="})
    void workersClaimDifferentJobs(String operator) {
        String claim = "UPDATE t SET n = 1 WHERE id " + operator
                + " (SELECT id FROM t WHERE n = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id";
        a.run("INSERT INTO t VALUES (2, 2, 0), (3, 3, 0)");
        a.run("BEGIN");
        b.run("BEGIN");
        assertEquals(
                List.of("[[1]]", "[[2]]", "[[3]]", "[]"),
                List.of(a.run(claim), b.run(claim), c.run(claim), c.run(claim)));
        a.run("ROLLBACK");
        assertEquals("[[1]]", b.run(claim));
    }

    @Test
    void rollbackToSavepointReleasesLaterLocks() {
        a.run("BEGIN");
        a.run("UPDATE t SET n = 1");
        a.run("SAVEPOINT s");
        a.run("UPDATE t SET n = 2");
        a.run("INSERT INTO t VALUES (2, 2, 2)");
        Call<String> waiting = b.startBlocked("INSERT INTO t VALUES (2, 2, 3)");
        a.run("ROLLBACK TO s");
        db.scheduler.runUntilIdle();
        assertEquals("1", waiting.result());
        b.fails(ErrorCode.LOCK_NOT_AVAILABLE, "SELECT * FROM t WHERE id = 1 FOR UPDATE NOWAIT");
    }
}
