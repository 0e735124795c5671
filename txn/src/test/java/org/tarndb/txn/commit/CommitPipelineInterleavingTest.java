package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.storage.testkit.Interleavings.explore;
import static org.tarndb.storage.testkit.Interleavings.inParallel;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Interleavings;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.status.TransactionId;

/** Explores thread interleavings of committers, the journal thread and latch-free readers. */
@Tag(Interleavings.TAG)
class CommitPipelineInterleavingTest {
    private final Waits waits = Waits.parking(Clock.system());

    /** A pipeline with its journal. */
    private static final class Fixture {
        final ThreadedJournal journal = new ThreadedJournal();
        final CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, journal);
        final AtomicInteger confirmed = new AtomicInteger();
        final AtomicInteger rolledBack = new AtomicInteger();
        private final int commits;

        /** @param commits the number of commit attempts after which the journal stops */
        Fixture(int commits) {
            this.commits = commits;
            journal.start(pipeline);
        }

        PendingCommit prepare(@Nullable ActiveTransaction transaction) {
            return pipeline.prepare(ThreadedJournal.EMPTY_COMMIT, transaction);
        }

        /** Commits, counts the outcome, and returns whether the commit was confirmed. */
        boolean commit(Waits waits, @Nullable ActiveTransaction transaction) {
            try {
                PendingCommit commit = prepare(transaction);
                commit.awaitConfirmed(waits);
                assertTrue(commit.isConfirmed());
                assertTrue(pipeline.confirmed().csn() >= commit.csn());
                confirmed.incrementAndGet();
                return true;
            } catch (TarnException e) {
                assertTrue(e.code() == ErrorCode.COMMIT_ROLLED_BACK || e.code() == ErrorCode.DEPENDENCY_ROLLED_BACK);
                rolledBack.incrementAndGet();
                return false;
            } finally {
                if (confirmed.get() + rolledBack.get() == commits) {
                    journal.stop();
                }
            }
        }

