package org.tarndb.storage.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The metrics of one open database. Components register them while the database opens. Thread-safe. */
public final class Metrics {
    public static final String BYTES = "bytes";
    public static final String NANOSECONDS = "nanoseconds";

    /** The way in which a value changes. */
    public enum Kind {
        /** A total since the database was opened. */
        COUNTER,
        /** A current level. */
        GAUGE
    }

    /**
     * A metric.
     *
     * @param name lower-case words separated by dots
     * @param unit {@link #BYTES}, {@link #NANOSECONDS} or a plural noun
     * @param value the source of the value, which must be thread-safe and must not perform I/O
     */
    public record Metric(String name, Kind kind, String unit, String description, LongSupplier value) {}

    private final Map<String, Metric> byName = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final List<Runnable> deferred = new ArrayList<>();

    /** Postpones registrations until the metrics are first read, because loading many lambdas slows start-up. */
    public synchronized void defer(Runnable registrations) {
        deferred.add(registrations);
    }

    private synchronized Map<String, Metric> registered() {
        deferred.forEach(Runnable::run);
        deferred.clear();
        return byName;
    }

    /** Registers a current level, replacing any metric of the same name. */
    public void gauge(String name, String unit, String description, LongSupplier value) {
        byName.put(name, new Metric(name, Kind.GAUGE, unit, description, value));
    }

    /** Registers a total that never decreases, replacing any metric of the same name. */
    public void counter(String name, String unit, String description, LongSupplier value) {
        byName.put(name, new Metric(name, Kind.COUNTER, unit, description, value));
    }

    public @Nullable Metric find(String name) {
        return registered().get(name);
    }

    /** Returns the metrics in name order. */
    public List<Metric> all() {
        return registered().values().stream()
                .sorted(Comparator.comparing(Metric::name))
                .toList();
    }
}
