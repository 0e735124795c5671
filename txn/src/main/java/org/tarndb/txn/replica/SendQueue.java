package org.tarndb.txn.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.txn.commit.LogPosition;

/** The records of one term on their way into the log. Committers add records, and one thread takes entries. */
final class SendQueue {
    private final long term;
    private final long epoch;
    private final @Nullable Encryption encryption;
    private final UUID clusterId;
    private final Queue<LogEntry.Item> records = new ConcurrentLinkedQueue<>();
    private final AtomicLong sizeBytes = new AtomicLong();

    /** The last CSN that has been packed completely. */
    private long packedCsn;

    /** The epoch of that commit. */
    private long packedEpoch;

    /** The remaining parts of the first record, while it is being split. */
    private Iterator<byte[]> parts = Collections.emptyIterator();

    private long offsetBytes;

    /** The last CSN that may be in a log. */
    @GuardedBy("this")
    private long appendedCsn;

    @GuardedBy("this")
    private boolean closed;

    SendQueue(LogPosition start, long confirmedCsn, @Nullable Encryption encryption) {
        this.encryption = encryption;
        this.clusterId = start.clusterId();
        this.term = start.term();
        this.epoch = start.epoch();
        this.packedEpoch = start.commitEpoch();
        this.packedCsn = confirmedCsn;
        this.appendedCsn = confirmedCsn;
    }

    long term() {
        return term;
    }

    long sizeBytes() {
        return sizeBytes.get();
    }

    void add(LogEntry.Item item) {
        records.add(item);
        sizeBytes.addAndGet(item.record().sizeBytes());
    }

    @Nullable
    Proposal poll() {
        LogEntry.Item first = records.peek();
        if (first == null) {
            return null;
        }
        LogEntry entry = first.record().sizeBytes() > ReplicatedJournal.ENTRY_BYTES ? fragment(first) : batch();
        entry.items().forEach(item -> sizeBytes.addAndGet(-item.record().sizeBytes()));
        if (entry.complete()) {
            packedCsn = entry.lastCsn();
            packedEpoch = epoch;
        }
        return new Proposal(this, packedCsn, entry.encode(encryption, clusterId));
    }

    private LogEntry batch() {
        List<LogEntry.Item> items = new ArrayList<>();
        long room = ReplicatedJournal.ENTRY_BYTES;
        for (LogEntry.Item next;
                (next = records.peek()) != null && next.record().sizeBytes() <= room; ) {
            items.add(records.remove());
            room -= next.record().sizeBytes();
        }
        return new LogEntry(term, packedCsn, packedEpoch, 0, true, items);
    }

    private LogEntry fragment(LogEntry.Item item) {
        if (!parts.hasNext()) {
            parts = item.record().parts().iterator();
            offsetBytes = 0;
        }
        long start = offsetBytes;
        List<byte[]> taken = new ArrayList<>();
        while (parts.hasNext() && offsetBytes - start < ReplicatedJournal.ENTRY_BYTES) {
            byte[] part = parts.next();
            taken.add(part);
            offsetBytes += part.length;
        }
        boolean complete = !parts.hasNext();
        if (complete) {
            records.remove();
            parts = Collections.emptyIterator();
        }
        return new LogEntry(
                term,
                packedCsn,
                packedEpoch,
                start,
                complete,
                List.of(new LogEntry.Item(item.csn(), JournalRecord.ofParts(taken))));
    }

    synchronized boolean markAppended(long csn) {
        appendedCsn = Math.max(appendedCsn, csn);
        return !closed;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Prevents further appends, and returns the first CSN that can therefore never commit. */
    synchronized long close() {
        closed = true;
        return appendedCsn + 1;
    }
}