        void assertAllDecided() {
            assertEquals(commits, confirmed.get() + rolledBack.get());
            assertEquals(0, pipeline.limboSize());
            assertSame(pipeline.confirmed(), pipeline.tip());
            assertEquals(1, pipeline.openVersions().size());
        }
    }

    @Test
    void decidesEveryCommitAndWakesEveryWaiter() {
        explore(() -> {
            Fixture fixture = new Fixture(3);
            inParallel(
                    () -> fixture.commit(waits, null),
                    () -> fixture.commit(waits, null),
                    () -> fixture.commit(waits, null),
                    () -> {
                        fixture.journal.rejectNext();
                        fixture.journal.confirmAll();
                    },
                    () -> assertOrder(fixture.pipeline));
            assertTrue(fixture.rolledBack.get() >= 1);
            fixture.assertAllDecided();
        });
    }

    /** Asserts that the limbo is in CSN order and that the confirmed version never moves backward. */
    private static void assertOrder(CommitPipeline pipeline) {
        long confirmed = 0;
        for (int i = 0; i < 3; i++) {
            long last = -1;
            List<DatabaseVersion> open = pipeline.openVersions();
            for (DatabaseVersion version : open) {
                assertTrue(version.csn() > last, "versions must be in CSN order");
                last = version.csn();
            }
            assertTrue(open.get(0).csn() >= confirmed, "confirmed version moved backward");
            confirmed = pipeline.confirmed().csn();
            assertTrue(confirmed >= open.get(0).csn(), "confirmed version moved backward");
        }
    }

    /** A transaction that reads the tip during a rollback either misses the rolled-back commit or cannot commit. */
    @Test
    void readerOfRolledBackVersionCannotCommit() {
        explore(() -> {
            Fixture fixture = new Fixture(1);
            ActiveTransaction reader = new ActiveTransaction(new TransactionId(1, 1));
            fixture.pipeline.register(reader);
            PendingCommit pending = fixture.prepare(null);
            inParallel(
                    () -> {
                        DatabaseVersion read = fixture.pipeline.tipFor(reader);
                        boolean committed = fixture.commit(waits, reader);
                        assertFalse(committed && read.csn() == pending.csn(), "committed after reading a rollback");
                    },
                    () -> {
                        fixture.journal.rejectNext();
                        fixture.journal.confirmAll();
                    });
            assertFalse(pending.isConfirmed());
            fixture.assertAllDecided();
        });
    }

    /** The converse is not required: a reader that retried may be aborted unnecessarily. */
    @Test
    void cascadingRollbackAbortsAllReaders() {
        explore(() -> {
            Fixture fixture = new Fixture(0);
            ActiveTransaction reader = new ActiveTransaction(new TransactionId(1, 1));
            fixture.pipeline.register(reader);
            PendingCommit first = fixture.prepare(null);
            fixture.prepare(null);
            DatabaseVersion[] read = new DatabaseVersion[1];
            inParallel(() -> read[0] = fixture.pipeline.tipFor(reader), fixture.journal::rejectNext);
            assertTrue(read[0].csn() < first.csn() || reader.abortSignal().isCancelled());
        });
    }

    @Test
    void holdingLatchFreezesVersions() {
        explore(() -> {
            Fixture fixture = new Fixture(2);
            inParallel(
                    () -> fixture.commit(waits, null),
                    () -> fixture.commit(waits, null),
                    fixture.journal::confirmAll,
                    () -> {
                        fixture.pipeline.holdLatch();
                        try {
                            DatabaseVersion tip = fixture.pipeline.tip();
                            DatabaseVersion confirmed = fixture.pipeline.confirmed();
                            assertTrue(fixture.pipeline.limboSize() <= 2); // Reenters the latch.
                            assertSame(tip, fixture.pipeline.tip());
                            assertSame(confirmed, fixture.pipeline.confirmed());
                        } finally {
                            fixture.pipeline.releaseLatch();
                        }
                    });
            fixture.assertAllDecided();
            assertEquals(2, fixture.confirmed.get());
        });
    }

    @Test
    void waitEndsOnOutcomeOrCancellation() {
        explore(() -> {
            Fixture fixture = new Fixture(0);
            PendingCommit other = fixture.prepare(null);
            Cancellation cancellation = new Cancellation();
            inParallel(
                    () -> assertTrue(other.awaitDecided(waits, Waits.NO_DEADLINE, Cancellation.never())),
                    () -> awaitUnlessCanceled(other, cancellation),
                    () -> cancellation.cancel(new TarnException(ErrorCode.QUERY_CANCELED, "stop")),
                    () -> fixture.pipeline.durable(other.csn()));
            assertTrue(other.isConfirmed());
        });
    }

    private void awaitUnlessCanceled(PendingCommit other, Cancellation cancellation) {
        try {
            assertTrue(other.awaitDecided(waits, Waits.NO_DEADLINE, cancellation));
        } catch (TarnException e) {
            assertEquals(ErrorCode.QUERY_CANCELED, e.code());
        }
    }

    @Test
    void closeRejectsOrKeepsEachConcurrentCommit() {
        explore(() -> {
            Fixture fixture = new Fixture(0);
            TarnException reason = new TarnException(ErrorCode.DATABASE_CLOSED, "closed");
            AtomicInteger rejected = new AtomicInteger();
            Interleavings.Action preparer = () -> {
                try {
                    fixture.prepare(null);
                } catch (TarnException e) {
                    assertEquals(ErrorCode.DATABASE_CLOSED, e.code());
                    rejected.incrementAndGet();
                }
            };
            inParallel(preparer, preparer, () -> fixture.pipeline.close(reason));
            assertEquals(2, rejected.get() + fixture.pipeline.limboSize());
            assertEquals(fixture.pipeline.limboSize(), fixture.pipeline.tip().csn());
        });
    }
}
