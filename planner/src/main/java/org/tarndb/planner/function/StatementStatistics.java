package org.tarndb.planner.function;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The counters behind {@code pg_stat_statements}, for all databases of a server. Thread-safe. */
public final class StatementStatistics {
    public static final String EXTENSION = "pg_stat_statements";

    static final int MAX_ENTRIES = 5000;
    static final long MAX_CHARS = Math.min(4 << 20, Runtime.getRuntime().maxMemory() / 128);

    /** A query becomes {@linkplain Entry#isFast fast} after this many calls, if their mean time is below the limit. */
    private static final int MIN_TIMED_CALLS = 100;

    private static final double FAST_NANOS = 10_000;

    public record Key(long userId, long databaseOid, long queryId) {}

    /** The counters of an entry at one time. Times are in milliseconds. */
    public record Row(
            Key key,
            String text,
            long calls,
            long rows,
            double min,
            double max,
            double mean,
            double deviation,
            Instant since,
            Instant extremesSince) {}

    /** The counters of one statement. */
    public static final class Entry {
        public final Key key;
        private final String text;
        private final Instant since;

        // Most lookups return one row, and then need a single atomic update.
        private final LongAdder singleRowCalls = new LongAdder();
        private final LongAdder otherCalls = new LongAdder();
        private final LongAdder otherRows = new LongAdder();

        private volatile boolean isRemoved;
        private volatile boolean isFast;

        // Guarded by this entry.
        private double weight;
        private double meanNanos;
        private double squaredDeviations;
        private double minNanos = Double.POSITIVE_INFINITY;
        private double maxNanos;
        private Instant extremesSince;

        // Guarded by the statistics. The usage counts calls, and decays at each eviction.
        private double usage;
        private long callsInUsage;

        private Entry(Key key, String text, Instant since) {
            this.key = key;
            this.text = text;
            this.since = since;
            this.extremesSince = since;
        }

        /** Returns whether the entry has been evicted or reset, so that the next call needs a new one. */
        public boolean isRemoved() {
            return isRemoved;
        }

        /** Returns whether reading the clock for each call would noticeably slow the statement down. */
        public boolean isFast() {
            return isFast;
        }

        public void count(int calls, long rows) {
            if (calls == 1 && rows == 1) {
                singleRowCalls.increment();
            } else {
                otherCalls.add(calls);
                if (rows != 0) {
                    otherRows.add(rows);
                }
            }
        }

        /** Adds a time that stands for a number of calls, with West's weighted form of Welford's algorithm. */
        public synchronized void time(double nanos, int calls) {
            weight += calls;
            double difference = nanos - meanNanos;
            meanNanos += difference * calls / weight;
            squaredDeviations += calls * difference * (nanos - meanNanos);
            minNanos = Math.min(minNanos, nanos);
            maxNanos = Math.max(maxNanos, nanos);
            boolean fast = weight >= MIN_TIMED_CALLS && meanNanos < FAST_NANOS;
            if (fast != isFast) {
                isFast = fast;
            }
        }

        private long calls() {
            return singleRowCalls.sum() + otherCalls.sum();
        }

        private synchronized Row read() {
            long single = singleRowCalls.sum();
            return new Row(
                    key,
                    text,
                    single + otherCalls.sum(),
                    single + otherRows.sum(),
                    Math.min(minNanos, maxNanos) / 1e6,
                    maxNanos / 1e6,
                    meanNanos / 1e6,
                    weight == 0 ? 0 : Math.sqrt(Math.max(0, squaredDeviations) / weight) / 1e6,
                    since,
                    extremesSince);
        }

        private synchronized void resetExtremes(Instant now) {
            minNanos = Double.POSITIVE_INFINITY;
            maxNanos = 0;
            extremesSince = now;
        }
    }

    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();

    // Guarded by this object, as are changes to the map.
    private long chars;
    private long evictions;
    private Instant lastReset;

    public StatementStatistics(Instant started) {
        this.lastReset = started;
    }

    public @Nullable Entry find(Key key) {
        return entries.get(key);
    }

    /** Returns the entry for a key, and makes room for it if it is new. */
    public synchronized Entry add(Key key, String text, Instant now) {
        Entry entry = entries.get(key);
        if (entry == null) {
            if (entries.size() >= MAX_ENTRIES || chars + text.length() > MAX_CHARS) {
                evict(text.length());
            }
            entry = new Entry(key, text, now);
            entries.put(key, entry);
            chars += text.length();
        }
        return entry;
    }

    /** Removes the least used entries until a twentieth of both limits is free. */
    private void evict(int neededChars) {
        List<Entry> sorted = new ArrayList<>(entries.values());
        for (Entry entry : sorted) {
            long calls = entry.calls();
            entry.usage = entry.usage * 0.99 + (calls - entry.callsInUsage);
            entry.callsInUsage = calls;
        }
        sorted.sort(Comparator.comparingDouble(entry -> entry.usage));
        for (Entry entry : sorted) {
            if (entries.size() > MAX_ENTRIES * 19 / 20 || chars + neededChars > MAX_CHARS * 19 / 20) {
                remove(entry);
            }
        }
        evictions++;
    }

    private void remove(Entry entry) {
        entry.isRemoved = true;
        entries.remove(entry.key);
        chars -= entry.text.length();
    }

    /** Returns the statements that have completed at least once. */
    public List<Row> rows() {
        return entries.values().stream()
                .map(Entry::read)
                .filter(row -> row.calls > 0)
                .toList();
    }

    /** Removes some entries, or only their minimum and maximum times. */
    public synchronized void reset(Predicate<Key> selected, boolean onlyExtremes, Instant now) {
        for (Entry entry : entries.values()) {
            if (selected.test(entry.key) && onlyExtremes) {
                entry.resetExtremes(now);
            } else if (selected.test(entry.key)) {
                remove(entry);
            }
        }
        if (entries.isEmpty()) {
            evictions = 0;
            lastReset = now;
        }
    }

    /** Returns the number of times that entries were evicted since {@link #lastReset}. */
    public synchronized long evictions() {
        return evictions;
    }

    /** Returns the last time at which all entries were removed. */
    public synchronized Instant lastReset() {
        return lastReset;
    }
}
