package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.status.TransactionId;

class CommitPipelineTest {
    /** A journal whose {@code append} can be made to throw an OutOfMemoryError. */
    private static final class ThrowingJournal implements Journal {
        private @Nullable Listener listener;
        private boolean throwing;
        private long lastCsn;

        @Override
        public void start(Listener newListener) {
            listener = newListener;
        }

        @Override
        public void append(long csn, JournalRecord record, Durability durability) {
            if (throwing) {
                throw new OutOfMemoryError("injected");
            }
            lastCsn = csn;
        }

        void acknowledge() {
            if (listener != null) {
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

    private final ThrowingJournal journal = new ThrowingJournal();
    private final CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, journal);

    private PendingCommit createSchema(String name) {
        return pipeline.prepare(Changes.ofCatalog(new CatalogChange.CreateSchema(name, 1)), Durability.DEFAULT, null);
    }

    @Test
    void laterRecordDoesNotConfirmFailedAppend() {
        journal.start(pipeline);
        DatabaseVersion before = pipeline.tip();
        journal.throwing = true;
        assertThrows(OutOfMemoryError.class, () -> createSchema("lost"));
        assertSame(before, pipeline.tip());
        assertEquals(0, pipeline.limboSize());
        assertEquals(1, pipeline.openVersions().size());

        journal.throwing = false;
        PendingCommit kept = createSchema("kept");
        journal.acknowledge();
        assertTrue(kept.isConfirmed());
        assertTrue(pipeline.confirmed().catalog().schemas().contains("kept"));
        assertTrue(!pipeline.confirmed().catalog().schemas().contains("lost"));
    }

    @Test
    void failedAppendKeepsEarlierCommits() {
        journal.start(pipeline);
        PendingCommit earlier = createSchema("earlier");
        journal.throwing = true;
        assertThrows(OutOfMemoryError.class, () -> createSchema("lost"));
        assertSame(earlier.version(), pipeline.tip());
        assertEquals(List.of(pipeline.confirmed(), earlier.version()), pipeline.openVersions());
        journal.acknowledge();
        assertTrue(earlier.isConfirmed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void confirmsDurableCommitsDespiteListenerError(boolean outOfMemory) {
        AtomicBoolean failing = new AtomicBoolean(true);
        CommitPipeline interrupted =
                new CommitPipeline(pipeline.confirmedState(), journal, Clock.system(), pipeline.epoch(), 0, version -> {
                    if (failing.getAndSet(false)) {
                        throw outOfMemory ? new OutOfMemoryError("injected") : new StackOverflowError("injected");
                    }
                });
        journal.start(interrupted);
        List<PendingCommit> commits = Stream.of("a", "b")
                .map(name -> Changes.ofCatalog(new CatalogChange.CreateSchema(name, 1)))
                .map(changes -> interrupted.prepare(changes, Durability.DEFAULT, null))
                .toList();
        if (outOfMemory) {
            journal.acknowledge();
        } else {
            assertThrows(StackOverflowError.class, journal::acknowledge);
            interrupted.failed(Long.MAX_VALUE, true, TarnException.internal("journal thread failed"));
        }
        assertTrue(commits.get(1).isConfirmed());
    }

    @Test
    void staysUsableAfterPreparationThrows() {
        journal.start(pipeline);
        assertThrows(
                IllegalStateException.class,
                () -> pipeline.prepare(
                        tip -> {
                            throw new IllegalStateException("injected");
                        },
                        null));
        createSchema("s");
        journal.acknowledge();
        assertTrue(pipeline.confirmed().catalog().schemas().contains("s"));
        assertEquals(0, pipeline.limboSize());
    }

    /** Injects a rollback between reading the tip and recording the dependency on it. */
    @Test
    void tipForRetriesAfterConcurrentRollback() {
        journal.start(pipeline);
        DatabaseVersion before = pipeline.tip();
        PendingCommit rejected = createSchema("rejected");
        ActiveTransaction reader = new ActiveTransaction(new TransactionId(1, 1)) {
            @Override
            void dependOn(long csn) {
                if (csn == rejected.csn()) {
                    pipeline.failed(
                            csn, false, new TarnException(ErrorCode.COMMIT_ROLLED_BACK, "rejected by the test"));
                }
                super.dependOn(csn);
            }
        };
        pipeline.register(reader);
        assertSame(before, pipeline.tipFor(reader));
    }

    @Test
    void localChangeSharesCsnAndOutcomeOfPredecessor() {
        journal.start(pipeline);
        PendingCommit first = createSchema("first");
        PendingCommit kept = pipeline.prepareLocal(tip -> tip);
        PendingCommit second = createSchema("second");
        PendingCommit lost = pipeline.prepareLocal(tip -> tip);
        assertEquals(List.of(1L, 1L, 2L, 2L), List.of(first.csn(), kept.csn(), second.csn(), lost.csn()));

        pipeline.failed(second.csn(), false, new TarnException(ErrorCode.DISK_FULL, "injected"));
        assertTrue(lost.isCascadingRollback());
        assertFalse(kept.isDecided());
        pipeline.durable(first.csn());
        assertSame(kept.version(), pipeline.confirmed());
    }

    @Test
    void followerAcceptsOnlyLocalChanges() {
        pipeline.stepDown(new TarnException(ErrorCode.READ_ONLY_TRANSACTION, "follower"));
        assertThrows(TarnException.class, () -> createSchema("s"));
        assertTrue(pipeline.prepareLocal(tip -> tip).isConfirmed());
    }
}
