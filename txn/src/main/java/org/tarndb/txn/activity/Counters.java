package org.tarndb.txn.activity;

import java.time.Instant;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The counters of a table, an index or a database. Thread-safe. */
public final class Counters {
    static final Counters ZERO = new Counters(0, 0, 0);

    final long tableId;
    final long createdNanos;
    private final LongAdder[] values;
    private volatile @Nullable Instant lastScan;

    Counters(long tableId, long createdNanos, int count) {
        this.tableId = tableId;
        this.createdNanos = createdNanos;
        this.values = new LongAdder[count];
        for (int i = 0; i < values.length; i++) {
            values[i] = new LongAdder();
        }
    }

    public long get(Counter counter) {
        return counter.ordinal() < values.length ? values[counter.ordinal()].sum() : 0;
    }

    /** Returns the time of the last scan to within two milliseconds, or null. */
    public @Nullable Instant lastScan() {
        return lastScan;
    }

    void add(Counter counter, long amount) {
        values[counter.ordinal()].add(amount);
    }

    /** Skips most writes, for which concurrent readers of one table would contend. */
    void onScan(Instant time) {
        Instant last = lastScan;
        if (last == null || (time != last && time.toEpochMilli() > last.toEpochMilli())) {
            lastScan = time;
        }
    }
}
