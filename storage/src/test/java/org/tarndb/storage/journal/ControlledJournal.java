package org.tarndb.storage.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * An in-memory journal whose records stay pending until the test acknowledges or rejects them. The listener runs in the
 * calling thread with no lock held.
 */
public final class ControlledJournal implements Journal {
    @GuardedBy("this")
    private final NavigableMap<Long, JournalRecord> pending = new TreeMap<>();

    @GuardedBy("this")
    private final NavigableMap<Long, JournalRecord> durable = new TreeMap<>();

    @GuardedBy("this")
    private final Map<Long, Durability> durabilities = new HashMap<>();

    @GuardedBy("this")
    private @Nullable Listener listener;

    @GuardedBy("this")
    private @Nullable TarnException failure;

    @GuardedBy("this")
    private long releasedCsn = Long.MIN_VALUE;

    @GuardedBy("this")
    private boolean closed;

    private volatile ObjLongConsumer<JournalRecord> onAppend = (record, csn) -> {};
    private volatile boolean automatic;

    /** Sets whether records become durable at once. Enabling this acknowledges the pending records. */
    public void setAutomatic(boolean enabled) {
        automatic = enabled;
        if (enabled) {
            acknowledgeAll();
        }
    }

    /** Sets a callback that receives each appended CSN. It runs in the appending thread, which may hold latches. */
    public void onAppend(LongConsumer observer) {
        onAppend((record, csn) -> observer.accept(csn));
    }

    /** Sets a callback that also receives the record. */
    public void onAppend(ObjLongConsumer<JournalRecord> observer) {
        onAppend = observer;
    }

    /** Makes every record up to this CSN durable. */
    public void acknowledge(long csn) {
        Listener target;
        synchronized (this) {
            NavigableMap<Long, JournalRecord> acknowledged = pending.headMap(csn, true);
            if (acknowledged.isEmpty()) {
                return;
            }
            durable.putAll(acknowledged);
            acknowledged.clear();
            target = requireListener();
        }
        target.durable(csn);
    }

    /** Makes all pending records durable. */
    public void acknowledgeAll() {
        List<Long> csns = pendingCsns();
        if (!csns.isEmpty()) {
            acknowledge(csns.get(csns.size() - 1));
        }
    }

    /** Rejects the pending records starting at the CSN. The journal remains usable. */
    public void reject(long fromCsn) {
        drop(
                fromCsn,
                false,
                new TarnException(ErrorCode.COMMIT_ROLLED_BACK, "Rejected by the test from CSN " + fromCsn));
    }

    /** Rejects the pending records starting at the CSN and fails the journal permanently. */
    public void fail(long fromCsn) {
        fail(fromCsn, new TarnException(ErrorCode.IO_ERROR, "injected journal failure at CSN " + fromCsn));
    }

    /** Fails the journal permanently with a specific cause, such as DISK_FULL or OUTCOME_UNKNOWN. */
    public void fail(long fromCsn, TarnException cause) {
        synchronized (this) {
            failure = cause;
        }
        drop(fromCsn, true, cause);
    }

    /** Rejects records appended after {@link #fail}, as the thread of a {@link FileJournal} would. */
    public void rejectPending() {
        TarnException cause;
        List<Long> csns = pendingCsns();
        synchronized (this) {
            cause = failure;
        }
        if (cause != null && !csns.isEmpty()) {
            drop(csns.get(0), true, cause);
        }
    }

    private void drop(long fromCsn, boolean permanent, TarnException cause) {
        Listener target;
        synchronized (this) {
            pending.tailMap(fromCsn, true).clear();
            target = requireListener();
        }
        target.failed(fromCsn, permanent, cause);
    }

    /** Returns the CSNs of the pending records in ascending order. */
    public synchronized List<Long> pendingCsns() {
        return List.copyOf(pending.keySet());
    }

    public synchronized JournalRecord pendingRecord(long csn) {
        JournalRecord record = pending.get(csn);
        if (record == null) {
            throw new IllegalArgumentException("no pending record with CSN " + csn);
        }
        return record;
    }

    /** Returns a copy of the records that recovery would read. */
    public synchronized NavigableMap<Long, JournalRecord> durableRecords() {
        return new TreeMap<>(durable);
    }

    /** Returns the durability that a record requested, or null if it was never appended. */
    public synchronized @Nullable Durability durability(long csn) {
        return durabilities.get(csn);
    }

    /** Returns the highest CSN passed to {@link #releaseUpTo}, or {@code Long.MIN_VALUE} if there is none. */
    public synchronized long releasedCsn() {
        return releasedCsn;
    }

    public synchronized boolean closed() {
        return closed;
    }

    @GuardedBy("this")
    private Listener requireListener() {
        if (listener == null) {
            throw new IllegalStateException("not started");
        }
        return listener;
    }

    @Override
    public synchronized void start(Listener newListener) {
        listener = newListener;
    }

    @Override
    public void append(long csn, JournalRecord record, Durability durability) {
        onAppend.accept(record, csn);
        add(csn, record, durability);
        if (automatic) {
            acknowledge(csn);
        }
    }

    private synchronized void add(long csn, JournalRecord record, Durability durability) {
        if (closed) {
            throw new IllegalStateException("closed");
        }
        long last = Math.max(
                pending.isEmpty() ? Long.MIN_VALUE : pending.lastKey(),
                durable.isEmpty() ? Long.MIN_VALUE : durable.lastKey());
        if (csn <= last) {
            throw new IllegalArgumentException("CSN " + csn + " after " + last);
        }
        pending.put(csn, record);
        durabilities.put(csn, durability);
    }

    @Override
    public synchronized long queuedBytes() {
        return pending.values().stream().mapToLong(JournalRecord::sizeBytes).sum();
    }

    @Override
    public synchronized void releaseUpTo(long csn) {
        releasedCsn = Math.max(releasedCsn, csn);
        durable.headMap(csn, true).clear();
    }

    @Override
    public synchronized long sizeBytes() {
        return durable.values().stream().mapToLong(JournalRecord::sizeBytes).sum();
    }

    @Override
    public void close() {
        acknowledgeAll();
        synchronized (this) {
            closed = true;
        }
    }
}
