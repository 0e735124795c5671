package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.commit.CommitMode;
import org.tarndb.txn.indexbuild.BuildOptions;
import org.tarndb.txn.quorum.Quorum;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.status.TransactionStatus;

/**
 * Cuts the power at every file modification during synchronous commits. After recovery, successful commits must be
 * present, rolled-back commits must be absent, and every transaction's status must match the data.
 */
class LimboCrashTest {
    private static final int CRASH_SEEDS = Integer.getInteger("tarn.test.budget", 1);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** A quorum that acknowledges each record immediately while it is available. */
    private static final class ImmediateQuorum implements Quorum {
        private boolean available = true;
        private Listener listener = csn -> {};

        @Override
        public void start(Listener newListener) {
            listener = newListener;
        }

        @Override
        public void onAppend(long csn) {
            if (available) {
                listener.onAcknowledged(csn);
            }
        }

        @Override
        public void close() {}
    }

    /** A workload transaction, which inserts the row with the given key. */
    private record CommitAttempt(long key, TransactionId id, Call<?> commit) {
        @Nullable
        ErrorCode failure() {
            return commit.isDone() && commit.failure() instanceof TarnException e ? e.code() : null;
        }

        boolean succeeded() {
            return commit.isDone() && commit.failure() == null;
        }
    }

    /** One lifetime of the database, from opening to power failure or shutdown. */
    private static final class Run {
        final ImmediateQuorum quorum = new ImmediateQuorum();
        final TestDatabase db;
        final List<CommitAttempt> attempts = new ArrayList<>();

        Run(SimulatedFileSystem files) {
            db = TestDatabase.onFiles(
                    1,
                    files,
                    DatabaseOptions.defaults().withQuorum(quorum).withLimboTimeout(TIMEOUT),
                    BuildOptions.DEFAULT,
                    name -> false);
        }

        void begin(long key, boolean synchronous) {
            Transaction transaction = db.begin();
            transaction.setCommitMode(new CommitMode(Durability.DEFAULT, synchronous));
            Call<?> commit = db.scheduler.actor("T" + key).submit(() -> {
                db.insert(transaction, key, key);
                transaction.commit();
            });
            attempts.add(new CommitAttempt(key, transaction.id(), commit));
        }

        void commit(long key, boolean synchronous) {
            begin(key, synchronous);
            db.scheduler.runUntilIdle();
        }

        void perform(Runnable action) {
            Call<?> call = db.scheduler.actor("action").submit(action::run);
            db.scheduler.runUntilIdle();
            assertTrue(call.isDone(), "the action must not hang");
            call.failure(); // Failure is allowed, because the power may be off.
        }

        /** Marks commit failures as observed and stops the scheduler. The outcomes are verified after the restart. */
        void end() {
            attempts.forEach(CommitAttempt::failure);
            db.close();
        }

        void workload() {
            commit(1, true);
            begin(2, true); // These commits run concurrently, so they can share a quorum decision.
            begin(3, false);
            begin(4, true);
            db.scheduler.runUntilIdle();
            perform(db.database::checkpoint);
            quorum.available = false;
            commit(5, true);
            commit(6, false);
            perform(db.database::checkpoint);
            db.scheduler.advance(TIMEOUT.toNanos());
            db.scheduler.runUntilIdle();
            quorum.available = true;
            commit(7, false);
            commit(8, true);
            quorum.available = false;
            commit(9, true);
            commit(10, false);
        }
    }

    private static SimulatedFileSystem newDatabase() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        Run run = new Run(files);
        run.perform(run.db.database::close);
        run.db.close();
        return files;
    }

    @Test
    void recoversFromPowerFailureAtEveryFileChange() {
        SimulatedFileSystem empty = newDatabase();
        SimulatedFileSystem referenceFiles = empty.kill();
        Run complete = new Run(referenceFiles);
        complete.workload();
        long changes = referenceFiles.changes();
        assertEquals(
                List.of(1L, 2L, 3L, 4L, 7L, 8L),
                complete.attempts.stream()
                        .filter(CommitAttempt::succeeded)
                        .map(CommitAttempt::key)
                        .toList());
        complete.end();
        Set<TransactionId> usedIds = new HashSet<>();
        for (long cut = 0; cut <= changes; cut++) {
            for (long seed = 0; seed < CRASH_SEEDS; seed++) {
                usedIds.clear();
                String name = "power cut at change " + cut + ", crash seed " + seed;
                try {
                    crash(empty.kill(), cut, seed, usedIds);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError(name + ": " + e, e);
                }
            }
        }
    }

    private static void crash(SimulatedFileSystem files, long cut, long seed, Set<TransactionId> usedIds) {
        files.cutPowerAt(cut);
        List<CommitAttempt> attempts = List.of();
        try {
            Run run = new Run(files);
            run.workload();
            attempts = run.attempts;
            run.end();
        } catch (TarnException e) {
            assertTrue(attempts.isEmpty(), () -> "opening failed: " + e);
        }
        SimulatedFileSystem crashImage = files.crash(seed);
        attempts.forEach(attempt -> usedIds.add(attempt.id));
        Map<Long, Object> rows = check(crashImage.kill(), attempts, usedIds);
        // Crash again to check that recovery's rollbacks persist and that transaction IDs are not reused.
        Run second = new Run(crashImage);
        second.commit(100, true);
        second.perform(second.db.database::checkpoint);
        assertTrue(
                second.attempts.get(0).succeeded(),
                () -> "" + second.attempts.get(0).commit.failure());
        rows.put(100L, 100L);
        second.end();
        List<CommitAttempt> all = new ArrayList<>(attempts);
        all.addAll(second.attempts);
        second.attempts.forEach(attempt -> assertTrue(usedIds.add(attempt.id), () -> attempt.id + " was reused"));
        assertEquals(rows, check(crashImage.crash(seed), all, usedIds));
    }

    private static Map<Long, Object> check(
            SimulatedFileSystem crashImage, List<CommitAttempt> attempts, Set<TransactionId> usedIds) {
        Run run = new Run(crashImage);
        run.db.checkInvariants();
        Map<Long, Object> rows = new TreeMap<>(run.db.rows());
        for (CommitAttempt attempt : attempts) {
            boolean present = rows.containsKey(attempt.key);
            TransactionStatus status = run.db.database.status(attempt.id);
            assertEquals(present ? TransactionStatus.COMMITTED : TransactionStatus.ROLLED_BACK, status, "" + attempt);
            if (attempt.succeeded()) {
                assertTrue(present, () -> attempt + " succeeded but was lost");
            }
            if (attempt.failure() == ErrorCode.COMMIT_ROLLED_BACK) {
                assertTrue(!present, () -> attempt + " was rolled back but is present");
            }
        }
        Transaction fresh = run.db.begin();
        assertTrue(!usedIds.contains(fresh.id()), () -> fresh.id() + " was reused");
        run.db.close();
        return rows;
    }
}
