package org.tarndb.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.tarndb.jdbc.TarnDataSource;

/** Tests of the server's results, sessions and threads. */
class TarnConsoleTest extends ConsoleFixture {
    private static final String SESSIONS = "SELECT value FROM information_schema.tarn_metrics WHERE name = 'sessions'";

    @Test
    void readsResultOnlyAsFarAsRequested() throws Exception {
        String session = open();
        JsonNode page = run(session, "SELECT generate_series(1, 1000000000000) AS n, NULL::text");
        assertEquals(
                "[[\"n\",\"int8\"],[\"text\",\"text\"]]", page.get("columns").toString());
        assertEquals(Session.PAGE_ROWS, page.get("rows").size());
        assertEquals("[\"1001\",null]", call("fetch", session, "").at("/rows/0").toString());

        page = run(session, "SELECT repeat('x', 600000) FROM generate_series(1, 3)");
        assertEquals("2 true", page.get("rows").size() + " " + page.get("more"));
        page = call("fetch", session, "");
        assertEquals("1 false", page.get("rows").size() + " " + page.get("more"));
        assertEquals("24000", state(call("fetch", session, "")));
    }

    @Test
    void reportsErrorsNoticesAndTransactionState() throws Exception {
        String session = open();
        assertTrue(run(session, "BEGIN").get("inTransaction").asBoolean());
        JsonNode reply = run(session, "SELECT id,\n  missing FROM t");
        assertEquals("42703 2:3", state(reply) + " " + reply.at("/error/line") + ":" + reply.at("/error/column"));
        assertTrue(reply.get("inTransaction").asBoolean());
        reply = run(session, "DO 'BEGIN RAISE NOTICE ''hello''; END'");
        assertTrue(reply.at("/notices/0").asText().contains("hello"));
        assertFalse(run(session, "COMMIT").get("inTransaction").asBoolean());

        reply = run(session, "SELECT 1 / (5000 - generate_series(1, 9000))");
        while (reply.path("more").asBoolean()) {
            reply = call("fetch", session, "");
        }
        assertEquals("22012", state(reply));
    }

    /** Starts a statement that waits for a lock of the application, and returns once it does. */
    private FutureTask<JsonNode> block(String session, int waiters) throws Exception {
        sql("SELECT pg_advisory_lock(1)");
        FutureTask<JsonNode> reply = new FutureTask<>(() -> run(session, "SELECT pg_advisory_lock(1)"));
        new Thread(reply).start();
        while (!sql("SELECT count(*) FROM pg_locks WHERE NOT granted").equals(String.valueOf(waiters))) {
            assertFalse(reply.isDone());
            Thread.yield();
        }
        return reply;
    }

    @Test
    void cancelsStatementWhileAllSessionsAreBusy() throws Exception {
        for (int i = 1; i < Sessions.LIMIT; i++) {
            block(open(), i);
        }
        String session = open();
        FutureTask<JsonNode> reply = block(session, Sessions.LIMIT);
        assertEquals("55006", state(run(session, "SELECT 1")));
        console.sessions.expire(System.nanoTime() + Session.IDLE_NANOS);
        call("cancel", session, "");
        assertEquals("57014", state(reply.get()));
        assertEquals("", state(run(session, "SELECT 1")));
    }

    @Test
    void expiresUnusedResultAndAbandonedTransaction() throws Exception {
        String session = open();
        run(session, "BEGIN; DELETE FROM t");
        run(session, "SELECT generate_series(1, 5000)");
        long beforePingNanos = System.nanoTime();
        call("ping", session, "");
        console.sessions.expire(beforePingNanos + Session.IDLE_NANOS - 1);
        assertEquals("24000", state(call("fetch", session, "")));

        console.sessions.expire(System.nanoTime() + Session.IDLE_NANOS);
        assertEquals("08003", state(run(session, "COMMIT")));
        assertEquals("1", sql("SELECT id FROM t FOR UPDATE NOWAIT"));
    }

    @Test
    void leavesNoStateInPool() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setAutoCommit(false);
            pool.setMaximumPoolSize(2);
            console.close();
            console = TarnConsole.start(pool);
            String session = open();
            run(session, "INSERT INTO t VALUES (2)");
            run(session, "SET search_path = nowhere");
            run(session, "BEGIN; DELETE FROM public.t");
            call("close", session, "");
            try (Connection connection = pool.getConnection()) {
                assertEquals(2, connection.createStatement().executeUpdate("DELETE FROM t"));
            }
        }
    }

    @Test
    void closesItsStatementsConnectionsAndThreads() throws Exception {
        console.close();
        // New threads join the group of their creator, which separates the console's from those of other tests.
        ThreadGroup group = new ThreadGroup("console");
        FutureTask<TarnConsole> start = new FutureTask<>(() -> TarnConsole.start(new TarnDataSource(url)));
        Thread starter = new Thread(group, start);
        starter.start();
        starter.join();
        console = start.get();
        run(open(), "BEGIN; DELETE FROM t");
        block(open(), 1);
        Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
        threads.removeIf(thread -> thread.getThreadGroup() != group);
        // A statement can start threads of the engine or of the common pool.
        threads.removeIf(thread ->
                thread instanceof ForkJoinWorkerThread || thread.getName().matches("tarn(?!-console).*"));
        assertTrue(threads.size() > 2 && threads.stream().allMatch(Thread::isDaemon), threads::toString);

        console.close();
        for (Thread thread : threads) {
            thread.join(60_000);
            assertFalse(thread.isAlive(), thread::getName);
        }
        assertEquals("1", sql(SESSIONS));
        assertEquals("1", sql("SELECT id FROM t FOR UPDATE NOWAIT"));
    }

    @Test
    void reportsPortInUse() throws SQLException {
        int port = console.address().getPort();
        SQLException error = assertThrows(
                SQLException.class, () -> TarnConsole.start(new TarnDataSource(url)::getConnection, port, false));
        assertEquals("08001", error.getSQLState());
        assertEquals("2", sql(SESSIONS));
    }
}
