package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.testkit.DeterministicScheduler;

/** Tests the rules for nested statements that {@code nested-statements.sql} cannot express. */
class NestedStatementsTest {
    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final InMemoryDatabase db = new InMemoryDatabase(scheduler);
    private final Client client = db.connect();

    @BeforeEach
    void createTable() {
        client.run("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)");
    }

    @AfterEach
    void close() {
        assertFalse(client.session().inTransaction());
        assertEquals(List.of(), db.database().transactions());
        db.close();
        scheduler.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT run('DELETE FROM t WHERE id = ' || id) / (3 - id) FROM t",
                "SELECT ask_stable($$SELECT run('DELETE FROM t')$$) / (3 - id), ask('SELECT 1') FROM t",
                "UPDATE t SET id = id + run('INSERT INTO t VALUES (' || -id || ')') * 100 / (3 - id)",
                "DO $$ BEGIN BEGIN PERFORM 1 / 0; EXCEPTION WHEN OTHERS THEN DELETE FROM t; END; PERFORM 1 / 0; END $$"
            })
    void failedStatementUndoesNestedChangesAndKeepsTransaction(String sql) {
        client.run("BEGIN; INSERT INTO t VALUES (4)");
        client.fails(ErrorCode.DIVISION_BY_ZERO, sql);
        client.run("COMMIT");
        assertEquals("[[1], [2], [3], [4]]", client.text("TABLE t"));
    }

    @Test
    void timeoutCoversAllNestedStatementsAndOutlastsHandler() {
        client.run("SET statement_timeout = '2500ms'");
        client.fails(
                ErrorCode.QUERY_TIMEOUT,
                "SELECT run('DELETE FROM t WHERE id = ' || id), attempt('SELECT pg_sleep(1)'), run('SELECT 1') FROM t");
        assertEquals(3L, client.value("SELECT count(*) FROM t"));
    }

    @Test
    void cancelEndsNestedLockWait() {
        try (Client holder = db.connect()) {
            holder.run("BEGIN; DELETE FROM t WHERE id = 2");
            AtomicReference<String> outcome = new AtomicReference<>();
            scheduler
                    .actor("waiter")
                    .submit(() -> outcome.set(client.outcome("SELECT run('DELETE FROM t WHERE id = ' || id) FROM t")));
            scheduler.runUntilIdle();
            client.cancel();
            scheduler.runUntilIdle();
            assertEquals("error 57014", outcome.get());
        }
        assertEquals(3, client.run("DELETE FROM t"));
    }

    @Test
    void streamingQueryKeepsItsSnapshotAndCannotWrite() {
        Rows rows = Objects.requireNonNull(
                client.execute("SELECT ask_stable('SELECT count(*) + ' || id || ' FROM t') FROM t")
                        .rows());
        client.run("INSERT INTO t VALUES (4)");
        assertEquals("[[4], [5], [6]]", Client.readAll(rows).toString());
        String hiddenWrite = "SELECT ask_stable($$SELECT run('DELETE FROM t') + $$ || id) FROM t";
        client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, hiddenWrite);
        client.run("BEGIN");
        client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, hiddenWrite);
        client.run("COMMIT");
    }

    @Test
    void rowLimitAppliesOnlyToClientQuery() {
        client.session().setMaxRows(1);
        assertEquals("[[3]]", client.text("SELECT run('SELECT id, pg_advisory_xact_lock(id) FROM t') FROM t"));
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 1024, 65_536})
    void recursionFailsCleanlyWithAnyStackSize(int kilobytes) throws InterruptedException {
        try (InMemoryDatabase real = new InMemoryDatabase();
                Client other = real.connect()) {
            other.run("CREATE TABLE q (sql text); INSERT INTO q VALUES ('UPDATE q SET sql = run(sql)')");
            AtomicReference<String> outcome = new AtomicReference<>();
            Thread thread = new Thread(
                    null, () -> outcome.set(other.outcome("SELECT run(sql) FROM q")), "deep", kilobytes * 1024L);
            thread.start();
            thread.join();
            assertEquals("error 54001", outcome.get());
            assertEquals(1, other.run("DELETE FROM q"));
        }
    }
}
