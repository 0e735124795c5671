package org.tarndb.txn.replica;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.journal.JournalStatistics;
import org.tarndb.txn.recovery.Recovery;

/** The journal of a cluster node. It packs the leader's records into log entries; {@link Replica} reports outcomes. */
public final class ReplicatedJournal implements Journal {
    /** The approximate size of a full entry. */
    static final int ENTRY_BYTES = 1 << 20;

    private final ReplicatedLog log;
    private final CheckpointStore checkpoints;
    private final AtomicLong appliedBytes = new AtomicLong();

    /** The records of the term that this node leads, or null. Replaced under the commit latch. */
    private volatile @Nullable SendQueue queue;

    private volatile JournalStatistics statistics = JournalStatistics.NONE;

    public ReplicatedJournal(ReplicatedLog log, CheckpointStore checkpoints) {
        this.log = log;
        this.checkpoints = checkpoints;
    }

    public ReplicatedLog log() {
        return log;
    }

    @Nullable
    SendQueue queue() {
        return queue;
    }

    void setQueue(@Nullable SendQueue replacement) {
        queue = replacement;
    }

    /** Counts an entry. Called only by the thread that applies the log. */
    void onApplied(LogEntry entry, long bytes) {
        int records = 0;
        // A checkpoint frees the fragments of a record only after the last one.
        if (entry.complete()) {
            records = entry.items().size();
            appliedBytes.addAndGet(entry.offsetBytes() + bytes);
        }
        JournalStatistics old = statistics;
        statistics = new JournalStatistics(
                old.records() + records, old.bytes() + bytes, old.batches() + 1, old.forces() + 1);
    }

    @Override
    public void start(Listener listener) {}

    /** Queues a record. Every record is forced on a majority, whatever durability it requests. */
    @Override
    public void append(long csn, JournalRecord record, Durability durability) {
        Objects.requireNonNull(queue).add(new LogEntry.Item(csn, record));
        log.onQueued();
    }

    @Override
    public long queuedBytes() {
        SendQueue current = queue;
        return current == null ? 0 : current.sizeBytes();
    }

    @Override
    public void releaseUpTo(long csn) {
        appliedBytes.set(0);
        checkpoints.latest().map(Recovery::logPosition).ifPresent(log::onCheckpoint);
    }

    @Override
    public long sizeBytes() {
        return appliedBytes.get();
    }

    @Override
    public JournalStatistics statistics() {
        return statistics;
    }

    @Override
    public void close() {
        log.close();
    }
}
