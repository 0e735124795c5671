package org.tarndb.txn.history;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.txn.memory.Evictable;
import org.tarndb.txn.memory.MemoryAccount;

/**
 * The confirmed versions available for time travel. A version is kept for the retention period after it is superseded,
 * unless memory runs short. The history is not persistent.
 *
 * <p>Timestamps come from the wall clock but are strictly increasing, even if the clock is set back.
 *
 * <p>Thread-safe. Versions are added under the commit latch, so this object's monitor is only held briefly. Measuring
 * and expiring versions is deferred to {@link #trim}.
 */
public final class VersionHistory implements Evictable {
    /** The number of versions dropped per hold of the monitor, which bounds the delay for commits. */
    private static final int DROP_BATCH_SIZE = 32;

    private final Clock clock;
    private final MemoryAccount memory;
    private final ToLongFunction<Catalog> retentionOf;

    @GuardedBy("this")
    private final TreeMap<Long, HistoryEntry> entries = new TreeMap<>();

    @GuardedBy("this")
    private @Nullable HistoryEntry newest;

    /** The oldest superseded version that has not been measured. */
    @GuardedBy("this")
    private @Nullable HistoryEntry unmeasured;

    @GuardedBy("this")
    private @Nullable Catalog catalog;

    /** Future versions get timestamps greater than this. */
    @GuardedBy("this")
    private long lastMicros = Long.MIN_VALUE;

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private boolean usesCommitTimes;

    /** Written under the lock. */
    private volatile long retentionMicros;

    /**
     * Creates a history that begins with {@code start}.
     *
     * @param retentionOf reads the retention period in microseconds from a catalog; 0 disables the history
     */
    public VersionHistory(
            DatabaseVersion start, Clock clock, MemoryAccount memory, ToLongFunction<Catalog> retentionOf) {
        this.clock = clock;
        this.memory = memory;
        this.retentionOf = retentionOf;
        memory.setHistory(this);
        onConfirmed(start);
    }

    /**
     * Adds a newly confirmed version. Called under the commit latch in CSN order. Clears the history instead of
     * throwing if the heap is exhausted.
     */
    public synchronized void onConfirmed(DatabaseVersion version) {
        try {
            if (version.catalog() != catalog) {
                catalog = version.catalog();
                retentionMicros = retentionOf.applyAsLong(catalog);
            }
            if (retentionMicros > 0) {
                add(version);
            } else if (newest != null) {
                clear();
            }
        } catch (OutOfMemoryError e) {
            clear();
        }
    }

    @GuardedBy("this")
    private void add(DatabaseVersion version) {
        if (newest != null && newest.version.csn() == version.csn()) {
            newest.version = version;
            return;
        }
        lastMicros = Math.max(usesCommitTimes ? Math.min(now(), version.commitMicros()) : now(), lastMicros + 1);
        HistoryEntry entry = new HistoryEntry(version, lastMicros);
        entries.put(version.csn(), entry);
        HistoryEntry before = newest;
        if (before != null) {
            before.next = entry;
            if (unmeasured == null) {
                unmeasured = before;
            }
        }
        newest = entry;
    }

    /** Dates later versions by the time of their commit, because a cluster node can confirm them much later. */
    public synchronized void useCommitTimes() {
        usesCommitTimes = true;
    }

    /** Starts over from a version whose predecessors this node has not seen. Called under the commit latch. */
    public synchronized void restartAt(DatabaseVersion version) {
        clear();
        onConfirmed(version);
    }

    private synchronized void clear() {
        entries.clear();
        newest = null;
        unmeasured = null;
        setBytes(0);
    }

    private long now() {
        Instant now = clock.now();
        return TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + TimeUnit.NANOSECONDS.toMicros(now.getNano());
    }

    /**
     * Returns the newest version with a CSN of at most {@code csn}.
     *
     * @throws TarnException VERSION_NOT_AVAILABLE
     */
    public DatabaseVersion atCsn(long csn) {
        trim();
        synchronized (this) {
            HistoryEntry last = requireNewest();
            if (csn > last.version.csn()) {
                throw notAvailable("CSN " + csn + " has not been confirmed yet")
                        .withDetail("The newest confirmed CSN is " + last.version.csn() + ".");
            }
            Map.Entry<Long, HistoryEntry> found = entries.floorEntry(csn);
            if (found == null) {
                throw tooOld("CSN " + csn, status());
            }
            return found.getValue().version;
        }
    }

