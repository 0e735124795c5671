package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

class TransactionTest {
    private final TestDatabase db = new TestDatabase(1, JobOptions.DEFAULT.withStepRows(1));

    @AfterEach
    void close() {
        db.checkInvariants();
        db.close();
    }

    @Test
    void confirmsCommitOnceJournalIsDurable() {
        var writer = db.scheduler.actor("T1");
        Transaction t1 = db.begin();
        Call<Integer> commit = writer.call(() -> {
            db.insert(t1, 1, 10L);
            t1.commit();
            return 0;
        });
        assertTrue(commit.isBlocked());
        assertEquals(Map.of(), db.rows());
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        commit.result();
        assertEquals(Map.of(1L, 10L), db.rows());
        db.checkNoLeaks();
    }

    @Test
    void journalRejectionRollsBackCommit() {
        db.load(1, 10);
        var writer = db.scheduler.actor("T1");
        Transaction t1 = db.begin();
        Call<Integer> commit = writer.call(() -> {
            db.update(t1, 1, 11L);
            t1.commit();
            return 0;
        });
        assertTrue(commit.isBlocked());
        db.journal.reject(db.journal.pendingCsns().get(0));
        db.scheduler.runUntilIdle();
        assertEquals(
                ErrorCode.COMMIT_ROLLED_BACK,
                commit.failure(TarnException.class).code());
        assertEquals(Map.of(1L, 10L), db.rows());
        db.checkNoLeaks();
    }

    @Test
    void rejectsDuplicatePrimaryKey() {
        db.load(1, 10);
        Transaction t1 = db.begin();
        TarnException e = assertThrows(TarnException.class, () -> db.insert(t1, 1, 11L));
        assertEquals(ErrorCode.UNIQUE_VIOLATION, e.code());
        t1.rollback();
        db.checkNoLeaks();
    }

    @Test
    void buildsIndexOnIdleTable() {
        db.load(1, 10, 2, 20, 3, 30);
        Job build = db.startBuild("I", true);
        db.scheduler.runUntilIdle();
        db.journal.acknowledgeAll();
        db.scheduler.runUntilIdle();
        assertEquals(JobPhase.DONE, build.status().phase());
        assertEquals(Set.of("(10, 1)", "(20, 2)", "(30, 3)"), db.entries("I"));
        db.checkNoLeaks();
    }
}
