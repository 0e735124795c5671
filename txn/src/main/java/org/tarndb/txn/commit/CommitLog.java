package org.tarndb.txn.commit;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.txn.quorum.Quorum;

/**
 * The source of commit sequence numbers (CSNs) and the sink for records, which go to the journal and are announced to
 * the quorum. Guarded by the commit latch.
 */
final class CommitLog {
    private final @Nullable Journal journal;
    private final @Nullable Quorum quorum;
    private long lastCsn;

    /** @param lastCsn the highest CSN assigned so far */
    CommitLog(@Nullable Journal journal, @Nullable Quorum quorum, long lastCsn) {
        this.journal = journal;
        this.quorum = quorum;
        this.lastCsn = lastCsn;
    }

    boolean isJournaled() {
        return journal != null;
    }

    boolean hasQuorum() {
        return quorum != null;
    }

    long lastCsn() {
        return lastCsn;
    }

    long nextCsn() {
        return ++lastCsn;
    }

    /** See {@link Journal#discardQueued}. */
    void discardQueued() {
        if (journal != null) {
            journal.discardQueued();
        }
    }

    /** Appends the record, if any, and notifies the quorum. Throws the errors of {@link Journal#append}. */
    void append(long csn, @Nullable JournalRecord record, Durability durability) {
        if (journal != null && record != null) {
            journal.append(csn, record, durability);
        }
        if (quorum != null && (record != null || journal == null)) {
            quorum.onAppend(csn);
        }
    }

    /** Appends a decision. It is forced to disk under every sync policy, because replicas may act on it. */
    void append(long csn, JournalEntry decision) {
        append(csn, CommitRecord.encode(decision), Durability.SYNC);
    }
}
