package org.tarndb.cli.workload;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Write latencies before, during and after an operation such as an index build. Timestamps are {@link System#nanoTime}
 * values. Thread-safe.
 */
public final class Latencies {
    /** The phases of a measurement, in chronological order. */
    public enum Phase {
        WARM_UP,
        BEFORE,
        DURING,
        AFTER
    }

    /** The resolution of {@link #timeline}. */
    public static final int INTERVAL_MILLIS = 20;

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS);
    private static final List<Phase> PHASES = List.of(Phase.values());

    private final Map<Phase, Long> phaseEnds = new ConcurrentHashMap<>();
    private final Map<Phase, Histogram> histograms = new HashMap<>();
    private final Map<Phase, LongAdder> completedWrites = new ConcurrentHashMap<>();
    private final Map<Long, LongAccumulator> maxByInterval = new ConcurrentHashMap<>();

    Latencies() {
        PHASES.forEach(phase -> histograms.put(phase, new ConcurrentHistogram(TimeUnit.DAYS.toNanos(1), 3)));
    }

    /** Ends a phase, which starts the next one. */
    void endPhase(Phase phase, long nanos) {
        phaseEnds.put(phase, nanos);
    }

    /** Records a write in the phase of its scheduled start, or in {@code DURING} if it overlaps the operation. */
    void record(long scheduledNanos, long endNanos) {
        completedIn(phaseAt(endNanos)).increment();
        Phase phase = phaseAt(scheduledNanos);
        if (phase != Phase.AFTER && phaseAt(endNanos).compareTo(Phase.DURING) >= 0) {
            phase = Phase.DURING;
        }
        long latency = endNanos - scheduledNanos;
        histogram(phase).recordValue(latency);
        if (phase != Phase.WARM_UP) {
            maxByInterval
                    .computeIfAbsent(
                            Math.floorDiv(scheduledNanos, INTERVAL_NANOS), unused -> new LongAccumulator(Math::max, 0))
                    .accumulate(latency);
        }
    }

    private LongAdder completedIn(Phase phase) {
        return completedWrites.computeIfAbsent(phase, unused -> new LongAdder());
    }

    private Phase phaseAt(long nanos) {
        for (Phase phase : PHASES) {
            Long end = phaseEnds.get(phase);
            if (end == null || nanos - end < 0) {
                return phase;
            }
        }
        return Phase.AFTER;
    }

    /** Returns the latencies of a phase in nanoseconds. */
    public Histogram histogram(Phase phase) {
        return Objects.requireNonNull(histograms.get(phase));
    }

    /** Returns the rate at which writes completed in a finished phase other than the warm-up. */
    public double writesPerSecond(Phase phase) {
        Phase previous = PHASES.get(PHASES.indexOf(phase) - 1);
        return completedIn(phase).sum() * 1e9 / Math.max(1, endOf(phase) - endOf(previous));
    }

    /** Returns the maximum latency of each interval in milliseconds, keyed by seconds since the operation started. */
    public SortedMap<Double, Double> timeline() {
        SortedMap<Double, Double> timeline = new TreeMap<>();
        long origin = endOf(Phase.BEFORE);
        maxByInterval.forEach(
                (interval, max) -> timeline.put((interval * INTERVAL_NANOS - origin) / 1e9, max.get() / 1e6));
        return timeline;
    }

    private long endOf(Phase phase) {
        return Objects.requireNonNull(phaseEnds.get(phase));
    }
}