    /**
     * Returns the newest version confirmed at or before a time. Outside a cluster, the result is repeatable, because
     * later commits get later timestamps.
     *
     * @param micros microseconds since the Unix epoch
     * @throws TarnException VERSION_NOT_AVAILABLE
     */
    public DatabaseVersion atTime(long micros) {
        trim();
        synchronized (this) {
            requireNewest();
            long now = Math.max(now(), lastMicros);
            if (micros > now) {
                throw notAvailable("time " + toInstant(micros) + " is in the future")
                        .withDetail("The current time is " + toInstant(now) + ".");
            }
            HistoryStatus status = status();
            if (micros < status.oldestMicros()) {
                throw tooOld(toInstant(micros).toString(), status);
            }
            // A node that lags, as when it plans a statement, must not postpone the commits that it has yet to apply.
            lastMicros = usesCommitTimes ? lastMicros : Math.max(lastMicros, micros);
            return findByTime(micros).version;
        }
    }

    /** Finds a version by binary search over CSNs, which are ordered like the timestamps. */
    @GuardedBy("this")
    private HistoryEntry findByTime(long micros) {
        HistoryEntry found = entries.firstEntry().getValue();
        long low = entries.firstKey();
        long high = entries.lastKey();
        while (low <= high) {
            long middle = low + (high - low) / 2;
            HistoryEntry candidate = entries.floorEntry(middle).getValue();
            if (candidate.confirmedMicros <= micros) {
                found = candidate;
                low = middle + 1;
            } else {
                high = candidate.version.csn() - 1;
            }
        }
        return found;
    }

    @GuardedBy("this")
    private HistoryEntry requireNewest() {
        HistoryEntry last = newest;
        if (last == null) {
            throw retentionMicros == 0
                    ? notAvailable("time travel is disabled because the retention is zero")
                            .withHint("Enable it with, for example, SET DATABASE RETENTION INTERVAL '1' HOUR.")
                    : notAvailable("version history was discarded because the heap is full")
                            .withDetail("The history restarts with the next commit.");
        }
        return last;
    }

    private static TarnException tooOld(String point, HistoryStatus status) {
        return notAvailable("version as of " + point + " is no longer available")
                .withDetail(
                        "The history goes back to CSN " + status.oldestCsn() + " (" + toInstant(status.oldestMicros())
                                + "), with a retention of " + Duration.of(status.retentionMicros(), ChronoUnit.MICROS)
                                + ". It restarts when the database is opened.")
                .withHint("To keep more versions, use SET DATABASE RETENTION or increase memory_limit.");
    }

    private static TarnException notAvailable(String message) {
        return new TarnException(ErrorCode.VERSION_NOT_AVAILABLE, message);
    }

    private static Instant toInstant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    /** Returns the stores of all retained versions. */
    public Collection<SortedStore> stores() {
        trim();
        List<DatabaseVersion> versions = new ArrayList<>();
        HistoryEntry entry;
        int count;
        synchronized (this) {
            entry = entries.isEmpty() ? null : entries.firstEntry().getValue();
            count = entries.size();
        }
        // These links no longer change, so following them need not delay commits.
        for (; entry != null && versions.size() < count; entry = entry.next) {
            versions.add(entry.version);
        }
        return NamedStore.storesOf(versions);
    }

    public HistoryStatus currentStatus() {
        trim();
        synchronized (this) {
            return status();
        }
    }

    @GuardedBy("this")
    private HistoryStatus status() {
        if (entries.isEmpty()) {
            return new HistoryStatus(retentionMicros, 0, -1, -1, 0);
        }
        HistoryEntry oldest = entries.firstEntry().getValue();
        long from = Math.max(oldest.confirmedMicros, now() - retentionMicros);
        return new HistoryStatus(retentionMicros, entries.size(), oldest.version.csn(), from, bytes);
    }

