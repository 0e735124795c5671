package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.view.WriteSet;

/** Tests row identity and commits on a table whose rows must be read from files every time. */
class LsmPrepareTest {
    private static final int ROWS = 2_000;

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final TestDatabase db =
            TestDatabase.withBackups(1, files, TestStorage.LSM_ON_DISK.options(), JobOptions.DEFAULT);

    @BeforeEach
    void load() {
        db.insert(LongStream.range(0, ROWS).mapToObj(a -> new Object[] {a, a}).toList());
    }

    @AfterEach
    void close() {
        db.checkInvariants();
        db.checkNoLeaks();
        db.close();
    }

    private void buildUniqueIndex() {
        Job build = db.startBuild("I", true);
        db.scheduler.runUntilIdle();
        db.run("await", () -> build.await(Cancellation.never()));
    }

    private Transaction update(long a, long b) {
        Transaction transaction = db.begin();
        db.update(transaction, a, b);
        return transaction;
    }

    private void failReads() {
        files.fail(Operation.READ, "**", 0, SimulatedFileSystem.ALWAYS, Fault.IO_ERROR);
    }

    /** Runs an action when the next commit has taken the latch, which is when the pipeline reads the clock. */
    private AtomicBoolean onLatch(Runnable action) {
        AtomicBoolean reached = new AtomicBoolean();
        db.onClock = () -> {
            boolean latched = StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().equals(CommitPipeline.class.getName())
                                    && frame.getMethodName().equals("prepare")));
            if (latched && !reached.getAndSet(true)) {
                action.run();
            }
        };
        return reached;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20, 200})
    void readsNoRunUnderLatch(int rows) {
        buildUniqueIndex();
        Transaction transaction = db.begin();
        for (long a = 0; a < rows; a += 2) {
            db.delete(transaction, ROWS - 1 - a);
            db.update(transaction, a, ROWS - 1 - a);
        }
        AtomicBoolean reached = onLatch(this::failReads);
        db.run("commit", transaction::commit);
        assertTrue(reached.get());
        files.clearFaults();
        assertEquals(ROWS - rows / 2, db.entries("I").size());
    }

    @Test
    void shortCommitDoesNotReadLockedRowsAgain() {
        Transaction transaction = update(1, -1);
        db.update(transaction, 1, -2L);
        db.delete(transaction, 2);
        failReads();
        db.run("commit", transaction::commit);
        files.clearFaults();
        assertEquals(-2L, db.rows().get(1L));
        assertEquals(ROWS - 1, db.rows().size());
    }

    @Test
    void readErrorFailsOnlyItsTransaction() {
        Transaction failing = update(1, -1);
        for (long a = 2; a < 20; a++) {
            db.update(failing, a, -10 * a);
        }
        Transaction other = update(ROWS - 1, -2);
        failReads();
        assertEquals(
                ErrorCode.IO_ERROR,
                db.scheduler
                        .actor("T")
                        .call(failing::commit)
                        .failure(TarnException.class)
                        .code());
        files.clearFaults();
        db.run("commit", other::commit);
        assertEquals(1L, db.rows().get(1L));
        assertEquals(-2L, db.rows().get(ROWS - 1L));
    }

    /** The writer took no key lock, because the index did not exist yet. */
    @Test
    void rejectsKeyThatWasTakenAfterItsProbe() {
        Transaction late = update(1, -1);
        buildUniqueIndex();
        onLatch(() -> db.pipeline()
                .prepare(
                        Changes.ofRows(WriteSet.EMPTY
                                .edit(db.table().id())
                                .put(db.key(ROWS), null, db.row(ROWS, -1L))
                                .build()),
                        Durability.DEFAULT,
                        null));
        assertEquals(
                ErrorCode.UNIQUE_VIOLATION,
                db.scheduler
                        .actor("T")
                        .call(late::commit)
                        .failure(TarnException.class)
                        .code());
        db.journal.acknowledgeAll();
    }

    /** As in PostgreSQL, an update conflicts even if it keeps or restores the values. Moving a row to a run does not. */
    @ParameterizedTest
    @ValueSource(longs = {1, -1})
    void updateToSameValuesConflicts(long intermediate) {
        Transaction reader = db.database.begin(IsolationLevel.REPEATABLE_READ, false);
        reader.view();
        db.run("change", update(1, intermediate)::commit);
        db.run("restore", update(1, 1)::commit);
        db.database.compact(unused -> true, Cancellation.never());
        assertEquals(1, db.update(reader, 2, -2L));
        assertEquals(
                ErrorCode.SERIALIZATION_FAILURE,
                assertThrows(TarnException.class, () -> db.update(reader, 1, -3L))
                        .code());
    }
}
