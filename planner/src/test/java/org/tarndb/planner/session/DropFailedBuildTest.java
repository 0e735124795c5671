package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

/** Tests DROP INDEX racing with a build that is already failing. */
class DropFailedBuildTest {
    /** A journal that reports records as durable immediately, unless it is stalled. */
    private static final class TestJournal implements Journal {
        @GuardedBy("this")
        private @Nullable Listener listener;

        @GuardedBy("this")
        private boolean stalled;

        @GuardedBy("this")
        private long lastCsn;

        @Override
        public synchronized void start(Listener newListener) {
            listener = newListener;
        }

        @Override
        public synchronized void append(long csn, JournalRecord record, Durability durability) {
            lastCsn = csn;
            if (!stalled && listener != null) {
                listener.durable(csn);
            }
        }

        synchronized void setStalled(boolean value) {
            stalled = value;
            if (!stalled && listener != null) {
                listener.durable(lastCsn);
            }
        }

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public void releaseUpTo(long csn) {}

        @Override
        public long sizeBytes() {
            return 0;
        }

        @Override
        public void close() {}
    }

    @Test
    void succeedsWhenFailedBuildRemovesIndex() {
        TestJournal journal = new TestJournal();
        try (DeterministicScheduler scheduler = new DeterministicScheduler(5);
                Database database = Database.withJournal(
                        "drop",
                        InMemoryDatabase.env(scheduler),
                        DatabaseOptions.defaults(),
                        JobOptions.DEFAULT,
                        journal);
                SqlEngine engine = new SqlEngine(database, () -> {}, SqlEngine.PlanningPath.SIMPLE_FIRST);
                Client client = new Client(engine);
                Client dropping = new Client(engine)) {
            scheduler.holdFutureActors(name -> name.contains("tarn-job"));
            client.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
            client.run("CREATE INDEX i ON t (v) ONLINE NOWAIT");
            client.run("ALTER JOB i PAUSE");
            Actor builder = scheduler.background("tarn-job");
            builder.release();
            scheduler.runUntilIdle();
            // The build fails, and waits until the removal of its index is durable.
            journal.setStalled(true);
            builder.interrupt();
            scheduler.runUntilIdle();
            Call<Long> drop = scheduler.actor("dropping").call(() -> dropping.run("DROP INDEX i"));
            assertTrue(drop.isBlocked());
            journal.setStalled(false);
            scheduler.runUntilIdle();
            drop.result();
            assertNull(database.confirmed().catalog().index(new ObjectName("public", "i")));
            assertEquals(JobPhase.FAILED, database.jobs().statuses().get(0).phase());
            client.fails(ErrorCode.UNDEFINED_OBJECT, "DROP INDEX i");
            scheduler.holdFutureActors(name -> false);
        }
    }
}