    /**
     * Measures new versions and drops those beyond the retention period or the memory limit. Call after a commit,
     * without the commit latch. The cost is proportional to the changes since the previous call.
     */
    public void trim() {
        if (retentionMicros == 0) {
            return;
        }
        try {
            measureAndDrop();
        } catch (OutOfMemoryError e) {
            clear(); // The preceding commit succeeded and must not appear to fail.
        }
    }

    private void measureAndDrop() {
        for (HistoryEntry entry; (entry = takeUnmeasured()) != null; ) {
            HistoryEntry next = entry.next;
            if (next != null) {
                recordSize(entry, VersionBytes.onlyIn(entry.version, next.version));
            }
        }
        boolean more = true;
        while (more) {
            more = dropExpired();
        }
        memory.evictExcess();
    }

    private synchronized @Nullable HistoryEntry takeUnmeasured() {
        HistoryEntry entry = unmeasured;
        if (entry == null || entry.next == null) {
            return null;
        }
        unmeasured = entry.next.next == null ? null : entry.next;
        return entry;
    }

    private synchronized void recordSize(HistoryEntry entry, long measuredBytes) {
        if (entries.get(entry.version.csn()) == entry) { // It may have been dropped concurrently.
            entry.bytes = measuredBytes;
            setBytes(bytes + measuredBytes);
        }
    }

    /** Drops one batch of expired versions and returns whether more may remain. */
    private synchronized boolean dropExpired() {
        long cutoff = now() - retentionMicros;
        for (int i = 0; i < DROP_BATCH_SIZE; i++) {
            HistoryEntry secondOldest = secondOldest();
            if (secondOldest == null || secondOldest.confirmedMicros > cutoff) {
                return false;
            }
            dropOldest();
        }
        return true;
    }

    @GuardedBy("this")
    private @Nullable HistoryEntry secondOldest() {
        Map.Entry<Long, HistoryEntry> first = entries.firstEntry();
        return first == null ? null : first.getValue().next;
    }

    @GuardedBy("this")
    private void dropOldest() {
        HistoryEntry oldest = entries.pollFirstEntry().getValue();
        setBytes(bytes - oldest.bytes);
    }

    @GuardedBy("this")
    private void setBytes(long changed) {
        bytes = changed;
        memory.setHistoryBytes(changed);
    }

    @Override
    public boolean evict(long targetBytes) {
        long remaining = targetBytes;
        boolean evicted = false;
        while (remaining > 0) {
            long freed = evictBatch(remaining);
            if (freed < 0) {
                return evicted;
            }
            evicted = true;
            remaining -= freed;
        }
        return evicted;
    }

    /** Drops one batch of versions and returns the bytes freed, or -1 if there was nothing to drop. */
    private synchronized long evictBatch(long targetBytes) {
        if (secondOldest() == null) {
            return -1;
        }
        long before = bytes;
        for (int i = 0; i < DROP_BATCH_SIZE && before - bytes < targetBytes && secondOldest() != null; i++) {
            dropOldest();
        }
        return before - bytes;
    }

    /** Returns the RETENTION database property in microseconds, or 0 if it is not set. */
    public static long retentionMicros(Catalog catalog) {
        String text = catalog.property(DatabaseProperty.RETENTION);
        return text == null ? 0 : ((Interval) SqlType.INTERVAL.parse(text, ZoneOffset.UTC)).toMicros();
    }

    /** A confirmed version with its timestamp. The mutable fields are guarded by the history's monitor. */
    private static final class HistoryEntry {
        /** Replaced by local changes while this is the newest entry. */
        DatabaseVersion version;
        /** Microseconds since the Unix epoch; strictly increasing. */
        final long confirmedMicros;
        /** The version that replaced this one; null for the newest. */
        @Nullable
        HistoryEntry next;
        /** The heap size not shared with the next version, or 0 until measured. */
        long bytes;

        HistoryEntry(DatabaseVersion version, long confirmedMicros) {
            this.version = version;
            this.confirmedMicros = confirmedMicros;
        }
    }
}
