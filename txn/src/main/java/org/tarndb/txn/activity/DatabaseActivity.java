package org.tarndb.txn.activity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.metrics.Metrics;

/** The activity counters of one open database, which exist only in memory. Thread-safe. */
public final class DatabaseActivity {
    private static final int MIN_SWEEP_SIZE = 256;

    final Clock clock;
    private final Metrics metrics;
    private final Supplier<Catalog> catalog;
    private final LongSupplier ddlAgeNanos;
    /** The counters of tables and indexes by their IDs, and of primary keys by the negated IDs of their tables. */
    private final Map<Long, Counters> relations = new ConcurrentHashMap<>();
    /** The counters of the database, with the sums of those that were removed from {@link #relations}. */
    private volatile Counters totals = newTotals();

    private volatile Instant resetTime;

    @GuardedBy("this")
    private final Map<String, Long> metricsAtReset = new HashMap<>();

    @GuardedBy("this")
    private int sweepSize = MIN_SWEEP_SIZE;

    /**
     * Creates the counters.
     *
     * @param catalog supplies the newest catalog
     * @param ddlAgeNanos supplies the age of the oldest open transaction that has changed the catalog, or 0
     */
    public DatabaseActivity(Clock clock, Metrics metrics, Supplier<Catalog> catalog, LongSupplier ddlAgeNanos) {
        this.clock = clock;
        this.metrics = metrics;
        this.catalog = catalog;
        this.ddlAgeNanos = ddlAgeNanos;
        this.resetTime = clock.now();
    }

    private static Counters newTotals() {
        return new Counters(0, 0, Counter.values().length);
    }

    /** Returns the key of an index or, for null, of the primary key. */
    static long keyOf(TableDef table, @Nullable IndexDef index) {
        return index == null || index.id() == ForeignKeyDef.PRIMARY_KEY ? -table.id() : index.id();
    }

    public Counters ofTable(TableDef table) {
        return relations.getOrDefault(table.id(), Counters.ZERO);
    }

    /** Returns the counters of an index or, for null, of the primary key. */
    public Counters ofIndex(TableDef table, @Nullable IndexDef index) {
        return relations.getOrDefault(keyOf(table, index), Counters.ZERO);
    }

    /** Adds to a counter that belongs to no table. */
    public void add(Counter counter, long amount) {
        totals.add(counter, amount);
    }

    /** Returns a counter of the whole database, including its dropped tables. */
    public synchronized long total(Counter counter) {
        return totals.get(counter)
                + relations.values().stream()
                        .mapToLong(relation -> relation.get(counter))
                        .sum();
    }

    /** Returns the growth of one of the database's {@link Metrics} since the last reset. */
    public synchronized long metric(String name) {
        return Objects.requireNonNull(metrics.find(name)).value().getAsLong() - metricsAtReset.getOrDefault(name, 0L);
    }

    /** Returns the time of the last reset, or else the time at which the database was opened. */
    public Instant resetTime() {
        return resetTime;
    }

    /** Restarts all counters at 0. The metrics themselves keep their values. */
    public synchronized void reset() {
        relations.clear();
        totals = newTotals();
        resetTime = clock.now();
        for (Metrics.Metric metric : metrics.all()) {
            if (metric.kind() == Metrics.Kind.COUNTER) {
                metricsAtReset.put(metric.name(), metric.value().getAsLong());
            }
        }
    }

    /** Restarts the counters of a table at 0, without those of its indexes. */
    public void resetTable(TableDef table) {
        remove(table.id());
    }

    public void resetIndex(TableDef table, IndexDef index) {
        remove(keyOf(table, index));
    }

    Counters counters(long key, long tableId) {
        Counters counters = relations.get(key);
        return counters != null ? counters : create(key, tableId);
    }

    private synchronized Counters create(long key, long tableId) {
        if (relations.size() >= sweepSize) {
            removeDropped();
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * relations.size());
        }
        return relations.computeIfAbsent(key, absent -> new Counters(tableId, clock.nanoTime(), Counter.PER_RELATION));
    }

    /** Keeps the counters that may belong to uncommitted tables and indexes. */
    private void removeDropped() {
        long cutoffNanos = clock.nanoTime() - ddlAgeNanos.getAsLong();
        Catalog newest = catalog.get();
        relations.forEach((key, counters) -> {
            TableDef table = newest.table(counters.tableId);
            boolean exists = table != null
                    && (Math.abs(key) == table.id() || table.indexes().stream().anyMatch(index -> index.id() == key));
            if (!exists && counters.createdNanos - cutoffNanos <= 0) {
                remove(key);
            }
        });
    }

    private synchronized void remove(long key) {
        Counters removed = relations.remove(key);
        if (removed != null) {
            for (Counter counter : Counter.values()) {
                totals.add(counter, removed.get(counter));
            }
        }
    }
}
