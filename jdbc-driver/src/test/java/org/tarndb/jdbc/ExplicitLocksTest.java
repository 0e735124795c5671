package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests advisory locks and LOCK TABLE between two sessions. */
@Timeout(60)
class ExplicitLocksTest {
    private final String url = "jdbc:tarn:mem:" + UUID.randomUUID() + ";keep_open=false";
    private final Connection first = DriverManager.getConnection(url);
    private final Connection second = DriverManager.getConnection(url);

    ExplicitLocksTest() throws SQLException {
        run(first, "CREATE TABLE t (id int PRIMARY KEY); CREATE VIEW v AS SELECT * FROM t");
    }

    @AfterEach
    void closingReleasesAllLocks() throws SQLException {
        try (Connection observer = DriverManager.getConnection(url)) {
            first.close();
            second.close();
            assertEquals(List.of(), column(observer, "SELECT object FROM information_schema.tarn_locks"));
        }
    }

    private boolean isFree(int key) throws SQLException {
        return column(second, "SELECT pg_try_advisory_xact_lock(" + key + ")").equals(List.of(true));
    }

    private FutureTask<Integer> blockSecond(String sql) throws SQLException {
        FutureTask<Integer> task = new FutureTask<>(() -> run(second, sql));
        new Thread(task).start();
        Sql.await(() -> column(first, "SELECT is_granted FROM information_schema.tarn_locks")
                .contains("NO"));
        return task;
    }

    /** The table is "Conflicting Lock Modes" in the PostgreSQL manual. */
    @Test
    void tableModesConflictAsInPostgres() throws SQLException {
        List<String> modes = List.of(
                "ACCESS SHARE",
                "ROW SHARE",
                "ROW EXCLUSIVE",
                "SHARE UPDATE EXCLUSIVE",
                "SHARE",
                "SHARE ROW EXCLUSIVE",
                "EXCLUSIVE",
                "ACCESS EXCLUSIVE");
        List<String> conflicts =
                List.of(".......X", "......XX", "....XXXX", "...XXXXX", "..XX.XXX", "..XXXXXX", ".XXXXXXX", "XXXXXXXX");
        for (int held = 0; held < modes.size(); held++) {
            run(first, "BEGIN; LOCK v IN " + modes.get(held) + " MODE");
            for (int requested = 0; requested < modes.size(); requested++) {
                String sql = "LOCK t IN " + modes.get(requested) + " MODE NOWAIT; COMMIT";
                if (conflicts.get(held).charAt(requested) == 'X') {
                    assertState("55P03", () -> run(second, sql));
                } else {
                    run(second, sql);
                }
            }
            first.rollback();
        }
    }

    @Test
    void tableLockBlocksWritersButNotItsHolder() throws Exception {
        run(first, "BEGIN; LOCK t IN SHARE MODE");
        FutureTask<Integer> insert = blockSecond("INSERT INTO t VALUES (2)");
        run(first, "INSERT INTO t VALUES (1); LOCK t");
        assertEquals(List.of(1), column(first, "TABLE t"));
        first.commit();
        assertEquals(1, insert.get());
    }

    @Test
    void readSnapshotIsTakenAfterTableLock() throws Exception {
        run(first, "BEGIN; INSERT INTO t VALUES (1)");
        FutureTask<Integer> lock = blockSecond("BEGIN ISOLATION LEVEL REPEATABLE READ; LOCK t");
        first.commit();
        lock.get();
        assertEquals(List.of(1), column(second, "TABLE t"));
    }

    @Test
    void weakestTableLockPreventsDrop() throws SQLException {
        run(first, "BEGIN; LOCK t IN ACCESS SHARE MODE");
        assertState("55P03", () -> run(second, "SET lock_timeout = 1; DROP TABLE t CASCADE"));
    }

    @Test
    void advisoryLocksEndWithTheirScope() throws SQLException {
        run(first, "BEGIN; SELECT pg_advisory_xact_lock(1); SAVEPOINT s");
        run(first, "SELECT pg_advisory_xact_lock(2), pg_advisory_lock(3); ROLLBACK TO s");
        assertEquals(List.of(false, true, false), List.of(isFree(1), isFree(2), isFree(3)));
        first.commit();
        assertEquals(List.of(true, false), List.of(isFree(1), isFree(3)));
        assertState("55P03", () -> run(second, "SET lock_timeout = 1; SELECT pg_advisory_lock_shared(3)"));
        column(first, "SELECT pg_advisory_lock_shared(3), pg_advisory_unlock(3)");
        assertEquals(List.of(true), column(second, "SELECT pg_try_advisory_lock_shared(3)"));
        assertFalse(isFree(3));
        column(first, "SELECT pg_advisory_unlock_all()");
        assertTrue(isFree(3));
    }

    @Test
    void detectsDeadlockBetweenAdvisoryAndRowLock() throws Exception {
        column(second, "SELECT pg_advisory_lock(1)");
        run(first, "BEGIN; INSERT INTO t VALUES (1)");
        FutureTask<Integer> insert = blockSecond("INSERT INTO t VALUES (1)");
        assertState("40P01", () -> column(first, "SELECT pg_advisory_lock(1)"));
        assertEquals(1, insert.get());
        assertState("25P02", () -> run(first, "LOCK t"));
    }

    @Test
    void limitsNumberOfLocks() {
        assertState("53200", () -> column(first, "SELECT pg_advisory_lock(i) FROM generate_series(1, 1000000) i"));
    }
}
