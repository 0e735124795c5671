package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.job.JobPhase;

/** Tests when CREATE INDEX ... ONLINE waits, and which events end the wait or the build. */
class OnlineIndexTest {
    private static final ObjectName INDEX = new ObjectName("public", "i");
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final DeterministicScheduler scheduler = new DeterministicScheduler(11);
    private final InMemoryDatabase db = new InMemoryDatabase(scheduler);
    private final Client client = db.connect();
    private final Actor other = scheduler.actor("other");
    private final Client otherClient = db.connect();

    @BeforeEach
    void create() {
        client.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        client.run("INSERT INTO t VALUES (1, 10), (2, 20), (3, 20)");
        scheduler.holdFutureActors(name -> name.contains("tarn-job"));
    }

    @AfterEach
    void close() {
        scheduler.holdFutureActors(name -> false);
        db.close();
        scheduler.close();
    }

    private @Nullable IndexDef index() {
        return db.database().confirmed().catalog().index(INDEX);
    }

    private void runBuild() {
        scheduler.background("tarn-job").release();
        scheduler.runUntilIdle();
    }

    private void assertConsistent() {
        List<List<@Nullable Object>> checks = client.rows("CHECK TABLE t");
        assertTrue(checks.stream().allMatch(row -> "OK".equals(row.get(0))), checks::toString);
    }

    @Test
    void waitsUntilIndexIsActive() {
        Call<Long> create = other.call(() -> otherClient.run("CREATE INDEX i ON t (v) ONLINE"));
        assertTrue(create.isBlocked());
        assertFalse(requireIndex().isActive());
        client.run("INSERT INTO t VALUES (4, 40)");
        runBuild();
        create.result();
        assertTrue(requireIndex().isActive());
        client.run("INSERT INTO t VALUES (5, 50)");
        assertEquals(5L, client.rows("CHECK TABLE t").get(1).get(2));
        assertConsistent();
    }

    private IndexDef requireIndex() {
        IndexDef index = index();
        assertNotNull(index);
        return index;
    }

    @Test
    void nowaitReturnsImmediatelyAndIfNotExistsWaits() {
        client.run("CREATE INDEX i ON t (v) ONLINE NOWAIT");
        assertFalse(requireIndex().isActive());
        client.fails(ErrorCode.DUPLICATE_TABLE, "CREATE INDEX i ON t (v) ONLINE");
        client.fails(ErrorCode.DUPLICATE_TABLE, "CREATE INDEX i ON t (v)");
        Call<Long> again = other.call(() -> otherClient.run("CREATE INDEX IF NOT EXISTS i ON t (v) ONLINE"));
        assertTrue(again.isBlocked());
        runBuild();
        again.result();
        assertTrue(requireIndex().isActive());
    }

