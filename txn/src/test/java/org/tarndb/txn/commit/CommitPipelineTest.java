package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.quorum.Quorum;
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
    private final CommitPipeline pipeline = new CommitPipeline(DatabaseVersion.empty(), 0, journal);

    private PendingCommit createSchema(String name) {
        return pipeline.prepare(Changes.ofCatalog(new CatalogChange.CreateSchema(name)), CommitMode.DEFAULT, null);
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

    @Test
    void staysUsableAfterPreparationThrows() {
        journal.start(pipeline);
        assertThrows(
                IllegalStateException.class,
                () -> pipeline.prepare(
                        (tip, guard) -> {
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

    /** A quorum that, once enabled, acknowledges each record from within {@link #onAppend}. */
    private static final class ReentrantQuorum implements Quorum {
        private @Nullable Listener listener;
        private boolean enabled;

        @Override
        public void start(Listener newListener) {
            listener = newListener;
        }

        @Override
        public void onAppend(long csn) {
            if (enabled && listener != null) {
                listener.onAcknowledged(csn);
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void handlesAcknowledgmentDuringDecisionAppend() {
        ReentrantQuorum quorum = new ReentrantQuorum();
        CommitPipeline replicated = new CommitPipeline(
                ConfirmedState.of(DatabaseVersion.empty()),
                journal,
                new QuorumOptions(quorum, Long.MAX_VALUE, Clock.system()),
                version -> {});
        journal.start(replicated);
        quorum.start(replicated::acknowledge);
        CommitMode synchronous = CommitMode.DEFAULT.withSynchronous(true);
        PendingCommit first =
                replicated.prepare(Changes.ofCatalog(new CatalogChange.CreateSchema("first")), synchronous, null);
        PendingCommit second =
                replicated.prepare(Changes.ofCatalog(new CatalogChange.CreateSchema("second")), synchronous, null);
        quorum.enabled = true;
        replicated.acknowledge(first.csn());
        journal.acknowledge();
        assertTrue(first.isConfirmed());
        assertTrue(second.isConfirmed());
    }
}
