package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.DatabaseOptions;

/** Tests that a waiting statement restarts only if that repeats no side effect. */
class RestartTest {
    private final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    private final InMemoryDatabase db = new InMemoryDatabase(
            InMemoryDatabase.env(scheduler),
            DatabaseOptions.defaults()
                    .withStorage(new StorageOptions(TableEngine.LSM, 1 << 20, 0))
                    .withMemoryLimitBytes(2 << 20));
    private final Client holder = db.connect();

    @BeforeEach
    void createTable() {
        holder.run("CREATE SEQUENCE s START 10");
        holder.run("CREATE TABLE t (id int PRIMARY KEY, n int)");
        holder.run("INSERT INTO t SELECT i, 0 FROM generate_series(1, 6000) i");
        holder.run("BEGIN");
    }

    @AfterEach
    void close() {
        db.close();
        scheduler.close();
    }

    private Call<String> startBlocked(String name, String sql) {
        Call<String> call = scheduler.actor(name).call(() -> db.connect().outcome(sql));
        assertTrue(call.isBlocked(), sql);
        return call;
    }

    private String commitAndReadState() {
        holder.run("COMMIT");
        scheduler.runUntilIdle();
        return holder.outcome("SELECT sum(n), nextval('s') FROM t");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    10           | 6000        | [[6009, 10]]
                    nextval('s') | error 40P01 | [[0, 11]]
                    """)
    void yieldsItsLocksToAnEscalation(String factor, String largeOutcome, String state) {
        holder.run("SELECT * FROM t WHERE id = 2 FOR UPDATE");
        Call<String> large = startBlocked("large", "UPDATE t SET n = n + 1");
        Call<String> small = startBlocked("small", "UPDATE t SET n = n * " + factor + " WHERE id = 1");
        assertEquals(List.of(state, largeOutcome, "1"), List.of(commitAndReadState(), large.result(), small.result()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    10           | 1           | [[11, 10]]
                    nextval('s') | error 53200 | [[1, 11]]
                    """)
    void findsMovedRowAfterKeyMovesWereReclaimed(String increment, String outcome, String state) throws Exception {
        holder.run("UPDATE t SET id = -1, n = 1 WHERE id = 1");
        Call<String> update = startBlocked("update", "UPDATE t SET n = n + " + increment + " WHERE abs(id) = 1");
        clearKeyMoves();
        assertEquals(List.of(state, outcome), List.of(commitAndReadState(), update.result()));
    }

    @Test
    void sendsEachNoticeOnce() {
        Client client = db.connect();
        List<String> notices = new ArrayList<>();
        client.session().setNoticeListener(notice -> notices.add(notice.message()));
        client.run(
                "CREATE FUNCTION say(n int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''%'', n; RETURN n; END'");
        holder.run("SELECT * FROM t WHERE id = 2 FOR UPDATE");
        startBlocked("large", "UPDATE t SET n = n + 1");
        Call<String> small = scheduler
                .actor("small")
                .call(() -> client.outcome("UPDATE t SET n = n * 10 WHERE id = (SELECT say(1) * say(1))"));
        assertTrue(small.isBlocked());
        assertEquals("[[6009, 10]]", commitAndReadState());
        assertEquals(List.of("1", "1"), notices);
    }

    @Test
    void failsPositionedUpdateAfterKeyMovesWereReclaimed() throws Exception {
        holder.run("DECLARE c CURSOR FOR TABLE t");
        holder.run("FETCH c");
        clearKeyMoves();
        Client other = db.connect();
        other.run("DELETE FROM t WHERE id = 1");
        other.run("INSERT INTO t VALUES (1, 1)");
        assertEquals("error 40001", holder.outcome("DELETE FROM t WHERE CURRENT OF c"));
    }

    /** Two cursors overlap, so the log always has a reader. */
    @Test
    void cutsKeyMovesOnlyBehindTheOldestReader() throws Exception {
        Object node = field(db.database(), "runtime", "context", "keyMoves", "head");
        Client mover = db.connect();
        List<Client> readers = List.of(holder, db.connect());
        readers.get(1).run("BEGIN");
        for (int round = 0; round < 6; round++) {
            Client reader = readers.get(round % 2);
            if (round >= 2) {
                assertEquals(
                        "[[" + (6000 + 5 * round) + "]]",
                        reader.outcome("UPDATE t SET n = 1 WHERE CURRENT OF c RETURNING id"));
                reader.run("COMMIT AND CHAIN");
            }
            reader.run("DECLARE c CURSOR FOR SELECT * FROM t WHERE id >= 6000");
            reader.run("FETCH c");
            for (int move = 0; move < 5; move++) {
                mover.run("UPDATE t SET id = id + 1 WHERE id >= 6000");
            }
        }
        assertSame(node, field(node, "next"), "a cut node links to itself");
    }

    /** Stops the committer at the monitor of the log, which the scheduler cannot do. */
    @Test
    void logsKeyMovesBeforeTheirCommitIsVisible() throws Exception {
        try (InMemoryDatabase threaded = new InMemoryDatabase()) {
            Client reader = threaded.connect();
            reader.run("CREATE TABLE u (id int PRIMARY KEY)");
            reader.run("INSERT INTO u VALUES (1)");
            reader.run("BEGIN");
            reader.run("DECLARE c CURSOR FOR TABLE u");
            reader.run("FETCH c");
            Client writer = threaded.connect();
            writer.run("BEGIN");
            writer.run("UPDATE u SET id = 2");
            Thread committer = new Thread(() -> writer.run("COMMIT"));
            Object log = field(threaded.database(), "runtime", "context", "keyMoves");
            long csn = threaded.database().confirmedVersion().csn();
            synchronized (log) {
                committer.start();
                while (committer.isAlive() && !isBlockedOn(committer, log)) {
                    Thread.onSpinWait();
                }
                assertEquals(csn, threaded.database().confirmedVersion().csn());
            }
            committer.join();
            assertEquals("[[2]]", reader.outcome("DELETE FROM u WHERE CURRENT OF c RETURNING id"));
        }
    }

    private static boolean isBlockedOn(Thread thread, Object monitor) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        LockInfo lock = info == null ? null : info.getLockInfo();
        return lock != null && lock.getIdentityHashCode() == System.identityHashCode(monitor);
    }

    /** Acts as the garbage collector, which a test could otherwise provoke only by filling the heap. */
    private void clearKeyMoves() throws Exception {
        ((Reference<?>) field(db.database(), "runtime", "context", "keyMoves", "start")).clear();
    }

    private static Object field(Object root, String... path) throws Exception {
        Object value = root;
        for (String field : path) {
            value = ReflectionSupport.tryToReadFieldValue(value.getClass().getDeclaredField(field), value)
                    .get();
        }
        return value;
    }
}