    @Test
    void cancelingStatementCancelsBuild() {
        Call<Long> create = other.call(() -> otherClient.run("CREATE INDEX i ON t (v) ONLINE"));
        otherClient.cancel();
        other.proceed();
        assertTrue(create.isBlocked(), "should wait for the build to clean up");
        runBuild();
        scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.QUERY_CANCELED, create.failure(TarnException.class).code());
        assertNull(index());
        assertPhase(JobPhase.CANCELED);
        assertConsistent();
    }

    private void assertPhase(JobPhase phase) {
        var statuses = db.database().jobs().statuses();
        assertEquals(phase, statuses.get(statuses.size() - 1).phase());
    }

    @Test
    void timeoutCancelsBuild() {
        Call<Result> create = other.call(() -> otherClient
                .session()
                .execute(
                        otherClient.session().prepare("CREATE INDEX i ON t (v) ONLINE"),
                        new Parameters(0),
                        2 * SECOND));
        assertTrue(create.isBlocked());
        scheduler.advance(3 * SECOND);
        scheduler.runUntilIdle();
        runBuild();
        scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.QUERY_TIMEOUT, create.failure(TarnException.class).code());
        assertNull(index());
    }

    @Test
    void buildSurvivesInterrupt() {
        Call<Long> create = other.call(() -> otherClient.run("CREATE INDEX i ON t (v) ONLINE"));
        other.interrupt();
        other.proceed();
        assertEquals(
                ErrorCode.OUTCOME_UNKNOWN, create.failure(TarnException.class).code());
        runBuild();
        assertTrue(requireIndex().isActive());
    }

    @Test
    void buildSurvivesSessionStop() {
        Call<Long> create = other.call(() -> otherClient.run("CREATE INDEX i ON t (v) ONLINE"));
        otherClient.session().stop();
        other.proceed();
        assertEquals(
                ErrorCode.OUTCOME_UNKNOWN, create.failure(TarnException.class).code());
        runBuild();
        assertTrue(requireIndex().isActive());
    }

    @Test
    void buildSurvivesEngineClose() {
        Call<Long> create = other.call(() -> otherClient.run("CREATE INDEX i ON t (v) ONLINE"));
        db.engine().close();
        other.proceed();
        assertEquals(
                ErrorCode.OUTCOME_UNKNOWN, create.failure(TarnException.class).code());
        runBuild();
        assertTrue(requireIndex().isActive());
    }

    @Test
    void reportsDuplicateKey() {
        Call<Long> create = other.call(() -> otherClient.run("CREATE UNIQUE INDEX i ON t (v) ONLINE"));
        runBuild();
        TarnException e = create.failure(TarnException.class);
        assertEquals(ErrorCode.UNIQUE_VIOLATION, e.code());
        assertTrue(String.valueOf(e.getMessage()).contains("20"), e.getMessage());
        assertNull(index());
    }

    @Test
    void enablesAutoCommitEvenIfCommitFails() {
        client.run("DELETE FROM t WHERE id = 3");
        client.session().setAutoCommit(false);
        client.run("INSERT INTO t VALUES (4, 40)");
        otherClient.run("CREATE UNIQUE INDEX i ON t (v) ONLINE NOWAIT");
        runBuild();
        otherClient.run("INSERT INTO t VALUES (5, 40)");
        TarnException e =
                assertThrows(TarnException.class, () -> client.session().setAutoCommit(true));
        assertEquals(ErrorCode.UNIQUE_VIOLATION, e.code());
        assertTrue(client.session().autoCommit());
        client.run("INSERT INTO t VALUES (6, 60)");
        assertEquals("[[1, 10], [2, 20], [5, 40], [6, 60]]", otherClient.text("SELECT * FROM t ORDER BY id"));
    }

    @Test
    void rejectsOnlineBuildInTransaction() {
        client.run("BEGIN");
        client.run("INSERT INTO t VALUES (4, 40)");
        client.fails(ErrorCode.ACTIVE_TRANSACTION, "CREATE INDEX i ON t (v) ONLINE");
        client.run("COMMIT");
        assertNull(index());
        client.session().setAutoCommit(false);
        client.run("CREATE INDEX i ON t (v) ONLINE NOWAIT");
        runBuild();
        assertTrue(requireIndex().isActive());
    }

    @Test
    void dropIndexCancelsTheBuild() {
        client.run("CREATE INDEX i ON t (v) ONLINE NOWAIT");
        Call<Long> drop = other.call(() -> otherClient.run("DROP INDEX i"));
        runBuild();
        drop.result();
        assertNull(index());
        client.fails(ErrorCode.UNDEFINED_OBJECT, "DROP INDEX i");
        client.run("CREATE INDEX i ON t (v)");
    }

    @Test
    void pausesResumesAndCancelsBuild() {
        client.run("CREATE INDEX i ON t (v) ONLINE NOWAIT");
        client.run("ALTER JOB i PAUSE");
        runBuild();
        assertFalse(requireIndex().isActive());
        client.run("ALTER JOB i RESUME");
        scheduler.runUntilIdle();
        assertTrue(requireIndex().isActive());
        client.fails(ErrorCode.OBJECT_NOT_IN_STATE, "ALTER JOB i PAUSE");
        client.run("CREATE INDEX j ON t (v) ONLINE NOWAIT");
        Call<Long> cancel = other.call(() -> otherClient.run("ALTER JOB j CANCEL"));
        assertTrue(cancel.isBlocked(), "should wait for the build to clean up");
        runBuild();
        cancel.result();
        assertPhase(JobPhase.CANCELED);
        assertNull(db.database().confirmed().catalog().index(new ObjectName("public", "j")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP TABLE t", "ALTER TABLE t DROP COLUMN v CASCADE"})
    void dropEndsStatementWaitingForPausedBuild(String drop) {
        Call<Long> create = other.call(() -> otherClient.run("CREATE INDEX i ON t (v) ONLINE"));
        client.run("ALTER JOB i PAUSE");
        runBuild();
        client.run(drop);
        scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.INDEX_BUILD_CANCELED,
                create.failure(TarnException.class).code());
        client.run("CREATE TABLE other (v INT)");
        client.run("CREATE INDEX i ON other (v)");
        client.run("DROP INDEX i");
        assertNull(index(), "DROP INDEX must target the new index, not the finished build");
    }
}
