package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;

/** Tests lock waits, statement restarts, deadlocks, cancellation and timeouts between sessions. */
class ConcurrencyTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final DeterministicScheduler scheduler = new DeterministicScheduler(5);
    private final InMemoryDatabase db = new InMemoryDatabase(scheduler);
    private final Client a = db.connect();
    private final Client b = db.connect();
    private final Actor second = scheduler.actor("second");

    @BeforeEach
    void create() {
        a.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        a.run("INSERT INTO t VALUES (1, 10), (2, 20)");
    }

    @AfterEach
    void close() {
        db.close();
        scheduler.close();
    }

    private String allRows() {
        return a.text("SELECT * FROM t");
    }

    @Test
    void blockedUpdateSeesCommittedChange() {
        a.run("BEGIN");
        a.run("UPDATE t SET v = v + 1 WHERE id = 1");
        Call<Long> update = second.call(() -> b.run("UPDATE t SET v = v * 2 WHERE id = 1"));
        assertTrue(update.isBlocked());
        a.run("COMMIT");
        second.proceed();
        assertEquals(1L, update.result());
        assertEquals("[[1, 22], [2, 20]]", allRows());
    }

    @Test
    void blockedUpdateSkipsDeletedRow() {
        a.run("BEGIN");
        a.run("DELETE FROM t WHERE id = 1");
        Call<Long> update = second.call(() -> b.run("UPDATE t SET v = 0 WHERE id = 1"));
        a.run("COMMIT");
        second.proceed();
        assertEquals(0L, update.result());
    }

    @Test
    void insertWaitsForConflictingTransaction() {
        a.run("BEGIN");
        a.run("INSERT INTO t VALUES (3, 30)");
        Call<Long> insert = second.call(() -> b.run("INSERT INTO t VALUES (3, 31)"));
        assertTrue(insert.isBlocked());
        a.run("ROLLBACK");
        second.proceed();
        assertEquals(1L, insert.result());
        assertEquals("[[1, 10], [2, 20], [3, 31]]", allRows());
    }

    @Test
    void deadlockAbortsOneTransaction() {
        b.session().setAutoCommit(false);
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        second.call(() -> b.run("UPDATE t SET v = 21 WHERE id = 2")).result();
        Call<Long> waiting = second.call(() -> b.run("UPDATE t SET v = 12 WHERE id = 1"));
        assertTrue(waiting.isBlocked());
        a.fails(ErrorCode.DEADLOCK_DETECTED, "UPDATE t SET v = 22 WHERE id = 2");
        a.fails(ErrorCode.TRANSACTION_ABORTED, "SELECT * FROM t");
        a.run("ROLLBACK");
        second.proceed();
        waiting.result();
        second.call(() -> b.session().commit()).result();
        assertEquals("[[1, 12], [2, 21]]", allRows());
    }

    @Test
    void cancelEndsLockWait() {
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        b.session().setAutoCommit(false);
        second.call(() -> b.run("INSERT INTO t VALUES (3, 30)")).result();
        Call<Long> update = second.call(() -> b.run("UPDATE t SET v = 12 WHERE id = 1"));
        assertTrue(update.isBlocked());
        b.cancel();
        second.proceed();
        assertEquals(
                ErrorCode.QUERY_CANCELED, update.failure(TarnException.class).code());
        assertTrue(b.session().inTransaction());
        second.call(() -> b.session().commit()).result();
        a.run("COMMIT");
        assertEquals("[[1, 11], [2, 20], [3, 30]]", allRows());
    }

    @Test
    void timeoutEndsLockWait() {
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        Call<Result> update = second.call(() -> b.session()
                .execute(b.session().prepare("UPDATE t SET v = 12 WHERE id = 1"), new Parameters(0), 2 * SECOND));
        scheduler.advance(SECOND);
        scheduler.runUntilIdle();
        assertTrue(update.isBlocked());
        scheduler.advance(SECOND);
        scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.QUERY_TIMEOUT, update.failure(TarnException.class).code());
        a.run("COMMIT");
        second.call(() -> b.run("UPDATE t SET v = 12 WHERE id = 1")).result();
    }

    @Test
    void appliesSessionTimeoutByDefault() {
        b.run("SET statement_timeout = 500");
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        Call<Long> update = second.call(() -> b.run("UPDATE t SET v = 12 WHERE id = 1"));
        scheduler.advance(SECOND);
        scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.QUERY_TIMEOUT, update.failure(TarnException.class).code());
        a.run("ROLLBACK");
    }

    @Test
    void interruptFailsOnlyCurrentStatement() {
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        Call<Long> update = second.call(() -> b.run("UPDATE t SET v = 12 WHERE id = 1"));
        second.interrupt();
        second.proceed();
        assertEquals(ErrorCode.INTERRUPTED, update.failure(TarnException.class).code());
        second.call(() -> Thread.interrupted()).result();
        a.run("COMMIT");
        second.call(() -> b.run("UPDATE t SET v = 12 WHERE id = 1")).result();
        assertEquals("[[1, 12], [2, 20]]", allRows());
    }

    @Test
    void ignoresCancelWhileIdle() {
        a.cancel();
        assertEquals("[[1, 10], [2, 20]]", allRows());
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        a.cancel();
        a.run("UPDATE t SET v = 12 WHERE id = 1");
        assertEquals("[[1, 12], [2, 20]]", allRows());
    }

    @Test
    void replansAfterConcurrentSchemaChange() {
        PreparedSql insert = b.session().prepare("INSERT INTO t VALUES (5, 50)");
        a.run("BEGIN");
        a.run("CREATE UNIQUE INDEX i ON t (v)");
        Call<Result> call = second.call(() -> b.session().execute(insert, new Parameters(0), 0));
        assertFalse(call.isFailed());
        a.run("COMMIT");
        second.proceed();
        assertEquals(1L, call.result().updateCount());
        a.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO t VALUES (6, 50)");
        assertTrue(a.rows("CHECK TABLE t").stream().allMatch(row -> "OK".equals(row.get(0))));
    }

    @Test
    void schemaChangeRetryKeepsTransactionModes() {
        b.run("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        a.run("BEGIN");
        a.run("CREATE UNIQUE INDEX i ON t (v)");
        Call<Long> update = second.call(() -> b.run("UPDATE t SET v = v + 1 WHERE id = 1"));
        assertTrue(update.isBlocked());
        a.run("COMMIT");
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        second.proceed();
        assertTrue(update.isBlocked());
        a.run("COMMIT");
        second.proceed();
        assertEquals(
                ErrorCode.SERIALIZATION_FAILURE,
                update.failure(TarnException.class).code());
        second.call(() -> b.run("UPDATE t SET v = v + 1 WHERE id = 1")).result();
        assertEquals("[[1, 12], [2, 20]]", allRows());
    }

    @Test
    void shorterOfQueryTimeoutAndStatementTimeoutApplies() {
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        PreparedSql sql = b.session().prepare("UPDATE t SET v = 12 WHERE id = 1", 0, Cancellation.never());
        for (int seconds : List.of(1, 5)) {
            b.run("SET statement_timeout = '" + (6 - seconds) + "s'");
            Call<Result> update = second.call(() -> b.session().execute(sql, new Parameters(0), seconds * SECOND));
            scheduler.advance(2 * SECOND);
            scheduler.runUntilIdle();
            assertEquals(
                    ErrorCode.QUERY_TIMEOUT, update.failure(TarnException.class).code());
        }
        a.run("ROLLBACK");
    }

    @Test
    void zeroLockTimeoutWaitsWithoutLimit() {
        assertEquals("10s", b.value("SHOW lock_timeout"));
        b.run("SET lock_timeout = 0");
        b.run("BEGIN");
        b.run("RESET lock_timeout");
        assertEquals("10s", b.value("SHOW lock_timeout"));
        b.run("ROLLBACK");
        assertEquals("0", b.value("SHOW lock_timeout"));
        for (String sql : List.of("UPDATE t SET v = 12 WHERE id = 1", "LOCK TABLE t", "TRUNCATE t")) {
            a.run("BEGIN");
            a.run("UPDATE t SET v = 11 WHERE id = 1");
            b.run("BEGIN");
            Call<Long> waiting = second.call(() -> b.run(sql));
            scheduler.advance(3600 * SECOND);
            scheduler.runUntilIdle();
            assertTrue(waiting.isBlocked(), sql);
            a.run("ROLLBACK");
            scheduler.runUntilIdle();
            waiting.result();
            b.run("ROLLBACK");
        }
    }

    @Test
    void transactionStartsAtBeginOrFirstStatement() {
        String age = "SELECT (statement_timestamp() - now())::text";
        a.run("BEGIN");
        scheduler.advance(SECOND);
        assertEquals("00:00:01", a.value(age));
        a.run("COMMIT");
        scheduler.advance(SECOND);
        assertEquals("00:00:00", a.value(age));
        a.session().setAutoCommit(false);
        scheduler.advance(SECOND);
        a.run("SET app.tenant = 'north'");
        scheduler.advance(SECOND);
        assertEquals("00:00:01", a.value(age));
        a.session().rollback();
        assertEquals("00:00:00", a.value(age));
    }

    @Test
    void failuresUndoSettingsOnEmbeddedConnection() {
        b.run("SET app.tenant = 'north'");
        b.session().setAutoCommit(false);
        b.run("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        b.run("SET app.tenant = 'south'");
        b.fails(ErrorCode.UNIQUE_VIOLATION, "INSERT INTO t VALUES (1, length(set_config('app.tenant', 'west', true)))");
        assertEquals("south", b.value("SHOW app.tenant"));
        a.run("UPDATE t SET v = 11 WHERE id = 2");
        b.fails(ErrorCode.SERIALIZATION_FAILURE, "UPDATE t SET v = 12 WHERE id = 2");
        b.session().commit();
        assertEquals("north", b.value("SHOW app.tenant"));
    }

    @Test
    void honorsCancelIssuedBeforeExecution() {
        for (String sql : List.of(
                "SELECT v FROM t WHERE id = 1",
                "SELECT COUNT(*) FROM t x, t y",
                "UPDATE t SET v = 0",
                "EXPLAIN SELECT v FROM t")) {
            PreparedSql prepared = a.session().prepare(sql);
            Cancellation cancellation = a.session().newCancellation();
            cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "canceled before execution"));
            TarnException e = assertThrows(
                    TarnException.class, () -> a.session().execute(prepared, new Parameters(0), 0, cancellation), sql);
            assertEquals(ErrorCode.QUERY_CANCELED, e.code());
        }
        assertEquals("[[1, 10], [2, 20]]", allRows());
    }

    private Rows openSelfJoin(long timeoutNanos, Cancellation cancellation) {
        PreparedSql query = a.session().prepare("SELECT x.v FROM t x JOIN t y ON x.id <> y.id");
        return Objects.requireNonNull(a.session()
                .execute(query, new Parameters(0), timeoutNanos, cancellation)
                .rows());
    }

    @Test
    void cancelsOpenResultsIndependently() {
        Cancellation first = a.session().newCancellation();
        Rows older = openSelfJoin(0, first);
        Rows newer = openSelfJoin(0, a.session().newCancellation());
        first.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "canceled by the test"));
        assertEquals(
                ErrorCode.QUERY_CANCELED,
                assertThrows(TarnException.class, older::next).code());
        assertEquals(2, Client.readAll(newer).size());
    }

    @Test
    void timeoutDoesNotAffectNextExecution() {
        Cancellation shared = a.session().newCancellation();
        Rows slow = openSelfJoin(SECOND, shared);
        scheduler.advance(2 * SECOND);
        scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.QUERY_TIMEOUT,
                assertThrows(TarnException.class, slow::next).code());
        assertEquals(2, Client.readAll(openSelfJoin(SECOND, shared)).size());
    }

    @Test
    void stoppedSessionRejectsStatementsAndReleasesLocksOnClose() {
        a.run("BEGIN");
        a.run("UPDATE t SET v = 11 WHERE id = 1");
        second.call(() -> b.run("BEGIN")).result();
        second.call(() -> b.run("UPDATE t SET v = 21 WHERE id = 2")).result();
        Call<Long> update = second.call(() -> b.run("UPDATE t SET v = 12 WHERE id = 1"));
        b.session().stop();
        second.proceed();
        assertEquals(
                ErrorCode.CONNECTION_CLOSED, update.failure(TarnException.class).code());
        TarnException first = second.call(() -> b.run("SELECT 1")).failure(TarnException.class);
        TarnException next = second.call(() -> b.run("SELECT 1")).failure(TarnException.class);
        assertEquals(ErrorCode.CONNECTION_CLOSED, next.code());
        assertNotSame(first, next, "each call must throw a new exception");
        second.call(() -> {
                    b.session().close();
                    return true;
                })
                .result();
        a.run("UPDATE t SET v = 22 WHERE id = 2");
        a.run("COMMIT");
        assertEquals("[[1, 11], [2, 22]]", allRows());
    }
}
