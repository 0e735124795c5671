package org.tarndb.planner.function;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The counters behind {@code pg_stat_statements}, for all databases of a server. Thread-safe. */
public final class StatementStatistics {
    public static final String EXTENSION = "pg_stat_statements";

    static final int MAX_ENTRIES = 5000;
    static final long MAX_CHARS = Math.min(4 << 20, Runtime.getRuntime().maxMemory() / 128);

    /** The number of {@link Counters} among which the sessions that run a statement are spread. */
    private static final int STRIPES = Math.min(16, 2 * Runtime.getRuntime().availableProcessors());

    public record Key(long userId, long databaseOid, long queryId) {}

    /** The counters of an entry at one time. Times are in milliseconds. */
    public record Row(
            Key key,
            String text,
            long calls,
            long rows,
            double total,
            double min,
            double max,
            double deviation,
            Instant since,
            Instant extremesSince) {}

    /** The executions of one statement by some of the sessions. Sessions rarely share one, so its monitor is free. */
    public static final class Counters {
        private final Entry entry;

        // Guarded by this object.
        private long calls;
        private long rows;
        private long nanos;
        private double squaredNanos;
        private long minNanos = Long.MAX_VALUE;
        private long maxNanos;

        private Counters(Entry entry) {
            this.entry = entry;
        }

        /** Returns whether these counters belong to a user, and have been neither evicted nor reset. */
        public boolean isCurrent(long userId) {
            return !entry.isRemoved && entry.key.userId == userId;
        }

        /** Adds one call, or the calls of a batch, which share its time equally. */
        public synchronized void add(int newCalls, long newRows, long newNanos) {
            long each = newCalls > 1 ? newNanos / newCalls : newNanos;
            calls += newCalls;
            rows += newRows;
            nanos += newNanos;
            squaredNanos += (double) each * newNanos;
            minNanos = Math.min(minNanos, each);
            maxNanos = Math.max(maxNanos, each);
        }

        private synchronized void addTo(Counters sum) {
            sum.calls += calls;
            sum.rows += rows;
            sum.nanos += nanos;
            sum.squaredNanos += squaredNanos;
            sum.minNanos = Math.min(sum.minNanos, minNanos);
            sum.maxNanos = Math.max(sum.maxNanos, maxNanos);
        }

        private synchronized void resetExtremes() {
            minNanos = Long.MAX_VALUE;
            maxNanos = 0;
        }
    }

    /** One statement of one user. */
    public static final class Entry {
        private final Key key;
        private final String text;
        private final Instant since;
        private volatile boolean isRemoved;

        // Guarded by this entry.
        private final @Nullable Counters[] stripes = new Counters[STRIPES];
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

        public synchronized Counters countersOf(long sessionId) {
            int stripe = Math.floorMod(sessionId, STRIPES);
            Counters counters = stripes[stripe];
            if (counters == null) {
                counters = new Counters(this);
                stripes[stripe] = counters;
            }
            return counters;
        }

        private synchronized Row read() {
            Counters sum = new Counters(this);
            for (Counters stripe : stripes) {
                if (stripe != null) {
                    stripe.addTo(sum);
                }
            }
            double mean = (double) sum.nanos / sum.calls;
            return new Row(
                    key,
                    text,
                    sum.calls,
                    sum.rows,
                    sum.nanos / 1e6,
                    Math.min(sum.minNanos, sum.maxNanos) / 1e6,
                    sum.maxNanos / 1e6,
                    Math.sqrt(Math.max(0, sum.squaredNanos / sum.calls - mean * mean)) / 1e6,
                    since,
                    extremesSince);
        }

        private synchronized void resetExtremes(Instant now) {
            for (Counters stripe : stripes) {
                if (stripe != null) {
                    stripe.resetExtremes();
                }
            }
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
            long calls = entry.read().calls;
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
