package org.tarndb.micrometer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import javax.sql.DataSource;
import org.tarndb.jdbc.MetricsProbe;
import org.tarndb.storage.metrics.Metrics;

/**
 * A binder that reports every metric of a database as {@code tarn.NAME}. Reading the meters needs no connection. They
 * are zero while the database is closed. Thread-safe.
 */
public final class TarnMetrics implements MeterBinder, AutoCloseable {
    private final ReentrantLock lock = new ReentrantLock();
    private final DataSource dataSource;
    private final Tags tags;

    @GuardedBy("lock")
    private final List<Runnable> removals = new ArrayList<>();

    /** Creates a binder whose tags distinguish this database from others. The data source may be a pool. */
    public TarnMetrics(DataSource dataSource, Iterable<Tag> tags) {
        this.dataSource = dataSource;
        this.tags = Tags.of(tags);
    }

    /**
     * Registers the meters, briefly using one connection. Does nothing if the data source is for another database product.
     *
     * @throws IllegalStateException if connecting fails
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        lock.lock();
        try {
            try (Connection connection = dataSource.getConnection()) {
                if (connection.isWrapperFor(MetricsProbe.class)) {
                    Supplier<Optional<Metrics>> source =
                            connection.unwrap(MetricsProbe.class).metrics();
                    for (Metrics.Metric metric : source.get().map(Metrics::all).orElse(List.of())) {
                        Meter meter = register(metric, source, registry);
                        removals.add(() -> registry.remove(meter));
                    }
                }
            } catch (SQLException e) {
                throw new IllegalStateException("could not read the database metrics", e);
            }
        } finally {
            lock.unlock();
        }
    }

    private Meter register(Metrics.Metric metric, Supplier<Optional<Metrics>> source, MeterRegistry registry) {
        String name = metric.name();
        boolean time = metric.unit().equals(Metrics.NANOSECONDS);
        // Some registries append the unit to the name, which is redundant for a count.
        String unit = time ? "seconds" : metric.unit().equals(Metrics.BYTES) ? "bytes" : null;
        // Micrometer references the source weakly, so the function must capture it.
        ToDoubleFunction<Object> value = ignored -> source.get()
                .map(metrics -> metrics.find(name))
                .map(current -> (double) current.value().getAsLong() / (time ? 1e9 : 1))
                .orElse(0.0);
        return switch (metric.kind()) {
            case COUNTER ->
                FunctionCounter.builder("tarn." + name, source, value)
                        .description(metric.description())
                        .baseUnit(unit)
                        .tags(tags)
                        .register(registry);
            case GAUGE ->
                Gauge.builder("tarn." + name, source, value)
                        .description(metric.description())
                        .baseUnit(unit)
                        .tags(tags)
                        .register(registry);
        };
    }

    /** Removes the meters from all registries. */
    @Override
    public void close() {
        lock.lock();
        try {
            removals.forEach(Runnable::run);
            removals.clear();
        } finally {
            lock.unlock();
        }
    }
}
